// SPDX-License-Identifier: Apache-2.0
#include "query/incident/alert_timeline.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/reports.h"
#include "base/limits/runbooks.h"
#include "base/text/words.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/resources/display_names.h"
#include "state/core/events/events.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/incident/private_writes.h"
#include "state/alerts/alerts.h"
#include "query/outages/outage.h"
#include "state/integrations/sources.h"
#include "state/services/service_changes.h"
#include "query/incident/symptom_lines.h"

enum { QUOTE_BYTES = 300, NAMES_SHOWN = 5 }; // a line has at most 1000 bytes
enum {
    LINES_MAX = WF_TIMELINE_ALERTS_MAX * (2 + WF_TIMELINE_ACKS_MAX) + WF_TIMELINE_NOTES_MAX +
                WF_TIMELINE_REQUEST_LINES_MAX + 2 * WF_CHANGES_SHOWN
};

struct lines {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_archive_cursor archive;
    Wf__TimelineLine **all;
    size_t n;
};

// An admin may have redacted only the event, so other rows must not bring its text back.
static Wf__TimelineLine *add(struct lines *l, const Wf__Event *e, const char *text)
{
    Wf__TimelineLine *line = l->all[l->n++] = wf_event_timeline_line(l->a, e);

    if (e->redacted_by == 0)
        line->text = text;
    if (e->pager->spooled_at) // in degraded mode, e->at is only the time of the merge
        line->at = e->pager->spooled_at;
    line->alert_id = e->pager->alert_id;
    line->alert_action = e->pager->action;
    line->responder_request = !*e->pager->service;
    return line;
}

static const char *quote(struct wf_arena *a, const char *text)
{
    const char *line = wf_signal_line(a, text, WF_BODY_MAX);

    return strlen(line) > QUOTE_BYTES
               ? wf_arena_printf(a, "%s…", wf_arena_cut(a, line, QUOTE_BYTES))
               : line;
}

// --- triggers and responses ----------------------------------------------------------------------

// False for somebody who has only responded, and for the rest of a team, which was paged later.
static bool was_added(const Wf__Alert *request, const Wf__PagedPerson *p)
{
    bool as_member = p->reason && p->reason->kind == WF__PAGE_REASON_KIND__TEAM_MEMBER;

    for (size_t i = 0; as_member && i < request->n_team_pages; i++) {
        const Wf__TeamPage *team = request->team_pages[i];
        if (team->scope == WF__TEAM_PAGE_SCOPE__ESCALATED &&
            strcmp(team->team, p->reason->team) == 0)
            return strcmp(team->users[0], p->user) == 0;
    }
    return p->paged_at != NULL;
}

// Returns "Ada, Sam and Tia", or "Ada, … and 3 more".
static const char *names_of(struct lines *l, const Wf__Alert *request, size_t *n)
{
    const char *names = "";
    size_t shown = 0;

    for (size_t i = *n = 0; i < request->n_people; i++)
        *n += was_added(request, request->people[i]);
    for (size_t i = 0; i < request->n_people && shown < NAMES_SHOWN; i++) {
        if (!was_added(request, request->people[i]))
            continue;
        const char *between = ++shown == *n ? " and " : ", ";
        names = wf_arena_printf(l->a, "%s%s%s", names, shown > 1 ? between : "",
                                wf_display_name_of(l->db, l->a, "user", request->people[i]->user));
    }
    return *n > shown ? wf_arena_printf(l->a, "%s and %zu more", names, *n - shown) : names;
}

static const char *trigger_text(struct lines *l, const Wf__Alert *m)
{
    const char *why = wf_private_page_message(l->db, l->a, m);
    size_t n;

    why = quote(l->a, why ? why : m->signal->summary);
    if (*m->service)
        return wf_arena_printf(l->a, "%s triggered on %s: %s", m->id,
                               wf_display_name_of(l->db, l->a, "service", m->service), why);
    if (m->for_commander)
        return "Paged the incident commander";
    const char *names = names_of(l, m, &n);
    return wf_arena_printf(l->a, "Added %s as %s: %s", names, n == 1 ? "a responder" : "responders",
                           why);
}

// Returns NULL for other events, and for a response that did not count. Only the stored sentence
// tells a snooze from an acknowledgement.
static const char *response_text(struct lines *l, const Wf__Alert *m, const Wf__Event *e)
{
    static const struct {
        const char *stored, *shown;
    } all[] = {{" acknowledged ALT-", "acknowledged"},
               {" snoozed ALT-", "snoozed"},
               {" escalated ALT-", "escalated"},
               {" is coming for ALT-", "Accepted the responder request"},
               {" comes later for ALT-", "Will respond later"},
               {" cannot come for ALT-", "Declined the responder request"}};

    if (e->pager->action != WF__PAGER_ACTION__ACKNOWLEDGED &&
        e->pager->action != WF__PAGER_ACTION__DECLINED)
        return NULL;
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (strstr(e->text, all[i].stored))
            return *m->service ? wf_arena_printf(l->a, "%s %s", m->id, all[i].shown) : all[i].shown;
    return NULL;
}

