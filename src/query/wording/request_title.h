// SPDX-License-Identifier: Apache-2.0
// Names the incident in a request for responders or a commander, and in the offer of a role. This happens when the
// alert is read, so it shows the incident's present title and severity, and follows a redaction.
#ifndef WF_STATE_PAGING_ALERTS_REQUEST_TITLE_H
#define WF_STATE_PAGING_ALERTS_REQUEST_TITLE_H

#include "state/core/machine.h"

// Call after wf_describe_alert(). It adds nothing for a private incident. It adds a quiet incident only if `personal`,
// which means that a user reads the title, and not a shared channel.
void wf_request_name_incident(struct wf_db *db, struct wf_arena *a, Wf__Alert *m, bool personal);

#endif
