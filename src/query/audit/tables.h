// SPDX-License-Identifier: Apache-2.0
// The tables of the evidence, except for the summary.
#ifndef WF_STATE_AUDIT_TABLES_H
#define WF_STATE_AUDIT_TABLES_H

#include "query/audit/sheet.h"

// people.c, tokens.c, audit_log.c and incidents.c
extern const struct wf_evidence_source wf_evidence_roles, wf_evidence_teams;
extern const struct wf_evidence_source wf_evidence_tokens;
extern const struct wf_evidence_source wf_evidence_changes;
extern const struct wf_evidence_source wf_evidence_incidents, wf_evidence_incident_roles,
    wf_evidence_follow_ups;

#endif
