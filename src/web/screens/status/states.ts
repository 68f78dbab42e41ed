// SPDX-License-Identifier: Apache-2.0
// The states of components in status posts.
import { IncidentState, Severity, type Incident } from '$proto/incident_pb';
import { StatusKind, type StatusEntry, type StatusPost } from '$proto/status_pb';

export const LABELS = {
  degraded: 'Degraded performance',
  partialOutage: 'Partial outage',
  majorOutage: 'Major outage',
};
export type State = keyof typeof LABELS;
// A component that the status page shows as affected can also recover.
export type Choice = State | 'operational';
export type States = Record<Choice, string[]>;

export const hasComponent = (names: string[] | undefined, component: string): boolean =>
  !!names?.some((name) => name.toLowerCase() === component.toLowerCase());

export function statesOf(components: string[], stateOf: (component: string) => Choice | undefined): States {
  const having = (state: Choice): string[] => components.filter((component) => stateOf(component) === state);
  return {
    degraded: having('degraded'),
    partialOutage: having('partialOutage'),
    majorOutage: having('majorOutage'),
    operational: having('operational'),
  };
}

const affects = (post: StatusPost, component: string): boolean =>
  post.kind !== StatusKind.RESOLVED && hasComponent(post.componentGroups, component);

export const ownState = (post: StatusPost, component: string): State | undefined =>
  (Object.keys(LABELS) as State[]).find((one) => hasComponent(post.states?.[one], component));

// The state that one of these posts has set, and that still applies. The newest post comes first.
export function postedState(posts: StatusPost[], component: string): State | undefined {
  for (const post of posts) {
    if (!affects(post, component)) break;
    const state = ownState(post, component);
    if (state) return state;
  }
}

// What the form preselects. It sends every state, so customers see exactly what it shows.
export function proposedState(incident: Incident, posts: StatusPost[], component: string, entry?: StatusEntry): State {
  const posted = postedState(posts, component),
    last = posts.at(0);
  // The entry also has the states that came from duplicates and from superseded posts.
  const shown = (Object.keys(LABELS) as State[]).find((one) => hasComponent(entry?.states?.[one], component));
  const followsIncident = !posted && last && affects(last, component) && incident.state === IncidentState.MAJOR;
  if (shown && !followsIncident) return shown;
  if (posted) return posted;
  if (incident.state === IncidentState.MAJOR) return 'majorOutage';
  // A post from the CLI or from chat may have set no state, and then has the default of its kind.
  if (last && affects(last, component)) {
    const unconfirmed = last.kind === StatusKind.UPDATE && incident.state === IncidentState.INVESTIGATING;
    return unconfirmed || last.kind === StatusKind.INVESTIGATING ? 'degraded' : 'partialOutage';
  }
  if (incident.severity === Severity.SEV1) return 'majorOutage';
  return incident.severity === Severity.SEV2 ? 'partialOutage' : 'degraded';
}
