// SPDX-License-Identifier: Apache-2.0
// The pager's behaviours under faults. Three real senders work on the rig's state, and this file
// plays the network and a webhook's receiver. So the rig's messages are the committed intents here,
// and `heard` is what has arrived. tests/sim and chaos/ do the same with whole nodes.
#include <stdio.h>
#include <string.h>

#include "delivery/notify/courier.h"
#include "delivery/notify/sender.h"
#include "paging_rig.h"
#include "cluster/port/hub.h"

// How far an attempt gets at a node.
enum point { COMMITTED, REQUESTED, ARRIVED, ANSWERED, PROPOSED, RECORDED };

struct wf_trip {
    wf_trip_fn *done; // NULL: none is under way
    void *ctx;
    wf_unix_ms ends;
    bool labelled, left;
};

static struct node {
    uv_loop_t loop; // first: the courier finds its node by it
    const char *name;
    struct wf_hub hub;
    struct wf_port port;
    struct wf_sender *sender; // NULL: the node is dead
    struct wf_trip trip;
    enum point reaches;
    int status;            // with which the receiver answers it
    uint8_t proposed[512]; // an outcome that is on the log, and not committed
    size_t proposed_len;
} nodes[3], *const fra = nodes;

static char heard[200]; // "0 fra; 10 iad repeat; "

static int now(void)
{
    return (int)((rig.w.now - rig.began) / 1000);
}

struct wf_courier *wf_courier_new(uv_loop_t *loop, const char *ca)
{
    (void)ca;
    return (void *)loop;
}

void wf_courier_close(struct wf_courier *c)
{
    (void)c;
}

void wf_trip_call_off(struct wf_trip *t)
{
    t->ends = t->left ? t->ends : 0;
}

struct wf_trip *wf_courier_send(struct wf_courier *c, const struct wf_dispatch *e, unsigned ms,
                                wf_trip_fn *done, void *ctx)
{
    struct node *n = (void *)c;
    const struct message *intent;

    ok(NULL, "token_use", " "); // lets the rig see new intents
    do                          // each request uses up an intent that names its node and its key
        assert_non_null(intent = next_message());
    while (!strstr(intent->way, n->name));
    assert_non_null(strstr(e->body, intent->key));
    n->trip = (struct wf_trip){done, ctx, rig.w.now + ms,
                               strstr(e->body, "may be a repeat") != NULL, false};
    return &n->trip;
}

static void carry(struct node *n)
{
    struct wf_trip *t = &n->trip;
    size_t at = strlen(heard);

    if (n->reaches >= ARRIVED && !t->left && n->status != 503)
        snprintf(heard + at, sizeof heard - at, "%d %s%s; ", now(), n->name,
                 t->labelled ? " repeat" : "");
    t->left = n->reaches >= ARRIVED;
    if (n->reaches < ANSWERED && rig.w.now < t->ends)
        return;
    t->done(t->ctx,
            &(struct wf_dispatch_end){.left = t->left,
                                      .status = n->status,
                                      .failure = n->reaches < ANSWERED ? "timed out" : NULL});
    t->done = NULL;
}

static void take(void *node, struct wf_ask *ask)
{
    struct node *n = node;

    if (ask->kind == WF_ASK_READ)
        ask->index = wf_state_applied(rig.w.s);
    else if (n->reaches == PROPOSED)
        memcpy(n->proposed, ask->command.data, n->proposed_len = ask->command.len);
    else if (n->reaches != ANSWERED)
        assert_int_equal(world_apply(&rig.w, ask->command.data, ask->command.len), WF_OK);
    wf_hub_answer(ask);
}

static void turn(struct node *n)
{
    if (!n->sender || n->reaches == COMMITTED)
        return;
    n->hub.board.time_base = rig.w.now - (int64_t)(wf_clock_mono_ns() / 1000000);
    wf_hub_pages(&n->hub, wf_state_pages(rig.w.s));
    wf_sender_beat(n->sender);
    wf_sender_turn(n->sender);
    if (n->trip.done)
        carry(n);
    wf_port_send(&n->port);
    wf_hub_receive(&n->hub);
    wf_hub_send(&n->hub);
    wf_port_receive(&n->port);
}

static void run_until(int end)
{
    for (int s = now(); s <= end; s++) {
        until(s);
        for (int i = 0; i < 9; i++)
            turn(&nodes[i % 3]);
    }
}

static void wake(void *ctx)
{
    (void)ctx;
}

static void start(struct node *n, const char *name)
{
    n->name = name;
    n->reaches = RECORDED;
    n->status = 200;
    n->trip.done = NULL;
    assert_int_equal(wf_hub_init(&n->hub, 1, wake, NULL), WF_OK);
    n->hub.take = take;
    n->hub.ctx = n;
    assert_int_equal(wf_port_open(&n->port, &n->hub, wake, NULL), WF_OK);
    n->sender = wf_sender_new(&(struct wf_sender_options){
        .loop = &n->loop, .port = &n->port, .reader = rig.w.r, .node = name});
    turn(n);
}

