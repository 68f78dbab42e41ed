// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/runbooks.h"

#define RUNBOOK(name, more) "'runbook':{'name':'" name "','service':'web','body':'Do it'" more "}"
#define MATCH(list)         ",'matchers':[" list "]"
#define LABEL(name, value)  "{'name':'" name "','value':'" value "'}"

// Returns the name of the alert's runbook, or "".
static const char *chosen(const char *alert_id)
{
    Wf__GetAlertRunbookRequest q = WF__GET_ALERT_RUNBOOK_REQUEST__INIT;

    q.alert_id = alert_id;
    const Wf__Runbook *r = ((Wf__GetAlertRunbookResponse *)query(&rig.w, &q.base))->runbook;
    return r ? r->name : "";
}

static const Wf__ListRunbookVersionsResponse *history(const char *name, const char *token)
{
    Wf__ListRunbookVersionsRequest q = WF__LIST_RUNBOOK_VERSIONS_REQUEST__INIT;

    q.name = name;
    q.page_size = 30;
    q.page_token = token;
    return query(&rig.w, &q.base);
}

static void trigger(const char *labels)
{
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'down','labels':[%s]}", labels);
}

static void shadow(void)
{
    ok("ada", "update_service", "'service':{'name':'web','shadow':true}");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 600));
}

static void the_most_specific_runbook_is_chosen(void **state)
{
    (void)state;
    shadow();
    trigger("");
    trigger(LABEL("alertname", "DiskFull"));
    trigger(LABEL("alertname", "DiskFull") "," LABEL("host", "db1"));
    trigger(LABEL("alertname", "DiskFull") "," LABEL("env", "prod"));
    ok("ada", "create_runbook", RUNBOOK("disk", MATCH("'alertname=DiskFull'")));
    assert_string_equal(chosen("ALT-1"), "");
    ok("ada", "create_runbook", RUNBOOK("all", ""));
    ok("ada", "create_runbook", RUNBOOK("z-db", MATCH("'alertname=DiskFull','host=~db.*'")));
    ok("ada", "create_runbook", RUNBOOK("a-prod", MATCH("'env=prod'")));
    assert_string_equal(chosen("ALT-1"), "all");
    assert_string_equal(chosen("ALT-2"), "disk");
    assert_string_equal(chosen("ALT-3"), "z-db");
    assert_string_equal(chosen("ALT-4"), "a-prod");
    ok("ada", "update_runbook", "'runbook':{'name':'a-prod','position':1}");
    assert_string_equal(chosen("ALT-4"), "disk");
    act("ada", "resolve", 2);
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    assert_string_equal(chosen("ALT-2"), "disk");
    assert_string_equal(chosen("ALT-3"), "z-db");
}

static void the_owners_of_the_service_change_its_runbooks(void **state)
{
    (void)state;
    ask("sam", "create_runbook", RUNBOOK("r", ""));
    refused(&rig.w, "NOT_MANAGER", "service web");
    ok("ada", "create_team", "'team':{'name':'shop','members':['sam']}");
    ok("ada", "update_service", "'service':{'name':'web','owner_team':'shop'}");
    ok("sam", "create_runbook", RUNBOOK("r", ""));
    ok("tia", "create_service", "'service':{'name':'own'}");
    ask("tia", "update_runbook", "'runbook':{'name':'r','service':'own'}");
    refused(&rig.w, "NOT_MANAGER", "team shop owns service web");
    ask("tia", "delete_runbook", "'name':'r'");
    refused(&rig.w, "NOT_MANAGER", "");
    ask("sam", "update_runbook", "'runbook':{'name':'r','service':'own'}");
    refused(&rig.w, "NOT_MANAGER", "service own");
    ask("ada", "delete_service", "'name':'web'");
    refused(&rig.w, "STILL_USED", "runbook r");
    ok("sam", "delete_runbook", "'name':'r'");
}

