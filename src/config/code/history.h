// SPDX-License-Identifier: Apache-2.0
// The file that `dump-pager.sh --history` writes: a HistoryLine as JSON on each line. One thread.
#ifndef WF_CODE_HISTORY_H
#define WF_CODE_HISTORY_H

#include "config/code/setup.h"
#include "watchfire/v1/migration.pb-c.h"

struct wf_old_history {
    struct wf_arena arena;
    const char *pager;
    GPtrArray *alerts;    // Wf__PastAlert, oldest first
    GPtrArray *timelines; // Wf__PastTimeline
    bool recipients_when_due;
};

void wf_old_history_init(struct wf_old_history *h);
void wf_old_history_free(struct wf_old_history *h);

// INVALID_ARGUMENT if the file is damaged or incomplete.
int wf_old_history_read(struct wf_old_history *h, const struct wf_schema *schema,
                        struct wf_bytes text, struct wf_err *err);
// Replaces the old pager's IDs with the names in the report.
void wf_old_history_name(struct wf_old_history *h, const Wf__ImportReport *report);
// Returns a request for at least one alert from that position on. Its lists are in h's arena.
Wf__ReplayAlertsRequest wf_old_history_batch(struct wf_old_history *h, size_t from);

#endif
