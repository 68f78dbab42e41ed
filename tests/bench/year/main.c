// SPDX-License-Identifier: Apache-2.0
// Writes a year's alerts into an empty directory and prints its disk use. See ../README.md.
#include <glib.h>
#include <glob.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

#include "load.h"

// 2025-01-01T21:00Z. The run ends at the time of day at which the most backups are kept.
#define START_MS INT64_C(1735765200000)

static double print_files(const char *name, const char *pattern)
{
    glob_t files = {.gl_pathc = 0};
    struct stat st;
    double mb = 0;
    (void)glob(pattern, 0, NULL, &files);
    for (size_t i = 0; i < files.gl_pathc; i++)
        mb += stat(files.gl_pathv[i], &st) == 0 ? (double)st.st_blocks * 512 / 1e6 : 0;
    printf("%-14s %8.1f MB in %zu files\n", name, mb, files.gl_pathc);
    globfree(&files);
    return mb;
}

static void print_archive(struct node *n)
{
    Wf__GetRetentionRequest request = WF__GET_RETENTION_REQUEST__INIT;
    ProtobufCMessage *response;
    must(wf_state_query(n->reader, &request.base, &response, &bench_err));
    const Wf__GetRetentionResponse *r = (Wf__GetRetentionResponse *)response;
    if (r->archive)
        printf("%-14s %8.1f MB of the state, with %" PRIu64 " events\n", "  archive",
               (double)r->archive->bytes / 1e6, r->archive->events);
}

static void report(struct node *n, struct load_totals t)
{
    double mb = print_files("state", "state/state.*");
    print_archive(n);
    mb += print_files("snapshots", "images/*");
    mb += print_files("Raft log", "log.*");
    mb += print_files("search index", "state/search.*");
    mb += print_files("full backups", "backups/*.state.age");
    mb += print_files("log backups", "backups/*.log.age");
    printf("alerts=%u pages=%u acknowledged=%u resolved=%u restored_events=%" PRIu64
           " backup_cpu_s=%.1f backup_writes_gb=%.3f total_gb=%.3f\n",
           t.alerts, t.pages, t.acknowledged, t.resolved, backups_check_restore(&n->backups),
           n->backups.full_cpu_s, (double)n->backups.written / 1e9, mb / 1000);
}

int main(int argc, char **argv)
{
    static struct node node;
    int days = 365, archive = 0, retention = 0;
    const GOptionEntry options[] = {
        {"days", 0, 0, G_OPTION_ARG_INT, &days, "Length of the run (365)", "DAYS"},
        {"archive", 0, 0, G_OPTION_ARG_INT, &archive, "Archive older events", "DAYS"},
        {"retention", 0, 0, G_OPTION_ARG_INT, &retention, "Delete older resolved alerts", "DAYS"},
        G_OPTION_ENTRY_NULL,
    };
    g_autoptr(GOptionContext) parser = g_option_context_new("EMPTY_DIRECTORY");
    g_option_context_add_main_entries(parser, options, NULL);
    if (!g_option_context_parse(parser, &argc, &argv, NULL) || argc != 2 || days < 1 ||
        chdir(argv[1]) != 0) {
        g_autofree char *help = g_option_context_get_help(parser, true, NULL);
        fputs(help, stderr);
        return 2;
    }
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); // as in a node
    unsigned hours = 24 * (unsigned)days;
    node_open(&node, START_MS, hours);
    load_begin(&node, (unsigned)archive, (unsigned)retention);
    for (unsigned hour = 1; hour <= hours; hour++) {
        load_hour();
        node_end_hour(&node, hour);
    }
    node_finish(&node);
    report(&node, load_end());
    node_close(&node);
    return 0;
}
