// SPDX-License-Identifier: Apache-2.0
// watchfire cluster backup and restore.
#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/progress.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "base/file_write.h"
#include "watchfire/v1/cluster.pb-c.h"

// --- backup --------------------------------------------------------------------------------------

struct backup {
    struct wf_file_draft draft;
    struct wf_hash hash;
    uint64_t done, total, index;
    uint8_t is[WF_HASH_SIZE];
    bool complete;                  // the last message has arrived, and the backup matches it
    char stale[WF_PRINT_STALE_MAX]; // how old the data is; "": the newest
};

static int take_chunk(struct backup *b, const Wf__TakeBackupResponse *m, struct wf_err *err)
{
    if (m->chunk.len > 0 && fwrite(m->chunk.data, 1, m->chunk.len, b->draft.f) != m->chunk.len)
        return wf_fail(err, wf_code_from_errno(errno), "cannot write %s: %s", b->draft.path,
                       strerror(errno));
    wf_hash_update(&b->hash, m->chunk.data, m->chunk.len);
    b->done += m->chunk.len;
    b->total = m->total;
    if (m->sha256.len == 0)
        return WF_OK;
    wf_hash_final(&b->hash, b->is);
    b->complete = m->sha256.len == WF_HASH_SIZE && !memcmp(b->is, m->sha256.data, WF_HASH_SIZE) &&
                  b->done == b->total;
    b->index = m->index;
    return b->complete ? WF_OK
                       : wf_fail(err, WF_DATA_LOSS,
                                 "the downloaded backup has a wrong checksum; try again");
}

static int take_backup(struct wf_cli *cli, void *ctx, const ProtobufCMessage *message,
                       struct wf_progress *bar, struct wf_err *err)
{
    const Wf__TakeBackupResponse *m = (const void *)message;
    struct backup *b = ctx;
    if (!m)
        return b->complete ? WF_OK
                           : wf_fail(err, WF_DATA_LOSS, "the backup was cut off; try again");
    if (b->complete)
        return wf_fail(err, WF_DATA_LOSS, "the backup has trailing data");
    wf_print_stale(&cli->printer, m->read, b->stale);
    wf_progress_step(bar, b->done + m->chunk.len, m->total, wf_clock_mono_ns());
    return take_chunk(b, m, err);
}

static void report_backup(struct wf_cli *cli, const struct backup *b)
{
    char hex[WF_HASH_HEX_SIZE];
    wf_hex(b->is, sizeof b->is, hex);
    WF_SCOPED_BUF(size, 64);
    wf_buf_put_size(&size, b->total);
    const char *file = wf_cli_args_get(&cli->args, "FILE");
    if (cli->quiet)
        fprintf(cli->out, "%s\n", hex);
    else if (cli->printer.format == WF_PRINT_HUMAN)
        fprintf(cli->out, "Wrote %s: %s, index %" PRIu64 "\nSHA-256: %s\n%s", file,
                wf_buf_text(&size), b->index, hex, b->stale);
    else
        fprintf(cli->out,
                cli->printer.format == WF_PRINT_JSON
                    ? "{\"bytes\": \"%" PRIu64 "\", \"index\": \"%" PRIu64
                      "\", \"sha256\": \"%s\", \"stale\": %s}\n"
                    : "bytes: \"%" PRIu64 "\"\nindex: \"%" PRIu64 "\"\nsha256: %s\nstale: %s\n",
                b->total, b->index, hex, *b->stale ? "true" : "false");
    if (*b->stale && wf_cli_for_people(cli))
        fputs("It lacks alerts that were accepted without a quorum. For a restore, also keep\n"
              "the file spool from each data directory.\n",
              cli->out);
    wf_cli_hint(cli,
                "store it on another machine. To restore, run on each initial member:\n"
                "watchfire cluster restore {FILE}",
                NULL);
}

