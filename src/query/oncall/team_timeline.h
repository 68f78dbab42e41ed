// SPDX-License-Identifier: Apache-2.0
// The shifts of several schedules side by side.
#ifndef WF_STATE_TEAM_TIMELINE_H
#define WF_STATE_TEAM_TIMELINE_H

#include "state/core/queries/reader.h"

// The API handler has filled in the request's times.
int wf_query_team_timeline(struct wf_state_reader *r, const Wf__GetTeamTimelineRequest *q,
                           ProtobufCMessage **out, struct wf_err *err);

#endif
