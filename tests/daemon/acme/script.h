// SPDX-License-Identifier: Apache-2.0
// Runs an order against scripted responses, one "STATUS BODY" per line.
#ifndef WF_TESTS_ACME_SCRIPT_H
#define WF_TESTS_ACME_SCRIPT_H

#include <glib.h>
#include <string.h>

#include "daemon/acme/order.h"

static int script_request(void *ctx, const char *url, const char *body,
                          struct wf_acme_response *out, struct wf_err *err)
{
    char *line = strsep(ctx, "\n");
    (void)url, (void)body;
    if (!line)
        return wf_fail(err, WF_UNAVAILABLE, "end of script");
    out->status = strtol(line, &line, 10);
    out->body = g_strdelimit(g_strdelimit(g_strdup(line), "'", '"'), "|", '\n');
    out->location = g_strdup("location");
    out->nonce = g_strdup("nonce");
    return WF_OK;
}

static bool script_wait(void *ctx, int64_t ms)
{
    (void)ms;
    return *(char **)ctx != NULL;
}

// In a body, ' stands for " and | for a line break.
static int script_run(const char *script, size_t len, struct wf_err *err)
{
    g_autofree char *copy = g_strndup(script, len);
    char *rest = copy, key[WF_ACME_KEY_SIZE];
    struct wf_acme_order order = {.transport = {script_request, script_wait, &rest},
                                  .directory = "the URL",
                                  .hostname = "page.example.org",
                                  .account_key =
                                      wf_acme_generate_key(key) ? wf_keypair_parse_key(key) : NULL};
    int rc = wf_acme_order_begin(&order, err);
    if (rc == WF_OK)
        rc = wf_acme_order_finish(&order, err);
    wf_acme_order_clear(&order);
    return rc;
}

#endif
