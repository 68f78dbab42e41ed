// SPDX-License-Identifier: Apache-2.0
// SessionService beyond commands and queries.
#include <glib.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/provisional.h"
#include "api/core/read.h"
#include "api/core/refusals.h"
#include "api/core/write.h"
#include "api/services/login_link.h"
#include "api/services/rules.h"
#include "net/http/browser.h"
#include "proto/time.h"
#include "state/degraded/page_origin.h"
#include "state/degraded/spooled.h"

static int generate_link(struct wf_api *api, struct wf_call *call, struct wf_login_link *link,
                         struct wf_err *err)
{
    const Wf__CreateLoginLinkRequest *r = (const void *)wf_call_request(call);
    g_autofree char *origin = wf_console_origin(api, wf_call_http(call));
    struct wf_arena a;

    if (!wf_spools_login_link(api, WF__COMMAND__REQUEST_CREATE_SESSION, &r->base))
        return wf_login_link_generate(link, api, false, origin, r->next, err);
    wf_arena_init_sure(&a);
    const char *base = wf_state_link_base(api->reader, &a, api->o.node, WF_PROVISIONAL, origin);
    int rc = wf_login_link_generate(link, api, true, base, r->next, err);
    wf_arena_free(&a);
    return rc;
}

void wf_create_login_link(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__CreateLoginLinkRequest *r = (const void *)wf_call_request(call);
    Wf__CreateSessionCommand c = WF__CREATE_SESSION_COMMAND__INIT;
    struct wf_login_link link;
    struct wf_err err;
    if (*r->next && !wf_browser_own_path(r->next)) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_BAD_URL,
                       "next must be a path of the console, such as /i/42");
    } else if (generate_link(api, call, &link, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
    } else {
        c.request = (Wf__CreateLoginLinkRequest *)(uintptr_t)r;
        c.secret_hash = (ProtobufCBinaryData){sizeof link.hash, link.hash};
        c.certificate_ends = wf_call_peer(call)->ends;
        wf_login_link_write(api, call, who, &c.base, &link);
    }
}

static int may_list(const struct wf_principal *who, const Wf__ListSessionsRequest *r,
                    struct wf_err *err)
{
    if (who->role == WF__ROLE__ADMIN || (!r->all_owners && strcmp(r->owner, who->name) == 0))
        return WF_OK;
    return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                          "%s lists their own sessions; those of others need ADMIN", who->name);
}

void wf_list_sessions(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info)
{
    Wf__ListSessionsRequest q = *(const Wf__ListSessionsRequest *)wf_call_request(call);
    Google__Protobuf__Timestamp now;
    struct wf_err err;
    wf_timestamp_init(&now, wf_api_time(api));
    q.at = q.at ? q.at : &now;
    q.owner = *q.owner ? q.owner : who->name;
    if (who->lesser && who->role != WF__ROLE__ADMIN)
        q.id = who->token_id;
    if (may_list(who, &q, &err) == WF_OK) {
        wf_read_answer(api, call, &q.base, info);
        return;
    }
    wf_refused(api, who, wf_call_method(call)->path, q.owner, &err);
    wf_api_fail(api, call, &err);
}

// The browser forgets its cookie also if the cluster cannot end the session now.
void wf_log_out(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    if (who->session)
        wf_delete_session_cookies(call);
    wf_write(api, call, wf_rule_find(wf_call_method(call)->path), who);
}
