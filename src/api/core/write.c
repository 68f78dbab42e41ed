// SPDX-License-Identifier: Apache-2.0
#include "api/core/write.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/change_reason.h"
#include "api/core/clocks.h"
#include "api/core/context.h"
#include "api/core/private_replies.h"
#include "api/core/provisional.h"
#include "api/core/spooling.h"
#include "api/core/turns.h"
#include "api/core/visit.h"
#include "base/assert.h"
#include "base/hash.h"
#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "base/text/utf8.h"
#include "net/http/usual.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/runbook_text.h"
#include "proto/downgrade.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/placeholder.h"
#include "proto/wire.h"
#include "net/rpc/client_codec.h"
#include "state/core/allowance.h"
#include "state/core/db/schema.h"
#include "query/wording/descriptions.h"
#include "state/cluster/requests.h"
#include "state/core/methods.h"

typedef Wf__Result result;

struct write {
    struct wf_api *api;
    struct wf_call *call;
    struct wf_write_extra x;
    unsigned cost;         // as counted by api->turns
    bool settle;           // wait until this node has applied the command, too
    bool wakes;            // it is an alert or a call of people
    struct wf_ask *result; // kept until then
};

const char *wf_assign_id(struct wf_api *api, char out[WF_ASSIGNED_ID_SIZE])
{
    _Static_assert(WF_ASSIGNED_ID_SIZE >= (int)WF_ID_SIZE, "room for an id");
    return wf_id_text(api->id_prefix, ++api->id_next, out);
}

bool wf_call_is_abandoned(const struct wf_call *call)
{
    return wf_call_over(call) &&
           wf_call_method(call)->request != &wf__trigger_alert_request__descriptor;
}

static bool has_read_seq(const ProtobufCMessage *request)
{
    return protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "read_seq") != NULL;
}

static void clear_read_seq(ProtobufCMessage *request)
{
    if (has_read_seq(request))
        *(uint64_t *)wf_field_at(request, "read_seq") = 0;
}

// Computes the SHA-256 of the method and the original request. Data that the front adds, such as
// the hash of a secret, differs each time and is left out.
static int fingerprint(struct wf_api *api, const char *path, const ProtobufCMessage *request,
                       uint8_t out[WF_HASH_SIZE])
{
    g_autofree ProtobufCMessage *copy = NULL;
    bool confirmed = wf_field_flag(request, "without_quorum");
    if (confirmed || has_read_seq(request)) // a retry may change both
        request = copy = g_memdup2(request, request->descriptor->sizeof_message);
    if (confirmed)
        *(protobuf_c_boolean *)wf_field_at(copy, "without_quorum") = false;
    if (copy)
        clear_read_seq(copy);
    wf_buf_reset(&api->scratch);
    int rc = wf_wire_pack(&api->scratch, request);
    if (rc == WF_OK)
        wf_hash_pair(path, strlen(path), api->scratch.data, api->scratch.len, out);
    return rc;
}

// The fingerprint of a request with a secret depends on the encryption key. A retry therefore takes the
// fingerprint of its first attempt, which may precede a key rotation.
static int secret_fingerprint(struct wf_api *api, struct wf_call *call, const char *caller,
                              const char *id, const ProtobufCMessage *body,
                              uint8_t out[WF_HASH_SIZE])
{
    const struct wf_pager_key *key = api->o.pager_key;
    const char *path = wf_call_method(call)->path;
    uint8_t plain[WF_HASH_SIZE], stored[WF_HASH_SIZE];
    int rc = fingerprint(api, path, body, out);
    if (rc != WF_OK || !key)
        return rc;
    bool known = wf_state_request_fingerprint(api->reader, caller, id, stored);
    if (known && memcmp(stored, out, sizeof stored) == 0)
        return WF_OK;
    rc = fingerprint(api, path, wf_call_request(call), plain);
    OPENSSL_cleanse(api->scratch.data, api->scratch.len);
    if (rc == WF_OK && known && wf_request_signature_ok(key, plain, stored))
        memcpy(out, stored, sizeof stored);
    else if (rc == WF_OK)
        wf_request_signature(key, plain, out);
    return rc;
}

// --- the answer ----------------------------------------------------------------------------------

