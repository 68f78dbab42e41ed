// SPDX-License-Identifier: Apache-2.0
// Problems of single servers.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "api/doctor/local_faults.h"
#include "api/services/reports.h"
#include "base/node_condition.h"
#include "base/work/set_aside.h"
#include "cases.h"
#include "documents/markdown/renderer.h"
#include "documents/parser/protocol.h"
#include "proto/arena.h"
#include "query/storage/compaction.h"

static struct wf_member_status *const iad = &cluster.node.status.members[IAD];

static void disk_low(bool broken)
{
    iad->disk_low = broken;
    report_verdict("iad-1", "diskLow", json_bool(broken));
}

static void disks_full(bool broken)
{
    disk_low(broken);
    cluster.node.status.disk_low = cluster.node.status.members[SYD].disk_low = broken;
    report_verdict("syd-1", "diskLow", json_bool(broken));
}

static void clock_skew(bool broken)
{
    iad->clock_off = broken;
    iad->clock_ahead_ms = broken ? -90000 : 0;
    report_verdict("iad-1", "skewMs", TEXT("%" PRId64, iad->clock_ahead_ms));
}

static void connections_exhausted(bool broken)
{
    cluster.node.gossip.members[IAD].conditions = broken ? WF_NODE_NO_DESCRIPTORS : 0;
}

static void state_differed(bool broken)
{
    report_verdict("iad-1", "digestDiffers", json_bool(broken));
    if (!broken)
        resolve_alert("digest/");
}

static void compaction_pending(bool broken)
{
    if (broken)
        call("RedactionService/RedactText", "{'alertId':'ALT-1','reason':'a secret'}");
    for (unsigned i = 0; !broken && i < MEMBERS; i++)
        command(cluster.node.status.members[i].member.name, "compacted", "{'index':%" PRIu64 "}",
                wf_state_compaction_requested(cluster.world->state));
}

static void backups_unsafe(bool broken)
{
    g_strlcpy(cluster.backups.bucket_error, broken ? "AccessDenied" : "",
              sizeof cluster.backups.bucket_error);
}

static void upload_hangs(bool broken)
{
    cluster.backups.bucket_ok = wf_clock_unix_ms() - (broken ? 4 * MINUTE_MS : 0);
}

const struct problem_case hung_upload_case = CASE(BACKUPS_UNSAFE, LOW, upload_hangs, "stalled");

// --- crashes ---

static void crash_repeatedly(bool broken, struct wf_work work)
{
    struct wf_crash_table table;
    wf_unix_ms now = wf_clock_unix_ms();
    wf_set_aside_read(&table);
    if (broken) {
        for (int i = 0; i < 10 && !wf_crash_table_blocks(&table, &work); i++)
            wf_crash_table_count(&table, &work, WF_CAUSE_CRASH, now);
    } else {
        wf_crash_table_retry_all(&table, now);
        wf_crash_table_age(&table, now + WF_RETRY_TRIAL_MS + 1, 0);
    }
    wf_set_aside_load(&table, "");
}

static void work_set_aside(bool broken)
{
    crash_repeatedly(broken, wf_work_of(WF_WORK_PROBE, "", "shop", 0));
}

// As a member that runs 0.4.0 reports it.
static void safe_mode(bool broken)
{
    command("iad-1", "setAside", "{'node':'iad-1','work':[%s]}",
            broken ? "{'key':'safe-mode','summary':'Server iad-1 is in safe mode'}" : "");
}

static void server_crashed(bool broken)
{
    crash_repeatedly(broken, wf_work_of(WF_WORK_UNKNOWN, "", "", 0));
}

static void work_skipped(bool broken)
{
    if (broken)
        command("fra-1", "skip",
                "{'index':%" PRIu64
                ",'admin':'ricardo','work':[{'key':1,'description':'a timer'}]}",
                wf_state_applied(cluster.world->state) + 1);
    else
        call("ClusterService/UnskipWork", "{}");
}

// --- the parser process ---

static char parser_folder[] = "/tmp/wf-parser-XXXXXX";

// Installs a `watchfire` that greets and passes the renderer's test, and waits for the verdict.
static void install_parser(const char *greeting)
{
    bool unconfined = strcmp(greeting, WF_PARSER_UNCONFINED) == 0;
    bool fails = !unconfined && strcmp(greeting, WF_PARSER_CONFINED) != 0;
    g_autofree char *path = g_build_filename(parser_folder, "watchfire", NULL);
    g_autofree char *script =
        g_strdup_printf("#!/bin/sh\n"
                        "printf '\\%zo\\0\\0\\0%s\\23\\0\\0\\0<em>test</em>\\0test\\0' >&0\n"
                        "while read -r line; do :; done\n",
                        strlen(greeting), greeting);
    assert_true(
        g_file_set_contents_full(path, script, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0700, NULL));
    for (int i = 0; i < 6000; i++) {
        struct wf_parser_health health = wf_parser_health();
        if ((health.failure != NULL) == fails && health.unconfined == unconfined)
            return;
        wf_markdown_renderer_forget(); // wakes the thread
        g_usleep(10000);
    }
    fail_msg("the renderer has not noticed the new binary");
}

