<!-- All incidents, the open ones or the drills, newest first. -->
<script lang="ts">
  import { incidents } from '../api/cluster';
  import { MINUTE } from '../api/time';
  import List from '../forms/List.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import type { Questionnaire } from '../parts/Questions.svelte';
  import Segments from '../parts/Segments.svelte';
  import { address, param } from '../shell/router.svelte';
  import { me } from '../shell/who.svelte';
  import DeclareButton from './dashboard/DeclareButton.svelte';
  import { incidentColumns, nextSitrepColumn } from './review/columns';
  import { recording } from './room/times';

  const show = param('show', address.path === '/drills' ? 'drills' : 'all');
  const open = $derived(show.value === 'open');
  const drills = $derived(show.value === 'drills');
  let ask = $state.raw<Questionnaire>();

  async function page(pageToken: string) {
    const response = await incidents.listIncidents({ open, pageToken, pageSize: 500 });
    return { items: response.incidents, next: response.nextPageToken };
  }
</script>

<main class="page">
  <PageHead title={drills ? 'Drills' : 'Incidents'}>
    <Segments label="Show" choices={{ all: 'All', open: 'Open', drills: 'Drills' }} bind:value={show.value} />
    {#if !drills && me.commands}<button onclick={() => (ask = recording())}>Record past incident</button>{/if}
    {#if !drills}<DeclareButton primary />{:else if me.commands}<a class="button go" href="/drills/new">
        Create drill
      </a>{/if}
  </PageHead>
  {#if drills}
    {#await import('./drills/Drills.svelte') then { default: Drills }}<Drills />{:catch}
      <Problem text="The drills could not be loaded. Check your connection and reload." />{/await}
  {:else}
    {#key open}
      <List
        plural={open ? 'open incidents' : 'incidents'}
        {page}
        columns={[...incidentColumns, nextSitrepColumn]}
        everyMs={MINUTE}
        concerns={({ incidentId, what }) => !!incidentId && what.case !== 'note' && what.case !== 'pager'}
      >
        {#snippet empty()}<p>An incident coordinates the response to an outage: roles, sitreps and customer updates.</p>
          <DeclareButton />{/snippet}
      </List>
    {/key}
  {/if}
</main>
{#if ask}
  {#await import('../parts/Questions.svelte') then { default: Questions }}
    <Questions {ask} onclose={() => (ask = undefined)} />
  {:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}
