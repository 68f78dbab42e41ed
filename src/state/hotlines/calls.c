// SPDX-License-Identifier: Apache-2.0
#include "state/hotlines/calls.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/hotlines.h"
#include "base/text/words.h"
#include "domain/pager/match/signal.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/streaks.h"
#include "state/core/resources/things.h"
#include "state/alerts/alert_text.h"
#include "state/escalation/escalation.h"
#include "state/contact_methods/contacts.h"
#include "state/integrations/late.h"
#include "state/alert_rules/monitor_labels.h"
#include "state/alert_rules/route.h"
#include "state/degraded/alone.h"
#include "state/degraded/spooled.h"

enum { MERGE_MS = 15000 }; // after an outage, for the spools that may know how a call ended
enum { WAIT_MAX_S = 600, QUOTE_MAX = 200 };

// --- the table ---

static int64_t alias_of(const char *id)
{
    int64_t n = 0;

    for (; *id; id++)
        n = (n * 131 + (uint8_t)*id) % (9 * WF_PROVISIONAL);
    return WF_PROVISIONAL + n;
}

static Wf__HotlineCall *first_call(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q)
{
    return wf_rows_doc(db, a, &wf__hotline_call__descriptor, q);
}

Wf__HotlineCall *wf_hotline_call_find(struct wf_db *db, struct wf_arena *a, const char *id)
{
    if (wf_schema_version(db) < WF_SCHEMA_4)
        return NULL;
    return first_call(db, a,
                      wf_db_query(db, "SELECT doc FROM hotline_calls WHERE call = ?", "s", id));
}

Wf__HotlineCall *wf_hotline_call_last(struct wf_db *db, struct wf_arena *a, const char *hotline)
{
    return first_call(
        db, a,
        wf_db_query(db, "SELECT doc FROM hotline_calls WHERE hotline = ? ORDER BY id DESC", "s",
                    hotline));
}

static void store(struct wf_op *op, const Wf__HotlineCall *c)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
    bool waiting = c->state == WF__HOTLINE_CALL_STATE__WAITING;

    wf_db_run(&op->s->db,
              "INSERT INTO hotline_calls VALUES(NULL, ?1, ?2, ?3, ?4, ?5)"
              " ON CONFLICT DO UPDATE SET waiting = ?4, doc = ?5",
              "ssiib", c->id, c->hotline, alias_of(c->id), (int64_t)waiting, doc.data, doc.len);
    if (!waiting)
        wf_due_set(op, WF_DUE_HOTLINE_CALL, c->id, op->time + WF_HOTLINE_KEPT_MS);
}

// --- alerts ---

bool wf_is_hotline_alert(struct wf_db *db, const Wf__Signal *s)
{
    return strncmp(s->key, "hotline/", strlen("hotline/")) == 0 && s->n_labels > 0 &&
           strcmp(s->labels[0]->name, "hotline") == 0 && wf_schema_version(db) >= WF_SCHEMA_4;
}

Wf__HotlineCall *wf_hotline_call_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *alert)
{
    const char *slash = strrchr(alert->signal->key, '/');
    Wf__HotlineCall *c = slash ? wf_hotline_call_find(db, a, slash + 1) : NULL;

    return c && strcmp(c->alert_id, alert->id) == 0 ? c : NULL;
}

static const char *details_of(struct wf_op *op, const Wf__HotlineCall *c)
{
    const char *text = c->n_rung ? "Nobody took the call. It rang " : "Nobody could be rung";

    for (size_t i = 0; i < c->n_rung; i++)
        text = wf_arena_printf(op->arena, "%s%s%s", text, i ? ", " : "",
                               wf_display_name(op, c->rung[i]));
    return wf_arena_printf(op->arena, "%s.%s%s%s", text,
                           *c->recording_url ? " The alert's link plays the message." : "",
                           *c->transcript ? WF_TRANSCRIPT_HEADING : "", c->transcript);
}

static Wf__Signal signal_of(struct wf_arena *a, const Wf__Hotline *h, const Wf__HotlineCall *c)
{
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = wf_arena_printf(a, "hotline/%s/%s", h->name, c->id);
    s.summary = wf_arena_printf(
        a, "%s from %s on %s%s%s",
        c->state == WF__HOTLINE_CALL_STATE__VOICEMAIL ? "Voicemail" : "Missed call",
        wf_text_or(c->caller, "a withheld number"), wf_text_or(h->display_name, h->name),
        *c->transcript ? ": " : "", wf_signal_line(a, c->transcript, QUOTE_MAX));
    s.severity = WF__ALERT_SEVERITY__CRITICAL;
    s.source = c->caller;
    s.url = c->recording_url;
    wf_monitor_labels_set(a, &s, "hotline", h->name, h->labels, h->n_labels);
    return s;
}

