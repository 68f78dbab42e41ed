// SPDX-License-Identifier: Apache-2.0
// What SCIM and the checks with refresh tokens do to accounts, roles, teams and sessions.
#include "scim_rig.h"

#include "query/accounts/welcome.h"
#include "state/auth/oidc_checks.h"

static void a_namesake_gets_a_numbered_display_name(void **state)
{
    static const char *const shown[] = {"Kai Berg", "Kai Berg 2", "Kai Berg 3"};

    (void)state;
    for (int i = 0; i < 3; i++) {
        char address[32];
        (void)snprintf(address, sizeof address, "kai.berg@site%d.example", i);
        assert_int_equal(send_user(i + 1, address, true, ",'display_name':'Kai Berg'"), WF_OK);
    }
    assert_int_equal(
        send_user(2, "kai.berg@site1.example", true, ",'display_name':'Kai Berg (SRE)'"), WF_OK);
    for (int i = 0; i < 3; i++)
        IS(text_of("SELECT display_name FROM users JOIN scim_links ON user = name"
                   " WHERE id = CAST(? AS INTEGER)",
                   (char[]){(char)('1' + i), '\0'}),
           shown[i]);
}

static void an_address_finds_its_user_but_no_namesake(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'s.miller@example.org'");
    user(1, "S.Miller@example.org", true);
    user(2, "sam@example.org", true);
    user(3, "tia@example.org", true);
    user(4, "chris@contractor.example", true);
    user(5, "watchfire@example.org", true);
    user(6, "gone@example.org", false);
    IS(user_of(1), "sam");
    IS(user_of(2), "sam2");
    IS(user_of(3), "tia");
    IS(user_of(4), "chris2");
    IS(user_of(5), "watchfire-2");
    IS(user_of(6), "");
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
    assert_int_equal(role_of("sam2"), WF__ROLE__VIEWER);
    assert_int_equal(send_user(7, "s.miller@example.org", true, ""), WF_ALREADY_EXISTS);
    assert_int_equal(number("SELECT count(*) FROM scim_resources WHERE name GLOB ?", "7 *"), 0);
    user(1, "s.miller@example.org", false);
    user(7, "s.miller@example.org", true); // the provider has recreated his account
    IS(user_of(7), "sam");
    assert_false(is_deactivated("sam"));
}

static void the_provider_cannot_choose_an_admins_login_email(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'ada','email':'ada@example.org'");
    user(1, "ada@example.org", true);
    user(2, "noor@example.org", true);
    user(1, "other@example.org", true);
    user(2, "n.khan@example.org", true);
    IS(email_of("ada"), "ada@example.org");
    IS(email_of("noor"), "n.khan@example.org");
}

static void nor_that_of_an_auditor_or_a_private_incidents_member(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
    user(1, "sam@example.org", true);
    user(2, "noor@example.org", true);
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    ok("ada", "update_user", "'user':{'name':'noor','auditor':true}");
    user(1, "one@other.example", true);
    user(2, "two@other.example", true);
    IS(email_of("sam"), "sam@example.org");
    IS(email_of("noor"), "noor@example.org");
    assert_int_equal(number("SELECT count(*) FROM audit WHERE message GLOB ?", "SCIM kept *"), 2);
}

static void groups_never_take_the_last_admin(void **state)
{
    (void)state;
    user(1, "ada@example.org", true);
    user(2, "sam@example.org", true);
    group(OPS, "ops", ",'added':[1]");
    assert_int_equal(role_of("ada"), WF__ROLE__ADMIN); // her other group is yet to come
    group(LEADS, "leads", ",'added':[1]");
    group(LEADS, "leads", ",'replace_members':true,'added':[2]");
    assert_true(role_of("ada") == WF__ROLE__RESPONDER && role_of("sam") == WF__ROLE__ADMIN);
    group(LEADS, "leads", ",'added':[1]");
    user(2, "sam@example.org", false);
    ok(NULL, "scim", TOKEN ",'id':%d,'deleted':true,'group':{}", LEADS);
    assert_int_equal(role_of("ada"), WF__ROLE__ADMIN); // a deactivated admin does not replace her
    ok(NULL, "scim", TOKEN ",'id':1,'deleted':true,'user':{}");
    assert_true(role_of("ada") == WF__ROLE__ADMIN && !is_deactivated("ada"));
}

