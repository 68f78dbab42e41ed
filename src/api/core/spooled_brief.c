// SPDX-License-Identifier: Apache-2.0
#include "api/core/spooled_brief.h"

#include <string.h>

#include "api/core/spooling.h"
#include "api/core/zones.h"
#include "base/limits/alerts.h"
#include "proto/arena.h"
#include "query/wording/descriptions.h"

bool wf_spool_adds_to_briefs(const struct wf_api *api)
{
    return wf_spool_stranded(api) && !wf_spool_jammed(api);
}

static Wf__GetBriefResponse *brief_of_copy(struct wf_api *api, struct wf_arena *a,
                                           const char *incident_id, const char *time_zone)
{
    Wf__GetBriefRequest request = WF__GET_BRIEF_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    Wf__GetBriefResponse *found = NULL;
    struct wf_err err;
    struct wf_state_reader *copy = wf_gasp_borrow(api->o.gasp);
    if (!copy)
        return NULL;
    request.incident_id = incident_id;
    if (wf_state_query(copy, &request.base, &response, &err) == WF_OK) {
        wf_state_describe(copy, NULL, response, wf_zone_named(time_zone));
        found = wf_arena_clone(a, response);
    }
    wf_gasp_give_back(api->o.gasp);
    return found;
}

// The copy has the open requests. The real state adds those who responded to earlier requests.
static void merge_responders(struct wf_arena *a, Wf__GetBriefResponse *b,
                             const Wf__GetBriefResponse *copy)
{
    Wf__PagedPerson **all = wf_arena_calloc(a, WF_PAGED_MAX, sizeof(void *));
    size_t n = 0;
    for (; n < copy->n_called; n++)
        all[n] = copy->called[n];
    for (size_t i = 0; i < b->n_called && n < WF_PAGED_MAX; i++) {
        size_t k = 0;
        while (k < copy->n_called && strcmp(copy->called[k]->user, b->called[i]->user) != 0)
            k++;
        if (k == copy->n_called && b->called[i]->answer)
            all[n++] = b->called[i];
    }
    b->called = all;
    b->n_called = n;
    b->notified = copy->notified;
    b->n_notified = copy->n_notified;
}

// The copy lacks the older events, so it does not know everybody who has worked on the incident.
static void merge_participants(struct wf_arena *a, Wf__GetBriefResponse *b,
                               const Wf__GetBriefResponse *copy)
{
    Wf__Participant **all = (Wf__Participant **)wf_arena_calloc(
        a, b->n_participants + copy->n_participants + 1, sizeof(void *));
    size_t n = 0;
    for (; n < b->n_participants; n++)
        all[n] = b->participants[n];
    for (size_t i = 0; i < copy->n_participants; i++) {
        size_t k = 0;
        while (k < n && strcmp(all[k]->user, copy->participants[i]->user) != 0)
            k++;
        if (k == n)
            all[n++] = copy->participants[i];
        else if (all[k]->state != WF__PARTICIPANT_STATE__WORKING)
            all[k] = copy->participants[i];
    }
    b->participants = all;
    b->n_participants = n;
}

static void merge_alerts(struct wf_arena *a, Wf__GetBriefResponse *b,
                         const Wf__GetBriefResponse *copy)
{
    Wf__Alert **all = wf_arena_calloc(a, b->n_alerts + copy->n_alerts + 1, sizeof(void *));
    size_t n = 0;
    for (size_t i = 0; i < copy->n_alerts; i++) {
        size_t k = 0;
        while (k < b->n_alerts && strcmp(b->alerts[k]->id, copy->alerts[i]->id) != 0)
            k++;
        if (k < b->n_alerts)
            b->alerts[k] = copy->alerts[i];
        else
            all[n++] = copy->alerts[i];
    }
    for (size_t i = 0; i < b->n_alerts && n < WF_LINKED_MAX; i++)
        all[n++] = b->alerts[i];
    b->alerts = all;
    b->n_alerts = n;
}

// The copy has only the events of the spool. The cluster will give their sequence numbers to others.
static void merge_lines(struct wf_arena *a, Wf__GetBriefResponse *b,
                        const Wf__GetBriefResponse *copy)
{
    Wf__TimelineLine **all =
        wf_arena_calloc(a, b->n_alert_timeline + copy->n_alert_timeline + 1, sizeof(void *));
    size_t n = 0;
    for (; n < b->n_alert_timeline; n++)
        all[n] = b->alert_timeline[n];
    for (size_t i = 0; i < copy->n_alert_timeline; i++) {
        Wf__TimelineLine *line = copy->alert_timeline[i];
        line->seq = 0;
        if (*line->alert_id &&
            line->alert_action != WF__PAGER_ACTION__SUPPRESSED) // the brief has the symptoms' line
            all[n++] = line;
    }
    wf_timeline_sort(all, n);
    b->alert_timeline = all;
    b->n_alert_timeline = n;
}

void wf_spool_complete_brief(struct wf_api *api, struct wf_arena *a, const char *time_zone,
                             Wf__GetBriefResponse *brief)
{
    const Wf__GetBriefResponse *copy =
        wf_spool_adds_to_briefs(api) ? brief_of_copy(api, a, brief->incident->id, time_zone) : NULL;
    if (!copy)
        return;
    merge_responders(a, brief, copy);
    merge_participants(a, brief, copy);
    merge_alerts(a, brief, copy);
    merge_lines(a, brief, copy);
}
