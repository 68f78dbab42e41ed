// SPDX-License-Identifier: Apache-2.0
// Whoever makes one call does not wait for all that somebody else has asked.
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "check.h"
#include "world_call.h"

enum { CROWD = 3 * WF_CALLS_AT_WORK };

#define NOTE "IncidentService/AddNote", "{\"incidentId\":\"INC-1\",\"text\":\"x\"}"
#define LIST "LogService/ListEvents", "{\"pageSize\":1000}"

static struct wf_exchange *crowd[CROWD], *one;
static unsigned before_one; // calls of the crowd that were answered before it

// Ask, and wait for nothing.
static struct wf_exchange *ask(struct world *w, const char *token, const char *method,
                               const char *body)
{
    char path[96], bearer[80];
    snprintf(path, sizeof path, "/watchfire.v1.%s", method);
    struct wf_exchange *ex = fake_new("POST", path, 20);
    fake_header(ex, "content-type", "application/json");
    fake_header(ex, "connect-timeout-ms", "600000"); // under TSan a crowd waits for a minute
    if (token) {
        snprintf(bearer, sizeof bearer, "Bearer %s", token);
        fake_header(ex, "authorization", bearer);
    }
    assert_true(fake_run(w->rpc, ex, body, strlen(body)));
    return ex;
}

// ana, who is not the one whose certificate all other calls show.
static void make_ana(struct world *w, char secret[64])
{
    int status;
    world_text(w, "AccessService/GrantRole", NULL,
               "{\"name\":\"ana\",\"kind\":\"ACTOR_KIND_USER\",\"role\":\"ROLE_RESPONDER\"}",
               &status);
    assert_int_equal(status, 200);
    const char *t = world_text(w, "AccessService/CreateToken", NULL,
                               "{\"name\":\"t\",\"owner\":\"ana\"}", &status);
    assert_int_equal(status, 200);
    world_value(t, "secret", secret, 64);
}

static unsigned answered(void)
{
    unsigned n = 0;
    for (int i = 0; i < CROWD; i++)
        n += crowd[i]->finished;
    return n;
}

// After each thing that the node has done.
static void look(bool on)
{
    static bool done;
    if (!on && one && one->finished && !done)
        before_one = answered();
    done = one && one->finished;
}

static void ask_all(struct world *w, const char *method, const char *body)
{
    for (int i = 0; i < CROWD; i++)
        crowd[i] = ask(w, NULL, method, body);
}

static void end_all(struct world *w)
{
    while (answered() < CROWD)
        world_step(w);
    for (int i = 0; i < CROWD; i++) {
        assert_int_equal(crowd[i]->status, 200);
        fake_close(crowd[i], WF_OK);
    }
}

static void wait_for_one(struct world *w)
{
    w->at_work = look;
    while (!one->finished)
        world_step(w);
    w->at_work = NULL;
    assert_int_equal(one->status, 200);
    fake_close(one, WF_OK);
    one = NULL;
}

static void one_change_waits_for_one_round_of_others(void **state)
{
    struct world *w = *state;
    char ana[64];
    world_declare(w);
    make_ana(w, ana);
    ask_all(w, NOTE);
    one = ask(w, ana, NOTE);
    wait_for_one(w);
    assert_in_range(before_one, 1, WF_CALLS_AT_WORK + 1);
    end_all(w);
}

// Lists count for more than notes: they take longer.
static void one_read_waits_for_few_long_lists(void **state)
{
    struct world *w = *state;
    char ana[64];
    world_declare(w);
    make_ana(w, ana);
    ask_all(w, LIST);
    one = ask(w, ana, "IncidentService/GetIncident", "{\"incidentId\":\"INC-1\"}");
    wait_for_one(w);
    // The round under way, and the next, which is answered together.
    assert_in_range(before_one, 0, 2 * (WF_CALLS_AT_WORK / (WF_PAGE_SIZE_MAX / 16) + 1));
    end_all(w);
}

