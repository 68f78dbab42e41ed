// SPDX-License-Identifier: Apache-2.0
// What is read is the newest there is, whichever way it is asked for, and watchers miss nothing.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "api/core/rule.h"
#include "base/limits/api.h"
#include "check.h"
#include "net/rpc/schema.h"
#include "world_call.h"

#define LOG "LogService/"

static void declare(struct world *w, const char *title)
{
    char body[64];
    int status;
    snprintf(body, sizeof body, "{\"title\":\"%s\"}", title);
    world_text(w, "IncidentService/DeclareIncident", NULL, body, &status);
    assert_int_equal(status, 200);
}

static void note(struct world *w, const char *text)
{
    char body[96];
    int status;
    snprintf(body, sizeof body, "{\"incidentId\":\"INC-1\",\"text\":\"%s\"}", text);
    world_text(w, "IncidentService/AddNote", NULL, body, &status);
    assert_int_equal(status, 200);
}

// A stream of Connect's with that request.
static struct wf_exchange *open_stream(struct world *w, const char *method, const char *json)
{
    char path[128];
    uint8_t body[256] = {0};
    size_t n = strlen(json);
    snprintf(path, sizeof path, "/watchfire.v1.%s", method);
    struct wf_exchange *ex = fake_new("POST", path, 20);
    fake_header(ex, "content-type", "application/connect+json");
    body[4] = (uint8_t)n;
    memcpy(body + 5, json, n);
    assert_true(fake_run(w->rpc, ex, body, n + 5));
    return ex;
}

// The same after some turns.
static struct wf_exchange *stream(struct world *w, const char *method, const char *json)
{
    struct wf_exchange *ex = open_stream(w, method, json);
    world_turn(w);
    return ex;
}

static bool says(const struct wf_exchange *ex, const char *text)
{
    return ex->body.len > 0 && memmem(ex->body.data, ex->body.len, text, strlen(text));
}

static void assert_says(const struct wf_exchange *ex, const char *text)
{
    if (!says(ex, text)) // the head of a stream's message has a NUL
        fail_msg("\"%s\" is not in: %.*s", text, (int)ex->body.len - 5,
                 (const char *)ex->body.data + 5);
}

static void wait_end(struct world *w, const struct wf_exchange *ex)
{
    while (!ex->finished) {
        world_turn(w);
        usleep(1000);
    }
}

// --- every read ----------------------------------------------------------------------------------

static bool reads_state(const struct wf_rule *rule)
{
    return rule->kind == WF_RULE_READ || rule->kind == WF_RULE_LOOK ||
           strcmp(strrchr(rule->path, '/'), "/TakeBackup") == 0;
}

static bool has_field(const ProtobufCMessageDescriptor *d, const char *name)
{
    return protobuf_c_message_descriptor_get_field_by_name(d, name) != NULL;
}

static struct wf_exchange *ask(struct world *w, const struct wf_method *m, const char *json)
{
    const char *name = m->path + strlen("/watchfire.v1.");
    return m->server_streaming ? stream(w, name, json) : world_call(w, name, NULL, json);
}

static void a_node_that_is_cut_off_answers_no_read(void **state)
{
    struct world *w = *state;
    const struct wf_rule *rule;
    unsigned n = 0;
    declare(w, "EU is down");
    w->failing = "NO_LEADER";
    w->failing_code = WF_UNAVAILABLE;
    for (size_t i = 0; (rule = wf_rule_at(i)); i++) {
        if (!reads_state(rule))
            continue;
        struct wf_exchange *ex = ask(w, wf_method_find(w->methods, rule->path), "{}");
        if (!ex->finished || !says(ex, "told to fail"))
            fail_msg("%s is answered", rule->path);
        fake_close(ex, WF_OK);
        n++;
    }
    assert_true(n > 10);
}