static void the_history_has_the_last_versions(void **state)
{
    char token[32];

    (void)state;
    ok("ada", "create_runbook", RUNBOOK("r", ""));
    for (int i = 1; i <= WF_RUNBOOK_VERSIONS_MAX + 1; i++)
        ok("ada", "update_runbook", "'runbook':{'name':'r','body':'Version %d'}", i);
    const Wf__ListRunbookVersionsResponse *h = history("r", "");
    assert_int_equal(h->n_versions, 30);
    assert_string_equal(h->versions[0]->runbook->body, "Version 51");
    assert_string_equal(h->versions[0]->author_name, "Ada");
    snprintf(token, sizeof token, "%s", h->next_page_token);
    h = history("r", token);
    assert_int_equal(h->n_versions, 20);
    assert_string_equal(h->versions[19]->runbook->body, "Version 2");
    assert_string_equal(h->next_page_token, "");
    ok("ada", "delete_runbook", "'name':'r'");
    ok("ada", "create_runbook", RUNBOOK("r", ""));
    assert_int_equal(history("r", "")->n_versions, 1);
}

static void a_redaction_reaches_the_history(void **state)
{
    (void)state;
    ok("ada", "create_runbook", "'runbook':{'name':'r','service':'web','body':'Log in: hunter2'}");
    int seq = (int)count_events(&rig.w);
    ok("ada", "update_runbook", "'runbook':{'name':'r','body':'Use the vault'}");
    ok("ada", "redact_text", "'seq':%d", seq);
    until(10);
    assert_string_equal(history("r", "")->versions[0]->runbook->body, "Use the vault");
    assert_string_equal(history("r", "")->versions[1]->runbook->body, "[redacted]");
}

static void what_does_not_fit_is_refused(void **state)
{
    static char body[WF_RUNBOOK_BYTES_MAX + 2];
    Wf__CreateRunbookRequest create = WF__CREATE_RUNBOOK_REQUEST__INIT;
    Wf__Runbook r = WF__RUNBOOK__INIT;

    (void)state;
    r.name = "long";
    r.service = "web";
    r.body = memset(body, 'x', WF_RUNBOOK_BYTES_MAX + 1);
    create.runbook = &r;
    world_do(&rig.w, "ada", &create.base);
    refused(&rig.w, "TOO_LONG", "has 32769 bytes, and the limit is 32768: split it");
    body[WF_RUNBOOK_BYTES_MAX] = '\0';
    assert_int_equal(world_do(&rig.w, "ada", &create.base), WF_OK);
    ask("ada", "create_runbook", "'runbook':{'name':'r','service':'web'}");
    refused(&rig.w, "REQUIRED", "body");
    ask("ada", "create_runbook", RUNBOOK("r", MATCH("'host=~('")));
    refused(&rig.w, "BAD_MATCHER", "");
    ask("ada", "create_runbook", "'runbook':{'name':'r','service':'wbe','body':'x'}");
    refused(&rig.w, "UNKNOWN_NAME", "wbe");
    for (int i = 1; i < WF_SERVICE_RUNBOOKS_MAX; i++)
        ok("ada", "create_runbook", RUNBOOK("r%d", ""), i);
    ask("ada", "create_runbook", RUNBOOK("one-more", ""));
    refused(&rig.w, "TOO_MANY", "maximum of 500 runbooks");
    ok("ada", "update_runbook", "'runbook':{'name':'r1','body':'Still editable'}");
}

static void each_of_many_runbooks_is_found(void **state)
{
    (void)state;
    shadow();
    for (int i = 0; i < WF_SERVICE_RUNBOOKS_MAX - 2; i++)
        ok("ada", "create_runbook", RUNBOOK("r%d", MATCH("'env=prod','alertname=Rule%d'")), i, i);
    ok("ada", "create_runbook", RUNBOOK("unlabelled", MATCH("'service=web','env='")));
    ok("ada", "create_runbook", RUNBOOK("db", MATCH("'team=db'")));
    trigger(LABEL("alertname", "Rule497") "," LABEL("env", "prod"));
    trigger(LABEL("alertname", "Rule497"));
    trigger(LABEL("env", "test") ",{'name':'team','value':'web','more_values':['db']}");
    assert_string_equal(chosen("ALT-1"), "r497");
    assert_string_equal(chosen("ALT-2"), "unlabelled");
    assert_string_equal(chosen("ALT-3"), "db");
    ok("ada", "update_runbook",
       "'runbook':{'name':'r1','matchers':['env=prod','alertname=~Rule.*']}");
    assert_string_equal(chosen("ALT-1"), "r1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_most_specific_runbook_is_chosen),
        PAGING_TEST(the_owners_of_the_service_change_its_runbooks),
        PAGING_TEST(the_history_has_the_last_versions),
        PAGING_TEST(a_redaction_reaches_the_history),
        PAGING_TEST(what_does_not_fit_is_refused),
        PAGING_TEST(each_of_many_runbooks_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
