// SPDX-License-Identifier: Apache-2.0
// Counts the connections of each address, so that one client cannot take them all. An IPv4 address
// counts by itself. An IPv6 address counts with its whole /48, because one client may own all of
// that. One thread.
#ifndef WF_TLS_PER_ADDRESS_H
#define WF_TLS_PER_ADDRESS_H

#include <sys/queue.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

#include "base/budget.h"
#include "base/text/line.h"

struct wf_per_address;

// An address that has connections.
struct wf_guest {
    LIST_ENTRY(wf_guest) others; // in its bucket
    uint64_t key;
    unsigned n;
    unsigned spare;                      // scratch of wf_listener_shed()
    struct wf_line_lane lane, fast_lane; // its connections that wait for a handshake
    // Its connections that wait to be read. The second lane is for those that have sent little.
    struct wf_line_lane readers[2];
    struct wf_holdings holdings;
};

// max: limit for each address. all: limit for all together; an address never gets more than are
// left for others, and only a few of the last quarter.
// all 0: only max counts. Returns NULL if memory runs out.
struct wf_per_address *wf_per_address_new(unsigned max, unsigned all);
void wf_per_address_set_max(struct wf_per_address *p, unsigned max);
void wf_per_address_set_all(struct wf_per_address *p, unsigned all);
// All connections must have left. Does nothing for NULL.
void wf_per_address_free(struct wf_per_address *p);

// Returns the key under which an address is counted. An IPv4 address inside IPv6 counts as the IPv4
// address. A member's address counts by itself (neighbours.h): strangers may have the next one. So does
// the rest of its /64, from which it may dial next: strangers may have the rest of the /48.
uint64_t wf_per_address_key(const struct sockaddr *from);
// Returns the key of this one address. Pure.
uint64_t wf_per_address_host(const struct sockaddr *from);
// Notes that a member is at this address. Any thread.
void wf_per_address_meet(const struct sockaddr *member);

// Counts one more connection for this key. Returns NULL if the address has reached its limit plus
// extra, or if memory runs out. The guest lives until its last connection has left.
struct wf_guest *wf_per_address_enter(struct wf_per_address *p, uint64_t key, unsigned extra);
bool wf_per_address_is_full(struct wf_per_address *p, uint64_t key); // it has reached its limit
void wf_per_address_leave(struct wf_per_address *p, struct wf_guest *g);

#endif
