// SPDX-License-Identifier: Apache-2.0
// Keeps Slack user groups in sync with schedules, from schema 9.
//
// - A group has everybody who is on call in any of its schedules, and has a member ID. It stays as it is while nobody
//   is on call, because Slack has no empty groups.
// - It is written when those IDs change. It is also written every ten minutes, which undoes edits in Slack and needs
//   no scope for reading.
// - A refusal counts for the group's streak (state/core/streaks.h), and the first retries come each minute.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_GROUPS_H
#define WF_STATE_PAGING_DELIVERY_CHAT_GROUPS_H

#include "state/core/machine.h"

// A schedule was created, changed or deleted. One of the two may be NULL.
void wf_chat_groups_schedule_changed(struct wf_op *op, const Wf__Schedule *old,
                                     const Wf__Schedule *s);
// Other people may be on call in the schedule.
void wf_chat_groups_look_at(struct wf_op *op, const Wf__Schedule *s);
// wf_chat_members() may have another answer for somebody.
void wf_chat_groups_look(struct wf_op *op);
// A provider of that channel or its secret has changed, so a write that has failed may work now.
void wf_chat_groups_provider_changed(struct wf_op *op, Wf__Channel channel);
// The cluster has migrated to schema 9.
void wf_chat_groups_migrated(struct wf_op *op);

// The timer WF_DUE_CHAT_GROUP.
void wf_chat_group_fall_due(struct wf_op *op, const char *group);
// A page that writes a group has arrived or is given up.
void wf_chat_group_over(struct wf_op *op, const Wf__Page *p, const char *room, bool arrived);

// Each schedule wrote its own people, with spaces between them, when they changed.
void wf_chat_group_before_schema_9(struct wf_op *op, const char *group, const char *users);

// Returns the names of the group's schedules, such as "primary, secondary".
const char *wf_state_chat_group_schedules(struct wf_state_reader *r, struct wf_arena *a,
                                          const char *group);

#endif
