// SPDX-License-Identifier: Apache-2.0
// Restricted teams. The team "t" has tia as its member and restricts "web", which pages sam. chris is an outsider.
#include "paging_rig.h"

#include <openssl/evp.h>
#include <string.h>

#include "base/version.h"
#include "proto/fields.h"
#include "query/caller_reads.h"
#include "state/core/machine.h"
#include "state/degraded/alone.h"

#define ALERT_1 "'alert_id':'ALT-1'"
#define DOWN    "'matchers':['summary=down']"
#define WEB     "'service':'web'"

#define restricted(...)                                                                            \
    do {                                                                                           \
        assert_int_equal(ask(__VA_ARGS__), WF_PERMISSION_DENIED);                                  \
        refused(&rig.w, "TEAM_RESTRICTED", "the team t restricts");                                \
    } while (0)

static void set_team(const char *field, const char *value)
{
    ok("ada", "update_team", "'team':{'name':'t','%s':%s},'update_mask':'%s'", field, value, field);
}

// Nobody has a contact method, so nothing is sent.
static void open_team(void)
{
    steps(STEP("sam", 86400));
    recorded("cannot reach");
    recorded("nobody");
    ok("ada", "create_team", "'team':{'name':'t','members':['tia']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
}

static void restricted_team(void)
{
    open_team();
    set_team("restricted", "true");
}

static const char *in_an_hour(void)
{
    static char end[WF_RFC3339_SIZE];

    return wf_rfc3339(rig.began + 3600000, end);
}

#define SILENCE(fields)                                                                            \
    "create_silence", "'silence':{'name':'s','ends_at':'%s'," fields "}", in_an_hour()

static bool is_silenced(int number)
{
    until((rig.w.now - rig.began) / 1000 + 1);
    return alert(number)->state == WF__ALERT_STATE__SILENCED;
}

static void assert_skipped(const Wf__SkippedServices *skipped, const char *wanted)
{
    WF_SCOPED_BUF(text, 4096);

    for (size_t i = 0; skipped && i < skipped->n_services; i++)
        wf_buf_printf(&text, "%s%s", i > 0 ? " " : "", skipped->services[i]);
    assert_string_equal(wf_buf_text(&text), wanted);
}

static void assert_silence_skips(const char *wanted)
{
    Wf__GetSilenceRequest q = WF__GET_SILENCE_REQUEST__INIT;

    q.name = "s";
    const Wf__Silence *s = ((const Wf__GetSilenceResponse *)query(&rig.w, &q.base))->silence;
    assert_skipped(s->condition ? s->condition->skipped : NULL, wanted);
}

static const void *read_as(const char *user, int role, const ProtobufCMessage *request)
{
    struct wf_principal who = {.kind = WF__ACTOR_KIND__USER, .role = role};
    ProtobufCMessage *response;

    (void)snprintf(who.name, sizeof who.name, "%s", user);
    assert_int_equal(wf_state_query_for(rig.w.r, &who, request, &response, &rig.w.err), WF_OK);
    return response;
}

static const char *restricted_by(const char *user, int role)
{
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;

    q.alert_id = "ALT-1";
    return ((const Wf__GetAlertResponse *)read_as(user, role, &q.base))->restricted_by;
}

// --- alerts -------------------------------------------------------------------------------------

static void the_default_is_open(void **state)
{
    (void)state;
    open_team();
    fire("a");
    assert_string_equal(restricted_by("chris", WF__ROLE__COMMANDER), "");
    act("chris", "resolve", 1);
    ok("chris", SILENCE(WEB));
}

static void an_outsider_can_only_acknowledge_escalate_and_add_notes(void **state)
{
    (void)state;
    restricted_team();
    fire("a");
    fire("b");
    assert_int_equal(declare(&rig.w, "chris", "Mine"), WF_OK);
    act("chris", "acknowledge", 1);
    act("chris", "escalate", 1);
    ok("chris", "add_alert_note", ALERT_1 ",'text':'seen'");
    restricted("chris", "resolve_alert", ALERT_1);
    assert_string_equal(rig.w.result->detail->holder, "t");
    restricted("bot", "resolve_alert", ALERT_1);
    restricted("chris", "snooze_alert", ALERT_1);
    restricted("chris", "reassign_alert", ALERT_1 ",'targets':['chris']");
    restricted("chris", "merge_alert", ALERT_1 ",'into':'ALT-2'");
    restricted("chris", "attach_alert", ALERT_1 ",'incident_id':'INC-1'");
    restricted("chris", "declare_incident", ALERT_1);
    ok("chris", "bulk_update_alerts",
       "'alert_ids':['ALT-1','ALT-2'],'action':'BULK_ACTION_RESOLVE'");
    assert_null(alert(1)->resolved_at);
    assert_null(alert(2)->resolved_at);
    assert_string_equal(restricted_by("chris", WF__ROLE__COMMANDER), "t");
}

static void members_owners_admins_the_paged_and_the_source_resolve(void **state)
{
    static const char *const people[] = {"tia", "ricardo", "ada", "sam"};

    (void)state;
    restricted_team();
    ok("ada", "update_service", "'service':{'name':'web','manager':'ricardo'}");
    ok("ada", "update_team", "'team':{'name':'t','manager':'tia'}");
    for (int i = 0; i < 4; i++) {
        fire("a");
        if (i == 0) { // an admin's credential with a lesser role does not count
            assert_string_equal(restricted_by("ada", WF__ROLE__RESPONDER), "t");
            assert_string_equal(restricted_by("ada", WF__ROLE__ADMIN), "");
            assert_string_equal(restricted_by("sam", WF__ROLE__RESPONDER), "");
        }
        act(people[i], "resolve", i + 1);
    }
    fire("a");
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    assert_non_null(alert(5)->resolved_at);
}

static void an_owner_team_restricts_too(void **state)
{
    (void)state;
    restricted_team();
    ok("ada", "create_team", "'team':{'name':'other','members':['chris']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'other','owner_team':'t'}");
    fire("a");
    restricted("chris", "resolve_alert", ALERT_1);
    ok("chris", SILENCE(DOWN));
    assert_silence_skips("web");
    act("tia", "resolve", 1);
}

static void the_commander_has_rights_once_the_team_attaches_the_alert(void **state)
{
    (void)state;
    restricted_team();
    assert_int_equal(declare(&rig.w, "chris", "Mine"), WF_OK);
    ok("chris", "trigger_alert", WEB ",'incident_id':'INC-1','signal':{'summary':'down'}");
    assert_string_equal(alert(1)->incident_id, "");
    assert_int_equal(recorded("is not attached to INC-1"), 1);
    restricted("chris", SILENCE(WEB));
    ok("tia", "attach_alert", ALERT_1 ",'incident_id':'INC-1'");
    ok("chris", SILENCE(DOWN));
    assert_silence_skips("");
    assert_int_equal(change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    act("chris", "resolve", 1);
}

static void an_outsider_does_not_resolve_a_merged_alert_along(void **state)
{
    (void)state;
    restricted_team();
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    fire("a");
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'x','severity':1}");
    ok("tia", "merge_alert", ALERT_1 ",'into':'ALT-2'");
    act("chris", "resolve", 2);
    until(1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static const char *with_message_id(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "slack") == 0 ? "SENT','message':'C1 1.5" : "SENT";
}

static void a_page_can_be_answered_but_a_channels_button_is_checked(void **state)
{
    (void)state;
    restricted_team();
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    rig.outcome = with_message_id;
    contact("sam", "SMS", "");
    contact("chris", "SLACK", "");
    ok("ada", "update_team", "'team':{'name':'t','chat_channel':'#web'}");
    fire("a");
    until(10);
    got("0 sam SMS ALT-1");
    unsigned card = got("0 #web card ALT-1")->page;
    restricted(NULL, "button", "'page':%u,'answer':'ANSWER_RESOLVE','member':'Uc'", card);
    ok(NULL, "button", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE','member':'Uc'", card);
    sms_from("sam", "close");
    assert_string_equal(alert(1)->resolved_by, "sam");
    while (next_message())
        continue;
}

static void an_outsider_cannot_put_themselves_on_call(void **state)
{
    int minute = (int)(rig.began / 60000);

    (void)state;
    restricted_team();
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['sam','ricardo'],'unit':1,"
       "'first_handover':'2012-01-01T00:18'}]}},'plan':{'time_zones':'2026a','starts':%d,"
       "'ends':%d,'layers':[{'minutes':[240],'users':[1]}]",
       minute, minute + 240);
    steps("{'schedules':['ops']}");
    restricted("chris", "take_pager", "'schedule':'ops'");
    restricted("chris", "create_override",
               "'override':{'schedule':'ops','user':'chris','ends_at':'%s'}", in_an_hour());
    ok("ricardo", "take_pager", "'schedule':'ops'");
    ok("tia", "take_pager", "'schedule':'ops'");
    steps(STEP("sam", 86400));
    ok("ada", "create_policy", "'policy':{'name':'night','steps':[{'schedules':['ops']}]}");
    ok("ada", "create_route", "'route':{'name':'r','service':'web','policy':'night'}");
    restricted("chris", "take_pager", "'schedule':'ops'");
    ok("ada", "delete_route", "'name':'r'");
    ok("chris", "take_pager", "'schedule':'ops'");
}

// --- without a quorum ---------------------------------------------------------------------------

static const char *promised_to; // SpoolItem.person

static int spool(struct wf_bytes command)
{
    Wf__Command *c = wf__command__unpack(NULL, command.len, command.data);
    unsigned char packed[400], text[600];

    rig.elsewhere = NULL;
    c->caller->good_at = 1;
    c->caller->issued_ms = 1;
    EVP_EncodeBlock(text, packed, (int)wf__command__pack(c, packed));
    wf__command__free_unpacked(c, NULL);
    return ask(NULL, "spool",
               "'items':[{'id':20000000002,'at_ms':%lld,'region':'fra','person':'%s',"
               "'command':'%s'}]",
               (long long)rig.w.now, promised_to, text);
}

static struct wf_state *copy;

static int in_the_copy(struct wf_bytes command)
{
    const struct wf_state_batch b = {.index = wf_state_applied(copy) + 1,
                                     .term = 1,
                                     .time = rig.w.now,
                                     .commands = &command,
                                     .n = 1};
    struct wf_bytes packed;

    assert_int_equal(wf_state_apply(copy, &b, &packed, &rig.w.err), WF_OK);
    Wf__Result *r = wf__result__unpack(NULL, packed.len, packed.data);
    int code = (int)r->code;
    wf__result__free_unpacked(r, NULL);
    return code;
}

static void the_private_copy_knows_the_restriction(void **state)
{
    static const struct {
        const char *who;
        int code;
    } cases[] = {{"chris", WF_PERMISSION_DENIED}, {"tia", WF_OK}, {"sam", WF_OK}};
    struct wf_alone alone = {.node = "fra", .region = "fra", .next = 50000000000};

    (void)state;
    restricted_team();
    fire("a");
    assert_int_equal(wf_state_copy(&copy, rig.w.r, &alone, false, &rig.w.err), WF_OK);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        rig.elsewhere = in_the_copy;
        assert_int_equal(ask(cases[i].who, "snooze_alert", ALERT_1), cases[i].code);
    }
    wf_state_close(copy);
}

static void the_merge_keeps_what_a_node_has_accepted(void **state)
{
    (void)state;
    restricted_team();
    fire("a");
    until(5);
    promised_to = "chris";
    rig.elsewhere = spool;
    act("chris", "resolve", 1);
    assert_string_equal(alert(1)->resolved_by, "chris");
}

static void a_spooled_alert_is_not_attached_either(void **state)
{
    (void)state;
    restricted_team();
    assert_int_equal(declare(&rig.w, "chris", "Mine"), WF_OK);
    promised_to = "chris";
    rig.elsewhere = spool;
    ok("chris", "trigger_alert", WEB ",'incident_id':'INC-1','signal':{'summary':'down'}");
    assert_string_equal(alert(1)->incident_id, "");
}

static void a_page_of_a_node_without_a_quorum_counts(void **state)
{
    (void)state;
    restricted_team();
    int c = contact("chris", "SMS", "");
    fire("a");
    until(5);
    ok(NULL, "spool",
       "'items':[{'id':20000000001,'at_ms':%lld,'region':'fra','page':{'made_ms':%lld,'alerts':[1],"
       "'page':{'key':'k','alerts':1,'kind':1,'contact':%d,'user':'chris','alert':1,"
       "'alias':30000000000,'attempts':[{'provider':'sms','node':'fra','outcome':1}]}}}]",
       (long long)rig.w.now, (long long)rig.w.now, c);
    ok("chris", SILENCE(DOWN));
    assert_silence_skips("");
    ok("chris", "update_silence", "'silence':{'name':'s'," WEB "}");
    act("chris", "resolve", 1);
}

// --- silences -----------------------------------------------------------------------------------

static void an_outsiders_silence_skips_the_service_and_says_so(void **state)
{
    Wf__MatchAlertsRequest q = WF__MATCH_ALERTS_REQUEST__INIT;
    const char *matcher = "severity=~\".+\"";

    (void)state;
    restricted_team();
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job'," WEB ",'every':'6000s'}");
    fire("a");
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'down'}");
    restricted("chris", SILENCE(WEB ",'manager':'tia','author':{'name':'tia','admin':true}"));
    ok("chris", SILENCE("'matchers':['summary=~down|.*job.*'],'author':{'admin':true}"));
    Wf__CreateSilenceResponse *r = wf__create_silence_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    assert_skipped(r->skipped, "web");
    assert_null(r->silenced);
    wf__create_silence_response__free_unpacked(r, NULL);
    assert_silence_skips("web");
    assert_false(is_silenced(1));
    assert_true(is_silenced(2));
    restricted("chris", "update_silence", "'silence':{'name':'s'," WEB "}");

    q.matchers = &matcher;
    q.n_matchers = 1;
    const Wf__MatchAlertsResponse *preview = read_as("chris", WF__ROLE__COMMANDER, &q.base);
    assert_skipped(preview->skipped, "web");
    assert_int_equal(preview->matched, 1);
    assert_null(preview->silenced);
    preview = read_as("tia", WF__ROLE__RESPONDER, &q.base);
    assert_null(preview->skipped);
    assert_int_equal(preview->matched, 2);
    assert_int_equal(preview->silenced->total, 1);
}

