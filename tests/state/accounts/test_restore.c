// SPDX-License-Identifier: Apache-2.0
// Undoing an offboarding.
#include "leaving_rig.h"

#include "state/auth/access.h"
#include "state/auth/login_email.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/devices.h"
#include "state/oncall/time_off.h"
#include "state/paging.h"
#include "watchfire/v1/account.pb-c.h"
#include "watchfire/v1/redaction.pb-c.h"

#define P256DH                                                                                     \
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
#define HASH "'BgEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"

static const void *find(const struct wf_kind *k, const char *name)
{
    return wf_thing_find(DB, &arena, k, name);
}

static const char *joined(const char *const *names, size_t n)
{
    const char *text = "";

    for (size_t i = 0; i < n; i++)
        text = wf_arena_printf(&arena, "%s%s ", text, names[i]);
    return text;
}

static const char *rotation_of(const char *schedule)
{
    const Wf__Layer *layer = ((const Wf__Schedule *)find(&wf_kind_schedule, schedule))->layers[0];

    return joined(layer->users, layer->n_users);
}

static const char *members_of(const char *name)
{
    const Wf__Team *t = find(&wf_kind_team, name);

    return joined(t->members, t->n_members);
}

static void offboard(const char *user, const char *successor)
{
    ok("ada", "revoke_role", "'name':'%s','successor':'%s'", user, successor);
}

// Returns the kinds of what was skipped: "schedule team ".
static const char *restore(const char *user)
{
    const char *kinds = "";

    ok("ada", "restore_user", "'name':'%s'", user);
    const Wf__RestoreUserResponse *r = response(&wf__restore_user_response__descriptor);
    assert_false(r->more);
    for (size_t i = 0; i < r->n_skipped; i++)
        kinds = wf_arena_printf(&arena, "%s%s ", kinds, r->skipped[i]->kind);
    return kinds;
}

static void assert_not_restorable(const char *user)
{
    ask("ada", "restore_user", "'name':'%s'", user);
    refused(&rig.w, "NOT_RESTORABLE", "7 days");
    assert_int_equal(COUNT("offboarded_accounts") + COUNT("offboarded_duties"), 0);
    assert_int_equal(COUNT("grants WHERE id GLOB 'kept/*'"), 0);
}

static const Wf__ListOffboardingsResponse *offboardings(uint32_t page_size, const char *token)
{
    Wf__ListOffboardingsRequest q = WF__LIST_OFFBOARDINGS_REQUEST__INIT;

    q.page_size = page_size;
    q.page_token = wf_arena_text(&arena, token);
    return query(&rig.w, &q.base);
}

static void edit_rotation(const char *users, const char *turns)
{
    ok("ada", "update_schedule",
       "'update_mask':'layers','schedule':{'name':'ops','layers':[{'users':[%s]," LAYER
       "}]}}," PLAN,
       users, (int)wf_thing_revision(DB, &wf_kind_schedule, "ops"), first_minute(),
       first_minute() + 20 * 1440, turns);
}

static void cover(const char *user, const char *instead_of, int day, const char *reason)
{
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'%s','instead_of':'%s','starts_at':'%s','ends_at':'%s',"
       "'reason':'%s'}",
       user, instead_of, at(day), at(day + 5), reason);
}

// --- what comes back ---

