// SPDX-License-Identifier: Apache-2.0
// On-call schedules in the state.
#include "schedule_fixture.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/limits/state.h"
#include "domain/pager/time/plan.h"
#include "domain/pager/time/rota.h"

static int take(struct world *w, const char *who)
{
    Wf__TakePagerRequest r = WF__TAKE_PAGER_REQUEST__INIT;
    return world_do(w, who, &r.base);
}

static const char *newest_override(struct world *w)
{
    static char id[32];
    strcpy(id, newest_event(w)->config->override->id);
    return id;
}

static int take_back(struct world *w, const char *who, const char *id)
{
    Wf__DeleteOverrideRequest r = WF__DELETE_OVERRIDE_REQUEST__INIT;
    r.id = id;
    return world_do(w, who, &r.base);
}

// --- tests ----------------------------------------------------------------------------------------

static void turns_follow_each_other(void **state)
{
    struct world w;
    Wf__GetOnCallRequest q = WF__GET_ON_CALL_REQUEST__INIT;
    Google__Protobuf__Timestamp now;
    (void)state;
    begin(&w);
    assert_string_equal(newest_event(&w)->text, "sam made the schedule ops");
    assert_string_equal(at(&w, 0), "ricardo");
    assert_string_equal(at(&w, 7 * 24 - 1), "ricardo");
    assert_string_equal(at(&w, 7 * 24), "chris");
    assert_string_equal(at(&w, 21 * 24), "ricardo");
    assert_string_equal(at(&w, 401 * 24), ""); // nothing is known of it
    wf_timestamp_init(&now, w.now + HOURS(1));
    q.at = &now;
    Wf__GetOnCallResponse *a = query(&w, &q.base); // of all schedules
    assert_int_equal(a->n_on_call, 1);
    assert_int_equal(wf_timestamp_ms(a->on_call[0]->until), w.now + DAYS(7));
    assert_string_equal(a->on_call[0]->next[0], "chris");
    assert_int_equal(wf_timestamp_ms(a->on_call[0]->next_at), w.now + DAYS(7));
    world_close(&w);
}

static void the_days_ahead_show_own_shifts_and_gaps(void **state)
{
    struct world w;
    Wf__GetOnCallRequest q = WF__GET_ON_CALL_REQUEST__INIT;
    (void)state;
    begin(&w);
    assert_int_equal(override(&w, "sam", 2, 3, "", "ricardo"), WF_OK);
    Google__Protobuf__Timestamp now;
    wf_timestamp_init(&now, w.now);
    q.at = &now;
    q.ahead_for = "chris";
    const Wf__OnCall *o = ((Wf__GetOnCallResponse *)query(&w, &q.base))->on_call[0];
    assert_int_equal(o->n_own, 1);
    assert_int_equal(wf_timestamp_ms(o->own[0]->starts_at), w.now + DAYS(7));
    assert_int_equal(o->n_gaps, 1);
    assert_int_equal(wf_timestamp_ms(o->gaps[0]->starts_at), w.now + HOURS(2));
    world_close(&w);
}

static void a_change_of_rules_needs_its_plan(void **state)
{
    struct world w;
    struct ops o;
    struct made p;
    Wf__UpdateScheduleRequest r = WF__UPDATE_SCHEDULE_REQUEST__INIT;
    (void)state;
    begin(&w);
    uint64_t revision = w.result->seq;
    fill(&o);
    o.m.display_name = "Operations";
    r.schedule = &o.m;
    r.update_mask = MASK("display_name");
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK); // no rules
    r.update_mask = MASK("layers");
    o.layer.n_users = 2;
    assert_int_equal(world_do(&w, "sam", &r.base), WF_FAILED_PRECONDITION);
    refused(&w, "BAD_PLAN", "another node");
    w.plan = plan(&p, &o.m, revision, w.now, w.now + DAYS(400));
    assert_int_equal(world_do(&w, "sam", &r.base), WF_ABORTED); // of what it was before
    refused(&w, "STALE_REVISION", "look again");
    w.plan = plan(&p, &o.m, revision + 1, w.now, w.now + DAYS(400));
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    assert_string_equal(at(&w, 14 * 24), "ricardo");
    fill(&o);
    w.plan = plan(&p, &o.m, w.result->seq, w.now, w.now + DAYS(400));
    o.layer.n_users = 1; // the plan has more
    assert_int_equal(world_do(&w, "sam", &r.base), WF_FAILED_PRECONDITION);
    refused(&w, "BAD_PLAN", "another node");
    world_close(&w);
}

