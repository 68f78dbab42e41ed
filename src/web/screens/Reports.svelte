<!-- The review, paging load and response times over a period. Each figure leads to the alerts behind it. -->
<script lang="ts">
  import { query } from '../api/live';
  import { clock, duration, MINUTE, moment, span } from '../api/time';
  import { chosenPeriod, datesOf, periodLabel } from '../charts/period';
  import PeriodPicker from '../charts/PeriodPicker.svelte';
  import Table from '../forms/Table.svelte';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import TeamFilter from '../parts/TeamFilter.svelte';
  import { offer } from '../shell/actions.svelte';
  import { param, setParams } from '../shell/router.svelte';
  import { myTeams } from '../shell/teams.svelte';
  import Figures from './reports/Figures.svelte';
  import Noisiest from './reports/Noisiest.svelte';
  import { exportCsv, isDaily, linksOf, neighbour, PRESETS, readReport, readReview, withAllRows } from './reports/report';
  import Review from './reports/Review.svelte';
  import Trends from './reports/Trends.svelte';
  import { incidentColumns } from './review/columns';

  const INCIDENTS = 10;
  const team = param('team');
  const weeks = param('weeks'); // in links from 0.2.0
  let createdThisWeek = $state<boolean>(); // such a cluster has no last week to open with
  const fallback = $derived(weeks.value ? `${weeks.value}w` : createdThisWeek ? '8w' : 'last-week');
  const period = $derived(chosenPeriod(PRESETS, fallback));
  const past = $derived(period.until <= clock()), daily = $derived(isDaily(period));

  const scope = $derived(team.value ? { team: team.value } : { teams: myTeams.filter });
  const linkTo = $derived(linksOf(period, scope));

  // A report scans the event log, so events do not refresh it.
  const review = $derived(query(readReview.bind(null, period, scope), () => false, 5 * MINUTE));
  const answer = $derived(query(readReport.bind(null, period, scope), () => false, 5 * MINUTE));
  const data = $derived($answer.data);
  $effect.pre(() => {
    if ($review.data) createdThisWeek ??= moment($review.data.historyStartsAt) >= PRESETS[0].period().from;
  });

  const move = (direction: number) => (direction < 0 || past) && setParams({ range: '', ...datesOf(neighbour(period, direction)) });
  const exporting = new Sending();
  const save = () => data && exporting.run(async () => exportCsv(await withAllRows(data.report, period, scope), daily));

  offer(() => [
    { label: 'Earlier period', key: '[', run: () => move(-1) },
    past && { label: 'Later period', key: ']', run: () => move(1) },
    { label: 'Export CSV', cli: 'report pager --csv', run: save },
  ]);
</script>

<main class="page">
  <PageHead title="Reports" text={data ? `${periodLabel(period)}, ${data.report.timeZone}` : $answer.error ? '' : 'Loading…'}>
    <TeamFilter />
    <button aria-disabled={!data || exporting.busy} onclick={save}>Export CSV</button>
  </PageHead>
  <PeriodPicker presets={PRESETS} {period}>
    <button aria-label="Earlier" onclick={() => move(-1)}><Icon name="left" /></button>
    <button aria-label="Later" aria-disabled={!past} onclick={() => move(1)}><Icon name="right" /></button>
  </PeriodPicker>
  <Problem text={$answer.error || $review.error || exporting.error} />
  {#if $review.data}<Review review={$review.data} {linkTo} />{/if}
  {#if data}
    {const { report, incidents } = $derived(data)}
    {const total = $derived(report.total!)}
    <dl class="card body stats">
      {@render stat('Pages', 'pages', total.pages, `${total.escalated} escalated, ${total.late} late`)}
      {@render stat('Off-hours', 'after_hours', total.afterHours, `${total.sleepingHours} at night`)}
      {@render stat('MTTA', 'acknowledged', total.timeToAcknowledge && duration(span(total.timeToAcknowledge)), `${total.acknowledged} acknowledged`)}
      {@render stat('MTTR', 'resolved', total.timeToResolve && duration(span(total.timeToResolve)), `${total.resolved} resolved`)}
      {@render stat('No action needed', 'no_action', total.noAction, `of ${total.resolvedByPeople} resolved manually`)}
    </dl>
    <Trends {report} {daily} lastDay={datesOf(period).to} {linkTo} />
    <Noisiest {report} {linkTo} />
    <Figures title="Teams" of="team" rows={report.teams} {daily} {linkTo} />
    <Figures title="People" of="user" rows={report.people} {daily} {linkTo} />
    <Figures title="Services" of="service" rows={report.services} {daily} {linkTo} />
    {#if report.nextPageToken}<p class="dim">Each table has the 2,000 rows with the most pages. Choose a team or export the CSV to see the others.</p>{/if}
    {#if incidents.length && !team.value && !myTeams.on}
      <section class="card">
        <header><h2>Incidents</h2><span class="count">{incidents.length}</span><a class="see" href="/incidents">All incidents<Icon name="right" /></a></header>
        <Table items={incidents.slice(0, INCIDENTS)} columns={incidentColumns} />
      </section>
    {/if}
  {/if}
</main>

{#snippet stat(label: string, figure: string, value: string | number | undefined, note: string)}
  <div>
    <dt>{label}</dt>
    <dd><b>{#if value}<a href={linkTo(figure)} aria-label="{label}: {value}">{value}</a>{:else}{value ?? '–'}{/if}</b> <small>{note}</small></dd>
  </div>
{/snippet}

<style>
  .stats dd { display: block; }
  .stats b { font-size: var(--head); }
</style>