static void the_last_editor_is_the_author(void **state)
{
    (void)state;
    restricted_team();
    fire("a");
    ok("tia", SILENCE(DOWN ",'manager':'chris'"));
    assert_true(is_silenced(1));
    ok("chris", "update_silence", "'silence':{'name':'s','comment':'longer'}");
    assert_false(is_silenced(1));
    ok("ada", "update_silence", "'silence':{'name':'s','comment':'approved'}");
    assert_true(is_silenced(1));
}

static void a_paged_persons_silence_outlives_the_alert_and_a_rename(void **state)
{
    (void)state;
    restricted_team();
    restricted("sam", SILENCE(WEB));
    fire("a");
    ok("sam", SILENCE(DOWN));
    act("sam", "resolve", 1);
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    fire("b");
    assert_true(is_silenced(2));
    assert_silence_skips("");
}

static void changes_of_the_team_reach_silenced_alerts(void **state)
{
    (void)state;
    open_team();
    ok("chris", SILENCE(WEB));
    fire("a");
    assert_true(is_silenced(1));
    set_team("restricted", "true");
    assert_false(is_silenced(1));
    assert_silence_skips("web");
    set_team("members", "['chris']");
    assert_true(is_silenced(1));
    set_team("members", "[]");
    assert_false(is_silenced(1));
    ok("ada", "update_service", "'service':{'name':'web'},'update_mask':'team'");
    assert_true(is_silenced(1));
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    assert_false(is_silenced(1));

    char now[WF_RFC3339_SIZE]; // Alertmanager's API expires a silence by moving its end
    ok("chris", "update_silence", "'silence':{'name':'s','ends_at':'%s'}",
       wf_rfc3339(rig.w.now + 1000, now));
    ok("chris", "delete_silence", "'name':'s'");
}

