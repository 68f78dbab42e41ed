// SPDX-License-Identifier: Apache-2.0
// The conflicts that a dialog shows beside <Consequences>, which already says who cannot be paged.
import { ConflictKind } from '$proto/availability_pb';
import { conflictsIn } from '../oncall/availability';

interface Report {
  conflicts: Uint8Array[];
  conflictCount?: number;
  conflictsIncomplete?: boolean;
}

export function withoutUnreachable(report?: Report): Report | undefined {
  if (!report) return undefined;
  const kinds = conflictsIn(report).map(({ kind }) => kind);
  const conflicts = report.conflicts.filter((_, i) => kinds[i] !== ConflictKind.UNREACHABLE);
  return { ...report, conflicts, conflictCount: (report.conflictCount ?? 0) - (kinds.length - conflicts.length) };
}
