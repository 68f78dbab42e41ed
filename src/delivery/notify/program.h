// SPDX-License-Identifier: Apache-2.0
// Runs the program of an exec provider, and waits for it. Any thread that may block.
#ifndef WF_NOTIFY_PROGRAM_H
#define WF_NOTIFY_PROGRAM_H

#include "delivery/notify/dispatch.h"

// Runs argv[0] without a shell, with no other environment than env and none of the node's files.
// Kills it and its process group as soon as over(ctx) is true.
struct wf_dispatch_end wf_exec_run(char *const *argv, char *const *env, bool (*over)(void *ctx),
                                   void *ctx);
// The same, but its process group is also killed when the node dies.
struct wf_dispatch_end wf_exec_run_tied(char *const *argv, char *const *env,
                                        bool (*over)(void *ctx), void *ctx);
// Like wf_exec_run(). The result's body is as much of the standard output as fits into output.
struct wf_dispatch_end wf_exec_capture(char *const *argv, char *const *env, bool (*over)(void *ctx),
                                       void *ctx, struct wf_buf *output);
// Says whether it could be run. May block.
struct wf_dispatch_end wf_exec_look(const char *path);

#endif
