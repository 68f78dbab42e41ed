<!-- The incident's people, with their roles, offers and claims. -->
<script lang="ts">
  import { IncidentRole, type Incident, type RoleAssignment } from '$proto/incident_pb';
  import { incidents } from '../../api/cluster';
  import { link } from '../../api/link';
  import { countdown, moment, now, wallClock } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { roleTitle, type Responder } from './roster';

  // onadd opens "Add responders". Without it, the list has no buttons.
  const { incident, roster, onadd }: { incident: Incident; roster: Responder[]; onadd?: () => void } = $props();
  const leads = $derived(incident.commander === me.name || me.admin);
  const sending = new Sending();
  const alone = $derived($link.state === 'no quorum');
  const which = ({ role, group }: RoleAssignment) => ({ incidentId: incident.id, role, group });
</script>

{#snippet change(shown: boolean, label: string, call: () => Promise<unknown>, isPost = false)}
  {#if shown && onadd}·
    <button class="link" disabled={alone && !isPost} onclick={() => sending.run(call, alone)}>
      {label}{alone ? (isPost ? ' without quorum' : ' (needs a quorum)') : ''}
    </button>
  {/if}
{/snippet}

<ul aria-label="Responders">
  {#each roster as { user, tone, icon, status, detail } (user)}
    <li>
      <Avatar {user} />
      <b><Person {user} quiet={tone === 'fire'} /></b>
      <span class={['status', tone === 'ok' ? 'dim' : tone]}><Icon name={icon} class={tone} />{status}</span>
      <div>
        {#if detail}
          <small>
            {detail}
            {#if tone === 'fire' && onadd}· <button class="link" onclick={onadd}>Page someone else</button>{/if}
          </small>
        {/if}
        {#each incident.roles as post (roleTitle(post))}
          {#if post.holder === user}
            <small>
              <bdi>{roleTitle(post)}</bdi>{post.acting ? ' (acting)' : ''}
              {incident.resolvedAt ? 'from' : 'since'}
              {wallClock(moment(post.takenAt))}
              {@render change(user === me.name && post.role !== IncidentRole.COMMANDER, 'Release', () =>
                incidents.releaseRole(which(post)),
              )}
            </small>
          {/if}
          {#if post.offer?.to === user}
            <small>
              Offered: <bdi>{roleTitle(post)}</bdi>, {countdown(moment(post.offer.expiresAt) - $now)} left
              {#if (post.holder || incident.commander) === me.name}· Yours until accepted{/if}
              {@render change(
                leads || post.offer.by === me.name,
                'Withdraw',
                () => incidents.withdrawOffer(which(post)),
                true,
              )}
            </small>
          {/if}
          {#if post.claim?.by === user}
            <small>
              Takes over as <bdi>{roleTitle(post)}</bdi> in {countdown(moment(post.claim.validAt) - $now)}:
              <bdi>{post.claim.reason}</bdi>
              {@render change(leads || user === me.name, user === me.name ? 'Cancel' : 'Decline', () =>
                incidents.refuseClaim(which(post)),
              )}
            </small>
          {/if}
        {/each}
      </div>
    </li>
  {/each}
</ul>
<Problem text={sending.error} />

<style>
  ul {
    display: grid;
    gap: var(--s3);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: baseline;
    column-gap: 0.625rem;
  }
  li > :global(.avatar) {
    grid-row: span 2;
    align-self: start;
    margin-top: 0.1875rem;
  }
  b {
    font-weight: 500;
  }
  .status {
    font-size: var(--tiny);
  }
  div {
    grid-column: 2 / -1;
  }
</style>
