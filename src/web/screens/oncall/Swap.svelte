<!-- Asks a colleague to swap their shifts in one period for the viewer's shifts in another. -->
<script lang="ts">
  import { timestampFromMs } from '@bufbuild/protobuf/wkt';
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import type { Actions } from '../../api/actions';
  import { query } from '../../api/live';
  import Choose from '../../parts/Choose.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Unreachable from '../../parts/Unreachable.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import type { Period } from '../timeline/board';
  import { Candidates, DryRun } from './checks.svelte';
  import Conflicts from './Conflicts.svelte';
  import Free from './Free.svelte';
  import { Preview } from './preview.svelte';
  import { schedules, type Turn } from './shifts';
  import SwapPeriod from './SwapPeriod.svelte';
  import { counterpart, readSwappable, shiftsIn, type Swappable } from './swaps';

  // The shift is the viewer's or a colleague's. The other half follows it, until the viewer chooses that too.
  // Peers share a layer with the viewer, and so have the same hours.
  const props: { schedule: string; shift: Turn; peers: string[]; actions: Actions } = $props();
  const { schedule, shift, peers, actions } = untrack(() => ({ ...props }));
  const isOwn = shift.users.includes(me.name);
  let to = $state(isOwn ? '' : shift.users[0]),
    chosen = $state.raw<[user: string, period: Period][]>([[isOwn ? me.name : shift.users[0], shift]]),
    reason = $state('');
  const answer = query(
    () => readSwappable(schedule, me.name),
    () => false,
  );
  const found = new Preview(
    () => to,
    (user, options) => readSwappable(schedule, user, options),
  );
  const own = $derived($answer.data),
    partner = $derived(found.result?.user === to ? found.result : undefined);

  const chosenFor = (user: string): Period | undefined => new Map(chosen).get(user);
  const matching = (of?: Swappable, other?: Swappable, period: Period = shift): Period | undefined =>
    of && counterpart(of, period, !!other && shiftsIn(other, period).length > 1);
  const mine = $derived(chosenFor(me.name) ?? matching(own, partner, chosenFor(to))),
    theirs = $derived(chosenFor(to) ?? matching(partner, own, mine));

  const candidates = new Candidates(() => mine && { ...mine, schedule, insteadOf: me.name });
  const suggested = $derived(candidates.free?.filter(({ user }) => peers.includes(user)));
  const spanOf = ({ from, until }: Period) => ({ startsAt: timestampFromMs(from), endsAt: timestampFromMs(until) });
  const request = $derived(
    mine && theirs && partner ? { schedule, to, ...spanOf(mine), inReturn: spanOf(theirs) } : undefined,
  );
  const check = new DryRun(
    () => request && { ...request, dryRun: true },
    schedules.offerShift,
    (response) => response,
  );

  export async function submit() {
    if (to && !partner && !found.error)
      throw new ConnectError(
        'Nothing was sent yet. Check the shifts that you take, then send again.',
        Code.FailedPrecondition,
      );
    if (!request) throw new ConnectError('Nothing was sent. Check both periods.', Code.InvalidArgument);
    await check.confirm();
    await schedules.offerShift({ ...request, reason });
  }
</script>

{#snippet half(label: string, of?: Swappable, value?: Period)}
  {#if of && value}<SwapPeriod {label} {of} {value} onchange={(period) => (chosen = [...chosen, [of.user, period]])} />
  {:else if of}
    <p class="warn" role="status">
      <bdi>{nameOf(of.user)}</bdi> has no other shifts in this schedule. Choose someone else, or request cover.
    </p>
  {/if}
{/snippet}

{@render half('You give', own, mine)}
<Choose label="Swap with" choices={candidates.choices(actions, 'swap', me.name)} required bind:value={to} />
{#if suggested?.length && (!to || check.conflicts.length)}<Free
    users={suggested}
    onchoose={(user) => (to = user)}
  />{/if}
{@render half('You take in return', partner, theirs)}
<Problem text={$answer.error || found.error || check.error} />
<Conflicts of={check.result} />
<label>Reason (optional) <input maxlength="200" dir="auto" bind:value={reason} /></label>
{#if to}<p class="dim">
    This notifies <bdi>{nameOf(to)}</bdi><Unreachable user={to} />. Nothing changes until they accept.
  </p>{/if}
