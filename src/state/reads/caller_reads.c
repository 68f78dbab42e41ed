// SPDX-License-Identifier: Apache-2.0
#include "state/reads/caller_reads.h"

#include "state/core/reader.h"
#include "state/core/things.h"
#include "state/paging/alerts/alerts.h"
#include "state/paging/rules/restriction.h"
#include "state/probes/silenced.h"

static bool is_personal(const ProtobufCMessage *request)
{
    return request->descriptor == &wf__get_alert_request__descriptor ||
           request->descriptor == &wf__match_alerts_request__descriptor;
}

bool wf_state_depends_on_caller(struct wf_state_reader *r, const ProtobufCMessage *request)
{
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

int wf_state_query_for(struct wf_state_reader *r, const struct wf_principal *who,
                       const ProtobufCMessage *request, ProtobufCMessage **response,
                       struct wf_err *err)
{
    if (!is_personal(request))
        return wf_state_query(r, request, response, err);
    bool begun = wf_reader_begin(r);
    int rc = request->descriptor == &wf__get_alert_request__descriptor
                 ? get_alert(r, who, (const void *)request, response, err)
                 : match_alerts(r, who, (const void *)request, response, err);

    return wf_reader_end(r, begun, rc, err);
}
