// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>
#include <string.h>

#include "state/core/machine.h"

static int update(struct world *w, const char *who, const char *name, const char *display, bool dry)
{
    Wf__UpdateUserRequest r = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User u = WF__USER__INIT;

    u.name = name;
    u.display_name = display;
    r.user = &u;
    r.update_mask = MASK("display_name");
    r.dry_run = dry;
    return world_do(w, who, &r.base);
}

static Wf__User *user(struct world *w, const char *name)
{
    Wf__GetUserRequest r = WF__GET_USER_REQUEST__INIT;

    r.name = name;
    Wf__GetUserResponse *a = query(w, &r.base);
    return a ? a->user : NULL;
}

static void everybody_has_a_profile_of_their_own(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    uint64_t before = user(&w, "sam")->revision;
    assert_int_equal(update(&w, "sam", "sam", "Sam Ode", false), WF_OK);
    Wf__Event *e = newest_event(&w);
    assert_int_equal(e->config->action, WF__CONFIG_ACTION__UPDATED);
    assert_string_equal(e->config->user->display_name, "Sam Ode");
    uint64_t seq = e->seq;
    assert_int_equal(e->config->user->revision, seq);
    assert_int_equal(user(&w, "sam")->revision, seq);
    assert_true(seq > before);
    declare(&w, "sam", "x");
    announced(&w, "@all: IC -> Sam Ode");
    assert_int_equal(update(&w, "sam", "tia", "Tia", false), WF_PERMISSION_DENIED);
    assert_int_equal(update(&w, "ada", "sam", "", false), WF_OK); // cleared
    assert_string_equal(user(&w, "sam")->display_name, "");
    assert_int_equal(update(&w, "ada", "sam", "", false), WF_INVALID_ARGUMENT);
    refused(&w, "NOTHING_TO_CHANGE", "sam");
    assert_int_equal(update(&w, "ada", "sam", "a\nb", false), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "user.display_name", 0);
    assert_int_equal(update(&w, "ada", "nobody", "x", false), WF_NOT_FOUND);
    assert_null(user(&w, "nobody"));
    assert_string_equal(w.err.reason, "UNKNOWN_USER");
    world_close(&w);
}

static void a_change_of_what_somebody_else_changed_is_refused(void **state)
{
    Wf__UpdateUserRequest r = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User u = WF__USER__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    u.name = "sam";
    u.revision = user(&w, "sam")->revision;
    u.display_name = "Sam";
    r.user = &u;
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    u.display_name = "Samuel";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_ABORTED);
    refused(&w, "STALE_REVISION", "reload it");
    world_close(&w);
}

