// SPDX-License-Identifier: Apache-2.0
// Recognises replies to a mailbox's recent emails. Monitoring systems also thread their notifications,
// so a reference to an earlier email is not enough to make an email a reply.
#ifndef WF_STATE_PAGING_INGEST_EMAIL_THREADS_H
#define WF_STATE_PAGING_INGEST_EMAIL_THREADS_H

#include "state/core/machine.h"

// Returns the email that the command's email only comments on, or NULL if it counts by itself.
// Requires c->email.
const Wf__EmailIdentity *wf_email_replied_to(struct wf_op *op, const Wf__MailboxMemory *memory,
                                             const Wf__MailboxCommand *c);

// Adds an email to the memory, and forgets the oldest if that is full.
void wf_email_remember(struct wf_op *op, Wf__MailboxMemory *memory, Wf__EmailIdentity email);

#endif
