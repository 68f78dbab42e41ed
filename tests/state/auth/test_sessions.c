// SPDX-License-Identifier: Apache-2.0
// Sessions, their links, and the OpenID Connect provider. A secret is a number here.
#include "world.h"

#include <string.h>

#include "base/limits/state.h"

#define HASH(n) ((ProtobufCBinaryData){WF_HASH_SIZE, (uint8_t[WF_HASH_SIZE]){(uint8_t)(n)}})

enum { DAY = 86400 };

struct wish {
    const char *owner, *serial;
    bool link;
    int role;
    uint64_t token;
    int64_t certificate_ends;
};

static int make(struct world *w, const char *who, int secret, struct wish wish)
{
    Wf__CreateSessionCommand c = WF__CREATE_SESSION_COMMAND__INIT;
    Wf__CreateLoginLinkRequest r = WF__CREATE_LOGIN_LINK_REQUEST__INIT;

    r.owner = wish.owner ? wish.owner : "";
    r.role = (Wf__Role)wish.role;
    c.request = &r;
    c.secret_hash = HASH(secret);
    c.browser = wish.link ? "" : "Firefox";
    w->serial = wish.serial;
    c.certificate_ends = wish.certificate_ends;
    w->token = wish.token;
    return world_do(w, who, &c.base);
}

static int open_link(struct world *w, int link, int secret)
{
    Wf__OpenSessionCommand c = WF__OPEN_SESSION_COMMAND__INIT;

    c.link_hash = HASH(link);
    c.secret_hash = HASH(secret);
    c.browser = "Safari";
    return world_node(w, &c.base);
}

static int add_contact(struct world *w, Wf__Channel channel, const char *address)
{
    Wf__CreateContactCommand c = WF__CREATE_CONTACT_COMMAND__INIT;
    Wf__CreateContactRequest r = WF__CREATE_CONTACT_REQUEST__INIT;
    Wf__Contact contact = WF__CONTACT__INIT;

    contact.channel = channel;
    contact.address = address;
    r.contact = &contact;
    c.request = &r;
    c.code = 123456;
    return world_do(w, "ada", &c.base);
}

static struct wf_principal p;

static bool good(struct world *w, int secret)
{
    return wf_state_token(w->r, HASH(secret).data, w->now, &p, &w->err) == WF_OK;
}

static size_t listed(struct world *w, const char *owner)
{
    Wf__ListSessionsRequest r = WF__LIST_SESSIONS_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(&now, w->now);
    r.owner = owner;
    r.at = &now;
    return ((Wf__ListSessionsResponse *)query(w, &r.base))->n_sessions;
}

static int end_sessions(struct world *w, const char *who, const char *id, const char *all_of)
{
    Wf__RevokeSessionsRequest r = WF__REVOKE_SESSIONS_REQUEST__INIT;

    r.id = id;
    r.all = all_of != NULL;
    r.owner = all_of ? all_of : "";
    return world_do(w, who, &r.base);
}

static void a_link_works_once_and_not_for_long(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.link = true}), WF_OK);
    assert_int_equal(make(&w, "sam", 2, (struct wish){.link = true}), WF_OK);
    w.request_id = "of a node";
    assert_int_equal(open_link(&w, 1, 11), WF_OK);
    assert_string_equal(newest_event(&w)->text, "sam logged in with a link (tok-1, Safari)");
    assert_int_equal(open_link(&w, 1, 12), WF_NOT_FOUND);
    assert_int_equal(open_link(&w, 11, 12), WF_NOT_FOUND); // a session is no link
    assert_false(good(&w, 1));
    world_pass(&w, WF_LOGIN_LINK_SECONDS_DEFAULT);
    assert_int_equal(open_link(&w, 2, 12), WF_NOT_FOUND);
    assert_true(good(&w, 11) && p.session);
    assert_int_equal(listed(&w, "sam"), 1);
    world_pass(&w, WF_SESSION_SECONDS_DEFAULT - WF_LOGIN_LINK_SECONDS_DEFAULT);
    assert_false(good(&w, 11));
    assert_int_equal(listed(&w, "sam"), 0);
    world_close(&w);
}

static void a_link_from_a_time_that_was_ahead_opens_no_longer_session(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    world_pass(&w, DAY);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.link = true}), WF_OK);
    world_pass(&w, -DAY);
    assert_int_equal(open_link(&w, 1, 11), WF_OK);
    assert_true(good(&w, 11));
    world_pass(&w, WF_SESSION_SECONDS_DEFAULT + 1);
    assert_false(good(&w, 11));
    world_close(&w);
}

