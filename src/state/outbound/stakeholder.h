// SPDX-License-Identifier: Apache-2.0
// Stakeholders: a kind of resource (state/core/resources/things.h). They receive an incident's declaration,
// sitreps, and changes of state and severity.
#ifndef WF_STATE_OUTBOUND_STAKEHOLDER_H
#define WF_STATE_OUTBOUND_STAKEHOLDER_H

#include "state/core/machine.h"

// Queues the event for each of the stakeholder's recipients, if it passes the filters.
void wf_stakeholder_offer(struct wf_op *op, const char *name, const Wf__Event *e,
                          const Wf__Incident *inc);

void wf_stakeholder_test(struct wf_op *op, const Wf__TestStakeholderRequest *r);

int wf_query_recipients(struct wf_state_reader *r, const Wf__GetRecipientsRequest *req,
                        ProtobufCMessage **out, struct wf_err *err);

// True if the stakeholder gets the incident's updates.
bool wf_stakeholder_wants(struct wf_db *db, const Wf__Stakeholder *s, const Wf__Incident *inc);
// The same, except for an incident that ended before the stakeholder heard of it.
bool wf_stakeholder_follows(struct wf_db *db, const Wf__Stakeholder *s, const Wf__Incident *inc);

// Turns the publication of both versions of a post-mortem into that of the public version, unless the stakeholder
// gets internal post-mortems. Changes only e, which was read for this stakeholder's delivery.
void wf_stakeholder_choose_version(struct wf_db *db, const Wf__Stakeholder *s, Wf__Event *e);

#endif
