// SPDX-License-Identifier: Apache-2.0
// Proposes the dependencies that outages have revealed (docs/spec/outages.md). They are computed on each read, and nothing
// applies them.
#ifndef WF_STATE_PAGING_TRIAGE_DEPENDENCY_PROPOSALS_H
#define WF_STATE_PAGING_TRIAGE_DEPENDENCY_PROPOSALS_H

#include "state/core/machine.h"

// Both write the proposals to *out, the newest first, and return their number. Before schema 9 there are none.
// Those in which the service would get a dependency, or would become one.
size_t wf_proposals_of_service(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                               Wf__DependencyProposal ***out);
// Those that follow from the incident's alerts.
size_t wf_proposals_of_incident(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                                Wf__DependencyProposal ***out);

#endif
