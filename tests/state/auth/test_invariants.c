// SPDX-License-Identifier: Apache-2.0
// The access invariants of docs/internals/threat-model.md, in random sequences. WF_SEED repeats one.
// The model knows only where each credential came from, and checks which must no longer work.
#include "paging_rig.h"

#include <stdlib.h>
#include <string.h>

#include "state/auth/principal.h"
#include "state/auth/tokens.h"
#include "state/core/resources/ownership.h"

#define HASH   "'%04dAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define SECRET "'secret_hash':" HASH
#define OIDC   "'oidc':{'issuer':'https://id.example','client_id':'c','suffix':'@example.org'"
#define NODE   "'name':'gru','region':'us','address':'gru:1'"

enum { SEEDS = 20, STEPS = 120, USERS = 3, ADMIN = WF__ROLE__ADMIN, VIEWER = WF__ROLE__VIEWER };
static const char *const users[USERS] = {"sam", "tia", "chris"};

static struct credential {
    int id, owner, parent; // parent -1: none
    int certificate;       // the user whose certificate made it, or -1
    bool dead;
    int64_t admin_until; // 0: no limit
} all[STEPS];
static int n, secrets, oidc_revision;
static int join_by = -1; // the credential that created the join token
static bool join_dead;
static unsigned seed, random_state;
static int64_t now;

static int pick(int below)
{
    return rand_r(&random_state) % below;
}

// Returns the role with which the token works, or 0.
static int role_of(int id)
{
    struct wf_db *db = &rig.w.s->db;
    struct wf_principal who;
    struct wf_err err;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT " WF_TOKEN_COLUMNS " WHERE t.id = ?", "i", (int64_t)id);

    return wf_principal_token(db, &rig.w.s->arena, q, rig.w.now, &who, &err) == WF_OK ? who.role
                                                                                      : 0;
}

static const char *with(int i)
{
    rig.w.token = (uint64_t)all[i].id;
    return "-";
}

static struct credential *add(int owner, int parent, int64_t life)
{
    int64_t limit = parent >= 0 ? all[parent].admin_until : 0;

    if (life != 0 && (limit == 0 || now + life < limit))
        limit = now + life;
    all[n] = (struct credential){(int)rig.w.s->meta.tokens, owner, parent, -1, false, limit};
    return &all[n++];
}

static void invite(int by, int user)
{
    int link = ++secrets;

    if (ask(with(by), "invite_user", SECRET ",'request':{'name':'%s'}", link, users[user]) ==
            WF_OK &&
        ask(NULL, "open_session", SECRET ",'browser':'B','link_hash':" HASH, ++secrets, link) ==
            WF_OK)
        add(user, by, 0);
}

static void log_in_by_email(int by, int user)
{
    int link = ++secrets;

    if (ask(with(by), "set_login_email", "'user':'%s','email':'u%d@example.org'", users[user],
            link) == WF_OK &&
        ask(NULL, "email_login", SECRET ",'email':'u%d@example.org'", link, link) == WF_OK &&
        ask(NULL, "open_session", SECRET ",'browser':'B','link_hash':" HASH, ++secrets, link) ==
            WF_OK)
        add(user, by, 0);
}

static void set_role(int by, int user, int role, const char *successor)
{
    bool was_admin = wf_db_int(&rig.w.s->db, 0, "SELECT role FROM users WHERE name = ?", "s",
                               users[user]) == ADMIN;

    if (ask(by < 0 ? "ada" : with(by), "grant_role", "'name':'%s','role':%d,'successor':'%s'",
            users[user], role, successor) != WF_OK)
        return;
    join_dead |= join_by >= 0 && role != ADMIN && all[join_by].owner == user;
    // Another admin's promotion is that admin's decision. A credential's own promotion extends nothing.
    for (int i = 0; role == ADMIN && !was_admin && i < n; i++)
        if (all[i].owner == user && all[i].parent >= 0 && all[i].parent != by)
            all[i].admin_until = 0;
}

static void revoke_something(int by, int user)
{
    int how = pick(3);

    if (how == 0 && ask("ada", "revoke_token", "'id':'tok-%d'", all[by].id) == WF_OK)
        all[by].dead = true;
    if (how == 1 && ask("ada", "revoke_role", "'name':'%s'", users[user]) == WF_OK)
        for (int i = 0; i < n; i++)
            all[i].dead |= all[i].owner == user || all[i].certificate == user;
    if (how == 2 &&
        ask("ada", "revoke_certificate", "'serial':'a%d','kind':'ACTOR_KIND_USER','name':'%s'",
            all[by].id, users[all[by].certificate < 0 ? user : all[by].certificate]) == WF_OK)
        all[by].dead |= all[by].certificate >= 0;
}

