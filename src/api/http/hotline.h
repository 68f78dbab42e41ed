// SPDX-License-Identifier: Apache-2.0
// The routes of hotlines. Functions of rows (net/http/routes.h); API worker threads.
#ifndef WF_API_HOTLINE_H
#define WF_API_HOTLINE_H

#include "net/http/routes.h"

// A provider's request about a call. parts: the hotline's name and, except for a new call, the step.
void wf_on_hotline(void *api, struct wf_request *r, const char *const *parts);
// Plays a message, which stays at the provider. parts: the call's ID, and the link's token.
void wf_on_voicemail(void *api, struct wf_request *r, const char *const *parts);

#endif
