// SPDX-License-Identifier: Apache-2.0
#include "base/limits/spool.h"
#include "delivery/degraded/backlog.h"

#include <stdlib.h>

#include "check.h"
#include "proto/command.h"
#include "state/degraded/spooled.h"

static void lend(struct wf_backlog *b, struct wf_arena *a, uint64_t id, struct wf_bytes command)
{
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT;
    item.id = id;
    item.good_at = UINT64_MAX;
    item.command = (ProtobufCBinaryData){command.len, (uint8_t *)(uintptr_t)command.data};
    assert_non_null(wf_backlog_add(b, a, &item, false));
    wf_backlog_merged(b, UINT64_MAX, 1, &(struct wf_holder){0});
    wf_backlog_drop(b, false);
}

// What is no alert and no answer counts as a page.
static void pages_push_no_lent_alert_out(void **state)
{
    static const uint8_t page[1000];
    Wf__SignalCommand signal = WF__SIGNAL_COMMAND__INIT;
    WF_SCOPED_BUF(alert, WF_COMMAND_MAX);
    struct wf_command c;
    struct wf_backlog b;
    struct wf_arena a;
    (void)state;
    wf_arena_init_sure(&a);
    wf_backlog_init(&b);
    wf_command_by_node(&c, "fra", "", WF__COMMAND__REQUEST_SIGNAL, &signal);
    assert_int_equal(wf_command_append(&c, &alert), WF_OK);
    lend(&b, &a, 1, (struct wf_bytes){alert.data, alert.len});
    for (uint64_t id = 2; id < 2 * WF_SPOOL_LENT_BYTES / sizeof page; id++)
        lend(&b, &a, id, (struct wf_bytes){page, sizeof page});
    assert_true(b.aside_bytes <= WF_SPOOL_LENT_BYTES);
    assert_int_equal(TAILQ_FIRST(&b.aside)->id, 1);
    wf_backlog_free(&b);
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(pages_push_no_lent_alert_out)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
