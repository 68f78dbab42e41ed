// SPDX-License-Identifier: Apache-2.0
// Recovery from a lost quorum, by hand and offline. It is needed when so many voters are gone for
// good that the rest can never elect a leader. On the survivor with the newest log, the operator
// forces a membership in which this node is the only voter. Writes that the lost majority
// acknowledged and this node never received are lost; that is why a person must decide. The cluster
// gets another incarnation: nodes that were left behind cannot talk to it until they join again
// with empty disks. docs/operations.md has the steps.
#ifndef WF_REPLICATION_RECOVER_H
#define WF_REPLICATION_RECOVER_H

#include "base/clock.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/node/node.h"

// The content of a data directory, for the operator who must choose the survivor.
struct wf_recover_report {
    struct wf_node_identity identity;
    uint64_t term, vote;
    // Of the log. last_index is the image's index if the log is empty.
    uint64_t first_index, last_index;
    uint64_t last_term;   // term of the last entry: compare this first, then last_index
    uint64_t image_index; // 0: none
    uint64_t configuration_index;
    unsigned n; // number of members in the last membership of the log
    struct wf_member members[WF_MEMBERS_MAX];
};

// Fills the report and checks the whole log. The store must be open and not loaded; this call loads
// it. Returns WF_DATA_LOSS if the log is damaged: choose another survivor.
int wf_recover_look(struct wf_log_store *store, struct wf_recover_report *out, struct wf_err *err);

// Appends the report as text, one fact on each line. Returns WF_OK or WF_RESOURCE_EXHAUSTED.
int wf_recover_print(const struct wf_recover_report *report, struct wf_buf *out);

#define WF_RECOVERY_SKEW_MS 60000 // a clock that is further off cannot say which recovery is later

// Returns the number of the new incarnation: the time of the recovery and a few random bits. If two
// nodes are recovered without knowing of each other, the later one gets the higher number, and the
// cluster continues with that one. The result is higher than before even if the clock is wrong.
uint64_t wf_recover_incarnation(uint64_t before, wf_unix_ms now, unsigned random);

// Makes this node the only voter of that incarnation, with address as its address. The store must
// be open and not loaded; seen is its report. Returns WF_FAILED_PRECONDITION with reason
// NOT_A_MEMBER if the last membership does not have this node. Durable on return. The node can then
// be started.
int wf_recover_force(struct wf_log_store *store, const struct wf_recover_report *seen,
                     const char *address, uint64_t incarnation, struct wf_err *err);

#endif
