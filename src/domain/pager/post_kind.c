// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/post_kind.h"

#include "proto/fields.h"
#include "watchfire/v1/incident.pb-c.h"

void wf_recipients_of_change(const ProtobufCMessage *request, Wf__GetRecipientsRequest *out)
{
    const ProtobufCMessageDescriptor *type = request->descriptor;

    out->incident_id = wf_field_text(request, "incident_id");
    out->post_kind = WF__POST_KIND__NOTE;
    if (type == &wf__offer_role_request__descriptor) {
        out->post_kind = WF__POST_KIND__ROLE_OFFER;
    } else if (type == &wf__claim_role_request__descriptor ||
               type == &wf__accept_role_request__descriptor) {
        out->post_kind = WF__POST_KIND__ROLE;
    } else if (type == &wf__change_incident_state_request__descriptor) {
        Wf__IncidentState to = ((const Wf__ChangeIncidentStateRequest *)request)->to;
        out->post_kind = to == WF__INCIDENT_STATE__CONFIRMED ? WF__POST_KIND__CONFIRMATION
                         : to == WF__INCIDENT_STATE__MAJOR   ? WF__POST_KIND__MAJOR
                                                             : WF__POST_KIND__UNSPECIFIED;
    } else if (type == &wf__update_incident_request__descriptor) {
        const Wf__UpdateIncidentRequest *r = (const void *)request;
        bool only_severity = r->incident && r->incident->severity &&
                             (!r->update_mask || r->update_mask->n_paths <= 1);
        out->post_kind = only_severity ? WF__POST_KIND__SEVERITY : WF__POST_KIND__UNSPECIFIED;
        out->incident_id = only_severity ? r->incident->id : "";
        out->severity = only_severity ? r->incident->severity : WF__SEVERITY__UNSPECIFIED;
    }
}
