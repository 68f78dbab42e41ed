// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/runbooks.h"
#include "base/version.h"
#include "proto/time.h"

enum { HOUR = 3600, DAY = 24 * HOUR };

static const Wf__ListChangesResponse *list(const char *service, const char *alert_id,
                                           const char *incident_id, const char *token)
{
    Wf__ListChangesRequest q = WF__LIST_CHANGES_REQUEST__INIT;

    q.service = service;
    q.alert_id = alert_id;
    q.incident_id = incident_id;
    q.page_size = *service ? 2 : 0;
    q.page_token = token;
    return query(&rig.w, &q.base);
}

// Returns the summaries, each with a space. A dependency's begins with "+".
static const char *summaries(const Wf__ListChangesResponse *r)
{
    static char text[1024];
    size_t used = 0;

    text[0] = '\0';
    for (size_t i = 0; i < r->n_changes; i++)
        used += (size_t)snprintf(text + used, sizeof text - used, "%s%s ",
                                 r->changes[i]->dependency ? "+" : "", r->changes[i]->summary);
    return text;
}

static void report(const char *service, const char *summary)
{
    ok("ricardo", "report_change", "'service':'%s','summary':'%s'", service, summary);
}

// web needs api, and api needs db. Nobody is paged.
static void set_up(void)
{
    contact("sam", "NTFY", "");
    steps(STEP("sam", 600));
    ok("ada", "create_service", "'service':{'name':'db','display_name':'Postgres'}");
    ok("ada", "create_service", "'service':{'name':'other'}");
    ok("ada", "create_service", "'service':{'name':'api','depends_on':['db']}");
    ok("ada", "update_service", "'service':{'name':'web','depends_on':['api'],'shadow':true}");
}

static void an_alert_has_the_changes_of_its_service_and_dependencies(void **state)
{
    (void)state;
    set_up();
    report("web", "old");
    until(DAY);
    report("db", "index");
    report("other", "unrelated");
    until(DAY + 60);
    report("web", "cause");
    until(DAY + 660);
    fire("a");
    until(DAY + 700);
    report("web", "rollback");
    until(DAY + 800);
    act("ada", "resolve", 1);
    until(DAY + 900);
    report("web", "later");
    const Wf__ListChangesResponse *r = list("", "ALT-1", "", "");
    assert_string_equal(summaries(r), "rollback cause +index ");
    assert_null(r->changes[0]->before);
    assert_int_equal(wf_duration_ms(r->changes[1]->before), 600000);
    assert_string_equal(r->changes[1]->author_name, "Ricardo");
    assert_string_equal(r->changes[2]->service_name, "Postgres");
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    ok("ada", "rename_service", "'name':'db','new_name':'pg'");
    assert_string_equal(summaries(list("", "ALT-1", "", "")), "rollback cause +index ");
}

static void later_deploys_do_not_hide_the_cause(void **state)
{
    (void)state;
    set_up();
    report("web", "cause");
    fire("a");
    until(10);
    for (int i = 0; i < 3 * WF_CHANGES_SHOWN; i++)
        report("api", "x");
    const Wf__ListChangesResponse *r = list("", "ALT-1", "", "");
    assert_int_equal(r->n_changes, WF_CHANGES_SHOWN + 1);
    assert_string_equal(r->changes[WF_CHANGES_SHOWN]->summary, "cause");
}

static void the_brief_and_the_timeline_have_them(void **state)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    (void)state;
    set_up();
    report("web", "morning");
    until(3 * HOUR);
    report("db", "index");
    until(3 * HOUR + 60);
    fire("a");
    until(3 * HOUR + 120);
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    assert_string_equal(summaries(list("", "", INC, "")), "+index morning ");
    q.incident_id = INC;
    const Wf__GetBriefResponse *b = query(&rig.w, &q.base);
    assert_int_equal(b->n_changes, 2);
    assert_int_equal(wf_duration_ms(b->changes[0]->before), 60000);
    assert_string_equal(b->alert_timeline[0]->text, "Deploy of Postgres: index");
    assert_string_equal(b->alert_timeline[0]->actor_name, "Ricardo");
    assert_int_equal(b->alert_timeline[1]->alert_action, WF__PAGER_ACTION__TRIGGERED);
}

static void send_with_key(const char *summary, wf_unix_ms at, const char *more)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_CHANGE','signal':{'summary':'%s'},"
       "'began_ms':'%lld','note_by':'Tomas Berg'%s}]",
       summary, (long long)at, more);
}

static void a_list_is_by_time_and_has_pages(void **state)
{
    char token[32];

    (void)state;
    until(HOUR);
    send_with_key("b", 0, "");
    send_with_key("c", rig.w.now + 60000, ""); // a time to come counts as now
    send_with_key("a", rig.w.now - 60000, "");
    send_with_key("subscribed", 0, ",'unlisted':true");
    report("web", "d");
    const Wf__ListChangesResponse *r = list("web", "", "", "");
    assert_string_equal(summaries(r), "d c ");
    assert_string_equal(r->changes[1]->author_name, "Tomas Berg");
    snprintf(token, sizeof token, "%s", r->next_page_token);
    r = list("web", "", "", token);
    assert_string_equal(summaries(r), "b a ");
    assert_string_equal(r->next_page_token, "");
    assert_string_equal(summaries(list("", "", "", "")), "d c b a ");
    assert_int_equal(recorded("Change of web: "), 5);
}

static void a_redaction_reaches_the_change(void **state)
{
    (void)state;
    ok("sam", "report_change",
       "'service':'web','summary':'Set the password hunter2','url':'https://ci/?t=hunter2'");
    ok("ada", "redact_text", "'seq':%d", (int)count_events(&rig.w));
    until(10);
    const Wf__ServiceChange *c = list("web", "", "", "")->changes[0];
    assert_string_equal(c->summary, "[redacted]");
    assert_string_equal(c->url, "");
    assert_int_equal(recorded("hunter2"), 0);
}

static void what_does_not_fit_is_refused(void **state)
{
    (void)state;
    ask("sam", "report_change", "'service':'web'");
    refused(&rig.w, "REQUIRED", "summary");
    ask("sam", "report_change", "'service':'wbe','summary':'x'");
    refused(&rig.w, "UNKNOWN_NAME", "wbe");
    ask("sam", "report_change", "'service':'web','summary':'x','url':'javascript:x'");
    refused(&rig.w, "BAD_URL", "url");
    ask("sam", "report_change", "'service':'web','summary':'x','at':'2001-01-01T00:00:00Z'");
    refused(&rig.w, "OUT_OF_RANGE", "last 7 days");
}

static int open_at_schema_3(void **state)
{
    world_schema = WF_SCHEMA_3;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void before_the_migration_a_change_is_only_an_event(void **state)
{
    (void)state;
    set_up();
    send_with_key("a", 0, "");
    fire("a");
    assert_int_equal(recorded("Change of web: a"), 1);
    assert_int_equal(list("web", "", "", "")->n_changes, 0);
    assert_int_equal(list("", "ALT-1", "", "")->n_changes, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_alert_has_the_changes_of_its_service_and_dependencies),
        PAGING_TEST(later_deploys_do_not_hide_the_cause),
        PAGING_TEST(the_brief_and_the_timeline_have_them),
        PAGING_TEST(a_list_is_by_time_and_has_pages),
        PAGING_TEST(a_redaction_reaches_the_change),
        PAGING_TEST(what_does_not_fit_is_refused),
        cmocka_unit_test_setup_teardown(before_the_migration_a_change_is_only_an_event,
                                        open_at_schema_3, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
