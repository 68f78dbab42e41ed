// SPDX-License-Identifier: Apache-2.0
// ClusterService.TakeBackup. The consensus thread pins the state, the thread pool copies it to a
// file, and the file is streamed as fast as the client reads. The file is unlinked as soon as it is
// open, so nothing is left behind in any case.
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "base/assert.h"
#include "base/disk.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/telemetry/log.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/cluster.pb-c.h"

enum { CHUNK = 64 * 1024, RECORD_AGAIN_MS = 250 };
// A stale backup tries to get on the record until the state is RECORD_MS old: an election is over by then.
// It tries for RECORD_MIN_MS in any case, since the node may just have woken.
enum { RECORD_MS = 10000, RECORD_MIN_MS = 3000 };

// The data of a backup. It is freed with its call, and each running step holds a reference to the
// call.
struct backup {
    struct wf_api *api;
    struct wf_call *call;
    struct wf_principal who;
    struct wf_node_ask *ask; // delivered the pin, and returns it
    uint64_t index;
    bool running; // it is the one backup that this front makes at a time
    bool stale;   // the client wants this node's state as it is
    int64_t age_ms;
    char path[512];
    int fd;
    uv_timer_t pause;             // between two tries to record a stale backup
    wf_mono_ns gives_up;          // when these tries end
    char id[WF_ASSIGNED_ID_SIZE]; // their request id: one that has timed out may yet be committed

    uv_work_t work;
    int rc;
    struct wf_err err;
    uint64_t size;
    uint8_t hash[WF_HASH_SIZE];

    uv_fs_t read;
    bool reading;
    uint64_t sent;
    uint8_t chunk[CHUNK];
    size_t chunk_len; // bytes read but not yet sent
};

static void release(void *user)
{
    struct backup *b = user;
    if (b->fd >= 0)
        close(b->fd);
    b->api->jobs--;
    if (b->running)
        b->api->backing_up = false;
    free(b);
}

// --- streaming -----------------------------------------------------------------------------------

static void read_chunk(struct backup *b);

// False if the client must read first.
static bool send_chunk(struct backup *b)
{
    Wf__TakeBackupResponse r = WF__TAKE_BACKUP_RESPONSE__INIT;
    struct wf_read_info info = {.m = WF__READ_INFO__INIT};
    bool last = b->sent + b->chunk_len == b->size;
    r.chunk = (ProtobufCBinaryData){b->chunk_len, b->chunk};
    r.total = b->size;
    if (last) {
        r.sha256 = (ProtobufCBinaryData){sizeof b->hash, b->hash};
        r.index = b->index;
    }
    info.m.applied_index = b->index;
    info.m.stale = b->stale;
    if (b->stale)
        wf_read_info_age(&info, b->age_ms);
    info.m.node = b->api->o.node;
    r.read = &info.m;
    if (!wf_call_send(b->call, &r.base))
        return false;
    b->sent += b->chunk_len;
    b->chunk_len = 0;
    if (last)
        wf_call_finish(b->call);
    return true;
}

static void pump(struct backup *b)
{
    if (wf_call_over(b->call) || b->reading)
        return;
    if (b->chunk_len && !send_chunk(b))
        return;
    if (b->sent < b->size)
        read_chunk(b);
}

static void on_chunk(uv_fs_t *req)
{
    struct backup *b = req->data;
    ssize_t n = req->result;
    uv_fs_req_cleanup(req);
    b->reading = false;
    if (n <= 0) {
        wf_call_refuse(b->call, WF_DATA_LOSS, WF_WHY_NONE, "cannot read the backup back: %s",
                       n < 0 ? uv_strerror((int)n) : "the file is too short");
    } else {
        b->chunk_len = (size_t)n;
        pump(b);
    }
    wf_call_unref(b->call);
}

static void read_chunk(struct backup *b)
{
    uv_buf_t buf = uv_buf_init((char *)b->chunk, CHUNK);
    b->read.data = b;
    b->reading = true;
    wf_call_ref(b->call);
    int rc = uv_fs_read(b->api->o.loop, &b->read, b->fd, &buf, 1, (int64_t)b->sent, on_chunk);
    WF_ASSERT(rc == 0);
}

