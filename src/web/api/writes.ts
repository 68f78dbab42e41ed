// SPDX-License-Identifier: Apache-2.0
// Sends a write. It is retried through an election or a failover, but only while the user waits for it: never after the
// cluster has confirmed that it has no quorum, and never after its form has closed.
import type { DescMethod } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { noteSending } from './clicks';
import { passing, reasonOf } from './errors';
import { entryFor, journal, type Entry } from './journal';
import { backOff } from './link';
import { clock } from './time';

const RETRY_MS = 45_000; // enough for a load balancer to drop a frozen server
const OTHER_SERVERS = 2; // further attempts after NO_QUORUM, which a load balancer may send to the majority

export type Call = [method: DescMethod, request: object];

export interface Submission {
  closed: AbortSignal;
  begun?: boolean;
  withoutQuorum?: boolean; // the user has confirmed that one server may send the post
  plan?: (write: Call) => Call[]; // see previewTogether() in forms/dryRun.ts
}
const submissions = new Set<Submission>();
export const currentSubmission = () => [...submissions].pop();

// These services change no configuration, and their writes must not wait for the dry run's code to load.
const URGENT = /^(Alert|Incident|Session|Status)Service/;

// Runs what one click does. Browsers carry no context across `await`, so a write belongs to the newest running submission.
export async function submitting<T>(closed: AbortSignal, action: () => Promise<T>, withoutQuorum = false) {
  const submission = { closed, withoutQuorum };
  submissions.add(submission);
  noteSending();
  try {
    return await action();
  } finally {
    submissions.delete(submission);
  }
}

// Only a server's own refusal proves that an attempt changed nothing. A proxy's error has no reason.
const mayHaveApplied = (error: unknown) =>
  passing(error) &&
  (ConnectError.from(error).code !== Code.Unavailable || ['', 'UNKNOWN_OUTCOME'].includes(reasonOf(error)));

function failure(error: unknown, unknown: boolean, post: boolean) {
  const cause = ConnectError.from(error),
    reason = reasonOf(error);
  const why =
    reason === 'NO_QUORUM'
      ? 'the cluster has no quorum'
      : reason && !unknown
        ? cause.rawMessage
        : 'the cluster does not answer';
  const rawMessage = unknown
    ? `Not confirmed: ${why}. This may have been saved. It is safe to try again.`
    : `Not sent: ${why}.${post ? '' : ' Try again later.'}`;
  return Object.assign(cause, { rawMessage, code: Code.Unavailable });
}

// Returns the call that failed with this error, if one server could accept it without a quorum.
export const refusedPost = (error: unknown) => (error as { post?: Call } | undefined)?.post;

// A dry run gets no journal entry. Nor does a write with its own request ID, whose caller tracks the outcome.
export async function write<T>(
  descriptor: DescMethod,
  message: { requestId?: string; dryRun?: boolean; withoutQuorum?: boolean },
  signal: AbortSignal,
  attempt: () => Promise<T>,
) {
  const method = descriptor.name;
  const entry = message.requestId || message.dryRun ? undefined : entryFor(method, message);
  const form = entry && currentSubmission();
  if (!message.dryRun) noteSending();
  // A submission that has saved its first part also tries the rest once.
  if (form?.closed.aborted && !form.begun) throw new ConnectError('Not sent.', Code.Unavailable);
  if (form && !URGENT.test(descriptor.parent.name))
    await (await import('../forms/dryRun').catch(() => undefined))?.beforeWrite([descriptor, message], form);
  const began = clock();
  message.requestId ||= entry?.requestId ?? crypto.randomUUID();

  let unknown = !!entry?.outcome,
    shown = entry?.outcome;
  const record = (outcome: Entry['outcome']) => entry && journal.put({ ...entry, at: clock(), outcome });
  // Without its form, only the journal can show a slow write.
  const orphaned = () => form?.closed.aborted;
  const watch = setInterval(() => orphaned() && record((shown ??= 'unknown')), 1000);
  const finish = (outcome?: Entry['outcome']) => (outcome ? record(outcome) : entry && journal.remove(entry.requestId));
  // Responders move on to the next alert without waiting for an acknowledgement.
  const stopped = () => signal.aborted || clock() - began > RETRY_MS || (orphaned() && method !== 'AcknowledgeAlert');
  try {
    for (let tries = 0; ; tries++) {
      const online = navigator.onLine;
      record(shown);
      try {
        const response = await attempt();
        if (form) form.begun = true;
        finish(orphaned() && shown ? 'saved' : undefined);
        return response;
      } catch (error) {
        const reason = reasonOf(error);
        if (reason === 'REQUEST_ID_REUSED' || reason === 'SECRET_GONE') {
          finish(orphaned() ? 'saved' : undefined);
          throw error;
        }
        unknown ||= online && mayHaveApplied(error);
        const post = reason === 'NO_QUORUM' && 'withoutQuorum' in descriptor.input.field && !message.withoutQuorum;
        if (post && form?.withoutQuorum && !stopped()) {
          message.withoutQuorum = true;
          continue;
        }
        if (passing(error) && (reason !== 'NO_QUORUM' || tries < OTHER_SERVERS) && !stopped()) {
          await backOff(tries);
          if (!stopped()) continue;
        }
        finish(unknown ? 'unknown' : orphaned() ? 'failed' : undefined);
        throw passing(error)
          ? Object.assign(failure(error, unknown, post), post && { post: [descriptor, message] })
          : error;
      }
    }
  } finally {
    clearInterval(watch);
  }
}
