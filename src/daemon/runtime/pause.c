// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/pause.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

enum { POLL_US = 50000 };

static int open_file(const char *data_dir, int flags)
{
    g_autofree char *path = g_build_filename(data_dir, "pause", NULL);
    return open(path, flags | O_CLOEXEC | O_NOFOLLOW, 0600);
}

int wf_pause_request(const char *data_dir, int *fd, struct wf_err *err)
{
    *fd = open_file(data_dir, O_RDWR | O_CREAT);
    if (*fd < 0)
        return wf_fail_errno(err, errno, "cannot create %s/pause", data_dir);
    if (fcntl(*fd, F_OFD_SETLK, &(struct flock){.l_type = F_WRLCK}) == 0)
        return WF_OK;
    int rc = errno == EAGAIN ? wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_IN_USE,
                                              "another `watchfired recover` is using %s", data_dir)
                             : wf_fail_errno(err, errno, "cannot lock %s/pause", data_dir);
    close(*fd);
    return rc;
}

bool wf_pause_is_requested(const char *data_dir)
{
    struct flock lock = {.l_type = F_RDLCK};
    int fd = open_file(data_dir, O_RDONLY);
    if (fd < 0)
        return false;
    bool locked = fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    close(fd);
    return locked;
}

// The last sleep lets a command that was killed also release the data directory.
void wf_pause_await_end(const char *data_dir)
{
    for (bool paused = wf_pause_is_requested(data_dir); paused; usleep(POLL_US)) {
        sd_notify(0, "WATCHDOG=1\nSTATUS=waiting for watchfired recover");
        paused = wf_pause_is_requested(data_dir);
    }
}