static void offboarding_gives_a_silence_no_rights(void **state)
{
    (void)state;
    restricted_team();
    ok("ada", "update_service", "'service':{'name':'web','manager':'chris'}");
    ok("chris", SILENCE(DOWN));
    fire("a");
    assert_true(is_silenced(1));
    ok("ada", "revoke_role", "'name':'chris','successor':'ricardo'");
    assert_false(is_silenced(1));
    assert_silence_skips("web");
}

static void a_silence_of_the_last_release_counts_for_its_creator(void **state)
{
    (void)state;
    rig_discard();
    world_schema = WF_SCHEMA_3;
    rig_open_in_memory();
    world_schema = WF_SCHEMA_VERSION;
    open_team();
    ok("chris", SILENCE(DOWN ",'manager':'tia'"));
    fire("a");
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_4);
    set_team("restricted", "true");
    assert_false(is_silenced(1));
    set_team("members", "['chris']");
    assert_true(is_silenced(1));
}

static void an_outsiders_repeat_cannot_relabel_an_alert(void **state)
{
    (void)state;
    restricted_team();
    ok("tia", SILENCE(WEB ",'matchers':['env=staging']"));
    ok("tia", "trigger_alert", WEB ",'signal':{'key':'k','summary':'down','severity':2}");
    ok("chris", "trigger_alert",
       WEB ",'signal':{'key':'k','summary':'x','severity':1,"
           "'labels':[{'name':'env','value':'staging'}]}");
    assert_false(is_silenced(1));
    assert_int_equal(alert(1)->signal->severity, WF__ALERT_SEVERITY__CRITICAL);
    assert_string_equal(alert(1)->signal->summary, "down");
}

