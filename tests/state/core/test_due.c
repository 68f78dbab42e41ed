// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>

#include "base/limits/state.h"
#include "state/core/machine.h"

static const char *id_of(int i)
{
    static char id[16];

    snprintf(id, sizeof id, "INC-%d", i);
    return id;
}

static void offer_scribe(struct world *w, int incident)
{
    Wf__OfferRoleRequest r = WF__OFFER_ROLE_REQUEST__INIT;

    r.incident_id = id_of(incident);
    r.role = WF__INCIDENT_ROLE__SCRIBE;
    r.to = "tia";
    assert_int_equal(world_do(w, "ricardo", &r.base), WF_OK);
}

static void claim_command(struct world *w, int incident)
{
    Wf__ClaimRoleRequest r = WF__CLAIM_ROLE_REQUEST__INIT;

    r.incident_id = id_of(incident);
    r.role = WF__INCIDENT_ROLE__COMMANDER;
    r.reason = "gone";
    assert_int_equal(world_do(w, "chris", &r.base), WF_OK);
}

// Whoever makes many offers lapse at once must not keep every node busy, nor fill its memory, with
// one command.
static void what_falls_due_together_is_settled_in_steps(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    for (int i = 1; i <= WF_DUE_STEP + 1; i++) {
        assert_int_equal(declare(&w, "ricardo", "prices are wrong"), WF_OK);
        offer_scribe(&w, i);
    }
    world_pass(&w, WF_OFFER_S_DEFAULT);
    uint64_t events = count_events(&w);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), events + WF_DUE_STEP / 2); // each offer costs a notice too
    assert_true(wf_state_next_due(w.s) <= w.now);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), events + WF_DUE_STEP + 1);
    assert_true(wf_state_next_due(w.s) > w.now);
    world_close(&w);
}

// Nor does an admin who takes somebody's access, however many roles of theirs are claimed.
static void claims_on_who_lost_access_hold_in_steps(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    for (int i = 1; i <= WF_DUE_STEP + 1; i++) {
        assert_int_equal(declare(&w, "ricardo", "prices are wrong"), WF_OK);
        claim_command(&w, i);
    }
    uint64_t events = count_events(&w);
    assert_int_equal(set_user(&w, "ada", "ricardo", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(set_user(&w, "ada", "vic", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(count_events(&w), events + 2);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), events + 2 + WF_DUE_STEP);
    assert_string_equal(incident(&w, INC)->commander, "chris");
    assert_true(wf_state_next_due(w.s) <= w.now);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), events + 2 + WF_DUE_STEP + 1);
    assert_true(wf_state_next_due(w.s) > w.now);
    world_close(&w);
}

// In the order of times, whatever the incidents' numbers are.
static void what_is_due_first_is_settled_first(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    declare(&w, "ricardo", "y");
    offer_scribe(&w, 2);
    world_pass(&w, 1);
    offer_scribe(&w, 1);
    world_pass(&w, WF_OFFER_S_DEFAULT);
    uint64_t events = count_events(&w);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), events + 2);
    assert_string_equal(newest_event(&w)->incident_id, "INC-1");
    world_close(&w);
}

// The file is damaged, or of another program: the node goes no further.
static void what_is_of_no_kind_is_damage(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    wf_db_exec(&w.s->db, "INSERT INTO due(kind, id, at) VALUES(98, 'x', 1)");
    struct wf_bytes tick = wf_state_tick(w.s), result;
    assert_int_equal(world_batch(&w, &tick, 1, &result), WF_DATA_LOSS);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_falls_due_together_is_settled_in_steps),
        cmocka_unit_test(claims_on_who_lost_access_hold_in_steps),
        cmocka_unit_test(what_is_due_first_is_settled_first),
        cmocka_unit_test(what_is_of_no_kind_is_damage),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
