// SPDX-License-Identifier: Apache-2.0
// The providers among which domain/pager/delivery/way.h chooses for a page's next attempt.
#ifndef WF_STATE_PAGING_FAILOVER_CANDIDATES_H
#define WF_STATE_PAGING_FAILOVER_CANDIDATES_H

#include "base/limits/delivery.h"
#include "domain/pager/delivery/way.h"
#include "state/core/machine.h"

size_t wf_candidates(struct wf_op *op, const Wf__Page *p,
                     struct wf_way_provider out[WF_PROVIDERS_MAX]);

// Narrows the n providers of a contact method's channel to those that can send to its address.
size_t wf_candidates_for_contact(struct wf_db *db, struct wf_arena *a, const Wf__Contact *c,
                                 struct wf_way_provider *all, size_t n);

// Both require that the page has an attempt.
// True if a provider other than the newest attempt's has not had its turn.
bool wf_has_untried_provider(struct wf_op *op, const Wf__Page *p);
// Returns Attempt.timeout_ms for the newest attempt. A request is cut short only if there is another
// way to send the message, so a provider that is merely slow still delivers. For an email that pages
// somebody, the limit ends when the mail server asks for the text, so that it causes no duplicate.
uint32_t wf_request_timeout(struct wf_op *op, const Wf__Page *p);

#endif