// Only a watch cannot be stale: it would wait for what never comes.
static void a_stale_answer_is_asked_for_and_marked(void **state)
{
    struct world *w = *state;
    const struct wf_rule *rule;
    (void)state;
    for (size_t i = 0; (rule = wf_rule_at(i)); i++) {
        const struct wf_method *m = wf_method_find(w->methods, rule->path);
        bool watch = strcmp(m->name, "WatchEvents") == 0;
        if (reads_state(rule) && !watch &&
            !(has_field(m->request, "read") && has_field(m->response, "read")))
            fail_msg("%s has no `read`, or no `read` in its answer", rule->path);
    }
    declare(w, "EU is down");
    w->failing = "NO_LEADER";
    w->failing_code = WF_UNAVAILABLE;
    static const char *const asked[][2] = {
        {LOG "SearchEvents", "{\"query\":\"down\",\"read\":{\"stale\":true}}"},
        {LOG "VerifyLog", "{\"read\":{\"stale\":true}}"},
        {LOG "ExportLog", "{\"read\":{\"stale\":true}}"},
        {"ClusterService/TakeBackup", "{\"read\":{\"stale\":true}}"}};
    for (size_t i = 0; i < sizeof asked / sizeof *asked; i++) {
        char path[128];
        snprintf(path, sizeof path, "/watchfire.v1.%s", asked[i][0]);
        struct wf_exchange *ex = ask(w, wf_method_find(w->methods, path), asked[i][1]);
        wait_end(w, ex);
        assert_says(ex, "\"stale\":true");
        assert_says(ex, "\"age\":\"0s\"");
        fake_close(ex, WF_OK);
    }
}

// However much there is, it can be read.
static void every_list_has_pages(void **state)
{
    struct world *w = *state;
    const struct wf_rule *rule;
    for (size_t i = 0; (rule = wf_rule_at(i)); i++) {
        const struct wf_method *m = wf_method_find(w->methods, rule->path);
        bool list = strncmp(m->name, "List", 4) == 0 || strcmp(m->name, "SearchEvents") == 0;
        if (list && !(has_field(m->request, "page_size") && has_field(m->request, "page_token") &&
                      has_field(m->response, "next_page_token")))
            fail_msg("%s has no pages", rule->path);
    }
}

// --- watches -------------------------------------------------------------------------------------

// A node may go dark at any moment: the client knows from the first message where to go on.
static void a_watch_from_now_on_says_since_when(void **state)
{
    struct world *w = *state;
    char last[48];
    declare(w, "EU is down");
    struct wf_exchange *ex = stream(w, LOG "WatchEvents", "{\"fromNow\":true}");
    snprintf(last, sizeof last, "\"lastSeq\":\"%llu\"",
             (unsigned long long)wf_state_last_seq(w->state));
    assert_says(ex, last);
    assert_says(ex, "\"lastHash\":");
    assert_false(says(ex, "\"event\":"));
    fake_close(ex, WF_CANCELLED);
}

// A screen opens with one read, and watches after it.
static void a_read_says_after_which_event_to_watch(void **state)
{
    struct world *w = *state;
    char json[48];
    declare(w, "EU is down");
    struct wf_exchange *ex =
        world_call(w, "IncidentService/GetBrief", NULL, "{\"incidentId\":\"INC-1\"}");
    unsigned long long seq = wf_state_last_seq(w->state);
    snprintf(json, sizeof json, "\"read\":{\"seq\":\"%llu\"", seq);
    assert_says(ex, json);
    fake_close(ex, WF_OK);
    note(w, "written between the two");
    snprintf(json, sizeof json, "{\"afterSeq\":%llu}", seq);
    ex = stream(w, LOG "WatchEvents", json);
    assert_says(ex, "written between the two");
    fake_close(ex, WF_CANCELLED);
}

static void a_watch_ends_when_its_node_is_out_of_touch(void **state)
{
    struct world *w = *state;
    declare(w, "EU is down");
    struct wf_exchange *ex = stream(w, LOG "WatchEvents", "{}");
    w->hub.board.current_at = wf_clock_mono_ns() - WF_WATCH_AGE_MS * UINT64_C(1000000);
    wait_end(w, ex);
    assert_says(ex, "BEHIND");
    fake_close(ex, WF_OK);
}

static void a_token_ends_by_the_clusters_time_where_the_clock_is_behind(void **state)
{
    struct world *w = *state;
    char secret[64], id[32];
    int status;
    for (int64_t days = 89; days <= 91; days += 2) {
        world_token(w, "ROLE_VIEWER", secret, id); // for 90 days
        w->hub.board.time_base =
            wf_clock_unix_ms() - (int64_t)(wf_clock_mono_ns() / 1000000) + days * 86400000;
        world_text(w, LOG "ListEvents", secret, "{}", &status);
        assert_int_equal(status, days < 90 ? 200 : 401);
    }
}

