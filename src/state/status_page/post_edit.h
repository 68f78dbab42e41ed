// SPDX-License-Identifier: Apache-2.0
// Changes what the status page shows of a post that is already public. Subscribers who are still
// waiting for the post get its new text, or nothing; the others are not notified again.
#ifndef WF_STATE_POST_EDIT_H
#define WF_STATE_POST_EDIT_H

#include "state/core/machine.h"

// Returns the post's stored bulletin, or NULL if it has none.
Wf__Bulletin *wf_bulletin_of_post(struct wf_op *op, const Wf__Incident *inc,
                                  const Wf__StatusPost *post);
// Replaces a stored bulletin.
void wf_bulletin_store(struct wf_op *op, const Wf__Bulletin *b);
// Returns the story's bulletin before the one with that number, or NULL.
Wf__Bulletin *wf_bulletin_before(struct wf_op *op, uint64_t story, uint64_t number);
// Recomputes what follows from the story's bulletins, and has the page rebuilt.
void wf_story_refresh(struct wf_op *op, uint64_t story);

// Both do nothing for a post that was never public, such as a drill's. In edit, empty fields stay.
void wf_story_edit_post(struct wf_op *op, const Wf__Incident *inc, const Wf__StatusPost *post,
                        const Wf__EditStatusPostRequest *edit);
void wf_story_withdraw_post(struct wf_op *op, const Wf__Incident *inc, const Wf__StatusPost *post);

// Notes that text leaves a story. Its pages in the mirror are then overwritten, even if the status
// page no longer has them.
void wf_story_revised(struct wf_op *op, int64_t story);

// Like wf_story_revised(), also for a story without bulletins. began decides its month in the history.
void wf_story_mark_revised(struct wf_op *op, int64_t story, wf_unix_ms began);

#endif
