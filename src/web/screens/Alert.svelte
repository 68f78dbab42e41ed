<!-- One alert: what to do, why it came to the reader, who is next, and what was sent. -->
<script lang="ts">
  import { AlertSeverity, AlertState, Answer, type PagedPerson, type ProofLine } from '$proto/alert_pb';
  import { Urgency } from '$proto/contact_pb';
  import { PolicyService } from '$proto/policy_pb';
  import { ServiceService } from '$proto/service_pb';
  import { ALONE_MS } from '../api/alert';
  import { client, reasonOf } from '../api/client';
  import { numberOf } from '../api/incident';
  import { query } from '../api/live';
  import { countdown, duration, moment, now, stamp, utc, utcDate } from '../api/time';
  import { changes, word } from '../api/words';
  import Address from '../parts/Address.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import Fault from '../parts/Fault.svelte';
  import Loading from '../parts/Loading.svelte';
  import Mark from '../parts/Mark.svelte';
  import Person from '../parts/Person.svelte';
  import Problem from '../parts/Problem.svelte';
  import Questions, { type Questionnaire } from '../parts/Questions.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me } from '../shell/who.svelte';
  import '../style/sheets.css';
  import { alerts, burns, shapeOf, standing, waitsForMe } from './alerts/alerts';
  import Steps from './alerts/Steps.svelte';
  import { declaration } from './room/declare';

  let { name }: { name: string } = $props();
  const alertId = $derived(`ALT-${name.replace(/^alt-/i, '')}`);

  const unless = (reason: string) => (error: unknown) => (reasonOf(error) === reason ? undefined : Promise.reject(error));

  // A page of several alerts names only the worst, so each of the pager's events may concern this one.
  const answer = query(async () => {
    // The ledger lacks what has happened without a quorum, and may lack the whole alert.
    const [alert, proof] = await Promise.all([
      alerts.getAlert({ alertId }).then((a) => a.alert!), alerts.proveAlert({ alertId, pageSize: 1000 }).catch(unless('UNKNOWN_ALERT'))]);
    // The alert may have outlived its service.
    const service = alert.service ? await client(ServiceService).getService({ name: alert.service }).then((a) => a.service, unless('UNKNOWN_NAME')) : undefined;
    const policy = service?.policy ? (await client(PolicyService).getPolicy({ name: service.policy })).policy : undefined;
    return { proof, alert, service, policy };
  }, (event) => event.what.case === 'pager' || changes('service', 'policy')(event), ALONE_MS);

  const alert = $derived($answer.data?.alert);
  const acts = $derived(me.responds && !!alert && alert.state !== AlertState.RESOLVED);
  const unanswered = $derived(!!alert && (alert.state === AlertState.TRIGGERED || waitsForMe(alert)));
  const call = $derived(!alert?.service);

  const sending = new Sending();
  let resolving = $state(false), noAction = $state(false), whole = $state(false);
  const DETAILS = 400; // characters that are shown at first
  const act = (call: () => Promise<unknown>) => sending.run(() => call().then(answer.reload));
  const acknowledge = () => act(() => alerts.acknowledgeAlert({ alertId }));
  let ask = $state.raw<Questionnaire>();
  const declares = $derived(acts && me.commands && !call && !alert?.drill && !alert?.incidentId);
  const declare = () => (ask = declaration(alert));
  const others = $derived(!acts ? [] : [
    { label: call ? 'I cannot come' : 'Page the next step', cli: 'alert escalate', run: () => act(() => alerts.escalateAlert({ alertId })) },
    { label: call ? 'In an hour' : 'Snooze for an hour', cli: 'alert snooze', run: () => act(() => alerts.snoozeAlert({ alertId })) },
    ...(call ? [] : [{ label: 'Call the commander', cli: 'alert ic', run: () => act(() => alerts.callCommander({ alertId })) }]),
  ]);
  offer(() => [
    acts && unanswered && { label: `Acknowledge ${alertId}`, key: 'a', cli: `ack ${numberOf(alertId)}`, run: acknowledge },
    acts && { label: `Resolve ${alertId}`, key: 'r', cli: `alert resolve ${numberOf(alertId)}`, run: () => (resolving = true) },
    declares && { label: 'Declare an incident', key: 'd', cli: `alert declare ${numberOf(alertId)}`, run: declare },
    // These wake somebody or let an alert wait, so they have no key that a finger could slip on.
    ...others.map(({ label, cli, run }) => ({ label, run, cli: `${cli} ${numberOf(alertId)}` })),
  ]);

  const answers = ['', 'Acknowledged', 'Resolved', 'Passed it on', 'Snoozed'] satisfies Record<Answer, string>;
  const said = (p: PagedPerson) => (p.answer ? `${answers[p.answer]}, ${stamp(moment(p.answeredAt))}` : p.relieved ? 'Relieved' : 'No answer');
  const late = ({ at, record }: ProofLine) => (record?.meantAt ? moment(at) - moment(record.meantAt) : 0);
