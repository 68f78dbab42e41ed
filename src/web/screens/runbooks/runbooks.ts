// SPDX-License-Identifier: Apache-2.0
// What the screens of runbooks share.
import { RunbookService, type Runbook } from '$proto/runbook_pb';
import { client } from '../../api/client';
import { moment, wallClock } from '../../api/time';
import type { Column } from '../../forms/resource';

export const runbooks = client(RunbookService);
export const BYTES_MAX = 32768; // the API's limit

export const shownFor = ({ matchers }: Runbook) => matchers.join(', ') || 'All other alerts';

export const runbookColumns: Column<Runbook>[] = [
  { label: 'Shown for', cell: shownFor },
  { label: 'Edited', wide: true, cell: ({ updatedAt }) => wallClock(moment(updatedAt)) },
];
