// SPDX-License-Identifier: Apache-2.0
#include "query/chat/outage_cards.h"

#include <string.h>

#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/delivery/outage_notice.h"
#include "domain/pager/hold_text.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "query/chat/team_post.h"
#include "query/outages/cause_choices.h"
#include "query/outages/outage.h"
#include "query/outages/shared_place.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/messages/chat.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/display_names.h"
#include "state/incident/incident.h"
#include "state/outages/cause_facts.h"
#include "state/outages/outage_counts.h"
#include "state/outages/symptoms.h"

enum {
    LABEL_NAME_MAX = 30,    // Slack's labels have 75 characters
    CONFIRMATION_MAX = 280, // and its questions 300
    ROWS_SHOWN = 15,
    SKIPPED_SHOWN = 5,
    HOLDS_WITH_BUTTONS = 3,
};

// A card that is being written.
struct draft {
    struct wf_db *db;
    struct wf_arena *a;
    Wf__ChatCard *card;
};

static struct draft begin(struct wf_db *db, struct wf_arena *a)
{
    return (struct draft){db, a, WF_NEW(a, Wf__ChatCard, wf__chat_card__init)};
}

// Puts the draft's buttons before the card's, and its facts after them. *card may be NULL.
static void merge_into(const struct draft *d, Wf__ChatCard **card)
{
    Wf__ChatCard *own = d->card, *all = *card;

    if (!all) {
        *card = own->n_buttons + own->n_facts > 0 ? own : nullptr;
        return;
    }
    for (size_t i = 0; i < all->n_buttons; i++)
        own->buttons = wf_arena_grow(d->a, own->buttons, own->n_buttons++, all->buttons[i]);
    all->buttons = own->buttons;
    all->n_buttons = own->n_buttons;
    for (size_t i = 0; i < own->n_facts; i++)
        all->facts = wf_arena_grow(d->a, all->facts, all->n_facts++, own->facts[i]);
}

static void add_fact(const struct draft *d, const char *name, const char *value)
{
    Wf__ChatFact *fact = WF_NEW(d->a, Wf__ChatFact, wf__chat_fact__init);

    fact->name = name;
    fact->value = value;
    d->card->facts = wf_arena_grow(d->a, d->card->facts, d->card->n_facts++, fact);
}

// --- naming the cause ---------------------------------------------------------------------------

static const char *row_name(const struct draft *d, const Wf__AlertingService *row)
{
    const char *service = wf_display_name_of(d->db, d->a, "service", row->alert->service);

    return *row->place ? wf_arena_printf(d->a, "%s (%s)", service, row->place) : service;
}

// The button takes the selected rows that still page. subject: "This", or the cause's ID.
static Wf__ChatButton *offer_cause(const struct draft *d, const Wf__GetOutageResponse *r,
                                   const char *subject)
{
    Wf__AlertingService **rows = nullptr;
    const char *ids = "", *names = "";
    size_t n = 0;

    for (size_t i = 0; r->proposed_cause && i < r->n_alerting; i++) {
        Wf__AlertingService *row = r->alerting[i];
        if (!row->selected || row->waits)
            continue;
        ids = wf_arena_printf(d->a, "%s%s ", ids, row->alert->id + strlen("ALT-"));
        names = wf_arena_printf(d->a, "%s%s%s", names, n > 0 ? ", " : "", row_name(d, row));
        rows = wf_arena_grow(d->a, rows, n++, row);
    }
    if (n == 0)
        return nullptr;
    const struct wf_hold_count count = wf_selected_count(rows, n);
    Wf__ChatButton *b =
        wf_chat_button(d->a, d->card,
                       wf_arena_printf(d->a, "%s is the cause: hold %s", subject,
                                       wf_alerts_of_teams(d->a, count.alerts, count.teams)),
                       "hold %sbehind %s", ids, r->proposed_cause->id);
    names = wf_arena_printf(d->a, "These stop paging: %s.", names);
    b->confirmation =
        strlen(names) > CONFIRMATION_MAX
            ? wf_arena_printf(d->a, "%s…", wf_arena_cut(d->a, names, CONFIRMATION_MAX))
            : names;
    return b;
}

// cause may be NULL.
static Wf__GetOutageResponse choices_for(const struct draft *d, const Wf__Alert *cause, bool asked)
{
    Wf__GetOutageResponse r = WF__GET_OUTAGE_RESPONSE__INIT;

    if (cause && asked)
        wf_cause_choices_list(d->db, d->a, cause, &r);
    else if (cause)
        wf_cause_choices_add(d->db, d->a, cause, wf_alert_number(cause->id),
                             wf_timestamp_ms(cause->triggered_at), "", &r);
    return r;
}

