// SPDX-License-Identifier: Apache-2.0
#include "query/chat/chat_home.h"

#include <stdio.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/waiting.h"
#include "domain/wording/alerts.h"
#include "domain/wording/page_facts.h"
#include "domain/wording/subject.h"
#include "domain/pager/alert_status.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/chat/forms/chat_menus.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/methods.h"
#include "state/core/private_texts.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"
#include "query/actions/actions.h"
#include "query/incident/assigned_tasks.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/chat/messages/incident_channel.h"

// Slack sends the whole tab back with each press, and that must fit into WF_BUTTON_BYTES_MAX.
enum {
    SHOWN = 5,
    SHIFTS_SHOWN = 3,
    TITLE_SHOWN = 80,
    REQUESTS_READ = 50,
    INCIDENTS_READ = 100,
    DAYS_AHEAD = 90
};

struct home {
    struct wf_state_reader *reader;
    struct wf_db *db;
    struct wf_arena *a;
    const char *user;
    wf_unix_ms now;
    struct wf_principal who; // the user, with the rights of a chat command
    Wf__ChatHome *tab;
    Wf__ChatSection *section; // the last
};

static void begin_section(struct home *h, const char *title)
{
    h->section = WF_NEW(h->a, Wf__ChatSection, wf__chat_section__init);
    h->section->title = title;
    h->tab->sections = wf_arena_grow(h->a, h->tab->sections, h->tab->n_sections++, h->section);
}

// Without a text for an empty section, it is left out.
static void end_section(struct home *h, const char *empty)
{
    if (h->section->n_items > 0)
        return;
    if (empty)
        h->section->footer = wf_text_or(h->section->footer, empty);
    else
        h->tab->n_sections--;
}

static void note_more(struct home *h)
{
    h->section->footer = "There are more in the console.";
}

// Returns the item's card, or NULL if the section is full.
static Wf__ChatCard *add_item(struct home *h, const char *title, const char *detail,
                              const char *path)
{
    if (h->section->n_items == SHOWN) {
        note_more(h);
        return NULL;
    }
    Wf__ChatItem *item = WF_NEW(h->a, Wf__ChatItem, wf__chat_item__init);
    item->title = wf_shorten(h->a, title, TITLE_SHOWN);
    item->detail = detail;
    item->card = WF_NEW(h->a, Wf__ChatCard, wf__chat_card__init);
    item->card->path = path;
    h->section->items = wf_arena_grow(h->a, h->section->items, h->section->n_items++, item);
    return item->card;
}

// Returns a copy of the response, or NULL.
static void *query(const struct home *h, const ProtobufCMessage *request)
{
    ProtobufCMessage *response;
    struct wf_err err;

    if (wf_state_query(h->reader, request, &response, &err) == WF_OK)
        return wf_arena_clone(h->a, response);
    h->section->footer = "This list could not be read. See the console.";
    return NULL;
}

static const char *name_of(const struct home *h, const char *kind, const char *id)
{
    return wf_display_name_of(h->db, h->a, kind, id);
}

static const char *time_of(const struct home *h, const Google__Protobuf__Timestamp *t)
{
    return wf_chat_time(h->a, wf_timestamp_ms(t));
}

// --- alerts and requests ------------------------------------------------------------------------

static const Wf__ListAlertsResponse *own_alerts(struct home *h, Wf__AlertCategory category)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;
    struct wf_state_audience audience;

    q.open = q.problems_first = q.fold_merged = true;
    q.assignee = h->user;
    q.category = category;
    q.page_size = category == WF__ALERT_CATEGORY__PROBLEMS ? SHOWN : REQUESTS_READ;
    const Wf__ListAlertsResponse *found = query(h, &q.base);
    for (size_t i = 0; found && i < found->n_alerts; i++)
        wf_describe_alert(wf_state_audience_init(&audience, h->db, h->a), found->alerts[i]);
    return found;
}

static Wf__ChatCard *add_alert(struct home *h, const Wf__Alert *m, const char *detail)
{
    const char *name = wf_alert_asks(m) ? m->kind_label : m->id;

    return add_item(h, wf_alert_title(m), wf_arena_printf(h->a, "%s · %s", name, detail),
                    wf_arena_printf(h->a, "/alerts/%s", m->id));
}

