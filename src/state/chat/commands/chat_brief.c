// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_brief.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/suggested_severity.h"
#include "proto/post_label.h"
#include "domain/pager/unreached_text.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/users.h"
#include "state/chat/forms/chat_menus.h"
#include "state/chat/commands/chat_merge.h"
#include "state/chat/commands/chat_outage.h"
#include "state/chat/commands/chat_posts.h"
#include "state/core/queries/audience.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/customers/summary.h"
#include "state/customers/unreached.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/incident/sitrep.h"
#include "state/responders/command_handover.h"
#include "state/chat/messages/chat.h"
#include "state/contact_methods/contacts.h"
#include "state/chat/messages/incident_channel.h"
#include "state/services/service_changes.h"
#include "state/status_page/status.h"

enum { TASKS_SHOWN = 5, SERVICES_SHOWN = 10, GROUPS_SHOWN = 12 };

struct draft {
    struct wf_db *db;
    struct wf_arena *a;
    const Wf__Incident *inc;
    Wf__ChatCard *card;
};

const char *wf_chat_role_title(struct wf_arena *a, Wf__IncidentRole role, const char *group)
{
    static const char *const titles[] = {
        "", "Incident commander", "Operations", "Communications", "Scribe", "Liaison"};

    return *group ? wf_arena_printf(a, "%s (%s)", titles[role], group) : titles[role];
}

const char *wf_chat_role_word(struct wf_arena *a, Wf__IncidentRole role, const char *group)
{
    static const char *const words[] = {"", "ic", "ops", "comms", "scribe", "liaison"};

    return *group ? wf_arena_printf(a, "%s/%s", words[role], group) : words[role];
}

Wf__ChatButton *wf_chat_button(struct wf_arena *a, Wf__ChatCard *card, const char *label,
                               const char *command, ...)
{
    Wf__ChatButton *b = WF_NEW(a, Wf__ChatButton, wf__chat_button__init);
    char text[WF_CHAT_BUTTON_MAX + sizeof(uint64_t)]; // room for a whole last character
    va_list ap;

    va_start(ap, command);
    vsnprintf(text, sizeof text, command, ap);
    va_end(ap);
    b->label = label;
    b->command = wf_arena_cut(a, text, WF_CHAT_BUTTON_MAX);
    card->buttons = wf_arena_grow(a, card->buttons, card->n_buttons++, b);
    return b;
}

static const char *person(const struct draft *d, const char *user)
{
    return wf_display_name_of(d->db, d->a, "user", user);
}

char *wf_chat_tasks(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc, size_t max)
{
    char *lines = wf_arena_text(a, "");
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT number, title, owner FROM tasks INDEXED BY tasks_open"
                                  " WHERE incident = ? AND closed = 0 ORDER BY number",
                                  "i", (int64_t)wf_incident_number(inc->id));

    for (size_t n = 0; n <= max && wf_db_next(db, q); n++) {
        const char *owner = wf_db_text(q, 2);
        lines = n == max ? wf_arena_printf(a, "%s\nand more", lines)
                         : wf_arena_printf(a, "%s%s%lld: %s (%s)", lines, n > 0 ? "\n" : "",
                                           sqlite3_column_int64(q, 0), wf_db_text(q, 1),
                                           *owner ? wf_display_name_of(db, a, "user", owner)
                                                  : "unassigned");
    }
    wf_db_done(q);
    return lines;
}

// --- facts --------------------------------------------------------------------------------------

// Does nothing without a value and a time.
static void add(struct draft *d, const char *name, const char *value,
                const Google__Protobuf__Timestamp *at)
{
    if (!*value && !at)
        return;
    Wf__ChatFact *fact = WF_NEW(d->a, Wf__ChatFact, wf__chat_fact__init);
    fact->name = name;
    fact->value = value;
    fact->at_ms = wf_timestamp_ms(at);
    d->card->facts = wf_arena_grow(d->a, d->card->facts, d->card->n_facts++, fact);
}

static void add_markdown(struct draft *d, const char *name, const char *value)
{
    add(d, name, value, NULL);
    if (*value)
        d->card->facts[d->card->n_facts - 1]->markdown = true;
}

static void add_sitrep(struct draft *d, const Wf__Sitrep *s)
{
    add_markdown(d, "What is broken", s->what_is_broken);
    add_markdown(d, "Impact", s->impact);
    add_markdown(d, "What is being done", s->being_done);
    add_markdown(d, "Who is working on it", s->who);
    add(d, "Support tickets at this sitrep", s->support_tickets, NULL);
}

