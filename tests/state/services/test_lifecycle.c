// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <string.h>

#include "base/version.h"

#define SERVICE(name, more) "'service':{'name':'" name "'," more "}"
#define AT(stage)           "'stage':'STAGE_" #stage "'"
#define POINT(name)         "{'name':'" name "','text':'Do " name "'}"
#define CHECK(point, more)  "set_check", "'name':'a','point':'" point "'," more

static Wf__GetReadinessResponse *readiness(const char *name)
{
    Wf__GetReadinessRequest q = WF__GET_READINESS_REQUEST__INIT;
    q.name = name;
    return query(&rig.w, &q.base);
}

static void production_needs_all_evidence(void **state)
{
    char points[11][16];
    (void)state;
    steps(STEP("sam", 60));
    ok("sam", "create_service",
       SERVICE("a", "'policy':'p','runbookUrl':'https://w/'," AT(PROTOTYPE)));
    ok("sam", "advance_service", "'name':'a'");
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "CHECKLIST_OPEN", "not ready for production: there is no evidence for code, ");
    ask("ada", "update_service", SERVICE("a", AT(PRODUCTION)));
    refused(&rig.w, "CHECKLIST_OPEN", "healing");
    Wf__GetReadinessResponse *r = readiness("a");
    assert_int_equal(r->stage, WF__STAGE__PRODUCTION);
    assert_int_equal(r->n_points, 11);
    for (int i = 0; i < 11; i++)
        strcpy(points[i], r->points[i]->point);
    for (int i = 0; i < 11; i++)
        ok("sam", CHECK("%s", "'evidence':'see the wiki'"), points[i]);
    ok("sam", CHECK("tls", "'reopen':true"));
    assert_int_equal(readiness("a")->entry->next_done, 10);
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "CHECKLIST_OPEN", "no evidence for tls");
    ok("sam", CHECK("tls", "'evidence':'https://example.org/'"));
    ok("sam", "advance_service", "'name':'a'");
    assert_int_equal(recorded("moved the service a to production"), 1);
}

#define COMPUTED_ONLY "'points':[" POINT("alerts") "," POINT("docs") "," POINT("board") "]"

static void type_evidence_for_computed_points(void)
{
    ok("ada", "create_checklist", "'checklist':{'name':'production'," COMPUTED_ONLY "}");
    ok("sam", "create_service", SERVICE("a", AT(DEVELOPMENT)));
    ok("sam", CHECK("alerts", "'evidence':'yes'"));
    ok("sam", CHECK("docs", "'evidence':'yes'"));
}

static void three_points_are_computed(void **state)
{
    (void)state;
    type_evidence_for_computed_points();
    assert_string_equal(readiness("a")->points[2]->evidence, "Its stage is development");
    assert_true(readiness("a")->points[0]->computed);
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "CHECKLIST_OPEN", "not ready for production: it has no escalation policy");
    ok("sam", "update_service", SERVICE("a", "'policy':'p','shadow':true"));
    assert_string_equal(readiness("a")->points[0]->missing, "Its escalation policy has no steps");
    steps(STEP("sam", 60));
    assert_non_null(strstr(readiness("a")->points[0]->missing, "shadow mode"));
    ok("sam", "update_service", SERVICE("a", "'shadow':false") ",'updateMask':'shadow'");
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "CHECKLIST_OPEN", "it has no runbook");
    ok("sam", "create_runbook", "'runbook':{'name':'r','service':'a','body':'Restart it'}");
    ok("sam", "advance_service", "'name':'a'");
    ok("sam", "delete_runbook", "'name':'r'");
    assert_int_equal(readiness("a")->entry->owed, 1);

    // Another stage means something else by these names.
    ok("ada", "create_checklist", "'checklist':{'name':'sunset'," COMPUTED_ONLY "}");
    ask("sam", "advance_service", "'name':'a'," AT(SUNSET));
    refused(&rig.w, "CHECKLIST_OPEN", "there is no evidence for board (");
}

