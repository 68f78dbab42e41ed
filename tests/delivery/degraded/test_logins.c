// SPDX-License-Identifier: Apache-2.0
// Logins without a quorum. tests/system/accounts/provisional.py has real cookies, emails and servers.
#include <glib.h>
#include <string.h>

#include "base/limits/spool.h"
#include "base/limits/state.h"
#include "gasp_rig.h"

#define DB      (&rig.w.s->db)
#define ADDRESS "sam@example.org"

enum { HOUR_MS = 3600000, LINK = 1, COOKIE, TOKEN, OTHER };

static uint64_t token; // of the next command that is spooled

static const uint8_t *hash_of(int secret)
{
    static uint8_t hash[WF_HASH_SIZE];

    memset(hash, secret, sizeof hash);
    return hash;
}

static const char *base64_of(int secret)
{
    static char texts[2][64];
    static int next;
    g_autofree char *text = g_base64_encode(hash_of(secret), WF_HASH_SIZE);

    next = !next;
    g_strlcpy(texts[next], text, sizeof *texts);
    return texts[next];
}

// Returns the code of the copy's result.
static int judge(struct wf_bytes command)
{
    Wf__Command *c = wf__command__unpack(NULL, command.len, command.data);
    Wf__Caller caller = *c->caller, *own = c->caller;
    uint8_t bytes[1024];
    struct wf_bytes packed;

    caller.token = token;
    caller.payer = token ? caller.name : "";
    token = 0;
    c->caller = &caller;
    size_t len = wf__command__pack(c, bytes);
    c->caller = own;
    wf__command__free_unpacked(c, NULL);
    int code = wf_gasp_take(nodes[SYD].g, (struct wf_bytes){bytes, len}, &packed, NULL);
    Wf__Result *r = code == WF_OK ? wf__result__unpack(NULL, packed.len, packed.data) : NULL;
    code = r ? (int)r->code : code;
    wf__result__free_unpacked(r, NULL);
    return code;
}

#define spool(...) (rig.elsewhere = judge, ask(__VA_ARGS__))

static void isolate(void)
{
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m.example',"
       "'sender':'w@example.org'}");
    ok("ada", "set_login_email", "'user':'sam','email':'" ADDRESS "'");
    ok("sam", "create_token", "'request':{'name':'t'},'secret_hash':'%s'", base64_of(TOKEN));
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://id.example','client_id':'c','suffix':'@example.org',"
       "'create_users':true,'group_roles':[{'group':'g','role':4}]}");
    ok("ricardo", "declare_incident", "'title':'Outage'");
    nodes[FRA].dead = nodes[IAD].dead = true;
    nodes[SYD].survivors = 1;
    run(10);
}

static void merge(void)
{
    heal();
    run((int)((rig.w.now - rig.began) / 1000) + 5);
    while (next_message())
        continue;
    n_seen = n_sent;
}

static int email(const char *address, int secret)
{
    return spool(NULL, "email_login", "'email':'%s','secret_hash':'%s'", address,
                 base64_of(secret));
}

static int open_link(int cookie)
{
    return spool(NULL, "open_session", "'link_hash':'%s','secret_hash':'%s','browser':'b'",
                 base64_of(LINK), base64_of(cookie));
}

static int by_email(void)
{
    assert_int_equal(email(ADDRESS, LINK), WF_OK);
    return open_link(COOKIE);
}

static int link_by(const char *admin, const char *request)
{
    return spool(admin, "create_session", "'request':{%s},'secret_hash':'%s'", request,
                 base64_of(LINK));
}

static int by_admin(void)
{
    assert_int_equal(link_by("ada", "'owner':'sam'"), WF_OK);
    return open_link(COOKIE);
}

static int by_token(void)
{
    token = 1;
    return spool("sam", "create_session", "'request':{},'secret_hash':'%s','browser':'b'",
                 base64_of(COOKIE));
}

