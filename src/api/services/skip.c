// SPDX-License-Identifier: Apache-2.0
// GetSkipStatus and SkipWork. They concern only the answering node, and need no quorum.
#include <string.h>

#include "api/core/context.h"
#include "api/core/skip_store.h"
#include "api/services/rules.h"
#include "base/telemetry/log.h"
#include "state/core/skips.h"
#include "state/members/members.h"

struct skip_status {
    struct wf_arena arena;
    Wf__GetSkipStatusResponse response;
};

static int check_caller(const struct wf_api *api, const struct wf_principal *who,
                        struct wf_err *err)
{
    if (who->n_scopes > 0)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                              "skipping can block any request or page: use a certificate, or an "
                              "admin's token that has no scopes");
    if (!api->o.skips)
        return wf_fail(err, WF_FAILED_PRECONDITION, "this server has no data directory");
    if (api->o.skips->restart)
        return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_STOPPING,
                              "this server is restarting: try again in a moment");
    return WF_OK;
}

static void add_member(struct skip_status *s, const char *name, const char *address)
{
    Wf__SkipMember *m = wf_arena_message(&s->arena, &wf__skip_member__descriptor);
    m->name = wf_arena_text(&s->arena, name);
    m->address = wf_arena_text(&s->arena, address);
    s->response.members = wf_arena_grow(&s->arena, s->response.members, s->response.n_members++, m);
}

// The Raft log has only the address at which a member was added.
static void add_recorded(void *ctx, const Wf__Member *m)
{
    struct skip_status *s = ctx;
    for (size_t i = 0; i < s->response.n_members; i++)
        if (strcmp(s->response.members[i]->name, m->name) == 0)
            s->response.members[i]->address = wf_arena_text(&s->arena, m->address);
    if (!s->response.members_from_log && m->role != WF__MEMBER_ROLE__SPARE)
        add_member(s, m->name, m->address);
}

static int read_status(struct wf_api *api, struct skip_status *s, struct wf_err *err)
{
    struct wf_skip_store *store = api->o.skips;
    Wf__GetSkipStatusResponse *r = &s->response;
    Wf__SkipFile orders = wf_skip_store_orders(store);
    r->node = api->o.node;
    r->applied_index = api->o.port->board->applied;
    r->upgrade_pending = api->o.port->board->schema < WF_SCHEMA_SUPPORTED;
    r->parked = store->parked;
    r->crashed_index = store->crashed_index;
    r->crashed_work = store->crashed_work.key != 0 ? &store->crashed_work : NULL;
    r->prepared = orders.prepared;
    r->committed = orders.committed;
    r->n_committed = orders.n_committed;
    r->members_from_log = store->n_members > 0;
    for (unsigned i = 0; i < store->n_members; i++)
        if (store->members[i].role != WF_SPARE)
            add_member(s, store->members[i].name, store->members[i].address);
    return wf_state_read_members(api->reader, add_recorded, s, err);
}

void wf_get_skip_status(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    struct skip_status s = {.response = WF__GET_SKIP_STATUS_RESPONSE__INIT};
    struct wf_err err;
    if (!wf_api_arena(call, &s.arena))
        return;
    if (check_caller(api, who, &err) == WF_OK && read_status(api, &s, &err) == WF_OK)
        wf_call_reply(call, &s.response.base);
    else
        wf_api_fail(api, call, &err);
    wf_arena_free(&s.arena);
}

static int check_request(const Wf__SkipWorkRequest *r, struct wf_err *err)
{
    const Wf__SkipOrder *order = r->order;
    bool valid = r->step != WF__SKIP_STEP__UNSPECIFIED && order && order->index > 0 &&
                 order->n_work > 0 && order->n_work <= WF_SKIP_WORK_MAX &&
                 strlen(order->admin) <= WF_USER_NAME_MAX;
    for (size_t i = 0; valid && i < order->n_work; i++)
        valid = order->work[i]->key != 0 &&
                strlen(order->work[i]->description) <= WF_SKIP_DESCRIPTION_MAX;
    return valid ? WF_OK
                 : wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                                  "the request needs a step, and an order with an index and 1 to "
                                  "%d pieces of work from GetSkipStatus",
                                  WF_SKIP_WORK_MAX);
}

static int take_step(struct wf_api *api, Wf__SkipStep step, const Wf__SkipOrder *order,
                     struct wf_err *err)
{
    struct wf_board *board = api->o.port->board;
    struct wf_view view;
    wf_board_view(board, &view);
    if (step == WF__SKIP_STEP__PREPARE && view.ready && board->applied < order->index)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "this server has a working leader, so it does not park: try again once "
                       "the cluster has stopped");
    return wf_skip_store_step(api->o.skips, step, order, board->applied, err);
}

void wf_skip_work(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    static const char *const steps[] = {[WF__SKIP_STEP__PREPARE] = "prepare",
                                        [WF__SKIP_STEP__COMMIT] = "commit",
                                        [WF__SKIP_STEP__ABORT] = "abort"};
    const Wf__SkipWorkRequest *request = (const void *)wf_call_request(call);
    Wf__SkipWorkResponse response = WF__SKIP_WORK_RESPONSE__INIT;
    struct wf_err err;
    if (check_caller(api, who, &err) != WF_OK || check_request(request, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    Wf__SkipOrder order = *request->order;
    order.admin = *order.admin ? order.admin : who->name;
    if (take_step(api, request->step, &order, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    wf_log(WF_LOG_WARN, "an admin is skipping work", "step", steps[request->step], "index",
           wf_log_u(order.index), "user", who->name, NULL);
    response.order = &order;
    wf_call_reply(call, &response.base);
}
