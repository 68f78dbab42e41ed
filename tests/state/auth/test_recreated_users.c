// SPDX-License-Identifier: Apache-2.0
// A user who is removed and created again gets none of their old credentials back.
#include "paging_rig.h"

#include <string.h>

#include "state/auth/revoked.h"
#include "state/paging.h"

#define HASH(first) "'" first "QEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"

static bool certificate_works(const char *name, Wf__ActorKind kind, int64_t issued_s)
{
    Wf__Caller c = WF__CALLER__INIT;

    c.name = name;
    c.kind = kind;
    c.serial = "a1";
    c.issued_ms = rig.began + issued_s * 1000;
    return !wf_certificate_is_revoked(&rig.w.s->db, &c);
}

static bool token_works(uint64_t number)
{
    rig.w.token = number;
    return ask("-", "revoke_token", "'id':'none'") == WF_NOT_FOUND;
}

static int count_working_credentials(unsigned page)
{
    static int message;
    uint8_t feed[WF_HASH_SIZE];

    memset(feed, 1, sizeof feed);
    return certificate_works("sam", WF__ACTOR_KIND__USER, 0) + token_works(1) + token_works(2) +
           (wf_state_calendar(rig.w.r, feed, rig.w.now, NULL, NULL, &rig.w.err) == WF_OK) +
           (ask(NULL, "answer", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE'", page) == WF_OK) +
           (ask(NULL, "chat", "'provider':'slack','member':'Us','id':'%d','text':'status'",
                ++message) == WF_OK);
}

static void no_credential_returns(void **state)
{
    static const char *const successors[] = {"", "ada"};

    (void)state;
    for (int i = 0; i < 2; i++) {
        rig_open_in_memory();
        ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
        contact("sam", "SLACK", "");
        ok("ada", "create_token",
           "'secret_hash':" HASH("B") ",'request':{'name':'t','owner':'sam'}");
        ok("sam", "create_session", "'secret_hash':" HASH("C") ",'browser':'Firefox','request':{}");
        ok("ada", "create_session", "'secret_hash':" HASH("D") ",'request':{'owner':'sam'}");
        ok("ada", "create_session", "'secret_hash':" HASH("F") ",'request':{'owner':'sam'}");
        ok(NULL, "open_session",
           "'secret_hash':" HASH("G") ",'browser':'Safari','link_hash':" HASH("F"));
        ok("sam", "create_calendar", "'secret_hash':" HASH("A"));
        steps(STEP("sam", 60));
        fire("a");
        unsigned page = next_message()->page;
        assert_int_equal(count_working_credentials(page), 6);

        ok("ada", "revoke_role", "'name':'sam','successor':'%s'", successors[i]);
        ok("ada", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
        assert_int_equal(count_working_credentials(page), 0);
        assert_int_equal(
            ask(NULL, "open_session",
                "'secret_hash':" HASH("E") ",'browser':'Safari','link_hash':" HASH("D")),
            WF_NOT_FOUND);
        rig_discard();
    }
}

static void certificates_from_after_the_removal_work(void **state)
{
    (void)state;
    for (world_schema = WF_SCHEMA_2; world_schema <= WF_SCHEMA_5; world_schema++) {
        rig_open_in_memory();
        until(10);
        ok("ada", "revoke_role", "'name':'sam'");
        ok("ada", "revoke_role", "'name':'bot'");
        until(20);
        if (world_schema < WF_SCHEMA_5)
            ok(NULL, "migrate", "'schema':5");
        ok("ada", "grant_role", "'name':'sam','role':'ROLE_VIEWER','dry_run':true");
        assert_true(certificate_works("sam", WF__ACTOR_KIND__USER, 10));
        ok("ada", "invite_user",
           "'secret_hash':" HASH("B") ",'request':{'name':'sam','role':'ROLE_VIEWER'}");
        ok("ada", "grant_role", "'name':'bot','kind':'ACTOR_KIND_SERVICE','role':'ROLE_VIEWER'");
        ok("ada", "grant_role", "'name':'new','role':'ROLE_VIEWER'");
        assert_false(certificate_works("sam", WF__ACTOR_KIND__USER, 10));
        assert_false(certificate_works("bot", WF__ACTOR_KIND__SERVICE, 10));
        assert_true(certificate_works("sam", WF__ACTOR_KIND__USER, 11));
        assert_true(certificate_works("new", WF__ACTOR_KIND__USER, 0));
        rig_discard();
    }
    world_schema = WF_SCHEMA_VERSION;
}

static void a_later_revocation_is_not_shortened(void **state)
{
    (void)state;
    rig_open_in_memory();
    ok("ada", "revoke_role", "'name':'sam'");
    until(20);
    ok("ada", "revoke_certificate", "'name':'sam','kind':'ACTOR_KIND_USER'");
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_VIEWER'");
    assert_false(certificate_works("sam", WF__ACTOR_KIND__USER, 20));
    rig_discard();
}

static void schema_4_revokes_nothing(void **state)
{
    (void)state;
    world_schema = WF_SCHEMA_4;
    rig_open_in_memory();
    world_schema = WF_SCHEMA_VERSION;
    ok("ada", "revoke_role", "'name':'sam'");
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_VIEWER'");
    assert_true(certificate_works("sam", WF__ACTOR_KIND__USER, 0));
    rig_discard();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_credential_returns),
        cmocka_unit_test(certificates_from_after_the_removal_work),
        cmocka_unit_test(a_later_revocation_is_not_shortened),
        cmocka_unit_test(schema_4_revokes_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
