// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/overview.h"

#include "state/world.h"

static Wf__GetOverviewResponse *overview(struct world *w)
{
    static Wf__GetOverviewRequest r = WF__GET_OVERVIEW_REQUEST__INIT;

    return query(w, &r.base);
}

static void open_incidents_come_with_their_newest_words(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    Wf__GetOverviewResponse *o = overview(&w);
    assert_int_equal(o->n_open + o->n_resolved, 0);
    assert_int_equal(o->command_role, WF__ROLE__RESPONDER);
    declare(&w, "ricardo", "first");
    declare(&w, "ricardo", "second");
    sitrep(&w, "ricardo", "older");
    sitrep(&w, "ricardo", "newer");
    status(&w, "ricardo", WF__STATUS_KIND__INVESTIGATING, "We look.");
    status(&w, "ricardo", WF__STATUS_KIND__ISSUE, "There is an issue.");
    command_role(&w, "ada", WF__ROLE__COMMANDER);
    o = overview(&w);
    assert_int_equal(o->n_open, 2);
    assert_false(o->more_open);
    assert_string_equal(o->open[0]->incident->title, "second");
    assert_null(o->open[0]->sitrep);
    assert_null(o->open[0]->status);
    assert_string_equal(o->open[1]->incident->title, "first");
    assert_string_equal(o->open[1]->sitrep->impact, "newer");
    assert_string_equal(o->open[1]->status->body, "There is an issue.");
    assert_int_equal(o->command_role, WF__ROLE__COMMANDER);
    change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED);
    o = overview(&w);
    assert_int_equal(o->n_open, 1);
    assert_int_equal(o->n_resolved, 1);
    assert_string_equal(o->resolved[0]->title, "first");
    world_close(&w);
}

static void the_newest_hundred_are_shown(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    for (int i = 0; i < 100; i++)
        assert_int_equal(declare(&w, "ricardo", "x"), WF_OK);
    assert_false(overview(&w)->more_open);
    declare(&w, "ricardo", "newest");
    Wf__GetOverviewResponse *o = overview(&w);
    assert_true(o->more_open);
    assert_int_equal(o->n_open, 100);
    assert_string_equal(o->open[0]->incident->title, "newest");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(open_incidents_come_with_their_newest_words),
        cmocka_unit_test(the_newest_hundred_are_shown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
