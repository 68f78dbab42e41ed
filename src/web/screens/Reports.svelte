<!-- The weekly review of the pager. -->
<script lang="ts">
  import type { Duration } from '@bufbuild/protobuf/wkt';
  import { IncidentState, Severity, type Incident } from '$proto/incident_pb';
  import { PagerFiguresSchema, ReportService } from '$proto/report_pb';
  import { client } from '../api/client';
  import { incidents } from '../api/cluster';
  import { query } from '../api/live';
  import { DAY, duration, MINUTE, moment, span, stamp, wire } from '../api/time';
  import { count, download, word } from '../api/words';
  import Loading from '../parts/Loading.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import { address, go } from '../shell/router.svelte';
  import '../style/sheets.css';
  import Figures from './reports/Figures.svelte';

  const reports = client(ReportService);
  const WEEKS = 8, WEEK = 7 * DAY;
  // A week is named by its Monday, "2026-12-21". The cluster knows when it begins in the reader's zone.
  const asked = $derived(Date.parse(new URLSearchParams(address.search).get('week') ?? '') || 0);

  async function incidentsOf(from: number, until: number) {
    const found: Incident[] = [];
    for (let pageToken = '', more = true; more; ) {
      const page = await incidents.listIncidents({ pageToken });
      found.push(...page.incidents);
      pageToken = page.nextPageToken;
      more = !!pageToken && !found.some((i) => moment(i.declaredAt) < from);
    }
    return found.filter((i) => from <= moment(i.declaredAt) && moment(i.declaredAt) < until);
  }

  // A report is a scan of the record, so events do not renew it.
  const answer = query(async () => {
    const next = asked ? await reports.getPagerReport({ weeks: 1, endsAt: wire(asked + WEEK + 3 * DAY) }) : undefined;
    const endsAt = next && Date.parse(next.weeks[0].name) > asked ? next.startsAt : undefined;
    const week = await reports.getPagerReport({ weeks: 1, endsAt }), trend = await reports.getPagerReport({ weeks: WEEKS, endsAt });
    return { week, trend, over: !!endsAt, incidents: await incidentsOf(moment(week.startsAt), endsAt ? moment(endsAt) : Infinity) };
  }, () => false, MINUTE);
  let first = true;
  $effect(() => {
    void asked;
    if (!first) answer.reload();
    first = false;
  });

  const data = $derived($answer.data);
  const monday = $derived(data?.week.weeks[0].name ?? '');
  const link = (weeks: number) => `/reports?week=${new Date(Date.parse(monday) + weeks * WEEK).toISOString().slice(0, 10)}`;
  const dayOf = (date: string, month: 'long' | 'short') => new Date(date).toLocaleDateString('en-GB', { day: 'numeric', month, timeZone: 'UTC' });

  // The columns of `watchfire report pager --csv`. Texts are names and zones, which need no quotes.
  function exportCsv() {
    const { total, teams, services, people } = data!.week;
    const fields = PagerFiguresSchema.fields.filter((f) => f.fieldKind !== 'list');
    const cell = (value: unknown) => {
      if (typeof value === 'string') return value.replace(/^[=+@-]/, "'$&"); // not a formula
      return typeof value === 'object' ? (value as Duration).seconds : typeof value === 'boolean' ? +value : value;
    };
    const rows = Object.entries({ team: teams, service: services, person: people, total: [total!] }).flatMap(([by, all]) =>
      all.map((figures) => [by, ...fields.map((f) => cell(figures[f.localName as keyof typeof figures]))]));
    download(`pages-${monday}.csv`, 'text/csv', [['by', ...fields.map((f) => f.name)], ...rows].map((row) => `${row.join(',')}\n`).join(''));
  }

  offer(() => data ? [
    { label: 'The week before', key: '[', run: () => go(link(-1)) },
    data.over && { label: 'Next week', key: ']', run: () => go(link(1)) },
    { label: 'Export the week as CSV', cli: 'report pager --weeks 1 --csv', run: exportCsv },
  ] : []);
</script>

<Title text="Reports" />

