// SPDX-License-Identifier: Apache-2.0
// Who gets which account and groups when people leave, return, or share an address.
#include "scim_rig.h"

#include "state/auth/oidc_checks.h"
#include "state/contact_methods/contacts.h"
#include "state/core/db/schema.h"

#define FIRST  ",'external_id':'00u1abcdefghijklmnop','display_name':'Kim Lund'"
#define SECOND ",'external_id':'00u2abcdefghijklmnop','display_name':'Kim Tanaka'"

#define kim(id, active, who) assert_int_equal(send_user(id, "kim@example.org", active, who), WF_OK)
#define members_of(group)    number("SELECT members FROM scim_resources WHERE name = ?", group)

static void offboard(const char *user)
{
    ok("ada", "confirm_deactivations", "'users':['%s']", user);
    assert_int_equal(role_of(user), 0);
}

static void delete_user(int id)
{
    ok(NULL, "scim", TOKEN ",'id':%d,'deleted':true,'user':{}", id);
}

static void a_lead_leaves(void)
{
    kim(1, true, FIRST);
    group(OPS, "ops", ",'added':[1]");
    group(LEADS, "leads", ",'added':[1]");
    kim(1, false, FIRST);
    offboard("kim");
}

static void old_groups_give_nothing_until_they_are_sent_again(void **state)
{
    (void)state;
    a_lead_leaves();
    assert_int_equal(members_of("leads"), 0);
    kim(1, true, FIRST);
    assert_true(role_of("kim") == WF__ROLE__VIEWER && !in_team("kim") && has_alert("returned/kim"));
    assert_true(recorded("former groups: leads, ops") > 0);
    group(OPS, "ops", ",'added':[1]");
    assert_true(role_of("kim") == WF__ROLE__RESPONDER && in_team("kim") && members_of("ops") == 1);
    assert_true(has_alert("returned/kim"));
    group(LEADS, "leads", ",'replace_members':true");
    assert_true(role_of("kim") == WF__ROLE__RESPONDER && !has_alert("returned/kim"));
}

static void a_group_that_is_sent_before_the_return_counts(void **state)
{
    (void)state;
    a_lead_leaves();
    group(OPS, "ops", ",'added':[1]");
    kim(1, false, FIRST);
    kim(1, true, FIRST);
    assert_int_equal(role_of("kim"), WF__ROLE__RESPONDER);
    assert_true(sign_on(1, "kim", IN_LEADS));
    assert_true(role_of("kim") == WF__ROLE__ADMIN && !has_alert("returned/kim"));
}

static void undoing_the_offboarding_gives_the_groups_back(void **state)
{
    (void)state;
    kim(1, true, FIRST);
    group(OPS, "ops", ",'added':[1]");
    kim(1, false, FIRST);
    ok("ada", "confirm_deactivations", "'users':['kim']");
    kim(1, true, FIRST);
    assert_false(in_team("kim"));
    ok("ada", "restore_user", "'name':'kim'");
    assert_true(role_of("kim") == WF__ROLE__RESPONDER && in_team("kim") &&
                !has_alert("returned/kim"));
}

static void that_holds_after_an_admins_removal_too(void **state)
{
    (void)state;
    kim(1, true, FIRST);
    group(LEADS, "leads", ",'added':[1]");
    ok("ada", "revoke_role", "'name':'kim'");
    kim(1, false, FIRST);
    kim(1, true, FIRST);
    assert_int_equal(role_of("kim"), WF__ROLE__VIEWER);
}

static void and_for_somebody_who_left_before_the_upgrade(void **state)
{
    int current = world_schema;

    rig_discard();
    world_schema = WF_SCHEMA_9;
    open_with_scim(state);
    world_schema = current;
    a_lead_leaves();
    user(2, "noor@example.org", true);
    group(OPS, "ops", ",'added':[2]");
    ok(NULL, "migrate", "'schema':10");
    assert_true(members_of("ops") == 1 && members_of("leads") == 0 && in_team("noor"));
    kim(1, true, FIRST);
    assert_true(role_of("kim") == WF__ROLE__VIEWER && has_alert("returned/kim"));
}

