// SPDX-License-Identifier: Apache-2.0
// Declarations, notes, sitreps and status posts without a quorum. chaos/scenarios/commanding.py has real receivers.
#include <stdio.h>
#include <string.h>

#include "delivery/notify/key.h"
#include "gasp_rig.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/status_page/site_reading.h"
#include "state/status_page/status.h"

#define SITREP "'incident_id':'%s','what_is_broken':'%s','impact':'i','being_done':'d','who':'w'"
#define OUTAGE                                                                                     \
    "'request':{'incident_id':'%s','kind':2,'body':'Down','states':{'major_outage':['API']}}"
#define RESOLVE "'incident_id':'INC-1','to':4"
#define DB      (&rig.w.s->db)
#define ARENA   (&rig.w.s->arena)

static char by_cluster[8192]; // what the cluster has sent since the outage began

static int64_t count(const char *sql)
{
    return wf_db_int(DB, 0, sql, "");
}

static void collect(void)
{
    for (const struct message *m; (m = next_message());) {
        size_t n = strlen(by_cluster);
        snprintf(by_cluster + n, sizeof by_cluster - n, "%s%s\n", m->line,
                 strstr(m->way, "repeat") ? " (repeat)" : "");
    }
}

static void expect_sent(const char *text, bool expected)
{
    if ((strstr(by_cluster, text) != NULL) != expected)
        fail_msg("\"%s\" is %s:\n%s", text, expected ? "missing" : "unexpected", by_cluster);
}

// Counts what the nodes have sent by themselves with both passages.
static int sent_alone(const char *text, const char *more)
{
    int n = 0;

    for (n_seen = 0; n_seen < n_sent; n_seen++)
        n += strstr(sent[n_seen].text, text) && strstr(sent[n_seen].text, more);
    return n;
}

static void prepare(void)
{
    rig.sends_outbound = true;
    contact("chris", "NTFY", AFTER(0));
    ok("ada", "create_site", "'site':{'name':'s','url':'https://s.example','groups':['API']}");
    ok("ada", "create_subscriber", "'subscriber':{'address':'https://c.example/'}");
    ok("ada", "create_webhook",
       "'webhook':{'name':'w','url':'https://w.example','events':['incident.*']}");
    ok("ricardo", "declare_incident", "'title':'Outage'");
    until(1);
}

static void isolate_all(void)
{
    collect();
    *by_cluster = '\0';
    for (int i = 0; i < NODES; i++) {
        nodes[i].cut = true;
        nodes[i].survivors = 1;
    }
    run(10);
}

static void merge(void)
{
    heal();
    run(28);
    collect();
    n_seen = n_sent;
}

static void post_sitrep(int node, const char *incident, const char *text)
{
    AT(node);
    ok("ricardo", "post_sitrep", SITREP, incident, text);
}

static void post_outage(int node)
{
    AT(node);
    ok("ricardo", "post_status", OUTAGE, "INC-1");
}

static const Wf__Sitrep *stored_sitrep(uint64_t incident, uint32_t number)
{
    return wf_sitrep_read(DB, ARENA, incident, number);
}

static struct wf_site_facts site(void)
{
    struct wf_site_facts f;

    assert_int_equal(wf_state_site(rig.w.r, &f, NULL), WF_OK);
    return f;
}

static void a_post_is_sent_and_merged_once_despite_a_restart(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_sitrep(SYD, "INC-1", "first");
    run(14);
    assert_int_equal(sent_alone("first", "\"no_quorum\":\"syd\""), 1);
    post_sitrep(SYD, "INC-1", "second");
    end(SYD);
    start(SYD);
    run(23);
    assert_int_equal(sent_alone("first", "\"repeat\""), 0);
    assert_int_equal(sent_alone("second", "\"repeat\""), 1);
    merge();
    assert_int_equal(n_sent, 2);
    assert_string_equal(by_cluster, "");
    assert_int_equal(stored_sitrep(1, 0)->number, 2);
    assert_string_equal(stored_sitrep(1, 1)->posted_by->name, "ricardo");
    assert_string_equal(stored_sitrep(1, 1)->no_quorum->node, "syd");
    assert_int_equal(wf_timestamp_ms(stored_sitrep(1, 1)->posted_at), rig.began + 10000);
}