// Adds the alert's first trigger and its responses, until there are `until` lines in all. Reads at most
// *budget events. Adds nothing for a page that Watchfire itself sent about a role or a sitrep.
static void add_alert(struct lines *l, int64_t number, size_t until, int64_t *budget)
{
    const Wf__Alert *m = wf_alert_read(l->db, l->a, number);
    bool triggered = false;

    if (!m)
        return;
    sqlite3_stmt *q =
        wf_db_query(l->db, "SELECT seq FROM ledger WHERE subject = ? ORDER BY seq", "i", number);
    for (; *budget > 0 && l->n < until && wf_db_next(l->db, q); --*budget) {
        struct wf_arena_mark mark = wf_arena_here(l->a);
        const Wf__Event *e =
            wf_event_read_with(&l->archive, l->a, (uint64_t)sqlite3_column_int64(q, 0));
        if (!e || e->what_case != WF__EVENT__WHAT_PAGER)
            break;
        bool opens = !triggered && e->pager->action == WF__PAGER_ACTION__TRIGGERED;
        if (opens && !*m->service && (!e->actor || e->actor->kind == WF__ACTOR_KIND__NODE))
            break;
        triggered |= opens;
        const char *text = opens ? trigger_text(l, m) : response_text(l, m, e);
        if (text)
            add(l, e, text);
        else
            wf_arena_back(l->a, mark);
    }
    wf_db_done(q);
}

// Only its source can say that an alert has recovered. Before schema 10, only the stored sentence told of an expiry.
static const char *resolution_text(struct lines *l, const Wf__Alert *m, const Wf__Event *e)
{
    static const char timeout[] = "The time-out resolved ";
    bool by_source = e->actor && e->actor->role == WF__ROLE__INGEST;
    const char *silent = wf_alert_ended_in_gap(l->db, l->a, m);

    if (m->expired || (e->actor && e->actor->kind == WF__ACTOR_KIND__NODE &&
                       strncmp(e->text, timeout, strlen(timeout)) == 0))
        return wf_arena_printf(l->a, "%s expired: its source stopped repeating it", m->id);
    if (silent)
        return wf_arena_printf(l->a, "%s was closed while %s was silent, so its state was unknown",
                               m->id, silent);
    return wf_arena_printf(l->a, "%s %s", m->id, by_source ? "recovered" : "resolved");
}

// Adds when the alert was resolved.
static void add_resolution(struct lines *l, int64_t number)
{
    const Wf__Alert *m = wf_alert_read(l->db, l->a, number);
    const Wf__Event *e = NULL;

    if (!m || !m->resolved_at)
        return;
    sqlite3_stmt *q = wf_db_query(
        l->db, "SELECT seq FROM ledger WHERE subject = ? ORDER BY seq DESC", "i", number);
    for (int left = WF_TIMELINE_SEARCH_MAX; !e && left > 0 && wf_db_next(l->db, q); left--) {
        struct wf_arena_mark mark = wf_arena_here(l->a);
        e = wf_event_read_with(&l->archive, l->a, (uint64_t)sqlite3_column_int64(q, 0));
        if (e && e->what_case == WF__EVENT__WHAT_PAGER &&
            e->pager->action == WF__PAGER_ACTION__RESOLVED)
            continue;
        e = NULL;
        wf_arena_back(l->a, mark);
    }
    wf_db_done(q);
    if (e)
        add(l, e, resolution_text(l, m, e));
}

// --- notes ---------------------------------------------------------------------------------------

static void add_note(struct lines *l, int64_t seq)
{
    const Wf__Event *e = wf_event_read_with(&l->archive, l->a, (uint64_t)seq);
    const Wf__AlertNote *note =
        wf_rows_doc(l->db, l->a, &wf__alert_note__descriptor,
                    wf_db_query(l->db, "SELECT doc FROM alert_notes WHERE seq = ?", "i", seq));

    if (!e || !note || e->what_case != WF__EVENT__WHAT_PAGER)
        return;
    Wf__TimelineLine *line = add(
        l, e, wf_arena_printf(l->a, "Note on %s: %s", e->pager->alert_id, quote(l->a, note->text)));
    if (e->redacted_by != 0)
        return;
    line->note =
        strlen(note->text) <= WF_TIMELINE_NOTE_BYTES
            ? note->text
            : wf_arena_printf(l->a, "%s…",
                              wf_arena_cut(l->a, note->text, WF_TIMELINE_NOTE_BYTES - strlen("…")));
}

static int newest_first(const void *x, const void *y)
{
    const int64_t *a = x, *b = y;

    return (*a < *b) - (*a > *b);
}

static void add_notes(struct lines *l, const int64_t *alerts, size_t n_alerts)
{
    int64_t seqs[2 * WF_TIMELINE_NOTES_MAX];
    size_t n = 0;

    for (size_t i = 0; i < n_alerts; i++) {
        sqlite3_stmt *q = wf_db_query(
            l->db, "SELECT seq FROM alert_notes WHERE alert = ? ORDER BY seq DESC", "i", alerts[i]);
        n += wf_rows_numbers(l->db, q, seqs + n, WF_TIMELINE_NOTES_MAX);
        qsort(seqs, n, sizeof *seqs, newest_first);
        n = n < WF_TIMELINE_NOTES_MAX ? n : WF_TIMELINE_NOTES_MAX;
    }
    for (size_t i = 0; i < n; i++)
        add_note(l, seqs[i]);
}

