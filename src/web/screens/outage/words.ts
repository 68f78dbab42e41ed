// SPDX-License-Identifier: Apache-2.0
// Phrases about the alerts of several services.
import { duration, wallClock } from '../../api/time';
import { count, isolate } from '../../api/words';
import { resourceName } from '../../shell/names.svelte';

const SERVICES_SHOWN = 3;

export const serviceName = (id: string): string => isolate(resourceName('service', id));

// "14 alerts in 8 services"
export const alertsIn = (alerts: number, services: number): string =>
  `${count(alerts, 'alert')} in ${count(services, 'service')}`;

// "Checkout and Catalog", or "Checkout, Catalog and 6 more services".
export function serviceList(ids: string[]): string {
  const names = ids.slice(0, ids.length > SERVICES_SHOWN ? SERVICES_SHOWN - 1 : undefined).map(serviceName);
  if (names.length < ids.length) names.push(`${ids.length - names.length} more services`);
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names.join();
}

// " of 3 teams", or nothing if the services have no team.
export const ofTeams = (teams: number): string => (teams ? ` of ${count(teams, 'team')}` : '');

// "at 04:12 (in 38 min)"
export const timeAhead = (at: number, now: number): string =>
  at > now ? `at ${wallClock(at)} (in ${duration(at - now)})` : 'now';
