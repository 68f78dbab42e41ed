// SPDX-License-Identifier: Apache-2.0
// Limits log messages about events that repeat. An event is reported the first time, again each
// hour while it continues, and when it returns after a pause. Each report has the number of events
// left out since the last one. The owner embeds one for each message; one thread.
#ifndef WF_BASE_LOG_LIMIT_H
#define WF_BASE_LOG_LIMIT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/limits.h"
#include "base/result.h"

enum {
    WF_SELDOM_AGAIN_MS = 60 * 60 * 1000,
    // Longer than any retry interval of ours.
    WF_SELDOM_PAUSE_MS = 5 * 60 * 1000,
};

struct wf_seldom {
    bool said;
    uint64_t said_ms;
    uint64_t last_ms;  // when it happened last
    uint64_t left_out; // events since the last report
};

// True if the event has not happened for so long that the next one is reported at once.
static inline bool wf_seldom_is_over(const struct wf_seldom *s, uint64_t now_ms)
{
    return !s->said || now_ms - s->last_ms >= WF_SELDOM_PAUSE_MS;
}

// Records an event. Returns true if it should be reported; *left_out is then the number of events
// left out since the last report.
static inline bool wf_seldom(struct wf_seldom *s, uint64_t now_ms, uint64_t *left_out)
{
    bool say = wf_seldom_is_over(s, now_ms) || now_ms - s->said_ms >= WF_SELDOM_AGAIN_MS;
    s->last_ms = now_ms;
    if (!say) {
        s->left_out++;
        return false;
    }
    *left_out = s->left_out;
    s->said = true;
    s->said_ms = now_ms;
    s->left_out = 0;
    return true;
}

// Limits repeated messages separately for each party. A new party, or a new message
// about the same party, is reported at once. Beyond WF_REPEATS parties, the one that has been quiet
// for longest is forgotten. Initialise with zeros; one thread.
enum { WF_REPEATS = 64 };

struct wf_repeats {
    struct {
        char who[WF_NODE_NAME_MAX + 1];
        char what[sizeof((struct wf_err *)0)->reason];
        struct wf_seldom seldom;
    } all[WF_REPEATS];
};

// Records that what happened with who. Returns true if it should be reported, as wf_seldom() does.
// Longer names are cut.
bool wf_repeats_say(struct wf_repeats *r, const char *who, const char *what, uint64_t now_ms,
                    uint64_t *left_out);

// Forgets who, because all is well again. The next event is reported at once.
void wf_repeats_forget(struct wf_repeats *r, const char *who);

#endif
