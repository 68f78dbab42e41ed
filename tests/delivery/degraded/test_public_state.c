// SPDX-License-Identifier: Apache-2.0
// What customers see when both sides of a partition have posted, and who is told. SYD is the node that is cut off.
#include <string.h>

#include "delivery/degraded/unread.h"
#include "gasp_rig.h"
#include "state/alerts/alerts.h"
#include "state/status_page/public_states.h"
#include "state/status_page/status.h"

#define STATE(state, name) ",'states':{'" state "':['" name "']}"

static int second;
static char by_cluster[8192];

static void pass(int seconds)
{
    run(second += seconds);
    for (const struct message *m; (m = next_message());) {
        size_t n = strlen(by_cluster);
        snprintf(by_cluster + n, sizeof by_cluster - n, "%s\n", m->line);
    }
    n_seen = n_sent;
}

// Each post takes a second, so that their times differ.
static void post_as(const char *who, uint64_t incident, const char *kind, const char *more)
{
    ok(who, "post_status",
       "'request':{'incident_id':'INC-%llu','kind':'STATUS_KIND_%s','body':'At %d'%s}",
       (unsigned long long)incident, kind, second, more);
    pass(1);
}
#define POST(incident, more)       post_as("ricardo", incident, "UPDATE", more)
#define POST_ALONE(incident, more) (AT(SYD), POST(incident, more))

static void turn(const char *who, int incident, const char *to)
{
    ok(who, "change_incident_state", "'incident_id':'INC-%d','to':'INCIDENT_STATE_%s'", incident,
       to);
    pass(1);
}

static void prepare(void)
{
    second = 0;
    rig.sends_outbound = true;
    contact("chris", "NTFY", AFTER(0) ",{'urgency':'URGENCY_LOW'}");
    contact("ricardo", "NTFY", AFTER(0));
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':['API','Web']}");
    ok("ada", "create_subscriber",
       "'subscriber':{'address':'https://c.example/','groups':['API']}");
    ok("ricardo", "declare_incident", "'title':'Outage'");
    pass(1);
}

static void cut_off(void)
{
    for (int i = 0; i < NODES; i++) {
        nodes[i].cut = true;
        nodes[i].survivors = 1;
    }
    pass(10);
    *by_cluster = '\0';
}

static void reunite(void)
{
    heal();
    pass(20);
}

static uint64_t declare_alone(const char *who, const char *fields)
{
    uint64_t before = wf_gasp_posts(nodes[SYD].g);

    AT(SYD);
    ok(who, "declare_incident", "%s", fields);
    pass(1);
    return wf_gasp_posts(nodes[SYD].g) - before;
}

static void expect_sent(const char *text)
{
    if (!strstr(by_cluster, text))
        fail_msg("\"%s\" is missing:\n%s", text, by_cluster);
}

static void expect_not_sent(const char *text)
{
    if (strstr(by_cluster, text))
        fail_msg("\"%s\" was sent:\n%s", text, by_cluster);
}

static int64_t open_alerts(void)
{
    return wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM open_alerts", "");
}

static void an_update_keeps_what_its_author_saw_and_what_they_did_not(void **state)
{
    (void)state;
    prepare();
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    POST(1, STATE("degraded", "Web"));
    POST_ALONE(1, "");
    reunite();
    PAGE_SHOWS("API major, Web degraded");
    POST(1, "");
    PAGE_SHOWS("API major, Web degraded");
    assert_int_equal(open_alerts(), 0);
}

static void a_superseded_post_counts_until_it_is_withdrawn(void **state)
{
    (void)state;
    prepare();
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    POST(1, STATE("degraded", "Web"));
    reunite();
    PAGE_SHOWS("API major, Web degraded");
    expect_sent("https://c.example/: At 12"); // the current text
    ok("ricardo", "withdraw_status_post", "'incident_id':'INC-1','number':2");
    PAGE_SHOWS("Web degraded");
}

static void a_resolution_that_nobody_posted_brings_back_no_older_update(void **state)
{
    (void)state;
    prepare();
    POST(1, STATE("major_outage", "API"));
    until(second); // the subscriber gets it
    cut_off();
    POST_ALONE(1, "");
    pass(10);
    turn("ricardo", 1, "RESOLVED");
    reunite();
    expect_not_sent("At 1\n");
    assert_string_equal(wf_status_newest(&rig.w.s->db, &rig.w.s->arena, 1)->body, "At 12");
    post_as("ricardo", 1, "RESOLVED", "");
    PAGE_SHOWS("");
    assert_int_equal(open_alerts(), 0);
}

