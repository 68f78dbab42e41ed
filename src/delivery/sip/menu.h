// SPDX-License-Identifier: Apache-2.0
// What the call says, and what its keys do. The keys are those of api/http/callbacks.c.
#ifndef WF_SIP_MENU_H
#define WF_SIP_MENU_H

#include "delivery/sip/control.h"
#include "delivery/sip/media.h"

// Prepares the speech; false if that fails. The request must stay valid.
bool wf_menu_open(const struct wf_sip_request *request, void (*hang_up)(void));
extern const struct wf_media_handlers wf_menu_handlers;
// Takes the node's response to a key press. NULL: it was not stored.
void wf_menu_confirm(const char *text);
// Returns the status of a call that was picked up, and ends now.
const char *wf_menu_result(void);

#endif
