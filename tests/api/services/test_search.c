// SPDX-License-Identifier: Apache-2.0
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "check.h"
#include "world_call.h"

#include "base/limits/state.h"

#define SEARCH "LogService/SearchEvents"
#define MAIL   "{\"query\":\"mail\"}"

static void note(struct world *w)
{
    int status;
    world_text(w, "IncidentService/AddNote", NULL,
               "{\"incidentId\":\"INC-1\",\"text\":\"no mail\"}", &status);
    assert_int_equal(status, 200);
}

static void finish(struct wf_exchange *ex, struct world *w, int status, const char *words)
{
    while (!ex->finished)
        world_turn(w);
    if (ex->status != status || !strstr(fake_text(ex), words))
        fail_msg("%d: %s", ex->status, fake_text(ex));
    fake_close(ex, WF_OK);
}

static sqlite3 *lock_index(struct world *w)
{
    char path[128];
    sqlite3 *db;
    snprintf(path, sizeof path, "%s/search.db", w->dir);
    assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, "BEGIN IMMEDIATE", NULL, NULL, NULL), SQLITE_OK);
    return db;
}

// As long as somebody else writes to the index, a search that has events to take in waits on the
// pool.
static sqlite3 *hold_index(struct world *w)
{
    note(w);
    finish(world_call(w, SEARCH, NULL, MAIL), w, 200, "«mail»");
    note(w);
    return lock_index(w);
}

static void the_front_turns_while_a_search_is_under_way(void **state)
{
    struct world *w = *state;
    int status;
    sqlite3 *db = hold_index(w);
    struct wf_exchange *ex = world_call(w, SEARCH, NULL, MAIL);
    world_text(w, "IncidentService/GetIncident", NULL, "{\"incidentId\":\"INC-1\"}", &status);
    assert_int_equal(status, 200);
    assert_false(ex->finished);
    sqlite3_close(db);
    finish(ex, w, 200, "\"indexedSeq\"");
}

// The pool may begin late, and then has its time. So this tries again.
static void a_search_has_a_time_limit_and_the_index_goes_on(void **state)
{
    struct world *w = *state;
    bool incomplete = false;
    for (int tries = 0; !incomplete; tries++) {
        assert_true(tries < 10);
        sqlite3 *db = hold_index(w);
        for (int i = 0; i < WF_SEARCH_STEP + 1; i++)
            note(w);
        struct wf_exchange *ex = world_call(w, SEARCH, NULL, MAIL);
        world_step(w);
        usleep(WF_SEARCH_MS * 1500);
        sqlite3_close(db);
        while (!ex->finished)
            world_turn(w);
        incomplete = strstr(fake_text(ex), "\"incomplete\":true");
        fake_close(ex, WF_OK);
    }
    while (!wf_api_idle(w->api))
        world_turn(w);
    sqlite3 *db = lock_index(w); // nothing is left to take in
    finish(world_call(w, SEARCH, NULL, MAIL), w, 200, "«mail»");
    sqlite3_close(db);
}

static void searches_wait_in_a_queue_that_nobody_fills(void **state)
{
    struct world *w = *state;
    struct wf_exchange *waiting[WF_SEARCHES_MAX];
    unsigned n = 0;
    sqlite3 *db = hold_index(w);
    struct wf_exchange *first = world_call(w, SEARCH, NULL, MAIL);
    while (n < WF_SEARCHES_MAX && !(waiting[n] = world_call(w, SEARCH, NULL, MAIL))->finished)
        n++;
    assert_in_range(n, 2, WF_SEARCHES_MAX - 2);
    finish(waiting[n], w, 429, "QUEUE_FULL");
    fake_close(waiting[--n], WF_CANCELLED); // makes room at once
    waiting[n++] = world_call(w, SEARCH, NULL, MAIL);
    assert_false(waiting[n - 1]->finished);
    fake_close(first, WF_CANCELLED);
    sqlite3_close(db);
    while (n-- > 0)
        finish(waiting[n], w, 200, "«mail»");
}

