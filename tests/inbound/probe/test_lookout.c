// SPDX-License-Identifier: Apache-2.0
// Three probe schedulers with thousands of probes, in simulated time. The linker replaces the checks,
// the state and the log. Notes pass through the real queues.
#include "inbound/probe/lookout.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "cluster/port/hub.h"
#include "inbound/probe/poll.h"
#include "state/probes/probe.h"
#include "state/probes/vital.h"

enum { NODES = 3, PROBES = 5000, BEAT_MS = 50 };

struct wf_check {
    wf_check_fn *done; // NULL: the slot is free
    void *ctx;
    int64_t ends;
    enum wf_check_class error;
};

static struct {
    struct node {
        struct wf_hub hub;
        struct wf_port port;
        struct wf_lookout *lookout;
        struct wf_check checks[WF_CHECKS_MAX];
    } nodes[NODES];
    struct target {
        char url[32];
        Wf__Probe probe;
        const Wf__ProbeCondition *condition;
        Wf__ProbeAction open;
        enum wf_check_class error;
        unsigned checks;
    } targets[PROBES];
    struct wf_ask *asks[WF_VERDICTS_AT_WORK];
    unsigned n, n_asks, reads, signals, resolves;
    unsigned verdicts[WF__PROBE_VERDICT__PAUSED]; // changes that were committed
    bool leaderless;
    int64_t now, latency_ms, commit_ms;
    struct wf_arena arena;
} w;

#define COMMITTED(v) w.verdicts[WF__PROBE_VERDICT__##v]

// NOLINTBEGIN(bugprone-reserved-identifier): the linker prescribes these names
typeof(wf_check_start) __wrap_wf_check_start;
typeof(wf_check_cancel) __wrap_wf_check_cancel;
typeof(wf_checker_lookups) __wrap_wf_checker_lookups;
typeof(wf_port_ask) __wrap_wf_port_ask;
typeof(wf_state_probe) __wrap_wf_state_probe;
typeof(wf_state_probe_names) __wrap_wf_state_probe_names;
typeof(wf_state_probe_overview) __wrap_wf_state_probe_overview;
typeof(wf_state_vital_alerts) __wrap_wf_state_vital_alerts;
typeof(wf_state_vitals) __wrap_wf_state_vitals;
typeof(wf_board_time) __wrap_wf_board_time;
// NOLINTEND(bugprone-reserved-identifier)

wf_unix_ms __wrap_wf_board_time(const struct wf_board *b)
{
    (void)b;
    return w.now;
}

struct wf_check *__wrap_wf_check_start(struct wf_checker *c, const struct wf_check_spec *spec,
                                       wf_check_fn *done, void *ctx)
{
    struct target *t = &w.targets[strtol(spec->target, NULL, 10)];
    struct wf_check *slots = (void *)c, *k = slots;
    while (k < slots + WF_CHECKS_MAX && k->done)
        k++;
    assert_true(k < slots + WF_CHECKS_MAX);
    t->checks++;
    *k = (struct wf_check){done, ctx,
                           w.now + (t->error == WF_CHECK_TIMEOUT ? spec->timeout_ms : w.latency_ms),
                           t->error};
    return k;
}

void __wrap_wf_check_cancel(struct wf_check *k)
{
    k->done = NULL;
}

unsigned __wrap_wf_checker_lookups(const struct wf_checker *c, const char *maker)
{
    (void)c, (void)maker;
    return 0;
}

int __wrap_wf_port_ask(struct wf_port *p, struct wf_ask *ask)
{
    (void)p;
    assert_true(w.n_asks < WF_VERDICTS_AT_WORK);
    w.asks[w.n_asks++] = ask;
    return WF_OK;
}

int __wrap_wf_state_probe(struct wf_state_reader *r, const char *name, struct wf_probe_record *out,
                          struct wf_err *err)
{
    const struct target *t = &w.targets[strtol(name, NULL, 10)];
    (void)r, (void)err;
    w.reads++;
    *out =
        (struct wf_probe_record){&t->probe, t->condition, t->probe.revision, t->open, "root", NULL};
    return WF_OK;
}

int __wrap_wf_state_probe_names(struct wf_state_reader *r, struct wf_arena *a,
                                struct wf_probe_name **out, size_t *n, struct wf_err *err)
{
    (void)r, (void)err;
    *out = wf_arena_calloc(a, w.n, sizeof **out);
    for (*n = 0; *n < w.n; ++*n)
        (*out)[*n] = (struct wf_probe_name){w.targets[*n].probe.name, *n + 1};
    return WF_OK;
}

