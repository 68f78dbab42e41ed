<!-- What an incident affects, and its links. -->
<script lang="ts">
  import type { GetBriefResponse, Incident } from '$proto/incident_pb';
  import { isOpen, roomOf, toldAt } from '../../api/incident';
  import { link } from '../../api/link';
  import { HOUR, moment, wallClock } from '../../api/time';
  import { count } from '../../api/words';
  import { resourceName } from '../../shell/names.svelte';
  import { postKinds } from './feed';
  import { contacted, customersOf } from './waiting.svelte';

  const { brief, incident }: { brief: GetBriefResponse; incident: Incident } = $props();
  const told = $derived(toldAt(incident, brief.status));
  const customers = $derived(customersOf(brief));
  const customersTab = $derived(`${roomOf(incident.id)}?tab=customers`);
  const handoff = $derived(moment(incident.rotation?.nextAt) || moment(incident.roles[0].takenAt) + 8 * HOUR);
</script>

{#snippet outside(url: string, text: string)}
  {#if url}<a href={url} target="_blank" rel="noreferrer"><bdi>{text}</bdi></a>{:else}{text}{/if}
{/snippet}

{#snippet services(label: string, ids: string[])}
  {#if ids.length}
    <dt>{label}</dt>
    <dd>
      {#each ids as id, i (i)}{i ? ', ' : ''}<a href="/services/{encodeURIComponent(id)}">
          <bdi>{resourceName('service', id)}</bdi>
        </a>{/each}
    </dd>
  {/if}
{/snippet}

<dl class="facts">
  {@render services('Services', incident.services)}
  {@render services(
    'Also affected',
    incident.symptomServices.filter((id) => !incident.services.includes(id)),
  )}
  {#if incident.componentGroups.length}
    <dt>Components</dt>
    <dd><bdi>{incident.componentGroups.join(', ')}</bdi></dd>
  {/if}
  <dt>Status page</dt>
  <dd>
    {#if incident.drill}Not published in a drill
    {:else if told}{@render outside(
        brief.status!.url,
        `${postKinds[brief.status!.kind]}, ${wallClock(told)}`,
      )}{:else}Not updated{/if}
  </dd>
  {#if incident.impact?.customersAffected}
    <dt>Impact</dt>
    <dd>{count(incident.impact.customersAffected, 'customer')}</dd>
  {/if}
  {#if customers.keyCustomers}
    <dt>Key customers</dt>
    <dd>
      <a href={customersTab}>{contacted(customers)}</a>
      {#if customers.waiting}<small>Waiting: <bdi>{customers.waitingNames}</bdi></small>{/if}
    </dd>
  {/if}
  {#if customers.tickets}
    <dt>Support</dt>
    <dd>
      <a href={customersTab}>{count(customers.tickets, 'ticket')}</a>
      {#if customers.ticketTrend}<small>{customers.ticketTrend}</small>{/if}
    </dd>
  {/if}
  {#if brief.changes.length}
    {#await import('../deploys/LastDeploy.svelte') then { default: LastDeploy }}<LastDeploy {brief} />{/await}
  {/if}
  {#if incident.callUrl}
    <dt>Call</dt>
    <dd>{@render outside(incident.callUrl, incident.callUrl)}</dd>
  {/if}
  {#if brief.links.length}
    <dt>Links</dt>
    <dd class="stack tight">
      {#each brief.links as { url, title }, i (i)}{@render outside(url, title || url)}{/each}
    </dd>
  {/if}
  {#if isOpen(incident)}
    <dt>Handoff due</dt>
    <dd>{wallClock(handoff)}</dd>
  {/if}
  {#if $link.regionsUp < $link.regions && $link.state !== 'offline'}
    <dt>Watchfire</dt>
    <dd class="fire">{$link.regionsUp} of {$link.regions} regions up</dd>
  {/if}
</dl>