// Each copy of a field takes memory, though only the last one counts.
static void a_large_search_takes_several_places(void **state)
{
    enum { N = WF_SEARCHES_MAX / 4 };
    static char body[3 * 130000];
    struct world *w = *state;
    struct wf_exchange *all[N];
    for (size_t i = 0; i < sizeof body; i++)
        body[i] = "\n\1x"[i % 3];
    memcpy(body, "\n\x80\0", 3); // a padded length: the library reads this, with more for each copy
    sqlite3 *db = hold_index(w);
    for (int i = 0; i < N; i++) {
        all[i] = fake_new("POST", "/watchfire.v1." SEARCH, 20);
        fake_header(all[i], "content-type", "application/proto");
        assert_true(fake_run(w->rpc, all[i], body, sizeof body));
        world_turn(w);
    }
    assert_false(all[1]->finished);
    int status = all[N - 1]->status;
    for (int i = 0; i < N; i++)
        fake_close(all[i], WF_CANCELLED);
    sqlite3_close(db);
    finish(world_call(w, SEARCH, NULL, MAIL), w, 200, "«mail»");
    assert_int_equal(status, 429);
}

static void nobody_waits_for_all_of_somebody_elses_searches(void **state)
{
    struct world *w = *state;
    struct wf_exchange *his[4];
    char secret[64];
    int status;
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"vera\",\"kind\":\"ACTOR_KIND_USER\",\"role\":\"ROLE_VIEWER\"}",
               &status);
    assert_int_equal(status, 200);
    world_value(world_text(w, "AccessService/CreateToken", NULL,
                           "{\"name\":\"t\",\"owner\":\"vera\",\"role\":\"ROLE_VIEWER\"}", NULL),
                "secret", secret, sizeof secret);
    sqlite3 *db = hold_index(w);
    for (int i = 0; i < 4; i++) // one is under way, and three wait
        his[i] = world_call(w, SEARCH, NULL, MAIL);
    struct wf_exchange *hers = world_call(w, SEARCH, secret, MAIL);
    sqlite3_close(db);
    while (!hers->finished)
        world_step(w);
    assert_true(his[0]->finished); // and he is charged for it
    assert_false(his[2]->finished);
    finish(hers, w, 200, "«mail»");
    for (int i = 0; i < 4; i++)
        finish(his[i], w, 200, "«mail»");
}

static void who_lost_their_access_meanwhile_gets_no_hits(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], body[64];
    const char *t = world_text(w, "AccessService/CreateToken", NULL,
                               "{\"name\":\"t\",\"role\":\"ROLE_VIEWER\"}", NULL);
    world_value(t, "secret", secret, sizeof secret);
    world_value(t, "id", id, sizeof id);
    sqlite3 *db = hold_index(w);
    struct wf_exchange *ex = world_call(w, SEARCH, secret, MAIL);
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, "AccessService/RevokeToken", NULL, body, NULL);
    sqlite3_close(db);
    finish(ex, w, 401, "REVOKED");
}

static int set_up(void **state)
{
    int status;
    *state = world_new();
    world_text(*state, "IncidentService/DeclareIncident", NULL, "{\"title\":\"EU is down\"}",
               &status);
    return status != 200;
}

static int tear_down(void **state)
{
    struct world *w = *state;
    while (!wf_api_idle(w->api))
        world_turn(w);
    world_free(w);
    return 0;
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_front_turns_while_a_search_is_under_way),
        TEST(a_search_has_a_time_limit_and_the_index_goes_on),
        TEST(searches_wait_in_a_queue_that_nobody_fills),
        TEST(a_large_search_takes_several_places),
        TEST(nobody_waits_for_all_of_somebody_elses_searches),
        TEST(who_lost_their_access_meanwhile_gets_no_hits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
