<!-- One alert with its actions: in the list's panel if it has onclose, else on its own page. -->
<script lang="ts">
  import { AlertKind, AlertState, Answer, BulkAction } from '$proto/alert_pb';
  import { PolicyService } from '$proto/policy_pb';
  import { ServiceService } from '$proto/service_pb';
  import { ALONE_MS, answersTo, isDuty, isRequest, shownId } from '../../api/alert';
  import { client, reasonOf } from '../../api/client';
  import { overview } from '../../api/cluster';
  import { roomOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { moment, now } from '../../api/time';
  import { changes, count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import RedactButton from '../../parts/RedactButton.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Title from '../../parts/Title.svelte';
  import { offer, type Action } from '../../shell/actions.svelte';
  import { param } from '../../shell/router.svelte';
  import { teamTitle } from '../../shell/teams.svelte';
  import { me, myName, nameOf } from '../../shell/who.svelte';
  import { whyNoCommander } from '../room/commanders';
  import { declaration } from '../room/declare';
  import {
    alerts,
    burns,
    concernsAlerts,
    overdueText,
    plannedHoldOf,
    standing,
    summaryOf,
    waitingText,
    waitsForMe,
  } from './alerts';
  import { updateAlerts } from './bulk';
  import Facts from './Facts.svelte';
  import More from './More.svelte';
  import Notes from './Notes.svelte';
  import NotificationLog from './NotificationLog.svelte';
  import Severity from './Severity.svelte';
  import Status from './Status.svelte';
  import Steps from './Steps.svelte';

  const { name, onclose, shortcuts = true }: { name: string; onclose?: () => void; shortcuts?: boolean } = $props();
  const number = $derived(name.replace(/^alt-/i, '')),
    alertId = $derived(`ALT-${number}`);
  const ifDeleted = (error: unknown) => (reasonOf(error) === 'UNKNOWN_NAME' ? undefined : Promise.reject(error));

  const answer = query(
    async () => {
      const response = await alerts.getAlert({ alertId, escalatedBy: await myName() }),
        alert = response.alert!;
      const service = alert.service
        ? (await client(ServiceService).getService({ name: alert.service }).catch(ifDeleted))?.service
        : undefined;
      const policyName = alert.policy || service?.policy;
      const policy = policyName
        ? (await client(PolicyService).getPolicy({ name: policyName }).catch(ifDeleted))?.policy
        : undefined;
      // A request for a commander shows the alert that it is about, unless that has been deleted.
      const subjectId = alert.forCommander && alert.wordedFrom?.id;
      const subject = subjectId
        ? (await alerts.getAlert({ alertId: subjectId }).catch(() => undefined))?.alert
        : undefined;
      const { restrictedBy, escalatesTo, escalationSkips } = response;
      return { alert, subject, service, policy, restrictedBy, escalatesTo, escalationSkips };
    },
    (event) => concernsAlerts(event) || changes('service', 'policy', 'team')(event),
    ALONE_MS,
  );

  const alert = $derived($answer.data?.alert);
  const mayAct = $derived(me.responds && !!alert && alert.state !== AlertState.RESOLVED);
  const restrictedBy = $derived($answer.data?.restrictedBy);
  // Only the people who were asked respond to a request.
  const asked = $derived(
    !!alert && (!(isRequest(alert) || isDuty(alert)) || alert.people.some(({ user }) => user === me.name)),
  );
  const unanswered = $derived(!!alert && asked && (alert.state === AlertState.TRIGGERED || waitsForMe(alert)));
  const hasService = $derived(!!alert?.service);
  const request = $derived(!!alert && isRequest(alert));
  const duties: Partial<Record<AlertKind, string>> = {
    [AlertKind.HANDOFF]: 'Review handoff',
    [AlertKind.TAKEOVER]: 'Review takeover',
    [AlertKind.SITREP_DUE]: 'Post sitrep',
    [AlertKind.UPDATE_OVERDUE]: 'Post status update',
  };
  // Acknowledging such an alert only stops the paging, so the main button leads to its incident.
  const offersRole = $derived(alert?.kind === AlertKind.HANDOFF && !!alert.wordedFrom?.detail);
  const duty = $derived(
    offersRole ? 'Review the offer' : alert && isDuty(alert) ? (duties[alert.kind] ?? 'Open incident') : '',
  );
  const idShown = $derived(alert ? shownId(alert) : '');
  const [yes, no] = $derived(alert ? answersTo(alert) : []);
  const verb = $derived(yes ?? (request ? 'Accept' : duty ? 'Stop paging' : 'Acknowledge'));
  const answerLeads = $derived(!duty || (!!yes && unanswered));
  const mayResolve = $derived(mayAct && !restrictedBy && !duty && !request);
  const subject = $derived($answer.data?.subject);
  // The work on a waiting symptom is done at its cause, so the main button leads there.
  const waiting = $derived(alert && waitingText(alert) && !alert.symptom?.endedAt ? alert.symptom : undefined);
  const symptom = $derived(waiting?.incidentId || !(waiting?.place || waiting?.causeResolvedAt) ? waiting : undefined);
  const accepted = $derived(alert?.people.find(({ user }) => user === me.name)?.answer === Answer.ACKNOWLEDGE);
  const shouldDeclare = $derived(mayAct && me.commands && accepted && !!subject && !alert?.incidentId);
  const advice = $derived(alert ? alert.commanderStatus && `Incident commander: ${alert.commanderStatus}` : '');
  const overdue = $derived(alert?.requestedBy === me.name && mayAct ? overdueText(alert, $now) : '');
  const namesOf = ([first, ...rest]: string[] = []) =>
    first ? `${nameOf(first)}${rest.length ? ` and ${rest.length} more` : ''}` : '';
  const escalation = $derived.by(() => {
    const next = namesOf($answer.data?.escalatesTo);
    if (!hasService) return request && asked ? (no ?? 'Decline') : '';
    return next ? `Escalate to ${next}` : 'Escalate';
  });
  const skipped = $derived(namesOf($answer.data?.escalationSkips));
  const mayDeclare = $derived(
    mayAct && !restrictedBy && me.commands && hasService && !alert?.drill && !alert?.incidentId,
  );
  const incidents = $derived(
    ($overview.data?.open ?? []).map(({ incident }) => incident!).filter(({ id }) => id !== alert?.incidentId),
  );

  const sending = new Sending();
  let asking = $state<BulkAction>(),
    ask = $state.raw<Questionnaire>(),
    silencing = $state(false);
  let noCommander = $state(''); // why the request for a commander paged nobody
  const send = (call: (request: { alertId: string }) => Promise<unknown>) => () => {
    noCommander = '';
    return sending.run(() => call({ alertId }).then(answer.reload));
  };
  const callCommander = send((request) =>
    alerts.callCommander(request).catch(async (error) => {
      if (reasonOf(error) !== 'NOBODY_TO_PAGE') throw error;
      const commander = $overview.data?.open.find(({ incident }) => incident!.id === alert?.incidentId)?.incident!
        .commander;
      noCommander = await whyNoCommander(commander === me.name ? undefined : commander);
    }),
  );
  const confirm = (action: BulkAction) => () => (asking = action);
  const escalate = send(alerts.escalateAlert),
    resolve = confirm(BulkAction.RESOLVE);
  const pageUs = send(() => alerts.releaseAlerts({ behind: waiting!.causeId, services: [alert!.service] }));
  const declare = () => (ask = declaration(subject ?? alert));

  // A commander who accepts, here or on the dashboard, gets the dialog that declares the incident.
  let declareNext = $state(!!param('declare').value);
  function acknowledge() {
    declareNext = true;
    return send(alerts.acknowledgeAlert)();
  }
  $effect(() => {
    if (!declareNext || !shouldDeclare) return;
    declareNext = false;
    declare();
  });
  const attach = () =>
    (ask = {
      title: `Add ${alertId} to an incident`,
      verb: 'Add to incident',
      fields: [{ label: 'Incident', choices: incidents.map(({ id, title }) => [id, `${id} ${title}`]) }],
      submit: (incidentId) => alerts.attachAlert({ alertId, incidentId }),
    });

  const action = (label: string, verb: string, run: () => unknown, key?: string): Action => ({
    label,
    cli: `alert ${verb} ${number}`,
    run,
    key: shortcuts ? key : undefined,
  });
  const others = $derived(
    !hasService
      ? [
          ...(request && asked && !yes ? [action('Join later', 'snooze', send(alerts.snoozeAlert))] : []),
          ...(request && !yes ? [action('Close the request', 'resolve', send(alerts.resolveAlert))] : []),
        ]
      : [
          ...(restrictedBy
            ? []
            : [
                action('Snooze', 'snooze', confirm(BulkAction.SNOOZE)),
                action('Reassign', 'reassign', confirm(BulkAction.REASSIGN)),
                action('Move to another service', 'move', confirm(BulkAction.MOVE)),
                action('Merge', 'merge', confirm(BulkAction.MERGE)),
              ]),
          ...(alert?.state === AlertState.ACKNOWLEDGED
            ? [action('Unacknowledge', 'unack', send(alerts.unacknowledgeAlert))]
            : []),
          action('Page the incident commander', 'ic', callCommander),
        ],
  );
  // Actions that wake somebody or delay a page have no key that could be pressed by accident.
  offer(() => [
    onclose && { label: 'Close the alert panel', key: 'Escape', run: onclose },
    mayAct && unanswered && action(`${verb} ${idShown}`.trim(), 'ack', acknowledge, 'a'),
    mayResolve && action(`Resolve ${alertId}`, 'resolve', resolve, 'r'),
    (mayDeclare || shouldDeclare) && action('Declare an incident', 'declare', declare, 'd'),
    mayAct && !!escalation && action(escalation, 'escalate', escalate),
    ...(mayAct ? others : []),
  ]);

  // Where the panel covers the list, the keyboard must follow it.
  function takeFocus(button: HTMLElement) {
    if (getComputedStyle(button.closest('.panel')!).position === 'fixed') button.focus();
  }
</script>

{#if !onclose}<Title text={alert ? `${idShown} ${summaryOf(alert)}`.trim() : alertId} />{/if}

<div class="stack tight">
  <div class="row wrap">
    {#if idShown}<span class="dim">{idShown}</span>{/if}
    {#if alert}<Status {alert} /><Severity {alert} />{/if}
    {#if onclose}<button class="square plain end" aria-label="Close" onclick={onclose} {@attach takeFocus}>
        <Icon name="x" />
      </button>{/if}
  </div>
  <svelte:element this={onclose ? 'h2' : 'h1'} class={{ title: onclose }}>
    <bdi>{alert ? summaryOf(alert) : 'Alert'}</bdi>
  </svelte:element>
  {#if alert}<div class={['notice', { fire: burns(alert) }]}>
      <Icon name="clock" />
      {const planned = $derived(alert.resolvedAt ? undefined : plannedHoldOf(alert))}
      <p>
        {standing(alert, $now)}{#if planned}. <a class="link" href={planned.href}>View {planned.noun}</a>{/if}
      </p>
      {#if mayAct && waiting}<button class="compact" aria-disabled={sending.busy} onclick={pageUs}>Page us</button>{/if}
    </div>{/if}
  {#if alert?.unknownBecause}<div class="notice warn">
      <Icon name="help" />
      <p><bdi>{alert.unknownBecause}</bdi></p>
    </div>{/if}
  {#if alert?.symptoms}
    <div class="notice warn">
      <Icon name="mute" />
      <p>
        This alert holds back {count(alert.symptoms.alerts, 'alert')} in {count(alert.symptoms.services, 'service')}.
      </p>
    </div>
  {/if}
  {#if advice || overdue}<div class="notice" role="status">
      <Icon name="user" />
      <p><bdi>{advice || overdue}</bdi></p>
    </div>{/if}
  <Problem text={sending.error || $answer.error} />
  {#if noCommander}<p class="problem" role="alert">
      Nobody was paged: {noCommander}. See
      <a class="link" href="/oncall/settings/commanders">On-call &gt; Commanders</a>.
    </p>{/if}
  {#if mayAct}
    <div class="actions respond">
      {#if shouldDeclare}<button class="go grow" onclick={declare}>Declare an incident</button>
      {:else if request && !unanswered && alert?.incidentId}
        <a class="button go grow" href={roomOf(alert.incidentId)}>Open incident</a>
      {/if}
      {#if duty && alert}<a class={['button', { 'go grow': !answerLeads }]} href={roomOf(alert.incidentId)}>
          {duty}
        </a>{/if}
      {#if symptom?.incidentId}<a class="button go grow" href={roomOf(symptom.incidentId)}>Open {symptom.incidentId}</a>
      {:else if symptom}<a class="button go grow" href="/alerts/{symptom.causeId}">View cause</a>{/if}
      {#if unanswered}<button class={{ 'go grow': answerLeads }} aria-disabled={sending.busy} onclick={acknowledge}>
          {verb}
        </button>{/if}
      {#if mayResolve}<button
          class={{ go: asked && !unanswered && !symptom, grow: !unanswered && !symptom }}
          onclick={resolve}
        >
          Resolve
        </button>{/if}
      {#if escalation}<button class="escalate" aria-disabled={sending.busy} onclick={escalate}>
          <span class="two">{escalation}</span>
        </button>{/if}
      {#if others.length}<More actions={others} />{/if}
    </div>
    {#if skipped}
      <div class="notice warn">
        <Icon name="mute" />
        <p><bdi>{skipped}</bdi> cannot be paged, so escalating will not reach them.</p>
      </div>
    {/if}
    {#if restrictedBy}
      <div class="notice">
        <Icon name="key" />
        <p>
          Only members of <a class="link" href="/teams/{restrictedBy}"><bdi>{teamTitle(restrictedBy)}</bdi></a>, admins,
          people who were paged and the incident commander can resolve or silence this alert.
        </p>
      </div>
    {/if}
  {/if}
</div>

{#if $answer.data && alert}
  {const { service, policy } = $derived($answer.data)}
  {const { runbookUrl } = $derived((subject ?? alert).signal!)}
  {const { url } = $derived(alert.signal!)}
  <div class="stack tight">
    <Facts {alert} {subject} serviceName={service?.displayName || alert.service} />
    <div class="actions">
      {#each [['Runbook', runbookUrl], [request || duty ? 'Join the call' : 'Source', url]].filter( ([, href]) => /^https?:\/\//i.test(href) ) as [text, href] (text)}
        <a class="button compact" {href} title={href} target="_blank" rel="noreferrer">{text}<Icon name="out" /></a>
      {/each}
      {#if mayDeclare}<button class="compact" onclick={declare}><Icon name="flame" />Declare an incident</button>{/if}
      {#if mayAct && !restrictedBy && hasService && incidents.length}<button class="compact" onclick={attach}>
          Add to incident
        </button>{/if}
      {#if me.responds && service && !restrictedBy}<button class="compact" onclick={() => (silencing = true)}>
          <Icon name="mute" />Silence alerts like this
        </button>{/if}
      {#if !alert.noQuorum}<RedactButton alertId={alert.id} />{/if}
    </div>
  </div>
  {#if hasService || subject}{#await import('./Guidance.svelte') then { default: Guidance }}{#key alert.id}<Guidance
          alert={subject ?? alert}
        />{/key}{/await}{/if}
  {#if hasService && !alert.noQuorum}
    {#await import('../outage/Causes.svelte') then { default: Causes }}
      {#key alert.id}<Causes shown={[alert]} />{/key}
    {:catch}
      <Problem text="Related alerts could not be loaded. Check your connection and reload." />
    {/await}
  {/if}
  {#if !alert.noQuorum && me.name}<Notes alertId={alert.id} />{/if}
  {#if policy && alert.state !== AlertState.RESOLVED}
    <section class="stack tight">
      <div class="row wrap">
        <h2>Escalation policy</h2>
        <small class="end">
          <a href="/policies/{policy.name}"><bdi>{policy.displayName || policy.name}</bdi></a>{alert.round
            ? `, round ${alert.round + 1}`
            : ''}
        </small>
      </div>
      <!-- A time beside somebody who cannot be paged would promise a page. -->
      <Steps
        {policy}
        at={alert.step}
        nextAt={alert.state === AlertState.TRIGGERED && !skipped ? moment(alert.escalatesAt) : 0}
      />
    </section>
  {/if}
  <NotificationLog {alert} />
  {#if silencing}
    {#await import('./SilenceLike.svelte') then { default: SilenceLike }}<SilenceLike
        {alert}
        onclose={() => (silencing = false)}
      />{/await}
  {/if}
{/if}

{#if ask}
  {#await import('../../parts/Questions.svelte') then { default: Questions }}
    <Questions {ask} onclose={() => (ask = undefined)} />
  {:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}
{#if asking}
  {#await import('./ActionDialog.svelte') then { default: ActionDialog }}
    <ActionDialog
      action={asking}
      ids={[alertId]}
      from={[alert!.service]}
      apply={(change) => updateAlerts([alertId], change).then(answer.reload)}
      onclose={() => (asking = undefined)}
    />
  {/await}
{/if}

<style>
  .respond {
    flex-wrap: nowrap;
  }
  .respond .go {
    flex: 1 0 auto;
  }
  .escalate {
    flex: 0 1 auto;
    min-width: 4.5rem;
    white-space: normal;
  }
  @media (min-width: 48rem) {
    .respond {
      max-width: 32rem;
    }
  }
  @media (max-width: 47.99rem) {
    .respond button {
      padding-inline: 0.625rem;
    }
  }
  @media (max-width: 26rem) {
    .respond {
      gap: 0.375rem;
    }
    .respond button {
      padding-inline: 0.5rem;
      font-size: var(--small);
    }
  }
</style>
