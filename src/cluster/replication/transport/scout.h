// SPDX-License-Identifier: Apache-2.0
// Looks for nodes at addresses where they may be, one address after the other, for one second each.
// It looks for members that have moved, and for nodes that were left behind when quorum was
// recovered. A node that answers shows its name in its certificate. If another node than the wanted
// one answers, or one that refuses our certificate, the next looks at that address become rarer,
// down to one in 16 s.
//
// Consensus thread only. The owner embeds it.
#ifndef WF_REPLICATION_SCOUT_H
#define WF_REPLICATION_SCOUT_H

#include "cluster/replication/io/env.h"
#include "cluster/replication/io/link.h"

// Returns the next address to look at and sets *name to the wanted node; "": any node. NULL: no
// address for now. Both strings stay valid until the next call.
typedef const char *(*wf_scout_next)(void *ctx, const char **name);
// A node has answered. The link is closed at the next look.
typedef void (*wf_scout_found)(void *ctx, struct wf_link *link, const char *name,
                               const char *address);
// The node that was found sends bytes. NULL: ignore them.
typedef void (*wf_scout_heard)(void *ctx, const uint8_t *data, size_t len);

enum { WF_SCOUT_REFUSED = 8 }; // number of addresses remembered; the oldest is replaced first

struct wf_scout {
    struct wf_env *env;
    const struct wf_dialer *dialer;
    wf_scout_next next;
    wf_scout_found found;
    wf_scout_heard heard;
    void *ctx;
    struct wf_timer timer;
    struct wf_link *link; // the link to address; NULL: none
    const char *address;
    bool open;
    struct {
        char address[WF_ADDRESS_MAX + 1];
        unsigned wait_ms;
        wf_mono_ns until;
    } refused[WF_SCOUT_REFUSED];
    unsigned next_refused;
};

void wf_scout_start(struct wf_scout *s, struct wf_env *env, const struct wf_dialer *dialer,
                    wf_scout_next next, wf_scout_found found, wf_scout_heard heard, void *ctx);
void wf_scout_stop(struct wf_scout *s); // does nothing if the scout was not started

#endif
