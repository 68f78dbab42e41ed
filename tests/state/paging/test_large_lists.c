// SPDX-License-Identifier: Apache-2.0
// The filters that spare a client from reading whole lists.
#include <glib.h>

#include "base/limits/reports.h"
#include "paging_rig.h"
#include "state/core/queries/reader.h"
#include "query/reports/tally.h"

static size_t teams_matching(const char *search)
{
    Wf__ListTeamsRequest q = WF__LIST_TEAMS_REQUEST__INIT;
    q.search = search;
    return ((const Wf__ListTeamsResponse *)query(&rig.w, &q.base))->n_teams;
}

static void a_search_needs_every_word_and_ignores_case(void **state)
{
    (void)state;
    ok("ada", "create_team",
       "'team':{'name':'api','display_name':'Équipe Nord','members':['sam']}");
    ok("ada", "create_team", "'team':{'name':'api-2','members':['sam','tia']}");
    assert_int_equal(teams_matching("API"), 2);
    assert_int_equal(teams_matching(" api  tia "), 1);
    assert_int_equal(teams_matching("nord équipe"), 1);
    assert_int_equal(teams_matching("nord tia"), 0);
    assert_int_equal(teams_matching("\"Api\""), 1);
    assert_int_equal(teams_matching("\"équipe nord\""), 1);
    assert_int_equal(teams_matching("\"sam\""), 0);
    assert_int_equal(teams_matching("\""), 0);
    assert_int_equal(teams_matching("%"), 0);
}

static const char *paged_in_vain_by(const char *user)
{
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;
    q.users = &user;
    q.n_users = 1;
    const Wf__ListRisksResponse *r = query(&rig.w, &q.base);
    assert_in_range(r->n_risks, 0, 1);
    return r->n_risks ? r->risks[0]->where : "";
}

static void a_named_user_is_a_risk_only_if_paged_and_unreachable(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'api','manager':'tia','members':['sam']}");
    steps("{'users':['chris']},{'teams':['api']}");
    assert_string_equal(paged_in_vain_by("chris"), "policy p");
    assert_string_equal(paged_in_vain_by("sam"), "policy p");
    assert_string_equal(paged_in_vain_by("tia"), "");
    assert_string_equal(paged_in_vain_by("unknown"), "");
    steps("{'managers_of':['api']}");
    assert_string_equal(paged_in_vain_by("sam"), "");
    assert_string_equal(paged_in_vain_by("tia"), "policy p");
    contact("tia", "NTFY", "");
    assert_string_equal(paged_in_vain_by("tia"), "");
}

static void every_member_of_a_large_team_is_checked(void **state)
{
    (void)state;
    enum { MEMBERS = 120 };
    WF_SCOPED_BUF(members, WF_COMMAND_MAX);
    for (int i = 0; i < MEMBERS; i++) {
        ok("ada", "grant_role", "'name':'u%d','role':'ROLE_RESPONDER'", i);
        wf_buf_printf(&members, "%s'u%d'", i ? "," : "", i);
    }
    ok("ada", "create_team", "'team':{'name':'all','members':[%s]}", wf_buf_text(&members));
    steps("{'teams':['all']}");
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;
    assert_int_equal(((const Wf__ListRisksResponse *)query(&rig.w, &q.base))->n_risks, MEMBERS);
}

enum { TEAMS = 5, TEAM_SIZE = 150, PEOPLE = TEAMS * TEAM_SIZE };

// Policy p has a step for each team, repeats the first team, and begins and ends with an empty team.
// Nobody has a contact method.
static void page_large_teams(void)
{
    for (int t = 0; t < TEAMS; t++) {
        WF_SCOPED_BUF(members, WF_COMMAND_MAX);
        for (int i = 0; i < TEAM_SIZE; i++) {
            ok("ada", "grant_role", "'name':'u%d','role':'ROLE_RESPONDER'", t * TEAM_SIZE + i);
            wf_buf_printf(&members, "%s'u%d'", i ? "," : "", t * TEAM_SIZE + i);
        }
        ok("ada", "create_team", "'team':{'name':'t%d','members':[%s]}", t, wf_buf_text(&members));
    }
    ok("ada", "create_team", "'team':{'name':'empty'}");
    steps("{'teams':['empty']},{'teams':['t0']},{'teams':['t1']},{'teams':['t2']},{'teams':['t3']},"
          "{'teams':['t4']},{'teams':['t0']},{'teams':['empty']}");
    ok("ada", "create_policy", "'policy':{'name':'a'}");
    ok("ada", "create_policy", "'policy':{'name':'p-2'}");
}

struct listing {
    char token[200];
    int reports[PEOPLE], empty_steps, empty_policies;
};

// Returns true if another page follows.
static bool read_risks(struct listing *l)
{
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;
    q.page_token = l->token;
    const Wf__ListRisksResponse *r = query(&rig.w, &q.base);
    assert_in_range(r->n_risks, 0, WF_RISKS_PAGE_MAX + TEAM_SIZE);
    for (size_t i = 0; i < r->n_risks; i++)
        if (*r->risks[i]->user)
            l->reports[strtoul(r->risks[i]->user + 1, NULL, 10)]++;
        else if (r->risks[i]->step)
            l->empty_steps++;
        else
            l->empty_policies++;
    return g_strlcpy(l->token, r->next_page_token, sizeof l->token) > 0;
}

static void a_large_policy_has_each_risk_once_in_bounded_pages(void **state)
{
    (void)state;
    struct listing l = {0};
    page_large_teams();
    while (read_risks(&l))
        continue;
    for (int i = 0; i < PEOPLE; i++)
        assert_int_equal(l.reports[i], 1);
    assert_int_equal(l.empty_steps, 2);
    assert_int_equal(l.empty_policies, 2);
}

static void a_page_resumes_only_the_policy_in_which_the_last_one_ended(void **state)
{
    (void)state;
    struct listing l = {0};
    page_large_teams();
    assert_true(read_risks(&l));
    ok("ada", "create_policy", "'policy':{'name':'b','steps':[{'teams':['empty']}]}");
    l.empty_steps = 0;
    assert_true(read_risks(&l));
    assert_int_equal(l.empty_steps, 2); // of b, and the first step of p again
    while (read_risks(&l))
        continue;
    for (int i = 0; i < PEOPLE; i++)
        assert_in_range(l.reports[i], 1, 2);
}

static void a_report_needs_memory_in_proportion_to_the_services(void **state)
{
    (void)state;
    enum { SERVICES = 2000, BYTES_EACH = 2048 };
    const struct wf_report_ask request = {.user = "ada", .now = rig.w.now};
    for (int i = 0; i < SERVICES; i++)
        ok("ada", "create_service", "'service':{'name':'svc%d'}", i);
    wf_arena_reset(&rig.w.r->arena);
    assert_true(wf_tally_new(rig.w.r, &request)->services.n >= SERVICES);
    assert_in_range(rig.w.r->arena.total, 0, SERVICES * BYTES_EACH);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_search_needs_every_word_and_ignores_case),
        PAGING_TEST(a_named_user_is_a_risk_only_if_paged_and_unreachable),
        PAGING_TEST(every_member_of_a_large_team_is_checked),
        PAGING_TEST(a_large_policy_has_each_risk_once_in_bounded_pages),
        PAGING_TEST(a_page_resumes_only_the_policy_in_which_the_last_one_ended),
        PAGING_TEST(a_report_needs_memory_in_proportion_to_the_services),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
