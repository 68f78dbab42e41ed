// SPDX-License-Identifier: Apache-2.0
#include "notify/program.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/result.h"
#include "base/spawn.h"

enum { LOOK_MS = 10 };

// io replaces its standard input and output. NULL and -1 stand for /dev/null: its output would bring
// addresses into the node's log.
static int spawn(char *const *argv, char *const *env, const int io[2], pid_t *pid)
{
    posix_spawn_file_actions_t files;
    int rc = 0;
    posix_spawn_file_actions_init(&files);
    for (int fd = 0; rc == 0 && fd < 3; fd++)
        rc = io && fd < 2 && io[fd] >= 0
                 ? posix_spawn_file_actions_adddup2(&files, io[fd], fd)
                 : posix_spawn_file_actions_addopen(&files, fd, "/dev/null", O_RDWR, 0);
    if (rc == 0)
        rc = posix_spawn_file_actions_addclosefrom_np(&files, 3);
    if (rc == 0)
        rc = wf_spawn(pid, argv[0], &files, argv, env);
    posix_spawn_file_actions_destroy(&files);
    return rc;
}

static struct wf_dispatch_end not_started(int error)
{
    return (struct wf_dispatch_end){
        .failure = error == ENOENT   ? "the program is not in the node's pager.programs"
                   : error == EACCES ? "the node's user may not run the program"
                                     : "the program cannot be started"};
}

struct wf_dispatch_end wf_exec_look(const char *path)
{
    return access(path, X_OK) == 0 ? (struct wf_dispatch_end){0} : not_started(errno);
}

// Has the kernel kill the process group when an end of the pipe is closed, as both are when the node
// dies; group 0 undoes that. PR_SET_PDEATHSIG would spare the program's children.
static void tie(const int ends[2], pid_t group)
{
    for (int i = 0; ends && i < 2; i++) {
        (void)fcntl(ends[i], F_SETSIG, SIGKILL);
        (void)fcntl(ends[i], F_SETOWN, -group);
        (void)fcntl(ends[i], F_SETFL, group != 0 ? O_ASYNC : 0);
    }
}

// ends is a pipe for tie(), or NULL.
static struct wf_dispatch_end run(char *const *argv, char *const *env, bool (*over)(void *ctx),
                                  void *ctx, const int ends[2], const int io[2])
{
    struct wf_dispatch_end end = {0};
    pid_t pid = 0, ended;
    int status = 0, rc = spawn(argv, env, io, &pid);
    if (rc != 0)
        return not_started(rc);
    end.left = true;
    tie(ends, pid);
    while ((ended = waitpid(pid, &status, WNOHANG)) == 0) {
        if (!end.failure && over(ctx)) {
            end.failure = "the program timed out";
            kill(-pid, SIGKILL);
            kill(pid, SIGKILL); // it may have left its group
        }
        nanosleep(&(struct timespec){.tv_nsec = LOOK_MS * 1000000L}, NULL);
    }
    tie(ends, 0);
    if (!end.failure && (ended < 0 || !WIFEXITED(status)))
        end.failure = "the program was killed by a signal";
    end.status = WEXITSTATUS(status);
    return end;
}

struct wf_dispatch_end wf_exec_run(char *const *argv, char *const *env, bool (*over)(void *ctx),
                                   void *ctx)
{
    return run(argv, env, over, ctx, NULL, NULL);
}

struct wf_dispatch_end wf_exec_capture(char *const *argv, char *const *env, bool (*over)(void *ctx),
                                       void *ctx, struct wf_buf *output)
{
    char block[4096];
    int fd = memfd_create("output", MFD_CLOEXEC);
    if (fd < 0)
        return not_started(errno);
    struct wf_dispatch_end end = run(argv, env, over, ctx, NULL, (int[]){-1, fd});
    for (ssize_t n; (n = pread(fd, block, sizeof block, (off_t)output->len)) > 0;)
        if (wf_buf_append(output, block, (size_t)n) != WF_OK)
            break;
    close(fd);
    end.body = (struct wf_bytes){output->data, output->len};
    return end;
}

struct wf_dispatch_end wf_exec_run_tied(char *const *argv, char *const *env,
                                        bool (*over)(void *ctx), void *ctx)
{
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0)
        return not_started(errno);
    struct wf_dispatch_end end = run(argv, env, over, ctx, ends, NULL);
    close(ends[0]);
    close(ends[1]);
    return end;
}
