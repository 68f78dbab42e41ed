// SPDX-License-Identifier: Apache-2.0
// Starts child processes. Any thread.
#ifndef WF_BASE_SPAWN_H
#define WF_BASE_SPAWN_H

#include <spawn.h>

// Starts a program in a process group of its own, with default signal handling and no signal blocked.
// Returns 0 or an errno value, as posix_spawn() does.
int wf_spawn(pid_t *pid, const char *path, const posix_spawn_file_actions_t *files,
             char *const *argv, char *const *env);

#endif
