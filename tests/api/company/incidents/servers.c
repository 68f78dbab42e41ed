// SPDX-License-Identifier: Apache-2.0
#include "servers.h"

#include <inttypes.h>

#include "base/limits/spool.h"
#include "daemon/farewell.h"
#include "daemon/threads/press.h"
#include "daemon/threads/spool_file.h"
#include "delivery/degraded/unread.h"
#include "proto/arena.h"
#include "state/core/queries/read_time.h"
#include "state/degraded/lost_time.h"

static struct server {
    const char *name;
    bool cut, removed;
    struct wf_config config;
    struct wf_metrics *metrics;
    struct wf_sender *sender; // of the cluster's messages, while it has a quorum
    // The rest exists for fra-1 and syd-1 only once they were cut off.
    struct world *world;
    guint applied; // entries of the log
    struct wf_hub press_hub;
    struct wf_press press;
    // iad-1 has no spool.
    struct wf_gasp *gasp;
    struct wf_metrics *gasp_metrics;
    struct wf_gasp_way way;
    atomic_bool unread_status; // as in daemon/threads/lifeboat.h
    struct wf_hub spool_hub;
    struct wf_port spool_port;
    GPtrArray *disk; // GBytes
} servers[SIDES], *const leader = &servers[CLUSTER];

// An entry without a command is a restore.
struct entry {
    int64_t at;
    GBytes *command;
    uint64_t incarnation;
};

static struct {
    const struct wf_pager_key *key;
    GArray *log;
    bool recording;
    guint backup_length;
    int64_t backup_at; // 0: there is no backup
    uint64_t incarnation, configuration, starts;
} cluster;

#define EACH_SERVER(s) for (struct server * (s) = servers; (s) < servers + SIDES; (s)++)

static void do_nothing(void *ctx)
{
    (void)ctx;
}

// --- the log ---

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names
__typeof__(wf_state_apply) __wrap_wf_state_apply, __real_wf_state_apply;

int __wrap_wf_state_apply(struct wf_state *s, const struct wf_state_batch *batch,
                          struct wf_bytes *results, struct wf_err *err)
{
    if (cluster.recording && s == leader->world->state) {
        struct entry e = {batch->time, g_bytes_new(batch->commands->data, batch->commands->len), 0};
        leader->applied = g_array_append_val(cluster.log, e)->len;
    }
    return __real_wf_state_apply(s, batch, results, err);
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

static void clear_entry(void *entry)
{
    g_bytes_unref(((struct entry *)entry)->command);
}

static struct wf_bytes bytes_of(GBytes *bytes)
{
    return (struct wf_bytes){g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes)};
}

static void catch_up(struct server *s)
{
    for (; s->applied < cluster.log->len; s->applied++) {
        const struct entry *e = &g_array_index(cluster.log, struct entry, s->applied);
        s->world->ahead_ms = e->at - stage.now;
        if (e->command)
            world_commit(s->world, bytes_of(e->command));
        else if (wf_state_lose_time(s->world->state, e->incarnation, NULL) != WF_OK)
            g_error("%s cannot be restored", s->name);
    }
    s->world->ahead_ms = 0;
}

static void record_members(bool restored)
{
    const char *members = "";

    EACH_SERVER (s)
        if (!s->removed)
            members = SCRATCH("%s%s{'name':'%s','region':'%.3s','address':'%s.test:7411','role':"
                              "'MEMBER_ROLE_VOTER'}",
                              members, *members ? "," : "", s->name, s->name, s->name);
    world_commit(leader->world,
                 node_command(leader->name, "members",
                              SCRATCH("{'incarnation':%" PRIu64 ",'configuration':%" PRIu64
                                      ",'restored':%s,'members':[%s]}",
                                      cluster.incarnation, ++cluster.configuration,
                                      restored ? "true" : "false", members)));
}

// --- the spool ---

static void store_record(void *server, struct wf_bytes record)
{
    g_ptr_array_add(((struct server *)server)->disk, g_bytes_new(record.data, record.len));
}

static void clear_records(void *server)
{
    g_ptr_array_set_size(((struct server *)server)->disk, 0);
}

