// SPDX-License-Identifier: Apache-2.0
// Slow requests wait for the pool, and alerts do not wait for them.
#define ZLIB_CONST
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "api/core/context.h"
#include "base/limits/intake.h"
#include "check.h"
#include "outside.h"

// A job that occupies a queue until it is released.
struct blocker {
    struct wf_pool_job job;
    uv_sem_t released;
    unsigned done_as; // 1 if it was the first job to finish, and so on
};
static unsigned jobs_done;

static int wait_for_release(struct wf_pool_job *job, struct wf_state_reader *reader,
                            struct wf_arena *arena)
{
    (void)reader, (void)arena;
    uv_sem_wait(&((struct blocker *)job)->released);
    return WF_OK;
}

static void note_done(struct wf_pool_job *job)
{
    struct blocker *b = (struct blocker *)job;
    uv_sem_destroy(&b->released);
    b->done_as = ++jobs_done;
}

static void block(struct world *w, enum wf_pool_kind kind, uint64_t caller, struct blocker *b)
{
    *b = (struct blocker){.job = {.run = wait_for_release, .done = note_done}};
    uv_sem_init(&b->released, 0);
    assert_true(wf_pool_submit(w->api->pools[kind], &b->job, caller, 1));
}

static void steps(struct world *w)
{
    for (int i = 0; i < 10; i++)
        world_step(w);
}

static void drain(struct world *w)
{
    do
        world_turn(w);
    while (!wf_api_idle(w->api));
}

static struct wf_exchange *request(const char *method, const char *path, const char *authorization)
{
    struct wf_exchange *ex = fake_new(method, path, 11);
    if (authorization)
        fake_header(ex, "authorization", authorization);
    return ex;
}

// The slow request has been sent while b occupies its queue. Another key's alert overtakes it.
static void expect_overtaken(struct world *w, struct blocker *b, struct wf_exchange *slow,
                             int status, const char *words)
{
    steps(w);
    struct wf_exchange *alert = outside_send(
        w, request("POST", "/hooks/json/" OUTSIDE_OTHER_KEY, NULL), "{\"summary\":\"outage\"}");
    steps(w);
    int slow_status = slow->status, alert_status = alert->status;
    fake_close(alert, WF_OK);
    uv_sem_post(&b->released);
    drain(w);
    assert_int_equal(alert_status, 200);
    assert_int_equal(slow_status, 0);
    outside_expect(w, slow, status, words);
}

static void an_alert_overtakes_reads(void **state)
{
    static const struct {
        enum wf_pool_kind kind;
        const char *path, *body, *words; // without a body it is a vendor's API
    } reads[] = {
        {WF_POOL_SCANS, "/v2/alerts/count?query=outage", NULL, "\"count\":1"},
        {WF_POOL_SCANS, "/v2/alerts?query=outage", NULL, "/v2/alerts?offset=0&query=outage"},
        {WF_POOL_LISTS, "/v2/heartbeats", NULL, "\"heartbeats\":[]"},
        {WF_POOL_SCANS, "/api/v2/alerts", NULL, "outage"},
        {WF_POOL_SCANS, "/api/v2/alerts/groups", NULL, "outage"},
        {WF_POOL_LISTS, "/api/v2/silences", NULL, "[]"},
        {WF_POOL_SCANS, "AlertService/ListAlerts", "{\"query\":\"outage\"}", "ALT-1"},
        {WF_POOL_LISTS, "AlertService/ListAlerts", "{\"read\":{\"stale\":true}}", "ALT-1"},
        {WF_POOL_LISTS, "AlertService/MatchAlerts", "{}", "ALT-1"},
        {WF_POOL_LISTS, "AlertService/ProveAlert", "{\"alertId\":\"ALT-1\"}", "description"},
        {WF_POOL_LISTS, "LogService/ListEvents", "{}", "outage"},
    };
    struct world *w = *state;
    struct blocker b;
    for (size_t i = 0; i < sizeof reads / sizeof *reads; i++) {
        const char *path = reads[i].path, *key = path[1] == 'v' ? "GenieKey " OUTSIDE_KEY : NULL;
        block(w, reads[i].kind, 1, &b);
        expect_overtaken(w, &b,
                         reads[i].body ? world_send(w, path, NULL, reads[i].body)
                                       : outside_send(w, request("GET", path, key), ""),
                         200, reads[i].words);
    }
}