static int open_at_schema_3(void **state)
{
    world_schema = WF_SCHEMA_3;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static int open_at_schema_4(void **state)
{
    world_schema = WF_SCHEMA_4;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void typed_evidence_is_a_recorded_waiver(void **state)
{
    (void)state;
    type_evidence_for_computed_points();
    assert_true(readiness("a")->points[0]->waived);
    assert_int_equal(readiness("a")->open, 0);
    ok("sam", "advance_service", "'name':'a'");
    assert_int_equal(
        recorded("waiving alerts (it has no escalation policy) and docs (it has no runbook)"), 1);

    ok("sam", "update_service", SERVICE("a", "'runbookUrl':'https://w/'," AT(DEVELOPMENT)));
    assert_false(readiness("a")->points[1]->waived);
    ok("sam", CHECK("alerts", "'reopen':true"));
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "CHECKLIST_OPEN", "it has no escalation policy");

    ok("sam", CHECK("alerts", "'evidence':'yes'"));
    ok("sam", "update_service", SERVICE("a", "'policy':'p'," AT(PRODUCTION)));
    ok("sam", "update_service", SERVICE("a", "'displayName':'A'"));
    assert_int_equal(recorded("waiving alerts (its escalation policy has no steps)"), 1);
}

static void before_the_migration_they_take_evidence(void **state)
{
    (void)state;
    type_evidence_for_computed_points();
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "CHECKLIST_OPEN", "there is no evidence for board");
    ok("sam", CHECK("board", "'evidence':'yes'"));
    ok("sam", "advance_service", "'name':'a'");
}

static void no_way_leads_around_a_checklist(void **state)
{
    (void)state;
    ok("sam", "create_service", SERVICE("a", AT(PROTOTYPE)));
    ok("sam", "advance_service", "'name':'a'," AT(DEPRECATED));
    ask("sam", "advance_service", "'name':'a'," AT(PRODUCTION));
    refused(&rig.w, "CHECKLIST_OPEN", "production");
    ask("sam", "update_service", SERVICE("a", "'team':''") ",'updateMask':'stage'");
    refused(&rig.w, "REQUIRED", "stays on the board");
    ask("sam", "create_checklist", "'checklist':{'name':'production'}");
    refused(&rig.w, "ROLE_TOO_LOW", "");
}

static void what_runs_already_owes_its_points(void **state)
{
    (void)state;
    ask("ada", "advance_service", "'name':'web'");
    refused(&rig.w, "REQUIRED", "has no stage yet");
    ok("ada", "advance_service", "'name':'web'," AT(PRODUCTION));
    assert_int_equal(readiness("web")->stage, WF__STAGE__PRODUCTION);
    assert_int_equal(readiness("web")->entry->owed, 10);
    ok("ada", "update_service", SERVICE("web", "'boardGroup':'kernel'"));
    ok("ada", "create_checklist", "'checklist':{'name':'production','points':[" POINT("x") "]}");
    assert_int_equal(readiness("web")->entry->owed, 1);
    ok("ada", "delete_checklist", "'name':'production'");
    assert_int_equal(readiness("web")->entry->owed, 10);
}

static void an_owner_sets_their_point_only(void **state)
{
    (void)state;
    ok("sam", "create_service", SERVICE("a", AT(DEVELOPMENT)));
    ask("chris", CHECK("tls", "'evidence':'e'"));
    refused(&rig.w, "NOT_MANAGER", "");
    ok("sam", CHECK("tls", "'owner':'chris'"));
    assert_int_equal(readiness("a")->open, 10);
    ok("chris", CHECK("tls", "'evidence':'e'"));
    assert_string_equal(readiness("a")->points[5]->owner, "chris");
    ask("chris", CHECK("logs", "'owner':'chris'"));
    refused(&rig.w, "NOT_MANAGER", "");
    ask("chris", "advance_service", "'name':'a'," AT(SUNSET));
    refused(&rig.w, "NOT_MANAGER", "");
}

