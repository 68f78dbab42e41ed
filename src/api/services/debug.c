// SPDX-License-Identifier: Apache-2.0
// DebugService.GetDebugInfo.
#include <curl/curl.h>
#include <openssl/crypto.h>
#include <sqlite3.h>
#include <sys/utsname.h>

#include "api/core/context.h"
#include "api/services/rules.h"
#include "base/telemetry/recent_log.h"
#include "base/version.h"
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
    r.read = &read;
    wf_call_reply(call, &r.base);
}
