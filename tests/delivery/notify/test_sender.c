// SPDX-License-Identifier: Apache-2.0
// The sender between a state, a cluster and a courier that this file plays.
#include "delivery/notify/sender.h"

#include <string.h>

#include "check.h"
#include "delivery/notify/courier.h"
#include "cluster/port/hub.h"
#include "sample.h"
#include "query/wording/delivery_wording.h"
#include "state/paging.h"

enum { FULL = WF_PROVIDER_FLIGHTS + WF_PROVIDER_QUEUE, PAGES = FULL + 3, FLOOR = 10 };

struct wf_trip {
    wf_trip_fn *done;
    void *ctx;
    char url[128];
    unsigned ms;
    bool called_off, says_repeat;
};

static struct {
    uv_loop_t loop;
    struct wf_hub hub;
    struct wf_port port;
    struct wf_sender *sender;
    struct wf_pager_key key;
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    struct sample pages[PAGES];
    bool listed[PAGES], node_fault[PAGES], no_quorum;
    Wf__Outcome outcomes[PAGES];
    struct wf_trip trips[PAGES];
    unsigned n_pages, n_trips, lists;
} w;

int wf_state_outbox(struct wf_state_reader *r, const char *node, wf_attempt_fn *each, void *ctx,
                    struct wf_err *err)
{
    (void)r, (void)node, (void)err;
    w.lists++;
    for (unsigned i = 0; i < w.n_pages; i++)
        if (w.listed[i])
            each(ctx, i, (uint32_t)w.pages[i].page.n_attempts, w.pages[i].attempt.outcome != 0);
    return WF_OK;
}

int wf_state_delivery(struct wf_state_reader *r, uint64_t page, const Wf__Delivery **out,
                      struct wf_err *err)
{
    (void)r, (void)err;
    *out = &w.pages[page].d;
    return WF_OK;
}

int wf_state_envelope(struct wf_state_reader *r, uint64_t page, const Wf__Delivery **out,
                      struct wf_err *err)
{
    return wf_state_delivery(r, page, out, err);
}

const Wf__Delivery *wf_state_word_delivery(struct wf_state_reader *r, const Wf__Delivery *d,
                                           struct wf_time_zone zone, wf_unix_ms now)
{
    (void)r, (void)zone, (void)now;
    return d;
}

bool wf_state_node_is_down(struct wf_state_reader *r, const char *name)
{
    (void)r, (void)name;
    return false;
}

