// SPDX-License-Identifier: Apache-2.0
// links: wf_intake
// Alertmanager's API, matchers and patterns. Each of their readers gets the whole input.
#include <jansson.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "inbound/intake/alertmanager.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/pattern.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static int admit(void *ctx, const char *key, struct wf_err *err)
{
    (void)ctx, (void)key, (void)err;
    return WF_OK;
}

static void check_json(struct wf_buf *out)
{
    json_t *j = json_loadb((const char *)out->data, out->len, 0, NULL);
    WF_ASSERT(j || out->failed);
    json_decref(j);
    wf_buf_reset(out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    Wf__Alert alert = WF__ALERT__INIT;
    int64_t steps = WF_ROUTE_STEPS;
    struct wf_am_filter filter;
    struct wf_arena a;
    struct wf_buf out;
    struct wf_err err;
    Wf__Silence s;
    if (size == 0)
        return 0;
    wf_arena_init_sure(&a);
    wf_buf_init(&out, WF_RESPONSE_MAX);
    struct wf_intake in = {
        .arena = &a, .body = {data, size}, .authorization = "Bearer K", .admit = admit};
    char *text = wf_arena_copy(&a, data, size);
    const char *line = strsep(&text, "\n");
    WF_ASSERT(!wf_pattern_matches(line, text ? text : "", &steps) || !wf_pattern_fault(line));
    wf_matcher_fault(line);
    wf_am_read_filter(&a, line, &filter, &err);
    if (wf_am_read_silence(&a, in.body, &s, &err) == WF_OK) {
        wf_am_put_silence(&out, &s, true, 0);
        check_json(&out);
    }
    wf_prometheus_alerts.read(&in, &err);
    for (size_t i = 0; i < in.n_items; i++) {
        alert.signal = in.items[i]->signal;
        wf_am_put_alert(&out, &alert);
        check_json(&out);
    }
    wf_buf_free(&out);
    wf_arena_free(&a);
    return 0;
}
