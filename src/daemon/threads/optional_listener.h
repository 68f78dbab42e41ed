// SPDX-License-Identifier: Apache-2.0
// A listener that opens, moves and closes while the node runs. API worker thread.
#ifndef WF_DAEMON_THREADS_OPTIONAL_LISTENER_H
#define WF_DAEMON_THREADS_OPTIONAL_LISTENER_H

#include "net/tls/listener.h"

// The owner embeds it, and sets the first four members. The rest starts as zeros.
struct wf_optional_listener {
    const char *setting;       // its configuration key, for the log
    bool logs;                 // one worker of a node does
    void (*closed)(void *ctx); // called when a former listener has closed
    void *ctx;

    struct wf_listener *listener; // NULL: not listening
    const char *address;          // where it listens or tries to; NULL: nowhere
    unsigned draining;            // former listeners that are not closed yet
    unsigned failures;            // attempts at this address
};

// Listens at o->address, which must stay valid. A listener at another address is drained first. A
// failure is logged and returned; call again to retry.
int wf_optional_listener_open(struct wf_optional_listener *l, uv_loop_t *loop, struct wf_tls *tls,
                              const struct wf_listener_options *o, struct wf_err *err);
// Stops accepting, and drains the connections. Does nothing if it is not listening.
void wf_optional_listener_stop(struct wf_optional_listener *l);

static inline bool wf_optional_listener_is_closed(const struct wf_optional_listener *l)
{
    return !l->listener && l->draining == 0;
}

#endif
