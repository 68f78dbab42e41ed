// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"
#include "state/probes/vital.h"

#define VITAL(name, more) "'vital':{'name':'" name "','source':'VITAL_SOURCE_PUSHED'," more "}"
#define PUSH(value)       "push_vital", "'name':'a','value':'%s'", value

// Reads later than the state's time, as a node without a quorum does.
static void reads(int later_s, const char *lacking, Wf__VitalLevel level, const char *words)
{
    struct wf_gauge g[WF_VITALS_MAX];
    struct wf_arena a;
    size_t n;
    wf_arena_init_sure(&a);
    assert_int_equal(wf_state_vitals(rig.w.r, &a, g, &n, NULL), WF_OK);
    assert_int_equal(n, 1);
    g->lacking = lacking;
    const Wf__VitalReading *r = wf_gauge_read(&a, g, rig.w.now + later_s * 1000);
    assert_string_equal(wf_arena_printf(&a, "%s: %s", r->value, r->why), words);
    assert_int_equal(r->level, level);
    wf_arena_free(&a);
}
#define READS(later_s, level, words) reads(later_s, NULL, WF__VITAL_LEVEL__##level, words)

static void thresholds_give_levels(void **state)
{
    (void)state;
    ok("sam", "create_vital",
       VITAL("a", "'badBelow':'-0.5','warnBelow':'0','warnAbove':'99.9','badAbove':'100'"));
    ok("sam", PUSH("0"));
    READS(0, GOOD, "0: ");
    ok("sam", PUSH("99.90000009"));
    READS(0, GOOD, "99.9: ");
    reads(0, "www", WF__VITAL_LEVEL__UNKNOWN, "99.9: too few results of probe www");
    ok("sam", PUSH("100"));
    READS(0, WARNING, "100: above 99.9");
    ok("sam", PUSH("-0.05"));
    READS(0, WARNING, "-0.05: below 0");
    ok("sam", PUSH("-999999999999.999999"));
    reads(0, "www", WF__VITAL_LEVEL__BAD, "-999999999999.999999: below -0.5");
}

static void stale_is_never_good(void **state)
{
    (void)state;
    ok("sam", "create_vital", VITAL("a", "'badAbove':'5'"));
    READS(0, UNKNOWN, ": nothing was pushed");
    until(7200);
    ok("sam", PUSH("1"));
    READS(300, GOOD, "1: ");
    READS(301, UNKNOWN, "1: stale");
    READS(-301, UNKNOWN, "1: stale");
    ok("sam", "delete_vital", "'name':'a'");
    ok("sam", "create_vital", VITAL("a", "'badAbove':'5'"));
    READS(0, UNKNOWN, ": nothing was pushed");
}

static void what_does_not_fit_is_refused(void **state)
{
    const char *wrong[] = {"", "NaN", "1e3", "-", "1 ", "1.2.3", "1000000000000"};
    (void)state;
    ask("sam", "create_vital", VITAL("a", "'unit':'apps'"));
    refused(&rig.w, "REQUIRED", "threshold");
    ask("sam", "create_vital", VITAL("a", "'badBelow':'99.9','warnBelow':'99'"));
    refused(&rig.w, "OUT_OF_RANGE", "must rise");
    ok("sam", "create_vital", VITAL("a", "'badAbove':'5','pushers':['bot','chris']"));
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        assert_int_equal(ask("sam", PUSH(wrong[i])), WF_INVALID_ARGUMENT);
    assert_int_equal(ask("tia", PUSH("1")), WF_PERMISSION_DENIED);
    READS(0, UNKNOWN, ": nothing was pushed");
    ok("chris", PUSH("1"));
    ok("ada", PUSH("1"));
    ok("sam", "create_vital", VITAL("b", "'badAbove':'5'"));
    ok("sam", "create_vital", VITAL("c", "'badAbove':'5'"));
    ask("ada", "create_vital", VITAL("d", "'badAbove':'5'"));
    refused(&rig.w, "TOO_MANY", "3 health metrics");
    ok("sam", "update_vital", VITAL("c", "'badAbove':'6'") ",'updateMask':'badAbove'");
}

// Asserts the last hour's numbers, each as "MINUTES_AGO:VALUE ".
static void last_hour_is(const char *expected)
{
    Wf__VitalReading r = WF__VITAL_READING__INIT;
    struct wf_gauge_history history;
    const char *text = "";
    struct wf_arena a;
    wf_arena_init_sure(&a);
    assert_int_equal(wf_state_vital_history(rig.w.r, "a", &history, NULL), WF_OK);
    wf_gauge_history_show(&a, &history, rig.w.now, &r);
    for (size_t i = 0; i < r.n_last_hour; i++)
        if (*r.last_hour[i])
            text = wf_arena_printf(&a, "%s%zu:%s ", text, WF_GAUGE_MINUTES - 1 - i, r.last_hour[i]);
    assert_string_equal(text, expected);
    wf_arena_free(&a);
}

static void the_last_hour_is_kept(void **state)
{
    (void)state;
    ok("sam", "create_vital", VITAL("a", "'badAbove':'5'"));
    ok("sam", PUSH("7"));
    ok("sam", PUSH("0"));
    until(120);
    ok("sam", PUSH("-999999999999.999999"));
    last_hour_is("2:0 0:-999999999999.999999 ");
    until(3600);
    ok("sam", PUSH("1.5"));
    last_hour_is("58:-999999999999.999999 0:1.5 ");
    ok("sam", "update_vital", "'vital':{'name':'a','unit':'ms'},'update_mask':'unit'");
    last_hour_is("");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(thresholds_give_levels),
        PAGING_TEST(stale_is_never_good),
        PAGING_TEST(the_last_hour_is_kept),
        PAGING_TEST(what_does_not_fit_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
