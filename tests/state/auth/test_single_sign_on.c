// SPDX-License-Identifier: Apache-2.0
// Whom a single sign-on logs in, and what its groups change. Accounts at the provider are numbered.
#include "paging_rig.h"

#include <string.h>

#include "state/auth/access.h"

#define HASH    "'%04dAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define OIDC    "'issuer':'https://id.example','client_id':'c','suffix':'@example.org'"
#define MAPPING ",'group_roles':[{'group':'ops','role':'ROLE_RESPONDER'}]"
// What a login says about groups.
#define MISSING              "'sent':{'groups_claim':'GROUPS_CLAIM_MISSING'}"
#define OVERAGE              "'sent':{'groups_claim':'GROUPS_CLAIM_OVERAGE'}"
#define SENT(groups)         "'sent':{'groups_claim':'GROUPS_CLAIM_SENT','groups':[" groups "]}"
#define IN_OPS               "'group_role':'ROLE_RESPONDER','groups':['ops']," SENT("'ops'")
#define IS(actual, expected) assert_string_equal(actual, expected)

static int secrets;

static void set_oidc(const char *more)
{
    ok("ada", "set_oidc", "'oidc':{" OIDC "%s}", more);
}

static const Wf__GetOidcResponse *settings(void)
{
    Wf__GetOidcRequest request = WF__GET_OIDC_REQUEST__INIT;

    return query(&rig.w, &request.base);
}

static int newest_token(void)
{
    return (int)rig.w.s->meta.tokens;
}

static bool works(int token)
{
    rig.w.token = (uint64_t)token;
    return ask("-", "revoke_token", "'id':'none'") == WF_NOT_FOUND;
}

// Logs in with NAME@example.org, and returns the session's owner, or "" if that is refused.
static const char *sign_on(int account, const char *name, const char *more)
{
    static char owner[80];

    int revision = (int)settings()->oidc->revision;
    if (ask(NULL, "oidc_session",
            "'secret_hash':" HASH ",'subject_hash':" HASH ",'browser':'Edge','revision':%d,"
            "'user':'%s','email':'%s@example.org',%s",
            ++secrets, account, revision, name, name, more) != WF_OK)
        return "";
    sqlite3_stmt *q = wf_db_query(&rig.w.s->db, "SELECT owner FROM tokens WHERE id = ?", "i",
                                  (int64_t)newest_token());
    assert_true(wf_db_next(&rig.w.s->db, q));
    (void)snprintf(owner, sizeof owner, "%s", wf_db_text(q, 0));
    wf_db_done(q);
    return owner;
}

static int role_of(const char *user)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT role FROM users WHERE name = ?", "s", user);
}

static int session_role(void)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT role FROM tokens WHERE id = ?", "i",
                          (int64_t)newest_token());
}

// --- groups -------------------------------------------------------------------------------------

static void a_mapping_waits_for_one_of_its_groups(void **state)
{
    (void)state;
    set_oidc(MAPPING ",'create_users':true");
    IS(sign_on(1, "sam", MISSING), "sam");
    IS(sign_on(1, "sam", OVERAGE), "sam");
    IS(sign_on(1, "sam", SENT("'07dd8a60'")), "sam");
    assert_int_equal(session_role(), WF__ROLE__RESPONDER);
    IS(sign_on(9, "stranger", MISSING), "");
    assert_true(settings()->group_roles_pending);
    assert_int_equal(settings()->n_recent_logins, 1);
    IS(settings()->recent_logins[0]->groups[0], "07dd8a60");

    IS(sign_on(2, "tia", IN_OPS), "tia");
    assert_false(settings()->group_roles_pending);
    IS(sign_on(2, "tia", SENT("")), ""); // its only member has left the group
    IS(sign_on(1, "sam", SENT("'sales'")), "");
    assert_int_equal(role_of("sam"), WF__ROLE__VIEWER);
    IS(settings()->recent_logins[0]->groups[0], "sales");
}

