// SPDX-License-Identifier: Apache-2.0
// A link's actions in logs before schema 10. Each of them checked the person's rights itself.
#include "state/alerts/alert_notes.h"
#include "state/alerts/alerts.h"
#include "state/alerts/answers.h"
#include "state/alerts/link_notes.h"
#include "state/alerts/page_actions.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/degraded/spooled.h"
#include "state/maintenance/maintenance_adjust.h"
#include "state/maintenance/maintenance_ending.h"
#include "state/outages/outage_requests.h"
#include "state/responders/command_handover.h"
#include "state/responders/commanders.h"

static const char *extend_maintenance(struct wf_op *op, const Wf__Page *p, const Wf__Actor *by,
                                      uint32_t minutes)
{
    Wf__AdjustMaintenanceRequest r = WF__ADJUST_MAINTENANCE_REQUEST__INIT;
    const char *text = wf_maintenance_ending_request(op, p, minutes, &r), *display = op->display;
    const Wf__Actor *caller = op->actor;

    if (!r.action)
        return text;
    op->actor = by;
    op->display = wf_display_name(op, by->name);
    wf_maintenance_adjust(op, &r);
    op->actor = caller;
    op->display = display;
    return text;
}

static const char *add_note(struct wf_op *op, const Wf__Page *p, const Wf__Actor *by,
                            const Wf__AnswerCommand *c)
{
    Wf__AddAlertNoteRequest r = WF__ADD_ALERT_NOTE_REQUEST__INIT;
    const char *text = wf_link_note_request(op, p, c, &r);
    struct wf_alert a;

    if (*r.text && wf_alert_load(op, (int64_t)c->note_alert, &a) && wf_need_note_room(op, &a))
        wf_alert_note_store(op, &a, by, "", r.text);
    return text;
}

static const char *act_on_outage(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                                 const Wf__AnswerCommand *c)
{
    Wf__Actor member = *by->actor;

    member.role = WF__ROLE__RESPONDER;
    if (op->spooled) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_CAUSE,
                  "this needs a quorum: acknowledge or escalate the alerts instead");
        return nullptr;
    }
    if (c->release)
        return wf_outage_release_words(op, wf_outage_release(op, &member, c->release));
    wf_answer_all(op, p, by, WF__ANSWER__ACKNOWLEDGE, &(uint32_t){0});
    op->contact = by->contact->id;
    const Wf__HoldAlertsResponse *held = wf_outage_hold(op, &member, c->hold);
    op->contact = nullptr;
    return wf_outage_hold_words(op, held);
}

const char *wf_page_action_v9(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                              const Wf__AnswerCommand *c)
{
    if (c->extend_minutes)
        return extend_maintenance(op, p, by->actor, c->extend_minutes);
    if (c->call_commander) {
        const Wf__Alert *request =
            wf_commander_call(op, wf_alert_id(op->arena, (int64_t)p->alert), by->actor);
        return request ? wf_page_called_commander(op, p, by, request) : nullptr;
    }
    if (p->kind != WF__PAGE_KIND__ALERT)
        return nullptr;
    if (c->take_command) {
        wf_commander_take_command(op, (int64_t)p->alert, by);
        return "";
    }
    if (c->hold || c->release)
        return act_on_outage(op, p, by, c);
    return *c->note ? add_note(op, p, by->actor, c) : nullptr;
}
