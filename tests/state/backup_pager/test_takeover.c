// SPDX-License-Identifier: Apache-2.0
// The backup pager: when Watchfire takes over, what webhooks do in any order, and what is sent back.
#include <openssl/evp.h>

#include "primary_rig.h"

static void silence_from_the_primary_pages(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    sends("T", ACCEPT);
    until(200);
    fire("a"); // a repeat does not extend the wait
    until(300);
    got("300 sam NTFY ALT-1");
    REASON(NO_WEBHOOK);
    act("sam", "acknowledge", 1);
    act("sam", "resolve", 1);
    sends("AR", ACCEPT);
    WEBHOOK("AUTO_RESOLVED", key_of(1), 0, 300);
    sends("", ACCEPT);
}

static void an_acknowledgement_in_time_wakes_nobody(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    WEBHOOK("ACKNOWLEDGED", key_of(1), 0, 0); // before the request's result
    sends("T", ACCEPT);
    until(1000);
    assert_string_equal(alert(1)->acknowledged_by, "PagerDuty");
    WEBHOOK("RESOLVED", key_of(1), 0, 1000);
    STATE(1, RESOLVED);
    sends("", ACCEPT);
    REASON(UNSPECIFIED);
}

static void two_failures_page_and_the_stale_trigger_is_dropped(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    sends("T", "'detail':'HTTP 500'");
    until(2);
    sends("T", "'detail':'HTTP 500'");
    got("2 sam NTFY ALT-1");
    REASON(FORWARDING_FAILED);
    act("sam", "resolve", 1);
    until(60);
    sends("R", ACCEPT);
}

static void a_request_without_a_result_pages(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    until(20);
    got("20 sam NTFY ALT-1");
    REASON(FORWARDING_FAILED);
}

static void keys_do_not_follow_to_another_server(void **state)
{
    (void)state;
    forwarding();
    ok("ada", "update_primary_pager", "'primary_pager':{'name':'pd','url':'https://b.example'}");
    fire("a");
    got("0 sam NTFY ALT-1");
    sends("", ACCEPT);
}

static void every_order_of_webhooks_has_the_same_result(void **state)
{
    (void)state;
    static const char *const histories[][3] = {{"OPENED", "ACKNOWLEDGED", "UNACKNOWLEDGED"},
                                               {"OPENED", "UNACKNOWLEDGED", "ACKNOWLEDGED"},
                                               {"OPENED", "ACKNOWLEDGED", "RESOLVED"}};
    static const Wf__AlertState ends[] = {WF__ALERT_STATE__SILENCED, WF__ALERT_STATE__ACKNOWLEDGED,
                                          WF__ALERT_STATE__RESOLVED};
    static const char *const orders[] = {"012", "021", "102", "120", "201", "210"};

    forwarding();
    for (int n = 0; n < 18; n++) {
        fire("");
        for (int i = 0; i < 6; i++) { // each arrives twice
            int event = orders[n % 6][i % 3] - '0';
            WEBHOOK(histories[n / 6][event], key_of(n + 1), 0, event);
        }
        assert_int_equal(alert(n + 1)->state, ends[n / 6]);
    }
}

static void an_expired_acknowledgement_waits_again(void **state)
{
    (void)state;
    following();
    fire("a");
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    until(1900);
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    until(2100);
    got("2100 sam NTFY ALT-1");
    REASON(ACKNOWLEDGEMENT_ENDED);
}

static void an_acknowledgement_in_watchfire_ends_the_waiting(void **state)
{
    (void)state;
    following();
    fire("a");
    act("sam", "acknowledge", 1);
    sends("A", ACCEPT);
    until(1800);
    got("1800 sam NTFY ALT-1");
    REASON(UNSPECIFIED);
}

