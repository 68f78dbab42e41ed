// SPDX-License-Identifier: Apache-2.0
#include "api/http/opsgenie.h"

#include <glib.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/spooling.h"
#include "api/core/turns.h"
#include "api/http/intake.h"
#include "api/http/opsgenie_reads.h"
#include "api/http/own_key.h"
#include "api/http/pages.h"
#include "api/services/login_link.h"
#include "base/limits/intake.h"
#include "base/text/words.h"
#include "net/http/browser.h"
#include "inbound/intake/body.h"
#include "inbound/intake/opsgenie/output.h"
#include "inbound/intake/opsgenie/request.h"
#include "state/core/methods.h"
#include "state/paging.h"
#include "query/alerts/lookups.h"

// POST stands for PUT and PATCH too. The first match counts.
static const struct operation {
    const char *request;
    int (*read)(void *call, struct wf_err *err);
    Wf__AlertEdit edit;
} operations[] = {
    {"GET alerts", .read = wf_og_list_alerts},
    {"GET alerts/count", .read = wf_og_count_alerts},
    {"GET alerts/*", .read = wf_og_get_alert},
    {"GET alerts/*/notes", .read = wf_og_list_notes},
    {"GET heartbeats", .read = wf_og_list_heartbeats},
    {"GET heartbeats/*", .read = wf_og_get_heartbeat},
    {"GET schedules/on-calls", .read = wf_og_list_on_calls},
    {"GET schedules/*/on-calls", .read = wf_og_get_on_call},
    {"GET schedules/*/next-on-calls", .read = wf_og_get_on_call},
    {"POST alerts/*/notes", .edit = WF__ALERT_EDIT__NOTE},
    {"POST alerts/*/acknowledge", .edit = WF__ALERT_EDIT__ACKNOWLEDGE},
    {"POST alerts/*/unacknowledge", .edit = WF__ALERT_EDIT__UNACKNOWLEDGE},
    {"POST alerts/*/close", .edit = WF__ALERT_EDIT__RESOLVE},
    {"POST alerts/*/snooze", .edit = WF__ALERT_EDIT__SNOOZE},
    {"POST alerts/*/escalate", .edit = WF__ALERT_EDIT__ESCALATE},
    {"POST alerts/*/assign", .edit = WF__ALERT_EDIT__ASSIGN},
    {"POST alerts/*/priority", .edit = WF__ALERT_EDIT__SEVERITY},
    {"POST alerts/*/message", .edit = WF__ALERT_EDIT__TEXT},
    {"POST alerts/*/description", .edit = WF__ALERT_EDIT__TEXT},
    {"POST alerts/*/tags", .edit = WF__ALERT_EDIT__ADD_TAGS},
    {"DELETE alerts/*/tags", .edit = WF__ALERT_EDIT__REMOVE_TAGS},
    {"POST alerts/*/details", .edit = WF__ALERT_EDIT__SET_LABELS},
    {"DELETE alerts/*/details", .edit = WF__ALERT_EDIT__REMOVE_LABELS},
};

static const struct operation *find_operation(const struct wf_request *r, const char *const *parts)
{
    const char *method = wf_exchange_method(r->ex);
    const char *path = strstr(wf_request_route(r)->path, "/v2/") + strlen("/v2/");
    char pattern[64], named[64] = ""; // named has the last part in place of the last star
    method = *method == 'P' ? "POST" : *method == 'H' ? "GET" : method;
    int len = g_snprintf(pattern, sizeof pattern, "%s %s", method, path);
    const char *last = parts[1] ? parts[1] : parts[0];
    if (pattern[len - 1] == '*' && !strpbrk(last, "*/"))
        g_snprintf(named, sizeof named, "%.*s%s", len - 1, pattern, last);
    for (size_t i = 0; i < G_N_ELEMENTS(operations); i++)
        if (strcmp(operations[i].request, named) == 0 ||
            strcmp(operations[i].request, pattern) == 0)
            return &operations[i];
    return NULL;
}

// --- callers ------------------------------------------------------------------------------------

static int admit_key(void *ctx, const char *secret, struct wf_err *err)
{
    struct wf_og_call *c = ctx;
    wf_token_hash(secret, c->hash);
    return wf_lookup_key(c->reader, c->in.arena, c->hash, &c->key, err);
}