static void nor_does_a_reopening(void **state)
{
    (void)state;
    prepare();
    POST(1, STATE("major_outage", "API"));
    until(second); // the subscriber gets it
    cut_off();
    POST_ALONE(1, "");
    pass(10);
    turn("ricardo", 1, "RESOLVED");
    turn("ricardo", 1, "INVESTIGATING");
    reunite();
    expect_not_sent("At 1\n");
    assert_string_equal(wf_status_newest(&rig.w.s->db, &rig.w.s->arena, 1)->body, "At 12");
}

// Subscribers have got "At 1", and "At 3" as the resolution.
static void prepare_resolved(void)
{
    prepare();
    POST(1, STATE("major_outage", "API"));
    turn("ricardo", 1, "RESOLVED");
    post_as("ricardo", 1, "RESOLVED", "");
    until(second += 20);
}

static void a_post_after_the_resolution_counts_despite_a_reopening(void **state)
{
    (void)state;
    prepare_resolved();
    cut_off();
    POST_ALONE(1, "");
    pass(10);
    turn("ricardo", 1, "INVESTIGATING");
    reunite();
    expect_not_sent("At 3\n");
    assert_string_equal(wf_status_newest(&rig.w.s->db, &rig.w.s->arena, 1)->body, "At 34");
}

static void an_outage_that_came_back_and_ended_gets_a_new_resolution(void **state)
{
    (void)state;
    prepare_resolved();
    turn("ricardo", 1, "INVESTIGATING");
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    pass(10);
    turn("ricardo", 1, "RESOLVED");
    reunite();
    expect_not_sent("At 3\n");
    expect_sent("https://c.example/: This incident has been resolved.");
    PAGE_SHOWS("");
}

static void an_overruled_resolution_brings_back_no_older_update(void **state)
{
    (void)state;
    prepare();
    POST(1, STATE("major_outage", "API"));
    turn("ricardo", 1, "RESOLVED");
    until(second);
    cut_off();
    AT(SYD);
    post_as("ricardo", 1, "RESOLVED", "");
    pass(10);
    turn("ricardo", 1, "INVESTIGATING");
    reunite();
    expect_not_sent("At 1\n");
    expect_sent("ricardo NTFY INC-1 has changed");
    PAGE_SHOWS("API major");
}

static void post_to_a_duplicate(bool resolved)
{
    prepare();
    ok("ricardo", "declare_incident", "'title':'Twin'");
    POST(1, STATE("degraded", "API"));
    POST(2, STATE("degraded", "API"));
    until(second += 20);
    cut_off();
    POST_ALONE(2, "");
    pass(10);
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    if (resolved)
        turn("ricardo", 1, "RESOLVED");
    reunite();
    expect_not_sent("At 1\n");
    expect_not_sent("At 2\n");
}

static void nor_does_a_merge(void **state)
{
    (void)state;
    post_to_a_duplicate(false);
    expect_sent("https://c.example/: At 33");
}

static void nor_does_a_merge_and_a_resolution(void **state)
{
    (void)state;
    post_to_a_duplicate(true);
}

static void the_latest_post_about_a_component_decides(void **state)
{
    (void)state;
    prepare();
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    POST(1, STATE("degraded", "API"));
    POST_ALONE(1, STATE("major_outage", "Web"));
    POST_ALONE(1, STATE("operational", "API"));
    POST_ALONE(1, STATE("operational", "Web"));
    POST(1, STATE("partial_outage", "API"));
    reunite();
    PAGE_SHOWS("API partial");
    assert_int_equal(open_alerts(), 0);
}

static void a_downgrade_elsewhere_changes_no_default_state(void **state)
{
    (void)state;
    prepare();
    turn("ricardo", 1, "MAJOR");
    cut_off();
    POST_ALONE(1, ",'component_groups':['API']");
    turn("ricardo", 1, "CONFIRMED");
    reunite();
    PAGE_SHOWS("API major");
}

static void a_handoff_keeps_the_outage_and_wakes_nobody(void **state)
{
    (void)state;
    prepare();
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':1,'to':'chris'");
    ok("chris", "accept_role", "'incident_id':'INC-1','role':1");
    reunite();
    PAGE_SHOWS("API major");
    assert_int_equal(alert(1)->kind, WF__ALERT_KIND__OUTAGE_RETURNED);
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    post_as("chris", 1, "UPDATE", "");
    PAGE_SHOWS("API major");
    expect_sent("chris NTFY ALT-1");
}