static void what_does_not_fit_is_refused(void **state)
{
    (void)state;
    ok("sam", "create_service", SERVICE("a", AT(SUNSET)));
    ask("sam", "advance_service", "'name':'a'");
    refused(&rig.w, "REQUIRED", "in its last stage");
    ask("sam", CHECK("tsl", "'evidence':'e'"));
    refused(&rig.w, "UNKNOWN_NAME", "no checklist has an item \"tsl\"");
    ask("sam", CHECK("tls", "'owner':'nobody'"));
    refused(&rig.w, "UNKNOWN_USER", "nobody");
    ask("sam", CHECK("tls", "'evidence':'%0401d'"), 0);
    refused(&rig.w, "TOO_LONG", "evidence");
    assert_int_equal(
        ask("sam", "update_service", SERVICE("a", "'checks':[{'point':'tls','evidence':'e'}]")),
        WF_INVALID_ARGUMENT);
    ask("ada", "create_checklist", "'checklist':{'name':'beta'}");
    refused(&rig.w, "OUT_OF_RANGE", "name of its stage");
    assert_int_equal(ask("ada", "create_checklist",
                         "'checklist':{'name':'sunset','points':[" POINT("x") "," POINT("x") "]}"),
                     WF_INVALID_ARGUMENT);
}

static void the_board_is_by_stage_and_name(void **state)
{
    Wf__GetBoardRequest q = WF__GET_BOARD_REQUEST__INIT;
    char token[80] = "", names[80] = "";
    (void)state;
    ok("sam", "create_service", SERVICE("a", AT(SUNSET)));
    ok("sam", "create_service", SERVICE("b", AT(PROTOTYPE)));
    ok("sam", "create_service", SERVICE("9", AT(PROTOTYPE)));
    ok("sam", "create_service", SERVICE("z", AT(PRODUCTION)));
    ok("sam", "delete_service", "'name':'z'");
    ok("sam", "create_service", SERVICE("z", "'team':''"));
    q.page_size = 2;
    q.page_token = token;
    do {
        Wf__GetBoardResponse *r = query(&rig.w, &q.base);
        for (size_t i = 0; i < r->n_entries; i++)
            strcat(strcat(names, r->entries[i]->service), " ");
        strcpy(token, r->next_page_token);
    } while (*token);
    assert_string_equal(names, "web z 9 b a ");
}

static void sunset_is_celebrated_once(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','chatChannel':'#all'}");
    ok("ada", "create_team", "'team':{'name':'runtime','chatChannel':'#runtime'}");
    ok("sam", "create_service", SERVICE("gone", AT(SUNSET)));
    ok("sam", "create_service", SERVICE("a", "'team':'runtime'," AT(DEACTIVATED)));
    until(3 * 86400);
    ok("sam", "advance_service", "'name':'a'");
    ok("sam", "update_service", SERVICE("a", "'boardGroup':'other'"));
    until(3 * 86400 + 10);
    for (int channel = 0; channel < 2; channel++) {
        const struct message *m = next_message();
        assert_non_null(m);
        assert_non_null(strstr(m->line, "a has reached Sunset after 3 days on the board"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(production_needs_all_evidence),
        cmocka_unit_test_setup_teardown(three_points_are_computed, open_at_schema_4, rig_close),
        PAGING_TEST(typed_evidence_is_a_recorded_waiver),
        cmocka_unit_test_setup_teardown(before_the_migration_they_take_evidence, open_at_schema_3,
                                        rig_close),
        PAGING_TEST(no_way_leads_around_a_checklist),
        PAGING_TEST(what_runs_already_owes_its_points),
        PAGING_TEST(an_owner_sets_their_point_only),
        PAGING_TEST(what_does_not_fit_is_refused),
        PAGING_TEST(the_board_is_by_stage_and_name),
        PAGING_TEST(sunset_is_celebrated_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
