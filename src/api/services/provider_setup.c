// SPDX-License-Identifier: Apache-2.0
// GetProviderSetup.
#include <stddef.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/services/rules.h"
#include "api/services/teams_app/checks.h"
#include "api/services/teams_app/package.h"
#include "base/arena.h"
#include "base/buf.h"
#include "base/result.h"
#include "cluster/port/settings.h"
#include "net/rpc/call.h"
#include "proto/arena.h"
#include "watchfire/v1/provider.pb-c.h"

static void reply(struct wf_call *call, struct wf_arena *a, const Wf__GetProviderResponse *bot,
                  Wf__ReadInfo *info)
{
    Wf__GetProviderSetupResponse r = WF__GET_PROVIDER_SETUP_RESPONSE__INIT;
    const char *public_url = wf_settings_now()->public_url;
    WF_SCOPED_BUF(package, WF_TEAMS_PACKAGE_MAX);

    if (bot && bot->provider->channel != WF__CHANNEL__TEAMS_BOT) {
        wf_call_refuse(call, WF_FAILED_PRECONDITION, WF_WHY_NONE,
                       "this provider is no Microsoft Teams bot: only the channel teams-bot has "
                       "an app package and setup checks");
        return;
    }
    if (!bot || !wf_teams_package(&package, bot->provider->client_id, public_url)) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
        return;
    }
    wf_teams_check_setup(a, bot, public_url, &r);
    r.app_package = (ProtobufCBinaryData){.len = package.len, .data = package.data};
    r.read = info;
    wf_call_reply(call, &r.base);
}

void wf_get_provider_setup(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                           const Wf__ReadInfo *info)
{
    const Wf__GetProviderSetupRequest *q = (const void *)wf_call_request(call);
    Wf__GetProviderRequest get = WF__GET_PROVIDER_REQUEST__INIT;
    Wf__ReadInfo now = *info;
    struct wf_arena arena;
    struct wf_err err;

    (void)who;
    get.name = q->name;
    if (wf_read_query(api, &get.base, &now, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    if (!wf_api_arena(call, &arena))
        return;
    reply(call, &arena,
          wf_arena_unpack(&arena, &wf__get_provider_response__descriptor, api->scratch.len,
                          api->scratch.data),
          &now);
    wf_arena_free(&arena);
}
