// SPDX-License-Identifier: Apache-2.0
#include "pager/throttle.h"

enum { WINDOWS = 3, MINUTE = 60000 };

// Moves *t so that at most n messages are in any window of ms.
static void allow(wf_unix_ms *t, struct wf_sent sent, size_t n, int64_t ms)
{
    if (sent.n >= n && sent.at[n - 1] + ms > *t)
        *t = sent.at[n - 1] + ms;
}

wf_unix_ms wf_throttle(Wf__PageKind kind, Wf__Channel channel, bool storm, struct wf_sent sent)
{
    static const int64_t ms[WINDOWS] = {15 * MINUTE, 60 * MINUTE, WF_THROTTLE_LONGEST_MS};
    static const int voice[WINDOWS] = {3, 7, 15}, sms[WINDOWS] = {5, 11, WF_THROTTLE_KEPT};
    const int *most = channel == WF__CHANNEL__VOICE ? voice
                      : channel == WF__CHANNEL__SMS ? sms
                                                    : NULL;
    wf_unix_ms t = 0;

    if (kind == WF__PAGE_KIND__UPDATE) {
        allow(&t, sent, 1, 3 * MINUTE);
        return t;
    }
    allow(&t, sent, 1, WF_THROTTLE_MS);
    if (storm)
        allow(&t, sent, 3, 10 * MINUTE);
    for (int w = 1; most && w < WINDOWS; w++)
        for (int n = most[w - 1]; n <= most[w]; n++)
            allow(&t, sent, (size_t)n,
                  ms[w - 1] + (ms[w] - ms[w - 1]) * (n - most[w - 1]) / (most[w] - most[w - 1]));
    return t;
}
