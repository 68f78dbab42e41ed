// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_io.h"

#include <errno.h>
#include <unistd.h>

#include "base/disk.h"

enum { PIECE = 1024 * 1024 };

int wf_paced_write(struct wf_paced_file *f, const uint8_t *data, size_t n, struct wf_err *err)
{
    if (f->written == 0)
        f->began = wf_clock_mono_ns();
    for (size_t done = 0; done < n;) {
        ssize_t more = write(f->fd, data + done, n - done);
        if (more < 0 && errno != EINTR)
            return wf_fail_errno(err, errno, "cannot write");
        done += more > 0 ? (size_t)more : 0;
    }
    f->written += n;
    if (f->written < PIECE)
        return WF_OK;
    int lost = wf_disk_push(f->fd);
    wf_disk_rest(f->began);
    f->written = 0;
    return lost == 0 ? WF_OK : wf_fail_errno(err, lost, "cannot write");
}

void wf_backup_own_files(void)
{
    (void)close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_UNSHARE);
}
