// SPDX-License-Identifier: Apache-2.0
// The top of the page behind a link, which says what has happened. Only the first piece of news is a banner.
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/outage_text.h"
#include "inbound/replies/link_parts.h"
#include "proto/time.h"

static void put_time(struct link_page *p, const char *before, const Google__Protobuf__Timestamp *at)
{
    wf_reader_time(p->out, before, &p->v->clock, wf_timestamp_ms(at));
}

const char *wf_link_open_status(struct link_page *p, const char *tone, enum wf_icon icon)
{
    if (p->has_banner) {
        wf_buf_puts(p->out, "<p class=\"dim\">");
        return "</p>\n";
    }
    p->has_banner = true;
    wf_standalone_notice(p->out, tone, icon);
    return WF_NOTICE_END;
}

// When the alert pages again, after a sentence about its acknowledgement.
static void put_reminder(struct link_page *p)
{
    const Wf__Alert *a = p->alert;
    if (a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__INCIDENT) {
        put(p, " It does not page again during ", a->ack_hold->name, NAME, ".");
    } else if (a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__SUPPORT_HOURS) {
        put_time(p, " If the alert is still open at ", a->ack_hold->ends_at);
        wf_buf_puts(p->out, ", when the support hours begin, it pages again.");
    } else if (a->ack_hold && *a->ack_hold->place_hold_id) {
        wf_buf_puts(p->out, " It does not page again while its place is held.");
    } else if (a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__DEPENDENCY) {
        put(p, " It does not page again while somebody works on ", a->ack_hold->alert_id, NAME,
            ".");
    } else if (a->ack_hold) {
        wf_buf_puts(p->out, " It does not page again during maintenance.");
    } else if (a->ack_ends_at) {
        put_time(p, " If the alert is still open at ", a->ack_ends_at);
        wf_buf_puts(p->out, ", it pages again.");
    }
}

static void put_doubtful_end(struct link_page *p)
{
    const Wf__Alert *a = p->alert;
    const char *end = wf_link_open_status(p, "you", WF_ICON_INFO);

    put_time(p, a->expired ? "<b>Expired at " : "<b>Closed at ", a->resolved_at);
    put(p, ".</b> ",
        a->expired ? "Its source stopped repeating it, so the problem may not be over."
                   : a->unknown_because,
        WF_SUMMARY_MAX, end);
}

static void put_response(struct link_page *p)
{
    const Wf__Alert *a = p->alert;
    bool mine = strcmp(p->resolved ? a->resolved_by : a->acknowledged_by, p->page->user) == 0;
    const Google__Protobuf__Timestamp *at = p->resolved ? a->resolved_at : a->acknowledged_at;

    if (p->resolved && wf_alert_end_is_in_doubt(a)) {
        put_doubtful_end(p);
        return;
    }
    // acknowledged_at is the first acknowledgement, which may be that of a former holder.
    for (size_t i = 0; !p->resolved && i < a->n_people; i++)
        if (a->people[i]->answered_at && strcmp(a->people[i]->user, a->acknowledged_by) == 0)
            at = a->people[i]->answered_at;
    const char *end = wf_link_open_status(p, "ok", WF_ICON_CHECK);
    if (mine)
        wf_buf_puts(p->out, p->resolved  ? "<b>You resolved this"
                            : a->snoozed ? "<b>You snoozed this"
                                         : "<b>You acknowledged");
    else
        put(p,
            p->resolved  ? "<b>Resolved by "
            : a->snoozed ? "<b>Snoozed by "
                         : "<b>Acknowledged by ",
            p->b->responder, NAME, "");
    if (at)
        put_time(p, " at ", at);
    wf_buf_puts(p->out, ".</b>");
    if (!p->resolved)
        put_reminder(p);
    wf_buf_puts(p->out, end);
}

bool wf_link_reader_commands(const struct link_page *p)
{
    const Wf__Incident *inc = p->b->incident;

    return p->alert->for_commander && (p->resolved || has_accepted(p)) && inc &&
           !inc->resolved_at && strcmp(inc->commander, p->page->user) == 0;
}

