// SPDX-License-Identifier: Apache-2.0
import { ProbeAction, ProbeService } from '$proto/probe_pb';
import { VitalLevel, VitalSchema, VitalSource, type Vital, type VitalReading } from '$proto/vital_pb';
import { VitalService } from '$proto/vital_service_pb';
import { client } from '../api/client';
import { labelsField, nameFields, ownerField } from '../forms/common';
import type { Field } from '../forms/fields';
import { crud, linkTo, type Api, type Cell } from '../forms/resource';
import { screen } from '../forms/screen';
import { named, searchedSource, services, users } from '../forms/sources';
import PushSetup from '../screens/monitoring/PushSetup.svelte';
import { actionChoices, badge, problemsFirst } from '../screens/monitoring/status';
import { resourceName } from '../shell/names.svelte';
import { monitors } from './families';

type Listed = Vital & { reading?: VitalReading };

const api: Api<Vital> = crud(VitalService, 'createVital', 'updateVital', 'deleteVital', 'getVital', 'listVitals');
const probes = named(
  'probe',
  searchedSource('probes', client(ProbeService).listProbes, (page) => page.probes),
);

async function list(pageToken: string) {
  const { vitals, health, nextPageToken } = await client(VitalService).listVitals({ pageToken });
  return {
    items: vitals.map((vital): Listed => ({ ...vital, reading: health.find(({ name }) => name === vital.name) })),
    next: nextPageToken,
  };
}

const levels: Partial<Record<VitalLevel, Cell>> = {
  [VitalLevel.GOOD]: badge('Good', 'ok'),
  [VitalLevel.WARNING]: badge('Warning', 'warn'),
  [VitalLevel.BAD]: badge('Bad', 'fire'),
};
const status = ({ reading }: Listed) => levels[reading?.level ?? VitalLevel.UNKNOWN] ?? badge('Unknown', 'dim');
const valueOf = ({ reading }: Listed): Cell => ({
  text: reading?.value ? `${reading.value} ${reading.unit}` : 'No value',
  note: reading?.why,
});

const sources = [
  {
    value: VitalSource.AVAILABILITY,
    label: 'Availability',
    hint: 'The percentage of regions in which the chosen probes pass.',
  },
  { value: VitalSource.LATENCY, label: 'Latency', hint: 'The slowest of the chosen probes, in milliseconds.' },
  { value: VitalSource.PUSHED, label: 'Pushed', hint: 'Any number that your own script sends.' },
];
const isPushed = (vital: Vital) => vital.source === VitalSource.PUSHED;
const alerts = (vital: Vital) => !!vital.service;
const threshold = (key: keyof Vital, label: string): Field<Vital> => ({ kind: 'text', key, label, half: true });

export default screen<Vital>({
  schema: VitalSchema,
  title: 'Health metrics',
  about:
    'Up to three numbers show responders whether the product is healthy. Each can page when it crosses a threshold.',
  api: { ...api, list },
  family: monitors,
  summary: (vital) => ({ status: status(vital), service: vital.service, details: valueOf(vital) }),
  columns: [
    { label: 'Status', cell: status },
    { label: 'Value', cell: valueOf },
    {
      label: 'Source',
      cell: (vital) => ({
        text: sources.find(({ value }) => value === vital.source)?.label ?? '',
        note: vital.probes.map((probe) => resourceName('probe', probe)).join(', '),
      }),
    },
    { label: 'Service', cell: (vital) => (vital.service ? linkTo('/services', vital.service) : 'None') },
  ],
  initial: () => ({ source: VitalSource.AVAILABILITY }),
  fields: [
    ...nameFields('Checkout availability'),
    { kind: 'choice', key: 'source', label: 'Source', choices: sources },
    {
      kind: 'reference',
      key: 'probes',
      label: 'Probes',
      to: probes,
      many: true,
      required: true,
      when: (vital) => !isPushed(vital),
    },
    { kind: 'text', key: 'unit', label: 'Unit', placeholder: 'orders', half: true, when: isPushed },
    { kind: 'duration', key: 'freshFor', label: 'Stale after', placeholder: '5 minutes', half: true, when: isPushed },
    {
      kind: 'list',
      key: 'pushers',
      label: 'Accounts that may push',
      suggest: users,
      hint: 'Besides the owner and admins.',
      when: isPushed,
    },
    {
      kind: 'section',
      label: 'Thresholds',
      hint: 'Set at least one.',
      fields: [
        threshold('warnBelow', 'Warning below'),
        threshold('badBelow', 'Bad below'),
        threshold('warnAbove', 'Warning above'),
        threshold('badAbove', 'Bad above'),
      ],
    },
    {
      kind: 'section',
      label: 'Alerting and owner',
      fields: [
        {
          kind: 'reference',
          key: 'service',
          label: 'Service',
          to: services,
          hint: 'Receives the alerts. Without a service, nobody is paged.',
        },
        {
          kind: 'choice',
          key: 'onWarning',
          label: 'On a warning',
          half: true,
          choices: actionChoices,
          when: alerts,
          get: ({ onWarning, onBad }) => onWarning || (onBad === ProbeAction.NOTE ? onBad : ProbeAction.TICKET),
        },
        {
          kind: 'choice',
          key: 'onBad',
          label: 'On a bad value',
          half: true,
          choices: actionChoices,
          when: alerts,
          get: ({ onBad }) => onBad || ProbeAction.PAGE,
        },
        {
          kind: 'duration',
          key: 'alertAfter',
          label: 'Alert after',
          placeholder: '30 seconds',
          when: (vital) => alerts(vital) && !isPushed(vital),
          hint: 'How long the value must stay across a threshold.',
        },
        { ...labelsField, when: alerts },
        ownerField,
      ],
    },
  ],
  order: problemsFirst(status),
  refresh: { everyMs: 5000 },
  aside: PushSetup,
});
