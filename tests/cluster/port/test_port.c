// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/port.h"

#include <string.h>

#include "check.h"
#include "cluster/port/hub.h"

// The two ends of a port, on one thread: what each sends is counted in batches.
struct ends {
    struct wf_hub hub;
    struct wf_port port;
    unsigned hub_wakes, port_wakes, taken, done, failed, moved;
};

static void wake_hub(void *ctx)
{
    ((struct ends *)ctx)->hub_wakes++;
}

static void wake_port(void *ctx)
{
    ((struct ends *)ctx)->port_wakes++;
}

static void on_done(struct wf_ask *ask)
{
    struct ends *e = ask->user;
    e->done++;
    e->failed += ask->err != NULL;
    wf_ask_free(ask);
}

// Every other command fails, and the first has a large result.
static void take(void *ctx, struct wf_ask *ask)
{
    struct ends *e = ctx;
    struct wf_err err;
    uint8_t large[1000] = {1};
    if (e->taken++ % 2) {
        wf_fail(&err, WF_UNAVAILABLE, "no");
        wf_ask_set_err(ask, &err);
    } else {
        wf_ask_set_result(ask, (struct wf_bytes){large, e->taken == 1 ? sizeof large : 5});
    }
    wf_hub_answer(ask);
}

static void open_ends(struct ends *e)
{
    memset(e, 0, sizeof *e);
    assert_int_equal(wf_hub_init(&e->hub, 1, wake_hub, e), WF_OK);
    e->hub.take = take;
    e->hub.ctx = e;
    assert_int_equal(wf_port_open(&e->port, &e->hub, wake_port, e), WF_OK);
}

static void close_ends(struct ends *e)
{
    wf_port_close(&e->port);
    wf_hub_destroy(&e->hub);
}

static void turn(struct ends *e)
{
    wf_port_send(&e->port);
    wf_hub_receive(&e->hub);
    wf_hub_send(&e->hub);
    wf_port_receive(&e->port);
}

static void what_a_turn_collects_goes_in_one_piece(void **state)
{
    Wf__TickCommand tick = WF__TICK_COMMAND__INIT;
    struct wf_command c;
    struct ends e;
    (void)state;
    open_ends(&e);
    wf_command_by_node(&c, "fra-1", "", WF__COMMAND__REQUEST_TICK, &tick);
    for (int i = 0; i < 10; i++) {
        struct wf_ask *ask = wf_ask_command(&c, on_done, &e);
        Wf__Command *same = wf__command__unpack(NULL, ask->command.len, ask->command.data);
        assert_string_equal(same->caller->name, "fra-1");
        wf__command__free_unpacked(same, NULL);
        assert_int_equal(wf_port_ask(&e.port, ask), WF_OK);
    }
    assert_int_equal(e.hub_wakes, 0);
    wf_port_send(&e.port);
    wf_port_send(&e.port); // nothing more
    assert_int_equal(e.hub_wakes, 1);
    assert_int_equal(wf_mailbox_depth(e.hub.inbox), 1);
    wf_hub_receive(&e.hub);
    assert_int_equal(e.taken, 10);
    assert_int_equal(e.done, 0);
    wf_hub_send(&e.hub);
    assert_int_equal(e.port_wakes, 1);
    wf_port_receive(&e.port);
    assert_int_equal(e.done, 10);
    assert_int_equal(e.failed, 5);
    close_ends(&e);
}

static void too_many_are_refused_but_what_is_given_back_is_taken(void **state)
{
    struct ends e;
    (void)state;
    open_ends(&e);
    for (int i = 0; i < WF_PROPOSALS_MAX; i++)
        assert_int_equal(wf_port_ask(&e.port, wf_ask_read(on_done, &e)), WF_OK);
    assert_int_equal(wf_port_ask(&e.port, wf_ask_read(on_done, &e)), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(wf_port_ask(&e.port, NULL), WF_RESOURCE_EXHAUSTED); // as without memory
    struct wf_ask *back = wf_ask_read(on_done, &e);
    back->release = true;
    assert_int_equal(wf_port_ask(&e.port, back), WF_OK);
    turn(&e);
    assert_int_equal(e.done, WF_PROPOSALS_MAX + 1);
    assert_int_equal(wf_port_ask(&e.port, wf_ask_read(on_done, &e)), WF_OK);
    turn(&e);
    close_ends(&e);
}

static void on_moved(void *ctx)
{
    ((struct ends *)ctx)->moved++;
}

static void only_subscribers_are_woken_when_entries_are_applied(void **state)
{
    struct ends e;
    struct wf_subscriber one = {.moved = on_moved, .ctx = &e}, two = one;
    (void)state;
    open_ends(&e);
    wf_hub_applied(&e.hub, 7);
    assert_int_equal(e.port.board->applied, 7);
    assert_int_equal(e.port_wakes, 0);
    wf_port_subscribe(&e.port, &one);
    wf_port_subscribe(&e.port, &two);
    wf_hub_applied(&e.hub, 8);
    assert_int_equal(e.port_wakes, 1);
    wf_port_receive(&e.port);
    assert_int_equal(e.moved, 2);
    wf_port_unsubscribe(&e.port, &two);
    wf_hub_applied(&e.hub, 9);
    wf_port_receive(&e.port);
    assert_int_equal(e.moved, 3);
    wf_port_unsubscribe(&e.port, &one);
    wf_hub_applied(&e.hub, 10);
    assert_int_equal(e.port_wakes, 2);
    close_ends(&e);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_a_turn_collects_goes_in_one_piece),
        cmocka_unit_test(too_many_are_refused_but_what_is_given_back_is_taken),
        cmocka_unit_test(only_subscribers_are_woken_when_entries_are_applied),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
