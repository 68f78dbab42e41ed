// SPDX-License-Identifier: Apache-2.0
// What a dialog asks the cluster while the viewer fills it in. Create these while a component initialises.
import { Code, ConnectError } from '@connectrpc/connect';
import { ConflictKind, type CoverCandidate } from '$proto/availability_pb';
import type { Actions } from '../../api/actions';
import { wire } from '../../api/time';
import { availability, conflictKey, conflictsIn } from './availability';
import { Preview } from './preview.svelte';
import { responders, type Way } from './shifts';

interface WithConflicts {
  conflicts: Uint8Array[];
}

// A dry run of a change, with the conflicts that it would cause.
export class DryRun<Request, Result> extends Preview<Request, Result> {
  readonly #again: () => Promise<Result> | undefined;
  readonly #report: (result: Result) => WithConflicts | undefined;

  constructor(
    request: () => Request | undefined,
    call: (request: Request, options: { signal?: AbortSignal }) => Promise<Result>,
    report: (result: Result) => WithConflicts | undefined,
  ) {
    super(request, call);
    this.#report = report;
    this.#again = () => {
      const current = request();
      return current ? call(current, {}) : undefined;
    };
  }

  get conflicts() {
    return conflictsIn(this.result && this.#report(this.result));
  }

  // Call before saving. Throws if the viewer was faster than the preview, and has not seen a conflict.
  // Any other error is left to the request that saves.
  async confirm() {
    const seen = this.conflicts.map(conflictKey);
    this.result = (await this.#again()?.catch(() => undefined)) ?? this.result;
    if (this.conflicts.some((one) => one.kind !== ConflictKind.UNREACHABLE && !seen.includes(conflictKey(one))))
      throw new ConnectError('Nothing was saved yet. Read the warning, then try again.', Code.FailedPrecondition);
  }
}

export interface Hours {
  schedule: string;
  from: number;
  until: number;
  insteadOf: string;
}

const STATES = {
  [ConflictKind.UNSPECIFIED]: 'has a conflict',
  [ConflictKind.TIME_OFF]: 'has time off',
  [ConflictKind.OWN_BACKUP]: 'would be their own backup',
  [ConflictKind.UNREACHABLE]: 'cannot be paged',
};
function stateOf({ free, conflicts, onCallIn, night }: CoverCandidate) {
  if (conflicts.length) return STATES[conflicts[0].kind];
  return `${free ? 'free' : onCallIn.length ? 'already on call' : 'not checked'}${night ? ', at night' : ''}`;
}

// Who could take some hours in a schedule.
export class Candidates {
  readonly #found: Preview<Hours, { candidates: CoverCandidate[] }>;

  constructor(hours: () => Hours | undefined) {
    this.#found = new Preview(
      () => {
        const asked = hours();
        return asked && asked.from < asked.until ? asked : undefined;
      },
      ({ schedule, from, until, insteadOf }, options) =>
        availability.listCoverCandidates(
          { schedule, insteadOf, startsAt: wire(from), endsAt: wire(until), pageSize: 1000 },
          options,
        ),
    );
  }

  // Undefined until the cluster has answered.
  get free() {
    return this.#found.result?.candidates.filter(({ free }) => free);
  }

  // For <Choose>: the people whom the server accepts for that change, the schedule's people first, each with their state.
  choices(actions: Actions | undefined, way: Way, except = ''): [string, string][] {
    const known = this.#found.result?.candidates ?? [],
      all = actions?.targets(way, responders(except), ([user]) => user) ?? responders(except);
    const first = known.flatMap((one) =>
      all
        .filter(([user]) => user === one.user)
        .map(([user, name]): [string, string] => [user, `${name} (${stateOf(one)})`]),
    );
    return [...first, ...all.filter(([user]) => !known.some((one) => one.user === user))];
  }
}
