// SPDX-License-Identifier: Apache-2.0
#include "base/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

// The pause between two checks grows, so that a long wait costs little CPU time.
enum { FIRST_PAUSE_US = 10000, LONGEST_PAUSE_US = 250000 };

int wf_spawn(pid_t *pid, char *const *argv, char *const *env, const int io[3])
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attr;
    sigset_t none, all;
    int rc = 0;

    sigemptyset(&none);
    sigfillset(&all);
    posix_spawnattr_init(&attr);
    posix_spawnattr_setflags(&attr, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF |
                                        POSIX_SPAWN_SETSIGMASK);
    posix_spawnattr_setsigdefault(&attr, &all);
    posix_spawnattr_setsigmask(&attr, &none);
    posix_spawn_file_actions_init(&files);
    for (int fd = 0; rc == 0 && fd <= STDERR_FILENO; fd++)
        rc = io[fd] >= 0 ? posix_spawn_file_actions_adddup2(&files, io[fd], fd)
                         : posix_spawn_file_actions_addopen(&files, fd, "/dev/null", O_RDWR, 0);
    if (rc == 0)
        rc = posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    if (rc == 0)
        rc = posix_spawn(pid, argv[0], &files, &attr, argv, env);
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attr);
    return rc;
}

int wf_child_kill(pid_t pid)
{
    int status = 0;

    kill(-pid, SIGKILL);
    kill(pid, SIGKILL); // it may have left its group
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
        continue;
    return status;
}

int wf_child_wait(pid_t pid, bool (*over)(void *ctx), void *ctx, int *status)
{
    useconds_t pause_us = FIRST_PAUSE_US;
    pid_t ended;

    while ((ended = waitpid(pid, status, WNOHANG)) == 0) {
        if (over(ctx)) {
            *status = wf_child_kill(pid);
            return ETIMEDOUT;
        }
        usleep(pause_us);
        if (pause_us < LONGEST_PAUSE_US)
            pause_us += pause_us / 20;
    }
    return ended < 0 ? errno : 0;
}
