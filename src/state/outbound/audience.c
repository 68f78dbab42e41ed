// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/audience.h"

#include "base/limits/posts.h"
#include "base/limits/state.h"
#include "base/text/words.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "state/auth/grants.h"
#include "state/core/events/events.h"
#include "state/core/incident_ids.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/outbound/filter.h"
#include "state/outbound/queue.h"
#include "state/outbound/stakeholder.h"
#include "state/outbound/webhook.h"
#include "state/responders/muster.h"
#include "state/chat/messages/incident_channel.h"
#include "state/degraded/spooled.h"

enum { LINES_MAX = 6, NAMES_SHOWN = 10 };

struct audience {
    struct wf_db *db;
    struct wf_arena *a;
    const char **lines;
    size_t n_lines;
    const char *names[NAMES_SHOWN + 1]; // of the next line
    size_t n_names;
};

static void add_name(struct audience *to, const char *name)
{
    if (to->n_names < NAMES_SHOWN)
        to->names[to->n_names] = name;
    to->n_names++;
}

static void end_line(struct audience *to, const char *label)
{
    if (to->n_names > NAMES_SHOWN) {
        to->names[NAMES_SHOWN] = wf_arena_printf(to->a, "%zu more", to->n_names - NAMES_SHOWN);
        to->n_names = NAMES_SHOWN + 1;
    }
    if (to->n_names > 0)
        to->lines[to->n_lines++] = wf_arena_printf(to->a, "%s: %s", label,
                                                   wf_bulletin_list(to->a, to->names, to->n_names));
    to->n_names = 0;
}

