// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/webhook.h"

#include <string.h>
#include <strings.h>

#include "base/limits/outbound.h"
#include "domain/pager/event_type.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/secret_loss.h"
#include "domain/pager/webhook_body.h"
#include "state/auth/grants.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/outbound/filter.h"
#include "state/self_monitoring/owners.h"
#include "state/services/memo.h"
#include "state/services/service_names.h"
#include "state/alert_rules/silence.h"

enum { SEAL_BYTES = 64 }; // nonce, tag and the key's fingerprint

static struct wf_subscription subscription(const char *name)
{
    return (struct wf_subscription){WF_WEBHOOK, name};
}

// --- settings ------------------------------------------------------------------------------------

static void check_header_name(struct wf_op *op, const char *field, const char *name)
{
    static const char letters[] =
        "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-_";
    static const char *const reserved[] = {"Connection",
                                           "Content-Length",
                                           "Content-Type",
                                           "Expect",
                                           "Host",
                                           "Idempotency-Key",
                                           "Transfer-Encoding",
                                           "Watchfire-Event",
                                           "Watchfire-Signature"};
    size_t n = strspn(name, letters);

    if (n == 0 || n > WF_NAME_MAX || name[n] != '\0')
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                        "a header's name may only contain letters, digits, - and _");
    for (size_t i = 0; i < sizeof reserved / sizeof *reserved; i++)
        if (strcasecmp(name, reserved[i]) == 0)
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                            "Watchfire sets the %s header itself: remove it", reserved[i]);
}

static void check_header(struct wf_op *op, const char *header)
{
    char *value = wf_arena_text(op->arena, header);
    const char *name = strsep(&value, ":");

    if (!wf_need_line(op, "headers", header, 1, WF_URL_MAX))
        return;
    if (!value || value[strspn(value, " ")] == '\0')
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "headers", 0,
                        "a header must look like \"Accept: application/json\"");
    else if (strcasecmp(name, "Authorization") == 0 || strcasecmp(name, "Cookie") == 0)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "headers", 0,
                        "every user can read these headers: set %s as a secret header", name);
    else
        check_header_name(op, "headers", name);
}

static void check_event(struct wf_op *op, const char *pattern)
{
    bool follow_ups = wf_has_schema(op, WF_SCHEMA_9);
    const char *const *const lists[] = {wf_event_types, follow_ups ? wf_follow_up_types : NULL,
                                        NULL};
    const char *known =
        follow_ups ? "alert.*, incident.*, action.*, postmortem.*" : "alert.*, incident.*";

    for (size_t i = 0; lists[i]; i++)
        for (const char *const *type = lists[i]; *type; type++) {
            if (wf_event_type_matches(pattern, *type))
                return;
            known = wf_arena_printf(op->arena, "%s, %s", known, *type);
        }
    wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "events", 0, "unknown event type \"%s\": use %s",
                    pattern, known);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Webhook *w = (Wf__Webhook *)thing;
    const Wf__Webhook *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_webhook, w->name);
    // No URL parser: the result must not depend on a library's version.
    const char *host = strstr(w->url, "://");

    if (!wf_need_all_scopes(op, "a webhook"))
        return;
    if (!old)
        wf_subscription_need_room(op, subscription(w->name), WF_WEBHOOKS_MAX);
    if (wf_need_url(op, "url", w->url, 1) && host && host[3 + strcspn(host + 3, "/@")] == '@')
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "every user can read the URL: put the user and password in a secret "
                        "Authorization header");
    if (wf_need_names(op, "events", w->events, w->n_events))
        for (size_t i = 0; i < w->n_events; i++)
            check_event(op, w->events[i]);
    wf_need_names(op, "services", w->services, w->n_services);
    wf_take_matchers(op, &w->matchers, &w->n_matchers, old ? old->matchers : NULL,
                     old ? old->n_matchers : 0);
    wf_need_matchers(op, w->matchers, w->n_matchers);
    if (wf_need_range(op, "headers", w->n_headers, 0, WF_WEBHOOK_HEADERS_MAX))
        for (size_t i = 0; i < w->n_headers; i++)
            check_header(op, w->headers[i]);
    if (!wf_need_text(op, "body_template", w->body_template, 0, WF_WEBHOOK_TEMPLATE_MAX))
        return;
    const char *fault = wf_webhook_template_fault(op->arena, w->body_template, op->s->schema);
    if (fault)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "body_template", 0,
                        "the body template cannot be used: %s", fault);
}

static void take_ownership(struct wf_op *op, const char *name)
{
    wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_WEBHOOK,
                                            .name = name,
                                            .what = "outgoing webhook",
                                            .role = WF__ROLE__ADMIN});
}

