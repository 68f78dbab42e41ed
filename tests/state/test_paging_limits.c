// SPDX-License-Identifier: Apache-2.0
// The pager's limits, and one more: the refusal names the limit, and nothing has changed. Rules,
// steps, tests and open alerts are in test_paging_edges.c.
#include <stdio.h>
#include <string.h>

#include "paging_rig.h"
#include "state/service.h"

// In json, # is the number n, * is n letters, and @ a list of n teams.
struct limit {
    int most;
    const char *command, *json;
};

static int with(const struct limit *l, int n)
{
    static char json[16384];
    char *to = json;

    for (const char *p = l->json; *p; p++) {
        if (*p == '#')
            to += sprintf(to, "%d", n);
        else if (*p == '*')
            to = (char *)memset(to, 'x', (size_t)n) + n;
        else if (*p != '@')
            *to++ = *p;
        for (int i = 0; *p == '@' && i < n; i++)
            to += sprintf(to, "%s't%d'", i ? "," : "", i);
    }
    *to = '\0';
    return ask("ada", l->command, "%s", json);
}

static void fits(const struct limit *l, int n)
{
    if (with(l, n) != WF_OK)
        fail_msg("%s: %s", l->json, rig.w.result->messages[0]);
}

static void refuses_one_more(const struct limit *l, int n)
{
    uint64_t seq = wf_state_last_seq(rig.w.s);
    char number[16];

    snprintf(number, sizeof number, "%d", l->most);
    if (with(l, n) == WF_OK)
        fail_msg("%s takes %d", l->json, n);
    if (!strstr(rig.w.result->messages[0], number))
        fail_msg("%s: %s", l->json, rig.w.result->messages[0]);
    assert_int_equal(wf_state_last_seq(rig.w.s), seq);
}

static void sizes(void **state)
{
    (void)state;
    static const struct limit all[] = {
        {WF_TARGETS_MAX, "update_policy", "'policy':{'name':'p','steps':[{'teams':[@]}]}"},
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
        {WF_TARGETS_MAX, "call_people", "'targets':[@],'why':'come'"},
        {WF_CONTACT_ADDRESS_MAX, "create_contact",
         "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'*'}}"},
    };
    contact("sam", "SMS", AFTER(9));
    for (int i = 0; i <= WF_TARGETS_MAX; i++)
        ok("ada", "create_team", "'team':{'name':'t%d','members':['sam']}", i);
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        refuses_one_more(&all[i], all[i].most + 1);
        fits(&all[i], all[i].most);
    }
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
         "'service':'zoo','secret_hash':'#EBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"},
        {WF_CONTACTS_MAX, "create_contact",
         "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'a#'}}"},
    };
    ok("ada", "create_service", "'service':{'name':'zoo'}");
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        for (int n = 0; n < all[i].most; n++)
            fits(&all[i], 10 + n);
        refuses_one_more(&all[i], 99);
    }
    for (int i = 0; i < WF_CONTACTS_MAX; i++)
        assert_non_null(strstr(next_message()->line, "Your code"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(sizes),
        PAGING_TEST(counts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
