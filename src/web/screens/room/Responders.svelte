<!-- The incident's people, with their roles, offers and claims. -->
<script lang="ts">
  import type { Incident, RoleAssignment } from '$proto/incident_pb';
  import type { Actions } from '../../api/actions';
  import { incidents } from '../../api/cluster';
  import { roleAction } from '../../api/incident';
  import { link } from '../../api/link';
  import { countdown, moment, now, wallClock } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { roleTitle, type Responder } from './roster';

  interface Props {
    incident: Incident;
    roster: Responder[];
    actions?: Actions; // without them, the list has no buttons
    onadd?: () => void; // opens "Add responders"
  }
  const { incident, roster, actions, onadd }: Props = $props();
  const sending = new Sending();
  const alone = $derived($link.state === 'no quorum');
  const which = ({ role, group }: RoleAssignment) => ({ incidentId: incident.id, role, group });
</script>

{#snippet change(name: string, label: string, call: () => Promise<unknown>)}
  {#if actions?.can(name)}·
    {const needsQuorum = $derived(!!actions.get(name)?.needsQuorum)}
    <button class="link" disabled={alone && needsQuorum} onclick={() => sending.run(call, alone)}>
      {label}{alone ? (needsQuorum ? ' (needs a quorum)' : ' without quorum') : ''}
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
              {#if user === me.name}{@render change(roleAction('release', post), 'Release', () =>
                  incidents.releaseRole(which(post)),
                )}{/if}
            </small>
          {/if}
          {#if post.offer?.to === user}
            <small>
              Offered: <bdi>{roleTitle(post)}</bdi>, {countdown(moment(post.offer.expiresAt) - $now)} left
              {#if (post.holder || incident.commander) === me.name}· Yours until accepted{/if}
              {@render change(roleAction('withdraw_offer', post), 'Withdraw', () =>
                incidents.withdrawOffer(which(post)),
              )}
            </small>
          {/if}
          {#if post.claim?.by === user}
            <small>
              Takes over as <bdi>{roleTitle(post)}</bdi> in {countdown(moment(post.claim.validAt) - $now)}:
              <bdi>{post.claim.reason}</bdi>
              {@render change(roleAction('refuse_claim', post), user === me.name ? 'Cancel' : 'Decline', () =>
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
