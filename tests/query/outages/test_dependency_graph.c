// SPDX-License-Identifier: Apache-2.0
// GetDependencies: a service's graph, and the dependencies that outages have revealed. Also the symptoms in a timeline.
#include "state/outages/outage_rig.h"

#include <glib.h>

#define CASE(name) static void name(__attribute__((unused)) void **state)

static const Wf__GetDependenciesResponse *read_graph(const char *service, const char *incident_id)
{
    Wf__GetDependenciesRequest q = WF__GET_DEPENDENCIES_REQUEST__INIT;

    q.service = service;
    q.incident_id = incident_id;
    return query(&rig.w, &q.base);
}

// Checks the proposals of a service or an incident, as "shop>db web>db".
static void proposes(const char *of, const char *expected)
{
    bool incident = g_str_has_prefix(of, "INC-");
    const Wf__GetDependenciesResponse *r = read_graph(incident ? "" : of, incident ? of : "");
    g_autoptr(GString) text = g_string_new(NULL);

    assert_non_null(r);
    for (size_t i = 0; i < r->n_proposals; i++)
        g_string_append_printf(text, "%s%s>%s", i > 0 ? " " : "", r->proposals[i]->service,
                               r->proposals[i]->depends_on);
    assert_string_equal(text->str, expected);
}

static void deliver(void)
{
    while (next_message()) {
    }
}

static void pass(int64_t s)
{
    deliver();
    until(s);
    deliver();
}

static void attach(int number)
{
    ok("sam", "attach_alert", "'alert_id':'ALT-%d','incident_id':'INC-1'", number);
}

// ALT-1 of web and ALT-2 of shop page. Four minutes later, sam acknowledges ALT-3 of db.
static void three_alerts(void)
{
    without_dependencies();
    raise_in("web");
    raise_in("shop");
    pass(240);
    raise_in("db");
    deliver();
    act("sam", "acknowledge", 3);
}

static void declare_from(int number)
{
    ok("sam", "declare_incident", "'alert_id':'ALT-%d','severity':'SEVERITY_SEV3'", number);
}

static void name_cause(int number, int64_t s)
{
    ok("sam", "hold_alerts", "'behind':'ALT-%d'", number);
    pass(s + 1);
}

static void all_recover(void)
{
    recover(3);
    recover(1);
    recover(2);
    deliver();
}

static void named_outage(void)
{
    three_alerts();
    declare_from(3);
    name_cause(3, 240);
    all_recover();
}

// --- the graph ----------------------------------------------------------------------------------

CASE(the_graph_has_both_directions_and_the_open_alerts)
{
    answered_outage();
    add_service("disk", "sam", "");
    add_service("power", "sam", "");
    add_service("mail", "sam", "");
    add_service("app", "sam", ",'depends_on':['mail','web','shop']");
    change_service("db", "dependsOn", "['disk']");
    change_service("disk", "dependsOn", "['power']");
    const Wf__GetDependenciesResponse *r = read_graph("db", "");
    g_autoptr(GString) text = g_string_new(NULL);
    for (size_t i = 0; i < r->n_services; i++) {
        const Wf__DependencyNode *n = r->services[i];
        g_string_append_printf(text, "%s %d %zu %u/%u/%u\n", n->service, n->distance,
                               n->n_depends_on, n->counts->acknowledged, n->counts->silenced,
                               n->waiting);
    }
    assert_string_equal(text->str, "db 0 1 1/0/0\ndisk 1 1 0/0/0\npower 2 0 0/0/0\n"
                                   "shop -1 1 0/1/1\nweb -1 1 0/1/1\napp -2 2 0/0/0\n");
    assert_false(r->incomplete);
    assert_null(read_graph("", ""));
    assert_null(read_graph("nothing", ""));
    assert_null(read_graph("", "INC-7"));
}

CASE(a_large_graph_is_cut)
{
    add_service("db", "sam", "");
    for (int i = 0; i < 200; i++) {
        if (i == 199)
            assert_false(read_graph("db", "")->incomplete);
        ok("ada", "create_service", "'service':{'name':'s%d','depends_on':['db']}", i);
    }
    assert_int_equal(read_graph("db", "")->n_services, 200);
    assert_true(read_graph("db", "")->incomplete);
}

// --- proposals ----------------------------------------------------------------------------------

CASE(named_alerts_that_recover_with_the_cause_are_proposed)
{
    three_alerts();
    declare_from(3);
    name_cause(3, 240);
    proposes("INC-1", "");
    all_recover();
    proposes("INC-1", "shop>db web>db");
    proposes("db", "shop>db web>db");
    proposes("web", "web>db");
    const Wf__DependencyProposal *p = read_graph("web", "")->proposals[0];
    assert_string_equal(p->description,
                        "web failed and recovered with db in INC-1. Add the dependency? db alerted "
                        "4 minutes later than web: a faster check would have let 1 person sleep.");
    assert_string_equal(p->alert_id, "ALT-1");
    assert_int_equal(p->people_paged, 1);
    assert_int_equal(p->n_new_depends_on, 1);
}

CASE(a_named_cause_needs_no_incident_and_late_recoveries_do_not_count)
{
    three_alerts();
    name_cause(3, 240);
    recover(3);
    pass(241 + 600);
    recover(2);
    pass(241 + 601);
    recover(1);
    proposes("db", "shop>db");
    proposes("shop", "shop>db");
    proposes("web", "");
    assert_non_null(strstr(read_graph("db", "")->proposals[0]->description, "with db (ALT-3)."));
}

