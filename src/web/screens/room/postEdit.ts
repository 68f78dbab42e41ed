// SPDX-License-Identifier: Apache-2.0
// The next status update, as an edit of what customers were told last.
import { IncidentState, type GetBriefResponse } from '$proto/incident_pb';
import { StatusKind, type StatusEntry } from '$proto/status_pb';
import { revisionOf } from '../../api/client';
import { incidents } from '../../api/cluster';
import { isOpen, isPrivate } from '../../api/incident';
import { link } from '../../api/link';
import { local, moment } from '../../api/time';
import { IncidentEdit, keepCurrent, type Version } from '../../forms/incidentEdit.svelte';
import { hasComponent, LABELS, type State } from '../status/states';
import { RESOLVED_TEXT } from './outage';

interface Fields {
  title: string;
  kind: StatusKind;
  body: string;
  componentGroups: string[];
  minutes: number;
  // The form does not edit these two. They are here so that somebody else's change gets a notice.
  shownStates: string;
  shownTimes: string;
}

const NAMES: Record<string, string> = {
  body: 'Text for customers',
  componentGroups: 'The list of affected components',
  shownStates: 'Their state on the status page',
  shownTimes: 'The outage on the status page',
};
const { INVESTIGATING, UPDATE, RESOLVED } = StatusKind;

// The entry does not have a post yet that this server holds without a quorum.
export const entryOf = ({ status, statusEntry }: GetBriefResponse): StatusEntry | undefined =>
  status?.noQuorum?.pending ? undefined : statusEntry;

// Nothing is prefilled from a private incident.
const ownComponents = ({ incident }: GetBriefResponse): string[] =>
  isPrivate(incident!) ? [] : incident!.componentGroups;

function template(brief: GetBriefResponse): Pick<Fields, 'kind' | 'body'> {
  const { incident, status: last } = brief,
    what = new Intl.ListFormat('en').format(ownComponents(brief)) || 'our service';
  if (!isOpen(incident!))
    return last?.kind === RESOLVED ? { kind: UPDATE, body: '' } : { kind: RESOLVED, body: RESOLVED_TEXT };
  if (last || entryOf(brief)) return { kind: UPDATE, body: '' };
  // An outage that has cost the quorum is more than a possibility.
  if (incident!.state === IncidentState.INVESTIGATING && link.value.state !== 'no quorum')
    return { kind: INVESTIGATING, body: `We are investigating possible problems with ${what}.` };
  return { kind: INVESTIGATING, body: `There are problems with ${what}. Our engineers are working on them.` };
}

// A component that an earlier post has called healthy stays so. A merge, or an edit of the incident, may add components.
function affected(brief: GetBriefResponse): string[] {
  const entry = entryOf(brief),
    last = brief.status?.kind === RESOLVED ? undefined : brief.status;
  const names = (entry?.componentGroups.length ? entry : last)?.componentGroups ?? ownComponents(brief);
  return [...names, ...(entry?.addedGroups ?? []).filter((name) => !hasComponent(names, name))];
}

// The stored text is the last post's, so a newer post always clashes with what the user has written.
function versionOf(brief: GetBriefResponse): Version<Fields> {
  const { status, statusOutage } = brief,
    states = entryOf(brief)?.states;
  const value = {
    title: '',
    kind: template(brief).kind,
    body: status?.body ?? '(no status update)',
    componentGroups: affected(brief),
    minutes: 30,
    shownStates: Object.entries(LABELS)
      .flatMap(([state, label]) => states?.[state as State].map((name) => `${name}: ${label}`) ?? [])
      .join(', '),
    shownTimes: [statusOutage?.startedAt, statusOutage?.endedAt]
      .flatMap((time) => (time ? local(moment(time)) : []))
      .join(' to '),
  };
  return { value, revision: revisionOf(brief) };
}

// Call it while the form initialises.
export function nextPost(live: () => GetBriefResponse): IncidentEdit<Fields> {
  const brief = live(),
    incident = brief.incident!;
  const edit = new IncidentEdit({
    stored: versionOf(brief),
    proposed: { body: incident.callerIsMember ? '' : template(brief).body },
    reload: async () => versionOf(await incidents.getBrief({ incidentId: incident.id })),
    shown: (key) => (key in NAMES ? { label: NAMES[key] } : undefined),
    sets: ['componentGroups'],
    draft: `post ${incident.id} ${isOpen(incident)}`,
  });
  keepCurrent(edit, () => versionOf(live()));
  return edit;
}