static const char *kind_of(const Wf__StatusPost *post)
{
    return post->kind == WF__STATUS_KIND__INVESTIGATING ? "Investigating"
           : post->kind == WF__STATUS_KIND__ISSUE       ? "Identified"
           : post->kind == WF__STATUS_KIND__RESOLVED    ? "Resolved"
                                                        : "Update";
}

static void add_roles(struct draft *d)
{
    for (size_t i = 0; i < d->inc->n_roles && i < GROUPS_SHOWN; i++) {
        const Wf__RoleAssignment *r = d->inc->roles[i];
        const char *holder = *r->holder ? person(d, r->holder) : "";
        holder = wf_arena_printf(d->a, "%s%s", holder, wf_acting_label(r));
        if (r->offer)
            holder = wf_arena_printf(d->a, "%s%sffered to %s", holder, *holder ? "; o" : "O",
                                     person(d, r->offer->to));
        add(d, wf_chat_role_title(d->a, r->role, r->group), holder, NULL);
    }
}

static void add_services(struct draft *d)
{
    const char *names = "";
    Wf__ServiceChange **changes;

    for (size_t i = 0; i < d->inc->n_services && i <= SERVICES_SHOWN; i++)
        names = wf_arena_printf(
            d->a, "%s%s%s", names, i > 0 ? ", " : "",
            i == SERVICES_SHOWN ? "…"
                                : wf_display_name_of(d->db, d->a, "service", d->inc->services[i]));
    add(d, "Services", names, NULL);
    if (wf_changes_of_incident(d->db, d->a, wf_incident_number(d->inc->id), &changes) > 0)
        add(d, "Last deploy",
            wf_arena_printf(d->a, "%s: %s%s%s", changes[0]->service_name, changes[0]->summary,
                            *changes[0]->author_name ? ", by " : "", changes[0]->author_name),
            changes[0]->at);
}

static void add_customers(struct draft *d, const Wf__StatusPost *post)
{
    const Wf__CustomerSummary *c = wf_customer_summary(d->db, d->a, d->inc);

    add(d, "Status page", post ? kind_of(post) : "Nothing posted", post ? post->posted_at : NULL);
    if (!c)
        return;
    add(d, "Next status update by", "", c->update_due_at);
    add(d, "Key customers not yet contacted", c->waiting_names, NULL);
    if (c->tickets > 0)
        add(d, "Support tickets", wf_arena_printf(d->a, "%u", c->tickets), NULL);
}

// Not for the pinned brief, which no event would update when a delivery succeeds.
static void add_unreached(struct draft *d)
{
    enum { SHOWN = 5 };
    struct wf_unreached list = wf_unreached_of(d->db, d->a, d->inc);
    const char *lines = "";

    for (size_t i = 0; i < list.n && i < SHOWN; i++)
        lines = wf_arena_printf(d->a, "%s%s%s: %s", lines, i > 0 ? "\n" : "",
                                list.all[i]->description, wf_unreached_word(list.all[i]->state));
    if (list.n > SHOWN)
        lines = wf_arena_printf(d->a, "%s\nand %s%zu more", lines, list.cut ? "over " : "",
                                list.n - SHOWN);
    add(d, "Not reached", lines, NULL);
}

// --- buttons ------------------------------------------------------------------------------------

// A chat without forms has no confirmations either, and cannot answer a button with a menu.
static void add_brief_buttons(struct draft *d)
{
    const char *id = d->inc->id;

    wf_chat_button(d->a, d->card, "Add note", "note %s", id);
    if (!d->inc->resolved_at)
        wf_chat_button(d->a, d->card, "Post sitrep", "sitrep %s new", id);
    wf_chat_button(d->a, d->card, "Update status page", "update %s", id);
    if (d->inc->resolved_at)
        return;
    wf_chat_button(d->a, d->card, "Offer a role", "offer %s", id);
    if (wf_chat_can_merge(d->db, d->inc))
        wf_chat_button(d->a, d->card, "Merge into…", "merge %s", id);
    wf_chat_button(d->a, d->card, "Resolve incident", "resolve %s", id)->confirmation =
        wf_arena_printf(d->a, "Everybody is told that %s is resolved.", id);
}

static void add_offer_buttons(struct draft *d, const Wf__RoleAssignment *r)
{
    const char *role = wf_chat_role_word(d->a, r->role, r->group);

    wf_chat_button(d->a, d->card, "Accept role", "accept %s %s", d->inc->id, role)->primary = true;
    wf_chat_button(d->a, d->card, "Decline", "decline %s %s", d->inc->id, role);
}

// --- cards --------------------------------------------------------------------------------------

static struct draft begin(struct wf_db *db, struct wf_arena *a, uint64_t incident)
{
    return (struct draft){db, a, wf_incident_read(db, a, incident, false),
                          WF_NEW(a, Wf__ChatCard, wf__chat_card__init)};
}