static void take_into_spool(void *server, struct wf_ask *ask)
{
    struct server *s = server;
    struct wf_bytes result;
    struct wf_err err;

    wf_gasp_set_time(s->gasp, stage.now);
    if (wf_gasp_take(s->gasp, ask->command, &result, &err) == WF_OK)
        wf_ask_set_result(ask, result);
    else
        wf_ask_set_err(ask, &err);
    wf_hub_answer(ask);
}

static void serve_spools(void)
{
    EACH_SERVER (s)
        if (s->gasp) {
            wf_port_send(&s->spool_port);
            wf_hub_receive(&s->spool_hub);
            wf_hub_send(&s->spool_hub);
            wf_port_receive(&s->spool_port);
        }
}

static struct wf_sender_options sender_options(struct server *s, struct world *w,
                                               struct wf_metrics *metrics)
{
    return (struct wf_sender_options){w->loop, &w->port,    w->api->reader, metrics,
                                      s->name, cluster.key, NULL,           NULL};
}

static void open_spool(struct server *s)
{
    const struct wf_gasp_options options = {
        .sender = sender_options(s, s->world, s->gasp_metrics = wf_metrics_new()),
        .region = s->config.node.region,
        .late_ms = WF_GASP_MS,
        .random = ++cluster.starts * 1000000,
        .store = store_record,
        .clear = clear_records,
        .ctx = s};

    if (wf_hub_init(&s->spool_hub, 1, do_nothing, NULL) != WF_OK ||
        wf_port_open(&s->spool_port, &s->spool_hub, do_nothing, NULL) != WF_OK)
        g_error("out of memory");
    s->spool_hub.take = take_into_spool;
    s->spool_hub.ctx = s;
    s->way = (struct wf_gasp_way){.own = true};
    s->world->api->o.gasp = s->gasp = wf_gasp_new(&options, stage.now);
    s->world->api->o.spool = &s->spool_port;
    for (guint i = 0; i < s->disk->len; i++)
        wf_gasp_load(s->gasp, bytes_of(s->disk->pdata[i]));
    s->unread_status = wf_gasp_has_unread_status(s->gasp);
}

static void close_spool(struct server *s)
{
    s->world->api->o.gasp = NULL;
    s->world->api->o.spool = NULL;
    wf_gasp_free(g_steal_pointer(&s->gasp));
    wf_port_close(&s->spool_port);
    wf_hub_destroy(&s->spool_hub);
    wf_metrics_free(s->gasp_metrics);
}

static void beat_spool(struct server *s)
{
    wf_gasp_beat(s->gasp, &(struct wf_gasp_moment){
                              .now = stage.now, .quorum = !s->cut, .survivors = s->cut});
    if (s->unread_status)
        wf_gasp_read_status(s->gasp);
    do
        wf_gasp_turn(s->gasp);
    while (answer_requests());
    s->unread_status = s->unread_status && wf_gasp_has_unread_status(s->gasp);
}

static bool is_busy(const struct server *s)
{
    return s->gasp && (s->cut || wf_gasp_has_copy(s->gasp) || !wf_gasp_is_empty(s->gasp));
}

void merge_spool(int side)
{
    struct server *s = &servers[side];

    for (Wf__SpoolCommand *part; is_busy(s) && (part = wf_gasp_offer(s->gasp, &s->way));) {
        struct wf_command c;
        wf_command_by_node(&c, s->name, "", WF__COMMAND__REQUEST_SPOOL, part);
        c.m.sender = s->name;
        if (world_commit(leader->world, wf_arena_pack(&stage.scratch, &c.m.base)) != WF_OK)
            g_error("the cluster refuses the spool of %s", s->name);
        catch_up(s);
        wf_gasp_answered(s->gasp, &s->way, WF_GASP_WELL);
    }
}

// --- a server's process ---

static void show_connection(struct server *s)
{
    struct wf_board *boards[] = {&s->world->hub.board, &s->press_hub.board};

    s->world->failing = s->cut ? "NO_LEADER" : NULL;
    s->world->failing_code = WF_UNAVAILABLE;
    for (size_t i = 0; i < G_N_ELEMENTS(boards); i++) {
        boards[i]->time_base = stage.now - (int64_t)(wf_clock_mono_ns() / 1000000);
        boards[i]->current_at = s->cut ? wf_clock_mono_ns() : UINT64_MAX;
        boards[i]->view.ready = !s->cut;
    }
}

