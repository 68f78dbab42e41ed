// SPDX-License-Identifier: Apache-2.0
// Warnings about the cluster as this node sees it, for GetClusterStatus and Diagnose. Front thread.
#ifndef WF_API_CLUSTER_WARNINGS_H
#define WF_API_CLUSTER_WARNINGS_H

#include "api/core/api.h"
#include "api/core/node_ask.h"

enum { WF_WARNINGS_MAX = 22 + WF_MEMBERS_MAX, WF_WARNING_SIZE = 2 * WF_NODE_NAME_MAX + 130 };

// api/doctor/node_checks.c has a severity and a fix for each kind.
enum wf_warning_kind {
    WF_WARNING_NO_LEADER,
    WF_WARNING_STALLED,
    WF_WARNING_SPLIT_BRAIN,
    WF_WARNING_MEMBER,
    WF_WARNING_ONE_WAY,
    WF_WARNING_ROLLED_BACK,
    WF_WARNING_OLD_CA,
    WF_WARNING_NO_CA_HOLDER,
    WF_WARNING_CA_ROTATION,
    WF_WARNING_DISKS_FULL,
    WF_WARNING_DISK_LOW,
    WF_WARNING_CLOCK,
    WF_WARNING_ENCRYPTION_KEY,
    WF_WARNING_LAST_VOTER,
    WF_WARNING_REGIONS,
    WF_WARNING_CERTIFICATE,
    WF_WARNING_ADDRESS,
    WF_WARNING_BACKUPS,
    WF_WARNING_COMPACTION,
    WF_WARNING_MEMBERSHIP_CHANGE,
    WF_WARNING_PUBLIC_URL,
    WF_WARNING_ACME,
    WF_WARNING_KINDS
};

// Must not be copied: text may point into storage.
struct wf_cluster_warnings {
    unsigned n;
    const char *text[WF_WARNINGS_MAX]; // the most important first
    enum wf_warning_kind kind[WF_WARNINGS_MAX];
    const char *code[WF_WARNINGS_MAX]; // see docs/reference/findings.md
    const char *node[WF_WARNINGS_MAX]; // for the codes that begin with NODE_; otherwise ""
    char storage[3 + WF_MEMBERS_MAX][WF_WARNING_SIZE];
    char bucket[WF_WARNING_SIZE + sizeof((struct wf_backup_ages *)0)->bucket_error];
    char repairs[WF_MEMBERS_MAX][WF_WARNING_SIZE + WF_ADDRESS_MAX + 100];
    char compaction[WF_WARNING_SIZE + WF_MEMBERS_MAX * (WF_NODE_NAME_MAX + 2)];
};

// Fills *w from the answer to a WF_ASK_STATUS. The texts are valid until the reader's next query.
void wf_cluster_warnings(const struct wf_api *api, const struct wf_node_ask *answer,
                         struct wf_cluster_warnings *w);

// Returns the number of voters. *in_touch is the number that count towards this node's quorum.
unsigned wf_count_voters(const struct wf_node_status *s, unsigned *in_touch);

// True if the time is later than the cluster's time by more than the allowed clock skew.
bool wf_is_in_future(const struct wf_api *api, wf_unix_ms at);

#endif
