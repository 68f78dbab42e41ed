// SPDX-License-Identifier: Apache-2.0
#include "backups.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/assert.h"
#include "daemon/backup/backup_write.h"
#include "node.h"

static char *path_of(const struct wf_backup_name *file)
{
    char name[WF_BACKUP_NAME_MAX];
    wf_backup_name_write(file, name);
    return g_build_filename("backups", name, nullptr);
}

static void count_written(struct backups *b, const char *path)
{
    struct stat st;
    int rc = stat(path, &st);
    WF_ASSERT(rc == 0);
    b->written += (uint64_t)st.st_blocks * 512;
}

static struct wf_backup_name store(struct backups *b, const struct wf_backup_label *label,
                                   const struct wf_backup_body *body)
{
    char text[WF_BACKUP_NAME_MAX];
    struct wf_backup_name name;
    wf_backup_label_name(label, "fra", text);
    must(wf_backup_name_read(text, &name));
    g_autofree char *path = path_of(&name);
    must(wf_backup_write_checked(path, b->public_key, b->tls, label, body, &bench_err));
    count_written(b, path);
    return name;
}

static struct wf_backup_name store_log(struct backups *b, const struct wf_backup_run *run)
{
    struct wf_backup_label label = wf_backup_log_label(b->config->backup, run);
    struct wf_backup_body body;
    WF_SCOPED_BUF(buffer, WF_BACKUP_LOG_MAX);
    must(wf_backup_body_of_log((struct wf_bytes){run->records.data, run->records.len}, &buffer,
                               &label, &body, &bench_err));
    return store(b, &label, &body);
}

static void look(struct backups *b, wf_unix_ms now)
{
    wf_backup_feed_look(&b->feed, b->state,
                        &(struct wf_backup_moment){.time = now, .incarnation = 1}, true);
}

static struct wf_backup_name store_full(struct backups *b, wf_unix_ms now)
{
    struct wf_backup_moment at;
    struct wf_backup_body body;
    clock_t began = clock();
    b->feed.wanted = true; // a node's backup thread would be waiting for the next look
    look(b, now);
    struct wf_state_image *pin = wf_backup_feed_pin(&b->feed, &at);
    struct wf_backup_label label = wf_backup_state_label(b->config->backup, pin, &at);
    must(wf_backup_body_of_state(pin, "images/backup.tmp", &label, &body, &bench_err));
    wf_state_image_end(pin);
    count_written(b, body.path);
    const struct wf_backup_name name = store(b, &label, &body);
    unlink(body.path);
    b->full_at = now;
    b->full_bytes = body.size;
    b->full_cpu_s = (double)(clock() - began) / CLOCKS_PER_SEC;
    return name;
}

static void drop(void *ctx, const struct wf_backup_name *file)
{
    struct backups *b = ctx;
    g_autofree char *path = path_of(file);
    unlink(path);
    wf_backup_shelf_remove(&b->own, file);
}

void backups_end_hour(struct backups *b, wf_unix_ms now)
{
    struct wf_backup_shelf folder = {}, own = {};
    struct wf_backup_run run;
    look(b, now);
    bool complete = wf_backup_feed_since_state(&b->feed, &run);
    const struct wf_backup_activity since = {.full_bytes = b->full_bytes,
                                             .log_bytes = run.records.len,
                                             .full_time = b->full_at,
                                             .now = now,
                                             .elapsed_ms = now - b->full_at};
    const struct wf_backup_name name = !complete || wf_backup_policy_needs_full(&b->policy, &since)
                                           ? store_full(b, now)
                                           : store_log(b, &run);
    wf_buf_free(&run.records);
    must(wf_backup_shelf_add(&b->own, &name));
    for (size_t i = 0; i < b->own.n; i++)
        must(wf_backup_shelf_add(&own, &b->own.files[i]));
    must(wf_backup_shelf_read(&folder, "backups", &bench_err));
    must(wf_backup_shelf_trim(&folder, &own, &name, &b->policy, drop, b));
    wf_backup_shelf_free(&folder);
    wf_backup_shelf_free(&own);
}

void backups_add(struct backups *b, const struct wf_batch *batch)
{
    struct wf_backup_run run;
    wf_backup_feed_add(&b->feed, batch, b->state);
    if (batch->time < b->logged_at + WF_BACKUP_LOG_MS)
        return;
    b->logged_at = batch->time;
    look(b, batch->time);
    wf_backup_feed_take(&b->feed, &run);
    (void)store_log(b, &run);
    wf_buf_free(&run.records);
}

