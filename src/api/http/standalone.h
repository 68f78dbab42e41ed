// SPDX-License-Identifier: Apache-2.0
// Sends the pages of html/standalone/frame.h. Front thread.
#ifndef WF_API_HTTP_STANDALONE_H
#define WF_API_HTTP_STANDALONE_H

#include "api/core/context.h"

// Replies with the page in the API's scratch buffer, which is neither cached nor indexed. referrer is
// its Referrer-Policy.
void wf_standalone_reply(struct wf_api *api, struct wf_request *r, int status,
                         const char *referrer);

#endif
