// SPDX-License-Identifier: Apache-2.0
// Decides which connection is read next. A turn of the loop reads from clients for WF_READING_MS.
// Clients whose sockets are readable after that wait in a lane of their address, and the addresses
// take turns. Connections with few unread bytes use the fast lane, so that a single request does
// not wait behind thousands of others from the same address. Meanwhile the unread bytes stay in the
// kernel.
#include <sys/ioctl.h>

#include "base/limits/api.h"
#include "net/tls/conn_internal.h"
#include "net/tls/neighbours.h"

static bool time_is_up(struct wf_turn *t)
{
    uint64_t now = uv_hrtime();
    if (t->read_until == 0)
        t->read_until = now + WF_READING_MS * 1000000ull;
    return now >= t->read_until;
}

// Returns true if the connection must wait to be read. A greeting is cheap and does not, but the
// certificates behind it do. Open links between nodes have no guest on this loop and never wait.
bool conn_must_wait(const struct wf_conn *c)
{
    return c->guest && c->shakes && c->state <= CONN_OPEN &&
           (c->turn->readers.n > 0 || time_is_up(c->turn));
}

// Returns the bytes in the socket; -1: it is gone.
static int unread(const struct wf_conn *c)
{
    uv_os_fd_t fd;
    int n;
    return uv_fileno((const uv_handle_t *)&c->tcp, &fd) == 0 && ioctl(fd, FIONREAD, &n) == 0 ? n
                                                                                             : -1;
}

static bool has_little(const struct wf_conn *c)
{
    int n = unread(c);
    return n >= 0 && n < WF_READING_FEW;
}

void conn_note_readable(struct wf_conn *c)
{
    if (!c->backlog.there && !c->eof)
        c->backlog = (struct conn_backlog){.there = true, .since = c->turn->polled};
}

// A busy client's socket may never be empty. Its time moves on when all is read that it had at the last look.
void conn_note_read(struct wf_conn *c, size_t n)
{
    struct conn_backlog *b = &c->backlog;
    c->read_at = c->turn->polled;
    b->there = n == WF_TURN_READ_SIZE;
    b->left -= n < b->left ? n : b->left;
    if (!b->there || b->left > 0 || c->eof || !c->guest)
        return;
    b->since = b->looked ? b->looked : b->since;
    b->looked = wf_clock_mono_ns();
    int left = unread(c);
    b->left = left > 0 ? (size_t)left : 0;
    b->there = left > 0;
}

// Nobody has looked at the socket during the pause. What it has may have come right after the last read.
void conn_note_resumed(struct wf_conn *c)
{
    if (!c->backlog.there && !c->eof && unread(c) > 0)
        c->backlog = (struct conn_backlog){.there = true, .since = c->read_at};
}

wf_mono_ns wf_conn_read_up_to(const struct wf_conn *c)
{
    if (c->paused)
        return c->paused_since;
    return c->backlog.there || c->eof ? c->backlog.since : c->turn->polled;
}

static struct wf_conn *conn_of(struct wf_line_place *p)
{
    return (struct wf_conn *)((char *)p - offsetof(struct wf_conn, reader));
}

static void give_turn(struct wf_conn *c)
{
    c->wants_turn = false;
    c->has_turn = true;
    if (c->state == CONN_OPEN)
        c->proto.writable(c, c->user);
    c->has_turn = false;
}

static void read_line(struct wf_turn_entry *e)
{
    struct wf_turn *t = (struct wf_turn *)((char *)e - offsetof(struct wf_turn, reading));
    while (t->readers.n > 0 && !time_is_up(t)) {
        struct wf_conn *c = conn_of(wf_line_next(&t->readers));
        if (c->wants_turn)
            give_turn(c);
        if (!c->paused || c->state != CONN_OPEN)
            conn_read_now(c);
    }
    t->read_until = 0; // the next connections have waited for a whole turn
    if (t->readers.n > 0)
        wf_turn_add(t, e);
}

void conn_wait_to_read(struct wf_conn *c)
{
    struct wf_turn *t = c->turn;
    c->reading = false;
    (void)uv_read_stop((uv_stream_t *)&c->tcp);
    // Few bytes of a handshake can be much work, and members must not wait for that of strangers.
    bool fast =
        c->state == CONN_OPEN ? !c->wants_turn && has_little(c) : wf_neighbours_has(c->guest->key);
    wf_line_enter(&t->readers, &c->guest->readers[fast], &c->reader);
    t->reading.run = read_line;
    wf_turn_add(t, &t->reading);
}

bool wf_conn_take_turn(struct wf_conn *c)
{
    if (c->has_turn || !conn_must_wait(c))
        return true;
    c->wants_turn = true;
    if (!c->reader.lane)
        conn_wait_to_read(c);
    return false;
}

bool wf_conn_time_is_up(struct wf_conn *c)
{
    return time_is_up(c->turn);
}

void conn_leave_line(struct wf_conn *c)
{
    wf_line_leave(&c->turn->readers, &c->reader);
    if (c->turn->readers.n == 0)
        wf_turn_remove(&c->turn->reading);
}