<main class="page">
  {#if !data}
    <Loading title="Reports" error={$answer.error} />
  {:else}
    {const { week, trend, over } = $derived(data)}
    {const total = $derived(week.total!)}
    {const most = $derived(Math.max(1, ...trend.weeks.map((w) => w.pages)))}
    <header>
      <div>
        <h1>{total.pages ? count(total.pages, 'page') : 'No page'} {over ? `in the week of ${dayOf(monday, 'long')}` : 'so far this week'}</h1>
        <p class="dim">From Monday {dayOf(monday, 'long')}, {week.timeZone}</p>
      </div>
      <div class="tools">
        <a class="button" href={link(-1)}>Week before</a>
        {#if over}<a class="button go" href={link(1)}>Next week</a>{/if}
        <button class={{ go: !over }} onclick={exportCsv}>Export</button>
      </div>
    </header>

    <div class="pair fixed">
      <section>
        <h2>Pages each week <small><i class="night key"></i> At night</small></h2>
        <ol class="bars">
          {#each trend.weeks as w (w.name)}
            <li aria-current={w.name === monday ? 'date' : undefined}>
              <a href="/reports?week={w.name}">
                <span>{w.pages}<span class="off">{' '}pages, {w.sleepingHours} at night:</span></span>
                <i style:--share={(w.pages - w.sleepingHours) / most}></i><i class="night" style:--share={w.sleepingHours / most}></i>
                <small>{dayOf(w.name, 'short')}</small>
              </a>
            </li>
          {/each}
        </ol>
      </section>
      <section>
        <h2>The week in short</h2>
        <ul class="figures">
          <li><b>{total.sleepingHours}</b><span>Woke somebody<small>{total.afterHours} came after hours</small></span></li>
          <li>
            <b>{total.resolvedByPeople ? `${Math.round((100 * total.noAction) / total.resolvedByPeople)} %` : '0'}</b>
            <span>Needed no action<small>{total.noAction} of {total.resolvedByPeople} that people resolved</small></span>
          </li>
          <li>
            <b class="tight">{total.timeToAcknowledge ? duration(span(total.timeToAcknowledge)) : 'None'}</b>
            <span>{total.timeToAcknowledge ? 'To acknowledge, on average' : 'Was acknowledged'}<small>{total.escalated} past the first step, {total.late} sent late</small></span>
          </li>
        </ul>
      </section>
    </div>

    <section>
      <h2>Incidents</h2>
      <ul class="lines">
        {#each data.incidents as i (i.id)}
          <li>
            <p><a class="two" href="/i/{i.id.slice(4)}" data-row>{i.id} <bdi>{i.title}</bdi></a> <small class="under">{i.severity ? `${Severity[i.severity]}, ` : ''}{stamp(moment(i.declaredAt))}</small></p>
            <span class="verbs dim">{i.resolvedAt ? `Lasted ${duration(moment(i.resolvedAt) - moment(i.declaredAt))}` : word(IncidentState[i.state])}</span>
          </li>
        {:else}
          <li class="dim">None was declared</li>
        {/each}
      </ul>
    </section>

    <Figures title="Teams" of="Team" rows={week.teams} weeks={trend.teams} />
    <Figures title="People" of="Person" rows={week.people} weeks={trend.people} />
    <Figures title="Services" of="Service" rows={week.services} weeks={trend.services} />
  {/if}
</main>

<style>
  .bars { display: grid; grid-template-columns: repeat(8, minmax(0, 1fr)); gap: var(--s2); text-align: center; }
  .bars a { display: flex; flex-direction: column; justify-content: end; height: 11.25rem; text-decoration: none; }
  i { flex: none; height: calc(8rem * var(--share)); background: var(--edge); opacity: .45; }
  .night { background: var(--ink); opacity: 1; }
  .key { display: inline-block; width: .7em; height: .7em; }
  .bars small { padding-top: var(--s1); border-top: 1px solid var(--edge); white-space: nowrap; }
  [aria-current], [aria-current] small { color: var(--ink); font-weight: 600; }
  @media (max-width: 47.99rem) {
    .bars { gap: 2px; }
    .bars small { white-space: normal; word-spacing: 100vw; }
    .bars a { height: 12.5rem; }
  }
</style>
