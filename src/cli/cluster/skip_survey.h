// SPDX-License-Identifier: Apache-2.0
// For `watchfire cluster skip`: finds the voters and standbys without a quorum, and asks each for its
// status.
#ifndef WF_CLI_SKIP_SURVEY_H
#define WF_CLI_SKIP_SURVEY_H

#include "base/limits.h"
#include "cli/core/cli.h"
#include "proto/arena.h"
#include "watchfire/v1/skip.pb-c.h"

enum { WF_SURVEY_NODES_MAX = 4 * WF_MEMBERS_MAX }; // the nodes' lists of members may differ

struct wf_skip_surveyed {
    const char *name, *address;
    const Wf__GetSkipStatusResponse *status; // NULL: no answer
    const char *problem;                     // why not
};

struct wf_skip_survey {
    struct wf_cli *cli;
    struct wf_arena arena;                              // has all answers, also of earlier rounds
    struct wf_skip_surveyed nodes[WF_SURVEY_NODES_MAX]; // by name
    size_t n;
    struct wf_client_error error; // of the last call
};

// Asks the configured endpoints, the nodes of the last round, and the members that they list. Drops
// former members, which only a lagging node lists. n is 0 if no endpoint has ever answered.
void wf_survey_run(struct wf_skip_survey *s);

// Calls a method of ClusterService at one node. Returns the response in the arena, or NULL.
void *wf_survey_call(struct wf_skip_survey *s, const char *address, const char *method,
                     const ProtobufCMessage *request);

#endif
