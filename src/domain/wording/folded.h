// SPDX-License-Identifier: Apache-2.0
// What a row of a folded list of alerts stands for, in chat and in the CLI. Pure, any thread.
#ifndef WF_WORDING_FOLDED_H
#define WF_WORDING_FOLDED_H

#include "proto/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Returns "namespace, pod and summary differ", or "".
const char *wf_differences_text(struct wf_arena *a, const Wf__AlertDifferences *d);

// Returns "+14 symptoms in 8 services", "+199 similar alerts; pod differs", "Waiting for postgres (Di)", several of
// them, or "".
const char *wf_folded_note(struct wf_arena *a, const Wf__ListAlertsResponse *list, size_t row);

#endif
