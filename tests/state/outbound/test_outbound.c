// SPDX-License-Identifier: Apache-2.0
// Webhooks and stakeholders: validation, filters, order, retries and revocation.
#include <string.h>

#include "base/version.h"
#include "next_job.h"
#include "paging_rig.h"
#include "state/outbound/jobs.h"
#include "state/outbox/outbox.h"

#define HOOK "webhook/h"
#define WEBHOOK(more)                                                                              \
    ask("ada", "create_webhook", "'webhook':{'name':'h','url':'https://h.example'%s}", more)
#define STAKEHOLDER(name, more)                                                                    \
    ok("sam", "create_stakeholder", "'stakeholder':{'name':'%s','emails':['all@example.com']%s}",  \
       name, more)
#define DECLARE(severity)                                                                          \
    ok("ricardo", "declare_incident", "'title':'Down','severity':%d", severity)
#define UPDATE(field, value)                                                                       \
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','%s':%s},'update_mask':'%s'",       \
       field, value, field)
#define RESOLVE() ok("ricardo", "change_incident_state", "'incident_id':'INC-1','to':4")

static struct wf_outbound_job job;

// Returns the type of the lane's delivery that is due at that second, or "".
static const char *due(const char *lane, int64_t s)
{
    until(s);
    return outbound_next_job(rig.w.r, lane, rig.began + s * 1000, &job) ? job.about.type : "";
}

// From schema 5, ends the page that sends the delivery.
static void finish_page(void)
{
    struct wf_db *db = &rig.w.s->db;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    for (int64_t n = 0;
         (n = wf_db_int(db, 0, "SELECT min(page) FROM outbox WHERE page > ?", "i", n)) != 0;) {
        const Wf__Page *p = wf_outbox_read(db, &a, n);
        if (p->outbound && p->outbound->id == job.row.id)
            ok(NULL, "outcome", "'page':%d,'attempt':1,'outcome':'OUTCOME_SENT'", (int)n);
    }
    wf_arena_free(&a);
}

static void result(const char *json)
{
    finish_page();
    ok(NULL, "outbound_result", "'id':%d,'attempts':%u,%s", (int)job.row.id, job.row.attempts,
       json);
}

// Delivers everything that is due, and asserts the types.
static void delivers(const char *lane, int64_t s, const char *wanted)
{
    WF_SCOPED_BUF(types, 1024);

    while (*due(lane, s)) {
        wf_buf_printf(&types, "%s%s", types.len ? " " : "", job.about.type);
        result("'ok':true");
    }
    assert_string_equal(wf_buf_text(&types), wanted);
}

static const Wf__OutboundStatus *condition(void)
{
    Wf__GetWebhookRequest r = WF__GET_WEBHOOK_REQUEST__INIT;

    r.name = "h";
    return ((Wf__GetWebhookResponse *)query(&rig.w, &r.base))->webhook->condition;
}

// Nobody has a contact method in these tests.
static int close_rig(void **state)
{
    recorded("obody");
    recorded("ada");
    return rig_close(state);
}

static void invalid_webhooks_are_refused(void **state)
{
    static const char *const bad[] = {
        ",'events':['alert.fired']",
        ",'events':['alert']",
        ",'headers':['Accept']",
        ",'headers':['A: b\\r\\nC: d']",
        ",'headers':['authorization: Bearer x']",
        ",'headers':['Host: other']",
        ",'matchers':['a=~(']",
        ",'body_template':'[{{alert.id}}]'",
        ",'body_template':'[\\'{{alert.sumary}}\\']'",
        ",'body_template':'[\\'{{alert.id|raw}}\\']'",
        ",'body_template':'[\\'{{alert.id\\']'",
        ",'body_template':'{\\'{{alert.id}}\\':1}'",
    };
    static const char *const urls[] = {"", "ftp://h.example", "https://user:password@h.example"};

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(WEBHOOK(bad[i]), WF_INVALID_ARGUMENT);
    for (size_t i = 0; i < sizeof urls / sizeof *urls; i++)
        assert_int_equal(ask("ada", "create_webhook", "'webhook':{'name':'h','url':'%s'}", urls[i]),
                         WF_INVALID_ARGUMENT);
    assert_int_equal(WEBHOOK(",'body_template':'[\\'{{ alert.labels.env }}\\']'"), WF_OK);
    assert_int_equal(ask("sam", "test_webhook", "'name':'h'"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("sam", "set_webhook_secret", "'name':'h'"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "set_webhook_secret", "'name':'h','header':'A: b'"),
                     WF_INVALID_ARGUMENT);
}

static void secrets_do_not_follow_to_another_origin(void **state)
{
    static const char *const others[] = {"https://h.example.org", "https://h.example.org:8443",
                                         "http://h.example.org:8443"};

    (void)state;
    assert_int_equal(WEBHOOK(""), WF_OK);
    ok("ada", "set_webhook_secret", "'name':'h','sealed':'AQEB'");
    ok("ada", "update_webhook", "'webhook':{'name':'h','url':'https://H.example:443/other?a'}");
    assert_true(condition()->has_signing_key);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        ok("ada", "set_webhook_secret", "'name':'h','header':'Authorization','sealed':'AQEB'");
        ok("ada", "set_webhook_secret", "'name':'h','url_suffix':true,'sealed':'AQEB'");
        ok("ada", "update_webhook", "'webhook':{'name':'h','url':'%s'}", others[i]);
        const Wf__OutboundStatus *s = condition();
        assert_false(s->has_signing_key || s->has_url_suffix || s->n_secret_headers);
    }
    assert_int_equal(recorded("URL suffix, secret header Authorization"), 3);
}

