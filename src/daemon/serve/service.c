// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/service.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "client/config.h"
#include "daemon/serve/node_config.h"

static const char REVISION_FILE[] = "revision";

static bool may_exist(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0 || errno != ENOENT;
}

bool wf_serve_prefers_config(const struct wf_serve_options *o)
{
    if (!o->prefer_config)
        return false;
    g_autofree char *dir = g_path_get_dirname(o->prefer_config);
    g_autofree char *certificate = g_build_filename(dir, "node.pem", NULL);
    return may_exist(o->prefer_config) || may_exist(certificate);
}

char *wf_serve_find_config(const struct wf_serve_options *o, bool chosen)
{
    static const char initialised[] = "/etc/watchfire/watchfired.yaml";
    g_autofree char *path = g_build_filename(o->dir, WF_SERVE_CONFIG, NULL);
    if (wf_serve_prefers_config(o))
        return g_strdup(o->prefer_config);
    if (chosen || may_exist(path))
        return g_steal_pointer(&path);
    return g_strdup(may_exist(initialised) ? initialised
                                           : WF_SYSTEM_SERVER_DIR "/" WF_SERVE_CONFIG);
}

bool wf_serve_is_new_revision(const struct wf_serve_options *o)
{
    g_autofree char *path = g_build_filename(o->dir, REVISION_FILE, NULL);
    g_autofree char *recorded = NULL;
    return o->revision && (!g_file_get_contents(path, &recorded, NULL, NULL) ||
                           strcmp(recorded, o->revision) != 0);
}

void wf_serve_record_revision(const struct wf_serve_options *o)
{
    g_autofree char *path = g_build_filename(o->dir, REVISION_FILE, NULL);
    struct wf_err err;
    if (wf_serve_is_new_revision(o) &&
        wf_file_write(path, o->revision, strlen(o->revision), 0600, true, &err) != WF_OK)
        wf_log(WF_LOG_WARN, "cannot record the revision", "file", path, "why", err.msg, NULL);
}