static const char *slot_label(struct wf_arena *a, const char *slot)
{
    if (strcmp(slot, WF_SLOT_URL_SUFFIX) == 0)
        return "URL suffix";
    return *slot ? wf_arena_printf(a, "secret header %s", slot) : "signing key";
}

// Deletes the secrets, which were set for another server. False if there were none.
static bool delete_secrets(struct wf_op *op, const Wf__Webhook *w)
{
    struct wf_db *db = &op->s->db;
    Wf__Webhook copy = *w; // for the event, so that the revision stays
    const char *list = "";
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT slot FROM webhook_secrets WHERE webhook = ? ORDER BY slot", "s", w->name);

    while (wf_db_next(db, q))
        list = wf_arena_printf(op->arena, "%s%s%s", list, *list ? ", " : "",
                               slot_label(op->arena, wf_db_text(q, 0)));
    if (!*list)
        return false;
    wf_db_run(db, "DELETE FROM webhook_secrets WHERE webhook = ?", "s", w->name);
    wf_thing_event(op, WF__CONFIG_ACTION__UPDATED, &copy.base,
                   wf_arena_printf(op->arena,
                                   "%s moved webhook %s to another server, which deleted its "
                                   "secrets. Set them again: %s",
                                   op->display, w->name, list));
    return true;
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Webhook *old = before, *w = after;

    if (!w) {
        wf_outbound_forget(op, subscription(old->name));
        wf_db_run(&op->s->db, "DELETE FROM webhook_secrets WHERE webhook = ?", "s", old->name);
        return;
    }
    if (!old || strcmp(old->url, w->url) != 0)
        take_ownership(op, w->name);
    if (w->disabled)
        wf_outbound_discard(op, subscription(w->name), NULL);
    if (old && wf_has_schema(op, WF_SCHEMA_4) && wf_loses_secrets(before, after) &&
        delete_secrets(op, w))
        return; // setting a secret ends the pauses before retries
    wf_outbound_retry_now(op, subscription(w->name));
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Webhook *w = (Wf__Webhook *)thing;
    Wf__OutboundStatus *s = w->condition =
        wf_outbound_status(r->db, &r->arena, subscription(w->name));
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT slot FROM webhook_secrets WHERE webhook = ? ORDER BY slot", "s", w->name);

    while (wf_db_next(r->db, q)) {
        char *slot = wf_arena_text(&r->arena, wf_db_text(q, 0));
        if (strcmp(slot, WF_SLOT_SIGNING_KEY) == 0)
            s->has_signing_key = true;
        else if (strcmp(slot, WF_SLOT_URL_SUFFIX) == 0)
            s->has_url_suffix = true;
        else
            s->secret_headers =
                wf_arena_grow(&r->arena, s->secret_headers, s->n_secret_headers++, slot);
    }
}

const struct wf_kind wf_kind_webhook = {
    .service = &wf__webhook_service__descriptor,
    .type = &wf__webhook__descriptor,
    .names = {{.field = "services", .kind = &wf_kind_service}},
    .check = check,
    .changed = changed,
    .complete = complete,
};

static void check_secret_header(struct wf_op *op, const Wf__SetWebhookSecretCommand *c)
{
    int64_t others = wf_db_int(
        &op->s->db, 0,
        "SELECT count(*) FROM webhook_secrets WHERE webhook = ? AND slot NOT IN (?, ?, ?)", "ssss",
        c->name, c->header, WF_SLOT_SIGNING_KEY, WF_SLOT_URL_SUFFIX);

    check_header_name(op, "header", c->header);
    if (c->url_suffix)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "url_suffix", 0,
                        "a secret is either a header or a URL suffix: set them separately");
    if (others >= WF_WEBHOOK_HEADERS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "header", WF_WEBHOOK_HEADERS_MAX,
                        "a webhook can have at most %d secret headers", WF_WEBHOOK_HEADERS_MAX);
}

