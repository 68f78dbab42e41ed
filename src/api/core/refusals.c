// SPDX-License-Identifier: Apache-2.0
#include "api/core/refusals.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/write.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/telemetry/log.h"
#include "base/telemetry/log_limit.h"
#include "base/text/utf8.h"
#include "net/http/browser.h"
#include "net/rpc/client_codec.h"
#include "proto/time.h"
#include "state/core/methods.h"
#include "state/members/expiring_credentials.h"

enum { KEPT = WF_AUDIT_REFUSALS_KEPT, SHARE = KEPT / 4, TOKENS = 64, CERTIFICATES = 16 };
static const wf_unix_ms HOUR_MS = 3600 * 1000;

// Equal refusals: same caller, method, target and message.
struct refusal {
    char name[WF_USER_NAME_MAX + 1];
    int kind, role;
    char method[120];
    char target[120];
    uint32_t code;
    char message[300];
    struct wf_seldom seldom;
    // Refusals not yet recorded. They are recorded at once if due, else when they stop or after an
    // hour.
    uint32_t count;
    wf_unix_ms at; // time of the first of them
    bool due;
};

// A token whose use was reported, or is about to be.
struct token_use {
    char id[24];
    wf_unix_ms told;
    bool due;
};

// The same for a client certificate that expires soon.
struct certificate_use {
    char user[WF_USER_NAME_MAX + 1];
    wf_unix_ms issued, expires, told;
    bool due;
};

struct wf_refusals {
    struct refusal items[KEPT];
    uint32_t more; // refusals that could not be stored or added to a similar one
    struct token_use tokens[TOKENS];
    unsigned next_token;
    struct certificate_use certificates[CERTIFICATES];
    struct wf_expired_use expired[TOKENS];
    unsigned n_expired;
    bool under_way; // one proposal at a time, so that none pile up without a leader
    struct wf_seldom failures;
};

struct wf_refusals *wf_refusals_new(void)
{
    return calloc(1, sizeof(struct wf_refusals));
}

void wf_refusals_free(struct wf_refusals *r)
{
    free(r);
}

static uint64_t now_ms(void)
{
    return wf_clock_mono_ns() / 1000000;
}

static bool alike(const struct refusal *a, const struct refusal *b)
{
    return strcmp(a->method, b->method) == 0 && a->code == b->code;
}

static bool same(const struct refusal *a, const struct refusal *b)
{
    return alike(a, b) && strcmp(a->target, b->target) == 0 && strcmp(a->message, b->message) == 0;
}

// Returns the entry to reuse: preferably one that is fully recorded, and the oldest of these. NULL
// if all are due.
static struct refusal *least(struct wf_refusals *r)
{
    struct refusal *least = NULL;
    for (struct refusal *x = r->items; x < r->items + KEPT; x++)
        if (!x->due &&
            (!least || (x->count > 0) < (least->count > 0) ||
             ((x->count > 0) == (least->count > 0) && x->seldom.last_ms < least->seldom.last_ms)))
            least = x;
    return least;
}

// Returns the entry with which to count a refusal: an equal one, or a new one. If there is no room,
// or if the caller has WF_AUDIT_REFUSALS_OF_ONE, returns a similar one. The first refusal of a
// method gets an entry of its own, up to the caller's SHARE: harmless refusals must not hide another
// kind, nor one caller's those of others. NULL if there is no entry.
static struct refusal *remember(struct wf_refusals *r, const struct refusal *it)
{
    static const struct refusal further = {
        .method = "(further methods)",
        .code = WF_PERMISSION_DENIED,
        .message = "refused, too, at more methods than this node remembers"};
    struct refusal *like = NULL, *own = NULL, *place;
    unsigned n = 0;
    for (struct refusal *x = r->items; x < r->items + KEPT; x++) {
        if (strcmp(x->name, it->name) != 0)
            continue;
        if (same(x, it))
            return x;
        if (x->count == 0 && wf_seldom_is_over(&x->seldom, now_ms()))
            continue;
        n++;
        own = x;
        like = alike(x, it) ? x : like;
    }
    if (!like && n >= SHARE && strcmp(it->method, further.method) != 0) {
        struct refusal rest = further;
        strcpy(rest.name, it->name);
        rest.kind = it->kind;
        rest.role = it->role;
        return remember(r, &rest);
    }
    place = !like || n < WF_AUDIT_REFUSALS_OF_ONE ? least(r) : NULL;
    if (!place)
        return like ? like : own;
    r->more += place->count;
    *place = *it;
    return place;
}

