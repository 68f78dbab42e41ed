// SPDX-License-Identifier: Apache-2.0
// The alerts of lasting problems, and their acceptance.
#include <stdio.h>
#include <string.h>

#include "paging_rig.h"
#include "thief.h"
#include "domain/wording/problems.h"
#include "state/self_monitoring/owners.h"

#define LOW_RULE "{'urgency':'URGENCY_LOW'}"

static void lasts(const char *key, bool urgent)
{
    ok(NULL, "problems",
       "'lasting':[{'key':'%s','urgent':%s,'summary':'It fails','subjects':['service db']}]", key,
       urgent ? "true" : "false");
}

static int accept_for(const char *who, int number, int seconds)
{
    return ask(who, "accept_problem", "'alert_id':'ALT-%d','duration':'%ds'", number, seconds);
}

static void skip_messages(void)
{
    while (next_message())
        continue;
}

static void begin_with_problem(const char *key, bool urgent)
{
    contact("ada", "NTFY", AFTER(0) "," LOW_RULE);
    lasts(key, urgent);
    until(1);
    got("0 ada NTFY ALT-1");
}

static void a_problem_has_one_alert_until_it_ends(void **state)
{
    (void)state;
    begin_with_problem("problem/x", true);
    lasts("problem/x", true);
    until(100);
    got("nothing");
    ok(NULL, "problems", "'ended':['problem/x']");
    assert_non_null(alert(1)->resolved_at);
}

static void the_owner_of_the_resource_is_told_once(void **state)
{
    (void)state;
    contact("ada", "SMS", AFTER(0));
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "SMS", ""));
    ok("sam", "create_service", "'service':{'name':'db'}");
    lasts("problem/x", true);
    lasts("problem/x", true);
    until(100);
    unsigned notices = 0;
    for (const struct message *m; (m = next_message());)
        notices += strstr(m->line, "sam SMS It fails") != NULL;
    assert_int_equal(notices, 1);
}

static void an_accepted_problem_returns_after_its_time(void **state)
{
    (void)state;
    begin_with_problem("problem/x", true);
    assert_int_equal(accept_for("ada", 1, 999), WF_OK);
    assert_non_null(alert(1)->resolved_at);
    lasts("problem/x", true);
    until(1100);
    got("1000 ada NTFY ALT-2");
    assert_string_equal(alert(2)->signal->key, "problem/x");
}

static void an_accepted_problem_that_has_ended_does_not_return(void **state)
{
    (void)state;
    begin_with_problem("problem/x", true);
    assert_int_equal(accept_for("ada", 1, 999), WF_OK);
    ok(NULL, "problems", "'ended':['problem/x']");
    until(2000);
    assert_int_equal(recorded("ALT-2"), 0);
}

static void an_acceptance_ends_when_the_problem_becomes_urgent(void **state)
{
    (void)state;
    begin_with_problem("problem/x", false);
    assert_int_equal(accept_for("ada", 1, 999), WF_OK);
    until(100);
    lasts("problem/x", true);
    until(2000);
    got("100 ada NTFY ALT-2");
    assert_int_equal(alert(2)->urgency, WF__URGENCY__HIGH);
}

static void only_operators_accept_and_only_problems(void **state)
{
    (void)state;
    begin_with_problem("problem/x", true);
    assert_int_equal(accept_for("sam", 1, 60), WF_PERMISSION_DENIED);
    assert_int_equal(accept_for("vic", 1, 60), WF_PERMISSION_DENIED);
    assert_int_equal(accept_for("ada", 1, 91 * 86400), WF_INVALID_ARGUMENT);
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 600));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    assert_int_equal(accept_for("sam", 1, 60), WF_OK);
    fire("problem/y");
    assert_int_equal(accept_for("ada", 2, 60), WF_NOT_FOUND);
    until(2);
    skip_messages();
}

static void failing_backups_of_several_servers_are_one_alert(void **state)
{
    (void)state;
    begin_with_problem("backup/fra", false);
    ok(NULL, "liveness",
       "'members':[{'name':'iad','health':'MEMBER_HEALTH_UP','backups_fail':true}]");
    until(1000);
    assert_int_equal(recorded("ALT-2"), 0);
}

static void the_next_outage_is_not_accepted(void **state)
{
    (void)state;
    begin_with_problem("problem/x", true);
    assert_int_equal(accept_for("ada", 1, 999), WF_OK);
    ok(NULL, "problems", "'ended':['problem/x']");
    until(100);
    lasts("problem/x", true);
    until(2000);
    got("100 ada NTFY ALT-2");
}

static void revoking_a_credential_ends_its_acceptance(void **state)
{
    (void)state;
    steal();
    begin_with_problem("problem/x", true);
    steps(STEP("tia", 600));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    assert_int_equal(accept_for(THIEF, 1, 9999), WF_OK);
    revoke_at(100);
    until(101);
    got("100 ada NTFY ALT-2");
}

static void a_users_alert_cannot_pose_as_a_problem(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 600));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    ok("tia", "trigger_alert",
       "'service':'watchfire','signal':{'key':'deserted/web','summary':'x','source':'Watchfire'}");
    until(1);
    skip_messages();
    assert_int_equal(accept_for("ada", 1, 60), WF_NOT_FOUND);
}