int __wrap_wf_state_probe_overview(struct wf_state_reader *r, struct wf_probe_overview *out,
                                   struct wf_err *err)
{
    (void)r, (void)err;
    *out = (struct wf_probe_overview){.count = w.n, .newest = w.n};
    return WF_OK;
}

int __wrap_wf_state_vital_alerts(struct wf_state_reader *r, struct wf_arena *a,
                                 struct wf_vital_alert out[WF_VITALS_MAX], size_t *n,
                                 struct wf_err *err)
{
    (void)r, (void)a, (void)out, (void)err;
    *n = 0;
    return WF_OK;
}

int __wrap_wf_state_vitals(struct wf_state_reader *r, struct wf_arena *a,
                           struct wf_gauge out[WF_VITALS_MAX], size_t *n, struct wf_err *err)
{
    (void)r, (void)a, (void)out, (void)err;
    *n = 0;
    return WF_OK;
}

static void commit(void)
{
    while (w.n_asks > 0) {
        struct wf_ask *ask = w.asks[--w.n_asks];
        const Wf__Command *c = wf_arena_unpack(&w.arena, &wf__command__descriptor, ask->command.len,
                                               ask->command.data);
        const Wf__ProbeCondition *condition = c->probe_verdict->changed->condition;
        assert_non_null(condition); // no region is reported as impaired
        struct target *t = &w.targets[c->probe_verdict->revision - 1];
        w.verdicts[condition->verdict] += condition->verdict != t->condition->verdict;
        t->condition = condition;
        t->open = wf_probe_action(&t->probe, condition);
        ask->done(ask);
    }
}

static void beat(struct node *n)
{
    struct wf_view view = {.leading = n == w.nodes, .ready = true, .leader = "a"};
    struct wf_rumor r;
    unsigned notes = 0, signals = w.signals;
    wf_board_set_view(&n->hub.board, w.leaderless ? &(struct wf_view){0} : &view);
    n->hub.board.applied = (uint64_t)w.now; // the cluster is always busy
    for (struct wf_check *k = n->checks; k < n->checks + WF_CHECKS_MAX; k++)
        if (k->done && k->ends <= w.now) {
            k->done(k->ctx, &(struct wf_check_result){.error = k->error});
            k->done = NULL;
        }
    wf_lookout_beat(n->lookout, w.now);
    for (; wf_grapevine_collect(n->hub.grapevine, &r); notes++) {
        r.member = (uint64_t)(n - w.nodes) + 1;
        for (struct node *to = w.nodes; to < w.nodes + NODES; to++)
            assert_true(to == n || wf_grapevine_deliver(to->hub.grapevine, &r));
    }
    assert_true(notes * (1000 / BEAT_MS) <= WF_MESH_PACKETS_PER_S / 2);
    assert_true(w.signals - signals <= WF_THREAD_MAIL_MAX / 2);
}

static void run(int64_t ms)
{
    for (; ms > 0; ms -= BEAT_MS) {
        w.now += BEAT_MS;
        if (w.now % w.commit_ms == 0)
            commit();
        for (struct node *n = w.nodes; n < w.nodes + NODES; n++)
            beat(n);
    }
}

static void reaches(const unsigned *counter, unsigned goal, unsigned seconds)
{
    unsigned passed = 0;
    for (; *counter < goal && passed < seconds; passed++)
        run(1000);
    print_message("%u of %u after %u s\n", *counter, goal, passed);
    assert_true(*counter >= goal);
}

static void wake(void *ctx)
{
    (void)ctx;
}

static void on_signal(void *ctx, const char *service, const Wf__Signal *s, bool resolve)
{
    (void)ctx, (void)service, (void)s;
    w.signals += !resolve;
    w.resolves += resolve;
}

