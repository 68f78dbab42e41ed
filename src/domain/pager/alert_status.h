// SPDX-License-Identifier: Apache-2.0
// The one word for where an alert stands, in the console, on links and in messages (docs/spec/actions.md). Pure
// functions, any thread.
#ifndef WF_PAGER_ALERT_STATUS_H
#define WF_PAGER_ALERT_STATUS_H

#include "domain/pager/alert_kind.h"
#include "domain/pager/waiting.h"

enum wf_alert_status {
    WF_ALERT_TRIGGERED,
    WF_ALERT_ACKNOWLEDGED,
    WF_ALERT_SNOOZED,
    WF_ALERT_MERGED,
    WF_ALERT_WAITING,
    WF_ALERT_SILENCED,
    WF_ALERT_RESOLVED,
    WF_ALERT_EXPIRED,
    WF_ALERT_UNKNOWN, // needs Alert.unknown_because
    // Only requests, offers and reminders have these.
    WF_ALERT_PENDING,
    WF_ALERT_ACCEPTED,
    WF_ALERT_CLOSED,
};

static inline enum wf_alert_status wf_alert_status(const Wf__Alert *m)
{
    if (wf_alert_is_waiting(m))
        return WF_ALERT_WAITING;
    switch (m->state) {
    case WF__ALERT_STATE__RESOLVED:
        return wf_alert_asks(m)      ? WF_ALERT_CLOSED
               : m->expired          ? WF_ALERT_EXPIRED
               : *m->unknown_because ? WF_ALERT_UNKNOWN
                                     : WF_ALERT_RESOLVED;
    case WF__ALERT_STATE__SILENCED:
        return WF_ALERT_SILENCED;
    case WF__ALERT_STATE__ACKNOWLEDGED:
        return wf_alert_is_request(m)         ? WF_ALERT_ACCEPTED
               : *m->merged_into              ? WF_ALERT_MERGED
               : m->snoozed && m->ack_ends_at ? WF_ALERT_SNOOZED
                                              : WF_ALERT_ACKNOWLEDGED;
    default:
        return wf_alert_asks(m) ? WF_ALERT_PENDING : WF_ALERT_TRIGGERED;
    }
}

// Returns "Snoozed", or without a capital "snoozed".
static inline const char *wf_alert_status_word(const Wf__Alert *m, bool capital)
{
    static const char *const words[][2] = {
        [WF_ALERT_TRIGGERED] = {"triggered", "Triggered"},
        [WF_ALERT_ACKNOWLEDGED] = {"acknowledged", "Acknowledged"},
        [WF_ALERT_SNOOZED] = {"snoozed", "Snoozed"},
        [WF_ALERT_MERGED] = {"merged", "Merged"},
        [WF_ALERT_WAITING] = {"waiting", "Waiting"},
        [WF_ALERT_SILENCED] = {"silenced", "Silenced"},
        [WF_ALERT_RESOLVED] = {"resolved", "Resolved"},
        [WF_ALERT_EXPIRED] = {"expired", "Expired"},
        [WF_ALERT_UNKNOWN] = {"unknown", "Unknown"},
        [WF_ALERT_PENDING] = {"pending", "Pending"},
        [WF_ALERT_ACCEPTED] = {"accepted", "Accepted"},
        [WF_ALERT_CLOSED] = {"closed", "Closed"},
    };

    return words[wf_alert_status(m)][capital];
}

#endif
