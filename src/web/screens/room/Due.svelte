<!-- The one thing that this person should do next. -->
<script lang="ts">
  import { IncidentRole, IncidentState, type Incident } from '$proto/incident_pb';
  import { StatusKind, type StatusPost } from '$proto/status_pb';
  import { holds, isOpen } from '../../api/incident';
  import { MINUTE, countdown, duration, moment, now } from '../../api/time';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { me } from '../../shell/who.svelte';
  import { changeState } from './questions';

  const SOON = 4 * MINUTE, SILENCE = 30 * MINUTE, LATER = 5 * MINUTE;

  interface Props {
    incident: Incident;
    status?: StatusPost;
    write: (what: 'note' | 'sitrep' | 'post') => void;
    ask: (questions: Questionnaire) => void;
  }
  interface Step { name: string; text: string; verb: string; key?: string; run: () => unknown }
  let { incident, status, write, ask }: Props = $props();
  const putOff = $state<Record<string, number>>({});

  function* steps(): Generator<Step> {
    const leads = incident.commander === me.name;
    const comms = incident.roles.find(({ role }) => role === IncidentRole.COMMUNICATIONS)?.holder || incident.commander;
    const told = moment(status?.postedAt) > moment(incident.reopenedAt) ? moment(status?.postedAt) : 0;
    const post = (text: string) => ({ name: 'post', text, verb: 'Tell customers', key: 'p', run: () => write('post') });
    const sitrep = (text: string) => ({ name: 'sitrep', text, verb: 'Write sitrep', key: 's', run: () => write('sitrep') });
    const decide = (text: string, verb: string, to: IncidentState) => ({ name: verb, text, verb, run: () => ask(changeState(incident, to)) });
    if (!isOpen(incident)) {
      if (comms === me.name && status && status.kind !== StatusKind.RESOLVED && !incident.duplicateOf) yield post('Customers do not know that it is over');
      return;
    }
    const left = moment(incident.nextSitrepDueAt) - $now, sure = incident.state !== IncidentState.INVESTIGATING;
    if (leads && !sure) yield decide('Is this a real incident?', 'Confirm', IncidentState.CONFIRMED);
    if (leads || holds(incident, me.name, IncidentRole.SCRIBE)) {
      const next = `Sitrep ${incident.lastSitrep + 1}`;
      if (incident.nextSitrepDueAt && left < SOON) yield sitrep(left < 0 ? `${next} is ${duration(-left)} late` : `${next} is due in ${countdown(left)}`);
      else if (sure && !incident.lastSitrep) yield sitrep('There is no sitrep yet');
    }
    if (comms === me.name && (told ? $now - told > SILENCE : sure))
      yield post(told ? `Customers have heard nothing for ${duration($now - told)}` : 'Customers have not been told');
    if (leads && sure) yield decide('Nothing is due. Is it over?', 'Resolve', IncidentState.RESOLVED);
  }

  const due = $derived([...steps()].filter(({ name }) => !(putOff[name] > $now)));
  const step = $derived(due.at(0));
  const then = $derived(due.slice(1).find(({ name }) => name !== 'Resolve'));
</script>

<div class={['ask', { idle: !step }]}>
  {#if step}
    <div><b>{step.text}</b>{#if then}<small>Then: {then.verb.toLowerCase()}</small>{/if}</div>
    <button class="plain" onclick={() => (putOff[step.name] = $now + LATER)}>Later</button>
    <button class="go" onclick={step.run}>{step.verb} {#if step.key}<kbd>{step.key}</kbd>{/if}</button>
  {/if}
  <button class={['note', { go: !step }]} onclick={() => write('note')}>{step ? 'Note' : 'Add a note'}</button>
</div>
