// SPDX-License-Identifier: Apache-2.0
// The brief as a whole; each of its lists is tested with what is on it.
#include "query/incident/brief.h"

#include "state/world.h"

static void the_brief_fills_in(void **state)
{
    struct world w;
    Wf__GetBriefRequest r = WF__GET_BRIEF_REQUEST__INIT;

    (void)state;
    world_open(&w);
    assert_int_equal(declare(&w, "ricardo", "x"), WF_OK);
    sitrep(&w, "ricardo", "all of it");
    status(&w, "ricardo", WF__STATUS_KIND__ISSUE, "There is an issue.");
    for (int i = 0; i < 30; i++)
        note(&w, "sam", "noted");
    change(&w, "ricardo", WF__INCIDENT_STATE__MAJOR);
    r.incident_id = INC;
    Wf__GetBriefResponse *b = query(&w, &r.base);
    assert_non_null(b);
    assert_string_equal(b->sitrep->impact, "all of it");
    assert_string_equal(b->status->body, "There is an issue.");
    assert_int_equal(b->n_timeline, 20);
    assert_string_equal(b->timeline[19]->text, "@all: Major Incident");
    assert_string_equal(b->timeline[18]->text, "noted");
    assert_string_equal(b->timeline[18]->actor, "sam");
    assert_true(b->timeline[0]->seq < b->timeline[19]->seq);
    r.incident_id = "INC-2";
    assert_null(query(&w, &r.base));
    assert_string_equal(w.err.reason, "UNKNOWN_INCIDENT");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_brief_fills_in)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