static void begin(unsigned probes, int64_t latency_ms)
{
    static const Wf__ProbeCondition none = WF__PROBE_CONDITION__INIT;
    memset(&w, 0, sizeof w);
    wf_arena_init_sure(&w.arena);
    w.commit_ms = 100;
    w.latency_ms = latency_ms;
    for (struct target *t = w.targets; w.n < probes; t++) {
        *t = (struct target){
            .probe = WF__PROBE__INIT, .condition = &none, .open = WF__PROBE_ACTION__NOTE};
        snprintf(t->url, sizeof t->url, "icmp://%u", w.n);
        t->probe.url = t->url;
        t->probe.name = t->url + strlen("icmp://");
        t->probe.service = "web";
        t->probe.revision = ++w.n;
    }
    for (struct node *n = w.nodes; n < w.nodes + NODES; n++) {
        struct wf_roster roster = {.n = NODES};
        for (unsigned i = 0; i < NODES; i++)
            roster.members[i] = (struct wf_roster_member){
                i + 1, {"abc"[i]}, {"abc"[i]}, .self = n == w.nodes + i, .reachable = true};
        assert_int_equal(wf_hub_init(&n->hub, 1, wake, NULL), WF_OK);
        assert_int_equal(wf_port_open(&n->port, &n->hub, wake, NULL), WF_OK);
        wf_grapevine_set_roster(n->hub.grapevine, &roster);
        wf_grapevine_listen(n->hub.grapevine, WF_TOPIC_PROBES, wake, NULL);
        n->lookout = wf_lookout_new(&(struct wf_lookout_options){
            &n->port, .checker = (void *)n->checks, .node = "a", .stranded = on_signal});
    }
}

static int tear_down(void **state)
{
    (void)state;
    commit();
    for (struct node *n = w.nodes; n < w.nodes + NODES; n++) {
        wf_lookout_close(n->lookout);
        wf_port_close(&n->port);
        wf_hub_destroy(&n->hub);
    }
    wf_arena_free(&w.arena);
    return 0;
}

static void set_all(enum wf_check_class error)
{
    for (unsigned i = 0; i < w.n; i++)
        w.targets[i].error = error;
}

static void five_thousand_probes_keep_their_interval_and_all_page(void **state)
{
    (void)state;
    begin(PROBES, 100);
    reaches(&COMMITTED(UP), PROBES, 22);
    run(2000);
    for (unsigned i = w.reads = 0; i < PROBES; i++)
        w.targets[i].checks = 0;
    run(10000);
    for (unsigned i = 0; i < PROBES; i++)
        assert_int_equal(w.targets[i].checks, 1);
    assert_in_range(w.reads, 1, NODES * PROBES);
    set_all(WF_CHECK_CLOSED);
    reaches(&COMMITTED(DOWN), 1, 2 + WF_CONFIRM_MS / 1000);
    reaches(&COMMITTED(DOWN), PROBES, 12);
    assert_int_equal(COMMITTED(UNKNOWN) + COMMITTED(PARTIAL) + w.signals, 0);
}

// Two regions each wait for two timeouts of 5 s, and the second region also for a free slot.
static void hanging_targets_page_before_all_have_been_tried(void **state)
{
    (void)state;
    begin(PROBES, 100);
    reaches(&COMMITTED(UP), PROBES, 22);
    set_all(WF_CHECK_TIMEOUT);
    reaches(&COMMITTED(DOWN), 100, 26);
}

static void a_queue_of_slow_first_checks_opens_no_tickets(void **state)
{
    (void)state;
    begin(PROBES, 4000);
    run(40000);
    assert_in_range(COMMITTED(UP), PROBES / 2, PROBES - 1);
    assert_int_equal(COMMITTED(UNKNOWN), 0);
}

// Ten commits are the minimum, after up to three seconds for the first checks.
static void slow_commits_are_not_filled_with_retries(void **state)
{
    (void)state;
    begin(10 * WF_VERDICTS_AT_WORK, 100);
    reaches(&COMMITTED(UP), w.n, 15);
    w.commit_ms = 2000;
    set_all(WF_CHECK_CLOSED);
    reaches(&COMMITTED(DOWN), w.n, 25);
}

static void an_alert_that_a_user_resolves_is_reopened(void **state)
{
    (void)state;
    begin(600, 100);
    w.targets[599].error = WF_CHECK_CLOSED;
    reaches(&COMMITTED(DOWN), 1, 10);
    run(8000);
    w.targets[599].open = WF__PROBE_ACTION__NOTE;
    run(63000);
    assert_int_equal(w.targets[599].open, WF__PROBE_ACTION__PAGE);
}

static void set_schema(int schema)
{
    for (struct node *n = w.nodes; n < w.nodes + NODES; n++)
        n->hub.board.schema = schema;
}

// Each outage is shorter than down_after.
static void crash(int times)
{
    for (int i = 0; i < times; i++) {
        set_all(WF_CHECK_CLOSED);
        run(20000);
        set_all(0);
        run(20000);
    }
}

