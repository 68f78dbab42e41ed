// SPDX-License-Identifier: Apache-2.0
// `oncall timeline`, `oncall handoff` and `oncall note`. Times are in this machine's zone.
#include <glib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/text/date.h"
#include "cli/core/cli.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/paging/runs.h"
#include "proto/names.h"
#include "proto/on_call_label.h"
#include "proto/time.h"
#include "watchfire/v1/availability.pb-c.h"
#include "watchfire/v1/holiday.pb-c.h"
#include "watchfire/v1/shift.pb-c.h"

enum { LANES_PER_TABLE = 4, CELL_MAX = 16384, DEFAULT_DAYS = 21 };

#define DAY_AND_TIME "%a %d %b %H:%M"

static void add_time(struct wf_table *t, const Google__Protobuf__Timestamp *at)
{
    wf_table_cell(t, at ? WF_LOCAL_TEXT(wf_timestamp_ms(at), DAY_AND_TIME) : "");
}

// Prints the table under a title, unless it is empty, and frees it.
static void end_table(struct wf_cli *cli, struct wf_table *t, const char *title)
{
    if (t->n > 0) {
        wf_print_heading(&cli->printer, title);
        wf_table_print(t, cli->out, 2, cli->printer.width, cli->printer.color);
    }
    wf_table_free(t);
}

static void put_users(struct wf_buf *out, const char *const *users, size_t n,
                      const char *const *deactivated, size_t n_deactivated)
{
    for (size_t i = 0; i < n; i++) {
        wf_buf_printf(out, "%s%s", i > 0 ? ", " : "", users[i]);
        for (size_t k = 0; k < n_deactivated; k++)
            if (strcmp(users[i], deactivated[k]) == 0)
                wf_buf_puts(out, WF_DEACTIVATED_LABEL);
    }
    if (n == 0)
        wf_buf_puts(out, "NOBODY");
}

// --- the timeline --------------------------------------------------------------------------------

struct view {
    wf_unix_ms from, until;
    bool by_team;
    const Wf__GetTeamTimelineResponse *shifts;
    const Wf__ListConflictsResponse *conflicts;
    const Wf__ListTimeOffResponse *time_off;
    const Wf__ListHolidaysResponse *holidays; // may be NULL
};

static bool has_user(const Wf__LaneShift *s, const char *user)
{
    for (size_t i = 0; i < s->n_users; i++)
        if (strcmp(s->users[i], user) == 0)
            return true;
    return false;
}

// True if the schedule has a conflict at that time. Lowers *next to when one starts or ends.
static bool has_conflict(const struct view *v, const char *schedule, wf_unix_ms at,
                         wf_unix_ms *next)
{
    bool found = false;

    for (size_t i = 0; i < v->conflicts->n_conflicts; i++) {
        const Wf__Conflict *c = v->conflicts->conflicts[i];
        wf_unix_ms from = wf_timestamp_ms(c->starts_at), until = wf_timestamp_ms(c->ends_at);
        if (strcmp(c->schedule, schedule) != 0 || until <= at)
            continue;
        *next = MIN(*next, from > at ? from : until);
        found = found || from <= at;
    }
    return found;
}

// Adds who is on call in a lane at that time, and lowers *next to when that changes.
static void add_shift(struct wf_table *t, const struct view *v, const Wf__ScheduleLane *lane,
                      wf_unix_ms at, wf_unix_ms *next)
{
    WF_SCOPED_BUF(text, CELL_MAX);
    size_t i = 0;

    while (i < lane->n_shifts && wf_timestamp_ms(lane->shifts[i]->ends_at) <= at)
        i++;
    const Wf__LaneShift *s = i < lane->n_shifts ? lane->shifts[i] : NULL;
    bool begun = s && wf_timestamp_ms(s->starts_at) <= at;
    if (s)
        *next = MIN(*next, wf_timestamp_ms(begun ? s->ends_at : s->starts_at));
    if (begun)
        put_users(&text, s->users, s->n_users, lane->deactivated, lane->n_deactivated);
    if (begun && s->origin != WF__SHIFT_ORIGIN__ROTATION)
        wf_buf_puts(&text, s->origin == WF__SHIFT_ORIGIN__SWAP ? " (swap)" : " (override)");
    if (begun && has_conflict(v, lane->schedule, at, next))
        wf_buf_puts(&text, " (conflict)");
    wf_table_clean_cell(t, begun ? wf_buf_text(&text) : "?");
}

