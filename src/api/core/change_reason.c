// SPDX-License-Identifier: Apache-2.0
#include "api/core/change_reason.h"

#include <glib.h>
#include <string.h>

#include "base/text/utf8.h"
#include "base/version.h"
#include "domain/wording/filter.h"
#include "watchfire/internal/v1/command.pb-c.h"

static bool is_one_line(const char *text)
{
    for (const char *p = text; *p; p++)
        if (g_ascii_iscntrl(*p))
            return false;
    return wf_utf8_valid(text, strlen(text));
}

int wf_call_change_reason(struct wf_call *call, const struct wf_rule *rule, int schema,
                          char out[WF_CHANGE_REASON_MAX + 1], struct wf_err *err)
{
    // Staging changes nothing, and its commands may be full.
    bool ignored = schema < WF_SCHEMA_9 || wf_rule_is_of(rule, "AlertService") ||
                   wf_rule_is_of(rule, "IncidentService") ||
                   rule->command_case == WF__COMMAND__REQUEST_STAGE_CHANGES;
    const char *header = ignored ? NULL : wf_call_metadata(call, WF_CHANGE_REASON_HEADER);

    *out = '\0';
    if (!header)
        return WF_OK;
    g_autofree char *reason = g_uri_unescape_string(header, NULL);
    if (!reason || !is_one_line(reason))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_NOT_ONE_LINE,
                              "the header Watchfire-Reason must be one line of percent-encoded "
                              "UTF-8: write %%25 for a percent sign");
    if (strlen(reason) > WF_CHANGE_REASON_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "the header Watchfire-Reason has %zu bytes, but can have at most %d",
                              strlen(reason), WF_CHANGE_REASON_MAX);
    struct wf_arena a;
    wf_arena_init_sure(&a);
    wf_utf8_copy(out, WF_CHANGE_REASON_MAX + 1, wf_text_without_secrets(&a, reason));
    wf_arena_free(&a);
    return WF_OK;
}
