// SPDX-License-Identifier: Apache-2.0
// What one user may add to the record in a day.
#include "world.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/core/machine.h"

enum { DAY_S = 24 * 3600 };

static int make_token(struct world *w, const char *who)
{
    static uint64_t n;
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {0};

    n++;
    memcpy(hash, &n, sizeof n);
    r.name = "loop";
    c.request = &r;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    return world_do(w, who, &c.base);
}

static int revoke_newest(struct world *w, const char *who)
{
    Wf__RevokeTokenRequest r = WF__REVOKE_TOKEN_REQUEST__INIT;
    char id[32];

    snprintf(id, sizeof id, "tok-%llu", (unsigned long long)w->s->meta.tokens);
    r.id = id;
    return world_do(w, who, &r.base);
}

// Make tokens and revoke them until that is refused. Returns the bytes of events that it made.
static int64_t make_and_revoke(struct world *w, const char *who)
{
    uint64_t from = w->s->meta.last_seq;

    for (int i = 0; i < 100000 && make_token(w, who) == WF_OK; i++)
        assert_int_equal(revoke_newest(w, who), WF_OK);
    return wf_db_int(&w->s->db, 0, "SELECT sum(length(canonical)) FROM events WHERE seq > ?", "i",
                     (int64_t)from);
}

// It came to 75 GB a day.
static void a_viewer_fills_no_disk_with_tokens(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    int64_t bytes = make_and_revoke(&w, "vic");
    refused(&w, "DAY_WRITTEN", "vic");
    assert_int_equal(w.result->code, WF_RESOURCE_EXHAUSTED);
    assert_in_range(bytes, WF_DAY_BYTES_VIEWER / 2, WF_DAY_BYTES_VIEWER * 2);
    assert_int_equal(make_token(&w, "sam"), WF_OK); // others are not held back
    world_pass(&w, DAY_S / 2);
    assert_in_range(make_and_revoke(&w, "vic"), WF_DAY_BYTES_VIEWER / 4, WF_DAY_BYTES_VIEWER);
    world_pass(&w, 10 * DAY_S); // not ten days' worth
    assert_in_range(make_and_revoke(&w, "vic"), WF_DAY_BYTES_VIEWER / 2, WF_DAY_BYTES_VIEWER * 2);
    world_close(&w);
}

// They add nothing to the record, but the log and its backups have them.
static void refused_commands_and_dry_runs_count(void **state)
{
    enum { SIZE = 60000, MOST = 4 * WF_DAY_BYTES_VIEWER / SIZE };
    static char id[SIZE + 1];
    Wf__RevokeTokenRequest r = WF__REVOKE_TOKEN_REQUEST__INIT;
    Wf__UpdateUserRequest dry = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User u = WF__USER__INIT;
    struct world w;
    int n = 0;

    (void)state;
    world_open(&w);
    memset(id, 'x', SIZE);
    r.id = id;
    while (n < MOST && world_do(&w, "vic", &r.base) == WF_NOT_FOUND)
        n++;
    refused(&w, "DAY_WRITTEN", "vic");
    assert_in_range(n, WF_DAY_BYTES_VIEWER / SIZE, 3 * WF_DAY_BYTES_VIEWER / SIZE);
    world_pass(&w, 10 * DAY_S);
    u.name = "vic";
    u.display_name = "Victoria";
    dry.user = &u;
    dry.dry_run = true;
    for (n = 0; n < 100000 && world_do(&w, "vic", &dry.base) == WF_OK;)
        n++;
    refused(&w, "DAY_WRITTEN", "vic");
    assert_in_range(n, 1000, 99999); // each is short
    world_close(&w);
}

// Each has made a row for its request id, and a retry an entry of the log.
static void so_does_what_succeeds_without_an_event(void **state)
{
    char id[WF_REQUEST_ID_MAX + 1];
    struct world w;

    (void)state;
    for (int step = 0; step <= 1; step++) {
        int n = 0;
        world_open(&w);
        assert_int_equal(make_token(&w, "vic"), WF_OK);
        do {
            snprintf(id, sizeof id, "%0*d", WF_REQUEST_ID_MAX, n * step);
            w.request_id = id;
        } while (revoke_newest(&w, "vic") == WF_OK && ++n < 6000);
        assert_int_equal(make_token(&w, "vic"), WF_RESOURCE_EXHAUSTED);
        refused(&w, "DAY_WRITTEN", "vic");
        world_close(&w);
    }
}

