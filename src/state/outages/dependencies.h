// SPDX-License-Identifier: Apache-2.0
// The graph of Service.depends_on.
#ifndef WF_STATE_PAGING_RULES_DEPENDENCIES_H
#define WF_STATE_PAGING_RULES_DEPENDENCIES_H

#include "base/limits/alerts.h"
#include "state/core/machine.h"

// A service, followed by what it depends on directly or indirectly, the nearest first.
struct wf_dependencies {
    size_t n;
    const char *name[1 + WF_DEPENDS_ALL_MAX];
    const Wf__Service *service[1 + WF_DEPENDS_ALL_MAX]; // NULL: it does not exist
    size_t by[1 + WF_DEPENDS_ALL_MAX];                  // the index of a service that names it
    bool more;                                          // the list is cut
    const char *cycle;                                  // "web > db > web", or NULL
};
void wf_dependencies_of(struct wf_db *db, struct wf_arena *a, const Wf__Service *first,
                        struct wf_dependencies *out);
// Returns the service's index in the list, or 0 if it is no dependency.
size_t wf_dependency_index(const struct wf_dependencies *d, const char *service);

// Begins a query for the names of the services that depend on this one, directly or indirectly.
sqlite3_stmt *wf_dependents_query(struct wf_db *db, const char *service);

// Checks a service's depends_on.
void wf_dependencies_check(struct wf_op *op, const Wf__Service *s);
// True if s has a dependency that old lacks. old may be NULL.
bool wf_depends_on_more(const Wf__Service *s, const Wf__Service *old);
// Checks that a field has at most max valid names.
bool wf_need_name_list(struct wf_op *op, const char *field, const char **names, size_t n, int max);

#endif