static void an_early_acknowledgement_counts_for_one_firing(void **state)
{
    (void)state;
    following();
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    until(10);
    fire("a");
    until(20);
    STATE(1, ACKNOWLEDGED);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    sends("", ACCEPT);
    until(30);
    fire("a");
    until(31);
    WEBHOOK("RESOLVED", "a", 0, 25);
    until(330);
    got("330 sam NTFY ALT-2");
}

static void a_resolve_does_not_end_a_later_firing(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    sends("T", ACCEPT);
    WEBHOOK("ACKNOWLEDGED", key_of(1), 0, 0);
    until(60);
    fire("a");
    WEBHOOK("RESOLVED", key_of(1), 0, 50);
    sends("T", ACCEPT);
    until(360);
    got("360 sam NTFY ALT-1");
}

static void a_repeat_recovers_from_a_lost_resolve(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    sends("T", ACCEPT);
    WEBHOOK("ACKNOWLEDGED", key_of(1), 0, 0);
    until(400);
    fire("a");
    sends("T", ACCEPT);
    WEBHOOK("OPENED", key_of(1), 400, 400);
    STATE(1, SILENCED);
}

static void doubtful_webhooks_do_not_count(void **state)
{
    (void)state;
    following();
    fire("a");
    webhook_of("Database", "ACKNOWLEDGED", "a", 0, 0);
    WEBHOOK("ACKNOWLEDGED", "a", 0, 4000);
    WEBHOOK("AUTO_RESOLVED", "a", 0, 1);
    assert_int_equal(ask(NULL, "primary_event", "'name':'pd','secret_hash':" KEY), WF_UNAVAILABLE);
    until(300);
    got("300 sam NTFY ALT-1");
    REASON(NOT_ACKNOWLEDGED);
}

static void a_title_must_match_only_one_alert(void **state)
{
    (void)state;
    following();
    for (int i = 0; i < 2; i++)
        ok(NULL, "intake",
           "'key_hash':" KEY
           ",'items':[{'action':'INTAKE_ACTION_TRIGGER','signal':{'key':'%d','summary':'Same'}}]",
           i);
    WEBHOOK("ACKNOWLEDGED", "", 0, 0);
    STATE(1, SILENCED);
    STATE(2, SILENCED);
    act("sam", "resolve", 1);
    WEBHOOK("ACKNOWLEDGED", "", 0, 1); // this incident may be that of the resolved alert
    STATE(2, SILENCED);
    WEBHOOK("ACKNOWLEDGED", "", 1, 2);
    STATE(2, ACKNOWLEDGED);
}

static void maintenance_comes_before_forwarding(void **state)
{
    (void)state;
    char end[WF_RFC3339_SIZE];

    forwarding();
    ok("ada", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}",
       wf_rfc3339(rig.began + 600000, end));
    fire("a");
    sends("", ACCEPT);
    until(600);
    sends("T", ACCEPT);
    until(900);
    got("900 sam NTFY ALT-1");
}

static void escalating_and_deleting_end_the_wait(void **state)
{
    (void)state;
    following();
    fire("a");
    fire("b");
    act("ada", "escalate", 1);
    got("0 sam NTFY ALT-1");
    until(200);
    ok("ada", "delete_primary_pager", "'name':'pd'");
    until(201);
    got("200 sam NTFY ALT-2");
}

static void an_alert_that_only_watchfire_has_does_not_wait(void **state)
{
    (void)state;
    following();
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'a'}");
    got("0 sam NTFY ALT-1");
}

static void a_renamed_service_keeps_its_key(void **state)
{
    (void)state;
    forwarding();
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    ok("ada", "update_service", "'service':{'name':'shop'},'update_mask':'formerNames'");
    fire("a");
    sends("T", ACCEPT);
}

static void a_revocation_ends_its_acknowledgements(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'tia','kind':'ACTOR_KIND_USER','role':'ROLE_ADMIN'");
    set_up_as("tia", false);
    fire("a");
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    ok("ada", "revoke_role", "'name':'tia'");
    until(1);
    got("0 sam NTFY ALT-1");
    REASON(SUSPENDED);
    WEBHOOK("RESOLVED", "a", 0, 1);
    STATE(1, TRIGGERED);
}

