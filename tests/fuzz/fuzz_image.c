// SPDX-License-Identifier: Apache-2.0
// links: wf_query
// The bytes as an image file to install: refused or installed, the state works and nothing crashes.
// Its pages get the sums that fit, or every change would be refused for them.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/assert.h"
#include "state/state.h"
#include "cluster/vfs/vfs.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static void search_all(struct wf_state_reader *r)
{
    const struct wf_state_limit no_limit = {never, NULL};
    Wf__SearchEventsRequest search = WF__SEARCH_EVENTS_REQUEST__INIT;
    ProtobufCMessage *answer;
    struct wf_err err;
    bool complete;

    search.query = "x";
    if (wf_state_index(r, &no_limit, &complete, &err) == WF_OK)
        (void)wf_state_search(r, &search.base, &no_limit, &answer, &err);
}

static void read_all(struct wf_state *s)
{
    struct wf_state_reader *r;
    struct wf_err err;
    Wf__ListIncidentsRequest list = WF__LIST_INCIDENTS_REQUEST__INIT;
    Wf__GetBriefRequest brief = WF__GET_BRIEF_REQUEST__INIT;
    ProtobufCMessage *requests[] = {&list.base, &brief.base}, *answer;
    uint8_t head[WF_HASH_SIZE];
    uint64_t events, broken;

    brief.incident_id = "INC-1";
    WF_ASSERT(wf_state_reader_open(&r, s, &err) == WF_OK);
    for (int i = 0; i < 2; i++)
        (void)wf_state_query(r, requests[i], &answer, &err);
    search_all(r);
    wf_state_verify(r, &events, &broken, head, &err);
    wf_state_reader_close(r);
}

// As SQLite would write it: page by page, each of the size that the header speaks of.
static void write_pages(const char *path, const uint8_t *data, size_t size)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(wf_sums_vfs());
    sqlite3_file *f = calloc(1, (size_t)vfs->szOsFile);
    const int flags = SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_READWRITE;
    size_t page = size > 17 ? (size_t)data[16] << 8 | data[17] : 0;

    WF_ASSERT(f && vfs->xOpen(vfs, path, f, flags, NULL) == SQLITE_OK);
    page = page < 512 ? 65536 : page;
    for (size_t at = 0, n; at < size; at += n) {
        n = size - at < page ? size - at : page;
        WF_ASSERT(f->pMethods->xWrite(f, data + at, (int)n, (sqlite3_int64)at) == SQLITE_OK);
    }
    f->pMethods->xClose(f);
    free(f);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_state *s;
    struct wf_err err;
    struct wf_bytes tick, result;
    char path[] = "/dev/shm/fuzz_image.XXXXXX"; // SQLite opens no file without a name
    int fd = mkstemp(path);

    WF_ASSERT(fd >= 0);
    write_pages(path, data, size);
    WF_ASSERT(wf_state_open(&s, NULL, &err) == WF_OK);
    if (wf_state_install(s, path, &err) == WF_OK)
        read_all(s);
    else
        WF_ASSERT(wf_state_applied(s) == 0 && !strstr(err.msg, "unable to open"));
    tick = wf_state_tick(s);
    wf_state_apply(
        s,
        &(struct wf_state_batch){
            .index = wf_state_applied(s) + 1, .term = 1, .time = 1, .commands = &tick, .n = 1},
        &result, &err);
    wf_state_close(s);
    close(fd);
    unlink(path);
    return 0;
}
