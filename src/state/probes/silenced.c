// SPDX-License-Identifier: Apache-2.0
#include "state/probes/silenced.h"

#include <stdio.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/pager/match/matcher.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/providers/condition.h"
#include "state/integrations/heartbeat.h"
#include "state/alert_rules/matches.h"
#include "state/services/restriction.h"
#include "state/alert_rules/route.h"
#include "state/alert_rules/silence.h"
#include "state/services/service_names.h"
#include "state/probes/probe.h"
#include "state/probes/vital.h"

enum {
    SHOWN_MAX = 100,
    WRITE_WORK = 500,     // a write runs on the consensus thread
    ROWS_PER_WORK = 128,  // SQLite skips so many rows in the time of one check
    STEPS_PER_WORK = 2048 // likewise for the steps of matching
};

static const struct monitor_kind {
    const char *word;
    int64_t number;
    const ProtobufCMessageDescriptor *type;
    bool routed;
} kinds[] = {{"heartbeat", WF__CONFIG_CHANGED__THING_HEARTBEAT, &wf__heartbeat__descriptor, false},
             {"probe", WF__CONFIG_CHANGED__THING_PROBE, &wf__probe__descriptor, true},
             {"vital", WF__CONFIG_CHANGED__THING_VITAL, &wf__vital__descriptor, true},
             {"provider", WF__CONFIG_CHANGED__THING_PROVIDER, &wf__provider__descriptor, false}};
enum { KINDS = sizeof kinds / sizeof *kinds };

// The arena is taken back after each monitor, so a result has its own copy of the names.
struct match {
    Wf__SilencedMonitor m;
    char name[WF_USER_NAME_MAX + 1], service[WF_USER_NAME_MAX + 1], silence[WF_USER_NAME_MAX + 1];
};

struct survey {
    struct wf_db *db;
    struct wf_arena *arena;
    wf_unix_ms now;
    int64_t work, most;
    struct match *matches;
    Wf__SilencedMonitors *found;
};

// The alerts that a monitor would raise.
struct monitor {
    const struct monitor_kind *kind;
    const char *name;
    const Wf__Service *service;
    Wf__Signal signals[3];
    size_t n_signals;
};

static struct survey begin(struct wf_db *db, struct wf_arena *a, wf_unix_ms now, int64_t most)
{
    struct survey s = {.db = db, .arena = a, .now = now, .most = most};

    s.matches = wf_arena_calloc(a, SHOWN_MAX, sizeof *s.matches);
    s.found = WF_NEW(a, Wf__SilencedMonitors, wf__silenced_monitors__init);
    s.found->monitors = (Wf__SilencedMonitor **)wf_arena_calloc(a, SHOWN_MAX, sizeof(void *));
    return s;
}

static Wf__SilencedMonitors *result_of(const struct survey *s)
{
    return s->found->total > 0 || s->found->incomplete ? s->found : NULL;
}

// Returns the query's next document. NULL: the rows or the work are used up, and the query has ended.
static const void *next(struct survey *s, const ProtobufCMessageDescriptor *type, sqlite3_stmt *q)
{
    const void *doc = NULL;

    if (wf_db_next(s->db, q)) {
        s->found->incomplete |= ++s->work > s->most;
        doc = s->found->incomplete ? NULL : wf_row_doc(s->db, s->arena, type, q);
    }
    if (!doc)
        wf_db_done(q);
    return doc;
}

static void charge_scan(struct survey *s, int64_t kind)
{
    s->work += wf_db_int(s->db, 0, "SELECT count(*) FROM things WHERE kind = ?", "i", kind) /
               ROWS_PER_WORK;
}

// --- one monitor --------------------------------------------------------------------------------