static void only_the_accepting_node_sends(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    nodes[SYD].cut = nodes[IAD].cut = false;
    post_sitrep(SYD, "INC-1", "shared");
    run(15);
    assert_int_not_equal(wf_gasp_posts(nodes[IAD].g), 0);
    merge();
    assert_int_equal(n_sent, 1);
    assert_int_equal(count("SELECT count(*) FROM sitreps"), 1);
}

static void a_queued_update_is_sent_with_a_label(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "queued");
    nodes[FRA].dead = nodes[IAD].dead = true;
    isolate_all();
    assert_int_equal(sent_alone("queued", "\"repeat\""), 1);
    merge();
    expect_sent("incident.sitrep\n", false);
}

static void a_repeat_that_restores_the_order_keeps_its_key(void **state)
{
    const struct message *m;
    char keys[1024] = "";
    int repeats = 0;

    (void)state;
    prepare();
    ok("ricardo", "post_status", OUTAGE, "INC-1");
    isolate_all();
    ok("ricardo", "post_status", OUTAGE, "INC-1");
    run(15);
    until(15);
    while ((m = next_message()))
        snprintf(keys + strlen(keys), sizeof keys - strlen(keys), "%s ", m->key);
    heal();
    run(38);
    for (n_seen = n_sent; (m = next_message()); repeats++)
        if (!strstr(m->line, "incident.")) // an outgoing webhook's key is its event's ID instead
            assert_non_null(strstr(keys, m->key));
    assert_int_equal(repeats, 2);
}

static void a_repeat_does_not_carry_a_later_update(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "post_status", OUTAGE, "INC-1");
    isolate_all();
    post_outage(SYD);
    run(15);
    ok("ricardo", "post_status", OUTAGE, "INC-1"); // supersedes it
    heal();
    for (int second = 16; wf_due_at(DB, WF_DUE_RESEND_STORY, "1") == 0 && second < 28; second++)
        run(second);
    assert_int_equal(count("SELECT count(*) FROM bulletins"),
                     3);                                   // the third has only its components
    while (count("SELECT count(*) FROM bulletins") == 3) { // until the repeat is queued
        assert_true(rig.w.now < rig.began + 60000);
        rig.w.now += 100;
        assert_int_equal(world_tick(&rig.w), WF_OK);
    }
    ok("ricardo", "post_status", "'request':{'incident_id':'INC-1','kind':3,'body':'Later'}");
    until(60);
    collect();
    n_seen = n_sent;
    expect_sent("Later\n", true);
    expect_sent("Later (repeat)", false);
}

// A node sends a queued sitrep and status update. Returns once its receipts have been merged.
static void merge_receipts_of_queued_updates(void)
{
    static struct wf_pager_key key;

    wf_pager_key_init(&key, (uint8_t[WF_HASH_SIZE]){1});
    nodes[SYD].key = &key;
    end(SYD);
    start(SYD);
    prepare();
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "queued");
    ok("ricardo", "post_status", OUTAGE, "INC-1");
    nodes[FRA].dead = nodes[IAD].dead = true;
    isolate_all();
    run(15);
    assert_int_equal(sent_alone("queued", "\"repeat\""), 1);
    assert_int_equal(sent_alone("c.example", "Down"), 1);
    n_seen = n_sent;
    heal();
    for (int second = 16; wf_due_at(DB, WF_DUE_RESEND_STORY, "1") == 0; second++) {
        assert_true(second < 28);
        run(second);
    }
    collect(); // what the cluster has sent before the receipts arrived
    *by_cluster = '\0';
}

static void an_update_that_follows_the_merge_is_sent_once(void **state)
{
    (void)state;
    merge_receipts_of_queued_updates();
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "later");
    ok("ricardo", "post_status", "'request':{'incident_id':'INC-1','kind':3,'body':'Later'}");
    until(60);
    collect();
    expect_sent("Later\n", true);
    expect_sent("incident.sitrep\n", true);
    expect_sent("(repeat)", false);
}

