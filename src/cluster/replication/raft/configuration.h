// SPDX-License-Identifier: Apache-2.0
// The replicated membership: libraft's configuration, its encoding, and our member fields inside
// its address strings ("name|region|host:port"). Pure.
#ifndef WF_REPLICATION_CONFIGURATION_H
#define WF_REPLICATION_CONFIGURATION_H

#include <raft.h>

#include "cluster/replication/io/fsm.h"
#include "cluster/replication/io/member.h"

enum { WF_MEMBER_ADDRESS_MAX = 2 * WF_NODE_NAME_MAX + WF_ADDRESS_MAX + 3 };

// Writes the member's address string. The fields must be valid (wf_member_check).
void wf_member_address(const struct wf_member *m, char out[WF_MEMBER_ADDRESS_MAX]);

// Returns WF_INVALID_ARGUMENT with reason BAD_NAME (name or region) or BAD_ADDRESS, or if the id is
// 0.
int wf_member_check(const struct wf_member *m, struct wf_err *err);

// Parses one server of a configuration. Returns WF_OK or WF_INVALID_ARGUMENT.
int wf_member_parse(const struct raft_server *server, struct wf_member *out);

// Decodes libraft's encoding (u8 1, u64 count, each u64 id, string, u8 role) and checks every
// bound. On success the caller closes out with raft_configuration_close(). Otherwise returns
// WF_INVALID_ARGUMENT or WF_RESOURCE_EXHAUSTED.
int wf_configuration_decode(struct wf_bytes in, struct raft_configuration *out);

// Writes libraft's encoding, with zeros in the padding that libraft leaves uninitialised: nodes
// hash and compare these bytes. Returns libraft's code.
int wf_configuration_pack(const struct raft_configuration *c, struct raft_buffer *out);

// Encodes members in the given order. The caller releases the bytes with raft_free(). Returns
// WF_RESOURCE_EXHAUSTED if memory runs out, WF_INVALID_ARGUMENT for a bad or repeated member.
int wf_configuration_encode(const struct wf_member *members, unsigned n, struct wf_bytes *out,
                            struct wf_err *err);

const struct raft_server *wf_configuration_get(const struct raft_configuration *c, uint64_t id);
unsigned wf_configuration_voters(const struct raft_configuration *c);

#endif
