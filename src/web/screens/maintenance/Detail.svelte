<!-- One maintenance: where it stands, what it covers, and what can be done with its window. -->
<script lang="ts">
  import { paths } from '$proto/kind_paths';
  import { MaintenanceState } from '$proto/maintenance_pb';
  import { reasonOf } from '../../api/client';
  import { query } from '../../api/live';
  import { changes, count } from '../../api/words';
  import { itemPath, titleOf } from '../../forms/resource';
  import Name from '../../parts/Name.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { services } from '../services/stages';
  import Adjust from './Adjust.svelte';
  import { reloadAt } from './boundaries.svelte';
  import Buttons from './Buttons.svelte';
  import {
    maintenances,
    mayAnnounce,
    maySilence,
    repetitionText,
    routedText,
    serviceNames,
    spanText,
    stateCell,
    type Adjustment,
  } from './maintenance';

  const { name }: { name: string } = $props();
  const CHECKED = 20; // services; the server checks the viewer's right to the others

  async function read() {
    const found = await maintenances.getMaintenance({ name }).catch((error: unknown) => {
      if (!reasonOf(error).startsWith('UNKNOWN_')) throw error;
    });
    if (!found?.maintenance) return {};
    const { maintenance } = found;
    const [{ activities }, ...some] = await Promise.all([
      services.getServiceActivity({
        services: maintenance.services,
        at: maintenance.status?.startsAt,
        listRouted: true,
      }),
      ...maintenance.services.slice(0, me.admin ? 0 : CHECKED).map((name) => services.getService({ name })),
    ]);
    return { maintenance, activities, some: some.map(({ service }) => service) };
  }
  const answer = query(
    read,
    (event) => event.what.case === 'pager' || changes('maintenance', 'service', 'route')(event),
  );
  const maintenance = $derived($answer.data?.maintenance);
  const status = $derived(maintenance?.status);
  reloadAt(answer, () => [status]);

  const mayAdjust = $derived(
    !!maintenance &&
      me.responds &&
      (!maintenance.body || mayAnnounce()) &&
      (me.admin ||
        maintenance.manager === me.name ||
        (maintenance.services.length > 0 && $answer.data!.some!.every(maySilence))),
  );

  let adjusting = $state.raw<Adjustment>();
  const onask = (adjustment: Adjustment): Adjustment => (adjusting = adjustment);
</script>

<main class="page">
  <PageHead title={maintenance ? titleOf(maintenance) : 'Maintenance'} parent={['Maintenance', paths.maintenance]}>
    {#if mayAdjust}<a class="button" href="{paths.maintenance}/{name}/edit">Edit</a>{/if}
  </PageHead>
  <Problem text={$answer.error} />
  {#if maintenance && status}
    {const { text, tone } = $derived(stateCell(maintenance))}
    <section class="card body stack" aria-label="Window">
      <div class="row wrap"><span class="badge {tone}">{text}</span><b>{status.endsAt ? spanText(status) : ''}</b></div>
      {#if status.heldAlerts}<p>It suppresses {count(status.heldAlerts, 'open alert')}.</p>{/if}
      {#if status.resumedServices.length}<p>Paging was resumed for {serviceNames(status.resumedServices)}.</p>{/if}
      {#if mayAdjust && status.endsAt}<Buttons {onask} {name} state={status.state} />{/if}
    </section>
    {#if status.previous && status.state !== MaintenanceState.ENDED}
      <section class="card body stack" aria-label="Previous window">
        <div class="row wrap"><span class="badge dim">Ended</span><b>{spanText(status.previous)}</b></div>
        {#if mayAdjust}<Buttons {onask} {name} state={MaintenanceState.ENDED} previous />{/if}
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
      {#if maintenance.services.length}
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
      <p>It may have been cancelled. Maintenance is also deleted a day after its end.</p>
      <a class="button" href={paths.maintenance}>All maintenance</a>
    </div>
  {/if}
</main>

{#if adjusting}<Adjust {...adjusting} onclose={() => (adjusting = undefined)} />{/if}

<style>
  .message {
    white-space: pre-wrap;
  }
</style>
