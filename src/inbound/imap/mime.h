// SPDX-License-Identifier: Apache-2.0
// Has a parser process read a mailbox's email. Blocks; any thread.
#ifndef WF_IMAP_MIME_H
#define WF_IMAP_MIME_H

#include <stdatomic.h>

#include "base/arena.h"
#include "base/buf.h"
#include "documents/parser/email.h"
#include "watchfire/v1/mailbox.pb-c.h"

// Valid UTF-8, in the arena.
struct wf_imap_email {
    const char *subject, *from, *text;
    bool parsed; // otherwise the subject says what went wrong, and the text is the raw beginning
    const char *address; // the sender's, or "" if it cannot be read
    struct wf_mail_thread thread;
};

// Parses the body only if the mailbox allows the sender, or if the email is small and has no sender.
struct wf_imap_email wf_mime_parse(struct wf_arena *a, const Wf__Mailbox *m, struct wf_bytes raw,
                                   const atomic_bool *aborted);

// Finds the sender's address without the parser process, or returns "". In the arena.
const char *wf_mime_raw_sender(struct wf_arena *a, struct wf_bytes raw);

#endif