// Returns where a route leads the signal, or NULL. A caller must reach somebody, so a route that would page nobody does
// not count.
static const Wf__Service *route_target(struct wf_db *db, struct wf_arena *a,
                                       const Wf__Service *service, const Wf__Signal *s,
                                       wf_unix_ms at)
{
    struct wf_case c = {db, a, service, s, at, .steps = wf_route_steps(s)};

    return wf_route_find(&c) && wf_route_can_page(&c, c.service) ? c.service : NULL;
}

const Wf__Service *wf_hotline_service(struct wf_db *db, struct wf_arena *a, const Wf__Hotline *h,
                                      wf_unix_ms at)
{
    const Wf__Service *own = (void *)wf_thing_find(db, a, &wf_kind_service, h->service);
    const Wf__HotlineCall any = WF__HOTLINE_CALL__INIT;
    const Wf__Signal s = signal_of(a, h, &any);
    const Wf__Service *routed = own ? route_target(db, a, own, &s, at) : NULL;

    return routed ? routed : own;
}

static bool load_open_alert(struct wf_op *op, const Wf__HotlineCall *c, struct wf_alert *a)
{
    return wf_alert_load(op, wf_alert_number(c->alert_id), a) &&
           a->m->state != WF__ALERT_STATE__RESOLVED;
}

// Updates the call's open alert, or opens an alert if the call's state is new.
static void raise_alert(struct wf_op *op, const Wf__Hotline *h, Wf__HotlineCall *c, bool new_state)
{
    const void *service = wf_thing_find(&op->s->db, op->arena, &wf_kind_service, h->service);
    Wf__Signal s = signal_of(op->arena, h, c);
    struct wf_alert a;

    s.details = details_of(op, c);
    if (load_open_alert(op, c, &a)) {
        if (!a.m->redacted)
            a.m->signal->url = s.url;
        wf_alert_text_edit(op, &a, &wf_the_pager, &s);
        wf_alert_go_on(op, &a);
    } else if (service && new_state) {
        bool routed = wf_has_schema(op, WF_SCHEMA_5) &&
                      route_target(&op->s->db, op->arena, service, &s, wf_when(op));
        c->alert_id =
            (routed ? wf_route_signal : wf_alert_signal)(op, &wf_the_pager, service, &s)->id;
    }
    // Another node may have opened the same alert under this item's number.
    wf_spooled_names(op, wf_alert_number(c->alert_id));
}

static void miss(struct wf_op *op, const Wf__Hotline *h, Wf__HotlineCall *c)
{
    c->state = WF__HOTLINE_CALL_STATE__MISSED;
    if (h)
        raise_alert(op, h, c, true);
    store(op, c);
}

static const Wf__Hotline *hotline_of(struct wf_op *op, const Wf__HotlineCall *c)
{
    return (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_hotline, c->hotline);
}

// A timer has no spool item, so this acts as if an item with the call's alias had opened the alert.
static void miss_under_alias(struct wf_op *op, Wf__HotlineCall *c, const char *region,
                             wf_unix_ms at)
{
    const Wf__SpoolItem *outer = op->spooled;
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT;

    item.id = (uint64_t)alias_of(c->id);
    item.at_ms = at;
    item.region = region;
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO spooled VALUES(?, ?, ?, 0)", "iii",
              (int64_t)item.id, at, wf_alert_number(c->alert_id));
    op->spooled = &item;
    if (c->state == WF__HOTLINE_CALL_STATE__WAITING)
        miss(op, hotline_of(op, c), c);
    op->spooled = outer;
}

static void merge_alias(struct wf_op *op, uint64_t alias, wf_unix_ms at)
{
    struct wf_db *db = &op->s->db;

    if (alias < WF_PROVISIONAL)
        return;
    Wf__HotlineCall *c = first_call(
        db, op->arena,
        wf_db_query(db, "SELECT doc FROM hotline_calls WHERE alias = ?", "i", (int64_t)alias));
    if (c)
        miss_under_alias(op, c, op->spooled->region, at);
}

