// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

#include "api/core/context.h"
#include "base/assert.h"
#include "base/disk.h"
#include "net/rpc/schema.h"
#include "mark_formats.h"
#include "prepared_state.h"
#include "state/core/machine.h"

// --- the node ------------------------------------------------------------------------------------

static wf_unix_ms cluster_time(const struct world *w)
{
    return wf_clock_unix_ms() + w->ahead_ms;
}

// Shows the api the cluster's time, as the node does.
static void show_time(struct world *w)
{
    w->hub.board.time_base = cluster_time(w) - (int64_t)(wf_clock_mono_ns() / 1000000);
}

static struct wf_bytes apply(struct world *w, struct wf_bytes command, struct wf_ask *a)
{
    struct wf_bytes result;
    uint64_t index = wf_state_applied(w->state) + 1;
    struct wf_err err;
    int rc = wf_state_apply(
        w->state,
        &(struct wf_state_batch){
            .index = index, .term = 1, .time = cluster_time(w), .commands = &command, .n = 1},
        &result, &err);
    WF_ASSERT(rc == WF_OK);
    w->hub.board.access = wf_state_access(w->state);
    wf_hub_applied(&w->hub, index);
    if (!a)
        return result;
    a->index = index;
    wf_ask_set_result(a, result);
    return result;
}

int world_commit(struct world *w, struct wf_bytes command)
{
    struct wf_bytes packed = apply(w, command, NULL);
    Wf__Result *result = wf__result__unpack(NULL, packed.len, packed.data);
    int code = (int)result->code;
    wf__result__free_unpacked(result, NULL);
    return code;
}

static void answer_node(struct world *w, struct wf_node_ask *n)
{
    struct wf_err err;
    n->ask.index = wf_state_applied(w->state);
    if (n->kind == WF_ASK_UNPIN) {
        wf_state_image_end(n->pin);
    } else if (n->kind == WF_ASK_PIN) {
        if (wf_state_image_begin(w->state, &n->pin, &err) != WF_OK)
            wf_ask_set_err(&n->ask, &err);
    } else if (*n->member.name && w->member_code) {
        wf_fail(&err, (enum wf_code)w->member_code, "told to fail");
        wf_ask_set_err(&n->ask, &err);
    } else if (n->kind == WF_ASK_STATUS && w->status) {
        n->status = *w->status;
        if (w->gossip)
            n->gossip = *w->gossip;
    }
}

void world_pass(struct world *w, int64_t ms)
{
    w->ahead_ms += ms;
    show_time(w);
    apply(w, wf_state_tick(w->state), NULL);
}

static void at_work(struct world *w, bool on)
{
    if (w->at_work)
        w->at_work(on);
}

// A test on a slow machine may hold a command for longer than a cluster would take it.
static void apply_undated(struct world *w, struct wf_ask *a)
{
    Wf__Command *c = wf__command__unpack(NULL, a->command.len, a->command.data);
    uint8_t *packed = malloc(a->command.len + 1);
    WF_ASSERT(c && packed);
    c->said_ms = 0;
    apply(w, (struct wf_bytes){packed, wf__command__pack(c, packed)}, a);
    wf__command__free_unpacked(c, NULL);
    free(packed);
}

// Answers one at a time, so that a test can look after each.
static void take(void *ctx, struct wf_ask *a)
{
    struct world *w = ctx;
    struct wf_err err;
    // A pin asks no other node.
    bool asks_others = a->kind != WF_ASK_NODE || wf_node_ask_of(a)->kind < WF_ASK_PIN;
    if (w->failing && asks_others) {
        wf_fail_reason(&err, (enum wf_code)w->failing_code, wf_reason_of(w->failing),
                       "told to fail");
        wf_ask_set_err(a, &err);
    } else if (a->kind == WF_ASK_NODE) {
        answer_node(w, wf_node_ask_of(a));
    } else if (a->kind == WF_ASK_COMMAND && w->disk_low && !a->own) {
        wf_fail_reason(&err, WF_RESOURCE_EXHAUSTED, WF_WHY_DISK_LOW, "no room");
        wf_ask_set_err(a, &err);
    } else if (a->kind == WF_ASK_COMMAND) {
        w->proposed++;
        apply_undated(w, a);
    } else {
        w->reads++;
        strcpy(w->view->leader, "iad-1");
        a->index = wf_state_applied(w->state);
    }
    wf_hub_answer(a);
    wf_hub_send(&w->hub);
    at_work(w, true);
    wf_port_receive(&w->port);
    at_work(w, false);
}

static void nobody(void *ctx)
{
    (void)ctx; // all is one thread
}

void world_fill(struct world *w, bool full)
{
    bool was = w->port.under_way >= WF_PROPOSALS_MAX;
    if (full != was)
        w->port.under_way += full ? WF_PROPOSALS_MAX : -(unsigned)WF_PROPOSALS_MAX;
}

void world_step(struct world *w)
{
    at_work(w, true);
    uv_run(w->loop, UV_RUN_NOWAIT);
    at_work(w, false);
    wf_port_send(&w->port);
    wf_hub_receive(&w->hub);
}

