// SPDX-License-Identifier: Apache-2.0
// The members that a node has met: their disk ids, and the IP address at which each last
// answered. They are kept in a buffer, which the store saves unchanged. Pure.
#ifndef WF_REPLICATION_MET_H
#define WF_REPLICATION_MET_H

#include "base/buf.h"
#include "cluster/replication/log/log_store.h"

struct wf_met {
    uint64_t id;
    uint8_t disk_id[WF_UUID_SIZE];
    char ip[WF_IP_PORT_SIZE]; // "192.0.2.1:7411"; "": not known yet
};

// Returns false if the peer was never met.
bool wf_met_find(const struct wf_buf *all, uint64_t id, struct wf_met *out);
// Lists at most `most` disk ids. Returns how many.
unsigned wf_met_disks(const struct wf_buf *all, uint8_t out[][WF_UUID_SIZE], unsigned most);
void wf_met_ip(const struct wf_buf *all, uint64_t id, char out[WF_IP_PORT_SIZE]);
// Checks the disk id of a known peer, see check_peer in log_store.h.
int wf_met_check(const struct wf_met *m, const uint8_t disk_id[WF_UUID_SIZE], struct wf_err *err);
// Adds the peer or replaces what is known of it. Returns WF_RESOURCE_EXHAUSTED if there is no room
// for another peer.
int wf_met_put(struct wf_buf *all, const struct wf_met *m, struct wf_err *err);
// Drops all peers but these. Returns true if there were any.
bool wf_met_keep(struct wf_buf *all, const uint64_t *ids, unsigned n);

#endif
