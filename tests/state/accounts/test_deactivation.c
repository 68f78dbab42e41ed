// SPDX-License-Identifier: Apache-2.0
// Deactivation, the offboarding that follows, its guard, and the names of former users.
#include "deactivation_rig.h"

#include <stdlib.h>
#include <string.h>

#include "query/accounts/welcome.h"
#include "state/accounts/accounts.h"
#include "state/accounts/deactivation.h"
#include "state/auth/deactivated.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/outbound/update_link.h"
#include "state/paging.h"
#include "state/self_monitoring/owners.h"
#include "state/forecast/next_step.h"

#define COUNT(from) wf_db_int(DB, 0, "SELECT count(*) FROM " from, "")
#define HASH(digit) "'" #digit "gEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define GUARD       "access/deactivations"

// --- helpers ---

static const void *find(const struct wf_kind *k, const char *name)
{
    return wf_thing_find(DB, &arena, k, name);
}

static const char *on_call_in(const char *schedule)
{
    return ((const Wf__Schedule *)find(&wf_kind_schedule, schedule))->layers[0]->users[0];
}

static const Wf__Alert *self_alert(const char *key)
{
    return wf_alert_read(DB, &arena, wf_owners_find(DB, key));
}

static void schedule(const char *name, const char *user, const char *team)
{
    int now = (int)(rig.w.now / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'%s','owner_team':'%s','time_zone':'UTC','layers':[{'users':['%s'],"
       "'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,"
       "'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       name, team, user, now, now + 57600);
}

static void team(const char *name, const char *owner, const char *members)
{
    ok("ada", "create_team", "'team':{'name':'%s','manager':'%s','members':[%s]}", name, owner,
       members);
}

static void add_responders(int n)
{
    for (int i = 0; i < n; i++)
        ok("ada", "grant_role", "'name':'r%d','role':'ROLE_RESPONDER'", i);
}

static void skip_messages(void)
{
    while (next_message())
        continue;
}

static int chat(const char *user, const char *text)
{
    static unsigned id;

    return ask(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','text':'%s'", *user, ++id,
               text);
}

static void provider(const char *name, const char *settings)
{
    ok("ada", "create_provider", "'provider':{'name':'%s',%s}", name, settings);
}

#define SLACK "'channel':'CHANNEL_SLACK'"
#define MAIL  "'channel':'CHANNEL_EMAIL','url':'smtp://m.example','sender':'w@example.org'"

static int call_with_token(void)
{
    rig.w.token = 1;
    return ask("sam", "declare_incident", "'title':'Down','severity':3");
}

static bool feed_works(void)
{
    uint8_t hash[WF_HASH_SIZE];

    memset(hash, 1, sizeof hash);
    return wf_state_calendar(rig.w.r, hash, rig.w.now, NULL, NULL, &rig.w.err) == WF_OK;
}

static const void *response(const ProtobufCMessageDescriptor *type)
{
    return wf_arena_unpack(&arena, type, rig.w.result->response.len, rig.w.result->response.data);
}

// --- access ---

static void all_access_ends_and_comes_back(void **state)
{
    (void)state;
    provider("slack", SLACK);
    contact("sam", "SMS", "");
    contact("sam", "SLACK", "");
    steps(STEP("sam", 7200));
    ok("sam", "create_token", "'secret_hash':" HASH(B) ",'request':{'name':'t'}");
    ok("sam", "create_calendar", "'secret_hash':" KEY);
    fire("k");
    unsigned page = next_message()->page;
    skip_messages();

    assert_int_equal(deactivate("sam"), STATE(DEACTIVATED));
    assert_int_equal(call_with_token(), WF_UNAUTHENTICATED);
    refused(&rig.w, "TOKEN_REVOKED", "sam is deactivated");
    assert_int_equal(ask("sam", "acknowledge_alert", "'alert_id':'ALT-1'"), WF_PERMISSION_DENIED);
    assert_int_not_equal(ask(NULL, "answer", "'page':%u,'answer':1", page), WF_OK);
    assert_int_equal(chat("sam", "status"), WF_PERMISSION_DENIED);
    sms_from("sam", "ack");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_false(feed_works());

    reactivate("sam");
    assert_int_equal(call_with_token(), WF_OK);
    assert_int_equal(chat("sam", "status"), WF_OK);
    assert_true(feed_works());
    ok(NULL, "answer", "'page':%u,'answer':1", page);
    until(2 * HOUR);
    assert_int_equal(state_of("sam"), STATE(UNSPECIFIED));
}

static void no_login_link_is_sent_or_opened(void **state)
{
    (void)state;
    provider("mail", MAIL);
    ok("ada", "invite_user",
       "'secret_hash':" HASH(B) ",'request':{'name':'sam','email':'sam@example.org'}");
    deactivate("sam");
    ok(NULL, "email_login", "'email':'sam@example.org','secret_hash':" HASH(C));
    got("nothing");
    const char *open = "'link_hash':" HASH(B) ",'secret_hash':" HASH(D) ",'browser':'b'";
    assert_int_equal(ask(NULL, "open_session", "%s", open), WF_PERMISSION_DENIED);
    ask("ada", "invite_user", "'secret_hash':" HASH(E) ",'request':{'name':'sam'}");
    refused(&rig.w, "USER_DEACTIVATED", "");
    reactivate("sam");
    ok(NULL, "open_session", "%s", open);
}

// A link in an update works only for the recipients that this counts.
static size_t recipients_with_links(void)
{
    int64_t holder = wf_db_int(DB, 0, "SELECT n FROM grants WHERE id = 'stakeholder/s'", "");
    int64_t seq = wf_db_int(DB, 0, "SELECT min(seq) FROM events WHERE incident = 1", "");
    struct wf_incident_updates updates;
    bool ended;

    assert_int_equal(wf_state_update_link(rig.w.r, holder, seq, &updates, &ended, &rig.w.err),
                     WF_OK);
    return updates.stakeholder->n_emails;
}

static void incident_email_skips_their_address(void **state)
{
    (void)state;
    rig.sends_outbound = true;
    provider("mail", MAIL);
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
    ok("ada", "create_stakeholder",
       "'stakeholder':{'name':'s','emails':['Sam@example.org','all@example.org']}");
    deactivate("sam");
    ok("ricardo", "declare_incident", "'title':'Down','severity':1");
    until(60);
    assert_non_null(strstr(next_message()->line, "all@example.org"));
    got("nothing");
    assert_int_equal(recipients_with_links(), 1);
    reactivate("sam");
    assert_int_equal(recipients_with_links(), 2);
}

// --- paging in the hour ---

static void sam_then_tia(void)
{
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    schedule("ops", "sam", "");
    steps("{'schedules':['ops'],'wait':'600s'}," STEP("tia", 600));
    until(1);
    skip_messages();
}

static void no_step_waits_and_the_forecast_agrees(void **state)
{
    (void)state;
    sam_then_tia();
    deactivate("sam");
    skip_messages();
    fire("k");
    got("1 tia SMS ALT-1");
    Wf__Alert restarted = *(Wf__Alert *)wf_arena_clone(&arena, &alert(1)->base);
    restarted.step = 0;
    restarted.n_people = 0;
    struct wf_next_step next = wf_forecast_next_step(DB, &arena, &restarted, NULL, 0);
    assert_string_equal(next.skipped.user[0], "sam");
    assert_string_equal(next.paged.user[0], "tia");
    act("tia", "resolve", 1);
    until(100);
    reactivate("sam");
    skip_messages();
    fire("l");
    got("100 sam SMS ALT-2");
}

static void a_step_that_is_waiting_ends(void **state)
{
    (void)state;
    sam_then_tia();
    fire("k");
    got("1 sam SMS ALT-1");
    until(20);
    deactivate("sam");
    got("20 tia SMS ALT-1");
}

static void an_acknowledged_alert_pages_again(void **state)
{
    (void)state;
    sam_then_tia();
    fire("k");
    got("1 sam SMS ALT-1");
    act("sam", "acknowledge", 1);
    until(100);
    deactivate("sam");
    got("100 tia SMS ALT-1");
}

static void shifts_and_cover_requests_stay_during_the_hour(void **state)
{
    (void)state;
    schedule("ops", "sam", "");
    ok("sam", "offer_shift",
       "'schedule':'ops','starts_at':'2012-07-05T00:00:00Z','ends_at':'2012-07-06T00:00:00Z'");
    deactivate("sam");
    steps(STEP("sam", 60)); // files that still name the user can be applied
    ask("ada", "create_override",
        "'override':{'schedule':'ops','user':'sam','ends_at':'2012-07-06T00:00:00Z'}");
    refused(&rig.w, "USER_DEACTIVATED", "");
    until(HOUR - 1);
    reactivate("sam");
    until(2 * HOUR);
    assert_string_equal(on_call_in("ops"), "sam");
    assert_int_equal(COUNT("overrides"), 1);
}

// --- the offboarding ---

static void each_duty_goes_to_its_teams_owner(void **state)
{
    (void)state;
    team("all", "ada", "'sam','tia','chris','ricardo'");
    team("pay", "tia", "'sam','vic'");
    team("ic", "chris", "'chris'");
    schedule("loose", "sam", "");
    schedule("commanders", "sam", "ic");
    ok("sam", "declare_incident", "'title':'Down','severity':3");
    ok("sam", "add_task", "'incident_id':'INC-1','title':'a','owner':'sam'");
    deactivate("sam");
    until(HOUR - 1);
    assert_int_equal(state_of("sam"), STATE(DEACTIVATED));
    until(HOUR);
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));
    assert_string_equal(on_call_in("loose"), "tia");
    assert_string_equal(on_call_in("commanders"), "chris");
    assert_string_equal(wf_incident_read(DB, &arena, 1, false)->commander, "tia");
    assert_int_equal(COUNT("tasks WHERE owner = 'tia'"), 1);
    assert_int_equal(((const Wf__Team *)find(&wf_kind_team, "pay"))->n_members, 1);
    assert_null(self_alert("offboarded/sam"));
}

static void a_team_that_was_just_left_still_counts(void **state)
{
    (void)state;
    team("pay", "tia", "'sam','vic'");
    schedule("ops", "sam", "");
    ok("ada", "update_team", "'team':{'name':'pay','members':['vic']}");
    deactivate("sam");
    until(HOUR);
    assert_string_equal(on_call_in("ops"), "tia");
}

static void nothing_that_they_created_is_suspended(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    team("pay", "tia", "'sam','vic'");
    ok("sam", "create_provider", "'provider':{'name':'mail'," MAIL "}");
    ok("sam", "create_token", "'secret_hash':" HASH(B) ",'request':{'name':'t','owner':'bot'}");
    ok("chris", "create_provider", "'provider':{'name':'slack'," SLACK "}"); // he has no team
    deactivate("sam");
    deactivate("chris");
    for (int hour = 0; hour < 2; hour++) {
        until(hour * HOUR);
        assert_int_equal(COUNT("grants WHERE orphan"), 0);
        rig.w.token = 1;
        ok("bot", "trigger_alert", "'service':'web','signal':{'summary':'down'}");
    }
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));
    assert_int_equal(state_of("chris"), STATE(OFFBOARDED));
}

