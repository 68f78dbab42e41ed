// SPDX-License-Identifier: Apache-2.0
// Decides what an email means for the alerts of its mailbox. No I/O; any thread.
#ifndef WF_IMAP_RULES_H
#define WF_IMAP_RULES_H

#include "inbound/imap/mime.h"
#include "watchfire/internal/v1/imap.pb-c.h"
#include "watchfire/v1/mailbox.pb-c.h"

// True if the mailbox allows that sender, or all senders.
bool wf_imap_accepts_sender(const Wf__Mailbox *m, const char *address);

// Sets what the command says about the email. Its cursor must be that of the email.
void wf_imap_apply_rules(struct wf_arena *a, const Wf__Mailbox *m, const struct wf_imap_email *e,
                         Wf__MailboxCommand *c);

#endif
