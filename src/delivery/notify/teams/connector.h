// SPDX-License-Identifier: Apache-2.0
// Requests to Microsoft's Bot Connector, through which a bot talks to Teams. Every request that carries the bot's
// token is described here, so that the token goes only where wf_teams_may_call() allows. The courier gets the token,
// and opens direct conversations. These functions use the letter's arena, provider and secret. No I/O, any thread.
#ifndef WF_NOTIFY_TEAMS_CONNECTOR_H
#define WF_NOTIFY_TEAMS_CONNECTOR_H

#include <jansson.h>

#include "delivery/notify/provider.h"

// True if the URL is on one of the Bot Connector's hosts. If the provider's url is on another server, only that server
// is allowed.
bool wf_teams_may_call(const Wf__Provider *p, const char *service_url);
// Returns a stored service URL if it may be called, and otherwise NULL: the provider's url may have changed since.
const char *wf_teams_usable_url(const Wf__Provider *p, const char *stored);
// Returns the URL of a path on one of Microsoft's login servers, or on the provider's url if that replaces Microsoft.
const char *wf_teams_login_url(struct wf_arena *a, const Wf__Provider *p, const char *microsoft,
                               const char *path);

// Returns an ID for a URL's path or query.
const char *wf_teams_encode(struct wf_arena *a, const char *s);

// Where a message goes.
struct wf_teams_target {
    const char *
        service_url; // of a verified activity; NULL: the provider's url, or Microsoft's global address
    const char *
        conversation; // a channel, a thread or a chat; NULL: the direct conversation with the member
    const char *member; // "29:…"
};

// These fill e, which must be zero, or give f an outcome. They take over the activity, which may be NULL.
// wf_carrier_judge() with the bot's carrier reads the response.
void wf_teams_post(const struct wf_letter *l, struct wf_teams_target to, json_t *activity,
                   struct wf_dispatch *e, struct wf_fate *f);
void wf_teams_edit(const struct wf_letter *l, struct wf_teams_target in, const char *message,
                   json_t *activity, struct wf_dispatch *e, struct wf_fate *f);
// Requires a channel. The ID in the response is the thread's.
void wf_teams_start_thread(const struct wf_letter *l, struct wf_teams_target in, json_t *activity,
                           struct wf_dispatch *e, struct wf_fate *f);
// Reads a path below a conversation, such as "/pagedmembers".
void wf_teams_get(const struct wf_letter *l, struct wf_teams_target in, const char *path,
                  struct wf_dispatch *e, struct wf_fate *f);
// Reads any other path, such as "/v3/teams/ID". service_url is as in a target.
void wf_teams_call(const struct wf_letter *l, const char *service_url, const char *path,
                   struct wf_dispatch *e, struct wf_fate *f);
// Asks for a new access token.
void wf_teams_request_token(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f);

// Returns the code of an error, such as "ConversationNotFound", or "". It is unchecked text.
const char *wf_teams_error_code(struct wf_arena *a, const struct wf_dispatch_end *end);

#endif