static void filters_select_alerts_and_event_types(void **state)
{
    (void)state;
    assert_int_equal(
        WEBHOOK(",'events':['alert.*'],'services':['web'],'matchers':['severity=critical']"),
        WF_OK);
    for (int i = 0; i < 2; i++) // a repeat is not an event
        ok("ada", "trigger_alert",
           "'service':'web','signal':{'key':'a','summary':'a','severity':1}");
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'b','summary':'b','severity':3}");
    ok("ricardo", "declare_incident", "'title':'Down','severity':1,'services':['web']");
    assert_int_equal(condition()->pending, 0); // nothing is matched in the entry that pages
    act("ada", "acknowledge", 1);
    act("ada", "resolve", 1);
    delivers(HOOK, 1, "alert.triggered alert.acknowledged alert.resolved");
}

static void retries_keep_the_order_and_honour_retry_after(void **state)
{
    (void)state;
    assert_int_equal(WEBHOOK(""), WF_OK);
    DECLARE(3);
    RESOLVE();
    assert_string_equal(due(HOOK, 1), "incident.declared");
    result("'retry_after_seconds':60");
    result("'ok':true"); // a second result for that attempt is ignored
    ok("ada", "test_webhook", "'name':'h'");
    delivers(HOOK, 60, "test");
    delivers(HOOK, 61, "incident.declared incident.resolved");
    assert_true(condition()->delivered == 2 && condition()->pending == 0 && !condition()->failure);
}

static void giving_up_raises_an_alert_with_a_runbook(void **state)
{
    (void)state;
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("ada", 3600) "]}");
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'q'}");
    assert_int_equal(WEBHOOK(""), WF_OK);
    DECLARE(3);
    RESOLVE();
    int64_t s = 0;
    for (int i = 0; i < WF_OUTBOUND_ATTEMPTS; i++) {
        s += WF_OUTBOUND_PAUSE_MAX_MS / 1000;
        assert_string_equal(due(HOOK, s), "incident.declared");
        result("'detail':'HTTP 500'");
    }
    assert_int_equal(condition()->dropped, 1);
    assert_string_equal(alert(1)->signal->runbook_text, "docs/runbooks/failed-updates.md");
    delivers(HOOK, s + 1, "incident.resolved"); // and not that alert
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void stakeholders_follow_an_incident_through_a_downgrade(void **state)
{
    (void)state;
    STAKEHOLDER("leads", ",'min_severity':1");
    STAKEHOLDER("web", ",'services':['web']");
    DECLARE(3);
    delivers(WF_LANE_EMAIL, 1, "");
    UPDATE("severity", "1");
    UPDATE("title", "'Still down'");
    UPDATE("severity", "3");
    RESOLVE();
    delivers(WF_LANE_EMAIL, 2, "incident.updated incident.updated incident.resolved");
}

// Publishes the post-mortem, and returns the version that stakeholders are sent, or 0.
static Wf__PostmortemVersion published(int64_t s, const char *more)
{
    ok("ricardo", "publish_postmortem", "'incident_id':'INC-1'%s", more);
    if (!*due(WF_LANE_EMAIL, s))
        return WF__POSTMORTEM_VERSION__UNSPECIFIED;
    Wf__PostmortemVersion version = job.about.event->postmortem->stakeholders_get;
    delivers(WF_LANE_EMAIL, s, "incident.postmortem");
    return version;
}

