// SPDX-License-Identifier: Apache-2.0
// A Slack for paging_rig.h that gives each message an ID, and can refuse some.
#ifndef WF_TESTS_STATE_CHAT_SLACK_RIG_H
#define WF_TESTS_STATE_CHAT_SLACK_RIG_H

#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/machine.h"

#define CASE(name) static void name(void **state __attribute__((unused)))

// Messages whose line has the passage get that outcome, while the passage is set.
static struct {
    const char *passage, *outcome;
} fault;

static inline const char *slack_outcome(const char *node, const char *provider)
{
    static char sent[64];

    (void)node;
    if (strcmp(provider, "slack") != 0)
        return "SENT";
    if (fault.passage && strstr(rig.sending->line, fault.passage))
        return fault.outcome;
    (void)snprintf(sent, sizeof sent, "SENT','message':'C%u%s", rig.sending->page,
                   strstr(rig.sending->line, " create ") ? "" : " 1.5");
    return sent;
}

// more: further fields of the provider.
static inline void connect_slack(const char *more)
{
    fault.passage = NULL;
    rig.outcome = slack_outcome;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'%s}", more);
}

// Takes all messages, and returns how many have the passage.
static inline int drain(const char *passage)
{
    int n = 0;

    for (const struct message *m; (m = next_message());)
        n += strstr(m->line, passage) != NULL;
    return n;
}

// Takes the messages up to the next one that has the passage, and returns its line; or "nothing".
static inline const char *next_with(const char *passage)
{
    for (const struct message *m; (m = next_message());)
        if (strstr(m->line, passage))
            return m->line;
    return "nothing";
}

static inline bool slack_is_failing(void)
{
    return wf_db_int(&rig.w.s->db, 0, "SELECT failing FROM conditions WHERE provider = 'slack'",
                     "");
}

// Opens a rig at the last released schema. The test ends with rig_close().
static inline void open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    rig_open(state);
    world_schema = newest;
}

#endif
