// SPDX-License-Identifier: Apache-2.0
// Tells apart the alerts that Watchfire raises, and words them for people. Pure, any thread.
#ifndef WF_WORDING_ALERTS_H
#define WF_WORDING_ALERTS_H

#include "wording/describe.h"

// Sets kind, kind_label, title and details_description. Stored fields keep their values.
void wf_describe_alert(struct wf_audience *to, Wf__Alert *alert);

#endif
