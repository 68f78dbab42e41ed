<!-- On every screen: a role that is offered to me, or one of mine that somebody claims. -->
<script lang="ts">
  import { IncidentRole } from '$proto/incident_pb';
  import { incidents, overview } from '../api/cluster';
  import { roleInWords, roleLine, roomOf } from '../api/incident';
  import { link } from '../api/link';
  import { countdown, moment, now } from '../api/time';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import HeldPlaces from '../screens/outage/HeldPlaces.svelte';
  import { offer } from './actions.svelte';
  import { go } from './router.svelte';
  import { me, nameOf } from './who.svelte';

  const sending = new Sending();
  const alone = $derived($link.state === 'no quorum'); // the banner then says so, and a press confirms it
  const mine = $derived(
    ($overview.data?.open ?? [])
      .flatMap(({ incident }) => incident!.roles.map((post) => ({ incident: incident!, post })))
      .find(
        ({ post }) =>
          (post.offer?.to === me.name && !(alone && moment(post.offer.expiresAt) < $now)) ||
          (post.claim && post.holder === me.name && !alone),
      ),
  );
  const offered = $derived(mine?.post.offer?.to === me.name ? mine.post.offer : undefined);
  const which = () => ({ incidentId: mine!.incident.id, role: mine!.post.role, group: mine!.post.group });

  async function accept() {
    const request = { ...which(), roleEpoch: mine!.post.epoch };
    if (await sending.run(() => incidents.acceptRole(request).then(overview.reload), alone))
      go(roomOf(request.incidentId));
  }
  const decline = () => sending.run(() => incidents.declineRole(which()).then(overview.reload), alone);
  const refuse = () => sending.run(() => incidents.refuseClaim(which()));

  offer(() => {
    if (!mine) return [];
    const what = `${roleInWords(mine.post)} of ${mine.incident.id}`,
      line = (verb: string) => roleLine(verb, mine.incident.id, mine.post);
    if (!offered) return [{ label: `Keep ${what}`, cli: line('refuse'), run: refuse }];
    return [
      { label: `Accept ${what}`, cli: line('accept'), run: accept },
      { label: `Decline ${what}`, cli: line('decline'), run: decline },
    ];
  });
</script>

{#if mine}
  {const what = $derived(roleInWords(mine.post))}
  <section
    class="actions"
    aria-label={mine.post.role === IncidentRole.COMMANDER ? 'Handoff' : offered ? 'Role offer' : 'Takeover'}
  >
    <div class="grow">
      <b role="alert">
        <bdi>{nameOf(offered?.by ?? mine.post.claim!.by)}</bdi>
        {offered ? 'offers you' : 'wants to take over'}
        {what} of {mine.incident.id}
      </b>
      <small>
        {offered
          ? `${countdown(moment(offered.expiresAt) - $now)} left`
          : `Takes effect in ${countdown(moment(mine.post.claim!.validAt) - $now)}`} ·
        <a href="{roomOf(mine.incident.id)}/brief"><bdi>{mine.incident.title}</bdi></a>
      </small>
      {#if offered && mine.post.role === IncidentRole.COMMANDER}
        {#key mine.incident.id}<HeldPlaces incidentId={mine.incident.id} taking />{/key}
      {/if}
      {#if alone}<p>
          <small>There is no quorum. If you accept, you act in this role until the cluster confirms it.</small>
        </p>{/if}
      <Problem text={sending.error} />
    </div>
    {#if offered}<button class="plain" onclick={decline}>Decline</button>{/if}
    <button class="go" aria-disabled={sending.busy} onclick={offered ? accept : refuse}>
      {sending.busy ? 'Sending' : offered ? `Accept ${what}` : 'I am here'}
    </button>
  </section>
{/if}

<style>
  section {
    padding: var(--s3) var(--gutter);
    border-bottom: 1px solid var(--line);
    background: var(--you-wash);
  }
  div {
    flex-basis: 20rem;
  }
  .go {
    flex: 1;
    max-width: 20rem;
  }
  /* The offer has the screen's only blue button. */
  section ~ :global(main .go:not(dialog *)) {
    border-color: var(--edge);
    background: var(--paper);
    color: var(--ink);
  }
</style>
