// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/page_actions.h"

#include "state/alerts/alerts.h"
#include "state/alerts/answers.h"
#include "state/alerts/former_holder.h"
#include "state/alerts/link_notes.h"
#include "state/auth/grants.h"
#include "state/contact_methods/contacts.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/degraded/spooled.h"
#include "state/maintenance/maintenance_ending.h"
#include "state/outages/outage_requests.h"
#include "state/outages/symptom_news.h"
#include "state/outbox/call_link.h"
#include "state/outbox/outbox.h"
#include "state/responders/command_handover.h"
#include "state/services/service.h"

#define ASK(name, request) wf_ask_for_contact(op, by, WF__COMMAND__REQUEST_##name, request)

static uint32_t credential_of(const Wf__AnswerCommand *c)
{
    switch (c->credential) {
    case WF__PAGE_CREDENTIAL__UNSPECIFIED:
    case WF__PAGE_CREDENTIAL__PERSONAL_LINK:
        return WF_TRAIT_LINK;
    case WF__PAGE_CREDENTIAL__SHARED_LINK:
        return WF_TRAIT_SHARED_LINK;
    default:
        return WF_TRAIT_REPLY;
    }
}

static bool is_about_outage(const Wf__AnswerCommand *c)
{
    return c->hold || c->release || c->hold_place || c->release_place;
}

Wf__Page *wf_need_answerable(struct wf_op *op, const Wf__AnswerCommand *c, struct wf_answerer *by)
{
    struct wf_db *db = &op->s->db;
    Wf__Page *p = wf_outbox_read(db, op->arena, (int64_t)c->page);
    const Wf__Contact *contact = p ? wf_contact_read(db, op->arena, (int64_t)p->contact) : nullptr;
    bool needs_answer = !c->extend_minutes && !c->stop && !c->call_commander && !c->take_command &&
                        !is_about_outage(c) && !*c->note && !c->action;

    if (!p) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "there is no such page");
        return nullptr;
    }
    *by = (struct wf_answerer){
        contact, credential_of(c),
        contact && (!contact->disabled || c->stop) ? wf_answering_actor(op, p->user) : nullptr};
    if (!by->actor || wf_outbox_answerable(db, p) <= wf_when(op)) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_PAGE_EXPIRED,
                  "this page cannot be answered any more: use a newer one, or watchfire alert");
        return nullptr;
    }
    if (!wf_need_range(op, "answer", c->answer, needs_answer, WF__ANSWER__SNOOZE) ||
        !wf_need_range(op, "snooze_seconds", c->snooze_seconds, 0, WF_ACK_MAX_S) ||
        !wf_need_no_leak(op, p) || (!c->stop && !wf_need_trusted_contact(op, contact)))
        return nullptr;
    return wf_page_behind_link(db, op->arena, p);
}

const char *wf_page_called_commander(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                                     const Wf__Alert *request)
{
    wf_link_paged_commander(op, p);
    wf_spooled_heed(op, by->actor->name, 0);
    return wf_arena_printf(op->arena, "%s is called as incident commander",
                           wf_display_name(op, request->people[0]->user));
}

static const char *call_commander(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by)
{
    Wf__CallCommanderRequest r = WF__CALL_COMMANDER_REQUEST__INIT;

    r.alert_id = wf_alert_id(op->arena, (int64_t)p->alert);
    const Wf__CallCommanderResponse *done = ASK(CALL_COMMANDER, &r);
    return done ? wf_page_called_commander(op, p, by, done->alert) : "";
}

static const char *extend_maintenance(struct wf_op *op, const Wf__Page *p,
                                      const struct wf_answerer *by, uint32_t minutes)
{
    Wf__AdjustMaintenanceRequest r = WF__ADJUST_MAINTENANCE_REQUEST__INIT;
    const char *text = wf_maintenance_ending_request(op, p, minutes, &r);

    if (r.action)
        ASK(ADJUST_MAINTENANCE, &r);
    return text;
}

static const char *add_note(struct wf_op *op, const Wf__Page *p, const struct wf_answerer *by,
                            const Wf__AnswerCommand *c)
{
    Wf__AddAlertNoteRequest r = WF__ADD_ALERT_NOTE_REQUEST__INIT;
    const char *text = wf_link_note_request(op, p, c, &r);

    if (*r.text)
        ASK(ADD_ALERT_NOTE, &r);
    return text;
}