static void losing_a_group_stops_no_pages(void **state)
{
    (void)state;
    steps(STEP("sam", 60));
    for (int i = 0; i < 8; i++) // so that these three are too few for the guard
        ok("ada", "grant_role", "'name':'r%d','role':'ROLE_RESPONDER'", i);
    user(1, "sam@example.org", true);
    user(2, "noor@example.org", true);
    user(3, "kim@example.org", true);
    group(OPS, "ops", ",'added':[1,2,3]");
    group(OPS, "operations", "");
    assert_true(in_team("noor") && role_of("noor") == WF__ROLE__RESPONDER);
    user(3, "kim@example.org", false);
    group(OPS + 5, "ops", ""); // takes the mapped name
    assert_true(!in_team("sam") && role_of("sam") == WF__ROLE__RESPONDER);
    assert_true(!in_team("noor") && role_of("noor") == WF__ROLE__VIEWER);
    assert_true(in_team("kim") && role_of("kim") == WF__ROLE__RESPONDER); // the guard may hold her
    user(3, "kim@example.org", true);
    assert_true(!in_team("kim") && role_of("kim") == WF__ROLE__VIEWER);
    assert_true(sign_on(1, "sam", NO_CLAIM) && role_of("sam") == WF__ROLE__RESPONDER);
    steps(STEP("tia", 60));
    assert_true(sign_on(1, "sam", NO_CLAIM) && role_of("sam") == WF__ROLE__VIEWER);
}

static void logins_and_scim_add_up(void **state)
{
    (void)state;
    user(1, "noor@example.org", true);
    assert_true(settings()->group_roles_pending);
    group(OPS, "ops", ",'added':[1]");
    assert_false(settings()->group_roles_pending);
    assert_true(sign_on(1, "noor", IN_LEADS));
    assert_true(in_team("noor") && role_of("noor") == WF__ROLE__ADMIN);
    group(LEADS, "leads", ",'added':[1]");
    group(LEADS, "leads", ",'removed':[1]");
    assert_int_equal(role_of("noor"), WF__ROLE__RESPONDER);
    assert_true(sign_on(1, "noor", NO_CLAIM));
    assert_true(sign_on(1, "noor", "'sent':{'groups_claim':'GROUPS_CLAIM_SENT'}"));
    assert_true(in_team("noor") && role_of("noor") == WF__ROLE__RESPONDER);

    ok("ada", "disable_scim", "%s", "");
    assert_int_equal(send_user(1, "noor@example.org", false, ""), WF_UNAUTHENTICATED);
    assert_false(sign_on(1, "noor", "'sent':{'groups_claim':'GROUPS_CLAIM_SENT'}"));
    assert_false(in_team("noor"));
    ok("ada", "create_scim_token", "'secret_hash':" KEY);
    assert_true(in_team("noor") && role_of("noor") == WF__ROLE__RESPONDER);
}

static void a_new_mapping_applies_to_groups_that_were_sent_before(void **state)
{
    (void)state;
    ok("ada", "set_oidc", "%s", "");
    user(1, "noor@example.org", true);
    group(OPS, "SRE", ",'external_id':'ops','added':[1]");
    assert_int_equal(role_of("noor"), WF__ROLE__VIEWER);
    ok("ada", "set_oidc", "'oidc':{" OIDC MAPPING "}");
    assert_true(in_team("noor") && role_of("noor") == WF__ROLE__RESPONDER);
    ok("ada", "set_oidc",
       "'oidc':{" OIDC ",'group_roles':[{'group':'leads','role':'ROLE_ADMIN'}]}");
    assert_true(!in_team("noor") && role_of("noor") == WF__ROLE__VIEWER);
}