// One row for each handoff in any of the lanes, and for each start and end of a conflict.
static void print_lanes(struct wf_cli *cli, const struct view *v, Wf__ScheduleLane *const *lanes,
                        size_t n)
{
    char names[LANES_PER_TABLE][WF_USER_NAME_MAX + 1];
    struct wf_table t;

    wf_table_begin(&t, WF_HEADERS("FROM"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < n; i++) {
        WF_SCOPED_BUF(name, CELL_MAX);
        wf_text_clean(&name, lanes[i]->schedule, strlen(lanes[i]->schedule), true);
        snprintf(names[i], sizeof names[i], "%s", wf_buf_text(&name));
        wf_table_column(&t, names[i], false);
    }
    for (wf_unix_ms at = v->from, next; at < v->until; at = next) {
        next = v->until;
        wf_table_cell(&t, WF_LOCAL_TEXT(at, DAY_AND_TIME));
        for (size_t i = 0; i < n; i++)
            add_shift(&t, v, lanes[i], at, &next);
    }
    end_table(cli, &t, "Shifts");
}

static bool shows_schedule(const struct view *v, const char *schedule)
{
    for (size_t i = 0; i < v->shifts->n_lanes; i++)
        if (strcmp(v->shifts->lanes[i]->schedule, schedule) == 0)
            return true;
    return false;
}

static bool shows_user(const struct view *v, const char *user)
{
    for (size_t i = 0; i < v->shifts->n_lanes; i++)
        for (size_t k = 0; k < v->shifts->lanes[i]->n_shifts; k++)
            if (has_user(v->shifts->lanes[i]->shifts[k], user))
                return true;
    return v->by_team;
}

static void print_timeline(struct wf_cli *cli, const struct view *v)
{
    g_autoptr(GHashTable) unreachable = g_hash_table_new(g_str_hash, g_str_equal);
    struct wf_table t;

    fprintf(cli->out, "On call from %s until %s\n", WF_LOCAL_TEXT(v->from, DAY_AND_TIME " %Z"),
            WF_LOCAL_TEXT(v->until, DAY_AND_TIME " %Z"));
    for (size_t i = 0; i < v->shifts->n_lanes; i += LANES_PER_TABLE)
        print_lanes(cli, v, v->shifts->lanes + i, MIN(v->shifts->n_lanes - i, LANES_PER_TABLE));
    wf_table_begin(&t, WF_HEADERS("FROM", "UNTIL", "SCHEDULE", "USER", "CONFLICT"),
                   WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < v->conflicts->n_conflicts; i++) {
        const Wf__Conflict *c = v->conflicts->conflicts[i];
        if (!shows_schedule(v, c->schedule) || (c->kind == WF__CONFLICT_KIND__UNREACHABLE &&
                                                !g_hash_table_add(unreachable, (void *)c->user)))
            continue;
        add_time(&t, c->starts_at);
        add_time(&t, c->ends_at);
        wf_table_clean_cell(&t, c->schedule);
        wf_table_clean_cell(&t, c->user);
        wf_table_clean_cell(&t, c->kind == WF__CONFLICT_KIND__TIME_OFF ? "on call during time off"
                                : c->kind == WF__CONFLICT_KIND__OWN_BACKUP ? "their own backup"
                                                                           : "cannot be paged");
    }
    end_table(cli, &t, "Conflicts");
    wf_table_begin(&t, WF_HEADERS("FROM", "UNTIL", "USER", "REASON"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < v->time_off->n_time_off; i++) {
        const Wf__TimeOff *off = v->time_off->time_off[i];
        if (!shows_user(v, off->user))
            continue;
        add_time(&t, off->starts_at);
        add_time(&t, off->ends_at);
        wf_table_clean_cell(&t, off->user);
        wf_table_clean_cell(&t, off->reason);
    }
    end_table(cli, &t, "Time off");
    wf_table_begin(&t, WF_HEADERS("DATE", "NAME"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; v->holidays && i < v->holidays->n_days; i++) {
        wf_table_clean_cell(&t, v->holidays->days[i]->date);
        wf_table_clean_cell(&t, v->holidays->days[i]->name);
    }
    end_table(cli, &t, "Holidays");
}

// Reads what is shown beside the shifts, and prints everything.
static int show_timeline(struct wf_cli *cli, const Wf__GetTeamTimelineRequest *q,
                         const Wf__GetTeamTimelineResponse *shifts)
{
    Wf__ListConflictsRequest conflicts = WF__LIST_CONFLICTS_REQUEST__INIT;
    Wf__ListTimeOffRequest time_off = WF__LIST_TIME_OFF_REQUEST__INIT;
    Wf__ListHolidaysRequest holidays = WF__LIST_HOLIDAYS_REQUEST__INIT;
    Wf__ListConflictsResponse none = WF__LIST_CONFLICTS_RESPONSE__INIT;
    struct view v = {.from = wf_timestamp_ms(q->starts_at),
                     .until = wf_timestamp_ms(q->ends_at),
                     .by_team = q->n_teams > 0,
                     .shifts = shifts};
    ProtobufCMessage *found[3] = {NULL};

    conflicts.teams = time_off.teams = holidays.teams = q->teams;
    conflicts.n_teams = time_off.n_teams = holidays.n_teams = q->n_teams;
    conflicts.starts_at = time_off.starts_at = q->starts_at;
    conflicts.ends_at = time_off.ends_at = q->ends_at;
    conflicts.read = time_off.read = holidays.read = q->read;
    conflicts.schedule = q->schedule;
    holidays.start_date = WF_LOCAL_TEXT(v.from, "%Y-%m-%d");
    holidays.end_date = WF_LOCAL_TEXT(v.until - 1, "%Y-%m-%d");
    int code = wf_cli_call_pages(cli, "/watchfire.v1.AvailabilityService/ListTimeOff",
                                 &time_off.base, "time_off", &found[0]);
    if (code == WF_CLI_EXIT_OK && v.until > cli->printer.now)
        code = wf_cli_call_pages(cli, "/watchfire.v1.AvailabilityService/ListConflicts",
                                 &conflicts.base, "conflicts", &found[1]);
    if (code == WF_CLI_EXIT_OK && (v.by_team || (!*q->schedule && !*q->user)))
        code = wf_cli_call_pages(cli, "/watchfire.v1.HolidayCalendarService/ListHolidays",
                                 &holidays.base, "days", &found[2]);
    v.time_off = (const void *)found[0];
    v.conflicts = found[1] ? (const void *)found[1] : &none;
    v.holidays = (const void *)found[2];
    if (code == WF_CLI_EXIT_OK) {
        print_timeline(cli, &v);
        wf_print_staleness(&cli->printer, &shifts->base);
    }
    for (size_t i = 0; i < sizeof found / sizeof(ProtobufCMessage *); i++)
        protobuf_c_message_free_unpacked(found[i], NULL);
    return code;
}

int wf_cli_send_team_timeline(struct wf_cli *cli, ProtobufCMessage *request)
{
    ProtobufCMessage *response = NULL;
    Google__Protobuf__Timestamp from, until;

    Wf__GetTeamTimelineRequest q = *(Wf__GetTeamTimelineRequest *)request;
    // A second ahead, so that a change that was just made is the first row.
    wf_timestamp_init(&from, cli->printer.now + 1000);
    q.starts_at = q.starts_at ? q.starts_at : &from;
    wf_timestamp_init(&until, wf_timestamp_ms(q.starts_at) + DEFAULT_DAYS * 86400000LL);
    q.ends_at = q.ends_at ? q.ends_at : &until;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.ShiftService/GetTeamTimeline", &q.base,
                                 "lanes", &response);
    if (code == WF_CLI_EXIT_OK) {
        Wf__GetTeamTimelineResponse *shifts = (void *)response;
        const char *token = shifts->next_page_token; // of the first page, but all were read
        shifts->next_page_token = "";
        code = wf_cli_for_people(cli) && shifts->n_lanes > 0 ? show_timeline(cli, &q, shifts)
                                                             : wf_cli_show(cli, response);
        shifts->next_page_token = token;
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// --- the handoff ---------------------------------------------------------------------------------

static void print_users(struct wf_cli *cli, const Wf__Handoff *h, const char *label,
                        const char *const *users, size_t n,
                        const Google__Protobuf__Timestamp *until)
{
    WF_SCOPED_BUF(text, CELL_MAX);

    put_users(&text, users, n, h->deactivated, h->n_deactivated);
    if (until)
        wf_buf_printf(&text, ", until %s",
                      WF_LOCAL_TEXT(wf_timestamp_ms(until), DAY_AND_TIME " %Z"));
    wf_print_section(&cli->printer, label, wf_buf_text(&text));
}

static void print_notes(struct wf_cli *cli, const char *title, Wf__HandoffNote *const *notes,
                        size_t n)
{
    if (n > 0)
        wf_print_heading(&cli->printer, title);
    for (size_t i = 0; i < n; i++) {
        WF_SCOPED_BUF(author, CELL_MAX);
        wf_text_clean(&author, notes[i]->author, strlen(notes[i]->author), true);
        wf_print_section(&cli->printer, wf_buf_text(&author), notes[i]->text);
    }
}

static void end_counted(struct wf_cli *cli, struct wf_table *t, const char *title, size_t shown,
                        uint32_t all)
{
    end_table(cli, t, title);
    if (all > shown)
        fprintf(cli->out, "  and %zu more\n", all - shown);
}

static void print_alerts(struct wf_cli *cli, const char *title, Wf__HandoffAlert *const *alerts,
                         size_t n, uint32_t all)
{
    struct wf_table t;

    wf_table_begin(&t,
                   WF_HEADERS("ID", "SERVICE", "STATE", "BY", "PAGES AGAIN", "WHERE", "SUMMARY"),
                   WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < n; i++) {
        Wf__AlertState state = alerts[i]->state;
        wf_table_clean_cell(&t, alerts[i]->id);
        wf_table_clean_cell(&t, alerts[i]->service);
        wf_table_clean_cell(&t, alerts[i]->waiting                       ? "waiting"
                                : state == WF__ALERT_STATE__TRIGGERED    ? "triggered"
                                : state == WF__ALERT_STATE__ACKNOWLEDGED ? "acknowledged"
                                                                         : "silenced");
        wf_table_clean_cell(&t, alerts[i]->acknowledged_by);
        add_time(&t, alerts[i]->ack_ends_at);
        wf_table_clean_cell(&t, alerts[i]->subject);
        wf_table_clean_cell(&t, alerts[i]->title);
    }
    end_counted(cli, &t, title, n, all);
}

static void print_incidents(struct wf_cli *cli, const Wf__Handoff *h)
{
    struct wf_table t;

    wf_table_begin(&t, WF_HEADERS("ID", "SEVERITY", "COMMANDER", "TITLE"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < h->n_incidents; i++) {
        wf_table_clean_cell(&t, h->incidents[i]->id);
        wf_table_clean_cell(
            &t, wf_enum_name(&wf__severity__descriptor, (int)h->incidents[i]->severity));
        wf_table_clean_cell(&t, h->incidents[i]->commander);
        wf_table_clean_cell(&t, h->incidents[i]->title);
    }
    end_counted(cli, &t, "Open incidents", h->n_incidents, h->incident_count);
}

int wf_cli_show_handoff(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Handoff *h = ((const Wf__GetHandoffResponse *)response)->handoff;
    struct wf_table t;

    if (!wf_cli_for_people(cli) || !h)
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "Handoff of {handoff.schedule}", response);
    print_users(cli, h, "On call", h->users, h->n_users, h->ends_at);
    if (h->n_previous > 0)
        print_users(cli, h, "Before", h->previous, h->n_previous, NULL);
    if (h->n_next > 0)
        print_users(cli, h, "Next", h->next, h->n_next, NULL);
    print_notes(cli, "Notes for this shift", h->notes, h->n_notes);
    print_notes(cli, "Notes for the next shift", h->outgoing_notes, h->n_outgoing_notes);
    print_incidents(cli, h);
    print_alerts(cli, "Open alerts", h->open_alerts, h->n_open_alerts, h->open_count);
    print_alerts(cli, "Snoozed alerts", h->snoozed_alerts, h->n_snoozed_alerts, h->snoozed_count);
    wf_table_begin(&t, WF_HEADERS("NAME", "SERVICE", "UNTIL", "ABOUT"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < h->n_silences; i++) {
        wf_table_clean_cell(&t, h->silences[i]->name);
        wf_table_clean_cell(&t, *h->silences[i]->service ? h->silences[i]->service : "all");
        add_time(&t, h->silences[i]->ends_at);
        wf_table_clean_cell(&t, h->silences[i]->title);
    }
    end_counted(cli, &t, "Active silences", h->n_silences, h->silence_count);
    if (h->incomplete)
        fputs("\nThere is too much to list everything.\n", cli->out);
    else if (h->open_count + h->snoozed_count + h->silence_count == 0)
        fputs("\nNo alerts are open, and no silences are active.\n", cli->out);
    wf_print_staleness(&cli->printer, response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_show_handoff_note(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__SetHandoffNoteResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                !r->handoff_at ? "Saved your note for whoever takes over from you"
                : wf_timestamp_ms(r->handoff_at) > cli->printer.now
                    ? "Saved your note. It goes to {recipients} at {handoff_at}"
                    : "Sent your note to {recipients}",
                response);
    return WF_CLI_EXIT_OK;
}
