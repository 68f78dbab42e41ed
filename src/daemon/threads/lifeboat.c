// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/lifeboat.h"

#include <openssl/rand.h>
#include <unistd.h>

#include "base/work/work.h"
#include "daemon/runtime/node_dir.h"
#include "daemon/threads/spool_file.h"
#include "delivery/degraded/closing.h"
#include "delivery/degraded/recheck.h"
#include "delivery/degraded/unread.h"
#include "state/degraded/alone.h"

// --- the disk ------------------------------------------------------------------------------------

static void store(void *ctx, struct wf_bytes record)
{
    struct wf_lifeboat *b = ctx;
    b->holds = true;
    b->stored = wf_spool_file_add(b->file, record);
}

static void clear(void *ctx)
{
    wf_spool_file_clear(((struct wf_lifeboat *)ctx)->file);
}

static void load(void *ctx, struct wf_bytes record)
{
    struct wf_lifeboat *b = ctx;
    b->holds = true;
    wf_gasp_load(b->gasp, record);
}

static void synced(void *ctx)
{
    wf_thread_wake(&((struct wf_lifeboat *)ctx)->thread);
}

static void applying(void *ctx, bool begins)
{
    (void)ctx;
    wf_crashes_in_copy(begins);
}

// --- commands ------------------------------------------------------------------------------------

static int64_t mono_ms(void)
{
    return (int64_t)(wf_clock_mono_ns() / 1000000);
}

// A node that stops takes nothing, since nobody would page for it.
static void take_ask(struct wf_lifeboat *b, struct wf_ask *ask)
{
    struct wf_bytes result = {NULL, 0};
    struct wf_err err;
    wf_gasp_set_time(b->gasp, wf_spool_time_now(&b->time));
    int rc = b->thread.asked ? wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_STOPPING,
                                              "the server is stopping: ask another")
                             : wf_gasp_admit(b->gasp, ask->command, &err);
    if (rc == WF_OK)
        rc = wf_gasp_take(b->gasp, ask->command, &result, &err);
    if (rc != WF_OK) {
        wf_ask_set_err(ask, &err);
        wf_hub_answer(ask);
        return;
    }
    wf_ask_set_result(ask, result);
    ask->index = b->stored;
    uv_update_time(&b->thread.loop);
    if (STAILQ_EMPTY(&b->waiting))
        b->waiting_since = uv_now(&b->thread.loop);
    STAILQ_INSERT_TAIL(&b->waiting, ask, others);
}

static void queue_ask(void *ctx, struct wf_ask *ask)
{
    wf_spool_queue_add(&((struct wf_lifeboat *)ctx)->queue, ask);
}

// Between two slices the loop sends pages, answers requests and takes new ones.
static void take_slice(struct wf_lifeboat *b)
{
    enum { SLICE_MS = 10 };
    int64_t until = mono_ms() + SLICE_MS;
    for (struct wf_ask *ask; (ask = wf_spool_queue_next(&b->queue));) {
        take_ask(b, ask);
        wf_work_progress();
        if (mono_ms() >= until)
            return;
    }
}

static void answer(struct wf_lifeboat *b)
{
    uint64_t now = uv_now(&b->thread.loop);
    for (struct wf_ask *ask; !b->sealed && (ask = STAILQ_FIRST(&b->waiting));) {
        ask->unsynced = ask->index > wf_spool_file_synced(b->file);
        if (!ask->unsynced)
            b->waiting_since = now;
        else if (now - b->waiting_since < WF_SPOOL_SYNC_MS)
            break;
        STAILQ_REMOVE_HEAD(&b->waiting, others);
        wf_hub_answer(ask);
    }
    wf_hub_send(&b->hub);
}

bool wf_lifeboat_seal(struct wf_lifeboat *b)
{
    b->sealed = true;
    return b->holds;
}

