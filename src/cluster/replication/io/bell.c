// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/io/bell.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "base/assert.h"

static void on_readable(uv_poll_t *poll, int status, int events)
{
    struct wf_bell *b = poll->data;
    eventfd_t n;

    WF_ASSERT(status == 0 && events == UV_READABLE);
    (void)eventfd_read(b->fd, &n);
    (void)atomic_exchange(&b->rung, false); // who rings from now on writes again
    b->heard(b->ctx);
}

int wf_bell_open(struct wf_bell *b, uv_loop_t *loop, void (*heard)(void *ctx), void *ctx,
                 struct wf_err *err)
{
    *b = (struct wf_bell){.fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK), .heard = heard, .ctx = ctx};
    int rc = b->fd < 0 ? -errno : uv_poll_init(loop, &b->poll, b->fd);
    if (rc != 0) {
        if (b->fd >= 0)
            close(b->fd);
        return wf_fail_errno(err, -rc, "cannot create an event loop");
    }
    b->poll.data = b;
    rc = uv_poll_start(&b->poll, UV_READABLE, on_readable);
    WF_ASSERT(rc == 0);
    return WF_OK;
}

void wf_bell_ring(struct wf_bell *b)
{
    if (atomic_exchange(&b->rung, true))
        return;
    int rc = eventfd_write(b->fd, 1); // it never blocks, so no signal interrupts it
    WF_ASSERT(rc == 0);
}

static void on_stopped(uv_handle_t *poll)
{
    struct wf_bell *b = poll->data;

    if (b->stopped)
        b->stopped(b->ctx);
}

void wf_bell_stop(struct wf_bell *b, void (*stopped)(void *ctx))
{
    b->stopped = stopped;
    uv_close((uv_handle_t *)&b->poll, on_stopped);
}

void wf_bell_close(struct wf_bell *b)
{
    close(b->fd);
    b->fd = -1;
}