void wf_write_refuse(struct wf_api *api, struct wf_call *call, const result *r)
{
    struct wf_err err = {.code = r->code < WF_CODE_MAX_ ? (enum wf_code)r->code : WF_UNKNOWN};
    char text[2 * sizeof err.msg] = "";
    size_t len = 0;
    for (size_t i = 0; i < r->n_messages && len < sizeof text; i++)
        len +=
            (size_t)snprintf(text + len, sizeof text - len, "%s%s", i ? "; " : "", r->messages[i]);
    wf_utf8_copy(err.msg, sizeof err.msg, text);
    wf_reveal_error(api, call, &err);
    // Move each message to its violation, so that it is not freed twice.
    for (size_t i = 0; r->detail && i < r->detail->n_violations && i < r->n_messages; i++) {
        wf_drop_placeholder_hashes((char *)(uintptr_t)r->messages[i]);
        r->detail->violations[i]->message = r->messages[i];
        r->messages[i] = NULL;
    }
    if (!r->detail) {
        wf_api_fail(api, call, &err);
        return;
    }
    snprintf(err.reason, sizeof err.reason, "%s", r->detail->reason);
    wf_call_fail(call, &err, &r->detail->base);
}

void wf_reply_with_secret(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                          char *secret, bool may_show, const char *gone)
{
    wf_buf_reset(&api->scratch);
    wf_buf_append(&api->scratch, response.data, response.len);
    if (may_show && wf_wire_put_bytes(&api->scratch, 2, secret, strlen(secret)) == WF_OK)
        wf_call_reply_packed(call, api->scratch.data, api->scratch.len);
    else
        wf_call_refuse(call, WF_ALREADY_EXISTS, WF_WHY_SECRET_GONE, "%s", gone);
    OPENSSL_cleanse(secret, strlen(secret));
    OPENSSL_cleanse(api->scratch.data, api->scratch.len);
}

// Finds the response in a packed Result of a successful command (field 4) without unpacking it,
// which is enough for nearly every answer. False if the command was refused or the Result has
// another form.
static bool done_well(struct wf_bytes packed, struct wf_bytes *response, bool *repeated)
{
    enum { RESPONSE = 4, SEQ, REPEATED };
    struct wf_wire w = wf_wire_of(packed.data, packed.len);
    struct wf_wire_field f;
    *response = (struct wf_bytes){packed.data, 0};
    while (wf_wire_next(&w, &f)) {
        if (f.number < RESPONSE || f.number > REPEATED)
            return false;
        *repeated |= f.number == REPEATED;
        if (f.number == RESPONSE)
            *response = (struct wf_bytes){f.data, f.len};
    }
    return w.p == w.end;
}

// The state machine's response is replicated, so text for people is added here. False if it has none.
static bool reply_described(struct wf_api *api, struct wf_call *call, struct wf_bytes response)
{
    static const char *const described[] = {"risks", "alert", "orphans", "conflicts",
                                            "shift_report"};
    const ProtobufCMessageDescriptor *type = wf_call_method(call)->response;
    bool any = false;
    for (size_t i = 0; i < sizeof described / sizeof *described; i++)
        any = any || protobuf_c_message_descriptor_get_field_by_name(type, described[i]);
    struct wf_arena arena;
    if (!any || !wf_arena_try_sure(&arena))
        return false;
    ProtobufCMessage *m = wf_arena_unpack(&arena, type, response.len, response.data);
    if (m) {
        for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
            if (it.nested && it.nested->descriptor == &wf__alert__descriptor)
                wf_state_explain_waits(api->reader, &arena, (Wf__Alert *)it.nested);
        wf_state_describe(api->reader, &arena, m, (struct wf_time_zone){0});
        wf_warn_of_unreadable_page(api, call, m);
        wf_call_reply(call, m);
    }
    wf_arena_free(&arena);
    return m != NULL;
}

// False if the response has no placeholders of a private incident, or must keep them.
static bool reply_revealed(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                           bool repeated)
{
    struct wf_err err;
    if (!wf_may_have_placeholder(response.data, response.len))
        return false;
    wf_buf_reset(&api->scratch);
    if (wf_buf_append(&api->scratch, response.data, response.len) != WF_OK ||
        wf_reveal_scratch(api, call, &err) != WF_OK)
        return false;
    ProtobufCMessage *m = repeated ? protobuf_c_message_unpack(wf_call_method(call)->response, NULL,
                                                               api->scratch.len, api->scratch.data)
                                   : NULL;
    if (m) {
        wf_drop_all_placeholder_hashes(m);
        wf_call_reply(call, m);
        protobuf_c_message_free_unpacked(m, NULL);
    } else {
        wf_call_reply_packed(call, api->scratch.data, api->scratch.len);
    }
    return true;
}

