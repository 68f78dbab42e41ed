// SPDX-License-Identifier: Apache-2.0
// From schema 9, the message of a page in Slack or Mattermost is edited when the page is answered, or no longer needs
// an answer. query/wording/page_edit.h words the edit.
//
// `chat_pages` has a row for each open alert of each such message, and the rows end when the alert is resolved.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_PAGES_H
#define WF_STATE_PAGING_DELIVERY_CHAT_PAGES_H

#include "state/core/machine.h"

// What has become of an alert, for one of the people whom it has paged. The numbers are stored.
enum wf_page_state {
    WF_PAGE_OPEN = 0,
    WF_PAGE_RESOLVED = 1,
    WF_PAGE_MERGED = 2,
    WF_PAGE_ACKNOWLEDGED = 3,
    WF_PAGE_SNOOZED = 4,
    WF_PAGE_REASSIGNED = 5,
    WF_PAGE_SUPPRESSED = 6,
    // The person's own answers. The last three are to a request.
    WF_PAGE_ESCALATED = 7,
    WF_PAGE_ACCEPTED = 8,
    WF_PAGE_DECLINED = 9,
    WF_PAGE_POSTPONED = 10,
};

struct wf_page_status {
    enum wf_page_state state;
    const char *
        name; // who has resolved, acknowledged or snoozed it; the alert that it was merged into; or ""
};

struct wf_page_status wf_page_status_of(const Wf__Alert *m, const char *user);

// A provider has accepted the page, and given its message that ID, which may be "".
void wf_chat_page_arrived(struct wf_op *op, const Wf__Page *p, const char *provider,
                          const char *message);
// The alert was stored, and may have changed.
void wf_chat_pages_follow(struct wf_op *op, int64_t alert, const Wf__Alert *m);
// Makes the next wf_chat_pages_follow() edit all of the alert's messages. False if it has none.
bool wf_chat_pages_outdate(struct wf_op *op, int64_t alert);

#endif