static void log_in(int user)
{
    bool token = pick(2);
    int owner = token ? pick(USERS) : user;

    rig.w.serial = wf_arena_printf(&rig.w.s->arena, "a%d", (int)rig.w.s->meta.tokens + 1);
    if ((token ? ask(users[user], "create_token",
                     SECRET ",'request':{'name':'t','owner':'%s','expires_in':'600s'}", ++secrets,
                     users[owner])
               : ask(users[user], "create_session", SECRET ",'browser':'B','request':{}",
                     ++secrets)) == WF_OK)
        add(owner, -1, token ? 600 : 0)->certificate = user;
}

static void step(void)
{
    int user = pick(USERS), by = n > 0 ? n - 1 - pick(n < 4 ? n : 4) : 0;

    switch (n > 0 ? pick(16) : 0) {
    case 0:
    case 1:
        log_in(user);
        break;
    case 2:
    case 3:
        invite(by, user);
        break;
    case 4:
        if (ask(with(by), "create_token", SECRET ",'request':{'name':'t','owner':'%s'}", ++secrets,
                users[user]) == WF_OK)
            add(user, by, 0);
        break;
    case 5:
        set_role(pick(2) ? by : -1, user, VIEWER, pick(3) ? "ada" : "");
        break;
    case 6: // a cover-up, which single steps rarely produce
        user = all[by].certificate >= 0 ? all[by].certificate : user;
        set_role(-1, user, VIEWER, "ada");
        set_role(-1, user, ADMIN, "");
        revoke_something(by, user);
        break;
    case 7:
        set_role(pick(2) ? by : -1, user, ADMIN, "");
        break;
    case 8:
        ask("ada", "revoke_role", "'name':'%s','successor':'ada'", users[user]);
        break;
    case 9:
        stall_until(now += 400);
        break;
    case 10:
        log_in_by_email(by, user);
        break;
    case 11:
        if (ask(NULL, "oidc_session", SECRET ",'browser':'B','revision':%d,'user':'%s'", ++secrets,
                oidc_revision, users[user]) == WF_OK)
            add(user, -1, 0);
        break;
    case 12:
        if (ask(with(by), "invite_member", "'request':{" NODE "},'token_hash':" KEY) == WF_OK) {
            join_by = by;
            join_dead = false;
        }
        break;
    case 13:
        set_role(-1, user, ADMIN, "");
        break;
    default:
        revoke_something(by, user);
    }
}

static void random_sequences_keep_the_invariants(void **state)
{
    const char *chosen = getenv("WF_SEED");
    unsigned first = chosen ? (unsigned)strtoul(chosen, NULL, 10) : 1;

    (void)state;
    for (seed = first; seed < first + (chosen ? 1 : SEEDS); seed++) {
        print_message("seed %u\n", random_state = seed);
        rig_open_in_memory();
        now = n = secrets = 0;
        join_by = -1;
        ok("ada", "create_provider",
           "'provider':{'name':'mail','channel':'CHANNEL_EMAIL',"
           "'url':'smtps://mail.example','sender':'pager@example.org'}");
        ok("ada", "set_oidc", OIDC "}");
        oidc_revision = (int)rig.w.result->seq;
        for (int u = 0; u < USERS; u++)
            set_role(-1, u, ADMIN, "");
        for (int s = 0; s < STEPS; s++) {
            step();
            for (int i = 0; i < n; i++) {
                struct credential *c = &all[i];
                c->dead |= c->parent >= 0 && all[c->parent].dead;
                if (c->dead && role_of(c->id) != 0)
                    fail_msg("seed %u, step %d: tok-%d escaped a revocation", seed, s, c->id);
                if (c->admin_until != 0 && now >= c->admin_until && role_of(c->id) == ADMIN)
                    fail_msg("seed %u, step %d: tok-%d outlasts its origin", seed, s, c->id);
            }
            if (join_by >= 0 && (join_dead || all[join_by].dead) &&
                ask(NULL, "redeem_invitation", NODE ",'token_hash':" KEY ",'request_hash':" KEY) ==
                    WF_OK)
                fail_msg("seed %u, step %d: a revoked join token works", seed, s);
        }
        rig_discard();
    }
}

static void join_tokens_and_temporary_admins(void **state)
{
    (void)state;
    set_role(-1, 0, ADMIN, "");
    ok("sam", "invite_member", "'request':{" NODE "},'token_hash':" KEY);
    set_role(-1, 0, VIEWER, "ada");
    set_role(-1, 0, ADMIN, "");
    assert_int_equal(
        ask(NULL, "redeem_invitation", NODE ",'token_hash':" KEY ",'request_hash':" KEY),
        WF_UNAUTHENTICATED);
    ok("ada", "create_token", SECRET ",'request':{'name':'t','scopes':['ClusterService']}", 1);
    ok("ada", "create_token", SECRET ",'request':{'name':'t'}", 2);
    rig.w.token = 1;
    assert_int_equal(ask("-", "invite_member", "'request':{" NODE "},'token_hash':" KEY),
                     WF_PERMISSION_DENIED);
    rig.w.token = 2;
    assert_int_equal(ask("-", "set_login_email", "'email':'a@example.org'"), WF_PERMISSION_DENIED);
    rig.w.token = 2;
    assert_int_equal(ask("-", "set_oidc", OIDC "}"), WF_PERMISSION_DENIED);
}

