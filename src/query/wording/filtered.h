// SPDX-License-Identifier: Apache-2.0
// Applies domain/wording/filter.h to whole messages. It visits every text field, so a new field or
// fact needs nothing here. For a reader's thread.
#ifndef WF_STATE_FILTERED_H
#define WF_STATE_FILTERED_H

#include "state/outbound/jobs.h"
#include "state/state.h"

// True unless the channel's receiver is the company's own: email, a webhook or a script.
bool wf_channel_is_filtered(Wf__Channel channel);

// Returns a copy of m without secrets and personal data, in the arena, which must not fail. The filter
// first learns the values of the alerts that m contains or names, and of the alerts of the incidents
// that it names. Returns NULL if m is NULL.
void *wf_state_filtered(struct wf_state_reader *r, struct wf_arena *a, const ProtobufCMessage *m);
// Filters the incident and the event of a stakeholder's update, if it goes to a chat.
void wf_state_filter_update(struct wf_state_reader *r, struct wf_arena *a,
                            struct wf_outbound_job *job);

#endif
