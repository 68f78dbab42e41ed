// SPDX-License-Identifier: Apache-2.0
// Where two of the pager's rules meet, somebody is still woken. Time begins on Saturday,
// 2012-06-30, at 03:18 UTC.
#include "paging_rig.h"

#include <stdlib.h>
#include <string.h>

#include "state/core/machine.h"

#define MERGE           "'alert_id':'ALT-%d','into':'ALT-%d'"
#define set(name, json) ok("ada", "update_service", "'service':{'name':'" name "'," json "}")
#define clear(name, field)                                                                         \
    ok("ada", "update_service", "'service':{'name':'" name "'},'update_mask':'" field "'")
#define trigger(name, severity)                                                                    \
    ok("ada", "trigger_alert", "'service':'" name "','signal':{'key':'a','severity':%d}", severity)

// sam is paged for web, and tia for db.
static void two_services(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "SMS", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 86400) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
}

static void a_merge_ends_when_the_other_is_silenced(void **state)
{
    (void)state;
    two_services();
    trigger("db", 1);
    fire("a");
    ok("sam", "merge_alert", MERGE, 2, 1);
    until(100);
    ok("tia", "create_silence",
       "'silence':{'name':'s','service':'db','ends_at':'2012-07-30T00:00:00Z'}");
    until(200);
    got("0 tia SMS ALT-1");
    got("0 sam NTFY ALT-2");
    got("100 sam NTFY ALT-2");
}

static void a_live_alert_is_no_part_of_one_in_shadow(void **state)
{
    (void)state;
    two_services();
    set("db", "'shadow':true");
    set("web", "'shadow':true");
    trigger("db", 1);
    fire("a");
    ok("sam", "merge_alert", MERGE, 2, 1);
    clear("web", "shadow");
    until(100);
    got("0 sam NTFY ALT-2");
}

static void a_merge_into_what_pages_nobody_is_only_an_acknowledgement(void **state)
{
    (void)state;
    two_services();
    clear("db", "policy");
    trigger("db", 1);
    assert_int_equal(recorded("pages nobody"), 1);
    fire("a");
    ok("sam", "merge_alert", MERGE, 2, 1);
    until(2000);
    got("0 sam NTFY ALT-2");
    got("1800 sam NTFY ALT-2");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void an_alert_that_gets_worse_is_routed_again(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['severity=error'],'to_service':'db'}");
    trigger("web", 3);
    got("0 sam NTFY ALT-1");
    trigger("web", 2);
    got("0 tia SMS ALT-2");
    until(100);
    trigger("web", 3);
    trigger("web", 1);
    got("100 sam NTFY ALT-3");
    intake("RESOLVE", "a");
    assert_true(alert(1)->resolved_at && alert(2)->resolved_at && alert(3)->resolved_at);
}

static const char *only_push_works(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "SENT" : "REFUSED";
}

static void an_alert_whose_pages_have_failed_inhibits_nothing(void **state)
{
    (void)state;
    two_services();
    set("web", "'depends_on':['db']");
    rig.outcome = only_push_works;
    trigger("db", 1);
    fire("a");
    until(100);
    assert_int_equal(recorded("sms has failed") + recorded("no provider is left"), 2);
    got("0 tia SMS ALT-1");
    got("0 sam NTFY ALT-2");
    assert_int_equal(recorded("ALT-3 cannot reach ada"), 1); // the owners' alert
}

static void a_dependency_that_is_cut_further_down_inhibits_nothing(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_service", "'service':{'name':'api','depends_on':['db']}");
    set("web", "'depends_on':['api']");
    trigger("db", 1);
    fire("a");
    until(100);
    clear("api", "dependsOn");
    until(200);
    got("0 tia SMS ALT-1");
    got("100 sam NTFY ALT-2");
}

static void an_alert_that_somebody_opens_for_an_incident_is_not_held_back(void **state)
{
    (void)state;
    two_services();
    set("web", "'depends_on':['db']");
    trigger("db", 1);
    ok("tia", "declare_incident", "'alert_id':'ALT-1'");
    ok("tia", "trigger_alert", "'service':'web','incident_id':'INC-1'");
    got("0 tia SMS ALT-1");
    got("0 sam NTFY ALT-2");
}