static void map(int role, const char *teams)
{
    ok("ada", "set_oidc", OIDC ",'group_roles':[{'group':'g','role':%d}],'group_teams':[%s]}", role,
       teams);
}

static int sign_on(int role)
{
    uint64_t revision = (uint64_t)wf_db_int(
        &rig.w.s->db, 0, "SELECT max(CAST(substr(id, 6) AS INT)) FROM grants WHERE kind = 4", "");

    ask(NULL, "oidc_session",
        SECRET ",'browser':'B','revision':%d,'user':'sam','group_role':%d,'groups':[%s]", ++secrets,
        (int)revision, role, role ? "'g'" : "");
    return (int)rig.w.s->meta.tokens;
}

static void rights_end_with_the_group(void **state)
{
    static const char team[] = "{'group':'g','team':'t'}";
    struct wf_db *db = &rig.w.s->db;

    (void)state;
    ok("ada", "create_team", "'team':{'name':'t'}");
    map(ADMIN, team);
    ok("ada", "invite_user", SECRET ",'request':{'name':'sam'}", 9999);
    int session = sign_on(ADMIN);
    assert_int_equal(role_of(1), 0); // the invitation
    assert_true(role_of(session) == ADMIN && wf_team_has(db, "t", "sam"));
    assert_int_equal(ask("ada", "delete_team", "'name':'t'"), WF_FAILED_PRECONDITION);
    map(ADMIN, "");
    assert_true(role_of(session) == ADMIN && !wf_team_has(db, "t", "sam"));
    map(VIEWER, "");
    assert_int_equal(role_of(session), VIEWER);
    map(ADMIN, team);
    session = sign_on(ADMIN);
    sign_on(0);
    assert_true(role_of(session) == 0 && !wf_team_has(db, "t", "sam"));
    assert_int_equal(wf_db_int(db, 0, "SELECT role FROM users WHERE name = 'sam'", ""), VIEWER);
    sign_on(ADMIN);
    ok("ada", "revoke_role", "'name':'sam','successor':'ada'");
    assert_false(wf_team_has(db, "t", "sam"));
}

static int64_t sams_role(void)
{
    return wf_db_int(&rig.w.s->db, 0, "SELECT role FROM users WHERE name = 'sam'", "");
}

static void a_refused_login_takes_only_what_groups_gave(void **state)
{
    (void)state;
    map(ADMIN, "");
    sign_on(0);
    assert_int_equal(sams_role(), WF__ROLE__RESPONDER);
}

static void a_refused_login_leaves_a_person_as_admin(void **state)
{
    (void)state;
    map(ADMIN, "");
    sign_on(ADMIN);
    ok("ada", "grant_role", "'name':'deploy','kind':'ACTOR_KIND_SERVICE','role':%d", ADMIN);
    ok("sam", "grant_role", "'name':'ada','role':%d,'successor':'sam'", VIEWER);
    sign_on(0);
    assert_int_equal(sams_role(), ADMIN);
}

static void a_new_mapping_takes_nobody_off_paging(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t','members':['sam']}");
    map(ADMIN, "");
    int session = sign_on(ADMIN);
    ok("ada", "set_oidc", OIDC ",'group_roles':[{'group':'renamed','role':%d}]}", ADMIN);
    assert_int_equal(role_of(session), 0);
    assert_int_equal(sams_role(), WF__ROLE__RESPONDER);
    sign_on(0);
    assert_int_equal(sams_role(), WF__ROLE__RESPONDER);
    assert_int_equal(recorded("ALT-1 cannot reach ada"), 1); // she is to confirm
    ok("ada", "confirm_demotions", "'users':['sam']");
    assert_int_equal(sams_role(), VIEWER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(join_tokens_and_temporary_admins),
        PAGING_TEST(rights_end_with_the_group),
        PAGING_TEST(a_refused_login_takes_only_what_groups_gave),
        PAGING_TEST(a_refused_login_leaves_a_person_as_admin),
        PAGING_TEST(a_new_mapping_takes_nobody_off_paging),
        cmocka_unit_test(random_sequences_keep_the_invariants),
    };
    if (getenv("WF_OLD_RULES")) // every test must then fail
        world_schema = 3;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
