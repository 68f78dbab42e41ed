// SPDX-License-Identifier: Apache-2.0
// The schedule editor.
import { ScheduleSchema, ScheduleService, TurnUnit, Weekday, type Layer, type Schedule } from '$proto/schedule_pb';
import { clock, HOUR, isoDate, zone } from '../../api/time';
import { nameFields, timeZoneField } from '../../forms/common';
import type { Field } from '../../forms/fields';
import { teamOwnerField } from '../../forms/owner';
import { crud } from '../../forms/resource';
import { screen } from '../../forms/screen';
import { schedules as scheduleSource } from '../../forms/sources';
import { copy } from '../../forms/values';
import { go } from '../../shell/router.svelte';
import { me, nameOf } from '../../shell/who.svelte';
import Detail from '../Schedule.svelte';
import { followerRole } from './follow';
import LocalTime from './LocalTime.svelte';
import Rotation from './Rotation.svelte';
import SchedulePreview from './SchedulePreview.svelte';
import { lastMonday, schedules } from './shifts';
import { timing } from './timing.svelte';

// A weekly rotation that started last Monday, so that its first person is on call at once.
function newLayer(users: string[] = []) {
  return { users, unit: TurnUnit.WEEK, length: 1, firstHandover: `${isoDate(lastMonday(clock() - 9 * HOUR))}T09:00` };
}

const units = [
  { value: TurnUnit.HOUR, label: 'Hours' },
  { value: TurnUnit.DAY, label: 'Days' },
  { value: TurnUnit.WEEK, label: 'Weeks' },
  { value: TurnUnit.MONTH, label: 'Months' },
];

const weekdays = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'].map((label, i) => ({
  value: Weekday.MONDAY + i,
  label,
}));

const layerFields: Field<Layer>[] = [
  {
    kind: 'custom',
    key: 'users',
    label: 'People, in rotation order',
    component: Rotation,
    describe: (users: string[] = []) => users.map((user) => nameOf(user) || 'Nobody').join(', '),
  },
  { kind: 'number', key: 'length', label: 'Shift length', placeholder: '1', min: 1, max: 366, half: true },
  { kind: 'choice', key: 'unit', label: 'Unit', choices: units, half: true },
  {
    kind: 'choice',
    key: 'skipDays',
    label: 'Skip days',
    hint: 'Nobody from this layer is on call on these days, and they use up no turn.',
    many: true,
    choices: weekdays,
    when: ({ unit }) => unit === TurnUnit.DAY,
  },
  {
    kind: 'custom',
    key: 'firstHandover',
    label: 'First handoff',
    component: LocalTime,
    describe: (time: string = '') => time.replace('T', ' '),
    required: true,
    hint: "In the layer's time zone.",
  },
  {
    ...timeZoneField,
    label: 'Layer time zone',
    placeholder: "The schedule's",
    hint: 'Its handoffs and active hours follow this clock, also when it changes for summer time.',
  },
  { kind: 'hours', key: 'hours', label: 'Active hours', hint: 'Without hours, the layer is always active.' },
  {
    kind: 'section',
    label: 'Limit to a period',
    folded: true,
    fields: [
      { kind: 'time', key: 'startsAt', label: 'Active from', hint: 'Leave empty to begin at the first handoff.' },
      { kind: 'time', key: 'endsAt', label: 'Active until', hint: 'Leave empty to continue indefinitely.' },
    ],
  },
  {
    kind: 'section',
    label: 'Layer name and overlap',
    folded: true,
    fields: [
      { kind: 'text', key: 'name', label: 'Layer name', placeholder: 'Weekends' },
      {
        kind: 'toggle',
        key: 'joins',
        label: 'On call alongside earlier layers',
        hint: 'Otherwise this layer replaces them while it is active.',
      },
    ],
  },
];
const layers = {
  kind: 'repeat',
  key: 'layers',
  label: 'Layers',
  noun: 'layer',
  max: 32,
  blank: newLayer,
  fields: layerFields,
} as const;

// A schedule that stops following starts with the layers that it had as a follower.
function setFollows(schedule: Schedule, follows = '') {
  Object.assign(schedule, { follows });
  if (follows || schedule.layers.length || !schedule.followed) return;
  const { layers, temporary } = copy(schedule.followed);
  Object.assign(schedule, { layers, temporary });
}