static void start_process(struct server *s)
{
    struct wf_err err;

    if (s != leader)
        open_spool(s);
    if (wf_hub_init(&s->press_hub, 1, do_nothing, NULL) != WF_OK)
        g_error("out of memory");
    show_connection(s);
    s->press = (struct wf_press){.gasp = s->gasp, .unread_status = &s->unread_status};
    if (wf_press_open(&s->press, &s->config, &s->press_hub, s->world->state, &err) != WF_OK)
        g_error("%s", err.msg);
    s->press.delete_at = UINT64_MAX; // there is no mirror
}

static void stop_process(struct server *s)
{
    wf_thread_end(&s->press.thread);
    uv_run(&s->press.thread.loop, UV_RUN_DEFAULT);
    wf_press_close(&s->press);
    wf_hub_destroy(&s->press_hub);
    if (s->gasp)
        close_spool(s);
}

static void adopt_world(struct server *s, struct world *w)
{
    s->world = w;
    s->applied = 0;
    s->config.data_dir = w->dir;
    w->api->o.node = s->name;
    w->api->o.pager_key = cluster.key;
    uv_timer_stop(&w->api->second);
    wf_state_set_node(w->state, s->name);
    catch_up(s);
    start_process(s);
}

static void drop_world(struct server *s)
{
    stop_process(s);
    s->world->failing = NULL;
    world_free(g_steal_pointer(&s->world));
}

static void stop_sender(struct server *s)
{
    if (!s->sender)
        return;
    wf_sender_close(g_steal_pointer(&s->sender));
    wf_metrics_free(s->metrics);
}

// --- time ---

static void serve_leader(void)
{
    wf_port_send(&leader->world->port);
    wf_hub_receive(&leader->world->hub);
}

static void run_cluster(void)
{
    struct world *w = leader->world;

    EACH_SERVER (s) {
        if (!s->sender && !s->cut) {
            const struct wf_sender_options options =
                sender_options(s, w, s->metrics = wf_metrics_new());
            s->sender = wf_sender_new(&options);
        }
        if (s->sender)
            wf_sender_beat(s->sender);
    }
    serve_leader();
    for (bool busy = true; busy;) {
        guint length = cluster.log->len;
        if (wf_state_next_due(w->state) <= stage.now)
            world_pass(w, 0);
        wf_hub_pages(&w->hub, wf_state_pages(w->state));
        EACH_SERVER (s)
            if (s->sender)
                wf_sender_turn(s->sender);
        busy = answer_requests();
        serve_leader();
        busy |= cluster.log->len != length;
    }
}

void run_servers(void)
{
    if (cluster_has_quorum())
        run_cluster();
    EACH_SERVER (s)
        if (is_busy(s)) {
            if (!s->cut)
                catch_up(s);
            beat_spool(s);
        }
}

int64_t next_server_event(void)
{
    int64_t next = cluster_has_quorum() ? wf_state_next_due(leader->world->state) : NEVER;

    EACH_SERVER (s)
        if (is_busy(s))
            next = MIN(next, stage.now + SECOND);
    return MAX(next, stage.now + 1);
}

// --- what happens to servers ---

bool cluster_has_quorum(void)
{
    int members = 0, connected = 0;

    EACH_SERVER (s) {
        members += !s->removed;
        connected += !s->cut;
    }
    return 2 * connected > members;
}

bool is_cut(int side)
{
    return servers[side].cut;
}

bool is_removed(int side)
{
    return servers[side].removed;
}

bool holds_spool(int side)
{
    return servers[side].gasp && wf_gasp_holds(servers[side].gasp);
}

bool cut_server(int side)
{
    struct server *s = &servers[side];

    if (s->cut || s == leader)
        return false;
    if (!s->world)
        adopt_world(s, world_new());
    catch_up(s);
    beat_spool(s);
    stop_sender(s);
    s->cut = true;
    show_connection(s);
    return true;
}

bool reconnect_server(int side)
{
    struct server *s = &servers[side];

    if (!s->cut || s->removed)
        return false;
    s->cut = false;
    show_connection(s);
    return true;
}

bool restart_server(int side)
{
    struct server *s = &servers[side];

    if (!s->world)
        return false;
    stop_sender(s);
    stop_process(s);
    start_process(s);
    return true;
}

static void ignore_record(void *ctx, struct wf_bytes record)
{
    (void)ctx;
    (void)record;
}

