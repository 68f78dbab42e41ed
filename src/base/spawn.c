// SPDX-License-Identifier: Apache-2.0
#include "base/spawn.h"

#include <signal.h>

int wf_spawn(pid_t *pid, const char *path, const posix_spawn_file_actions_t *files,
             char *const *argv, char *const *env)
{
    posix_spawnattr_t attr;
    sigset_t none, all;

    sigemptyset(&none);
    sigfillset(&all);
    posix_spawnattr_init(&attr);
    posix_spawnattr_setflags(&attr, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF |
                                        POSIX_SPAWN_SETSIGMASK);
    posix_spawnattr_setsigdefault(&attr, &all);
    posix_spawnattr_setsigmask(&attr, &none);
    int rc = posix_spawn(pid, path, files, &attr, argv, env);
    posix_spawnattr_destroy(&attr);
    return rc;
}
