// SPDX-License-Identifier: Apache-2.0
// Finds the monitors whose future alerts a silence would suppress: heartbeats, probes, health metrics and
// provider tests. Each monitor's most severe alert is built, routed and matched as a real one would be.
// The silence's start and hours are ignored. Results are NULL if nothing was found and the search was complete.
#ifndef WF_STATE_SILENCED_H
#define WF_STATE_SILENCED_H

#include "state/core/machine.h"

// The work of one read, in monitors checked: some milliseconds of an API thread.
enum { WF_SILENCED_READ_WORK = 2000 };

// True for silences and monitors.
bool wf_silenced_concerns(const ProtobufCMessageDescriptor *type);

// Fills in the fields "silenced" and "skipped" of the response to a write of one silence or monitor.
void wf_silenced_answer(struct wf_op *op);

// For a change set: finds the pairs of which the silence or the monitor was changed after that event.
Wf__SilencedMonitors *wf_silenced_since(struct wf_op *op, uint64_t seq);

// Adds its work to *work. The reader's messages stay valid.
int wf_state_silenced(struct wf_state_reader *r, const Wf__Silence *silence,
                      Wf__SilencedMonitors **out, int64_t *work, struct wf_err *err);

// Answers MatchAlerts for a silence by that author: wf_query_matches(), the monitors and the skipped services.
int wf_query_match_preview_by(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                              Wf__SilenceAuthor *author, ProtobufCMessage **out,
                              struct wf_err *err);
// The same for a silence that no restriction affects.
int wf_query_match_preview(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                           ProtobufCMessage **out, struct wf_err *err);

#endif
