<!-- One alert with its actions: in the list's panel if it has onclose, else on its own page. -->
<script lang="ts">
  import { AlertKind, AlertState, BulkAction } from '$proto/alert_pb';
  import type { Event } from '$proto/log_pb';
  import { PolicyService } from '$proto/policy_pb';
  import { ServiceService } from '$proto/service_pb';
  import { readActions, readTargets } from '../../api/actions';
  import { ALONE_MS, answersTo, isDuty, isRequest, shownId } from '../../api/alert';
  import { client } from '../../api/client';
  import { overview } from '../../api/cluster';
  import { ifRefused } from '../../api/errors';
  import { roomOf } from '../../api/incident';
  import { link } from '../../api/link';
  import { query } from '../../api/live';
  import { moment, now } from '../../api/time';
  import { changes, changesRoles, count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Title from '../../parts/Title.svelte';
  import { offer, type Action } from '../../shell/actions.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { param } from '../../shell/router.svelte';
  import { teamTitle } from '../../shell/teams.svelte';
  import { me, myName, nameOf } from '../../shell/who.svelte';
  import { declaration } from '../room/declare';
  import {
    alerts,
    askedOf,
    burns,
    concernsAlerts,
    overdueText,
    plannedHoldOf,
    standing,
    summaryOf,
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
  const changesActions = (event: Event): boolean =>
    event.what.case === 'declared' ||
    event.what.case === 'stateChanged' ||
    changesRoles(event) ||
    changes('service', 'policy', 'team', 'schedule')(event);

  const answer = query(
    async () => {
      const [response, actions] = await Promise.all([
        myName().then((escalatedBy) => alerts.getAlert({ alertId, escalatedBy })),
        readActions('alert', alertId),
      ]);
      const alert = response.alert!;
      // A request for a commander shows the alert that it is about, unless that has been deleted.
      const subjectId = alert.forCommander && alert.wordedFrom?.id;
      const subject = subjectId
        ? (await alerts.getAlert({ alertId: subjectId }).catch(ifRefused(undefined)))?.alert
        : undefined;
      const { restrictedBy, escalatesTo, escalationSkips } = response;
      return { alert, actions, subject, restrictedBy, escalatesTo, escalationSkips };
    },
    (event) => concernsAlerts(event) || changesActions(event),
    ALONE_MS,
  );
  const alert = $derived($answer.data?.alert),
    actions = $derived($answer.data?.actions),
    subject = $derived($answer.data?.subject);
  const service = $derived(alert?.service ?? ''),
    routedPolicy = $derived(alert?.policy ?? '');

  // The buttons do not wait for this read.
  async function readPolicy(ofService: string, routed: string) {
    const found = routed
      ? undefined
      : await client(ServiceService).getService({ name: ofService }).catch(ifRefused(undefined));
    const name = routed || found?.service?.policy;
    return name ? client(PolicyService).getPolicy({ name }).catch(ifRefused(undefined)) : undefined;
  }
  const policyRead = $derived.by(() => {
    const [ofService, routed] = [service, routedPolicy];
    return ofService
      ? query(async () => ({ policy: (await readPolicy(ofService, routed))?.policy }), changes('service', 'policy'))
      : undefined;
  });

  const isOpen = $derived(!!alert && alert.state !== AlertState.RESOLVED);
  const lacksQuorum = (name: string): boolean => $link.state === 'no quorum' && !!actions?.get(name)?.needsQuorum;
  // Without the server's answer, a responder still has the actions of an open alert.
  const can = (name: string): boolean =>
    actions?.known
      ? actions.can(name) && !lacksQuorum(name)
      : me.responds && isOpen && name !== 'redact' && (!!service || name === 'acknowledge');

  const request = $derived(!!alert && isRequest(alert));
  const unanswered = $derived(can('acknowledge') && (alert!.state === AlertState.TRIGGERED || waitsForMe(alert!)));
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
  // The work on a waiting symptom is done at its cause, so the main button leads there.
  const waiting = $derived(actions?.status === 'waiting' && !alert?.symptom?.endedAt ? alert?.symptom : undefined);
  const symptom = $derived(waiting?.incidentId || !(waiting?.place || waiting?.causeResolvedAt) ? waiting : undefined);
  const shouldDeclare = $derived(request && can('declare'));
  const advice = $derived(alert ? alert.commanderStatus && `Incident commander: ${alert.commanderStatus}` : '');
  const overdue = $derived(alert?.requestedBy === me.name && isOpen ? overdueText(alert, $now) : '');
  const namesOf = ([first, ...rest]: string[] = []) =>
    first ? `${nameOf(first)}${rest.length ? ` and ${rest.length} more` : ''}` : '';
  const escalation = $derived.by(() => {
    const next = $answer.data?.escalatesTo ?? [];
    if (!service) return no ?? 'Decline';
    if (!next.length) return 'Escalate';
    return next.every((user) => askedOf(alert!).includes(user))
      ? `Escalate: page ${namesOf(next)} again`
      : `Escalate to ${namesOf(next)}`;
  });
  const skipped = $derived(namesOf($answer.data?.escalationSkips));
  // The server's sentence is about an attempt, and ends with a command for the CLI.
  const noCommander = $derived.by(() => {
    const refused = actions?.get('page_commander');
    return refused?.refusalReason === 'NOBODY_TO_PAGE' ? refused.refusal.replace(/^.*?: | \(watchfire .*/g, '') : '';
  });

  const sending = new Sending();
  let asking = $state<BulkAction>(),
    ask = $state.raw<Questionnaire>(),
    dialog = $state<'silence' | 'redact'>(),
    routing = $state('');
  const send = (call: (request: { alertId: string }) => Promise<unknown>) => () =>
    sending.run(() => call({ alertId }).then(answer.reload));
  const confirm = (action: BulkAction) => () => (asking = action);
  const pageUs = send(() => alerts.releaseAlerts({ behind: waiting!.causeId, services: [service] }));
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
  async function attach() {
    const allowed = await readTargets('alert', alertId, 'attach');
    const titles = new Map($overview.data?.open.map(({ incident }) => [incident!.id, incident!.title]));
    const ids = allowed.get('attach')?.targets ?? [...titles.keys()];
    ask = {
      title: `Add ${alertId} to an incident`,
      verb: 'Add to incident',
      fields: [{ label: 'Incident', choices: ids.map((id) => [id, `${id} ${titles.get(id) ?? ''}`]) }],
      submit: (incidentId) => alerts.attachAlert({ alertId, incidentId }),
    };
  }

  // The action with the server's name, as a list that is empty unless it is possible.
  const action = (name: string, label: string, verb: string, run: () => unknown, key?: string): Action[] =>
    can(name) ? [{ label, cli: verb && `alert ${verb} ${number}`, run, key: shortcuts ? key : undefined }] : [];
  const resolving = $derived(request ? [] : action('resolve', 'Resolve', 'resolve', confirm(BulkAction.RESOLVE)));
  const escalating = $derived(action('escalate', escalation, 'escalate', send(alerts.escalateAlert)));
  const resolveLeads = $derived(resolving.length > 0 && !unanswered && !symptom);
  // These stand beside the main button.
  const common = $derived(
    service
      ? [
          ...action('snooze', 'Snooze', 'snooze', confirm(BulkAction.SNOOZE)),
          ...action('reassign', 'Reassign', 'reassign', confirm(BulkAction.REASSIGN)),
        ]
      : escalating,
  );
  const further = $derived([
    ...(resolveLeads ? [] : resolving),
    ...(service ? escalating : []),
    ...action('page_commander', 'Page the incident commander', 'ic', send(alerts.callCommander)),
    ...(request ? [] : action('declare', 'Declare an incident', 'declare', declare, 'd')),
  ]);
  const rare = $derived([
    ...(unanswered ? [] : action('acknowledge', verb, 'ack', acknowledge)),
    ...(service ? [] : action('snooze', 'Join later', 'snooze', send(alerts.snoozeAlert))),
    ...(request ? action('resolve', 'Close the request', 'resolve', send(alerts.resolveAlert)) : []),
    ...action('move', 'Move to another service', 'move', confirm(BulkAction.MOVE)),
    ...action('merge', 'Merge', 'merge', confirm(BulkAction.MERGE)),
    ...action('attach', 'Add to incident', '', attach),
    ...action('silence', 'Silence alerts like this', '', () => (dialog = 'silence')),
    ...action('unacknowledge', 'Unacknowledge', 'unack', send(alerts.unacknowledgeAlert)),
    ...action('redact', 'Redact', '', () => (dialog = 'redact')),
  ]);
  const hasBar = $derived(me.responds && isOpen);
  // Actions that wake somebody or delay a page have no key that could be pressed by accident.
  offer(() => [
    onclose && { label: 'Close the alert panel', key: 'Escape', run: onclose },
    ...(unanswered ? action('acknowledge', `${verb} ${idShown}`.trim(), 'ack', acknowledge, 'a') : []),
    ...resolving.flatMap(({ run }) => action('resolve', `Resolve ${alertId}`, 'resolve', run, 'r')),
    ...(shouldDeclare ? action('declare', 'Declare an incident', 'declare', declare, 'd') : []),
    ...common,
    ...further.filter((one) => !resolving.includes(one)),
    ...rare,
  ]);

  // Where the panel covers the list, the keyboard must follow it.
  function takeFocus(button: HTMLElement) {
    if (getComputedStyle(button.closest('.panel')!).position === 'fixed') button.focus();
  }
</script>

{#snippet buttons(list: Action[], compact = false)}
  {#each list as { label, run } (label)}
    <button class={{ compact }} aria-disabled={sending.busy} onclick={run}>{label}</button>
  {/each}
{/snippet}
{#snippet menu()}
  {#if rare.length || noCommander || (service && lacksQuorum('reassign'))}
    <More actions={rare}>
      {#if noCommander}<small>
          No commander can be paged: {noCommander}. See
          <a class="link" href="/oncall/settings/commanders">On-call &gt; Commanders</a>.
        </small>{/if}
      {#if lacksQuorum('reassign')}<small>Reassign, Move, Merge and Silence need a quorum.</small>{/if}
    </More>
  {/if}
{/snippet}

{#if !onclose}<Title text={alert ? `${idShown} ${summaryOf(alert)}`.trim() : alertId} />{/if}

<div class="stack tight">
  <div class="row wrap">
    {#if idShown}<span class="dim">{idShown}</span>{/if}
    {#if alert}<Status {alert} status={actions!.status} /><Severity {alert} />{/if}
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
        {standing(alert, actions!.status, $now)}{#if planned}. <a class="link" href={planned.href}>
            View {planned.noun}
          </a>{/if}
      </p>
      {#if waiting && can('release')}<button class="compact" aria-disabled={sending.busy} onclick={pageUs}>
          Page us
        </button>{/if}
    </div>{/if}
  {#if alert?.unknownBecause}<div class="notice warn">
      <Icon name="help" />
      <p><bdi>{alert.unknownBecause}</bdi></p>
    </div>{/if}
  {#if alert?.symptoms}
    <div class="notice warn">
      <Icon name="mute" />
      <p>
        Waiting for this alert: {count(alert.symptoms.alerts, 'alert')} in {count(alert.symptoms.services, 'service')}.
      </p>
    </div>
  {/if}
  {#if advice || overdue}<div class="notice" role="status">
      <Icon name="user" />
      <p><bdi>{advice || overdue}</bdi></p>
    </div>{/if}
  <Problem text={sending.error || $answer.error} />
  {#if hasBar}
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
      {#if resolveLeads}<button class="go grow" onclick={resolving[0].run}>Resolve</button>{/if}
      {@render buttons(common)}
      {@render menu()}
    </div>
  {/if}
  {#if further.length || (rare.length && !hasBar)}
    <div class="actions further">
      {@render buttons(further, true)}
      {#if !hasBar}{@render menu()}{/if}
    </div>
  {/if}
  {#if skipped && can('escalate')}
    <div class="notice warn">
      <Icon name="mute" />
      <p><bdi>{skipped}</bdi> cannot be paged, so escalating will not reach them.</p>
    </div>
  {/if}
  {#if hasBar && $answer.data?.restrictedBy}
    {const team = $derived($answer.data.restrictedBy)}
    <div class="notice">
      <Icon name="key" />
      <p>
        Only members of <a class="link" href="/teams/{team}"><bdi>{teamTitle(team)}</bdi></a>, admins, people who were
        paged and the incident commander can resolve, snooze, reassign or silence this alert.
      </p>
    </div>
  {/if}
</div>

{#if alert}
  {const policy = $derived($policyRead?.data?.policy)}
  {const links = $derived(
    [
      ['Runbook', (subject ?? alert).signal!.runbookUrl],
      [request || duty ? 'Join the call' : 'Source', alert.signal!.url],
    ].filter(([, href]) => /^https?:\/\//i.test(href)),
  )}
  <div class="stack tight">
    {#if links.length}
      <div class="actions">
        {#each links as [text, href] (text)}
          <a class="button compact" {href} title={href} target="_blank" rel="noreferrer">{text}<Icon name="out" /></a>
        {/each}
      </div>
    {/if}
    <Facts {alert} {subject} {routing} serviceName={resourceName('service', service)} />
  </div>
  {#if service || subject}{#await import('./Guidance.svelte') then { default: Guidance }}{#key alert.id}<Guidance
          alert={subject ?? alert}
        />{/key}{/await}{/if}
  {#if service && !alert.noQuorum}
    {#await import('../outage/Causes.svelte') then { default: Causes }}
      {#key alert.id}<Causes shown={[alert]} />{/key}
    {:catch}
      <Problem text="Related alerts could not be loaded. Check your connection and reload." />
    {/await}
  {/if}
  {#if !alert.noQuorum && me.name}<Notes
      alertId={alert.id}
      writable={actions!.known ? actions!.can('add_note') : me.responds}
    />{/if}
  {#if policy && isOpen}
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
  <NotificationLog {alert} bind:routing />
  {#if dialog === 'redact'}
    {#await import('../redaction/Redact.svelte') then { default: Redact }}
      <Redact alertId={alert.id} onclose={() => (dialog = undefined)} />
    {/await}
  {:else if dialog === 'silence'}
    {#await import('./SilenceLike.svelte') then { default: SilenceLike }}<SilenceLike
        {alert}
        onclose={() => (dialog = undefined)}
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
      from={[service]}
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
  .respond button:not(.go),
  .further button {
    max-width: 100%;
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
    .further {
      display: grid;
      grid-template-columns: 1fr 1fr;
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
