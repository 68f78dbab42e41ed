// SPDX-License-Identifier: Apache-2.0
// A table of incidents, for the incident list and for reports.
import type { Incident } from '$proto/incident_pb';
import { isOpen, roomOf, stateOf } from '../../api/incident';
import { clock, duration, local, moment } from '../../api/time';
import type { Cell, Column } from '../../forms/resource';
import { nameOf } from '../../shell/who.svelte';

function status(incident: Incident): Cell {
  if (incident.duplicateOf) return { text: 'Merged', tone: 'dim' };
  return { text: stateOf(incident), tone: incident.drill ? 'dim' : isOpen(incident) ? 'fire' : 'ok' };
}

export const incidentColumns: Column<Incident>[] = [
  {
    label: 'Incident',
    cell: ({ id, title, severity }) => ({ text: title, note: `${id} · SEV${severity}`, href: roomOf(id) }),
  },
  { label: 'Status', cell: status },
  { label: 'Commander', cell: ({ commander }) => nameOf(commander), wide: true },
  { label: 'Declared', cell: ({ declaredAt }) => local(moment(declaredAt)) },
  {
    label: 'Duration',
    cell: (incident) =>
      duration((isOpen(incident) ? clock() : moment(incident.resolvedAt)) - moment(incident.declaredAt)),
  },
];
