// SPDX-License-Identifier: Apache-2.0
// The server's dry run of a configuration change. api/writes.ts runs it before each such write, so no form can forget it.
import { create, toBinary } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { mount, unmount } from 'svelte';
import { ConsequenceSeverity, PreviewService, type Consequence } from '$proto/preview_pb';
import { previewable } from '$proto/previewable';
import { client, TRY_MS } from '../api/client';
import { link } from '../api/link';
import { currentSubmission, type Call, type Submission } from '../api/writes';
import ConfirmChange from './ConfirmChange.svelte';

type Changes = Call[] | { changeSet: string; staged: number };

// A dry run only needs to know that a secret is set.
export const ANY_SECRET = 'placeholder-for-a-dry-run';

const nameOf = ([method]: Call): string => `${method.parent.name}/${method.name}`;
const encode = ([{ input }, request]: Call): Uint8Array => toBinary(input, create(input, { ...request }));
export const isWarning = ({ severity }: Consequence): boolean => severity === ConsequenceSeverity.WARNING;

// Returns null if the consequences are unknown, for example because the server is busy.
export async function consequencesOf(
  changes: Changes,
  options?: { signal: AbortSignal },
): Promise<Consequence[] | null> {
  try {
    const request = Array.isArray(changes)
      ? { calls: changes.map((call) => ({ method: nameOf(call), request: encode(call) })) }
      : changes;
    return (await client(PreviewService).previewChanges(request, { ...options, timeoutMs: TRY_MS })).consequences;
  } catch {
    return null;
  }
}

// These return what open dialogs show above their button. Pressing that button accepts these warnings.
export const shownInDialogs = new Set<() => Consequence[]>();

// Asks if there is a warning that the user has not seen. If they cancel, it throws an error without text, which keeps
// their form open. A refusal is left to the write, whose error the form shows at its field.
export async function confirmChanges(changes: Changes): Promise<void> {
  const seen = new Set([...shownInDialogs].flatMap((shown) => shown()).map(({ description }) => description));
  const consequences = (await consequencesOf(changes)) ?? [];
  if (!consequences.some((one) => isWarning(one) && !seen.has(one.description))) return;
  const accepted = await new Promise<boolean>((resolve) => {
    function onanswer(answer: boolean): void {
      void unmount(dialog);
      resolve(answer);
    }
    const dialog = mount(ConfirmChange, { target: document.body, props: { consequences, onanswer } });
  });
  if (!accepted) throw new ConnectError('', Code.Aborted);
}

// Gives the remaining writes of this click one dry run, because the state between them means nothing: a new URL deletes
// a secret that the next write stores again. `plan` gets the first write, and returns the calls to try.
export function previewTogether(plan: (first: Call) => Call[]): void {
  const submission = currentSubmission();
  if (submission) submission.plan = plan;
}

export async function beforeWrite(write: Call, submission: Submission): Promise<void> {
  if (!previewable.includes(nameOf(write)) || link.value.state === 'no quorum') return;
  const calls = submission.plan?.(write) ?? [write];
  submission.plan &&= () => [];
  if (calls.length) await confirmChanges(calls);
}
