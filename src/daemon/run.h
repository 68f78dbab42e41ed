// SPDX-License-Identifier: Apache-2.0
// Runs a node from its start to its end. Main thread.
#ifndef WF_DAEMON_RUN_H
#define WF_DAEMON_RUN_H

#include <stdbool.h>

#include "daemon/runtime/config.h"
#include "daemon/runtime/exit.h"

// Switch to config->user, and run until asked to stop. path is the file that config came from. After
// a failure, err has the cause and wf_exit_of(err) is the exit code.
int wf_run(const struct wf_config *config, const char *path, bool bootstrap, struct wf_err *err);

#endif