static void nobody_joins_a_private_incident(void **state)
{
    static const char members[] = "SELECT count(*) FROM incident_members WHERE user <> ?";

    (void)state;
    user(1, "sam@example.org", true);
    group(OPS, "ops", ",'added':[1]");
    ok("chris", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    ok("chris", "add_incident_members", "'incident_id':'INC-1','users':['sam']");
    assert_int_equal(number(members, "chris"), 1);
    user(2, "noor@example.org", true);
    group(OPS, "ops", ",'added':[2]");
    user(1, "sam@example.org", false);
    until(HOUR + 10);
    assert_int_equal(role_of("sam"), 0);
    user(1, "sam@example.org", true);
    group(OPS, "ops", ",'added':[1]");
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
    assert_int_equal(number(members, "chris"), 0);
}

static void scim_outlasts_the_admin_who_set_it_up(void **state)
{
    (void)state;
    user(1, "ada@example.org", true);
    user(2, "noor@example.org", true);
    group(LEADS, "leads", ",'added':[1,2]");
    user(1, "ada@example.org", false);
    until(HOUR + 10);
    assert_int_equal(role_of("ada"), 0);
    user(3, "kim@example.org", true);
    assert_int_equal(number("SELECT count(*) FROM grants WHERE orphan AND owner <> ?", "ada"), 0);
}

static void revoking_that_admin_suspends_the_token(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
    ok("sam", "revoke_role", "'name':'ada'");
    assert_int_equal(send_user(1, "kim@example.org", true, ""), WF_UNAUTHENTICATED);
}

static void a_removed_user_stays_removed_and_can_be_erased(void **state)
{
    (void)state;
    user(1, "noor@example.org", true);
    group(OPS, "ops", ",'added':[1]");
    ok("ada", "revoke_role", "'name':'noor'");
    user(1, "noor@example.org", true);
    assert_true(role_of("noor") == 0 && !in_team("noor"));
    ok("ada", "erase_user", "'name':'noor'");
    until(60);
    assert_int_equal(
        number("SELECT count(*) FROM scim_resources WHERE name <> ? OR members", "ops"), 0);
    user(2, "noor@example.org", true);
    IS(user_of(2), "noor2");
}

static int check_token(const char *step, int serial, const char *more)
{
    return ask(NULL, "oidc_check", "'user':'sam','serial':%d,'step':'OIDC_CHECK_STEP_%s'%s", serial,
               step, more);
}

#define serial_of(user) number("SELECT serial FROM oidc_refresh_tokens WHERE user = ?", user)

static void one_node_uses_a_refresh_token_and_late_results_are_ignored(void **state)
{
    (void)state;
    int first = sign_on(1, "sam", NO_CLAIM "," REFRESH), serial = serial_of("sam");
    int second = sign_on(1, "sam", NO_CLAIM); // as with Google, which sends one token
    assert_int_equal(check_token("BEGIN", serial, ""), WF_ABORTED);
    until(WF_OIDC_CHECK_MS / 1000 + 1);
    assert_int_equal(check_token("BEGIN", serial, ""), WF_OK);
    assert_int_equal(check_token("BEGIN", serial, ""), WF_ABORTED);
    assert_int_equal(check_token("ACCEPTED", serial, "," REFRESH), WF_OK);
    assert_int_equal(check_token("REFUSED", serial, ""), WF_ABORTED);
    assert_int_equal(check_token("FAILED", serial_of("sam"), ""), WF_OK);
    assert_true(works(first) && works(second));
    assert_int_equal(check_token("REFUSED", serial_of("sam"), ""), WF_OK);
    assert_true(!works(first) && !works(second) && role_of("sam") == WF__ROLE__RESPONDER);
}

static void refresh_tokens_go_to_no_other_provider(void **state)
{
    (void)state;
    assert_true(sign_on(1, "sam", NO_CLAIM "," REFRESH) && sign_on(2, "tia", NO_CLAIM "," REFRESH));
    ok("ada", "revoke_role", "'name':'tia'");
    ok("ada", "set_oidc", "'oidc':{" OIDC "}");
    assert_true(serial_of("sam") && !serial_of("tia"));
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://other.example','client_id':'c','suffix':'@example.org'}");
    assert_false(serial_of("sam"));
}

static void an_expired_token_logs_nobody_out(void **state)
{
    (void)state;
    int session = sign_on(1, "sam", NO_CLAIM "," REFRESH);
    assert_int_equal(check_token("EXPIRED", serial_of("sam"), ""), WF_OK);
    assert_true(works(session));
    assert_true(settings()->checks->checked_users == 0 && settings()->checks->unchecked_users == 1);
}

static bool gets_login_link(const char *user)
{
    static const char links[] = "SELECT count(*) FROM tokens WHERE owner = ? AND method = 5";
    int before = number(links, user);

    ok(NULL, "email_login",
       "'email':'%s@example.org','secret_hash':" HASH ",'encrypted_url':'AQ=='", user, ++secrets);
    return number(links, user) > before;
}

static void somebody_whom_the_provider_has_disabled_gets_no_login_link(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m.example',"
       "'sender':'w@example.org'}");
    ok("ada", "set_login_email", "'user':'sam','email':'sam@example.org'");
    assert_true(sign_on(1, "sam", NO_CLAIM "," REFRESH));
    assert_int_equal(check_token("REFUSED", serial_of("sam"), ""), WF_OK); // as for a new password
    assert_true(gets_login_link("sam"));
    int session = sign_on(1, "sam", NO_CLAIM "," REFRESH);
    assert_int_equal(check_token("DISABLED", serial_of("sam"), ""), WF_OK);
    assert_true(!works(session) && !gets_login_link("sam"));
    assert_int_equal(number("SELECT count(*) FROM tokens WHERE owner = ? AND NOT revoked", "sam"),
                     0);
    assert_int_equal(role_of("sam"), WF__ROLE__RESPONDER);
    assert_true(sign_on(1, "sam", NO_CLAIM) && gets_login_link("sam"));
    user(1, "sam@example.org", true);
    user(1, "sam@example.org", false);
    assert_false(gets_login_link("sam"));
}

