// SPDX-License-Identifier: Apache-2.0
// The list of revoked certificates, as far as replication needs it: how new the list is, and its
// bytes for a node that has an older one. The daemon applies the list to each TLS handshake.
//
// Consensus thread only.
#ifndef WF_REPLICATION_REVOCATIONS_H
#define WF_REPLICATION_REVOCATIONS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"
#include "cluster/replication/io/fsm.h"
#include "cluster/replication/io/link.h"

struct wf_revocations {
    void *ctx;

    // Returns the index of the log entry that last changed our list; 0: the list is empty.
    uint64_t (*index)(void *ctx);

    // Appends our list, at most WF_REVOKED_BYTES_MAX bytes. Equal lists have equal bytes on all
    // nodes. Returns WF_RESOURCE_EXHAUSTED if memory runs out.
    int (*list)(void *ctx, struct wf_buf *out);

    // Puts these lists of other nodes in force beside our own, in place of earlier ones. Bytes that
    // are no list are left out. Before return, closes the links whose peers showed a certificate on
    // a list, and tells the users of those links. Returns false and changes nothing if none is a
    // list or memory runs out.
    bool (*believe)(void *ctx, const struct wf_bytes *lists, unsigned n);
    // Leaves only our own list in force.
    void (*believe_own)(void *ctx);

    // Returns when our own state first shut that key out, by a revocation or by the removal of its node;
    // 0: it has not. key NULL: any key of a node.
    wf_unix_ms (*shut_out_at)(void *ctx, const struct wf_node_key *key);
    // The next three may be NULL. Returns true if our state has ever had a member of that name.
    bool (*was_member)(void *ctx, const char *name);
    // Returns true if the command asks to revoke what may be a node's key. Sets out's serial, or its name for
    // all keys of that node; the other is "".
    bool (*revokes)(void *ctx, struct wf_bytes command, struct wf_node_key *out);
    void (*own_key)(void *ctx, struct wf_node_key *out); // sets serial and issued
};

#endif
