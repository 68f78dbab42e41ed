// SPDX-License-Identifier: Apache-2.0
// How providers do: their last success and failure, and synthetic pages. The rules:
//
// - Who comes on call in a provider's test_schedule gets a page through that provider alone.
// - If it is given up, or nobody can get it, the provider's test_service has an alert until the
//   next one arrives.
#ifndef WF_STATE_CONDITION_H
#define WF_STATE_CONDITION_H

#include "state/core/machine.h"

// Notes the end of an attempt. failure NULL: it was a success.
void wf_condition_note(struct wf_op *op, const char *provider, const char *failure);
// The provider has accepted the page's last attempt, whose receipt may never be asked for.
void wf_condition_accepted(struct wf_op *op, const Wf__Page *p);
// Does what follows from a change of a provider. One of the two may be NULL.
void wf_condition_changed(struct wf_op *op, const Wf__Provider *old, const Wf__Provider *p);

void wf_synthetic_fall_due(struct wf_op *op, const char *provider);
// A synthetic page is over. failure NULL: it has arrived.
void wf_synthetic_over(struct wf_op *op, const char *provider, const char *failure);

int wf_query_provider(struct wf_state_reader *r, const Wf__GetProviderRequest *q,
                      ProtobufCMessage **out, struct wf_err *err);
int wf_query_providers(struct wf_state_reader *r, const Wf__ListProvidersRequest *q,
                       ProtobufCMessage **out, struct wf_err *err);

// Returns the alert of a provider whose test has failed.
Wf__Signal wf_synthetic_signal(struct wf_arena *a, const Wf__Provider *p, const char *failure);

#endif
