// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_program.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/spawn.h"

static bool is_over(void *deadline)
{
    return wf_clock_mono_ns() > *(wf_mono_ns *)deadline;
}

int wf_backup_program_run(const char *program, const char *path, const char *name, int64_t ms,
                          struct wf_err *err)
{
    char *argv[] = {(char *)"/bin/sh", (char *)"-c", (char *)program, (char *)"sh", NULL};
    g_auto(GStrv) env = g_environ_setenv(g_get_environ(), "WATCHFIRE_BACKUP", name, true);
    wf_mono_ns deadline = wf_clock_mono_ns() + (wf_mono_ns)ms * 1000000;
    pid_t pid;
    int status = 0, file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return wf_fail_errno(err, errno, "cannot run backup.program");
    int rc = wf_spawn(&pid, argv, env, (int[]){file, STDERR_FILENO, STDERR_FILENO});
    close(file);
    if (rc != 0)
        return wf_fail_errno(err, rc, "cannot run backup.program");
    rc = wf_child_wait(pid, is_over, &deadline, &status);
    if (rc == ETIMEDOUT)
        return wf_fail(err, WF_DEADLINE_EXCEEDED,
                       "backup.program was killed: it had not finished after %lld s",
                       (long long)ms / 1000);
    if (rc != 0)
        return wf_fail_errno(err, rc, "cannot wait for backup.program");
    if (WIFSIGNALED(status))
        return wf_fail(err, WF_UNAVAILABLE, "backup.program ended with signal %d",
                       WTERMSIG(status));
    if (WEXITSTATUS(status) != 0)
        return wf_fail(err, WF_UNAVAILABLE, "backup.program ended with exit code %d",
                       WEXITSTATUS(status));
    return WF_OK;
}
