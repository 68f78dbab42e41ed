// SPDX-License-Identifier: Apache-2.0
// The alphabet of SMS (3GPP TS 23.038). One other character makes three messages out of one. A pure
// function, any thread.
#ifndef WF_NOTIFY_GSM_H
#define WF_NOTIFY_GSM_H

#include <stdbool.h>

#include "base/arena.h"

// Returns s as UTF-8 that takes at most so many septets. A character that the alphabet lacks becomes
// a similar one, or "?". Requires an arena that does not fail.
char *wf_gsm_text(struct wf_arena *a, const char *s, size_t septets);

// True if wf_gsm_text() with that limit would keep the meaning of every character.
bool wf_gsm_readable(const char *s, size_t septets);

// Returns the start of s that takes at most so many UTF-16 code units.
char *wf_ucs2_text(struct wf_arena *a, const char *s, size_t units);

#endif