static void reply(struct wf_api *api, const struct write *w, struct wf_bytes response,
                  bool repeated)
{
    if (w->x.finish)
        w->x.finish(api, w->call, response, repeated, w->x.extra);
    else if (!reply_described(api, w->call, response) &&
             !reply_revealed(api, w->call, response, repeated))
        wf_call_reply_packed(w->call, response.data, response.len);
}

static void answer(struct wf_api *api, const struct write *w, const struct wf_ask *ask)
{
    char index[WF_ID_SIZE];
    struct wf_bytes response;
    bool repeated = false;
    if (ask->err) {
        if (w->x.no_result)
            w->x.no_result(w->x.extra);
        else
            wf_api_fail(api, w->call, ask->err);
        return;
    }
    if (ask->unsynced && w->wakes) {
        wf_call_refuse(w->call, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME,
                       "the alert is not stored on any disk: this server pages for it unless it "
                       "restarts first");
        return;
    }
    if (ask->unsynced && !w->x.spooled &&
        wf_field_flag(wf_call_request(w->call), "without_quorum")) {
        wf_call_refuse(w->call, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME,
                       "the post is not stored on any disk: this server sends it, but loses it if "
                       "it restarts");
        return;
    }
    if (ask->port == api->o.spool)
        wf_call_set_metadata(w->call, WF_DURABILITY, ask->unsynced ? "memory" : "node");
    else
        wf_call_set_metadata(w->call, wf_usual.index, wf_id_text("", ask->index, index));
    if (done_well(ask->result, &response, &repeated)) {
        reply(api, w, response, repeated);
        return;
    }
    result *r = (result *)protobuf_c_message_unpack(&wf__result__descriptor, NULL, ask->result.len,
                                                    ask->result.data);
    if (!r) {
        wf_call_refuse(w->call, WF_INTERNAL, WF_WHY_UNKNOWN_OUTCOME,
                       "the answer of the state machine cannot be read");
        return;
    }
    if (r->code != WF_OK)
        wf_write_refuse(api, w->call, r);
    else
        reply(api, w, (struct wf_bytes){r->response.data, r->response.len}, r->repeated);
    protobuf_c_message_free_unpacked(&r->base, NULL);
}

// ask is NULL if the call is over and the spool has no room.
static void finish(struct write *w, struct wf_ask *ask)
{
    if (ask)
        answer(w->api, w, ask);
    wf_turns_end(w->api->turns, w->cost);
    wf_call_unref(w->call);
    free(w->x.extra);
    free(w);
    wf_ask_free(ask);
}

static void on_settled(struct wf_ask *fence)
{
    struct write *w = fence->user;
    wf_ask_free(fence); // the command was carried out, even if this node has not applied it yet
    finish(w, w->result);
}

// Waits until this node has applied the command. This node decides about access by its own state,
// so a token revoked through this node must no longer work here once the revocation is
// acknowledged.
static bool settle(struct write *w, struct wf_ask *ask)
{
    struct wf_port *port = w->api->o.port;
    if (ask->err || ask->port != port || port->board->applied >= ask->index)
        return false;
    // The private texts in a response also come from this node's state.
    if (!w->settle && !wf_may_have_placeholder(ask->result.data, ask->result.len))
        return false;
    w->result = ask;
    return wf_port_ask(port, wf_ask_read(on_settled, w)) == WF_OK;
}

static bool came_too_late(const struct wf_ask *ask)
{
    result *r = wf__result__unpack(NULL, ask->result.len, ask->result.data);
    bool late = r && r->detail && wf_reason_is(r->detail->reason, WF_WHY_TOO_LATE);
    wf__result__free_unpacked(r, NULL);
    return late;
}

