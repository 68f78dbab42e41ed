// SPDX-License-Identifier: Apache-2.0
// Problems of providers, outgoing updates and primary pagers.
#include "cases.h"

// A live service would make the alert urgent.
static void use_shadow_mode(void)
{
    update_service("shadow", "true");
}

static void no_provider(bool broken)
{
    disable_provider("sms", broken);
    disable_provider("voice", broken);
    disable_provider("email", broken);
}

static void provider_failing(bool broken)
{
    report_health_checks("voice", broken ? "REFUSED" : "GOOD", broken ? "HTTP 401" : "");
}

static void leave_only_voice(void)
{
    disable_contact(cluster.ada_sms, true);
}

static void test_voice(bool fails)
{
    cluster.refusing_provider = fails ? "voice" : NULL;
    command("ada", "testContact", "{'contactId':'%s'}", cluster.ada_voice);
    pass_time(MINUTE_MS);
}

static void page_failed(bool broken)
{
    test_voice(broken);
    if (!broken)
        return;
    settle();
    assert_int_equal(open_alert("problem/")->urgency, WF__URGENCY__LOW);
    test_voice(true);
}

static void schedule_provider_tests(void)
{
    call("ScheduleService/CreateSchedule",
         "{'schedule':{'name':'tests','timeZone':'UTC','layers':[{'name':'all','users':['ada',"
         "'ricardo'],'unit':'TURN_UNIT_HOUR','length':1,'firstHandover':'%.16s'}]}}",
         time_in(-DAY_MS));
    call("ProviderService/UpdateProvider",
         "{'provider':{'name':'sms','testSchedule':'tests','testService':'runtime'}}");
}

static void provider_test_failed(bool broken)
{
    cluster.refusing_provider = broken ? "sms" : NULL;
    pass_time(90 * MINUTE_MS);
}

static void add_slack(void)
{
    call("ProviderService/CreateProvider",
         "{'provider':{'name':'slack','channel':'CHANNEL_SLACK','chatChannel':'#ops'}}");
}

static void buttons_failing(bool broken)
{
    report_health_checks("slack", "GOOD", broken ? "buttons do not work: invalid_auth" : "");
}

static void no_compliance_profile(bool broken)
{
    command(cluster.node.status.members[0].member.name, "sounding",
            "{'provider':'sms','state':'SOUNDING_STATE_GOOD','noComplianceProfile':%s}",
            broken ? "true" : "false");
}

static void slack_app_outdated(bool broken)
{
    command(cluster.node.status.members[0].member.name, "chat_members",
            "{'provider':'slack','missingScope':%s}", broken ? "true" : "false");
}

static void teams_bot_incomplete(bool broken)
{
    command(cluster.node.status.members[0].member.name, "chat_places",
            "{'provider':'teams','serviceUrl':'https://smba.trafficmanager.net/teams/','places':"
            "[{'kind':'CHAT_PLACE_KIND_TEAM','id':'19:a@thread.tacv2','name':'Ops','removed':%s}]}",
            json_bool(broken));
}

static void add_teams_bot(void)
{
    call("ProviderService/CreateProvider",
         "{'provider':{'name':'teams','channel':'CHANNEL_TEAMS_BOT','secretExpiresOn':'%.10s',"
         "'tenantId':'7e4a4700-0000-4000-8000-00000000ac3e',"
         "'clientId':'c11e4700-0000-4000-8000-000000000b07'}}",
         time_in(16 * DAY_MS));
    teams_bot_incomplete(false);
}

static void provider_secret_expiring(bool broken)
{
    call("ProviderService/UpdateProvider",
         "{'provider':{'name':'teams','secretExpiresOn':'%.10s'}}",
         time_in((broken ? 14 : 365) * DAY_MS));
}

static void chat_channel_failing(bool broken)
{
    cluster.refuses_posts = broken;
    trigger_alert();
    pass_time(MINUTE_MS);
}

static void add_group(void)
{
    add_slack();
    call("ScheduleService/CreateSchedule",
         "{'schedule':{'name':'rota','timeZone':'UTC','chatGroup':'S1','layers':[{'users':['ada'],"
         "'unit':'TURN_UNIT_WEEK','length':1,'firstHandover':'2012-01-02T09:00'}]}}");
}

static void chat_group_failing(bool broken)
{
    cluster.refuses_groups = broken;
    pass_time(10 * MINUTE_MS);
}

static void alert_undeliverable(bool broken)
{
    disable_contact(cluster.ada_sms, broken);
    disable_contact(cluster.ada_voice, broken);
    if (broken)
        trigger_alert();
}

static void add_webhook(void)
{
    call(
        "WebhookService/CreateWebhook",
        "{'webhook':{'name':'tickets','url':'https://tickets.test','events':['alert.triggered']}}");
    call("WebhookService/SetWebhookSecret", "{'name':'tickets','secret':'" OUTSIDE_KEY "'}");
}

static void update_undelivered(bool broken)
{
    cluster.receiver_failure = broken ? "'OUTCOME_REFUSED','detail':'HTTP 404'" : NULL;
    trigger_alert();
    pass_time(1000);
}

static void add_mirror(void)
{
    call("SiteService/CreateSite", "{'site':{'name':'status','url':'https://status.test',"
                                   "'publish':'upload','publishWithin':'600s'}}");
}

