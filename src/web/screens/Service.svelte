<!-- One service: who is paged, its integrations, activity, runbooks and alert rules. -->
<script lang="ts">
  import { AlertCategory, AlertService } from '$proto/alert_pb';
  import { Stage } from '$proto/service_pb';
  import { readActions } from '../api/actions';
  import { client } from '../api/client';
  import { link, noAlertsText } from '../api/link';
  import { query } from '../api/live';
  import { MINUTE } from '../api/time';
  import { count } from '../api/words';
  import Address from '../parts/Address.svelte';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { integrations, monitors } from '../resources/families';
  import { offer } from '../shell/actions.svelte';
  import { resourceName } from '../shell/names.svelte';
  import { go, param } from '../shell/router.svelte';
  import { ownerOf, teamTitle } from '../shell/teams.svelte';
  import { rowsOf } from './alerts/folding';
  import Table from './alerts/Table.svelte';
  import Backup from './backup/OfService.svelte';
  import Planned from './maintenance/OfService.svelte';
  import Escalation from './services/Escalation.svelte';
  import LowUrgency from './services/LowUrgency.svelte';
  import { changesActions, statusOf } from './services/paging';
  import Simulation from './services/Simulation.svelte';
  import Sources from './services/Sources.svelte';
  import { lifecyclePath, services, stageName } from './services/stages';
  import TestAlert from './services/TestAlert.svelte';

  let { name }: { name: string } = $props();
  async function read() {
    const [{ service }, allowed] = await Promise.all([services.getService({ name }), readActions('service', name)]);
    return { service, allowed };
  }
  const answer = query(read, changesActions, MINUTE);
  const list = (request: { category?: AlertCategory; count?: boolean; fold?: boolean; pageSize?: number }) =>
    query(
      () => client(AlertService).listAlerts({ ...request, service: name, open: true, foldMerged: true }),
      ({ what }) => what.case === 'pager',
    );
  const open = list({ fold: true }),
    counted = list({ category: AlertCategory.PROBLEMS, count: true, pageSize: 1 });
  const service = $derived($answer.data?.service);
  const rows = $derived(rowsOf($open.data));
  const { triggered, acknowledged, silenced } = $derived(
    $counted.data?.counts ?? { triggered: 0, acknowledged: 0, silenced: 0 },
  );
  const allowed = $derived($answer.data?.allowed);
  const can = (action: string): boolean => !!allowed?.can(action);
  const manages = $derived(can('edit')),
    status = $derived(service ? statusOf(service, allowed) : '');
  const facts = $derived(
    service && [
      ownerOf(service) && `Owner: ${ownerOf(service)}`,
      service.team && service.team !== service.ownerTeam && `For team ${teamTitle(service.team)}`,
      service.stage && stageName(service.stage),
    ],
  );

  const view = param('view');
  const tabs = { overview: 'Overview', alerts: 'Activity', runbooks: 'Runbooks', rules: 'Alert rules' };
  const formerTabs: Record<string, string> = { deploys: 'alerts' }; // of 0.2.0 and 0.3.0
  const tab = $derived(view.value in tabs ? view.value : (formerTabs[view.value] ?? 'overview'));
  $effect(() => void (view.value === 'readiness' && go(lifecyclePath(name), true)));
  let planning = $state(false),
    renaming = $state(false);

  offer(() => [
    can('schedule_maintenance') && {
      label: 'Schedule maintenance',
      cli: `service maintenance ${name} --until 1h`,
      run: () => (planning = true),
    },
    can('rename') && { label: 'Rename service', cli: `service rename ${name} NAME`, run: () => (renaming = true) },
  ]);
</script>