static void kill_node(struct node *n)
{
    if (!n->sender)
        return;
    wf_sender_close(n->sender);
    wf_port_close(&n->port);
    wf_hub_destroy(&n->hub);
    n->sender = NULL;
}

static const char *left_to_the_senders(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

// sam is paged by a webhook, and fra leads.
static void begin(void)
{
    ok("ada", "create_provider",
       "'provider':{'name':'hook','channel':'CHANNEL_WEBHOOK','url':'https://h'}");
    contact("sam", "WEBHOOK", "");
    steps(STEP("sam", 86400));
    rig.outcome = left_to_the_senders;
    heard[0] = '\0';
    for (int i = 0; i < 3; i++)
        start(&nodes[i], (const char *[]){"fra", "iad", "syd"}[i]);
}

// Asserts all that has arrived, and leaves a new rig.
static void end(const char *expected)
{
    run_until(now() + 30);
    for (int i = 0; i < 3; i++)
        kill_node(&nodes[i]);
    assert_string_equal(heard, expected);
    rig_close(NULL);
    rig_open(NULL);
}

static void b39_the_leader_is_killed_at_every_point(void **state)
{
    (void)state;
    static const char *const expected[][2] = {
        // if it stays away, and if it is back after two seconds
        [COMMITTED] = {"10 iad repeat; ", "2 iad repeat; "},
        [REQUESTED] = {"10 iad repeat; ", "2 iad repeat; "},
        [ARRIVED] = {"0 fra; 10 iad repeat; ", "0 fra; 2 iad repeat; "},
        [ANSWERED] = {"0 fra; 10 iad repeat; ", "0 fra; 2 iad repeat; "},
        [PROPOSED] = {"0 fra; ", "0 fra; "},
        [RECORDED] = {"0 fra; ", "0 fra; "},
    };
    for (enum point point = COMMITTED; point <= RECORDED; point++)
        for (int back = 0; back < 2; back++) {
            begin();
            fra->reaches = point;
            fire("a");
            run_until(0);
            kill_node(fra);
            rig.leader = "iad";
            run_until(2);
            if (point == PROPOSED) // the new leader has the entry; without it, this is ANSWERED
                world_apply(&rig.w, fra->proposed, fra->proposed_len);
            if (back)
                start(fra, "fra");
            run_until(10);
            assert_int_equal(recorded("hook may have it"), point < PROPOSED);
            end(expected[point][back]);
        }
}

static void b40_the_receiver_agrees_with_the_ledger(void **state)
{
    (void)state;
    begin();
    fra->status = 503;
    fire("a");
    fra->reaches = ARRIVED; // the others see the attempt while its answer takes a moment
    run_until(0);
    fra->reaches = RECORDED;
    run_until(1);
    fra->status = 500; // a lie: it has the page
    run_until(20);
    assert_int_equal(recorded("ALT-1 to sam by WEBHOOK: fra sends"), 2);
    assert_int_equal(recorded("ALT-1 to sam by WEBHOOK: iad sends through hook, may be a repeat"),
                     1);
    assert_int_equal(recorded("hook cannot take it now (HTTP 503)"), 1);
    assert_int_equal(recorded("hook may have it (HTTP 500)"), 1);
    assert_int_equal(recorded("hook has taken it (HTTP 200)"), 1);
    end("2 fra; 2 iad repeat; ");
}

static void b41_a_step_waits_for_a_new_leader_and_no_longer(void **state)
{
    (void)state;
    begin();
    steps(STEP("sam", 100) "," STEP("sam", 100) "," STEP("sam", 86400));
    fire("a");
    run_until(99);
    kill_node(fra);
    rig.leader = "syd";
    stall_until(102);
    run_until(200);
    end("0 fra; 102 syd; 200 syd; ");
}

static void b42_the_leader_loses_the_internet(void **state)
{
    (void)state;
    begin();
    fra->reaches = REQUESTED;
    fire("a");
    run_until(15);
    assert_non_null(strstr(heard, " iad; "));
    assert_int_equal(recorded("hook was not reached (timed out)"), 1);
    heard[0] = '\0';
    run_until(100);
    fire("b"); // does not wait for fra again
    end("100 iad; ");
}

// The storm has 200 services, and sam is on call for three of them. b43_a_storm gives him all.
static void b43_a_small_share_of_a_storm_is_three_messages_too(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    for (int i = 0; i < 3; i++)
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p'}", i);
    for (int i = 0; i < 150; i++)
        ok("ada", "trigger_alert", "'service':'s%d'", i % 3);
    until(600);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-2+49");
    got("120 sam SMS ALT-3+98");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(b39_the_leader_is_killed_at_every_point),
        PAGING_TEST(b40_the_receiver_agrees_with_the_ledger),
        PAGING_TEST(b41_a_step_waits_for_a_new_leader_and_no_longer),
        PAGING_TEST(b42_the_leader_loses_the_internet),
        PAGING_TEST(b43_a_small_share_of_a_storm_is_three_messages_too),
    };
    if (argc > 1) // paging_mutants.py
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