static void what_is_wrong_with_rules_is_named(void **state)
{
    struct world w;
    struct ops o;
    struct made p;
    Wf__Schedule empty = WF__SCHEDULE__INIT;
    (void)state;
    world_open(&w);
    fill(&o);
    o.layer.unit = 0;
    o.layer.n_users = 0;
    o.layer.length = WF_TURN_MAX + 1;
    w.plan = plan(&p, &empty, 0, w.now, w.now + DAYS(400));
    assert_int_equal(create(&w, "sam", &o.m), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "schedule.layers.users", 0);
    blamed(&w, 1, "schedule.layers.length", WF_TURN_MAX);
    blamed(&w, 2, "schedule.layers.unit", 0);
    fill(&o);
    o.layer.users = (const char *[]){"ricardo", "vic"};
    o.layer.n_users = 2;
    assert_int_equal(create(&w, "sam", &o.m), WF_FAILED_PRECONDITION);
    refused(&w, "RECIPIENT_ROLE", "vic has role VIEWER");
    world_close(&w);
}

static void what_is_too_much_is_named(void **state)
{
    struct world w;
    struct ops o;
    Wf__Layer *layers[WF_LAYERS_MAX + 1], second;
    Wf__Hours hours = WF__HOURS__INIT, *list[WF_HOURS_MAX + 1];
    char names[WF_LIST_MAX + 1][8];
    const char *users[WF_LIST_MAX + 1];
    (void)state;
    world_open(&w);
    fill(&o);
    hours.starts = hours.ends = "00:00";
    for (int i = 0; i <= WF_LAYERS_MAX; i++)
        layers[i] = &o.layer;
    for (int i = 0; i <= WF_HOURS_MAX; i++)
        list[i] = &hours;
    for (int i = 0; i <= WF_LIST_MAX; i++) {
        snprintf(names[i], sizeof names[i], "u%d", i);
        users[i] = names[i];
    }
    static struct made none;
    wf__schedule_plan__init(&none.m);
    o.m.layers = layers;
    o.m.n_layers = WF_LAYERS_MAX + 1;
    w.plan = &none.m;
    assert_int_equal(create(&w, "sam", &o.m), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "schedule.layers", WF_LAYERS_MAX);
    fill(&o);
    o.layer.hours = list;
    o.layer.n_hours = WF_HOURS_MAX + 1;
    w.plan = &none.m;
    assert_int_equal(create(&w, "sam", &o.m), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "schedule.layers.hours", WF_HOURS_MAX);
    fill(&o);
    o.layer.users = users;
    o.layer.n_users = WF_LIST_MAX;
    second = o.layer;
    second.users = users + 1;
    o.m.layers = (Wf__Layer *[]){&o.layer, &second};
    o.m.n_layers = 2;
    w.plan = &none.m;
    assert_int_equal(create(&w, "sam", &o.m), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_MANY", "at most 64 people");
    world_close(&w);
}

static void an_override_counts_in_its_hours(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    assert_int_equal(override(&w, "tia", 10, 12, "tia", "ricardo"), WF_OK); // of one's own
    assert_string_equal(newest_event(&w)->text,
                        "tia put tia on call instead of ricardo in ops from 2026-12-07T19:00:00Z "
                        "until 2026-12-07T21:00:00Z");
    assert_string_equal(at(&w, 9), "ricardo");
    assert_string_equal(at(&w, 10), "tia");
    assert_string_equal(at(&w, 12), "ricardo");
    assert_int_equal(override(&w, "tia", 20, 22, "chris", "ricardo"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_MANAGER", "sam owns schedule ops");
    assert_int_equal(override(&w, "sam", 20, 22, "chris", ""), WF_OK);
    assert_string_equal(at(&w, 21), "ricardo chris");
    assert_int_equal(override(&w, "sam", 30, 32, "", "ricardo"), WF_OK);
    assert_string_equal(at(&w, 31), "");
    Wf__CreateOverrideResponse *a =
        wf__create_override_response__unpack(NULL, w.result->response.len, w.result->response.data);
    assert_int_equal(a->n_gaps, 1); // the answer names it
    assert_int_equal(wf_timestamp_ms(a->gaps[0]->starts_at), w.now + HOURS(30));
    assert_int_equal(wf_timestamp_ms(a->gaps[0]->ends_at), w.now + HOURS(32));
    wf__create_override_response__free_unpacked(a, NULL);
    const char *id = newest_override(&w);
    assert_int_equal(take_back(&w, "tia", id), WF_PERMISSION_DENIED);
    assert_int_equal(take_back(&w, "sam", id), WF_OK);
    assert_string_equal(at(&w, 31), "ricardo");
    assert_int_equal(take_back(&w, "sam", id), WF_NOT_FOUND);
    assert_int_equal(override(&w, "sam", -5, -1, "chris", ""), WF_INVALID_ARGUMENT);
    refused(&w, "OUT_OF_RANGE", "must be in the future");
    world_close(&w);
}

// Behaviour 30.
static void the_second_of_two_overrides_of_the_same_hours_is_refused(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    assert_int_equal(override(&w, "sam", 10, 14, "chris", "ricardo"), WF_OK);
    const char *id = newest_override(&w);
    assert_int_equal(override(&w, "sam", 12, 16, "tia", "ricardo"), WF_ALREADY_EXISTS);
    refused(&w, "OVERLAPS", id);
    refused(&w, "OVERLAPS", "chris is on call instead of ricardo from 2026-12-07T19:00:00Z");
    assert_int_equal(override(&w, "sam", 14, 16, "tia", "ricardo"), WF_OK);
    assert_int_equal(override(&w, "sam", 12, 13, "tia", "chris"), WF_OK); // of who is on call
    assert_string_equal(at(&w, 11), "chris");
    assert_string_equal(at(&w, 12), "tia");
    assert_string_equal(at(&w, 13), "chris");
    world_close(&w);
}

static void the_pager_is_taken(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    world_pass(&w, 3600);
    assert_int_equal(take(&w, "vic"), WF_PERMISSION_DENIED);
    assert_int_equal(take(&w, "tia"), WF_OK);
    assert_string_equal(at(&w, 0), "ricardo"); // what has been stays
    assert_string_equal(at(&w, 1), "tia");
    assert_string_equal(at(&w, 7 * 24), "chris"); // until the end of the shift
    assert_int_equal(take(&w, "tia"), WF_FAILED_PRECONDITION);
    refused(&w, "ON_CALL", "already");
    world_pass(&w, 3600);
    assert_int_equal(take(&w, "ricardo"), WF_OK); // and back
    assert_string_equal(at(&w, 1), "tia");
    assert_string_equal(at(&w, 2), "ricardo");
    world_pass(&w, 3600);
    assert_int_equal(take(&w, "tia"), WF_OK);
    assert_string_equal(at(&w, 3), "tia");
    world_close(&w);
}

static void somebody_is_on_call_when_time_was_set_back(void **state)
{
    struct world w;
    struct ops o;
    (void)state;
    world_open(&w);
    assert_int_equal(wf_rfc3339_parse(BEGIN, &w.now), 0);
    w.now += DAYS(2);
    assert_int_equal(create(&w, "sam", &fill(&o)->m), WF_OK); // from an hour before
    w.now -= HOURS(5);
    assert_string_equal(at(&w, 43), "");
    world_tick(&w);
    assert_int_equal(newest_event(&w)->cluster->action, WF__CLUSTER_ACTION__CLOCK_SET_BACK);
    assert_string_equal(at(&w, 43), "ricardo");
    assert_int_equal(take(&w, "tia"), WF_OK);
    assert_string_equal(at(&w, 43), "tia");
    world_close(&w);
}

static void more_overrides_than_can_be_come_back_with_the_time(void **state)
{
    struct world w;
    char name[16];
    (void)state;
    begin(&w);
    for (int i = 0; i < WF_PEOPLE_MAX; i++) {
        snprintf(name, sizeof name, "u%d", i);
        assert_int_equal(set_user(&w, "ada", name, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                         WF_OK);
        assert_int_equal(override(&w, "sam", 0, 1, name, "ricardo"), WF_OK);
        world_pass(&w, 3600);
    }
    w.now -= HOURS(WF_PEOPLE_MAX);
    world_tick(&w);
    assert_string_equal(at(&w, 1), "u1");
    assert_string_equal(at(&w, WF_PEOPLE_MAX - 1), "ricardo");
    world_close(&w);
}

static void hours_are_offered_and_swapped(void **state)
{
    struct world w;
    Wf__OfferShiftRequest r = WF__OFFER_SHIFT_REQUEST__INIT;
    Wf__AcceptShiftRequest yes = WF__ACCEPT_SHIFT_REQUEST__INIT;
    Wf__TimeSpan back = WF__TIME_SPAN__INIT;
    Google__Protobuf__Timestamp a, b, c, d;
    (void)state;
    begin(&w);
    wf_timestamp_init(&a, w.now + DAYS(1));
    wf_timestamp_init(&b, w.now + DAYS(2));
    wf_timestamp_init(&c, w.now + DAYS(8));
    wf_timestamp_init(&d, w.now + DAYS(9));
    r.schedule = "ops";
    r.starts_at = &a;
    r.ends_at = &b;
    r.to = "chris";
    back.starts_at = &c;
    back.ends_at = &d;
    r.in_return = &back;
    assert_int_equal(world_do(&w, "tia", &r.base), WF_FAILED_PRECONDITION);
    refused(&w, "NOT_ON_CALL", "tia is not on call");
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    yes.id = newest_override(&w);
    assert_string_equal(at(&w, 30), "ricardo"); // an offer changes nothing
    assert_int_equal(world_do(&w, "tia", &yes.base), WF_FAILED_PRECONDITION);
    refused(&w, "NO_OFFER", "chris");
    assert_int_equal(world_do(&w, "chris", &yes.base), WF_OK);
    assert_string_equal(at(&w, 30), "chris");
    assert_string_equal(at(&w, 8 * 24 + 1), "ricardo");
    assert_string_equal(at(&w, 9 * 24 + 1), "chris");
    assert_int_equal(world_do(&w, "chris", &yes.base), WF_FAILED_PRECONDITION);
    world_close(&w);
}

static void an_offer_counts_from_when_it_is_accepted(void **state)
{
    struct world w;
    Wf__OfferShiftRequest r = WF__OFFER_SHIFT_REQUEST__INIT;
    Wf__AcceptShiftRequest yes = WF__ACCEPT_SHIFT_REQUEST__INIT;
    Google__Protobuf__Timestamp until;
    (void)state;
    begin(&w);
    wf_timestamp_init(&until, w.now + DAYS(8));
    r.schedule = "ops";
    r.ends_at = &until;
    assert_int_equal(world_do(&w, "chris", &r.base), WF_OK);
    yes.id = newest_override(&w);
    assert_int_equal(take(&w, "chris"), WF_OK);
    assert_int_equal(world_do(&w, "tia", &yes.base), WF_OK);
    assert_string_equal(at(&w, 1), "tia");
    world_close(&w);
}

static void who_loses_access_leaves_the_shifts_in_the_same_command(void **state)
{
    struct world w;
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;
    (void)state;
    begin(&w);
    r.name = "chris";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_string_equal(newest_event(&w)->text,
                        "Ada removed chris and revoked their tokens; still named by schedule ops; "
                        "nobody is on call in ops from 2026-12-14T09:00:00Z until "
                        "2026-12-21T09:00:00Z");
    assert_string_equal(at(&w, 7 * 24), "");
    assert_int_equal(set_user(&w, "ada", "tia", 0, WF__ROLE__VIEWER), WF_OK); // sees, cannot act
    assert_non_null(strstr(newest_event(&w)->text, "nobody is on call in ops from 2026-12-21"));
    assert_string_equal(at(&w, 14 * 24), "");
    assert_int_equal(set_user(&w, "ada", "tia", 0, WF__ROLE__RESPONDER), WF_OK);
    assert_string_equal(at(&w, 14 * 24), "tia");
    world_close(&w);
}

static void who_took_the_pager_keeps_it_when_the_one_before_is_gone(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    assert_int_equal(override(&w, "tia", 0, 10, "tia", "ricardo"), WF_OK);
    assert_int_equal(override(&w, "chris", 0, 5, "chris", "tia"), WF_OK);
    assert_int_equal(set_user(&w, "ada", "tia", 0, WF__ROLE__VIEWER), WF_OK);
    assert_string_equal(at(&w, 1), "chris");
    assert_string_equal(at(&w, 6), "ricardo"); // what tia did not give on
    assert_int_equal(override(&w, "sam", 6, 7, "sam", "ricardo"), WF_OK);
    assert_string_equal(at(&w, 6), "sam");
    assert_int_equal(set_user(&w, "ada", "chris", 0, WF__ROLE__VIEWER), WF_OK);
    assert_string_equal(at(&w, 1), "ricardo");
    assert_string_equal(at(&w, 14 * 24), ""); // tia's own turn
    world_close(&w);
}

static void who_covered_and_is_gone_leaves_who_was_covered(void **state)
{
    struct world w;
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;
    (void)state;
    begin(&w);
    assert_int_equal(take(&w, "tia"), WF_OK);
    assert_string_equal(at(&w, 1), "tia");
    r.name = "tia";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_string_equal(at(&w, 1), "ricardo");
    assert_non_null(strstr(newest_event(&w)->text, "nobody is on call in ops from 2026-12-21"));
    world_close(&w);
}

static void who_is_in_very_many_schedules_leaves_them_in_steps(void **state)
{
    struct world w;
    struct ops o;
    char name[16];
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;
    (void)state;
    world_open(&w);
    assert_int_equal(wf_rfc3339_parse(BEGIN, &w.now), 0);
    for (int i = 0; i <= 2 * WF_SHIFTS_STEP; i++) {
        fill(&o);
        snprintf(name, sizeof name, i < 2 * WF_SHIFTS_STEP ? "a%d" : "ops", i);
        o.m.name = name;
        assert_int_equal(create(&w, "sam", &o.m), WF_OK);
    }
    r.name = "ricardo";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_non_null(strstr(newest_event(&w)->text, "and in 17 more schedules"));
    world_tick(&w); // a tick does no more of them than the command
    assert_string_equal(at(&w, 1), "ricardo");
    assert_true(wf_state_next_due(w.s) <= w.now);
    world_tick(&w);
    assert_string_equal(at(&w, 1), "");
    world_close(&w);
}

static int extend(struct world *w, const Wf__Schedule *s, uint64_t revision, const char *zones,
                  wf_unix_ms from, wf_unix_ms until)
{
    static struct made p;
    Wf__ExtendScheduleCommand c = WF__EXTEND_SCHEDULE_COMMAND__INIT;
    c.schedule = s->name;
    c.plan = plan(&p, s, revision, from, until);
    c.plan->time_zones = zones;
    return world_node(w, &c.base);
}

static void the_horizon_moves_on_each_day(void **state)
{
    struct world w;
    struct ops o;
    const Wf__Schedule *wanted;
    const Wf__SchedulePlan *old;
    (void)state;
    begin(&w);
    uint64_t revision = w.result->seq, events = wf_state_last_seq(w.s);
    wf_unix_ms end = w.now + DAYS(400);
    fill(&o);
    assert_false(wf_state_plan_wanted(w.r, "", &wanted, &old));
    world_pass(&w, 24 * 3600);
    assert_true(wf_state_next_due(w.s) <= w.now);
    world_tick(&w);
    assert_true(wf_state_plan_wanted(w.r, "", &wanted, &old));
    assert_string_equal(wanted->name, "ops");
    assert_int_equal((wf_unix_ms)old->ends * WF_MINUTE_MS, end);
    assert_int_equal(extend(&w, &o.m, revision, "2025b", end, end + DAYS(1)),
                     WF_FAILED_PRECONDITION);
    refused(&w, "OLD_TIME_ZONES", "2026a");
    assert_int_equal(extend(&w, &o.m, revision, "2026a", end - DAYS(1), end + DAYS(1)),
                     WF_ABORTED); // it only appends
    assert_int_equal(extend(&w, &o.m, revision + 1, "2026a", end, end + DAYS(1)), WF_ABORTED);
    assert_string_equal(at(&w, 400 * 24 + 1), "");
    assert_int_equal(extend(&w, &o.m, revision, "2026a", end, end + DAYS(1)), WF_OK);
    assert_string_equal(at(&w, 400 * 24 + 1), "ricardo");
    assert_string_equal(at(&w, 7 * 24), "chris");
    assert_false(wf_state_plan_wanted(w.r, "", &wanted, &old));
    assert_int_equal(wf_state_last_seq(w.s), events); // a day like any other
    assert_int_equal(extend(&w, &o.m, revision, "2026a", end, end + DAYS(1)), WF_ABORTED);
    world_close(&w);
}

static void turns_go_on_after_an_extension_from_the_future(void **state)
{
    struct world w;
    struct ops o;
    (void)state;
    begin(&w);
    uint64_t revision = w.result->seq;
    wf_unix_ms end = w.now + DAYS(400);
    w.now += DAYS(7) + HOURS(1);
    assert_int_equal(extend(&w, &fill(&o)->m, revision, "2026a", end, end + DAYS(7)), WF_OK);
    w.now -= HOURS(25);
    world_tick(&w);
    assert_string_equal(at(&w, 7 * 24 - 1), "ricardo");
    assert_string_equal(at(&w, 7 * 24), "chris");
    world_close(&w);
}

static void newer_time_zones_say_what_they_move(void **state)
{
    struct world w;
    struct ops o;
    (void)state;
    begin(&w);
    uint64_t revision = w.result->seq;
    wf_unix_ms end = w.now + DAYS(400);
    fill(&o);
    assert_int_equal(extend(&w, &o.m, revision, "2026b", w.now, end + DAYS(1)), WF_OK);
    assert_int_equal(wf_state_last_seq(w.s), revision); // nothing
    o.layer.first_handover = "2026-12-07T08:00";        // as if the clocks were ahead by an hour
    assert_int_equal(extend(&w, &o.m, revision, "2026c", w.now, end + DAYS(2)), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Time zones of 2026c moved hand-overs of ops, the "
                                                "first one on 2026-12-14T08:00:00Z");
    assert_string_equal(at(&w, 7 * 24 - 1), "chris");
    world_close(&w);
}

static void shifts_that_end_soon_are_an_alarm(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    for (int day = 0; day < 375 && newest_event(&w)->what_case == WF__EVENT__WHAT_CONFIG; day++) {
        world_pass(&w, 24 * 3600);
        world_tick(&w);
    }
    assert_int_equal(newest_event(&w)->cluster->action, WF__CLUSTER_ACTION__SHIFTS_END);
    assert_non_null(strstr(newest_event(&w)->text, "known until 2028-01-11T09:00:00Z only"));
    assert_string_equal(at(&w, 371 * 24), "tia"); // and still told
    world_close(&w);
}

static void a_schedule_goes_with_all_it_has(void **state)
{
    struct world w;
    Wf__DeleteScheduleRequest r = WF__DELETE_SCHEDULE_REQUEST__INIT;
    struct ops o;
    (void)state;
    begin(&w);
    assert_int_equal(override(&w, "sam", 0, 5, "chris", "ricardo"), WF_OK);
    r.name = "ops";
    assert_int_equal(world_do(&w, "tia", &r.base), WF_PERMISSION_DENIED);
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    assert_int_equal(take(&w, "tia"), WF_INVALID_ARGUMENT);
    assert_int_equal(create(&w, "sam", &fill(&o)->m), WF_OK);
    assert_string_equal(at(&w, 1), "ricardo");
    world_close(&w);
}

static void only_so_many_that_have_ended_are_kept(void **state)
{
    struct world w;
    Wf__GetShiftsRequest q = WF__GET_SHIFTS_REQUEST__INIT;
    Google__Protobuf__Timestamp from, until;
    (void)state;
    begin(&w);
    wf_timestamp_init(&from, w.now);
    for (int i = 0; i < WF_OVERRIDES_KEPT + 10; i++) {
        assert_int_equal(override(&w, "sam", 0, 1, "chris", ""), WF_OK);
        world_pass(&w, 3600);
    }
    wf_timestamp_init(&until, w.now);
    q.schedule = "ops";
    q.starts_at = &from;
    q.ends_at = &until;
    Wf__GetShiftsResponse *a = query(&w, &q.base);
    assert_in_range(a->n_overrides, WF_OVERRIDES_KEPT, WF_OVERRIDES_KEPT + 1);
    assert_string_equal(at(&w, 1), "ricardo chris"); // what has been does not change
    world_close(&w);
}

static void one_responder_leaves_overrides_for_the_others(void **state)
{
    struct world w;
    int n = 0;
    (void)state;
    begin(&w);
    while (override(&w, "chris", 2 * n + 1, 2 * n + 2, "chris", "ricardo") == WF_OK)
        n++;
    assert_int_equal(n, WF_OVERRIDES_MAX / 2);
    refused(&w, "TOO_MANY", "cancel some");
    assert_int_equal(take(&w, "tia"), WF_OK);
    world_close(&w);
}

static void there_are_only_so_many_overrides(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    for (int i = 0; i < WF_OVERRIDES_MAX; i++)
        assert_int_equal(override(&w, "sam", 2 * i + 1, 2 * i + 2, "chris", "ricardo"), WF_OK);
    assert_int_equal(override(&w, "sam", 130, 131, "chris", "ricardo"), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "edit its layers");
    assert_int_equal(take(&w, "tia"), WF_RESOURCE_EXHAUSTED);
    world_pass(&w, 2 * 3600); // one has ended
    assert_int_equal(take(&w, "tia"), WF_OK);
    world_close(&w);
}

static off_t size_after_reopening(struct world *w)
{
    char path[128];
    struct stat file;
    world_reopen(w);
    snprintf(path, sizeof path, "%s/state.db", w->dir);
    assert_int_equal(stat(path, &file), 0);
    return file.st_size;
}

// A thousand shifts with 33 people each: their names alone would be 2 MB, written at each change.
static void large_crews_take_little_room(void **state)
{
    enum { MORE = 32 };
    char names[2 * MORE][WF_USER_NAME_MAX + 1];
    const char *users[MORE];
    struct world w;
    struct ops o;
    (void)state;
    world_open_dir(&w);
    assert_int_equal(wf_rfc3339_parse(BEGIN, &w.now), 0);
    for (int i = 0; i < 2 * MORE; i++) {
        snprintf(names[i], sizeof names[i], "u%060d", i);
        assert_int_equal(set_user(&w, "ada", names[i], WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                         WF_OK);
        users[i % MORE] = names[i];
    }
    off_t before = size_after_reopening(&w);
    fill(&o)->layer.users = users;
    o.layer.n_users = MORE;
    o.layer.unit = WF__TURN_UNIT__HOUR;
    o.layer.length = 10;
    assert_int_equal(create(&w, "sam", &o.m), WF_OK);
    for (int i = 0; i < MORE; i++) {
        world_pass(&w, 3600);
        assert_int_equal(override(&w, "sam", 0, 390 * 24, names[i], ""), WF_OK);
    }
    off_t growth = size_after_reopening(&w) - before;
    assert_string_equal(at(&w, 0), users[0]);
    assert_string_equal(at(&w, 1) + strlen(users[0]) + 1, names[0]);
    world_close(&w);
    assert_in_range(growth, 1, 512 * 1024);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turns_follow_each_other),
        cmocka_unit_test(the_days_ahead_show_own_shifts_and_gaps),
        cmocka_unit_test(a_change_of_rules_needs_its_plan),
        cmocka_unit_test(what_is_wrong_with_rules_is_named),
        cmocka_unit_test(what_is_too_much_is_named),
        cmocka_unit_test(an_override_counts_in_its_hours),
        cmocka_unit_test(the_second_of_two_overrides_of_the_same_hours_is_refused),
        cmocka_unit_test(the_pager_is_taken),
        cmocka_unit_test(somebody_is_on_call_when_time_was_set_back),
        cmocka_unit_test(more_overrides_than_can_be_come_back_with_the_time),
        cmocka_unit_test(hours_are_offered_and_swapped),
        cmocka_unit_test(an_offer_counts_from_when_it_is_accepted),
        cmocka_unit_test(who_loses_access_leaves_the_shifts_in_the_same_command),
        cmocka_unit_test(who_took_the_pager_keeps_it_when_the_one_before_is_gone),
        cmocka_unit_test(who_covered_and_is_gone_leaves_who_was_covered),
        cmocka_unit_test(who_is_in_very_many_schedules_leaves_them_in_steps),
        cmocka_unit_test(the_horizon_moves_on_each_day),
        cmocka_unit_test(newer_time_zones_say_what_they_move),
        cmocka_unit_test(shifts_that_end_soon_are_an_alarm),
        cmocka_unit_test(a_schedule_goes_with_all_it_has),
        cmocka_unit_test(only_so_many_that_have_ended_are_kept),
        cmocka_unit_test(turns_go_on_after_an_extension_from_the_future),
        cmocka_unit_test(one_responder_leaves_overrides_for_the_others),
        cmocka_unit_test(there_are_only_so_many_overrides),
        cmocka_unit_test(large_crews_take_little_room),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