static void a_recent_login_counts_for_a_new_mapping(void **state)
{
    (void)state;
    set_oidc("");
    IS(sign_on(1, "sam", SENT("'ops'")), "sam");
    set_oidc(MAPPING);
    assert_false(settings()->group_roles_pending);
    set_oidc(MAPPING ",'groups_claim':'roles'");
    assert_true(settings()->group_roles_pending);
}

static void editing_a_pending_mapping_demotes_nobody(void **state)
{
    (void)state;
    set_oidc(MAPPING ",'default_role':'ROLE_RESPONDER'");
    IS(sign_on(1, "sam", SENT("'07dd8a60'")), "sam");
    set_oidc(MAPPING);
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
}

static void missing_groups_change_no_role_or_team_and_grant_nothing(void **state)
{
    static const char members[] = "SELECT count(*) FROM user_groups WHERE name = 'ops'";

    (void)state;
    ok("ada", "create_team", "'team':{'name':'platform'}");
    set_oidc(MAPPING ",'group_teams':[{'group':'ops','team':'platform'}]");
    IS(sign_on(1, "sam", IN_OPS), "sam");
    int session = newest_token();
    IS(sign_on(1, "sam", MISSING), "");
    refused(&rig.w, "NO_ROLE", "sent no groups");
    IS(sign_on(1, "sam", OVERAGE), "");
    refused(&rig.w, "NO_ROLE", "too many");
    assert_true(works(session));

    set_oidc(MAPPING ",'group_teams':[{'group':'ops','team':'platform'}],'default_role':1");
    IS(sign_on(1, "sam", MISSING), "sam");
    assert_int_equal(session_role(), WF__ROLE__VIEWER);
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, members, ""), 1);
    IS(sign_on(2, "ada", MISSING), "ada"); // the last admin can still correct the settings
    assert_int_equal(session_role(), WF__ROLE__ADMIN);
}

// --- identities ---------------------------------------------------------------------------------

static void a_verified_address_finds_its_user_and_links_the_account(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'ada','email':'Dana@example.org'");
    set_oidc(",'create_users':true");
    IS(sign_on(1, "dana", MISSING), "ada");
    IS(sign_on(2, "dana", MISSING), "");
    refused(&rig.w, "", "linked to another account");
    IS(sign_on(2, "ada", MISSING), "");
    IS(sign_on(1, "dana.married", MISSING), "ada");
    assert_int_equal(role_of("dana") + role_of("dana.married"), 0);

    ok("ada", "set_login_email", "'user':'ada','email':'noor@example.org'");
    IS(sign_on(1, "dana", MISSING), "dana");
    IS(sign_on(3, "noor", MISSING), "ada");
}

static void an_invitation_or_another_client_lets_a_new_account_in(void **state)
{
    (void)state;
    set_oidc("");
    IS(sign_on(1, "sam", MISSING), "sam");
    int link = ++secrets;
    ok("ada", "invite_user", "'secret_hash':" HASH ",'request':{'name':'sam'}", link);
    IS(sign_on(2, "sam", MISSING), "");
    ok(NULL, "open_session", "'secret_hash':" HASH ",'browser':'Safari','link_hash':" HASH,
       ++secrets, link);
    IS(sign_on(2, "sam", MISSING), "sam");
    IS(sign_on(1, "sam", MISSING), "");
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://id.example','client_id':'new','suffix':'@example.org'}");
    IS(sign_on(3, "sam", MISSING), "sam");
}

static void revoking_who_set_the_address_ends_its_sessions(void **state)
{
    (void)state;
    set_oidc("");
    IS(sign_on(1, "tia", MISSING), "tia");
    int others = newest_token();
    for (int replaced = 0; replaced < 2; replaced++) {
        ok("ada", "create_token", "'secret_hash':" HASH ",'request':{'name':'t'}", ++secrets);
        int token = newest_token();
        rig.w.token = (uint64_t)token;
        ok("-", "set_login_email", "'user':'sam','email':'eve@example.org'");
        IS(sign_on(2, "eve", MISSING), "sam");
        int session = newest_token();
        if (replaced)
            ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
        assert_true(works(session));
        ok("ada", "revoke_token", "'id':'tok-%d'", token);
        assert_false(works(session));
        IS(sign_on(2, "eve", MISSING), "");
    }
    assert_true(works(others));
}