void wf_webhook_secret_set(struct wf_op *op, const Wf__SetWebhookSecretCommand *c)
{
    const char *slot = c->url_suffix ? WF_SLOT_URL_SUFFIX : c->header;
    struct wf_db *db = &op->s->db;

    if (!wf_need_all_scopes(op, "a webhook's secret"))
        return;
    ProtobufCMessage *w = wf_need_thing(op, &wf_kind_webhook, "name", c->name);
    if (w && *c->header)
        check_secret_header(op, c);
    if (!wf_fits(op) || !wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES))
        return;
    if (c->sealed.len > 0)
        wf_db_run(db, "REPLACE INTO webhook_secrets VALUES(?, ?, ?)", "ssb", c->name, slot,
                  c->sealed.data, c->sealed.len);
    else
        wf_db_run(db, "DELETE FROM webhook_secrets WHERE webhook = ? AND slot = ?", "ss", c->name,
                  slot);
    // The event has a copy, so the revision stays and an open editor sees no conflict.
    wf_thing_event(op, WF__CONFIG_ACTION__UPDATED, w,
                   wf_arena_printf(op->arena, "%s %s the %s of webhook %s", op->display,
                                   c->sealed.len > 0 ? "set" : "removed",
                                   slot_label(op->arena, slot), c->name));
    wf_outbound_retry_now(op, subscription(c->name));
    // The secret selects the receiving account. A suspended webhook may have an attacker's URL.
    if (*slot && c->sealed.len > 0 &&
        !wf_orphaned(db, wf_subscription_id(op->arena, subscription(c->name))))
        take_ownership(op, c->name);
}

// --- deliveries ----------------------------------------------------------------------------------

static void enqueue(struct wf_op *op, const char *name, uint64_t seq)
{
    wf_outbound_add(op, subscription(name), wf_subscription_id(op->arena, subscription(name)), "",
                    seq);
}

void wf_webhook_test(struct wf_op *op, const Wf__TestWebhookRequest *r)
{
    if (wf_need_thing(op, &wf_kind_webhook, "name", r->name) &&
        wf_outbound_begin_test(op, subscription(r->name)))
        enqueue(op, r->name, 0);
}

static bool wants_alert(struct wf_op *op, const Wf__Webhook *w, const Wf__Event *e,
                        const Wf__Alert *m)
{
    int64_t steps = WF_ROUTE_STEPS;
    // An alert about a failed delivery would cause the next failure.
    bool loops = strcmp(m->service, WF_OWNERS_SERVICE) == 0 &&
                 strncmp(m->signal->key, WF_OUTBOUND_ALERT, strlen(WF_OUTBOUND_ALERT)) == 0;
    bool ignored = e->pager->action == WF__PAGER_ACTION__ACKNOWLEDGED &&
                   m->state == WF__ALERT_STATE__TRIGGERED;

    if (!*m->service || loops || ignored ||
        (w->n_services > 0 && !wf_list_contains(w->services, w->n_services, m->service)))
        return false;
    const Wf__Service *service = wf_memo_service(op, m->service); // NULL: deleted
    bool matches =
        service ? wf_service_matchers_test(op->arena, w->matchers, w->n_matchers, service,
                                           m->signal, WF_ANY_RECIPIENT, &steps) == WF_MATCH_YES
                : wf_matchers_match(w->matchers, w->n_matchers, m->service, m->signal, &steps);
    op->work += steps < WF_ROUTE_STEPS / 2;
    return matches;
}

static bool wants_type(const Wf__Webhook *w, const char *type)
{
    bool wanted = w->n_events == 0;

    for (size_t i = 0; !wanted && i < w->n_events; i++)
        wanted = wf_event_type_matches(w->events[i], type);
    return wanted;
}

bool wf_webhook_wants(struct wf_db *db, const Wf__Webhook *w, const Wf__Incident *inc,
                      const char *type)
{
    struct wf_incident_filter filter = {subscription(w->name), w->min_severity, w->services,
                                        w->n_services};

    return !w->disabled && wf_filter_matches(db, &filter, inc) && wants_type(w, type);
}

void wf_webhook_offer(struct wf_op *op, const char *name, const Wf__Event *e,
                      const Wf__Alert *alert, const Wf__Incident *inc)
{
    const Wf__Webhook *w = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_webhook, name);

    if (!w || w->disabled || e->what_case == WF__EVENT__WHAT_STATUS_CHANGED)
        return;
    if (e->what_case == WF__EVENT__WHAT_POSTMORTEM || e->what_case == WF__EVENT__WHAT_ACTION) {
        // A webhook without a list of events may be set up to open a ticket for whatever it gets.
        if (w->n_events > 0 && wf_follow_up_type(e) &&
            wf_webhook_wants(&op->s->db, w, inc, wf_follow_up_type(e)))
            enqueue(op, name, e->seq);
        return;
    }
    struct wf_incident_filter filter = {subscription(name), w->min_severity, w->services,
                                        w->n_services};
    if (alert ? !wants_alert(op, w, e, alert) : !wf_filter_matches(&op->s->db, &filter, inc))
        return;
    if (inc)
        wf_filter_follow(op, filter.of, e, inc);
    if (wants_type(w, wf_event_type(e)))
        enqueue(op, name, e->seq);
}