static void a_post_to_a_duplicate_reaches_the_other_incident(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "declare_incident", "'title':'Twin'");
    POST(1, STATE("degraded", "Web"));
    POST(2, STATE("degraded", "Web"));
    cut_off();
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    pass(1);
    POST_ALONE(2, STATE("major_outage", "API"));
    reunite();
    PAGE_SHOWS("API major, Web degraded");
    turn("ricardo", 1, "RESOLVED");
    *by_cluster = '\0';
    post_as("ricardo", 1, "RESOLVED", "");
    expect_sent("https://c.example/: At");
}

static void a_pending_post_hides_no_component_that_the_node_has_learned_of(void **state)
{
    struct wf_site_facts f;

    (void)state;
    prepare();
    ok("ricardo", "declare_incident", "'title':'Twin'");
    POST(1, STATE("degraded", "API"));
    POST(2, STATE("major_outage", "Web"));
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    assert_int_equal(wf_state_site(rig.w.r, &f, NULL), WF_OK);
    wf_state_site_add_pending(rig.w.r, wf_gasp_borrow(nodes[SYD].g), "syd", &f);
    wf_gasp_give_back(nodes[SYD].g);
    assert_string_equal(states_in(&f), "API major, Web major");
    reunite();
    PAGE_SHOWS("API major, Web major");
}

static void an_earlier_resolution_ends_a_post_despite_a_reopening(void **state)
{
    (void)state;
    prepare();
    POST(1, STATE("degraded", "Web"));
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    turn("ricardo", 1, "RESOLVED");
    post_as("ricardo", 1, "RESOLVED", "");
    turn("ricardo", 1, "INVESTIGATING");
    POST(1, STATE("partial_outage", "Web"));
    reunite();
    PAGE_SHOWS("Web partial");
}

// chris declares and posts on the node that is cut off, and ricardo resolves INC-1 in the cluster.
static void resolve_while_cut_off(const char *by_cluster_too)
{
    prepare();
    cut_off();
    uint64_t twin = declare_alone("chris", "'title':'API is down'");
    AT(SYD);
    post_as("chris", twin, "ISSUE", STATE("major_outage", "API"));
    POST(1, by_cluster_too);
    turn("ricardo", 1, "RESOLVED");
    post_as("ricardo", 1, "RESOLVED", "");
    reunite();
    PAGE_SHOWS("API major");
}

static void a_returned_outage_pages_both_commanders_and_either_ends_it(void **state)
{
    (void)state;
    resolve_while_cut_off(STATE("major_outage", "API"));
    expect_sent("chris NTFY ALT-1");
    expect_sent("ricardo NTFY ALT-1");
    assert_non_null(strstr(alert(1)->signal->summary, "watchfire incident merge INC-2 INC-1"));
    assert_int_not_equal(ask("sam", "merge_incident", "'incident_id':'INC-2','into':'INC-1'"),
                         WF_OK);
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    PAGE_SHOWS("");
    assert_int_equal(open_alerts(), 0);
    pass(5);
    expect_sent("https://c.example/: This incident has been resolved.");
}

static void an_unrelated_resolution_pages_nobody(void **state)
{
    (void)state;
    resolve_while_cut_off(STATE("major_outage", "Web"));
    assert_int_equal(open_alerts(), 0);
    assert_int_equal(ask("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'"),
                     WF_PERMISSION_DENIED);
}

static void an_outage_that_returns_within_its_incident_pages(void **state)
{
    (void)state;
    prepare();
    POST(1, STATE("major_outage", "API"));
    cut_off();
    POST_ALONE(1, "");
    POST(1, STATE("operational", "API"));
    AT(SYD); // the rig's nodes read the cluster's state, so this must come before the copy is renewed
    POST(1, "");
    reunite();
    PAGE_SHOWS("API major");
    expect_sent("ricardo NTFY ALT-1");
    POST(1, STATE("operational", "API"));
    PAGE_SHOWS("");
    assert_int_equal(open_alerts(), 0);
    pass(5);
}

static void stakeholders_of_a_joined_declaration_hear_the_end(void **state)
{
    (void)state;
    prepare();
    ok("ada", "create_webhook",
       "'webhook':{'name':'w','url':'https://w.example','events':['incident.*'],'min_severity':1}");
    steps(STEP("sam", 900));
    fire("a");
    cut_off();
    declare_alone("chris", "'alert_id':'ALT-1','severity':1");
    ok("ricardo", "declare_incident", "'alert_id':'ALT-1','severity':3");
    reunite();
    turn("ricardo", 2, "RESOLVED");
    expect_sent("webhook/w incident.resolved");
}