static void note(struct wf_api *api, const struct wf_principal *who, const char *method,
                 const char *target, const struct wf_err *why, bool audited)
{
    WF_ASSERT(why->code != WF_OK);
    struct refusal it = {.code = why->code}, *x;
    uint64_t before;
    wf_metric_add(api->m.refused, 1);
    wf_utf8_copy(it.name, sizeof it.name, who ? who->name : "");
    it.kind = who ? who->kind : 0;
    it.role = who ? who->role : 0;
    wf_utf8_copy(it.method, sizeof it.method, method);
    wf_utf8_copy(it.target, sizeof it.target, target);
    wf_utf8_copy(it.message, sizeof it.message, why->msg);
    x = remember(api->refusals, &it);
    if (!x) {
        api->refusals->more += audited;
        return;
    }
    if (audited && x->count++ == 0)
        x->at = wf_api_time(api);
    if (!wf_seldom(&x->seldom, now_ms(), &before))
        return;
    x->due |= audited;
    wf_log(WF_LOG_WARN, "refused", "actor", it.name, "method", method, "code",
           wf_code_name((int)why->code), "reason", why->reason, "why", why->msg, "times_not_logged",
           wf_log_u(before), NULL);
}

void wf_refused(struct wf_api *api, const struct wf_principal *who, const char *method,
                const char *target, const struct wf_err *why)
{
    note(api, who, method, target, why, true);
}

// True if the console has called without a session, or with one that has ended.
static bool needs_login(const struct wf_request *r, const struct wf_err *why)
{
    return r->ex && !wf_request_header(r, "authorization") &&
           wf_browser_origin(r->ex) == WF_ORIGIN_OWN &&
           (wf_reason_is(why->reason, WF_WHY_NO_CREDENTIALS) ||
            wf_reason_is(why->reason, WF_WHY_UNKNOWN_TOKEN) ||
            wf_reason_is(why->reason, WF_WHY_TOKEN_EXPIRED) ||
            wf_reason_is(why->reason, WF_WHY_TOKEN_REVOKED));
}

static void keep_expired_use(struct wf_refusals *r, const char *id, bool would_page)
{
    struct wf_expired_use *use = r->expired, *end = use + r->n_expired;
    while (use < end && (strcmp(use->token_id, id) != 0 || use->would_page != would_page))
        use++;
    if (use < end) {
        use->count++;
    } else if (r->n_expired < TOKENS) {
        r->expired[r->n_expired++] = (struct wf_expired_use){.would_page = would_page, .count = 1};
        wf_utf8_copy(use->token_id, sizeof use->token_id, id);
    }
}

const struct wf_expired_use *wf_refusals_take_expired(struct wf_refusals *r)
{
    return r->n_expired > 0 ? &r->expired[--r->n_expired] : NULL;
}

// A person at a terminal sees the error, but a monitoring system loses its alerts unnoticed.
static void count_expired_token(struct wf_api *api, const struct wf_principal *who,
                                struct wf_call *call)
{
    const char *path = wf_call_method(call)->path;
    if (who->session || wf_call_metadata(call, WF_INTERACTIVE_HEADER))
        return;
    // A token that could never send an alert must not be able to wake the operators.
    if (wf_method_is(path, WF_TRAIT_RAISES | WF_TRAIT_MONITORS) &&
        wf_check_call(who, path, WF__ROLE__RESPONDER, NULL) == WF_OK)
        keep_expired_use(api->refusals, who->token_id, wf_method_is(path, WF_TRAIT_RAISES));
}

void wf_refused_call(struct wf_api *api, const struct wf_principal *who, struct wf_call *call,
                     const char *target, const struct wf_err *why)
{
    const struct wf_method *method = wf_call_method(call);

    if (who && wf_reason_is(why->reason, WF_WHY_TOKEN_EXPIRED))
        count_expired_token(api, who, call);
    // Open tabs keep reading after their session ends. An attempt to change something is always audited.
    if ((method->no_side_effects || method->server_streaming) &&
        needs_login(wf_call_http(call), why))
        note(api, who, "console", "", why, false);
    else
        note(api, who, method->path, target, why, true);
}

void wf_note_token_use(struct wf_api *api, const struct wf_principal *who)
{
    struct wf_refusals *r = api->refusals;
    wf_unix_ms now = wf_api_time(api);
    if (!*who->token_id || now - who->last_used < HOUR_MS)
        return;
    for (unsigned i = 0; i < TOKENS; i++)
        if (strcmp(r->tokens[i].id, who->token_id) == 0 && now - r->tokens[i].told < HOUR_MS)
            return;
    struct token_use *t = &r->tokens[r->next_token++ % TOKENS];
    snprintf(t->id, sizeof t->id, "%s", who->token_id);
    t->told = now;
    t->due = true;
}

void wf_note_certificate_use(struct wf_api *api, const char *user, wf_unix_ms issued,
                             wf_unix_ms expires)
{
    struct certificate_use *all = api->refusals->certificates, *oldest = all;
    wf_unix_ms now = wf_api_time(api);
    if (!wf_certificate_expires_soon(issued, expires, now))
        return;
    for (struct certificate_use *c = all; c < all + CERTIFICATES; c++) {
        if (c->expires == expires && strcmp(c->user, user) == 0 && now - c->told < HOUR_MS)
            return;
        if (c->told < oldest->told)
            oldest = c;
    }
    *oldest =
        (struct certificate_use){.issued = issued, .expires = expires, .told = now, .due = true};
    snprintf(oldest->user, sizeof oldest->user, "%s", user);
}

