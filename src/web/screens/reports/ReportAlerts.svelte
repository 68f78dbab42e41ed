<!-- The alerts behind a report's figure. The URL names the figure, the period and the filters. -->
<script lang="ts">
  import { ReportFigure, ReportService, type ReportAlert } from '$proto/report_pb';
  import { client } from '../../api/client';
  import { numberOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { DAY, duration, span } from '../../api/time';
  import { count, list } from '../../api/words';
  import { chosenPeriod, datesOf, periodLabel } from '../../charts/period';
  import PeriodPicker from '../../charts/PeriodPicker.svelte';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import When from '../../parts/When.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { param } from '../../shell/router.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { endsOf, PRESETS, REPORT_MS } from './report';
  import { chosenZone, scopeParameters } from './scope';

  const FIGURES = [
    { id: 'pages', title: 'Pages', noun: 'page', who: 'Paged' },
    { id: 'after_hours', title: 'Off-hours pages', noun: 'page', who: 'Paged' },
    { id: 'sleeping_hours', title: 'Pages at night', noun: 'page', who: 'Paged' },
    { id: 'interruptions', title: 'Interruptions', noun: 'interruption', who: 'Interrupted', ofReview: true },
    { id: 'disturbed_nights', title: 'Disturbed nights', noun: 'night', who: 'Woken', ofReview: true },
    { id: 'alerts', title: 'Triggered alerts' },
    { id: 'acknowledged', title: 'Acknowledged alerts', who: 'Acknowledged by', took: 'Time to acknowledge' },
    { id: 'resolved', title: 'Resolved alerts', who: 'Resolved by', took: 'Time to resolve' },
    { id: 'no_action', title: 'Alerts that needed no action', who: 'Resolved by', took: 'Time to resolve' },
  ];
  const [chosen, team, teams, service, user, like] = ['figure', 'team', 'teams', 'service', 'user', 'like'].map(
    (name) => param(name),
  );
  const owner = param('owner');
  const scope = $derived({ team: team.value, manager: owner.value, timeZone: chosenZone() });
  const figure = $derived(FIGURES.find(({ id }) => id === chosen.value) ?? FIGURES[0]);
  const parent = $derived(figure.ofReview ? ['Reports', '/reports'] : ['Trends', '/reports/trends']);
  const period = $derived(chosenPeriod(PRESETS, '1w'));
  // The review compares an unfinished period with a part of the period before, which ends during its last day.
  const cut = $derived(Number(param('until').value));
  const until = $derived(cut > period.until - DAY && cut < period.until ? cut : period.until);
  const filters = $derived([
    { filter: team, text: `Team: ${resourceName('team', team.value)}` },
    {
      filter: teams,
      text: `Teams: ${list(teams.value)
        .map((id) => resourceName('team', id))
        .join(', ')}`,
    },
    { filter: owner, text: `Services of ${nameOf(owner.value)}` },
    { filter: service, text: `Service: ${resourceName('service', service.value)}` },
    { filter: user, text: `Person: ${nameOf(user.value)}` },
    { filter: like, text: `Like ${like.value}` },
  ]);
  const request = $derived({
    figure: ReportFigure[figure.id.toUpperCase() as keyof typeof ReportFigure],
    ...endsOf({ from: period.from, until }, scope),
    manager: owner.value,
    team: team.value,
    teams: list(teams.value),
    service: service.value,
    user: user.value,
    like: like.value,
  });

  // Each page scans the event log, so a reload reads only the page that "Show more" has asked for.
  function pagesOf(asked: typeof request) {
    let rows: ReportAlert[] = [],
      pageToken: string | undefined,
      total = 0;
    return query(
      async () => {
        if (pageToken === undefined || wantsMore) {
          const page = await client(ReportService).listReportAlerts({ ...asked, pageToken }, { timeoutMs: REPORT_MS });
          rows = [...rows, ...page.alerts];
          ({ nextPageToken: pageToken, total } = page);
          wantsMore = false;
        }
        return { rows, total, more: !!pageToken };
      },
      () => false,
    );
  }
  let wantsMore = false;
  const answer = $derived(pagesOf(request));

  function showMore() {
    if (wantsMore) return;
    wantsMore = true;
    answer.reload();
  }
</script>

<main class="page">
  <PageHead
    title={figure.title}
    text={periodLabel(period)}
    parent={[parent[0], `${parent[1]}?${new URLSearchParams({ ...datesOf(period), ...scopeParameters(scope) })}`]}
  />
  <PeriodPicker presets={PRESETS} {period}>
    <select aria-label="Figure" bind:value={() => figure.id, (id) => (chosen.value = id)}>
      {#each FIGURES as { id, title } (id)}<option value={id}>{title}</option>{/each}
    </select>
    <div class="filters wrap">
      {#each filters.filter(({ filter }) => filter.value) as { filter, text } (filter)}
        <button class="set" title="Remove this filter" onclick={() => (filter.value = '')}>
          <bdi>{text}</bdi><Icon name="x" />
        </button>
      {/each}
    </div>
  </PeriodPicker>
  <Problem text={$answer.error} />
  {#if $answer.data}
    {const { rows, total, more } = $derived($answer.data)}
    <div class="card">
      {#if rows.length}
        <table>
          <thead>
            <tr>
              <th>Time</th><th>Alert</th>
              {#if figure.who}<th>{figure.who}</th>{/if}
              {#if figure.took}<th class="num">{figure.took}</th>{/if}
            </tr>
          </thead>
          <tbody>
            {#each rows as row, i (i)}
              <tr>
                <td class="time"><When at={row.at} /></td>
                <td class="name">
                  {#if row.summary}
                    <a href="/alerts/{numberOf(row.alertId)}" data-row><b class="two"><bdi>{row.summary}</bdi></b></a>
                  {:else}<span class="dim">Deleted by data retention</span>{/if}
                  <small>
                    {row.alertId}{row.alertId && row.service && ' · '}<Name kind="service" id={row.service} />
                  </small>
                </td>
                {#if figure.who}
                  <td data-label={figure.who}>
                    {#if row.user}<Person user={row.user} quiet />{:else}<span class="dim">Automatic</span>{/if}
                  </td>
                {/if}
                {#if figure.took}
                  <td class="num" data-label={figure.took}>{row.took ? duration(span(row.took)) : '–'}</td>
                {/if}
              </tr>
            {/each}
          </tbody>
        </table>
        <footer>
          <span role="status">{rows.length} of {count(total, figure.noun ?? 'alert')}</span>
          {#if more}<button class="compact end" onclick={showMore}>Show more</button>{/if}
        </footer>
      {:else}
        <Empty of={$answer} title="Nothing in this period" text="Choose other days, or remove a filter." />
      {/if}
    </div>
  {:else if !$answer.error}<p class="dim" role="status">Loading…</p>{/if}
</main>

<style>
  .filters {
    order: 2;
    max-width: 100%;
  }
  .filters:empty {
    display: none;
  }
  .set {
    max-width: min(20rem, 100%);
  }
  .set bdi {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  @media (min-width: 48rem) {
    .time {
      width: 16rem;
    }
  }
  @media (max-width: 47.99rem) {
    select {
      flex: 1 1 0;
    }
  }
</style>
