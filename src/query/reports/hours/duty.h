// SPDX-License-Identifier: Apache-2.0
// Who was on call in a period, and for how long by day, at night, on weekends and on holidays. For the
// report of on-call hours. All texts are in the reader's arena.
#ifndef WF_STATE_DUTY_H
#define WF_STATE_DUTY_H

#include <glib.h>

#include "state/core/queries/team_filter.h"
#include "state/oncall/holidays.h"
#include "query/reports/report.h"

// Where shifts overlap, the later kind counts.
enum wf_duty_kind {
    WF_DUTY_WEEKDAY,
    WF_DUTY_NIGHT,
    WF_DUTY_WEEKEND,
    WF_DUTY_HOLIDAY,
    WF_DUTY_KINDS
};

struct wf_duty_zone {
    const char *name;
    struct wf_zone clock;
};

struct wf_duty_person {
    Wf__PersonHours m; // user and time_zones; the caller fills the rest
    int64_t ms[WF_DUTY_KINDS];
    wf_unix_ms paged_at; // for the caller
    GArray *shifts, *zones;
};

struct wf_duty {
    struct wf_state_reader *r;
    const struct wf_report_ask *ask;
    // The caller sets these after wf_duty_init().
    wf_unix_ms now;
    int64_t first_day, last_day;
    int64_t night_starts, night_ends; // milliseconds since midnight
    unsigned weekend;                 // bit 1 is Monday
    const char *time_zone, *user;     // "": each person's own; everybody
    const char *const *only;          // schedules; none: all
    size_t n_only;
    struct wf_team_filter teams;
    // Results, by name: struct wf_duty_person, Wf__HoursSchedule, and the struct wf_day_set of each
    // team that has a counted shift.
    GHashTable *people, *schedules, *holidays;
    // Internal.
    GHashTable *zones, *histories;
    size_t n_shifts;
};

void wf_duty_init(struct wf_duty *d, struct wf_state_reader *r, const struct wf_report_ask *ask);
void wf_duty_clear(struct wf_duty *d);

// Reads the shifts and counts everybody's hours. NOT_FOUND: `only` has a schedule that never existed.
// RESOURCE_EXHAUSTED or DEADLINE_EXCEEDED: there are too many shifts.
int wf_duty_count(struct wf_duty *d, struct wf_err *err);

// The times between which it is one of the period's days somewhere, up to now.
wf_unix_ms wf_duty_from(const struct wf_duty *d);
wf_unix_ms wf_duty_until(const struct wf_duty *d);

// Finds or adds a person. NULL if the report is about somebody else.
struct wf_duty_person *wf_duty_person(struct wf_duty *d, const char *user);

// These need wf_duty_count() first. The second returns the person's zone at that time.
bool wf_duty_is_on_call(const struct wf_duty_person *p, wf_unix_ms at);
const struct wf_duty_zone *wf_duty_zone_at(struct wf_duty *d, struct wf_duty_person *p,
                                           wf_unix_ms at);

// Adds the zone to those that the person's figures name.
void wf_duty_note_zone(struct wf_duty *d, struct wf_duty_person *p, const struct wf_duty_zone *z);
bool wf_duty_is_night(const struct wf_duty *d, wf_local_ms local);
// True if the period's last day has ended in every zone that was needed.
bool wf_duty_is_over(struct wf_duty *d);

#endif
