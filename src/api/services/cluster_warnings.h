// SPDX-License-Identifier: Apache-2.0
// Warnings about the cluster as this node sees it, for GetClusterStatus and Diagnose. Front thread.
#ifndef WF_API_CLUSTER_WARNINGS_H
#define WF_API_CLUSTER_WARNINGS_H

#include "api/core/api.h"
#include "api/core/node_ask.h"
#include "domain/wording/problems.h"

enum { WF_WARNINGS_MAX = 22 + WF_MEMBERS_MAX, WF_WARNING_SIZE = 2 * WF_NODE_NAME_MAX + 130 };

// Must not be copied: text may point into storage.
struct wf_cluster_warnings {
    unsigned n;
    const char *self;                  // this node
    const char *text[WF_WARNINGS_MAX]; // the most important first
    enum wf_problem_code code[WF_WARNINGS_MAX];
    const char *node[WF_WARNINGS_MAX]; // the member that it is about, or ""
    char storage[3 + WF_MEMBERS_MAX][WF_WARNING_SIZE];
    char bucket[WF_WARNING_SIZE + sizeof((struct wf_backup_ages *)0)->bucket_error];
    char repairs[WF_MEMBERS_MAX][WF_WARNING_SIZE + WF_ADDRESS_MAX + 100];
    char compaction[WF_WARNING_SIZE + WF_MEMBERS_MAX * (WF_NODE_NAME_MAX + 2)];
};

// Fills *w from the answer to a WF_ASK_STATUS. The texts are valid until the reader's next query.
void wf_cluster_warnings(const struct wf_api *api, const struct wf_node_ask *answer,
                         struct wf_cluster_warnings *w);

// Returns warning i for people, in the arena.
const char *wf_cluster_warning_description(struct wf_arena *a, const struct wf_cluster_warnings *w,
                                           unsigned i);

// Returns the number of voters. *in_touch is the number that count towards this node's quorum.
unsigned wf_count_voters(const struct wf_node_status *s, unsigned *in_touch);

// True if the time is later than the cluster's time by more than the allowed clock skew.
bool wf_is_in_future(const struct wf_api *api, wf_unix_ms at);

#endif
