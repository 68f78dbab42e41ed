// SPDX-License-Identifier: Apache-2.0
// wf_gasp_close() and wf_gasp_admit() write and read the two atomic fields in opposite order. So either the
// request is refused, or the closing thread sees that the file may lack it.
#include "delivery/degraded/closing.h"

#include "base/telemetry/log.h"
#include "delivery/degraded/gasp_internal.h"

bool wf_gasp_close(struct wf_gasp *g, unsigned ms)
{
    if (!wf_gasp_is_closed(g))
        wf_log(WF_LOG_WARN,
               "`watchfired recover` on another server is taking over this server's spool. This "
               "server refuses new alerts and posts until it exits, or the recovery is abandoned",
               NULL);
    g->closing.until = wf_clock_mono_ns() + ms * UINT64_C(1000000);
    return !g->closing.unwritten;
}

bool wf_gasp_is_closed(const struct wf_gasp *g)
{
    return wf_clock_mono_ns() < g->closing.until;
}

int wf_gasp_admit(struct wf_gasp *g, struct wf_bytes command, struct wf_err *err)
{
    bool was_unwritten = atomic_exchange(&g->closing.unwritten, true);
    if (!wf_gasp_is_closed(g)) {
        g->closing.admitted = true;
        return WF_OK;
    }
    g->closing.unwritten = was_unwritten;
    wf_arena_reset(&g->arena);
    const Wf__Command *c =
        wf_backlog_unpack(&g->arena, &wf__command__descriptor, command.data, command.len);
    if (c &&
        c->request_case == WF__COMMAND__REQUEST_SPOOL) // a member keeps the items that it shares
        return WF_OK;
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NO_LEADER,
                          "another server is recovering the quorum: try another server");
}

void wf_gasp_note_written(struct wf_gasp *g, uint64_t queued, uint64_t synced)
{
    if (g->closing.admitted)
        g->closing.needed = queued;
    g->closing.admitted = false;
    g->closing.unwritten = synced < g->closing.needed;
}
