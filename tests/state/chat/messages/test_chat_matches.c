// SPDX-License-Identifier: Apache-2.0
// Slack members who are matched to users by email address, and viewers in a chat.
#include "paging_rig.h"

#include <glib.h>
#include <string.h>

#include "late_refusal.h"
#include "state/core/machine.h"
#include "state/chat/messages/chat_matches.h"

#define MEMBER(id, email) "{'id':'" id "','full':true,'email':'" email "'}"

static void setup(void)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
}

static void add_email_provider(void)
{
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtps://mail.example.org',"
       "'sender':'pager@example.org'}");
}

static void report(const char *members)
{
    ok(NULL, "chat_members", "'provider':'slack','members':[%s]", members);
}

static int type(const char *member, const char *text, const char *more)
{
    static unsigned id;

    return ask(NULL, "chat", "'provider':'slack','member':'%s','id':'%u','text':'%s'%s", member,
               ++id, text, more);
}

static bool is_known(const char *member)
{
    return type(member, "status", "") == WF_OK;
}

static void a_match_acts_for_its_user_and_is_not_paged(void **state)
{
    (void)state;
    setup();
    contact("sam", "NTFY", "");
    report(MEMBER("US", "Sam@Example.org"));
    steps(STEP("sam", 600));
    fire("a");
    until(1);
    got("0 sam NTFY ALT-1");
    assert_int_equal(type("US", "ack 1", ""), WF_OK);
    assert_string_equal(alert(1)->acknowledged_by, "sam");
    assert_int_equal(recorded("Slack account of sam is matched"), 1);
    report(MEMBER("US", "sam@example.org"));
    assert_int_equal(recorded("Slack account of sam"), 1);
}

static void a_match_gets_its_users_tasks(void **state)
{
    (void)state;
    setup();
    report(MEMBER("US", "sam@example.org"));
    contact("ricardo", "SLACK", AFTER(3000));
    assert_int_equal(type("Ur", "declare Down", ""), WF_OK);
    assert_int_equal(type("Ur", "task @sam Restart it", ""), WF_OK);
    assert_string_equal(answered(), "Task 1 of INC-1 is added for sam: Restart it");
    until(1);
    const char *line = next_message()->line;
    assert_true(strstr(line, "sam SLACK") && strstr(line, "Restart it"));
}

static void a_match_ends_with_its_address_or_its_user(void **state)
{
    (void)state;
    setup();
    report(MEMBER("US", "sam@example.org"));
    ok("ada", "set_login_email", "'user':'sam','email':'new@example.org'");
    assert_false(is_known("US"));
    report(MEMBER("US", "new@example.org"));
    assert_true(is_known("US"));
    ok("ada", "revoke_role", "'name':'sam'");
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_RESPONDER'");
    assert_false(is_known("US"));
}

static void a_match_ends_when_the_credential_behind_its_address_is_revoked(void **state)
{
    (void)state;
    setup();
    ok("ada", "create_token", "'secret_hash':" KEY ",'request':{'name':'t','role':'ROLE_ADMIN'}");
    rig.w.token = 1;
    ok("-", "set_login_email", "'user':'tia','email':'other@example.org'");
    report(MEMBER("UX", "other@example.org"));
    assert_true(is_known("UX"));
    ok("ada", "revoke_token", "'id':'tok-1'");
    assert_false(is_known("UX"));
    report(MEMBER("UX", "other@example.org"));
    assert_false(is_known("UX"));
}

static void guests_and_shared_addresses_are_not_matched(void **state)
{
    (void)state;
    setup();
    add_email_provider();
    report("{'id':'UG','email':'sam@example.org'}");
    assert_false(is_known("UG"));
    contact("tia", "EMAIL", "");
    report(MEMBER("UT", "a@example.org"));
    assert_true(is_known("UT"));
    contact("chris", "EMAIL", "");
    report(MEMBER("UT", "a@example.org"));
    assert_false(is_known("UT"));
}