static void call_init(struct wf_og_call *c, struct wf_api *api, struct wf_intake in)
{
    *c = (struct wf_og_call){.reader = api->reader, .sees_addresses = true, .in = in};
    c->in.admit = admit_key;
    c->in.ctx = c;
}

// A user's token may read, but only on the listeners that serve the API. Keeps err if it is unknown.
static int admit_token(struct wf_og_call *c, struct wf_visit *v, bool writes, struct wf_err *err)
{
    struct wf_credential shown = {.kind = 't'};
    const struct wf_principal *who;
    struct wf_err unknown;
    memcpy(shown.token, c->hash, sizeof shown.token);
    if (!(wf_request_routes(v->http)->on & (WF_ON_API | WF_ON_CONSOLE)) ||
        wf_identify(v->api, &shown, &who, &unknown) != WF_OK)
        return (int)err->code;
    if (writes || who->n_scopes > 0)
        return wf_fail(
            err, WF_PERMISSION_DENIED,
            "a token can only read here, and must have no scopes: use an integration key");
    v->sender = g_str_hash(who->share);
    c->sees_addresses = wf_role_suffices(who->role, WF__ROLE__RESPONDER);
    return wf_check_role(who->name, who->role, WF__ROLE__VIEWER, err);
}

static int authenticate(struct wf_og_call *c, struct wf_visit *v, bool writes, struct wf_err *err)
{
    call_init(c, v->api, wf_intake_of(v->http, v->parts, v->head, v->arena));
    int rc = wf_og_admit(&c->in, err);
    if (rc == WF_OK)
        memcpy(&v->sender, c->hash, sizeof v->sender);
    else if (!v->current) // not again after the node has caught up
        wf_intake_note_refused_key(v->api, v->http, c->hash, NULL, err);
    return rc == WF_NOT_FOUND ? admit_token(c, v, writes, err) : rc;
}

// --- on the pool --------------------------------------------------------------------------------

// An authenticated request, in memory that outlasts its connection.
struct pooled {
    const struct operation *op;
    struct wf_og_call call;
    Wf__AlertEditCommand command; // result of an edit
};

static int run_pooled(struct wf_visit *v, struct wf_state_reader *reader, struct wf_arena *arena,
                      struct wf_err *err)
{
    struct pooled *p = v->work_state;
    struct wf_og_call *c = &p->call;
    c->reader = reader;
    c->in.arena = arena;
    if (!p->op->read)
        return wf_og_read_edit(&c->in, p->op->edit, &p->command, err);
    int rc = c->key ? wf_lookup_key(reader, arena, c->hash, &c->key, err) : WF_OK;
    wf_buf_reset(c->out);
    wf_buf_puts(c->out, "{\"data\":");
    return rc == WF_OK ? p->op->read(c, err) : rc;
}

static int offload(struct wf_visit *v, const struct wf_og_call *c, struct wf_err *err)
{
    struct wf_request *r = v->http;
    struct pooled *p = v->work_state = wf_arena_alloc(&r->arena, sizeof *p);
    const char *key = wf_arena_text(&r->arena, c->in.routing_key);
    g_autofree char *origin =
        wf_request_routes(r)->on & WF_ON_OTHER_HOST
            ? wf_console_origin_trusted(v->api, r)
            : g_strconcat(wf_browser_scheme(r->ex), wf_exchange_authority(r->ex), NULL);
    const char *url = wf_arena_printf(&r->arena, "%s%s", origin, wf_exchange_path(r->ex));
    if (!p || !key || !url)
        return wf_fail(err, WF_INTERNAL, "out of memory");
    *p = (struct pooled){.op = find_operation(r, v->parts), .call = *c};
    p->call.in.routing_key = key;
    p->call.url = url;
    p->call.now = wf_api_time(v->api);
    p->call.stop = &v->job.stop;
    p->call.out = &v->output;
    bool scans = p->op->read == wf_og_list_alerts || p->op->read == wf_og_count_alerts;
    return wf_visit_offload(v,
                            scans         ? WF_POOL_SCANS
                            : p->op->read ? WF_POOL_LISTS
                                          : WF_POOL_BODIES,
                            v->sender, run_pooled, err);
}

