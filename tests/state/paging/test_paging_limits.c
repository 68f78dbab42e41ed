// SPDX-License-Identifier: Apache-2.0
// The pager's limits, and one more: the refusal names the limit, and nothing has changed. Tests and
// open alerts are in test_paging_edges.c, bodies in test_paging_front.c, layers in test_schedule.c.
#include <stdio.h>
#include <string.h>

#include "paging_rig.h"
#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "base/limits/resources.h"
#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "state/core/machine.h"
#include "state/services/service.h"
#include "base/text/span.h"

// In json, # is the number n, <t> a list of n names t0, t1, ..., <JSON> a list of n of these, and % the time in n
// days. * fills its text up to n bytes.
struct limit {
    int most;
    const char *command, *json;
};

static char *fill(char *to, int n)
{
    for (const char *p = to; p[-1] != '\''; p--)
        n--;
    return (char *)memset(to, 'x', (size_t)n) + n;
}

static char *repeat(char *to, const char **p, int n)
{
    int len = (int)strcspn(++*p, ">");

    for (int i = 0; i < n; i++)
        to += len == 1 ? sprintf(to, "%s'%c%d'", i ? "," : "", **p, i)
                       : sprintf(to, "%s%.*s", i ? "," : "", len, *p);
    *p += len;
    return to;
}

static int with(const struct limit *l, int n)
{
    static char json[16384];
    char *to = json;

    for (const char *p = l->json; *p; p++) {
        if (*p == '#')
            to += sprintf(to, "%d", n);
        else if (*p == '*')
            to = fill(to, n);
        else if (*p == '%')
            to += strlen(wf_rfc3339(rig.w.now + n * 86400000LL, to));
        else if (*p == '<')
            to = repeat(to, &p, n);
        else
            *to++ = *p;
    }
    *to = '\0';
    return ask("ada", l->command, "%s", json);
}

static void fits(const struct limit *l, int n)
{
    if (with(l, n) != WF_OK)
        fail_msg("%s: %s", l->json, rig.w.result->messages[0]);
}

// Sums up all tables but those that count commands and their bytes.
static uint64_t contents(void)
{
    sqlite3 *db = rig.w.s->db.conn;
    sqlite3_stmt *tables, *q;
    uint64_t sum = 0;

    assert_int_equal(sqlite3_prepare_v2(db,
                                        "SELECT 'SELECT * FROM ' || name FROM sqlite_schema WHERE "
                                        "type = 'table' AND name NOT IN ('meta', 'users')",
                                        -1, &tables, NULL),
                     SQLITE_OK);
    while (sqlite3_step(tables) == SQLITE_ROW) {
        assert_int_equal(sqlite3_prepare_v2(db, wf_db_text(tables, 0), -1, &q, NULL), SQLITE_OK);
        while (sqlite3_step(q) == SQLITE_ROW)
            for (int i = 0; i < sqlite3_column_count(q); i++) {
                const uint8_t *bytes = sqlite3_column_blob(q, i);
                for (int left = sqlite3_column_bytes(q, i); left-- > 0;)
                    sum = sum * 1000003 + bytes[left] + 1;
            }
        sqlite3_finalize(q);
    }
    sqlite3_finalize(tables);
    return sum;
}

static void refuses_one_more(const struct limit *l, int n)
{
    uint64_t before = contents();
    char number[WF_SPAN_SIZE];

    snprintf(number, sizeof number, "%d", l->most);
    if (strstr(l->json, "'#s'"))
        wf_span_text(l->most * 1000LL, WF_SPAN_EXACT, number);
    if (with(l, n) == WF_OK)
        fail_msg("%s takes %d", l->json, n);
    if (!strstr(rig.w.result->messages[0], number))
        fail_msg("%s: %s", l->json, rig.w.result->messages[0]);
    if (contents() != before)
        fail_msg("%s has changed something", l->json);
}

