// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/scout.h"

#include <string.h>

#include "check.h"
#include "pair_link.h"

struct world {
    struct board *board;
    struct board_host self, there;
    struct wf_dialer dialer; // counts
    struct wf_scout scout;
    unsigned dials, found;
};

static void ignore_close(void *ctx, struct wf_link *link, const struct wf_err *why)
{
    (void)ctx;
    (void)link;
    (void)why;
}

static void accept_link(void *ctx, struct wf_link *link, const char *peer)
{
    static const struct wf_link_events events = {.on_close = ignore_close};
    (void)ctx;
    (void)peer;
    link->events = &events;
}

static struct wf_link *dial(void *ctx, const char *address, const char *name,
                            const struct wf_link_events *events, void *events_ctx)
{
    struct world *w = ctx;
    w->dials++;
    return w->self.dialer.dial(w->self.dialer.ctx, address, name, events, events_ctx);
}

static const char *next(void *ctx, const char **name)
{
    (void)ctx;
    *name = "syd-1";
    return "syd:1";
}

static void found(void *ctx, struct wf_link *link, const char *name, const char *address)
{
    struct world *w = ctx;
    (void)link;
    assert_string_equal(name, "syd-1");
    assert_string_equal(address, "syd:1");
    w->found++;
}

static int setup(void **state)
{
    struct world *w = calloc(1, sizeof *w);
    w->board = board_new();
    w->self = (struct board_host){.address = "fra:1", .name = "fra-1", .accept = accept_link};
    w->there = (struct board_host){.address = "syd:1", .name = "syd-2", .accept = accept_link};
    board_add(w->board, &w->self);
    board_add(w->board, &w->there);
    w->dialer = (struct wf_dialer){.ctx = w, .dial = dial};
    wf_scout_start(&w->scout, board_env(w->board), &w->dialer, next, found, NULL, w);
    *state = w;
    return 0;
}

static int teardown(void **state)
{
    struct world *w = *state;
    wf_scout_stop(&w->scout);
    board_turn(w->board, 0);
    board_free(w->board);
    free(w);
    return 0;
}

// After a recovery from lost quorum all members looked for the lost ones each second, for ever,
// also where a new node had taken the place of one.
static void where_another_node_is_it_looks_rarely(void **state)
{
    struct world *w = *state;
    board_turn(w->board, 60000);
    w->dials = 0;
    board_turn(w->board, 64000);
    assert_in_range(w->dials, 3, 5);
    assert_int_equal(w->found, 0);
    w->there.name = "syd-1"; // it is put right
    board_turn(w->board, 17000);
    assert_true(w->found > 0);
}

static void where_nobody_is_it_looks_each_second(void **state)
{
    struct world *w = *state;
    w->there.down = true;
    board_turn(w->board, 60000);
    assert_in_range(w->dials, 55, 60);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(where_another_node_is_it_looks_rarely, setup, teardown),
        cmocka_unit_test_setup_teardown(where_nobody_is_it_looks_each_second, setup, teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