// For everything but ALERTS, each person responds for themselves.
static void put_own_response(struct link_page *p)
{
    static const char *const ends[] = {[REQUEST] = "This request is closed.",
                                       [DUTY] = "This is settled.",
                                       [WARNING] = "This problem is resolved."};
    Wf__Answer answer = p->you ? p->you->answer : WF__ANSWER__UNSPECIFIED;
    bool declined = answer == WF__ANSWER__ESCALATE;
    const Wf__Incident *inc = p->v->briefing.incident ? p->v->briefing.incident : p->b->incident;

    if (!p->resolved && answer == WF__ANSWER__UNSPECIFIED)
        return;
    bool plain = declined && !p->resolved;
    const char *end =
        wf_link_open_status(p, plain ? "" : "ok", plain ? WF_ICON_INFO : WF_ICON_CHECK);
    if (wf_link_reader_commands(p)) {
        put(p, "<b>You are the commander of ", p->b->incident->id, NAME, ".</b>");
    } else if (p->resolved && inc && inc->resolved_at) {
        put(p, "<b>", inc->id, NAME, " is resolved.</b> You need not respond.");
    } else if (p->resolved) {
        wf_buf_printf(p->out, "<b>%s</b>%s", ends[p->task],
                      has_accepted(p) && inc ? " The incident is still open."
                                             : " You need not respond.");
    } else {
        put_time(p,
                 declined                       ? "<b>You declined at "
                 : answer == WF__ANSWER__SNOOZE ? "<b>You chose to join later, at "
                 : p->task == REQUEST           ? "<b>You accepted at "
                                                : "<b>You acknowledged at ",
                 p->you->answered_at);
        wf_buf_printf(p->out, ".</b>%s",
                      p->task == DUTY ? " That only stops the paging: continue in the incident."
                                      : "");
    }
    wf_buf_puts(p->out, end);
}

// Returns what the reader's last tap has done, or NULL if the rest of the page says that.
static const char *result_of_tap(const struct link_page *p)
{
    Wf__Answer answer = p->v->done;

    if (p->task != ALERTS || !answer || !(p->page->answers & 1U << answer))
        return NULL;
    if (answer == WF__ANSWER__ESCALATE && p->you && p->you->answer == answer)
        return p->many ? "You escalated these alerts." : "You escalated this alert.";
    if (answer == WF__ANSWER__ACKNOWLEDGE && p->many)
        return "You acknowledged these alerts.";
    return answer == WF__ANSWER__RESOLVE && p->many ? "You resolved these alerts." : NULL;
}

// Whoever has paged a commander reloads the page to see the answer.
static void put_commander_status(struct link_page *p)
{
    const Wf__Incident *inc = p->b->incident;
    const char *end;

    if (*p->alert->commander_status) {
        end = wf_link_open_status(p, "you", WF_ICON_INFO);
        put(p, "An incident commander was paged. ", p->alert->commander_status, LINE, end);
    } else if (p->page->paged_commander && inc && !inc->resolved_at && !p->resolved) {
        end = wf_link_open_status(p, "you", WF_ICON_INFO);
        put(p, "", p->b->commander, NAME, " is the commander of ");
        put(p, "", inc->id, NAME, ".");
        wf_buf_puts(p->out, end);
    }
}

void wf_link_put_notice(struct link_page *p, const char *notice)
{
    if (notice && *notice) {
        const char *end = wf_link_open_status(p, p->v->warning ? "warn" : "you", WF_ICON_INFO);
        wf_standalone_put(p->out, "", notice, LINE, end);
    }
}

// A question is closed as soon as it is answered.
static void put_answer_to_question(struct link_page *p)
{
    const struct wf_alert_question *q = wf_alert_question(p->alert);
    Wf__Answer answer = p->you ? p->you->answer : WF__ANSWER__UNSPECIFIED;
    const char *label = answer == WF__ANSWER__ACKNOWLEDGE ? q->yes
                        : answer == WF__ANSWER__ESCALATE  ? q->no
                                                          : NULL;

    if (!label && !p->resolved)
        return;
    const char *end = wf_link_open_status(p, "ok", WF_ICON_CHECK);
    if (label) {
        wf_buf_printf(p->out, "<b>You chose \"%s\"", label);
        put_time(p, " at ", p->you->answered_at);
        wf_buf_puts(p->out, ".</b>");
    } else {
        wf_buf_puts(p->out, "<b>This is settled.</b> You need not respond.");
    }
    wf_buf_puts(p->out, end);
}

void wf_link_put_status(struct link_page *p)
{
    wf_link_put_notice(p, p->v->notice && *p->v->notice ? p->v->notice : result_of_tap(p));
    if (p->v->changed_outage)
        wf_link_put_outage_change(p);
    put_commander_status(p);
    if (p->task == QUESTION)
        put_answer_to_question(p);
    else if (p->task != ALERTS)
        put_own_response(p);
    else if (p->resolved || p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED)
        put_response(p);
}
