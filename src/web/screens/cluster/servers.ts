// SPDX-License-Identifier: Apache-2.0
// The members' status and the results of their checks.
import {
  ClusterService,
  DigestAgreement,
  MemberRole,
  type GetClusterStatusResponse,
  type Member,
} from '$proto/cluster_pb';
import { MemberHealth } from '$proto/common_pb';
import { DoctorService, PathKind, PathOutcome, type PathTest } from '$proto/doctor_pb';
import { readAllActions } from '../../api/actions';
import { client } from '../../api/client';
import { query } from '../../api/live';
import { duration, span } from '../../api/time';

export type Status = GetClusterStatusResponse;

// The membership change that an admin has clicked on.
export type Intent =
  { kind: 'add'; server?: undefined } | { kind: 'replace' | 'remove' | 'second address'; server: Member };

// Where this browser stores the membership change that it is making.
export const PLAN_KEY = 'membership change';

// Both change without an event, and matter most when there is no quorum.
const POLL_MS = 3000;
export const status = query(
  () => client(ClusterService).getClusterStatus({}),
  ({ what }) => what.case === 'cluster',
  POLL_MS,
);
export const checks = query(
  () => client(DoctorService).getServerChecks({}),
  ({ what }) => what.case === 'cluster',
  POLL_MS,
);

export const allowed = query(
  async () => {
    const { members } = await client(ClusterService).getClusterStatus({});
    return readAllActions(
      'server',
      members.map(({ name }) => name),
    );
  },
  ({ what }) => what.case === 'cluster',
  10 * POLL_MS,
);

// Whether the viewer can take an action on a server now.
export type Can = (action: 'invite' | 'promote' | 'remove' | 'set_second_address', server: string) => boolean;

export const isUp = (m: Member) => m.connected && m.health !== MemberHealth.DOWN;
export const votersOf = ({ members }: Status) => members.filter((m) => m.role === MemberRole.VOTER);

// Returns the regions without which the voters that are up would be no quorum.
export function neededRegions(cluster: Status) {
  const voters = votersOf(cluster),
    regions = [...new Set(voters.map((m) => m.region))].sort();
  return regions.filter((region) => 2 * voters.filter((m) => isUp(m) && m.region !== region).length <= voters.length);
}

const MAX_SKEW_MS = 5000;
const impairments: Partial<Record<MemberHealth, string>> = {
  [MemberHealth.SUSPECT]: 'Suspect',
  [MemberHealth.UDP_IMPAIRED]: 'UDP packet loss',
  [MemberHealth.ASYMMETRIC]: 'Partly unreachable',
};

export function troubles(m: Member) {
  const skew = Math.abs(span(m.clockAhead)),
    absent = m.role === MemberRole.SPARE ? 'Not started' : 'Disconnected';
  return [
    m.health === MemberHealth.DOWN ? 'Down' : m.connected ? impairments[m.health] : absent,
    m.diskLow && 'Low disk space',
    m.digest === DigestAgreement.DIFFERS && 'State differs',
    skew > MAX_SKEW_MS && `Clock is ${duration(skew)} off`,
  ].filter((text) => typeof text === 'string');
}

export const wasRun = ({ outcome }: PathTest) => outcome === PathOutcome.OK || outcome > PathOutcome.DISABLED;
export const succeeded = ({ outcome }: PathTest) => outcome === PathOutcome.OK;
const connected = ({ outcome }: PathTest) => outcome !== PathOutcome.DNS_FAILED && outcome !== PathOutcome.UNREACHABLE;
const verified = ({ outcome }: PathTest) =>
  outcome !== PathOutcome.CERTIFICATE_INVALID && outcome !== PathOutcome.CERTIFICATE_UNTRUSTED;

export interface Stage {
  title: string;
  good: string;
  bad: string;
  counts: (test: PathTest) => boolean;
  passes: (test: PathTest) => boolean;
}

// The stages of a test alert, which are the columns of the servers table.
export const stages: Stage[] = [
  {
    title: 'Public hostname',
    good: 'Reachable',
    bad: 'Unreachable',
    counts: (test) => test.kind === PathKind.PUBLIC,
    passes: connected,
  },
  { title: 'Certificate', good: 'Valid', bad: 'Invalid', counts: connected, passes: verified },
  { title: 'Test alert', good: 'Accepted', bad: 'Failed', counts: () => true, passes: succeeded },
];

// How many servers tested this stage, and for how many of them every test passed.
export function tally(stage: Stage, tests: PathTest[]) {
  const counted = tests.filter((test) => wasRun(test) && stage.counts(test));
  const senders = (some: PathTest[]) => new Set(some.map((test) => test.from)).size;
  const tested = senders(counted);
  return { tested, passed: tested - senders(counted.filter((test) => !stage.passes(test))) };
}
