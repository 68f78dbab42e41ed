// SPDX-License-Identifier: Apache-2.0
#include "query/caller_reads.h"

#include "state/core/events/events.h"
#include "state/core/mcp_scopes.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/services/restriction.h"
#include "state/probes/silenced.h"
#include "watchfire/v1/action.pb-c.h"

static bool is_personal(const ProtobufCMessage *request)
{
    return request->descriptor == &wf__get_alert_request__descriptor ||
           request->descriptor == &wf__match_alerts_request__descriptor;
}

static bool reads_events(const ProtobufCMessage *request)
{
    return request->descriptor == &wf__list_events_request__descriptor ||
           request->descriptor == &wf__get_brief_request__descriptor;
}

bool wf_state_depends_on_caller(struct wf_state_reader *r, const struct wf_principal *who,
                                const ProtobufCMessage *request)
{
    if (request->descriptor == &wf__get_allowed_actions_request__descriptor ||
        request->descriptor == &wf__get_redactable_text_request__descriptor ||
        request->descriptor == &wf__preview_redaction_request__descriptor ||
        request->descriptor == &wf__list_audit_entries_request__descriptor ||
        request->descriptor == &wf__get_evidence_request__descriptor ||
        request->descriptor == &wf__preview_team_pages_request__descriptor)
        return true;
    if (reads_events(request))
        return !who || wf_reads_part_of_log(who);
    if (!is_personal(request))
        return false;
    bool restricted = wf_restrictions_exist(r->db);

    return wf_reader_finish(r, WF_OK, NULL) != WF_OK || restricted;
}

static int get_alert(struct wf_state_reader *r, const struct wf_principal *who,
                     const Wf__GetAlertRequest *q, ProtobufCMessage **out, struct wf_err *err)
{
    int rc = wf_query_alert(r, q, out, err);

    if (rc != WF_OK || who->role == WF__ROLE__ADMIN)
        return rc;
    Wf__GetAlertResponse *answer = (Wf__GetAlertResponse *)*out;
    const void *service = wf_thing_find(r->db, &r->arena, &wf_kind_service, answer->alert->service);
    const char *team = wf_restricted_by(r->db, &r->arena, service, answer->alert, who->name);
    answer->restricted_by = team ? team : "";
    return WF_OK;
}

static int match_alerts(struct wf_state_reader *r, const struct wf_principal *who,
                        const Wf__MatchAlertsRequest *q, ProtobufCMessage **out, struct wf_err *err)
{
    return wf_query_match_preview_by(
        r, q,
        wf_silence_author(r->db, &r->arena, who->name, who->role == WF__ROLE__ADMIN, q->service),
        out, err);
}

// Pages get shorter. An event's number tells nothing of its content, so the page token stays.
static void drop_unreadable(struct wf_state_reader *r, const struct wf_principal *who,
                            ProtobufCMessage *response)
{
    Wf__ListEventsResponse *list = (void *)response;
    Wf__GetBriefResponse *brief = (void *)response;
    size_t n = 0;

    if (response->descriptor == &wf__list_events_response__descriptor) {
        for (size_t i = 0; i < list->n_events; i++)
            if (wf_may_read_event(who, list->events[i]))
                list->events[n++] = list->events[i];
        list->n_events = n;
        return;
    }
    for (size_t i = 0; i < brief->n_timeline; i++) {
        const Wf__Event *e = wf_event_read(r->db, &r->arena, brief->timeline[i]->seq);
        if (e && wf_may_read_event(who, e))
            brief->timeline[n++] = brief->timeline[i];
    }
    brief->n_timeline = n;
}

int wf_state_query_for(struct wf_state_reader *r, const struct wf_principal *who,
                       const ProtobufCMessage *request, ProtobufCMessage **response,
                       struct wf_err *err)
{
    if (!is_personal(request)) {
        r->caller = who;
        int rc = wf_state_query(r, request, response, err);
        r->caller = NULL;
        if (rc == WF_OK && reads_events(request))
            drop_unreadable(r, who, *response);
        return wf_reader_finish(r, rc, err);
    }
    bool begun = wf_reader_begin(r);
    int rc = request->descriptor == &wf__get_alert_request__descriptor
                 ? get_alert(r, who, (const void *)request, response, err)
                 : match_alerts(r, who, (const void *)request, response, err);

    return wf_reader_end(r, begun, rc, err);
}