static const char *standing_of(const struct home *h, const Wf__Alert *m)
{
    if (m->state == WF__ALERT_STATE__TRIGGERED)
        return wf_arena_printf(h->a, "Triggered %s", time_of(h, m->triggered_at));
    if (wf_alert_is_waiting(m))
        return m->symptom && !m->symptom->ended_at ? m->symptom->description : "Waiting";
    if (wf_alert_status(m) == WF_ALERT_SNOOZED)
        return wf_arena_printf(h->a, "Snoozed until %s", time_of(h, m->ack_ends_at));
    return wf_alert_status_word(m, true);
}

static void add_alerts(struct home *h)
{
    begin_section(h, "Your alerts");
    const Wf__ListAlertsResponse *found = own_alerts(h, WF__ALERT_CATEGORY__PROBLEMS);
    for (size_t i = 0; found && i < found->n_alerts; i++) {
        const Wf__Alert *m = found->alerts[i];
        const char *place = wf_subject_place(h->a, m, "");
        Wf__ChatCard *card =
            add_alert(h, m,
                      wf_arena_printf(h->a, "%s%s%s · %s",
                                      *m->service ? name_of(h, "service", m->service) : "Watchfire",
                                      *place ? " in " : "", place, standing_of(h, m)));
        if (card && m->state == WF__ALERT_STATE__TRIGGERED)
            wf_chat_button(h->a, card, "Acknowledge", "ack %s", m->id)->primary = true;
        if (card)
            wf_chat_button(h->a, card, "Resolve", "resolve %s", m->id);
        if (card && *m->service)
            wf_chat_alert_menu(h->db, h->a, card, m);
    }
    if (found && *found->next_page_token)
        note_more(h);
    end_section(h, "No alert needs you.");
}

static void add_waiting_group(struct home *h, const Wf__WaitingGroup *g)
{
    const Wf__Symptom *s = g->symptom;
    const char *others =
        g->service_count > 1 ? wf_arena_printf(h->a, " and %u more", g->service_count - 1) : "";

    add_item(h, s->description,
             wf_arena_printf(h->a, "%u alert%s of %s%s · %s", g->alerts, g->alerts == 1 ? "" : "s",
                             name_of(h, "service", g->services[0]), others,
                             wf_text_or(s->incident_id, s->cause_id)),
             wf_arena_printf(h->a, "/alerts?behind=%s", s->cause_id));
}

// A waiting alert may have paged nobody, so these are the alerts of the user's teams. Without a team, they are all.
static void add_waiting(struct home *h)
{
    Wf__ListTeamsRequest mine = WF__LIST_TEAMS_REQUEST__INIT;
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;

    begin_section(h, "Waiting");
    mine.member = h->user;
    const Wf__ListTeamsResponse *teams = query(h, &mine.base);
    q.n_teams = teams ? teams->n_teams : 0;
    q.teams = (const char **)wf_arena_calloc(h->a, q.n_teams + 1, sizeof *q.teams);
    for (size_t i = 0; i < q.n_teams; i++)
        q.teams[i] = teams->teams[i]->name;
    q.waiting = WF__WAITING_FILTER__WAITING;
    q.group_waiting = q.fold_merged = true;
    q.page_size = 1;
    const Wf__ListAlertsResponse *found = query(h, &q.base);
    for (size_t i = 0; found && i < found->n_waiting_groups; i++)
        add_waiting_group(h, found->waiting_groups[i]);
    end_section(h, NULL);
}

static bool is_offered_role(const struct home *h, const Wf__Alert *m)
{
    const Wf__Incident *inc =
        wf_incident_read(h->db, h->a, wf_incident_number(m->incident_id), false);

    for (size_t i = 0; inc && m->kind == WF__ALERT_KIND__HANDOFF && i < inc->n_roles; i++)
        if (inc->roles[i]->offer && strcmp(inc->roles[i]->offer->to, h->user) == 0)
            return !wf_is_private(inc);
    return false;
}

// The request's own text says nothing of a private incident.
static void add_request(struct home *h, const Wf__Alert *m)
{
    const Wf__PagedPerson *own = wf_alert_person(m, h->user);
    Wf__ChatCard *card = own && own->answer != WF__ANSWER__ACKNOWLEDGE
                             ? add_alert(h, m, time_of(h, m->triggered_at))
                             : NULL;

    if (!card)
        return;
    if (is_offered_role(h, m)) {
        wf_chat_button(h->a, card, "Accept role", "accept %s", m->incident_id)->primary = true;
        wf_chat_button(h->a, card, "Decline", "decline %s", m->incident_id);
    } else if (wf_alert_is_request(m)) {
        wf_chat_button(h->a, card, "Accept", "ack %s", m->id)->primary = true;
        wf_chat_button(h->a, card, "Decline", "escalate %s", m->id);
    } else if (wf_alert_question(m)) {
        wf_chat_button(h->a, card, wf_alert_question(m)->yes, "ack %s", m->id)->primary = true;
        if (wf_alert_question(m)->no)
            wf_chat_button(h->a, card, wf_alert_question(m)->no, "escalate %s", m->id);
    } else {
        wf_chat_button(h->a, card, "Stop paging", "ack %s", m->id);
    }
}