// A client that waits tries again after such a failure. For a client that has left, the spool does.
static bool needs_spool(const struct write *w, const struct wf_ask *ask)
{
    const struct wf_api *api = w->api;
    if (!wf_call_over(w->call) || wf_call_is_abandoned(w->call) || !api->o.spool ||
        ask->port == api->o.spool || api->o.port->board->shut_out)
        return false;
    return ask->err ? wf_spools_after(api, ask->err) : came_too_late(ask);
}

static void on_done(struct wf_ask *ask)
{
    struct write *w = ask->user;
    if (needs_spool(w, ask)) {
        wf_ask_clear(ask);
        if (wf_port_ask(w->api->o.spool, ask) != WF_OK)
            finish(w, NULL);
    } else if (!settle(w, ask))
        finish(w, ask);
}

// --- the question --------------------------------------------------------------------------------

void wf_write_caller(const struct wf_api *api, const struct wf_principal *who,
                     const struct wf_identity *peer, Wf__Caller *out)
{
    wf__caller__init(out);
    if (*who->token_id) {
        out->token = wf_id_number("tok-", who->token_id);
        out->payer = who->name;
        out->lesser = who->lesser ? (Wf__Role)who->role : WF__ROLE__UNSPECIFIED;
    } else {
        out->name = who->name;
        out->kind = (Wf__ActorKind)who->kind;
        out->good_at = api->certified;
        out->serial = peer ? peer->serial : "";
        out->issued_ms = peer ? peer->begins : 0;
        out->ends_ms = peer ? peer->ends : 0;
    }
}

int wf_call_client_schema(struct wf_call *call)
{
    const char *stated = wf_call_metadata(call, WF_SCHEMA_HEADER);
    guint64 schema;
    return stated && g_ascii_string_to_unsigned(stated, 10, 1, WF_SCHEMA_VERSION - 1, &schema, NULL)
               ? (int)schema
               : 0;
}

// True if the command is written even while disks are short. An admin's revocation needs no share
// of the reserve, so that a thief cannot use it up (decision 0138).
static bool may_use_reserve(struct wf_api *api, const struct wf_rule *rule,
                            const struct wf_principal *who, size_t bytes)
{
    enum { KEPT_BESIDE = 512 }; // a revocation is tiny: count its record, event and result, too
    bool alert = rule->command_case == WF__COMMAND__REQUEST_TRIGGER_ALERT;
    if (wf_command_is(rule->command_case, WF_TRAIT_REVOKES))
        return who->role == WF__ROLE__ADMIN ||
               wf_visits_reserve(api->visits, WF_RESERVE_REVOCATIONS, g_str_hash(who->share),
                                 bytes + KEPT_BESIDE);
    if (wf_command_is(rule->command_case, WF_TRAIT_FREES_SPACE))
        return who->role == WF__ROLE__ADMIN;
    return wf_rule_is_of(rule, "ClusterService") ||
           (wf_rule_is_of(rule, "AlertService") &&
            wf_visits_reserve(api->visits, alert ? WF_RESERVE_ALERTS : WF_RESERVE_ANSWERS,
                              g_str_hash(who->share), bytes));
}

static struct wf_ask *build(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
                            const struct wf_principal *who, const struct wf_write_extra *x,
                            const char *reason, struct write *w)
{
    struct wf_command c;
    char id[WF_ASSIGNED_ID_SIZE];
    uint8_t hash[WF_HASH_SIZE];
    wf_command_init(&c, rule->command_case, x->body);
    // Grants rest on the certificate's serial. Notes come in thousands, and make none.
    bool note = rule->command_case == WF__COMMAND__REQUEST_ADD_NOTE;
    wf_write_caller(api, who, note ? NULL : wf_call_peer(call), &c.caller);
    c.caller.client_schema = (uint32_t)wf_call_client_schema(call);
    if (!wf_call_http(call)->ex) // only open connections are checked against revocations
        c.caller.good_at = 0;
    wf_date_command(&c.m, wf_api_date(api, wf_call_http(call)));
    struct wf_zone_clock clock;
    c.m.clock = wf_clock_for(wf_api_time(api), x->body, &clock);
    c.m.request_id =
        x->request_id ? x->request_id : wf_field_text(wf_call_request(call), "request_id");
    if (!*c.m.request_id) {
        c.m.request_id = wf_assign_id(api, id);
        c.m.request_id_assigned = true;
    } else {
        if ((x->secret ? secret_fingerprint(api, call, who->name, c.m.request_id, x->body, hash)
                       : fingerprint(api, rule->path, wf_call_request(call), hash)) != WF_OK)
            return NULL;
        c.m.fingerprint = (ProtobufCBinaryData){sizeof hash, hash};
    }
    c.m.change_reason = reason;
    c.m.plan = (Wf__SchedulePlan *)(uintptr_t)x->plan;
    struct wf_view view;
    if (wf_rule_is_of(rule, "AlertService") || wf_rule_is_of(rule, "ContactService")) {
        wf_board_view(api->o.port->board, &view);
        c.m.sender = *view.leader ? view.leader : api->o.node;
    }
    struct wf_ask *ask = wf_ask_command(&c, on_done, w);
    if (!ask)
        return NULL;
    ask->own = may_use_reserve(api, rule, who, ask->command.len);
    ask->may_be_long = rule->command_case == WF__COMMAND__REQUEST_UPDATE_POSTMORTEM &&
                       api->o.port->board->schema >= WF_SCHEMA_9;
    return ask;
}

