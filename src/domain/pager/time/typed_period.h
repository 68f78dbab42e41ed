// SPDX-License-Identifier: Apache-2.0
// Reads a period as people type it in a chat: "friday", "2 Aug to 13 Aug", "tomorrow 6pm to 8am", "until monday".
// Pure, any thread. The state machine must not call it, because the texts that it accepts may change.
#ifndef WF_PAGER_TYPED_PERIOD_H
#define WF_PAGER_TYPED_PERIOD_H

#include <stddef.h>

#include "domain/pager/time/zone.h"

struct wf_local_period {
    wf_local_ms from, until;
    bool starts_now; // the text has only an end
    bool has_end;    // otherwise it ends with its first day
};

// Returns how many bytes of the text are a period, with the blanks after it; or 0. After "to", a day is the last day.
// After "until", it is the first day after the period, as in the CLI.
size_t wf_period_read(const char *text, wf_local_ms now, struct wf_local_period *out);

#endif