</script>

<Title text="{alertId} {alert?.signal?.summary ?? ''}" />

<main class="page">
  {#if !$answer.data || !alert}
    <Loading title={alertId} error={$answer.error} />
  {:else}
    {const { proof, service, policy } = $derived($answer.data)}
    {const signal = $derived(alert.signal!)}
    {const latest = $derived(alert.latest ?? signal)}
    {const cuts = $derived([...signal.cutFields, ...signal.labels.filter((l) => l.cut).map((l) => `label ${l.name}`), ...(signal.droppedLabels ? [`${signal.droppedLabels} dropped: ${signal.droppedNames}`] : [])])}
    {const runbook = $derived(signal.runbookUrl || service?.runbookUrl)}
    {const mine = $derived(alert.people.find((p) => p.user === me.name))}
    <header>
      <div>
        <p class={burns(alert) ? 'fire' : 'dim'}>
          <b><Mark shape={shapeOf(alert)} /> {alert.state === AlertState.RESOLVED ? 'Resolved' : call ? 'Call' : word(AlertSeverity[signal.severity])}</b>
          {#if alert.state === AlertState.RESOLVED}after {duration(moment(alert.resolvedAt) - moment(alert.triggeredAt))}{:else}since {stamp(moment(alert.triggeredAt))}{/if}{alert.urgency === Urgency.LOW ? ', low urgency' : ''}
        </p>
        <h1><bdi>{latest.summary}</bdi></h1>
        {#if mine}<p class="dim">It came to you: {mine.why}</p>{/if}
        {#if !acts}<p>{standing(alert, $now)}</p>{/if}
      </div>
    </header>

    {#if acts}
      <section class="ask" aria-label="What to do next">
        <p>
          <b>{standing(alert, $now)}</b>
          {#if alert.state === AlertState.ACKNOWLEDGED && alert.ackEndsAt}<br /><small>It pages again in {countdown(moment(alert.ackEndsAt) - $now)}</small>{/if}
        </p>
        <Problem text={sending.error} />
        {#if unanswered}
          <button class="plain" onclick={() => (resolving = true)}>Resolve <kbd>r</kbd></button>
          <button class="go" aria-disabled={sending.busy} onclick={acknowledge}>{sending.busy ? 'Sending' : call ? 'I am coming' : 'Acknowledge'} <kbd>a</kbd></button>
        {:else}
          <button class="go" onclick={() => (resolving = true)}>Resolve <kbd>r</kbd></button>
        {/if}
      </section>
    {/if}

    <div class="pair fixed">
      <section aria-label="What is known">
        <dl class="facts">
          {#if !call}<div><dt>What to do</dt><dd>{#if signal.runbookText}<bdi>{signal.runbookText}</bdi>{:else if runbook}<a class="runbook" href={runbook} title={runbook} target="_blank" rel="noreferrer">Open the runbook</a>{:else}<span class="dim">There is no runbook</span>{/if}</dd></div>{/if}
          {#if signal.url}<div><dt>{call ? 'Where to join' : 'Where to look'}</dt><dd><Address text={signal.url} /></dd></div>{/if}
          {#if alert.incidentId}<div><dt>Incident</dt><dd><a href="/i/{numberOf(alert.incidentId)}">{alert.incidentId}</a></dd></div>{/if}
          <div>
            <dt>Alert</dt>
            <dd>{alert.id} {#if call}is a call by hand{:else}of <a href="/services/{alert.service}"><bdi>{service?.displayName || alert.service}</bdi></a>{/if}{#if signal.source}, from <bdi>{signal.source}</bdi>{/if}{#if alert.count > 1n}, {alert.count} times, last {stamp(moment(alert.repeatedAt))}{/if}</dd>
          </div>
          {#each [['A part of', [alert.mergedInto]], ['Its parts', alert.merged], ['Commander', [alert.commanderCallId]]] as const as [title, ids] (title)}
            {#if ids[0]}<div><dt>{title}</dt><dd>{#each ids as id (id)}<a href="/alerts/{numberOf(id)}">{id}</a>{' '}{/each}</dd></div>{/if}
          {/each}
          {#if latest.summary !== signal.summary}<div><dt>First sent as</dt><dd><bdi>{signal.summary}</bdi></dd></div>{/if}
          {#if cuts.length}<div><dt>Cut to fit</dt><dd><bdi>{cuts.join('; ')}</bdi></dd></div>{/if}
          {#if signal.labels.length}<div><dt>Labels</dt><dd>{#each signal.labels as label, i (i)}<code><bdi>{label.name}={[label.value, ...label.moreValues].join(', ')}</bdi></code>{' '}{/each}</dd></div>{/if}
          {#if latest.details}
            <div>
              <dt>Details</dt>
              <dd>
                <p class="details" dir="auto">{whole ? latest.details : latest.details.slice(0, DETAILS)}</p>
                {#if !whole && latest.details.length > DETAILS}<button class="link" onclick={() => (whole = true)}>Show the rest</button>{/if}
              </dd>
            </div>
          {/if}
        </dl>
        {#if others.length}<p class="tools others">{#if declares}<button onclick={declare}>Declare an incident <kbd>d</kbd></button>{/if}{#each others as { label, run } (label)}<button onclick={run}>{label}</button>{/each}</p>{/if}
      </section>

      <div class="stack">
        {#if policy}
          <section>
            <h2>Steps <small>Policy <bdi>{policy.displayName || policy.name}</bdi>{alert.round ? `, round ${alert.round + 1}` : ''}</small></h2>
            <Steps {policy} at={alert.step} nextAt={alert.state === AlertState.TRIGGERED ? moment(alert.escalatesAt) : 0} />
          </section>
        {/if}
        {#if alert.people.length}
          <section>
            <h2>{alert.shadow ? 'It would have come to' : 'It came to'}</h2>
            <ul class="lines">
              {#each alert.people as p (p.user)}
                <li>
                  <p><Person user={p.user} /> <small class="under">{p.why}</small></p>
                  <span class="verbs dim">{#if p.unreachable && !p.answer}<Fault>Cannot be paged</Fault>{:else}{said(p)}{/if}</span>
                </li>
              {/each}
            </ul>
          </section>
        {/if}
      </div>
    </div>

    <section>
      <h2>Ledger <small>Every step, attempt and receipt, in UTC</small></h2>
      {#if alert.noQuorum}<p class="none">Only {alert.noQuorum} knows what has happened without a quorum. The ledger gets it afterwards.</p>
      {:else if proof?.overdueAt}<p class="none"><Fault>Something was due at {stamp(moment(proof.overdueAt))}, and has not happened</Fault></p>{/if}
      <ol class="ledger">
        {#each proof?.lines ?? [] as line, i (line.seq)}
          {const at = $derived(moment(line.at))}
          {#if utcDate(at) !== utcDate(i ? moment(proof!.lines[i - 1].at) : $now)}<li><b class="day">{utcDate(at)}</b></li>{/if}
          <li>
            <time class="dim">{utc(at, true)}</time>
            <p>{#if line.fault}<Fault><bdi>{line.text}</bdi></Fault>{:else}<bdi>{line.text}</bdi>{/if}</p>
            <small class={{ fire: line.fault }}>{late(line) >= 1000 ? `${duration(late(line))} late` : line.record?.meantAt ? 'on time' : ''}</small>
          </li>
        {/each}
      </ol>
      {#if proof?.nextPageToken}<p class="none"><code>watchfire page prove {numberOf(alertId)}</code> has the rest</p>{/if}
    </section>
  {/if}
</main>

{#if ask}<Questions {ask} onclose={() => (ask = undefined)} />{/if}
{#if resolving}
  <Dialog title="Did {alertId} need action?" verb="Resolve" submit={() => alerts.resolveAlert({ alertId, noAction }).then(answer.reload)} onclose={() => (resolving = false)}>
    <fieldset aria-label="Did it need action?">
      <label class="tick"><input type="radio" name="action" value={false} bind:group={noAction} /> Yes, somebody had to do something</label>
      <label class="tick"><input type="radio" name="action" value={true} bind:group={noAction} /> No, it was noise</label>
    </fieldset>
    <p class="dim">The weekly review counts noise, so that it can be switched off.</p>
  </Dialog>
{/if}

<style>
  h1 { margin: var(--s1) 0; max-width: 60rem; }
  .facts > div { position: relative; }
  .runbook { font-weight: 600; }
  .runbook::after { content: ""; position: absolute; inset: -2px 0; }
  .details { white-space: pre-wrap; }
  .others { padding-top: var(--s4); border-top: 1px solid var(--line); }
  code { margin-right: var(--s2); }
  .ledger li { display: grid; grid-template-columns: 7rem minmax(0, 42rem) auto; gap: 0 var(--s4); align-items: baseline; padding: var(--s1) 0; }
  .ledger { padding-top: var(--s1); border-top: 1px solid var(--line); }
  .day { grid-column: 1 / -1; }
  @media (max-width: 47.99rem) {
    .ledger li { grid-template-columns: 4.5rem minmax(0, 1fr); }
    .ledger small { grid-column: 2; }
    .others button { flex: 1 0 100%; }
  }
</style>
