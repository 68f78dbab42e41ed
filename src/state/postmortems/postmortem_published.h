// SPDX-License-Identifier: Apache-2.0
// The published text of a post-mortem, whose row has only the current text. The internal version is
// in the event of its publication, and the public version in its bulletin on the status page.
#ifndef WF_STATE_POSTMORTEM_PUBLISHED_H
#define WF_STATE_POSTMORTEM_PUBLISHED_H

#include "state/core/machine.h"

// Changes *p to what it was when that version was last published. The other version's fields mean
// nothing afterwards. False if the version is not published.
bool wf_postmortem_as_published(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p,
                                Wf__PostmortemVersion version);

// True if that version is published, and has the same content now.
bool wf_postmortem_is_as_published(struct wf_db *db, struct wf_arena *a, const Wf__Postmortem *p,
                                   Wf__PostmortemVersion version);

#endif
