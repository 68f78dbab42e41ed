<!-- What can be done with a shift. It opens beside the shift, or on a phone as a sheet. -->
<script lang="ts">
  import { ConflictKind } from '$proto/availability_pb';
  import { timestampFromMs } from '@bufbuild/protobuf/wkt';
  import { untrack } from 'svelte';
  import { query } from '../../api/live';
  import { clock, DAY, moment } from '../../api/time';
  import { isolate } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { availability, concernsConflicts, conflictTitle } from '../oncall/availability';
  import Cover from '../oncall/Cover.svelte';
  import OverrideDialog from '../oncall/OverrideDialog.svelte';
  import { names, period, schedulePath, schedules, titleOf } from '../oncall/shifts';
  import Swap from '../oncall/Swap.svelte';
  import Take from '../oncall/Take.svelte';
  import { periodTitle } from './board';
  import type { Picked } from './lanes';

  const { picked, onclose }: { picked: Picked; onclose: () => void } = $props();
  const { lane, turn, button } = untrack(() => picked);
  const { schedule } = lane,
    id = $props.id(),
    own = turn.users.includes(me.name),
    holder = own ? me.name : (turn.users.at(0) ?? ''),
    from = Math.max(turn.from, clock()),
    // A rotation of one person has a single shift of 400 days.
    until = turn.until - from > 35 * DAY ? from + 7 * DAY : turn.until,
    upcoming = from < until,
    shift = { schedule, startsAt: timestampFromMs(from), endsAt: timestampFromMs(until) };
  const FREE_SHOWN = 4,
    MARGIN = 8;

  async function read() {
    if (!upcoming) return undefined;
    const [found, { onCall }, { shifts }] = await Promise.all([
      availability.listConflicts(shift),
      schedules.getOnCall({ schedule }),
      schedules.listUserShifts({ schedule, pageSize: 2 }),
    ]);
    const conflicts = found.conflicts.filter(({ user }) => turn.users.includes(user));
    // During time off, only those days need somebody else.
    const absence = conflicts.find(({ kind, user }) => kind === ConflictKind.TIME_OFF && user === holder);
    const part = absence ? { schedule, startsAt: absence.startsAt, endsAt: absence.endsAt } : shift;
    const { candidates } = await availability.listCoverCandidates({ ...part, insteadOf: holder });
    return {
      conflicts,
      absence,
      part,
      onCall,
      free: candidates.filter(({ free }) => free).map(({ user }) => isolate(user === me.name ? 'you' : nameOf(user))),
      next: shifts.find(({ startsAt }) => moment(startsAt) > clock()), // of the viewer
    };
  }
  const answer = query(read, concernsConflicts);
  const data = $derived($answer.data);
  const part = $derived(data?.part ?? shift);
  const days = $derived(
    periodTitle({ from: moment(part.startsAt), until: moment(part.endsAt) }).replace(/ \d{4}$/, ''),
  );
  const free = $derived.by(() => {
    const list = data?.free ?? [],
      more = list.length - FREE_SHOWN;
    if (!list.length) return 'Nobody else is free for all of it.';
    return `Free: ${list.slice(0, FREE_SHOWN).join(', ')}${more > 0 ? ` and ${more} more` : ''}.`;
  });

  let action = $state<'cover' | 'swap' | 'override' | 'take'>();
  let height = $state(0),
    width = $state(0);
  const box = button.getBoundingClientRect();
  const left = $derived(Math.max(MARGIN, Math.min(box.x + (box.width - width) / 2, innerWidth - width - 3 * MARGIN)));
  const top = $derived(
    box.bottom + height + 2 * MARGIN < innerHeight ? box.bottom + MARGIN : Math.max(MARGIN, box.y - height - MARGIN),
  );

  let dialog: HTMLDialogElement;
  $effect(() => dialog.showModal());

  // Closing first returns the focus to the shift, where the next dialog leaves it too.
  function choose(next: typeof action) {
    action = next;
    dialog.close();
  }
</script>

<dialog
  bind:this={dialog}
  bind:offsetHeight={height}
  bind:offsetWidth={width}
  aria-labelledby={id}
  style:--left="{left}px"
  style:--top="{top}px"
  onclose={() => action ?? onclose()}
  onclick={({ target }) => target === dialog && dialog.close()}
>
  <div class="body stack tight">
    <div class="person">
      {#if holder}<Avatar user={holder} />{/if}
      <div class="grow">
        <h2 {id}>{turn.users.length ? names(turn.users) : 'Nobody is on call'}</h2>
        <small><a href={schedulePath(schedule)} onclick={() => dialog.close()}><bdi>{titleOf(lane)}</bdi></a></small>
      </div>
      <!-- svelte-ignore a11y_autofocus (a dialog takes the focus anyway) -->
      <button class="square plain" aria-label="Close" autofocus onclick={() => dialog.close()}>
        <Icon name="x" />
      </button>
    </div>
    <p>
      {period(turn.from, turn.until)}
      {#if turn.mark}<small>{turn.mark}{turn.insteadOf ? `, instead of ${names([turn.insteadOf])}` : ''}</small>{/if}
    </p>
    <Problem text={$answer.error} />
    {#if data}
      <div class={['notice', { fire: data.conflicts.length }]}>
        <Icon name={data.conflicts.length ? 'warning' : 'user'} />
        <p>
          {[...new Set(data.conflicts.map((conflict) => `${conflictTitle(conflict)}.`))].join(' ')}
          {data.absence?.coverRequested ? 'Cover is already requested.' : ''}
          {free}
        </p>
      </div>
    {/if}
    {#if me.responds && upcoming}
      {#if own}
        <button class="go" onclick={() => choose('cover')}>
          Request cover{data?.absence ? ` for ${days}` : ''}
        </button>
      {:else if data && turn.from <= clock()}
        <button class="go" onclick={() => choose('take')}>Take over now</button>
      {/if}
      <div class="actions">
        {#if own || (holder && data?.next)}<button onclick={() => choose('swap')}>
            <Icon name="repeat" />Swap
          </button>{/if}
        <button onclick={() => choose('override')}><Icon name="user" />{holder ? 'Override' : 'Fill gap'}</button>
      </div>
    {/if}
  </div>
</dialog>

{#if action === 'cover'}
  <Cover shift={part} {onclose} />
{:else if action === 'swap'}
  <Swap shift={own ? shift : data!.next!} wanted={own ? undefined : { user: holder, from: turn.from }} {onclose} />
{:else if action === 'take'}
  <Take among={data?.onCall ?? []} {onclose} />
{:else if action}
  <OverrideDialog
    {schedule}
    from={moment(data?.absence?.startsAt) || from}
    until={moment(data?.absence?.endsAt) || until}
    user={holder}
    {onclose}
  />
{/if}

<style>
  .actions > button {
    flex: 1;
  }
  .go {
    padding-block: 0.375rem;
    white-space: normal;
  }
  @media (min-width: 48rem) {
    dialog {
      inset: var(--top) auto auto var(--left);
      width: 21rem;
      margin: 0;
    }
    dialog::backdrop {
      background: none;
    }
  }
</style>
