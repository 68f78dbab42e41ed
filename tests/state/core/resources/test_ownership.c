// SPDX-License-Identifier: Apache-2.0
// Resources that a team owns, and the filter by teams.
#include "paging_rig.h"

#include "state/auth/grants.h"
#include "state/core/resources/ownership.h"

// chris owns the team db, and sam is its member. ricardo owns the team ui, and tia is its member.
static void make_teams(void)
{
    ok("chris", "create_team", "'team':{'name':'db','members':['sam','vic']}");
    ok("ricardo", "create_team", "'team':{'name':'ui','members':['tia']}");
}

static const Wf__Service *service(const char *name)
{
    Wf__GetServiceRequest q = WF__GET_SERVICE_REQUEST__INIT;

    q.name = name;
    return ((Wf__GetServiceResponse *)query(&rig.w, &q.base))->service;
}

static void members_manage_what_their_team_owns(void **state)
{
    (void)state;
    make_teams();
    ok("tia", "create_service", "'service':{'name':'pg','owner_team':'db'}");
    assert_string_equal(service("pg")->manager, "");
    ask("tia", "update_service", "'service':{'name':'pg','display_name':'Mine'}");
    refused(&rig.w, "NOT_MANAGER", "team db owns service pg: only its members or an admin");
    assert_int_equal(ask("vic", "update_service", "'service':{'name':'pg','display_name':'V'}"),
                     WF_PERMISSION_DENIED);
    ok("sam", "update_service", "'service':{'name':'pg','display_name':'Postgres'}");
    ok("sam", "create_route", "'route':{'name':'r','service':'pg','policy':'p','owner_team':'db'}");
    ok("chris", "delete_route", "'name':'r'");
    ok("sam", "rename_service", "'name':'pg','new_name':'sql'");

    assert_int_equal(ask("sam", "update_team", "'team':{'name':'db','members':['sam','tia']}"),
                     WF_PERMISSION_DENIED);
    ask("chris", "delete_team", "'name':'db'");
    refused(&rig.w, "STILL_USED", "service sql");
    ok("chris", "update_team", "'team':{'name':'db','members':['tia']}");
    assert_int_equal(ask("sam", "delete_service", "'name':'sql'"), WF_PERMISSION_DENIED);
    ok("tia", "delete_service", "'name':'sql'");
}

static void the_team_of_a_service_grants_nothing_and_follows_the_owner(void **state)
{
    (void)state;
    make_teams();
    ok("ada", "create_service", "'service':{'name':'pg','team':'db'}");
    assert_int_equal(ask("sam", "delete_service", "'name':'pg'"), WF_PERMISSION_DENIED);
    ok("ada", "create_service", "'service':{'name':'app','owner_team':'db'}");
    assert_string_equal(service("app")->team, "db");
    ok("ada", "update_service", "'service':{'name':'app','owner_team':'ui'}");
    assert_string_equal(service("app")->team, "ui");
    ok("ada", "update_service", "'service':{'name':'app','owner_team':'db','team':'ui'}");
    ok("ada", "update_service", "'service':{'name':'app','display_name':'App'}");
    assert_string_equal(service("app")->team, "ui");
}

static void a_change_set_without_the_field_keeps_the_owner_team(void **state)
{
    (void)state;
    make_teams();
    ok("sam", "create_service", "'service':{'name':'pg','owner_team':'db'}");
    ok("sam", "stage_changes",
       "'name':'s','changes':[{'change':{'config':{'action':'CONFIG_ACTION_UPDATED',"
       "'service':{'name':'pg','display_name':'Postgres'}}}}]");
    ok("sam", "apply_changes", "'name':'s','staged':1");
    assert_string_equal(service("pg")->display_name, "Postgres");
    assert_string_equal(service("pg")->owner_team, "db");
    assert_string_equal(service("pg")->team, "db");
}

static void the_end_of_the_policy_pages_the_owner_of_the_team(void **state)
{
    (void)state;
    make_teams();
    contact("sam", "SMS", "");
    contact("chris", "SMS", "");
    steps(STEP("sam", 60));
    ok("ada", "update_service",
       "'service':{'name':'web','owner_team':'db'},'update_mask':'manager,ownerTeam'");
    fire("a");
    got("0 sam SMS ALT-1");
    until(60);
    got("60 chris SMS ALT-1");
}

static void members_from_single_sign_on_are_listed_once(void **state)
{
    Wf__Team team = WF__TEAM__INIT;
    const char *const *members;
    struct wf_arena arena;

    (void)state;
    wf_arena_init_sure(&arena);
    team.members = (const char *[]){"sam", "tia"};
    team.synced_members = (const char *[]){"tia", "chris"};
    team.n_members = team.n_synced_members = 2;
    assert_int_equal(wf_team_members(&arena, &team, &members), 3);
    assert_string_equal(members[2], "chris");
    wf_arena_free(&arena);
}

