<!-- Pending cover and swap requests, with the actions that the viewer may take. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import type { AcceptShiftResponse, Override } from '$proto/schedule_pb';
  import { reasonOf } from '../../api/client';
  import Avatar from '../../parts/Avatar.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { addressOf, describeShifts, groupRequests, type Request } from './requests';
  import { names, schedules } from './shifts';

  let { requests, titleOf }: { requests: Request[]; titleOf: (schedule: string) => string } = $props();
  const SHOWN = 4;
  const sending = new Sending();
  // Requests to the viewer come first, then those to everyone, then the viewer's own.
  function rank([{ user, insteadOf, declinedBy }]: Override[]): number {
    if (insteadOf === me.name) return 2;
    return user === me.name ? 0 : user || declinedBy.includes(me.name) ? 3 : 1;
  }
  const groups = $derived(groupRequests(requests).sort((a, b) => rank(a) - rank(b)));
  let expanded = $state(false);
  const listed = $derived(groups.filter((group, i) => expanded || i < SHOWN || rank(group) === 0));
  const who = (user: string) => (user === me.name ? 'you' : user ? names([user]) : 'everyone');
  const shiftCount = (group: Override[]) => group.reduce((sum, { shifts }) => sum + (shifts?.count ?? 1), 0);
  let accepting = $state.raw<{ requests: Override[]; checked?: AcceptShiftResponse }>(),
    cancelling = $state.raw<Override[]>();

  // Somebody else may have accepted or cancelled the request a moment earlier.
  function explainLoss(error: unknown): never {
    if (!(error instanceof ConnectError) || !(error.code === Code.NotFound || reasonOf(error) === 'NO_OFFER'))
      throw error;
    throw new ConnectError(
      'You did not get this shift: somebody else accepted the request first, or it was cancelled.',
      Code.FailedPrecondition,
    );
  }

  // A conflict is shown first. The dry run fails during an upgrade, which must not prevent accepting.
  async function accept(group: Override[]) {
    const checked = await schedules.acceptShift({ ...addressOf(group), dryRun: true }).catch(() => undefined);
    if (checked?.shiftReport?.conflicts.length) accepting = { requests: group, checked };
    else await schedules.acceptShift(addressOf(group)).catch(explainLoss);
  }

  // A retry leaves out the requests that are already gone.
  async function cancel(group: Override[]): Promise<void> {
    for (const { id } of group) if (requests.some((one) => one.id === id)) await schedules.deleteOverride({ id });
  }
</script>

<Problem text={sending.error} />
{#if groups.length}
  <section class="card" aria-label="Cover requests">
    <header>
      <h2>Cover requests</h2>
      <span class="count">{groups.length}</span>
    </header>
    <ul class="list">
      {#each listed as group (group[0].id)}
        {const { user, insteadOf, inReturn, reason, schedule } = $derived(group[0])}
        {const mine = $derived(insteadOf === me.name)}
        {const many = $derived(group.length > 1)}
        {const can = (action: string) => group.some(({ actions }) => actions.can(action))}
        {const declinedBy = $derived(
          group[0].declinedBy.filter((one) => group.every((part) => part.declinedBy.includes(one))),
        )}
        <li class="wrap">
          <Avatar user={insteadOf} />
          <div class="grow">
            <b>
              {mine ? 'You' : names([insteadOf])} asked {who(user)} to {inReturn ? 'swap in' : 'cover'}
              {#if many}{shiftCount(group)} shifts during time off{:else}<bdi>{titleOf(schedule)}</bdi>{/if}
            </b>
            {#each new Set(group.map((part) => part.schedule)) as name (name)}
              {const parts = $derived(group.filter((part) => part.schedule === name))}
              <small>
                {#if many}<bdi>{titleOf(name)}</bdi>&nbsp;·{/if}
                {inReturn && user ? `${user === me.name ? 'You take' : `${names([user])} takes`} ` : ''}{describeShifts(
                  parts.map((part) => part.shifts ?? part),
                )}
              </small>
            {/each}
            {#if inReturn}<small>
                In return, {mine ? 'you take' : `${names([insteadOf])} takes`}
                {describeShifts([group[0].inReturnShifts ?? inReturn])}
              </small>{/if}
            {#if reason}<small>“<bdi>{reason}</bdi>”</small>{/if}
            {#if declinedBy.length}<small class="warn">Declined by {declinedBy.map(who).join(', ')}</small>{/if}
          </div>
          <div class="row wrap">
            <!-- The server accepts a group as it accepts parts. -->
            {#if can(many ? 'accept_part' : 'accept')}
              <button class={['compact', { you: user }]} onclick={() => sending.run(() => accept(group))}>
                {many ? 'Accept all' : 'Accept'}
              </button>
            {/if}
            {#if can('accept_part')}
              <button class="compact" onclick={() => (accepting = { requests: group })}>Accept part</button>
            {/if}
            {#if can('decline')}
              <button class="compact" onclick={() => sending.run(() => schedules.declineShift(addressOf(group)))}>
                Decline
              </button>
            {/if}
            <!-- For the person who was asked, cancelling is the same as declining. -->
            {#if user !== me.name && group.every(({ actions }) => actions.can('cancel'))}
              <button class="compact plain" onclick={() => (cancelling = group)}>Cancel request</button>
            {/if}
          </div>
        </li>
      {/each}
    </ul>
    {#if listed.length < groups.length}<footer>
        <button class="link" onclick={() => (expanded = true)}>Show all {groups.length}</button>
      </footer>{/if}
  </section>
{/if}
{#if cancelling}
  {const group = $derived(cancelling)}
  {const { user, insteadOf } = $derived(group[0])}
  {const mine = $derived(insteadOf === me.name)}
  <Dialog
    title={mine ? 'Cancel your request?' : `Cancel the request of ${names([insteadOf])}?`}
    verb="Cancel request"
    dismiss="Keep it"
    danger
    submit={() => cancel(group)}
    onclose={() => (cancelling = undefined)}
  >
    <p>
      <b>{mine ? 'You stay' : `${names([insteadOf])} stays`} on call:</b>
      {describeShifts(group.map((part) => part.shifts ?? part))}.
    </p>
    <p class="dim">
      This notifies {mine ? '' : `${names([insteadOf])} and `}{user ? names([user]) : 'everyone who was asked'}.
    </p>
  </Dialog>
{/if}
{#if accepting}
  {#await import('./Accept.svelte') then { default: Accept }}
    <Accept {...accepting} onclose={() => (accepting = undefined)} />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  .grow {
    flex-basis: 14rem;
  }
</style>