// Returns the monitor's service, or "" if it raises no alerts.
static const char *build_signals(struct wf_arena *a, const void *thing, struct monitor *m)
{
    static const char *const failures[] = {"is missing", "reports a failure",
                                           "started but did not finish"};
    Wf__ProbeCondition down = WF__PROBE_CONDITION__INIT;
    Wf__VitalReading bad = WF__VITAL_READING__INIT;
    const Wf__Provider *provider = thing;
    const Wf__Vital *vital = thing;

    switch (m->kind->number) {
    case WF__CONFIG_CHANGED__THING_HEARTBEAT:
        for (; m->n_signals < sizeof failures / sizeof *failures; m->n_signals++)
            m->signals[m->n_signals] = wf_heartbeat_signal(a, thing, failures[m->n_signals]);
        break;
    case WF__CONFIG_CHANGED__THING_PROBE:
        down.verdict = WF__PROBE_VERDICT__DOWN;
        m->signals[m->n_signals++] = *wf_probe_signal(a, thing, &down);
        break;
    case WF__CONFIG_CHANGED__THING_VITAL:
        bad.level = WF__VITAL_LEVEL__BAD;
        bad.display_name = *vital->display_name ? vital->display_name : vital->name;
        bad.value = "0";
        bad.why = "beyond its threshold";
        m->signals[m->n_signals++] = *wf_vital_signal(a, vital, &bad);
        break;
    default:
        m->signals[m->n_signals++] = wf_synthetic_signal(a, provider, "failed");
        return *provider->test_schedule && !provider->disabled ? provider->test_service : "";
    }
    return wf_field_flag(thing, "paused") ? "" : wf_field_text(thing, "service");
}

// False if the monitor raises no alerts.
static bool load(struct survey *s, const struct monitor_kind *kind, const void *thing,
                 struct monitor *m)
{
    *m = (struct monitor){.kind = kind, .name = wf_field_text(thing, "name")};
    m->service = (const Wf__Service *)wf_thing_find(s->db, s->arena, &wf_kind_service,
                                                    build_signals(s->arena, thing, m));
    if (m->service && (kind->routed || wf_field_flag(thing, "use_routes"))) {
        struct wf_case c = {s->db,      s->arena, m->service,
                            m->signals, s->now,   .steps = WF_ROUTE_STEPS};
        (void)wf_route_find(&c);
        s->work += (WF_ROUTE_STEPS - c.steps) / STEPS_PER_WORK;
        m->service = c.service;
    }
    return m->service != NULL;
}

static void compare(struct survey *s, const Wf__Silence *silence, const struct monitor *m)
{
    int64_t steps = WF_SILENCE_STEPS;
    bool matches = false;

    if (*silence->service && strcmp(silence->service, m->service->name) != 0)
        return;
    for (size_t i = 0; i < m->n_signals && !matches; i++)
        matches =
            wf_service_matchers_test(s->arena, silence->matchers, silence->n_matchers, m->service,
                                     &m->signals[i], WF_EVERY_RECIPIENT, &steps) == WF_MATCH_YES;
    s->work += (WF_SILENCE_STEPS - steps) / STEPS_PER_WORK;
    if (!matches || !wf_silence_applies(s->db, s->arena, silence, m->service) ||
        s->found->total++ >= SHOWN_MAX)
        return;
    struct match *match = &s->matches[s->found->n_monitors];
    (void)snprintf(match->name, sizeof match->name, "%s", m->name);
    (void)snprintf(match->service, sizeof match->service, "%s", m->service->name);
    (void)snprintf(match->silence, sizeof match->silence, "%s", silence->name);
    wf__silenced_monitor__init(&match->m);
    match->m.kind = m->kind->word;
    match->m.name = match->name;
    match->m.service = match->service;
    match->m.silence = match->silence;
    s->found->monitors[s->found->n_monitors++] = &match->m;
}

// --- searches -----------------------------------------------------------------------------------

// Returns a label value that each matching monitor has in its document, or "".
static const char *required_text(struct wf_arena *a, const Wf__Silence *silence)
{
    struct wf_matcher m;

    for (size_t i = 0; i < silence->n_matchers; i++)
        if (!wf_matcher_read(silence->matchers[i], &m) && !m.negated && !m.pattern && *m.value &&
            strcmp(m.name, "service") != 0 && strcmp(m.name, "severity") != 0 &&
            strcmp(m.name, "summary") != 0)
            return wf_arena_text(a, m.value);
    return "";
}

// SQLite skips the monitors that cannot match. An alert reaches the silence's service if the monitor
// names that service, directly or in a label, or if a route of the monitor's service does.
static sqlite3_stmt *select_candidates(struct survey *s, int64_t kind, const char *service,
                                       const char *text)
{
    charge_scan(s, kind);
    return wf_db_query(
        s->db,
        "SELECT doc FROM things WHERE kind = ?1 AND (?2 = '' OR instr(doc, CAST(?2 AS BLOB)))"
        " AND (?3 = '' OR instr(doc, CAST(?3 AS BLOB)) OR name IN (SELECT n.thing FROM routes r"
        " CROSS JOIN named n ON n.user = 'service/' || r.service AND n.kind = ?1 WHERE r.name IN"
        " (SELECT thing FROM named WHERE user = 'service/' || ?3 AND kind = ?4))) ORDER BY name",
        "issi", kind, text, service, (int64_t)WF__CONFIG_CHANGED__THING_ROUTE);
}