static void invalid_settings_are_refused(void **state)
{
    (void)state;
    static const char *const bad[] = {
        "'type':0", "'type':1,'services':['web']", "'type':1,'wait':'90000s'",
        "'type':1,'url':'ftp://a.example'", "'type':2,'url':'https://a.example/v2/alerts'"};

    following();
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(
            ask("ada", "create_primary_pager", "'primary_pager':{'name':'b',%s}", bad[i]),
            WF_INVALID_ARGUMENT);
    assert_int_equal(ask("ada", "set_primary_pager_secret", "'name':'pd','service':'db'"),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(ask("sam", "set_primary_pager_secret", "'name':'pd'"), WF_PERMISSION_DENIED);
}

static void resolving_an_old_incident_leaves_a_new_alert_open(void **state)
{
    (void)state;
    following();
    fire("a");
    until(20);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    until(30);
    fire("a");
    until(60);
    WEBHOOK("RESOLVED", "a", 0, 60);
    until(330);
    got("330 sam NTFY ALT-2");
}

static void a_revocation_ends_a_wait_that_the_credential_has_set(void **state)
{
    (void)state;
    following();
    ok("ada", "grant_role", "'name':'tia','kind':'ACTOR_KIND_USER','role':'ROLE_ADMIN'");
    ok("tia", "update_primary_pager", "'primary_pager':{'name':'pd','wait':'86400s'}");
    ok("ada", "revoke_role", "'name':'tia'");
    until(1);
    fire("a");
    got("1 sam NTFY ALT-1");
    REASON(SUSPENDED);
}

// --- the primary pager as the first step ---------------------------------------------------------

static void a_worse_alert_pages_at_once(void **state)
{
    (void)state;
    following();
    fire_as("a", "WARNING");
    fire_as("b", "WARNING");
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    until(10);
    fire_as("a", "CRITICAL");
    got("10 sam NTFY ALT-1");
    REASON(SEVERITY_INCREASED);
    WEBHOOK("ACKNOWLEDGED", "a", 0, 5); // this was meant for the warning
    STATE(1, TRIGGERED);
    until(200);
    fire_as("b", "ERROR");
    got("200 sam NTFY ALT-2");
}

static void a_group_has_one_incident(void **state)
{
    (void)state;
    forwarding();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    fire("a");
    fire("b");
    sends("T", ACCEPT);
    WEBHOOK("ACKNOWLEDGED", key_of(1), 0, 0);
    fire("c");
    until(1000);
    WEBHOOK("RESOLVED", key_of(1), 0, 1000);
    until(1001);
    STATE(2, RESOLVED);
    STATE(3, RESOLVED);
    sends("", ACCEPT);
}

static void a_group_stays_with_whoever_has_it(void **state)
{
    (void)state;
    forwarding();
    contact("tia", "NTFY", AFTER(0));
    ok("ada", "update_service",
       "'service':{'name':'web','group_by':['service'],'ack_timeout':'200s'}");
    fire("a");
    fire("b");
    act("tia", "acknowledge", 1);
    sends("TA", ACCEPT);
    until(300);
    got("200 tia NTFY ALT-1");
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    until(301);
    got("300 tia NTFY ALT-2");
    sends("R", ACCEPT);
}

static void a_late_resolve_spares_a_newer_alert_of_the_group(void **state)
{
    (void)state;
    forwarding();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    fire("a");
    sends("T", ACCEPT);
    until(12);
    fire("b");
    WEBHOOK("RESOLVED", key_of(1), 0, 10);
    until(13);
    STATE(1, RESOLVED);
    sends("T", ACCEPT);
    until(1000);
    got("312 sam NTFY ALT-2");
}

static void an_alert_in_the_primary_pager_suppresses_dependent_services(void **state)
{
    (void)state;
    forwarding();
    ok("ada", "create_service", "'service':{'name':'shop','policy':'p','depends_on':['web']}");
    fire("a");
    sends("T", ACCEPT);
    ok("ada", "trigger_alert", "'service':'shop','signal':{'summary':'b'}");
    WEBHOOK("ACKNOWLEDGED", key_of(1), 0, 0);
    until(1000);
    WEBHOOK("RESOLVED", key_of(1), 0, 1000);
    until(1601);
    got("1600 sam NTFY ALT-2");
}

static void a_low_urgency_alert_stays_there_until_it_is_urgent(void **state)
{
    (void)state;
    forwarding();
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':'ALERT_SEVERITY_CRITICAL'}");
    fire_as("a", "ERROR");
    sends("T", ACCEPT);
    WEBHOOK("OPENED", key_of(1), 0, 0);
    until(5000);
    REASON(UNSPECIFIED);
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':'ALERT_SEVERITY_ERROR'}");
    until(5002);
    sends("RT", ACCEPT);
    WEBHOOK("ACKNOWLEDGED", key_of(1), 0, 5001);
    WEBHOOK("AUTO_RESOLVED", key_of(1), 0, 5002); // Watchfire's own request
    WEBHOOK("OPENED", key_of(1), 5002, 5002);
    sends("T", ACCEPT);
    until(5302);
    got("5302 sam NTFY ALT-1");
}

static void a_response_in_watchfire_outlasts_the_primary_pagers(void **state)
{
    (void)state;
    following();
    fire("a");
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    until(100);
    act("sam", "acknowledge", 1);
    sends("", ACCEPT);
    WEBHOOK("UNACKNOWLEDGED", "a", 0, 100);
    sends("A", ACCEPT);
    until(1900);
    got("1900 sam NTFY ALT-1");
}

static int spool_command(struct wf_bytes command)
{
    unsigned char text[600];

    rig.elsewhere = NULL;
    EVP_EncodeBlock(text, command.data, (int)command.len);
    return ask(NULL, "spool",
               "'items':[{'id':20000000000,'at_ms':%lld,'region':'fra','command':'%s'}]",
               (long long)rig.began, text);
}

// An alert that arrived at second 0 is merged then.
static void merge_alert_at(int s)
{
    forwarding();
    until(s);
    rig.elsewhere = spool_command;
    fire("a");
    sends("T", ACCEPT);
}

static void an_election_does_not_end_the_wait(void **state)
{
    (void)state;
    merge_alert_at(2);
    until(300);
    got("300 sam NTFY ALT-1");
    REASON(NO_WEBHOOK);
}

static void a_page_in_degraded_mode_ends_the_wait_and_is_not_repeated(void **state)
{
    (void)state;
    merge_alert_at(100);
    ok(NULL, "spool",
       "'items':[{'id':20000000001,'at_ms':%lld,'region':'fra','page':{'made_ms':%lld,'alerts':[1],"
       "'page':{'key':'k','alerts':1,'kind':1,'contact':%d,'user':'sam','alert':1,"
       "'alias':30000000000,'attempts':[{'provider':'push','node':'fra','outcome':1}]}}}]",
       rig.began + 5000LL, rig.began + 5000LL,
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM contacts", ""));
    REASON(NO_QUORUM);
    until(1000);
    assert_int_equal(wf_timestamp_ms(alert(1)->escalates_at), rig.began + 3600000);
}

// --- upgrades ------------------------------------------------------------------------------------

static int open_at_schema_4(void **state)
{
    world_schema = 4;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void alerts_carry_on_after_the_migration(void **state)
{
    (void)state;
    following();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    fire_as("a", "WARNING");
    WEBHOOK("ACKNOWLEDGED", "a", 0, 0);
    fire("b");
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    fire_as("c", "INFO");
    until(50);
    ok(NULL, "migrate", "'schema':5");
    until(60);
    REPORT("ACKNOWLEDGED", "Q3", .key = "c");
    STATE(3, ACKNOWLEDGED);
    fire("d");
    assert_string_equal(alert(4)->hold->alert_id, "ALT-2");
    fire_as("a", "ERROR");
    until(1000);
    got("60 sam NTFY ALT-1");
    got("300 sam NTFY ALT-2");
}

static void keys_follow_to_jira_service_management_since_schema_5(void **state)
{
    (void)state;
    ok("ada", "create_primary_pager", "'primary_pager':{'name':'og','type':2}");
    ok("ada", "create_primary_pager", "'primary_pager':{'name':'pd','type':1}");
    for (int i = 0; i < 2; i++) {
        ok("ada", "set_primary_pager_secret", "'name':'%s','key':true,'sealed':'AgIC'",
           i ? "og" : "pd");
        ok("ada", "update_primary_pager",
           "'primary_pager':{'name':'%s','url':'https://api.atlassian.com/jsm/ops/integration/'}",
           i ? "og" : "pd");
        assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM primary_secrets", ""),
                         i == 1 && rig.w.s->schema >= WF_SCHEMA_5);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(silence_from_the_primary_pages),
        PAGING_TEST(an_acknowledgement_in_time_wakes_nobody),
        PAGING_TEST(two_failures_page_and_the_stale_trigger_is_dropped),
        PAGING_TEST(a_request_without_a_result_pages),
        PAGING_TEST(keys_do_not_follow_to_another_server),
        PAGING_TEST(every_order_of_webhooks_has_the_same_result),
        PAGING_TEST(an_expired_acknowledgement_waits_again),
        PAGING_TEST(an_acknowledgement_in_watchfire_ends_the_waiting),
        PAGING_TEST(an_early_acknowledgement_counts_for_one_firing),
        PAGING_TEST(a_resolve_does_not_end_a_later_firing),
        PAGING_TEST(a_repeat_recovers_from_a_lost_resolve),
        PAGING_TEST(doubtful_webhooks_do_not_count),
        PAGING_TEST(a_title_must_match_only_one_alert),
        PAGING_TEST(maintenance_comes_before_forwarding),
        PAGING_TEST(escalating_and_deleting_end_the_wait),
        PAGING_TEST(an_alert_that_only_watchfire_has_does_not_wait),
        PAGING_TEST(a_renamed_service_keeps_its_key),
        PAGING_TEST(a_revocation_ends_its_acknowledgements),
        PAGING_TEST(resolving_an_old_incident_leaves_a_new_alert_open),
        PAGING_TEST(a_revocation_ends_a_wait_that_the_credential_has_set),
        PAGING_TEST(invalid_settings_are_refused),
        PAGING_TEST(a_worse_alert_pages_at_once),
        PAGING_TEST(a_group_has_one_incident),
        PAGING_TEST(a_group_stays_with_whoever_has_it),
        PAGING_TEST(a_late_resolve_spares_a_newer_alert_of_the_group),
        PAGING_TEST(an_alert_in_the_primary_pager_suppresses_dependent_services),
        PAGING_TEST(a_low_urgency_alert_stays_there_until_it_is_urgent),
        PAGING_TEST(a_response_in_watchfire_outlasts_the_primary_pagers),
        PAGING_TEST(an_election_does_not_end_the_wait),
        PAGING_TEST(a_page_in_degraded_mode_ends_the_wait_and_is_not_repeated),
        PAGING_TEST(keys_follow_to_jira_service_management_since_schema_5),
        cmocka_unit_test_setup_teardown(alerts_carry_on_after_the_migration, open_at_schema_4,
                                        rig_close),
        cmocka_unit_test_setup_teardown(keys_follow_to_jira_service_management_since_schema_5,
                                        open_at_schema_4, rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