const char *wf_chat_incident_state(const Wf__Incident *inc)
{
    static const char *const states[] = {"", "Investigating", "Confirmed", "Major incident",
                                         "Resolved"};

    return states[inc->state];
}

Wf__ChatTone wf_chat_incident_tone(const Wf__Incident *inc)
{
    return inc->resolved_at                                  ? WF__CHAT_TONE__HEALTHY
           : inc->state == WF__INCIDENT_STATE__INVESTIGATING ? WF__CHAT_TONE__AT_RISK
                                                             : WF__CHAT_TONE__URGENT;
}

static void write_brief(struct draft *d, Wf__Channel chat, const Wf__Sitrep *s,
                        const Wf__StatusPost *post)
{
    const Wf__Incident *inc = d->inc;

    d->card->path = wf_arena_printf(d->a, "/i/%s", inc->id);
    d->card->tone = wf_chat_incident_tone(inc);
    add(d, "State",
        *inc->duplicate_of ? wf_arena_printf(d->a, "Merged into %s", inc->duplicate_of)
                           : wf_chat_incident_state(inc),
        inc->resolved_at);
    add(d, "Severity", wf_enum_name(&wf__severity__descriptor, (int)inc->severity), NULL);
    add_roles(d);
    add(d, "Declared", "", inc->declared_at);
    add_services(d);
    add(d, "Call", inc->call_url, NULL);
    add_customers(d, post);
    add(d, "Next sitrep by", "", inc->next_sitrep_due_at);
    if (s) {
        add(d, wf_numbered(d->a, "Sitrep", s->number), "", s->posted_at);
        add_sitrep(d, s);
    }
    add(d, "Open tasks", wf_chat_tasks(d->db, d->a, inc, TASKS_SHOWN), NULL);
    if (wf_channel_of(chat)->forms)
        add_brief_buttons(d);
}

// Returns the line above the card.
static const char *write_event(struct draft *d, Wf__Event *e)
{
    struct wf_state_audience audience;
    const char *id = d->inc->id, *by = person(d, e->actor ? e->actor->name : "");

    if (e->what_case == WF__EVENT__WHAT_SITREP) {
        add_sitrep(d, e->sitrep);
        return wf_arena_printf(
            d->a, "%s %s %s of %s", by, e->sitrep->version > 1 ? "amended" : "posted",
            e->sitrep->number ? wf_numbered(d->a, "sitrep", e->sitrep->number) : "a sitrep", id);
    }
    if (e->what_case == WF__EVENT__WHAT_STATUS) {
        add_markdown(d, kind_of(e->status), e->status->body);
        add(d, "Next update by", "", e->status->next_update_at);
        add(d, "Status page", e->status->url, NULL);
        return wf_arena_printf(d->a, "%s posted %s of %s", by,
                               e->status->number
                                   ? wf_numbered(d->a, "status update", e->status->number)
                                   : "a status update",
                               id);
    }
    if (e->what_case == WF__EVENT__WHAT_ROLE && e->role->action == WF__ROLE_ACTION__OFFERED)
        add_offer_buttons(d, e->role->role);
    wf_describe_event(wf_state_audience_init(&audience, d->db, d->a), e);
    return strstr(e->description, id) ? e->description
                                      : wf_arena_printf(d->a, "%s (%s)", e->description, id);
}

// The alert pages the person to whom a role is offered. Its summary names the role.
static void write_handoff(struct draft *d, const Wf__Alert *m)
{
    const char *user = m->n_people > 0 ? m->people[0]->user : "";

    for (size_t i = 0; i < d->inc->n_roles && d->card->n_buttons == 0; i++) {
        const Wf__RoleAssignment *r = d->inc->roles[i];
        const char *passage =
            wf_arena_printf(d->a, " offers you %s. ", wf_role_label(d->a, (int)r->role, r->group));
        if (r->offer && strcmp(r->offer->to, user) == 0 && strstr(m->signal->summary, passage))
            add_offer_buttons(d, r);
    }
}

// A commander who has accepted the request gets no second message with the offer.
static void write_commander_request(struct draft *d, const Wf__Alert *m)
{
    const Wf__RoleAssignment *command = d->inc->roles[0];

    if (command->offer && strcmp(command->offer->to, m->acknowledged_by) == 0)
        add_offer_buttons(d, command);
}

