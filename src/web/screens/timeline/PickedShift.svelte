<!-- Opens "Change shift" for a shift or period. If the viewer cannot change it, shows its details instead. -->
<script lang="ts">
  import { ConflictKind } from '$proto/availability_pb';
  import { untrack } from 'svelte';
  import { query } from '../../api/live';
  import { clock, DAY, wire } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { me } from '../../shell/who.svelte';
  import { availability, conflictTitle } from '../oncall/availability';
  import ChangeShift from '../oncall/ChangeShift.svelte';
  import { turnOf } from '../oncall/shifts';
  import ShiftSummary from '../oncall/ShiftSummary.svelte';
  import type { Picked } from './lanes';

  const { picked, onclose }: { picked: Picked; onclose: () => void } = $props();
  const { lane, turn, selected } = untrack(() => picked);
  const own = turn.users.includes(me.name),
    holder = own ? me.name : turn.users.at(0),
    from = Math.max(turn.from, clock()),
    // A rotation of one person has a single shift of 400 days.
    until = !selected && turn.until - from > 35 * DAY ? from + 7 * DAY : turn.until;

  // The dialog checks the change itself, so it also opens if this read fails.
  const found = query(
    async () =>
      from < until
        ? (await availability.listConflicts({ schedule: lane.schedule, startsAt: wire(from), endsAt: wire(until) }))
            .conflicts
        : [],
    () => false,
  );
  const conflicts = $derived($found.data?.filter(({ user }) => turn.users.includes(user)) ?? []);
</script>

{#if $found.data || $found.error}
  {const absence = $derived(conflicts.find(({ kind, user }) => kind === ConflictKind.TIME_OFF && user === holder))}
  {#snippet notice()}
    {#if conflicts.length}
      <div class="notice fire">
        <Icon name="warning" />
        <p>
          {[...new Set(conflicts.map((conflict) => `${conflictTitle(conflict)}.`))].join(' ')}
          {absence?.coverRequested ? 'Cover is already requested.' : ''}
        </p>
      </div>
    {/if}
  {/snippet}
  {#if me.responds && from < until}
    <ChangeShift
      among={[lane]}
      shift={{ ...turn, from, until }}
      hours={absence && !selected ? turnOf({ ...absence, users: [absence.user] }) : undefined}
      {notice}
      {onclose}
    />
  {:else}
    <Dialog title={from < until ? 'Shift' : 'Past shift'} {onclose}>
      <ShiftSummary schedule={lane.schedule} shift={turn} />
      {@render notice()}
    </Dialog>
  {/if}
{/if}