static void nobody_is_added_to_a_private_incident(void **state)
{
    (void)state;
    team("pay", "tia", "'sam','vic'");
    for (int i = 0; i < 2; i++) {
        ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
           WF__INCIDENT_VISIBILITY__PRIVATE);
        ok("sam", "add_task", "'incident_id':'INC-%d','title':'a','owner':'sam'", i + 1);
    }
    ok("sam", "add_incident_members", "'incident_id':'INC-2','users':['tia']");
    deactivate("sam");
    until(HOUR);
    assert_int_equal(COUNT("incident_members WHERE incident = 1"), 0);
    assert_string_equal(wf_incident_read(DB, &arena, 2, false)->commander, "tia");
    assert_int_equal(COUNT("tasks WHERE owner = 'tia' AND incident = 2"), 1);
    const Wf__Alert *m = self_alert("offboarded/sam");
    assert_non_null(strstr(m->signal->summary, "holds a role in: INC-1"));
    assert_null(strstr(m->signal->summary, "INC-2"));
    assert_int_equal(m->urgency, WF__URGENCY__HIGH);
}

static void duties_without_an_eligible_owner_go_to_the_operators(void **state)
{
    (void)state;
    add_responders(10);
    team("own", "sam", "'sam','chris'");
    team("viewed", "vic", "'sam','chris'");
    team("gone", "tia", "'sam','chris'");
    schedule("ops", "sam", "own");
    deactivate("sam");
    until(60);
    deactivate("tia");
    until(HOUR);
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));
    const Wf__Alert *m = self_alert("offboarded/sam");
    assert_non_null(strstr(m->signal->summary, "schedule ops"));
    assert_non_null(strstr(m->signal->summary, "team own"));
    assert_int_equal(m->urgency, WF__URGENCY__HIGH); // nobody is on call now
    assert_string_equal(m->people[0]->user, "ada");
}

