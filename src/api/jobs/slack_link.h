// SPDX-License-Identifier: Apache-2.0
// One Socket Mode connection. It passes commands and interactions to api/chat, and acknowledges them.
// Front thread.
#ifndef WF_API_JOBS_SLACK_LINK_H
#define WF_API_JOBS_SLACK_LINK_H

#include <sys/queue.h>

#include "api/core/context.h"

enum wf_slack_link_state {
    WF_SLACK_LINK_CONNECTING,
    WF_SLACK_LINK_OPEN,
    WF_SLACK_LINK_EXPIRING, // Slack has announced its end, but may still send on it
    WF_SLACK_LINK_ENDED,
};

struct wf_slack_link {
    enum wf_slack_link_state state;
    unsigned seconds;    // in that state; the owner counts them
    const char *problem; // why it ended, as a constant text; NULL: Slack had announced that
    LIST_ENTRY(wf_slack_link) others; // for the owner

    // For slack_link.c only.
    const struct wf_slack_link_owner *owner;
    struct wf_websocket *socket;
    LIST_HEAD(, wf_slack_envelope) envelopes; // not acknowledged yet
};

struct wf_slack_link_owner {
    struct wf_api *api;
    char provider[WF_NAME_MAX + 1];
    struct wf_metric *requests;
    // The link's state has changed. The owner must close a link that has ended, during this call.
    void (*changed)(void *ctx, struct wf_slack_link *link);
    // Copies the provider's sealed secret. False if it no longer has the link's token.
    bool (*secret)(void *ctx, struct wf_arena *a, struct wf_bytes *sealed);
    void *ctx;
};

// The owner must outlive the link. NULL: the URL is invalid, or memory has run out.
struct wf_slack_link *wf_slack_link_open(const struct wf_slack_link_owner *owner, const char *url);
// Frees the link. Requests that are under way are still answered, at their response URL.
void wf_slack_link_close(struct wf_slack_link *link);

#endif