// Listing the rows reads many alerts, so a message first checks cheaply that there can be any.
static void offer_cause_if_many(const struct draft *d, const Wf__Alert *cause, const char *subject)
{
    enum { OTHER_SERVICES_MIN = 2 };

    if (!cause ||
        wf_alerting_beside(d->db, cause, wf_db_int(d->db, 0, "SELECT time FROM meta", "")) <
            OTHER_SERVICES_MIN)
        return;
    const Wf__GetOutageResponse r = choices_for(d, cause, false);
    offer_cause(d, &r, subject ? subject : cause->id);
}

static const char *list_choices(const struct draft *d, const Wf__GetOutageResponse *r)
{
    const char *text = wf_arena_printf(d->a, "If %s is the cause:", r->proposed_cause->id);
    size_t listed = 0;

    for (size_t i = 0; i < r->n_alerting; i++) {
        const Wf__AlertingService *row = r->alerting[i];
        if (row->waits || strcmp(row->alert->id, r->proposed_cause->id) == 0 ||
            listed++ >= ROWS_SHOWN)
            continue;
        text = wf_arena_printf(
            d->a, "%s\n%s: %s, %s%s: %s", text, row->selected ? "Waits" : "Keeps paging",
            row_name(d, row), row->alert->id,
            row->alerts > 1 ? wf_arena_printf(d->a, " and %u more", row->alerts - 1) : "",
            wf_signal_current(row->alert).summary);
    }
    if (listed > ROWS_SHOWN)
        text = wf_arena_printf(d->a, "%s\nThere are %zu more.", text, listed - ROWS_SHOWN);
    return wf_arena_printf(d->a, "%s\nTo choose, type: hold ALERT ... behind %s", text,
                           r->proposed_cause->id);
}

// The reply to the entry of an alert's menu.
static const char *preview_cause(const struct draft *d, int64_t number)
{
    const Wf__Alert *m = wf_alert_read(d->db, d->a, number);
    const Wf__Alert *cause = wf_cause_to_propose(d->db, d->a, m);
    const Wf__GetOutageResponse r = choices_for(d, cause, true);
    const char *id = wf_alert_id(d->a, number);

    if (!cause)
        return wf_arena_printf(
            d->a, "Nothing was done: %s is resolved, or itself waits for a cause.", id);
    if (!r.proposed_cause || r.n_alerting < 2)
        return wf_arena_printf(
            d->a, "Nothing was done: no other alert began within 15 minutes of %s.", id);
    Wf__ChatButton *b = offer_cause(d, &r, cause->id);
    if (b)
        b->confirmation = ""; // the text lists them
    return list_choices(d, &r);
}

// --- the commander's choices --------------------------------------------------------------------

static void offer_keep_waiting(const struct draft *d, const struct wf_cause_facts *cause)
{
    if (cause->alert && cause->alert->resolved_at && cause->incident &&
        wf_symptom_sum(d->db, cause->number, nullptr).waiting > 0)
        wf_chat_button(d->a, d->card, "Keep waiting for 30 minutes", "hold behind %s", cause->id)
            ->primary = true;
}

// A matcher with a blank is no word of a command, and the button would end the incident's other holds too.
static void offer_end(const struct draft *d, const Wf__PlaceHold *h, const char *label)
{
    const char *matchers = "";

    for (size_t i = 0; i < h->n_matchers; i++) {
        if (strpbrk(h->matchers[i], " \t\r\n"))
            return;
        matchers = wf_arena_printf(d->a, "%s %s", matchers, h->matchers[i]);
    }
    if (!wf_place_hold_lasts(h) || strlen(matchers) > WF_CHAT_BUTTON_MAX / 2)
        return;
    Wf__ChatButton *b =
        wf_chat_button(d->a, d->card,
                       label ? label
                             : wf_arena_printf(d->a, "End the hold of %s",
                                               wf_arena_cut(d->a, h->place, LABEL_NAME_MAX)),
                       "release %s%s", h->incident_id, matchers);
    if (!label)
        b->confirmation =
            wf_arena_printf(d->a, "The alerts from %s that are still open page their teams now.",
                            wf_arena_cut(d->a, h->place, LABEL_NAME_MAX));
}