static void so_does_a_long_command_with_a_short_event(void **state)
{
    static const char *paths[4000];
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__UpdateUserRequest r = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User u = WF__USER__INIT;
    struct world w;
    int n = 0;

    (void)state;
    world_open(&w);
    for (; mask.n_paths < sizeof paths / sizeof *paths; mask.n_paths++)
        paths[mask.n_paths] = "display_name";
    mask.paths = (void *)paths;
    u.name = "vic";
    r.user = &u;
    r.update_mask = &mask;
    do
        u.display_name = n % 2 ? "Vic One" : "Vic Two";
    while (world_do(&w, "vic", &r.base) == WF_OK && ++n < 40);
    refused(&w, "DAY_WRITTEN", "vic");
    world_close(&w);
}

// A front lets them in until the revocation is applied.
static void and_what_comes_behind_its_tokens_revocation(void **state)
{
    static char id[60001];
    Wf__RevokeTokenRequest r = WF__REVOKE_TOKEN_REQUEST__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(make_token(&w, "vic"), WF_OK);
    assert_int_equal(revoke_newest(&w, "vic"), WF_OK);
    r.id = memset(id, 'x', sizeof id - 1);
    for (int i = 0; i < 20; i++) {
        w.token = w.s->meta.tokens;
        assert_int_equal(world_do(&w, "vic", &r.base), WF_UNAUTHENTICATED);
    }
    assert_int_equal(make_token(&w, "vic"), WF_RESOURCE_EXHAUSTED);
    world_close(&w);
}

static void a_token_with_fewer_rights_does_not_lock_its_owner_out(void **state)
{
    static char id[60001];
    Wf__RevokeTokenRequest r = WF__REVOKE_TOKEN_REQUEST__INIT;
    struct world w;
    int n = 0;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(make_token(&w, "sam"), WF_OK);
    wf_db_run(&w.s->db, "UPDATE tokens SET role = ?", "i", (int64_t)WF__ROLE__VIEWER);
    r.id = memset(id, 'x', sizeof id - 1);
    do
        w.token = w.s->meta.tokens;
    while (world_do(&w, "sam", &r.base) == WF_NOT_FOUND && ++n < 100);
    refused(&w, "DAY_WRITTEN", "restricted tokens");
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    assert_int_equal(revoke_newest(&w, "sam"), WF_OK);
    world_close(&w);
}

static void write_as_much_as_allowed(struct world *w, const char *who)
{
    wf_db_run(&w->s->db, "UPDATE users SET written = ?, written_at = ? WHERE name = ?", "iis",
              (int64_t)WF_DAY_BYTES, w->now, who);
    w->s->access++; // as when it comes to that by itself
}

static void who_has_written_too_much_goes_on_soon(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(make_token(&w, "sam"), WF_OK);
    write_as_much_as_allowed(&w, "sam");
    assert_int_equal(note(&w, "sam", "x"), WF_RESOURCE_EXHAUSTED);
    refused(&w, "DAY_WRITTEN", "again in 1s");
    assert_int_equal(revoke_newest(&w, "sam"), WF_OK); // a stolen one, perhaps
    world_pass(&w, 1);
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    world_close(&w);
}

static void an_admin_ends_it_and_is_not_held_back(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    write_as_much_as_allowed(&w, "ada");
    assert_int_equal(note(&w, "ada", "x"), WF_OK);
    write_as_much_as_allowed(&w, "sam");
    assert_int_equal(set_user(&w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER), WF_OK);
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    world_close(&w);
}

// What is kept in memory of callers differs after a restart; what they may do does not.
static void a_node_that_was_restarted_says_the_same(void **state)
{
    struct world w;

    (void)state;
    world_open_dir(&w);
    write_as_much_as_allowed(&w, "sam");
    assert_int_equal(make_token(&w, "sam"), WF_RESOURCE_EXHAUSTED);
    world_reopen(&w);
    assert_int_equal(make_token(&w, "sam"), WF_RESOURCE_EXHAUSTED);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_viewer_fills_no_disk_with_tokens),
        cmocka_unit_test(refused_commands_and_dry_runs_count),
        cmocka_unit_test(so_does_what_succeeds_without_an_event),
        cmocka_unit_test(so_does_a_long_command_with_a_short_event),
        cmocka_unit_test(and_what_comes_behind_its_tokens_revocation),
        cmocka_unit_test(a_token_with_fewer_rights_does_not_lock_its_owner_out),
        cmocka_unit_test(who_has_written_too_much_goes_on_soon),
        cmocka_unit_test(an_admin_ends_it_and_is_not_held_back),
        cmocka_unit_test(a_node_that_was_restarted_says_the_same),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
