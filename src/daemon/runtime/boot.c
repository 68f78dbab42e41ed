// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/boot.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/disk.h"
#include "base/file.h"
#include "daemon/runtime/node_dir.h"

enum { SIZE = 11 }; // ten digits and a newline, written in place: that needs no new block

static bool count(int fd, uint32_t *boot)
{
    char text[SIZE + 1] = "";
    unsigned long before = pread(fd, text, SIZE, 0) == SIZE ? strtoul(text, NULL, 10) : 0;
    *boot = before < UINT32_MAX ? (uint32_t)before + 1 : 1;
    return dprintf(fd, "%010u\n", *boot) == SIZE && fdatasync(fd) == 0;
}

int wf_boot_count(const char *dir, uint32_t *boot, struct wf_err *err)
{
    char path[WF_DIR_PATH_MAX];
    snprintf(path, sizeof path, "%s/boot", dir);
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    int error = fd >= 0 && count(fd, boot) ? 0 : errno;
    if (fd >= 0)
        close(fd);
    if (error == 0)
        return *boot == 1 ? wf_file_sync_parent(path, err) : WF_OK;
    return wf_fail_reason(err, wf_code_from_errno(error),
                          wf_disk_is_full(error) ? WF_WHY_DISK_FULL
                          : error == EACCES      ? WF_WHY_PERMISSIONS
                                                 : WF_WHY_DISK_FAILED,
                          "cannot count this start in %s: %s", path, strerror(error));
}
