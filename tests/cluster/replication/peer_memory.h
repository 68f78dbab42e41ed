// SPDX-License-Identifier: Apache-2.0
// What a log store keeps of the peers, in memory. The first member of its context.
#ifndef WF_TESTS_PEER_MEMORY_H
#define WF_TESTS_PEER_MEMORY_H

#include <string.h>

#include "cluster/replication/log/log_store.h"

struct peer_memory {                 // by peer id
    uint8_t disks[16][WF_UUID_SIZE]; // all zero: not seen
    char ips[16][WF_IP_PORT_SIZE];
};

static inline int check_peer(void *ctx, uint64_t peer, const uint8_t disk[WF_UUID_SIZE],
                             struct wf_err *err)
{
    static const uint8_t none[WF_UUID_SIZE];
    uint8_t *known = ((struct peer_memory *)ctx)->disks[peer];
    if (memcmp(known, none, WF_UUID_SIZE) == 0)
        memcpy(known, disk, WF_UUID_SIZE);
    if (memcmp(known, disk, WF_UUID_SIZE) == 0)
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_DISK_CHANGED,
                          "the peer came back with another disk");
}

static inline void peer_ip(void *ctx, uint64_t peer, char out[WF_IP_PORT_SIZE])
{
    strcpy(out, ((struct peer_memory *)ctx)->ips[peer]);
}

static inline int set_peer_ip(void *ctx, uint64_t peer, const char *ip, struct wf_err *err)
{
    (void)err;
    strcpy(((struct peer_memory *)ctx)->ips[peer], ip);
    return WF_OK;
}

#endif