// Returns start, then the filler so many times, then end. Valid until the next call.
static const char *padded(const char *start, const char *filler, size_t times, const char *end)
{
    static char text[WF_HOOK_BYTES_MAX];
    char *p = stpcpy(text, start);
    while (times-- > 0)
        p = stpcpy(p, filler);
    stpcpy(p, end);
    return text;
}

static struct wf_exchange *send_compressed(struct world *w, struct wf_exchange *ex,
                                           const char *body)
{
    uint8_t packed[16 * 1024];
    uLongf len = sizeof packed;
    assert_int_equal(compress(packed, &len, (const uint8_t *)body, strlen(body)), Z_OK);
    fake_header(ex, "content-encoding", "deflate");
    wf_api_page(w->api, ex);
    fake_data(ex, packed, len);
    fake_end(ex);
    return ex;
}

static void an_alert_overtakes_bodies_that_expand(void **state)
{
    static const struct {
        const char *path, *start, *end;
        int status;
        const char *words;
    } bodies[] = {
        {"/hooks/json", "{\"key\":\"a\",\"details\":\"", "\"}", 200, "\"key\":\"a\""},
        {"/api/v2/alerts", "[{\"labels\":{\"a\":\"b\"},\"x\":\"", "\"}]", 200, ""},
        {"/api/v2/alerts", "[{\"labels\":{\"a\":\"b\"},\"x\":\"", "\"}]", 200, ""}, // a repeat
        {"/v2/enqueue", "{\"event_action\":\"trigger\",\"dedup_key\":\"b\",\"x\":\"",
         "\",\"routing_key\":\"" OUTSIDE_KEY "\"}", 202, "\"dedup_key\":\"b\""},
        {"/v2/enqueue", "{\"routing_key\":\"wrong\",\"x\":\"", "\"}", 400, "integration key"},
        {"/v2/alerts/1/notes?identifierType=tiny", "{\"note\":\"n\",\"x\":\"", "\"}", 202, "Id"},
    };
    struct world *w = *state;
    struct blocker b;
    for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
        block(w, WF_POOL_BODIES, 1, &b);
        struct wf_exchange *ex =
            send_compressed(w, request("POST", bodies[i].path, "Bearer " OUTSIDE_KEY),
                            padded(bodies[i].start, "x", WF_BODY_WORK_MAX, bodies[i].end));
        expect_overtaken(w, &b, ex, bodies[i].status, bodies[i].words);
    }
}

static void small_bodies_and_unknown_keys_do_not_wait_for_the_pool(void **state)
{
    struct world *w = *state;
    struct blocker b;
    block(w, WF_POOL_BODIES, 1, &b);
    struct wf_exchange *small =
        send_compressed(w, request("POST", "/hooks/json/" OUTSIDE_KEY, NULL), "{\"key\":\"a\"}");
    struct wf_exchange *unknown =
        send_compressed(w, request("POST", "/hooks/json/wrong", NULL),
                        padded("", "x", 2 * (size_t)WF_BODY_WORK_MAX, ""));
    steps(w);
    bool answered = small->status && unknown->status;
    uv_sem_post(&b.released);
    drain(w);
    assert_true(answered);
    outside_expect(w, small, 200, "success");
    outside_expect(w, unknown, 400, "integration key");
}

static void a_short_list_of_many_alerts_is_costly(void **state)
{
    struct world *w = *state;
    struct blocker b;
    char path[2000];
    snprintf(path, sizeof path, "/hooks/json/%s?x=%01500d", OUTSIDE_KEY, 0);
    block(w, WF_POOL_BODIES, 1, &b);
    expect_overtaken(w, &b,
                     outside_send(w, request("POST", path, NULL), padded("[{}", ",1", 100, "]")),
                     200, "success");
}