// --- changes -------------------------------------------------------------------------------------

static void add_changes(struct lines *l, const char *incident_id)
{
    Wf__ServiceChange **changes;
    size_t n = wf_changes_of_incident(l->db, l->a, wf_incident_number(incident_id), &changes);

    for (size_t i = 0; i < n && wf_duration_ms(changes[i]->before) <= WF_CHANGE_TIMELINE_MS; i++) {
        const Wf__ServiceChange *c = changes[i];
        Wf__TimelineLine *line = WF_NEW(l->a, Wf__TimelineLine, wf__timeline_line__init);
        line->seq = c->seq;
        line->at = c->at;
        line->actor = c->author;
        line->actor_name = wf_text_or(c->author_name, c->source);
        line->text =
            wf_arena_printf(l->a, "Deploy of %s: %s", c->service_name, quote(l->a, c->summary));
        line->alert_action = WF__PAGER_ACTION__CHANGE;
        l->all[l->n++] = line;
    }
}

// --- the timeline --------------------------------------------------------------------------------

// Lists the incident's alerts or responder requests, oldest first.
static size_t listed(struct wf_db *db, enum wf_pager_mark kind, const char *incident_id,
                     int64_t out[WF_LINKED_MAX])
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY n",
                                  "is", (int64_t)kind, incident_id);

    return wf_rows_numbers(db, q, out, WF_LINKED_MAX);
}

// At the same time, a line without an event comes last.
static int by_time(const void *a, const void *b)
{
    const Wf__TimelineLine *x = *(Wf__TimelineLine *const *)a, *y = *(Wf__TimelineLine *const *)b;
    int64_t gap = wf_timestamp_ms(x->at) - wf_timestamp_ms(y->at);
    uint64_t first = x->seq ? x->seq : UINT64_MAX, second = y->seq ? y->seq : UINT64_MAX;

    return gap != 0 ? (gap > 0) - (gap < 0) : (first > second) - (first < second);
}

size_t wf_timeline_of_alerts(struct wf_db *db, struct wf_arena *a, const char *incident_id,
                             Wf__Outage *const *outages, size_t n_outages, Wf__TimelineLine ***out)
{
    struct lines l = {
        db, a, {.db = db}, wf_arena_calloc(a, LINES_MAX + n_outages, sizeof(void *)), 0};
    int64_t numbers[WF_LINKED_MAX], budget = WF_TIMELINE_SEARCH_MAX;
    size_t n = listed(db, WF_MARK_CALLS, incident_id, numbers);

    while (n > 0 && budget > 0 && l.n < WF_TIMELINE_REQUEST_LINES_MAX)
        add_alert(&l, numbers[--n], WF_TIMELINE_REQUEST_LINES_MAX, &budget);
    n = listed(db, WF_MARK_ALERTS, incident_id, numbers);
    for (size_t i = 0; i < n && i < WF_TIMELINE_ALERTS_MAX; i++) {
        add_alert(&l, numbers[i], l.n + 1 + WF_TIMELINE_ACKS_MAX,
                  &(int64_t){WF_TIMELINE_SEARCH_MAX});
        add_resolution(&l, numbers[i]);
    }
    if (n > 0 && wf_schema_version(db) >= WF_SCHEMA_3)
        add_notes(&l, numbers, n);
    add_changes(&l, incident_id);
    for (size_t i = 0; i < n_outages; i++)
        l.all[l.n++] = wf_symptom_line(db, a, outages[i]);
    wf_archive_close(&l.archive);
    qsort((void *)l.all, l.n, sizeof(void *), by_time);
    *out = l.all;
    return l.n;
}

void wf_timeline_add_alerts(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p)
{
    WF_SCOPED_SAMPLER(sampler, db, a);
    Wf__TimelineLine **more;
    Wf__Outage **outages = NULL;
    size_t n_outages = wf_outages_of_incident(db, a, wf_incident_number(p->incident_id), &outages);

    wf_outages_count_unknown(&sampler, outages, n_outages);
    size_t n = wf_timeline_of_alerts(db, a, p->incident_id, outages, n_outages, &more),
           picked = p->n_timeline;
    Wf__TimelineLine **all = wf_arena_calloc(a, picked + n + 1, sizeof(void *));

    for (size_t i = 0; i < picked; i++)
        all[i] = p->timeline[i];
    for (size_t i = 0; i < n; i++) {
        size_t k = 0;
        while (k < picked && p->timeline[k]->seq != more[i]->seq)
            k++;
        if (k < picked ||
            (more[i]->responder_request && more[i]->alert_action == WF__PAGER_ACTION__ACKNOWLEDGED))
            continue;
        for (k = p->n_timeline++; k > 0 && by_time(&more[i], &all[k - 1]) < 0; k--)
            all[k] = all[k - 1];
        all[k] = more[i];
    }
    p->timeline = all;
}
