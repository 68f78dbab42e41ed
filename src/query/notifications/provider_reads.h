// SPDX-License-Identifier: Apache-2.0
// What an API worker reads to talk to a provider itself. Results stay until the reader's next call.
#ifndef WF_STATE_PAGING_DELIVERY_PROVIDER_READS_H
#define WF_STATE_PAGING_DELIVERY_PROVIDER_READS_H

#include "state/state.h"

// Builds a test page that is not stored, and has no key or text yet. An empty address stands for the
// user's contact method, or else the provider's chat channel. NOT_FOUND or INVALID_ARGUMENT.
int wf_state_test_delivery(struct wf_state_reader *r, const Wf__TestProviderRequest *q,
                           const char *user, Wf__Delivery **out, struct wf_err *err);

// True if the provider has delivered a message, and has not failed since.
bool wf_state_provider_delivers(struct wf_state_reader *r, const char *provider);

struct wf_polled_provider {
    const Wf__Provider *provider;
    // The node that should fetch its inbound messages: the leader, unless the leader's health check
    // fails and another node's passes.
    const char *poller;
    const Wf__Sounding *check; // the asking node's health check if it passes, or NULL
};

// Finds the channel's first enabled provider behind after. False if there is none.
bool wf_state_next_polled(struct wf_state_reader *r, Wf__Channel channel, const char *after,
                          const char *leader, const char *node, struct wf_polled_provider *out);

#endif
