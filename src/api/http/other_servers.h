// SPDX-License-Identifier: Apache-2.0
// Behind a shared hostname, a link or a provisional session may reach a server that does not know it. That server
// offers the members that do. Their addresses come only from the membership, never from the request. There is no
// redirect, because a member may be down, or out of a phone's reach. API worker thread.
#ifndef WF_API_HTTP_OTHER_SERVERS_H
#define WF_API_HTTP_OTHER_SERVERS_H

#include "api/core/context.h"
#include "html/standalone/server_links.h"

// Each function returns links to `path` on other members, in the arena. There may be none.

// For the token of a page that another member has sent without a quorum.
struct wf_server_links wf_servers_for_page(struct wf_api *api, struct wf_arena *a,
                                           const char *token, const char *path);
// For the secret of a provisional link or session that another member has issued.
struct wf_server_links wf_servers_for_login(struct wf_api *api, struct wf_arena *a,
                                            struct wf_bytes secret, const char *path);
// For a link that needs a quorum: all other members, if this server has lost its quorum, and the link's token or
// secret has the cluster's stamp.
struct wf_server_links wf_servers_for_quorum(struct wf_api *api, struct wf_arena *a,
                                             const char *token, const char *path);

#endif
