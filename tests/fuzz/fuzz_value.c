// SPDX-License-Identifier: Apache-2.0
// Typed values: whatever a parser accepts must pass the state machine's validation.
// links: wf_pager
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/result.h"
#include "base/text/host.h"
#include "base/text/utf8.h"
#include "base/text/value.h"
#include "base/text/weekly.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/runbook_text.h"
#include "domain/pager/time/zone.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = strndup(size ? (const char *)data : "", size), phone[WF_VALUE_SIZE];
    struct wf_daily_window w[WF_WINDOWS_MAX];
    struct wf_datetime t;
    int64_t ms;
    uint64_t n;
    WF_ASSERT(text);
    WF_ASSERT(!wf_parse_duration(text, &ms) || ms >= 0);
    WF_ASSERT(!wf_parse_uint(text, 1000, &n) || n <= 1000);
    WF_ASSERT(!wf_parse_datetime(text, &t) || t.has_offset || t.offset_ms == 0);
    WF_ASSERT(!wf_parse_phone(text, phone) || !wf_contact_fault(WF__CHANNEL__SMS, phone));
    for (size_t i = wf_parse_weekly(text, w); i-- > 0;)
        WF_ASSERT(wf_hour_parse(w[i].starts, &ms) == WF_OK &&
                  wf_hour_parse(w[i].ends, &ms) == WF_OK);
    const char *ascii = WF_HOST_ASCII(text);
    WF_ASSERT(ascii == text || (strlen(ascii) < WF_HOST_TEXT_SIZE && wf_host_converts(text)));
    WF_ASSERT(strlen(wf_runbook_content(text)) <= strlen(text));
    bool valid = wf_utf8_valid(text, strlen(text));
    wf_value_tidy(text);
    WF_ASSERT(!valid || wf_utf8_valid(text, strlen(text)));
    free(text);
    return 0;
}
