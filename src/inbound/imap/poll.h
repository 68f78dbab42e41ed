// SPDX-License-Identifier: Apache-2.0
// One poll of a mailbox: reads the emails behind a cursor, and makes a command of each. It changes
// nothing on the mail server. Blocks; one thread at a time.
#ifndef WF_IMAP_POLL_H
#define WF_IMAP_POLL_H

#include "base/arena.h"
#include "base/limits/mailboxes.h"
#include "inbound/imap/connection.h"
#include "watchfire/internal/v1/imap.pb-c.h"
#include "watchfire/v1/mailbox.pb-c.h"

struct wf_imap_poll {
    // Set by the caller.
    struct wf_arena arena; // one that does not fail
    struct wf_imap_login login;
    const Wf__Mailbox *mailbox;
    const Wf__MailboxCursor *cursor; // moves with each step
    int64_t generation;
    int64_t now; // Unix seconds
    // The UID that the server last failed to return; pass it on to the next poll. After a second failure
    // that concerns only that email, an alert replaces it, so that it does not block the others.
    uint32_t withheld;

    // Propose the steps in order, also after a failure. The first and last may only move the cursor.
    Wf__MailboxCommand steps[WF_MAILBOX_BATCH + 2];
    size_t n_steps;
    bool more;           // emails are left for the next poll
    bool rejected;       // the credentials were refused
    uint32_t backoff_ms; // the pause for which the server has asked, or 0
    const char *failure; // NULL: none
};

void wf_imap_poll_run(struct wf_imap_poll *p);

#endif
