// SPDX-License-Identifier: Apache-2.0
// Limits of on-call schedules. Include base/limits.h.
#ifndef WF_BASE_LIMITS_SCHEDULES_H
#define WF_BASE_LIMITS_SCHEDULES_H

// --- on-call schedules (pager/, state/) ---------------------------------------------------------
// Days ahead for which shifts are known: people look at Christmas, and at next year's holidays.
#define WF_SHIFTS_DAYS 400
// Less than this is an alarm: nobody has looked after the schedule for a year.
#define WF_SHIFTS_DAYS_LOW 30
// Layers of a schedule: four a day for each day of the week, and to spare. Hours of a layer.
#define WF_LAYERS_MAX    32
#define WF_LAYERS_V2_MAX 8
#define WF_HOURS_MAX     8
// Holidays of a service or route: more than twenty years of public holidays.
#define WF_HOLIDAYS_MAX 400
// Holidays of a calendar: forty years of public holidays. Their bytes fit in a command.
#define WF_CALENDAR_HOLIDAYS_MAX   600
#define WF_CALENDAR_HOLIDAYS_BYTES 40000
// Days of one holiday: a company may close for the summer.
#define WF_HOLIDAY_DAYS_MAX 92
// Teams of a holiday calendar, and calendars of a team. An alert may read all calendars of its team.
#define WF_CALENDAR_TEAMS_MAX 200
#define WF_TEAM_CALENDARS_MAX 8
// A file of holidays. Public calendars have up to 150 kB, and its base64 fits in a request.
#define WF_HOLIDAY_FILE_MAX (512 * 1024)
// Days before a calendar's last year ends from which `doctor` warns.
#define WF_HOLIDAYS_DAYS_LOW 60
// Schedules in which one time-off request asks for cover. Each notifies up to 65 people.
#define WF_TIME_OFF_SCHEDULES_MAX 64
// One user's upcoming periods of time off: every weekend for years. As many past periods are kept.
#define WF_TIME_OFF_MAX 200
// Conflicts in the response to a change, which is stored for retries.
#define WF_CONFLICTS_SHOWN 20
// Units of a turn: a year of days.
#define WF_TURN_MAX 366
// Hand-overs of all layers in that time: hours by turns have 9600. They fit in a command.
#define WF_HANDOVERS_MAX 10000
// The same for a schedule with more than WF_LAYERS_V2_MAX layers: 32 with weekday hours have 18,400.
#define WF_HANDOVERS_LAYERED_MAX 20000
// Upcoming overrides of one schedule: more than one for each planned day.
#define WF_OVERRIDES_MAX    500
#define WF_OVERRIDES_V2_MAX 64
// Different people whom they put on call. With those of the layers, they fit in a wf_people.
#define WF_OVERRIDE_PEOPLE_MAX 64
// Those that have ended and are kept: what was changed last month can be explained.
#define WF_OVERRIDES_KEPT 200
// Schedules from which a command takes who has lost access. Somebody who is in more leaves the others
// with the ticks that follow, since no entry may block the consensus thread for long.
#define WF_SHIFTS_STEP 20
// Shifts in one answer: three weeks of hours by turns, twenty years of weeks.
#define WF_SHIFTS_SHOWN_MAX 1000
// Changes of a place's clock in that time. Morocco has four a year.
#define WF_ZONE_PARTS_MAX 32

#endif
