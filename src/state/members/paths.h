// SPDX-License-Identifier: Apache-2.0
// The record of the paths that nodes test (api/doctor/rounds.h). The rules:
//
// - Each node has its own paths. A path is on record once it has worked, and only such a path can stop.
// - A path that stops keeps its first cause until it works again.
// - The owners get one urgent alert for each cause. It is resolved when no node that is up has a
//   path with that cause.
// - A removed node's paths, and the paths to it, are forgotten.
#ifndef WF_STATE_PATHS_H
#define WF_STATE_PATHS_H

#include "base/clock.h"
#include "base/result.h"
#include "watchfire/internal/v1/paths.pb-c.h"

struct wf_op;
struct wf_state_reader;

void wf_paths_note(struct wf_op *op, const Wf__PathsCommand *c);
void wf_paths_forget(struct wf_op *op, const char *node);

struct wf_path_record {
    uint32_t target; // 0: the path has never worked
    bool stopped;
};
int wf_state_path(struct wf_state_reader *r, const char *node, const char *path,
                  struct wf_path_record *out, struct wf_err *err);

#endif