static void many_watches_take_turns_for_a_new_event(void **state)
{
    enum { N = 600, TEXT = 8000 };
    struct world *w = *state;
    struct wf_exchange *all[N];
    char body[TEXT + 64];
    declare(w, "EU is down");
    for (int i = 0; i < N; i++)
        all[i] = stream(w, LOG "WatchEvents", "{\"fromNow\":true}");
    snprintf(body, sizeof body, "{\"incidentId\":\"INC-1\",\"text\":\"news%0*d\"}", TEXT, 0);
    assert_has(world_text(w, "IncidentService/AddNote", NULL, body, NULL), "seq");
    bool at_once = says(all[0], "news") && says(all[N - 1], "news");
    note(w, "later");
    for (int i = 0; i < N; i++) {
        while (!says(all[i], "later") && !all[i]->finished)
            world_step(w);
        assert_says(all[i], "news");
        fake_close(all[i], WF_CANCELLED);
    }
    assert_false(at_once);
}

static void exports_take_turns(void **state)
{
    enum { N = 20 };
    struct world *w = *state;
    struct wf_exchange *all[N];
    for (int i = 0; i < N; i++)
        all[i] = open_stream(w, LOG "ExportLog", "{\"read\":{\"stale\":true}}");
    world_step(w);
    assert_false(all[N - 1]->finished);
    fake_close(all[N - 1], WF_CANCELLED);
    for (int i = 0; i < N - 1; i++) {
        wait_end(w, all[i]);
        assert_says(all[i], "records");
        fake_close(all[i], WF_OK);
    }
}

static const char empty[] = "\0\0\0\0\2{}";

// A stream of a new user, not yet run.
static struct wf_exchange *of_another_caller(struct world *w, const char *path)
{
    static char bearer[80] = "Bearer ";
    struct wf_exchange *ex = fake_new("POST", path, 20);
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"vera\",\"kind\":\"ACTOR_KIND_USER\",\"role\":\"ROLE_VIEWER\"}", NULL);
    world_value(world_text(w, "AccessService/CreateToken", NULL,
                           "{\"name\":\"t\",\"owner\":\"vera\",\"role\":\"ROLE_VIEWER\"}", NULL),
                "secret", bearer + 7, sizeof bearer - 7);
    fake_header(ex, "content-type", "application/connect+json");
    fake_header(ex, "authorization", bearer);
    return ex;
}

static void callers_take_turns_for_their_watches(void **state)
{
    enum { N = 1000, TEXT = 8000 };
    struct world *w = *state;
    struct wf_exchange *all[N], *hers = of_another_caller(w, "/watchfire.v1." LOG "WatchEvents");
    char body[TEXT + 64];
    unsigned waiting = 0;
    declare(w, "EU is down");
    assert_true(fake_run(w->rpc, hers, empty, sizeof empty - 1));
    for (int i = 0; i < N; i++)
        all[i] = stream(w, LOG "WatchEvents", "{\"fromNow\":true}");
    snprintf(body, sizeof body, "{\"incidentId\":\"INC-1\",\"text\":\"news%0*d\"}", TEXT, 0);
    assert_has(world_text(w, "IncidentService/AddNote", NULL, body, NULL), "seq");
    while (!says(hers, "news") && !hers->finished)
        world_step(w);
    assert_says(hers, "news");
    fake_close(hers, WF_CANCELLED);
    for (int i = 0; i < N; i++) {
        waiting += !says(all[i], "news");
        fake_close(all[i], WF_CANCELLED);
    }
    assert_true(waiting > 0);
}

static void one_caller_has_a_share_of_the_exports_and_of_their_turns(void **state)
{
    enum { N = WF_SUBSCRIBERS_MAX };
    struct world *w = *state;
    struct wf_exchange *all[N], *hers = of_another_caller(w, "/watchfire.v1." LOG "ExportLog");
    unsigned n = 0, refused = 0, waiting = 0;
    while (n < N)
        all[n++] = open_stream(w, LOG "ExportLog", "{\"read\":{\"stale\":true}}");
    while (refused == 0 && !all[N - 1]->finished) {
        world_step(w);
        for (unsigned i = N / 2; i < N; i++)
            refused += says(all[i], "reached its share of exports");
    }
    assert_true(fake_run(w->rpc, hers, empty, sizeof empty - 1));
    wait_end(w, hers);
    assert_says(hers, "records");
    fake_close(hers, WF_OK);
    while (n-- > 0) {
        waiting += !all[n]->finished;
        fake_close(all[n], WF_CANCELLED);
    }
    assert_true(refused > 0 && waiting > 0);
}

