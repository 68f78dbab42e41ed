// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/typed.h"

#include <glib.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Returns the parent of a sudo process, and 0 for any other process.
static pid_t parent_of_sudo(pid_t pid)
{
    static const char label[] = "\nPPid:";
    g_autofree char *path = g_strdup_printf("/proc/%d/status", (int)pid);
    g_autofree char *status = NULL;

    if (!g_file_get_contents(path, &status, NULL, NULL) ||
        !g_str_has_prefix(status, "Name:\tsudo\n"))
        return 0;
    const char *line = strstr(status, label);
    return line ? (pid_t)strtol(line + strlen(label), NULL, 10) : 0;
}

// Returns the process that the shell has started: this process, or the sudo that runs it.
static pid_t started_process(void)
{
    pid_t started = getpid();

    for (pid_t parent = getppid(), above; (above = parent_of_sudo(parent)) != 0; parent = above)
        started = parent;
    return started;
}

bool wf_cli_was_typed(const struct wf_cli *cli)
{
    if (!cli->terminal_in)
        return false;
    pid_t foreground = tcgetpgrp(fileno(cli->in));
    // Not our controlling terminal, so a program has opened it. If it has supplied an answer, it expects the question.
    if (foreground < 0)
        return poll(&(struct pollfd){.fd = fileno(cli->in), .events = POLLIN}, 1, 0) == 1;
    // An interactive shell makes each command the leader of a process group. A script's commands stay in its group.
    pid_t started = started_process();
    return foreground == getpgrp() && getpgid(started) == started;
}