void wf_lifeboat_signal(struct wf_lifeboat *b, const char *service, const Wf__Signal *s,
                        bool resolve)
{
    Wf__SignalCommand signal = WF__SIGNAL_COMMAND__INIT;
    struct wf_command c;
    signal.service = service;
    signal.signal = (Wf__Signal *)(uintptr_t)s;
    signal.resolve = resolve;
    wf_command_by_node(&c, b->o.config->node.name, "", WF__COMMAND__REQUEST_SIGNAL, &signal);
    struct wf_ask *ask = wf_ask_command(&c, wf_ask_free, NULL);
    if (ask && wf_thread_send(&b->thread, ask) == WF_OK)
        return;
    wf_log(WF_LOG_ERROR, "an alert is not spooled: too many are queued", "key", s->key, NULL);
    wf_ask_free(ask);
}

static void take_signal(void *ctx, void *item)
{
    struct wf_ask *ask = item;
    struct wf_bytes result;
    struct wf_err err;
    if (wf_gasp_take(((struct wf_lifeboat *)ctx)->gasp, ask->command, &result, &err) != WF_OK)
        wf_log(WF_LOG_ERROR, "an alert is not spooled", "why", err.msg, NULL);
    wf_ask_free(ask);
}

static void drop_signal(void *item)
{
    wf_ask_free(item);
}

// --- ways into the log ---------------------------------------------------------------------------

static void on_merged(struct wf_ask *ask)
{
    struct wf_lifeboat *b = ask->user;
    wf_gasp_answered(b->gasp, &b->own, ask->err ? WF_GASP_FAILED : WF_GASP_WELL);
    wf_ask_free(ask);
}

static void merge(struct wf_lifeboat *b)
{
    const Wf__SpoolCommand *part = wf_gasp_offer(b->gasp, &b->own);
    struct wf_command c;
    if (!part)
        return;
    wf_command_by_node(&c, b->o.config->node.name, "", WF__COMMAND__REQUEST_SPOOL, part);
    c.m.sender = b->o.config->node.name;
    if (wf_port_ask(&b->port, wf_ask_command(&c, on_merged, b)) != WF_OK)
        wf_gasp_answered(b->gasp, &b->own, WF_GASP_FAILED);
    wf_port_send(&b->port);
}

static void list_others(struct wf_lifeboat *b)
{
    const struct wf_config *config = b->o.config;
    const char *all[WF_HANDOVER_PEERS] = {0};
    bool troubled = wf_gasp_troubled(b->gasp);
    bool looks_up = uv_now(b->handover.loop) >= b->handover.look_up_at;
    size_t n = troubled || looks_up ? wf_state_others(b->reader, config->node.name, all) : 0;
    for (unsigned i = 0; n > 0 && n < WF_HANDOVER_PEERS && i < config->pager.public_addresses_count;
         i++)
        all[n++] = config->pager.public_addresses[i];
    if (looks_up)
        wf_handover_look_up(&b->handover, all, n);
    wf_handover_list(&b->handover, all, troubled ? n : 0);
}

// --- the thread ----------------------------------------------------------------------------------

static void follow_time(struct wf_lifeboat *b, struct wf_gasp_moment *m)
{
    const struct wf_board *board = b->port.board;
    const struct wf_time_sources sources = {.cluster = board->time_base,
                                            .machine = wf_clock_unix_ms() - mono_ms(),
                                            .applied = board->applied,
                                            .quorum = m->quorum,
                                            .cluster_unknown = board->time_unknown,
                                            .behind = wf_gasp_is_behind(b->gasp)};
    wf_gasp_set_time(b->gasp, wf_spool_time_now(&b->time)); // a late beat is no jump of the clock
    wf_spool_time_follow(&b->time, &sources);
    m->now = wf_spool_time_now(&b->time);
    m->skew_ms = sources.cluster - b->time.base;
    m->time_in_doubt = b->time.in_doubt;
    m->time_unknown = sources.cluster_unknown;
}

static void follow_gossip(const struct wf_lifeboat *b, struct wf_gasp_moment *m)
{
    enum { LEADER_SILENT_MS = 1000 };
    struct wf_minority minority = wf_liaison_minority(b->o.liaison);
    if (minority.size == 0 || wf_config_sets_last_gasp(b->o.config))
        return;
    m->survivors = minority.size;
    m->rank = minority.rank;
    // Do not wait for the election timeout.
    m->quorum &= wf_board_age_ms(b->port.board) < LEADER_SILENT_MS + b->o.config->raft.heartbeat_ms;
}

