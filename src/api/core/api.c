// SPDX-License-Identifier: Apache-2.0
#include "api/core/api.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "api/core/authorize.h"
#include "api/core/call_work.h"
#include "api/core/context.h"
#include "api/core/old_clients.h"
#include "api/core/probe_headers.h"
#include "api/core/provisional.h"
#include "api/core/read.h"
#include "api/core/refusals.h"
#include "api/core/spooling.h"
#include "api/core/turns.h"
#include "api/core/write.h"
#include "base/assert.h"
#include "base/text/host.h"
#include "domain/pager/normalize.h"
#include "net/rpc/client_codec.h"
#include "state/core/methods.h"
#include "watchfire/v1/log.pb-c.h"

// --- errors and asks -----------------------------------------------------------------------------

wf_mono_ns wf_api_now(const struct wf_api *api)
{
    return uv_now(api->o.loop) * 1000000;
}

wf_unix_ms wf_api_time(const struct wf_api *api)
{
    return wf_board_time(api->o.port->board);
}

// The time is read first: a stall in between then only makes the request older.
struct wf_date wf_api_date(const struct wf_api *api, const struct wf_request *r)
{
    wf_unix_ms now = wf_api_time(api) + api->o.port->board->time_lag;
    if (api->o.port->board->time_unknown || !r->ex)
        return (struct wf_date){0, 0, 0};
    struct wf_exchange_age age = wf_exchange_age(r->ex);
    uint32_t ms = (uint32_t)MIN(age.whole / 1000000, UINT32_MAX);
    return (struct wf_date){now - ms, ms, ms - (uint32_t)MIN(age.unread / 1000000, ms)};
}

void wf_date_command(Wf__Command *c, struct wf_date date)
{
    c->said_ms = date.said;
    c->waited_ms = date.waited;
    c->queued_ms = date.queued;
}

wf_unix_ms wf_api_other_time(const struct wf_api *api)
{
    const struct wf_board *board = api->o.port->board;
    if (!board->time_unknown)
        return wf_api_time(api);
    int64_t base = board->told_base;
    wf_unix_ms own = wf_clock_unix_ms(), told = base + (int64_t)(wf_clock_mono_ns() / 1000000);
    return base != 0 && told > own ? told : own;
}

wf_unix_ms wf_api_expiry_time(const struct wf_api *api)
{
    wf_unix_ms now = wf_api_time(api);
    wf_unix_ms other = api->o.port->board->current_at == 0 ? wf_api_other_time(api) : now;
    return MAX(now, other);
}

void wf_api_fail(struct wf_api *api, struct wf_call *call, const struct wf_err *err)
{
    Wf__ErrorDetail detail = WF__ERROR_DETAIL__INIT;
    struct wf_view view;
    if (!wf_reason_is(err->reason, WF_WHY_NOT_LEADER) &&
        !wf_reason_is(err->reason, WF_WHY_NO_LEADER)) {
        wf_call_fail(call, err, NULL);
        return;
    }
    wf_board_view(api->o.port->board, &view);
    detail.reason = err->reason;
    detail.leader_address = view.leader_address;
    wf_call_fail(call, err, &detail.base);
}

bool wf_api_arena(struct wf_call *call, struct wf_arena *a)
{
    if (wf_arena_try_sure(a))
        return true;
    wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                   "the server is out of memory: try again");
    return false;
}

int wf_api_ask(struct wf_api *api, struct wf_call *call, struct wf_ask *ask)
{
    return wf_api_ask_at(api, api->o.port, call, ask);
}

int wf_api_ask_at(struct wf_api *api, struct wf_port *port, struct wf_call *call,
                  struct wf_ask *ask)
{
    if (wf_port_ask(port, ask) == WF_OK)
        return WF_OK;
    wf_metric_add(api->m.queue_full, 1);
    wf_call_refuse(
        call, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
        "too many requests are in progress on this server: nothing was changed, try again later");
    return WF_RESOURCE_EXHAUSTED;
}

bool wf_api_fenced(const struct wf_api *api, struct wf_err *err)
{
    struct wf_view view;
    wf_board_view(api->o.port->board, &view);
    if (view.fenced)
        wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_FENCED,
                       "this server is fenced and serves no requests: try another server");
    return view.fenced;
}

// --- calls ---------------------------------------------------------------------------------------

// Normalizes a write before anything is derived from it. All later code sees a constant request.
// False if the call was refused.
static bool normalize_request(struct wf_api *api, struct wf_call *call)
{
    struct wf_err err;
    ProtobufCMessage *request = (ProtobufCMessage *)(uintptr_t)wf_call_request(call);
    struct wf_arena *arena = (struct wf_arena *)(uintptr_t)&wf_call_http(call)->arena;
    const char *field = wf_normalize(request, arena);
    wf_encrypt_probe_headers(api, request, arena);
    if (!field)
        return true;
    wf_fail_reason(&err, WF_INVALID_ARGUMENT, WF_WHY_BAD_URL, "%s " WF_HOST_INVALID, field);
    wf_api_fail(api, call, &err);
    return false;
}

