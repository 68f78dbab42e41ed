// SPDX-License-Identifier: Apache-2.0
// The dialog that declares an incident, by itself or from an alert.
import { AlertSeverity, AlertState, type Alert } from '$proto/alert_pb';
import { Urgency } from '$proto/contact_pb';
import type { PostKind } from '$proto/stakeholder_pb';
import { incidents } from '../../api/cluster';
import { roomOf, severities } from '../../api/incident';
import { lines } from '../../api/words';
import type { Questionnaire } from '../../parts/Questions.svelte';
import { go } from '../../shell/router.svelte';
import { me, nameOf } from '../../shell/who.svelte';

const DECLARATION: PostKind.DECLARATION = 1; // importing the enum would add its file to the first load
// By IncidentVisibility.
const VISIBILITIES: [string, string][] = [['0', 'Open: announced as usual'], ['1', 'Quiet: not announced yet'], ['2', 'Private: only members can read it']];

// The people who get a responder request, by the rule in state/responders/muster.c.
function kept(alert?: Alert) {
  if (!alert?.escalatedSeq || alert.state !== AlertState.TRIGGERED || alert.urgency !== Urgency.HIGH) return [];
  const paged = alert.people.filter(({ rulesDoneAt }) => rulesDoneAt);
  if (paged.some(({ user }) => user === me.name)) return [];
  return paged.filter((p) => !p.unreachable && !p.failing && !p.earlier && !p.needed).map(({ user }) => nameOf(user));
}

export function declaration(alert?: Alert): Questionnaire {
  const summary = alert?.signal?.summary.trim(), how = alert?.signal?.severity, others = kept(alert);
  const also = others.length ? ` ${new Intl.ListFormat('en').format(others)} will be asked to join.` : '';
  const handover = alert?.commanderStatus && alert.acknowledgedBy === me.name ? ' The commander who was paged is offered command on accepting.' : '';
  return {
    title: alert ? `Declare an incident from ${alert.id}` : 'Declare an incident', text: `You become the incident commander.${also}${handover}`, verb: 'Declare',
    fields: [{ label: 'What is wrong, in one line', value: summary },
      // SEV1 reaches the most stakeholders, so somebody has to choose it.
      { label: 'Severity', choices: severities, value: how === AlertSeverity.CRITICAL || how === AlertSeverity.ERROR ? '2' : '3' }, { label: '', type: 'groups' },
      { label: 'Visibility', choices: VISIBILITIES }],
    extra: { load: () => import('./Recipients.svelte'), props: (_title, severity, _groups, visibility) =>
      ({ severity: +severity, services: alert ? [alert.service] : [], visibility: +visibility }) },
    planned: (_title, severity, _groups, visibility) =>
      +visibility ? undefined : { postKind: DECLARATION, severity: +severity, alertId: alert?.id },
    // Without a title the cluster cuts the alert's summary to one.
    async submit(title, severity, groups, visibility) {
      const facts = { title: title === summary ? '' : title, severity: +severity, componentGroups: lines(groups), alertId: alert?.id };
      const { incident } = await (+visibility ? incidents.declareRestrictedIncident({ ...facts, visibility: +visibility }) : incidents.declareIncident(facts));
      go(roomOf(incident!.id));
    },
  };
}
