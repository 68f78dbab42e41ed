// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The input is a tracker's answers, one on each line: an HTTP status, a space and the body. Every kind of exchange with
// every vendor gets them.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "delivery/notify/trackers/exchange.h"
#include "domain/pager/tracker.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "proto/validate.h"

#define TOKEN "a-secret-token"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum kind { TEST, LOOKUP, CREATION, CHANGE, POLL, KINDS };

static void begin(struct wf_tracker_exchange *x, enum kind kind)
{
    static const struct wf_known_ticket known = {1001, "10001", ""};

    if (kind == TEST)
        wf_tracker_begin_test(x);
    else if (kind == CREATION)
        wf_tracker_begin_creation(x);
    else if (kind != POLL)
        wf_tracker_begin_ticket(x);
    else if (wf_tracker_is_github(x->tracker))
        wf_github_begin_poll(x, 1800000000000);
    else
        wf_jira_begin_poll(x, &known, 1);
}

static void answer_all(struct wf_tracker_exchange *x, char *lines)
{
    const char *api = wf_arena_printf(x->arena, "%s/", wf_tracker_api(x->arena, x->tracker));
    struct wf_dispatch request;

    while (wf_tracker_next_request(x, &request)) {
        char *line = strsep(&lines, "\n");
        struct wf_dispatch_end end = {.left = true, .failure = line ? NULL : "no more answers"};
        WF_ASSERT(strncmp(request.url, api, strlen(api)) == 0); // the token goes nowhere else
        if (line) {
            end.status = (int)(strtoul(line, &line, 10) % 1000);
            end.body = (struct wf_bytes){(const uint8_t *)line, strlen(line)};
        }
        wf_tracker_take_answer(x, &end);
    }
}

static void run(Wf__TrackerType type, enum kind kind, const uint8_t *data, size_t size)
{
    Wf__Tracker tracker = WF__TRACKER__INIT;
    Wf__Action action = WF__ACTION__INIT;
    struct wf_ticket_job job = {.action = &action,
                                .incident_title = "",
                                .owner = "Ada",
                                .team = "",
                                .emails = {"ada@example.com"},
                                .state = WF__ACTION_STATE__DROPPED,
                                .marker = "wf0123"};
    struct wf_arena arena;
    struct wf_err err;

    wf_arena_init_sure(&arena);
    tracker.type = type;
    tracker.url = "https://tracker.example";
    tracker.project = wf_tracker_is_github(&tracker) ? "example/shop" : "OPS";
    action.title = "Fix it";
    action.owner = "ada";
    action.state = kind == CHANGE ? WF__ACTION_STATE__DROPPED : WF__ACTION_STATE__OPEN;
    action.due_at = wf_arena_time(&arena, 1800000000000);
    job.row = (struct wf_ticket_row){
        .stage = kind == CHANGE ? WF_TICKET_LINKED : WF_TICKET_TO_CREATE,
        .remote = wf_tracker_is_github(&tracker) ? "example/shop#1" : "10001",
        .push = WF_PUSH_STATE | WF_PUSH_CONTENT,
        .attempted_at = 1800000000000};
    struct wf_tracker_exchange x = {.arena = &arena,
                                    .tracker = &tracker,
                                    .token = TOKEN,
                                    .job = kind == TEST || kind == POLL ? NULL : &job};
    begin(&x, kind);
    answer_all(&x, wf_arena_copy(&arena, size > 0 ? data : (const uint8_t *)"", size));
    struct wf_bytes packed = wf_arena_pack(&arena, &x.report.base);
    WF_ASSERT(x.report.outcome != WF__TRACKER_OUTCOME__UNSPECIFIED);
    WF_ASSERT(kind == TEST || !strstr(x.report.detail, TOKEN));
    WF_ASSERT(!strstr(x.report.assignee_problem, TOKEN));
    WF_ASSERT(x.report.outcome != WF__TRACKER_OUTCOME__TICKET ||
              wf_ticket_is_key(&tracker, x.report.key));
    WF_ASSERT(wf_proto_check(x.report.base.descriptor, packed.data, packed.len, WF_COMMAND_MAX,
                             &err) == WF_OK);
    wf_arena_free(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    for (int type = WF__TRACKER_TYPE__JIRA_CLOUD; type <= WF__TRACKER_TYPE__GITHUB; type++)
        for (int kind = 0; kind < KINDS; kind++)
            run((Wf__TrackerType)type, (enum kind)kind, data, size);
    return 0;
}