static void the_checks_can_be_turned_off(void **state)
{
    (void)state;
    int session = sign_on(1, "sam", NO_CLAIM "," REFRESH);
    ok("ada", "set_oidc", "'oidc':{" OIDC ",'no_checks':true}");
    assert_true(works(session) && !serial_of("sam") && !settings()->checks);
    assert_true(sign_on(1, "sam", NO_CLAIM "," REFRESH) && !serial_of("sam"));
}

// Whether the login that has just happened leads to Welcome.
static bool is_welcomed(bool has_target)
{
    Wf__CreateLoginLinkResponse *login = wf__create_login_link_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    bool welcomed = wf_state_needs_welcome(rig.w.r, login->session, has_target);

    protobuf_c_message_free_unpacked(&login->base, NULL);
    return welcomed;
}

static void a_joiner_is_led_to_a_contact_method(void **state)
{
    (void)state;
    user(1, "noor@example.org", true);
    user(2, "kim@example.org", true);
    assert_true(sign_on(2, "kim", NO_CLAIM) && !is_welcomed(false)); // a viewer
    group(OPS, "ops", ",'added':[1]");
    assert_true(sign_on(1, "noor", NO_CLAIM) && is_welcomed(false) && is_welcomed(true));
    assert_true(sign_on(1, "noor", NO_CLAIM) && is_welcomed(false) && !is_welcomed(true));
    contact("noor", "SMS", "");
    assert_true(sign_on(1, "noor", NO_CLAIM) && !is_welcomed(false));
}

#define zone_of(user) text_of("SELECT time_zone FROM users WHERE name = ?", user)

static void send_zone(const char *zone)
{
    char more[60];

    (void)snprintf(more, sizeof more, ",'time_zone':'%s'", zone);
    assert_int_equal(send_user(1, "noor@example.org", true, more), WF_OK);
}

static void the_time_zone_follows_the_provider_until_the_user_chooses_another(void **state)
{
    (void)state;
    send_zone("Asia/Singapore");
    IS(zone_of("noor"), "Asia/Singapore");
    send_zone("");
    send_zone("Europe/Oslo");
    IS(zone_of("noor"), "Europe/Oslo");
    ok("noor", "update_user", "'user':{'name':'noor','time_zone':'Europe/Lisbon'}");
    send_zone("Europe/Oslo");
    send_zone("Asia/Tokyo");
    IS(zone_of("noor"), "Europe/Lisbon");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_namesake_gets_a_numbered_display_name),
        TEST(an_address_finds_its_user_but_no_namesake),
        TEST(the_provider_cannot_choose_an_admins_login_email),
        TEST(nor_that_of_an_auditor_or_a_private_incidents_member),
        TEST(groups_never_take_the_last_admin),
        TEST(losing_a_group_stops_no_pages),
        TEST(logins_and_scim_add_up),
        TEST(a_new_mapping_applies_to_groups_that_were_sent_before),
        TEST(nobody_joins_a_private_incident),
        TEST(scim_outlasts_the_admin_who_set_it_up),
        TEST(revoking_that_admin_suspends_the_token),
        TEST(a_removed_user_stays_removed_and_can_be_erased),
        TEST(one_node_uses_a_refresh_token_and_late_results_are_ignored),
        TEST(refresh_tokens_go_to_no_other_provider),
        TEST(an_expired_token_logs_nobody_out),
        TEST(somebody_whom_the_provider_has_disabled_gets_no_login_link),
        TEST(the_checks_can_be_turned_off),
        TEST(a_joiner_is_led_to_a_contact_method),
        TEST(the_time_zone_follows_the_provider_until_the_user_chooses_another),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
