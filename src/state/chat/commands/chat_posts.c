// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_posts.h"

#include <stdlib.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "state/chat/commands/chat_brief.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/core/resources/display_names.h"
#include "state/incident/incident.h"
#include "state/chat/messages/chat_prompts.h"
#include "state/chat/messages/incident_channel.h"
#include "state/commander/loop.h"

enum { SERVICES_SHOWN = 5 };

static void add_fact(struct wf_arena *a, Wf__ChatCard *card, const char *name, const char *value)
{
    if (!*value)
        return;
    Wf__ChatFact *fact = WF_NEW(a, Wf__ChatFact, wf__chat_fact__init);
    fact->name = name;
    fact->value = value;
    card->facts = wf_arena_grow(a, card->facts, card->n_facts++, fact);
}

// --- prompts ------------------------------------------------------------------------------------

static void offer_sitrep(struct wf_arena *a, Wf__ChatCard *card, const char *incident)
{
    wf_chat_button(a, card, "Post sitrep", "sitrep %s new", incident)->primary = true;
}

static void offer_answer(struct wf_arena *a, Wf__ChatCard *card, const char *incident,
                         Wf__PromptKind kind, const char *answer)
{
    wf_chat_button(a, card, answer, "prompt %s %d %s", incident, (int)kind, answer);
}

static void add_prompt_buttons(struct wf_arena *a, Wf__ChatCard *card, const char *id,
                               Wf__PromptKind kind)
{
    switch (kind) {
    case WF__PROMPT_KIND__SITREP_DUE:
        offer_sitrep(a, card, id);
        break;
    case WF__PROMPT_KIND__SITREP:
        offer_sitrep(a, card, id);
        offer_answer(a, card, id, kind, "Done");
        offer_answer(a, card, id, kind, "No");
        break;
    case WF__PROMPT_KIND__HAND_OVER:
        wf_chat_button(a, card, "Offer a role", "offer %s", id)->primary = true;
        offer_answer(a, card, id, kind, "I keep command");
        break;
    case WF__PROMPT_KIND__KEY_CUSTOMERS:
        offer_answer(a, card, id, kind, "We are contacting them");
        break;
    default:
        offer_answer(a, card, id, kind, "Yes");
        offer_answer(a, card, id, kind, "No");
    }
    if (kind == WF__PROMPT_KIND__CUSTOMERS)
        wf_chat_button(a, card, "Update status page", "update %s", id);
    offer_answer(a, card, id, kind, "Later");
}

static void complete_prompt(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d,
                            const Wf__Incident *inc)
{
    Wf__Page *p = d->page;
    const char *mark = inc->drill ? WF_DRILL_MARK : "";

    if (*p->post->message) {
        p->text = wf_arena_printf(a, "%sClosed: %s (%s)", mark, p->text, inc->id);
        return;
    }
    const Wf__Prompt *now =
        wf_loop_prompts(db, a, inc, wf_db_int(db, 0, "SELECT time FROM meta", "")).now;
    if (now && now->kind == p->post->prompt)
        add_fact(a, d->card, "Details", now->detail);
    d->address = wf_chat_address_of(db, a, p->channel, inc->commander);
    p->text = wf_arena_printf(a, "%s%s (%s: %s)", mark, p->text, inc->id, inc->title);
    add_prompt_buttons(a, d->card, inc->id, p->post->prompt);
}

void wf_chat_offer_sitrep(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__Alert *m = d->alert;

    if (!m || m->kind != WF__ALERT_KIND__SITREP_DUE || m->resolved_at ||
        d->page->kind != WF__PAGE_KIND__ALERT || !wf_channel_of(d->page->channel)->page_buttons ||
        wf_incident_is_private(db, wf_incident_number(m->incident_id)))
        return;
    if (!d->card)
        d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    offer_sitrep(a, d->card, m->incident_id);
}

void wf_verb_prompt(struct wf_typed *t)
{
    enum { DECIMAL = 10 };
    Wf__AnswerPromptRequest r = WF__ANSWER_PROMPT_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    char *end;

    if (!inc)
        return;
    long kind = strtol(wf_typed_word(t), &end, DECIMAL);
    if (*end || kind <= 0 || kind > WF__PROMPT_KIND__KEY_CUSTOMERS) {
        wf_typed_refuse(t, "answer the commander's question with: answer TEXT");
        return;
    }
    r.incident_id = inc->id;
    r.kind = (Wf__PromptKind)kind;
    r.later = strcmp(t->rest, "Later") == 0;
    r.answer = r.later ? "" : wf_typed_prose(t, t->rest);
    const Wf__AnswerPromptResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_ANSWER_PROMPT, &r);
    if (done)
        wf_typed_say(t, "%s%s in %s: %s", inc->drill ? WF_DRILL_MARK : "",
                     r.later ? "Postponed" : "Answered", inc->id, done->answered->question);
}

