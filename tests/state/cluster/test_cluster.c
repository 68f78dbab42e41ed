// SPDX-License-Identifier: Apache-2.0
// The cluster's time is set back by twelve hours.
#include "world.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/core/machine.h"

enum { AHEAD_S = 12 * 3600 };

static void what_was_to_come_keeps_the_time_it_had_left(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(declare(&w, "ricardo", "prices are wrong"), WF_OK);
    world_pass(&w, AHEAD_S);
    assert_int_equal(
        claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "no answer for ten minutes"), WF_OK);
    world_pass(&w, 100 - AHEAD_S);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(newest_event(&w)->cluster->action, WF__CLUSTER_ACTION__CLOCK_SET_BACK);
    assert_string_equal(newest_event(&w)->cluster->detail, "43100000");
    assert_int_equal(wf_timestamp_ms(newest_event(&w)->at), w.now);
    assert_int_equal(wf_state_next_due(w.s), w.now + WF_CLAIM_S_DEFAULT * 1000);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    // The sitrep was due under the wrong time.
    assert_int_equal(wf_timestamp_ms(incident(&w, INC)->next_sitrep_due_at), w.now);
    world_pass(&w, WF_CLAIM_S_DEFAULT);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_string_equal(incident(&w, INC)->commander, "chris");
    world_close(&w);
}

static void set_back(struct world *w)
{
    world_pass(w, 100 - AHEAD_S);
    assert_int_equal(world_tick(w), WF_OK);
    assert_int_equal(newest_event(w)->cluster->action, WF__CLUSTER_ACTION__CLOCK_SET_BACK);
}

// Revokes all certificates of the user, and returns how far that reaches.
static wf_unix_ms revoke_all(struct world *w, const char *name, bool time_is_right)
{
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;

    r.kind = WF__ACTOR_KIND__USER;
    r.name = name;
    r.time_is_right = time_is_right;
    assert_int_equal(world_do(w, "ada", &r.base), WF_OK);
    return wf_db_int(&w->s->db, 0, "SELECT at FROM revoked WHERE name = ?", "s", name);
}

// The state cannot tell a time that was ahead from one that is behind now.
static void a_time_that_is_behind_brings_no_certificate_back(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    world_pass(&w, AHEAD_S);
    wf_unix_ms right = revoke_all(&w, "sam", false);
    assert_true(right == w.now);
    set_back(&w);
    assert_true(wf_db_int(&w.s->db, 0, "SELECT at FROM revoked", "") == right);
    world_pass(&w, -50);
    assert_true(revoke_all(&w, "sam", false) == right);
    assert_true(revoke_all(&w, "tia", false) == right);
    world_pass(&w, AHEAD_S);
    assert_true(revoke_all(&w, "tia", false) == w.now);
    world_close(&w);
}

static void an_admin_ends_a_revocation_that_was_ahead(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    world_pass(&w, AHEAD_S);
    revoke_all(&w, "sam", false);
    set_back(&w);
    uint64_t before = wf_state_revocations(w.s);
    assert_true(revoke_all(&w, "sam", true) == w.now);
    assert_true(wf_state_revocations(w.s) != before);
    assert_true(revoke_all(&w, "tia", false) == w.now);
    world_close(&w);
}

// A member whose state stands between the two would take all who follow the renewed node for misled.
static void a_nodes_revocation_is_never_shortened(void **state)
{
    struct world w;
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;

    (void)state;
    r.kind = WF__ACTOR_KIND__NODE;
    r.name = "syd-1";
    world_open(&w);
    world_pass(&w, AHEAD_S);
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    wf_unix_ms ahead = w.now;
    set_back(&w);
    r.time_is_right = true;
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_true(wf_db_int(&w.s->db, 0, "SELECT at FROM revoked", "") == ahead);
    assert_true(wf_state_shut_out_at(w.s, "syd-1", "1f", w.now + 1000) == ahead);
    assert_true(wf_state_shut_out_at(w.s, "syd-1", "1e", w.now - 1000) == w.now);
    r.name = "iad-1";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_true(wf_state_shut_out_at(w.s, "iad-1", "2f", w.now + 1000) == 0);
    world_close(&w);
}

