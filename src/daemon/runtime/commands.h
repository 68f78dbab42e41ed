// SPDX-License-Identifier: Apache-2.0
// The commands that a node proposes on its own. Pure functions.
#ifndef WF_DAEMON_COMMANDS_H
#define WF_DAEMON_COMMANDS_H

#include "base/buf.h"
#include "daemon/runtime/config.h"
#include "cluster/replication/node/node.h"

// Append the first command of a cluster to out: its id and name, the admins of config->bootstrap,
// and the schema that the state begins with. Returns WF_OK or WF_RESOURCE_EXHAUSTED.
int wf_command_genesis(const struct wf_config *config, uint32_t schema, struct wf_buf *out);

// Append the committed membership to out, for the record. Requires that s->configuration is known.
// asked_by is the admin whose request this node carried out last, or "". signed_hello comes from
// wf_herald_sign() after a recovery, and is empty otherwise.
int wf_command_members(const struct wf_node_status *s, uint64_t incarnation, const char *asked_by,
                       struct wf_bytes signed_hello, struct wf_buf *out);

#endif
