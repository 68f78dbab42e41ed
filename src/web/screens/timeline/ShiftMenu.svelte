<!-- What can be done with a shift. It opens beside the shift, or on a phone as a sheet. -->
<script lang="ts">
  import { ConflictKind } from '$proto/availability_pb';
  import { timestampFromMs } from '@bufbuild/protobuf/wkt';
  import { untrack } from 'svelte';
  import { query } from '../../api/live';
  import { clock, DAY } from '../../api/time';
  import { isolate } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { availability, concernsConflicts, conflictTitle } from '../oncall/availability';
  import ChangeShift from '../oncall/ChangeShift.svelte';
  import { names, period, schedulePath, titleOf, turnOf } from '../oncall/shifts';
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
    const found = await availability.listConflicts(shift);
    const conflicts = found.conflicts.filter(({ user }) => turn.users.includes(user));
    // During time off, only those days need somebody else.
    const absence = conflicts.find(({ kind, user }) => kind === ConflictKind.TIME_OFF && user === holder);
    const part = absence ? { schedule, startsAt: absence.startsAt, endsAt: absence.endsAt } : shift;
    const { candidates } = await availability.listCoverCandidates({ ...part, insteadOf: holder });
    return {
      conflicts,
      absence,
      free: candidates.filter(({ free }) => free).map(({ user }) => isolate(user === me.name ? 'you' : nameOf(user))),
    };
  }
  const answer = query(read, concernsConflicts);
  const data = $derived($answer.data);
  const free = $derived.by(() => {
    const list = data?.free ?? [],
      more = list.length - FREE_SHOWN;
    if (!list.length) return 'Nobody else is free for all of it.';
    return `Free: ${list.slice(0, FREE_SHOWN).join(', ')}${more > 0 ? ` and ${more} more` : ''}.`;
  });

  let changing = $state(false);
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
  function change() {
    changing = true;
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
  onclose={() => changing || onclose()}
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
      <button class="go" onclick={change}>{holder ? 'Change shift' : 'Fill gap'}</button>
    {/if}
  </div>
</dialog>

{#if changing && (data || $answer.error)}
  <ChangeShift
    among={[lane]}
    shift={{ from, until, users: turn.users }}
    hours={data?.absence && turnOf({ ...data.absence, users: [holder] })}
    way={holder && !own ? 'take' : undefined}
    {onclose}
  />
{/if}

<style>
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