static void dispatch(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
                     const struct wf_principal *who)
{
    wf_call_omit_set_aside_text(call);
    if ((rule->command_case != 0 || rule->kind == WF_RULE_HANDLER) && !normalize_request(api, call))
        return;
    switch (rule->kind) {
    case WF_RULE_WRITE:
        wf_write(api, call, rule, who);
        return;
    case WF_RULE_READ:
    case WF_RULE_LOOK:
        wf_read(api, call, rule);
        return;
    case WF_RULE_HANDLER:
        rule->handle(api, call, who);
        return;
    }
    WF_UNREACHABLE();
}

// A token's end also ends the caller's open streams. Plans the check for that time.
static void note_end(struct wf_api *api, const struct wf_principal *who)
{
    if (who->expires_at != 0 && who->expires_at < api->review_at)
        api->review_at = who->expires_at;
}

// Refuses a call and records refusals of access in the audit. who may be NULL.
static void refuse(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const struct wf_err *err)
{
    if (err->code == WF_UNAUTHENTICATED || err->code == WF_PERMISSION_DENIED)
        wf_refused_call(api, who, call, wf_target_of(wf_call_request(call)), err);
    wf_api_fail(api, call, err);
}

// A second lookup of an unknown caller, after this node has caught up with the leader. A token that
// was created a moment ago through this node must work, even if the node lags behind.
struct second_look {
    struct wf_api *api;
    struct wf_call *call;
    struct wf_credential shown;
};

// Starts the second lookup. If it returns false, the call must fail with err, which may have
// changed.
static bool look_again(struct wf_api *api, struct wf_call *call, const struct wf_credential *shown,
                       struct wf_err *err);

// Checks that this node may decide about callers. A node that was away does not know recent
// revocations, and a fenced node has a wrong state. Stale reads are decided by the same state that
// they show, unless the node once knew better. The status must always be available to show what is wrong.
static int vouch(struct wf_api *api, const struct wf_rule *rule, const ProtobufCMessage *request,
                 const struct wf_credential *shown, struct wf_err *err)
{
    struct wf_view view;
    bool asks_the_node = rule->kind != WF_RULE_HANDLER;
    if ((api->current && asks_the_node) ||
        strcmp(rule->path, WF_METHOD_PATH(Cluster, GetClusterStatus)) == 0)
        return WF_OK; // a fenced node refuses these calls later
    if (wf_api_fenced(api, err))
        return WF_UNAVAILABLE;
    if (!api->current) {
        wf_board_view(api->o.port->board, &view);
        api->current = view.current;
    }
    // A parked cluster never catches up, nor does a node that has crashed without a quorum. So
    // skipping and retrying are decided like a stale read.
    bool repairs = wf_method_is(rule->path, WF_TRAIT_REPAIRS);
    if (api->current || (!view.fell_back && (repairs || wf_read_at_once(api, request))) ||
        wf_spools_call(api, rule->command_case, NULL) ||
        wf_spools_post(api, rule->command_case, request) ||
        wf_spools_login_link(api, rule->command_case, request) ||
        (shown->provisional && wf_spools_logins(api))) // it was opened by this same state
        return WF_OK;
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_BEHIND,
                          "this server has not caught up since it started, so it cannot check "
                          "permissions: try another server, or try again in a moment");
}

// True if a person would wait in vain for the call.
static bool lacks_quorum(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule)
{
    if (!wf_quorum_is_lost(api) || wf_call_over(call))
        return false;
    const char *interactive = wf_call_metadata(call, WF_INTERACTIVE_HEADER);
    if (!interactive || strcmp(interactive, "1") != 0)
        return false;
    if (wf_read_at_once(api, wf_call_request(call)) ||
        wf_spools_post(api, rule->command_case, wf_call_request(call)) ||
        wf_spools_login_link(api, rule->command_case, wf_call_request(call)) ||
        rule->command_case == WF__COMMAND__REQUEST_LOG_OUT) // its handler deletes the cookie
        return false;
    return rule->command_case != 0 ? !wf_spool_takes(api, rule->command_case)
                                   : rule->kind != WF_RULE_HANDLER;
}

static bool is_long(wf_mono_ns work)
{
    return work >= WF_READING_MS * UINT64_C(1000000);
}