static void offer_place(const struct draft *d, const Wf__Incident *inc)
{
    WF_SCOPED_SAMPLER(sampler, d->db, d->a);
    const Wf__SharedPlace *s = wf_shared_place_offer(&sampler, wf_incident_number(inc->id));

    if (!s || strpbrk(s->matcher, " \t\r\n"))
        return;
    const char *place = wf_arena_cut(d->a, s->place, LABEL_NAME_MAX);
    Wf__ChatButton *b =
        wf_chat_button(d->a, d->card, wf_arena_printf(d->a, "%s is down: hold its alerts", place),
                       "hold %s %s", inc->id, s->matcher);
    b->primary = true;
    b->confirmation = wf_arena_printf(
        d->a,
        "%s stop paging. New alerts from %s wait too, while the commander acts in %s. Other places "
        "still page.",
        wf_alerts_of_teams(d->a, s->alerts, s->teams), place, inc->id);
}

static void add_holds(const struct draft *d, const Wf__Incident *inc, bool with_buttons)
{
    Wf__PlaceHold **holds = nullptr;
    size_t n = wf_place_holds_shown(d->db, d->a, wf_incident_number(inc->id), &holds), lasting = 0;

    for (size_t i = 0; i < n; i++) {
        const Wf__PlaceHold *h = holds[i];
        if (!wf_place_hold_lasts(h))
            continue;
        add_fact(d, wf_arena_printf(d->a, "Holds %s", h->place),
                 !h->pages_at    ? "Its alerts page until the commander acts again."
                 : h->recovering ? "Most services have recovered, so new alerts page."
                                 : "Its alerts wait while the commander is active.");
        if (lasting++ < HOLDS_WITH_BUTTONS && with_buttons)
            offer_end(d, h, nullptr);
    }
}

static void add_choices(const struct draft *d, const Wf__Incident *inc)
{
    int64_t ended[HOLDS_WITH_BUTTONS];
    struct wf_cause_facts cause;

    if (inc->resolved_at || inc->drill || wf_schema_version(d->db) < WF_SCHEMA_9)
        return;
    bool has_places = wf_schema_version(d->db) >= WF_SCHEMA_10;
    if (has_places) {
        offer_place(d, inc);
        add_holds(d, inc, true);
    }
    size_t n = wf_rows_numbers(
        d->db,
        wf_db_query(d->db,
                    "SELECT n FROM marks WHERE kind = ? AND name = ? AND EXISTS(SELECT 1"
                    " FROM symptom_counts WHERE cause = n AND waiting > 0) ORDER BY n",
                    "is", (int64_t)WF_MARK_ALERTS, inc->id),
        ended, HOLDS_WITH_BUTTONS);
    for (size_t i = 0; has_places && i < n; i++) {
        size_t before = d->card->n_buttons;
        if (wf_cause_facts(d->db, d->a, ended[i], &cause))
            offer_keep_waiting(d, &cause);
        if (d->card->n_buttons > before && n > 1)
            d->card->buttons[before]->label =
                wf_arena_printf(d->a, "Keep waiting for 30 minutes after %s", cause.id);
    }
    offer_cause_if_many(d, wf_cause_of_incident(d->db, d->a, inc), nullptr);
}

const Wf__ChatCard *wf_state_chat_outage_choices(struct wf_state_reader *r, struct wf_arena *a,
                                                 const Wf__ChatCard *card, const Wf__Incident *inc)
{
    const struct draft d = begin(r->db, a);
    Wf__ChatCard *all = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);

    *all = *card;
    add_choices(&d, inc);
    merge_into(&d, &all);
    return wf_reader_finish(r, WF_OK, nullptr) == WF_OK ? all : card;
}

// --- messages -----------------------------------------------------------------------------------

static void complete_notice(const struct draft *d, const Wf__Page *p)
{
    struct wf_cause_facts cause;

    if (!wf_cause_facts(d->db, d->a, wf_cause_number(p->facts->id), &cause))
        return;
    if (wf_is_notice_to_team(p))
        wf_team_post_offer_services(d->a, d->card, &cause, p->held_services, p->n_held_services);
    else if (cause.place_hold)
        offer_end(d, cause.place_hold, nullptr);
    else
        offer_keep_waiting(d, &cause);
}