static void lists_are_filtered_by_team(void **state)
{
    Wf__ListPoliciesRequest policies = WF__LIST_POLICIES_REQUEST__INIT;
    Wf__ListRoutesRequest routes = WF__LIST_ROUTES_REQUEST__INIT;
    Wf__ListAlertsRequest alerts = WF__LIST_ALERTS_REQUEST__INIT;
    Wf__ListTeamsRequest teams = WF__LIST_TEAMS_REQUEST__INIT;
    const char *team = "db";

    (void)state;
    make_teams();
    contact("sam", "SMS", "");
    steps(STEP("sam", 60));
    ok("ada", "update_service", "'service':{'name':'web','team':'db'}");
    ok("ada", "create_policy",
       "'policy':{'name':'q','owner_team':'ui','steps':[{'teams':['db']}]}");
    fire("a");
    got("0 sam SMS ALT-1");
    ok("ada", "create_route", "'route':{'name':'r','service':'web','policy':'p'}");
    policies.teams = routes.teams = alerts.teams = &team;
    policies.n_teams = routes.n_teams = alerts.n_teams = 1;
    alerts.open = alerts.count = alerts.all_ids = true;
    for (size_t of_db = 2; of_db-- > 0; team = "ui") {
        const Wf__ListPoliciesResponse *p = query(&rig.w, &policies.base);
        assert_int_equal(p->n_policies, 1);
        assert_string_equal(p->policies[0]->name, of_db ? "p" : "q");
        assert_int_equal(((Wf__ListRoutesResponse *)query(&rig.w, &routes.base))->n_routes, of_db);
        const Wf__ListAlertsResponse *a = query(&rig.w, &alerts.base);
        assert_int_equal(a->n_alert_ids, of_db);
        assert_int_equal(a->counts->triggered, of_db);
    }
    team = "typo";
    assert_null(query(&rig.w, &alerts.base));
    assert_int_equal(rig.w.err.code, WF_NOT_FOUND);
    teams.member = "tia";
    const Wf__ListTeamsResponse *t = query(&rig.w, &teams.base);
    assert_int_equal(t->n_teams, 1);
    assert_string_equal(t->teams[0]->name, "ui");
}

// The restricted team db owns the service pg. tia owns the service app, and was in db when she attached things to pg.
static void attach_and_leave(void)
{
    ok("chris", "create_team", "'team':{'name':'db','members':['sam','tia'],'restricted':true}");
    ok("ricardo", "create_team", "'team':{'name':'ui','members':['tia']}");
    ok("sam", "create_service", "'service':{'name':'pg','policy':'p','owner_team':'db'}");
    ok("tia", "create_service", "'service':{'name':'app','policy':'p'}");
    ok("tia", "create_route", "'route':{'name':'out','service':'pg','to_service':'app'}");
    ok("tia", "create_route", "'route':{'name':'in','service':'app','to_service':'pg'}");
    ok("tia", "create_hotline", "'hotline':{'name':'h','service':'pg','provider':'voice'}");
    ok("tia", "create_probe", "'probe':{'name':'b','service':'pg','url':'https://pg.example'}");
    ok("tia", "create_vital",
       "'vital':{'name':'pushed','service':'pg','source':'VITAL_SOURCE_PUSHED','bad_below':'1'}");
    ok("tia", "create_vital",
       "'vital':{'name':'up','probes':['b'],'source':'VITAL_SOURCE_AVAILABILITY','bad_below':'9'}");
    ok("tia", "create_stakeholder",
       "'stakeholder':{'name':'both','emails':['a@example.com'],'services':['pg','app']}");
    ok("tia", "create_stakeholder",
       "'stakeholder':{'name':'one','emails':['a@example.com'],'services':['pg']}");
    ok("tia", "create_holiday_calendar", "'holiday_calendar':{'name':'c','teams':['db','ui']}");
    ok("chris", "update_team", "'team':{'name':'db','members':['sam']}");
}

#define DENIED(...) assert_int_equal(ask(__VA_ARGS__), WF_PERMISSION_DENIED)

static void owners_delete_what_is_attached_to_their_service(void **state)
{
    static const char *const attached[][2] = {{"delete_route", "out"},      {"delete_route", "in"},
                                              {"delete_vital", "pushed"},   {"delete_vital", "up"},
                                              {"delete_probe", "b"},        {"delete_hotline", "h"},
                                              {"delete_stakeholder", "one"}};

    (void)state;
    attach_and_leave();
    DENIED("sam", "update_route", "'route':{'name':'out','position':3}");
    DENIED("sam", "delete_stakeholder", "'name':'both'");
    for (size_t i = 0; i < sizeof attached / sizeof *attached; i++) {
        DENIED("ricardo", attached[i][0], "'name':'%s'", attached[i][1]);
        ok("sam", attached[i][0], "'name':'%s'", attached[i][1]);
    }
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'job','service':'app','every':'3600s'}");
    ok("tia", "delete_heartbeat", "'name':'job'"); // a person owns app
}