// A command has room for 30,000 of them, and one message for each would keep every node busy.
static void a_mask_is_refused_at_its_first_wrong_path(void **state)
{
    enum { PATHS = 30000 };
    static const char *paths[PATHS];
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__UpdateUserRequest r = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User u = WF__USER__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    for (int i = 0; i < PATHS; i++)
        paths[i] = "";
    u.name = "vic";
    r.user = &u;
    r.update_mask = &mask;
    mask.paths = paths;
    mask.n_paths = PATHS;
    assert_int_equal(world_do(&w, "vic", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "UNKNOWN_FIELD", "there is no field");
    assert_in_range(w.s->arena.total, 1, (uintmax_t)64 * PATHS); // what the request itself takes
    world_close(&w);
}

static void users_are_listed_by_kind(void **state)
{
    Wf__ListUsersRequest r = WF__LIST_USERS_REQUEST__INIT;
    struct world w;
    char token[64];

    (void)state;
    world_open(&w);
    r.kind = WF__ACTOR_KIND__SERVICE;
    r.page_size = 1;
    Wf__ListUsersResponse *a = query(&w, &r.base);
    assert_int_equal(a->n_users, 1);
    assert_string_equal(a->users[0]->name, "auto");
    strcpy(token, a->next_page_token);
    r.page_token = token;
    a = query(&w, &r.base);
    assert_string_equal(a->users[0]->name, "bot");
    assert_string_equal(a->next_page_token, "");
    world_close(&w);
}

// --- dry runs -----------------------------------------------------------------------------------

static void hash_table(struct wf_db *db, const char *table, struct wf_hash *h)
{
    char sql[128];
    sqlite3_stmt *q;

    snprintf(sql, sizeof sql, "SELECT * FROM \"%s\"", table);
    assert_int_equal(sqlite3_prepare_v2(db->conn, sql, -1, &q, NULL), SQLITE_OK);
    while (sqlite3_step(q) == SQLITE_ROW)
        for (int i = 0; i < sqlite3_column_count(q); i++)
            wf_hash_update(h, sqlite3_column_blob(q, i), (size_t)sqlite3_column_bytes(q, i));
    sqlite3_finalize(q);
}

// Of all that the state has in tables, but for the row that every entry changes.
static void hash_tables(struct world *w, uint8_t out[WF_HASH_SIZE])
{
    struct wf_hash h;
    sqlite3_stmt *q;
    int n = 0;

    wf_hash_init(&h);
    assert_int_equal(sqlite3_prepare_v2(w->s->db.conn,
                                        "SELECT name FROM sqlite_schema WHERE type = 'table'"
                                        " AND name <> 'meta' ORDER BY name",
                                        -1, &q, NULL),
                     SQLITE_OK);
    for (; sqlite3_step(q) == SQLITE_ROW; n++)
        hash_table(&w->s->db, (const char *)sqlite3_column_text(q, 0), &h);
    sqlite3_finalize(q);
    assert_true(n > 15);
    wf_hash_final(&h, out);
}

static void nothing_is_kept_of_a_dry_run(void **state)
{
    uint8_t before[WF_HASH_SIZE], after[WF_HASH_SIZE];
    struct world w;

    (void)state;
    world_open(&w);
    hash_tables(&w, before);
    uint64_t seq = wf_state_last_seq(w.s);
    struct wf_meta meta = w.s->meta;
    w.request_id = "r1";
    assert_int_equal(update(&w, "ricardo", "ricardo", "Somebody", true), WF_OK);
    assert_int_equal(w.result->seq, 0);
    Wf__UpdateUserResponse *a =
        wf__update_user_response__unpack(NULL, w.result->response.len, w.result->response.data);
    assert_string_equal(a->user->display_name, "Somebody"); // answered as if it were done
    wf__update_user_response__free_unpacked(a, NULL);
    hash_tables(&w, after);
    assert_memory_equal(before, after, WF_HASH_SIZE);
    assert_int_equal(wf_state_last_seq(w.s), seq);
    assert_memory_equal(w.s->meta.head, meta.head, WF_HASH_SIZE);
    assert_int_equal(w.s->meta.requests, meta.requests);
    // Not in memory either, and the id is free.
    declare(&w, "ricardo", "x");
    announced(&w, "@all: IC -> Ricardo");
    w.request_id = "r1";
    assert_int_equal(update(&w, "ricardo", "ricardo", "Somebody", false), WF_OK);
    assert_string_equal(user(&w, "ricardo")->display_name, "Somebody");
    world_close(&w);
}

// The record names people by their display names, and "root (admin)" where an admin acted for others.
static void nobody_is_called_like_somebody_else(void **state)
{
    static const char *const taken[] = {
        "root (admin)",  "Ada",      "ADA",      "Ricardo",      "root \uFF08admin\uFF09",
        "Ric\u200Bardo", "Ricardo ", " Ricardo", "Chris  Stolt", "Chris\u00A0Stolt",
        "\u202EodraciR"};
    struct world w;

    (void)state;
    world_open(&w);
    for (unsigned i = 0; i < sizeof taken / sizeof *taken; i++) {
        assert_int_equal(update(&w, "sam", "sam", taken[i], false), WF_INVALID_ARGUMENT);
        blamed(&w, 0, "user.display_name", 0);
    }
    assert_int_equal(update(&w, "sam", "sam", "SAM", false), WF_OK);
    assert_int_equal(update(&w, "sam", "sam", "Zoe", false), WF_OK);
    assert_int_equal(set_user(&w, "ada", "zoe", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN),
                     WF_INVALID_ARGUMENT);
    refused(&w, "MISLEADING_NAME", "sam is displayed as zoe");
    world_close(&w);
}

static void joiners_are_allowed_from_schema_3(void **state)
{
    const char *with = "\u06CC\u200C\u0631", *without = "\u06CC\u0631";
    struct world w;

    (void)state;
    world_schema = 2;
    world_open(&w);
    assert_int_equal(update(&w, "sam", "sam", with, false), WF_INVALID_ARGUMENT);
    world_close(&w);
    world_schema = WF_SCHEMA_VERSION;
    world_open(&w);
    assert_int_equal(update(&w, "sam", "sam", "S\u200Cam", false), WF_INVALID_ARGUMENT);
    assert_int_equal(update(&w, "sam", "sam", with, false), WF_OK);
    assert_int_equal(update(&w, "ada", "ada", without, false), WF_INVALID_ARGUMENT);
    refused(&w, "MISLEADING_NAME", "already used by sam");
    world_close(&w);
}

// A dashboard's, for example, which may be stolen.
static void a_token_that_only_reads_renames_nobody(void **state)
{
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {1};
    struct world w;

    (void)state;
    world_open(&w);
    r.name = "dashboard";
    r.role = WF__ROLE__VIEWER;
    c.request = &r;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    assert_int_equal(world_do(&w, "ada", &c.base), WF_OK);
    w.token = 1;
    assert_int_equal(update(&w, "ada", "ada", "Somebody", false), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "full permissions");
    assert_int_equal(update(&w, "ada", "ada", "Somebody", false), WF_OK);
    world_close(&w);
}

static void a_dry_run_is_refused_like_any_other(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    uint64_t audits = w.s->meta.audits;
    assert_int_equal(update(&w, "sam", "sam", "a\nb", true), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "user.display_name", 0);
    assert_int_equal(w.s->meta.audits, audits);
    assert_int_equal(update(&w, "sam", "tia", "x", true), WF_PERMISSION_DENIED);
    assert_int_equal(w.s->meta.audits, audits + 1); // who tries what they may not is on record
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(everybody_has_a_profile_of_their_own),
        cmocka_unit_test(a_change_of_what_somebody_else_changed_is_refused),
        cmocka_unit_test(a_mask_is_refused_at_its_first_wrong_path),
        cmocka_unit_test(users_are_listed_by_kind),
        cmocka_unit_test(nothing_is_kept_of_a_dry_run),
        cmocka_unit_test(a_dry_run_is_refused_like_any_other),
        cmocka_unit_test(nobody_is_called_like_somebody_else),
        cmocka_unit_test(joiners_are_allowed_from_schema_3),
        cmocka_unit_test(a_token_that_only_reads_renames_nobody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
