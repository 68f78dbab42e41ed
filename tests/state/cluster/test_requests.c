// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/core/machine.h"

static void setup(struct world *w)
{
    world_open(w);
    assert_int_equal(declare(w, "ricardo", "x"), WF_OK);
}

static void a_retry_gets_the_first_result(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "r1";
    assert_int_equal(note(&w, "sam", "hello"), WF_OK);
    uint64_t seq = w.result->seq, events = count_events(&w);
    world_pass(&w, 3600);
    w.request_id = "r1";
    assert_int_equal(note(&w, "sam", "hello"), WF_OK);
    assert_int_equal(w.result->seq, seq);
    assert_int_equal(count_events(&w), events);
    w.request_id = "r1";
    assert_int_equal(note(&w, "sam", "other"), WF_ALREADY_EXISTS);
    refused(&w, "REQUEST_ID_REUSED", "\"r1\" was used for another request");
    blamed(&w, 0, "request_id", 0);
    w.request_id = "r1";
    assert_int_equal(note(&w, "tia", "hello"), WF_OK); // her own id
    assert_int_equal(count_events(&w), events + 1);
    w.request_id = "r1"; // the refusal in between took nothing away
    assert_int_equal(note(&w, "sam", "hello"), WF_OK);
    assert_int_equal(w.result->seq, seq);
    world_close(&w);
}

static void refusals_are_not_remembered(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "r1";
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "bob"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_USER", "there is no user \"bob\"");
    assert_int_equal(set_user(&w, "ada", "bob", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER), WF_OK);
    w.request_id = "r1";
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "bob"), WF_OK);
    w.request_id = "r2";
    assert_int_equal(note(&w, "vic", "hello"), WF_PERMISSION_DENIED);
    set_user(&w, "ada", "vic", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
    w.request_id = "r2";
    assert_int_equal(note(&w, "vic", "hello"), WF_OK);
    world_close(&w);
}

static size_t remembered_bytes(struct world *w, const char *name)
{
    return (size_t)wf_db_int(&w->s->db, 0, "SELECT bytes FROM request_callers WHERE name = ?", "s",
                             name);
}

// An incident's row may have 64 KiB, and every change of its state answers with it.
static void an_answer_is_kept_without_its_incident(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "r1";
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__MAJOR), WF_OK);
    uint64_t seq = w.result->seq, events = count_events(&w);
    assert_true(remembered_bytes(&w, "ricardo") < 150);
    change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED);
    w.request_id = "r1";
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__MAJOR), WF_OK);
    assert_int_equal(w.result->seq, seq);
    assert_int_equal(count_events(&w), events + 1);
    Wf__ChangeIncidentStateResponse *r = wf__change_incident_state_response__unpack(
        NULL, w.result->response.len, w.result->response.data);
    assert_string_equal(r->incident->id, INC);
    assert_int_equal(r->incident->state, WF__INCIDENT_STATE__RESOLVED); // as it stands now
    wf__change_incident_state_response__free_unpacked(r, NULL);
    world_close(&w);
}

static void assigned_ids_are_not_remembered(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    uint64_t events = count_events(&w);
    note(&w, "sam", "same");
    note(&w, "sam", "same");
    assert_int_equal(count_events(&w), events + 2);
    assert_true(wf_state_next_due(w.s) == INT64_MAX);
    world_close(&w);
}

// n notes of one entry, with ids r<from> and on; BATCH at most.
enum { BATCH = 1000 };

static void many_notes(struct world *w, const char *who, int from, int n)
{
    static struct wf_bytes commands[BATCH], results[BATCH];
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;
    char id[32];

    assert_true(n <= BATCH);
    r.incident_id = INC;
    r.text = "x";
    for (int i = 0; i < n; i++) {
        snprintf(id, sizeof id, "r%d", from + i);
        w->request_id = id;
        commands[i].data = world_pack(w, who, &r.base, &commands[i].len);
    }
    assert_int_equal(world_batch(w, commands, (unsigned)n, results), WF_OK);
    for (int i = 0; i < n; i++)
        free((void *)commands[i].data);
}

static void ids_expire_after_a_day(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "first";
    note(&w, "sam", "hello");
    many_notes(&w, "tia", 0, WF_DEDUP_KEPT);
    uint64_t events = count_events(&w);
    wf_unix_ms due = wf_state_next_due(w.s);
    assert_true(due >= w.now + WF_DEDUP_MS && due < w.now + WF_DEDUP_MS + 3600000);
    for (int hour = 0; hour < 24; hour++) {
        world_pass(&w, 3600 - (hour == 0));
        assert_int_equal(world_tick(&w), WF_OK);
    }
    w.request_id = "first";
    note(&w, "sam", "hello");
    assert_int_equal(count_events(&w), events);
    world_pass(&w, 1);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_true(wf_state_next_due(w.s) == INT64_MAX);
    assert_int_equal(remembered_bytes(&w, "sam"), 0);
    assert_true(remembered_bytes(&w, "tia") > 0); // the newest
    w.request_id = "first";
    note(&w, "sam", "another body");
    assert_int_equal(count_events(&w), events + 1);
    world_close(&w);
}

