// SPDX-License-Identifier: Apache-2.0
// The findings of `watchfire doctor`, and the screen on which each is fixed.
import { DoctorCheck, DoctorService, type DoctorFinding } from '$proto/doctor_pb';
import { all, client, editedSince } from '../../api/client';
import { query } from '../../api/live';
import { MINUTE } from '../../api/time';
import { me } from '../../shell/who.svelte';

// These concern the configuration. The other checks need the server's operator.
const isConfiguration = ({ check }: DoctorFinding) =>
  [DoctorCheck.PROVIDERS, DoctorCheck.PEOPLE, DoctorCheck.SCHEDULES, DoctorCheck.SERVICES].includes(check);

// There is no provider, or no service.
export const needsSetup = ({ code }: DoctorFinding) => code === 'NO_PROVIDER' || code === 'NO_SERVICE';

// The first page checks the cluster and the providers, and all of a small configuration. A large configuration
// is checked again after a few minutes, or after the viewer has changed it.
const RECHECK_MS = 5 * MINUTE,
  FEW_PAGES = 2,
  PAGE_ROWS = 250;
let later: { at: number; token: string; pages: DoctorFinding[][] } | undefined;

async function diagnose() {
  const doctor = client(DoctorService),
    at = performance.now();
  const { findings: first, nextPageToken: token } = await doctor.diagnose({});
  if (!token) return first;
  if (later?.token !== token || later.pages.length <= FEW_PAGES || at - later.at > RECHECK_MS || editedSince(later.at))
    later = {
      at,
      token,
      pages: await all(
        (next) => doctor.diagnose({ pageToken: next || token }),
        (page) => [page.findings],
      ),
    };
  return [first, ...later.pages].flat();
}

// Critical findings come first. A person who is in several schedules and policies is listed once.
export const findings = query(
  async () => {
    const found = await diagnose();
    const seen = new Set<string>();
    return found
      .sort((a, b) => b.severity - a.severity || +isConfiguration(b) - +isConfiguration(a) || a.check - b.check)
      .filter(({ user, code }) => !user || (!seen.has(`${code} ${user}`) && seen.add(`${code} ${user}`)));
  },
  ({ what }) => ['config', 'access', 'cluster'].includes(what.case!),
  MINUTE,
  () => PAGE_ROWS * (later?.pages.length ?? 0),
);

const paths: Record<string, string> = {
  provider: 'providers',
  service: 'services',
  silence: 'silences',
  route: 'routes',
  policy: 'policies',
  schedule: 'oncall',
};

export function remedy(finding: DoctorFinding): [label: string, href: string] | undefined {
  const { check, subject, user } = finding,
    [kind, name] = subject.split(' ');
  if (!me.responds || (check === DoctorCheck.PROVIDERS && !me.admin)) return;
  if (needsSetup(finding))
    return check === DoctorCheck.PROVIDERS
      ? ['Add provider', '/providers']
      : ['Create service', '/services/new?next=/'];
  if (user === me.name) return ['Add contact method', '/me?add=1'];
  if (user && me.admin) return ['Add contact method', `/people/${user}`];
  if (kind === 'schedule') return [user ? 'Create override' : 'Fill gap', `/oncall/${name}`];
  if (paths[kind]) return [`Edit ${kind}`, `/${paths[kind]}/${name}`];
}