static void the_last_admin_stays(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'auto','role':'ROLE_ADMIN'"); // no person
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
    assert_int_equal(deactivate("sam"), STATE(DEACTIVATED));
    assert_int_equal(deactivate("ada"), STATE(LAST_ADMIN));
    assert_non_null(self_alert("last-admin/ada"));
    ok("ada", "revoke_role", "'name':'auto'");
    ask("ada", "grant_role", "'name':'ada','role':'ROLE_VIEWER'");
    refused(&rig.w, "LAST_ADMIN", "");
    until(2 * HOUR);
    assert_int_equal(state_of("ada"), STATE(UNSPECIFIED));
}

// --- the guard ---

static void three_leave(void)
{
    deactivate("sam");
    deactivate("tia");
    assert_int_equal(deactivate("chris"), STATE(HELD));
}

static void held_users_get_and_answer_pages_without_access(void **state)
{
    (void)state;
    provider("slack", SLACK);
    contact("ada", "SMS", "");
    contact("sam", "SLACK", AFTER(3000));
    ok("sam", "create_token", "'secret_hash':" HASH(B) ",'request':{'name':'t'}");
    ok("sam", "create_calendar", "'secret_hash':" KEY);
    sam_then_tia();
    three_leave();
    assert_int_equal(self_alert(GUARD)->urgency, WF__URGENCY__HIGH);
    got("1 ada SMS ALT-1");
    act("ada", "acknowledge", 1);
    until(3 * HOUR);
    assert_int_equal(state_of("sam"), STATE(HELD));
    skip_messages();
    fire("k");
    ok(NULL, "answer", "'page':%u,'answer':1", got("10800 sam SMS ALT-2")->page);
    assert_string_equal(alert(2)->acknowledged_by, "sam");
    bool may_answer = false;
    assert_int_equal(wf_state_may_answer(rig.w.r, "sam", &may_answer, &(bool){false}, NULL), WF_OK);
    assert_true(may_answer);
    assert_int_equal(chat("sam", "resolve ALT-2"), WF_OK);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(chat("sam", "status"), WF_PERMISSION_DENIED);
    assert_int_equal(call_with_token(), WF_UNAUTHENTICATED);
    assert_false(feed_works());
}

