// SPDX-License-Identifier: Apache-2.0
// The state of degraded mode, for the files of this folder only.
#ifndef WF_GASP_GASP_INTERNAL_H
#define WF_GASP_GASP_INTERNAL_H

#include "delivery/degraded/answered.h"
#include "delivery/degraded/backlog.h"
#include "delivery/degraded/closing.h"
#include "delivery/degraded/copying.h"
#include "delivery/degraded/quorum_loss.h"
#include "delivery/degraded/recheck.h"

struct wf_gasp {
    struct wf_gasp_options o;
    struct wf_backlog backlog;
    struct wf_arena arena; // of one call
    struct wf_alone alone;
    pthread_mutex_t lock; // guards copy, and all of it
    struct wf_copy *copy; // NULL: none is needed
    uint64_t copied;      // the real state's index in it
    uint32_t copy_told;   // alone.told.distinct when it was made
    bool bare;            // a working cluster sees to its own alerts, and the copy to the spool's
    bool renewed;         // since the last beat
    bool misjudged;       // the copy has judged by other oustings, or other trust in its time
    bool told_anew;       // since the last beat; the teller may be ousted by now
    struct wf_pulse pulse;
    struct wf_quorum_loss loss;
    struct wf_recheck recheck;
    struct wf_gasp_closing closing;
    struct wf_gasp_copying copying;
    struct wf_gasp_answered answered;
    wf_unix_ms now;
    int64_t skew_ms;
    bool quorum, handing, poison_told;
    bool had_time;   // since the start, a quorum has given this node the cluster's time
    bool on_disk;    // the disk has records
    size_t appended; // bytes of them since it was cleared
    // When it was last so.
    wf_unix_ms quorum_at, moved_at, well_at, unwell_at, calm_at, helped_at, copied_at, distress_at;
    wf_unix_ms more_at, disputed_at, on_time_at, outage_at, receipts_at, cut_off_at;
    bool disputed; // the owners have yet to hear that the copy leaves an alert out
    atomic_bool well, holds, diverts, stranded, pages, cut_off, was_cut_off;
    _Atomic uint64_t posts; // see wf_gasp_posts()
    struct wf_gasp_metrics metric;
};

// Spools the receipts that the copy has gathered.
void wf_gasp_keep_receipts(struct wf_gasp *g);
// Spools an item with the page or the positions of `content`, if there is room.
void wf_gasp_keep_progress(struct wf_gasp *g, const Wf__SpoolItem *content);

#endif