// The cluster may be stuck, or busy with others.
static void a_stale_read_waits_for_nobody(void **state)
{
    struct world *w = *state;
    char ana[64];
    world_declare(w);
    make_ana(w, ana);
    ask_all(w, NOTE);
    one = ask(w, ana, "IncidentService/GetIncident",
              "{\"incidentId\":\"INC-1\",\"read\":{\"stale\":true}}");
    assert_true(one->finished);
    assert_int_equal(answered(), 0);
    fake_close(one, WF_OK);
    one = NULL;
    end_all(w);
}

// Of those who wait, and of those whose clients have left, none is carried out.
static void who_has_left_is_not_served(void **state)
{
    struct world *w = *state;
    world_declare(w);
    unsigned before = w->proposed;
    ask_all(w, NOTE);
    for (int i = WF_CALLS_AT_WORK; i < CROWD; i++)
        fake_close(crowd[i], WF_CANCELLED);
    world_turn(w);
    assert_int_equal(w->proposed - before, WF_CALLS_AT_WORK);
    for (int i = 0; i < WF_CALLS_AT_WORK; i++)
        fake_close(crowd[i], WF_OK);
}

// However much one caller asks, others find room.
static void nobody_fills_the_line(void **state)
{
    enum { ALL = WF_CALLS_AT_WORK + WF_CALLS_WAITING };
    struct world *w = *state;
    struct wf_exchange **all = calloc(ALL, sizeof(struct wf_exchange *));
    char ana[64];
    unsigned n = 0, refused = 0;
    assert_non_null(all);
    world_declare(w);
    make_ana(w, ana);
    while (n < ALL && refused == 0) {
        all[n] = ask(w, NULL, NOTE);
        refused += all[n++]->finished;
    }
    assert_int_equal(n, WF_CALLS_AT_WORK + WF_CALLS_WAITING / 2 + 1);
    assert_has(fake_text(all[n - 1]), "QUEUE_FULL");
    one = ask(w, ana, NOTE);
    assert_false(one->finished);
    for (unsigned i = 0; i < n; i++)
        fake_close(all[i], WF_CANCELLED);
    free(all);
    world_turn(w);
    assert_int_equal(one->status, 200);
    fake_close(one, WF_OK);
    one = NULL;
}

// Requests that wait are in memory, whole.
static void nobody_fills_the_memory(void **state)
{
    enum { SIZE = 200 * 1000, MOST = 2000 };
    static struct wf_exchange *large[MOST];
    struct world *w = *state;
    char *body = malloc(SIZE + 100);
    size_t n = 0;
    assert_non_null(body);
    snprintf(body, SIZE + 100, "{\"incidentId\":\"%0*d\"}", SIZE, 0);
    world_declare(w);
    ask_all(w, NOTE);
    do
        large[n] = ask(w, NULL, "IncidentService/GetIncident", body);
    while (!large[n++]->finished && n < MOST);
    assert_has(fake_text(large[n - 1]), "QUEUE_FULL");
    assert_in_range(n, 100, (size_t)WF_CALLS_WAITING / 2 * WF_CALL_COST / SIZE + 1);
    while (n > 0)
        fake_close(large[--n], WF_CANCELLED);
    free(body);
    end_all(w);
}

