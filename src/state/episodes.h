// SPDX-License-Identifier: Apache-2.0
// Tells a new firing from a repeat, for an alert whose resolve a spool has kept from it. That resolve was
// refused, or it came before the spool brought the alert. The alert stays open, but an old acknowledgement
// must not hide its next firing.
#ifndef WF_STATE_EPISODES_H
#define WF_STATE_EPISODES_H

#include "state/machine.h"

// The command resolves what has this key, whether an alert is open or not.
void wf_episode_resolved(struct wf_op *op, const char *key);
// The command is an item's, and has opened the alert.
void wf_episode_opened(struct wf_op *op, const Wf__Alert *m);
// The open alert may have been over at that time.
void wf_episode_over(struct wf_op *op, const Wf__Alert *m, wf_unix_ms at);
// The alert is resolved.
void wf_episode_forget(struct wf_op *op, const Wf__Alert *m);

// The command repeats the alert. True if it is the first that does so since the alert may have been over.
bool wf_episode_take(struct wf_op *op, const Wf__Alert *m);
// True if a source's trigger says that it has begun since that service's open alert fired last.
bool wf_episode_begins(struct wf_op *op, const char *service, const Wf__IntakeItem *item);
// True if a trigger of that open alert may be more than a repeat.
bool wf_episode_is_news(struct wf_state_reader *r, int64_t alert, const Wf__IntakeItem *item,
                        wf_unix_ms now);

// True if what began at `began`, and is said now, is newer than what was said last. A source whose clock is
// far ahead begins nothing.
static inline bool wf_episode_is_later(wf_unix_ms began, wf_unix_ms last, wf_unix_ms now)
{
    return began > last && began <= now + WF_SPOOL_SKEW_MS;
}

#endif
