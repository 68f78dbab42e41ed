<!-- The conflicts in saved schedules, each with the action that resolves it. -->
<script lang="ts">
  import { ConflictKind, type Conflict } from '$proto/availability_pb';
  import type { Override } from '$proto/schedule_pb';
  import { query } from '../../api/live';
  import { DAY, moment, wire } from '../../api/time';
  import { count } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import {
    availability,
    canAdvance,
    conflictKey,
    conflictNote,
    conflictTitle,
    foldUnreachable,
    recurringConflict,
    scheduleTitle,
  } from './availability';
  import FollowOffer from './FollowOffer.svelte';
  import { Preview } from './preview.svelte';
  import { overlaps, turnOf } from './shifts';

  const {
    conflicts: all,
    requests = [],
    note,
  }: { conflicts: Conflict[]; requests?: Override[]; note?: string } = $props();
  // A shift that the screen lists under "Cover requests" is not listed again.
  const isRequested = (conflict: Conflict): boolean =>
    conflict.coverRequested &&
    requests.some(
      (one) => one.schedule === conflict.schedule && one.insteadOf === conflict.user && overlaps(one, conflict),
    );
  const conflicts = $derived(all.filter((conflict) => !isRequested(conflict)));
  let limit = $state(3),
    chosen = $state.raw<Conflict>();
  const sorted = $derived(foldUnreachable(conflicts.toSorted((a, b) => moment(a.startsAt) - moment(b.startsAt))));
  const inStep = $derived(recurringConflict(conflicts));
  const advanceHelps = new Preview(() => inStep, canAdvance);
  let advancing = $state<string>();
  const onclose = () => (chosen = undefined);

  // The list is cut at the edges of the period on the screen, but a row and its dialog are for the whole conflict.
  async function wholeOf(shown: Conflict) {
    const { schedule, user, kind } = shown,
      limit = moment(shown.endsAt) + 31 * DAY;
    const wider = await availability.listConflicts({
      schedule,
      user,
      startsAt: wire(moment(shown.startsAt) - 31 * DAY),
      endsAt: wire(limit),
    });
    const whole = wider.conflicts.find((one) => one.kind === kind && one.schedule === schedule && overlaps(one, shown));
    const endless = !!whole && moment(whole.endsAt) >= limit - DAY;
    return { conflict: whole && !endless ? whole : shown, endless };
  }

  const resolve = async (shown: Conflict) =>
    (chosen = (await wholeOf(shown).catch(() => undefined))?.conflict ?? shown);

  // Conflicts that end before the period does are complete, so only those that end last need another read.
  async function readWholes(shown: Conflict[]) {
    const end = Math.max(...conflicts.map(({ endsAt }) => moment(endsAt)));
    const last = shown.filter(({ endsAt }) => moment(endsAt) === end);
    return new Map(await Promise.all(last.map(async (one) => [conflictKey(one), await wholeOf(one)] as const)));
  }
  const wider = $derived(query(readWholes.bind(null, sorted.slice(0, limit)), () => false));
  // The rows keep their last answer while the next is read.
  let wholes = $state.raw<Awaited<ReturnType<typeof readWholes>>>();
  $effect(() => {
    if ($wider.data) wholes = $wider.data;
  });
</script>

{#if conflicts.length}
  <section class="card burning" aria-label="Conflicts">
    <header>
      <h2 class="fire row grow"><Icon name="warning" />{count(sorted.length, 'conflict')}</h2>
      {#if note}<small>{note}</small>{/if}
    </header>
    <ul class="list">
      {#if me.responds}<FollowOffer {conflicts} element="li" />{/if}
      {#if inStep && me.responds && advanceHelps.result}
        <li class="wrap">
          <p class="grow">Two rotations have fallen into step, so the same person keeps being on call in both.</p>
          <button class="compact" onclick={() => (advancing = inStep.schedule)}>
            Advance {scheduleTitle(inStep.schedule)}
          </button>
        </li>
      {/if}
      {#each sorted.slice(0, limit) as conflict, i (i)}
        {const own = $derived(conflict.user === me.name)}
        {const whole = $derived(wholes?.get(conflictKey(conflict)))}
        <li class="wrap">
          <Avatar user={conflict.user} />
          <div class="grow">
            <b>{conflictTitle(conflict)}</b><small>
              {conflictNote({ ...conflict, endsAt: (whole?.conflict ?? conflict).endsAt })}{whole?.endless
                ? ' · Continues after that'
                : ''}
            </small>
          </div>
          {#if own && conflict.kind === ConflictKind.UNREACHABLE}
            <a class="button compact" href="/me?add=1">Add contact method</a>
          {:else if me.responds && !(own && conflict.coverRequested)}
            <button class="compact" onclick={() => resolve(conflict)}>{own ? 'Request cover' : 'Override'}</button>
          {/if}
        </li>
      {/each}
    </ul>
    {#if sorted.length > limit}
      <footer><button class="compact" onclick={() => (limit += 50)}>Show more</button></footer>
    {/if}
  </section>
{/if}

{#if advancing}
  {#await import('./Advance.svelte') then { default: Advance }}
    <Advance name={advancing} onclose={() => (advancing = undefined)} />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}
{#if chosen}
  {#await import('./ChangeShift.svelte') then { default: ChangeShift }}
    <ChangeShift among={[chosen]} shift={turnOf({ ...chosen, users: [chosen.user] })} {onclose} />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  li .grow {
    flex-basis: 14rem;
  }
</style>
