// SPDX-License-Identifier: Apache-2.0
#include "cli/core/config.h"

#include "base/limits/api.h"
#include "config/code/contexts.h"
#include "cli/core/input/request.h"

static bool load_flags(struct wf_client_config *c, const struct wf_cli_args *args)
{
    bool ok = true;
    const char *endpoint;
    for (size_t i = 0; (endpoint = wf_cli_args_at(args, "endpoint", i)); i++)
        ok = wf_client_config_endpoints(c, endpoint) && ok;
    const struct wf_client_source from = {
        wf_cli_args_get(args, "ca"),      wf_cli_args_get(args, "cert"),
        wf_cli_args_get(args, "key"),     wf_cli_args_get(args, "token"),
        wf_cli_args_get(args, "timeout"), NULL};
    return ok && wf_client_config_fill(c, &from);
}

static int read_timeout(struct wf_client_config *c, struct wf_err *err)
{
    uint64_t s = WF_DEADLINE_DEFAULT_MS / 1000;
    if (c->timeout) {
        int rc = wf_cli_duration(c->timeout, 1, WF_DEADLINE_MAX_MS / 1000, &s, err);
        if (rc != WF_OK)
            return wf_wrap(err, rc, "timeout");
    }
    c->timeout_ms = (unsigned)s * 1000;
    return WF_OK;
}

// --context must reach that context's cluster, whatever the shell has exported.
static char *getenv_for_context(const char *name)
{
    bool hidden = g_str_has_prefix(name, "WATCHFIRE_") && !g_str_equal(name, "WATCHFIRE_TIMEOUT");
    return hidden ? NULL : getenv(name);
}

int wf_cli_config_file(const struct wf_cli_args *args, char *(*getenv_fn)(const char *),
                       char **path, struct wf_err *err)
{
    // `context use` must not redirect the alerts of the user's cron jobs.
    bool sends_alerts = args->command && g_str_equal(args->command->noun, "event");
    return wf_contexts_choose(wf_cli_args_get(args, "config"), wf_cli_args_get(args, "context"),
                              !sends_alerts, getenv_fn, path, err);
}

int wf_cli_config_load(struct wf_client_config *out, const struct wf_cli_args *args,
                       char *(*getenv_fn)(const char *), struct wf_err *err)
{
    *out = (struct wf_client_config){0};
    if (!load_flags(out, args))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    g_autofree char *file = NULL;
    int rc = wf_cli_config_file(args, getenv_fn, &file, err);
    if (rc == WF_OK)
        rc = wf_client_config_find(
            out, file, wf_cli_args_get(args, "context") ? getenv_for_context : getenv_fn, err);
    return rc == WF_OK ? read_timeout(out, err) : rc;
}
