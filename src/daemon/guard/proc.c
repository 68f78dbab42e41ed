// SPDX-License-Identifier: Apache-2.0
#include "daemon/guard/proc.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysinfo.h>
#include <unistd.h>

enum { TEXT_SIZE = 2048 };

static char *read_open(int fd, char text[TEXT_SIZE])
{
    ssize_t n = fd < 0 ? 0 : pread(fd, text, TEXT_SIZE - 1, 0);
    text[n > 0 ? n : 0] = '\0';
    return text;
}

// Returns "" if the file cannot be read.
static char *read_text(const char *path, char text[TEXT_SIZE])
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    read_open(fd, text);
    if (fd >= 0)
        close(fd);
    return text;
}

struct wf_thread_stat wf_thread_stat_of(pid_t tid)
{
    enum { FAULTS = 7, USER_TICKS = 11, SYSTEM_TICKS }; // fields after the state
    char path[64], text[TEXT_SIZE];
    uint64_t field[SYSTEM_TICKS + 1];
    snprintf(path, sizeof path, "/proc/self/task/%d/stat", (int)tid);
    const char *name = strchr(read_text(path, text), '('), *name_end = strrchr(text, ')');
    const char *p = name_end;
    for (int i = 0; p && i <= SYSTEM_TICKS; i++)
        field[i] = (p = strchr(p + 1, ' ')) ? strtoull(p, NULL, 10) : 0;
    if (!p || !name)
        return (struct wf_thread_stat){0};
    struct wf_thread_stat stat = {.state = name_end[2],
                                  .faults = field[FAULTS],
                                  .cpu_ms = (field[USER_TICKS] + field[SYSTEM_TICKS]) * 1000 /
                                            (uint64_t)sysconf(_SC_CLK_TCK)};
    snprintf(stat.name, sizeof stat.name, "%.*s", (int)(name_end - name - 1), name + 1);
    return stat;
}

int64_t wf_resident_bytes(void)
{
    static int fd = -1;
    char text[TEXT_SIZE];
    if (fd < 0)
        fd = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    const char *pages = strchr(read_open(fd, text), ' ');
    return pages ? strtoll(pages, NULL, 10) * sysconf(_SC_PAGESIZE) : 0;
}

// Lowers limit to that of the process's group and its ancestors. marker precedes the group's path in
// /proc/self/cgroup.
static int64_t within_groups(int64_t limit, const char *marker, const char *root, const char *file)
{
    char groups[TEXT_SIZE], path[TEXT_SIZE], text[TEXT_SIZE];
    char *group = strstr(read_text("/proc/self/cgroup", groups), marker);
    if (!group)
        return limit;
    group += strlen(marker);
    for (char *end = group + strcspn(group, "\n"); end; end = strrchr(group, '/')) {
        *end = '\0';
        snprintf(path, sizeof path, "%s%s/%s", root, group, file);
        int64_t own = strtoll(read_text(path, text), NULL, 10);
        limit = own > 0 && own < limit ? own : limit;
    }
    return limit;
}

// libuv 1.44 does not know version 2 of control groups.
int64_t wf_memory_limit(void)
{
    struct sysinfo machine;
    int64_t limit =
        sysinfo(&machine) == 0 ? (int64_t)machine.totalram * machine.mem_unit : INT64_MAX;
    limit = within_groups(limit, "0::", "/sys/fs/cgroup", "memory.max");
    return within_groups(limit, ":memory:", "/sys/fs/cgroup/memory", "memory.limit_in_bytes");
}
