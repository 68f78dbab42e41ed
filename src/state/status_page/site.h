// SPDX-License-Identifier: Apache-2.0
// The status site's settings, and the watch over its second home. The rules:
//
// - There is at most one site. Its subscribers go with it.
// - The leader reports each copy that it makes. When none was reported for publish_within, the owners
//   are paged: also a leader that hangs is noticed. A cluster that stood still gets that time anew.
#ifndef WF_STATE_SITE_H
#define WF_STATE_SITE_H

#include "state/core/machine.h"

// Returns the site, in the arena; NULL: it is off.
Wf__Site *wf_site_read(struct wf_db *db, struct wf_arena *a);

// Refuses groups that the site does not have. site may be NULL.
void wf_need_groups(struct wf_op *op, const Wf__Site *site, const char *field, const char **groups,
                    size_t n);

void wf_site_published(struct wf_op *op, const Wf__PublishedCommand *c);
void wf_site_fall_due(struct wf_op *op, const char *id);

#endif
