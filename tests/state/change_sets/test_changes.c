// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/resources.h"
#include "base/limits/state.h"

#define CHANGE(action, word, fields)                                                               \
    "{'change':{'config':{'action':'CONFIG_ACTION_" #action "','" #word "':{" fields "}}}}"
#define TEAM(name) CHANGE(CREATED, team, "'name':'" name "'")
#define stage(who, staged, changes)                                                                \
    ok(who, "stage_changes", "'name':'x','staged':%d,'changes':[%s]", staged, changes)

static int apply(const char *who, int staged)
{
    return ask(who, "apply_changes", "'name':'x','staged':%d", staged);
}

static bool has_team(const char *name)
{
    Wf__GetTeamRequest r = WF__GET_TEAM_REQUEST__INIT;

    r.name = name;
    return query(&rig.w, &r.base) != NULL;
}

static void a_change_waits_for_what_it_needs(void **state)
{
    (void)state;
    stage("ada", 0, CHANGE(DELETED, policy, "'name':'p'"));
    stage("ada", 1, CHANGE(UPDATED, service, "'name':'web','team':'a'"));
    stage("ada", 2, CHANGE(CREATED, team, "'name':'a','members':['kim']"));
    stage("ada", 3, CHANGE(CREATED, user, "'name':'kim','role':'ROLE_RESPONDER'"));
    ok("ada", "apply_changes", "'name':'x','staged':4,'dry_run':true");
    assert_false(has_team("a"));
    assert_int_equal(apply("ada", 4), WF_OK);
    assert_true(has_team("a"));
    assert_int_equal(recorded("deleted the policy p"), 1);
    assert_int_equal(apply("ada", 4), WF_ABORTED);
}

static void one_refusal_takes_all_back_and_names_the_cause(void **state)
{
    uint64_t events = count_events(&rig.w);

    (void)state;
    stage("sam", 0, TEAM("a") "," CHANGE(CREATED, service, "'name':'s','team':'b'"));
    stage("sam", 2, CHANGE(CREATED, team, "'name':'b','members':['nobody']"));
    assert_int_equal(apply("sam", 3), WF_NOT_FOUND);
    blamed(&rig.w, 0, "changes[2].team.members", 0);
    assert_int_equal(rig.w.result->n_messages, 1);
    assert_false(has_team("a"));
    assert_int_equal(count_events(&rig.w), events);
}

static void rights_are_those_at_the_index_of_applying(void **state)
{
    (void)state;
    set_user(&rig.w, "ada", "sam", 0, WF__ROLE__ADMIN);
    stage("sam", 0, CHANGE(DELETED, provider, "'name':'sms'"));
    stage("sam", 1, CHANGE(UPDATED, user, "'name':'sam','role':'ROLE_ADMIN'"));
    stage("sam", 2, CHANGE(UPDATED, service, "'name':'web'"));
    set_user(&rig.w, "ada", "sam", 0, WF__ROLE__RESPONDER);
    assert_int_equal(apply("sam", 3), WF_PERMISSION_DENIED);
    assert_int_equal(rig.w.result->n_messages, 3);
    assert_int_equal(apply("ada", 3), WF_ABORTED); // it is not hers
}

static void what_has_changed_since_refuses_all(void **state)
{
    (void)state;
    stage("ada", 0, TEAM("a") "," TEAM("b") "," CHANGE(UNSPECIFIED, team, "'name':'gone'"));
    stage("ada", 3, CHANGE(UNSPECIFIED, service, "'name':'web','revision':1"));
    ok("sam", "create_team", "'team':{'name':'b'}");
    assert_int_equal(apply("ada", 4), WF_ABORTED);
    blamed(&rig.w, 0, "changes[1]", 0);
    blamed(&rig.w, 1, "changes[2]", 0);
    blamed(&rig.w, 2, "changes[3].revision", 0);
    assert_false(has_team("a"));
}

static void other_changes_are_refused(void **state)
{
    (void)state;
    stage("ada", 0, "{},{'change':{'config':{}}}," CHANGE(CREATED, contact, ""));
    stage("ada", 3, CHANGE(DELETED, user, "'name':'sam'") "," CHANGE(UPDATED, override, ""));
    assert_int_equal(apply("ada", 5), WF_INVALID_ARGUMENT);
    assert_int_equal(rig.w.result->n_messages, 5);
}

static void what_is_staged_is_bounded_and_goes_away(void **state)
{
    (void)state;
    ok("sam", "stage_changes", "'name':'old','changes':[" TEAM("a") "]");
    for (int i = 0; i < WF_STAGED_PARTS_OF_ONE; i++)
        stage("sam", i, "{}");
    assert_int_equal(ask("sam", "apply_changes", "'name':'old','staged':1"), WF_ABORTED);
    ask("sam", "stage_changes", "'name':'x','staged':%d,'changes':[{}]", WF_STAGED_PARTS_OF_ONE);
    refused(&rig.w, "TOO_MANY", "parts");
    until(WF_STAGED_MS / 1000);
    apply("sam", WF_STAGED_PARTS_OF_ONE);
    refused(&rig.w, "NOT_STAGED", "has 0 changes");
}

