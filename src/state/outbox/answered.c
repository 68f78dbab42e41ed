// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/answered.h"

#include <sys/param.h>

#include "state/core/db/marks.h"
#include "state/outbox/held_review.h"
#include "state/integrations/late.h"

void wf_answered_note(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_8))
        return;
    wf_unix_ms last = wf_mark(db, WF_MARK_ANSWERED, user, ""); // a spooled response may be older
    wf_mark_set(db, WF_MARK_ANSWERED, user, "", MAX(last, MIN(wf_when(op), op->time)));
    wf_held_review_soon(op);
}

struct wf_sent wf_answered_since(struct wf_op *op, const char *user, struct wf_sent sent)
{
    wf_unix_ms answered = sent.n > 1 ? wf_mark(&op->s->db, WF_MARK_ANSWERED, user, "") : 0;

    while (sent.n > 1 && sent.at[sent.n - 1] < answered) // the newest keeps messages a minute apart
        sent.n--;
    return sent;
}
