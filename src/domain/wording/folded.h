// SPDX-License-Identifier: Apache-2.0
// What a row of a folded list of alerts stands for, in chat and in the CLI. Pure, any thread.
#ifndef WF_WORDING_FOLDED_H
#define WF_WORDING_FOLDED_H

#include "proto/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Returns "+14 symptoms in 8 services", "+199 identical alerts", "Waiting for postgres (Di)", several of them, or "".
const char *wf_folded_note(struct wf_arena *a, const Wf__Alert *m, uint32_t identical);

#endif