static void add_cover_request(struct home *h, const Wf__Override *o)
{
    const char *schedule = name_of(h, "schedule", o->schedule);
    bool own = strcmp(o->instead_of, h->user) == 0;
    const char *period =
        wf_arena_printf(h->a, "%s to %s", time_of(h, o->starts_at), time_of(h, o->ends_at));

    if (o->in_return)
        period =
            wf_arena_printf(h->a, "%s · In return: %s to %s", period,
                            time_of(h, o->in_return->starts_at), time_of(h, o->in_return->ends_at));
    Wf__ChatCard *card =
        add_item(h,
                 own ? wf_arena_printf(h->a, "You asked for cover in %s", schedule)
                     : wf_arena_printf(h->a, "%s needs cover in %s",
                                       name_of(h, "user", o->instead_of), schedule),
                 period, wf_arena_printf(h->a, "/oncall/%s", o->schedule));
    if (card && own)
        wf_chat_button(h->a, card, "Cancel the request", "cancel %s", o->id);
    else if (card)
        wf_chat_cover_buttons(h->a, card, o->id);
}

static void add_requests(struct home *h)
{
    Wf__ListCoverRequestsRequest q = WF__LIST_COVER_REQUESTS_REQUEST__INIT;

    begin_section(h, "Requests");
    const Wf__ListAlertsResponse *found = own_alerts(h, WF__ALERT_CATEGORY__REQUESTS);
    for (size_t i = 0; found && i < found->n_alerts; i++)
        add_request(h, found->alerts[i]);
    q.user = h->user;
    q.at = wf_arena_time(h->a, h->now);
    q.page_size = SHOWN + 1;
    const Wf__ListCoverRequestsResponse *cover = query(h, &q.base);
    for (size_t i = 0; cover && i < cover->n_requests; i++)
        add_cover_request(h, cover->requests[i]);
    end_section(h, NULL);
}

// --- tasks, shifts and incidents ----------------------------------------------------------------

static const char *due_text(struct wf_arena *a, const Wf__Task *t)
{
    return *t->due_date
               ? wf_arena_printf(a, "%s %s · ", t->overdue ? "Overdue since" : "Due", t->due_date)
               : "";
}

static void add_tasks(struct home *h)
{
    Wf__AssignedTask **tasks;
    size_t n = wf_assigned_tasks(h->db, h->a, h->user, SHOWN + 1, &tasks);

    begin_section(h, "Your tasks");
    for (size_t i = 0; i < n; i++) {
        const Wf__AssignedTask *row = tasks[i];
        Wf__ChatCard *card =
            add_item(h, row->task->title,
                     wf_arena_printf(h->a, "%s%s: %s", due_text(h->a, row->task), row->incident_id,
                                     wf_shorten(h->a, row->incident_title, TITLE_SHOWN)),
                     wf_arena_printf(h->a, "/i/%s", row->incident_id));
        if (card)
            wf_chat_button(h->a, card, "Done", "task %s done %u", row->incident_id,
                           row->task->number);
    }
    end_section(h, NULL);
}

// The commands for swaps and time off came with schema 10.
static bool has_swaps(const struct home *h)
{
    return wf_verb_find("swap", wf_schema_version(h->db)) != NULL;
}