void world_turn(struct world *w)
{
    for (int i = 0; i < 3; i++) {
        world_step(w);
        for (int kind = 0; kind < WF_POOL_SEARCHES; kind++)
            while (wf_pool_is_running(w->api->pools[kind]))
                uv_run(w->loop, UV_RUN_ONCE);
    }
}

// --- life ----------------------------------------------------------------------------------------

static wf_unix_ms expires(void)
{
    return INT64_MAX / 2;
}

static void begin_cluster(struct world *w, int schema)
{
    Wf__GenesisCommand g = WF__GENESIS_COMMAND__INIT;
    Wf__User user = WF__USER__INIT, *users[] = {&user};
    struct wf_command c;
    struct wf_buf packed;
    uint8_t id[16] = {1};
    user.name = "ricardo";
    user.kind = WF__ACTOR_KIND__USER;
    user.role = WF__ROLE__ADMIN;
    g.cluster_id = (ProtobufCBinaryData){sizeof id, id};
    g.cluster_name = "test";
    g.schema = (uint32_t)schema;
    g.n_users = 1;
    g.users = users;
    wf_command_by_node(&c, "fra-1", "genesis", WF__COMMAND__REQUEST_GENESIS, &g);
    wf_buf_init(&packed, 512);
    int rc = wf_command_append(&c, &packed);
    WF_ASSERT(rc == WF_OK);
    apply(w, (struct wf_bytes){packed.data, packed.len}, NULL);
    wf_buf_free(&packed);
    WF_ASSERT(wf_state_last_seq(w->state) > 0);
}

static void open_state(struct world *w, int schema)
{
    static struct prepared_states prepared;

    if (prepared_state_open(&prepared, schema, w->dir, &w->state)) {
        w->hub.board.access = wf_state_access(w->state);
        wf_hub_applied(&w->hub, wf_state_applied(w->state));
    } else {
        begin_cluster(w, schema);
        prepared_state_keep(&prepared, schema, w->state);
    }
}

uint64_t world_disk_free = UINT64_C(1) << 40;

// In the place of the system's.
int statvfs(const char *restrict path, struct statvfs *restrict out)
{
    (void)path;
    *out = (struct statvfs){.f_frsize = 1, .f_bavail = world_disk_free};
    return 0;
}

struct world *world_new(void)
{
    return world_new_at(WF_SCHEMA_VERSION);
}

struct world *world_new_at(int schema)
{
    struct world *w = calloc(1, sizeof *w);
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_err err;
    WF_ASSERT(w);
    w->loop = uv_default_loop();
    int rc = wf_hub_init(&w->hub, 1, nobody, NULL);
    WF_ASSERT(rc == WF_OK);
    w->hub.take = take;
    w->hub.ctx = w;
    w->hub.board.current_at = UINT64_MAX; // its state is never old
    w->view = &w->hub.board.view;
    *w->view = (struct wf_view){.ready = true,
                                .begun = true,
                                .current = true,
                                .leading = true,
                                .reason = "told to",
                                .leader = "iad-1",
                                .leader_address = "iad-1.example.org:7411"};
    rc = wf_port_open(&w->port, &w->hub, nobody, NULL);
    WF_ASSERT(rc == WF_OK);
    strcpy(w->dir, "/tmp/wf-api-XXXXXX");
    WF_ASSERT(mkdtemp(w->dir));
    rc = wf_schema_new(&source, &w->schema, &err);
    WF_ASSERT(rc == WF_OK);
    open_state(w, schema);
    w->metrics = wf_metrics_new();
    w->methods = wf_method_table_new(w->schema);
    w->rpc = wf_rpc_server_new(w->loop, w->schema, w->methods, w->metrics);
    static const struct wf_node_identity identity = {.incarnation = 1};
    struct wf_api_options o = {.loop = w->loop,
                               .identity = &identity,
                               .port = &w->port,
                               .state = w->state,
                               .metrics = w->metrics,
                               .node = "fra-1",
                               .advertise = "iad-1.example.org:7411",
                               .cluster_name = "test",
                               .scratch_dir = w->dir,
                               .expires = expires};
    rc = wf_api_open(&w->api, &o, &err);
    WF_ASSERT(rc == WF_OK);
    wf_api_serve(w->api, w->rpc);
    return w;
}

static void on_closed(void *ctx)
{
    *(bool *)ctx = true;
}

void world_free(struct world *w)
{
    bool closed = false;
    char command[128];
    world_turn(w);
    while (!wf_api_idle(w->api)) // as the server does, because a job's thread may be late
        uv_run(w->loop, UV_RUN_ONCE);
    wf_rpc_server_free(w->rpc);
    wf_api_close(w->api, on_closed, &closed);
    while (!closed)
        uv_run(w->loop, UV_RUN_ONCE);
    uv_run(w->loop, UV_RUN_NOWAIT);
    wf_port_close(&w->port);
    wf_hub_destroy(&w->hub);
    WF_ASSERT(marks_are_declared(&w->state->db));
    wf_state_close(w->state);
    wf_method_table_free(w->methods);
    wf_schema_free(w->schema);
    wf_metrics_free(w->metrics);
    snprintf(command, sizeof command, "rm -r %s", w->dir);
    int rc = system(command);
    WF_ASSERT(rc == 0);
    free(w);
}
