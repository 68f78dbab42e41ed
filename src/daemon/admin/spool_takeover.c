// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/spool_takeover.h"

#include <string.h>

#include "api/core/trust.h"
#include "api/services/survivor.h"
#include "base/file.h"
#include "base/limits/spool.h"
#include "daemon/threads/spool_file.h"
#include "delivery/degraded/backlog.h"
#include "state/degraded/spooled.h"
#include "watchfire/internal/v1/survivor.pb-c.h"

enum { SYNC_WAIT_MS = 10000, CLOSE_RETRY_MS = 50 };

// A record without an ID is a server's note to itself.
static void add_record(void *ctx, struct wf_bytes record)
{
    struct wf_spool_takeover *t = ctx;
    Wf__SpoolItem *item =
        wf_backlog_unpack(&t->arena, &wf__spool_item__descriptor, record.data, record.len);
    if (item && item->id != 0 && g_hash_table_add(t->ids, &item->id))
        g_ptr_array_add(t->items, item);
}

void wf_spool_takeover_init(struct wf_spool_takeover *t, const char *data_dir)
{
    g_autofree char *path = g_build_filename(data_dir, "spool", NULL);
    WF_SCOPED_BUF(file, SIZE_MAX / 2);
    wf_arena_init_sure(&t->arena);
    t->items = g_ptr_array_new();
    t->ids = g_hash_table_new(g_int64_hash, g_int64_equal);
    if (wf_file_load(path, &file, NULL) == WF_OK)
        wf_spool_file_read((struct wf_bytes){file.data, file.len}, add_record, t);
    t->n_own = t->items->len;
}

void wf_spool_takeover_free(struct wf_spool_takeover *t)
{
    g_hash_table_unref(t->ids);
    g_ptr_array_unref(t->items);
    wf_arena_free(&t->arena);
}

static int ask(struct wf_tls *tls, struct wf_peer_call *call, const char *path,
               const Wf__SurvivorRequest *request, struct wf_err *err)
{
    call->path = path;
    call->request = &request->base;
    call->response_type = &wf__survivor_response__descriptor;
    int rc = wf_ask_peer(tls, call, err);
    call->request = NULL;
    return rc;
}

int wf_survivor_close(struct wf_tls *tls, struct wf_peer_call *call, struct wf_err *err)
{
    const Wf__SurvivorRequest request = WF__SURVIVOR_REQUEST__INIT;
    const wf_mono_ns deadline = wf_clock_mono_ns() + call->timeout_ms * UINT64_C(1000000);
    int rc;
    while ((rc = ask(tls, call, WF_SURVIVOR_PATH "?" WF_SURVIVOR_CLOSE, &request, err)) != WF_OK &&
           call->status == 503 && wf_clock_mono_ns() < deadline)
        g_usleep(CLOSE_RETRY_MS * 1000UL);
    if (rc == WF_OK)
        protobuf_c_message_free_unpacked(call->response, NULL);
    return rc;
}

// Zeros follow a spool's last record, and a piece is longer than any record.
static bool is_blank(ProtobufCBinaryData piece)
{
    return piece.len == 0 ||
           (piece.data[0] == 0 && memcmp(piece.data, piece.data + 1, piece.len - 1) == 0);
}

int wf_survivor_download(struct wf_tls *tls, struct wf_peer_call *call, struct wf_buf *file,
                         struct wf_buf *sources, struct wf_err *err)
{
    Wf__SurvivorRequest request = WF__SURVIVOR_REQUEST__INIT;
    for (bool more = true; more;) {
        int rc = ask(tls, call, WF_SURVIVOR_PATH, &request, err);
        if (rc != WF_OK)
            return rc;
        Wf__SurvivorResponse *response = (Wf__SurvivorResponse *)call->response;
        wf_buf_reset(sources);
        wf_buf_append(sources, response->sources.data, response->sources.len);
        more = file && !is_blank(response->spool);
        if (file)
            wf_buf_append(file, response->spool.data, response->spool.len);
        request.offset += response->spool.len;
        wf__survivor_response__free_unpacked(response, NULL);
        if (file && file->failed)
            return wf_fail(err, WF_RESOURCE_EXHAUSTED, "its spool does not fit into memory");
    }
    return WF_OK;
}

void wf_spool_takeover_add(struct wf_spool_takeover *t, const struct wf_buf *file,
                           const struct wf_identity *giver, uint64_t good_at)
{
    Wf__SpoolCommand added = WF__SPOOL_COMMAND__INIT;
    unsigned before = t->items->len;
    wf_spool_file_read((struct wf_bytes){file->data, file->len}, add_record, t);
    added.n_items = t->items->len - before;
    added.items = added.n_items > 0 ? (Wf__SpoolItem **)t->items->pdata + before : NULL;
    added.now_ms = wf_clock_unix_ms();
    wf_givers_add(&added, wf_giver_of(giver), good_at, added.now_ms);
}

