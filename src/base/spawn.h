// SPDX-License-Identifier: Apache-2.0
// Starts child processes and waits for them. Any thread.
#ifndef WF_BASE_SPAWN_H
#define WF_BASE_SPAWN_H

#include <stdbool.h>
#include <sys/types.h>

// Starts a program in a process group of its own, with default signal handling and no signal blocked.
// io becomes its standard input, output and error, with -1 for /dev/null. It inherits no other
// descriptor. Returns 0 or an errno value, as posix_spawn() does.
int wf_spawn(pid_t *pid, char *const *argv, char *const *env, const int io[3]);

// Kills the child and its process group, and waits for the child. Returns its wait status.
int wf_child_kill(pid_t pid);

// Waits for the child, and kills it as soon as over(ctx) is true. Returns 0 and sets *status, or
// ETIMEDOUT after killing it, or the errno value of waitpid().
int wf_child_wait(pid_t pid, bool (*over)(void *ctx), void *ctx, int *status);

#endif
