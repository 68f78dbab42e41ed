// SPDX-License-Identifier: Apache-2.0
// Lets degraded mode keep pages from leaving while it checks whether they are still needed
// (delivery/degraded/recheck.h). The owner sets the mode, and the sender reports what it learns about the network.
// Only pages for alerts and about the cluster pass through the gate. One thread.
#ifndef WF_NOTIFY_PAGE_GATE_H
#define WF_NOTIFY_PAGE_GATE_H

#include "delivery/notify/dispatch.h"

enum wf_gate_mode {
    WF_GATE_OPEN,
    WF_GATE_CONNECT,  // a request stops once it has a connection, and its attempt waits
    WF_GATE_WAIT,     // attempts wait, and do not time out
    WF_GATE_WITHDRAW, // attempts that have not left are given back
};

enum wf_gate_contact { WF_CONTACT_NONE, WF_CONTACT_FAILED, WF_CONTACT_MADE };

struct wf_page_gate {
    enum wf_gate_mode mode;
    // The result of the latest request. The owner resets it.
    enum wf_gate_contact contact;
};

// Returns the gate's mode, or WF_GATE_OPEN if gate is NULL.
enum wf_gate_mode wf_gate_mode(const struct wf_page_gate *gate);
// Prepares a request for the current mode. False if the request must not start yet. gate may be NULL.
bool wf_gate_admit(struct wf_page_gate *gate, struct wf_dispatch *request);
// Notes how a request of that kind has ended. gate may be NULL.
void wf_gate_note(struct wf_page_gate *gate, enum wf_dispatch_kind kind,
                  const struct wf_dispatch_end *end);

#endif