const fields: Field<Schedule>[] = [
  ...nameFields('Platform primary'),
  { ...timeZoneField, required: true },
  {
    kind: 'reference',
    key: 'follows',
    label: 'Follows',
    placeholder: 'No other schedule',
    hint: 'A secondary takes its people and handoffs from the schedule that it follows.',
    to: scheduleSource,
    set: setFollows,
  },
  {
    kind: 'choice',
    key: 'turnsAhead',
    label: 'Who is on call here',
    choices: [1, -1, 2, -2, 3, -3].map((value) => ({ value, label: followerRole(value).replace('t', 'T') })),
    get: ({ turnsAhead }) => turnsAhead || 1,
    when: ({ follows }) => !!follows,
  },
  { ...layers, when: ({ follows }) => !follows },
  {
    kind: 'toggle',
    key: 'notices',
    label: 'Notify people at each handoff',
    hint: 'The message lists open and snoozed alerts, active silences and the handoff note.',
  },
  {
    kind: 'toggle',
    key: 'commanders',
    label: 'Part of the commander rotation',
    hint: 'When an incident needs a commander, Watchfire pages whoever is on call here.',
    when: () => me.admin,
  },
  {
    kind: 'section',
    label: 'Owner and chat',
    folded: true,
    fields: [
      teamOwnerField,
      {
        kind: 'text',
        key: 'chatChannel',
        label: 'Chat channel',
        placeholder: '#platform',
        hint: 'Gets handoffs and cover requests. In Microsoft Teams, write Team/Channel.',
      },
      {
        kind: 'text',
        key: 'chatGroup',
        label: 'Slack user group ID',
        hint: 'Its members are replaced by whoever is on call.',
        when: () => me.admin,
      },
    ],
  },
  {
    kind: 'section',
    label: 'Temporary layers',
    hint: 'For example, a rotation for the year-end holidays.',
    when: ({ follows }) => !follows,
    folded: true,
    fields: [
      {
        kind: 'toggle',
        key: 'temporary',
        label: 'Replace all layers for a period',
        set: (schedule, on: boolean) =>
          Object.assign(schedule, { temporary: on ? { layers: [newLayer()] } : undefined }),
      },
      {
        kind: 'group',
        key: 'temporary',
        label: 'Period',
        when: (schedule) => !!schedule.temporary,
        fields: [
          { kind: 'time', key: 'startsAt', label: 'Start', required: true },
          { kind: 'time', key: 'endsAt', label: 'End', required: true },
          { ...layers, noun: 'temporary layer' },
        ],
      },
    ],
  },
];

const api = crud<Schedule, typeof ScheduleService>(
  ScheduleService,
  'createSchedule',
  'updateSchedule',
  'deleteSchedule',
  'getSchedule',
  'listSchedules',
);

// A link may have a former name of the schedule.
async function get(linked: string): Promise<Schedule> {
  const path = location.pathname;
  const { onCall } = await schedules.getOnCall({ schedule: linked });
  if (onCall[0].schedule !== linked && location.pathname === path) go(`/oncall/${onCall[0].schedule}/edit`, true);
  return api.get(onCall[0].schedule);
}

export default screen<Schedule>({
  schema: ScheduleSchema,
  title: 'On-call',
  about: 'A schedule decides who is on call at any time.',
  api: {
    ...api,
    get,
    saveCall(schedule, change) {
      const [method, request] = api.saveCall(schedule, change);
      return [method, change.creating ? request : { ...request, ...timing }];
    },
    create: async (schedule) => (await schedules.createSchedule({ schedule, notify: true })).schedule!,
    update: async (schedule, { updateMask }) =>
      (await schedules.updateSchedule({ schedule, updateMask, ...timing, notify: true })).schedule!,
  },
  columns: [],
  fields,
  // A pattern leaves its answers in the history entry.
  initial: () => ({ timeZone: zone.value, layers: [newLayer([me.name])], ...history.state?.schedule }),
  deleting:
    'Its shifts, overrides, cover requests and calendar feeds are deleted too. Schedules that follow it keep their shifts.',
  aside: SchedulePreview,
  detail: Detail,
});
