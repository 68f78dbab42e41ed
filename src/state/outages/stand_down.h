// SPDX-License-Identifier: Apache-2.0
// Tells the responders of an incident that it is resolved or merged. From schema 8.
//
// - These are its participants (state/responders/participants.h) who have not gone.
// - Each gets one notice through wf_quiet_contact(), except the person who ended the incident.
// - The notice has no title if the incident is quiet or private.
#ifndef WF_STATE_PAGING_DELIVERY_STAND_DOWN_H
#define WF_STATE_PAGING_DELIVERY_STAND_DOWN_H

#include "state/alerts/alerts.h"
#include "state/core/machine.h"

// True for these notices, and for the like in all_clear.h, needless_pages.h, team_pages.h and symptom_news.h.
static inline bool wf_is_stand_down(Wf__NoticeKind kind)
{
    return kind == WF__NOTICE_KIND__INCIDENT_RESOLVED || kind == WF__NOTICE_KIND__INCIDENT_MERGED ||
           kind == WF__NOTICE_KIND__TEAM_REQUEST_ACCEPTED ||
           kind == WF__NOTICE_KIND__ALERTS_STOPPED ||
           kind == WF__NOTICE_KIND__PLACE_ALERTS_STOPPED || kind == WF__NOTICE_KIND__ALL_CLEAR ||
           kind == WF__NOTICE_KIND__ALERT_ALREADY_RESOLVED ||
           kind == WF__NOTICE_KIND__ALERT_ALREADY_ACKNOWLEDGED;
}

// Notes who is to be told that inc has just ended, before its requests and alerts move to another incident.
void wf_stand_down_list_now(struct wf_op *op, const Wf__Incident *inc);

// Call before the update about a resolved alert is queued. If its incident has only just ended, those who worked on the
// alert get the incident's notice alone.
void wf_stand_down_replaces_update(struct wf_op *op, const struct wf_alert *a);

// The handler of WF_DUE_STAND_DOWN, which is set when the incident with that ID ends.
void wf_stand_down_fall_due(struct wf_op *op, const char *id);

#endif
