// SPDX-License-Identifier: Apache-2.0
// ListIntegrationTypes: the catalog of monitoring tools, with this cluster's address filled in.
#include <glib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/services/rules.h"
#include "inbound/intake/catalog.h"
#include "domain/pager/match/signal.h"
#include "cluster/port/settings.h"
#include "proto/arena.h"
#include "state/core/queries/page.h"

static const char *fill(struct wf_arena *a, const char *text, const char *base, const char *path)
{
    g_autoptr(GString) out = g_string_new(text);
    const char *host = base + strcspn(base, ":");
    host += strspn(host, ":/");
    g_string_replace(out, "@URL@", wf_arena_printf(a, "%s%s", base, path), 0);
    g_string_replace(out, "@SCHEME@", g_str_has_prefix(base, "http:") ? "http" : "https", 0);
    g_string_replace(out, "@HOST@", wf_arena_copy(a, host, strcspn(host, "/")), 0);
    g_string_replace(out, "@KEY@", "YOUR_INTEGRATION_KEY", 0);
    return wf_arena_text(a, out->str);
}

static const char *base_url(const char *callers)
{
    const char *public_url = wf_settings_now()->public_url;
    if (public_url)
        return public_url;
    return wf_is_web_url(callers) && !strchr(callers, '@') ? callers : "https://page.example.org";
}

void wf_list_integration_types(struct wf_api *api, struct wf_call *call,
                               const struct wf_principal *who)
{
    const Wf__ListIntegrationTypesRequest *r = (const void *)wf_call_request(call);
    Wf__ListIntegrationTypesResponse response = WF__LIST_INTEGRATION_TYPES_RESPONSE__INIT;
    const char *base = base_url(r->base_url);
    (void)api;
    struct wf_arena a;
    struct wf_page page;
    struct wf_err err;
    (void)who;
    if (wf_page_begin(&page, r->page_size, r->page_token, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    if (!wf_api_arena(call, &a))
        return;
    response.types = wf_arena_calloc(&a, wf_integration_count, sizeof(void *));
    for (size_t i = 0; i < wf_integration_count; i++) {
        const struct wf_integration *tool = &wf_integrations[i];
        int64_t key = (int64_t)(wf_integration_count - i); // pages count down
        if (key >= page.below)
            continue;
        Wf__IntegrationType *type = wf_arena_message(&a, &wf__integration_type__descriptor);
        type->id = tool->id;
        type->label = tool->label;
        type->url = fill(&a, "@URL@", base, tool->path);
        type->instructions = tool->instructions;
        type->snippet_name = tool->snippet_name;
        type->snippet = fill(&a, tool->snippet, base, tool->path);
        if (!wf_page_take(&page, &type->base, key))
            break;
        response.types[response.n_types++] = type;
    }
    response.next_page_token = wf_page_next(&page, &a);
    wf_call_reply(call, &response.base);
    wf_arena_free(&a);
}
