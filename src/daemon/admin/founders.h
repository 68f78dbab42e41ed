// SPDX-License-Identifier: Apache-2.0
// The founders of a restored cluster: the voters that the backup lists. All founders find the same
// list, also those that joined the old cluster later and have no section "bootstrap". Main thread.
#ifndef WF_DAEMON_FOUNDERS_H
#define WF_DAEMON_FOUNDERS_H

#include "daemon/runtime/config.h"
#include "cluster/replication/node/node.h"
#include "state/state.h"
#include "net/tls/revoked.h"
#include "net/tls/tls.h"

// Do not move the struct after wf_founders_find(): the configuration points into it.
struct wf_founders {
    struct wf_config config; // the given configuration, but with these bootstrap.members
    struct wf_config_bootstrap list;
    struct wf_config_member names[WF_MEMBERS_MAX];
    struct wf_member members[WF_MEMBERS_MAX];
    const char *without;
    unsigned left_out;
};

// without has the names of lost voters, separated by commas; NULL: none. Returns INVALID_ARGUMENT
// if one of them is not a voter or if this node is not a founder. The message lists the names.
int wf_founders_find(struct wf_founders *f, const struct wf_config *config, struct wf_state *backup,
                     const char *without, struct wf_err *err);

// Write the names as a text: "fra-1, iad-1, syd-2".
enum { WF_FOUNDERS_TEXT = WF_MEMBERS_MAX * (WF_NODE_NAME_MAX + 3) };
void wf_founders_text(const struct wf_config_bootstrap *b, char out[WF_FOUNDERS_TEXT]);

// Prints the backup's members that are no founders, and what to do about them.
void wf_founders_tell_of_rest(const struct wf_config_bootstrap *b, struct wf_state *backup);

// Asks the backup's members that are not founders: one of them may be healthy and lead the old cluster.
// Returns CLUSTER_RUNNING then. If tls has no certificate, no member tells its leader, so each one that answers counts.
int wf_founders_check_others(const struct wf_config *config, struct wf_tls *tls,
                             struct wf_state *backup, struct wf_err *err);

// The founders elect before any entry can say that they are members again. Each would take the others for
// misled by one that was removed (decision 0130).
void wf_founders_revive(const struct wf_config_bootstrap *b, struct wf_state *backup);

// The cluster begins only when all founders have met.
void wf_founders_warn_of_revoked(const struct wf_config_bootstrap *b, struct wf_revoked *revoked);

#endif
