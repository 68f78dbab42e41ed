// SPDX-License-Identifier: Apache-2.0
// A long spool is merged in parts, and an alert's acknowledgement may come many parts after the alert. The first parts
// therefore name the alerts that are answered further on, and the cluster holds them (state/degraded/awaited.h).
#ifndef WF_GASP_ANSWERED_H
#define WF_GASP_ANSWERED_H

#include <glib.h>

#include "delivery/degraded/gasp.h"

// Part of struct wf_gasp. Starts as zeros.
struct wf_gasp_answered {
    GArray *alerts;      // in the order of their answers; or NULL
    uint64_t listed;     // it has the answers up to this place in the spool
    size_t named;        // a quorum has been told so many of them
    wf_unix_ms named_at; // when a quorum last took a part
};

// Lists the spool's new answers. Returns how many bytes the next part should leave free.
size_t wf_gasp_list_answered(struct wf_gasp *g);
// Adds to a part that goes that way to be committed.
void wf_gasp_name_answered(struct wf_gasp *g, struct wf_gasp_way *way, Wf__SpoolCommand *part);
// Call when a quorum has taken that part.
void wf_gasp_answered_named(struct wf_gasp *g, const struct wf_gasp_way *way);
void wf_gasp_forget_answered(struct wf_gasp *g);

#endif