// Repeating the end of an outage would confuse customers who have heard of the next one since.
static void an_update_long_after_the_late_one_is_sent_once(void **state)
{
    static struct wf_pager_key key;

    (void)state;
    wf_pager_key_init(&key, (uint8_t[WF_HASH_SIZE]){1});
    nodes[SYD].key = &key;
    end(SYD);
    start(SYD);
    prepare();
    nodes[SYD].quorum = true; // it learns the cluster's time
    run(2);
    nodes[SYD].quorum = false;
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "queued");
    ok("ricardo", "post_status", OUTAGE, "INC-1");
    nodes[FRA].dead = nodes[IAD].dead = true;
    isolate_all();
    run(40);
    assert_int_equal(sent_alone("queued", "\"repeat\""), 1);
    assert_int_equal(sent_alone("c.example", "Down"), 1);
    end(SYD); // or it would read the cluster's next updates
    until(40);
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "later");
    ok("ricardo", "post_status", "'request':{'incident_id':'INC-1','kind':3,'body':'Later'}");
    until(60);
    collect();
    expect_sent("Later", true);
    *by_cluster = '\0';
    start(SYD);
    heal();
    run(90);
    assert_true(count("SELECT count(*) FROM spooled_receipts") > 0);
    collect();
    n_seen = n_sent;
    assert_string_equal(by_cluster, "");
}

static void what_the_node_refuses_is_not_spooled(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    AT(SYD);
    ask("sam", "post_sitrep", SITREP, "INC-1", "not the commander");
    AT(SYD);
    ask("ricardo", "change_incident_state", RESOLVE); // test_acting.c checks the refusal
    AT(SYD);
    assert_int_equal(ask("ricardo", "merge_incident", "'incident_id':'INC-1'"), WF_UNAVAILABLE);
    run(15);
    assert_false(wf_gasp_holds(nodes[SYD].g));
}

static void a_handoff_supersedes_and_the_commander_is_told(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_sitrep(SYD, "INC-1", "old");
    post_outage(SYD);
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':1,'to':'chris'");
    ok("chris", "accept_role", "'incident_id':'INC-1','role':1");
    ok("chris", "post_sitrep", SITREP, "INC-1", "new");
    merge();
    assert_string_equal(stored_sitrep(1, 0)->what_is_broken, "new");
    assert_int_equal(stored_sitrep(1, 0)->number, 1);
    assert_true(stored_sitrep(1, 2)->no_quorum->superseded);
    assert_int_equal(wf_bulletin_impact(site().stories[0].posts[0], "API"), WF_IMPACT_MAJOR);
    expect_sent("chris NTFY INC-1 has changed", true);
    expect_sent("incident.sitrep (repeat)", true);
}

static void a_superseded_sitrep_brings_back_no_older_one(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "older");
    until(2);
    isolate_all();
    post_sitrep(SYD, "INC-1", "newer");
    run(20);
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':1,'to':'chris'");
    ok("chris", "accept_role", "'incident_id':'INC-1','role':1");
    merge();
    assert_true(stored_sitrep(1, 2)->no_quorum->superseded);
    expect_sent("chris NTFY INC-1 has changed", true);
    expect_sent("incident.sitrep", false);
}

static void customers_hear_of_a_resolution_that_nobody_posted(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_outage(SYD);
    ok("ricardo", "change_incident_state", RESOLVE);
    merge();
    assert_int_equal(count("SELECT count(*) FROM stories WHERE level = 0 AND id > 999999999"), 1);
    assert_null(wf_status_newest(DB, ARENA, 1));
    expect_sent("https://c.example/: This incident has been resolved.", true);
    expect_sent("https://c.example/: Down", false);
}

static void each_public_link_leads_to_the_one_story(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_outage(SYD);
    run(12);
    post_outage(FRA);
    merge();
    assert_int_equal(site().n_stories, 2);
    assert_int_equal(count("SELECT count(*) FROM stories WHERE level > 0"), 1);
    ok("ricardo", "declare_incident", "'title':'Later'");
    ok("ricardo", "post_status", OUTAGE, "INC-2");
    assert_int_equal(site().stories[0].posts[0]->story, 1);
}

static void a_revoked_author_changes_nothing(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_outage(SYD);
    ok("ada", "revoke_role", "'name':'ricardo'");
    merge();
    assert_int_equal(count("SELECT count(*) FROM status_posts"), 0);
    assert_int_equal(site().n_stories, 0);
    assert_int_equal(count("SELECT count(*) FROM open_alerts WHERE key LIKE 'spool/post/%'"), 1);
    assert_int_equal(recorded("A post by ricardo to INC-1 was rejected"), 1);
    recorded("ALT-1"); // the rig's admin has no contact method
}

