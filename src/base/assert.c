// SPDX-License-Identifier: Apache-2.0
#include "base/assert.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/telemetry/stderr.h"

void wf_assert_failed(const char *expr, const char *file, int line, const char *func)
{
    char text[1024];
    int n = snprintf(text, sizeof text,
                     "level=fatal msg=\"assertion failed: %.600s\" at=%.200s:%d func=%.100s\n",
                     expr, file, line, func);
    wf_stderr_put(text, (size_t)n);
    abort();
}
