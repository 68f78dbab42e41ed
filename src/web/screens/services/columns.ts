// SPDX-License-Identifier: Apache-2.0
import type { Route } from '$proto/route_pb';
import { duration, span } from '../../api/time';
import type { Column } from '../../forms/resource';
import { resourceName } from '../../shell/names.svelte';

function conditions({ matchers, detailMatchers, hours, outsideHours }: Route) {
  return {
    text: [...matchers, ...detailMatchers].join(', ') || 'All alerts',
    note: hours.length ? `${outsideHours ? 'Outside' : 'During'} its hours` : '',
  };
}

const destination = ({ toService, toLabel, policy, useTargetRoutes, waitBeforePaging }: Route) =>
  [
    resourceName('service', toService),
    toLabel && `the service in label ${toLabel}`,
    policy && `policy ${resourceName('policy', policy)}`,
    useTargetRoutes && 'then its routes',
    waitBeforePaging && `after ${duration(span(waitBeforePaging))}`,
  ]
    .filter(Boolean)
    .join(', ');

export const routeColumns: Column<Route>[] = [
  { label: 'Matches', cell: conditions },
  { label: 'Sends to', cell: destination },
  { label: 'Position', wide: true, cell: (route) => String(route.position) },
];