static int by_oidc_as(const char *user, int group_role)
{
    int64_t revision = wf_db_int(
        DB, 0, "SELECT CAST(substr(id, 6) AS INTEGER) FROM grants WHERE id GLOB 'oidc/*'", "");

    return spool(NULL, "oidc_session",
                 "'user':'%s','revision':%d,'group_role':%d,'secret_hash':'%s','browser':'b'", user,
                 (int)revision, group_role, base64_of(COOKIE));
}

static int by_oidc(void)
{
    return by_oidc_as("sam", WF__ROLE__ADMIN);
}

static int in_cluster(wf_unix_ms at, struct wf_principal *who)
{
    return wf_state_token(rig.w.r, hash_of(COOKIE), at, who, NULL);
}

static int in_copy(wf_unix_ms at, struct wf_principal *who)
{
    int rc = wf_state_token(wf_gasp_borrow(nodes[SYD].g), hash_of(COOKIE), at, who, NULL);

    wf_gasp_give_back(nodes[SYD].g);
    return rc;
}

static int note_with_session(void)
{
    struct wf_principal who;

    (void)in_copy(rig.w.now, &who);
    token = g_ascii_strtoull(who.token_id + strlen("tok-"), NULL, 10);
    return spool("sam", "add_note", "'incident_id':'INC-1','text':'hello'");
}

static int64_t audited(const char *passage)
{
    return wf_db_int(DB, 0, "SELECT count(*) FROM audit WHERE instr(message, ?)", "s", passage);
}

static int64_t notes(void)
{
    return wf_db_int(DB, 0, "SELECT count(*) FROM events WHERE kind = ?", "i",
                     (int64_t)WF__EVENT__WHAT_NOTE);
}

static void lasts_twelve_hours(int (*log_in)(void))
{
    struct wf_principal who;

    isolate();
    wf_unix_ms ends = rig.w.now + WF_PROVISIONAL_SESSION_SECONDS * 1000LL;
    assert_int_equal(log_in(), WF_OK);
    assert_int_equal(note_with_session(), WF_OK);
    end(SYD);
    start(SYD);
    run(25);
    assert_int_equal(in_copy(ends - 1, &who), WF_OK);
    assert_int_equal(in_copy(ends, &who), WF_UNAUTHENTICATED);
    merge();
    assert_int_equal(in_cluster(ends - 1, &who), WF_OK);
    ok(NULL, "token_use", "'ids':['%s']", who.token_id); // this renews other sessions
    assert_true(who.provisional && who.session);
    assert_int_equal(who.role, WF__ROLE__RESPONDER);
    assert_int_equal(in_cluster(ends, &who), WF_UNAUTHENTICATED);
    assert_int_equal(audited("logged in with"), 1);
    assert_int_equal(notes(), 1);
}

static void a_login_by_token_lasts_twelve_hours(void **state)
{
    (void)state;
    lasts_twelve_hours(by_token);
}

static void a_login_by_an_admins_link_lasts_twelve_hours(void **state)
{
    (void)state;
    lasts_twelve_hours(by_admin);
    assert_int_equal(audited("created a login link for sam on server"), 1);
    assert_int_equal(audited("logged in with an admin's link"), 1);
}

static void a_login_by_email_lasts_twelve_hours(void **state)
{
    (void)state;
    lasts_twelve_hours(by_email);
}

static void single_sign_on_lasts_twelve_hours_and_raises_no_role(void **state)
{
    (void)state;
    lasts_twelve_hours(by_oidc);
}