static void a_namesake_whose_id_arrives_late_gets_no_history(void **state)
{
    (void)state;
    a_lead_leaves();
    kim(1, true, FIRST);
    kim(1, true, ",'external_id':'00u1abcdefghijklmnop','display_name':'Kim Tanaka'");
    group(OPS, "ops", ",'added':[1]");
    kim(1, true, SECOND);
    IS(user_of(1), "kim2");
    IS(email_of("kim2"), "kim@example.org");
    IS(text_of("SELECT display_name FROM removed_users WHERE name = ?", "kim"), "Kim Lund");
    IS(text_of("SELECT display_name FROM users WHERE name = ?", "kim2"), "Kim Tanaka");
    assert_true(role_of("kim") == 0 && role_of("kim2") == WF__ROLE__RESPONDER && in_team("kim2"));
    assert_false(has_alert("returned/kim") || has_alert("returned/kim2"));
}

static void a_new_id_at_another_time_is_the_same_person(void **state)
{
    (void)state;
    a_lead_leaves();
    kim(1, true, FIRST);
    until(HOUR + 1);
    kim(1, true, SECOND);
    IS(user_of(1), "kim");
}

static void a_deleted_user_is_known_by_a_generated_id(void **state)
{
    (void)state;
    kim(1, true, FIRST);
    delete_user(1);
    assert_int_equal(send_user(2, "k.berg@example.org", true, FIRST), WF_OK);
    assert_true(!is_deactivated("kim") && role_of("k.berg") == 0);
    delete_user(2);
    offboard("kim");
    kim(3, true, FIRST);
    IS(user_of(3), "kim");
    delete_user(3);
    offboard("kim");
    ok("ada", "erase_user", "'name':'kim'");
    until(60);
    kim(4, true, FIRST);
    IS(user_of(4), "kim2");
}

static void but_not_by_a_mail_alias(void **state)
{
    (void)state;
    kim(1, true, ",'external_id':'klund'");
    delete_user(1);
    offboard("kim");
    kim(2, true, ",'external_id':'klund'");
    IS(user_of(2), "kim2");
}

static size_t unlinked(void)
{
    Wf__GetScimRequest request = WF__GET_SCIM_REQUEST__INIT;

    return ((const Wf__GetScimResponse *)query(&rig.w, &request.base))->n_unlinked_user_names;
}

static void the_real_account_follows_once_a_duplicate_is_removed(void **state)
{
    (void)state;
    user(1, "s.adler@example.org", true);
    user(2, "t.berg@example.org", true);
    ok("ada", "revoke_role", "'name':'s.adler'");
    ok("ada", "revoke_role", "'name':'t.berg'");
    assert_int_equal(unlinked(), 2);
    ok("ada", "set_login_email", "'user':'sam','email':'s.adler@example.org'");
    ok("ada", "set_login_email", "'user':'tia','email':'t.berg@example.org'");
    user(1, "s.adler@example.org", false);
    delete_user(2);
    assert_true(is_deactivated("sam") && is_deactivated("tia") && unlinked() == 0);
}

#define link(who, more) ask(who, "link_scim_user", "'user_name':'1 KIM@example.org'" more)