static void on_writable(struct wf_call *call, void *user)
{
    (void)call;
    pump(user);
}

// --- making the file -----------------------------------------------------------------------------

static void on_unpinned(struct wf_ask *ask)
{
    wf_ask_free(ask);
}

// Returns the pin to the consensus thread, which owns it.
static void unpin(struct backup *b)
{
    struct wf_node_ask *n = b->ask;
    b->ask = NULL;
    n->kind = WF_ASK_UNPIN;
    n->ask.done = on_unpinned;
    n->ask.release = true;
    int rc = wf_port_ask(b->api->o.port, &n->ask);
    WF_ASSERT(rc == WF_OK); // an unpin is never refused, because it frees memory
}

static void write_image(uv_work_t *work)
{
    struct backup *b = work->data;
    WF_WORKING_WITHIN(&wf_call_http(b->call)->work, WF_HANG_NEVER);
    b->rc = wf_state_image_write(b->ask->pin, b->path, &b->size, b->hash, &b->err);
    if (b->rc == WF_OK && (b->fd = open(b->path, O_RDONLY | O_CLOEXEC)) < 0)
        b->rc = wf_fail(&b->err, wf_code_from_errno(errno), "cannot open %s: %s", b->path,
                        strerror(errno));
    unlink(b->path);
}

static void on_written(uv_work_t *work, int status)
{
    struct backup *b = work->data;
    (void)status; // the work is never cancelled
    unpin(b);
    if (b->rc != WF_OK) {
        wf_wrap(&b->err, b->rc, "cannot write the backup on this server");
        wf_api_fail(b->api, b->call, &b->err);
    } else {
        wf_call_on_writable(b->call, on_writable);
        pump(b);
    }
    wf_call_unref(b->call);
}

static void on_pinned(struct wf_ask *ask)
{
    struct backup *b = ask->user;
    if (ask->err) {
        wf_api_fail(b->api, b->call, ask->err);
        wf_ask_free(ask);
        wf_call_unref(b->call);
        return;
    }
    b->ask = wf_node_ask_of(ask);
    b->index = ask->index;
    b->age_ms = wf_board_age_ms(b->api->o.port->board);
    b->work.data = b;
    if (wf_call_over(b->call)) { // the client has left
        unpin(b);
        wf_call_unref(b->call);
        return;
    }
    int rc = uv_queue_work(b->api->o.loop, &b->work, write_image, on_written);
    WF_ASSERT(rc == 0);
}

static void pin(struct backup *b)
{
    struct wf_err err;
    if (wf_api_fenced(b->api, &err))
        wf_api_fail(b->api, b->call, &err);
    else if (wf_api_ask(b->api, b->call, wf_node_ask_new(WF_ASK_PIN, NULL, on_pinned, b)) == WF_OK)
        return;
    wf_call_unref(b->call);
}

static void on_recorded(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                        bool repeated, void *extra)
{
    (void)repeated;
    struct backup *b = *(struct backup **)extra; // belongs to the call, which holds it
    (void)api;
    (void)response;
    wf_call_ref(call);
    pin(b);
}

static void go_on(struct backup *b);

static void on_pause_closed(uv_handle_t *h)
{
    go_on(h->data);
}

static void on_paused(uv_timer_t *t)
{
    uv_close((uv_handle_t *)t, on_pause_closed);
}

static void on_unrecorded(void *extra)
{
    struct backup *b = *(struct backup **)extra;
    wf_call_ref(b->call);
    uv_timer_init(b->api->o.loop, &b->pause);
    b->pause.data = b;
    uv_timer_start(&b->pause, on_paused, RECORD_AGAIN_MS, 0);
}

// Records who takes the backup, before the first byte is sent.
static void record(struct backup *b)
{
    Wf__TakeBackupCommand c = WF__TAKE_BACKUP_COMMAND__INIT;
    struct backup **extra = malloc(sizeof(struct backup *));
    c.node = b->api->o.node;
    if (extra) {
        *extra = b;
        wf_write_with(b->api, b->call, wf_rule_find(wf_call_method(b->call)->path), &b->who,
                      &(struct wf_write_extra){.body = &c.base,
                                               .request_id = b->id,
                                               .finish = on_recorded,
                                               .no_result = b->stale ? on_unrecorded : NULL,
                                               .extra = extra});
    } else {
        wf_call_refuse(b->call, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE, "out of memory");
    }
    wf_call_unref(b->call);
}