int mock_parser_start(void **state)
{
    (void)state;
    assert_non_null(g_mkdtemp(parser_folder));
    g_autofree char *path = g_strconcat(parser_folder, ":", g_getenv("PATH"), NULL);
    assert_true(g_setenv("PATH", path, true));
    install_parser(WF_PARSER_CONFINED);
    wf_markdown_renderer_start();
    return 0;
}

int mock_parser_remove(void **state)
{
    g_autofree char *path = g_build_filename(parser_folder, "watchfire", NULL);
    (void)state;
    return remove(path) || remove(parser_folder);
}

static void parser_failing(bool broken)
{
    install_parser(broken ? "usage" : WF_PARSER_CONFINED);
}

static void parser_unconfined(bool broken)
{
    install_parser(broken ? WF_PARSER_UNCONFINED : WF_PARSER_CONFINED);
}

// --- settings ---

// Stores the report that iad-1 would send with these settings.
static void report_settings(const struct wf_settings *settings)
{
    struct wf_api *api = cluster.world->api;
    wf_settings_publish(settings);
    struct wf_bytes packed =
        wf_arena_pack(&cluster.arena, &wf_report_own(api, &cluster.arena)->base);
    assert_true(wf_peer_reports_put(api->o.reports, "iad-1", packed));
    wf_settings_publish(&cluster.settings);
}

static void settings_differ(bool broken)
{
    struct wf_settings other = cluster.settings;
    other.log_level = broken ? "debug" : NULL;
    report_settings(&other);
}

static void backup_keys_differ(bool broken)
{
    struct wf_settings other = cluster.settings;
    cluster.settings.backup_key = "first";
    other.backup_key = broken ? "second" : "first";
    report_settings(&other);
}

static void time_zones_outdated(bool broken)
{
    if (broken)
        assert_true(g_setenv("TZDIR", "/nowhere", true));
    report_settings(&cluster.settings);
    g_unsetenv("TZDIR");
}

static void reload_refused(bool broken)
{
    wf_local_fault_set(WF_FAULT_CERTIFICATE_RELOAD, broken ? "certificates" : NULL);
}

static void disk_filling(bool broken)
{
    wf_local_fault_set(WF_FAULT_DISK_FILLING, broken ? "has only 70 MiB of free disk space" : NULL);
}

static void port_unavailable(bool broken)
{
    wf_local_fault_set(WF_FAULT_PROXY_PORT, broken ? "cannot listen" : NULL);
}

static void versions_differ(bool broken)
{
    g_strlcpy(iad->version, broken ? "0.2.0" : "0.3.0", sizeof iad->version);
}

static void no_outside_heartbeat(bool broken)
{
    if (broken)
        wf_metric_hide(cluster.heartbeat.failing);
    else
        wf_metric_set(cluster.heartbeat.failing, 0);
}

static void outside_heartbeat_failing(bool broken)
{
    wf_metric_set(cluster.heartbeat.failing, broken);
}

const struct problem_case server_cases[] = {
    CASE(DISK_LOW, OWN_ALERT, disk_low, "node iad-1"),
    CASE(DISKS_FULL, OWN_ALERT, disks_full, "writes are refused"),
    CASE(CLOCK_SKEW, OWN_ALERT, clock_skew, "90 s behind"),
    CASE(CONNECTIONS_EXHAUSTED, LOW, connections_exhausted, "node iad-1"),
    CASE(STATE_DIFFERED, OWN_ALERT, state_differed, "node iad-1"),
    CASE(COMPACTION_PENDING, ADVICE, compaction_pending, "iad-1", trigger_alert),
    CASE(BACKUPS_UNSAFE, LOW, backups_unsafe, "AccessDenied"),
    CASE(WORK_SET_ASIDE, OWN_ALERT, work_set_aside, "shop"),
    CASE(SAFE_MODE, OWN_ALERT, safe_mode, "iad-1 is in safe mode", .only_alert = true),
    CASE(SERVER_CRASHED, OWN_ALERT, server_crashed, "fra-1 has crashed"),
    CASE(WORK_SKIPPED, OWN_ALERT, work_skipped, "a timer"),
    CASE(PARSER_FAILING, URGENT, parser_failing, "the watchfire binary"),
    CASE(PARSER_UNCONFINED, ADVICE, parser_unconfined, "seccomp"),
    CASE(SETTINGS_DIFFER, ADVICE, settings_differ, "debug on iad-1"),
    CASE(BACKUP_KEYS_DIFFER, LOW, backup_keys_differ, "on iad-1"),
    CASE(TIME_ZONES_OUTDATED, ADVICE, time_zones_outdated, "iad-1 has no time zone rules"),
    CASE(RELOAD_REFUSED, LOW, reload_refused, "fra-1 could not reload its certificates"),
    CASE(DISK_FILLING, LOW, disk_filling, "fra-1 has only 70 MiB"),
    CASE(PORT_UNAVAILABLE, ADVICE, port_unavailable, "fra-1 cannot listen"),
    CASE(VERSIONS_DIFFER, ADVICE, versions_differ, "0.2.0 on iad-1"),
    CASE(NO_OUTSIDE_HEARTBEAT, ADVICE, no_outside_heartbeat, "node fra-1"),
    CASE(OUTSIDE_HEARTBEAT_FAILING, LOW, outside_heartbeat_failing, "node fra-1"),
    {0},
};
