// SPDX-License-Identifier: Apache-2.0
// The calls to hotlines, and their alerts.
//
// - A waiting call has a timer. If no report follows in time, the call counts as missed.
// - A missed call or a message opens one alert. A late report that the call was answered resolves it.
// - Without a quorum, each node's timer gives the alert the same provisional number, the call's alias.
#ifndef WF_STATE_HOTLINE_CALLS_H
#define WF_STATE_HOTLINE_CALLS_H

#include <string.h>

#include "domain/pager/redactor.h"
#include "state/core/machine.h"

#define WF_TRANSCRIPT_HEADING "\n\nTranscript: " // in an alert's details

// True if a redaction has ended the link to the call's recording.
static inline bool wf_hotline_call_is_redacted(const Wf__HotlineCall *c)
{
    return strcmp(c->recording_id, WF_REDACTED) == 0;
}

void wf_hotline_report(struct wf_op *op, const Wf__HotlineReport *report);
// A waiting call has timed out, or an ended call is to be deleted.
void wf_hotline_call_fall_due(struct wf_op *op, const char *id);
// Counts the waiting calls of a deleted hotline as missed.
void wf_hotline_calls_abandon(struct wf_op *op, const Wf__Hotline *h);
// Call before op->spooled is merged. Opens the alerts that it names by a call's alias.
void wf_hotline_calls_before_merge(struct wf_op *op);

// True for a call's alert. Anybody can cause one, so it must not suppress other alerts or reach the
// status page.
bool wf_is_hotline_alert(struct wf_db *db, const Wf__Signal *s);

// Return an alert's call, a call by its ID, and a hotline's newest call; or NULL.
Wf__HotlineCall *wf_hotline_call_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *alert);
Wf__HotlineCall *wf_hotline_call_find(struct wf_db *db, struct wf_arena *a, const char *id);
Wf__HotlineCall *wf_hotline_call_last(struct wf_db *db, struct wf_arena *a, const char *hotline);

int wf_query_hotline_calls(struct wf_state_reader *r, const Wf__ListHotlineCallsRequest *q,
                           ProtobufCMessage **out, struct wf_err *err);

// Returns the service and escalation policy that a call at that time rings, after the routes of the hotline's service.
const Wf__Service *wf_hotline_service(struct wf_db *db, struct wf_arena *a, const Wf__Hotline *h,
                                      wf_unix_ms at);

#endif
