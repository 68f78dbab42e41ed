// SPDX-License-Identifier: Apache-2.0
import { HolidayCalendarSchema, HolidayCalendarService, type HolidayCalendar } from '$proto/holiday_pb';
import { clock, DAY, isoDate } from '../api/time';
import { changes, count } from '../api/words';
import { nameFields } from '../forms/common';
import { teamOwnerField } from '../forms/owner';
import { crud, type Cell } from '../forms/resource';
import { screen } from '../forms/screen';
import { teams } from '../forms/sources';
import HolidayList from '../screens/holidays/HolidayList.svelte';
import { defaultTeam, ownerColumn, teamTitle } from '../shell/teams.svelte';

const WARNING_DAYS = 60; // as in the doctor
const [name, id] = nameFields('Germany');
const yearAt = (ms: number) => +isoDate(ms).slice(0, 4);

function reach({ condition, holidays }: HolidayCalendar): Cell {
  const last = condition?.lastYear;
  if (!last) return { text: holidays.length ? 'Every year' : '' };
  if (last >= yearAt(clock() + WARNING_DAYS * DAY)) return { text: `Through ${last}` };
  return { text: `${last < yearAt(clock()) ? 'Ended' : 'Ends'} with ${last}`, tone: 'warn' };
}

export default screen<HolidayCalendar>({
  schema: HolidayCalendarSchema,
  title: 'Holidays',
  about: 'A team’s holidays count separately in on-call hours. Support hours and routes can follow them.',
  deleting: 'Its holidays then count as ordinary days, also in reports of the past.',
  api: {
    ...crud<HolidayCalendar, typeof HolidayCalendarService>(
      HolidayCalendarService,
      'createHolidayCalendar',
      'updateHolidayCalendar',
      'deleteHolidayCalendar',
      'getHolidayCalendar',
      'listHolidayCalendars',
    ),
    kind: 'holiday_calendar',
  },
  refresh: { on: changes('holidayCalendar') },
  initial: () => ({ teams: [defaultTeam()].filter(Boolean) }),
  columns: [
    { label: 'Teams', cell: (calendar) => calendar.teams.map(teamTitle).join(', ') || 'No team' },
    { label: 'Holidays', cell: ({ holidays }) => count(holidays.length, 'holiday') },
    { label: 'Covers', cell: reach },
    ownerColumn,
  ],
  fields: [
    name,
    { ...id, kinds: ['holiday_calendar' as const] },
    {
      kind: 'reference',
      key: 'teams',
      param: 'team',
      label: 'Teams',
      to: teams,
      many: true,
      hint: 'The teams that observe these holidays. To save, you must belong to each of them, or be an admin.',
    },
    { kind: 'custom', key: 'holidays', label: 'Holidays', component: HolidayList },
    teamOwnerField,
  ],
});
