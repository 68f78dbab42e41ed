// SPDX-License-Identifier: Apache-2.0
#include "base/dns.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

// glibc accepts a late answer during a later attempt, so a slow server still has five seconds.
#define QUICK "timeout:1 attempts:5"

void wf_dns_fail_over_quickly(void)
{
    const char *given = getenv("RES_OPTIONS");
    char options[512];

    if (given && strstr(given, "timeout:"))
        return;
    if (snprintf(options, sizeof options, QUICK " %s", given ? given : "") < (int)sizeof options)
        (void)setenv("RES_OPTIONS", options, 1); // without memory the defaults stay
}
