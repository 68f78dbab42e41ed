// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/request_replies.h"

#include "domain/pager/alert_kind.h"
#include "state/core/actors.h"
#include "state/core/db/schema.h"

bool wf_reply_hides_number(struct wf_op *op, const Wf__Alert *m)
{
    return wf_has_schema(op, WF_SCHEMA_10) && wf_alert_asks(m);
}

const char *wf_reply_name(struct wf_op *op, const Wf__Alert *m)
{
    return wf_reply_hides_number(op, m) ? wf_arena_printf(op->arena, "the %s", wf_alert_noun(m))
                                        : m->id;
}

static const char *what_was_done(struct wf_op *op, const Wf__Alert *m, Wf__Answer answer)
{
    if (answer == WF__ANSWER__RESOLVE)
        return wf_arena_printf(op->arena, "The %s is closed", wf_alert_noun(m));
    if (wf_alert_question(m))
        return "Your answer is saved";
    if (wf_alert_is_offer(m))
        return "The paging has stopped. The role is yours only when you accept the offer";
    if (!wf_alert_is_request(m))
        return "The paging has stopped";
    return answer == WF__ANSWER__ACKNOWLEDGE ? "You accepted the request"
           : answer == WF__ANSWER__SNOOZE    ? "You will join later"
                                             : "You declined the request";
}

const char *wf_reply_to_request(struct wf_op *op, const Wf__Alert *m, Wf__Answer answer,
                                bool changed)
{
    if (changed)
        return what_was_done(op, m, answer);
    if (m->state == WF__ALERT_STATE__RESOLVED)
        return wf_arena_printf(op->arena, "The %s is already closed", wf_alert_noun(m));
    if (m->state != WF__ALERT_STATE__ACKNOWLEDGED)
        return "Nothing was done: you have already responded to this page";
    return wf_arena_printf(op->arena, "The %s is already %s by %s", wf_alert_noun(m),
                           wf_alert_is_request(m) ? "accepted" : "acknowledged",
                           wf_display_name(op, m->acknowledged_by));
}
