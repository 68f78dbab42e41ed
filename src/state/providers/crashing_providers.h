// SPDX-License-Identifier: Apache-2.0
// A provider that one member has set aside would probably crash the others too, so they avoid it.
// Members report what they have set aside only from schema 5 (state/members/set_aside_alerts.h).
#ifndef WF_STATE_CRASHING_PROVIDERS_H
#define WF_STATE_CRASHING_PROVIDERS_H

#include "domain/pager/delivery/way.h"

struct wf_op;
struct wf_state_reader;

// If a member has set the provider aside, it comes last in each round of a page's attempts.
void wf_provider_demote_if_crashing(struct wf_op *op, struct wf_way_provider *provider);

// True if another member has set the provider aside, and this node has not.
bool wf_state_provider_crashes_others(struct wf_state_reader *r, const char *provider,
                                      const char *node);

#endif
