// SPDX-License-Identifier: Apache-2.0
#include "base/volume.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>

bool wf_is_mount_point(const char *path)
{
    struct statx st;
    return statx(AT_FDCWD, path, 0, 0, &st) == 0 && (st.stx_attributes & STATX_ATTR_MOUNT_ROOT);
}

bool wf_is_mounted_secret(const char *path)
{
    struct statfs fs;
    return wf_is_mount_point(path) ||
           (statfs(path, &fs) == 0 && fs.f_type == TMPFS_MAGIC && (fs.f_flags & ST_RDONLY));
}
