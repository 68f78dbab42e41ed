// SPDX-License-Identifier: Apache-2.0
#include "query/chat/chat_responders.h"

#include "state/core/resources/display_names.h"
#include "state/core/queries/reader.h"
#include "state/contact_methods/contacts.h"

enum { SHOWN = 12 };

static const char *response_of(const Wf__PagedPerson *p)
{
    switch (p->answer) {
    case WF__ANSWER__ACKNOWLEDGE:
        return "accepted";
    case WF__ANSWER__SNOOZE:
        return "will respond later";
    case WF__ANSWER__ESCALATE:
        return "declined";
    default:
        return p->unreachable ? "cannot be reached" : "no response yet";
    }
}

const Wf__ChatCard *wf_state_chat_responders(struct wf_state_reader *r, struct wf_arena *a,
                                             const Wf__ChatCard *card,
                                             const Wf__GetBriefResponse *brief)
{
    if (brief->n_called == 0)
        return card;
    Wf__ChatCard *whole = wf_arena_clone(a, &card->base);
    Wf__ChatFact *fact = WF_NEW(a, Wf__ChatFact, wf__chat_fact__init);

    fact->name = "Responders";
    for (size_t i = 0; i < brief->n_called && i < SHOWN; i++)
        fact->value = wf_arena_printf(a, "%s%s%s: %s", fact->value, i > 0 ? "\n" : "",
                                      wf_display_name_of(r->db, a, "user", brief->called[i]->user),
                                      response_of(brief->called[i]));
    if (brief->n_called > SHOWN)
        fact->value = wf_arena_printf(a, "%s\nand %zu more", fact->value, brief->n_called - SHOWN);
    whole->facts = wf_arena_grow(a, whole->facts, whole->n_facts++, fact);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? whole : card;
}

const Wf__ChatCard *wf_state_chat_card_for(struct wf_state_reader *r, struct wf_arena *a,
                                           const Wf__ChatCard *card, Wf__Channel chat,
                                           const char *member)
{
    const Wf__Contact *c = member ? wf_contact_find(r->db, a, chat, member) : NULL;
    bool only_reads = c && !wf_user_responds(r->db, c->user);

    if (wf_reader_finish(r, WF_OK, NULL) != WF_OK || !only_reads)
        return card;
    Wf__ChatCard *plain = wf_arena_clone(a, &card->base);
    plain->n_buttons = plain->n_choices = 0;
    return plain;
}