const char *wf_spool_takeover_describe(struct wf_spool_takeover *t)
{
    unsigned alerts = 0, posts = 0;
    for (unsigned i = 0; i < t->items->len; i++) {
        const Wf__SpoolItem *item = t->items->pdata[i];
        const Wf__Command *c = wf_backlog_unpack(&t->arena, &wf__command__descriptor,
                                                 item->command.data, item->command.len);
        posts += item->post != NULL;
        alerts += !item->post && c && wf_spooled_alarm(&t->arena, c);
    }
    unsigned others = t->items->len - alerts - posts;
    return wf_arena_printf(
        &t->arena, "%u alert%s, %u post%s and %u other item%s%s", alerts, alerts == 1 ? "" : "s",
        posts, posts == 1 ? "" : "s", others, others == 1 ? "" : "s",
        others > 0 ? " (such as acknowledgements, and records of sent pages)" : "");
}

// The IDs in this server's spool now. It may have got a member's items since they were downloaded.
struct present {
    struct wf_arena *arena;
    GHashTable *ids;
};

static void note_present(void *ctx, struct wf_bytes record)
{
    struct present *present = ctx;
    Wf__SpoolItem *item =
        wf_backlog_unpack(present->arena, &wf__spool_item__descriptor, record.data, record.len);
    if (item)
        g_hash_table_add(present->ids, &item->id);
}

static void skip_sync(void *ctx)
{
    (void)ctx;
}

static bool await_sync(const struct wf_spool_file *file, uint64_t record)
{
    for (int ms = 0; ms < SYNC_WAIT_MS && wf_spool_file_synced(file) < record; ms++)
        g_usleep(1000);
    return wf_spool_file_synced(file) >= record;
}

int wf_spool_takeover_store(struct wf_spool_takeover *t, const char *data_dir, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(data_dir, "spool", NULL);
    if (t->items->len == t->n_own)
        return WF_OK;
    g_autoptr(GHashTable) ids = g_hash_table_new(g_int64_hash, g_int64_equal);
    struct present present = {&t->arena, ids};
    struct wf_spool_file *file = wf_spool_file_open(path, note_present, skip_sync, &present);
    uint64_t record = 0;
    bool ok = file != NULL;
    size_t queued = 0;
    for (unsigned i = t->n_own; ok && i < t->items->len; i++) {
        const Wf__SpoolItem *item = t->items->pdata[i];
        if (!g_hash_table_contains(ids, &item->id)) {
            struct wf_bytes packed = wf_arena_pack(&t->arena, &item->base);
            record = wf_spool_file_add(file, packed);
            queued += packed.len;
        }
        if (queued < WF_SPOOL_BYTES / 2 && i + 1 < t->items->len) // the file's queue has room
            continue;
        ok = await_sync(file, record);
        queued = 0;
    }
    if (file)
        wf_spool_file_close(file);
    return ok ? WF_OK
              : wf_fail_reason(err, WF_INTERNAL, WF_WHY_DISK_FAILED,
                               "cannot add the other servers' spools to %s: check the disk", path);
}

int wf_spool_takeover_confirm(struct wf_spool_takeover *t, struct wf_tls *tls,
                              struct wf_peer_call *call, struct wf_err *err)
{
    Wf__SurvivorRequest request = WF__SURVIVOR_REQUEST__INIT;
    request.n_taken = MIN(t->items->len, WF_TAKEN_MAX);
    request.taken = wf_arena_calloc(&t->arena, request.n_taken + 1, sizeof *request.taken);
    for (size_t i = 0; i < request.n_taken; i++)
        request.taken[i] = ((const Wf__SpoolItem *)t->items->pdata[i])->id;
    int rc = ask(tls, call, WF_SURVIVOR_PATH "?" WF_SURVIVOR_TAKEN, &request, err);
    if (rc == WF_OK)
        protobuf_c_message_free_unpacked(call->response, NULL);
    return rc;
}

GHashTable *wf_spool_taken_ids(const char *data_dir)
{
    GHashTable *ids = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    g_autofree char *path = g_build_filename(data_dir, WF_TAKEN_FILE, NULL);
    g_autofree char *bytes = NULL;
    gsize len = 0;
    (void)g_file_get_contents(path, &bytes, &len, NULL);
    for (gsize at = 0; at + sizeof(uint64_t) <= len; at += sizeof(uint64_t))
        g_hash_table_add(ids, g_memdup2(bytes + at, sizeof(uint64_t)));
    return ids;
}
