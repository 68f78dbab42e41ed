// SPDX-License-Identifier: Apache-2.0
// Makes an ordinary request of what somebody asks for by a link, a reply or a button. The table of methods then
// decides what that credential may do. Requires schema 10.
#ifndef WF_STATE_CONTACT_REQUESTS_H
#define WF_STATE_CONTACT_REQUESTS_H

#include "state/core/machine.h"
#include "state/core/methods.h"

// Somebody who acts through one of their contact methods.
struct wf_answerer {
    const Wf__Contact *contact;
    uint32_t credential;    // an enum wf_method_trait
    const Wf__Actor *actor; // the contact's user
};

// Carries out the request as theirs. Returns its response, or NULL after refusing. Afterwards, the command has its own
// caller again.
const void *wf_ask_for_contact(struct wf_op *op, const struct wf_answerer *by,
                               Wf__Command__RequestCase which, const void *request);

#endif