// --- requests -----------------------------------------------------------------------------------

static void reply(struct wf_visit *v, const struct wf_err *err)
{
    wf_buf_reset(&v->api->scratch);
    int status = wf_opsgenie_create.answer(err ? "" : v->note, err, &v->api->scratch);
    if (err && (err->code == WF_PERMISSION_DENIED || wf_reason_is(err->reason, WF_WHY_ORPHANED)))
        status = 403;
    else if (err && wf_reason_is(err->reason, WF_WHY_UNKNOWN_ALERT))
        status = 404;
    else if (err && err->code == WF_FAILED_PRECONDITION)
        status = 409;
    wf_visit_reply(v->api, v->http, status, wf_opsgenie_create.type);
}

static int read_edit(struct wf_visit *v, struct wf_og_call *c, Wf__AlertEditCommand *command,
                     struct wf_err *err)
{
    if (v->worked) {
        const struct pooled *p = v->work_state;
        *command = p->command;
        c->in.key = p->call.in.key;
        return wf_visit_outcome(v, err);
    }
    return wf_body_is_costly(&c->in)
               ? offload(v, c, err)
               : wf_og_read_edit(&c->in, find_operation(v->http, v->parts)->edit, command, err);
}

static int begin_edit(struct wf_visit *v, struct wf_err *err)
{
    Wf__AlertEditCommand command = WF__ALERT_EDIT_COMMAND__INIT;
    struct wf_og_call c;
    bool spent = false;
    int rc = authenticate(&c, v, true, err);
    if (rc == WF_OK)
        rc = wf_state_routing_key(v->api->reader, c.hash, wf_api_time(v->api), &spent, err);
    if (rc == WF_OK)
        rc = read_edit(v, &c, &command, err);
    if (rc != WF_OK)
        return rc;
    if (spent && command.edit != WF__ALERT_EDIT__RESOLVE)
        return wf_fail_reason(
            err, WF_RESOURCE_EXHAUSTED, WF_WHY_DAY_WRITTEN,
            "this key has used its daily quota, and can only close alerts until midnight UTC");
    wf_own_key_mask_edit(&c.in, v->api->reader, &command);
    command.key_hash = (ProtobufCBinaryData){sizeof c.hash, c.hash};
    v->note = wf_arena_text(&v->http->arena, c.in.key);
    return v->note ? wf_visit_add(v, WF__COMMAND__REQUEST_ALERT_EDIT, &command,
                                  WF_VISITS_AT_WORK / WF_RULE_CHANGES_AT_WORK, err)
                   : wf_fail(err, WF_INTERNAL, "out of memory");
}

static int begin_read(struct wf_visit *v, struct wf_err *err)
{
    struct wf_og_call c;
    int rc = authenticate(&c, v, false, err);
    if (rc != WF_OK)
        return rc;
    if (!v->current)
        return wf_fail(err, WF_NOT_FOUND, "the server must catch up");
    return v->worked ? wf_visit_outcome(v, err) : offload(v, &c, err);
}

static void end_read(struct wf_visit *v, const struct wf_err *err)
{
    if (err) {
        reply(v, err);
        return;
    }
    g_autofree char *id = g_uuid_string_random();
    wf_buf_printf(&v->output, ",\"took\":0.0,\"requestId\":\"%s\"}\n", id);
    wf_visit_reply_output(v, wf_opsgenie_create.type);
}

void wf_on_opsgenie(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind read = {.begin = begin_read, .end = end_read};
    static const struct wf_visit_kind edit = {.begin = begin_edit, .end = reply};
    const struct operation *op = find_operation(r, parts);
    if (op)
        wf_visit_run(api, r, parts, op->read ? &read : &edit);
    else
        wf_request_reply_error(r, 404,
                               "Watchfire does not support this part of Opsgenie's API: see "
                               "docs/reference/compatible-apis.md");
}

