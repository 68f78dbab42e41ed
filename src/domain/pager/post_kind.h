// SPDX-License-Identifier: Apache-2.0
// Which PostKind a change of a role, the state or the severity is.
#ifndef WF_DOMAIN_PAGER_POST_KIND_H
#define WF_DOMAIN_PAGER_POST_KIND_H

#include "watchfire/v1/stakeholder.pb-c.h"

// Fills in the question of who would get that request without a quorum. Requests that nobody is told of count as
// notes. The kind is UNSPECIFIED if the request alone shows that it needs a quorum.
void wf_recipients_of_change(const ProtobufCMessage *request, Wf__GetRecipientsRequest *out);

#endif