static void a_revocation_that_reaches_ahead_leaves_an_admin(void **state)
{
    struct world w;
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;

    (void)state;
    r.kind = WF__ACTOR_KIND__USER;
    r.name = "ada";
    world_open(&w);
    world_pass(&w, AHEAD_S);
    assert_int_equal(world_tick(&w), WF_OK);
    set_back(&w);
    assert_int_equal(world_do(&w, "ada", &r.base), WF_FAILED_PRECONDITION);
    refused(&w, "LAST_ADMIN", "--time-is-right; if not, set them first");
    // The other admin may be the thief's.
    assert_int_equal(set_user(&w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN), WF_OK);
    assert_int_equal(world_do(&w, "ada", &r.base), WF_FAILED_PRECONDITION);
    assert_int_equal(wf_db_int(&w.s->db, 0, "SELECT count(*) FROM revoked", ""), 0);
    // He can be revoked, and is then no admin to leave the cluster to.
    assert_true(revoke_all(&w, "sam", false) > w.now);
    set_user(&w, "ada", "ada", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER);
    refused(&w, "LAST_ADMIN", "ada is the last admin");
    assert_true(revoke_all(&w, "ada", true) == w.now);
    world_close(&w);
}

static void who_had_written_too_much_waits_no_longer_for_it(void **state)
{
    struct world w;
    char id[16];

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "prices are wrong");
    world_pass(&w, AHEAD_S);
    wf_db_run(&w.s->db, "UPDATE users SET written = ?, written_at = ? WHERE name = 'tia'", "ii",
              (int64_t)WF_DAY_BYTES, w.now);
    w.s->access++; // as when it comes to that by itself
    assert_int_equal(note(&w, "tia", "x"), WF_RESOURCE_EXHAUSTED);
    w.s->dedup.day_bytes = 1000;
    w.s->dedup.bytes = 2000;
    w.s->dedup.kept = 0;
    for (int i = 0; i < 100; i++) {
        snprintf(id, sizeof id, "r%d", i);
        w.request_id = id;
        if (note(&w, "sam", "x") != WF_OK)
            break;
    }
    refused(&w, "REQUEST_IDS_FULL", "sam");
    set_back(&w);
    world_pass(&w, 600);
    assert_int_equal(note(&w, "tia", "x"), WF_OK);
    w.request_id = "later";
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    world_close(&w);
}

static void a_token_is_shortened_once(void **state)
{
    struct world w;
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {1};

    (void)state;
    world_open(&w);
    world_pass(&w, AHEAD_S);
    r.name = "script";
    c.request = &r;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    assert_int_equal(world_do(&w, "sam", &c.base), WF_OK);
    set_back(&w);
    int64_t end = wf_db_int(&w.s->db, 0, "SELECT expires_at FROM tokens", "");
    world_pass(&w, AHEAD_S / 2);
    assert_int_equal(world_tick(&w), WF_OK);
    world_pass(&w, AHEAD_S / 2);
    set_back(&w);
    assert_int_equal(wf_db_int(&w.s->db, 0, "SELECT expires_at FROM tokens", ""), end);
    world_close(&w);
}

static void a_token_outlives_clocks_that_were_behind(void **state)
{
    struct world w;
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {1};

    (void)state;
    world_open(&w);
    world_pass(&w, AHEAD_S);
    r.name = "script";
    c.request = &r;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    assert_int_equal(world_do(&w, "sam", &c.base), WF_OK);
    int64_t end = wf_db_int(&w.s->db, 0, "SELECT expires_at FROM tokens", "");
    for (int dips = 0; dips < 2; dips++) {
        set_back(&w);
        assert_true(wf_db_int(&w.s->db, 0, "SELECT expires_at FROM tokens", "") < end);
        world_pass(&w, AHEAD_S - 100);
        assert_int_equal(world_tick(&w), WF_OK);
        assert_true(wf_db_int(&w.s->db, 0, "SELECT expires_at FROM tokens", "") == end);
    }
    world_pass(&w, AHEAD_S);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_true(wf_db_int(&w.s->db, 0, "SELECT expires_at FROM tokens", "") == end);
    world_close(&w);
}

static void a_moment_is_waited_out(void **state)
{
    struct world w;
    uint64_t events;
    wf_unix_ms now;

    (void)state;
    world_open(&w);
    events = count_events(&w);
    now = w.now;
    w.now -= WF_CLOCK_SKEW_MS;
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), events);
    assert_int_equal(declare(&w, "ricardo", "prices are wrong"), WF_OK);
    assert_true(wf_timestamp_ms(newest_event(&w)->at) == now);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_to_come_keeps_the_time_it_had_left),
        cmocka_unit_test(a_time_that_is_behind_brings_no_certificate_back),
        cmocka_unit_test(a_revocation_that_reaches_ahead_leaves_an_admin),
        cmocka_unit_test(an_admin_ends_a_revocation_that_was_ahead),
        cmocka_unit_test(a_nodes_revocation_is_never_shortened),
        cmocka_unit_test(who_had_written_too_much_waits_no_longer_for_it),
        cmocka_unit_test(a_token_is_shortened_once),
        cmocka_unit_test(a_token_outlives_clocks_that_were_behind),
        cmocka_unit_test(a_moment_is_waited_out),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
