<!-- One maintenance: where it stands, what it covers, and what can be done with its window. -->
<script lang="ts">
  import { paths } from '$proto/kind_paths';
  import { MaintenanceState, type Maintenance } from '$proto/maintenance_pb';
  import { readActions } from '../../api/actions';
  import { reasonOf } from '../../api/client';
  import { query } from '../../api/live';
  import { changes, changesRoles, count } from '../../api/words';
  import { itemPath, titleOf } from '../../forms/resource';
  import Name from '../../parts/Name.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { services } from '../services/stages';
  import Adjust from './Adjust.svelte';
  import { reloadAt } from './boundaries.svelte';
  import Buttons from './Buttons.svelte';
  import {
    maintenances,
    repeats,
    repetitionText,
    routedText,
    serviceNames,
    spanText,
    stateCell,
    type Adjustment,
  } from './maintenance';
  import Schedule from './Schedule.svelte';

  const { name }: { name: string } = $props();

  async function read() {
    const found = await maintenances.getMaintenance({ name }).catch((error: unknown) => {
      if (!reasonOf(error).startsWith('UNKNOWN_')) throw error;
    });
    if (!found?.maintenance) return {};
    const { maintenance } = found;
    const [{ activities }, allowed] = await Promise.all([
      services.getServiceActivity({
        services: maintenance.services,
        at: maintenance.status?.startsAt,
        listRouted: true,
      }),
      readActions('maintenance', name),
    ]);
    return { maintenance, activities, allowed };
  }
  const answer = query(
    read,
    (event) =>
      event.what.case === 'pager' || changes('maintenance', 'service', 'route', 'team')(event) || changesRoles(event),
  );
  const maintenance = $derived($answer.data?.maintenance);
  const status = $derived(maintenance?.status);
  reloadAt(answer, () => [status]);

  const allowed = $derived($answer.data?.allowed);

  let again = $state.raw<Maintenance>();
  let adjusting = $state.raw<Adjustment>();
  const onask = (adjustment: Adjustment): Adjustment => (adjusting = adjustment);
</script>

<main class="page">
  <PageHead title={maintenance ? titleOf(maintenance) : 'Maintenance'} parent={['Maintenance', paths.maintenance]}>
    {#if allowed?.can('edit')}<a class="button" href="{paths.maintenance}/{name}/edit">Edit</a>{/if}
  </PageHead>
  <Problem text={$answer.error} />
  {#if maintenance && status && allowed}
    {const { text, tone } = $derived(stateCell(maintenance))}
    <section class="card body stack" aria-label="Window">
      <div class="row wrap"><span class="badge {tone}">{text}</span><b>{status.endsAt ? spanText(status) : ''}</b></div>
      {#if status.heldAlerts}<p>It silences {count(status.heldAlerts, 'open alert')}.</p>{/if}
      {#if status.resumedServices.length}<p>Paging was resumed for {serviceNames(status.resumedServices)}.</p>{/if}
      {#if status.endsAt}
        <Buttons {onask} {name} {allowed} state={status.state}>
          {#if status.state === MaintenanceState.ENDED && !repeats(maintenance) && allowed.can('edit')}
            <button onclick={() => (again = maintenance)}>Schedule again</button>
          {/if}
        </Buttons>
      {/if}
    </section>
    {#if status.previous && status.state !== MaintenanceState.ENDED}
      <section class="card body stack" aria-label="Previous window">
        <div class="row wrap"><span class="badge dim">Ended</span><b>{spanText(status.previous)}</b></div>
        <Buttons {onask} {name} {allowed} state={MaintenanceState.ENDED} previous />
      </section>
    {/if}
    <dl class="card body facts">
      {#if repetitionText(maintenance)}<dt>Repeats</dt>
        <dd>{repetitionText(maintenance)}</dd>{/if}
      <dt>Silences</dt>
      <dd>
        {#each maintenance.services as id, i (id)}{i ? ', ' : ''}<a class="link" href={itemPath(paths.service, id)}>
            <Name kind="service" {id} />
          </a>{:else}No service. All alerts page.{/each}
      </dd>
      {#if maintenance.services.length && status.state !== MaintenanceState.ENDED}
        <dt>Alerts</dt>
        <dd>
          {maintenance.includeOpenAlerts
            ? 'New and open alerts page nobody.'
            : 'New alerts page nobody. Alerts that were already paging continue.'}
          {routedText($answer.data!.activities!, maintenance.services)}
        </dd>
      {/if}
      <dt>Customers</dt>
      <dd class="message">
        {#if maintenance.body}<bdi>{maintenance.body}</bdi>{:else}Not told{/if}
      </dd>
      {#if maintenance.groups.length}<dt>Components</dt>
        <dd><bdi>{maintenance.groups.join(', ')}</bdi></dd>{/if}
      <dt>Owner</dt>
      <dd><bdi>{nameOf(maintenance.manager)}</bdi></dd>
    </dl>
  {:else if $answer.data}
    <div class="card empty">
      <h2>This maintenance does not exist</h2>
      <p>
        It may have been cancelled. Maintenance is also deleted a day after its end, or after 30 days if it was
        announced.
      </p>
      <a class="button" href={paths.maintenance}>All maintenance</a>
    </div>
  {/if}
</main>

{#if adjusting}<Adjust {...adjusting} onclose={() => (adjusting = undefined)} />{/if}
{#if again}<Schedule {again} onclose={() => (again = undefined)} />{/if}

<style>
  .message {
    white-space: pre-wrap;
  }
</style>
