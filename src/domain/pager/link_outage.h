// SPDX-License-Identifier: Apache-2.0
// What the page behind a personal link shows of an outage. It owns nothing. People, teams and services are given by their
// display names, unless a member is called an ID.
#ifndef WF_PAGER_LINK_OUTAGE_H
#define WF_PAGER_LINK_OUTAGE_H

#include "domain/pager/outage_text.h"
#include "watchfire/v1/alert.pb-c.h"

// The alerts that one button pages: those of a team, of a service without a team, or of the services of a notice.
struct wf_waiting_team {
    const char *team_id; // "": the button pages service_ids
    const char **service_ids;
    size_t n_service_ids;
    const char *name;
    const char *services; // "checkout (2 alerts), catalog"
    unsigned alerts;
    int64_t pages_at;
};

// A cause or a held place, with the alerts that wait for it.
struct wf_link_wait {
    const Wf__Outage *outage;
    const char *id;          // "ALT-9" or "HOLD-3"
    const char *name;        // the cause's service, or the place
    const char *summary;     // of the cause; "" for a place
    const char *worker;      // who works on it, or ""
    const char *incident_id; // "" also if the incident is private or quiet
    bool recovered;          // the cause has ended, and something says that its problem is over
    bool is_own_alert;       // the cause is the link's alert
    bool may_extend;         // the cause has ended, and the reader commands its incident
    bool may_undo; // a person has named the cause, and the reader has it or commands its incident
    struct wf_waiting_team *own; // the reader's, which is also the first of teams; or NULL
    struct wf_waiting_team *teams;
    size_t n_teams;
    unsigned alerts;
};

// A row of GetOutage that could wait for the proposed cause.
struct wf_cause_choice {
    Wf__AlertingService *row;
    const char *service, *summary;
};

// An alert that a team's notice is about.
struct wf_noticed_alert {
    const Wf__Alert *alert;
    const char *service;
};

// What is broken, recovered or unknown.
struct wf_link_group {
    const char *title, *text;
    const char **teams; // "Payments: checkout, cart"
    size_t n_teams;
};

struct wf_link_outage {
    struct wf_link_wait *waits; // the one for which the reader's alerts wait comes first
    size_t n_waits;
    struct wf_noticed_alert *noticed;
    size_t n_noticed;

    const Wf__Alert *proposed; // as the cause; NULL: nobody is asked
    const char *proposed_service, *proposed_summary;
    struct wf_cause_choice *choices;
    size_t n_choices;

    const char *incident_id; // NULL: the rest is empty
    bool commands;           // the reader is its commander
    Wf__PlaceHold **holds;   // those that have not ended
    size_t n_holds;
    const Wf__SharedPlace *shared_place; // only for the commander; may be NULL
    struct wf_link_group groups[WF_OUTAGE_GROUPS];
    size_t n_groups;
};

#endif