// Refuses a request that uses a new method, field or enum value before the cluster has migrated.
static int check_schema(struct wf_api *api, const struct wf_rule *rule,
                        const ProtobufCMessage *request, struct wf_err *err)
{
    int schema = api->o.port->board->schema;
    if (schema >= WF_SCHEMA_VERSION)
        return WF_OK;
    WF_SCOPED_BUF(packed, WF_MESSAGE_MAX);
    if (wf_wire_pack(&packed, request) != WF_OK)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    struct wf_downgrade d = {
        .newer = rule->path,
        .needs = wf_proto_since(wf__command__descriptor.name, (uint64_t)rule->command_case)};
    if (d.needs <= schema)
        d = wf_proto_downgrade(request->descriptor, packed.data, packed.len, schema);
    if (!d.newer)
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING,
                          "%s needs schema version %d and the cluster is at %d: finish the upgrade "
                          "first (`watchfire cluster status` shows each server's version)",
                          d.newer, d.needs, schema);
}

// A removed server could decrypt what this node would encrypt with its outdated key.
static int check_key(const struct wf_api *api, const struct wf_write_extra *x, struct wf_err *err)
{
    if (!x->secret || !api->o.pager_key || !api->o.pager_key->behind)
        return WF_OK;
    return wf_fail(
        err, WF_UNAVAILABLE,
        "server %s lacks the current encryption key: use another server. If all servers have "
        "lost the key, run `watchfire cluster rotate-key`",
        api->o.node);
}

static bool goes_to_spool(const struct wf_api *api, struct wf_call *call,
                          const struct wf_rule *rule, const struct wf_principal *who)
{
    return wf_spools_call(api, rule->command_case, wf_call_request(call)) ||
           wf_spools_post(api, rule->command_case, wf_call_request(call)) ||
           (who->provisional && rule->command_case == WF__COMMAND__REQUEST_LOG_OUT &&
            wf_spools_logins(api));
}

// A write that waited here for the quorum would reach the log before this node's spool, and miss a takeover or an
// alert in it. So the client must retry. Paging, revocations and repairs of the cluster are never held up.
static int check_spool_order(const struct wf_api *api, const struct wf_rule *rule,
                             struct wf_err *err)
{
    if (!api->o.spool || !wf_gasp_merges_first(api->o.gasp) ||
        wf_spool_takes(api, rule->command_case) ||
        wf_command_is(rule->command_case, WF_TRAIT_REVOKES) ||
        wf_rule_is_of(rule, "ClusterService"))
        return WF_OK;
    if (wf_quorum_is_lost(api))
        return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NO_LEADER,
                              "no leader is known: nothing was written; try again");
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_BEHIND,
                          "this server is merging what it accepted without a quorum: nothing was "
                          "written; try again in a moment");
}

