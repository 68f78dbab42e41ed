// SPDX-License-Identifier: Apache-2.0
// The thread that talks to providers: a loop with the sender, a port and a reader of the state. The
// main thread opens it. Then it runs on its own thread.
#ifndef WF_DAEMON_NOTIFIER_H
#define WF_DAEMON_NOTIFIER_H

#include "daemon/runtime/config.h"
#include "daemon/runtime/thread.h"
#include "delivery/notify/beacon.h"
#include "delivery/notify/sender.h"
#include "delivery/notify/sounder.h"

// The owner embeds it.
struct wf_notifier {
    struct wf_thread thread;    // drained when all outcomes are committed, or after WF_DRAIN_MS
    struct wf_sender *sender;   // NULL: closed
    struct wf_sounder *sounder; // NULL once the node stops
    struct wf_beacon *beacon;   // likewise
    uint64_t drain_until;       // the loop's time; 0: it does not drain
    bool drained;
};

// Everything must outlive the notifier; key may be NULL. After a failure the process has to end.
int wf_notifier_open(struct wf_notifier *n, const struct wf_config *config, struct wf_hub *hub,
                     const struct wf_state *state, const struct wf_pager_key *key,
                     struct wf_metrics *metrics, struct wf_err *err);

#endif
