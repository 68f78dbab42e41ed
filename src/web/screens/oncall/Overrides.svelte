<!-- A schedule's upcoming overrides. A swap is one row, cover that was passed on stands below its first link, and an
override that changes nothing says why. -->
<script lang="ts">
  import { NoEffect, ScheduleService, type Override } from '$proto/schedule_pb';
  import type { Actions } from '../../api/actions';
  import { clock, moment } from '../../api/time';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import CancelOutcome from './CancelOutcome.svelte';
  import { dateTime, names, overlaps, periodOf, schedules, type Span } from './shifts';

  const { overrides, actionsOf }: { overrides: Override[]; actionsOf: (id: string) => Actions } = $props();
  const upcoming = $derived(
    overrides
      .filter(({ offered, endsAt }) => !offered && moment(endsAt) > clock())
      .sort((a, b) => moment(a.startsAt) - moment(b.startsAt)),
  );
  const halvesOf = (o: Override): Override[] => (o.swap ? upcoming.filter(({ swap }) => swap?.id === o.swap?.id) : [o]);
  // The override whose hours this one passes on.
  const sourceOf = (link: Override): Override | undefined =>
    link.swap || link.noEffect
      ? undefined
      : upcoming.findLast(
          (o) =>
            o.user === link.insteadOf &&
            o.passedOnTo.includes(link.user) &&
            o.revision < link.revision &&
            overlaps(o, link),
        );
  const sources = $derived(new Map(upcoming.map((o) => [o, sourceOf(o)])));
  const chainOf = (o: Override): Override[] => [
    o,
    ...upcoming.filter((link) => halvesOf(o).some((half) => half === sources.get(link))).flatMap(chainOf),
  ];
  // Each half has the whole swap, so the first is enough.
  const rows = $derived(upcoming.filter((o) => halvesOf(o)[0] === o && !sources.get(o)).flatMap(chainOf));
  const isOver = ({ endsAt }: Span): boolean => moment(endsAt) <= clock();

  function titleOf({ user, insteadOf, swap }: Override): string {
    if (swap) return `Swap: ${names([user, insteadOf])}`;
    return `${names(user ? [user] : [])}${insteadOf ? ` instead of ${names([insteadOf])}` : ''}`;
  }

  function whyNoEffect({ noEffect, noEffectFrom, startsAt, user, insteadOf }: Override): string {
    const since = moment(noEffectFrom) > moment(startsAt) ? ` since ${dateTime(moment(noEffectFrom))}` : '';
    if (noEffect === NoEffect.NO_SHIFT) return `No effect${since}: ${names([insteadOf])} has no shift then`;
    if (noEffect === NoEffect.UNAVAILABLE) return `No effect${since}: ${names([user])} cannot be on call`;
    return `No effect${since}: later overrides give the hours of ${names([user])} to others`;
  }

  let cancelling = $state.raw<Override>();
</script>

{#snippet details(o: Override)}
  {#if o.swap && o.inReturn}
    <small>{names([o.user])} takes {periodOf(o)}</small>
    <small>{names([o.insteadOf])} {isOver(o.inReturn) ? 'has worked' : 'takes'} {periodOf(o.inReturn)}</small>
  {:else}
    <small>{periodOf(o)}</small>
  {/if}
  {#if o.reason}<small><bdi>{o.reason}</bdi></small>{/if}
  {#each halvesOf(o).filter(({ noEffect }) => noEffect) as half (half.id)}
    <small class="warn">{whyNoEffect(half)}</small>
  {/each}
{/snippet}

{#if rows.length}
  <section class="card" aria-label="Overrides">
    <header><h2>Overrides</h2></header>
    <ul class="list">
      {#each rows as o (o.id)}
        <li>
          <div class={['grow', { passed: sources.get(o) }]}>
            <b class={{ struck: o.noEffect && !o.swap }}>
              {sources.get(o) ? `${names([o.insteadOf])} passed it on to ${names([o.user])}` : titleOf(o)}
            </b>
            {@render details(o)}
          </div>
          {#if actionsOf(o.id).can('cancel')}
            <button class="compact" onclick={() => (cancelling = o)}>Cancel {o.swap ? 'swap' : 'override'}</button>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

{#if cancelling}
  {const { id, swap, inReturn, insteadOf } = $derived(cancelling)}
  <Dialog
    title="Cancel this {swap ? 'swap' : 'override'}?"
    verb="Cancel {swap ? 'swap' : 'override'}"
    dismiss="Keep it"
    danger
    submit={() => schedules.deleteOverride({ id })}
    onclose={() => (cancelling = undefined)}
  >
    <ul class="list boxed">
      <li><div><b>{titleOf(cancelling)}</b>{@render details(cancelling)}</div></li>
    </ul>
    {#if swap && inReturn && isOver(inReturn)}
      <p class="warn">{names([insteadOf])} has already worked their half, and gets no shift in return.</p>
    {:else if swap}
      <p>Both halves are cancelled, and each person gets their own shift back.</p>
    {/if}
    <CancelOutcome {id} />
    <Consequences calls={[[ScheduleService.method.deleteOverride, { id }]]} warningsOnly />
  </Dialog>
{/if}

<style>
  .passed {
    padding-inline-start: 0.75rem;
    border-inline-start: 2px solid var(--line);
  }
  .struck {
    text-decoration: line-through;
  }
</style>
