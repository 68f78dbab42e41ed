<!-- What an alert's source has reported, and who was paged. -->
<script lang="ts">
  import type { Alert, Answer, Label, PagedPerson } from '$proto/alert_pb';
  import { Urgency } from '$proto/contact_pb';
  import { isRequest, notNotifiedText, plainReason } from '../../api/alert';
  import { numberOf } from '../../api/incident';
  import { summaryOf } from '../../api/triggered';
  import { capitalise } from '../../api/words';
  import Name from '../../parts/Name.svelte';
  import Person from '../../parts/Person.svelte';
  import When from '../../parts/When.svelte';

  interface Props {
    alert: Alert;
    subject?: Alert; // the alert for which this one requests a commander
    serviceName: string;
    routing: string; // "routed from Checkout by the route Databases", or empty
  }
  const { alert, subject, serviceName, routing }: Props = $props();
  const PREVIEW = 400; // characters of the details
  let expanded = $state(false);
  const signal = $derived(alert.signal!);
  const text = $derived(alert.latest ?? signal);
  const details = $derived.by(() => {
    const shown = subject ?? alert;
    return shown.detailsDescription || (shown.latest ?? shown.signal!).details;
  });
  const monitor = $derived(/^(probe|heartbeat)\/([\w.-]+)$/.exec(signal.key));
  const cuts = $derived([
    ...signal.cutFields,
    ...signal.labels.filter(({ cut }) => cut).map(({ name }) => `label ${name}`),
    ...(signal.droppedLabels ? [`${signal.droppedLabels} dropped: ${signal.droppedNames}`] : []),
  ]);
  const related = $derived([
    ['Merged into', [alert.mergedInto]],
    ['Merged alerts', alert.merged],
    ['Commander page', [alert.commanderCallId]],
  ] as const);
  const responses = $derived(
    (!isRequest(alert)
      ? ['No response', 'Acknowledged', 'Resolved', 'Escalated', 'Snoozed']
      : ['No response', 'Accepted', 'Resolved', 'Declined', 'Later']) satisfies Record<Answer, string>,
  );

  // The first value of a list may be the whole list as JSON, which older matchers compare with.
  function valuesOf({ name, value, moreValues }: Label) {
    const isCopy = moreValues.length ? value.startsWith('["') : name === 'tags' && ['[]', '[""]'].includes(value);
    return isCopy ? moreValues : [value, ...moreValues];
  }

  function responseOf(person: PagedPerson) {
    const { answer, unreachable, relieved, notNotified } = person;
    if (relieved) return alert.service ? 'Had it before' : 'Stood down';
    if (!answer && unreachable) return notNotified ? `Cannot be paged: ${notNotified.description}` : 'Cannot be paged';
    return notNotifiedText(person) || responses[answer];
  }
</script>

<dl class="facts">
  {#if subject}<dt>Alert</dt>
    <dd><a href="/alerts/{numberOf(subject.id)}">{subject.id} <bdi>{summaryOf(subject)}</bdi></a></dd>{/if}
  {#if alert.subject}<dt>Where</dt>
    <dd data-technical><bdi>{alert.subject}</bdi></dd>{/if}
  {#if signal.values}<dt>Values</dt>
    <dd data-technical><bdi>{signal.values}</bdi></dd>{/if}
  {#if alert.service}<dt>Service</dt>
    <dd>
      <a href="/services/{alert.service}"><bdi>{serviceName}</bdi></a>{alert.urgency === Urgency.LOW
        ? ' · Low urgency'
        : ''}
      {#if routing}<small><bdi>{capitalise(routing)}</bdi></small>{/if}
    </dd>{/if}
  {#if alert.people.length}
    <dt>{alert.shadow ? 'Would page' : 'Responders'}</dt>
    <dd>
      {#each alert.people as person (person.user)}
        <div>
          <Person user={person.user} /> ·
          <span
            class={person.unreachable && !person.answer ? 'fire' : { warn: person.notNotified && person.rulesDoneAt }}
          >
            {responseOf(person)}
          </span>
          <When at={person.answeredAt} />
          <small>{plainReason(person.whyDescription)}</small>
        </div>
      {/each}
    </dd>
  {/if}
  {#if alert.teamPages.length && !alert.resolvedAt}
    <dt>Teams</dt>
    <dd>
      {#each alert.teamPages as { team, description } (team)}<div>{description}</div>{/each}
    </dd>
  {/if}
  <dt>{isRequest(alert) ? 'Requested' : 'Triggered'}</dt>
  <dd>
    <When at={alert.triggeredAt} />
    {#if alert.count > 1n}· {alert.count} events, last <When at={alert.repeatedAt} />{/if}
  </dd>
  {#if alert.incidentId}<dt>Incident</dt>
    <dd><a href="/i/{numberOf(alert.incidentId)}">{alert.incidentId}</a></dd>{/if}
  {#if monitor}
    {const kind = $derived(monitor[1] as 'probe' | 'heartbeat')}
    <dt>{kind === 'probe' ? 'Probe' : 'Heartbeat'}</dt>
    <dd><a href="/{kind}s/{monitor[2]}"><Name {kind} id={monitor[2]} /></a></dd>
  {/if}
  {#if signal.source}<dt>{isRequest(alert) ? 'Requested by' : 'Source'}</dt>
    <dd><bdi>{signal.source}</bdi></dd>{/if}
  {#each related as [title, ids] (title)}
    {#if ids[0]}<dt>{title}</dt>
      <dd class="row wrap">
        {#each ids as id (id)}<a href="/alerts/{numberOf(id)}">{id}</a>{/each}
      </dd>{/if}
  {/each}
  {#if /^docs\/[a-z]+\/[a-zA-Z-]+\.md$/.test(signal.runbookText) && /^problem\/|docs\/runbooks\//.test(signal.key + signal.runbookText)}<dt>
      Runbook
    </dt>
    <dd><a href="/{signal.runbookText}" target="_blank">Open the runbook</a></dd>
  {:else if (subject?.signal ?? signal).runbookText}<dt>Runbook</dt>
    <dd><bdi>{(subject?.signal ?? signal).runbookText}</bdi></dd>{/if}
  {#if !alert.title && text.summary !== signal.summary}<dt>First sent as</dt>
    <dd><bdi>{signal.summary}</bdi></dd>{/if}
  {#if cuts.length}<dt>{alert.redacted ? 'Redacted or truncated' : 'Truncated'}</dt>
    <dd><bdi>{cuts.join('; ')}</bdi></dd>{/if}
  {#if signal.labels.length}
    <dt>Labels</dt>
    <dd class="row wrap labels" data-technical>
      {#each signal.labels as label, i (i)}<bdi class="badge dim">
          {label.name}: {valuesOf(label).join(', ')}
        </bdi>{/each}
    </dd>
  {/if}
  {#if details}
    <dt>Details</dt>
    <dd>
      <p dir="auto">{expanded ? details : details.slice(0, PREVIEW)}</p>
      {#if !expanded && details.length > PREVIEW}<button class="link" onclick={() => (expanded = true)}>
          Show all
        </button>{/if}
    </dd>
  {/if}
</dl>

<style>
  p,
  .badge {
    white-space: pre-wrap;
  }
  .labels {
    gap: 0.25rem;
  }
</style>
