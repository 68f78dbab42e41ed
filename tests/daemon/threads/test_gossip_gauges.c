// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/gossip_gauges.h"

#include <string.h>

#include "check.h"

static bool shows(struct wf_metrics *m, const char *line)
{
    WF_SCOPED_BUF(text, 1 << 20);
    wf_metrics_write(m, &text);
    return strstr(wf_buf_text(&text), line) != NULL;
}

static void a_region_speaks_with_one_voice_and_the_removed_vanish(void **state)
{
    static struct wf_gossip_view v = {
        .n = 5,
        .members = {{.member = {1, "a", "fra", true}, .digest = WF_AGREEMENT_DIFFERS},
                    {.member = {2, "b", "iad", true}, .hears = {{9, 90, WF_SIGHT_SILENT}}},
                    {.member = {3, "c", "iad", true}, .hears = {{80000, 10, WF_SIGHT_HEARD}}},
                    {.member = {4, "d", "iad", true}, .hears = {{90000, 0, WF_SIGHT_HEARD}}},
                    {.member = {5, "e", "syd", true}, .hears = {{9, 0, WF_SIGHT_SILENT}}}}};
    static struct wf_gossip_gauges g;
    struct wf_metrics *m = g.metrics = wf_metrics_new();
    (void)state;
    wf_gossip_gauges_set(&g, &v);
    assert_true(shows(m, "seen{peer=\"a\",region=\"iad\"} 1\n"));
    assert_true(shows(m, "round_trip_seconds{peer=\"a\",region=\"iad\"} 0.085\n"));
    assert_true(shows(m, "loss_ratio{peer=\"a\",region=\"iad\"} 0.05\n"));
    assert_true(shows(m, "seen{peer=\"a\",region=\"syd\"} 0\n"));
    assert_true(shows(m, "digest_agrees{peer=\"a\"} 0\n"));
    assert_false(shows(m, "\"fra\"") || shows(m, "digest_agrees{peer=\"b\"}"));
    v.n = 4;
    wf_gossip_gauges_set(&g, &v);
    assert_false(shows(m, "\"syd\"") || shows(m, "\"e\""));
    wf_metrics_free(m);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_region_speaks_with_one_voice_and_the_removed_vanish)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
