// SPDX-License-Identifier: Apache-2.0
// links: wf_probe
// A target's answer, as that of each kind of probe; and a pushed number.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "domain/pager/gauge.h"
#include "inbound/probe/answer.h"
#include "inbound/probe/body.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

// No answer may make a node abstain.
static void look(struct wf_check_result *r)
{
    WF_ASSERT(r->error == WF_CHECK_OK || r->error >= WF_CHECK_PROTOCOL);
    WF_ASSERT((r->error == WF_CHECK_OK) == (r->detail[0] == '\0'));
    *r = (struct wf_check_result){.status = 200};
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const records[][2] = {{"A", "192.0.2.1"}, {"AAAA", "::1"}, {"MX", "a."},
                                             {"NS", "."},        {"SOA", "7"},    {"TXT", "ok"}};
    struct wf_check_spec s = {.expect = "k", .pattern = "(?i)o+k\\d"};
    struct wf_check_result r = {.status = 200};
    struct wf_bytes answer = {data, size};
    char *text = strndup(size ? (const char *)data : "", size);
    struct wf_body_search *search = wf_body_search_new(&s, size % 2 ? text : "");
    wf_body_search_feed(search, answer);
    wf_body_search_feed(search, answer);
    wf_body_search_finish(search, &r);
    wf_body_search_free(search);
    look(&r);
    wf_check_judge_grpc(0, answer, &r);
    look(&r);
    for (size_t i = 0; i < sizeof records / sizeof *records; i++) {
        s.record = records[i][0];
        s.expect = records[i][1];
        wf_check_judge_dns(&s, answer, &r);
        look(&r);
    }
    int64_t n;
    WF_ASSERT(!wf_gauge_parse(text, &n) || n >= 0 || *text == '-');
    free(text);
    return 0;
}