static void declare_twice(bool resolved)
{
    char provisional[32];

    prepare();
    fire("a");
    isolate_all();
    AT(FRA);
    ok("ricardo", "declare_incident", "'alert_id':'ALT-1'");
    AT(SYD);
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    run(11);
    snprintf(provisional, sizeof provisional, "INC-%llu",
             (unsigned long long)wf_gasp_posts(nodes[SYD].g));
    AT(SYD);
    ok("chris", "add_note", "'incident_id':'%s','text':'before'", provisional);
    if (resolved)
        act("sam", "resolve", 1);
    merge();
    assert_int_equal(count("SELECT count(*) FROM incidents"), 2);
    assert_string_equal(wf_incident_read(DB, ARENA, 2, false)->commander, "ricardo");
    assert_int_equal(count("SELECT count(*) FROM spooled_posts WHERE incident = 2"), 3);
    ok("ricardo", "post_sitrep", SITREP, provisional, "after");
    assert_string_equal(stored_sitrep(2, 1)->what_is_broken, "after");
    expect_sent("chris NTFY INC-2 has changed", true);
}

static void two_declarations_for_one_alert_become_one_incident(void **state)
{
    (void)state;
    declare_twice(false);
    assert_string_equal(alert(1)->incident_id, "INC-2");
}

static void also_if_the_alert_is_resolved_before_the_merge(void **state)
{
    (void)state;
    declare_twice(true);
}

static void a_retry_of_a_committed_request_is_merged_once(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    rig.request_id = "r";
    post_outage(SYD);
    rig.request_id = "r";
    ok("ricardo", "post_status", OUTAGE, "INC-1");
    merge();
    assert_int_equal(count("SELECT count(*) FROM status_posts"), 1);
    assert_int_equal(site().n_stories, 2); // the provisional link leads to the real story
}

static void posts_do_not_take_the_room_of_alerts_or_other_authors(void **state)
{
    int accepted = 0;

    (void)state;
    prepare();
    isolate_all();
    while (AT(SYD), ask("sam", "add_note", "'incident_id':'INC-1','text':'%08000d'", 0) == WF_OK)
        assert_true(++accepted < 1000);
    assert_true(accepted > 200);
    post_sitrep(SYD, "INC-1", "still");
    fire_at(SYD, "a");
    run(15);
    assert_int_equal(sent_alone("ALT-", "no quorum"), 1);
}

static void prepare_chat(void)
{
    prepare();
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    collect();
    contact("sam", "SLACK", AFTER(3000));
}

static void chat_posts_only_after_a_confirmation(void **state)
{
    (void)state;
    prepare_chat();
    isolate_all();
    AT(SYD);
    ok(NULL, "chat", "'provider':'slack','member':'Us','id':'1','text':'note draft'");
    assert_false(wf_gasp_holds(nodes[SYD].g));
    AT(SYD);
    ok(NULL, "chat",
       "'provider':'slack','member':'Us','id':'2','text':'note hi','without_quorum':true");
    ok("chris", "declare_incident", "'title':'Now the command is ambiguous'");
    merge();
    assert_int_equal(count("SELECT count(*) FROM spooled_posts WHERE incident = 1"), 1);
}

static void submit_declaration(void)
{
    ok(NULL, "chat",
       "'provider':'slack','member':'Us','id':'f','text':'declare','from_form':true,"
       "'values':[{'name':'title','value':'Mail is down'}]");
}

static void a_form_that_also_reached_the_log_keeps_its_provisional_number(void **state)
{
    (void)state;
    prepare_chat();
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_COMMANDER'");
    isolate_all();
    for (int i = 0; i < 2; i++) { // the second submission confirms
        AT(SYD);
        submit_declaration();
    }
    run(11);
    AT(SYD);
    ok("sam", "add_note", "'incident_id':'INC-%llu','text':'kept'",
       (unsigned long long)wf_gasp_posts(nodes[SYD].g));
    submit_declaration();
    merge();
    assert_int_equal(count("SELECT count(*) FROM incidents"), 2);
    assert_int_equal(count("SELECT count(*) FROM spooled_posts WHERE incident = 2"), 2);
}

