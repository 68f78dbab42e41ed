// SPDX-License-Identifier: Apache-2.0
// What fills in the reader of a page's link: the incident, and what was done about the alert so far.
// It owns nothing. People are given by their display names.
#ifndef WF_PAGER_BRIEFING_H
#define WF_PAGER_BRIEFING_H

#include <stdbool.h>

#include "domain/pager/link_outage.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/incident.pb-c.h"

enum { WF_BRIEFING_NOTES = 3, WF_BRIEFING_OWN_NOTES = 10 };

struct wf_earlier_note {
    const Wf__AlertNote *note;
    const char *alert_id, *author;
};

// Somebody who has given the alert to others.
struct wf_handover_actor {
    const char *user; // or an integration key's ID; NULL: nobody has
    const char *name;
};

struct wf_briefing {
    // Only the paged person got the link (api/http/link_audience.h). Otherwise it shows no sitrep, notes or
    // runbook, and must offer no button beyond those that answer the page.
    bool personal;

    // The alert's incident, or the incident into which that was merged. NULL if there is none, or if its text
    // needs a login.
    const Wf__Incident *incident;
    bool needs_login;
    const char **holders;     // of the incident's roles, in their order; "" for a vacant role
    const Wf__Sitrep *sitrep; // the latest, or NULL
    const char *call_url;     // where the reader of a request or handoff joins; may be NULL or ""

    struct wf_earlier_note notes[WF_BRIEFING_NOTES]; // of earlier occurrences, newest first
    size_t n_notes;

    Wf__Task **tasks; // the reader's open tasks in that incident
    size_t n_tasks;

    // The notes of the alert itself, or of the alert for which it requests a commander. Newest first.
    struct wf_earlier_note own_notes[WF_BRIEFING_OWN_NOTES];
    size_t n_own_notes;
    size_t all_own_notes; // including those that need a login, or have no room
    const char *noted_alert;

    const char
        *routed_from; // the display name of the service whose route has sent it here, or NULL
    struct wf_handover_actor mover;      // to its present service
    struct wf_handover_actor reassigner; // to the people who have it

    // The open offer that the page is about, or NULL. It needs a personal link, and an incident that is not private.
    const Wf__RoleAssignment *offer;

    struct wf_link_outage outage; // empty unless the link is personal

    Wf__Severity severity; // of the incident that the link's button would declare
};

#endif