static void the_guard_needs_over_a_fifth_and_three_within_an_hour(void **state)
{
    (void)state;
    add_responders(10); // 15 in all
    deactivate("vic");  // no responder
    deactivate("r0");
    until(HOUR);
    deactivate("r1");
    deactivate("r2");
    ok("ada", "grant_role", "'name':'new','role':'ROLE_RESPONDER'");
    assert_int_equal(deactivate("r3"), STATE(DEACTIVATED));
    reactivate("r3");
    assert_int_equal(deactivate("r4"), STATE(DEACTIVATED));
    assert_null(self_alert(GUARD));
    assert_int_equal(deactivate("r5"), STATE(HELD));
    assert_int_equal(state_of("r1"), STATE(HELD));
}

static void admins_are_told_if_others_are_the_operators(void **state)
{
    (void)state;
    contact("ada", "SMS", "");
    contact("ricardo", "SMS", "");
    steps(STEP("ricardo", 600));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    three_leave();
    bool told = false, paged = false;
    for (const struct message *m; (m = next_message());) {
        told |= strstr(m->line, "ada SMS Over a fifth") != NULL;
        paged |= strcmp(m->line, "0 ricardo SMS ALT-1") == 0;
    }
    assert_true(told && paged);
}

static void an_admin_confirms_or_reactivates(void **state)
{
    (void)state;
    team("pay", "ricardo", "'sam','tia'");
    schedule("ops", "sam", "pay");
    three_leave();
    assert_int_equal(ask("ricardo", "confirm_deactivations", "'users':['sam']"),
                     WF_PERMISSION_DENIED);
    ask("ada", "confirm_deactivations", "'users':['sam','ricardo']");
    refused(&rig.w, "USER_ACTIVE", "ricardo");
    ok("ada", "confirm_deactivations", "'users':['sam'],'dry_run':true");
    const Wf__ConfirmDeactivationsResponse *r =
        response(&wf__confirm_deactivations_response__descriptor);
    assert_string_equal(r->departures[0]->offboarding->transfers[0]->to, "ricardo");
    assert_int_equal(state_of("sam"), STATE(HELD));
    ok("ada", "confirm_deactivations", "'users':['sam','tia','sam']");
    assert_int_equal(state_of("tia"), STATE(OFFBOARDED));
    assert_string_equal(on_call_in("ops"), "ricardo");
    assert_non_null(self_alert(GUARD));
    ok("ada", "reactivate_users", "'users':['chris']");
    assert_null(self_alert(GUARD));
    ok("chris", "declare_incident", "'title':'Down','severity':3");
}

