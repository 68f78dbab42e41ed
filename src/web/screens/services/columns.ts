// SPDX-License-Identifier: Apache-2.0
import type { Route } from '$proto/route_pb';
import type { Column } from '../../forms/resource';
import { resourceName } from '../../shell/names.svelte';

function conditions({ matchers, detailMatchers, hours, outsideHours }: Route) {
  return {
    text: [...matchers, ...detailMatchers].join(', ') || 'All alerts',
    note: hours.length ? `${outsideHours ? 'Outside' : 'During'} its hours` : '',
  };
}

const destination = ({ toService, toLabel, policy }: Route) =>
  [
    resourceName('service', toService),
    toLabel && `the service in label ${toLabel}`,
    policy && `policy ${resourceName('policy', policy)}`,
  ]
    .filter(Boolean)
    .join(', ');

export const routeColumns: Column<Route>[] = [
  { label: 'Matches', cell: conditions },
  { label: 'Sends to', cell: destination },
  { label: 'Position', wide: true, cell: (route) => String(route.position) },
];
