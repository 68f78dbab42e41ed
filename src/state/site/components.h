// SPDX-License-Identifier: Apache-2.0
// Renaming the status page's components. Nothing is rewritten: subscribers, posts, maintenance and incidents keep the
// name that they were given, and are compared through Site.renamed_groups (wf_site_component()).
#ifndef WF_STATE_COMPONENTS_H
#define WF_STATE_COMPONENTS_H

#include "state/core/machine.h"

void wf_component_rename(struct wf_op *op, const Wf__RenameComponentRequest *r);

// Checks groups and renamed_groups, and drops the stored renames whose old name is in use again. stored may be NULL.
void wf_components_check(struct wf_op *op, Wf__Site *s, const Wf__Site *stored);

// Returns the list with each renamed component under its current name. site may be NULL.
const char **wf_components_current(const Wf__Site *site, struct wf_arena *a, const char **names,
                                   size_t n);

// Fills in missing_components.
void wf_components_find_missing(struct wf_state_reader *r, const Wf__Site *site,
                                Wf__SiteCondition *c);

#endif