CASE(the_user_is_paged_again_as_before)
{
    contact("sam", "SMS", AFTER(0));
    contact("sam", "VOICE", AFTER(300));
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
    ok("ada", "update_user",
       "'user':{'name':'sam','display_name':'Sam K.','shift_reminders':['3600s'],'auditor':true}");
    team("pay", "sam", "'tia','sam','chris'");
    rotation("");
    steps("{'schedules':['ops'],'wait':'900s'},{'users':['sam','tia']}");
    ok("ada", "create_service", "'service':{'name':'db','manager':'sam','owner_team':'pay'}");
    offboard("sam", "tia");
    assert_string_equal(members_of("pay"), "tia chris ");

    assert_int_equal(ask("tia", "restore_user", "'name':'sam'"), WF_PERMISSION_DENIED);
    ok("ada", "restore_user", "'name':'sam','dry_run':true");
    const Wf__RestoreUserResponse *r = response(&wf__restore_user_response__descriptor);
    assert_string_equal(r->shift_report->schedules[0]->changes[0]->after[0], "sam");
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));

    assert_string_equal(restore("sam"), "");
    const Wf__User *sam = wf_user_read(DB, &arena, "sam");
    assert_true(sam->role == WF__ROLE__RESPONDER && sam->auditor && sam->n_shift_reminders == 1);
    assert_string_equal(sam->display_name, "Sam K.");
    assert_string_equal(wf_login_email_of(DB, &arena, "sam").address, "sam@example.org");
    assert_string_equal(shifts_in("ops"), "sam tia chris sam ");
    assert_string_equal(members_of("pay"), "tia sam chris ");
    assert_string_equal(((const Wf__Team *)find(&wf_kind_team, "pay"))->manager, "sam");
    assert_string_equal(((const Wf__Service *)find(&wf_kind_service, "db"))->manager, "sam");
    const Wf__PolicyStep *step = ((const Wf__Policy *)find(&wf_kind_policy, "p"))->steps[1];
    assert_string_equal(joined(step->users, step->n_users), "sam tia ");
    fire("k");
    assert_string_equal(pages(), "sam SMS ALT-1;");
    wait_for(300);
    assert_string_equal(pages(), "sam VOICE ALT-1;");
    assert_not_restorable("sam");
}

