// SPDX-License-Identifier: Apache-2.0
// Alerts, notes and heartbeats in the terms and JSON of Opsgenie's API. Pure functions.
#ifndef WF_INTAKE_OPSGENIE_OUTPUT_H
#define WF_INTAKE_OPSGENIE_OUTPUT_H

#include <inttypes.h>

#include "inbound/intake/intake.h"
#include "watchfire/v1/heartbeat.pb-c.h"

// An alias also works as an id, so ids have a form that no alias has by accident: a fixed UUID that
// ends in the alert's number.
#define WF_OG_ID_PREFIX "a1e27000-0000-8000-8000-"
#define WF_OG_ID_FORMAT WF_OG_ID_PREFIX "%012" PRId64
// Returns the number in such an id, or 0.
int64_t wf_og_alert_number(const char *id);
int64_t wf_og_tiny_id(const Wf__Alert *m);

// Reads "P1" to "P5"; UNSPECIFIED for other text.
Wf__AlertSeverity wf_og_severity(const char *priority);
bool wf_og_is_snoozed(const Wf__Alert *m);
// Who has acknowledged the alert, or to whom it was reassigned; or "".
const char *wf_og_owner(const Wf__Alert *m);
wf_unix_ms wf_og_updated_at(const Wf__Alert *m);
// False for the labels that hold tags, responders and the note.
bool wf_og_is_detail(const Wf__Label *l);

// Each of these appends a comma first, unless the output ends in "[", "{" or ":".
void wf_og_put_comma(struct wf_buf *out);
// name is NULL for an element of a list.
void wf_og_put_text(struct wf_buf *out, const char *name, const char *text);
// whole: with the fields that lists leave out.
void wf_og_put_alert(struct wf_buf *out, const Wf__Alert *m, bool whole);
void wf_og_put_note(struct wf_buf *out, const Wf__AlertNote *note);
void wf_og_put_heartbeat(struct wf_buf *out, const Wf__Heartbeat *h);

#endif
