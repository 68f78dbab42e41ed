// SPDX-License-Identifier: Apache-2.0
// Renaming a service, and its former names.
//
// A rename rewrites what is live: keys, open alerts and the resources that refer to the service. The event log is
// immutable, and resolved alerts and incidents can be millions, so those keep the old name. Readers map it through
// Service.former_names, and no other service can take a name while it is listed there.
#ifndef WF_STATE_SERVICE_NAMES_H
#define WF_STATE_SERVICE_NAMES_H

#include "domain/pager/match/matcher.h"
#include "state/core/machine.h"

// Refuses what no new name would change, apart from the caller's right to the service. Writes nothing.
bool wf_need_renamable(struct wf_op *op, const Wf__Service *s);
void wf_service_rename(struct wf_op *op, const Wf__RenameServiceRequest *r);

// For struct wf_kind. before is NULL for a new service, and after for a deleted one.
void wf_service_names_check(struct wf_op *op, const Wf__Service *s);
void wf_service_names_changed(struct wf_op *op, const Wf__Service *before,
                              const Wf__Service *after);

// Returns the name of the service that has this former name, in the arena; or else name itself.
const char *wf_service_current_name(struct wf_db *db, struct wf_arena *a, const char *name);

// Like wf_matchers_test(). A matcher on "service" sees the former names as further values, so a rename changes no match.
// The exception is a silence's pattern (=~), which must match the current name.
enum wf_match wf_service_matchers_test(struct wf_arena *a, const char *const *matchers, size_t n,
                                       const Wf__Service *service, const Wf__Signal *s,
                                       enum wf_match_mode mode, int64_t *steps);

#endif