static void add_shifts(struct home *h)
{
    Wf__ListUserShiftsRequest q = WF__LIST_USER_SHIFTS_REQUEST__INIT;

    begin_section(h, "Your shifts");
    q.user = h->user;
    q.starts_at = wf_arena_time(h->a, h->now);
    q.ends_at = wf_arena_time(h->a, h->now + DAYS_AHEAD * 86400000LL);
    q.page_size = SHIFTS_SHOWN;
    const Wf__ListUserShiftsResponse *found = query(h, &q.base);
    for (size_t i = 0; found && i < found->n_shifts; i++) {
        const Wf__UserShift *s = found->shifts[i];
        bool current = wf_timestamp_ms(s->starts_at) <= h->now;
        Wf__ChatCard *card = add_item(
            h, wf_text_or(s->display_name, s->schedule),
            wf_arena_printf(h->a, "%s%s %s", current ? "On call now," : time_of(h, s->starts_at),
                            current ? " until" : " to", time_of(h, s->ends_at)),
            wf_arena_printf(h->a, "/oncall/%s", s->schedule));
        if (!card)
            break;
        wf_chat_button(h->a, card, "Ask for cover", "cover %s shift %lld", s->schedule,
                       (long long)(wf_timestamp_ms(s->starts_at) / 1000));
        if (has_swaps(h))
            wf_chat_button(h->a, card, "Swap", "swap %s shift %lld", s->schedule,
                           (long long)(wf_timestamp_ms(s->starts_at) / 1000));
        if (current)
            wf_chat_note_button(h->a, card, s->schedule);
    }
    end_section(h, "You have no shift in the next 90 days.");
}

static void add_incident(struct home *h, const Wf__Incident *inc)
{
    struct wf_incident_channel channel;
    Wf__ChatCard *card =
        add_item(h, inc->title,
                 wf_arena_printf(h->a, "%s · %s · Commander: %s", inc->id,
                                 wf_enum_name(&wf__severity__descriptor, (int)inc->severity),
                                 name_of(h, "user", inc->commander)),
                 wf_arena_printf(h->a, "/i/%s", inc->id));

    if (!card)
        return;
    WF_EACH_CHAT (chat)
        if (wf_channel_of(chat)->home_tab &&
            wf_incident_channel_read(h->db, h->a, chat, wf_incident_number(inc->id), &channel))
            h->section->items[h->section->n_items - 1]->channel = channel.id;
    const Wf__ObjectActions *actions = wf_allowed_actions(
        h->reader, &h->who, wf_arena_printf(h->a, "incident/%s", inc->id), false);
    if (wf_action_possible(actions, "add_note"))
        wf_chat_button(h->a, card, "Add note", "note %s", inc->id);
    if (wf_action_possible(actions, "post_sitrep"))
        wf_chat_button(h->a, card, "Post sitrep", "sitrep %s new", inc->id);
    if (wf_action_possible(actions, "post_status"))
        wf_chat_button(h->a, card, "Update status page", "update %s", inc->id);
}

static void add_incidents(struct home *h)
{
    int64_t open[INCIDENTS_READ];
    size_t n = wf_rows_numbers(
        h->db, wf_db_query(h->db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""),
        open, INCIDENTS_READ);

    begin_section(h, "Open incidents");
    for (size_t i = 0; i < n && !*h->section->footer; i++) {
        const Wf__Incident *inc = wf_incident_read(h->db, h->a, (uint64_t)open[i], false);
        if (inc && !wf_is_private(inc))
            add_incident(h, inc);
    }
    end_section(h, "No incident is open.");
}

// Nobody has admin rights in chat.
static struct wf_principal chat_user(struct wf_db *db, const char *name)
{
    struct wf_principal who = {.kind = WF__ACTOR_KIND__USER, .credential = WF_TRAIT_CHAT};
    struct wf_user_row row;

    (void)snprintf(who.name, sizeof who.name, "%s", name);
    if (wf_user_find(db, name, &row))
        who.role = row.role == WF__ROLE__ADMIN ? WF__ROLE__COMMANDER : row.role;
    return who;
}

const Wf__ChatHome *wf_state_chat_home(struct wf_state_reader *r, struct wf_arena *a,
                                       const char *user, wf_unix_ms now)
{
    struct home h = {.reader = r,
                     .db = r->db,
                     .a = a,
                     .user = user,
                     .now = now,
                     .who = chat_user(r->db, user),
                     .tab = WF_NEW(a, Wf__ChatHome, wf__chat_home__init)};

    h.tab->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    if (wf_role_suffices(h.who.role, WF__ROLE__RESPONDER)) { // a viewer gets no buttons
        wf_chat_button(a, h.tab->card, "Declare an incident", "declare");
        wf_chat_button(a, h.tab->card, "Take over on-call", "takeover");
        if (has_swaps(&h))
            wf_chat_button(a, h.tab->card, "Add time off", "away");
        add_alerts(&h);
        add_waiting(&h);
        add_requests(&h);
        add_tasks(&h);
        add_shifts(&h);
    }
    wf_chat_button(a, h.tab->card, "Refresh", "home");
    add_incidents(&h);
    (void)wf_reader_finish(r, WF_OK, NULL);
    return h.tab;
}
