// SPDX-License-Identifier: Apache-2.0
// Other names by which PagerDuty may know a service, since schema 5: its earlier titles, and its ID there.
#ifndef WF_STATE_SERVICE_ALIASES_H
#define WF_STATE_SERVICE_ALIASES_H

#include "state/core/machine.h"

// Returns the display name, or else the name.
const char *wf_service_title(const Wf__Service *s);
// Adds a title to the hash, ignoring case and punctuation.
void wf_service_title_hash(struct wf_hash *h, const char *title);

// An alias belongs to one service. A service of NULL removes it.
void wf_service_alias_set(struct wf_op *op, const char *alias, const char *service);
// Returns the service with this alias or former name, or NULL.
const Wf__Service *wf_service_by_alias(struct wf_op *op, const char *alias);
// before is NULL for a new service, and after for a deleted service.
void wf_service_aliases_changed(struct wf_op *op, const Wf__Service *before,
                                const Wf__Service *after);

#endif
