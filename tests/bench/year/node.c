// SPDX-License-Identifier: Apache-2.0
#include "node.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "cluster/replication/log/manifest.h"
#include "daemon/backup/backup_body.h"
#include "daemon/consensus/snapshot_file.h"
#include "state/core/machine.h"

// Nothing is left of earlier backups. They begin at midnight, so that the last day has a full backup.
enum { BACKUP_HOURS = 4 * 24 + 21 };

struct wf_err bench_err;

void must(int rc)
{
    if (rc == WF_OK)
        return;
    fprintf(stderr, "%s: %s\n", program_invocation_short_name, bench_err.msg);
    exit(1);
}

void make_directory(const char *path)
{
    if (mkdir(path, 0700) != 0)
        must(wf_fail(&bench_err, WF_INTERNAL, "cannot create %s: use an empty directory", path));
}

// --- the Raft log --------------------------------------------------------------------------------

// At this rate a real node makes an entry of nearly every command.
static void append(struct node *n, struct wf_bytes command)
{
    static uint8_t entry[WF_BATCH_HEADER + WF_BATCH_PER_COMMAND + WF_COMMAND_MAX];
    uint64_t via = 1;
    const struct wf_batch batch = {.index = n->log.last_index + 1,
                                   .term = 1,
                                   .time = n->now,
                                   .commands = &command,
                                   .via = &via,
                                   .n = 1};
    wf_batch_put_header(entry, batch.index, n->now, 1);
    size_t size = (size_t)(wf_batch_put_command(entry + WF_BATCH_HEADER, via, command) - entry);
    const struct wf_record record = {.term = 1, .type = WF_RECORD_COMMAND, .data = {entry, size}};
    must(wf_log_db_append(&n->log, &record, &bench_err));
    n->entries++;
    n->bytes += size;
}

// Shortens the log when a snapshot is due, by the rules in docs/internals/storage.md.
static void compact_log(struct node *n)
{
    if (n->entries < WF_IMAGE_EVERY_ENTRIES &&
        n->bytes < MAX(WF_IMAGE_EVERY_BYTES, n->snapshot_size / 2))
        return;
    const struct wf_bytes opaque = {(const uint8_t *)"bench", 5};
    const struct wf_manifest manifest = {.index = n->log.last_index,
                                         .term = 1,
                                         .configuration_index = 1,
                                         .configuration = opaque,
                                         .data = opaque};
    uint64_t trailing = MIN(n->entries, n->entries * WF_LOG_TRAILING_BYTES / n->bytes);
    must(wf_log_db_snapshot(&n->log, &manifest, manifest.index - trailing + 1, &bench_err));
    must(wf_state_reader_size(n->reader, &n->snapshot_size, &bench_err));
    if (wf_snapshot_compresses(wf_state_schema(n->state), n->snapshot_size))
        n->snapshot_size = wf_backup_body_room(n->snapshot_size); // more than it takes
    n->entries = n->bytes = 0;
    n->snapshots++;
}

static void end_day(struct node *n)
{
    compact_log(n);
    must(wf_log_db_commit(&n->log, &bench_err));
    do {
        must(wf_log_db_sweep(&n->log, 1 << 20, &bench_err));
        must(wf_log_db_checkpoint(&n->log, &bench_err));
    } while (!n->log.swept);
    must(wf_log_db_begin(&n->log, &bench_err));
}

// --- the node ------------------------------------------------------------------------------------

void node_open(struct node *n, wf_unix_ms now, unsigned hours)
{
    const struct wf_node_identity identity = {.incarnation = 1, .node_id = 1, .name = "fra"};
    *n = (struct node){.now = now, .has_log = true, .hours = hours};
    make_directory("state");
    make_directory("images");
    make_directory("backups");
    must(wf_log_db_create(".", &identity, NULL, &bench_err));
    must(wf_log_db_open(&n->log, ".", &bench_err));
    must(wf_log_db_load(&n->log, NULL, NULL, &bench_err));
    must(wf_log_db_begin(&n->log, &bench_err));
    must(wf_state_open(&n->state, "state", &bench_err));
    must(wf_state_reader_open(&n->reader, n->state, &bench_err));
    wf_state_set_node(n->state, "fra");
}

void node_apply(struct node *n, const struct wf_bytes *commands, unsigned count,
                struct wf_bytes *results)
{
    static uint64_t via[WF_ENTRY_COMMANDS_MAX];
    for (unsigned i = 0; i < count; i++)
        via[i] = 1;
    const struct wf_state_batch batch = {.index = wf_state_applied(n->state) + 1,
                                         .term = MAX(n->state->meta.term, 1),
                                         .time = n->now,
                                         .commands = commands,
                                         .via = via,
                                         .n = count};
    for (unsigned i = 0; n->has_log && i < count; i++)
        append(n, commands[i]);
    must(wf_state_apply(n->state, &batch, results, &bench_err));
    if (n->backups.state)
        backups_add(&n->backups,
                    &(struct wf_batch){batch.index, batch.term, n->now, commands, via, count});
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

// A node does this only when somebody searches.
static void update_search_index(struct node *n)
{
    const struct wf_state_limit limit = {.over = never};
    for (bool complete = false; !complete;)
        must(wf_state_index(n->reader, &limit, &complete, &bench_err));
}

void node_end_hour(struct node *n, unsigned hour)
{
    if (hour % 4 == 0)
        must(wf_state_checkpoint("state", &bench_err));
    if (hour % 24 == 0)
        end_day(n);
    if (hour % (7 * 24) == 0)
        update_search_index(n);
    if (!n->backups.state && hour + BACKUP_HOURS >= n->hours)
        backups_begin(&n->backups, n->state);
    if (n->backups.state)
        backups_end_hour(&n->backups, n->now);
    if (hour + 24 == n->hours)
        n->backups.written = 0;
}

// Returns true if a node would keep this snapshot as a spare, once it has a newer one.
static bool write_snapshot(struct node *n, const char *path)
{
    struct wf_state_image *pin;
    struct wf_image_info info;
    must(wf_state_image_begin(n->state, &pin, &bench_err));
    must(wf_snapshot_write(pin, wf_state_schema(n->state), path, &info, &bench_err));
    wf_state_image_end(pin);
    return info.size <= WF_IMAGE_SPARE_MAX && wf_snapshot_unpacked_size(path) == 0;
}

void node_finish(struct node *n)
{
    must(wf_log_db_commit(&n->log, &bench_err));
    if (write_snapshot(n, "images/newest.image") && n->snapshots > 0)
        write_snapshot(n, "images/spare.image");
    update_search_index(n);
}

void node_close(struct node *n)
{
    backups_end(&n->backups);
    wf_state_reader_close(n->reader);
    wf_state_close(n->state);
    wf_log_db_close(&n->log);
}
