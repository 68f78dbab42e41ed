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
    enum { FIELDS_FROM_STATE_TO_FAULTS = 7 };
    char path[64], text[TEXT_SIZE];
    snprintf(path, sizeof path, "/proc/self/task/%d/stat", (int)tid);
    const char *name_end = strrchr(read_text(path, text), ')'), *p = name_end;
    for (int i = 0; p && i <= FIELDS_FROM_STATE_TO_FAULTS; i++)
        p = strchr(p + 1, ' ');
    return p ? (struct wf_thread_stat){name_end[2], strtoull(p, NULL, 10)}
             : (struct wf_thread_stat){0};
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