static void beat(void *ctx)
{
    struct wf_lifeboat *b = ctx;
    struct wf_board *board = b->port.board;
    struct wf_view view;
    b->hub.board.schema = board->schema;
    if (b->thread.begun == WF_STEP_CLOSE)
        return;
    wf_board_view(board, &view);
    struct wf_gasp_moment m = {.quorum = view.ready && wf_board_age_ms(board) < WF_WATCH_AGE_MS,
                               .parked = b->o.parking->parked ? b->o.parking->why : NULL,
                               .stalled = view.stalled ? view.reason : NULL,
                               .poisoned = b->o.parking->poisoned};
    follow_gossip(b, &m);
    follow_time(b, &m);
    bool had_copy = wf_gasp_has_copy(b->gasp);
    wf_gasp_beat(b->gasp, &m);
    if (had_copy && !wf_gasp_has_copy(b->gasp)) // the allocator would keep its memory
        wf_heap_trim_now(&b->trim);
    b->well = wf_gasp_well(b->gasp);
    b->round = wf_gasp_round(b->gasp);
    board->spool_empty = wf_gasp_is_empty(b->gasp);
    list_others(b);
    if (b->well && !wf_gasp_troubled(b->gasp))
        wf_crashes_forget_copy();
}

static void woken(void *ctx)
{
    struct wf_lifeboat *b = ctx;
    wf_hub_receive(&b->hub);
    take_slice(b);
    wf_port_receive(&b->port);
}

static void turn(void *ctx)
{
    struct wf_lifeboat *b = ctx;
    if (b->unread_status)
        wf_gasp_read_status(b->gasp);
    wf_gasp_turn(b->gasp);
    if (b->unread_status)
        b->unread_status = wf_gasp_has_unread_status(b->gasp);
    if (wf_gasp_has_work(b->gasp) || !wf_spool_queue_is_empty(&b->queue))
        wf_thread_wake(&b->thread);
    wf_gasp_set_time(b->gasp, wf_spool_time_now(&b->time));
    wf_handover_turn(&b->handover);
    b->holds = wf_gasp_holds(b->gasp);
    wf_gasp_note_written(b->gasp, b->stored, wf_spool_file_synced(b->file));
    answer(b);
    if (b->thread.begun != WF_STEP_CLOSE) {
        merge(b);
    } else if (b->fronts == 0 && b->port.under_way == 0 && b->handover.clients == 0) {
        wf_gasp_free(b->gasp);
        wf_spool_file_close(b->file);
        wf_thread_end(&b->thread);
    }
}

static void step(void *ctx, enum wf_ending step)
{
    struct wf_lifeboat *b = ctx;
    if (step == WF_STEP_CLOSE)
        wf_handover_list(&b->handover, NULL, 0);
    else
        wf_thread_done(&b->thread);
}

static void set_tls(void *ctx, struct wf_tls *tls)
{
    struct wf_lifeboat *b = ctx;
    wf_tls_unref(b->handover.tls);
    b->handover.tls = wf_tls_lenient(tls, WF_TAKES_TOLD_REVOKED);
}

static uint64_t idle_until(void *ctx)
{
    enum { CALM_BEAT_MS = 200 };
    struct wf_lifeboat *b = ctx;
    return b->well && !wf_gasp_troubled(b->gasp) ? uv_now(&b->thread.loop) + CALM_BEAT_MS : 0;
}

static const struct wf_thread_work work = {.name = "lifeboat",
                                           .dispensable = true,
                                           .woken = woken,
                                           .turn = turn,
                                           .beat = beat,
                                           .idle_until = idle_until,
                                           .set_tls = set_tls,
                                           .step = step,
                                           .take = take_signal,
                                           .drop = drop_signal};