void wf_hotline_calls_before_merge(struct wf_op *op)
{
    const Wf__SpooledPage *page = op->spooled->page;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    for (size_t i = 0; page && i < page->n_alerts; i++)
        merge_alias(op, page->alerts[i], page->since_ms > 0 ? page->since_ms : page->made_ms);
    merge_alias(op, op->spooled->alert, op->spooled->at_ms);
}

void wf_hotline_call_fall_due(struct wf_op *op, const char *id)
{
    Wf__HotlineCall *c = wf_hotline_call_find(&op->s->db, op->arena, id);

    if (!c || c->state != WF__HOTLINE_CALL_STATE__WAITING)
        wf_db_run(&op->s->db, "DELETE FROM hotline_calls WHERE call = ?", "s", id);
    else if (op->s->alone)
        miss_under_alias(op, c, op->s->alone->region, op->due_at);
    else if (op->time - op->due_at > WF_LATE_MS)
        wf_due_set(op, WF_DUE_HOTLINE_CALL, id, op->time + MERGE_MS);
    else
        miss(op, hotline_of(op, c), c);
}

void wf_hotline_calls_abandon(struct wf_op *op, const Wf__Hotline *h)
{
    static const char waiting[] = "SELECT doc FROM hotline_calls INDEXED BY hotline_calls_waiting"
                                  " WHERE hotline = ? AND waiting ORDER BY id";
    struct wf_db *db = &op->s->db;

    for (Wf__HotlineCall *c;
         (c = first_call(db, op->arena, wf_db_query(db, waiting, "s", h->name)));)
        miss(op, h, c);
}

// --- reports ---

static bool check_report(struct wf_op *op, const Wf__HotlineReport *r)
{
    wf_need_line(op, "call", r->call, 1, WF_HOTLINE_CALL_ID_LEN);
    wf_need_line(op, "caller", r->caller, 0, WF_NAME_MAX);
    wf_need_range(op, "state", r->state, WF__HOTLINE_CALL_STATE__WAITING,
                  WF__HOTLINE_CALL_STATE__VOICEMAIL);
    wf_need_range(op, "contacts", r->n_contacts, r->state == WF__HOTLINE_CALL_STATE__ANSWERED,
                  WF_HOTLINE_RINGS_MAX);
    wf_need_range(op, "wait_seconds", r->wait_seconds, 0, WAIT_MAX_S);
    wf_need_line(op, "recording_id", r->recording_id, 0, WF_ACCOUNT_MAX);
    wf_need_url(op, "recording_url", r->recording_url, 0);
    return wf_fits(op);
}

static Wf__HotlineCall *new_call(struct wf_op *op, const Wf__Hotline *h, const Wf__HotlineReport *r)
{
    Wf__HotlineCall *c = WF_NEW(op->arena, Wf__HotlineCall, wf__hotline_call__init);

    c->id = r->call;
    c->hotline = h->name;
    c->provider = h->provider;
    c->caller = r->caller;
    c->called_at = wf_arena_time(op->arena, wf_when(op));
    c->state = WF__HOTLINE_CALL_STATE__WAITING;
    return c;
}

static void note_rings(struct wf_op *op, Wf__HotlineCall *c, const Wf__HotlineReport *r)
{
    // The call has moved on from the person who pressed the key, so they were not connected.
    if (c->state == WF__HOTLINE_CALL_STATE__ANSWERED && r->unconnected > c->unconnected) {
        c->state = WF__HOTLINE_CALL_STATE__WAITING;
        c->answered_by = "";
        wf_due_set(op, WF_DUE_HOTLINE_CALL, c->id, op->time);
    }
    c->unconnected = MAX(c->unconnected, r->unconnected);
    for (; c->n_rung < r->n_contacts; c->n_rung++) {
        const Wf__Contact *phone = wf_contact_read(&op->s->db, op->arena, r->contacts[c->n_rung]);
        c->rung = wf_arena_grow(op->arena, c->rung, c->n_rung,
                                wf_arena_text(op->arena, phone ? phone->user : "(deleted)"));
    }
}

static void extend_wait(struct wf_op *op, const Wf__HotlineCall *c, uint32_t seconds)
{
    wf_unix_ms until = wf_when(op) + (int64_t)seconds * 1000;

    if (op->spooled && !op->s->alone)
        until = MAX(until, op->time + MERGE_MS);
    if (until > wf_due_at(&op->s->db, WF_DUE_HOTLINE_CALL, c->id))
        wf_due_set(op, WF_DUE_HOTLINE_CALL, c->id, until);
}