void backups_begin(struct backups *b, struct wf_state *state)
{
    b->state = state;
    b->certificates = testcert_new();
    testcert_ca(&b->certificates, "ca");
    testcert_leaf(&b->certificates, "ca", "node", "spiffe://bench/node/fra", -10, 86400);
    b->tls = testcert_load(&b->certificates, "ca", "node", "bench");
    must(wf_seal_new_keys(b->public_key, b->secret_key, &bench_err));
    g_autofree char *yaml = g_strdup_printf(
        "cluster: {name: bench}\nnode: {name: fra, region: fra}\nlisten: 127.0.0.1:7411\n"
        "data_dir: .\ntls: {ca: ca.pem, cert: node.pem, key: node.key}\nbackup: {key: %s}\n",
        b->public_key);
    bool saved = g_file_set_contents("watchfired.yaml", yaml, -1, nullptr);
    WF_ASSERT(saved);
    must(wf_config_load(&b->config, "watchfired.yaml", &bench_err));
    b->policy = wf_backup_policy_of(b->config->backup);
    wf_backup_feed_init(&b->feed);
    wf_backup_feed_keep_records(&b->feed);
    wf_backup_feed_begin(&b->feed, state);
}

// The content goes to the file fd, or to out if fd is -1.
static void read_file(struct backups *b, const struct wf_backup_name *name, int fd,
                      struct wf_buf *out)
{
    struct wf_backup_file *file;
    g_autofree char *path = path_of(name);
    must(wf_backup_file_open(&file, path, b->secret_key, b->tls, &bench_err));
    must(wf_backup_file_body(file, fd, out, &bench_err));
    wf_backup_file_close(file);
}

static void replay(struct backups *b, const struct wf_backup_name *log, struct wf_state *state)
{
    static struct wf_bytes commands[WF_ENTRY_COMMANDS_MAX], results[WF_ENTRY_COMMANDS_MAX];
    static uint64_t via[WF_ENTRY_COMMANDS_MAX];
    WF_SCOPED_BUF(body, WF_BACKUP_LOG_MAX);
    read_file(b, log, -1, &body);
    for (struct wf_reader records = wf_reader_of(body.data, body.len); records.left > 0;) {
        struct wf_backup_record r;
        must(wf_backup_record_read(&records, commands, via, &r));
        const struct wf_state_batch batch = {.index = r.batch.index,
                                             .term = r.batch.term,
                                             .time = r.batch.time,
                                             .commands = commands,
                                             .via = via,
                                             .n = r.batch.n,
                                             .digest = r.digest};
        must(wf_state_apply(state, &batch, results, &bench_err));
    }
}

uint64_t backups_check_restore(struct backups *b)
{
    uint8_t expected[WF_HASH_SIZE], digest[WF_HASH_SIZE], head[WF_HASH_SIZE];
    const struct wf_backup_name *newest = &b->own.files[b->own.n - 1];
    struct wf_state_reader *reader;
    struct wf_state *state;
    uint64_t events, broken;
    make_directory("restored");
    int fd = open("restored/state.db", O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    WF_ASSERT(fd >= 0);
    read_file(b, wf_backup_shelf_newest(&b->own, WF_BACKUP_STATE, nullptr, nullptr), fd, nullptr);
    close(fd);
    must(wf_state_image_check("restored/state.db", &bench_err));
    must(wf_state_open(&state, "restored", &bench_err));
    if (newest->kind == WF_BACKUP_LOG)
        replay(b, newest, state);
    must(wf_state_reader_open(&reader, state, &bench_err));
    must(wf_state_verify(reader, &events, &broken, head, &bench_err));
    wf_state_digest(b->state, expected);
    wf_state_digest(state, digest);
    if (broken || events != wf_state_last_seq(b->state) ||
        memcmp(digest, expected, sizeof digest) != 0)
        must(wf_fail(&bench_err, WF_DATA_LOSS, "the restored state differs"));
    wf_state_reader_close(reader);
    wf_state_close(state);
    return events;
}

void backups_end(struct backups *b)
{
    wf_backup_feed_destroy(&b->feed);
    wf_backup_shelf_free(&b->own);
    wf_config_free(b->config);
    wf_tls_unref(b->tls);
    testcert_remove(&b->certificates);
}
