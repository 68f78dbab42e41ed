// SPDX-License-Identifier: Apache-2.0
// DebugService.
#include <curl/curl.h>
#include <openssl/crypto.h>
#include <sqlite3.h>
#include <sys/utsname.h>

#include "api/core/context.h"
#include "api/services/rules.h"
#include "base/telemetry/log.h"
#include "base/telemetry/recent_log.h"
#include "base/version.h"
#include "base/work/set_aside.h"
#include "proto/arena.h"
#include "watchfire/v1/debug.pb-c.h"

enum { PART_MAX = WF_RESPONSE_MAX / 8 };

static void put_versions(const struct wf_api *api, struct wf_buf *out)
{
    struct utsname system;
    wf_buf_printf(out, "watchfired: %s\nschema: %d (newest known: %d)\n", WF_VERSION,
                  (int)api->o.port->board->schema, WF_SCHEMA_VERSION);
    wf_buf_printf(out, "openssl: %s\nsqlite: %s\nlibuv: %s\nlibcurl: %s\n",
                  OpenSSL_version(OPENSSL_VERSION_STRING), sqlite3_libversion(),
                  uv_version_string(), curl_version_info(CURLVERSION_NOW)->version);
    if (uname(&system) == 0)
        wf_buf_printf(out, "kernel: %s %s %s\n", system.sysname, system.release, system.machine);
}

void wf_get_debug_info(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    Wf__GetDebugInfoResponse r = WF__GET_DEBUG_INFO_RESPONSE__INIT;
    Wf__ReadInfo read = *info;
    WF_SCOPED_BUF(versions, PART_MAX);
    WF_SCOPED_BUF(configuration, PART_MAX);
    WF_SCOPED_BUF(metrics, PART_MAX);
    WF_SCOPED_BUF(log, PART_MAX);
    (void)who;
    put_versions(api, &versions);
    if (api->o.describe_config)
        api->o.describe_config(api->o.config, &configuration);
    bool fits = wf_metrics_write(api->o.metrics, &metrics) == WF_OK;
    wf_recent_log_read(&log);
    r.versions = wf_buf_text(&versions);
    r.configuration = wf_buf_text(&configuration);
    r.metrics = fits ? wf_buf_text(&metrics) : "# too large: read /metrics instead\n";
    r.log = wf_buf_text(&log);
    r.crashes = wf_crash_reports();
    r.read = &read;
    wf_call_reply(call, &r.base);
}

void wf_retry_work(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    Wf__RetryWorkResponse r = WF__RETRY_WORK_RESPONSE__INIT;
    char text[WF_WORK_DESCRIPTION_SIZE];
    struct wf_crash_table table;
    struct wf_arena a;
    if (!wf_api_arena(call, &a))
        return;
    wf_set_aside_read(&table);
    for (const struct wf_crash_row *row = table.rows; row < table.rows + table.n; row++) {
        if (row->state != WF_CRASH_SET_ASIDE)
            continue;
        Wf__RetriedWork *w = wf_arena_message(&a, &wf__retried_work__descriptor);
        w->node = api->o.node;
        w->work = wf_arena_text(&a, wf_work_describe(&row->work, text));
        r.retried = wf_arena_grow(&a, r.retried, r.n_retried++, w);
        wf_log(WF_LOG_INFO, "retrying work that was set aside", "turned_on", w->work, "asked_by",
               who->name, NULL);
    }
    wf_call_reply(call, &r.base);
    wf_arena_free(&a);
    wf_set_aside_retry_all();
}