static bool offers_command(const Wf__ChatCard *card, const char *incident_id, struct wf_arena *a)
{
    const char *accept = wf_arena_printf(a, "accept %s ic", incident_id);

    for (size_t i = 0; card && i < card->n_buttons; i++)
        if (strcmp(card->buttons[i]->command, accept) == 0)
            return true;
    return false;
}

static void complete_incident_post(const struct draft *d, const Wf__Delivery *delivery)
{
    const Wf__ChatPost *post = delivery->page->post;
    const Wf__Incident *inc = wf_incident_read(d->db, d->a, post->incident, false);

    if (inc && post->action == WF__CHAT_ACTION__BRIEF)
        add_choices(d, inc);
    else if (inc && offers_command(delivery->card, inc->id, d->a))
        add_holds(d, inc, false);
}

void wf_outage_cards_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *delivery)
{
    const Wf__Page *p = delivery->page;
    const Wf__ChatPost *post = p->post;
    const Wf__Alert *m = delivery->alert;

    if (post && post->action == WF__CHAT_ACTION__SYMPTOMS) {
        wf_team_post_complete(db, a, delivery);
        return;
    }
    if (!wf_is_chat(p->channel) || wf_schema_version(db) < WF_SCHEMA_9)
        return;
    const struct draft d = begin(db, a);
    if (wf_notice_has_outage_link(p))
        complete_notice(&d, p);
    else if (post &&
             (post->action == WF__CHAT_ACTION__BRIEF || post->action == WF__CHAT_ACTION__EVENT))
        complete_incident_post(&d, delivery);
    else if (post && post->card && m && m->state == WF__ALERT_STATE__ACKNOWLEDGED &&
             wf_cause_to_propose(db, a, m) == m)
        offer_cause_if_many(&d, m, "This");
    merge_into(&d, &delivery->card);
}

// --- replies ------------------------------------------------------------------------------------

static const char *held_alerts_text(const struct draft *d, const Wf__HoldAlertsResponse *r,
                                    const char *said)
{
    const char *id = r->cause->id;

    if (r->waits_until)
        return wf_arena_printf(d->a, "%s%s%s will not page before %s. Their teams are told.", said,
                               *said ? "\n" : "", wf_alerts_of_teams(d->a, r->alerts, r->teams),
                               wf_chat_time(d->a, wf_timestamp_ms(r->waits_until)));
    if (r->n_services == 0)
        return said;
    wf_chat_button(d->a, d->card, "Undo: page them again", "undo %s", id);
    return wf_arena_printf(d->a, "%s\n%sTo page them again, type: undo %s", said,
                           r->unattended
                               ? ""
                               : wf_arena_printf(d->a, "That stops the pages of %s. ",
                                                 wf_alerts_of_teams(d->a, r->alerts, r->teams)),
                           id);
}

static const char *held_place_text(const struct draft *d, const Wf__HoldPlaceResponse *r)
{
    const char *text = wf_held_place_text(d->a, r, false),
               *warning = wf_held_place_warning(d->a, r);

    if (*warning)
        text = wf_arena_printf(d->a, "%s\nWarning: %s", text, warning);
    for (size_t i = 0; i < r->n_skipped && i < SKIPPED_SHOWN; i++)
        text = wf_arena_printf(d->a, "%s\nSkipped: %s (%s) %s.", text, r->skipped[i]->alert_id,
                               r->skipped[i]->service, r->skipped[i]->reason);
    if (r->n_skipped > SKIPPED_SHOWN)
        text = wf_arena_printf(d->a, "%s\nMore alerts were skipped.", text);
    offer_end(d, r->hold, "Undo: page them again");
    return wf_arena_printf(d->a,
                           "%s\nNew alerts from there wait too, while you act in the incident at "
                           "least every 30 minutes. To end the hold, type: release %s",
                           text, r->hold->incident_id);
}

void wf_outage_cards_complete_reply(struct wf_db *db, struct wf_arena *a, Wf__AnswerResult *reply)
{
    const struct draft d = begin(db, a);
    const char *added = reply->held_place ? held_place_text(&d, reply->held_place)
                        : reply->released_places
                            ? wf_released_places_text(a, reply->released_places)
                        : reply->offered_cause ? preview_cause(&d, (int64_t)reply->offered_cause)
                                               : nullptr;

    if (added)
        reply->text = wf_arena_printf(a, "%s%s%s", reply->text, *reply->text ? "\n" : "", added);
    else if (reply->held_alerts)
        reply->text = held_alerts_text(&d, reply->held_alerts, reply->text);
    merge_into(&d, &reply->card);
}