// Returns the queue in which a new call must wait, or NULL. works: the front has work with it at
// once. Calls that this node answers by itself wait only for the front, never for the cluster.
static struct wf_turns *queue_for(struct wf_api *api, const struct wf_rule *rule,
                                  const ProtobufCMessage *request, bool works)
{
    bool local = (works && rule->command_case == 0) ||
                 wf_spools_call(api, rule->command_case, NULL) ||
                 wf_spools_post(api, rule->command_case, request) ||
                 wf_spools_login_link(api, rule->command_case, request);
    struct wf_turns *t = local ? api->local : api->turns;
    return wf_turns_taken(t) || (works && is_long(api->worked)) ? t : NULL;
}

enum round { FIRST, BEHIND_THE_FENCE, ITS_TURN };

static void judge(struct wf_api *api, struct wf_call *call, const struct wf_credential *shown,
                  enum round round)
{
    const struct wf_rule *rule = wf_rule_find(wf_call_method(call)->path);
    const struct wf_principal *who = NULL;
    struct wf_err err;
    WF_ASSERT(rule);
    WF_WORKING_ON(&wf_call_http(call)->work);
    api->judged = api->o.port->board->access;
    int rc = lacks_quorum(api, call, rule) ? wf_fail_without_quorum(&err)
                                           : vouch(api, rule, wf_call_request(call), shown, &err);
    if (rc == WF_OK && round != FIRST && shown->kind != 't') // it may be revoked by now
        rc = wf_credential_of_peer(&(struct wf_credential){0}, wf_call_peer(call), &err);
    if (rc == WF_OK)
        rc = wf_identify(api, shown, &who, &err);
    if (rc == WF_OK)
        rc = wf_permit(rule, who, wf_call_request(call), &err);
    if (rc == WF_OK)
        rc = wf_permit_client(api, call, rule, &err);
    bool is_new = rc == WF_OK && round != ITS_TURN;
    bool works = is_new && rule->kind != WF_RULE_WRITE &&
                 (rule->kind == WF_RULE_HANDLER || wf_read_at_once(api, wf_call_request(call)));
    struct wf_turns *queue = is_new ? queue_for(api, rule, wf_call_request(call), works) : NULL;
    if (queue) {
        if (wf_turns_wait(queue, call, who->share, shown, &err) == WF_OK)
            return;
        wf_metric_add(api->m.queue_full, 1);
        rc = (int)err.code;
    }
    if (rc == WF_OK) {
        if (wf_call_method(call)->server_streaming) {
            wf_call_list(call);
            note_end(api, who);
        }
        wf_mono_ns began = works ? uv_hrtime() : 0;
        dispatch(api, call, rule, who);
        api->worked += works ? uv_hrtime() - began : 0;
        return;
    }
    if (round != BEHIND_THE_FENCE && look_again(api, call, shown, &err))
        return;
    // Behind a shared hostname, the session may be one that only other servers know.
    if (rule->command_case == WF__COMMAND__REQUEST_LOG_OUT && err.code == WF_UNAUTHENTICATED)
        wf_delete_session_cookies(call);
    refuse(api, call, who, &err);
}

static void on_fence(struct wf_ask *ask)
{
    struct second_look *l = ask->user;
    wf_ask_free(ask); // without a leader, use what is known
    if (!wf_call_is_abandoned(l->call))
        judge(l->api, l->call, &l->shown, BEHIND_THE_FENCE);
    wf_call_unref(l->call);
    free(l);
}

static bool look_again(struct wf_api *api, struct wf_call *call, const struct wf_credential *shown,
                       struct wf_err *err)
{
    struct wf_view view;
    if (!wf_reason_is(err->reason, WF_WHY_UNKNOWN_TOKEN) &&
        !wf_reason_is(err->reason, WF_WHY_NO_ROLE))
        return false;
    wf_board_view(api->o.port->board, &view);
    if (!view.begun && wf_api_fenced(api, err))
        return false; // it has lost its state
    if (!view.begun) {
        wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NOT_BEGUN,
                       "this server has no users yet because it has just been created or has just "
                       "joined; try again in a moment");
        return false;
    }
    if (view.leading || !*view.leader)
        return false;
    if (!wf_ratelimit_take(&api->looks, 1, WF_SECOND_LOOKS)) {
        wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_UNKNOWN_CALLERS,
                       "this server is already looking up too many unknown callers: try again in a "
                       "second, or at %s",
                       view.leader);
        return false;
    }
    wf_ratelimit_charge(&api->looks, wf_call_memory(call) / WF_CALL_COST); // it is kept meanwhile
    struct second_look *l = malloc(sizeof *l);
    if (wf_port_ask(api->o.port, l ? wf_ask_read(on_fence, l) : NULL) != WF_OK) {
        free(l);
        return false;
    }
    *l = (struct second_look){api, wf_call_ref(call), *shown};
    return true;
}

