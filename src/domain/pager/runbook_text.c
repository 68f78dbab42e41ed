// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/runbook_text.h"

#include <string.h>

#include "base/limits/runbooks.h"
#include "base/text/bom.h"

void wf_runbook_tidy(char *text)
{
    char *to = text;

    for (const char *p = text; *p; p++) {
        if (to == text && strncmp(p, WF_UTF8_BOM, strlen(WF_UTF8_BOM)) == 0) {
            p += strlen(WF_UTF8_BOM) - 1;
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

static bool is_fence(const char *line, const char *fence)
{
    return strncmp(line, fence, 3) == 0 && line[3 + strspn(line + 3, " \t")] == '\n';
}

// True for "title: ..." and "title = ...".
static bool is_setting(const char *line)
{
    size_t key = strcspn(line, " \t\n:=");
    const char *sign = line + key + strspn(line + key, " ");

    return key > 0 && (*sign == '=' || (*sign == ':' && strchr(" \n", sign[1])));
}

// Prose between two horizontal rules is no front matter.
const char *wf_runbook_content(const char *text)
{
    bool has_setting = false;

    if (!is_fence(text, "---") && !is_fence(text, "+++"))
        return text;
    for (const char *line = text; (line = strchr(line, '\n')) && *++line;) {
        if (is_fence(line, text) || is_fence(line, "...")) {
            line = strchr(line, '\n');
            return has_setting ? line + strspn(line, "\n") : text;
        }
        if (is_setting(line))
            has_setting = true;
        else if (!strchr(" \t\n#-[]", *line))
            break;
    }
    return text;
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
