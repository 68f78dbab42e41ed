// SPDX-License-Identifier: Apache-2.0
// The format of an integration key, which includes the keys of other pagers. Any thread.
#ifndef WF_PAGER_INTEGRATION_KEY_H
#define WF_PAGER_INTEGRATION_KEY_H

#include <stdbool.h>
#include <string.h>

// PagerDuty's keys have 32 characters, and Opsgenie's 36.
enum { WF_INTEGRATION_KEY_MIN = 32, WF_INTEGRATION_KEY_MAX = 64 };

static inline bool wf_is_integration_key(const char *s)
{
    size_t n = strspn(s, "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-");
    return n >= WF_INTEGRATION_KEY_MIN && n <= WF_INTEGRATION_KEY_MAX && !s[n];
}

#endif
