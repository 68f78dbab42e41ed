// SPDX-License-Identifier: Apache-2.0
// Phrases about the alerts of several services.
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