struct wf_gasp_options wf_lifeboat_gasp_options(const struct wf_lifeboat_options *with,
                                                uv_loop_t *loop, struct wf_state_reader *reader)
{
    const struct wf_config *config = with->config;
    const char *ca = config->pager.provider_ca;
    uint64_t caution = with->parking->crashes.in_copy / WF_CRASHES_MAX;
    struct wf_gasp_options o = {.sender = {.loop = loop,
                                           .reader = reader,
                                           .metrics = with->metrics,
                                           .node = config->node.name,
                                           .key = with->key,
                                           .programs = config->pager.programs,
                                           .ca = ca && access(ca, R_OK) == 0 ? ca : NULL},
                                .region = config->node.region,
                                .late_ms = (int64_t)config->pager.last_gasp_seconds * 1000,
                                .caution = caution < WF_CAUTION_NO_ALERTS ? (enum wf_caution)caution
                                                                          : WF_CAUTION_NO_ALERTS,
                                .applying = applying};
    if (caution > 0)
        wf_log(WF_LOG_ERROR, "degraded mode has crashed this node", "it_leaves_out",
               caution == WF_CAUTION_NO_WORDS ? "the texts of alerts" : "all alerts", NULL);
    return o;
}

// A node that starts without a quorum has only its own clock, and the time of its last entry.
static bool open_gasp(struct wf_lifeboat *b, const struct wf_state_view *state)
{
    wf_unix_ms now = wf_clock_unix_ms() > state->time ? wf_clock_unix_ms() : state->time;
    struct wf_gasp_options o = wf_lifeboat_gasp_options(&b->o, &b->thread.loop, b->reader);
    o.store = store;
    o.clear = clear;
    o.ctx = b;
    wf_spool_time_init(&b->time, now - mono_ms(), state->index);
    b->handover.loop = &b->thread.loop;
    b->handover.tls = wf_tls_lenient(b->o.tls, WF_TAKES_TOLD_REVOKED);
    b->handover.reader = b->reader;
    b->handover.time = &b->time;
    b->handover.board = b->port.board;
    b->handover.parked = b->o.parking->parked;
    b->handover.again_ms = (uint64_t)o.late_ms / 30;
    return RAND_bytes((uint8_t *)&o.random, sizeof o.random) == 1 &&
           (b->handover.gasp = b->gasp = wf_gasp_new(&o, now));
}

int wf_lifeboat_open(struct wf_lifeboat *b, const struct wf_lifeboat_options *o, struct wf_err *err)
{
    char path[WF_DIR_PATH_MAX];
    struct wf_state_view state;
    int rc = wf_thread_open(&b->thread, &work, b, err);
    if (rc == WF_OK)
        rc = wf_state_reader_open(&b->reader, o->state, err);
    if (rc == WF_OK)
        rc = wf_state_reader_view(b->reader, &state, err);
    if (rc != WF_OK)
        return rc;
    b->o = *o;
    b->own.own = true;
    wf_heap_trim_init(&b->trim, &b->thread.loop);
    b->fronts = o->config->front.threads;
    STAILQ_INIT(&b->waiting);
    wf_spool_queue_init(&b->queue);
    snprintf(path, sizeof path, "%s/spool", o->config->data_dir);
    if (wf_hub_init(&b->hub, b->fronts, wf_thread_wake, &b->thread) != WF_OK ||
        wf_port_open(&b->port, o->cluster, wf_thread_wake, &b->thread) != WF_OK ||
        !open_gasp(b, &state) || !(b->file = wf_spool_file_open(path, load, synced, b)))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory, or of threads");
    b->hub.take = queue_ask;
    b->hub.ctx = b;
    beat(b);
    b->unread_status = wf_gasp_has_unread_status(b->gasp);
    return WF_OK;
}

void wf_lifeboat_close(struct wf_lifeboat *b)
{
    wf_tls_unref(b->handover.tls);
    wf_state_reader_close(b->reader);
    wf_thread_close(&b->thread);
    wf_port_close(&b->port);
    wf_hub_destroy(&b->hub);
    wf_spool_queue_free(&b->queue);
}