static void a_service_account_does_not_inherit_a_members_name(void **state)
{
    (void)state;
    restricted_team();
    fire("a");
    ok("ada", "revoke_role", "'name':'tia'");
    ok("ada", "grant_role", "'name':'tia','kind':'ACTOR_KIND_SERVICE','role':'ROLE_RESPONDER'");
    assert_string_equal(restricted_by("tia", WF__ROLE__RESPONDER), "t");
}

static void the_team_deletes_what_others_have_added_to_its_service(void **state)
{
    (void)state;
    open_team();
    ok("chris", SILENCE(WEB));
    ok("chris", "create_heartbeat", "'heartbeat':{'name':'h'," WEB ",'every':'86400s'}");
    assert_int_equal(ask("tia", "delete_silence", "'name':'s'"), WF_PERMISSION_DENIED);
    set_team("restricted", "true");
    assert_int_equal(ask("sam", "delete_silence", "'name':'s'"), WF_PERMISSION_DENIED);
    ok("tia", "delete_silence", "'name':'s'");
    ok("tia", "delete_heartbeat", "'name':'h'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_default_is_open),
        PAGING_TEST(an_outsider_can_only_acknowledge_escalate_and_add_notes),
        PAGING_TEST(members_owners_admins_the_paged_and_the_source_resolve),
        PAGING_TEST(an_owner_team_restricts_too),
        PAGING_TEST(the_team_deletes_what_others_have_added_to_its_service),
        PAGING_TEST(an_outsiders_repeat_cannot_relabel_an_alert),
        PAGING_TEST(a_service_account_does_not_inherit_a_members_name),
        PAGING_TEST(the_commander_has_rights_once_the_team_attaches_the_alert),
        PAGING_TEST(an_outsider_does_not_resolve_a_merged_alert_along),
        PAGING_TEST(a_page_can_be_answered_but_a_channels_button_is_checked),
        PAGING_TEST(an_outsider_cannot_put_themselves_on_call),
        PAGING_TEST(the_private_copy_knows_the_restriction),
        PAGING_TEST(the_merge_keeps_what_a_node_has_accepted),
        PAGING_TEST(a_spooled_alert_is_not_attached_either),
        PAGING_TEST(a_page_of_a_node_without_a_quorum_counts),
        PAGING_TEST(an_outsiders_silence_skips_the_service_and_says_so),
        PAGING_TEST(the_last_editor_is_the_author),
        PAGING_TEST(a_paged_persons_silence_outlives_the_alert_and_a_rename),
        PAGING_TEST(changes_of_the_team_reach_silenced_alerts),
        PAGING_TEST(offboarding_gives_a_silence_no_rights),
        PAGING_TEST(a_silence_of_the_last_release_counts_for_its_creator),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
