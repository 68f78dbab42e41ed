// SPDX-License-Identifier: Apache-2.0
// The server fra-1 without a quorum, alone or beside a working majority. Its spool, its private copy and their merge are real. The mock providers
// replace the copy's sender.
#include "cluster/port/hub.h"
#include "delivery/degraded/gasp_internal.h"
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
    bool lost; // the whole cluster has no quorum
    // While the others work: since when, whether it reaches no provider either, and its state from then.
    int64_t cut_off_at;
    bool offline;
    struct wf_state *frozen;
    struct wf_state_reader *frozen_reader;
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
__typeof__(wf_sender_use_gate) __wrap_wf_sender_use_gate, __real_wf_sender_use_gate;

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
    if (server.frozen)
        work_cut_off_outbox(server.sender.reader, server.offline, report_to_copy);
    else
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

void __wrap_wf_sender_use_gate(struct wf_sender *sender, struct wf_page_gate *gate)
{
    if (stage.has_real_senders)
        __real_wf_sender_use_gate(sender, gate);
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

// Lets the API be that of the server without a quorum, or of another one.
static void route_requests(bool to_spool, bool without_quorum)
{
    stage.world->api->o.gasp = to_spool ? server.gasp : NULL;
    stage.world->api->o.spool = to_spool ? &server.port : NULL;
    stage.world->failing = without_quorum ? "NO_LEADER" : NULL;
    stage.world->failing_code = WF_UNAVAILABLE;
}

static void open_spool(struct wf_state_reader *reader)
{
    const struct wf_gasp_options options = {.sender = {.loop = stage.world->loop,
                                                       .reader = reader,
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
    server.gasp = wf_gasp_new(&options, stage.now);
    run_spool();
}

static void drop_frozen_state(void)
{
    server.cut_off_at = 0;
    if (!server.frozen)
        return;
    wf_state_reader_close(g_steal_pointer(&server.frozen_reader));
    wf_state_close(g_steal_pointer(&server.frozen));
}

void outage_close(void)
{
    server.lost = false;
    stage.world->failing = NULL;
    if (!server.gasp)
        return;
    serve_spool();
    route_requests(false, false);
    wf_gasp_free(g_steal_pointer(&server.gasp));
    wf_port_close(&server.port);
    wf_hub_destroy(&server.hub);
    wf_metrics_free(server.metrics);
    drop_frozen_state();
}

void run_spool(void)
{
    enum { TURNS = 4 }; // for a message to fail over within one beat
    bool is_alone = server.lost || server.cut_off_at != 0;
    Wf__SpoolCommand *part;

    for (int i = 0; i < TURNS; i++) {
        wf_gasp_beat(
            server.gasp,
            &(struct wf_gasp_moment){.now = stage.now, .quorum = !is_alone, .survivors = is_alone});
        wf_gasp_turn(server.gasp);
    }
    while ((part = wf_gasp_offer(server.gasp, &server.way))) {
        struct wf_command c;
        wf_command_by_node(&c, server_names[0], "", WF__COMMAND__REQUEST_SPOOL, part);
        if (world_commit(stage.world, wf_arena_pack(&stage.scratch, &c.m.base)) != WF_OK)
            g_error("the cluster refuses the spool");
        wf_gasp_answered(server.gasp, &server.way, WF_GASP_WELL);
    }
    if (!is_alone && stage.now > seen.outage_ended + 15 * SECOND &&
        !wf_gasp_has_copy(server.gasp) && wf_gasp_is_empty(server.gasp))
        outage_close();
}

// --- the quorum ---

static void note_outage(int64_t began)
{
    for (int i = OUTAGES_KEPT - 1; i > 0; i--)
        seen.earlier_outages[i] = seen.earlier_outages[i - 1];
    seen.earlier_outages[0] = (struct outage){seen.outage_began, seen.outage_ended};
    seen.outage_began = began;
}

void lose_quorum(void)
{
    if (server.lost || server.cut_off_at != 0 || stage.servers == 1)
        return;
    if (!server.gasp) {
        note_outage(stage.now);
        seen.outage_ended = NEVER;
        open_spool(stage.world->api->reader);
    }
    server.lost = true;
    route_requests(true, true);
    seen.outage_ended = NEVER;
    seen.changed_at = stage.now;
}

void regain_quorum(void)
{
    if (!server.lost)
        return;
    server.lost = false;
    route_requests(true, false);
    seen.outage_ended = seen.changed_at = stage.now;
    // After an election, the cluster ticks and sends before the spools arrive.
    world_pass(stage.world, 0);
    for (int i = 0; i < stage.servers; i++)
        work_outbox(stage.world->api->reader, server_names[i], commit_command);
    run_spool();
}

// --- beside a working majority ---

static void freeze_state(void)
{
    struct wf_err err;

    if (wf_state_open(&server.frozen, NULL, &err) != WF_OK)
        g_error("%s", err.msg);
    sqlite3_backup *copy =
        sqlite3_backup_init(server.frozen->db.conn, "main", stage.world->state->db.conn, "main");
    if (!copy || sqlite3_backup_step(copy, -1) != SQLITE_DONE)
        g_error("the state cannot be copied");
    sqlite3_backup_finish(copy);
    wf_state_load(server.frozen);
    if (wf_state_reader_open(&server.frozen_reader, server.frozen, &err) != WF_OK)
        g_error("%s", err.msg);
}

void cut_off_fra(bool offline)
{
    if (server.gasp || stage.servers < 3)
        return;
    freeze_state();
    server.cut_off_at = stage.now;
    server.offline = offline;
    open_spool(server.frozen_reader);
}

void trigger_at_fra(const char *json)
{
    if (server.cut_off_at == 0)
        return;
    route_requests(true, true);
    call_api("ricardo", "AlertService/TriggerAlert", json);
    route_requests(false, false);
}

static const Wf__ListAlertsResponse *open_alerts_of(struct wf_state_reader *reader)
{
    return read_from(
        reader, &stage.scratch,
        message_from(&wf__list_alerts_request__descriptor, "{'open':true,'pageSize':1000}"));
}

void reconnect_fra(void)
{
    if (server.cut_off_at == 0)
        return;
    struct wf_state_reader *copy = wf_gasp_borrow(server.gasp);
    if (copy) {
        checker_note_cut_off_server(open_alerts_of(copy), cut_off_attempts(), server.cut_off_at,
                                    server.offline);
        wf_gasp_give_back(server.gasp);
    }
    reveal_cut_off_attempts(open_alerts_of(stage.world->api->reader), server.cut_off_at);
    note_outage(server.cut_off_at);
    seen.outage_ended = seen.changed_at = stage.now;
    server.gasp->o.sender.reader = stage.world->api->reader; // it has caught up
    drop_frozen_state();
    route_requests(true, false);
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
