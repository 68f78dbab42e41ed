// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_stale.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/incident_ids.h"
#include "state/core/private_texts.h"
#include "state/incident/stale_writes.h"
#include "state/alerts/answers.h"
#include "state/contact_methods/contacts.h"

enum { DECIMAL = 10, PART_SHOWN = 140, POST_SHOWN = 500 }; // a form's error has 1000 bytes

void wf_typed_prefill_read_seq(struct wf_typed *t)
{
    struct wf_op *op = t->op;

    // Degraded mode's copy numbers its events by itself.
    if (wf_has_schema(op, WF_SCHEMA_9) && !op->s->alone)
        wf_typed_prefill(t, "read_seq",
                         wf_arena_printf(op->arena, "%" PRIu64, op->s->meta.last_seq));
}

static const char *quote(struct wf_arena *a, const char *text, size_t max)
{
    return wf_arena_printf(a, "\"%s%s\"", wf_arena_cut(a, text, max),
                           strlen(text) > max ? "…" : "");
}

// The form covers the channel, so the error quotes the new text.
static void say_change(struct wf_typed *t, const Wf__Event *e)
{
    struct wf_arena *a = t->op->arena;
    const char *author =
        e->actor && *e->actor->name ? wf_display_name(t->op, e->actor->name) : "Watchfire";
    const Wf__Sitrep *s = e->what_case == WF__EVENT__WHAT_SITREP ? e->sitrep : NULL;
    const char *did = "merged another incident into this one";

    if (s)
        did = s->version > 1 ? "corrected a sitrep" : "posted a sitrep";
    else if (e->what_case == WF__EVENT__WHAT_STATUS)
        did = "posted a status update";
    else if (e->what_case == WF__EVENT__WHAT_STATUS_CHANGED)
        did =
            e->status_changed->withdrawn_at ? "withdrew a status update" : "edited a status update";
    wf_typed_say(t,
                 "Not posted yet. %s %s after you opened this form. Check your text, and submit it "
                 "again to post it.",
                 author, did);
    if (s)
        wf_typed_say(t, "Theirs says: %s. Impact: %s. Being done: %s. Who: %s.",
                     quote(a, s->what_is_broken, PART_SHOWN), quote(a, s->impact, PART_SHOWN),
                     quote(a, s->being_done, PART_SHOWN), quote(a, s->who, PART_SHOWN));
    else if (e->what_case == WF__EVENT__WHAT_STATUS)
        wf_typed_say(t, "Theirs says: %s", quote(a, e->status->body, POST_SHOWN));
}

bool wf_typed_need_current_form(struct wf_typed *t, const Wf__Incident *inc,
                                const ProtobufCMessage *request)
{
    struct wf_op *op = t->op;
    int64_t read_seq = strtoll(wf_typed_value(t, "read_seq"), NULL, DECIMAL);

    // Chat cannot post to a private incident, and must not quote it.
    if (read_seq <= 0 || !wf_has_schema(op, WF_SCHEMA_9) || op->spooled ||
        wf_incident_is_private(&op->s->db, wf_incident_number(inc->id)))
        return true;
    const Wf__Event *e = wf_change_since(op, request, inc, read_seq);
    if (!e)
        return true;
    // The ID has none of the form's texts, which the user may now correct. A further post gives a new ID.
    const char *warning = wf_arena_printf(op->arena, "stale %s %" PRId64 " %" PRIu64,
                                          t->command->text, read_seq, e->seq);
    const Wf__Contact *contact = wf_contact_at(op, t->chat, t->command->member);
    if (contact && wf_answer_came_before(op, wf_contact_number(contact->id), warning))
        return true;
    t->reply->rejected = true;
    say_change(t, e);
    return false;
}