<main class="page">
  <PageHead
    title={service ? service.displayName || name : resourceName('service', name)}
    text={facts?.filter(Boolean).join(' · ')}
    parent={['Services', '/services']}
  >
    {#if service?.stage}<a class="button" href={lifecyclePath(name)}>View lifecycle</a>{/if}
    {#if can('rename')}<button onclick={() => (renaming = true)}>Rename</button>{/if}
    {#if can('schedule_maintenance')}<button onclick={() => (planning = true)}>Schedule maintenance</button>{/if}
    {#if can('test_alert')}<TestAlert service={name} />{/if}
  </PageHead>
  {#if service && allowed}
    <nav class="tabs" aria-label="Service">
      {#each Object.entries(tabs) as [id, title] (id)}
        <a class="tab" href="/services/{name}?view={id}" aria-current={id === tab ? 'page' : undefined}>
          {title}{#if id === 'alerts' && triggered + acknowledged + silenced}<span class="count">
              {triggered + acknowledged + silenced}
            </span>{/if}
        </a>
      {/each}
      <a class="tab" href="/services/{name}/edit">Settings</a>
    </nav>
    {#if triggered}
      <div class="notice fire">
        <Icon name="bell" />
        <p><a class="link" href="/alerts?service={name}">{count(triggered, 'triggered alert')}</a></p>
      </div>
    {/if}
    {#if status === 'shadow'}<div class="notice warn">
        <Icon name="warning" />
        <p><b>Shadow mode.</b> Alerts escalate but page nobody.</p>
      </div>
    {:else}<Backup service={name} />{/if}
    {#if status === 'no_steps'}<div class="notice warn">
        <Icon name="warning" />
        <p><b>Its escalation policy has no steps.</b> Add a step, so that its alerts reach somebody.</p>
      </div>
    {:else if status === 'paging' && service.stage >= Stage.DEACTIVATED}
      <div class="notice">
        <Icon name="bell" />
        <p>
          <b>{stageName(service.stage)}, but it still pages.</b> To stop that, delete its integrations and monitors.
        </p>
      </div>
    {/if}
    <Planned {service} {allowed} />
  {/if}
  <Problem text={$answer.error} />
  {#if service && tab === 'overview'}
    <LowUrgency service={name} {manages} />
    <div class="columns level"><Escalation {service} {manages} /><Simulation service={name} /></div>
    {#await import('./services/Dependencies.svelte') then { default: Dependencies }}
      <Dependencies service={name} {manages} />
    {:catch}
      <Problem text="The dependencies could not be loaded. Check your connection and reload." />
    {/await}
    <Sources family={integrations} service={name} mayAdd={manages} />
    <Sources family={monitors} service={name} />
    {#if service.runbookUrl}<p class="dim">Runbook: <Address text={service.runbookUrl} /></p>{/if}
  {:else if service && tab === 'alerts'}
    <Problem text={$open.error || $counted.error} />
    <section class="card">
      <header>
        <h2>Open alerts</h2>
        <a class="see" href="/alerts?service={name}">Open in Alerts</a>
      </header>
      {#if rows.length}<Table
          {rows}
          listHref={(params) => `/alerts?${new URLSearchParams({ ...params, service: name })}`}
        />
      {:else if $open.data}<p class="body dim">{noAlertsText($link, 'No open alerts')}.</p>{/if}
      {#if $open.data?.nextPageToken}<footer>{rows.length} of {count($open.data.problems, 'problem')}</footer>{/if}
    </section>
  {/if}
  {#if service && tab !== 'overview'}
    {#await import('./services/tabs') then { Deploys, Rules, Runbooks, UsedBy }}
      {#if tab === 'rules'}<Rules service={name} {manages} /><UsedBy service={name} />
      {:else if tab === 'runbooks'}<Runbooks {service} {manages} />
      {:else}<Deploys service={name} />{/if}
    {:catch}
      <Problem text="This tab could not be loaded. Check your connection and reload." />
    {/await}
  {/if}
</main>

{#if planning || renaming}
  {#await import('./services/tabs') then { Maintenance, Rename }}
    {#if planning}<Maintenance service={name} onclose={() => (planning = false)} />{/if}
    {#if renaming}<Rename {name} onclose={() => (renaming = false)} />{/if}
  {:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}
