// SPDX-License-Identifier: Apache-2.0
// An incident whose chat channel is archived.
#include "paging_rig.h"

#include <string.h>

static unsigned refusals; // of the next posts

static const char *outcome(const char *node, const char *provider)
{
    (void)node;
    (void)provider;
    if (refusals == 0)
        return "SENT','message':'C9";
    refusals--;
    return "REFUSED','recipient_specific':true,'detail':'is_archived";
}

// Declares an incident, and then adds two tasks while so many posts are refused.
static void lose_channel(const char *provider, unsigned refused_posts)
{
    rig.outcome = outcome;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK',%s}",
       provider);
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    until(20);
    while (next_message())
        continue;
    refusals = refused_posts;
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'A'");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'B'");
    until(40);
    assert_int_equal(recorded("has failed (is_archived)"), refused_posts);
    recorded("no provider is left");
}

static void posted(const char *passage)
{
    const struct message *m = next_message();

    if (!m || !strstr(m->line, passage))
        fail_msg("wanted %s, got %s", passage, m ? m->line : "nothing");
}

static void a_created_channel_falls_back_in_order(void **state)
{
    (void)state;
    lose_channel("'create_incident_channels':true,'incident_channels':['#a']", 1);
    posted("C9 Ricardo added task 1");
    posted("#a The channel of INC-1 refuses posts (is_archived). The incident continues in #a");
    posted("#a Ricardo added task 1");
    posted("#a Ricardo added task 2");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'C'");
    until(50);
    posted("#a Ricardo added task 3");
}

static void a_prepared_channel_falls_back_past_another_lost_channel(void **state)
{
    (void)state;
    lose_channel("'incident_channels':['#a','#b','#c']", 2);
    posted("#a Ricardo added task 1");
    posted("#b The channel of INC-1");
    posted("continues in #b");
    posted("continues in #c");
    posted("#c Ricardo added task 1");
    posted("#c Ricardo added task 2");
}

static void the_general_channel_gets_what_the_only_channel_refuses(void **state)
{
    (void)state;
    lose_channel("'chat_channel':'#all','incident_channels':['#a']", 1);
    posted("#a Ricardo added task 1");
    posted("#all The channel of INC-1 refuses posts (is_archived). Its posts appear here");
    posted("#a Ricardo added task 2"); // the channel is restored
    posted("#all Ricardo added task 1");
}

static void the_general_channel_serves_if_slack_creates_no_channel(void **state)
{
    (void)state;
    rig.outcome = outcome;
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','chat_channel':'#all','create_"
       "incident_channels':true}");
    refusals = 2; // the announcement, and the channel
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'A'");
    until(10);
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'B'");
    until(20);
    assert_int_equal(recorded("has failed (is_archived)") + recorded("no provider is left"), 4);
    posted("#all New: ");
    posted("INC-1 create");
    posted("#all Ricardo is now the incident commander in INC-1");
    posted("#all Slack did not create a channel for INC-1");
    posted("#all Ricardo added task 1");
    posted("#all Ricardo added task 2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_created_channel_falls_back_in_order),
        PAGING_TEST(a_prepared_channel_falls_back_past_another_lost_channel),
        PAGING_TEST(the_general_channel_gets_what_the_only_channel_refuses),
        PAGING_TEST(the_general_channel_serves_if_slack_creates_no_channel),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
