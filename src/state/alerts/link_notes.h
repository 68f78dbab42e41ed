// SPDX-License-Identifier: Apache-2.0
// Adds a note to an alert from the link of a page. Requires schema 9.
#ifndef WF_STATE_PAGING_ALERTS_LINK_NOTES_H
#define WF_STATE_PAGING_ALERTS_LINK_NOTES_H

#include "state/core/machine.h"

// True if that is one of the page's alerts.
bool wf_page_is_about(struct wf_op *op, const Wf__Page *page, int64_t alert);

// Fills in the request, and returns what to say once it is carried out; NULL after refusing. The request gets no text
// if the person has just sent the same note, because people tap twice.
const char *wf_link_note_request(struct wf_op *op, const Wf__Page *page, const Wf__AnswerCommand *c,
                                 Wf__AddAlertNoteRequest *r);

#endif
