// SPDX-License-Identifier: Apache-2.0
// A table of incidents, for the incident list and for reports.
import { IncidentState, type Incident } from '$proto/incident_pb';
import { endOf, isOpen, roomOf, startOf, stateOf, visibilityOf } from '../../api/incident';
import { clock, duration, local, moment, wallClock } from '../../api/time';
import type { Cell, Column } from '../../forms/resource';
import { nameOf } from '../../shell/who.svelte';

function status(incident: Incident): Cell {
  if (incident.duplicateOf) return { text: 'Merged', tone: 'dim' };
  const tone = incident.state === IncidentState.INVESTIGATING ? 'warn' : isOpen(incident) ? 'fire' : 'ok';
  return { text: stateOf(incident), tone: incident.drill ? 'dim' : tone };
}

function severity(incident: Incident): Cell {
  const calm = incident.drill || !isOpen(incident) || incident.severity > 3;
  return { text: `SEV${incident.severity}`, tone: calm ? 'dim' : incident.severity < 3 ? 'fire' : 'warn' };
}

export const nextSitrepColumn: Column<Incident> = {
  label: 'Next sitrep',
  cell({ nextSitrepDueAt, drill }) {
    const due = moment(nextSitrepDueAt);
    if (!due || due >= clock()) return due ? wallClock(due) : '';
    return { text: `Sitrep ${duration(clock() - due)} overdue`, tone: drill ? 'dim' : 'fire' };
  },
};

export const incidentColumns: Column<Incident>[] = [
  {
    label: 'Incident',
    cell: (incident) => ({
      text: incident.title,
      note: [incident.id, visibilityOf(incident)].filter(Boolean).join(' · '),
      href: roomOf(incident.id),
    }),
  },
  { label: 'Severity', cell: severity },
  { label: 'State', cell: status },
  { label: 'Incident commander', cell: ({ commander }) => nameOf(commander) },
  { label: 'Began', cell: (incident) => local(startOf(incident)) },
  { label: 'Duration', cell: (incident) => duration((endOf(incident) || clock()) - startOf(incident)) },
];
