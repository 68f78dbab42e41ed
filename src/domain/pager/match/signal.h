// SPDX-License-Identifier: Apache-2.0
// Makes what a monitoring system says fit the limits. An alert is never refused for its words. Pure
// functions, any thread.
#ifndef WF_PAGER_SIGNAL_H
#define WF_PAGER_SIGNAL_H

#include <stdbool.h>

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Returns a copy of at most WF_SIGNAL_BYTES when packed, which records what was cut. Its key stays
// as it is. Fitting the copy again changes nothing. Requires valid UTF-8, and an arena that does
// not fail.
Wf__Signal *wf_signal_fit(struct wf_arena *a, const Wf__Signal *s);
// The rule of schema 2: at most 28 KiB, 32 labels, and none of the newer fields.
Wf__Signal *wf_signal_fit_v2(struct wf_arena *a, const Wf__Signal *s);

// Returns what was cut, such as "the summary; 3 labels dropped (a, b, c)", or "".
const char *wf_signal_cuts(struct wf_arena *a, const Wf__Signal *s);
// True if "summary", "source" or "details" was cut.
bool wf_signal_is_cut(const Wf__Signal *s, const char *field);

// Returns a shallow copy of the alert's signal with the latest text, for display.
Wf__Signal wf_signal_current(const Wf__Alert *m);

// Returns at most max bytes of s, with spaces in place of control characters.
char *wf_signal_line(struct wf_arena *a, const char *s, size_t max);

// True if s is an HTTP or HTTPS address of at most WF_URL_MAX bytes, without spaces.
bool wf_is_web_url(const char *s);

#endif
