// SPDX-License-Identifier: Apache-2.0
#include "api/http/other_servers.h"

#include <string.h>

#include "api/core/provisional.h"
#include "api/core/spooling.h"
#include "state/members/second_address.h"
#include "state/degraded/page_origin.h"
#include "state/degraded/spooled.h"

static struct wf_server_links all_others(struct wf_api *api, struct wf_arena *a, const char *path)
{
    struct wf_member_url members[WF_MEMBERS_MAX];
    struct wf_server_links links = {.n = 0};
    size_t n = wf_state_member_urls(api->reader, a, members);

    for (size_t i = 0; i < n; i++) {
        if (strcmp(members[i].name, api->o.node) == 0)
            continue;
        const char *second = wf_state_second_address(api->reader, a, members[i].name);
        links.all[links.n].second_url =
            *second ? wf_arena_printf(a, "https://%s%s", second, path) : NULL;
        links.all[links.n].name = members[i].name;
        links.all[links.n++].url = wf_arena_printf(a, "%s%s", members[i].url, path);
    }
    return links;
}

struct wf_server_links wf_servers_for_page(struct wf_api *api, struct wf_arena *a,
                                           const char *token, const char *path)
{
    const struct wf_server_links others = all_others(api, a, path);
    struct wf_server_links sender = {.n = 0};
    uint64_t page = wf_page_token_number(token);

    for (size_t i = 0; page >= WF_PROVISIONAL && i < others.n; i++)
        if (wf_page_token_ok(api->o.pager_key, token,
                             wf_provisional_page_key(a, others.all[i].name, page)))
            sender.all[sender.n++] = others.all[i];
    return sender;
}

struct wf_server_links wf_servers_for_login(struct wf_api *api, struct wf_arena *a,
                                            struct wf_bytes secret, const char *path)
{
    const struct wf_server_links others = all_others(api, a, path);
    struct wf_server_links issuer = {.n = 0};

    for (size_t i = 0; i < others.n; i++)
        if (wf_provisional_is_from(api, secret, others.all[i].name))
            issuer.all[issuer.n++] = others.all[i];
    return issuer;
}

struct wf_server_links wf_servers_for_quorum(struct wf_api *api, struct wf_arena *a,
                                             const char *token, const char *path)
{
    return wf_quorum_is_lost(api) && wf_token_is_stamped(api->o.pager_key, token)
               ? all_others(api, a, path)
               : (struct wf_server_links){.n = 0};
}