static void a_day_that_passes_at_once_expires_nothing_for_ten_minutes(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "first";
    note(&w, "sam", "hello");
    many_notes(&w, "tia", 0, WF_DEDUP_KEPT);
    for (int jump = 0; jump < 3; jump++) {
        world_pass(&w, (jump < 2 ? 13 : 26) * 3600);
        assert_int_equal(world_tick(&w), WF_OK);
        assert_true(remembered_bytes(&w, "sam") > 0);
    }
    assert_true(wf_state_next_due(w.s) > w.now);
    world_pass(&w, 600);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(remembered_bytes(&w, "sam"), 0);
    world_close(&w);
}

// A leader's clock stood at 1970, and the next one's does not: fifty years pass between a request
// and its retry. (Found by the simulator.)
static void the_newest_ids_outlive_a_clock_that_was_wrong(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "r1";
    note(&w, "sam", "hello");
    uint64_t events = count_events(&w);
    world_pass(&w, 50LL * 365 * 24 * 3600);
    assert_true(wf_state_next_due(w.s) == INT64_MAX);
    assert_int_equal(world_tick(&w), WF_OK);
    w.request_id = "r1";
    note(&w, "sam", "hello");
    assert_int_equal(count_events(&w), events);
    world_close(&w);
}

static void a_long_id_is_refused(void **state)
{
    struct world w;
    char id[WF_REQUEST_ID_MAX + 2];

    (void)state;
    setup(&w);
    memset(id, 'i', sizeof id);
    id[WF_REQUEST_ID_MAX + 1] = '\0';
    w.request_id = id;
    assert_int_equal(note(&w, "sam", "hello"), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_LONG", "request_id has 256 bytes, at most 255");
    id[WF_REQUEST_ID_MAX] = '\0';
    w.request_id = id;
    assert_int_equal(note(&w, "sam", "hello"), WF_OK);
    world_close(&w);
}

// 100,000 others used to push an id out, which took one client eleven seconds.
static void no_number_of_others_pushes_out_an_id_of_just_now(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    w.request_id = "first";
    note(&w, "sam", "x");
    uint64_t events = count_events(&w);
    for (int done = 0; done <= 100 * BATCH; done += BATCH) {
        many_notes(&w, "sam", done, BATCH / 2);
        many_notes(&w, "tia", done, BATCH / 2);
    }
    uint64_t all = count_events(&w);
    assert_int_equal(all, events + 101 * BATCH);
    w.request_id = "first";
    note(&w, "sam", "x");
    assert_int_equal(count_events(&w), all);
    world_close(&w);
}

static void a_callers_share_holds_back_that_caller_alone(void **state)
{
    struct world w;
    char id[16];

    (void)state;
    setup(&w);
    w.s->dedup.day_bytes = 1000;
    w.s->dedup.bytes = 2000;
    w.s->dedup.kept = 0;
    int done = 0;
    do {
        snprintf(id, sizeof id, "r%d", done);
        w.request_id = id;
    } while (note(&w, "sam", "x") == WF_OK && ++done < 100);
    assert_in_range(done, 10, 30);
    refused(&w, "REQUEST_IDS_FULL", "sam has sent so many requests in 10 minutes");
    uint64_t events = count_events(&w);
    w.request_id = "r0"; // what is known is answered all the same
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    assert_int_equal(count_events(&w), events);
    w.request_id = "r0";
    assert_int_equal(note(&w, "tia", "x"), WF_OK);
    assert_int_equal(note(&w, "sam", "without an id"), WF_OK);
    world_pass(&w, 599);
    w.request_id = "later";
    assert_int_equal(note(&w, "sam", "x"), WF_RESOURCE_EXHAUSTED);
    world_pass(&w, 1); // now the oldest make room
    w.request_id = "later";
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    assert_true(remembered_bytes(&w, "sam") < 2000);
    world_close(&w);
}

// Through a node that does not know yet that they were removed: the answer shows the incident as it
// is now.
static void who_was_removed_is_not_told_again(void **state)
{
    struct world w;
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;

    (void)state;
    world_open(&w);
    w.request_id = "r1";
    assert_int_equal(declare(&w, "sam", "prices are wrong"), WF_OK);
    w.request_id = "r1";
    assert_int_equal(declare(&w, "sam", "prices are wrong"), WF_OK);
    r.name = "sam";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    w.request_id = "r1";
    assert_int_equal(declare(&w, "sam", "prices are wrong"), WF_PERMISSION_DENIED);
    refused(&w, "NO_ROLE", "sam");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_retry_gets_the_first_result),
        cmocka_unit_test(refusals_are_not_remembered),
        cmocka_unit_test(an_answer_is_kept_without_its_incident),
        cmocka_unit_test(assigned_ids_are_not_remembered),
        cmocka_unit_test(ids_expire_after_a_day),
        cmocka_unit_test(a_day_that_passes_at_once_expires_nothing_for_ten_minutes),
        cmocka_unit_test(the_newest_ids_outlive_a_clock_that_was_wrong),
        cmocka_unit_test(a_long_id_is_refused),
        cmocka_unit_test(no_number_of_others_pushes_out_an_id_of_just_now),
        cmocka_unit_test(a_callers_share_holds_back_that_caller_alone),
        cmocka_unit_test(who_was_removed_is_not_told_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