static void a_stricter_check_of_accounts_removes_the_links(void **state)
{
    static const char *const lax[] = {",'trust_unverified_email':true", ",'hosted_domain':'*'",
                                      ",'ignore_case':true"};

    (void)state;
    for (size_t i = 0; i < sizeof lax / sizeof *lax; i++) {
        set_oidc(lax[i]);
        IS(sign_on(1, "sam", MISSING), "sam");
        set_oidc("");
        IS(sign_on(1, "eve", MISSING), "");
        IS(sign_on(2, "sam", MISSING), "sam");
    }
}

static void a_removed_user_is_not_created_again_under_another_name(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'sam.lee@example.org'");
    set_oidc(",'create_users':true");
    IS(sign_on(1, "sam.lee", MISSING), "sam");
    IS(sign_on(2, "tia", MISSING), "tia");
    ok("ada", "revoke_role", "'name':'sam'");
    ok("ada", "revoke_role", "'name':'tia'");
    IS(sign_on(1, "sam.lee", MISSING), "");
    refused(&rig.w, "", "the user sam was removed");
    IS(sign_on(2, "tia.married", MISSING), "");

    // Other people get the names, and Sam Lee returns.
    ok("ada", "grant_role", "'name':'tia','kind':'ACTOR_KIND_USER','role':'ROLE_RESPONDER'");
    IS(sign_on(2, "tia.married", MISSING), "");
    IS(sign_on(3, "tia", MISSING), "tia");
    ok("ada", "grant_role", "'name':'lee','kind':'ACTOR_KIND_USER','role':'ROLE_RESPONDER'");
    ok("ada", "set_login_email", "'user':'lee','email':'sam.lee@example.org'");
    IS(sign_on(1, "sam.lee", MISSING), "lee");
}

static void a_suspended_address_leads_to_no_other_user(void **state)
{
    (void)state;
    set_oidc(",'create_users':true");
    ok("ada", "create_token", "'secret_hash':" HASH ",'request':{'name':'t'}", ++secrets);
    int token = newest_token();
    rig.w.token = (uint64_t)token;
    ok("-", "set_login_email", "'user':'sam','email':'sam.lee@example.org'");
    IS(sign_on(1, "sam.lee", MISSING), "sam");
    ok("ada", "revoke_token", "'id':'tok-%d'", token);
    IS(sign_on(1, "sam.lee", MISSING), "");
    refused(&rig.w, "", "is suspended");
    ok("ada", "set_login_email", "'user':'sam','email':'sam.lee@example.org'");
    IS(sign_on(1, "sam.lee", MISSING), "sam");
}

static void another_provider_finds_users_by_their_addresses(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'sam.lee@example.org'");
    ok("ada", "set_login_email", "'user':'ada','email':'tia@example.org'");
    set_oidc(",'claim':'preferred_username'");
    for (int i = 0; i < 2; i++)
        ok(NULL, "oidc_session",
           "'secret_hash':" HASH ",'subject_hash':" HASH ",'browser':'Edge','revision':%d,"
           "'user':'%s'",
           ++secrets, i, (int)settings()->oidc->revision, i ? "tia" : "sam");
    set_oidc(",'create_users':true");
    IS(sign_on(2, "sam.lee", MISSING), "sam");
    IS(sign_on(3, "tia", MISSING), "tia");
}

static void a_namesake_does_not_get_the_user(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'ada','email':'a.lovelace@example.org'");
    ok("ada", "set_login_email", "'user':'sam','email':'sam@contractor.example'");
    ok("ada", "set_login_email", "'user':'tia','email':'Tia@Example.org'");
    set_oidc(",'create_users':true");
    IS(sign_on(1, "ada", MISSING), "");
    refused(&rig.w, "", "another login email address");
    IS(sign_on(2, "a.lovelace", MISSING), "ada");
    IS(sign_on(3, "sam", MISSING), "");
    IS(sign_on(4, "tia", MISSING), "tia");

    ok("ada", "invite_user",
       "'secret_hash':" HASH
       ",'request':{'name':'ada2','role':'ROLE_VIEWER','email':'ada@example.org'}",
       ++secrets);
    IS(sign_on(1, "ada", MISSING), "ada2");
}

