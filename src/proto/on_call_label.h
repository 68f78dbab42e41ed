// SPDX-License-Identifier: Apache-2.0
// What follows the name of a deactivated user who is on call. Replies in chat are replicated, so it never changes.
#ifndef WF_PROTO_ON_CALL_LABEL_H
#define WF_PROTO_ON_CALL_LABEL_H

#define WF_DEACTIVATED_LABEL " (deactivated: not paged)"

#endif