static sqlite3_stmt *all_of(struct wf_db *db, int64_t kind)
{
    return wf_db_query(db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i", kind);
}

static bool is_active(const struct audience *to, int64_t kind, const char *name)
{
    return !wf_orphaned(to->db, wf_subscription_id(to->a, (struct wf_subscription){kind, name}));
}

static void add_stakeholders(struct audience *to, const Wf__Incident *inc, Wf__PostKind kind)
{
    for (sqlite3_stmt *q = all_of(to->db, WF_STAKEHOLDER); wf_db_next(to->db, q);) {
        const Wf__Stakeholder *s = wf_row_doc(to->db, to->a, &wf__stakeholder__descriptor, q);
        if (!s || !wf_stakeholder_wants(to->db, s, inc) ||
            !is_active(to, WF_STAKEHOLDER, s->name) ||
            (kind == WF__POST_KIND__STATUS && !s->customer_updates))
            continue;
        size_t n = s->n_emails + (*s->chat_provider != '\0');
        add_name(to, wf_arena_printf(to->a, "%s (%zu address%s)",
                                     wf_text_or(s->display_name, s->name), n, n == 1 ? "" : "es"));
    }
    end_line(to, "Stakeholders");
}

static void add_webhooks(struct audience *to, const Wf__Incident *inc, const char *type)
{
    for (sqlite3_stmt *q = all_of(to->db, WF_WEBHOOK); wf_db_next(to->db, q);) {
        const Wf__Webhook *w = wf_row_doc(to->db, to->a, &wf__webhook__descriptor, q);
        if (w && wf_webhook_wants(to->db, w, inc, type) && is_active(to, WF_WEBHOOK, w->name))
            add_name(to, wf_text_or(w->display_name, w->name));
    }
    end_line(to, "Outgoing webhooks");
}

static void add_chat(struct audience *to, uint64_t incident, bool announced)
{
    struct wf_incident_channel created;
    bool own = false, general = false;

    WF_EACH_CHAT (chat)
        own |= wf_incident_channel_read(to->db, to->a, chat, incident, &created) && *created.id;
    for (sqlite3_stmt *q = all_of(to->db, WF__CONFIG_CHANGED__THING_PROVIDER);
         wf_db_next(to->db, q);) {
        const Wf__Provider *p = wf_row_doc(to->db, to->a, &wf__provider__descriptor, q);
        own |= p && !p->disabled && p->n_incident_channels > 0;
        general |= p && !p->disabled && *p->chat_channel;
    }
    if (general && announced)
        add_name(to, "the announcement channel");
    if (own)
        add_name(to, "the incident's channel");
    end_line(to, "Chat");
}

static void add_customers(struct audience *to)
{
    const Wf__Site *site = wf_rows_doc(to->db, to->a, &wf__site__descriptor,
                                       all_of(to->db, WF__CONFIG_CHANGED__THING_SITE));
    long long n = wf_db_int(to->db, 0, "SELECT count(*) FROM subscribers WHERE confirmed = 1", "");

    if (!site)
        return;
    add_name(to, "this server's status page");
    if (*site->publish)
        add_name(to, "the mirror");
    if (n > 0)
        add_name(to, wf_arena_printf(to->a, "up to %lld subscriber%s", n, n == 1 ? "" : "s"));
    end_line(to, "Customers");
}

static const Wf__Incident *planned_incident(struct audience *to,
                                            const Wf__GetRecipientsRequest *req)
{
    Wf__Incident *inc = WF_NEW(to->a, Wf__Incident, wf__incident__init);
    Wf__Alert *m =
        wf_alert_read(to->db, to->a, wf_spooled_alert(to->db, wf_alert_number(req->alert_id)));

    inc->severity = req->severity;
    inc->services = req->services;
    inc->n_services = req->n_services < WF_LIST_MAX ? req->n_services : WF_LIST_MAX;
    if (m)
        wf_muster_fill_facts(to->a, m, inc);
    if (inc->severity == 0)
        inc->severity = WF__SEVERITY__SEV3;
    return inc;
}

// Adds the stakeholders, webhooks and channels that hear of a change. inc is the changed incident.
static void add_followers(struct audience *to, const Wf__Incident *inc, Wf__PostKind kind,
                          bool announced)
{
    bool severity = kind == WF__POST_KIND__SEVERITY;

    if (kind == WF__POST_KIND__ROLE_OFFER)
        return;
    if (kind != WF__POST_KIND__ROLE) {
        add_stakeholders(to, inc, kind);
        add_webhooks(to, inc, severity ? "incident.updated" : "incident.state_changed");
    }
    if (!severity && !inc->visibility)
        add_chat(to, wf_incident_number(inc->id), announced);
}

// For a change of a role, the state or the severity. False if it needs a quorum.
static bool add_for_change(struct audience *to, Wf__Incident inc,
                           const Wf__GetRecipientsRequest *req)
{
    Wf__PostKind kind = req->post_kind;
    bool severity = kind == WF__POST_KIND__SEVERITY;

    if (wf_schema_version(to->db) < WF_SCHEMA_7 || inc.resolved_at ||
        (severity && (req->severity == 0 || req->severity >= inc.severity)) ||
        (kind == WF__POST_KIND__CONFIRMATION && inc.state >= WF__INCIDENT_STATE__CONFIRMED))
        return false;
    if (kind == WF__POST_KIND__ROLE_OFFER)
        to->lines[to->n_lines++] = "The person to whom you offer the role, by a page";
    inc.severity = severity ? req->severity : inc.severity;
    add_followers(to, &inc, kind,
                  kind == WF__POST_KIND__ROLE || kind == WF__POST_KIND__CONFIRMATION);
    return true;
}

const char **wf_audience_of_post(struct wf_db *db, struct wf_arena *a,
                                 const Wf__GetRecipientsRequest *req, size_t *n)
{
    struct audience to = {
        .db = db, .a = a, .lines = (const char **)wf_arena_calloc(a, LINES_MAX, sizeof(char *))};
    uint64_t number = wf_incident_resolve(db, wf_incident_number(req->incident_id));
    const Wf__Incident *inc = wf_incident_read(db, a, number, false);
    Wf__PostKind kind = req->post_kind;
    bool is_change = kind >= WF__POST_KIND__ROLE_OFFER && kind <= WF__POST_KIND__SEVERITY;

    if ((wf_is_private(inc) && kind != WF__POST_KIND__STATUS) ||
        (is_change && !(inc && add_for_change(&to, *inc, req)))) { // such a post needs a quorum
        *n = 0;
        return to.lines;
    }
    if (!inc)
        inc = planned_incident(&to, req);
    if (kind == WF__POST_KIND__STATUS) {
        if (!inc->drill)
            add_customers(&to);
        add_stakeholders(&to, inc, kind);
        add_webhooks(&to, inc, "incident.status_posted");
    } else if (kind != WF__POST_KIND__NOTE && !is_change) {
        add_stakeholders(&to, inc, kind);
        add_webhooks(&to, inc,
                     kind == WF__POST_KIND__SITREP ? "incident.sitrep" : "incident.declared");
    }
    if (kind != WF__POST_KIND__NOTE && !is_change && !inc->visibility)
        add_chat(&to, number, number == 0);
    to.lines[to.n_lines++] = "People who open the incident on this server";
    *n = to.n_lines;
    return to.lines;
}

static Wf__PostKind kind_of(const Wf__Event *e)
{
    switch (e->what_case) {
    case WF__EVENT__WHAT_DECLARED:
        return WF__POST_KIND__DECLARATION;
    case WF__EVENT__WHAT_STATUS:
        return WF__POST_KIND__STATUS;
    case WF__EVENT__WHAT_NOTE:
        return WF__POST_KIND__NOTE;
    case WF__EVENT__WHAT_ROLE:
        return e->role->action == WF__ROLE_ACTION__OFFERED ? WF__POST_KIND__ROLE_OFFER
                                                           : WF__POST_KIND__ROLE;
    case WF__EVENT__WHAT_STATE_CHANGED:
        return WF__POST_KIND__CONFIRMATION;
    case WF__EVENT__WHAT_UPDATED:
        return WF__POST_KIND__SEVERITY;
    default:
        return WF__POST_KIND__SITREP;
    }
}

static const char *join_lines(struct wf_arena *a, const char **lines, size_t n)
{
    const char *all = "";

    for (size_t i = 0; i < n; i++)
        all = wf_arena_printf(a, "%s%s%s", all, i > 0 ? "; " : "", lines[i]);
    return *all ? wf_signal_line(a, all, WF_POST_LINE_MAX) : "";
}

// For a change that has been applied to inc. Never empty, because responders act on what the incident shows.
static const char *audience_of_change(struct wf_op *op, const Wf__Incident *inc, const Wf__Event *e,
                                      const Wf__CommandChange *change)
{
    const char *lines[LINES_MAX];
    struct audience to = {.db = &op->s->db, .a = op->arena, .lines = lines};
    const char *paged = change->kind == WF__COMMAND_CHANGE_KIND__OFFER  ? change->to
                        : change->kind == WF__COMMAND_CHANGE_KIND__TAKE ? change->holder
                                                                        : "";

    if (*paged)
        lines[to.n_lines++] = wf_arena_printf(op->arena, "%s, by a page", paged);
    add_followers(&to, inc, kind_of(e), *e->announcement != '\0');
    if (to.n_lines == 0)
        lines[to.n_lines++] = "People who opened the incident on that server";
    return join_lines(op->arena, lines, to.n_lines);
}

void wf_audience_record(struct wf_op *op, uint64_t seq, Wf__SpooledPost *post)
{
    struct wf_db *db = &op->s->db;
    const Wf__Event *e = wf_has_schema(op, WF_SCHEMA_7) ? wf_event_read(db, op->arena, seq) : NULL;
    Wf__GetRecipientsRequest req = WF__GET_RECIPIENTS_REQUEST__INIT;
    size_t n;

    if (!e)
        return;
    const Wf__Incident *inc = wf_incident_of_event(db, op->arena, e);
    bool declares = e->what_case == WF__EVENT__WHAT_DECLARED; // its incident is not stored yet
    bool is_public = e->what_case == WF__EVENT__WHAT_STATUS || (inc && !wf_is_private(inc));
    const char *text = is_public ? e->text : "the text is private";
    post->summary = wf_signal_line(
        op->arena, declares ? text : wf_arena_printf(op->arena, "%s: %s", e->incident_id, text),
        WF_POST_LINE_MAX);
    if (inc && post->change) {
        post->audience = audience_of_change(op, inc, e, post->change);
        return;
    }
    req.incident_id = declares ? "" : e->incident_id;
    req.severity = inc ? inc->severity : WF__SEVERITY__UNSPECIFIED;
    req.services = post->services;
    req.n_services = post->n_services;
    req.post_kind = kind_of(e);
    const char **lines = wf_audience_of_post(db, op->arena, &req, &n);
    post->audience =
        join_lines(op->arena, lines, n > 0 ? n - 1 : 0); // the last line is about the console
}

void wf_audience_pass_on(struct wf_op *op, const Wf__Incident *from, const Wf__Incident *to)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    if (!wf_has_schema(op, WF_SCHEMA_7))
        return;
    for (sqlite3_stmt *q = all_of(db, WF_STAKEHOLDER); wf_db_next(db, q);) {
        const Wf__Stakeholder *s = wf_row_doc(db, op->arena, &wf__stakeholder__descriptor, q);
        if (s && wf_stakeholder_wants(db, s, from))
            wf_filter_add(db, (struct wf_subscription){WF_STAKEHOLDER, s->name}, to);
        wf_arena_back(op->arena, mark);
    }
    for (sqlite3_stmt *q = all_of(db, WF_WEBHOOK); wf_db_next(db, q);) {
        const Wf__Webhook *w = wf_row_doc(db, op->arena, &wf__webhook__descriptor, q);
        if (w && (wf_webhook_wants(db, w, from, "incident.resolved") ||
                  wf_webhook_wants(db, w, from, "incident.status_posted")))
            wf_filter_add(db, (struct wf_subscription){WF_WEBHOOK, w->name}, to);
        wf_arena_back(op->arena, mark);
    }
}
