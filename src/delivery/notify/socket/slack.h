// SPDX-License-Identifier: Apache-2.0
// The messages of Slack's Socket Mode (docs/guides/chat.md). Pure functions, any thread. Results are
// in the arena, which must be one that does not fail.
#ifndef WF_NOTIFY_SOCKET_SLACK_H
#define WF_NOTIFY_SOCKET_SLACK_H

#include "delivery/notify/provider.h"

// Finds the app-level token among the words of a provider's secret. Returns its start and sets *len,
// unless len is NULL. NULL: the provider does not use Socket Mode.
const char *wf_slack_app_token(const char *secret, size_t *len);

// Describes the request for a connection's URL. False if the letter's secret has no app-level token.
bool wf_slack_url_request(const struct wf_letter *l, struct wf_dispatch *e);
// Returns the response's URL with the scheme https, or http if allow_plain. Otherwise returns NULL, and
// f, which must be zero, says why.
const char *wf_slack_url_of(struct wf_arena *a, const struct wf_dispatch_end *end, bool allow_plain,
                            struct wf_fate *f);

enum wf_slack_message_type {
    WF_SLACK_UNKNOWN, // to be ignored
    WF_SLACK_HELLO,
    WF_SLACK_DISCONNECT,
    WF_SLACK_ENVELOPE,
};

struct wf_slack_message {
    enum wf_slack_message_type type;
    const char *problem;      // of a disconnect, as a constant text; NULL: it is a routine renewal
    const char *envelope;     // the ID to acknowledge
    const char *payload;      // the JSON of a command, interaction or event; NULL: only acknowledge
    const char *response_url; // of the payload, unchecked; or ""
    bool accepts_response;    // the acknowledgement may have a payload
};

struct wf_slack_message wf_slack_message_read(struct wf_arena *a, struct wf_bytes text);
// Returns the acknowledgement of an envelope. The response is left out unless it is a JSON object.
const char *wf_slack_acknowledgement(struct wf_arena *a, const char *envelope,
                                     struct wf_bytes response);

#endif