static void nobody_waits_for_an_incident_that_is_not(void **state)
{
    struct world *w = *state;
    declare(w, "EU is down");
    struct wf_exchange *ex = stream(w, LOG "WatchEvents", "{\"incidentId\":\"INC-9\"}");
    assert_true(ex->finished);
    assert_says(ex, "UNKNOWN_INCIDENT");
    fake_close(ex, WF_OK);
}

// The value of "hash":"..." that the stream's newest event has.
static void newest_hash(const struct wf_exchange *ex, char out[48])
{
    const char *end = (const char *)ex->body.data + ex->body.len, *at = NULL, *next;
    for (const char *p = (const char *)ex->body.data;
         (next = memmem(p, (size_t)(end - p), "\"hash\":\"", 8)); p = at)
        at = next + 8;
    assert_non_null(at);
    snprintf(out, 48, "%.44s", at);
}

// A cluster that was restored from a backup has a shorter record, which then grows again.
static void who_has_seen_another_record_is_told(void **state)
{
    struct world *w = *state;
    char hash[48], json[128];
    declare(w, "EU is down");
    note(w, "looking");
    unsigned long long newest = wf_state_last_seq(w->state);
    struct wf_exchange *ex = stream(w, LOG "WatchEvents", "{}");
    newest_hash(ex, hash);
    fake_close(ex, WF_CANCELLED);

    snprintf(json, sizeof json, "{\"afterSeq\":%llu,\"afterHash\":\"%s\"}", newest, hash);
    ex = stream(w, LOG "WatchEvents", json);
    assert_false(ex->finished);
    fake_close(ex, WF_CANCELLED);
    snprintf(json, sizeof json, "{\"afterSeq\":%llu,\"afterHash\":\"%s\"}", newest - 1, hash);
    ex = stream(w, LOG "WatchEvents", json);
    assert_true(ex->finished);
    assert_says(ex, "OTHER_RECORD");
    fake_close(ex, WF_OK);

    static const char *const methods[] = {LOG "WatchEvents", LOG "ExportLog", LOG "ListEvents"};
    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        char path[128];
        snprintf(path, sizeof path, "/watchfire.v1.%s", methods[i]);
        const struct wf_method *m = wf_method_find(w->methods, path);
        snprintf(json, sizeof json, "{\"afterSeq\":%llu}", newest + 1);
        ex = ask(w, m, json);
        assert_true(ex->finished);
        if (m->server_streaming)
            assert_says(ex, "OTHER_RECORD");
        else
            assert_says(ex, "the event log has no event");
        fake_close(ex, WF_OK);
    }
}

static int make(void **state)
{
    *state = world_new();
    return 0;
}

static int end(void **state)
{
    world_free(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_node_that_is_cut_off_answers_no_read, make, end),
        cmocka_unit_test_setup_teardown(a_stale_answer_is_asked_for_and_marked, make, end),
        cmocka_unit_test_setup_teardown(every_list_has_pages, make, end),
        cmocka_unit_test_setup_teardown(a_watch_from_now_on_says_since_when, make, end),
        cmocka_unit_test_setup_teardown(a_read_says_after_which_event_to_watch, make, end),
        cmocka_unit_test_setup_teardown(a_watch_ends_when_its_node_is_out_of_touch, make, end),
        cmocka_unit_test_setup_teardown(many_watches_take_turns_for_a_new_event, make, end),
        cmocka_unit_test_setup_teardown(exports_take_turns, make, end),
        cmocka_unit_test_setup_teardown(callers_take_turns_for_their_watches, make, end),
        cmocka_unit_test_setup_teardown(one_caller_has_a_share_of_the_exports_and_of_their_turns,
                                        make, end),
        cmocka_unit_test_setup_teardown(a_token_ends_by_the_clusters_time_where_the_clock_is_behind,
                                        make, end),
        cmocka_unit_test_setup_teardown(nobody_waits_for_an_incident_that_is_not, make, end),
        cmocka_unit_test_setup_teardown(who_has_seen_another_record_is_told, make, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