static void status_page_failing(bool broken)
{
    command("fra-1", "published", "{'failure':'%s'}", broken ? "access denied" : "");
    if (broken)
        pass_time(10 * MINUTE_MS);
}

// --- primary pagers ---

#define SET_SECRET "PrimaryPagerService/SetPrimaryPagerSecret"
#define SECRET     "{'name':'genie','secret':'" OUTSIDE_KEY "'}"
#define API_KEY    "{'name':'genie','key':true,'secret':'" OUTSIDE_OTHER_KEY "'}"

static void create_primary(void)
{
    call("PrimaryPagerService/CreatePrimaryPager",
         "{'primaryPager':{'name':'genie','type':'PRIMARY_PAGER_TYPE_OPSGENIE',"
         "'services':['runtime'],'forward':true}}");
}

static void send_webhook(bool authentic)
{
    struct wf_exchange *ex = fake_new("POST", "/hooks/primary/genie", 11);
    fake_header(ex, "authorization", authentic ? "Bearer " OUTSIDE_KEY : "Bearer old");
    outside_send(cluster.world, ex, "{\"action\":\"AddNote\"}");
    outside_expect(cluster.world, ex, authentic ? 202 : 401, "");
}

static void add_working_primary(void)
{
    create_primary();
    call_with_token(SET_SECRET, SECRET);
    call_with_token(SET_SECRET, API_KEY);
    send_webhook(true);
}

static void primary_no_secret(bool broken)
{
    if (broken)
        create_primary();
    else
        call(SET_SECRET, SECRET);
}

static void primary_no_webhook(bool broken)
{
    if (broken)
        call(SET_SECRET, SECRET);
    else
        send_webhook(true);
}

static void primary_no_key(bool broken)
{
    if (broken)
        create_primary();
    else
        call(SET_SECRET, API_KEY);
}

static void primary_failing(bool broken)
{
    cluster.receiver_failure =
        broken ? "'OUTCOME_BUSY','detail':'HTTP 503','retryAfterSeconds':360" : NULL;
    if (broken)
        trigger_alert();
    else
        call(SET_SECRET, API_KEY); // ends the pause
    pass_time(1000);
}

static void primary_suspended(bool broken)
{
    if (broken)
        revoke_token();
    else
        call("AccessService/AdoptGrants", "{'ids':['primary_pager/genie']}");
}

static void primary_webhook_refused(bool broken)
{
    for (int i = 0; i < (broken ? 3 : 1); i++)
        send_webhook(!broken);
}

static void primary_silent(bool broken)
{
    if (!broken) {
        send_webhook(true);
        return;
    }
    trigger_alert();
    pass_time(1000);
    pass_time(10 * MINUTE_MS);
}

const struct problem_case sending_cases[] = {
    CASE(NO_PROVIDER, LOW, no_provider, "no provider is enabled", use_shadow_mode),
    CASE(PAGE_FAILED, URGENT, page_failed, "provider voice: HTTP 401", leave_only_voice),
    CASE(PROVIDER_FAILING, LOW, provider_failing, "HTTP 401"),
    CASE(PROVIDER_TEST_FAILED, OWN_ALERT, provider_test_failed, "provider sms",
         schedule_provider_tests, .only_alert = true),
    CASE(NO_COMPLIANCE_PROFILE, ADVICE, no_compliance_profile, "only verified numbers"),
    CASE(SLACK_APP_OUTDATED, ADVICE, slack_app_outdated, "member ID", add_slack),
    CASE(PROVIDER_SECRET_EXPIRING, LOW, provider_secret_expiring, "secret expires on",
         add_teams_bot),
    CASE(TEAMS_BOT_INCOMPLETE, ADVICE, teams_bot_incomplete, "in no team", add_teams_bot),
    CASE(BUTTONS_FAILING, LOW, buttons_failing, "invalid_auth", add_slack),
    CASE(CHAT_CHANNEL_FAILING, LOW, chat_channel_failing, "is_archived", add_slack),
    CASE(CHAT_GROUP_FAILING, LOW, chat_group_failing, "S1 does not follow who is on call in rota",
         add_group),
    CASE(ALERT_UNDELIVERABLE, OWN_ALERT, alert_undeliverable, "ALT-1 of runtime",
         .ends_by_itself = true), // the alert escalates to the service's owner
    CASE(UPDATE_UNDELIVERED, OWN_ALERT, update_undelivered, "HTTP 404", add_webhook),
    CASE(STATUS_PAGE_FAILING, OWN_ALERT, status_page_failing, "access denied", add_mirror),
    CASE(PRIMARY_NO_SECRET, ADVICE, primary_no_secret, "genie"),
    CASE(PRIMARY_NO_WEBHOOK, ADVICE, primary_no_webhook, "genie", create_primary),
    CASE(PRIMARY_NO_KEY, ADVICE, primary_no_key, "genie"),
    CASE(PRIMARY_FAILING, LOW, primary_failing, "HTTP 503", add_working_primary),
    CASE(PRIMARY_SUSPENDED, LOW, primary_suspended, "genie", add_working_primary),
    CASE(PRIMARY_WEBHOOK_REFUSED, LOW, primary_webhook_refused, "genie", add_working_primary),
    CASE(PRIMARY_SILENT, LOW, primary_silent, "genie", add_working_primary),
    {0},
};