static void note_answer(struct wf_op *op, Wf__HotlineCall *c, const Wf__HotlineReport *r)
{
    const char *contact = wf_contact_id(op->arena, r->contacts[r->n_contacts - 1]);
    struct wf_alert a;

    if (c->state == WF__HOTLINE_CALL_STATE__VOICEMAIL || r->n_contacts <= c->unconnected ||
        wf_orphaned(&op->s->db, contact) || !wf_provider_trusted(op, c->provider, wf_when(op)))
        return;
    c->state = WF__HOTLINE_CALL_STATE__ANSWERED;
    c->answered_by = c->rung[r->n_contacts - 1];
    c->unconnected = (uint32_t)r->n_contacts - 1;
    if (load_open_alert(op, c, &a))
        wf_alert_end(
            op, &a, &wf_the_pager,
            wf_arena_printf(op->arena, "%s took the call", wf_display_name(op, c->answered_by)));
}

static void note_message(struct wf_op *op, const Wf__Hotline *h, Wf__HotlineCall *c,
                         const Wf__HotlineReport *r)
{
    bool first = c->state != WF__HOTLINE_CALL_STATE__VOICEMAIL;

    if (wf_has_schema(op, WF_SCHEMA_5) && wf_hotline_call_is_redacted(c))
        return; // a late or repeated report must not bring the message back
    c->state = WF__HOTLINE_CALL_STATE__VOICEMAIL;
    c->answered_by = "";
    if (*r->recording_id || !*c->recording_url) {
        c->recording_id = r->recording_id;
        c->recording_url = r->recording_url;
    }
    if (!strstr(c->transcript, r->transcript))
        c->transcript = wf_signal_line(op->arena,
                                       wf_arena_printf(op->arena, "%s%s%s", c->transcript,
                                                       *c->transcript ? " " : "", r->transcript),
                                       WF_HOTLINE_TRANSCRIPT_MAX);
    raise_alert(op, h, c, first);
}

void wf_hotline_report(struct wf_op *op, const Wf__HotlineReport *report)
{
    if (!check_report(op, report))
        return;
    const Wf__Hotline *h = (void *)wf_need_thing(op, &wf_kind_hotline, "hotline", report->hotline);
    Wf__HotlineCall *c = wf_hotline_call_find(&op->s->db, op->arena, report->call);

    if (!h || (!c && report->only_if_known))
        return;
    wf_streak_reset(op, WF_STREAK_HOTLINE, h->name);
    wf_streak_reset(op, WF_STREAK_HOTLINE_URL, h->name);
    c = c ? c : new_call(op, h, report);
    note_rings(op, c, report);
    bool waiting = c->state == WF__HOTLINE_CALL_STATE__WAITING;

    if (report->state == WF__HOTLINE_CALL_STATE__ANSWERED) {
        note_answer(op, c, report);
    } else if (report->state == WF__HOTLINE_CALL_STATE__VOICEMAIL) {
        note_message(op, h, c, report);
    } else if (report->state == WF__HOTLINE_CALL_STATE__MISSED && !*c->answered_by) {
        c->state = waiting ? WF__HOTLINE_CALL_STATE__MISSED : c->state;
        raise_alert(op, h, c, waiting);
    }
    if (c->state == WF__HOTLINE_CALL_STATE__WAITING)
        extend_wait(op, c, report->wait_seconds);
    store(op, c);
}

int wf_query_hotline_calls(struct wf_state_reader *r, const Wf__ListHotlineCallsRequest *q,
                           ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListHotlineCallsResponse *answer =
        WF_NEW(&r->arena, Wf__ListHotlineCallsResponse, wf__list_hotline_calls_response__init);
    ProtobufCMessage *hotline;
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc == WF_OK)
        rc = wf_thing_get(r, &wf_kind_hotline, q->name, &hotline, err);
    if (rc != WF_OK)
        return rc;
    answer->calls = wf_reader_rows(r, page.size);
    sqlite3_stmt *rows = wf_db_query(
        r->db, "SELECT doc, id FROM hotline_calls WHERE hotline = ? AND id < ? ORDER BY id DESC",
        "si", q->name, page.below);
    while (wf_db_next(r->db, rows)) {
        Wf__HotlineCall *c = wf_row_doc(r->db, &r->arena, &wf__hotline_call__descriptor, rows);
        if (!c || !wf_page_take(&page, &c->base, sqlite3_column_int64(rows, 1)))
            break;
        answer->calls[answer->n_calls++] = c;
    }
    wf_db_done(rows);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
