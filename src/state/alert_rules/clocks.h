// SPDX-License-Identifier: Apache-2.0
// The clocks of the time zones that silences and services name. A front reads one from its database
// and sends it with the request, so all nodes count by the same offsets (decision 0063). A clock is
// never replaced by one of an older database.
#ifndef WF_STATE_CLOCKS_H
#define WF_STATE_CLOCKS_H

#include "domain/pager/time/zone.h"
#include "state/core/machine.h"

// Checks a thing's hours in that field, and its time_zone.
void wf_need_hours(struct wf_op *op, const char *field, Wf__Hours *const *hours, size_t n,
                   const char *time_zone);

// Checks the field "holidays" of a resource with n_hours hours.
void wf_need_holidays(struct wf_op *op, const char *const *dates, size_t n, size_t n_hours);

// Checks the field "team_holidays", which is set, of a resource with n_hours hours and that team.
void wf_need_team_holidays(struct wf_op *op, size_t n_hours, const char *team);

// Checks the field "monthly", which is set, and what it requires of the hours and the time zone.
void wf_need_monthly(struct wf_op *op, const char *monthly, Wf__Hours *const *hours, size_t n,
                     const char *time_zone);

// Keeps the clock that came with the command, if it is this zone's.
void wf_clock_keep(struct wf_op *op, const char *time_zone);
void wf_clock_renew(struct wf_op *op, const Wf__ZoneClock *c);

// False if the state has no such clock.
bool wf_clock_find(struct wf_db *db, struct wf_arena *a, const char *time_zone,
                   struct wf_zone *out);

#endif