static void a_token_does_not_share_its_owners_sets(void **state)
{
    Wf__ApplyChangesRequest r = WF__APPLY_CHANGES_REQUEST__INIT;

    (void)state;
    ok("ada", "create_token", "'request':{'name':'ci','role':'ROLE_RESPONDER'},'secret_hash':" KEY);
    stage("ada", 0, CHANGE(CREATED, user, "'name':'kim','role':'ROLE_ADMIN'"));
    r.name = "x";
    r.staged = 1;
    rig.w.token = 1;
    world_do(&rig.w, "ada", &r.base);
    refused(&rig.w, "NOT_STAGED", "has 0 changes");
}

static void patterns_count_as_work(void **state)
{
#define FOUR "'a=~b{999}','a=~b{999}','a=~b{999}','a=~b{999}'"
    (void)state;
    ok("sam", "create_service", "'service':{'name':'s'}");
    for (int i = 0; i < 60; i++)
        ok("sam", "stage_changes",
           "'name':'x','staged':%d,'changes':[" CHANGE(
               CREATED, route, "'name':'r%d','service':'s','to_label':'a','matchers':[%s]") "]",
           i, i, FOUR "," FOUR "," FOUR "," FOUR);
    assert_int_equal(apply("sam", 60), WF_INVALID_ARGUMENT);
    refused(&rig.w, "TOO_MANY", "would delay pages");
}

static void shifts_are_worked_out_once_for_many_overrides(void **state)
{
#define LAYER "{'users':['sam','tia'],'unit':1,'first_handover':'2012-01-01T00:18'}"
    enum { PAIRS = 2000 };
    static char minutes[6 * PAIRS + 1], users[4 * PAIRS + 1];
    int now = (int)(rig.began / 60000);

    (void)state;
    for (int i = 0; i < PAIRS; i++) {
        memcpy(minutes + 6 * i, ",60,60", 6);
        memcpy(users + 4 * i, ",1,2", 4);
    }
    ok("sam", "create_schedule",
       "'schedule':{'name':'s','time_zone':'UTC','layers':[" LAYER "," LAYER "]}},"
       "'plan':{'time_zones':'2026a','starts':%d,'ends':%d,'layers':["
       "{'minutes':[%s],'users':[%s]},{'minutes':[%d],'users':[1]}]",
       now, now + 120 * PAIRS, minutes + 1, users + 1, 120 * PAIRS);
    for (int i = 0; i < 40; i++)
        ok("sam", "stage_changes",
           "'name':'x','staged':%d,'changes':[" CHANGE(CREATED, override,
                                                       "'schedule':'s','user':'tia','instead_of':'"
                                                       "sam','starts_at':'2012-07-01T00:%02d:00Z',"
                                                       "'ends_at':'2012-07-01T00:%02d:30Z'") "]",
           i, i, i);
    ok("sam", "apply_changes", "'name':'x','staged':40,'dry_run':true");
    Wf__ApplyChangesResponse *r = wf__apply_changes_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    assert_in_range(r->size_percent, 1, 10);
    wf__apply_changes_response__free_unpacked(r, NULL);
    stage("sam", 40,
          CHANGE(CREATED, override,
                 "'schedule':'s','user':'ada','instead_of':'sam',"
                 "'starts_at':'2012-07-01T00:07:00Z','ends_at':'2012-07-01T00:07:10Z'"));
    apply("sam", 41);
    refused(&rig.w, "OVERLAPS", "tia is on call");
}

static void stage_teams(const char *who, int n)
{
    for (int i = 0; i < n; i++)
        ok(who, "stage_changes", "'name':'x','staged':%d,'changes':[" TEAM("t%d") "]", i, i);
}

