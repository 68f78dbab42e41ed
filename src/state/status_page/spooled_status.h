// SPDX-License-Identifier: Apache-2.0
// Puts status posts that were accepted without a quorum on the status page.
//
// - A story that begins without a quorum has a ten-digit number, and keeps it.
// - If the incident has got another story meanwhile, that number leads there.
// - A superseded post's text stays off the page, unless its link would otherwise lead nowhere. From schema 7, its
//   components count (domain/pager/story.h), unless the incident is resolved.
// - After a conflict, subscribers get the story's newest update again. From schema 8, they do not get an automatic
//   post again that is older than the update which they have.
#ifndef WF_STATE_SITE_SPOOLED_STATUS_H
#define WF_STATE_SITE_SPOOLED_STATUS_H

#include "state/core/machine.h"

// Like wf_story_post(), for a post with the mark op->no_quorum.
void wf_story_post_spooled(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post);
// Ends a resolved incident's story if it shows only a superseded post whose components do not count, as all did at
// schema 6.
void wf_story_resolve_superseded(struct wf_op *op, const Wf__Incident *inc);
// The handler of WF_DUE_RESEND_STORY.
void wf_story_resend_fall_due(struct wf_op *op, const char *story);

#endif
