// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/email_threads.h"

#include "base/limits/mailboxes.h"
#include "proto/arena.h"

// hash: of an earlier email's message ID or subject.
static bool refers_to(const Wf__MailboxCommand *c, uint64_t hash)
{
    for (size_t i = 0; i < c->n_references; i++)
        if (c->references[i] == hash)
            return true;
    return false;
}

static bool is_reply(struct wf_op *op, const Wf__MailboxCommand *c,
                     const Wf__EmailIdentity *earlier)
{
    bool refers = refers_to(c, earlier->message_id), quotes = refers_to(c, earlier->subject);

    if ((!refers && !quotes) || (c->resolve && !quotes))
        return false;
    bool open =
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM open_alerts WHERE id = ?", "i", earlier->alert);
    // The source itself may report that a problem is back, or report another problem.
    if (c->email->sender == earlier->sender)
        return open && quotes;
    if (c->reply_prefix)
        return open || refers;
    // Redundant monitors, or a support desk's staff, report several problems in one thread.
    return open && c->email->subject == earlier->subject;
}

const Wf__EmailIdentity *wf_email_replied_to(struct wf_op *op, const Wf__MailboxMemory *memory,
                                             const Wf__MailboxCommand *c)
{
    const Wf__EmailIdentity *by_subject = NULL;

    for (size_t i = 0; i < memory->n_emails; i++) {
        const Wf__EmailIdentity *earlier = memory->emails[i];
        if (!is_reply(op, c, earlier))
            continue;
        if (refers_to(c, earlier->message_id))
            return earlier;
        by_subject = by_subject ? by_subject : earlier;
    }
    return by_subject;
}

void wf_email_remember(struct wf_op *op, Wf__MailboxMemory *memory, Wf__EmailIdentity email)
{
    Wf__EmailIdentity **kept = wf_arena_calloc(op->arena, WF_MAILBOX_RECENT, sizeof(void *));
    size_t n = 0, of_alert = 1;

    kept[n++] = wf_arena_clone(op->arena, &email.base);
    for (size_t i = 0; i < memory->n_emails && n < WF_MAILBOX_RECENT; i++)
        if (memory->emails[i]->alert != email.alert || of_alert++ < WF_MAILBOX_RECENT_OF_ALERT)
            kept[n++] = memory->emails[i];
    memory->emails = kept;
    memory->n_emails = n;
}
