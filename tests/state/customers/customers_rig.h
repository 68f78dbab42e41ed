// SPDX-License-Identifier: Apache-2.0
// Shared by the tests of promises, key customers and support tickets.
#ifndef WF_TESTS_CUSTOMERS_RIG_H
#define WF_TESTS_CUSTOMERS_RIG_H

#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#define ONE "'incident_id':'INC-1'"
#define TURN(n, to)                                                                                \
    ok("ada", "change_incident_state", "'incident_id':'INC-%d','to':'INCIDENT_STATE_" to "'", n)

// Returns the summary in the incident's brief, or an empty one.
static inline const Wf__CustomerSummary *summary(const char *incident_id)
{
    static const Wf__CustomerSummary none = WF__CUSTOMER_SUMMARY__INIT;
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    q.incident_id = incident_id;
    const Wf__GetBriefResponse *b = query(&rig.w, &q.base);
    return b->customers ? b->customers : &none;
}

static inline const Wf__Prompt *prompt_now(void)
{
    static const Wf__Prompt none = WF__PROMPT__INIT;
    Wf__GetPromptRequest q = WF__GET_PROMPT_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(&now, rig.w.now);
    q.incident_id = INC;
    q.at = &now;
    const Wf__GetPromptResponse *r = query(&rig.w, &q.base);
    return r->prompt ? r->prompt : &none;
}

// The next message begins with that text.
static inline void told(const char *start)
{
    const struct message *m = next_message();

    if (!m || strncmp(m->line, start, strlen(start)) != 0)
        fail_msg("expected \"%s\", got \"%s\"", start, m ? m->line : "nothing");
}

// Gives the user a contact method that takes updates.
static inline void reachable(const char *user)
{
    int number = contact(user, "NTFY", AFTER(0));

    ok(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", number);
}

static inline void start_drill(const char *director)
{
    ok(director, "start_drill",
       "'scenario':{'name':'fire','title':'Practice','cues':[{'at':'9000s','fact':'More'}]},"
       "'participants':['%s']",
       director);
}

static inline void give_comms(const char *user)
{
    assert_int_equal(claim(&rig.w, user, WF__INCIDENT_ROLE__COMMUNICATIONS, "", ""), WF_OK);
}

#endif
