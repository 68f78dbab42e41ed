// SPDX-License-Identifier: Apache-2.0
// Words the consequences of a dry run. Pure, any thread.
#ifndef WF_WORDING_CONSEQUENCES_H
#define WF_WORDING_CONSEQUENCES_H

#include "watchfire/v1/preview.pb-c.h"
#include "domain/wording/describe.h"

// Sets the description.
void wf_describe_consequence(struct wf_audience *to, Wf__Consequence *c);

#endif
