// SPDX-License-Identifier: Apache-2.0
// IMAP mailboxes: the resource, its secret, and what the pollers report.
//
// - An email's alert and the cursor behind it are one command. The command counts only if it continues
//   from the stored cursor and moves it forward, so any number of nodes may poll at once.
// - The alerts of a poll escalate together after its last email, or after WF_MAILBOX_DEFER_MS.
// - A reply (state/integrations/email_threads.h) becomes a note on the alert, and pages nobody.
// - A timer raises the alert about an unreadable mailbox, also if no node reports anything.
#ifndef WF_STATE_PAGING_INGEST_MAILBOX_H
#define WF_STATE_PAGING_INGEST_MAILBOX_H

#include "state/core/machine.h"

// The label with which a mailbox's secret is encrypted.
#define WF_MAILBOX_SEAL "mailbox/%s"

void wf_mailbox_secret_set(struct wf_op *op, const Wf__SetMailboxSecretCommand *c);
void wf_mailbox_polled(struct wf_op *op, const Wf__MailboxCommand *c);
void wf_mailbox_fall_due(struct wf_op *op, const char *name);

// True for the alert of an email that anybody could have sent. It must not suppress other alerts or
// reach the status page.
bool wf_is_unfiltered_email(struct wf_op *op, const Wf__Signal *s);

// These two work on any thread.
int64_t wf_mailbox_grace_ms(const Wf__Mailbox *m);
Wf__Signal wf_mailbox_unreadable_signal(struct wf_arena *a, const Wf__Mailbox *m,
                                        const char *failure);

struct wf_mailbox_row {
    const Wf__Mailbox *mailbox;
    Wf__MailboxCondition *condition;
    Wf__MailboxCursor *cursor;
    struct wf_bytes sealed;
    int64_t generation;
};

struct wf_polled_mailbox {
    struct wf_mailbox_row row;
    bool has_poller; // condition->node is up, and has read the mailbox recently
    bool alerting;   // the alert about the unreadable mailbox is open
};

// Reads the first mailbox whose name follows after. False if there is none. The result is valid until
// the reader's next query.
bool wf_state_next_mailbox(struct wf_state_reader *r, const char *after, wf_unix_ms now,
                           struct wf_polled_mailbox *out);

#endif