static void many_confirmed_users_are_offboarded_by_timers(void **state)
{
    const char *names = "'r0'";

    (void)state;
    add_responders(30);
    for (int i = 0; i < 30; i++) {
        deactivate(wf_arena_printf(&arena, "r%d", i));
        names = i > 0 ? wf_arena_printf(&arena, "%s,'r%d'", names, i) : names;
    }
    ok("ada", "confirm_deactivations", "'users':[%s]", names);
    until(1);
    assert_int_equal(COUNT("removed_users"), 30);
}

// --- change sets ---

#define LISTED(user)  "{'change':{'listed':true,'config':{'user':{'name':'" user "'}}}}"
#define DELETED(user) "{'change':{'config':{'action':3,'user':{'name':'" user "'}}}}"

static int apply(const char *who, int n, const char *changes)
{
    static int set;

    ok(who, "stage_changes", "'name':'s%d','changes':[%s]", ++set, changes);
    return ask(who, "apply_changes", "'name':'s%d','staged':%d", set, n);
}

static void a_change_set_offboards_only_listed_users(void **state)
{
    (void)state;
    team("pay", "tia", "'sam','vic'");
    schedule("ops", "sam", "");
    assert_int_equal(apply("tia", 1, LISTED("sam")), WF_OK); // no admin
    assert_int_equal(apply("ada", 1, DELETED("sam")), WF_INVALID_ARGUMENT);
    assert_int_equal(apply("ada", 2, LISTED("sam") "," LISTED("ada")), WF_OK);
    assert_int_equal(apply("tia", 1, DELETED("sam")), WF_PERMISSION_DENIED);
    assert_int_equal(apply("ada", 2, DELETED("sam") "," DELETED("ada")), WF_OK);
    const Wf__ApplyChangesResponse *r = response(&wf__apply_changes_response__descriptor);
    assert_int_equal(r->departures[0]->state, STATE(OFFBOARDED));
    assert_int_equal(r->departures[1]->state, STATE(LAST_ADMIN));
    assert_string_equal(on_call_in("ops"), "tia");
}

static void the_guard_counts_earlier_change_sets(void **state)
{
    (void)state;
    apply("ada", 3, LISTED("sam") "," LISTED("tia") "," LISTED("chris"));
    assert_int_equal(apply("ada", 1, DELETED("sam")), WF_OK);
    assert_int_equal(apply("ada", 2, DELETED("tia") "," DELETED("chris")), WF_OK);
    until(2 * HOUR);
    assert_int_equal(state_of("tia"), STATE(HELD));
    assert_int_equal(apply("ada", 1, LISTED("tia")), WF_OK);
    assert_int_equal(state_of("tia"), STATE(UNSPECIFIED));
    assert_int_equal(state_of("chris"), STATE(HELD));
}

static void the_files_do_not_overrule_the_provider(void **state)
{
    (void)state;
    deactivate("sam");
    assert_int_equal(apply("ada", 1, LISTED("sam")), WF_OK);
    assert_int_equal(state_of("sam"), STATE(DEACTIVATED));
    until(HOUR);
    apply("ada", 1, "{'change':{'config':{'action':1,'user':{'name':'sam','role':2}}}}");
    refused(&rig.w, "FORMER_USER", "");
}