// The crowd's calls take the front seconds, and cost as little as a call can. ana's is answered
// before most of them.
static void ana_overtakes(struct world *w, const char *method, const char *body, const char *read)
{
    char ana[64], text[WF_BODY_MAX + 100];
    int status;
    world_declare(w);
    make_ana(w, ana);
    snprintf(text, sizeof text, "{\"incidentId\":\"INC-1\",\"text\":\"%0*d\"}", WF_BODY_MAX, 0);
    for (char *p = strchr(text, '0'); *p == '0'; p += 2)
        memcpy(p, "\\\"", 2);
    for (int i = 0; i < 15; i++) {
        world_text(w, "IncidentService/AddNote", NULL, text, &status);
        assert_int_equal(status, 200);
    }
    ask_all(w, method, body);
    snprintf(text, sizeof text, "{\"incidentId\":\"INC-1\",\"read\":{%s}}", read);
    struct wf_exchange *hers = ask(w, ana, "IncidentService/GetIncident", text);
    while (!hers->finished)
        world_step(w);
    assert_int_equal(hers->status, 200);
    unsigned before = answered();
    while (answered() == before && before < CROWD) // the others are not forgotten
        world_step(w);
    fake_close(hers, WF_OK);
    for (int i = 0; i < CROWD; i++)
        fake_close(crowd[i], WF_CANCELLED);
    world_turn(w);
    assert_in_range(before, 0, WF_CALLS_AT_WORK - 1);
}

static void stale_reads_take_turns(void **state)
{
    ana_overtakes(*state, "LogService/ListEvents", "{\"pageSize\":15,\"read\":{\"stale\":true}}",
                  "\"stale\":true");
}

static void reads_with_long_answers_take_turns(void **state)
{
    ana_overtakes(*state, "LogService/ListEvents", "{\"pageSize\":15}", "");
}

// These rules have too many hand-overs, which the front finds by working them out.
static void what_the_front_refuses_takes_turns(void **state)
{
#define HOURLY "{\"users\":[\"a\",\"b\"],\"unit\":1,\"firstHandover\":\"2020-01-01T00:00\"}"
    ana_overtakes(*state, "ScheduleService/CreateSchedule",
                  "{\"schedule\":{\"timeZone\":\"UTC\",\"layers\":[" HOURLY "," HOURLY "]}}", "");
}

static unsigned under_way(struct world *w, const char *method)
{
    ask_all(w, method, "{}");
    unsigned n = w->port.under_way;
    for (int i = 0; i < CROWD; i++)
        fake_close(crowd[i], WF_CANCELLED);
    do // alerts are carried out although their senders have left
        world_turn(w);
    while (!wf_api_idle(w->api));
    return n;
}

// All that is under way may become one entry, which every node applies without a pause.
static void few_changes_are_under_way(void **state)
{
    struct world *w = *state;
    assert_int_equal(under_way(w, "PolicyService/UpdatePolicy"), 8);
    assert_int_equal(under_way(w, "ScheduleService/TakePager"), WF_SHIFT_CHANGES_AT_WORK);
    assert_in_range(under_way(w, "AlertService/TriggerAlert"), 1, WF_FIRINGS_AT_WORK);
    // Nobody has shown that ordinary changes are cheap, whatever is in the tables.
    assert_in_range(under_way(w, "IncidentService/AmendSitrep"), 1, 32);
    // An answer may change a row for a thousand contacts.
    assert_in_range(under_way(w, "AlertService/SnoozeAlert"), 1, WF_CHANGES_AT_WORK);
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
        cmocka_unit_test_setup_teardown(one_change_waits_for_one_round_of_others, make, end),
        cmocka_unit_test_setup_teardown(one_read_waits_for_few_long_lists, make, end),
        cmocka_unit_test_setup_teardown(a_stale_read_waits_for_nobody, make, end),
        cmocka_unit_test_setup_teardown(who_has_left_is_not_served, make, end),
        cmocka_unit_test_setup_teardown(nobody_fills_the_line, make, end),
        cmocka_unit_test_setup_teardown(nobody_fills_the_memory, make, end),
        cmocka_unit_test_setup_teardown(stale_reads_take_turns, make, end),
        cmocka_unit_test_setup_teardown(reads_with_long_answers_take_turns, make, end),
        cmocka_unit_test_setup_teardown(what_the_front_refuses_takes_turns, make, end),
        cmocka_unit_test_setup_teardown(few_changes_are_under_way, make, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
