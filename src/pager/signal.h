// SPDX-License-Identifier: Apache-2.0
// Makes what a monitoring system says fit the limits. An alert is never refused for its words. Pure
// functions, any thread.
#ifndef WF_PAGER_SIGNAL_H
#define WF_PAGER_SIGNAL_H

#include <stdbool.h>

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Returns a copy that fits, of at most 28 KiB when packed. Its key stays as it is. Requires valid
// UTF-8, and an arena that does not fail.
Wf__Signal *wf_signal_fit(struct wf_arena *a, const Wf__Signal *s);

// Returns at most max bytes of s, with spaces in place of control characters.
char *wf_signal_line(struct wf_arena *a, const char *s, size_t max);

// True if s is an HTTP or HTTPS address of at most WF_URL_MAX bytes, without spaces.
bool wf_is_web_url(const char *s);

#endif