// What the server does when it has learned of its removal, and is started again.
static void say_farewell(void *server)
{
    static const struct wf_parking parking;
    struct server *s = server;
    struct wf_spool_file *file =
        wf_spool_file_open(SCRATCH("%s/spool", s->world->dir), ignore_record, do_nothing, NULL);

    for (guint i = 0; i < s->disk->len; i++)
        wf_spool_file_add(file, bytes_of(s->disk->pdata[i]));
    wf_spool_file_close(file);
    wf_farewell(&(struct wf_lifeboat_options){.config = &s->config,
                                              .state = s->world->state,
                                              .key = cluster.key,
                                              .parking = &parking,
                                              .metrics = wf_metrics_new()},
                0);
}

bool remove_server(int side)
{
    struct server *s = &servers[side];

#ifdef __SANITIZE_THREAD__ // it cannot follow a forked process that starts threads
    return false;
#endif
    if (!s->cut || s->removed || !cluster_has_quorum())
        return false;
    s->removed = true;
    record_members(false);
    run_in_child(say_farewell, s);
    drop_world(s);
    return true;
}

bool back_up_cluster(void)
{
    if (!cluster_has_quorum())
        return false;
    cluster.backup_length = cluster.log->len;
    cluster.backup_at = stage.now;
    return true;
}

bool restore_cluster(int64_t *backup_at)
{
    const struct entry restore = {stage.now, NULL, cluster.incarnation + 1};

    if ((*backup_at = cluster.backup_at) == 0 || !cluster_has_quorum())
        return false;
    cluster.incarnation++;
    g_array_append_val(g_array_set_size(cluster.log, cluster.backup_length), restore);
    cluster.recording = false;
    EACH_SERVER (s)
        stop_sender(s);
    EACH_SERVER (s)
        if (s->world) {
            drop_world(s);
            adopt_world(s, world_new());
        }
    cluster.recording = true;
    use_server(CLUSTER);
    record_members(true);
    return true;
}

// --- asking a server ---

void use_server(int side)
{
    stage.world = servers[side].world;
}

void *read_on(int side, struct wf_arena *into, const ProtobufCMessage *request)
{
    struct server *s = &servers[side];
    struct wf_state_reader *copy = s->gasp ? wf_gasp_borrow(s->gasp) : NULL;
    struct wf_state_reader *reader = copy ? copy : s->world->api->reader;
    ProtobufCMessage *response = NULL;
    struct wf_err err;

    wf_reader_set_time(reader, stage.now);
    response = wf_state_query(reader, request, &response, &err) == WF_OK
                   ? wf_arena_clone(into, response)
                   : NULL;
    if (copy)
        wf_gasp_give_back(s->gasp);
    return response;
}

struct wf_edition *take_status_page(int side)
{
    struct server *s = &servers[side];

    if (s != leader && !is_busy(s))
        return NULL;
    s->press_hub.board.applied = wf_state_applied(s->world->state);
    s->press.thread.work->beat(&s->press);
    if (s->press.render_at > uv_now(s->world->loop))
        s->press.render_at = UINT64_MAX; // it would render again only to show its age
    return wf_stand_take(&s->press.stand);
}

// --- life ---

void servers_open(void)
{
    cluster = (__typeof__(cluster)){.key = stage.world->api->o.pager_key,
                                    .log = g_array_new(FALSE, FALSE, sizeof(struct entry)),
                                    .incarnation = 1};
    g_array_set_clear_func(cluster.log, clear_entry);
    EACH_SERVER (s) {
        *s = (struct server){.name = side_names[s - servers],
                             .disk = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref)};
        s->config.node.name = wf_arena_text(&stage.lasting, s->name);
        s->config.node.region = wf_arena_copy(&stage.lasting, s->name, strlen("iad"));
        s->config.pager.last_gasp_seconds = WF_GASP_MS / SECOND;
    }
    stage.has_real_senders = true;
    stage.serve = serve_spools;
    adopt_world(leader, stage.world);
    cluster.recording = true;
    record_members(false);
}

void servers_close(void)
{
    cluster.recording = false;
    use_server(CLUSTER);
    EACH_SERVER (s) {
        stop_sender(s);
        if (s == leader)
            stop_process(s);
        else if (s->world)
            drop_world(s);
        g_ptr_array_unref(s->disk);
    }
    g_array_unref(cluster.log);
}
