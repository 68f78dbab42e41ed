// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdbool.h>
#include <string.h>

#include "base/limits.h"

static void setup(struct world *w)
{
    world_open(w);
    assert_int_equal(declare(w, "ricardo", "x"), WF_OK);
}

static int amend(struct world *w, const char *who, uint32_t number, const char *impact)
{
    Wf__AmendSitrepRequest r = WF__AMEND_SITREP_REQUEST__INIT;
    Wf__Sitrep to = WF__SITREP__INIT;

    r.incident_id = INC;
    r.command_epoch = w->epoch;
    r.sitrep = &to;
    to.number = number;
    to.impact = impact;
    return world_do(w, who, &r.base);
}

static Wf__ListSitrepsResponse *list(struct world *w, bool all)
{
    Wf__ListSitrepsRequest r = WF__LIST_SITREPS_REQUEST__INIT;

    r.incident_id = INC;
    r.all_versions = all;
    Wf__ListSitrepsResponse *a = query(w, &r.base);
    assert_non_null(a);
    return a;
}

static void sitreps_are_numbered_and_versioned(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(sitrep(&w, "ricardo", "one"), WF_OK);
    assert_true(wf_timestamp_ms(incident(&w, INC)->next_sitrep_due_at) == w.now + 3600000);
    world_pass(&w, 60);
    assert_int_equal(sitrep(&w, "ricardo", "two"), WF_OK);
    wf_unix_ms due = wf_timestamp_ms(incident(&w, INC)->next_sitrep_due_at);
    world_pass(&w, 60);
    assert_int_equal(amend(&w, "ricardo", 1, "worse"), WF_OK);
    assert_int_equal(incident(&w, INC)->last_sitrep, 2);
    assert_true(wf_timestamp_ms(incident(&w, INC)->next_sitrep_due_at) == due);
    Wf__ListSitrepsResponse *a = list(&w, false);
    assert_int_equal(a->n_sitreps, 2);
    assert_int_equal(a->sitreps[0]->number, 2);
    assert_int_equal(a->sitreps[1]->version, 2);
    assert_string_equal(a->sitreps[1]->impact, "worse");
    assert_string_equal(a->sitreps[1]->who, "one");
    assert_int_equal(list(&w, true)->n_sitreps, 3);
    change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(amend(&w, "ricardo", 2, "late"), WF_OK);
    world_close(&w);
}

static void sitreps_are_refused(void **state)
{
    struct world w;
    Wf__PostSitrepRequest r = WF__POST_SITREP_REQUEST__INIT;
    static char longer[WF_BODY_MAX + 2];

    (void)state;
    setup(&w);
    assert_int_equal(sitrep(&w, "sam", "x"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "Ricardo");
    claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "");
    assert_int_equal(sitrep(&w, "sam", "x"), WF_OK);
    assert_int_equal(sitrep(&w, "ada", "x"), WF_OK);
    assert_int_equal(amend(&w, "tia", 1, "x"), WF_PERMISSION_DENIED);
    assert_int_equal(amend(&w, "sam", 1, ""), WF_INVALID_ARGUMENT);
    refused(&w, "NOTHING_TO_CHANGE", "sitrep 1");
    assert_int_equal(amend(&w, "sam", 1, "x"), WF_INVALID_ARGUMENT);
    assert_int_equal(amend(&w, "sam", 0, "y"), WF_NOT_FOUND);
    assert_int_equal(amend(&w, "sam", 9, "y"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_SITREP", "no sitrep 9");
    w.epoch = 3;
    assert_int_equal(sitrep(&w, "sam", "x"), WF_ABORTED);
    refused(&w, "STALE_EPOCH", "Ricardo");
    memset(longer, 'x', WF_BODY_MAX + 1);
    assert_int_equal(sitrep(&w, "ricardo", longer), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_LONG", "what_is_broken has 8193 bytes, at most 8192");
    r.incident_id = INC;
    r.what_is_broken = r.impact = r.being_done = "x";
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "who is missing");
    r.who = "x";
    r.next_due_in = SECONDS(299);
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "OUT_OF_RANGE", "must be 5m to 1d");
    world_close(&w);
}

static int64_t brief_interval_s(struct world *w)
{
    Wf__GetBriefRequest r = WF__GET_BRIEF_REQUEST__INIT;

    r.incident_id = INC;
    return ((Wf__GetBriefResponse *)query(w, &r.base))->sitrep_interval->seconds;
}

// Returns the seconds until the next sitrep, after one without an interval has followed one with 15 minutes.
static int64_t interval_after_a_short_one(int schema)
{
    struct world w;
    Wf__PostSitrepRequest r = WF__POST_SITREP_REQUEST__INIT;
    int newest = world_schema;

    world_schema = schema != 0 ? schema : newest;
    setup(&w);
    world_schema = newest;
    assert_int_equal(brief_interval_s(&w), 3600);
    r.incident_id = INC;
    r.what_is_broken = r.impact = r.being_done = r.who = "x";
    r.next_due_in = SECONDS(900);
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    world_pass(&w, 120);
    assert_int_equal(amend(&w, "ricardo", 1, "worse"), WF_OK);
    assert_int_equal(brief_interval_s(&w), 900);
    assert_int_equal(sitrep(&w, "ricardo", "two"), WF_OK);
    int64_t s = (wf_timestamp_ms(incident(&w, INC)->next_sitrep_due_at) - w.now) / 1000;
    world_close(&w);
    return s;
}

static void a_sitrep_keeps_the_previous_interval(void **state)
{
    (void)state;
    assert_int_equal(interval_after_a_short_one(0), 900);
    assert_int_equal(interval_after_a_short_one(8), 3600);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sitreps_are_numbered_and_versioned),
        cmocka_unit_test(sitreps_are_refused),
        cmocka_unit_test(a_sitrep_keeps_the_previous_interval),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
