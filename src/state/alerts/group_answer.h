// SPDX-License-Identifier: Apache-2.0
// A group keeps a person's acknowledgement or snooze when its first alert recovers, from schema 8.
//
// The resolved alert keeps the expiry in Alert.group_ack_ends_at. The first of its followers that is looked at takes
// the answer over, and leads the others. So a resolve costs the same for a group of any size.
#ifndef WF_STATE_PAGING_ALERTS_GROUP_ANSWER_H
#define WF_STATE_PAGING_ALERTS_GROUP_ANSWER_H

#include "state/alerts/alerts.h"

// Call just before an alert is resolved. It keeps Alert.returns_to only for followers.
void wf_group_answer_leave(struct wf_op *op, struct wf_alert *a);
// For an alert that the leader has suppressed so far. True if it is acknowledged now. Without an answer, it only
// takes over who has the group. The caller stores it.
bool wf_group_answer_take(struct wf_op *op, struct wf_alert *a, const Wf__Alert *leader);
// Call when the timer for a leader's followers is due. It deletes what a resolved leader has kept for them.
void wf_group_answer_clean_up(struct wf_op *op, int64_t leader, bool has_followers);

#endif