static void a_superseded_outage_ends_with_a_later_resolution(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_outage(SYD);
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':1,'to':'chris'");
    ok("chris", "accept_role", "'incident_id':'INC-1','role':1");
    merge();
    assert_int_equal(count("SELECT count(*) FROM stories WHERE level > 0"), 1);
    ok("chris", "change_incident_state", RESOLVE);
    run(35);
    collect();
    assert_int_equal(count("SELECT count(*) FROM stories WHERE level > 0"), 0);
    expect_sent("https://c.example/: This incident has been resolved.", true);
}

static void a_drill_reaches_no_customer(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "start_drill",
       "'scenario':{'name':'f','title':'Practice','cues':[{'at':'9000s','fact':'More'}]},"
       "'participants':['ricardo']");
    isolate_all();
    AT(SYD);
    ok("ricardo", "post_status", OUTAGE, "INC-2");
    post_sitrep(SYD, "INC-2", "pretended");
    run(15);
    ok("ricardo", "stop_drill", "'incident_id':'INC-2'");
    merge();
    assert_int_equal(n_sent, 0);
    expect_sent(".example", false);
    assert_int_equal(site().n_stories, 0);
    assert_int_equal(count("SELECT count(*) FROM spooled_posts WHERE incident = 2"), 2);
}

static void posts_are_merged_after_a_redaction_and_the_deletion_of_the_page(void **state)
{
    (void)state;
    prepare();
    isolate_all();
    post_outage(SYD);
    post_sitrep(SYD, "INC-1", "old");
    run(12);
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "secret");
    ok("ada", "redact_text", "'seq':%d", (int)count("SELECT seq FROM sitreps"));
    ok("ada", "delete_site", "'name':'s'");
    merge();
    assert_int_equal(count("SELECT count(*) FROM spooled_posts"), 2);
    ok("ada", "redact_text", "'seq':%d", (int)count("SELECT seq FROM status_posts"));
    run(35);
    collect();
    assert_null(strstr(stored_sitrep(1, 0)->what_is_broken, "secret"));
    assert_null(strstr(wf_status_newest(DB, ARENA, 1)->body, "Down"));
    assert_int_equal(count("SELECT count(*) FROM bulletins WHERE instr(doc, CAST('Down' AS BLOB))"),
                     0);
}

static int set_up_schema_5(void **state)
{
    world_schema = WF_SCHEMA_5;
    int rc = set_up(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static int set_up_schema_6(void **state)
{
    world_schema = WF_SCHEMA_6;
    int rc = set_up(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void nothing_is_accepted_or_sent_before_the_migration(void **state)
{
    (void)state;
    prepare();
    ok("ricardo", "post_sitrep", SITREP, "INC-1", "queued");
    isolate_all();
    AT(SYD);
    assert_int_equal(ask("ricardo", "post_sitrep", SITREP, "INC-1", "early"), WF_UNAVAILABLE);
    assert_int_equal(n_sent, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_post_is_sent_and_merged_once_despite_a_restart),
        CASE(only_the_accepting_node_sends),
        CASE(a_queued_update_is_sent_with_a_label),
        CASE(a_repeat_that_restores_the_order_keeps_its_key),
        CASE(a_repeat_does_not_carry_a_later_update),
        CASE(an_update_that_follows_the_merge_is_sent_once),
        CASE(an_update_long_after_the_late_one_is_sent_once),
        CASE(what_the_node_refuses_is_not_spooled),
        CASE(a_handoff_supersedes_and_the_commander_is_told),
        CASE(a_superseded_sitrep_brings_back_no_older_one),
        CASE(customers_hear_of_a_resolution_that_nobody_posted),
        CASE(each_public_link_leads_to_the_one_story),
        CASE(a_revoked_author_changes_nothing),
        CASE(two_declarations_for_one_alert_become_one_incident),
        CASE(also_if_the_alert_is_resolved_before_the_merge),
        CASE(a_retry_of_a_committed_request_is_merged_once),
        CASE(posts_do_not_take_the_room_of_alerts_or_other_authors),
        CASE(chat_posts_only_after_a_confirmation),
        CASE(a_form_that_also_reached_the_log_keeps_its_provisional_number),
        cmocka_unit_test_setup_teardown(a_superseded_outage_ends_with_a_later_resolution,
                                        set_up_schema_6, tear_down),
        CASE(a_drill_reaches_no_customer),
        CASE(posts_are_merged_after_a_redaction_and_the_deletion_of_the_page),
        cmocka_unit_test_setup_teardown(nothing_is_accepted_or_sent_before_the_migration,
                                        set_up_schema_5, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
