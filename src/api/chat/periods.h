// SPDX-License-Identifier: Apache-2.0
// Reads the days and times in a chat command, in its sender's time zone, which the state machine must not do.
#ifndef WF_API_CHAT_PERIODS_H
#define WF_API_CHAT_PERIODS_H

#include "api/core/visit.h"
#include "inbound/replies/chat_input.h"

// Returns the name of the zone in the sender's profile or schedule, or else of their device. NULL: there is none.
const char *wf_chat_zone_of(struct wf_visit *v, Wf__Channel chat, const struct wf_chat_input *in);

// Turns the local times of a form into seconds since 1970.
int wf_chat_convert_times(const struct wf_chat_input *in, struct wf_arena *a, struct wf_err *err);

// Adds a value for each place in the text where a period may begin (wf_chat_period_add()). Only the state machine
// knows whether such words belong to a name.
void wf_chat_add_periods(struct wf_visit *v, Wf__Channel chat, struct wf_chat_input *in);

#endif
