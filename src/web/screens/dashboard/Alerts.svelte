<!-- The viewer's requests; triggered alerts, the viewer's first; and the alerts that the viewer has acknowledged. -->
<script lang="ts">
  import { AlertCategory, AlertService, AlertState, BulkAction, type Alert } from '$proto/alert_pb';
  import { ServiceService } from '$proto/service_pb';
  import {
    awaited,
    firstUnnotified,
    isNotified,
    isProblem,
    notNotifiedText,
    waitingFor,
    waitsFor,
  } from '../../api/alert';
  import { client } from '../../api/client';
  import { numberOf } from '../../api/incident';
  import { link, noAlertsText } from '../../api/link';
  import { query } from '../../api/live';
  import { countdown, duration, moment, now } from '../../api/time';
  import { myAlerts, reloadAlerts, summaryOf, triggeredAlerts, triggeredIn } from '../../api/triggered';
  import { count, isolate } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { myTeams } from '../../shell/teams.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Acknowledge from '../alerts/Acknowledge.svelte';
  import { nextEvent } from '../alerts/alerts';
  import { updateAlerts } from '../alerts/bulk';
  import { shownCounts, STANDINGS } from '../alerts/counts';
  import Folded from '../alerts/Folded.svelte';
  import { acknowledgeLabel, alertsIn, openingParams, rowsOf, subjectOf, type Row } from '../alerts/folding';
  import Severity from '../alerts/Severity.svelte';
  import Status from '../alerts/Status.svelte';
  import { statusOf } from '../alerts/statuses.svelte';
  import { SteadyRows } from '../alerts/steady.svelte';
  import Requests from './Requests.svelte';

  const ROWS = 6;
  // The viewer's own alerts are added below, so the filter never hides them.
  const triggered = $derived(myTeams.on ? triggeredIn(myTeams.filter) : triggeredAlerts);
  const counts = $derived($triggered.data?.counts);
  const open = $derived(shownCounts(counts));
  const waiting = $derived(me.responds ? waitingFor($myAlerts.data, me.name) : []);
  const mine = $derived(waiting.filter(isProblem));
  const acknowledgedByMe = (alert: Alert) =>
    isProblem(alert) && alert.state === AlertState.ACKNOWLEDGED && alert.acknowledgedBy === me.name;
  const alerts = client(AlertService);
  const problems = { category: AlertCategory.PROBLEMS, open: true, foldMerged: true };
  // myAlerts is not folded. One alert needs no folding, and no second request.
  const several = $derived(($myAlerts.data?.length ?? 0) > 1);
  const myProblems = $derived(
    several
      ? query(
          () => alerts.listAlerts({ ...problems, assignee: me.name, fold: true, pageSize: 200 }),
          ({ what }) => what.case === 'pager',
        )
      : undefined,
  );
  const myRows = $derived(
    $myProblems?.data ? rowsOf($myProblems.data) : ($myAlerts.data ?? []).map((alert) => ({ alert, identical: 0 })),
  );
  // Causes first; then the worst, single alerts before a storm, and the oldest.
  const paging = $derived(
    myRows
      .filter(({ alert }) => me.responds && isProblem(alert) && waitsFor(alert, me.name))
      .reverse()
      .sort(
        (a, b) =>
          +a.alert.drill - +b.alert.drill ||
          +!a.alert.symptoms - +!b.alert.symptoms ||
          a.alert.signal!.severity - b.alert.signal!.severity ||
          +!!a.identical - +!!b.identical,
      ),
  );
  const rows = $derived([
    ...new Map([...paging, ...rowsOf($triggered.data)].map((row) => [row.alert.id, row])).values(),
  ]);
  const first = $derived(rows.slice(0, ROWS));
  const steady = new SteadyRows(() => first);
  const shown = $derived(steady.rows);
  const total = $derived(Math.max(counts?.triggered ?? 0, alertsIn(paging), rows.length));
  const acknowledged = $derived(myRows.filter(({ alert }) => acknowledgedByMe(alert)));
  const snoozed = $derived(acknowledged.filter(({ alert }) => statusOf(alert) === 'snoozed').length);
  const others = $derived(
    [
      total > alertsIn(first) && `${total - alertsIn(first)} more triggered`,
      ...STANDINGS.slice(1).map(
        (standing) =>
          open[standing] && `${open[standing]} ${standing}${standing === 'acknowledged' ? ' or snoozed' : ''}`,
      ),
    ]
      .filter(Boolean)
      .join(', '),
  );

  // The viewer's most urgent alert also gets its service's runbook.
  const serviceName = $derived((paging.at(0) ?? acknowledged.at(0))?.alert.service);
  const service = $derived(
    serviceName
      ? query(
          () => client(ServiceService).getService({ name: serviceName }),
          () => false,
        )
      : undefined,
  );
  const runbookOf = ({ signal, service: name }: Alert) =>
    signal?.runbookUrl || (name === serviceName && !signal?.runbookText && $service?.data?.service?.runbookUrl);

  function recipients(alert: Alert) {
    if (alert.shadow) return 'Shadow mode';
    if (alert.mergedInto) return `Merged into ${alert.mergedInto}`;
    const reached = awaited(alert).filter((person) => !person.unreachable && !person.failing && isNotified(person));
    if (waitsFor(alert, me.name))
      return reached.some(({ user }) => user === me.name) ? 'Paging you' : 'Assigned to you';
    const next = firstUnnotified(alert, me.name);
    if (next) return isolate(nameOf(next.user));
    return reached.length
      ? `Paging ${isolate(nameOf(reached.at(-1)!.user))}${reached.length > 1 ? ` +${reached.length - 1}` : ''}`
      : 'Nobody reached';
  }

  const sending = new Sending();
  let failure = $state<string>();
  function reload() {
    reloadAlerts();
    triggered.reload();
    myProblems?.reload();
  }
  const acknowledgeIds = (ids: () => string[] | Promise<string[]>) =>
    sending.run(async () => {
      failure = (await updateAlerts(await ids(), { action: BulkAction.ACKNOWLEDGE })).failures.at(0)?.message;
      reload();
    });
  const acknowledge = (list: Alert[]) => acknowledgeIds(() => list.map(({ id }) => id));
  // A row of the viewer's own problems stands only for alerts that are assigned to the viewer.
  const filterOf = (row: Row) => ({ assignee: myRows.includes(row) ? me.name : '' });
  async function idsOfRow(row: Row) {
    const { id, state } = row.alert;
    const request = { ...problems, ...filterOf(row), sameAs: id, state, allIds: true, pageSize: 1 };
    return row.identical ? (await alerts.listAlerts(request)).alertIds : [id];
  }
  const acknowledgeRows = (list: Row[]) => acknowledgeIds(async () => (await Promise.all(list.map(idsOfRow))).flat());
  // In a storm, `mine` has only the first 200 alerts.
  const myCount = $derived(Math.max(mine.length, alertsIn(paging)));
  const acknowledgeMine = () => (myCount > mine.length ? acknowledgeRows(paging) : acknowledge(mine));
  // On a phone, the only row's button would stand directly above the footer's, and do the same.
  const footerSuffices = $derived(shown.length === 1 && paging.length === 1);
  const hrefOf = (row: Row) =>
    row.identical
      ? `/alerts?${new URLSearchParams({ ...openingParams(row.alert), ...filterOf(row), service: row.alert.service })}`
      : `/alerts/${numberOf(row.alert.id)}`;

  offer(() =>
    rows.slice(0, paging.length ? 1 : 0).map((row) => ({
      label: acknowledgeLabel(row),
      key: 'a',
      cli: `ack ${row.identical ? '--same-as ' : ''}${numberOf(row.alert.id)}`,
      run: () => acknowledgeRows([row]),
    })),
  );
