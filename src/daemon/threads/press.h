// SPDX-License-Identifier: Apache-2.0
// The thread that makes the status site: after each bulletin, and every few seconds so that pages can
// say their age. It needs only this node's state. On the leader it has the site copied to its second
// home, and so it has on a node that has accepted a status post without a quorum.
// The main thread opens it. Then it runs on its own thread.
#ifndef WF_DAEMON_PRESS_H
#define WF_DAEMON_PRESS_H

#include "daemon/runtime/config.h"
#include "daemon/runtime/thread.h"
#include "daemon/threads/publisher.h"
#include "delivery/degraded/gasp.h"
#include "documents/markdown/wait.h"
#include "cluster/port/port.h"
#include "state/state.h"

// The owner embeds it, with zeros.
struct wf_press {
    struct wf_stand stand; // the fronts read it
    struct wf_thread thread;
    const struct wf_config *config;
    struct wf_gasp *gasp; // set by the owner; its pending status posts are shown too
    const atomic_bool
        *unread_status;        // set with gasp: the spool has status posts that it cannot show yet
    bool incomplete;           // that was so at the last look
    uint64_t posts;            // wf_gasp_posts() at the last look
    uint64_t own_post;         // the newest pending post of this node in the edition, or 0
    uint64_t mirror;           // wf_state_mirror_version() at the publisher's last start
    bool ready;                // the node was, at the last beat
    uint64_t applied, version; // at the last look
    uint64_t rendered;         // the edition is current as of this index
    bool outdated;             // rendering fails, so the mirror must not count as up to date
    uint64_t render_at, rest_until; // the loop's time

    struct wf_markdown_wait markdown;
    struct wf_publisher publisher;
    char program[WF_NAME_MAX + 1]; // "": the site has no second home
    int64_t within_ms;
    uint64_t sent;       // the version that was last given to the publisher
    uint64_t publish_at; // the loop's time, if that is still the version
    unsigned failures;   // in a row
    bool deleting;       // the publisher's last run was to delete the folder
    uint64_t delete_at;  // the loop's time for another try
};

// Everything must outlive the press. After a failure the process has to end.
int wf_press_open(struct wf_press *p, const struct wf_config *config, struct wf_hub *hub,
                  const struct wf_state *state, struct wf_err *err);
// Call after the thread has ended.
void wf_press_close(struct wf_press *p);

#endif