static void a_hold_ends_when_time_is_set_back_before_it(void **state)
{
    (void)state;
    two_services();
    set("web", "'maintenance_starts_at':'2012-07-01T00:00:00Z','maintenance_ends_at':'2012-07-"
               "03T00:00:00Z'");
    until(86400);
    fire("a");
    world_pass(&rig.w, -86300);
    fire("b");
    until(200);
    got("100 sam NTFY ALT-2");
    got("160 sam NTFY ALT-1");
}

static void hold_web(bool silence, int until_s)
{
    char ends[WF_RFC3339_SIZE];

    wf_rfc3339(rig.began + until_s * 1000LL, ends);
    if (silence)
        ok("sam", "create_silence", "'silence':{'name':'s%d','service':'web','ends_at':'%s'}",
           until_s, ends);
    else
        ok("ada", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}", ends);
}

static void holds_outlast_no_set_back(bool silence)
{
    two_services();
    until(7000);
    hold_web(silence, 7100);
    until(7200);
    world_pass(&rig.w, -7000); // it had ended
    fire("a");
    got("200 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    until(7000);
    hold_web(silence, 7200);
    world_pass(&rig.w, -6000); // it had 200 s left
    fire("b");
    until(1300);
    got("1200 sam NTFY ALT-2");
}

static void a_maintenance_outlasts_no_set_back(void **state)
{
    (void)state;
    holds_outlast_no_set_back(false);
}

static void nor_does_a_silence(void **state)
{
    (void)state;
    holds_outlast_no_set_back(true);
}

static void a_groups_window_opens_only_once(void **state)
{
    (void)state;
    two_services();
    set("web", "'group_by':['service']");
    until(7000);
    fire("a");
    got("7000 sam NTFY ALT-1");
    world_pass(&rig.w, -6000);
    act("sam", "acknowledge", 1);
    until(7000);
    while (next_message())
        continue;
    fire("b");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    until(7100);
    while (next_message())
        continue;
}

static void a_step_pages_after_the_clocks_were_behind_for_a_moment(void **state)
{
    (void)state;
    two_services();
    contact("sam", "VOICE", AFTER(300));
    steps(STEP("sam", 600) "," STEP("tia", 86400));
    fire("a");
    got("0 sam NTFY ALT-1");
    world_pass(&rig.w, -86400);
    world_tick(&rig.w);
    world_pass(&rig.w, 86410);
    until(20);
    got("10 tia SMS ALT-1");
    got("10 sam VOICE ALT-1");
}

static void no_alert_times_out_in_that_moment(void **state)
{
    (void)state;
    two_services();
    set("web", "'idle_timeout':'3600s'");
    steps(STEP("sam", 600) "," STEP("tia", 86400) "," STEP("ricardo", 86400));
    fire("a");
    got("0 sam NTFY ALT-1");
    world_pass(&rig.w, -86400);
    world_tick(&rig.w);
    world_pass(&rig.w, 86410);
    until(4000);
    recorded("ricardo"); // who has no contact
    recorded("manager");
    got("10 tia SMS ALT-1");
    assert_int_equal(wf_timestamp_ms(alert(1)->resolved_at), rig.began + 3610000);
}

static void a_time_out_that_came_late_hides_no_next_firing(void **state)
{
    (void)state;
    two_services();
    set("web", "'idle_timeout':'600s'");
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    stall_until(620);
    until(900);
    fire("a");
    got("900 sam NTFY ALT-1");
}

static void a_remembered_answer_is_kept_without_its_alert(void **state)
{
    static const char kept[] = "SELECT max(bytes) FROM requests";

    (void)state;
    two_services();
    fire("a");
    got("0 sam NTFY ALT-1");
    rig.request_id = "r1";
    act("sam", "acknowledge", 1);
    rig.request_id = "r2";
    ok("sam", "trigger_alert", "'service':'web','signal':{'key':'a'}");
    assert_in_range(wf_db_int(&rig.w.s->db, 0, kept, ""), 1, 120);
    act("sam", "resolve", 1);
    rig.request_id = "r1";
    act("sam", "acknowledge", 1);
    Wf__AcknowledgeAlertResponse *r = wf__acknowledge_alert_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    assert_int_equal(r->alert->state, WF__ALERT_STATE__RESOLVED); // as it stands now
    wf__acknowledge_alert_response__free_unpacked(r, NULL);
}

static void pausing_a_heartbeat_resolves_no_other_alert(void **state)
{
    (void)state;
    two_services();
    set("web", "'group_by':['service']");
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'web','every':'40s'}");
    until(200);
    trigger("web", 1);
    ok("sam", "update_heartbeat", "'heartbeat':{'name':'cron','paused':true}");
    until(300);
    got("100 sam NTFY ALT-1");
    got("200 sam NTFY ALT-2");
}

