<!-- The first page: what waits for me, what burns, and who is on call. -->
<script lang="ts">
  import { AlertService, AlertState } from '$proto/alert_pb';
  import { ScheduleService } from '$proto/schedule_pb';
  import { openAlerts, waitingFor } from '../api/alert';
  import { ServiceService } from '$proto/service_pb';
  import { all, client } from '../api/client';
  import { incidents, overview } from '../api/cluster';
  import { numberOf, roomOf } from '../api/incident';
  import { query } from '../api/live';
  import { MINUTE, age, clock, countdown, local, moment, now } from '../api/time';
  import Cells from '../parts/Cells.svelte';
  import Fault from '../parts/Fault.svelte';
  import Flag from '../parts/Flag.svelte';
  import Health from '../parts/Health.svelte';
  import Mark from '../parts/Mark.svelte';
  import Person from '../parts/Person.svelte';
  import Problem from '../parts/Problem.svelte';
  import Questions, { type Questionnaire } from '../parts/Questions.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import When from '../parts/When.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me, nameOf } from '../shell/who.svelte';
  import { declaration } from './room/declare';

  const ROWS = 8; // the screen On call has all
  const alerts = client(AlertService), schedules = client(ScheduleService);
  const duty = query(readDuty, ({ what }) => what.case === 'config', MINUTE);

  async function readDuty() {
    const [onCall, known, user] = await Promise.all([
      all((pageToken) => schedules.getOnCall({ pageSize: 1000, pageToken }), (page) => page.onCall),
      all((pageToken) => schedules.listSchedules({ pageSize: 1000, pageToken }), (page) => page.schedules),
      me.name || incidents.getOverview({}).then(({ caller }) => caller!.name)]);
    const rows = onCall.map((row) => {
      const schedule = known.find(({ name }) => name === row.schedule);
      const mine = [row.users, row.next, ...(schedule?.layers.map(({ users }) => users) ?? [])].flat().includes(user);
      return { ...row, title: schedule?.displayName || row.schedule, mine };
    }).sort((a, b) => +b.mine - +a.mine);
    const plans = await Promise.all(rows.filter(({ mine }) => mine).map(({ schedule }) => schedules.getShifts({ schedule })));
    const starts = plans.flatMap(({ shifts }) => shifts.filter(({ users }, i) => i > 0 && users.includes(user) && !shifts[i - 1].users.includes(user)));
    return { rows, nextShift: Math.min(...starts.map(({ startsAt }) => moment(startsAt)).filter((at) => at > clock())) };
  }

  const waiting = $derived(waitingFor($openAlerts.data, me.name));
  const first = $derived(waiting.at(0));
  // What I have acknowledged stays before me until it is resolved.
  const held = $derived(($openAlerts.data ?? []).filter((alert) => alert.service && alert.state === AlertState.ACKNOWLEDGED && alert.acknowledgedBy === me.name)
    .sort((a, b) => moment(b.acknowledgedAt) - moment(a.acknowledgedAt)));
  const shown = $derived(first ?? held.at(0));

  const service = $derived(shown?.service);
  const owner = $derived(service ? query(() => client(ServiceService).getService({ name: service }), () => false) : undefined);
  const runbook = $derived(shown?.signal?.runbookUrl || $owner?.data?.service?.runbookUrl);

  const sending = new Sending();
  const acknowledge = () => sending.run(() => alerts.acknowledgeAlert({ alertId: first!.id }).then(openAlerts.reload));

  let ask = $state.raw<Questionnaire>();
  const declare = () => (ask = declaration());

  offer(() => [
    first && { label: `Acknowledge ${first.id}`, key: 'a', cli: `ack ${numberOf(first.id)}`, run: acknowledge },
    me.commands && { label: 'Declare an incident', key: 'd', cli: 'incident declare TITLE', run: declare },
  ]);
</script>

<Title text="Now" />