static void stakeholders_get_each_version_of_the_postmortem_once(void **state)
{
    (void)state;
    assert_int_equal(WEBHOOK(""), WF_OK);
    STAKEHOLDER("leads", ",'min_severity':1,'internal_postmortems':true");
    DECLARE(1);
    UPDATE("severity", "3");
    RESOLVE();
    delivers(WF_LANE_EMAIL, 1, "incident.declared incident.updated incident.resolved");
    ok("sam", "update_postmortem",
       "'postmortem':{'incident_id':'INC-1','what_happened':'a','remedy':'b','apology':'c',"
       "'public_what_happened':'d','public_remedy':'e'}");
    assert_int_equal(published(2, ",'version':1"), WF__POSTMORTEM_VERSION__INTERNAL);
    assert_int_equal(published(3, ",'version':2"), WF__POSTMORTEM_VERSION__PUBLIC);
    ok("sam", "update_postmortem",
       "'postmortem':{'incident_id':'INC-1','remedy':'f','public_remedy':'g'}");
    assert_int_equal(published(4, ",'on_status_site':true"), 0);
    assert_int_equal(published(5, ",'version':2,'notify':1"), WF__POSTMORTEM_VERSION__PUBLIC);
    delivers(HOOK, 6, "incident.declared incident.updated incident.resolved");
}

static void a_postmortem_can_be_published_without_notifying(void **state)
{
    (void)state;
    STAKEHOLDER("all", ",'internal_postmortems':true");
    DECLARE(3);
    RESOLVE();
    delivers(WF_LANE_EMAIL, 1, "incident.declared incident.resolved");
    ok("sam", "update_postmortem",
       "'postmortem':{'incident_id':'INC-1','what_happened':'a','remedy':'b'}");
    assert_int_equal(published(2, ",'notify':'STAKEHOLDER_NOTICE_NEVER'"), 0);
}

static int open_with_email(void **state)
{
    int rc = rig_open(state);
    ok("ada", "create_provider",
       "'provider':{'name':'m','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'s@s.example'}");
    return rc;
}

