// SPDX-License-Identifier: Apache-2.0
// The addresses at which a peer may be dialled: its address in the membership, the address it gives
// itself, the address where it was added, and the IP address at which it last answered, for the
// time when its name has no address. The node that answers must show the peer's certificate, so a
// wrong address does no harm. Pure.
#ifndef WF_REPLICATION_WHEREABOUTS_H
#define WF_REPLICATION_WHEREABOUTS_H

#include <stdbool.h>

#include "cluster/replication/transport/peer_net.h"

// The owner embeds it. All zeros: nothing is known.
struct wf_whereabouts {
    char told[WF_ADDRESS_MAX + 1]; // the address that the peer or another node gave; "": none
    // The address dialled last. If that was an IP address: the name that led to it, if known.
    char at[WF_ADDRESS_MAX + 1];
    char ip[WF_IP_PORT_SIZE];       // IP address at which the peer last answered; "": not known
    char ip_of[WF_ADDRESS_MAX + 1]; // the address that was dialled then; "": not known
    unsigned next;
};

// Returns the address to dial now. Each call returns the next one. Valid until the next call.
const char *wf_whereabouts_next(struct wf_whereabouts *w, const struct wf_peer *is);

// Records an address that the peer or another node gives for the peer. Returns true if it is new
// and worth a dial.
bool wf_whereabouts_tell(struct wf_whereabouts *w, const struct wf_peer *is, const char *address);

// Records that the peer has answered at this IP address. Returns true if that is new.
bool wf_whereabouts_met(struct wf_whereabouts *w, const char *ip);

#endif