static void restored_files_do_not_overrule_the_provider(void **state)
{
    (void)state;
    apply("ada", 3, LISTED("sam") "," LISTED("tia") "," LISTED("chris"));
    apply("ada", 3, DELETED("sam") "," DELETED("tia") "," DELETED("chris"));
    assert_int_equal(deactivate("sam"), STATE(HELD));
    assert_int_equal(apply("ada", 3, LISTED("sam") "," LISTED("tia") "," LISTED("chris")), WF_OK);
    assert_int_equal(state_of("tia"), STATE(UNSPECIFIED));
    assert_int_equal(state_of("sam"), STATE(HELD));
}

// --- previews and former users ---

static void the_preview_of_several_leavers_pages_the_final_successor(void **state)
{
    (void)state;
    contact("ricardo", "SMS", "");
    team("pay", "ricardo", "'sam','chris'");
    sam_then_tia();
    fire("k");
    act("chris", "acknowledge", 1);
    three_leave();
    ok("ada", "confirm_deactivations", "'users':['chris','sam'],'dry_run':true");
    const Wf__ConfirmDeactivationsResponse *r =
        response(&wf__confirm_deactivations_response__descriptor);
    assert_int_equal(r->departures[0]->offboarding->alert_count, 1);
    assert_string_equal(r->departures[0]->offboarding->alerts[0]->pages[0], "ricardo");
}

static void the_preview_names_alerts_and_who_gets_each_duty(void **state)
{
    (void)state;
    contact("chris", "SMS", "");
    sam_then_tia();
    ok("sam", "create_service", "'service':{'name':'db'}");
    fire("k");
    act("sam", "acknowledge", 1);
    const char *request = "'name':'sam','successor':'ada','shifts_successor':'chris'";
    ok("ada", "revoke_role", "%s,'dry_run':true", request);
    const Wf__RevokeRoleResponse *r = response(&wf__revoke_role_response__descriptor);
    assert_int_equal(r->alert_count, 1);
    assert_string_equal(r->alerts[0]->id, "ALT-1");
    assert_string_equal(r->alerts[0]->pages[0], "chris");
    assert_string_equal(r->transfers[0]->kind, "schedule");
    assert_string_equal(r->transfers[0]->to, "chris");
    assert_string_equal(r->transfers[1]->kind, "service");
    assert_string_equal(r->transfers[1]->to, "ada");

    ok("ada", "revoke_role", "%s", request);
    until(2);
    const Wf__Alert *m = alert(1);
    assert_int_equal(m->n_people, 2);
    assert_true(m->people[0]->unreachable); // so screens do not count sam as being paged
    assert_string_equal(m->people[1]->user, "chris");
}

static int invite(const char *more)
{
    static char letter = 'B';

    return ask("ada", "invite_user",
               "'secret_hash':'%cgEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=',"
               "'request':{'name':'noor','role':2,%s}",
               letter++, more);
}

#define AZIZ "'display_name':'Noor Aziz','email':'noor@example.org'"

static void only_the_same_person_gets_a_former_users_name(void **state)
{
    static const char *const others[] = {
        "'display_name':'Noor Hassan','email':'noor@example.org'",
        "'display_name':'Noor Aziz','email':'noor@other.example.org'", "'email':''"};

    (void)state;
    assert_int_equal(invite(AZIZ), WF_OK);
    ok("ada", "revoke_role", "'name':'noor','successor':'ada'");
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        invite(others[i]);
        refused(&rig.w, "FORMER_USER", "such as noor2");
    }
    ask("ada", "grant_role", "'name':'noor','role':2,'display_name':'Noor Hassan'");
    refused(&rig.w, "FORMER_USER", "");
    assert_int_equal(invite(AZIZ), WF_OK);
    ok("ada", "revoke_role", "'name':'noor','successor':'ada'");
    assert_int_equal(invite("'display_name':'Noor Berg','returning':true"), WF_OK);
    ok("ada", "revoke_role", "'name':'noor','successor':'ada'");
    ok("ada", "erase_user", "'name':'noor'");
    ask("ada", "grant_role", "'name':'noor','role':2");
    refused(&rig.w, "FORMER_USER", "");
}