int wf_state_provider(struct wf_state_reader *r, const char *name, const Wf__Provider **out,
                      struct wf_bytes *sealed, struct wf_err *err)
{
    (void)r, (void)name, (void)err;
    *out = &w.pages[0].provider;
    *sealed = (struct wf_bytes){w.sealed, w.pages[0].d.sealed_secret.len};
    return WF_OK;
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

struct wf_trip *wf_courier_send(struct wf_courier *c, const struct wf_dispatch *e, unsigned ms,
                                wf_trip_fn *done, void *ctx)
{
    struct wf_trip *t = &w.trips[w.n_trips++];
    (void)c;
    assert_true(ms > 0 && ms <= WF_ATTEMPT_MS - WF_OUTCOME_MS);
    *t = (struct wf_trip){.done = done, .ctx = ctx, .ms = ms};
    t->says_repeat = e->body && !e->body_len && strstr(e->body, "may be a repeat");
    snprintf(t->url, sizeof t->url, "%s", e->url);
    return t;
}

void wf_trip_call_off(struct wf_trip *t)
{
    t->called_off = true;
}

static void take(void *ctx, struct wf_ask *ask)
{
    (void)ctx;
    ask->index = FLOOR;
    if (w.no_quorum) {
        wf_ask_set_err(ask, &(struct wf_err){.code = WF_UNAVAILABLE});
    } else if (ask->kind == WF_ASK_COMMAND) {
        Wf__Command *c = wf__command__unpack(NULL, ask->command.len, ask->command.data);
        assert_true(ask->own);
        assert_int_equal(c->request_case, WF__COMMAND__REQUEST_OUTCOME);
        w.outcomes[c->outcome->page] = c->outcome->outcome;
        w.node_fault[c->outcome->page] = c->outcome->node_fault;
        assert_false(c->outcome->deferred); // only work that is set aside waits without a limit
        wf__command__free_unpacked(c, NULL);
    }
    wf_hub_answer(ask);
}

static void wake(void *ctx)
{
    (void)ctx;
}

static void run(void)
{
    for (int i = 0; i < 3; i++) {
        wf_sender_beat(w.sender);
        wf_sender_turn(w.sender);
        wf_port_send(&w.port);
        wf_hub_receive(&w.hub);
        wf_hub_send(&w.hub);
        wf_port_receive(&w.port);
    }
}

static void list(unsigned page, bool listed)
{
    w.listed[page] = listed;
    w.hub.board.pages++;
}

static struct sample *add(Wf__Channel channel)
{
    struct sample *s = &w.pages[w.n_pages];
    sample_init(s, channel);
    list(w.n_pages++, true);
    s->attempt.index = FLOOR + w.n_pages;
    s->attempt.ends_ms = wf_clock_unix_ms() + 3600000;
    if (channel != WF__CHANNEL__WEBHOOK)
        s->d.sealed_secret =
            (ProtobufCBinaryData){wf_pager_key_seal(&w.key, "one", "s", w.sealed), w.sealed};
    return s;
}

static void answer(unsigned trip, int status, const char *body)
{
    assert_true(trip < w.n_trips);
    w.trips[trip].done(w.trips[trip].ctx,
                       &(struct wf_dispatch_end){true, NULL, status,
                                                 .body = {(const uint8_t *)body, strlen(body)}});
    run();
}

static void later(void)
{
    w.loop.time += WF_RECEIPT_POLL_MS;
    run();
}

static int begin(void **state)
{
    (void)state;
    memset(&w, 0, sizeof w);
    wf_pager_key_init(&w.key, (uint8_t[WF_HASH_SIZE]){1});
    wf_hub_init(&w.hub, 1, wake, NULL);
    w.hub.take = take;
    wf_port_open(&w.port, &w.hub, wake, NULL);
    w.sender = wf_sender_new(&(struct wf_sender_options){
        .loop = &w.loop, .port = &w.port, .node = "fra-1", .key = &w.key});
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_sender_close(w.sender);
    wf_port_close(&w.port);
    wf_hub_destroy(&w.hub);
    return 0;
}

static void it_sends_once_and_reports_until_committed(void **state)
{
    (void)state;
    add(WF__CHANNEL__WEBHOOK);
    run();
    w.no_quorum = true;
    list(0, true);
    answer(0, 200, "");
    assert_false(wf_sender_idle(w.sender));
    w.no_quorum = false;
    run();
    assert_true(wf_sender_idle(w.sender) && w.outcomes[0] == WF__OUTCOME__SENT);
    assert_int_equal(w.lists, 2); // only when pages have changed
    list(0, false);
    run();
    list(0, true); // a state that is made anew goes through it again
    run();
    assert_int_equal(w.n_trips, 1);
}

static void what_is_old_late_or_locked_is_given_back(void **state)
{
    (void)state;
    add(WF__CHANNEL__WEBHOOK)->attempt.index = FLOOR;
    add(WF__CHANNEL__WEBHOOK)->attempt.ends_ms = wf_clock_unix_ms() + WF_OUTCOME_MS;
    add(WF__CHANNEL__SMS)->d.sealed_secret.data[0] ^= 1;
    w.no_quorum = true;
    run();
    w.no_quorum = false;
    run();
    wf_sender_drain(w.sender);
    add(WF__CHANNEL__WEBHOOK);
    run();
    assert_int_equal(w.n_trips, 0);
    for (unsigned i = 0; i < w.n_pages; i++)
        assert_int_equal(w.outcomes[i], i ? WF__OUTCOME__UNREACHABLE : WF__OUTCOME__UNKNOWN);
    // Only the damaged secret counts against the provider.
    assert_true(w.node_fault[0] && w.node_fault[1] && !w.node_fault[2] && w.node_fault[3]);
}

// A page with a second attempt, which has ended so long ago.
static void add_late(int64_t ms)
{
    static Wf__Attempt *both[PAGES][2];
    struct sample *s = add(WF__CHANNEL__WEBHOOK);
    s->page.attempts = both[w.n_pages - 1];
    s->page.attempts[0] = s->page.attempts[1] = &s->attempt;
    s->page.n_attempts = 2;
    s->attempt.ends_ms = wf_clock_unix_ms() - ms;
}

static void slow_commits_keep_no_page_back(void **state)
{
    (void)state;
    add_late(30000);
    add_late(30000);
    add_late(WF_LATE_ATTEMPT_MS);
    run();
    list(1, false); // the node was only behind
    later();
    assert_int_equal(w.n_trips, 1);
    assert_true(w.trips[0].says_repeat);
    assert_int_equal(w.trips[0].ms, WF_ATTEMPT_MS - WF_OUTCOME_MS);
    assert_int_equal(w.outcomes[2], WF__OUTCOME__UNREACHABLE);
    answer(0, 200, "");
    assert_int_equal(w.outcomes[0], WF__OUTCOME__SENT);
}

static void an_attempt_that_commits_after_a_short_outage_is_labelled(void **state)
{
    (void)state;
    add(WF__CHANNEL__WEBHOOK);
    add(WF__CHANNEL__WEBHOOK)->attempt.ends_ms = wf_clock_unix_ms() + WF_ATTEMPT_MS - 3000;
    run();
    assert_false(w.trips[0].says_repeat);
    assert_true(w.trips[1].says_repeat);
}

// A node without a quorum may have sent the page meanwhile, however many attempts fail afterwards.
static void all_attempts_after_one_that_came_too_late_are_labelled(void **state)
{
    Wf__Attempt late = WF__ATTEMPT__INIT, refused = WF__ATTEMPT__INIT;
    Wf__Attempt *attempts[3][3] = {{&refused}, {&late}, {&late, &refused}};

    (void)state;
    late.detail = (char *)"the node has learned of it too late";
    for (unsigned i = 0; i < 3; i++) {
        struct sample *s = add(WF__CHANNEL__WEBHOOK);
        s->page.attempts = attempts[i];
        s->page.n_attempts = i < 2 ? 2 : 3;
        attempts[i][s->page.n_attempts - 1] = &s->attempt;
    }
    run();
    assert_int_equal(w.n_trips, 3);
    for (unsigned i = 0; i < 3; i++)
        assert_int_equal(w.trips[i].says_repeat, i > 0);
}

// A node without a quorum also sends the incident updates that were queued.
static void an_update_that_commits_after_a_short_outage_is_labelled(void **state)
{
    static Wf__NewsOf confirmation = WF__NEWS_OF__INIT, update = WF__NEWS_OF__INIT;
    static Wf__ChatPost card = WF__CHAT_POST__INIT, sitrep = WF__CHAT_POST__INIT;

    (void)state;
    update.bulletin = sitrep.event = 1;
    for (int i = 0; i < 4; i++) {
        struct sample *s = add(WF__CHANNEL__WEBHOOK);
        s->page.kind = i < 2 ? WF__PAGE_KIND__NEWS : WF__PAGE_KIND__CHAT;
        s->attempt.ends_ms = wf_clock_unix_ms() + WF_ATTEMPT_MS - 3000;
    }
    w.pages[0].page.news = &confirmation;
    w.pages[1].page.news = &update;
    w.pages[2].page.post = &card;
    w.pages[3].page.post = &sitrep;
    run();
    for (int i = 0; i < 4; i++)
        assert_int_equal(w.pages[i].attempt.repeat, i % 2);
}

static void a_fenced_node_sends_nothing(void **state)
{
    (void)state;
    add(WF__CHANNEL__WEBHOOK);
    run();
    wf_board_set_view(&w.hub.board, &(struct wf_view){.fenced = true});
    add(WF__CHANNEL__WEBHOOK);
    run();
    assert_true(w.n_trips == 1 && w.trips[0].called_off);
}

static void a_provider_that_hangs_fills_only_its_lane(void **state)
{
    (void)state;
    for (int i = 0; i <= FULL; i++)
        add(WF__CHANNEL__WEBHOOK);
    add(WF__CHANNEL__WEBHOOK)->attempt.provider = "two";
    run();
    assert_int_equal(w.n_trips, WF_PROVIDER_FLIGHTS + 1);
    assert_true(!w.outcomes[FULL - 1] && w.outcomes[FULL] == WF__OUTCOME__BUSY);
    list(WF_PROVIDER_FLIGHTS, false); // the first that waits is not wanted any more
    answer(0, 200, "");
    answer(WF_PROVIDER_FLIGHTS + 1, 200, "");
    assert_true(!w.outcomes[WF_PROVIDER_FLIGHTS] && w.outcomes[WF_PROVIDER_FLIGHTS + 1]);
}

static void what_is_cancelled_on_its_way_is_stopped(void **state)
{
    (void)state;
    add(WF__CHANNEL__PUSHOVER);
    run();
    list(0, false);
    run();
    answer(0, 200, "{\"status\":1,\"receipt\":\"r1\"}");
    answer(1, 500, "");
    later();
    answer(2, 200, "");
    later();
    assert_string_equal(w.trips[2].url, "https://provider/1/receipts/r1/cancel.json");
    assert_int_equal(w.n_trips, 3);
}

static void a_call_rings_on_although_its_report_is_late(void **state)
{
    (void)state;
    struct sample *s = add(WF__CHANNEL__PUSHOVER);
    s->d.under_way = true;
    run();
    answer(0, 200, "{\"status\":1,\"receipt\":\"r1\"}");
    s->attempt.outcome = WF__OUTCOME__UNKNOWN;
    list(0, false);
    for (unsigned i = 1; i <= 2; i++) {
        later();
        assert_null(strstr(w.trips[i].url, "cancel"));
        answer(i, 200, "{\"acknowledged\":0}");
        s->attempt.outcome = WF__OUTCOME__SENT;
    }
    s->d.under_way = false;
    run();
    assert_non_null(strstr(w.trips[3].url, "cancel"));
    answer(3, 200, "");
}

static void polls_go_on_after_a_restart_and_bring_the_answer(void **state)
{
    (void)state;
    Wf__Attempt *a = &add(WF__CHANNEL__PUSHOVER)->attempt;
    a->index = 1;
    a->outcome = WF__OUTCOME__SENT;
    a->receipt = "r1";
    run();
    later();
    answer(0, 200, "{\"acknowledged\":0}");
    assert_true(w.n_trips == 1 && !w.outcomes[0]);
    later();
    answer(1, 200, "{\"acknowledged\":1}");
    list(0, false);
    later();
    assert_true(w.n_trips == 2 && w.outcomes[0] == WF__OUTCOME__DELIVERED);
}

static void a_tap_is_heard_while_the_sender_stays_dead(void **state)
{
    (void)state;
    Wf__Attempt *a = &add(WF__CHANNEL__PUSHOVER)->attempt;
    a->node = "dead-1";
    a->outcome = WF__OUTCOME__SENT;
    a->receipt = "r1";
    run();
    for (int i = 0; i < WF_RECEIPT_DEPUTY_MS / WF_RECEIPT_POLL_MS; i++) {
        assert_int_equal(w.n_trips, 0);
        later();
    }
    answer(0, 200, "{\"acknowledged\":1}");
    assert_int_equal(w.outcomes[0], WF__OUTCOME__DELIVERED);
}

static void chat_channels_keep_no_page_waiting(void **state)
{
    static Wf__ChatPost post = WF__CHAT_POST__INIT;
    (void)state;
    for (int i = 0; i < FULL; i++)
        add(WF__CHANNEL__SLACK)->page.post = &post;
    add(WF__CHANNEL__SLACK);
    run();
    assert_int_equal(w.n_trips, WF_PROVIDER_FLIGHTS + 1);
}

static void pushover_gets_two_requests_at_once_and_every_poll_a_turn(void **state)
{
    (void)state;
    for (int i = 0; i < 3; i++)
        add(WF__CHANNEL__PUSHOVER);
    run();
    assert_int_equal(w.n_trips, 2);
    answer(0, 200, "{\"status\":1,\"receipt\":\"r1\"}");
    answer(1, 200, "{\"status\":1,\"receipt\":\"r2\"}");
    answer(2, 200, "{\"status\":1,\"receipt\":\"r3\"}");
    for (unsigned i = 3; i < 6; i++) {
        later();
        later();
        answer(i, 200, "{}");
    }
    assert_non_null(strstr(w.trips[5].url, "r3"));
}

static void a_push_service_that_hangs_delays_no_other(void **state)
{
    Wf__PushSubscription slow = WF__PUSH_SUBSCRIPTION__INIT;
    uint8_t point[WF_PUSH_KEY_SIZE];
    (void)state;
    uint8_t private_key[WF_HASH_SIZE];
    wf_pager_key_push(&w.key, private_key);
    assert_true(wf_push_public_key(private_key, point));
    slow.p256dh = (ProtobufCBinaryData){sizeof point, point};
    slow.auth = (ProtobufCBinaryData){WF_PUSH_AUTH_SIZE, point};
    Wf__PushSubscription fast = slow;
    slow.endpoint = "https://slow.test/1";
    fast.endpoint = "https://fast.test/1";
    for (int i = 0; i <= WF_PROVIDER_FLIGHTS; i++)
        add(WF__CHANNEL__WEB_PUSH)->d.subscription = &slow;
    add(WF__CHANNEL__WEB_PUSH)->d.subscription = &fast;
    run();
    assert_string_equal(w.trips[WF_PROVIDER_FLIGHTS].url, fast.endpoint);
}

static void sent_is_final_only_for_carriers_without_receipts(void **state)
{
    (void)state;
    struct sample *s = add(WF__CHANNEL__SMS);
    run();
    answer(0, 201, "{\"sid\":\"SM1\"}");
    later();
    answer(1, 200, "{\"status\":\"sent\"}");
    assert_int_equal(w.outcomes[0], WF__OUTCOME__SENT);
    s->provider.no_receipts = true;
    later();
    answer(2, 200, "{\"status\":\"sent\"}");
    assert_int_equal(w.outcomes[0], WF__OUTCOME__DELIVERED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_tap_is_heard_while_the_sender_stays_dead, begin, end),
        cmocka_unit_test_setup_teardown(chat_channels_keep_no_page_waiting, begin, end),
        cmocka_unit_test_setup_teardown(it_sends_once_and_reports_until_committed, begin, end),
        cmocka_unit_test_setup_teardown(what_is_old_late_or_locked_is_given_back, begin, end),
        cmocka_unit_test_setup_teardown(a_fenced_node_sends_nothing, begin, end),
        cmocka_unit_test_setup_teardown(slow_commits_keep_no_page_back, begin, end),
        cmocka_unit_test_setup_teardown(an_attempt_that_commits_after_a_short_outage_is_labelled,
                                        begin, end),
        cmocka_unit_test_setup_teardown(all_attempts_after_one_that_came_too_late_are_labelled,
                                        begin, end),
        cmocka_unit_test_setup_teardown(an_update_that_commits_after_a_short_outage_is_labelled,
                                        begin, end),
        cmocka_unit_test_setup_teardown(a_provider_that_hangs_fills_only_its_lane, begin, end),
        cmocka_unit_test_setup_teardown(what_is_cancelled_on_its_way_is_stopped, begin, end),
        cmocka_unit_test_setup_teardown(a_call_rings_on_although_its_report_is_late, begin, end),
        cmocka_unit_test_setup_teardown(polls_go_on_after_a_restart_and_bring_the_answer, begin,
                                        end),
        cmocka_unit_test_setup_teardown(pushover_gets_two_requests_at_once_and_every_poll_a_turn,
                                        begin, end),
        cmocka_unit_test_setup_teardown(a_push_service_that_hangs_delays_no_other, begin, end),
        cmocka_unit_test_setup_teardown(sent_is_final_only_for_carriers_without_receipts, begin,
                                        end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