// These end a request, and add what a front would.
#define CLOCK                                                                                      \
    "'time_zone':'UTC'}},'clock':{'name':'UTC','time_zones':'2026a','starts':[0],'offsets':[0]"
#define ROTA                                                                                       \
    "'time_zone':'UTC','layers':[{'users':['sam'],'unit':1,"                                       \
    "'first_handover':'2012-01-01T00:18'}]}},'plan':{'time_zones':'2026a','starts':22350438,"      \
    "'ends':22926438,'layers':[{'minutes':[576000],'users':[1]}]"

static const struct limit largest[] = {
    {WF_NAME_MAX, "update_team", "'team':{'name':'t1','display_name':'*'}"},
    {WF_CHANNEL_MAX, "update_team", "'team':{'name':'t1','chat_channel':'*'}"},
    {WF_TEAM_MEMBERS_MAX, "update_team", "'team':{'name':'t64','members':[<u>]}"},
    {WF_STEPS_MAX, "update_policy", "'policy':{'name':'p','steps':[<{}>]}"},
    {WF_TARGETS_MAX, "update_policy", "'policy':{'name':'p','steps':[{'teams':[<t>]}]}"},
    {86400, "update_policy", "'policy':{'name':'p','steps':[{'wait':'#s'}]}"},
    {WF_REPEATS_MAX, "update_policy", "'policy':{'name':'p','repeats':#}"},
    {WF_USER_NAME_MAX, "create_service", "'service':{'name':'*'}"},
    {WF_ACK_MAX_S, "update_service", "'service':{'name':'web','ack_timeout':'#s'}"},
    {365 * 86400, "update_service", "'service':{'name':'web','idle_timeout':'#s'}"},
    {WF_ACCOUNT_MAX, "update_provider", "'provider':{'name':'sms','account':'*'}"},
    {WF_ACCOUNT_MAX, "update_provider", "'provider':{'name':'sms','sender':'*'}"},
    {WF_ALERT_KEY_MAX, "trigger_alert", "'service':'web','signal':{'key':'*'}"},
    {WF_ACK_MAX_S, "snooze_alert", "'alert_id':'ALT-1','duration':'#s'"},
    {WF_SUMMARY_MAX, "call_people", "'targets':['t0'],'why':'*'"},
    {WF_TARGETS_MAX, "call_people", "'targets':[<t>],'why':'come'"},
    {WF_URL_MAX, "call_people", "'targets':['sam'],'why':'come','url':'https://*'"},
    {WF_TARGETS_MAX, "reassign_alert", "'alert_id':'ALT-1','targets':[<t>]"},
    {WF_URL_MAX, "update_service", "'service':{'name':'zoo','runbook_url':'https://*'}"},
    {86400, "update_service", "'service':{'name':'zoo','inhibit_for':'#s'}"},
    {86400, "update_service", "'service':{'name':'zoo','group_window':'#s'}"},
    {WF_MATCHERS_MAX, "update_service", "'service':{'name':'zoo','group_by':[<t>]}"},
    {WF_DEPENDS_MAX, "update_service", "'service':{'name':'zoo','depends_on':[<s>]}"},
    {WF_HOURS_MAX, "update_service",
     "'service':{'name':'zoo','support_hours':[<{'ends':'01:00'}>]," CLOCK},
    {WF_NAME_MAX, "create_routing_key",
     "'service':'zoo','name':'*','secret_hash':'#BAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"},
    {WF_SILENCE_DAYS, "create_silence", "'silence':{'name':'s','service':'zoo','ends_at':'%'}"},
    {WF_SUMMARY_MAX, "update_silence", "'silence':{'name':'s','comment':'*'}"},
    {WF_MATCHERS_MAX, "update_silence", "'silence':{'name':'s','matchers':[<'a=b'>]}"},
    {WF_MATCHERS_BYTES, "update_silence", "'silence':{'name':'s','matchers':['a=*']}"},
    {WF_HOURS_MAX, "update_silence", "'silence':{'name':'s','hours':[<{'ends':'01:00'}>]," CLOCK},
    {WF_NAME_MAX, "create_route", "'route':{'name':'r','service':'zoo','to_label':'*'}"},
    {WF_MATCHERS_MAX, "update_route", "'route':{'name':'r','matchers':[<'a=b'>]}"},
    {366 * 86400, "create_heartbeat", "'heartbeat':{'name':'h','service':'zoo','every':'#s'}"},
    {366 * 86400, "update_heartbeat", "'heartbeat':{'name':'h','grace':'#s'}"},
    {WF_URL_MAX, "update_provider", "'provider':{'name':'voice','url':'https://*'}"},
    {WF_LIST_MAX, "update_provider", "'provider':{'name':'voice','regions':[<t>]}"},
    {WF_CHANNEL_MAX, "create_provider",
     "'provider':{'name':'c','channel':'CHANNEL_SLACK','disabled':true,'chat_channel':'*'}"},
    {WF_INCIDENT_CHANNELS_MAX, "update_provider",
     "'provider':{'name':'c','incident_channels':[<t>]}"},
    {WF_CHANNEL_MAX, "create_schedule", "'schedule':{'name':'ops','chat_channel':'*'," ROTA},
    {WF_CHANNEL_MAX, "update_schedule", "'schedule':{'name':'ops','chat_group':'*'}"},
    {WF_SHIFTS_DAYS, "create_override", "'override':{'schedule':'ops','user':'tia','ends_at':'%'}"},
    {WF_TITLE_MAX, "create_override",
     "'override':{'schedule':'ops','user':'chris','ends_at':'2012-07-01T00:00:00Z','reason':'*'"
     "}"},
    {WF_LIST_MAX - 1, "rotate_command", "'incident_id':'INC-1','users':[<u>]"},
    {86400, "rotate_command", "'incident_id':'INC-1','users':['chris'],'turn':'#s'"},
    {WF_RETENTION_DAYS_MAX, "set_retention", "'days':#"},
    {WF_RULES_MAX, "create_contact",
     "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'a','rules':["
     "<" AFTER(9) ">]}}"},
    {86400, "create_contact",
     "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'b','rules':[{'"
     "urgency':1,'after':'#s'}]}}"},
    {WF_CONTACT_ADDRESS_MAX, "create_contact",
     "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'*'}}"},
};

