// SPDX-License-Identifier: Apache-2.0
// What the notification log says about a page and its attempts.
#ifndef WF_STATE_PAGE_LOG_H
#define WF_STATE_PAGE_LOG_H

#include "state/core/machine.h"

// Records "ALT-4 to ada by SMS: " and the words. attempt is from 1 on; 0: the page as a whole.
void wf_page_log(struct wf_op *op, const Wf__Page *p, size_t attempt, int action, wf_unix_ms meant,
                 const char *words);
void wf_page_log_outcome(struct wf_op *op, const Wf__Page *p, size_t attempt);

// For example "twilio delivered it".
const char *wf_attempt_result(struct wf_arena *a, const Wf__Attempt *t);
// Returns the ID of the contact method's newest page, or 0.
int64_t wf_page_log_newest(struct wf_db *db, int64_t contact);
// Says what became of the contact's newest page; "": it had none.
const char *wf_page_log_last_result(struct wf_db *db, struct wf_arena *a, int64_t contact);

#endif
