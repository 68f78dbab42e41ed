// SPDX-License-Identifier: Apache-2.0
// Durations as text. Pure, any thread.
#ifndef WF_BASE_SPAN_H
#define WF_BASE_SPAN_H

#include <stdint.h>

enum { WF_SPAN_SIZE = 40 };

// Flags and YAML files accept the first two styles. The state machine stores WF_SPAN_EXACT and
// WF_SPAN_MINUTES, so their text must not change.
enum wf_span_style {
    WF_SPAN_EXACT,    // "45s", "1h30m", "14d"
    WF_SPAN_ONE_UNIT, // whole seconds in the largest unit that divides them: "90s", "90m", "1d"
    WF_SPAN_ROUGH,    // rounded towards zero: "40 ms", "12 s", "90 min", "-2 h", "3 days"
    WF_SPAN_MINUTES,  // the nearest minute, and at least one: "4 min", "7 h 40 min", "80 h"
    WF_SPAN_ELAPSED,  // the same, but rounded down, and "3 days" from 72 hours
};

// Returns out.
char *wf_span_text(int64_t ms, enum wf_span_style style, char out[WF_SPAN_SIZE]);

// The text is valid until the end of the enclosing block.
#define WF_SPAN_AS(ms, style) wf_span_text(ms, style, (char[WF_SPAN_SIZE]){0})
#define WF_SPAN(ms)           WF_SPAN_AS(ms, WF_SPAN_EXACT)

#endif
