// SPDX-License-Identifier: Apache-2.0
#include "pager/runbook_text.h"

#include <string.h>

#include "base/limits/runbooks.h"

#define BYTE_ORDER_MARK "\xEF\xBB\xBF"

void wf_runbook_tidy(char *text)
{
    char *to = text;

    for (const char *p = text; *p; p++) {
        if (to == text && strncmp(p, BYTE_ORDER_MARK, strlen(BYTE_ORDER_MARK)) == 0) {
            p += strlen(BYTE_ORDER_MARK) - 1;
        } else if (*p == '\r' && p[1] == '\n') {
            continue;
        } else if (*p != '\r' && *p != '\n') {
            *to++ = *p;
        } else if (to > text) {
            *to++ = '\n';
        }
    }
    while (to > text && strchr(" \t\n", to[-1]))
        to--;
    *to = '\0';
}

int wf_runbook_check_size(size_t bytes, struct wf_err *err)
{
    if (bytes <= WF_RUNBOOK_BYTES_MAX)
        return WF_OK;
    return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                          "the runbook has %zu bytes, and the limit is %d: split it into runbooks "
                          "with different matchers, or link to the longer parts",
                          bytes, WF_RUNBOOK_BYTES_MAX);
}
