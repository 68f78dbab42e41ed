// SPDX-License-Identifier: Apache-2.0
// Verifies a node's own copy of the event log, including the archive.
#ifndef WF_STATE_EVENT_VERIFY_H
#define WF_STATE_EVENT_VERIFY_H

#include "proto/event_chain.h"
#include "state/state.h"

// Like wf_state_verify(), but also lists the redactions. A broken chain returns WF_OK and sets
// chain->broken_seq. The caller passes an empty chain, and frees it.
int wf_state_verify_chain(struct wf_state_reader *r, struct wf_event_chain *chain,
                          struct wf_err *err);

#endif
