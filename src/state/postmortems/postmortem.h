// SPDX-License-Identifier: Apache-2.0
// Post-mortems. state/postmortems/actions.h has their actions. The rules:
//
// - Resolving an incident gives it a draft, which its commander owns. That of a duplicate or a drill
//   is waived. Resolving it again makes it owed again, and what was published stays so.
// - The owner of a draft is reminded after 1, 2, 4 and 8 days and then each week; not while the
//   incident is open again.
// - Every responder may write in it. The owner, the commander or an admin names another owner,
//   publishes and waives.
// - What is published is an event. Later changes show on the status site when it is published again.
// - The state, and so the reminders, concern the internal version. The public version is optional.
// - Both versions share their text, as in 0.2.0, until a request shows that its sender knows of two
//   versions. From then on, no request puts the internal text on the status page.
// - Stakeholders are sent each version when it is first published (state/outbound).
#ifndef WF_STATE_POSTMORTEM_H
#define WF_STATE_POSTMORTEM_H

#include "state/core/machine.h"

// Returns the post-mortem with the facts that its incident has now, or NULL. inc may be NULL.
Wf__Postmortem *wf_postmortem_read(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc);

// The incident has just been resolved, by the newest event.
void wf_postmortem_begin(struct wf_op *op, const Wf__Incident *inc);

// Adds a note with happened_at to the timeline: at once if the incident is resolved, and otherwise
// when it is.
void wf_postmortem_add_note(struct wf_op *op, const Wf__Incident *inc, uint64_t seq);

// Returns the post-mortem of the incident with that id, without timeline and actions, or NULL after
// refusing. op->incident is its incident then.
Wf__Postmortem *wf_postmortem_load(struct wf_op *op, const char *field, const char *id);

void wf_postmortem_update(struct wf_op *op, const Wf__UpdatePostmortemRequest *r);
void wf_postmortem_publish(struct wf_op *op, const Wf__PublishPostmortemRequest *r);
void wf_postmortem_waive(struct wf_op *op, const Wf__WaivePostmortemRequest *r);
void wf_postmortem_fall_due(struct wf_op *op, const char *incident);

// Counts what is owed and overdue, up to a thousand each.
void wf_postmortem_overview(struct wf_db *db, Wf__GetOverviewResponse *o);

#define WF_NO_POSTMORTEM_YET "%s has no post-mortem yet: it gets one when it is resolved"

// Returns the address of the public version, or "".
const char *wf_postmortem_public_url(struct wf_db *db, struct wf_arena *a, const Wf__Postmortem *p);

// Sets started_at and ended_at, which only readers get.
void wf_postmortem_add_times(struct wf_arena *a, const Wf__Incident *inc, Wf__Postmortem *p);
int wf_query_postmortem(struct wf_state_reader *r, const Wf__GetPostmortemRequest *q,
                        ProtobufCMessage **out, struct wf_err *err);
int wf_query_postmortems(struct wf_state_reader *r, const Wf__ListPostmortemsRequest *q,
                         ProtobufCMessage **out, struct wf_err *err);

#endif
