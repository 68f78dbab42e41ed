// SPDX-License-Identifier: Apache-2.0
// The view of Slack's Home tab. Pure function, any thread. It uses the letter's arena, provider, secret and URLs.
#ifndef WF_NOTIFY_SLACK_HOME_H
#define WF_NOTIFY_SLACK_HOME_H

#include <jansson.h>

#include "delivery/notify/provider.h"

// notice is shown at the top, unless it is "". Without home, the view has nothing else. The caller frees the result,
// which is NULL if memory runs out.
json_t *wf_slack_home(const struct wf_letter *l, const Wf__ChatHome *home, const char *notice,
                      wf_unix_ms now);

#endif
