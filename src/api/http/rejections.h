// SPDX-License-Identifier: Apache-2.0
// Replicates the last rejected request of each integration, so that every node can show it, and the
// requests that count for a streak (state/core/streaks.h). Requests only write to memory; a timer
// proposes the changes in one command. API worker thread.
#ifndef WF_API_REJECTIONS_H
#define WF_API_REJECTIONS_H

#include "api/core/context.h"
#include "base/limits/intake.h"
#include "state/core/streaks.h"

// Starts as zeros. The members are private.
struct wf_rejections {
    struct wf_rejection {
        uint64_t sender;          // or a hash of the streak
        enum wf_streak_kind kind; // 0 for an integration key
        uint32_t count;           // since the last proposal
        wf_unix_ms at;
        wf_mono_ns not_before; // of the next proposal
        const char *route;
        int status;
        bool pending, proposed;
        bool has_alerts;                         // since the last proposal
        char message[WF_REJECTION_TEXT_MAX + 1]; // or the streak's name
    } slots[WF_REJECTIONS_MAX];
    bool proposing;
};

// sender is the start of the key's hash, and route a constant. Does nothing if all slots are in use.
void wf_rejections_note(struct wf_rejections *all, struct wf_api *api, uint64_t sender,
                        const char *route, int status, bool has_alerts, const struct wf_err *err);

// Counts requests for a streak, if the state needs to know of them.
void wf_rejections_count(struct wf_rejections *all, struct wf_api *api, enum wf_streak_kind kind,
                         const char *name, uint32_t count);

// Proposes the rejections that are due. A failed proposal is repeated.
void wf_rejections_flush(struct wf_rejections *all, struct wf_api *api);

#endif
