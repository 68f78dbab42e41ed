// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/throttle.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"

enum { WINDOWS = WF_THROTTLE_WINDOWS, MINUTE = 60000 };

// Moves *t so that at most n messages are in any window of ms.
static void allow(wf_unix_ms *t, struct wf_sent sent, size_t n, int64_t ms)
{
    if (sent.n >= n && sent.at[n - 1] + ms > *t)
        *t = sent.at[n - 1] + ms;
}

wf_unix_ms wf_throttle(Wf__PageKind kind, Wf__Channel channel, bool storm, struct wf_sent sent)
{
    static const int64_t ms[WINDOWS] = {15 * MINUTE, 60 * MINUTE, WF_THROTTLE_LONGEST_MS};
    const int *most = wf_channel_of(channel)->throttle;
    wf_unix_ms t = 0;

    if (kind == WF__PAGE_KIND__UPDATE) {
        allow(&t, sent, 1, 3 * MINUTE);
        return t;
    }
    allow(&t, sent, 1, WF_THROTTLE_MS);
    if (storm)
        allow(&t, sent, 3, 10 * MINUTE);
    for (int w = 1; most[0] > 0 && w < WINDOWS; w++)
        for (int n = most[w - 1]; n <= most[w]; n++)
            allow(&t, sent, (size_t)n,
                  ms[w - 1] + (ms[w] - ms[w - 1]) * (n - most[w - 1]) / (most[w] - most[w - 1]));
    return t;
}

// Returns the place of the newest message of the service that has had most.
static size_t noisiest(const char *const *about, size_t n)
{
    size_t best = 0, most = 0;

    for (size_t i = 0; i < n; i++) {
        size_t same = 0;
        for (size_t k = i; k < n; k++)
            same += strcmp(about[k], about[i]) == 0;
        if (same > most) {
            most = same;
            best = i;
        }
    }
    return best;
}

wf_unix_ms wf_throttle_quiet(Wf__Channel channel, bool storm, struct wf_sent sent,
                             const char *const *about, const char *service)
{
    wf_unix_ms at[WF_THROTTLE_KEPT], quiet = 0;
    size_t noisy = noisiest(about, sent.n), n = 0;

    for (size_t i = 0; i < sent.n; i++) {
        bool own = about[i][0] == '\0' || strcmp(about[i], service) == 0;
        if (own && quiet == 0)
            quiet = sent.at[i] + 15 * MINUTE;
        if (own || i == noisy || strcmp(about[i], about[noisy]) != 0)
            at[n++] = sent.at[i];
    }
    wf_unix_ms t = wf_throttle(WF__PAGE_KIND__ALERT, channel, false, (struct wf_sent){at, n});
    if (storm) // its limit holds for all
        allow(&t, sent, 3, 10 * MINUTE);
    return t > quiet ? t : quiet;
}