</script>

{#snippet describe(row: Row)}
  {const { alert } = $derived(row)}
  {const runbook = $derived(runbookOf(alert))}
  {const unsent = $derived(notNotifiedText(firstUnnotified(alert, me.name)))}
  <td class="severity"><Severity {alert} /></td>
  <td class="name">
    <a href={hrefOf(row)} data-row><b class="two"><bdi>{summaryOf(alert)}</bdi></b></a>
    {#if alert.subject}<small data-technical><bdi>{subjectOf(row)}</bdi></small>{/if}
    <small>
      {[alert.id, resourceName('service', alert.service), duration($now - moment(alert.triggeredAt))]
        .filter(Boolean)
        .join(' · ')}
      {#if runbook}· <a href={runbook} target="_blank" rel="noreferrer">Runbook</a>{/if}
    </small>
    <Folded {row} />
    {#if unsent}<small class="warn unsent">{unsent}</small>{/if}
  </td>
{/snippet}

<Problem text={$triggered.error || sending.error || failure} />
<Requests list={waiting.filter((alert) => !isProblem(alert))} primary={!mine.length} {acknowledge} />
{#if total || counts}
  <section class={['card', { burning: total }]} aria-label="Triggered alerts">
    <header>
      <Icon name="bell" class={total ? 'fire' : 'dim'} />
      <h2 class={{ fire: total }}>
        {total
          ? count(total, 'triggered alert')
          : noAlertsText($link, `No triggered alerts${myTeams.on ? ' in your teams' : ''}`)}
      </h2>
      <a class="see" href="/alerts">All alerts<Icon name="right" /></a>
    </header>
    {#if shown.length}
      <table class="alerts">
        <tbody>
          {#each shown as row (row.alert.id)}
            {const { alert } = $derived(row)}
            <tr class="triggered">
              {@render describe(row)}
              <td class="who">
                <b>{recipients(alert)}</b>{#if alert.escalatesAt}<small>
                    Escalates in {countdown(moment(alert.escalatesAt) - $now)}
                  </small>{/if}
              </td>
              {#if me.responds}<Acknowledge
                  {row}
                  {steady}
                  rows={{ idsOf: idsOfRow, reload }}
                  only={footerSuffices ? 'wide' : undefined}
                />{/if}
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
    {#if others || mine.length}
      <footer>
        {#if others}<span>{total ? 'Also' : 'Still'} open: {others}</span>{/if}
        {#if mine.length}
          <button class="go end" aria-disabled={sending.busy} onclick={acknowledgeMine}>
            <Icon name="check" />{sending.busy
              ? 'Sending'
              : `Acknowledge my ${myCount > 1 ? `${myCount} alerts` : 'alert'}`}
          </button>
        {/if}
      </footer>
    {/if}
  </section>
{/if}
{#if open.waiting}
  {#await import('./Waiting.svelte') then { default: Waiting }}
    <Waiting />
  {:catch}
    <Problem text="The waiting alerts could not be loaded. Check your connection and reload." />
  {/await}
{/if}
{#if acknowledged.length}
  <section class="card">
    <header>
      <h2>
        {!snoozed ? 'Acknowledged' : snoozed < acknowledged.length ? 'Acknowledged or snoozed' : 'Snoozed'} by you
      </h2>
      <a class="see" href="/alerts?assignee={me.name}">My alerts<Icon name="right" /></a>
    </header>
    <table class="alerts">
      <tbody>
        {#each acknowledged.slice(0, ROWS) as row (row.alert.id)}
          <tr>
            {@render describe(row)}
            <td class="who"><span><Status alert={row.alert} /></span><small>{nextEvent(row.alert, $now)}</small></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{/if}

<style>
  header {
    margin-bottom: -1px;
  }
  small a {
    position: relative;
  }
  .who {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .unsent {
    display: block;
    white-space: normal;
  }
  footer {
    position: sticky;
    z-index: 2;
    bottom: var(--tabbar);
    background: var(--paper);
  }
  @media (min-width: 48rem) {
    .severity {
      width: 6.5rem;
    }
    .who {
      width: 9rem;
      max-width: 11rem;
    }
  }
</style>
