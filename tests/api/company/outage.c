// SPDX-License-Identifier: Apache-2.0
// The server fra-1 without a quorum. Its spool, its private copy and their merge are real. The mock providers
// replace the copy's sender.
#include "cluster/port/hub.h"
#include "delivery/gasp/gasp.h"
#include "base/limits/spool.h"
#include "proto/arena.h"
#include "stage.h"
#include "state/core/queries/reader.h"

static struct {
    struct wf_gasp *gasp;
    struct wf_metrics *metrics;
    struct wf_gasp_way way;
    struct wf_hub hub;
    struct wf_port port; // from the API to the spool
    struct wf_sender_options sender;
    bool lost;
} server;

// --- in place of the sender ---

static void report_to_copy(struct wf_bytes command)
{
    struct wf_command c = {.m = *(Wf__Command *)wf_arena_unpack(&stage.scratch,
                                                                &wf__command__descriptor,
                                                                command.len, command.data)};

    if (wf_port_ask(server.sender.port, wf_ask_command(&c, wf_ask_free, NULL)) != WF_OK)
        g_error("the private copy takes no outcome");
}

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names
__typeof__(wf_sender_new) __wrap_wf_sender_new, __real_wf_sender_new;
__typeof__(wf_sender_turn) __wrap_wf_sender_turn, __real_wf_sender_turn;
__typeof__(wf_sender_beat) __wrap_wf_sender_beat, __real_wf_sender_beat;
__typeof__(wf_sender_close) __wrap_wf_sender_close, __real_wf_sender_close;
__typeof__(wf_sender_idle) __wrap_wf_sender_idle, __real_wf_sender_idle;

struct wf_sender *__wrap_wf_sender_new(const struct wf_sender_options *options)
{
    return stage.has_real_senders ? __real_wf_sender_new(options)
                                  : g_memdup2(options, sizeof *options);
}

void __wrap_wf_sender_turn(struct wf_sender *sender)
{
    if (stage.has_real_senders) {
        __real_wf_sender_turn(sender);
        return;
    }
    server.sender = *(struct wf_sender_options *)sender;
    work_outbox(server.sender.reader, server.sender.node, report_to_copy);
}

void __wrap_wf_sender_beat(struct wf_sender *sender)
{
    if (stage.has_real_senders)
        __real_wf_sender_beat(sender);
}

void __wrap_wf_sender_close(struct wf_sender *sender)
{
    if (stage.has_real_senders)
        __real_wf_sender_close(sender);
    else
        g_free(sender);
}

bool __wrap_wf_sender_idle(const struct wf_sender *sender)
{
    return !stage.has_real_senders || __real_wf_sender_idle(sender);
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

// --- the spool ---

static void do_nothing(void *ctx)
{
    (void)ctx;
}

static void store_nowhere(void *ctx, struct wf_bytes record)
{
    (void)ctx;
    (void)record;
}

static void take(void *ctx, struct wf_ask *ask)
{
    struct wf_bytes result;
    struct wf_err err;

    (void)ctx;
    wf_gasp_set_time(server.gasp, stage.now);
    if (wf_gasp_take(server.gasp, ask->command, &result, &err) == WF_OK)
        wf_ask_set_result(ask, result);
    else
        wf_ask_set_err(ask, &err);
    wf_hub_answer(ask);
}

void serve_spool(void)
{
    if (!server.gasp)
        return;
    wf_port_send(&server.port);
    wf_hub_receive(&server.hub);
    wf_hub_send(&server.hub);
    wf_port_receive(&server.port);
}

static void open_spool(void)
{
    struct wf_api *api = stage.world->api;
    const struct wf_gasp_options options = {.sender = {.loop = stage.world->loop,
                                                       .reader = api->reader,
                                                       .metrics = server.metrics = wf_metrics_new(),
                                                       .node = server_names[0]},
                                            .region = "fra",
                                            .late_ms = WF_GASP_MS,
                                            .random = (uint64_t)stage.now * 1000,
                                            .store = store_nowhere,
                                            .clear = do_nothing};

    if (wf_hub_init(&server.hub, 1, do_nothing, NULL) != WF_OK ||
        wf_port_open(&server.port, &server.hub, do_nothing, NULL) != WF_OK)
        g_error("out of memory");
    server.hub.take = take;
    server.way = (struct wf_gasp_way){.own = true};
    api->o.gasp = server.gasp = wf_gasp_new(&options, stage.now);
    api->o.spool = &server.port;
    run_spool();
}

void outage_close(void)
{
    server.lost = false;
    stage.world->failing = NULL;
    if (!server.gasp)
        return;
    serve_spool();
    stage.world->api->o.gasp = NULL;
    stage.world->api->o.spool = NULL;
    wf_gasp_free(g_steal_pointer(&server.gasp));
    wf_port_close(&server.port);
    wf_hub_destroy(&server.hub);
    wf_metrics_free(server.metrics);
}

void run_spool(void)
{
    enum { TURNS = 4 }; // for a message to fail over within one beat
    Wf__SpoolCommand *part;

    for (int i = 0; i < TURNS; i++) {
        wf_gasp_beat(server.gasp, &(struct wf_gasp_moment){.now = stage.now,
                                                           .quorum = !server.lost,
                                                           .survivors = server.lost});
        wf_gasp_turn(server.gasp);
    }
    while ((part = wf_gasp_offer(server.gasp, &server.way))) {
        struct wf_command c;
        wf_command_by_node(&c, server_names[0], "", WF__COMMAND__REQUEST_SPOOL, part);
        if (world_commit(stage.world, wf_arena_pack(&stage.scratch, &c.m.base)) != WF_OK)
            g_error("the cluster refuses the spool");
        wf_gasp_answered(server.gasp, &server.way, WF_GASP_WELL);
    }
    if (!server.lost && stage.now > seen.outage_ended + 15 * SECOND &&
        !wf_gasp_has_copy(server.gasp) && wf_gasp_is_empty(server.gasp))
        outage_close();
}

// --- the quorum ---

void lose_quorum(void)
{
    if (server.lost || stage.servers == 1)
        return;
    seen.outage_ended = NEVER;
    if (!server.gasp) {
        open_spool();
        seen.outage_began = stage.now;
    }
    server.lost = true;
    stage.world->failing = "NO_LEADER";
    stage.world->failing_code = WF_UNAVAILABLE;
    seen.changed_at = stage.now;
}

void regain_quorum(void)
{
    if (!server.lost)
        return;
    server.lost = false;
    stage.world->failing = NULL;
    seen.outage_ended = seen.changed_at = stage.now;
    // After an election, the cluster ticks and sends before the spools arrive.
    world_pass(stage.world, 0);
    for (int i = 0; i < stage.servers; i++)
        work_outbox(stage.world->api->reader, server_names[i], commit_command);
    run_spool();
}

bool spool_is_running(void)
{
    return server.gasp != NULL;
}

bool has_quorum(void)
{
    return !server.lost;
}

struct wf_state_reader *current_reader(void)
{
    struct wf_state_reader *copy = server.lost ? wf_gasp_borrow(server.gasp) : NULL;

    if (!copy)
        return stage.world->api->reader;
    wf_gasp_give_back(server.gasp); // there is only one thread
    return copy;
}