static void a_missing_display_name_identifies_nobody(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'noor','role':2");
    ok("ada", "revoke_role", "'name':'noor'");
    ok("ada", "grant_role", "'name':'noor','role':2"); // undoes a mistake
    ok("ada", "revoke_role", "'name':'noor'");
    until(3700);
    ask("ada", "grant_role", "'name':'noor','role':2");
    refused(&rig.w, "FORMER_USER", "");
    invite("'email':'noor@other.example.org'");
    refused(&rig.w, "FORMER_USER", "");
    assert_int_equal(invite("'email':'noor@example.org','returning':true"), WF_OK);
    ok("ada", "revoke_role", "'name':'noor'");
    until(7400);
    assert_int_equal(invite("'email':'noor@example.org'"), WF_OK);
}

static void old_logs_reuse_a_name(void **state)
{
    (void)state;
    assert_int_equal(invite(AZIZ), WF_OK);
    ok("ada", "revoke_role", "'name':'noor','successor':'ada'");
    assert_int_equal(invite("'display_name':'Noor Hassan'"), WF_OK);
}

static void an_invitee_may_log_in_by_email_instead(void **state)
{
    (void)state;
    provider("mail", MAIL);
    assert_int_equal(invite(AZIZ), WF_OK);
    ok(NULL, "email_login",
       "'email':'noor@example.org','secret_hash':" HASH(Y) ",'encrypted_url':'AQ=='");
    ok(NULL, "open_session", "'link_hash':" HASH(Y) ",'secret_hash':" HASH(Z) ",'browser':'b'");
    assert_int_equal(COUNT("contacts WHERE user = 'noor' AND code = 0"), 1);
    const Wf__CreateLoginLinkResponse *login =
        response(&wf__create_login_link_response__descriptor);
    assert_true(wf_state_needs_welcome(rig.w.r, login->session, false));
    skip_messages();
    contact("noor", "SMS", "");
    assert_false(wf_state_needs_welcome(rig.w.r, login->session, false));
}

static int open_at_schema_8(void **state)
{
    int current = world_schema;

    world_schema = WF_SCHEMA_8;
    rig_open(state);
    world_schema = current;
    return 0;
}

// Each test checks the messages that it is about. Many people in them have no contact method.
static int close_rig(void **state)
{
    (void)state;
    rig_discard();
    return 0;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, close_rig)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(all_access_ends_and_comes_back),
        TEST(no_login_link_is_sent_or_opened),
        TEST(incident_email_skips_their_address),
        TEST(no_step_waits_and_the_forecast_agrees),
        TEST(a_step_that_is_waiting_ends),
        TEST(an_acknowledged_alert_pages_again),
        TEST(shifts_and_cover_requests_stay_during_the_hour),
        TEST(each_duty_goes_to_its_teams_owner),
        TEST(a_team_that_was_just_left_still_counts),
        TEST(nothing_that_they_created_is_suspended),
        TEST(nobody_is_added_to_a_private_incident),
        TEST(duties_without_an_eligible_owner_go_to_the_operators),
        TEST(the_last_admin_stays),
        TEST(held_users_get_and_answer_pages_without_access),
        TEST(the_guard_needs_over_a_fifth_and_three_within_an_hour),
        TEST(admins_are_told_if_others_are_the_operators),
        TEST(an_admin_confirms_or_reactivates),
        TEST(many_confirmed_users_are_offboarded_by_timers),
        TEST(a_change_set_offboards_only_listed_users),
        TEST(the_guard_counts_earlier_change_sets),
        TEST(the_files_do_not_overrule_the_provider),
        TEST(restored_files_do_not_overrule_the_provider),
        TEST(the_preview_of_several_leavers_pages_the_final_successor),
        TEST(the_preview_names_alerts_and_who_gets_each_duty),
        TEST(only_the_same_person_gets_a_former_users_name),
        TEST(a_missing_display_name_identifies_nobody),
        cmocka_unit_test_setup_teardown(old_logs_reuse_a_name, open_at_schema_8, close_rig),
        TEST(an_invitee_may_log_in_by_email_instead),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
