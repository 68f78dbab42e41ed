// SPDX-License-Identifier: Apache-2.0
// How to show an alert that domain/wording/alerts.h has described. Pure, any thread.
#ifndef WF_PAGER_ALERT_KIND_H
#define WF_PAGER_ALERT_KIND_H

#include <stdbool.h>
#include <string.h>

#include "watchfire/v1/alert.pb-c.h"

static inline const char *wf_alert_title(const Wf__Alert *m)
{
    if (*m->title)
        return m->title;
    return m->latest && *m->latest->summary ? m->latest->summary : m->signal->summary;
}

static inline const char *wf_alert_details(const Wf__Alert *m)
{
    if (*m->details_description)
        return m->details_description;
    return m->latest ? m->latest->details : m->signal->details;
}

// True if no person or integration is named as its source.
static inline bool wf_alert_is_from_watchfire(const Wf__Alert *m)
{
    return strcmp(m->signal->source, "Watchfire") == 0;
}

// True if a sitrep or a status update is late.
static inline bool wf_alert_is_deadline(const Wf__Alert *m)
{
    return m->kind == WF__ALERT_KIND__SITREP_DUE || m->kind == WF__ALERT_KIND__UPDATE_OVERDUE;
}

// True if the work is done on the incident's screen, and acknowledging only stops the paging.
static inline bool wf_alert_is_incident_duty(const Wf__Alert *m)
{
    return m->kind == WF__ALERT_KIND__HANDOFF || m->kind == WF__ALERT_KIND__TAKEOVER ||
           (m->kind == WF__ALERT_KIND__COMMAND_CHANGE && *m->incident_id) ||
           m->kind == WF__ALERT_KIND__COMMANDER_ASSIGNED ||
           m->kind == WF__ALERT_KIND__OUTAGE_RETURNED || wf_alert_is_deadline(m);
}

// True if the alert offers a role, which its personal link can accept or decline.
static inline bool wf_alert_is_offer(const Wf__Alert *m)
{
    return m->kind == WF__ALERT_KIND__HANDOFF && m->worded_from && *m->worded_from->user;
}

// The label of the button that leads to the incident, or to the link of an offer.
static inline const char *wf_alert_duty_label(const Wf__Alert *m)
{
    if (wf_alert_is_offer(m) && *m->worded_from->detail)
        return "Review the offer";
    return m->kind == WF__ALERT_KIND__HANDOFF          ? "Review handoff"
           : m->kind == WF__ALERT_KIND__TAKEOVER       ? "Review takeover"
           : m->kind == WF__ALERT_KIND__SITREP_DUE     ? "Post sitrep"
           : m->kind == WF__ALERT_KIND__UPDATE_OVERDUE ? "Post status update"
                                                       : "Open the incident";
}

// A page that Watchfire sends to ask one thing. Acknowledging says yes, and escalating says no.
struct wf_alert_question {
    const char *yes, *no;             // the labels of the buttons; no may be NULL
    const char *keys;                 // for a call
    const char *yes_reply, *no_reply; // what the reply codes of an SMS do
};

// Returns NULL for an alert of another kind.
static inline const struct wf_alert_question *wf_alert_question(const Wf__Alert *m)
{
    static const struct wf_alert_question hold = {
        "Keep holding", NULL, "Press 4 to keep holding the alerts.", "keep holding", NULL};
    static const struct wf_alert_question last_day = {
        "Acknowledge", NULL, "Press 4 to acknowledge, then open the incident in Watchfire.", "ack",
        NULL};
    static const struct wf_alert_question maintenance = {
        "It is my work", "Not my work: page them",
        "Press 4 if it is your work. Press 5 if it is not, to page their teams.", "my work",
        "page them"};

    // A hold that has reached its limit of a day cannot be kept.
    if (m->kind == WF__ALERT_KIND__HOLD_ENDING)
        return m->worded_from && m->worded_from->number != 0 ? &last_day : &hold;
    return m->kind == WF__ALERT_KIND__MAINTENANCE_CAUSE ? &maintenance : NULL;
}

// True if the recipient accepts or declines.
static inline bool wf_alert_is_request(const Wf__Alert *m)
{
    return m->kind == WF__ALERT_KIND__RESPONDER_REQUEST ||
           m->kind == WF__ALERT_KIND__COMMANDER_REQUEST;
}

// True if it asks something of a person, and reports no problem. People are not shown its number.
static inline bool wf_alert_asks(const Wf__Alert *m)
{
    return wf_alert_is_request(m) || wf_alert_is_incident_duty(m) || wf_alert_question(m);
}

// What a sentence calls such an alert.
static inline const char *wf_alert_noun(const Wf__Alert *m)
{
    if (wf_alert_is_deadline(m) || m->kind == WF__ALERT_KIND__HOLD_ENDING)
        return "reminder";
    return wf_alert_is_offer(m) ? "offer" : "request";
}

#endif
