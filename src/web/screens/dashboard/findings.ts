// SPDX-License-Identifier: Apache-2.0
// The findings of `watchfire doctor`.
import {
  DoctorCheck,
  DoctorService,
  type DiagnoseResponse,
  type DoctorFinding,
  type DoctorGroup,
} from '$proto/doctor_pb';
import { ScheduleService } from '$proto/schedule_pb';
import { all, client, editedSince } from '../../api/client';
import { query } from '../../api/live';
import { MINUTE, moment } from '../../api/time';

// These concern the configuration. The other checks need the server's operator.
export const isConfiguration = ({ check }: DoctorFinding) =>
  [DoctorCheck.PROVIDERS, DoctorCheck.PEOPLE, DoctorCheck.SCHEDULES, DoctorCheck.SERVICES].includes(check);

// There is no provider, or no service.
export const needsSetup = ({ code }: DoctorFinding) => ['NO_PROVIDER', 'NO_SERVICE'].includes(code);

// The first page checks the cluster and the providers, and all of a small configuration. A large configuration
// is checked again after a few minutes, or after the viewer has changed it.
const RECHECK_MS = 5 * MINUTE,
  FEW_PAGES = 2,
  PAGE_ROWS = 250;
let later: { at: number; token: string; pages: DiagnoseResponse[] } | undefined;

async function diagnose() {
  const doctor = client(DoctorService),
    at = performance.now();
  const first = await doctor.diagnose({}),
    token = first.nextPageToken;
  if (!token) return [first];
  if (later?.token !== token || later.pages.length <= FEW_PAGES || at - later.at > RECHECK_MS || editedSince(later.at))
    later = {
      at,
      token,
      pages: await all(
        (next) => doctor.diagnose({ pageToken: next || token }),
        (page) => [page],
      ),
    };
  return [first, ...later.pages];
}

// Joins the groups that have the same cause on different pages.
function mergeGroups(groups: DoctorGroup[]) {
  const byCause = new Map<string, DoctorGroup>();
  for (const group of groups) {
    const earlier = byCause.get(group.cause) ?? group;
    const worst = group.severity > earlier.severity ? group : earlier;
    const effects = new Set([earlier, group].flatMap(({ summary, effects }) => [summary, ...effects]));
    effects.delete(worst.summary);
    const startsAt = (moment(group.startsAt) < moment(earlier.startsAt) ? group : earlier).startsAt;
    byCause.set(group.cause, { ...worst, effects: [...effects], startsAt });
  }
  return [...byCause.values()];
}

export const findings = query(
  async () => {
    const pages = await diagnose();
    return {
      all: pages.flatMap((page) => page.findings),
      groups: mergeGroups(pages.flatMap((page) => page.groups)),
      notChecked: pages.flatMap((page) => page.notChecked),
    };
  },
  ({ what }) => ['config', 'access', 'cluster'].includes(what.case!),
  MINUTE,
  () => PAGE_ROWS * (later?.pages.length ?? 0),
);

// The subjects of the findings about these teams' schedules and escalation policies.
export const subjectsOf = (teams: string[]) =>
  query(
    () =>
      all(
        (pageToken) => client(ScheduleService).listRisks({ teams, pageToken }),
        (page) => page.risks.map(({ where }) => where),
      ),
    ({ what }) => what.case === 'config' || what.case === 'access',
    MINUTE,
  );