// --- a team's post ------------------------------------------------------------------------------

static const char *services_of(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const char *names = "";

    for (size_t i = 0; i < inc->n_services && i < SERVICES_SHOWN; i++)
        names = wf_arena_printf(a, "%s%s%s", names, i > 0 ? ", " : "",
                                wf_display_name_of(db, a, "service", inc->services[i]));
    return inc->n_services > SERVICES_SHOWN
               ? wf_arena_printf(a, "%s and %zu more", names, inc->n_services - SERVICES_SHOWN)
               : names;
}

// A service that creates channels or threads links to them by ID. A prepared channel may have only a name.
static void add_channel(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    uint64_t incident = d->page->post->incident;
    struct wf_incident_channel own;
    const struct wf_channel_info *chat = wf_channel_of(d->page->channel);

    if (chat->incident_room == WF_ROOM_PREPARED)
        return;
    const char *prepared = wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = ? AND n = ?", "isi",
                    (int64_t)WF_MARK_INCIDENT, chat->chat_prefix, (int64_t)incident));
    if (wf_incident_channel_read(db, a, d->page->channel, incident, &own))
        d->incident_channel = own.id;
    else if (prepared && !prepared[strspn(prepared, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789")])
        d->incident_channel = prepared;
    else if (prepared)
        add_fact(a, d->card, "Channel", prepared);
}

static void complete_team_post(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d,
                               const Wf__Incident *inc)
{
    const char *services = services_of(db, a, inc);
    const char *news = *inc->duplicate_of
                           ? wf_arena_printf(a, "was merged into %s", inc->duplicate_of)
                       : inc->resolved_at ? "is resolved"
                       : *services        ? wf_arena_printf(a, "affects %s", services)
                                          : "is open";

    d->page->text =
        wf_arena_printf(a, "%s (SEV%d) %s: %s", inc->id, (int)inc->severity, news, inc->title);
    d->card->tone = wf_chat_incident_tone(inc);
    add_fact(a, d->card, "State", *inc->duplicate_of ? "Merged" : wf_chat_incident_state(inc));
    add_fact(a, d->card, "Incident commander", wf_display_name_of(db, a, "user", inc->commander));
    add_channel(db, a, d);
}

bool wf_chat_complete_post(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__ChatPost *post = d->page->post;

    if (!post ||
        (post->action != WF__CHAT_ACTION__PROMPT && post->action != WF__CHAT_ACTION__TEAM_POST))
        return false;
    const Wf__Incident *inc = wf_incident_read(db, a, post->incident, false);
    d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    if (inc)
        (post->action == WF__CHAT_ACTION__PROMPT ? complete_prompt : complete_team_post)(db, a, d,
                                                                                         inc);
    return true;
}

// --- roles --------------------------------------------------------------------------------------

const char *wf_chat_role_change(struct wf_db *db, struct wf_arena *a, const Wf__Event *e,
                                const char *stored)
{
    static const char everybody[] = "@all: ";
    static const char *const titles[] = {[WF__INCIDENT_ROLE__COMMANDER] = "incident commander",
                                         [WF__INCIDENT_ROLE__OPS_LEAD] = "operations lead",
                                         [WF__INCIDENT_ROLE__COMMUNICATIONS] =
                                             "communications lead",
                                         [WF__INCIDENT_ROLE__SCRIBE] = "scribe",
                                         [WF__INCIDENT_ROLE__LIAISON] = "liaison"};
    const Wf__RoleAssignment *r = e->role->role;
    size_t role = r ? (size_t)r->role : 0;

    if (role == 0 || role >= sizeof titles / sizeof *titles)
        return stored;
    const char *mark = e->drill                                             ? WF_DRILL_MARK
                       : strncmp(stored, everybody, strlen(everybody)) == 0 ? everybody
                                                                            : "";
    const char *title =
        wf_arena_printf(a, "%s%s%s", titles[role], *r->group ? " for " : "", r->group);
    if (e->role->action == WF__ROLE_ACTION__RELEASED)
        return wf_arena_printf(a, "%s%s has no %s now", mark, e->incident_id, title);
    return wf_arena_printf(a, "%s%s is now the %s%s in %s", mark,
                           wf_display_name_of(db, a, "user", e->role->to),
                           r->acting ? "acting " : "", title, e->incident_id);
}