static void the_size_limit_applies_after_conversion(void **state)
{
    struct world *w = *state;
    struct blocker b;
    struct wf_exchange *ex = request("POST", "/hooks/json/" OUTSIDE_KEY, NULL);
    fake_header(ex, "content-type", "text/plain; charset=windows-1252");
    block(w, WF_POOL_BODIES, 1, &b);
    // The euro sign has three bytes in UTF-8.
    send_compressed(w, ex, padded("", "\x80", WF_HOOK_BYTES_MAX / 3 + 1, ""));
    expect_overtaken(w, &b, ex, 413, "in UTF-8");
    assert_has(outside_call(w, "AlertService/ListAlerts", "{}"), "could not be read");
}

static void a_sender_that_leaves_loses_its_read_but_not_its_alert(void **state)
{
    struct world *w = *state;
    struct blocker bodies, scans;
    block(w, WF_POOL_BODIES, 1, &bodies);
    block(w, WF_POOL_SCANS, 1, &scans);
    struct wf_exchange *all[] = {
        send_compressed(w, request("POST", "/hooks/json?summary=a", "Bearer " OUTSIDE_KEY),
                        padded("{\"a\":\"kept\",\"x\":\"", "x", WF_BODY_WORK_MAX, "\"}")),
        outside_send(w, request("GET", "/v2/alerts", "GenieKey " OUTSIDE_KEY), ""),
        world_send(w, "AlertService/ListAlerts", NULL, "{\"query\":\"a\"}")};
    steps(w);
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        fake_close(all[i], WF_CANCELLED);
    uv_sem_post(&bodies.released);
    uv_sem_post(&scans.released);
    drain(w);
    assert_has(outside_call(w, "AlertService/ListAlerts", "{}"), "\"summary\":\"kept\"");
}

static void a_token_that_is_revoked_while_its_list_waits_gets_nothing(void **state)
{
    struct world *w = *state;
    struct blocker b;
    char secret[64], id[32], text[100];
    world_token(w, "ROLE_VIEWER", secret, id);
    block(w, WF_POOL_SCANS, 1, &b);
    snprintf(text, sizeof text, "Bearer %s", secret);
    struct wf_exchange *all[] = {
        outside_send(w, request("GET", "/v2/alerts", text), ""),
        outside_send(w, request("GET", "/api/v2/alerts", text), ""),
        world_send(w, "AlertService/ListAlerts", secret, "{\"query\":\"a\"}")};
    steps(w);
    snprintf(text, sizeof text, "{\"id\":\"%s\"}", id);
    struct wf_exchange *revocation = world_send(w, "AccessService/RevokeToken", NULL, text);
    steps(w);
    uv_sem_post(&b.released);
    outside_expect(w, revocation, 200, "");
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        outside_expect(w, all[i], 401, "");
}

static void a_caller_is_charged_for_its_work(void **state)
{
    enum { GREEDY = 1, MODEST, N = 3 };
    struct world *w = *state;
    struct blocker greedy[N], modest;
    jobs_done = 0;
    for (int i = 0; i < N; i++)
        block(w, WF_POOL_SCANS, GREEDY, &greedy[i]);
    block(w, WF_POOL_SCANS, MODEST, &modest);
    uv_sem_post(&modest.released);
    for (int i = 0; i < N; i++)
        uv_sem_post(&greedy[i].released);
    drain(w);
    assert_int_equal(modest.done_as, 2); // in turns alone, it would be the third
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, outside_make, outside_end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_alert_overtakes_reads),
        TEST(an_alert_overtakes_bodies_that_expand),
        TEST(small_bodies_and_unknown_keys_do_not_wait_for_the_pool),
        TEST(a_short_list_of_many_alerts_is_costly),
        TEST(the_size_limit_applies_after_conversion),
        TEST(a_sender_that_leaves_loses_its_read_but_not_its_alert),
        TEST(a_token_that_is_revoked_while_its_list_waits_gets_nothing),
        TEST(a_caller_is_charged_for_its_work),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