static void begin_with_down_after(int schema)
{
    static Google__Protobuf__Duration minute = GOOGLE__PROTOBUF__DURATION__INIT;

    begin(1, 100);
    minute.seconds = 60;
    w.targets[0].probe.down_after = &minute;
    set_schema(schema);
    reaches(&COMMITTED(UP), 1, 30);
}

static void a_crashing_target_pages_and_again_only_after_another_crash(void **state)
{
    (void)state;
    begin_with_down_after(WF_SCHEMA_9);
    crash(2);
    assert_int_equal(w.targets[0].open, WF__PROBE_ACTION__NOTE);
    crash(1);
    assert_int_equal(w.targets[0].open, WF__PROBE_ACTION__PAGE);
    w.targets[0].open = WF__PROBE_ACTION__NOTE; // somebody has fixed it, and resolves the alert
    run(90000);
    assert_int_equal(w.targets[0].open, WF__PROBE_ACTION__TICKET);
    crash(1);
    assert_int_equal(w.targets[0].open, WF__PROBE_ACTION__PAGE);
    assert_int_equal(COMMITTED(DOWN), 0);
}

static void the_migration_pages_for_no_earlier_crash(void **state)
{
    (void)state;
    begin_with_down_after(WF_SCHEMA_8);
    crash(3);
    set_schema(WF_SCHEMA_9);
    run(90000);
    assert_int_equal(w.targets[0].open, WF__PROBE_ACTION__TICKET);
    crash(1);
    assert_int_equal(w.targets[0].open, WF__PROBE_ACTION__PAGE);
}

static void without_a_quorum_all_failures_reach_degraded_mode(void **state)
{
    (void)state;
    begin(1500, 100);
    set_all(WF_CHECK_CLOSED);
    reaches(&COMMITTED(DOWN), w.n, 20);
    run(1000);
    w.signals = 0;
    w.leaderless = true;
    reaches(&w.signals, NODES * w.n, 10);
}

// The argument 1 or 2 selects cases with all 5,000 probes, which take much longer than the others.
static void a_recheck_ends_an_outdated_verdict_long_before_the_next_check(void **state)
{
    static Google__Protobuf__Duration hourly = GOOGLE__PROTOBUF__DURATION__INIT;
    (void)state;
    begin(1, 100);
    hourly.seconds = 3600;
    w.targets[0].probe.every = &hourly;
    w.leaderless = true;
    set_all(WF_CHECK_TIMEOUT);
    reaches(&w.signals, NODES, 60);
    for (struct node *n = w.nodes; n < w.nodes + NODES; n++)
        wf_lookout_recheck(n->lookout);
    run(1000); // these checks hang
    set_all(0);
    assert_int_equal(w.resolves, 0);
    for (struct node *n = w.nodes; n < w.nodes + NODES; n++)
        wf_lookout_recheck(n->lookout);
    reaches(&w.resolves, NODES, 4);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest small[] = {
        cmocka_unit_test_teardown(slow_commits_are_not_filled_with_retries, tear_down),
        cmocka_unit_test_teardown(an_alert_that_a_user_resolves_is_reopened, tear_down),
        cmocka_unit_test_teardown(a_crashing_target_pages_and_again_only_after_another_crash,
                                  tear_down),
        cmocka_unit_test_teardown(the_migration_pages_for_no_earlier_crash, tear_down),
        cmocka_unit_test_teardown(a_recheck_ends_an_outdated_verdict_long_before_the_next_check,
                                  tear_down),
        cmocka_unit_test_teardown(without_a_quorum_all_failures_reach_degraded_mode, tear_down),
    };
    const struct CMUnitTest fast_targets[] = {
        cmocka_unit_test_teardown(five_thousand_probes_keep_their_interval_and_all_page, tear_down),
    };
    const struct CMUnitTest slow_targets[] = {
        cmocka_unit_test_teardown(hanging_targets_page_before_all_have_been_tried, tear_down),
        cmocka_unit_test_teardown(a_queue_of_slow_first_checks_opens_no_tickets, tear_down),
    };

    switch (argc > 1 ? strtoul(argv[1], NULL, 10) : 0) {
    case 1:
        return cmocka_run_group_tests(fast_targets, NULL, NULL);
    case 2:
        return cmocka_run_group_tests(slow_targets, NULL, NULL);
    default:
        return cmocka_run_group_tests(small, NULL, NULL);
    }
}
