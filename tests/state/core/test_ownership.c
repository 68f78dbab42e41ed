// SPDX-License-Identifier: Apache-2.0
// Resources that a team owns, and the filter by teams.
#include "paging_rig.h"

#include "state/core/ownership.h"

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

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(members_manage_what_their_team_owns),
        PAGING_TEST(the_team_of_a_service_grants_nothing_and_follows_the_owner),
        PAGING_TEST(a_change_set_without_the_field_keeps_the_owner_team),
        PAGING_TEST(the_end_of_the_policy_pages_the_owner_of_the_team),
        cmocka_unit_test(members_from_single_sign_on_are_listed_once),
        PAGING_TEST(lists_are_filtered_by_team),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
