// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "inbound/intake/opsgenie/query.h"
#include "proto/arena.h"

static struct wf_arena arena;

static const struct wf_og_query *parse(const char *text)
{
    const struct wf_og_query *q;
    struct wf_err err;
    if (wf_og_query_parse(&arena, text, &q, &err) != WF_OK)
        fail_msg("%s: %s", text, err.msg);
    return q;
}

static void queries_select_alerts(void **state)
{
    static const char *const pairs[][2] = {
        // matches, does not match
        {"", "status: closed"},
        {"Status=OPEN", "status != open"},
        {"disk FULL", "disk -full"},
        {"message: 'is full'", "message = full"},
        {"alias: db1*", "alias: db1"},
        {"alias: *disk", "alias: *db1"},
        {"tag: team:db", "tag: team"},
        {"tag: (web OR prod)", "tag: (web AND prod)"},
        {"disk OR cpu AND load", "(disk OR cpu) AND load"},
        {"NOT(acknowledged: false)", "not owner: ada@example.org"},
        {"priority <= P2", "priority < P2"},
        {"createdAt >= 02-01-1970", "createdAt > 86400000"},
        {"detailsPair(env: eu)", "details.key: tags"},
        {"teams: Orders tinyId: 7", "snoozed: true"},
    };
    const char *tags[] = {"prod", "team:db"};
    Wf__Label *labels[] = {&(Wf__Label){.name = "tags",
                                        .value = "[\"prod\",\"team:db\"]",
                                        .more_values = tags,
                                        .n_more_values = 2},
                           &(Wf__Label){.name = "env", .value = "eu"}};
    Wf__Signal s = {.key = "db1/disk",
                    .summary = "Disk is full",
                    .details = "",
                    .source = "",
                    .severity = WF__ALERT_SEVERITY__ERROR,
                    .labels = labels,
                    .n_labels = 2};
    Wf__Alert m = {.id = "ALT-7",
                   .service = "orders",
                   .signal = &s,
                   .state = WF__ALERT_STATE__ACKNOWLEDGED,
                   .acknowledged_by = "ada",
                   .resolved_by = "",
                   .triggered_at = wf_arena_time(&arena, 86400000)};
    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
        if (!wf_og_query_matches(parse(pairs[i][0]), &m) ||
            wf_og_query_matches(parse(pairs[i][1]), &m))
            fail_msg("%s / %s", pairs[i][0], pairs[i][1]);
    assert_true(wf_og_query_is_open(parse("disk AND NOT status: closed")));
    assert_false(wf_og_query_is_open(parse("disk OR status: open")));
}

static void unsupported_queries_are_refused_with_the_reason(void **state)
{
    static const char *const pairs[][2] = {
        {"isSeen: true", "\"isSeen\" is not supported"},
        {"status: acked", "open, closed"},
        {"(disk", "\")\""},
        {"disk)", "\"(\""},
        {"disk AND", "a value"},
        {"'disk", "quote"},
        {"tag > a", "text field"},
        {"alias: a*b", "start or end"},
        {"owner is null", "operator"},
        {"((((((((((((((((((a", "nesting"},
    };
    const struct wf_og_query *q;
    struct wf_err err;
    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
        if (wf_og_query_parse(&arena, pairs[i][0], &q, &err) == WF_OK ||
            !strstr(err.msg, pairs[i][1]))
            fail_msg("%s", pairs[i][0]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(queries_select_alerts),
        cmocka_unit_test(unsupported_queries_are_refused_with_the_reason),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