static void single_sign_on_creates_no_user_and_follows_the_groups(void **state)
{
    struct wf_principal who;

    (void)state;
    isolate();
    assert_int_not_equal(by_oidc_as("newcomer", WF__ROLE__ADMIN), WF_OK);
    assert_int_equal(by_oidc_as("sam", WF__ROLE__UNSPECIFIED), WF_PERMISSION_DENIED);
    assert_false(wf_gasp_holds(nodes[SYD].g));
    assert_int_equal(by_oidc_as("chris", WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(in_copy(rig.w.now, &who), WF_OK);
    assert_int_equal(who.role, WF__ROLE__VIEWER);
}

static void a_link_works_once_and_five_are_sent_in_an_hour(void **state)
{
    (void)state;
    isolate();
    assert_int_not_equal(email("nobody@example.org", OTHER), WF_OK);
    assert_false(wf_gasp_holds(nodes[SYD].g));
    assert_int_equal(by_email(), WF_OK);
    end(SYD);
    start(SYD);
    run(25);
    assert_int_equal(open_link(OTHER), WF_PERMISSION_DENIED);
    for (int i = 1; i < WF_LOGIN_EMAILS_HOURLY; i++)
        assert_int_equal(email(ADDRESS, OTHER + i), WF_OK);
    assert_int_not_equal(email(ADDRESS, OTHER), WF_OK);
    n_seen = n_sent;
}

static void an_ordinary_link_is_not_opened(void **state)
{
    (void)state;
    ok("sam", "create_session", "'request':{},'secret_hash':'%s'", base64_of(LINK));
    nodes[SYD].survivors = 1;
    run(10);
    assert_int_equal(open_link(COOKIE), WF_PERMISSION_DENIED);
}

static void a_post_counts_if_its_session_expires_before_the_merge(void **state)
{
    struct wf_principal who;

    (void)state;
    isolate();
    assert_int_equal(by_email(), WF_OK);
    assert_int_equal(note_with_session(), WF_OK);
    rig.w.now += 13 * HOUR_MS;
    merge();
    assert_int_equal(notes(), 1);
    assert_int_equal(in_cluster(rig.w.now, &who), WF_UNAUTHENTICATED);
}

static void a_logout_is_merged_after_the_posts(void **state)
{
    struct wf_principal who;

    (void)state;
    isolate();
    assert_int_equal(by_token(), WF_OK);
    assert_int_equal(note_with_session(), WF_OK);
    assert_int_equal(in_copy(rig.w.now, &who), WF_OK);
    token = g_ascii_strtoull(who.token_id + strlen("tok-"), NULL, 10);
    assert_int_equal(spool("sam", "log_out", " "), WF_OK);
    assert_int_equal(in_copy(rig.w.now, &who), WF_UNAUTHENTICATED);
    merge();
    assert_int_equal(in_cluster(rig.w.now, &who), WF_UNAUTHENTICATED);
    assert_int_equal(notes(), 1);
}

// What the other side of a partition may have done.
static const struct {
    int (*log_in)(void);
    const char *command, *json;
} revocations[] = {
    {by_token, "revoke_role", "'name':'sam'"},
    {by_email, "revoke_role", "'name':'sam'"},
    {by_oidc, "revoke_role", "'name':'sam'"},
    {by_token, "revoke_token", "'id':'tok-1'"},
    {by_email, "set_login_email", "'user':'sam','email':''"},
    {by_oidc, "set_oidc", " "},
    {by_email, "revoke_sessions", "'owner':'sam','all':true"},
    {by_token, "revoke_sessions", "'owner':'sam','all':true,'log_out':true"},
    {by_oidc, "update_settings", "'settings':{'no_provisional_logins':true}"},
};

static void the_merge_rejects_what_was_revoked_meanwhile(void **state)
{
    struct wf_principal who;

    for (size_t i = 0; i < sizeof revocations / sizeof *revocations; i++) {
        set_up(state);
        isolate();
        assert_int_equal(revocations[i].log_in(), WF_OK);
        assert_int_equal(note_with_session(), WF_OK);
        ok("ada", revocations[i].command, "%s", revocations[i].json);
        merge();
        if (in_cluster(rig.w.now, &who) != WF_NOT_FOUND || notes() != 0)
            fail_msg("the session has survived %s", revocations[i].command);
        assert_true(audited("the provisional login of sam") > 0);
        assert_int_equal(recorded("A post by sam to INC-1 was rejected"), 1);
        recorded("ALT-1"); // the rig's admin has no contact method
        tear_down(state);
    }
}

static void an_address_that_has_changed_hands_logs_nobody_in(void **state)
{
    struct wf_principal who;

    (void)state;
    isolate();
    assert_int_equal(by_email(), WF_OK);
    ok("ada", "set_login_email", "'user':'sam','email':''");
    ok("ada", "set_login_email", "'user':'chris','email':'" ADDRESS "'");
    merge();
    assert_int_equal(in_cluster(rig.w.now, &who), WF_NOT_FOUND);
}

static void the_setting_turns_them_off(void **state)
{
    (void)state;
    ok("ada", "update_settings", "'settings':{'no_provisional_logins':true}");
    isolate();
    assert_int_equal(by_token(), WF_PERMISSION_DENIED);
    assert_int_equal(by_oidc(), WF_PERMISSION_DENIED);
    assert_int_equal(email(ADDRESS, LINK), WF_PERMISSION_DENIED);
    assert_int_equal(link_by("ada", "'owner':'sam'"), WF_PERMISSION_DENIED);
    assert_false(wf_gasp_holds(nodes[SYD].g));
}

static void only_an_admins_certificate_lets_a_known_user_in(void **state)
{
    struct wf_principal who;

    (void)state;
    ok("ada", "create_token", "'request':{'name':'t'},'secret_hash':'%s'", base64_of(OTHER));
    isolate();
    assert_int_equal(link_by("sam", ""), WF_PERMISSION_DENIED);
    token = 1;
    assert_int_equal(link_by("ada", "'owner':'sam'"), WF_PERMISSION_DENIED);
    assert_int_equal(link_by("ada", "'owner':'nobody'"), WF_PERMISSION_DENIED);
    assert_int_equal(link_by("ada", "'owner':'sam','role':'ROLE_ADMIN'"), WF_PERMISSION_DENIED);
    assert_false(wf_gasp_holds(nodes[SYD].g));

    assert_int_equal(link_by("ada", "'owner':'sam','role':'ROLE_VIEWER','session_life':'3600s'"),
                     WF_OK);
    assert_int_equal(open_link(COOKIE), WF_OK);
    assert_int_equal(open_link(TOKEN), WF_PERMISSION_DENIED);
    assert_int_equal(in_copy(rig.w.now, &who), WF_OK);
    assert_int_equal(who.role, WF__ROLE__VIEWER);
    assert_int_equal(in_copy(rig.w.now + 2 * HOUR_MS, &who), WF_UNAUTHENTICATED);
}

static void the_merge_rejects_the_link_of_an_admin_who_was_demoted(void **state)
{
    struct wf_principal who;

    (void)state;
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    isolate();
    assert_int_equal(link_by("chris", "'owner':'sam'"), WF_OK);
    assert_int_equal(open_link(COOKIE), WF_OK);
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_RESPONDER'");
    merge();
    assert_int_equal(in_cluster(rig.w.now, &who), WF_NOT_FOUND);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_login_by_token_lasts_twelve_hours),
        CASE(a_login_by_email_lasts_twelve_hours),
        CASE(single_sign_on_lasts_twelve_hours_and_raises_no_role),
        CASE(single_sign_on_creates_no_user_and_follows_the_groups),
        CASE(a_link_works_once_and_five_are_sent_in_an_hour),
        CASE(an_ordinary_link_is_not_opened),
        CASE(a_post_counts_if_its_session_expires_before_the_merge),
        CASE(a_logout_is_merged_after_the_posts),
        cmocka_unit_test(the_merge_rejects_what_was_revoked_meanwhile),
        CASE(an_address_that_has_changed_hands_logs_nobody_in),
        CASE(the_setting_turns_them_off),
        CASE(a_login_by_an_admins_link_lasts_twelve_hours),
        CASE(only_an_admins_certificate_lets_a_known_user_in),
        CASE(the_merge_rejects_the_link_of_an_admin_who_was_demoted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