// The limits of a runbook and of a post-mortem's part are lower, and their authors need to know those.
static void refuse_oversized(struct wf_api *api, struct wf_call *call, bool is_postmortem)
{
    const Wf__Runbook *runbook = (const void *)wf_field_message(wf_call_request(call), "runbook");
    struct wf_err err;
    if (is_postmortem)
        wf_fail_reason(&err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                       "the text is too long: a part of a post-mortem has at most %d bytes. Send "
                       "long parts in separate requests",
                       WF_POSTMORTEM_PART_MAX);
    else if (!runbook || wf_runbook_check_size(strlen(runbook->body), &err) == WF_OK)
        wf_fail_reason(&err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                       "the request exceeds the limit of %d bytes", WF_COMMAND_MAX);
    wf_api_fail(api, call, &err);
}

void wf_write_with(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
                   const struct wf_principal *who, const struct wf_write_extra *x)
{
    WF_ASSERT(rule->command_case != 0);
    bool spooled = x->spooled || goes_to_spool(api, call, rule, who);
    char reason[WF_CHANGE_REASON_MAX + 1];
    struct wf_err held;
    // An incident must not wait for an upgrade to finish, so its changes are unchecked until then.
    if (api->o.port->board->schema < WF_SCHEMA_9)
        clear_read_seq((ProtobufCMessage *)wf_call_request(call));
    // The command says that the certificate is good now, and the call may have waited.
    if ((!*who->token_id && wf_call_peer(call)->kind == WF_ID_REVOKED &&
         wf_credential_of_peer(&(struct wf_credential){0}, wf_call_peer(call), &held) != WF_OK) ||
        check_schema(api, rule, wf_call_request(call), &held) != WF_OK ||
        check_key(api, x, &held) != WF_OK ||
        wf_call_change_reason(call, rule, api->o.port->board->schema, reason, &held) != WF_OK ||
        (!spooled && check_spool_order(api, rule, &held) != WF_OK) ||
        wf_check_allowance(who, rule->command_case, wf_api_time(api), &held) != WF_OK) {
        wf_api_fail(api, call, &held);
        free(x->extra);
        return;
    }
    struct write *w = malloc(sizeof *w);
    struct wf_ask *ask = w ? build(api, call, rule, who, x, reason, w) : NULL;
    if (ask && ask->command.len > (ask->may_be_long ? WF_LONG_COMMAND_MAX : WF_COMMAND_MAX)) {
        refuse_oversized(api, call, ask->may_be_long);
        wf_ask_free(ask);
        free(x->extra);
        free(w);
        return;
    }
    struct wf_port *port = spooled ? api->o.spool : api->o.port;
    if (wf_api_ask_at(api, port, call, ask) != WF_OK) {
        free(x->extra);
        free(w);
        return;
    }
    *w = (struct write){.api = api,
                        .call = wf_call_ref(call),
                        .x = *x,
                        .cost = wf_turns_cost(call),
                        .wakes = rule->command_case == WF__COMMAND__REQUEST_TRIGGER_ALERT ||
                                 rule->command_case == WF__COMMAND__REQUEST_CALL_PEOPLE ||
                                 rule->command_case == WF__COMMAND__REQUEST_CALL_COMMANDER,
                        .settle =
                            wf_rule_is_of(rule, "AccessService") ||
                            rule->command_case == WF__COMMAND__REQUEST_REMOVE_INCIDENT_MEMBER ||
                            rule->command_case == WF__COMMAND__REQUEST_UPDATE_USER ||
                            wf_rule_is_of(rule, "SessionService")};
    wf_turns_begin(api->turns, w->cost);
}

// An alert is never refused for its size. The state machine would cut it in the same way.
static void write_large_alert(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
                              const struct wf_principal *who)
{
    Wf__TriggerAlertRequest r = *(const Wf__TriggerAlertRequest *)wf_call_request(call);
    struct wf_arena a;
    if (!wf_api_arena(call, &a))
        return;
    if (r.signal)
        r.signal = wf_signal_fit(&a, r.signal);
    wf_write_with(api, call, rule, who, &(struct wf_write_extra){.body = &r.base});
    wf_arena_free(&a);
}

void wf_write(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
              const struct wf_principal *who)
{
    const ProtobufCMessage *request = wf_call_request(call);
    if (rule->command_case == WF__COMMAND__REQUEST_TRIGGER_ALERT &&
        protobuf_c_message_get_packed_size(request) > WF_SIGNAL_BYTES)
        write_large_alert(api, call, rule, who);
    else
        wf_write_with(api, call, rule, who, &(struct wf_write_extra){.body = request});
}
