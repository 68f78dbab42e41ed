// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/log_limit.h"

#include <stdio.h>
#include <string.h>

bool wf_repeats_say(struct wf_repeats *r, const char *who, const char *what, uint64_t now_ms,
                    uint64_t *left_out)
{
    unsigned at = 0;
    for (unsigned i = 0; i < WF_REPEATS; i++) {
        if (r->all[i].seldom.said && strncmp(r->all[i].who, who, sizeof r->all[i].who - 1) == 0 &&
            strncmp(r->all[i].what, what, sizeof r->all[i].what - 1) == 0)
            return wf_seldom(&r->all[i].seldom, now_ms, left_out);
        if (r->all[i].seldom.last_ms < r->all[at].seldom.last_ms)
            at = i;
    }
    snprintf(r->all[at].who, sizeof r->all[at].who, "%s", who);
    snprintf(r->all[at].what, sizeof r->all[at].what, "%s", what);
    r->all[at].seldom = (struct wf_seldom){0};
    return wf_seldom(&r->all[at].seldom, now_ms, left_out);
}

void wf_repeats_forget(struct wf_repeats *r, const char *who)
{
    for (unsigned i = 0; i < WF_REPEATS; i++)
        if (strncmp(r->all[i].who, who, sizeof r->all[i].who - 1) == 0)
            r->all[i].seldom = (struct wf_seldom){0};
}
