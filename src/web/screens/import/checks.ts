// SPDX-License-Identifier: Apache-2.0
// The checks of one service before it goes live. What has not been checked never counts as passed.
import type { ScheduleComparison } from '$proto/config_pb';
import { ReplayOutcome, type ReplayedAlert, type GoLiveCheck } from '$proto/migration_pb';
import type { RoutingKey } from '$proto/service_pb';
import { local, moment } from '../../api/time';
import { count } from '../../api/words';
import { resourceName } from '../../shell/names.svelte';
import { nameOf } from '../../shell/who.svelte';
import { countOf } from './history';

export interface Check {
  label: string;
  tone: 'ok' | 'warn' | '';
  text: string;
  href?: string;
}
type Result = Omit<Check, 'label'>;

const NOT_CHECKED: Result = { tone: '', text: 'Not checked' };

export const some = (names: string[], shown = 3): string =>
  names.slice(0, shown).join(', ') + (names.length > shown ? ` and ${names.length - shown} more` : '');

const people = (users: string[]): string => some(users.map((user) => nameOf(user))) || 'nobody';

export const differenceOf = ({ schedule, differsAt, users, oldUsers }: ScheduleComparison): string =>
  `${resourceName('schedule', schedule)} differs from ${local(moment(differsAt))}: ` +
  `${people(users)} here, ${people(oldUsers)} in your old pager`;

function checkSchedules({ schedules }: GoLiveCheck, compared?: ScheduleComparison[]): Result {
  if (!schedules.length) return { tone: 'ok', text: 'None needed' };
  if (!compared) return NOT_CHECKED;
  const own = compared.filter(({ schedule }) => schedules.includes(schedule));
  const differing = own.find(({ differsAt }) => differsAt);
  const unknown = schedules.length - own.filter(({ agrees }) => agrees).length;
  if (differing) return { tone: 'warn', text: differenceOf(differing), href: `/schedules/${differing.schedule}` };
  if (unknown) return { tone: '', text: `${unknown} of ${schedules.length} cannot be compared` };
  return { tone: 'ok', text: count(own.length, 'schedule agrees', 'schedules agree') };
}

function checkReplay({ service }: GoLiveCheck, replayed?: ReplayedAlert[]): Result {
  if (!replayed) return NOT_CHECKED;
  const own = replayed.filter(({ services }) => services.includes(service));
  const same = countOf(own, ReplayOutcome.SAME),
    unknown = countOf(own, ReplayOutcome.UNKNOWN);
  const differing = own.length - same - unknown;
  if (differing)
    return { tone: 'warn', text: `${count(differing, 'alert differs', 'alerts differ')}, of ${own.length}` };
  if (unknown) return { tone: '', text: `${same} agree, ${unknown} cannot be compared` };
  return same
    ? { tone: 'ok', text: count(same, 'alert agrees', 'alerts agree') }
    : { tone: '', text: 'No past alerts' };
}

function checkPeople({ policies, notWoken, people: total }: GoLiveCheck): Result {
  if (!policies.length) return { tone: 'ok', text: 'None needed: it only routes' };
  if (notWoken.length) return { tone: 'warn', text: `${people(notWoken)} cannot be woken`, href: '/people' };
  return total
    ? { tone: 'ok', text: `${count(total, 'person', 'people')} can be woken` }
    : { tone: 'warn', text: 'Nobody to page' };
}

function checkKeys({ service, routedFrom }: GoLiveCheck, keys: RoutingKey[]): Result {
  const own = keys.filter((key) => key.service === service || routedFrom.includes(key.service));
  const unused = own.filter(({ lastUsedAt }) => !lastUsedAt).map(({ name }) => name);
  if (own.length && !unused.length) return { tone: 'ok', text: `${count(own.length, 'key')} in use` };
  return { tone: 'warn', text: own.length ? `Never used: ${some(unused)}` : 'No key', href: '/integrations' };
}

export const checksOf = (
  service: GoLiveCheck,
  keys: RoutingKey[],
  compared?: ScheduleComparison[],
  replayed?: ReplayedAlert[],
): Check[] => [
  { label: 'Schedules', ...checkSchedules(service, compared) },
  { label: 'Replay', ...checkReplay(service, replayed) },
  { label: 'People', ...checkPeople(service) },
  { label: 'Integration keys', ...checkKeys(service, keys) },
];