static void a_session_is_never_more_than_what_made_it(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.role = WF__ROLE__ADMIN}),
                     WF_PERMISSION_DENIED);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.owner = "tia"}), WF_PERMISSION_DENIED);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.role = WF__ROLE__INGEST}),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.certificate_ends = w.now}),
                     WF_UNAUTHENTICATED);
    wf_unix_ms end = w.now + DAY * 1000;
    assert_int_equal(
        make(&w, "ada", 1, (struct wish){.role = WF__ROLE__VIEWER, .certificate_ends = end}),
        WF_OK);
    assert_int_equal(make(&w, "ada", 2, (struct wish){.token = 1, .link = true}), WF_OK);
    assert_int_equal(open_link(&w, 2, 3), WF_OK);
    assert_true(good(&w, 3) && p.role == WF__ROLE__VIEWER && p.expires_at == end);
    assert_int_equal(end_sessions(&w, "sam", "tok-1", NULL), WF_PERMISSION_DENIED);
    w.token = 2;
    assert_int_equal(end_sessions(&w, "ada", "tok-1", NULL), WF_PERMISSION_DENIED);
    assert_int_equal(end_sessions(&w, "ada", "tok-1", NULL), WF_OK);
    assert_false(good(&w, 3));
    assert_int_equal(end_sessions(&w, "ada", "tok-1", NULL), WF_NOT_FOUND);
    world_close(&w);
}

static void a_session_has_the_scopes_of_its_token(void **state)
{
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    Wf__LogOutRequest out = WF__LOG_OUT_REQUEST__INIT;
    Wf__SetOidcCommand provider = WF__SET_OIDC_COMMAND__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    r.name = "narrow";
    r.scopes = (const char *[]){"SessionService", "ContactService"};
    r.n_scopes = 2;
    c.request = &r;
    c.secret_hash = HASH(1);
    assert_int_equal(world_do(&w, "ada", &c.base), WF_OK);
    assert_int_equal(make(&w, "ada", 2, (struct wish){.token = 1}), WF_OK);
    assert_true(good(&w, 2) && p.n_scopes == 2);
    w.token = 1; // a contact would answer alerts
    assert_int_equal(add_contact(&w, WF__CHANNEL__EMAIL, "thief@example.org"),
                     WF_PERMISSION_DENIED);
    assert_non_null(strstr(w.result->messages[0], "AlertService"));
    w.token = 2; // a provider of its own would be a way out of them
    assert_int_equal(world_do(&w, "ada", &provider.base), WF_PERMISSION_DENIED);
    w.token = 1; // a bearer token is not logged out
    assert_int_equal(world_do(&w, "ada", &out.base), WF_OK);
    assert_int_equal(end_sessions(&w, "ada", "tok-1", NULL), WF_NOT_FOUND);
    assert_int_equal(end_sessions(&w, "ada", "", ""), WF_OK);
    assert_true(good(&w, 1) && !good(&w, 2));
    world_close(&w);
}

static void sessions_end_with_their_certificate_or_maker(void **state)
{
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;
    Wf__RevokeRoleRequest gone = WF__REVOKE_ROLE_REQUEST__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(set_user(&w, "ada", "chris", 0, WF__ROLE__ADMIN), WF_OK);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.serial = "a1"}), WF_OK);
    assert_int_equal(make(&w, "sam", 2, (struct wish){.serial = "b2"}), WF_OK);
    assert_int_equal(make(&w, "sam", 3, (struct wish){.token = 1}), WF_OK);
    assert_int_equal(
        make(&w, "chris", 4, (struct wish){.serial = "c3", .owner = "sam", .link = true}), WF_OK);
    r.serial = "00:A1";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_true(!good(&w, 1) && good(&w, 2) && !good(&w, 3));
    r.serial = "";
    r.kind = WF__ACTOR_KIND__USER;
    r.name = "sam";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_true(!good(&w, 2) && good(&w, 4));
    gone.name = "chris";
    assert_int_equal(world_do(&w, "ada", &gone.base), WF_OK);
    assert_int_equal(open_link(&w, 4, 5), WF_NOT_FOUND);
    world_close(&w);
}