static void a_verified_contact_method_shows_that_the_name_is_right(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'sam@home.example'");
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://mail.example',"
       "'sender':'pager@example.org'}");
    int id = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("sam", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_EMAIL','address':'sam@example.org'}"
       "}");
    assert_non_null(next_message());
    set_oidc("");
    IS(sign_on(1, "sam", MISSING), "");
    ok("sam", "verify_contact", "'contact_id':'con-%d','code':'123456'", id);
    IS(sign_on(1, "sam", MISSING), "sam");
}

static int sign_on_by_username(int account, const char *email)
{
    return ask(NULL, "oidc_session",
               "'secret_hash':" HASH ",'subject_hash':" HASH ",'browser':'Edge','revision':%d,"
               "'user':'sam','claimed_email':'%s'",
               ++secrets, account, (int)settings()->oidc->revision, email);
}

static void the_email_claim_tells_a_username_from_a_namesakes(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'sam.lee@example.org'");
    set_oidc(",'claim':'preferred_username'");
    assert_int_equal(sign_on_by_username(1, "sam.other@example.org"), WF_PERMISSION_DENIED);
    assert_int_equal(sign_on_by_username(2, "Sam.Lee@example.org"), WF_OK);

    // That login says nothing about who has the name at another provider.
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://new.example','client_id':'c','claim':'preferred_username'}");
    assert_int_equal(sign_on_by_username(3, "sam.other@example.org"), WF_PERMISSION_DENIED);
    assert_int_equal(sign_on_by_username(4, ""), WF_OK);
}

// --- upgrading ----------------------------------------------------------------------------------

static int open_at_schema_7(void **state)
{
    int newest = world_schema;

    world_schema = 7;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void sign_on_as_released(const char *name)
{
    ok(NULL, "oidc_session",
       "'secret_hash':" HASH ",'browser':'Edge','revision':%d,'user':'%s',"
       "'group_role':'ROLE_RESPONDER','groups':['ops']",
       ++secrets, (int)settings()->oidc->revision, name);
}

static void an_upgrade_keeps_the_mapping_and_the_identities(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'ada','email':'sam@example.org'");
    ok("ada", "set_login_email", "'user':'tia','email':'shared@example.org'");
    set_oidc(MAPPING);
    sign_on_as_released("sam");
    sign_on_as_released("tia");
    ok(NULL, "migrate", "'schema':8");
    assert_false(settings()->group_roles_pending);
    IS(sign_on(2, "tia", SENT("'sales'")), "");
    assert_int_equal(role_of("tia"), WF__ROLE__VIEWER);
    IS(sign_on(1, "sam", IN_OPS), "sam");
    IS(sign_on(3, "shared", IN_OPS), "");
    IS(sign_on(2, "tia", IN_OPS), "tia");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_mapping_waits_for_one_of_its_groups),
        PAGING_TEST(a_recent_login_counts_for_a_new_mapping),
        PAGING_TEST(editing_a_pending_mapping_demotes_nobody),
        PAGING_TEST(missing_groups_change_no_role_or_team_and_grant_nothing),
        PAGING_TEST(a_verified_address_finds_its_user_and_links_the_account),
        PAGING_TEST(an_invitation_or_another_client_lets_a_new_account_in),
        PAGING_TEST(revoking_who_set_the_address_ends_its_sessions),
        PAGING_TEST(a_stricter_check_of_accounts_removes_the_links),
        PAGING_TEST(a_removed_user_is_not_created_again_under_another_name),
        PAGING_TEST(a_suspended_address_leads_to_no_other_user),
        PAGING_TEST(another_provider_finds_users_by_their_addresses),
        PAGING_TEST(a_namesake_does_not_get_the_user),
        PAGING_TEST(a_verified_contact_method_shows_that_the_name_is_right),
        PAGING_TEST(the_email_claim_tells_a_username_from_a_namesakes),
        cmocka_unit_test_setup_teardown(an_upgrade_keeps_the_mapping_and_the_identities,
                                        open_at_schema_7, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