// Returns the parts with the heartbeat's name in place of its display name. wf_take_in() reports
// errors, and the state machine checks the key's access.
static const char *const *resolve_heartbeat(struct wf_og_call *c, struct wf_request *r)
{
    const char *name = c->in.parts[0];
    const char **parts = wf_arena_calloc(&r->arena, WF_ROUTE_PARTS_MAX, sizeof *parts);
    struct wf_err ignored;
    (void)wf_og_admit(&c->in, &ignored); // a suspended key still pings
    if (parts && c->key &&
        wf_lookup_heartbeat(c->reader, c->in.arena, c->key, &name, &ignored) == WF_OK)
        parts[0] = wf_arena_text(&r->arena, name);
    return parts && parts[0] ? parts : c->in.parts;
}

// Returns the key's alert with that number, or else the newest with that alias; or NULL. Without a
// quorum, only the private copy may have it.
static const Wf__Alert *find_alert(struct wf_api *api, struct wf_arena *a,
                                   const uint8_t hash[WF_HASH_SIZE], int64_t number,
                                   const char *alias)
{
    const Wf__RoutingKey *key = NULL;
    const Wf__Alert *m = NULL;
    struct wf_err ignored;
    (void)wf_lookup_key(api->reader, a, hash, &key, &ignored); // a suspended key still closes
    struct wf_state_reader *real = wf_spool_view(api, wf_quorum_is_lost(api));
    if (key && wf_lookup_alert(api->reader, a, key, number, alias, &m, &ignored) != WF_OK)
        m = NULL;
    wf_spool_unview(api, real);
    return m;
}

// The alias must not stand for the id: a ticket system keeps the id, and would close a later alert.
int wf_opsgenie_add_alert_id(struct wf_visit *v, const uint8_t hash[WF_HASH_SIZE],
                             struct wf_intake *in, struct wf_err *err)
{
    const char *alias = in->key + 1;
    if (!v->current && !v->alone)
        return wf_fail(err, WF_NOT_FOUND, "the server must catch up");
    const Wf__Alert *m = find_alert(v->api, in->arena, hash, wf_og_alert_number(alias), alias);
    if (m)
        in->key =
            wf_arena_printf(in->arena, WF_OG_ID_FORMAT " %s", wf_og_tiny_id(m), m->signal->key);
    return WF_OK;
}

// Only requests by alias can be spooled. Returns the parts with the alias of that alert, if the alias
// still means that alert; or NULL.
static const char *const *resolve_id(struct wf_api *api, struct wf_og_call *c, struct wf_request *r,
                                     int64_t number)
{
    struct wf_arena *a = c->in.arena;
    struct wf_err ignored;
    (void)wf_og_admit(&c->in, &ignored);
    const Wf__Alert *m = c->key ? find_alert(api, a, c->hash, number, "") : NULL;
    if (!m || m->state == WF__ALERT_STATE__RESOLVED || strcmp(m->service, c->key->service) != 0 ||
        !*m->signal->key || wf_word_among(wf_og_param(&c->in, "identifierType"), "tiny"))
        return NULL;
    const char **parts = wf_arena_calloc(&r->arena, WF_ROUTE_PARTS_MAX, sizeof *parts);
    if (parts)
        parts[0] = wf_arena_text(&r->arena, m->signal->key);
    return parts && parts[0] ? parts : NULL;
}

void wf_on_opsgenie_intake(void *api, struct wf_request *r, const char *const *parts)
{
    struct wf_arena arena;
    struct wf_og_call c;
    struct wf_err ignored;
    int64_t number = 0;
    bool edits = false;
    wf_arena_init_sure(&arena);
    call_init(&c, api, wf_intake_of(r, parts, wf_visit_head_of(r), &arena));
    if (wf_request_route(r)->with != &wf_opsgenie_ping)
        edits = wf_og_read_identifier(&c.in, &number, &ignored) != WF_OK || number != 0;
    else if (!wf_api_fenced(api, NULL))
        parts = resolve_heartbeat(&c, r);
    const char *const *by_alias = number != 0 && wf_quorum_is_lost(api) && !wf_api_fenced(api, NULL)
                                      ? resolve_id(api, &c, r, number)
                                      : NULL;
    wf_arena_free(&arena);
    (edits && !by_alias ? wf_on_opsgenie : wf_take_in)(api, r, by_alias ? by_alias : parts);
}
