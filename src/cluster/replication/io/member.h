// SPDX-License-Identifier: Apache-2.0
// A member of the cluster and its role.
#ifndef WF_REPLICATION_MEMBER_H
#define WF_REPLICATION_MEMBER_H

#include <stdint.h>

#include "base/limits.h"

enum wf_role { WF_STANDBY = 0, WF_VOTER = 1, WF_SPARE = 2 }; // libraft's numbers

// A member in the replicated raft configuration. The configuration's address string holds name,
// region and address together, so that there is one record of the membership.
struct wf_member {
    uint64_t id;                     // never used twice; a new machine or a lost disk gets a new id
    char name[WF_NODE_NAME_MAX + 1]; // as in its certificate
    char region[WF_NODE_NAME_MAX + 1];
    char address[WF_ADDRESS_MAX + 1]; // host:port at which the member was added
    enum wf_role role;
};

#endif