static int open_number(const char *key)
{
    return (int)wf_owners_find(&rig.w.s->db, key);
}

static void every_lasting_kind_returns_until_its_problem_ends(void **state)
{
    (void)state;
    int now = 0;
    contact("ada", "NTFY", AFTER(0) "," LOW_RULE);
    for (const struct wf_problem *p = wf_problems; p < wf_problems + WF_PROBLEM_CODES; p++) {
        char key[64];
        if (!p->alert.prefix || wf_alert_follows_findings(p->alert.prefix))
            continue;
        (void)snprintf(key, sizeof key, "%sx", p->alert.prefix);
        lasts(key, false);
        act("sam", "resolve", open_number(key));
        until(now += 30);
        assert_int_equal(open_number(key) == 0, p->is_event);
        if (!p->is_event)
            act("sam", "resolve", open_number(key));
        ok(NULL, "problems", "'ended':['%s']", key);
        until(now += 100);
        assert_int_equal(open_number(key), 0);
        skip_messages();
    }
}

static void accepting_quiets_an_alert_that_has_returned(void **state)
{
    (void)state;
    begin_with_problem("path/dns", true);
    until(100);
    act("ada", "resolve", 1);
    until(130);
    got("130 ada NTFY ALT-2");
    assert_int_equal(accept_for("ada", 2, 1000), WF_OK);
    until(1200);
    got("1130 ada NTFY ALT-3");
}

static void make_sam_the_operator(void)
{
    contact("sam", "NTFY", AFTER(0) "," LOW_RULE);
    steps(STEP("sam", 6000));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
}

static void silence(const char *who, const char *scope)
{
    char end[WF_RFC3339_SIZE];

    ok(who, "create_silence", "'silence':{'name':'quiet','ends_at':'%s',%s}",
       wf_rfc3339(rig.w.now + 9000000, end), scope);
}

static void operators_hear_of_another_users_silence(void **state)
{
    (void)state;
    make_sam_the_operator();
    silence("tia", "'matchers':['severity=critical','service=~web|watchfire']");
    until(1);
    assert_non_null(strstr(next_message()->line, "sam NTFY tia has silenced self-monitoring"));
    lasts("region/x", true);
    until(500);
    got("1 sam NTFY tia has silenced the self-monitoring alert ALT-1: It fails");
}

static void an_operators_own_silence_is_quiet(void **state)
{
    (void)state;
    make_sam_the_operator();
    silence("sam", "'service':'watchfire'");
    lasts("region/x", true);
    until(500);
    got("nothing");
}

static void operators_hear_of_another_users_snooze_and_merge(void **state)
{
    (void)state;
    make_sam_the_operator();
    lasts("region/x", true);
    fire("a");
    until(100);
    skip_messages();
    act("sam", "snooze", 1);
    got("nothing");
    act("tia", "snooze", 1);
    got("100 sam NTFY tia has snoozed the self-monitoring alert ALT-1: It fails");
    ok("tia", "merge_alert", "'alert_id':'ALT-1','into':'ALT-2'");
    got("100 sam NTFY tia has merged the self-monitoring alert ALT-1: It fails");
}

static void a_silence_that_does_not_name_them_spares_own_alerts(void **state)
{
    static const char *const scopes[] = {"'matchers':['severity=critical']",
                                         "'matchers':['service=~.+']",
                                         "'matchers':['service!=db','summary=~.+']"};

    for (size_t i = 0; i < sizeof scopes / sizeof *scopes; i++) {
        make_sam_the_operator();
        silence("tia", scopes[i]);
        lasts("region/x", true);
        until(500);
        got("0 sam NTFY ALT-1");
        rig_close(state);
        rig_open(state);
    }
}

static void it_covers_them_at_schema_9(void **state)
{
    rig_close(state);
    world_schema = 9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    make_sam_the_operator();
    silence("sam", "'matchers':['severity=critical']");
    lasts("region/x", true);
    until(500);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(every_lasting_kind_returns_until_its_problem_ends),
        PAGING_TEST(accepting_quiets_an_alert_that_has_returned),
        PAGING_TEST(operators_hear_of_another_users_silence),
        PAGING_TEST(an_operators_own_silence_is_quiet),
        PAGING_TEST(operators_hear_of_another_users_snooze_and_merge),
        PAGING_TEST(a_problem_has_one_alert_until_it_ends),
        PAGING_TEST(the_owner_of_the_resource_is_told_once),
        PAGING_TEST(an_accepted_problem_returns_after_its_time),
        PAGING_TEST(an_accepted_problem_that_has_ended_does_not_return),
        PAGING_TEST(an_acceptance_ends_when_the_problem_becomes_urgent),
        PAGING_TEST(only_operators_accept_and_only_problems),
        PAGING_TEST(failing_backups_of_several_servers_are_one_alert),
        PAGING_TEST(the_next_outage_is_not_accepted),
        PAGING_TEST(revoking_a_credential_ends_its_acceptance),
        PAGING_TEST(a_users_alert_cannot_pose_as_a_problem),
        PAGING_TEST(a_silence_that_does_not_name_them_spares_own_alerts),
        PAGING_TEST(it_covers_them_at_schema_9),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