static void each_rejected_post_is_reported_with_its_recipients(void **state)
{
    (void)state;
    prepare();
    ok("ada", "create_webhook",
       "'webhook':{'name':'w','url':'https://w.example','events':['incident.sitrep']}");
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    AT(SYD);
    ok("ricardo", "post_sitrep",
       "'incident_id':'INC-1','what_is_broken':'Disks','impact':'i','being_done':'d','who':'w'");
    ok("ada", "revoke_role", "'name':'ricardo'");
    reunite();
    assert_non_null(strstr(alert(1)->signal->summary, "At 11"));
    assert_non_null(strstr(alert(1)->signal->summary, "1 subscriber"));
    assert_non_null(strstr(alert(2)->signal->summary, "Disks"));
    assert_non_null(strstr(alert(2)->signal->summary, "Outgoing webhooks: w"));
    recorded("was rejected");
    recorded("ALT-"); // the rig's admin has no contact method
}

static void a_rejected_status_post_of_a_private_incident_is_quoted(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "declare_restricted", "'request':{'title':'Breach'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    cut_off();
    POST_ALONE(2, STATE("major_outage", "API"));
    ok("ada", "revoke_role", "'name':'ricardo'");
    reunite();
    assert_non_null(strstr(alert(1)->signal->summary, "At 11"));
    assert_null(strstr(alert(1)->signal->summary, "Breach"));
    recorded("was rejected");
    recorded("ALT-");
}

static void a_restarted_node_knows_that_it_has_not_read_its_posts(void **state)
{
    (void)state;
    prepare();
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    end(SYD);
    start(SYD);
    assert_true(wf_gasp_has_unread_status(nodes[SYD].g));
    assert_false(wf_gasp_has_unread_status(nodes[FRA].g));
    pass(15);
    assert_false(wf_gasp_has_unread_status(nodes[SYD].g));
    assert_int_not_equal(wf_gasp_posts(nodes[SYD].g), 0);
    reunite();
}

static void a_restarted_node_shows_its_posts_before_it_sends_anything(void **state)
{
    (void)state;
    prepare();
    steps(STEP("chris", 900));
    cut_off();
    POST_ALONE(1, STATE("major_outage", "API"));
    AT(SYD);
    fire("a");
    end(SYD);
    start(SYD);
    wf_gasp_read_status(nodes[SYD].g);
    wf_gasp_turn(nodes[SYD].g);
    assert_false(wf_gasp_has_unread_status(nodes[SYD].g));
    assert_int_not_equal(wf_gasp_posts(nodes[SYD].g), 0);
    run(++second);
    assert_int_equal(n_sent, n_seen);
    run(second += 15);
    assert_true(n_sent > n_seen);
    reunite();
}

static void a_post_without_a_quorum_improves_no_other_component(void **state)
{
    (void)state;
    prepare();
    post_as("ricardo", 1, "ISSUE", ",'component_groups':['API']");
    cut_off();
    AT(SYD);
    post_as("ricardo", 1, "INVESTIGATING", ",'component_groups':['Web']");
    reunite();
    PAGE_SHOWS("API partial, Web partial");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(an_update_keeps_what_its_author_saw_and_what_they_did_not),
        CASE(a_superseded_post_counts_until_it_is_withdrawn),
        CASE(a_resolution_that_nobody_posted_brings_back_no_older_update),
        CASE(nor_does_a_reopening),
        CASE(a_post_after_the_resolution_counts_despite_a_reopening),
        CASE(an_outage_that_came_back_and_ended_gets_a_new_resolution),
        CASE(an_overruled_resolution_brings_back_no_older_update),
        CASE(nor_does_a_merge),
        CASE(nor_does_a_merge_and_a_resolution),
        CASE(the_latest_post_about_a_component_decides),
        CASE(a_downgrade_elsewhere_changes_no_default_state),
        CASE(a_handoff_keeps_the_outage_and_wakes_nobody),
        CASE(a_post_to_a_duplicate_reaches_the_other_incident),
        CASE(a_pending_post_hides_no_component_that_the_node_has_learned_of),
        CASE(an_earlier_resolution_ends_a_post_despite_a_reopening),
        CASE(a_returned_outage_pages_both_commanders_and_either_ends_it),
        CASE(an_unrelated_resolution_pages_nobody),
        CASE(an_outage_that_returns_within_its_incident_pages),
        CASE(stakeholders_of_a_joined_declaration_hear_the_end),
        CASE(each_rejected_post_is_reported_with_its_recipients),
        CASE(a_rejected_status_post_of_a_private_incident_is_quoted),
        CASE(a_restarted_node_knows_that_it_has_not_read_its_posts),
        CASE(a_restarted_node_shows_its_posts_before_it_sends_anything),
        CASE(a_post_without_a_quorum_improves_no_other_component),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