// Returns the page's text.
static const char *complete_action(struct draft *d, Wf__Delivery *delivery)
{
    const Wf__Page *p = delivery->page;
    struct wf_incident_channel channel;
    Wf__Event *e;
    bool in_thread = wf_channel_of(p->channel)->incident_room == WF_ROOM_THREAD;
    bool starts_thread = in_thread && p->post->action == WF__CHAT_ACTION__CREATE_CHANNEL;

    switch (starts_thread ? WF__CHAT_ACTION__BRIEF : p->post->action) {
    case WF__CHAT_ACTION__CREATE_CHANNEL:
        if (delivery->provider)
            delivery->incident_channel =
                wf_incident_channel_name(d->a, delivery->provider, d->inc, p->n_attempts);
        return p->text;
    case WF__CHAT_ACTION__INVITE:
        delivery->members = wf_chat_members(d->db, d->a, p->channel, p->text);
        return p->text;
    case WF__CHAT_ACTION__LINK_CHANNEL:
        if (wf_incident_channel_read(d->db, d->a, p->channel, p->post->incident, &channel))
            delivery->incident_channel = channel.id;
        return wf_arena_printf(d->a,
                               in_thread ? "%s%s has its own thread." : "is the channel of %s%s.",
                               d->inc->drill ? WF_DRILL_MARK : "", d->inc->id);
    case WF__CHAT_ACTION__BRIEF:
        write_brief(d, p->channel, wf_sitrep_read(d->db, d->a, p->post->incident, 0),
                    wf_status_newest(d->db, d->a, p->post->incident));
        return wf_arena_printf(d->a, "%s: %s", d->inc->id, d->inc->title);
    case WF__CHAT_ACTION__EVENT:
        e = wf_event_read(d->db, d->a, p->post->event);
        const char *line = e ? write_event(d, e) : d->inc->id;
        return d->inc->drill ? wf_drill_marked(d->a, line) : line;
    default:
        return p->text;
    }
}

// An announcement stores only its event, but its message links to the incident.
static void complete_announcement(struct wf_db *db, struct wf_arena *a, Wf__Page *p)
{
    Wf__ChatPost *post = p->post;
    const Wf__Event *e = post->event != 0 ? wf_event_read(db, a, post->event) : NULL;

    if (e)
        post->incident = wf_incident_number(e->incident_id);
    if (e && e->what_case == WF__EVENT__WHAT_ROLE)
        p->text = wf_chat_role_change(db, a, e, p->text);
}

void wf_chat_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *delivery)
{
    const Wf__ChatPost *post = delivery->page->post;
    const Wf__Alert *m = delivery->alert;
    bool acts = post && post->action;

    if (wf_chat_complete_post(db, a, delivery))
        return;
    wf_chat_offer_sitrep(db, a, delivery);
    wf_chat_complete_menus(db, a, delivery);
    if (post && !acts)
        complete_announcement(db, a, delivery->page);
    if (!wf_is_chat(delivery->page->channel) || (!acts && !m))
        return;
    if (!acts && m->for_commander && *m->requested_by && m->worded_from && !m->resolved_at &&
        !*m->incident_id) {
        delivery->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
        int severity = (int)wf_suggested_severity(wf_commander_subject(db, a, m));
        wf_chat_button(a, delivery->card, wf_arena_printf(a, "Declare incident (SEV%d)", severity),
                       "declare %s sev%d", m->worded_from->id, severity);
    }
    if (wf_schema_version(db) < WF_SCHEMA_4 ||
        (!acts && ((m->kind != WF__ALERT_KIND__HANDOFF && !m->for_commander) || m->resolved_at)))
        return;
    struct draft d = begin(db, a, acts ? post->incident : wf_incident_number(m->incident_id));
    if (!d.inc)
        return;
    if (acts)
        delivery->page->text = complete_action(&d, delivery);
    else if (m->for_commander)
        write_commander_request(&d, m);
    else
        write_handoff(&d, m);
    if (d.card->n_facts > 0 || d.card->n_buttons > 0)
        delivery->card = d.card;
}

const Wf__ChatCard *wf_state_chat_brief(struct wf_state_reader *r, struct wf_arena *a,
                                        const Wf__GetBriefResponse *brief, Wf__Channel chat)
{
    bool begun = wf_reader_begin(r);
    struct draft d = {r->db, a, brief->incident, WF_NEW(a, Wf__ChatCard, wf__chat_card__init)};
    struct wf_err err;

    write_brief(&d, chat, brief->sitrep, brief->status);
    wf_chat_add_summary(r->db, a, d.card, brief->outage_summary, false);
    add_unreached(&d);
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK ? d.card : NULL;
}

const char *wf_state_chat_zone(struct wf_state_reader *r, struct wf_arena *a, Wf__Channel chat,
                               const char *member)
{
    struct wf_err err;
    const Wf__Contact *c = member ? wf_contact_find(r->db, a, chat, member) : NULL;
    const char *zone = c ? wf_user_zone(r->db, a, c->user) : NULL;

    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? zone : NULL;
}
