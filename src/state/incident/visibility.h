// SPDX-License-Identifier: Apache-2.0
// Declares quiet and private incidents, and makes them ordinary. Opening a private incident writes its texts
// into its rows and events, and pins those events as a redaction does.
#ifndef WF_STATE_INCIDENT_VISIBILITY_H
#define WF_STATE_INCIDENT_VISIBILITY_H

#include "state/core/machine.h"

void wf_incident_declare_restricted(struct wf_op *op, const Wf__DeclareRestrictedCommand *c);
void wf_incident_announce(struct wf_op *op, const Wf__AnnounceIncidentRequest *r);
void wf_incident_disclose(struct wf_op *op, const Wf__DiscloseIncidentRequest *r);

// The handler of WF_DUE_DISCLOSURE.
void wf_disclosure_fall_due(struct wf_op *op, const char *id);

// The preconditions of announcing, and of opening to everyone. They write nothing.
bool wf_check_incident_announce(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);
bool wf_check_disclose(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);

#endif
