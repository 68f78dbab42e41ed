// SPDX-License-Identifier: Apache-2.0
// The dialogs that set an incident's start and end.
import type { Incident } from '$proto/incident_pb';
import { incidents } from '../../api/cluster';
import { endOf, isOpen, roomOf, severities, startOf } from '../../api/incident';
import { fromField, toField, wire, zoneName } from '../../api/time';
import { lines } from '../../api/words';
import { versions } from '../../parts/questionEdit';
import type { Field, Questionnaire } from '../../parts/Questions.svelte';
import { go } from '../../shell/router.svelte';
import { asCommander } from './command';

const timeField = (label: string, path: string): Field => ({
  label: `${label} (${zoneName()})`,
  type: 'datetime-local',
  path,
});
const timeOf = (answer: string): ReturnType<typeof wire> | undefined => (answer ? wire(fromField(answer)) : undefined);

export const correctTimes = (incident: Incident): Questionnaire => ({
  title: `Times of ${incident.id}`,
  text: 'Reports and the post-mortem use these times. So does the status page, unless a post has given the outage times of its own. To undo a correction, empty its field.',
  verb: 'Save',
  fields: [
    { ...timeField('Began', 'started_at'), optional: true },
    { ...timeField('Ended', 'ended_at'), optional: true, ...(isOpen(incident) && { type: 'hidden' }) },
  ],
  edits: {
    ...versions(
      incident,
      async () => (await incidents.getIncident({ incidentId: incident.id })).incident,
      (one) => [toField(startOf(one)), isOpen(one) ? '' : toField(endOf(one))],
    ),
    save: (change, start, end) =>
      incidents.updateIncident({
        ...change,
        commandEpoch: asCommander(incident).commandEpoch,
        incident: { id: incident.id, startedAt: timeOf(start), endedAt: timeOf(end) },
      }),
  },
});

export const recording = (): Questionnaire => ({
  title: 'Record a past incident',
  text: 'Nobody is paged or notified. It counts in reports, and you own its post-mortem.',
  verb: 'Record',
  fields: [
    { label: 'What was wrong, in one line' },
    { label: 'Severity', choices: severities, value: '3' },
    timeField('Began', 'started_at'),
    timeField('Ended', 'ended_at'),
    { label: 'Services', type: 'services' },
    { label: 'Affected components', type: 'groups' },
  ],
  async submit(title, severity, start, end, services, groups) {
    const { incident } = await incidents.recordIncident({
      title,
      severity: +severity,
      startedAt: timeOf(start),
      endedAt: timeOf(end),
      services: lines(services),
      componentGroups: lines(groups),
    });
    go(roomOf(incident!.id));
  },
});