// Returns the identity in a certificate. Used only for the audit; it gives no rights.
static struct wf_principal named_by(const struct wf_identity *id)
{
    static const int kinds[] = {[WF_ID_NODE] = WF__ACTOR_KIND__NODE,
                                [WF_ID_USER] = WF__ACTOR_KIND__USER,
                                [WF_ID_SERVICE] = WF__ACTOR_KIND__SERVICE,
                                [WF_ID_REVOKED] = 0};
    struct wf_principal who = {.kind = kinds[id->kind]};
    memcpy(who.name, id->name, sizeof id->name);
    return who;
}

static void on_call(void *ctx, struct wf_call *call)
{
    struct wf_api *api = ctx;
    struct wf_credential shown;
    struct wf_err err;
    if (wf_credential_read(api, &shown, wf_call_http(call), &err) == WF_OK)
        judge(api, call, &shown, FIRST);
    else {
        struct wf_principal who = named_by(wf_call_peer(call));
        refuse(api, call, &who, &err);
    }
}

void wf_api_put_back(struct wf_api *api, struct wf_call *call)
{
    const struct wf_principal *who;
    struct wf_credential shown;
    struct wf_err err;
    if (wf_call_over(call))
        return;
    if (wf_credential_read(api, &shown, wf_call_http(call), &err) != WF_OK ||
        wf_identify(api, &shown, &who, &err) != WF_OK ||
        wf_turns_wait(api->turns, call, who->share, &shown, &err) != WF_OK)
        wf_api_fail(api, call, &err);
}

// --- streams of those who lost their access ------------------------------------------------------

int wf_api_judge_again(struct wf_api *api, struct wf_call *call, const struct wf_principal **who,
                       struct wf_err *err)
{
    const struct wf_rule *rule = wf_rule_find(wf_call_method(call)->path);
    struct wf_credential shown;
    WF_ASSERT(rule);
    int rc = wf_credential_read(api, &shown, wf_call_http(call), err);
    if (rc == WF_OK)
        rc = wf_identify(api, &shown, who, err);
    if (rc == WF_OK)
        rc = wf_permit(rule, *who, wf_call_request(call), err);
    if (rc == WF_OK)
        note_end(api, *who);
    return rc;
}

bool wf_api_may_still(struct wf_api *api, struct wf_call *call, struct wf_err *err)
{
    const struct wf_principal *who;
    int rc = wf_api_judge_again(api, call, &who, err);
    return rc != WF_UNAUTHENTICATED && rc != WF_PERMISSION_DENIED;
}

static void review(void *ctx, struct wf_call *call)
{
    struct wf_err err;
    if (!wf_api_may_still(ctx, call, &err))
        wf_api_fail(ctx, call, &err);
}

void wf_api_certified(struct wf_api *api, uint64_t index)
{
    api->certified = index;
}

void wf_api_review(struct wf_api *api, bool certificates)
{
    uint64_t access = api->o.port->board->access;
    if (!certificates && access == api->reviewed && wf_api_expiry_time(api) < api->review_at)
        return;
    api->reviewed = access;
    api->review_at = INT64_MAX;
    wf_rpc_server_streams(api->rpc, review, api);
}

void wf_api_take_calls(struct wf_api *api, struct wf_rpc_server *rpc)
{
    api->rpc = rpc;
    wf_rpc_server_admit(rpc, wf_call_admit, api);
    const struct wf_rule *r;
    for (size_t i = 0; (r = wf_rule_at(i)); i++) {
        size_t first = 0;
        while (strcmp(wf_rule_at(first)->service, r->service) != 0)
            first++;
        if (first == i)
            wf_rpc_server_handle(rpc, r->service, on_call, api);
    }
}

// --- the loop ------------------------------------------------------------------------------------

bool wf_api_start_waiting(struct wf_api *api, struct wf_turns *queue)
{
    struct wf_credential shown;
    struct wf_call *call;
    wf_mono_ns work = 0;
    while (!is_long(work) && (call = wf_turns_next(queue, &shown))) {
        if (!wf_call_is_abandoned(call)) {
            wf_mono_ns began = uv_hrtime();
            judge(api, call, &shown, ITS_TURN);
            work += uv_hrtime() - began;
        }
        wf_call_unref(call);
    }
    return !is_long(work);
}

static void on_more(uv_idle_t *h)
{
    (void)h; // the next turn of the loop does the work
}

void wf_api_turn_again(struct wf_api *api)
{
    if (!uv_is_closing((uv_handle_t *)&api->more))
        uv_idle_start(&api->more, on_more);
}

void wf_api_refused_peer(struct wf_api *api, const char *address, const struct wf_identity *named,
                         const struct wf_err *why)
{
    struct wf_err err = *why;
    struct wf_principal who = named_by(named);
    const char *port = strrchr(address, ':'); // omit the port, which differs each time
    snprintf(err.msg, sizeof err.msg, "%.*s: %s", port ? (int)(port - address) : 0, address,
             why->msg);
    wf_refused(api, &who, "tls", "", &err);
}