static void dry_runs_use_up_a_share_of_the_time(void **state)
{
    int runs = 0;

    (void)state;
    stage_teams("sam", 100);
    stage_teams("tia", 1);
    while (runs < 10 &&
           ask("sam", "apply_changes", "'name':'x','staged':100,'dry_run':true") == WF_OK)
        runs++;
    refused(&rig.w, "CHANGES_TOO_OFTEN", "try again in");
    assert_int_equal(apply("tia", 1), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(apply("ada", 0), WF_OK);
    until(2);
    assert_int_equal(apply("sam", 100), WF_OK);
}

static void a_set_keeps_to_the_number_of_things(void **state)
{
    (void)state;
    stage_teams("ada", WF_TEAMS_MAX + 1);
    apply("ada", WF_TEAMS_MAX + 1);
    blamed(&rig.w, 0, "changes[5000].team.name", WF_TEAMS_MAX);
    ok("ada", "create_team", "'team':{'name':'old'}");
    stage("ada", WF_TEAMS_MAX + 1, CHANGE(DELETED, team, "'name':'old'"));
    apply("ada", WF_TEAMS_MAX + 2);
    assert_int_equal(rig.w.result->n_messages, 1);
}

static void contacts_follow_the_default_rules_of_their_user(void **state)
{
#define DEFAULT(channel, s)                                                                        \
    "{'channel':'CHANNEL_" #channel "','urgency':'URGENCY_HIGH','after':'" #s "s'}"
    (void)state;
    steps(STEP("sam", 3000));
    contact("sam", "SMS", "");
    int push = contact("sam", "NTFY", AFTER(10));
    stage("ada", 0,
          CHANGE(UPDATED, user,
                 "'name':'sam','role':'ROLE_RESPONDER','default_rules':[" DEFAULT(
                     SMS, 60) "," DEFAULT(VOICE, 120) "," DEFAULT(NTFY, 600) "]"));
    assert_int_equal(apply("ada", 1), WF_OK);
    contact("sam", "VOICE", "");
    fire("a");
    until(200);
    got("10 sam NTFY ALT-1");
    got("60 sam SMS ALT-1");
    got("120 sam VOICE ALT-1");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'ownRules'", push);
    until(700);
    got("600 sam NTFY ALT-1");
    ask("sam", "update_user", "'user':{'name':'sam','default_rules':[{}]}");
    blamed(&rig.w, 0, "user.default_rules[0]", 0);
}

static void too_much_work_changes_nothing(void **state)
{
    enum { PART = 200 };
    static char part[PART * 140];
    int staged = 1, len = 0;

    (void)state;
    for (int i = 0; i < PART; i++)
        len +=
            sprintf(part + len,
                    "," CHANGE(UPDATED, team, "'name':'b','manager':'sam','chat_channel':'%d'"), i);
    ok("sam", "create_team", "'team':{'name':'b'}");
    stage("sam", 0, TEAM("a"));
    for (; staged < WF_CHANGES_WORK_OF_ONE / 3; staged += PART)
        ok("sam", "stage_changes", "'name':'x','staged':%d,'changes':[%s]", staged, part + 1);
    apply("sam", staged);
    refused(&rig.w, "TOO_MANY", "would delay pages");
    assert_false(has_team("a"));
}

static void a_batch_is_atomic_and_earlier_batches_stay(void **state)
{
    static const char batch[] = "'name':'x','staged':4,'batch':[%s],'last_batch':%s";

    (void)state;
    stage("ada", 0, TEAM("a") "," TEAM("b"));
    stage("ada", 2, TEAM("c") "," TEAM("d"));
    until(WF_STAGED_MS / 1000 - 1);
    ok("ada", "apply_changes", batch, "3", "false");
    until(WF_STAGED_MS / 1000 + 1); // each batch renews the change set
    ok("sam", "create_team", "'team':{'name':'b'}");
    assert_int_equal(ask("ada", "apply_changes", batch, "2,1", "true"), WF_ABORTED);
    blamed(&rig.w, 0, "changes[1]", 0);
    assert_int_equal(ask("ada", "apply_changes", batch, "2,2", "true"), WF_INVALID_ARGUMENT);
    assert_int_equal(ask("ada", "apply_changes", batch, "2,4", "true"), WF_INVALID_ARGUMENT);
    assert_true(has_team("d") && !has_team("c"));
    ok("ada", "apply_changes", batch, "2,0", "true");
    assert_true(has_team("a") && has_team("c"));
    apply("ada", 4);
    refused(&rig.w, "NOT_STAGED", "has 0 changes");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_change_waits_for_what_it_needs),
        PAGING_TEST(one_refusal_takes_all_back_and_names_the_cause),
        PAGING_TEST(rights_are_those_at_the_index_of_applying),
        PAGING_TEST(what_has_changed_since_refuses_all),
        PAGING_TEST(other_changes_are_refused),
        PAGING_TEST(what_is_staged_is_bounded_and_goes_away),
        PAGING_TEST(a_token_does_not_share_its_owners_sets),
        PAGING_TEST(patterns_count_as_work),
        PAGING_TEST(shifts_are_worked_out_once_for_many_overrides),
        PAGING_TEST(dry_runs_use_up_a_share_of_the_time),
        PAGING_TEST(a_set_keeps_to_the_number_of_things),
        PAGING_TEST(contacts_follow_the_default_rules_of_their_user),
        PAGING_TEST(a_batch_is_atomic_and_earlier_batches_stay),
        PAGING_TEST(too_much_work_changes_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