static void an_admins_link_ends_with_the_role(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(set_user(&w, "ada", "chris", 0, WF__ROLE__ADMIN), WF_OK);
    assert_int_equal(make(&w, "chris", 1, (struct wish){.serial = "c3"}), WF_OK);
    assert_int_equal(
        make(&w, "chris", 2, (struct wish){.serial = "c3", .owner = "ada", .link = true}), WF_OK);
    assert_int_equal(set_user(&w, "ada", "chris", 0, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(open_link(&w, 2, 3), WF_NOT_FOUND);
    assert_true(good(&w, 1));
    world_close(&w);
}

static void a_lesser_session_adds_no_chat_account(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(make(&w, "ada", 1, (struct wish){.role = WF__ROLE__RESPONDER}), WF_OK);
    w.token = 1;
    assert_int_equal(add_contact(&w, WF__CHANNEL__SLACK, "U0EVIL"), WF_PERMISSION_DENIED);
    world_close(&w);
}

static void one_more_ends_the_oldest_that_the_caller_may_end(void **state)
{
    enum { MOST = WF_SESSIONS_OF_ONE_MAX };
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(make(&w, "sam", 1, (struct wish){.role = WF__ROLE__VIEWER}), WF_OK);
    for (int i = 2; i <= MOST; i++)
        assert_int_equal(make(&w, "sam", i, (struct wish){0}), WF_OK);
    assert_int_equal(make(&w, "sam", 100, (struct wish){.token = 1}), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(make(&w, "tia", 100, (struct wish){0}), WF_OK);
    assert_int_equal(make(&w, "sam", 101, (struct wish){.link = true}), WF_OK);
    assert_true(!good(&w, 1) && good(&w, 2));
    for (int i = 102; i < 250; i++) // links push out each other
        assert_int_equal(make(&w, "sam", i, (struct wish){.token = 2, .link = true}), WF_OK);
    assert_true(good(&w, 2) && good(&w, 3) && good(&w, 249) && !good(&w, 248));
    assert_int_equal(listed(&w, "sam"), MOST);
    assert_int_equal(end_sessions(&w, "tia", "", "sam"), WF_PERMISSION_DENIED);
    assert_int_equal(end_sessions(&w, "ada", "", "sam"), WF_OK);
    assert_int_equal(listed(&w, "sam"), 0);
    assert_int_equal(listed(&w, "tia"), 1);
    world_close(&w);
}

static int set_oidc(struct world *w, Wf__Oidc *o, uint64_t *revision)
{
    Wf__SetOidcCommand c = WF__SET_OIDC_COMMAND__INIT;

    c.oidc = o;
    int rc = world_do(w, "ada", &c.base);
    *revision = w->result->seq;
    return rc;
}

static int vouch(struct world *w, const char *user, uint64_t revision, int secret)
{
    Wf__OidcSessionCommand c = WF__OIDC_SESSION_COMMAND__INIT;

    c.user = user;
    c.revision = revision;
    c.secret_hash = HASH(secret);
    c.browser = "Edge";
    return world_node(w, &c.base);
}

static void the_provider_lets_in_people_who_are_users(void **state)
{
    Wf__Oidc o = WF__OIDC__INIT;
    uint64_t revision, before;
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(vouch(&w, "sam", 0, 1), WF_ABORTED);
    o.issuer = "http://id.example";
    assert_int_equal(set_oidc(&w, &o, &revision), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "oidc.issuer", 0);
    blamed(&w, 2, "oidc.suffix", 0);
    o.issuer = "https://id.example";
    o.client_id = "watchfire";
    o.suffix = "@example.com";
    o.role = WF__ROLE__COMMANDER;
    assert_int_equal(set_oidc(&w, &o, &before), WF_OK);
    assert_int_equal(vouch(&w, "nobody", before, 1), WF_NOT_FOUND);
    assert_int_equal(vouch(&w, "bot", before, 1), WF_INVALID_ARGUMENT);
    assert_int_equal(vouch(&w, "ada", before, 1), WF_OK);
    assert_int_equal(vouch(&w, "vic", before, 2), WF_OK);
    assert_int_equal(make(&w, "sam", 3, (struct wish){0}), WF_OK);
    o.display_name = "Example";
    assert_int_equal(set_oidc(&w, &o, &revision), WF_OK);
    assert_int_equal(vouch(&w, "sam", before, 4), WF_ABORTED);
    assert_true(good(&w, 1) && p.role == WF__ROLE__COMMANDER);
    assert_true(good(&w, 2) && p.role == WF__ROLE__VIEWER);
    o.suffix = "@example.org";
    assert_int_equal(set_oidc(&w, &o, &revision), WF_OK);
    assert_true(!good(&w, 1) && good(&w, 3));
    assert_int_equal(vouch(&w, "sam", revision, 4), WF_OK);
    assert_int_equal(set_oidc(&w, NULL, &revision), WF_OK);
    assert_false(good(&w, 4));
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_link_works_once_and_not_for_long),
        cmocka_unit_test(a_link_from_a_time_that_was_ahead_opens_no_longer_session),
        cmocka_unit_test(a_session_is_never_more_than_what_made_it),
        cmocka_unit_test(a_session_has_the_scopes_of_its_token),
        cmocka_unit_test(sessions_end_with_their_certificate_or_maker),
        cmocka_unit_test(an_admins_link_ends_with_the_role),
        cmocka_unit_test(a_lesser_session_adds_no_chat_account),
        cmocka_unit_test(one_more_ends_the_oldest_that_the_caller_may_end),
        cmocka_unit_test(the_provider_lets_in_people_who_are_users),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
