// SPDX-License-Identifier: Apache-2.0
// Tells a new firing from a repeat, for an alert whose resolve a spool has kept from it. That resolve was
// refused, or state/degraded/early_answers.h could not apply it. The alert stays open, but an old acknowledgement
// must not hide its next firing.
#ifndef WF_STATE_EPISODES_H
#define WF_STATE_EPISODES_H

#include "state/alerts/alerts.h"

// The command resolves what has this key, whether an alert is open or not.
void wf_episode_resolved(struct wf_op *op, const char *key);
// Returns a time after which no source or person has resolved that key.
wf_unix_ms wf_episode_last_resolve(struct wf_op *op, const char *key);
// The command is an item's, and has opened the alert.
void wf_episode_opened(struct wf_op *op, const Wf__Alert *m);
// The open alert may have been over at some time between these.
void wf_episode_over(struct wf_op *op, const Wf__Alert *m, wf_unix_ms from, wf_unix_ms until);
// The open alert's source was not heard for a while. If it names a later start, that is a new firing.
void wf_episode_unheard(struct wf_op *op, const Wf__Alert *m);
// Returns the last time at which the open alert may have been over; 0: none, or it has fired since.
wf_unix_ms wf_episode_doubted_until(struct wf_db *db, const Wf__Alert *m);
// The command may be a true resolve of the open alert, and does not count. A firing after it is no repeat.
void wf_episode_may_be_over(struct wf_op *op, struct wf_alert *a);
// The alert has fired anew at that time, or a person has escalated or reassigned it. No earlier word acknowledges it.
void wf_episode_wants(struct wf_op *op, const Wf__Alert *m, wf_unix_ms at);
wf_unix_ms wf_episode_wanted_at(struct wf_op *op, const Wf__Alert *m); // 0: never
// A restore or a recovery may have lost the resolve of any open alert, at any time until the state's.
void wf_episodes_doubt_all(struct wf_state *s);
// The cluster's time was set back.
void wf_episodes_set_back(struct wf_op *op);
// The alert is resolved.
void wf_episode_forget(struct wf_op *op, const Wf__Alert *m);

// The command repeats the alert. Returns when its first step is due if it may have been over before; else 0.
wf_unix_ms wf_episode_take(struct wf_op *op, const Wf__Alert *m);
// Returns since when the source says that its alert fires; 0: it does not, or its clock is far ahead.
wf_unix_ms wf_episode_start(const Wf__IntakeItem *item, wf_unix_ms now);
// True if that start is later than any that was noted for the open alert.
bool wf_episode_has_moved(struct wf_op *op, int64_t alert, const Wf__IntakeItem *item);
// Notes that start for the open alert. True if it is later than any before, and a resolve may be lost.
bool wf_episode_begins(struct wf_op *op, int64_t alert, const Wf__IntakeItem *item);
// Records the start of an alert that the item has just opened.
void wf_episode_first(struct wf_op *op, const Wf__Alert *m, const Wf__IntakeItem *item);
// Says what a trigger of that open alert may be. A start that has moved must be noted before a spool brings it.
enum wf_episode_news { WF_REPEATS, WF_START_MOVED, WF_FIRES_ANEW };
enum wf_episode_news wf_episode_news(struct wf_state_reader *r, int64_t alert,
                                     const Wf__IntakeItem *item, wf_unix_ms now);

#endif
