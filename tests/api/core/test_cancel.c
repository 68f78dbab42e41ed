// SPDX-License-Identifier: Apache-2.0
// A call of each method ends at each point of its life. Whatever was waiting for it finds it over:
// the sanitizers and the assertions look.
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "check.h"
#include "world_call.h"

// Points of a call's life: headers, half of the message, all of it, its end, then turns of the
// loop.
enum { HEADERS, HALF, WHOLE, ENDED, FIRST_TURN, POINTS = FIRST_TURN + 6 };

enum way { CANCELLED, CLOSING, SLOW, N_WAYS };

static const struct {
    const char *method, *body; // of those that refuse {} before they ask anything
} bodies[] = {
    {"AddMember", "{\"name\":\"gru-1\",\"region\":\"gru\",\"address\":\"gru-1:7411\"}"},
    {"AssignMember", "{\"name\":\"iad-1\",\"role\":\"MEMBER_ROLE_VOTER\"}"},
    {"RemoveMember", "{\"name\":\"iad-1\"}"},
    {"DeclareIncident", "{\"title\":\"EU is down\"}"},
    {"AddNote", "{\"incidentId\":\"INC-1\",\"text\":\"cancelled\"}"},
    {"GetIncident", "{\"incidentId\":\"INC-1\"}"},
};

static size_t message(const char *method, char out[256])
{
    const char *body = "{}";
    for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++)
        if (strcmp(method, bodies[i].method) == 0)
            body = bodies[i].body;
    size_t n = strlen(body);
    memcpy(out, (char[]){0, 0, 0, 0, (char)n}, 5);
    memcpy(out + 5, body, n);
    return 5 + n;
}

static struct wf_exchange *begin(struct world *w, const struct wf_method *m, enum way way,
                                 bool unknown)
{
    struct wf_exchange *ex = fake_new("POST", m->path, 20);
    fake_header(ex, "content-type", "application/grpc+json");
    if (unknown)
        fake_header(ex, "authorization", "Bearer wf_nobodys");
    if (way == CLOSING) // its deadline passes before it is told that the connection is gone
        fake_header(ex, "grpc-timeout", "1m");
    if (way == SLOW)
        ex->queued = SIZE_MAX;
    assert_true(wf_rpc_server_begin(w->rpc, ex));
    return ex;
}

static void advance(struct world *w, struct wf_exchange *ex, const char *data, size_t n, int point)
{
    if (point == HALF)
        fake_data(ex, data, n / 2);
    else if (point == WHOLE)
        fake_data(ex, data + n / 2, n - n / 2);
    else if (point == ENDED)
        fake_end(ex);
    else if (point >= FIRST_TURN)
        world_step(w);
}

static void end(struct world *w, struct wf_exchange *ex, enum way way)
{
    if (way == CLOSING) {
        ex->gone = true;
        usleep(1100);
        world_turn(w);
    } else if (way == SLOW && !ex->finished) {
        ex->queued = 0;
        ex->handler->writable(ex, ex->user);
    }
    fake_close(ex, WF_CANCELLED);
    do
        world_turn(w);
    while (!wf_api_idle(w->api));
}

static void run(struct world *w, const struct wf_method *m, int last, enum way way, bool unknown)
{
    char data[256];
    size_t n = message(m->name, data);
    uint64_t seq = wf_state_last_seq(w->state);
    w->view->leading = !unknown; // a follower looks twice
    struct wf_exchange *ex = begin(w, m, way, unknown);
    for (int point = HEADERS; point <= last; point++)
        advance(w, ex, data, n, point);
    end(w, ex, way);
    if (unknown && wf_state_last_seq(w->state) != seq)
        fail_msg("%s is carried out for an unknown token, ended at point %d", m->path, last);
}

static void each_method_ends_at_each_point(void **state)
{
    struct world *w = *state;
    const struct wf_method *m;
    unsigned n = 0;
    struct wf_node_status status = {.self = {.id = 1}, .n = 1};
    status.members[0].member = (struct wf_member){.id = 1, .role = WF_VOTER, .name = "iad-1"};
    w->status = &status;
    for (size_t i = 0; (m = wf_method_at(w->methods, i)); i++)
        for (int point = HEADERS; point < POINTS; point++)
            for (int way = CANCELLED; way < N_WAYS; way++, n++) {
                run(w, m, point, (enum way)way, false);
                run(w, m, point, (enum way)way, true);
            }
    assert_true(n > 1000);
}

static int set_up(void **state)
{
    *state = world_new();
    return 0;
}

static int tear_down(void **state)
{
    world_free(*state);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_method_ends_at_each_point, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
