// SPDX-License-Identifier: Apache-2.0
// What people do in a chat service: commands, buttons, shortcuts and forms. The same code serves HTTP requests that
// carry their own proof, and payloads that a transport relays, such as Slack's Socket Mode. Front thread.
#ifndef WF_API_CHAT_REQUESTS_H
#define WF_API_CHAT_REQUESTS_H

#include "base/buf.h"
#include "watchfire/v1/provider.pb-c.h"

struct wf_api;
struct wf_request;
struct wf_visit;

// The routes. A command's parts[0] is its provider.
void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts);
void wf_on_chat_command(void *api, struct wf_request *r, const char *const *parts);
void wf_on_chat_event(void *api, struct wf_request *r, const char *const *parts);

// Where a payload comes from. The transport has checked that the provider's chat has sent it.
struct wf_chat_relay {
    Wf__Channel chat;
    const char *provider;
    struct wf_bytes
        sealed; // the provider's secret at that check; the payload is ignored if it has changed since
    // Called exactly once, possibly before wf_chat_relay() returns, and before the API worker closes. response is a
    // JSON object or empty, and is valid only during the call.
    void (*done)(void *ctx, struct wf_bytes response);
    void *ctx;
    const struct wf_request
        *client; // who waits for the response, or NULL; it must last until done()
};

// Handles a payload. The payload, the provider's name and its secret are copied.
void wf_chat_relay(struct wf_api *api, const struct wf_chat_relay *from, struct wf_bytes payload);
// True if the visit is relayed, and its client has left or was answered.
bool wf_chat_is_too_late(const struct wf_visit *v);

#endif