static void not_recorded(struct wf_refusals *r, const char *why)
{
    uint64_t before;
    if (wf_seldom(&r->failures, now_ms(), &before))
        wf_log(WF_LOG_WARN, "failed to record denied requests and token usage", "why", why,
               "times_not_logged", wf_log_u(before), NULL);
}

// Handles the result of a proposal. Refusals that could not be recorded are still in the node's own
// log.
static void told(struct wf_ask *ask)
{
    struct wf_api *api = ask->user;
    Wf__Result *r = ask->err ? NULL : wf__result__unpack(NULL, ask->result.len, ask->result.data);
    api->refusals->under_way = false;
    if (ask->err)
        not_recorded(api->refusals, ask->err->msg);
    else if (!r || r->code != WF_OK)
        not_recorded(api->refusals,
                     r && r->n_messages ? r->messages[0] : "the answer cannot be read");
    wf__result__free_unpacked(r, NULL);
    wf_ask_free(ask);
}

static void propose(struct wf_api *api, int request_case, const void *request)
{
    struct wf_command c;
    char id[WF_ASSIGNED_ID_SIZE];
    wf_command_by_node(&c, api->o.node, wf_assign_id(api, id), request_case, request);
    api->refusals->under_way = wf_port_ask(api->o.port, wf_ask_command(&c, told, api)) == WF_OK;
}

// Creates one entry for all equal refusals since the last report.
static void fill_entry(Wf__AuditEntry *e, Wf__Actor *actor, Google__Protobuf__Timestamp *at,
                       struct refusal *x)
{
    wf__audit_entry__init(e);
    wf__actor__init(actor);
    wf_timestamp_init(at, x->at);
    actor->name = x->name;
    actor->kind = (Wf__ActorKind)x->kind;
    actor->role = (Wf__Role)x->role;
    e->at = at;
    e->actor = actor;
    e->method = x->method;
    e->target = x->target;
    e->code = x->code;
    e->message = x->message;
    e->count = x->count;
    x->count = 0;
    x->due = false;
}

// False if there is nothing to report.
static bool flush_refusals(struct wf_api *api)
{
    struct wf_refusals *r = api->refusals;
    enum { MOST = WF_REFUSALS_BATCH_MAX - 1 }; // and the rest
    Wf__AuditEntry entries[MOST + 1], *pointers[MOST + 1];
    Wf__Actor actors[MOST + 1];
    Google__Protobuf__Timestamp times[MOST + 1];
    unsigned n = 0;
    for (struct refusal *x = r->items; x < r->items + KEPT && n < MOST; x++) {
        if (!x->due && (x->count == 0 || !wf_seldom_is_over(&x->seldom, now_ms())))
            continue;
        fill_entry(&entries[n], &actors[n], &times[n], x);
        entries[n].node = api->o.node;
        pointers[n] = &entries[n];
        n++;
    }
    if (n == 0)
        return false;
    // Refusals without an entry are nobody's: to count them with another one would accuse its caller.
    struct refusal rest = {.code = WF_RESOURCE_EXHAUSTED,
                           .message = "refused, too, when this node remembered no more callers",
                           .count = r->more,
                           .at = wf_api_time(api)};
    r->more = 0;
    if (rest.count > 0) {
        fill_entry(&entries[n], &actors[n], &times[n], &rest);
        entries[n].node = api->o.node;
        pointers[n] = &entries[n];
        n++;
    }
    Wf__RefusalsCommand c = WF__REFUSALS_COMMAND__INIT;
    c.n_entries = n;
    c.entries = pointers;
    propose(api, WF__COMMAND__REQUEST_REFUSALS, &c);
    return true;
}

static void flush_tokens(struct wf_api *api)
{
    struct wf_refusals *r = api->refusals;
    const char *ids[TOKENS];
    Wf__TokenUseCommand c = WF__TOKEN_USE_COMMAND__INIT;
    Wf__CertificateUse uses[CERTIFICATES], *pointers[CERTIFICATES];
    c.ids = ids;
    c.certificates = pointers;
    for (unsigned i = 0; i < TOKENS; i++)
        if (r->tokens[i].due) {
            r->tokens[i].due = false;
            ids[c.n_ids++] = r->tokens[i].id;
        }
    for (unsigned i = 0; i < CERTIFICATES; i++) {
        struct certificate_use *use = &r->certificates[i];
        if (!use->due)
            continue;
        use->due = false;
        wf__certificate_use__init(&uses[i]);
        uses[i].user = use->user;
        uses[i].issued_ms = use->issued;
        uses[i].expires_ms = use->expires;
        pointers[c.n_certificates++] = &uses[i];
    }
    if (c.n_ids > 0 || c.n_certificates > 0)
        propose(api, WF__COMMAND__REQUEST_TOKEN_USE, &c);
}

void wf_refusals_flush(struct wf_api *api)
{
    if (!api->refusals->under_way && !flush_refusals(api))
        flush_tokens(api);
}