static void survey_silence(struct survey *s, const Wf__Silence *silence)
{
    const char *text = required_text(s->arena, silence);
    struct wf_arena_mark mark = wf_arena_here(s->arena);
    const void *thing;
    struct monitor m;

    if (silence->ends_at && wf_timestamp_ms(silence->ends_at) <= s->now)
        return;
    for (const struct monitor_kind *k = kinds; k < kinds + KINDS && !s->found->incomplete; k++) {
        sqlite3_stmt *q = select_candidates(s, k->number, silence->service, text);
        for (; (thing = next(s, k->type, q)); wf_arena_back(s->arena, mark))
            if (load(s, k, thing, &m))
                compare(s, silence, &m);
    }
}

// Compares the monitor with the silences that were last changed at or before that event.
static void survey_monitor(struct survey *s, const struct monitor_kind *kind, const void *thing,
                           int64_t seq)
{
    const Wf__Silence *silence;
    struct monitor m;

    if (!load(s, kind, thing, &m))
        return;
    struct wf_arena_mark mark = wf_arena_here(s->arena);
    sqlite3_stmt *q = wf_db_query(
        s->db,
        "SELECT doc FROM silences s CROSS JOIN things t ON kind = ? AND t.name = s.name"
        " WHERE service IN ('', ?) AND ends_at > ? AND revision <= ? ORDER BY service, s.name",
        "isii", (int64_t)WF__CONFIG_CHANGED__THING_SILENCE, m.service->name, s->now, seq);
    for (; (silence = next(s, &wf__silence__descriptor, q)); wf_arena_back(s->arena, mark))
        compare(s, silence, &m);
}

static bool any_silence(struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_4) &&
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM silences WHERE ends_at > ?", "i", op->time);
}

static const struct monitor_kind *kind_of(const ProtobufCMessageDescriptor *type)
{
    for (size_t i = 0; i < KINDS; i++)
        if (kinds[i].type == type)
            return &kinds[i];
    return NULL;
}

bool wf_silenced_concerns(const ProtobufCMessageDescriptor *type)
{
    return type == &wf__silence__descriptor || kind_of(type);
}

void wf_silenced_answer(struct wf_op *op)
{
    ProtobufCMessage *answer = (ProtobufCMessage *)op->response;
    const ProtobufCFieldDescriptor *first = answer->descriptor->fields;

    if (!protobuf_c_message_descriptor_get_field_by_name(answer->descriptor, "silenced") ||
        !wf_silenced_concerns(first->descriptor) || !any_silence(op))
        return;
    const void *thing = wf_field_message(answer, first->name);
    const struct monitor_kind *kind = kind_of(first->descriptor);
    struct survey s = begin(&op->s->db, op->arena, op->time, WRITE_WORK);
    if (kind)
        survey_monitor(&s, kind, thing, INT64_MAX);
    else
        survey_silence(&s, thing);
    *(Wf__SilencedMonitors **)wf_field_at(answer, "silenced") = result_of(&s);
    if (!kind)
        *(Wf__SkippedServices **)wf_field_at(answer, "skipped") =
            wf_silence_skipped(s.db, s.arena, thing);
}

static sqlite3_stmt *select_changed(struct survey *s, int64_t kind, uint64_t seq)
{
    charge_scan(s, kind);
    return wf_db_query(s->db,
                       "SELECT doc FROM things WHERE kind = ? AND revision > ? ORDER BY name", "ii",
                       kind, (int64_t)seq);
}

Wf__SilencedMonitors *wf_silenced_since(struct wf_op *op, uint64_t seq)
{
    if (!any_silence(op))
        return NULL;
    struct survey s = begin(&op->s->db, op->arena, op->time, WRITE_WORK);
    struct wf_arena_mark mark = wf_arena_here(s.arena);
    sqlite3_stmt *q = select_changed(&s, WF__CONFIG_CHANGED__THING_SILENCE, seq);
    const void *thing;

    for (; (thing = next(&s, &wf__silence__descriptor, q)); wf_arena_back(s.arena, mark))
        survey_silence(&s, thing);
    for (const struct monitor_kind *k = kinds; k < kinds + KINDS && !s.found->incomplete; k++) {
        q = select_changed(&s, k->number, seq);
        for (; (thing = next(&s, k->type, q)); wf_arena_back(s.arena, mark))
            survey_monitor(&s, k, thing, (int64_t)seq);
    }
    return result_of(&s);
}