CASE(a_device_gets_pages_again)
{
    Wf__Contact *all[WF_CONTACTS_MAX];

    ok("ada", "create_provider",
       "'provider':{'name':'b','channel':'CHANNEL_WEB_PUSH','sender':'a@example.org'}");
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("sam", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_WEB_PUSH','address':'Phone'},"
       "'subscription':{'endpoint':'https://push.example/a','p256dh':'" P256DH
       "','auth':'BTBZMqHH6r4Tts7J_aSIgg'}}");
    ok("sam", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    offboard("sam", "tia");
    restore("sam");
    assert_int_equal(wf_contacts_of(DB, &arena, "sam", all), 1);
    assert_string_equal(wf_device_read(DB, &arena, wf_contact_number(all[0]->id))->endpoint,
                        "https://push.example/a");
}

CASE(overrides_swaps_followers_and_time_off_come_back)
{
    Wf__TimeOff **time_off;

    rotation("");
    ok("ada", "create_schedule", "'schedule':{'name':'backup','time_zone':'UTC','follows':'ops'}");
    swap_shifts();
    cover("tia", "sam", 15, "");
    ok("tia", "request_time_off", "'starts_at':'%s','ends_at':'%s'", at(6), at(8));
    const char *primary = shifts_in("ops"), *secondary = shifts_in("backup");
    assert_string_equal(primary, "sam chris tia tia ");
    offboard("tia", "sam");
    assert_string_equal(shifts_in("ops"), "sam sam chris sam ");
    ok("ada", "rename_schedule", "'name':'ops','new_name':'primary'");

    assert_string_equal(restore("tia"), "");
    wait_for(60);
    assert_string_equal(shifts_in("primary"), primary);
    assert_string_equal(shifts_in("backup"), secondary);
    assert_int_equal(wf_time_off_between(DB, &arena, "tia", ms_at(6), ms_at(8), &time_off), 1);
}

CASE(an_automatic_offboarding_without_a_successor_is_undone_too)
{
    rotation("");
    swap_shifts();
    deactivate("tia");
    ask("ada", "restore_user", "'name':'tia'");
    refused(&rig.w, "USER_DEACTIVATED", "reactivate");
    wait_for(HOUR);
    assert_string_equal(offboardings(0, "")->offboardings[0]->offboarded_by, "watchfire");
    assert_string_equal(restore("tia"), "");
    assert_string_equal(shifts_in("ops"), "sam chris tia sam ");
}

CASE(several_leavers_come_back_in_any_order)
{
    team("pay", "ricardo", "'sam','tia','chris'");
    rotation("pay");
    deactivate("sam");
    deactivate("tia");
    wait_for(HOUR);
    assert_string_equal(rotation_of("ops"), "ricardo ricardo chris ");
    const Wf__ListOffboardingsResponse *first = offboardings(1, "");
    assert_string_equal(first->offboardings[0]->user, "sam");
    assert_string_equal(offboardings(1, first->next_page_token)->offboardings[0]->user, "tia");
    assert_string_equal(restore("sam"), "");
    assert_string_equal(restore("tia"), "");
    assert_string_equal(rotation_of("ops"), "sam tia chris ");
    assert_int_equal(((const Wf__Team *)find(&wf_kind_team, "pay"))->n_members, 3);
}

CASE(open_work_comes_back_but_command_does_not)
{
    ok("sam", "declare_incident", "'title':'Down','severity':3");
    ok("sam", "add_task", "'incident_id':'INC-1','title':'a','owner':'sam'");
    ok("sam", "add_task", "'incident_id':'INC-1','title':'b','owner':'sam'");
    ok("sam", "declare_incident", "'title':'Slow','severity':2");
    ok("sam", "change_incident_state", "'incident_id':'INC-2','to':4,'command_epoch':1");
    ok("sam", "add_action",
       "'incident_id':'INC-2','action':{'title':'x','owner':'sam','due_at':'%s'}", at(9));
    offboard("sam", "tia");
    ok("tia", "update_task", "'incident_id':'INC-1','task':{'number':2,'owner':'chris'}");
    assert_string_equal(restore("sam"), "incident task ");
    assert_int_equal(COUNT("tasks WHERE owner = 'sam' AND incident = 1"), 1);
    assert_int_equal(COUNT("tasks WHERE owner = 'sam' AND action_number = 1"), 1);
    assert_int_equal(COUNT("actions WHERE owner = 'sam'"), 1);
    assert_int_equal(COUNT("postmortems WHERE instr(doc, CAST('sam' AS BLOB))"), 1);
    assert_string_equal(incident(&rig.w, "INC-1")->commander, "tia");
}

CASE(many_duties_come_back_in_several_commands)
{
    enum { TEAMS = 30 };

    for (int i = 0; i < TEAMS; i++)
        team(wf_arena_printf(&arena, "t%d", i), "ada", "'sam','tia'");
    offboard("sam", "tia");
    ok("ada", "restore_user", "'name':'sam'");
    assert_true(
        ((const Wf__RestoreUserResponse *)response(&wf__restore_user_response__descriptor))->more);
    assert_string_equal(restore("sam"), "");
    assert_int_equal(COUNT("named WHERE user = 'sam'"), TEAMS);
}

// --- changes since the offboarding ---

CASE(a_colleague_who_has_joined_the_rotation_stays)
{
    rotation("");
    offboard("chris", "sam");
    edit_rotation("'ricardo','sam','tia','sam'",
                  "{'minutes':[7200,7200,7200,7200],'users':[2,3,4,1]}");
    assert_string_equal(restore("chris"), "");
    assert_string_equal(rotation_of("ops"), "ricardo sam tia chris ");
}

CASE(what_was_given_to_others_is_skipped)
{
    rotation("");
    cover("chris", "tia", 5, "");
    const char *id = newest_override();
    team("gone", "ada", "'chris'");
    ok("ada", "create_service", "'service':{'name':'db','manager':'chris'}");
    offboard("chris", "sam");
    edit_rotation("'sam','tia','ricardo'", USUAL_TURNS);
    ok("ada", "delete_override", "'id':'%s'", id);
    ok("ada", "delete_team", "'name':'gone'");
    ok("ada", "update_service", "'service':{'name':'db','manager':'tia'}");
    const char *skipped = restore("chris");
    assert_true(strstr(skipped, "override schedule ") && strstr(skipped, "team") &&
                strstr(skipped, "service"));
    assert_string_equal(shifts_in("ops"), "sam tia ricardo sam ");
    assert_string_equal(((const Wf__Service *)find(&wf_kind_service, "db"))->manager, "tia");
}

CASE(a_swap_whose_first_shift_has_begun_stays_ended)
{
    rotation("");
    swap_shifts();
    offboard("tia", "ricardo");
    until(6 * DAY);
    assert_string_equal(restore("tia"), "override ");
    assert_string_equal(shifts_in("ops"), "sam tia chris sam ");
}

CASE(a_name_and_addresses_that_others_have_now_are_skipped)
{
    contact("chris", "SMS", "");
    contact("chris", "NTFY", "");
    ok("ada", "set_login_email", "'user':'chris','email':'c@example.org'");
    offboard("chris", "tia");
    ok("ada", "update_user", "'user':{'name':'tia','display_name':'Chris Stolt'}");
    ok("ada", "set_login_email", "'user':'tia','email':'c@example.org'");
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("tia", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_SMS','address':'%s'}}",
       phone_of("chris"));
    ok("tia", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    assert_string_equal(restore("chris"), "display name login email contact method ");
    assert_int_equal(COUNT("contacts WHERE user = 'chris'"), 1);
}

// The identity provider removes the admin ricardo, adds him as a viewer, removes him again, and adds him again.
CASE(a_new_account_gets_the_duties_but_not_the_role)
{
    ok("ada", "grant_role", "'name':'ricardo','role':'ROLE_ADMIN'");
    contact("ricardo", "SMS", "");
    team("pay", "tia", "'ricardo','sam'");
    for (int i = 0; i < 2; i++) {
        offboard("ricardo", "ada");
        ok("ada", "grant_role", "'name':'ricardo','role':'ROLE_VIEWER','returning':true");
    }
    assert_true(offboardings(0, "")->offboardings[0]->returned);
    assert_string_equal(restore("ricardo"), "");
    assert_int_equal(wf_user_read(DB, &arena, "ricardo")->role, WF__ROLE__RESPONDER);
    assert_string_equal(members_of("pay"), "ricardo sam ");
    assert_int_equal(COUNT("contacts WHERE user = 'ricardo'"), 1);
}

// --- credentials ---

CASE(no_credential_comes_back)
{
    uint8_t feed[WF_HASH_SIZE];

    contact("sam", "SMS", "");
    steps(STEP("sam", 7200));
    ok("sam", "create_token", "'secret_hash':" HASH ",'request':{'name':'t'}");
    ok("sam", "create_calendar", "'secret_hash':" KEY);
    fire("k");
    unsigned page = next_message()->page;
    offboard("sam", "tia");
    restore("sam");

    rig.w.token = 1;
    assert_int_equal(ask("sam", "acknowledge_alert", "'alert_id':'ALT-1'"), WF_UNAUTHENTICATED);
    assert_int_not_equal(ask(NULL, "answer", "'page':%u,'answer':1", page), WF_OK);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    memset(feed, 1, sizeof feed);
    assert_int_not_equal(wf_state_calendar(rig.w.r, feed, rig.w.now, NULL, NULL, &rig.w.err),
                         WF_OK);
    assert_int_equal(COUNT("revoked WHERE name = 'sam' AND serial = ''"), 1);
}

CASE(a_contact_method_from_a_stolen_token_stays_away)
{
    contact("sam", "SMS", "");
    ok("sam", "create_token", "'secret_hash':" HASH ",'request':{'name':'t'}");
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    rig.w.token = 1;
    ok("sam", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'attacker'}}");
    rig.w.token = 1;
    ok("sam", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    offboard("sam", "tia");
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_USER','name':'sam'"); // a routine step
    ok("ada", "revoke_token", "'id':'tok-1'");
    assert_string_equal(restore("sam"), "contact method ");
    assert_int_equal(COUNT("contacts WHERE user = 'sam' AND address = 'attacker'"), 0);
    assert_int_equal(COUNT("contacts WHERE user = 'sam'"), 1);
}

CASE(a_compromised_account_cannot_be_restored)
{
    contact("sam", "SMS", "");
    ok("ada", "revoke_role", "'name':'sam'");
    assert_not_restorable("sam");
}

// --- personal data ---

CASE(the_record_is_deleted_after_seven_days)
{
    contact("sam", "SMS", "");
    team("pay", "tia", "'sam'");
    offboard("sam", "tia");
    until(7 * DAY - 1);
    assert_int_equal(wf_timestamp_ms(offboardings(0, "")->offboardings[0]->restorable_until),
                     rig.w.now + 1000);
    ok("ada", "restore_user", "'name':'sam','dry_run':true");
    until(7 * DAY);
    assert_not_restorable("sam");
}

CASE(an_erasure_deletes_the_record)
{
    contact("sam", "SMS", "");
    team("pay", "tia", "'sam'");
    offboard("sam", "tia");
    ok("ada", "erase_user", "'name':'sam'");
    assert_not_restorable("sam");
}

CASE(a_redacted_text_does_not_come_back)
{
    Wf__Override **list;

    rotation("");
    cover("tia", "sam", 15, "the password is tulip");
    const char *id = newest_override();
    offboard("tia", "sam");
    ok("ada", "redact_text", "'seq':%s", id + strlen("ovr-"));
    wait_for(60);
    restore("tia");
    assert_int_equal(wf_overrides_between(DB, &arena, "ops", 0, INT64_MAX, &list), 1);
    assert_null(strstr(list[0]->reason, "tulip"));
}

CASE(a_service_account_with_the_name_gets_nothing)
{
    rotation("");
    offboard("sam", "tia");
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_RESPONDER','kind':'ACTOR_KIND_SERVICE'");
    ask("ada", "restore_user", "'name':'sam'");
    refused(&rig.w, "KIND_CHANGED", "service account");
    assert_string_equal(rotation_of("ops"), "tia tia chris ");
    offboard("sam", "tia");
    assert_string_equal(restore("sam"), "");
    assert_string_equal(rotation_of("ops"), "sam tia chris ");
}

CASE(a_mailbox_with_which_another_user_logs_in_is_skipped)
{
    ok("ada", "create_provider",
       "'provider':{'name':'mail2','channel':'CHANNEL_EMAIL','url':'smtp://m.example',"
       "'sender':'w@example.org'}");
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("sam", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_EMAIL','address':'s@example.org'}}");
    ok("sam", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    offboard("sam", "tia");
    ok("ada", "set_login_email", "'user':'tia','email':'S@example.org'");
    assert_string_equal(restore("sam"), "contact method ");
    assert_int_equal(COUNT("contacts WHERE user = 'sam'"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_user_is_paged_again_as_before),
        TEST(a_device_gets_pages_again),
        TEST(overrides_swaps_followers_and_time_off_come_back),
        TEST(an_automatic_offboarding_without_a_successor_is_undone_too),
        TEST(several_leavers_come_back_in_any_order),
        TEST(open_work_comes_back_but_command_does_not),
        TEST(many_duties_come_back_in_several_commands),
        TEST(a_colleague_who_has_joined_the_rotation_stays),
        TEST(what_was_given_to_others_is_skipped),
        TEST(a_swap_whose_first_shift_has_begun_stays_ended),
        TEST(a_name_and_addresses_that_others_have_now_are_skipped),
        TEST(a_new_account_gets_the_duties_but_not_the_role),
        TEST(no_credential_comes_back),
        TEST(a_contact_method_from_a_stolen_token_stays_away),
        TEST(a_compromised_account_cannot_be_restored),
        TEST(the_record_is_deleted_after_seven_days),
        TEST(an_erasure_deletes_the_record),
        TEST(a_redacted_text_does_not_come_back),
        TEST(a_service_account_with_the_name_gets_nothing),
        TEST(a_mailbox_with_which_another_user_logs_in_is_skipped),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