// A stale backup needs no quorum, and only the node's own log mentions it then. But it waits for one
// first: during an election or after a start the node may not know that the caller's access has ended.
static void go_on(struct backup *b)
{
    if (wf_call_over(b->call)) {
        wf_call_unref(b->call);
    } else if (b->stale && wf_api_now(b->api) >= b->gives_up) {
        wf_log(WF_LOG_WARN, "taking a stale backup, which is not recorded in the event log", "by",
               b->who.name, NULL);
        pin(b);
    } else {
        record(b);
    }
}

// --- room for it ---------------------------------------------------------------------------------

static void look_at_disk(uv_work_t *work)
{
    struct backup *b = work->data;
    b->rc = wf_disk_need(b->api->o.scratch_dir, b->size, WF_DISK_LOW, "a backup", &b->err);
}

static void on_looked(uv_work_t *work, int status)
{
    struct backup *b = work->data;
    (void)status; // the work is never cancelled
    if (b->rc != WF_OK)
        wf_api_fail(b->api, b->call, &b->err);
    int64_t age = wf_board_age_ms(b->api->o.port->board), left = RECORD_MS - (age > 0 ? age : 0);
    b->gives_up =
        wf_api_now(b->api) + (uint64_t)(left > RECORD_MIN_MS ? left : RECORD_MIN_MS) * 1000000;
    go_on(b);
}

// A call that still waits for a quorum has no turn, so it keeps no stale backup away.
static bool take_turn(struct backup *b, struct wf_err *err)
{
    b->running = !b->api->backing_up;
    b->api->backing_up = true;
    if (!b->running)
        wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_BACKUP_RUNNING,
                       "this server is making a backup already: try again when it is done, or ask "
                       "another server");
    return b->running;
}

// Checks the free space. The copy is on the same disk as the node's log and state, and a full disk
// would end the node.
static void need_room(struct backup *b)
{
    struct wf_err err;
    if (!take_turn(b, &err) || wf_api_fenced(b->api, &err) ||
        wf_state_reader_size(b->api->reader, &b->size, &err) != WF_OK) {
        wf_api_fail(b->api, b->call, &err);
        wf_call_unref(b->call);
        return;
    }
    b->work.data = b;
    int rc = uv_queue_work(b->api->o.loop, &b->work, look_at_disk, on_looked);
    WF_ASSERT(rc == 0);
}

// This node now has everything that was acknowledged before the request for the backup.
static void on_fence(struct wf_ask *ask)
{
    struct backup *b = ask->user;
    struct wf_err err;
    if (ask->err || wf_read_check(b->api, wf_call_request(b->call), &err) != WF_OK) {
        wf_api_fail(b->api, b->call, ask->err ? ask->err : &err);
        wf_call_unref(b->call);
    } else {
        need_room(b);
    }
    wf_ask_free(ask);
}

static void begin_stale(struct backup *b)
{
    char id[WF_ASSIGNED_ID_SIZE];
    b->stale = true;
    strcpy(b->id, wf_assign_id(b->api, id));
    need_room(b);
}

void wf_backup(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    struct backup *b = calloc(1, sizeof *b);
    if (!b) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE, "out of memory");
        return;
    }
    b->api = api;
    api->jobs++;
    b->fd = -1;
    b->who = *who;
    b->call = wf_call_ref(call);
    snprintf(b->path, sizeof b->path, "%s/backup-%s%llx.tmp", api->o.scratch_dir, api->id_prefix,
             (unsigned long long)++api->id_next);
    wf_call_set_user(call, b, NULL, release);
    if (wf_read_at_once(api, wf_call_request(call)))
        begin_stale(b);
    else if (wf_api_ask(api, call, wf_ask_read(on_fence, b)) != WF_OK)
        wf_call_unref(call);
}
