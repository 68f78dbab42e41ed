<!-- Paging load and response times over a period. -->
<script lang="ts">
  import { TeamService } from '$proto/team_pb';
  import { all, client } from '../api/client';
  import { query } from '../api/live';
  import { duration, MINUTE, span } from '../api/time';
  import { changes, count } from '../api/words';
  import Table from '../forms/Table.svelte';
  import Choose from '../parts/Choose.svelte';
  import Icon from '../parts/Icon.svelte';
  import MyTeams from '../parts/MyTeams.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import { offer } from '../shell/actions.svelte';
  import { param, setParams } from '../shell/router.svelte';
  import { myTeams } from '../shell/teams.svelte';
  import Figures from './reports/Figures.svelte';
  import Noisiest from './reports/Noisiest.svelte';
  import { exportCsv, readReport, WEEK, weekLabel, withAllRows } from './reports/report';
  import Trends from './reports/Trends.svelte';
  import { incidentColumns } from './review/columns';

  const PERIODS = [1, 8, 13, 26, 52], INCIDENTS = 10;
  const team = param('team'), lastWeek = param('week'), period = param('weeks');
  const weeks = $derived(PERIODS.find((n) => n === +period.value) ?? (lastWeek.value ? 1 : 8));
  const teams = query(() => all((pageToken) => client(TeamService).listTeams({ pageToken, pageSize: 1000 }), (page) => page.teams),
    changes('team'), 0, ({ length }) => length);
  const teamChoices = $derived(($teams.data ?? []).map(({ name, displayName }): [string, string] => [name, displayName || name]));

  const scope = $derived(team.value ? { team: team.value } : { teams: myTeams.filter });

  // A report scans the event log, so events do not refresh it.
  const answer = $derived(query(readReport.bind(null, weeks, scope, lastWeek.value), () => false, 5 * MINUTE));
  const data = $derived($answer.data);
  const range = $derived(data && `${count(data.report.weeks.length, 'week')} from Monday ${weekLabel(data.report.weeks[0].name)}, ${data.report.timeZone}`);

  function move(periods: number) {
    if (!data || (periods > 0 && !data.past)) return;
    const monday = Date.parse(data.report.weeks.at(-1)!.name) + periods * weeks * WEEK;
    setParams({ weeks: `${weeks}`, week: new Date(monday).toISOString().slice(0, 10) });
  }
  const exporting = new Sending();
  const save = () => data && exporting.run(async () => exportCsv(await withAllRows(data.report, scope)));

  offer(() => [
    { label: 'Earlier period', key: '[', run: () => move(-1) },
    data?.past && { label: 'Later period', key: ']', run: () => move(1) },
    { label: 'Export CSV', cli: `report pager --weeks ${weeks} --csv`, run: save },
  ]);
</script>

<main class="page">
  <PageHead title="Reports" text={$answer.error ? '' : range ?? 'Loading…'}>
    <MyTeams />
    <Choose label="Team" choices={[['', myTeams.on ? 'All my teams' : 'All teams'], ...teamChoices]} bare bind:value={team.value} />
    <select aria-label="Period" bind:value={() => weeks, (n) => (period.value = `${n}`)}>
      {#each PERIODS as n (n)}<option value={n}>{count(n, 'week')}</option>{/each}
    </select>
    <button aria-label="Earlier" aria-disabled={!data} onclick={() => move(-1)}><Icon name="left" /></button>
    <button aria-label="Later" aria-disabled={!data?.past} onclick={() => move(1)}><Icon name="right" /></button>
    <button aria-disabled={!data || exporting.busy} onclick={save}>Export CSV</button>
  </PageHead>
  <Problem text={$answer.error || exporting.error} />
  {#if data}
    {const { report, trend, incidents } = $derived(data)}
    {const total = $derived(report.total!)}
    <dl class="card body stats">
      {@render stat('Pages', total.pages, `${total.escalated} escalated, ${total.late} late`)}
      {@render stat('Off-hours', total.afterHours, `${total.sleepingHours} at night`)}
      {@render stat('MTTA', total.timeToAcknowledge && duration(span(total.timeToAcknowledge)), `${total.acknowledged} acknowledged`)}
      {@render stat('MTTR', total.timeToResolve && duration(span(total.timeToResolve)), `${total.resolved} resolved`)}
      {@render stat('No action needed', total.noAction, `of ${total.resolvedByPeople} resolved manually`)}
    </dl>
    <Trends report={trend} />
    <Noisiest {report} />
    <Figures title="Teams" of="Team" rows={report.teams} />
    <Figures title="People" of="Person" rows={report.people} />
    <Figures title="Services" of="Service" rows={report.services} />
    {#if report.nextPageToken}<p class="dim">Each table has the 2,000 rows with the most pages. Choose a team or export the CSV to see the others.</p>{/if}
    {#if incidents.length && !team.value && !myTeams.on}
      <section class="card">
        <header><h2>Incidents</h2><span class="count">{incidents.length}</span><a class="see" href="/incidents">All incidents<Icon name="right" /></a></header>
        <Table items={incidents.slice(0, INCIDENTS)} columns={incidentColumns} />
      </section>
    {/if}
  {/if}
</main>

{#snippet stat(label: string, value: string | number | undefined, note: string)}
  <div><dt>{label}</dt><dd><b>{value ?? '–'}</b> <small>{note}</small></dd></div>
{/snippet}

<style>
  .stats dd { display: block; }
  .stats b { font-size: var(--head); }
  select { max-width: 12rem; }
</style>