static void sizes(void **state)
{
    (void)state;
    const struct limit *all = largest;
    contact("sam", "SMS", AFTER(9));
    for (int i = 0; i <= WF_LIST_MAX; i++) {
        ok("ada", "create_team", "'team':{'name':'t%d','members':['sam']}", i);
        ok("ada", "create_service", "'service':{'name':'s%d'}", i);
    }
    for (int i = 0; i <= WF_TEAM_MEMBERS_MAX; i++)
        ok("ada", "grant_role", "'name':'u%d','role':'ROLE_COMMANDER'", i);
    ok("ada", "create_service", "'service':{'name':'zoo'}");
    declare(&rig.w, "ada", "down");
    for (size_t i = 0; i < sizeof largest / sizeof *largest; i++) {
        refuses_one_more(&all[i], all[i].most + 1);
        fits(&all[i], all[i].most);
    }
    for (int i = 0; i < 3; i++)
        assert_non_null(strstr(next_message()->line, "Your code"));
    assert_int_equal(recorded("it names nobody"), 1);
}

static void counts(void **state)
{
    (void)state;
    static const struct limit all[] = {
        {WF_PROVIDERS_MAX, "create_provider",
         "'provider':{'name':'h#','channel':'CHANNEL_WEBHOOK','url':'https://h'}"},
        {WF_KEYS_MAX, "create_routing_key",
         "'service':'zoo','secret_hash':'#BAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"},
        {WF_ROUTES_MAX, "create_route", "'route':{'name':'r#','service':'zoo','to_label':'a'}"},
        {WF_CALENDARS_MAX, "create_calendar",
         "'secret_hash':'#BAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"},
        {WF_COMMANDER_SCHEDULES_MAX, "create_schedule",
         "'schedule':{'name':'c#','commanders':true," ROTA},
        {WF_CONTACTS_MAX, "create_contact",
         "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'a#'}}"},
    };
    ok("ada", "create_service", "'service':{'name':'zoo'}");
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        for (int n = 0; n < all[i].most; n++)
            fits(&all[i], 100 + n);
        refuses_one_more(&all[i], 999);
    }
    for (int i = 0; i < WF_CONTACTS_MAX; i++)
        assert_non_null(strstr(next_message()->line, "Your code"));
}

