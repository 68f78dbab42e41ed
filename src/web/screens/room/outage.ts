// SPDX-License-Identifier: Apache-2.0
// The start and end of an outage on the status page, and what the console proposes for them.
import type { GetBriefResponse } from '$proto/incident_pb';
import { StatusKind, type StatusPost } from '$proto/status_pb';
import { endOf, startOf } from '../../api/incident';
import { moment } from '../../api/time';

export const RESOLVED_TEXT = 'This incident is resolved. We are sorry for the trouble.';

export interface OutageTime {
  shown: number; // on the status page; 0: none
  proposed: number; // 0: there is no proposal
  source: string; // of the proposal
}

export function outageStart({ incident, alerts, statusOutage }: GetBriefResponse): OutageTime {
  const firstAlert = Math.min(...alerts.map(({ triggeredAt }) => moment(triggeredAt))),
    declared = moment(incident?.declaredAt),
    shown = moment(statusOutage?.startedAt);
  if (incident?.startCorrected) return { shown, proposed: startOf(incident), source: 'The incident began' };
  // An alert or a declaration that came after the first post does not show when the outage began.
  return firstAlert <= (shown || moment(incident?.resolvedAt))
    ? { shown, proposed: firstAlert, source: 'First alert' }
    : { shown, proposed: shown && shown < declared ? 0 : declared, source: 'Declared' };
}

export const outageEnd = ({ incident, statusOutage }: GetBriefResponse): OutageTime => ({
  shown: moment(statusOutage?.endedAt),
  proposed: incident?.endCorrected ? endOf(incident) : moment(incident?.resolvedAt),
  source: incident?.endCorrected ? 'The incident ended' : 'Resolved',
});

// True if the entry was reopened, or all its components recovered while it was open.
// Takes the posts newest first, and the outage's end or 0. A recovery that was posted after that end does not count.
export function wasInterrupted(posts: StatusPost[], end: number): boolean {
  const ends = ({ kind }: StatusPost) => kind === StatusKind.RESOLVED,
    beforeEnd = posts.slice(posts.findIndex(ends) + 1);
  const reopens = ({ kind }: StatusPost) => kind === StatusKind.INVESTIGATING || kind === StatusKind.ISSUE;
  const reopened = posts.some((post, i) => reopens(post) && posts.slice(i).some(ends)),
    recovered = beforeEnd.some(
      (post, i) =>
        !post.componentGroups.length &&
        (!end || moment(post.postedAt) < end) &&
        beforeEnd.slice(i).some((older) => older.componentGroups.length),
    );
  return reopened || recovered;
}

// True if the post's states count on the status page. They do not once the entry is resolved, unless the outage was
// added afterwards. Takes all posts newest first.
export function statesCount(brief: GetBriefResponse, posts: StatusPost[], post: StatusPost): boolean {
  const resolved = moment(brief.incident?.resolvedAt) || Infinity;
  const isAfterEnd = (one: StatusPost): boolean => one.kind === StatusKind.RESOLVED || moment(one.postedAt) > resolved;
  if (posts.every(isAfterEnd)) return !!brief.statusOutage;
  const end = posts.find(({ kind, postedAt }) => kind === StatusKind.RESOLVED && moment(postedAt) >= resolved);
  return post.kind !== StatusKind.RESOLVED && (!end || post.number < end.number);
}

// For a request. A time of 0 stays as it is.
export function outageTimes(start: number, end: number) {
  const exact = (ms: number) => (ms ? { seconds: BigInt(Math.floor(ms / 1000)), nanos: (ms % 1000) * 1e6 } : undefined);
  return start || end ? { startedAt: exact(start), endedAt: exact(end) } : undefined;
}