static void an_address_that_a_restricted_token_has_added_matches_nobody(void **state)
{
    (void)state;
    setup();
    add_email_provider();
    ok("chris", "create_token",
       "'secret_hash':" KEY ",'request':{'name':'t','role':'ROLE_RESPONDER'}");
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    rig.w.token = 1;
    ok("-", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_EMAIL','address':'x@example.org'}}");
    assert_non_null(strstr(next_message()->line, "123456"));
    rig.w.token = 1;
    ok("-", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    report(MEMBER("UX", "x@example.org"));
    assert_false(is_known("UX"));
}

static void of_two_members_only_the_one_with_the_login_address_is_matched(void **state)
{
    Wf__ChatMember a = WF__CHAT_MEMBER__INIT, b = WF__CHAT_MEMBER__INIT;
    Wf__ChatMembersCommand changes = WF__CHAT_MEMBERS_COMMAND__INIT;
    struct wf_arena arena;

    (void)state;
    setup();
    add_email_provider();
    contact("sam", "EMAIL", "");
    a.id = "UA";
    a.email = "a@example.org";
    b.id = "US";
    b.email = "sam@example.org";
    a.full = b.full = true;
    changes.provider = "slack";
    wf_arena_init_sure(&arena);
    assert_true(wf_state_chat_match_changes(rig.w.r, &arena, (Wf__ChatMember *[]){&a, &b}, 2,
                                            INT64_MAX, &changes));
    assert_int_equal(world_node(&rig.w, &changes.base), WF_OK);
    assert_true(is_known("US"));
    assert_int_equal(type("UA", "status", ",'sender':" MEMBER("UA", "a@example.org")),
                     WF_FAILED_PRECONDITION);
    changes.n_members = 0;
    assert_false(wf_state_chat_match_changes(rig.w.r, &arena, (Wf__ChatMember *[]){&b, &a}, 2,
                                             INT64_MAX, &changes));
    // A list that is older than a match does not end it.
    int64_t newest = wf_state_newest_chat_match(rig.w.r);
    assert_true(wf_state_chat_match_changes(rig.w.r, &arena, NULL, 0, newest - 1, &changes));
    size_t n_older = changes.n_members;
    changes.n_members = 0;
    assert_true(wf_state_chat_match_changes(rig.w.r, &arena, NULL, 0, newest, &changes));
    assert_int_equal(changes.n_members, n_older + 1);
    wf_arena_free(&arena);
}

static void a_viewer_can_add_only_a_chat_account_and_only_reads(void **state)
{
    (void)state;
    setup();
    assert_int_equal(
        ask("vic", "create_contact",
            "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'vic'}}"),
        WF_PERMISSION_DENIED);
    contact("vic", "SLACK", "");
    assert_true(is_known("Uv"));
    assert_int_equal(type("Uv", "declare all is lost", ""), WF_PERMISSION_DENIED);
}

// The command brings a member who has joined since the last listing.
static void refuse_first_command(int schema, const char *email, const char *text, int code)
{
    g_autofree char *sender = g_strdup_printf(",'sender':" MEMBER("UN", "%s"), email);
    int newest = world_schema;

    world_schema = schema;
    rig_open_in_memory();
    world_schema = newest;
    setup();
    ok("ada", "set_login_email", "'user':'vic','email':'vic@example.org'");
    g_auto(GStrv) before = state_contents(rig.w.s);
    assert_int_equal(type("UN", text, sender), code);
    g_autofree char *changes = state_changes(rig.w.s, before);
    assert_string_equal(changes, code == WF_PERMISSION_DENIED ? "audit meta " : "");
    assert_int_equal(type("UN", "status", sender), WF_OK);
    assert_int_equal(recorded("is matched"), 1);
    rig_discard();
}

static void a_refused_first_command_takes_its_match_back(void **state)
{
    (void)state;
    for (int schema = WF_SCHEMA_9; schema <= WF_SCHEMA_VERSION; schema++) {
        refuse_first_command(schema, "sam@example.org", "ack ALT-99", WF_NOT_FOUND);
        refuse_first_command(schema, "vic@example.org", "declare Down", WF_PERMISSION_DENIED);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_match_acts_for_its_user_and_is_not_paged),
        PAGING_TEST(a_match_gets_its_users_tasks),
        PAGING_TEST(a_match_ends_with_its_address_or_its_user),
        PAGING_TEST(a_match_ends_when_the_credential_behind_its_address_is_revoked),
        PAGING_TEST(guests_and_shared_addresses_are_not_matched),
        PAGING_TEST(an_address_that_a_restricted_token_has_added_matches_nobody),
        PAGING_TEST(of_two_members_only_the_one_with_the_login_address_is_matched),
        PAGING_TEST(a_viewer_can_add_only_a_chat_account_and_only_reads),
        cmocka_unit_test(a_refused_first_command_takes_its_match_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