static void dependencies_of_dependencies(void **state)
{
    static const struct limit chain = {WF_DEPENDS_ALL_MAX, "update_service",
                                       "'service':{'name':'web','depends_on':['s#']}"};

    (void)state;
    ok("ada", "create_service", "'service':{'name':'s1'}");
    for (int i = 1; i <= chain.most; i++)
        ok("ada", "create_service", "'service':{'name':'s%d','depends_on':['s%d']}", i + 1, i);
    refuses_one_more(&chain, chain.most + 1);
    uint64_t before = contents();
    ask("ada", "update_service", "'service':{'name':'s1','depends_on':['s3']}");
    refused(&rig.w, "DEPENDENCY_CYCLE", "itself");
    assert_int_equal(contents(), before);
    fits(&chain, chain.most);
    assert_int_not_equal(contents(), before);
}

static void a_test_in_more_than_a_week(void **state)
{
    static const struct limit days = {WF_TEST_AHEAD_MS / 86400000, "test_contact", "'at':'%'"};

    (void)state;
    contact("ada", "SMS", "");
    refuses_one_more(&days, days.most + 1);
    fits(&days, days.most);
}

static void a_policy_with_nobody_says_so(void **state)
{
    static const char *const all[][2] = {{"", "has no steps"}, {"{}", "names nobody"}};

    (void)state;
    for (int i = 0; i < 2; i++) {
        ok("ada", "create_policy", "'policy':{'name':'q%d','steps':[%s]}", i, all[i][0]);
        assert_non_null(memmem(rig.w.result->response.data, rig.w.result->response.len, all[i][1],
                               strlen(all[i][1])));
    }
}

static void an_answer_to_a_full_alert_displaces_nobody(void **state)
{
    enum { TEAM_SIZE = WF_ALERT_PEOPLE_MAX / 3 };

    (void)state;
    for (int t = 0; t < 3; t++) {
        WF_SCOPED_BUF(members, WF_COMMAND_MAX);
        for (int i = 0; i < TEAM_SIZE; i++) {
            ok("ada", "grant_role", "'name':'u%d','role':'ROLE_RESPONDER'", t * TEAM_SIZE + i);
            wf_buf_printf(&members, "%s'u%d'", i ? "," : "", t * TEAM_SIZE + i);
        }
        ok("ada", "create_team", "'team':{'name':'t%d','members':[%s]}", t, wf_buf_text(&members));
    }
    contact("u1499", "NTFY", "");
    steps("{'teams':['t0','t1','t2']}");
    fire("a");
    until(10);
    got("0 u1499 NTFY ALT-1");
    assert_int_equal(alert(1)->n_people, WF_ALERT_PEOPLE_MAX);
    act("tia", "acknowledge", 1);
    assert_string_equal(alert(1)->acknowledged_by, "tia");
    assert_int_equal(alert(1)->n_people, WF_ALERT_PEOPLE_MAX);
    assert_string_equal(alert(1)->people[0]->user, "u0");
    assert_true(recorded("no contact") > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(sizes),
        PAGING_TEST(counts),
        PAGING_TEST(dependencies_of_dependencies),
        PAGING_TEST(a_test_in_more_than_a_week),
        PAGING_TEST(a_policy_with_nobody_says_so),
        PAGING_TEST(an_answer_to_a_full_alert_displaces_nobody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
