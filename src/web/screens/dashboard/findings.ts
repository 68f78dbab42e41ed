// SPDX-License-Identifier: Apache-2.0
// The findings of `watchfire doctor`, and the screen on which each is fixed.
import { DoctorCheck, DoctorService, type DiagnoseResponse, type DoctorGroup } from '$proto/doctor_pb';
import { all, client, editedSince } from '../../api/client';
import { query } from '../../api/live';
import { MINUTE, moment } from '../../api/time';
import { me } from '../../shell/who.svelte';

// These concern the configuration. The other checks need the server's operator.
export const isConfiguration = ({ finding }: DoctorGroup) =>
  [DoctorCheck.PROVIDERS, DoctorCheck.PEOPLE, DoctorCheck.SCHEDULES, DoctorCheck.SERVICES].includes(finding!.check);

// There is no provider, or no service.
export const needsSetup = ({ finding }: DoctorGroup) => ['NO_PROVIDER', 'NO_SERVICE'].includes(finding!.code);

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
      groups: mergeGroups(pages.flatMap((page) => page.groups)),
      notChecked: pages.flatMap((page) => page.notChecked),
    };
  },
  ({ what }) => ['config', 'access', 'cluster'].includes(what.case!),
  MINUTE,
  () => PAGE_ROWS * (later?.pages.length ?? 0),
);

const fixedInSettings = /OUTSIDE_HEARTBEAT|^(BACKUPS_UNSAFE|PUBLIC_URL_UNUSABLE|SETTINGS_DIFFER)$/,
  fixedInKeys = /^(CA_NOT_SHARED|CA_ROTATION_UNFINISHED|NO_CA_HOLDER|CERTIFICATE_EXPIRING)$/;

const paths: Record<string, string> = {
  provider: 'providers',
  service: 'services',
  silence: 'silences',
  route: 'routes',
  policy: 'policies',
  schedule: 'oncall',
};

export function remedy(group: DoctorGroup): [label: string, href: string] | undefined {
  const { check, code, subject, user } = group.finding!,
    [kind, name] = subject.split(' ');
  if (!me.responds || (check === DoctorCheck.PROVIDERS && !me.admin)) return;
  if (needsSetup(group))
    return check === DoctorCheck.PROVIDERS
      ? ['Add provider', '/providers']
      : ['Create service', '/services/new?next=/'];
  if (me.admin && fixedInSettings.test(code)) return ['Change settings', '/cluster/settings'];
  if (me.admin && fixedInKeys.test(code)) return ['Manage the CA', '/cluster/keys'];
  if (user === me.name) return ['Add contact method', '/me?add=1'];
  if (user && me.admin) return ['Add contact method', `/people/${user}`];
  if (kind === 'schedule') return [user ? 'Create override' : 'Fill gap', `/oncall/${name}`];
  if (paths[kind]) return [`Edit ${kind}`, `/${paths[kind]}/${name}`];
}
