// SPDX-License-Identifier: Apache-2.0
// Adds up the pager's events by week, team, service and person. For reports. Everything is in the
// reader's arena.
#ifndef WF_STATE_TALLY_H
#define WF_STATE_TALLY_H

#include "base/limits/state.h"
#include "domain/pager/time/dates.h"
#include "state/core/queries/reader.h"
#include "query/reports/data_points.h"
#include "query/reports/report.h"

enum { WF_SLEEP_FROM = 22, WF_SLEEP_UNTIL = 7 }; // hours of the day

// A time during which a service had the same teams. Either may be NULL.
struct wf_tally_term {
    wf_unix_ms until;
    struct wf_tally_row *team, *owner_team;
    bool chosen; // the service's events of this time count
};

struct wf_tally_row {
    Wf__PagerFigures m;
    int64_t acknowledge_s, resolve_s; // sums
    uint32_t unprompted;              // acknowledgements that have no time
    const char *manager;              // of a team or service; NULL: it is deleted
    struct wf_tally_term *
        *terms; // of a service, oldest first; the last has no end unless it is deleted
    size_t n_terms;
    struct wf_tally_row *renamed; // of a former name: its service
    struct wf_zone *zone;         // of a person, once it is needed
    struct wf_day_set *holidays;  // of a team, once they are needed
    bool chosen;                  // it is listed
    bool passes;                  // of a team: the filter selects what belongs to it
};

struct wf_tally_rows {
    size_t n;
    struct wf_tally_row **by_name;
};

// What one data point adds to the figures of one service and person.
struct wf_tally_part {
    const struct wf_data_point *point;
    const char *service, *user; // in the reader's arena, or ""
    const Wf__PagerFigures *figures;
};

struct wf_tally {
    struct wf_state_reader *r;
    const struct wf_report_ask *ask;
    struct wf_tally_rows teams, services, people;
    struct wf_tally_rows former_names; // of services
    struct wf_tally_rows zones;        // each time zone is read once
    struct wf_tally_rows managers[2];  // of live services and of those in shadow mode
    struct wf_tally_found *found;      // a cache of lookups in those lists
    struct wf_tally_row total, weeks[WF_REPORT_WEEKS_MAX];
    int schema;
    bool hides_requests; // the filter has left out a request that interrupted somebody
    // The caller sets the rest, and chooses rows.
    wf_unix_ms from, until;
    wf_unix_ms mondays[WF_REPORT_WEEKS_MAX + 1]; // the weeks' beginnings, and the last one's end
    unsigned n_weeks;
    bool shadow; // count what would have happened, instead of what has
    bool all;    // there is no filter
    const char
        *own_requests; // the user whose requests pass the filter, whatever their teams; or NULL
    // Sees the noise and the steps that pass the filter. service is NULL if the point has none. May be NULL.
    void (*each)(struct wf_tally *t, const struct wf_data_point *p,
                 const struct wf_tally_row *service);
    // Sees each part that is counted, which is gone afterwards. May be NULL.
    void (*counted)(struct wf_tally *t, const struct wf_tally_part *part);
    void *ctx;
};

// Makes a tally with all teams and services, of which none is chosen.
struct wf_tally *wf_tally_new(struct wf_state_reader *r, const struct wf_report_ask *ask);
// Lists a person, also if they are not paged. Returns NULL for "".
struct wf_tally_row *wf_tally_person(struct wf_tally *t, const char *user);
// Returns the name of the service that has this former name, or else the name itself.
const char *wf_tally_current_name(const struct wf_tally *t, const char *service);
// Returns the row of a service, which may be deleted, by its current or former name. NULL for "".
struct wf_tally_row *wf_tally_service(struct wf_tally *t, const char *name);
// Returns the row of a team, which may be deleted. NULL for "".
struct wf_tally_row *wf_tally_team(struct wf_tally *t, const char *name);
// Returns the teams that the service had at that time. service may be NULL.
const struct wf_tally_term *wf_tally_term_at(const struct wf_tally_row *service, wf_unix_ms at);
// True if an event of the service at that time counts. NULL stands for responder requests.
bool wf_tally_includes(const struct wf_tally *t, const struct wf_tally_row *service, wf_unix_ms at);
// True if the user manages the service, or a team that it had at that time. WF_TALLY_NOW stands for the present.
#define WF_TALLY_NOW (INT64_MAX - 1)
bool wf_tally_manages(const struct wf_tally_row *service, wf_unix_ms at, const char *user);
// True if the user now manages a service that is in shadow mode. Without `shadow`: a service that is not, or a team
// without services.
bool wf_tally_manages_any(struct wf_tally *t, const char *user, bool shadow);

// Reads a user's clock for the longest report that ends then, and returns the zone's name: their own,
// that of their first schedule, or UTC.
const char *wf_tally_zone(struct wf_tally *t, const char *user, wf_unix_ms until,
                          struct wf_zone *out);
// Returns the midnight with which that time's week begins.
wf_local_ms wf_tally_monday(wf_local_ms at);
// Returns the first len bytes of "2026-12-24 03:12:00".
const char *wf_tally_date(struct wf_tally *t, wf_local_ms at, size_t len);

// Fails with INVALID_ARGUMENT unless from is before until, by at most WF_REPORT_WEEKS_MAX weeks.
int wf_tally_check_period(const struct wf_tally *t, struct wf_err *err);
// Returns DEADLINE_EXCEEDED.
int wf_tally_too_slow(struct wf_err *err);
// Fails with DEADLINE_EXCEEDED once the report has taken too long.
int wf_tally_check_time(const struct wf_tally *t, struct wf_err *err);
// Counts the period into the rows (tally_count.c).
int wf_tally_count(struct wf_tally *t, struct wf_err *err);

// Complete one row, or those that are chosen, the most paged first.
Wf__PagerFigures *wf_tally_figures(struct wf_tally *t, struct wf_tally_row *row);
Wf__PagerFigures **wf_tally_list(struct wf_tally *t, struct wf_tally_rows *rows, size_t *n);

// Like wf_state_report(), with a tally that has counted nothing yet, in that user's zone.
int wf_report_make(struct wf_tally *t, const char *user, const ProtobufCMessage *request,
                   ProtobufCMessage **response, struct wf_err *err);

#endif
