// SPDX-License-Identifier: Apache-2.0
// Keeps a dry run from telling its caller anything that they may not read.
#ifndef WF_STATE_PREVIEW_VISIBILITY_H
#define WF_STATE_PREVIEW_VISIBILITY_H

#include "state/core/machine.h"
#include "watchfire/v1/preview.pb-c.h"

// Overwrites the addresses and secret URLs that the caller may not read, so that no refusal or
// consequence can confirm a guess. Only for a scratch copy.
void wf_preview_scrub(struct wf_op *op, const struct wf_principal *who);

// True if the caller's scopes cover a kind, as Consequence.resource_kind names it.
bool wf_preview_may_read(const struct wf_principal *who, const char *kind);

// Removes the parts that are outside the caller's scopes. False if the whole entry is.
bool wf_preview_filter(const struct wf_principal *who, Wf__Consequence *c);

#endif