static void a_live_alert_waits_for_none_in_shadow(void **state)
{
    (void)state;
    two_services();
    set("web", "'depends_on':['db'],'maintenance_ends_at':'2012-06-30T03:20:00Z'");
    fire("a");
    set("web", "'shadow':true");
    set("db", "'shadow':true");
    trigger("db", 1);
    until(200);
    got("120 sam NTFY ALT-1");
}

static const char *rings(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "RECEIPT";
}

static void a_tap_in_pushover_is_one_command(void **state)
{
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'po','channel':'CHANNEL_PUSHOVER'}");
    contact("sam", "PUSHOVER", "");
    steps(STEP("sam", 60));
    rig.outcome = rings;
    fire("a");
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_DELIVERED'",
       got("0 sam PUSHOVER ALT-1")->page);
    assert_string_equal(alert(1)->acknowledged_by, "sam");
}

// --- the commander's call -----------------------------------------------------------------------

// chris is on call; sam, tia and ricardo follow.
static void commanders(void)
{
    int now = (int)(rig.w.now / 60000);

    two_services();
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", "");
    ok("ada", "create_schedule",
       "'schedule':{'name':'ic','time_zone':'UTC','commanders':true,'layers':[{'users':['chris',"
       "'sam','tia','ricardo'],'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{"
       "'time_zones':'a','starts':%d,'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
}

static void sam_calls(void)
{
    commanders();
    fire("a");
    act("sam", "snooze", 1);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    got("0 sam NTFY ALT-1");
    got("0 chris NTFY ALT-2");
}

static void a_commanders_call_goes_round_and_comes_back(void **state)
{
    (void)state;
    sam_calls();
    until(400);
    got("300 tia SMS ALT-2");
    act("tia", "escalate", 2);
    got("400 ricardo NTFY ALT-2");
    act("ricardo", "snooze", 2);
    until(2000);
    got("700 sam NTFY ALT-3");
    assert_int_equal(recorded("No incident commander comes"), 1);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    got("2000 chris NTFY ALT-4");
    assert_non_null(alert(3)->resolved_at);
}

static void a_commanders_call_passes_a_dead_phone_and_stops_at_who_comes(void **state)
{
    (void)state;
    sam_calls();
    rig.outcome = only_push_works;
    until(400);
    assert_int_equal(recorded("sms has failed") + recorded("no provider is left"), 3);
    got("300 tia SMS ALT-2");
    got("300 ricardo NTFY ALT-2");
    act("chris", "acknowledge", 2);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    until(3000);
}

static void it_goes_on_when_a_thiefs_answer_is_revoked(void **state)
{
    (void)state;
    sam_calls();
    ok("tia", "create_token",
       "'secret_hash':" KEY ",'request':{'name':'t'}"); // she is called later
    rig.w.token = 1;
    act("-", "acknowledge", 2);
    until(1000);
    ok("ada", "revoke_token", "'id':'tok-1'");
    until(1400);
    got("1000 chris NTFY ALT-2");
    got("1300 tia SMS ALT-2");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void but_not_if_somebody_else_comes(void **state)
{
    (void)state;
    sam_calls();
    act("chris", "acknowledge", 2);
    act("tia", "acknowledge", 2);
    ok("ada", "grant_role", "'name':'tia','role':'ROLE_VIEWER'");
    until(2000);
    assert_string_equal(alert(2)->acknowledged_by, "chris");
    assert_int_equal(recorded("an access that is revoked"), 1);
}

// --- everything at random -----------------------------------------------------------------------

static unsigned seed;
static int alerts;
#define below(n) (rand_r(&seed) % (n))
#define one_of(...)                                                                                \
    ((const char *[]){__VA_ARGS__})[below(sizeof((const char *[]){__VA_ARGS__}) / sizeof(char *))]

static void configure(const char *service, const char *other)
{
    char from[WF_RFC3339_SIZE], to[WF_RFC3339_SIZE];
    const char *dry = one_of("", "", "'dry_run':true,"), *yes = one_of("true", "false", "false");

    wf_rfc3339(rig.w.now + below(2) * 200000, from);
    wf_rfc3339(rig.w.now + 900000, to);
#define SET(mask, json, ...)                                                                       \
    ask("ada", "update_service", "%s'update_mask':'" mask "','service':{'name':'%s'," json "}",    \
        dry, service, __VA_ARGS__)
    switch (below(9)) {
    case 0:
        SET("shadow", "'shadow':%s", yes);
        break;
    case 1:
        SET("groupBy", "'group_by':[%s]", one_of("", "'service'"));
        break;
    case 2:
        SET("dependsOn", "'depends_on':[%s]", one_of("", "'db'", "'api'"));
        break;
    case 3:
        SET("maintenanceStartsAt,maintenanceEndsAt",
            "'maintenance_starts_at':'%s','maintenance_ends_at':'%s'", from, to);
        break;
    case 4:
        SET("urgentFrom,policy", "'urgent_from':%d,'policy':'%s'", below(3),
            *yes == 't' ? "q" : "p");
        break;
    case 5:
        ask("ada", "create_silence",
            "%s'silence':{'name':'x','service':'%s','starts_at':'%s','ends_at':'%s'}", dry, service,
            from, to);
        break;
    case 6:
        ask("ada", "create_route",
            "%s'route':{'name':'x','service':'web','matchers':['severity=error'],'to_service':'%s'"
            "}",
            dry, other);
        break;
    default:
        ask("ada", one_of("delete_silence", "delete_route"), "%s'name':'x'", dry);
    }
}

static void do_something(void)
{
    const char *service = one_of("web", "db", "api"), *other = one_of("db", "api");
    const char *who = one_of("sam", "tia", "chris");
    int a = alerts - below(6), b = alerts - below(6), key = below(5), severity = 1 + below(3);
    int what = below(20);

    if (what < 5)
        configure(service, other);
    else if (what < 8)
        ask(who, "trigger_alert", "'service':'%s','signal':{'key':'%d','severity':%d}", service,
            key, severity);
    else if (what < 11)
        ask(NULL, "intake",
            "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_%s','lease_seconds':%d,'signal':{"
            "'key':'%d','severity':%d}}]",
            one_of("TRIGGER", "TRIGGER", "RESOLVE"), key % 2 * 600, key, severity);
    else if (what < 15)
        ask(who,
            one_of("acknowledge_alert", "snooze_alert", "escalate_alert", "resolve_alert",
                   "resolve_alert", "call_commander", "declare_incident"),
            "'alert_id':'ALT-%d'", a);
    else if (what < 17)
        ask(who, "merge_alert", MERGE, a, b);
    else if (what < 18)
        ask(who, "reassign_alert", "'alert_id':'ALT-%d','targets':['chris']", a);
    else
        world_pass(&rig.w, key > 0 ? below(600) : -1000);
}

static void settle(void)
{
    int ticks = 0;

    do {
        assert_int_equal(world_tick(&rig.w), WF_OK);
        assert_true(++ticks < 20);
    } while (wf_state_next_due(rig.w.s) <= rig.w.now);
    intake("RESOLVE", "none"); // the nodes send after a request
    while (next_message())
        continue;
}

// An open, urgent alert pages somebody, or its reason not to still holds.
static void check(int number)
{
    const Wf__Alert *m = alert(number);
    bool pages = false;

    if (m->resolved_at || m->shadow || m->urgency != WF__URGENCY__HIGH || !*m->service)
        return;
    for (size_t i = 0; i < m->n_people; i++)
        pages = pages || m->people[i]->rules_done_at;
    if (m->state == WF__ALERT_STATE__TRIGGERED)
        assert_true(pages);
    else if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        assert_true(m->ack_hold || wf_timestamp_ms(m->ack_ends_at) > rig.w.now);
    else if (m->hold->kind != WF__HOLD_KIND__GROUP)
        assert_in_range(wf_timestamp_ms(m->hold->ends_at) - rig.w.now, 1,
                        *m->hold->alert_id ? 1800000 : 900000);
    const char *other = m->hold ? m->hold->alert_id : m->merged_into;
    if (*other && (m = alert(atoi(other + 4))) && (m->resolved_at || m->hold || m->shadow))
        fail_msg("ALT-%d waits for %s, which pages nobody", number, m->id);
}

static void play(unsigned first, bool restarts, uint8_t digest[WF_HASH_SIZE])
{
    rig_open(NULL);
    commanders();
    steps(STEP("sam", 300) ",{'users':['tia','chris'],'everybody':true}");
    ok("ada", "create_service", "'service':{'name':'api','policy':'p','idle_timeout':'900s'}");
    seed = first;
    alerts = 0;
    for (int i = 0; i < 200; i++) {
        if (restarts)
            wf_state_load(rig.w.s);
        do_something();
        settle();
        while (alert(alerts + 1))
            alerts++;
        for (int n = 1; !restarts && n <= alerts; n++)
            check(n);
    }
    recorded("");
    wf_state_digest(rig.w.s, digest);
    rig_close(NULL);
}

// WF_SEEDS=200 looks further.
static void random_rules_lose_no_alert_and_restarts_change_nothing(void **state)
{
    const char *seeds = getenv("WF_SEEDS");
    uint8_t steady[WF_HASH_SIZE], restarted[WF_HASH_SIZE];

    (void)state;
    for (int i = seeds ? atoi(seeds) : 2; i > 0; i--) {
        print_message("seed %d\n", i);
        play((unsigned)i, false, steady);
        play((unsigned)i, true, restarted);
        assert_memory_equal(steady, restarted, WF_HASH_SIZE);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_merge_ends_when_the_other_is_silenced),
        PAGING_TEST(a_live_alert_is_no_part_of_one_in_shadow),
        PAGING_TEST(a_merge_into_what_pages_nobody_is_only_an_acknowledgement),
        PAGING_TEST(an_alert_that_gets_worse_is_routed_again),
        PAGING_TEST(an_alert_whose_pages_have_failed_inhibits_nothing),
        PAGING_TEST(a_dependency_that_is_cut_further_down_inhibits_nothing),
        PAGING_TEST(an_alert_that_somebody_opens_for_an_incident_is_not_held_back),
        PAGING_TEST(a_hold_ends_when_time_is_set_back_before_it),
        PAGING_TEST(a_maintenance_outlasts_no_set_back),
        PAGING_TEST(nor_does_a_silence),
        PAGING_TEST(a_step_pages_after_the_clocks_were_behind_for_a_moment),
        PAGING_TEST(a_groups_window_opens_only_once),
        PAGING_TEST(no_alert_times_out_in_that_moment),
        PAGING_TEST(a_time_out_that_came_late_hides_no_next_firing),
        PAGING_TEST(a_remembered_answer_is_kept_without_its_alert),
        PAGING_TEST(pausing_a_heartbeat_resolves_no_other_alert),
        PAGING_TEST(a_live_alert_waits_for_none_in_shadow),
        PAGING_TEST(a_tap_in_pushover_is_one_command),
        PAGING_TEST(a_commanders_call_goes_round_and_comes_back),
        PAGING_TEST(it_goes_on_when_a_thiefs_answer_is_revoked),
        PAGING_TEST(but_not_if_somebody_else_comes),
        PAGING_TEST(a_commanders_call_passes_a_dead_phone_and_stops_at_who_comes),
        cmocka_unit_test(random_rules_lose_no_alert_and_restarts_change_nothing),
    };
    if (argc > 1)
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
