// SPDX-License-Identifier: Apache-2.0
// Classifies the errors of API calls.
import { Code, ConnectError } from '@connectrpc/connect';
import { ErrorDetailSchema } from '$proto/common_pb';

export const reasonOf = (error: unknown) => ConnectError.from(error).findDetails(ErrorDetailSchema)[0]?.reason ?? '';

// True if the call may succeed when it is repeated. The browser's own network errors are Unknown.
export const passing = (error: unknown) =>
  [Code.Unavailable, Code.DeadlineExceeded, Code.Unknown, Code.Canceled].includes(ConnectError.from(error).code) ||
  reasonOf(error) === 'UNKNOWN_OUTCOME';

// True if the error is the server's answer, such as "not found", and not a failure to answer.
export const isRefusal = (error: unknown): boolean =>
  !passing(error) && ConnectError.from(error).code !== Code.Internal;

// For a read whose refusal is expected: `.catch(ifRefused(undefined))`. A failure still fails the query.
export const ifRefused =
  <T>(value: T) =>
  (error: unknown): T => {
    if (isRefusal(error)) return value;
    throw error;
  };
