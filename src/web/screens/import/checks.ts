// SPDX-License-Identifier: Apache-2.0
// The checks of one service before it goes live. What has not been checked never counts as passed.
import type { ImportedName, ScheduleComparison } from '$proto/config_pb';
import { ReplayOutcome, type GoLiveCheck } from '$proto/migration_pb';
import type { RoutingKey } from '$proto/service_pb';
import { local, moment } from '../../api/time';
import { count } from '../../api/words';
import { resourceName } from '../../shell/names.svelte';
import { nameOf } from '../../shell/who.svelte';
import { countOf, type Replayed } from './history';
import type { Preview } from './importer';

export interface Check {
  label: string;
  tone: 'ok' | 'warn' | '';
  text: string;
  href?: string;
  advice?: string;
}
type Result = Omit<Check, 'label'>;

const NOT_CHECKED: Result = { tone: '', text: 'Not checked' };
const EVIDENCE_ALERTS = 10,
  EVIDENCE_PERCENT = 75; // base/limits/replay.h
const MORE_EVIDENCE =
  'For more evidence, run the service in shadow mode with real traffic, and check its alerts against your old pager.';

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

// own: the past alerts that pass through the service.
function checkReplay(own?: Replayed[]): Result {
  if (!own) return NOT_CHECKED;
  if (!own.length) return { tone: '', text: 'No past alerts', advice: MORE_EVIDENCE };
  const compared = own.length - countOf(own, ReplayOutcome.UNKNOWN),
    differing = compared - countOf(own, ReplayOutcome.SAME);
  const evidence = `${compared} of ${count(own.length, 'alert')} compared`;
  const rules = [...new Set(own.map(({ unimportedRule }) => unimportedRule))].filter(Boolean);
  if (differing) return { tone: 'warn', text: `${count(differing, 'alert differs', 'alerts differ')}; ${evidence}` };
  if (rules.length) return { tone: 'warn', text: `${evidence}. Not imported: ${some(rules)}`, advice: MORE_EVIDENCE };
  return compared >= EVIDENCE_ALERTS && 100 * compared >= EVIDENCE_PERCENT * own.length
    ? { tone: 'ok', text: `${evidence}, and they agree` }
    : { tone: '', text: `${evidence}, which is too few`, advice: MORE_EVIDENCE };
}

function checkPeople({ policies, notWoken, people: total }: GoLiveCheck): Result {
  if (!policies.length) return { tone: 'ok', text: 'None needed: it only routes' };
  if (notWoken.length) return { tone: 'warn', text: `${people(notWoken)} cannot be woken`, href: '/people' };
  return total
    ? { tone: 'ok', text: `${count(total, 'person', 'people')} can be woken` }
    : { tone: 'warn', text: 'Nobody to page' };
}

// The key of a service that routes to this one counts only if its past alerts have come here.
function checkKeys(
  { service, routedFrom }: GoLiveCheck,
  keys: RoutingKey[],
  names: ImportedName[],
  own?: Replayed[],
): Result {
  const sent = new Set(own?.map(({ integration }) => integration));
  const senders = names.filter(({ oldId, oldName, name }) => oldName && (own ? sent.has(oldId) : name === service));
  const missing = senders.filter(({ keyId }) => !keyId).map(({ oldName }) => oldName);
  const reaching = keys.filter((key) => key.service === service || senders.some(({ keyId }) => keyId === key.id));
  const unused = reaching.filter(({ lastUsedAt }) => !lastUsedAt).map(({ name }) => name);
  const href = '/integrations';
  if (missing.length)
    return {
      tone: 'warn',
      text: `No key for ${some(missing)}`,
      href,
      advice:
        'Alerts without a key are refused. Import again with the key, or create an integration with the same name.',
    };
  if (unused.length) return { tone: 'warn', text: `Never used: ${some(unused)}`, href };
  if (reaching.length)
    return { tone: 'ok', text: `${count(reaching.length, 'key')} in use: ${some(reaching.map(({ name }) => name))}` };
  return keys.some((key) => routedFrom.includes(key.service))
    ? {
        tone: '',
        text: `No key of its own. Alerts may come from ${some(routedFrom.map((name) => resourceName('service', name)))}`,
      }
    : { tone: 'warn', text: 'No key', href };
}

export function checksOf(service: GoLiveCheck, keys: RoutingKey[], compared?: Preview, replayed?: Replayed[]): Check[] {
  const own = replayed?.filter(({ services }) => services.includes(service.service));
  return [
    { label: 'Schedules', ...checkSchedules(service, compared?.schedules) },
    { label: 'Replay', ...checkReplay(own) },
    { label: 'People', ...checkPeople(service) },
    { label: 'Integration keys', ...checkKeys(service, keys, compared?.names ?? [], own) },
  ];
}
