// SPDX-License-Identifier: Apache-2.0
#include "api/http/opsgenie.h"

#include <glib.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/turns.h"
#include "api/http/intake.h"
#include "api/http/listing.h"
#include "api/http/opsgenie_reads.h"
#include "intake/opsgenie/output.h"
#include "intake/opsgenie/request.h"
#include "state/core/methods.h"
#include "state/paging.h"
#include "state/paging/triage/lookups.h"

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
    int rc = wf_lookup_key(c->api->reader, c->in.arena, c->hash, &c->key, err);
    if (rc != WF_OK)
        wf_intake_note_refused_key(c->api, c->http, c->hash, err);
    return rc;
}

static void call_init(struct wf_og_call *c, struct wf_api *api, struct wf_request *r,
                      const char *const *parts, struct wf_arena *arena)
{
    *c = (struct wf_og_call){.api = api,
                             .http = r,
                             .sees_addresses = true,
                             .in = {.arena = arena,
                                    .parts = parts,
                                    .query = wf_exchange_query(r->ex),
                                    .authorization = wf_request_header(r, "authorization"),
                                    .body = {r->body.data, r->body.len},
                                    .body_max = wf_request_route(r)->body_max,
                                    .body_skipped = wf_request_body_skipped(r),
                                    .content_type = wf_request_header(r, "content-type"),
                                    .content_encoding = wf_request_header(r, "content-encoding"),
                                    .admit = admit_key,
                                    .ctx = c}};
}

// A user's token may read, but only on the listeners that serve the API. Keeps err if it is unknown.
static int admit_token(struct wf_og_call *c, bool writes, struct wf_err *err)
{
    struct wf_credential shown = {.kind = 't'};
    const struct wf_principal *who;
    struct wf_err unknown;
    memcpy(shown.token, c->hash, sizeof shown.token);
    if (wf_request_routes(c->http) != &c->api->pages ||
        wf_identify(c->api, &shown, &who, &unknown) != WF_OK)
        return (int)err->code;
    if (writes || who->n_scopes > 0)
        return wf_fail(
            err, WF_PERMISSION_DENIED,
            "a token can only read here, and must have no scopes: use an integration key");
    c->sees_addresses = wf_role_suffices(who->role, WF__ROLE__RESPONDER);
    return wf_check_role(who->name, who->role, WF__ROLE__VIEWER, err);
}

static int authenticate(struct wf_og_call *c, struct wf_visit *v, bool writes, struct wf_err *err)
{
    call_init(c, v->api, v->http, v->parts, v->arena);
    int rc = wf_og_admit(&c->in, err);
    if (rc == WF_NOT_FOUND)
        rc = admit_token(c, writes, err);
    if (rc == WF_OK)
        memcpy(&v->sender, c->hash, sizeof v->sender);
    return rc;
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
    else if (err && err->code == WF_FAILED_PRECONDITION &&
             !wf_reason_is(err->reason, WF_WHY_UPGRADE_PENDING))
        status = 409;
    wf_visit_reply(v->api, v->http, status, wf_opsgenie_create.type);
}

static int begin_edit(struct wf_visit *v, struct wf_err *err)
{
    Wf__AlertEditCommand command;
    struct wf_og_call c;
    bool spent = false;
    int rc = authenticate(&c, v, true, err);
    if (rc == WF_OK)
        rc = wf_state_routing_key(v->api->reader, c.hash, wf_api_time(v->api), &spent, err);
    if (rc == WF_OK)
        rc = wf_og_read_edit(&c.in, find_operation(v->http, v->parts)->edit, &command, err);
    if (rc != WF_OK)
        return rc;
    if (spent && command.edit != WF__ALERT_EDIT__RESOLVE)
        return wf_fail_reason(
            err, WF_RESOURCE_EXHAUSTED, WF_WHY_DAY_WRITTEN,
            "this key has used its daily quota, and can only close alerts until midnight UTC");
    if (v->api->o.port->board->schema < WF_SCHEMA_3)
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING,
            "this request needs all nodes on the new version: finish the upgrade first");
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
    return rc == WF_OK && !v->current ? wf_fail(err, WF_NOT_FOUND, "the node must catch up") : rc;
}

static void end_read(struct wf_visit *v, const struct wf_err *err)
{
    struct wf_og_call c;
    struct wf_err why;
    wf_buf_puts(&v->api->scratch, "{\"data\":");
    if (err || authenticate(&c, v, false, &why) != WF_OK ||
        wf_listing_run(v, find_operation(v->http, v->parts)->read, &c, &why) != WF_OK) {
        if (!err && (why.code == WF_INTERNAL || why.code == WF_DATA_LOSS)) // these name files
            wf_fail(&why, WF_UNAVAILABLE, "this node cannot read its state: try another node");
        reply(v, err ? err : &why);
        return;
    }
    g_autofree char *id = g_uuid_string_random();
    wf_buf_printf(&v->api->scratch, ",\"took\":0.0,\"requestId\":\"%s\"}\n", id);
    wf_visit_reply(v->api, v->http, 200, wf_opsgenie_create.type);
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
static const char *const *resolve_heartbeat(struct wf_og_call *c)
{
    const char *name = c->in.parts[0];
    const char **parts = wf_arena_calloc(&c->http->arena, WF_ROUTE_PARTS_MAX, sizeof *parts);
    struct wf_err ignored;
    (void)wf_og_admit(&c->in, &ignored); // a suspended key still pings
    if (parts && c->key &&
        wf_lookup_heartbeat(c->api->reader, c->in.arena, c->key, &name, &ignored) == WF_OK)
        parts[0] = wf_arena_text(&c->http->arena, name);
    return parts && parts[0] ? parts : c->in.parts;
}

void wf_on_opsgenie_intake(void *api, struct wf_request *r, const char *const *parts)
{
    struct wf_arena arena;
    struct wf_og_call c;
    struct wf_err ignored;
    int64_t number = 0;
    bool edits = false;
    wf_arena_init_sure(&arena);
    call_init(&c, api, r, parts, &arena);
    if (wf_request_route(r)->with != &wf_opsgenie_ping)
        edits = wf_og_read_identifier(&c.in, &number, &ignored) != WF_OK || number != 0;
    else if (!wf_api_fenced(api, NULL))
        parts = resolve_heartbeat(&c);
    wf_arena_free(&arena);
    (edits ? wf_on_opsgenie : wf_take_in)(api, r, parts);
}