int wf_cli_run_backup(struct wf_cli *cli)
{
    const char *path = wf_cli_args_get(&cli->args, "FILE");
    bool force = wf_cli_args_get(&cli->args, "force");
    struct backup b = {0};
    struct wf_err err;
    if (!force && access(path, F_OK) == 0) {
        wf_fail(&err, WF_ALREADY_EXISTS, "%s already exists: use --force to replace it", path);
        return wf_cli_report_local(cli, &err);
    }
    if (wf_file_begin(&b.draft, path, 0600, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    wf_hash_init(&b.hash);
    int code = wf_cli_download(cli, "Backing up", true, take_backup, &b);
    if (b.hash.ctx)
        wf_hash_final(&b.hash, b.is); // frees it
    if (code != WF_CLI_EXIT_OK) {
        wf_file_abort(&b.draft);
        return code;
    }
    if (wf_file_commit(&b.draft, force, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    report_backup(cli, &b);
    return WF_CLI_EXIT_OK;
}

// --- restore -------------------------------------------------------------------------------------

// Check the first bytes of a backup. Every SQLite file, and so the output of `cluster backup`,
// begins with "SQLite format 3" and a NUL (sqlite.org/fileformat2.html 1.3). The nodes encrypt
// their own backups. For these, watchfired asks for the key, so no other question is needed.
static int look_at_backup(const char *path, bool *sealed, struct wf_err *err)
{
    static const char seal[] = "age-encryption.org/v1";
    char head[32] = "";
    struct stat st;
    FILE *f = fopen(path, "re");
    if (!f || fstat(fileno(f), &st) != 0)
        return wf_fail(err, wf_code_from_errno(errno), "cannot read %s: %s", path, strerror(errno));
    size_t n = S_ISDIR(st.st_mode) ? 0 : fread(head, 1, sizeof head, f);
    fclose(f);
    *sealed = S_ISDIR(st.st_mode) || memcmp(head, seal, sizeof seal - 1) == 0;
    if (*sealed || (n >= 16 && memcmp(head, "SQLite format 3", 16) == 0))
        return WF_OK;
    return wf_fail(err, WF_DATA_LOSS, "%s is not a backup of a Watchfire cluster", path);
}

// Find watchfired next to this program (bin, or sbin next to it), or else through PATH.
static void find_daemon(char *out, size_t size)
{
    char self[4096], *dir;
    ssize_t n = readlink("/proc/self/exe", self, sizeof self - 1);
    if (n > 0) {
        self[n] = '\0';
        dir = dirname(self);
        static const char *const places[] = {"%s/watchfired", "%s/../sbin/watchfired"};
        for (int i = 0; i < 2; i++) {
            snprintf(out, size, places[i], dir);
            if (access(out, X_OK) == 0)
                return;
        }
    }
    snprintf(out, size, "watchfired");
}

int wf_cli_run_restore(struct wf_cli *cli)
{
    const char *backup = wf_cli_args_get(&cli->args, "BACKUP");
    const char *config = wf_cli_args_get(&cli->args, "config");
    const char *without = wf_cli_args_get(&cli->args, "without");
    bool inspect = wf_cli_args_get(&cli->args, "inspect"), asks = true; // watchfired does
    char program[4200];
    struct wf_err err;
    if (backup && look_at_backup(backup, &asks, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    int code = asks || inspect ? WF_CLI_EXIT_OK : wf_cli_confirm(cli);
    if (code != WF_CLI_EXIT_OK)
        return code;
    find_daemon(program, sizeof program);
    const char *argv[12] = {program, "restore", "--config",
                            config ? config : "/etc/watchfire/watchfired.yaml"};
    int n = 4;
    if (inspect)
        argv[n++] = "--inspect";
    if (wf_cli_args_get(&cli->args, "bootstrap"))
        argv[n++] = "--bootstrap";
    if (wf_cli_args_get(&cli->args, "expired"))
        argv[n++] = "--expired";
    if (backup) {
        argv[n++] = "--from";
        argv[n++] = backup;
    }
    if (without) {
        argv[n++] = "--without";
        argv[n++] = without;
    }
    fflush(cli->out);
    fflush(cli->err);
    execvp(program, (char **)argv);
    wf_fail(&err, wf_code_from_errno(errno), "cannot run %s: %s", program, strerror(errno));
    return wf_cli_report_local(cli, &err);
}
