// SPDX-License-Identifier: Apache-2.0
// Holiday calendars, and the days that are holidays for a team. A calendar stores plain dates: an
// iCalendar file is expanded before its holidays are proposed (src/documents/holidays).
#ifndef WF_STATE_HOLIDAYS_H
#define WF_STATE_HOLIDAYS_H

#include "domain/pager/time/hours.h"
#include "state/core/machine.h"

// A set of days, long enough for any report.
enum { WF_DAY_SET_DAYS = 448 };
struct wf_day_set {
    int64_t first;
    uint64_t bits[WF_DAY_SET_DAYS / 64];
};

bool wf_day_set_has(const struct wf_day_set *set, int64_t day);

// Returns the team's holidays from first to last, which are less than WF_DAY_SET_DAYS apart.
struct wf_day_set wf_team_holidays(struct wf_db *db, const char *team, int64_t first, int64_t last);

// Adds the team's holidays for wf_hours_within_except() at that time.
void wf_team_holidays_add(struct wf_db *db, const char *team, wf_unix_ms at,
                          struct wf_holidays *to);

// Lists the holidays of the teams by date, in the arena. Without teams, lists those of all teams.
size_t wf_holidays_list(struct wf_db *db, struct wf_arena *a, const char *const *teams,
                        size_t n_teams, int64_t first, int64_t last, Wf__HolidayDay ***out);

// Parses the field of a read request that has a date. Leaves *day as it is if the field is empty.
int wf_read_date(const char *field, const char *text, int64_t *day, struct wf_err *err);

int wf_query_holidays(struct wf_state_reader *r, const Wf__ListHolidaysRequest *q,
                      ProtobufCMessage **out, struct wf_err *err);

#endif
