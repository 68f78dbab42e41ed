// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/teams/connector.h"

#include <glib.h>
#include <jansson.h>
#include <stddef.h>
#include <string.h>

#include "base/arena.h"
#include "delivery/notify/access_tokens.h"
#include "delivery/notify/dispatch.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/refresh_tokens.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/origin.h"

#define GLOBAL_CONNECTOR "https://smba.trafficmanager.net/teams"
#define LOGIN_SERVER     "https://login.microsoftonline.com"
#define SCOPE            "https://api.botframework.com/.default"

// A tenant takes 50 requests a second. One server sends a burst of pages, and this leaves half for the others.
enum { PACE_MS = 40 };

// Whole host names, because every customer of Azure can get another name below trafficmanager.net.
static bool is_microsoft(const char *url)
{
    return wf_same_origin(url, GLOBAL_CONNECTOR) ||
           wf_same_origin(url, "https://smba.infra.gcc.teams.microsoft.com");
}

static bool replaces_microsoft(const Wf__Provider *p)
{
    return *p->url && !is_microsoft(p->url);
}

bool wf_teams_may_call(const Wf__Provider *p, const char *service_url)
{
    return wf_is_web_url(service_url) && !strpbrk(service_url, "?#") &&
           (replaces_microsoft(p) ? wf_same_origin(service_url, p->url)
                                  : is_microsoft(service_url));
}

const char *wf_teams_usable_url(const Wf__Provider *p, const char *stored)
{
    return wf_teams_may_call(p, stored) ? stored : NULL;
}

static const char *join(struct wf_arena *a, const char *base, const char *path)
{
    int n = (int)strlen(base);

    return wf_arena_printf(a, "%.*s%s", n - (n > 0 && base[n - 1] == '/'), base, path);
}

const char *wf_teams_login_url(struct wf_arena *a, const Wf__Provider *p, const char *microsoft,
                               const char *path)
{
    return join(a, replaces_microsoft(p) ? p->url : microsoft, path);
}

const char *wf_teams_encode(struct wf_arena *a, const char *s)
{
    g_autofree char *encoded = g_uri_escape_string(s, NULL, false);

    return wf_arena_text(a, encoded);
}

// Sets the dispatch's token_url, token_form and token_secret.
static bool log_in(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Provider *p = l->provider;
    struct wf_oauth_secret *secret = wf_arena_alloc(l->arena, sizeof *secret);

    wf_oauth_secret_parse(false, p->name, wf_secret_first(l), secret);
    if (!wf_provider_has(secret->text, "secret", f))
        return false;
    e->token_secret = secret;
    e->token_form = wf_access_token_form(l->arena, p->client_id, SCOPE, secret);
    e->token_url = wf_teams_login_url(l->arena, p, LOGIN_SERVER,
                                      wf_arena_printf(l->arena, "/%s/oauth2/v2.0/token",
                                                      wf_teams_encode(l->arena, p->tenant_id)));
    return true;
}

void wf_teams_request_token(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    struct wf_dispatch login = {0};

    if (log_in(l, &login, f))
        *e = (struct wf_dispatch){.url = login.token_url, .body = login.token_form};
}

void wf_teams_call(const struct wf_letter *l, const char *service_url, const char *path,
                   struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Provider *p = l->provider;
    const char *base = service_url             ? service_url
                       : replaces_microsoft(p) ? join(l->arena, p->url, "/teams")
                       : *p->url               ? p->url
                                               : GLOBAL_CONNECTOR;

    if (!wf_teams_may_call(p, base))
        wf_fate_set(f, WF__OUTCOME__REFUSED,
                    "the address is neither Microsoft's nor on the server of the provider's url");
    else if (log_in(l, e, f))
        e->url = join(l->arena, base, path);
    e->pace_ms = PACE_MS;
}

// Returns the parameters that every new conversation has, and takes over the channel, which may be NULL.
static json_t *conversation_parameters(const Wf__Provider *p, json_t *channel)
{
    return json_pack("{s{ss+} sb ss s{s{ss} so*}}", "bot", "id", "28:", p->client_id, "isGroup",
                     channel != NULL, "tenantId", p->tenant_id, "channelData", "tenant", "id",
                     p->tenant_id, "channel", channel);
}

void wf_teams_get(const struct wf_letter *l, struct wf_teams_target in, const char *path,
                  struct wf_dispatch *e, struct wf_fate *f)
{
    if (in.conversation) {
        wf_teams_call(l, in.service_url,
                      wf_arena_printf(l->arena, "/v3/conversations/%s%s",
                                      wf_teams_encode(l->arena, in.conversation), path),
                      e, f);
        return;
    }
    json_t *parameters = conversation_parameters(l->provider, NULL);
    struct wf_dispatch opening = {0};
    json_object_set_new(parameters, "members", json_pack("[{ss}]", "id", in.member));
    wf_dispatch_json(l, &opening, parameters, f);
    wf_teams_call(l, in.service_url, "/v3/conversations", e, f);
    e->conversation = opening.body;
    e->conversation_path = path;
}

void wf_teams_post(const struct wf_letter *l, struct wf_teams_target to, json_t *activity,
                   struct wf_dispatch *e, struct wf_fate *f)
{
    wf_dispatch_json(l, e, activity, f);
    wf_teams_get(l, to, "/activities", e, f);
}

void wf_teams_edit(const struct wf_letter *l, struct wf_teams_target in, const char *message,
                   json_t *activity, struct wf_dispatch *e, struct wf_fate *f)
{
    e->method = "PUT";
    json_object_set_new(activity, "id", json_string(message));
    wf_dispatch_json(l, e, activity, f);
    wf_teams_get(l, in,
                 wf_arena_printf(l->arena, "/activities/%s", wf_teams_encode(l->arena, message)), e,
                 f);
}

void wf_teams_start_thread(const struct wf_letter *l, struct wf_teams_target in, json_t *activity,
                           struct wf_dispatch *e, struct wf_fate *f)
{
    json_t *parameters =
        conversation_parameters(l->provider, json_pack("{ss}", "id", in.conversation));

    if (json_object_set_new(parameters, "activity", activity) != 0)
        g_clear_pointer(&parameters, json_decref);
    wf_dispatch_json(l, e, parameters, f);
    wf_teams_call(l, in.service_url, "/v3/conversations", e, f);
}

// --- errors ---

// A blocked bot's error has no code, and its message is JSON in a string.
const char *wf_teams_error_code(struct wf_arena *a, const struct wf_dispatch_end *end)
{
    json_auto_t *j = wf_dispatch_end_json(end);
    json_auto_t *inner = json_loads(wf_provider_text(j, "message"), 0, NULL);

    return wf_arena_text(a, inner ? wf_provider_text(inner, "subCode")
                                  : wf_provider_text(json_object_get(j, "error"), "code"));
}