// For the retries of the leader's sender. test_failover.c has those of schema 5.
static int open_at_schema_4(void **state)
{
    world_schema = WF_SCHEMA_4;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static int open_at_schema_3(void **state)
{
    world_schema = WF_SCHEMA_3;
    int rc = open_with_email(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

// Declares and resolves an incident, and writes its post-mortem. True if the updates had links.
static bool run_incident(void)
{
    DECLARE(3);
    RESOLVE();
    due(WF_LANE_EMAIL, 1);
    bool links = job.link_holder != 0;
    delivers(WF_LANE_EMAIL, 1, "incident.declared incident.resolved");
    ok("sam", "update_postmortem",
       "'postmortem':{'incident_id':'INC-1','what_happened':'a','remedy':'b','apology':'c',"
       "'public_what_happened':'d','public_remedy':'e'}");
    return links;
}

static void a_stakeholder_from_schema_3_needs_each_opt_in(void **state)
{
    (void)state;
    STAKEHOLDER("old", "");
    ok(NULL, "migrate", "'schema':5");
    ok("sam", "update_stakeholder", "'stakeholder':{'name':'old','display_name':'Partner'}");
    assert_false(run_incident());
    assert_int_equal(published(2, ",'version':1,'notify':1"), 0);
    assert_int_equal(published(3, ",'version':2"), WF__POSTMORTEM_VERSION__PUBLIC);

    ok("sam", "update_stakeholder", "'stakeholder':{'name':'old'},'update_mask':'noLinks'");
    assert_int_equal(recorded("opted the stakeholder old in to links without a login"), 1);
    assert_int_equal(published(4, ",'version':1,'notify':1"), 0);
    ok("sam", "update_stakeholder",
       "'stakeholder':{'name':'old'},'update_mask':'noInternalPostmortems'");
    assert_int_equal(published(5, ",'version':1,'notify':1"), WF__POSTMORTEM_VERSION__INTERNAL);
    ok("ricardo", "declare_incident", "'title':'Again','severity':3");
    assert_string_equal(due(WF_LANE_EMAIL, 6), "incident.declared");
    assert_int_not_equal(job.link_holder, 0);
}

static void a_stakeholder_keeps_what_it_had_at_schema_4(void **state)
{
    (void)state;
    STAKEHOLDER("old", "");
    ok(NULL, "migrate", "'schema':4");
    ok(NULL, "migrate", "'schema':5");
    assert_true(run_incident());
    assert_int_equal(published(2, ",'version':1"), WF__POSTMORTEM_VERSION__INTERNAL);
    ok("sam", "update_stakeholder", "'stakeholder':{'name':'old','no_internal_postmortems':true}");
    assert_int_equal(published(3, ",'version':1,'notify':1"), 0);
}

static void opting_out_does_not_replace_the_opt_in(void **state)
{
    (void)state;
    STAKEHOLDER("old", "");
    ok(NULL, "migrate", "'schema':5");
    ok("sam", "update_stakeholder",
       "'stakeholder':{'name':'old','no_links':true,'no_internal_postmortems':true}");
    // As `watchfire apply` does with a file that omits both settings.
    ok("sam", "stage_changes",
       "'name':'file','changes':[{'change':{'config':{'action':'CONFIG_ACTION_UPDATED',"
       "'stakeholder':"
       "{'name':'old','manager':'sam','emails':['all@example.com']}}}}]");
    ok("sam", "apply_changes", "'name':'file','staged':1");
    assert_false(run_incident());
    assert_int_equal(published(2, ",'version':1,'notify':1"), 0);

    ok("sam", "update_stakeholder", "'stakeholder':{'name':'old','no_internal_postmortems':true}");
    ok("sam", "update_stakeholder",
       "'stakeholder':{'name':'old'},'update_mask':'noInternalPostmortems'");
    assert_int_equal(published(3, ",'version':1,'notify':1"), WF__POSTMORTEM_VERSION__INTERNAL);
}

static void opting_out_withdraws_a_queued_internal_postmortem(void **state)
{
    (void)state;
    STAKEHOLDER("partner", ",'internal_postmortems':true");
    run_incident();
    ok("ricardo", "publish_postmortem", "'incident_id':'INC-1','version':1");
    ok("ricardo", "declare_incident", "'title':'Again','severity':3");
    assert_string_equal(due(WF_LANE_EMAIL, 2), "incident.postmortem");
    ok("sam", "update_stakeholder",
       "'stakeholder':{'name':'partner','no_internal_postmortems':true}");
    finish_page(); // a recipient has one page at a time
    delivers(WF_LANE_EMAIL, 3, "incident.declared");
}

#define INTERNAL_AGAIN ",'version':1,'notify':1"
#define SET(field, value, mask)                                                                    \
    ask("sam", "update_stakeholder",                                                               \
        "'stakeholder':{'name':'partner','" field "':" value "},'update_mask':'" mask "'")

static void internal_postmortems_need_an_opt_in(void **)
{
    STAKEHOLDER("partner", "");
    run_incident();
    assert_int_equal(published(2, INTERNAL_AGAIN), 0);
    assert_int_equal(SET("no_internal_postmortems", "true", "noInternalPostmortems"), WF_OK);
    assert_int_equal(SET("no_internal_postmortems", "false", "noInternalPostmortems"), WF_OK);
    assert_int_equal(published(3, INTERNAL_AGAIN), 0);

    assert_int_equal(SET("no_internal_postmortems", "true", "noInternalPostmortems"), WF_OK);
    assert_int_equal(SET("internal_postmortems", "true", "internalPostmortems"), WF_OK);
    assert_int_equal(published(4, INTERNAL_AGAIN), WF__POSTMORTEM_VERSION__INTERNAL);
    assert_int_equal(SET("no_internal_postmortems", "true", "noInternalPostmortems"), WF_OK);
    assert_int_equal(published(5, INTERNAL_AGAIN), 0);

    ask("sam", "create_stakeholder",
        "'stakeholder':{'name':'both','emails':['a@example.com'],'internal_postmortems':true,"
        "'no_internal_postmortems':true}");
    refused(&rig.w, "OUT_OF_RANGE", "both on and off");
}

static void an_existing_stakeholder_needs_the_opt_in_too(void **)
{
    ok(NULL, "migrate", "'schema':9");
    STAKEHOLDER("partner", "");
    run_incident();
    assert_int_equal(published(2, INTERNAL_AGAIN), WF__POSTMORTEM_VERSION__INTERNAL);
    ok(NULL, "migrate", "'schema':10");
    assert_int_equal(published(3, INTERNAL_AGAIN), 0);
}

static void without_the_opt_in_both_versions_arrive_as_the_public_one(void **)
{
    STAKEHOLDER("partner", "");
    run_incident();
    assert_int_equal(published(2, ",'on_status_site':true"), WF__POSTMORTEM_VERSION__PUBLIC);
    assert_int_equal(SET("internal_postmortems", "true", "internalPostmortems"), WF_OK);
    assert_int_equal(published(3, ",'on_status_site':true,'notify':1"),
                     WF__POSTMORTEM_VERSION__INTERNAL);
}

static void an_address_in_many_subscriptions_gets_one_email(void **state)
{
    (void)state;
    for (int i = 0; i < 26; i++) // more than one tick handles
        STAKEHOLDER(((char[]){(char)('a' + i), 0}), "");
    assert_int_equal(WEBHOOK(""), WF_OK);
    DECLARE(3);
    delivers(WF_LANE_EMAIL, 1, "incident.declared");
    assert_int_equal(condition()->pending, 1);
    ok("ada", "update_webhook", "'webhook':{'name':'h','disabled':true},'update_mask':'disabled'");
    delivers(HOOK, 2, "");
}

static void revoking_the_creator_suspends_a_stakeholder(void **state)
{
    Wf__GetRecipientsRequest r = WF__GET_RECIPIENTS_REQUEST__INIT;

    (void)state;
    STAKEHOLDER("leak", "");
    const Wf__GetRecipientsResponse *to = query(&rig.w, &r.base);
    assert_string_equal(to->recipients[0]->problem, "there is no email provider");
    ok("ada", "revoke_role", "'name':'sam'");
    DECLARE(3);
    delivers(WF_LANE_EMAIL, 1, "");
    to = query(&rig.w, &r.base);
    assert_string_equal(to->recipients[0]->problem, "the stakeholder is suspended");
}

static void links_end_with_a_suspension_and_stay_ended(void **state)
{
    (void)state;
    STAKEHOLDER("leak", "");
    DECLARE(3);
    due(WF_LANE_EMAIL, 1);
    assert_int_not_equal(job.link_holder, 0);
    ok("ada", "revoke_role", "'name':'sam'");
    assert_string_equal(due(WF_LANE_EMAIL, 2), "incident.declared");
    assert_int_equal(job.link_holder, 0);
    ok("ada", "adopt_grants", "'ids':['stakeholder/leak']");
    assert_string_equal(due(WF_LANE_EMAIL, 3), "incident.declared");
    assert_true(!job.suspended && job.link_holder == 0);
    result("'ok':true");
    RESOLVE();
    due(WF_LANE_EMAIL, 4);
    assert_int_not_equal(job.link_holder, 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_with_email, close_rig)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(opting_out_does_not_replace_the_opt_in, open_at_schema_3,
                                        close_rig),
        cmocka_unit_test_setup_teardown(opting_out_withdraws_a_queued_internal_postmortem,
                                        open_with_email, close_rig),
        cmocka_unit_test_setup_teardown(a_stakeholder_from_schema_3_needs_each_opt_in,
                                        open_at_schema_3, close_rig),
        cmocka_unit_test_setup_teardown(a_stakeholder_keeps_what_it_had_at_schema_4,
                                        open_at_schema_3, close_rig),
        cmocka_unit_test_setup_teardown(an_existing_stakeholder_needs_the_opt_in_too,
                                        open_at_schema_3, close_rig),
        TEST(internal_postmortems_need_an_opt_in),
        TEST(without_the_opt_in_both_versions_arrive_as_the_public_one),
        TEST(invalid_webhooks_are_refused),
        TEST(secrets_do_not_follow_to_another_origin),
        TEST(filters_select_alerts_and_event_types),
        cmocka_unit_test_setup_teardown(retries_keep_the_order_and_honour_retry_after,
                                        open_at_schema_4, close_rig),
        cmocka_unit_test_setup_teardown(giving_up_raises_an_alert_with_a_runbook, open_at_schema_4,
                                        close_rig),
        TEST(stakeholders_follow_an_incident_through_a_downgrade),
        TEST(stakeholders_get_each_version_of_the_postmortem_once),
        TEST(a_postmortem_can_be_published_without_notifying),
        TEST(an_address_in_many_subscriptions_gets_one_email),
        cmocka_unit_test_setup_teardown(revoking_the_creator_suspends_a_stakeholder, rig_open,
                                        close_rig),
        TEST(links_end_with_a_suspension_and_stay_ended),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
