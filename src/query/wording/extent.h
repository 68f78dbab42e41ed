// SPDX-License-Identifier: Apache-2.0
// Reads the other alerts that a page must name, or be told apart from. For a reader's thread.
#ifndef WF_STATE_WORDING_EXTENT_H
#define WF_STATE_WORDING_EXTENT_H

#include "state/state.h"

// Returns a copy of d, the reader's latest delivery, with its extent. The copy stays until the
// reader's next query. If the database fails, parts are missing, and that query reports the failure.
Wf__Delivery *wf_state_with_extent(struct wf_state_reader *r, const Wf__Delivery *d);

// Returns a copy of a bundle's page for its link, or NULL if d is no bundle. Its alert is the worst
// one that is still triggered, or else still open, and its count leaves out the resolved ones.
Wf__Page *wf_state_current_bundle(struct wf_state_reader *r, const Wf__Delivery *d);

#endif
