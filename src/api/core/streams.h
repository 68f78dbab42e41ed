// SPDX-License-Identifier: Apache-2.0
// The open streams of one method, counted by caller. Each caller has a share of WF_SUBSCRIBERS_MAX,
// and a lane for those of its streams that wait for their turn. Front thread.
#ifndef WF_API_STREAMS_H
#define WF_API_STREAMS_H

#include "base/limits.h"
#include "base/text/line.h"

// A caller with open streams.
struct wf_streamer {
    LIST_ENTRY(wf_streamer) others;
    struct wf_line_lane lane;
    unsigned n;
    char name[WF_USER_NAME_MAX + 1];
};

LIST_HEAD(wf_streams, wf_streamer);

// Counts one more stream. NULL if the caller has as many as are left for others, or if memory runs
// out.
struct wf_streamer *wf_streams_enter(struct wf_streams *all, const char *who);
// Requires that the stream has left its lane.
void wf_streams_leave(struct wf_streamer *by);

#endif