static Wf__SilencedMonitors *read_silenced(struct wf_state_reader *r, const Wf__Silence *silence,
                                           int64_t *work)
{
    struct survey s = begin(r->db, &r->arena, wf_db_int(r->db, 0, "SELECT time FROM meta", ""),
                            WF_SILENCED_READ_WORK);

    survey_silence(&s, silence);
    *work += s.work + KINDS; // each kind takes a query
    return result_of(&s);
}

int wf_state_silenced(struct wf_state_reader *r, const Wf__Silence *silence,
                      Wf__SilencedMonitors **out, int64_t *work, struct wf_err *err)
{
    *out = read_silenced(r, silence, work);
    return wf_reader_finish(r, WF_OK, err);
}

// --- whole services ---

static bool tests_labels(const Wf__Silence *silence)
{
    struct wf_matcher m;

    for (size_t i = 0; i < silence->n_matchers; i++)
        if (wf_matcher_read(silence->matchers[i], &m) ||
            !wf_word_among(m.name, "service severity source summary"))
            return true;
    return false;
}

// A matcher that accepts this meaningless text is taken to accept any.
#define ANY_TEXT "zq7x"

static bool matches_any_alert(struct survey *s, const Wf__Silence *silence,
                              const Wf__Service *service)
{
    Wf__Signal any = WF__SIGNAL__INIT;
    int64_t steps = WF_SILENCE_STEPS;

    any.summary = any.source = ANY_TEXT;
    any.severity = WF__ALERT_SEVERITY__CRITICAL;
    enum wf_match result =
        wf_service_matchers_test(s->arena, silence->matchers, silence->n_matchers, service, &any,
                                 WF_EVERY_RECIPIENT, &steps);
    s->work += (WF_SILENCE_STEPS - steps) / STEPS_PER_WORK;
    return result == WF_MATCH_YES;
}

int wf_state_silenced_services(struct wf_state_reader *r, const Wf__Silence *silence,
                               struct wf_silenced_services *out, int64_t *work, struct wf_err *err)
{
    const int64_t kind = WF__CONFIG_CHANGED__THING_SERVICE;
    Wf__Service other = WF__SERVICE__INIT;
    const Wf__Service *service;

    *out = (struct wf_silenced_services){0};
    if (tests_labels(silence))
        return WF_OK;
    struct wf_arena_mark start = wf_arena_here(&r->arena);
    struct survey s = begin(r->db, &r->arena, 0, WF_SILENCED_READ_WORK);
    struct wf_arena_mark mark = wf_arena_here(s.arena);
    sqlite3_stmt *q =
        *silence->service
            ? wf_db_query(s.db, "SELECT doc FROM things WHERE kind = ? AND name = ?", "is", kind,
                          silence->service)
            : wf_db_query(s.db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i", kind);
    for (; (service = next(&s, &wf__service__descriptor, q)); wf_arena_back(s.arena, mark))
        if (matches_any_alert(&s, silence, service) &&
            wf_silence_applies(s.db, s.arena, silence, service) && out->n++ == 0)
            (void)snprintf(out->first, sizeof out->first, "%s", service->name);
    other.name = ANY_TEXT;
    out->any_name = !*silence->service && matches_any_alert(&s, silence, &other);
    *work += s.work;
    wf_arena_back(s.arena, start);
    return wf_reader_finish(r, WF_OK, err);
}

// --- previews ---

int wf_query_match_preview_by(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                              Wf__SilenceAuthor *author, ProtobufCMessage **out, struct wf_err *err)
{
    Wf__Silence silence = WF__SILENCE__INIT;
    int64_t work = 0;

    silence.author = author;
    int rc = wf_query_matches(r, q, &silence, out, err);

    if (rc != WF_OK || q->route)
        return rc;
    Wf__MatchAlertsResponse *answer = (Wf__MatchAlertsResponse *)*out;
    silence.service = q->service;
    silence.matchers = answer->matchers;
    silence.n_matchers = answer->n_matchers;
    answer->silenced = read_silenced(r, &silence, &work);
    answer->skipped = wf_silence_skipped(r->db, &r->arena, &silence);
    return WF_OK;
}

int wf_query_match_preview(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                           ProtobufCMessage **out, struct wf_err *err)
{
    Wf__SilenceAuthor admin = WF__SILENCE_AUTHOR__INIT;

    admin.admin = true;
    return wf_query_match_preview_by(r, q, &admin, out, err);
}
