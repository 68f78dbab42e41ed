// SPDX-License-Identifier: Apache-2.0
// The plan of `watchfire apply`: the diff with its warnings, for people and as JSON. One thread.
#ifndef WF_CLI_CODE_PLAN_H
#define WF_CLI_CODE_PLAN_H

#include <jansson.h>

#include "cli/core/cli.h"
#include "config/code/diff.h"
#include "watchfire/v1/preview.pb-c.h"

struct wf_apply_plan {
    struct wf_setup *files, *cluster;
    struct wf_diff diff;
    json_t *warnings;                    // objects with "code" and "message"
    json_t *kept;                        // a phrase for each manual change that stays
    Wf__PreviewChangesResponse *preview; // NULL: the consequences are unknown
    bool viewer;                         // a dry run by a caller who may not stage changes
};

// Compares the setups according to the command's flags. They must outlive the plan. Reports a
// failure and returns an exit code; the caller frees the plan in either case.
int wf_apply_plan_make(struct wf_apply_plan *p, struct wf_cli *cli, struct wf_setup *files,
                       struct wf_setup *cluster);
void wf_apply_plan_free(struct wf_apply_plan *p);

void wf_apply_plan_warn(struct wf_apply_plan *p, const char *code, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

// Return what change i of the diff does, and the cluster's version of its resource or NULL.
Wf__ConfigAction wf_apply_plan_action(const struct wf_apply_plan *p, unsigned i);
const ProtobufCMessage *wf_apply_plan_stored(const struct wf_apply_plan *p, unsigned i);

void wf_apply_plan_print(const struct wf_apply_plan *p, const struct wf_cli *cli, FILE *out);
void wf_apply_plan_print_warnings(const struct wf_apply_plan *p, FILE *out);

// Returns the fields of the cluster's response, which may be NULL, and the plan.
json_t *wf_apply_plan_json(const struct wf_apply_plan *p, const struct wf_cli *cli,
                           const ProtobufCMessage *response);

#endif
