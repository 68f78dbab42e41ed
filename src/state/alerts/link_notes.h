// SPDX-License-Identifier: Apache-2.0
// Adds a note to an alert from the link of a page. Requires schema 9.
#ifndef WF_STATE_PAGING_ALERTS_LINK_NOTES_H
#define WF_STATE_PAGING_ALERTS_LINK_NOTES_H

#include "state/core/machine.h"

// by is the page's person, whose right to answer it has been checked. Returns what to say, or NULL after refusing.
// Sending the same text twice in a row adds one note, because people tap twice.
const char *wf_link_note_add(struct wf_op *op, const Wf__Page *page, const Wf__Actor *by,
                             const Wf__AnswerCommand *c);

#endif
