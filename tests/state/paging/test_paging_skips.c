// SPDX-License-Identifier: Apache-2.0
// Skipped commands, alerts and timers. A trace names the work, as it does before a real crash.
#include "paging_rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "state/core/skips.h"

#define ITEM(key, ends)                                                                            \
    "{'action':1,'ends_ms':" #ends ",'signal':{'key':'" key "','summary':'" key "'}}"

static Wf__SkippedWork found;
static const char *wanted;

static void on_work(const Wf__SkippedWork *work)
{
    if (work && found.key == 0 && strcmp(work->description, wanted) == 0) {
        found = *work;
        found.description = wanted;
    }
}

// The wrong digest rolls the entry back, like a crash.
static int trace(struct wf_bytes command)
{
    static const uint8_t wrong[WF_HASH_SIZE];
    struct wf_bytes result;
    const struct wf_state_batch batch = {.index = wf_state_applied(rig.w.s) + 1,
                                         .term = 1,
                                         .time = rig.w.now,
                                         .commands = &command,
                                         .n = 1,
                                         .digest = wrong,
                                         .trace = on_work};

    found.key = 0;
    assert_int_equal(wf_state_apply(rig.w.s, &batch, &result, &rig.w.err), WF_DATA_LOSS);
    assert_int_not_equal(found.key, 0);
    return WF_OK;
}

static int skip_found(void)
{
    return ask(NULL, "skip",
               "'index':9,'admin':'ada','work':[{'key':'%llu','retry_key':'%llu',"
               "'description':'%s'}]",
               (unsigned long long)found.key, (unsigned long long)found.retry_key, wanted);
}

static void begin(const char *description)
{
    wanted = description;
    contact("ada", "NTFY", AFTER(0));
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    steps(STEP("sam", 300) "," STEP("tia", 7200));
}

static void the_rest_of_an_entry_is_kept(void **state)
{
    static const char *const titles[] = {"first", "poison", "last"};
    struct wf_bytes commands[3], results[3];

    (void)state;
    begin("one DeclareIncident request");
    for (int i = 0; i < 3; i++) {
        Wf__DeclareIncidentRequest request = WF__DECLARE_INCIDENT_REQUEST__INIT;
        request.title = titles[i];
        commands[i].data = world_pack(&rig.w, "ricardo", &request.base, &commands[i].len);
    }
    trace(commands[1]);
    assert_int_equal(skip_found(), WF_OK);
    got("0 ada NTFY ALT-1");
    assert_int_equal(world_batch(&rig.w, commands, 3, results), WF_OK);
    assert_string_equal(incident(&rig.w, "INC-1")->title, "first");
    assert_string_equal(incident(&rig.w, "INC-2")->title, "last");
    world_apply(&rig.w, commands[1].data, commands[1].len);
    refused(&rig.w, "SKIPPED", "an admin has blocked it");
    for (int i = 0; i < 3; i++)
        free((void *)commands[i].data);
}

static void the_other_alerts_of_a_request_are_kept(void **state)
{
    (void)state;
    begin("an alert of service web");
    rig.elsewhere = trace;
    ok(NULL, "intake", "'key_hash':" KEY ",'items':[" ITEM("poison", 1) "," ITEM("disk", 1) "]");
    assert_int_equal(skip_found(), WF_OK);
    got("0 ada NTFY ALT-1");
    ok(NULL, "intake", "'key_hash':" KEY ",'items':[" ITEM("disk", 2) "," ITEM("poison", 2) "]");
    got("0 sam NTFY ALT-2");
    ask(NULL, "intake", "'key_hash':" KEY ",'items':[" ITEM("poison", 3) "]");
    refused(&rig.w, "SKIPPED", "");
    assert_int_equal(recorded("poison"), 0);
}

static void a_skipped_escalation_waits_and_is_not_forgotten(void **state)
{
    (void)state;
    begin("the escalation of ALT-1");
    fire("disk");
    got("0 sam NTFY ALT-1");
    until(299);
    world_pass(&rig.w, 1);
    trace(wf_state_tick(rig.w.s));
    assert_int_equal(skip_found(), WF_OK);
    got("300 ada NTFY ALT-2");
    act("ada", "resolve", 2);
    until(3910);
    got("360 ada NTFY ALT-3"); // a lasting problem comes back
    assert_int_equal(ask("sam", "unskip_work", "%s", ""), WF_PERMISSION_DENIED);
    ok("ada", "unskip_work", "%s", "");
    assert_int_equal(alert(3)->state, WF__ALERT_STATE__RESOLVED);
    until(3970);
    got("3960 tia NTFY ALT-1");
}

static void one_skip_covers_the_repeats_of_a_nodes_command(void **state)
{
    (void)state;
    begin("all alerts about the problems that `watchfire doctor` finds");
    rig.elsewhere = trace;
    ok(NULL, "problems", "'working':['%s']", "schedule a");
    assert_int_equal(skip_found(), WF_OK);
    got("0 ada NTFY ALT-1");
    ask(NULL, "problems", "'working':['schedule a','%s']", "schedule b");
    refused(&rig.w, "SKIPPED", "");
}

static void skipped_outcomes_are_those_of_one_page(void **state)
{
    (void)state;
    begin("all outcomes of page 99");
    rig.elsewhere = trace;
    ok(NULL, "outcome", "'page':99,'attempt':%d,'outcome':1", 1);
    assert_int_equal(skip_found(), WF_OK);
    until(60);
    got("0 ada NTFY ALT-1"); // once, so its outcome was stored
    ask(NULL, "outcome", "'page':99,'attempt':%d,'outcome':3", 2);
    refused(&rig.w, "SKIPPED", "");
}

static void a_probe_knows_that_its_verdicts_are_skipped(void **state)
{
    (void)state;
    begin("all verdicts of probe shop");
    rig.elsewhere = trace;
    ok(NULL, "probe_verdict", "'changed':{'probe':'%s'}", "shop");
    assert_int_equal(skip_found(), WF_OK);
    got("0 ada NTFY ALT-1");
    assert_true(wf_skips_has_verdicts(&rig.w.s->db, "shop"));
    assert_false(wf_skips_has_verdicts(&rig.w.s->db, "blog"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_rest_of_an_entry_is_kept),
        PAGING_TEST(the_other_alerts_of_a_request_are_kept),
        PAGING_TEST(a_skipped_escalation_waits_and_is_not_forgotten),
        PAGING_TEST(one_skip_covers_the_repeats_of_a_nodes_command),
        PAGING_TEST(skipped_outcomes_are_those_of_one_page),
        PAGING_TEST(a_probe_knows_that_its_verdicts_are_skipped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