// Whoever names a cause from their page also acknowledges it.
static const char *name_cause(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                              const Wf__HoldAlertsRequest *r, Wf__AnswerResult *out)
{
    bool is_alert = p->kind == WF__PAGE_KIND__ALERT;
    const Wf__Alert *gone = is_alert ? wf_page_given_away(op, p, by) : nullptr;
    const Wf__Alert *cause = wf_alert_read(&op->s->db, op->arena, wf_alert_number(r->behind));

    // A commander who has passed the alert on still decides how long the others wait after its cause.
    if (gone && !(cause && cause->resolved_at))
        return wf_former_holder_reply(op, gone);
    if (is_alert && !gone)
        wf_answer_all(op, p, by, WF__ANSWER__ACKNOWLEDGE, &(uint32_t){0});
    out->held_alerts = (Wf__HoldAlertsResponse *)ASK(HOLD_ALERTS, r);
    return wf_outage_hold_words(op, out->held_alerts);
}

static const char *act_on_outage(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                                 const Wf__AnswerCommand *c, Wf__AnswerResult *out)
{
    wf_spooled_heed(op, by->actor->name, 0);
    if (c->release)
        return wf_outage_release_words(op, ASK(RELEASE_ALERTS, c->release));
    if (c->release_place)
        out->released_places = (Wf__ReleasePlaceResponse *)ASK(RELEASE_PLACE, c->release_place);
    else if (c->hold_place)
        out->held_place = (Wf__HoldPlaceResponse *)ASK(HOLD_PLACE, c->hold_place);
    else
        return name_cause(op, p, by, c->hold, out);
    return "";
}

// Returns what to say, or NULL if the command is an ordinary answer. It may refuse.
static const char *act(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                       const Wf__AnswerCommand *c, Wf__AnswerResult *out)
{
    bool is_alert = p->kind == WF__PAGE_KIND__ALERT;

    if (c->extend_minutes)
        return extend_maintenance(op, p, by, c->extend_minutes);
    if (c->call_commander)
        return call_commander(op, p, by);
    if (c->take_command && is_alert) {
        wf_commander_take_command(op, (int64_t)p->alert, by);
        return "";
    }
    if (is_about_outage(c) && (is_alert || wf_is_outage_notice(p->notice_kind)))
        return act_on_outage(op, p, by, c, out);
    return *c->note && is_alert ? add_note(op, p, by, c) : nullptr;
}

static const char *answer(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                          const Wf__AnswerCommand *c)
{
    if (p->kind != WF__PAGE_KIND__ALERT)
        return "There is nothing to answer";
    if (c->take_back && p->alerts > 1)
        return wf_answer_take_back(op, p, by, c->note_alert);
    const Wf__Alert *gone = wf_page_given_away(op, p, by);
    if (gone && !(c->take_back && c->answer == WF__ANSWER__ACKNOWLEDGE))
        return wf_former_holder_reply(op, gone);
    if (gone) // the page may have acknowledged before the alert went
        p->answers &= ~(1U << WF__ANSWER__ACKNOWLEDGE);
    if (c->answer == WF__ANSWER__SNOOZE)
        p->snooze_seconds = c->snooze_seconds;
    p->no_action = c->no_action && c->answer == WF__ANSWER__RESOLVE;
    return wf_answer_and_tell(op, p, by, c->answer, &(bool){false});
}

void wf_answer_page(struct wf_op *op, const Wf__AnswerCommand *c)
{
    Wf__AnswerResult *out = WF_NEW(op->arena, Wf__AnswerResult, wf__answer_result__init);
    struct wf_answerer by;
    Wf__Page *p = wf_need_answerable(op, c, &by);
    const char *text = "This contact is not paged any more";

    if (!p)
        return;
    if (c->stop) // like STOP by SMS, this is no request: whoever has the number may opt out
        wf_contact_switch(op, (Wf__Contact *)by.contact, true);
    else if (wf_has_schema(op, WF_SCHEMA_10))
        text = act(op, p, &by, c, out);
    else
        text = wf_page_action_v9(op, p, &by, c);
    if (!wf_fits(op))
        return;
    out->text = text ? text : answer(op, p, &by, c);
    op->response = &out->base;
}