static void an_admin_links_another_user(void **state)
{
    (void)state;
    kim(1, true, FIRST);
    user(2, "tia@example.org", true);
    group(LEADS, "leads", ",'added':[1]");
    int session = sign_on(1, "kim", NO_CLAIM);
    assert_int_equal(link("sam", ",'user':'sam'"), WF_PERMISSION_DENIED);
    assert_int_equal(link("ada", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(link("ada", ",'user':'nobody'"), WF_NOT_FOUND);
    assert_int_equal(link("ada", ",'user':'tia'"), WF_ALREADY_EXISTS);
    assert_int_equal(ask("ada", "link_scim_user", "'user_name':'x','user':'sam'"), WF_NOT_FOUND);
    assert_int_equal(link("ada", ",'user':'sam'"), WF_OK);
    IS(email_of("sam"), "kim@example.org");
    assert_true(role_of("sam") == WF__ROLE__ADMIN && role_of("kim") == WF__ROLE__VIEWER);
    assert_false(works(session));
    assert_true(sign_on(1, "kim", NO_CLAIM ",'email':'kim@example.org'"));
    IS(text_of("SELECT owner FROM tokens WHERE owner > ? ORDER BY id DESC", ""), "sam");
    kim(1, false, FIRST);
    assert_true(is_deactivated("sam") && !is_deactivated("kim"));
}

static void or_a_new_user(void **state)
{
    (void)state;
    kim(1, true, ",'time_zone':'Asia/Tokyo'");
    group(OPS, "ops", ",'added':[1]");
    assert_int_equal(link("ada", ",'create_user':true"), WF_OK);
    IS(user_of(1), "kim2");
    IS(email_of("kim2"), "kim@example.org");
    IS(text_of("SELECT time_zone FROM users WHERE name = ?", "kim2"), "Asia/Tokyo");
    assert_true(in_team("kim2") && !in_team("kim") && role_of("kim") == WF__ROLE__VIEWER);
    kim(1, false, "");
    assert_int_equal(link("ada", ",'create_user':true"), WF_FAILED_PRECONDITION);
    assert_int_equal(link("ada", ",'user':'sam'"), WF_OK);
    assert_true(is_deactivated("sam"));
}

// Returns the contact method's ID.
static const char *add_contact(int session, const char *address)
{
    static char id[30];

    (void)snprintf(id, sizeof id, "con-%d", (int)wf_state_last_seq(rig.w.s) + 1);
    rig.w.token = (uint64_t)session;
    ok("-", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'%s'}}", address);
    rig.w.token = (uint64_t)session;
    ok("-", "verify_contact", "'contact_id':'%s','code':'123456'", id);
    return id;
}

static size_t usable_contacts(const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    struct wf_arena a;

    wf_arena_init_sure(&a);
    size_t n = wf_contacts_of(&rig.w.s->db, &a, user, all);
    wf_arena_free(&a);
    return n;
}

#define is_suspended(id)    number("SELECT orphan FROM grants WHERE id = ?", id)
#define link_namesake(more) ask("ada", "link_scim_user", "'user_name':'1 sam@example.org'," more)

static void a_namesake_keeps_nothing_of_the_wrong_account(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
    contact("sam", "SMS", "");
    steps(STEP("sam", 600));
    user(1, "sam@example.org", true);
    int session = sign_on(1, "sam", IN_LEADS);
    rig.w.token = (uint64_t)session;
    ok("-", "create_token", "'secret_hash':" HASH ",'request':{'name':'t'}", ++secrets);
    int token = (int)rig.w.s->meta.tokens;
    const char *added = add_contact(session, "namesake");
    assert_true(role_of("sam") == WF__ROLE__ADMIN && works(token) && usable_contacts("sam") == 2);
    assert_int_equal(link_namesake("'create_user':true"), WF_OK);
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
    assert_false(works(session) || works(token));
    assert_true(is_suspended(added));
    assert_int_equal(usable_contacts("sam"), 1);
}

static void a_match_by_name_is_undone_too_and_the_only_contact_method_is_paged(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    user(1, "sam@example.org", true);
    int session = sign_on(1, "sam", IN_LEADS);
    const char *added = add_contact(session, "unknown");
    assert_int_equal(link_namesake("'create_user':true"), WF_OK);
    assert_true(role_of("sam") == WF__ROLE__RESPONDER && !works(session));
    assert_true(is_suspended(added) && usable_contacts("sam") == 1);
    assert_true(sign_on(1, "sam", IN_LEADS ",'email':'sam@example.org'"));
    assert_true(role_of("sam2") == WF__ROLE__ADMIN && role_of("sam") == WF__ROLE__RESPONDER);
}

static void the_wrongly_deactivated_user_is_reactivated(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    user(1, "sam@example.org", true);
    user(1, "sam@example.org", false);
    assert_int_equal(link_namesake("'user':'tia'"), WF_OK);
    assert_true(is_deactivated("tia") && !is_deactivated("sam"));
    until(2 * HOUR);
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
}

static void but_not_one_who_had_left_before(void **state)
{
    (void)state;
    user(2, "sam@example.org", true);
    user(2, "sam@example.org", false);
    until(60);
    user(1, "sam@example.org", false);
    assert_int_equal(link_namesake("'user':'tia'"), WF_OK);
    assert_true(is_deactivated("sam"));
}

static void an_inactive_user_is_not_linked_to_the_last_admin(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'ada','email':'ada@example.org'");
    kim(1, false, FIRST);
    assert_int_equal(link("ada", ",'user':'ada'"), WF_FAILED_PRECONDITION);
    IS(email_of("ada"), "ada@example.org");
    IS(user_of(1), "");
    assert_false(has_alert("last-admin/ada"));
}

#define is_disabled(user) wf_is_disabled_at_provider(&rig.w.s->db, user)
#define restore(user)     ok("ada", "restore_user", "'name':'%s'", user)

static void a_restored_role_follows_todays_groups(void **state)
{
    (void)state;
    a_lead_leaves();
    restore("kim");
    assert_int_equal(role_of("kim"), WF__ROLE__ADMIN);
    kim(1, false, FIRST);
    offboard("kim");
    group(LEADS, "leads", ",'removed':[1]");
    restore("kim");
    assert_int_equal(role_of("kim"), WF__ROLE__RESPONDER);
    kim(1, false, FIRST);
    offboard("kim");
    group(OPS, "ops", ",'removed':[1]");
    restore("kim");
    assert_int_equal(role_of("kim"), WF__ROLE__VIEWER);
}

static void but_stays_enough_for_the_restored_duties(void **state)
{
    (void)state;
    kim(1, true, FIRST);
    group(LEADS, "leads", ",'added':[1]");
    steps(STEP("kim", 600));
    ok("ada", "revoke_role", "'name':'kim','successor':'tia'");
    group(LEADS, "leads", ",'removed':[1]");
    restore("kim");
    assert_true(role_of("kim") == WF__ROLE__RESPONDER && has_alert("access/demotions"));
}

static void a_role_from_a_login_waits_for_the_next_and_an_admins_comes_back(void **state)
{
    (void)state;
    assert_true(sign_on(1, "sam", IN_LEADS));
    user(2, "tia@example.org", true);
    ok("ada", "grant_role", "'name':'tia','role':'ROLE_ADMIN'");
    ok("ada", "revoke_role", "'name':'sam','successor':'chris'");
    ok("ada", "revoke_role", "'name':'tia','successor':'chris'");
    restore("sam");
    restore("tia");
    assert_true(role_of("sam") == WF__ROLE__RESPONDER && role_of("tia") == WF__ROLE__ADMIN);
    assert_false(is_disabled("sam") || is_disabled("tia"));
}

static void a_restore_does_not_let_in_whom_the_provider_keeps_out(void **state)
{
    (void)state;
    a_lead_leaves();
    restore("kim");
    assert_true(is_disabled("kim"));
    kim(1, true, FIRST);
    assert_false(is_disabled("kim"));
    delete_user(1);
    offboard("kim");
    restore("kim");
    assert_true(is_disabled("kim"));

    assert_true(sign_on(2, "sam", NO_CLAIM "," REFRESH));
    ok(NULL, "oidc_check", "'user':'sam','serial':%d,'step':'OIDC_CHECK_STEP_DISABLED'",
       number("SELECT serial FROM oidc_refresh_tokens WHERE user = ?", "sam"));
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    restore("sam");
    assert_true(is_disabled("sam"));
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    until(8 * 24 * HOUR);
    assert_false(is_disabled("sam"));
}

#define has_contact(address) number("SELECT 1 FROM contacts WHERE address = ?", address)

static void somebody_on_call_leaves(void)
{
    kim(1, true, FIRST);
    group(OPS, "ops", ",'added':[1]");
    add_contact(sign_on(1, "kim", IN_LEADS), "lund");
    steps(STEP("kim", 600));
    ok("ada", "revoke_role", "'name':'kim','successor':'tia'");
    kim(1, false, FIRST);
}

static void assert_only_the_leaver_is_restored(void)
{
    IS(user_of(1), "kim2");
    assert_int_equal(role_of("kim"), 0);
    restore("kim");
    assert_true(has_contact("lund") && !has_contact("tanaka"));
    assert_true(number("SELECT 1 FROM named WHERE user = ? AND thing = 'p'", "kim"));
    IS(email_of("kim"), "");
}

static void a_namesake_leaves_the_first_offboarding_undoable(void **state)
{
    (void)state;
    somebody_on_call_leaves();
    kim(1, true, FIRST);
    add_contact(sign_on(2, "kim", IN_LEADS), "tanaka");
    kim(1, true, SECOND);
    assert_only_the_leaver_is_restored();
}

static void a_restore_after_the_return_does_not_hand_the_account_to_a_namesake(void **state)
{
    (void)state;
    somebody_on_call_leaves();
    kim(1, true, FIRST);
    restore("kim");
    add_contact(sign_on(2, "kim", IN_LEADS), "tanaka");
    kim(1, true, SECOND);
    assert_only_the_leaver_is_restored();
}

static void nor_does_a_restore_before_the_return(void **state)
{
    (void)state;
    somebody_on_call_leaves();
    restore("kim");
    for (int i = 0; i < 30; i++) // more than one part of an offboarding
        ok("ada", "create_team", "'team':{'name':'t%d','members':['kim','tia']}", i);
    until(2 * HOUR);
    kim(1, true, SECOND);
    IS(user_of(1), "kim2");
    assert_int_equal(role_of("kim"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(old_groups_give_nothing_until_they_are_sent_again),
        TEST(a_group_that_is_sent_before_the_return_counts),
        TEST(undoing_the_offboarding_gives_the_groups_back),
        TEST(that_holds_after_an_admins_removal_too),
        TEST(and_for_somebody_who_left_before_the_upgrade),
        TEST(a_namesake_whose_id_arrives_late_gets_no_history),
        TEST(a_new_id_at_another_time_is_the_same_person),
        TEST(a_deleted_user_is_known_by_a_generated_id),
        TEST(but_not_by_a_mail_alias),
        TEST(the_real_account_follows_once_a_duplicate_is_removed),
        TEST(an_admin_links_another_user),
        TEST(or_a_new_user),
        TEST(a_namesake_keeps_nothing_of_the_wrong_account),
        TEST(a_match_by_name_is_undone_too_and_the_only_contact_method_is_paged),
        TEST(the_wrongly_deactivated_user_is_reactivated),
        TEST(but_not_one_who_had_left_before),
        TEST(an_inactive_user_is_not_linked_to_the_last_admin),
        TEST(a_restored_role_follows_todays_groups),
        TEST(but_stays_enough_for_the_restored_duties),
        TEST(a_role_from_a_login_waits_for_the_next_and_an_admins_comes_back),
        TEST(a_restore_does_not_let_in_whom_the_provider_keeps_out),
        TEST(a_namesake_leaves_the_first_offboarding_undoable),
        TEST(a_restore_after_the_return_does_not_hand_the_account_to_a_namesake),
        TEST(nor_does_a_restore_before_the_return),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
