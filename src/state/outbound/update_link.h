// SPDX-License-Identifier: Apache-2.0
// Whose link an incident update has, and what the page behind the link shows. Requires schema 4.
//
// Links are signed (delivery/notify/outbound/update_token.h), not stored. The state only records, in
// WF_MARK_LINKS_ENDED, the last event whose links have ended for a stakeholder. So links that were
// turned off stay ended when links are turned on again.
#ifndef WF_STATE_OUTBOUND_UPDATE_LINK_H
#define WF_STATE_OUTBOUND_UPDATE_LINK_H

#include "domain/pager/incident_updates.h"
#include "state/core/machine.h"

// Ends the links of all updates that the stakeholder has received so far.
void wf_update_links_end(struct wf_op *op, const char *stakeholder);

// Returns the number that stands for the stakeholder in its link to event seq. 0: it has no such link.
uint64_t wf_update_link_holder(struct wf_db *db, struct wf_arena *a, const Wf__Stakeholder *s,
                               uint64_t seq);

// Reads the stakeholder, event and incident that a link names. It does not check the signature. NOT_FOUND
// if one is missing, or the incident is a drill. The results stay until the reader's next query.
int wf_state_update_link(struct wf_state_reader *r, uint64_t holder, uint64_t seq,
                         struct wf_incident_updates *out, bool *ended, struct wf_err *err);
// Follows the incident's merges, and adds the commander's name and the sitreps.
int wf_state_sitreps_for_link(struct wf_state_reader *r, struct wf_incident_updates *u,
                              struct wf_err *err);

#endif
