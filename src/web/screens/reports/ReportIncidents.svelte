<!-- The incidents behind a figure of the reliability report. The URL names the figure, the period and the teams. -->
<script lang="ts">
  import { ReliabilityFigure, ReportService, type ListReportIncidentsResponse } from '$proto/report_pb';
  import { all, client } from '../../api/client';
  import { roomOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { count, list } from '../../api/words';
  import Empty from '../../parts/Empty.svelte';
  import Name from '../../parts/Name.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import When from '../../parts/When.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { param } from '../../shell/router.svelte';
  import { daysOf } from './reliability';
  import { inZoneOf, REPORT_MS } from './report';
  import { chosenZone, scopeParameters } from './scope';

  const request = $derived({
    figure: ReliabilityFigure[param('figure').value.toUpperCase() as keyof typeof ReliabilityFigure],
    period: param('period').value,
    severity: Number(param('severity').value) || 0,
    subject: param('subject').value,
    previous: !!param('previous').value,
    teams: list(param('teams').value),
    pageSize: 1000,
  });

  async function read(asked: typeof request, timeZone: string): Promise<ListReportIncidentsResponse> {
    const pages = await all(
      (pageToken) =>
        client(ReportService).listReportIncidents({ ...asked, timeZone, pageToken }, { timeoutMs: REPORT_MS }),
      (page) => [page],
    );
    return { ...pages[0], incidents: pages.flatMap(({ incidents }) => incidents) };
  }

  const answer = $derived.by(() => {
    const [asked, timeZone] = [request, chosenZone()];
    return query(
      () => inZoneOf({ timeZone }, (name) => read(asked, name)),
      () => false,
    );
  });
  const { row, period, incidents = [] } = $derived<Partial<ListReportIncidentsResponse>>($answer.data ?? {});
  const hasParts = $derived(incidents.some(({ text }) => text));
  const isUptime = $derived([ReliabilityFigure.UPTIME, ReliabilityFigure.COMPONENT_UPTIME].includes(request.figure));
  const part = $derived(isUptime ? 'Downtime' : 'Counts as');

  const title = $derived.by(() => {
    const subject = isUptime ? request.subject : request.subject && resourceName('service', request.subject);
    return [row?.label ?? 'Incidents', request.severity ? `SEV${request.severity}` : subject]
      .filter(Boolean)
      .join(': ');
  });
  const text = $derived(
    period &&
      [`${period.label}, ${daysOf(period)}`, ...request.teams.map((id) => resourceName('team', id))].join(' · '),
  );
  const back = $derived(
    new URLSearchParams({
      period: request.period,
      ...scopeParameters({ team: request.teams.length === 1 ? request.teams[0] : '', timeZone: chosenZone() }),
    }),
  );
</script>

<main class="page">
  <PageHead {title} {text} parent={['Reliability', `/reports/reliability?${back}`]} />
  <Problem text={$answer.error} />
  {#if row}
    <p>
      {#if row.current}<b>{row.current.text}.</b>{/if}
      {row.description}
    </p>
    <div class="card">
      {#if incidents.length}
        <table>
          <thead>
            <tr>
              <th>Incident</th><th>Highest severity</th><th>Declared</th>
              {#if hasParts}<th class="num">{part}</th>{/if}
            </tr>
          </thead>
          <tbody>
            {#each incidents as incident (incident.incidentId)}
              <tr>
                <td class="name">
                  <a href={roomOf(incident.incidentId)} data-row><b class="two"><bdi>{incident.title}</bdi></b></a>
                  <small>
                    {incident.incidentId}{incident.service && ' · '}<Name kind="service" id={incident.service} />
                    {incident.resolvedAt ? '' : ' · still open'}
                  </small>
                </td>
                <td>SEV{incident.severity}</td>
                <td><When at={incident.startedAt ?? incident.declaredAt} /></td>
                {#if hasParts}<td class="num" data-label={part}>{incident.text}</td>{/if}
              </tr>
            {/each}
          </tbody>
        </table>
        <footer><span role="status">{count(incidents.length, 'incident')}</span></footer>
      {:else}
        <Empty of={$answer} title="No incidents" text="This figure counts none in that period." />
      {/if}
    </div>
  {:else if !$answer.error}<p class="dim" role="status">Loading…</p>{/if}
</main>