<main class="page">
  <h1 class="off">Now</h1>
  {#if shown}
    {const more = $derived((first ? waiting : held).length - 1)}
    {const href = $derived(`/alerts/${numberOf(shown.id)}`)}
    <section class="ask" aria-label={first ? 'Waits for you' : 'Yours'}>
      <div>
        <b class="summary"><a {href}>{shown.service && `${shown.service}: `}<bdi>{shown.signal?.summary}</bdi></a></b>
        <small>
          {first ? 'Waits for you' : `You have ${shown.id}`}{#if more}, and <a href="/alerts">{more} more</a>{/if}.
          {#if first?.escalatesAt}Escalates in {countdown(moment(first.escalatesAt) - $now)}{/if}
        </small>
        <Problem text={sending.error} />
      </div>
      {#if runbook}<a class="button plain" href={runbook} target="_blank" rel="noreferrer">Runbook</a>{/if}
      {#if first}
        <button class="go" aria-disabled={sending.busy} onclick={acknowledge}>{sending.busy ? 'Sending' : 'Acknowledge'} <kbd>a</kbd></button>
      {:else}
        <a class="button go" {href}>Open {shown.id}</a>
      {/if}
    </section>
  {/if}
  <Problem text={$overview.error} />

  {#if $overview.data}
    {const { health, open: burning, moreOpen, resolved, stillPublic, postmortemsOwed, actionsOverdue } = $derived($overview.data)}
    <Health readings={health} />
    <section>
      <header>
        <h2>Open incidents</h2>
        {#if me.commands}<button class={['declare', { go: !shown }]} onclick={declare}>Declare an incident <kbd>d</kbd></button>{/if}
      </header>
      {#each burning.toSorted(({ incident: a }, { incident: b }) => +a!.drill - +b!.drill || b!.state - a!.state) as { incident, status } (incident!.id)}
        <a class="state" href={roomOf(incident!.id)} data-row><Flag incident={incident!} heading="h3" /><Cells incident={incident!} {status} /></a>
      {:else}
        <div class="flag calm"><h3><Mark shape="tick" />No open incident</h3></div>
      {/each}
      {#each stillPublic as { id, title } (id)}
        <p class="untold two"><Fault>Customers do not know that {id} is over:</Fault> <a href={roomOf(id)} data-row><bdi>{title}</bdi></a></p>
      {/each}
      {#if moreOpen}<p class="more">Older ones are open, too: watchfire incident list</p>{/if}
    </section>

    <div class="pair">
      <section>
        <h2>On call now {#if $duty.data && isFinite($duty.data.nextShift)}<small>Your next shift: {local($duty.data.nextShift)}</small>{/if}</h2>
        <Problem text={$duty.error} />
        {#if $duty.data?.rows.length}
          <table class="who"><tbody>
            {#each $duty.data.rows.slice(0, ROWS) as { schedule, title, users, until, next } (schedule)}
              <tr>
                <td class="dim"><a class="two" href="/oncall/{schedule}" data-row><bdi>{title}</bdi></a></td>
                <td><div class="two">{#each users as user, i (user)}{i ? ', ' : ''}<b><Person {user} /></b>{:else}<b class="fire"><Mark shape="triangle" /> Nobody</b>{/each}</div></td>
                <td>{#if until}until <When at={until} />{/if}</td>
                <td class="dim"><div class="two">{#each next as user, i (user)}{i ? ', ' : 'then '}<bdi>{nameOf(user)}</bdi>{/each}</div></td>
              </tr>
            {/each}
          </tbody></table>
          {#if $duty.data.rows.length > ROWS}<p class="more"><a href="/oncall">All {$duty.data.rows.length} schedules</a></p>{/if}
        {:else if $duty.data}
          <p class="dim">There is no schedule yet. <code>watchfire schedule create</code> makes one.</p>
        {/if}
      </section>
      {#if resolved.length}
        <section>
          <h2>Resolved lately
            <small>{[postmortemsOwed && `Post-mortems owed: ${postmortemsOwed}`, actionsOverdue && `Actions overdue: ${actionsOverdue}`].filter(Boolean).join(' · ')}</small>
          </h2>
          <ul class="rows">
            {#each resolved.slice(0, 5) as { id, title, resolvedAt } (id)}
              <li><span class="dim">{id}</span><a class="two" href={roomOf(id)} data-row><bdi>{title}</bdi></a><small>{age($now - moment(resolvedAt))}</small></li>
            {/each}
          </ul>
        </section>
      {/if}
    </div>
  {/if}
  {#if ask}<Questions {ask} onclose={() => (ask = undefined)} />{/if}
</main>

<style>
  .page header { flex-flow: row wrap; align-items: center; gap: var(--s2); }
  header h2 { flex: none; margin: 0; }
  .calm { padding-block: var(--s5); border-radius: var(--round); }
  .ask div > small { white-space: normal; }
  .untold { margin-top: var(--s3); }
  .summary { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; line-clamp: 3; overflow: hidden; }
  .summary a, .who a { text-decoration: none; }
  .who a:hover { text-decoration: underline; }
  @media (min-width: 48rem) {
    .who { table-layout: fixed; }
    .who td:nth-child(3) { width: 38%; }
  }
  @media (max-width: 47.99rem) {
    .declare:not(.go) { padding: 0 var(--s3); }
    .declare.go { position: fixed; inset: auto var(--s4) max(var(--s4), env(safe-area-inset-bottom)); z-index: 1; }
    .who tr { display: grid; grid-template-columns: 6rem minmax(0, 1fr); gap: 0 var(--s3); padding: var(--s2) 0; border-top: 1px solid var(--line); }
    .who td { padding: 0; border: 0; }
    .who td:first-child { grid-row: span 3; }
  }
</style>
