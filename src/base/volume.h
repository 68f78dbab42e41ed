// SPDX-License-Identifier: Apache-2.0
// Recognises what a container runtime has mounted. The runtime chooses the owner and mode of such
// paths, and keeps other users out by other means. Any thread.
#ifndef WF_BASE_VOLUME_H
#define WF_BASE_VOLUME_H

#include <stdbool.h>

// True if path is a mount point. Before Linux 5.8 the answer is always false.
bool wf_is_mount_point(const char *path);

// True for a file that is mounted by itself (a Compose secret), or lies on a read-only tmpfs (a
// Kubernetes Secret).
bool wf_is_mounted_secret(const char *path);

#endif