CASE(existing_dependencies_cycles_and_deleted_services_are_left_out)
{
    named_outage();
    change_service("web", "dependsOn", "['shop']");
    assert_int_equal(read_graph("web", "")->proposals[0]->n_new_depends_on, 2);
    change_service("shop", "dependsOn", "['db']");
    proposes("db", "");
    change_service("shop", "dependsOn", "[]");
    change_service("web", "dependsOn", "[]");
    change_service("db", "dependsOn", "['web']");
    proposes("db", "shop>db");
    ok("ada", "delete_service", "'name':'shop'");
    proposes("INC-1", "");
}

CASE(proposals_follow_renames)
{
    named_outage();
    ok("ada", "rename_service", "'name':'web','new_name':'www'");
    ok("ada", "rename_service", "'name':'db','new_name':'pg'");
    proposes("www", "www>pg");
    proposes("pg", "shop>pg www>pg");
}

CASE(a_corrected_cause_yields_nothing)
{
    three_alerts();
    name_cause(1, 240);
    pass(300);
    name_cause(3, 300);
    all_recover();
    proposes("web", "web>db");
    proposes("shop", "shop>db");
}

static void restricted(Wf__IncidentVisibility visibility)
{
    three_alerts();
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       visibility);
    attach(3);
    name_cause(3, 240);
    all_recover();
    proposes("INC-1", "");
    proposes("db", "");
    proposes("web", "");
}

CASE(a_private_incident_yields_nothing)
{
    restricted(WF__INCIDENT_VISIBILITY__PRIVATE);
}

CASE(a_quiet_incident_yields_nothing)
{
    restricted(WF__INCIDENT_VISIBILITY__QUIET);
}

CASE(attached_alerts_follow_the_named_cause_also_through_a_merge)
{
    three_alerts();
    declare_from(3);
    declare_from(2);
    ok("sam", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    ok("sam", "hold_alerts", "'behind':'ALT-3','alert_ids':['ALT-1']");
    pass(241);
    all_recover();
    proposes("INC-1", "shop>db web>db");
    proposes("shop", "shop>db");
}

CASE(attached_alerts_alone_do_not_tell_the_cause)
{
    three_alerts();
    declare_from(3);
    attach(1);
    attach(2);
    all_recover();
    proposes("INC-1", "");
}

// Only web is known to depend on db.
static void partly_declared(void)
{
    three_alerts();
    change_service("web", "dependsOn", "['db']");
    declare_from(2);
    attach(3);
    raise_with("web", "more", "CRITICAL", "");
    pass(241);
}

CASE(an_alert_that_held_its_dependents_is_the_cause)
{
    partly_declared();
    all_recover();
    proposes("INC-1", "shop>db");
    proposes("db", "shop>db");
}

CASE(an_alert_that_recovered_first_may_be_the_real_cause)
{
    partly_declared();
    recover(2);
    pass(300);
    recover(3);
    proposes("INC-1", "");
}

// --- the timeline -------------------------------------------------------------------------------

static void has_symptom_line(Wf__TimelineLine *const *lines, size_t n, const char *expected)
{
    unsigned found = 0;

    for (size_t i = 0; i < n; i++)
        if (lines[i]->alert_action == WF__PAGER_ACTION__SUPPRESSED) {
            assert_string_equal(lines[i]->text, expected);
            found++;
        }
    assert_int_equal(found, 1);
}

CASE(the_timeline_has_one_line_for_all_symptoms)
{
    Wf__GetBriefRequest brief = WF__GET_BRIEF_REQUEST__INIT;
    Wf__GetPostmortemRequest postmortem = WF__GET_POSTMORTEM_REQUEST__INIT;

    brief.incident_id = postmortem.incident_id = "INC-1";
    postmortem.with_alerts = true;
    answered_outage();
    declare_from(1);
    raise_with("web", "more", "CRITICAL", "");
    recover(2);
    const Wf__GetBriefResponse *b = query(&rig.w, &brief.base);
    assert_int_equal(b->n_alerts, 1);
    has_symptom_line(b->alert_timeline, b->n_alert_timeline,
                     "3 alerts in shop and web waited for ALT-1 (db); 2 are still open");
    recover(3);
    recover(4);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    deliver();
    const Wf__GetPostmortemResponse *p = query(&rig.w, &postmortem.base);
    has_symptom_line(p->postmortem->timeline, p->postmortem->n_timeline,
                     "3 alerts in shop and web waited for ALT-1 (db)");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_graph_has_both_directions_and_the_open_alerts),
        PAGING_TEST(a_large_graph_is_cut),
        PAGING_TEST(named_alerts_that_recover_with_the_cause_are_proposed),
        PAGING_TEST(a_named_cause_needs_no_incident_and_late_recoveries_do_not_count),
        PAGING_TEST(existing_dependencies_cycles_and_deleted_services_are_left_out),
        PAGING_TEST(proposals_follow_renames),
        PAGING_TEST(a_corrected_cause_yields_nothing),
        PAGING_TEST(a_private_incident_yields_nothing),
        PAGING_TEST(a_quiet_incident_yields_nothing),
        PAGING_TEST(attached_alerts_follow_the_named_cause_also_through_a_merge),
        PAGING_TEST(attached_alerts_alone_do_not_tell_the_cause),
        PAGING_TEST(an_alert_that_held_its_dependents_is_the_cause),
        PAGING_TEST(an_alert_that_recovered_first_may_be_the_real_cause),
        PAGING_TEST(the_timeline_has_one_line_for_all_symptoms),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