static void a_team_takes_only_itself_out_of_a_list(void **state)
{
    (void)state;
    attach_and_leave();
    DENIED("sam", "delete_holiday_calendar", "'name':'c'");
    DENIED("sam", "update_holiday_calendar", "'holiday_calendar':{'name':'c','teams':['db']}");
    DENIED("sam", "update_holiday_calendar", "'holiday_calendar':{'name':'c','teams':['ui','']}");
    DENIED("sam", "update_holiday_calendar",
           "'holiday_calendar':{'name':'c','teams':['ui'],'manager':'sam'}");
    ok("sam", "update_holiday_calendar", "'holiday_calendar':{'name':'c','teams':['ui']}");
    DENIED("sam", "update_holiday_calendar", "'holiday_calendar':{'name':'c','teams':['ui','db']}");
    ok("ricardo", "update_holiday_calendar",
       "'holiday_calendar':{'name':'c'},'update_mask':'teams'");

    ok("sam", "update_stakeholder", "'stakeholder':{'name':'both','services':['app']}");
    // Without services, it would receive the updates of all.
    DENIED("sam", "update_stakeholder", "'stakeholder':{'name':'one'},'update_mask':'services'");
}

static void an_outsider_moves_nothing_away_from_a_restricted_service(void **state)
{
    (void)state;
    attach_and_leave();
    ask("tia", "update_hotline", "'hotline':{'name':'h','service':'app'}");
    refused(&rig.w, "NOT_MANAGER", "service pg is restricted");
    DENIED("tia", "update_route", "'route':{'name':'out','service':'app','to_service':'web'}");
    DENIED("tia", "update_probe", "'probe':{'name':'b'},'update_mask':'service'");
    ok("tia", "update_route", "'route':{'name':'in','to_service':'web'}");
    ok("ada", "update_probe", "'probe':{'name':'b','service':'app'}");
    ok("chris", "update_team", "'team':{'name':'db'},'update_mask':'restricted'");
    ok("tia", "update_hotline", "'hotline':{'name':'h','service':'app'}");
}

static int open_at_schema_4(void **state)
{
    int newest = world_schema;

    world_schema = 4;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void schema_4_keeps_the_released_rules(void **state)
{
    (void)state;
    attach_and_leave();
    DENIED("sam", "delete_route", "'name':'out'");
    DENIED("sam", "update_holiday_calendar", "'holiday_calendar':{'name':'c','teams':['ui']}");
    ok("tia", "update_probe", "'probe':{'name':'b','service':'app'}");
    ok("sam", "delete_hotline", "'name':'h'");
}

static void a_probes_owner_takes_over_no_health_metric(void **state)
{
    static const char metric[] = "'vital':{'name':'%s','service':'pg','probes':[%s],"
                                 "'source':'VITAL_SOURCE_AVAILABILITY','bad_below':'9'}";

    (void)state;
    attach_and_leave();
    ok("tia", "create_probe", "'probe':{'name':'a','service':'app','url':'https://app.example'}");
    ok("sam", "create_vital", metric, "one", "'a'");
    DENIED("tia", "delete_vital", "'name':'one'");
    ok("sam", "delete_vital", "'name':'one'");
    ok("sam", "create_vital", metric, "two", "'a','b'");
    ok("tia", "update_vital", "'vital':{'name':'two','probes':['b']}");
    assert_string_equal(wf_grant_monitor_maker(&rig.w.s->db, &rig.w.s->arena, "vital/two"), "sam");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(members_manage_what_their_team_owns),
        PAGING_TEST(the_team_of_a_service_grants_nothing_and_follows_the_owner),
        PAGING_TEST(a_change_set_without_the_field_keeps_the_owner_team),
        PAGING_TEST(the_end_of_the_policy_pages_the_owner_of_the_team),
        cmocka_unit_test(members_from_single_sign_on_are_listed_once),
        PAGING_TEST(lists_are_filtered_by_team),
        PAGING_TEST(owners_delete_what_is_attached_to_their_service),
        PAGING_TEST(a_team_takes_only_itself_out_of_a_list),
        PAGING_TEST(a_probes_owner_takes_over_no_health_metric),
        PAGING_TEST(an_outsider_moves_nothing_away_from_a_restricted_service),
        cmocka_unit_test_setup_teardown(schema_4_keeps_the_released_rules, open_at_schema_4,
                                        rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
