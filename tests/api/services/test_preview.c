// SPDX-License-Identifier: Apache-2.0
// PreviewChanges: each kind of consequence, and what a reviewer can and cannot do with it.
#include <string.h>
#include <zlib.h>

#include "api/core/rule.h"
#include "base/limits/previews.h"
#include "preview_rig.h"
#include "proto/previewable.h"
#include "proto/time.h"
#include "proto/wire.h"

#define KEY_SECRET "kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk"
#define NO_POLICY  "'service':{'name':'shop'},'updateMask':'policy'"

static const char *rotation(const char *users, int first_day)
{
    return TEXT(
        "'schedule':{'name':'ops','manager':'ricardo','timeZone':'UTC','layers':[{'users':[%s],"
        "'unit':'TURN_UNIT_WEEK','firstHandover':'%s'}]}",
        users, local_time(first_day * DAY_MS));
}

// Before schema 10, no edit waits for the next handoff.
static const char *immediately(void)
{
    return rig.w->hub.board.schema >= WF_SCHEMA_10 ? "'immediately':true," : "";
}

static const char *rotation_now(const char *users, int first_day)
{
    return TEXT("%s%s", immediately(), rotation(users, first_day));
}

static const char *change(const char *action, const char *resource)
{
    return TEXT("{'config':{'action':'CONFIG_ACTION_%s',%s}}", action, resource);
}

static const char *period(int from_day, int until_day)
{
    return TEXT("'startsAt':'%s','endsAt':'%s'", timestamp(from_day * DAY_MS),
                timestamp(until_day * DAY_MS));
}

static void gaps_and_handoffs(void **state)
{
    (void)state;
    Wf__PreviewChangesResponse *r =
        preview_call("Schedule/UpdateSchedule", rotation_now("'bo','cy'", 4));
    expect(r, "SERVICE_UNPAGEABLE shop!*, GAP ops!*, SHIFTS_CHANGED ops");
    assert_true(r->unpageable && r->shift_report);
    assert_null(r->consequences[1]->starts_at);
    assert_int_equal(wf_timestamp_ms(r->consequences[1]->ends_at), rig.began + 4 * DAY_MS);
    expect(preview(TEXT("'asAdmin':true,'changes':[{%s%s]", immediately(),
                        change("UPDATED", rotation("'bo','cy'", 4)) + 1)),
           summary(r));

    r = preview_call("Schedule/UpdateSchedule", rotation("'di'", -2));
    expect(r, "IMMEDIATE_HANDOFF ops!");
    assert_string_equal(r->consequences[0]->description,
                        "di will be on call in schedule ops immediately, instead of bo.");
    assert_false(r->unpageable);
}

static void a_short_gap_does_not_hide_a_long_one(void **state)
{
    (void)state;
    must("Schedule/CreateOverride",
         TEXT("'override':{'schedule':'ops','user':'di',%s}", period(1, 2)));
    Wf__PreviewChangesResponse *r =
        preview_call("Schedule/UpdateSchedule", rotation_now("'bo','cy'", 270));
    assert_has(summary(r),
               "SERVICE_UNPAGEABLE shop!*, SERVICE_UNPAGEABLE shop!*, GAP ops!*, GAP ops!*");
    assert_int_equal(wf_timestamp_ms(r->consequences[2]->ends_at), rig.began + DAY_MS);
    assert_int_equal(wf_timestamp_ms(r->consequences[3]->ends_at), rig.began + 270 * DAY_MS);
}

static void existing_problems_are_not_listed(void **state)
{
    (void)state;
    must("Schedule/UpdateSchedule", rotation_now("'bo','cy'", 4));
    must("Provider/DeleteProvider", "'name':'push'");
    expect(preview(""), "");
    expect(preview_call("Schedule/UpdateSchedule", "'schedule':{'name':'ops','displayName':'Ops'}"),
           "");
    expect(preview_call("Service/RenameService", "'name':'shop','newName':'store'"), "");
}

static void lost_overrides(void **state)
{
    (void)state;
    must("Schedule/CreateOverride",
         TEXT("'override':{'schedule':'ops','user':'di','insteadOf':'cy',%s}", period(6, 7)));
    expect(preview_call("Schedule/UpdateSchedule", rotation("'bo'", -2)),
           "OVERRIDE_LOST ops!, SHIFTS_CHANGED ops");
    must("Schedule/UpdateSchedule",
         TEXT("'schedule':{'name':'ops','temporary':{%s,'layers':[{'users':['di'],"
              "'unit':'TURN_UNIT_DAY','firstHandover':'%s'}]}}",
              period(1, 2), local_time(0)));
    expect(preview(TEXT("'changes':[%s]", change("UPDATED", rotation("'bo','cy'", -2)))),
           "OVERRIDE_LOST ops!, SHIFTS_CHANGED ops");
    assert_has(rig.answer, "The temporary rotation in schedule ops");
}

static void people_and_services(void **state)
{
    (void)state;
    expect(preview_call("Access/GrantRole", "'name':'bo','role':'ROLE_VIEWER'"),
           "SERVICE_UNPAGEABLE shop!*, USER_UNPAGEABLE bo!*, GAP ops!*");
    expect(preview_call("Access/RevokeRole", "'name':'cy','successor':'di'"),
           "USER_UNPAGEABLE cy, SHIFTS_CHANGED ops");
    expect(preview_call("Service/UpdateService", NO_POLICY), "SERVICE_UNPAGEABLE shop!*");
    expect(preview_call("Service/UpdateService", "'service':{'name':'shop','shadow':true}"),
           "SERVICE_UNPAGEABLE shop!*");
    expect(preview_call("Service/UpdateService", "'service':{'name':'shop','manager':'di'}"),
           "RESPONDERS_CHANGED shop");

    must("Policy/CreatePolicy", "'policy':{'name':'pair','steps':[{'users':['cy','di']}]}");
    expect(preview_call("Service/UpdateService", "'service':{'name':'shop','policy':'pair'}"),
           "RULES_CHANGED shop");
    assert_has(rig.answer, "No longer paged: bo. Newly paged: di.");
    preview_call("Policy/UpdatePolicy", "'policy':{'name':'pair','steps':[{'users':['cy']}]}");
    assert_has(rig.answer, "will no longer list di"); // a schedule of the step could still page di
    expect(preview_call("Access/RevokeRole", "'name':'di'"), "USER_UNPAGEABLE di!*");

    const char *contact = add_contact("ricardo", "NTFY", "topic-of-ricardo");
    expect(preview_call("Contact/DeleteContact", TEXT("'contactId':'%s'", contact)),
           "SERVICE_UNPAGEABLE settings!*, USER_UNPAGEABLE ricardo!*");

    const char *later = add_contact("ricardo", "NTFY", "https://ntfy.sh/second-topic?x");
    must("Contact/UpdateContact",
         TEXT("'contact':{'id':'%s','rules':[{'urgency':'URGENCY_HIGH','after':'60s'}]}", later));
    assert_has(rig.answer, "\"second-topic\"");
    expect(preview_call("Contact/DeleteContact", TEXT("'contactId':'%s'", contact)),
           "PAGES_DELAYED ricardo!");
    assert_has(rig.answer, "will start 1 min late");
}

static void providers_and_secrets(void **state)
{
    (void)state;
    must("Provider/SetProviderSecret", "'name':'push','secret':'s'");
    expect(preview_call("Provider/DeleteProvider", "'name':'push'"),
           "SERVICE_UNPAGEABLE shop!*, USER_UNPAGEABLE bo!*, USER_UNPAGEABLE cy!*, "
           "USER_UNPAGEABLE di!*, CHANNEL_LOST NTFY!, SECRET_LOST push!");
    expect(preview_both(call("Provider/SetProviderSecret", "'name':'push'"),
                        call("Provider/SetProviderSecret", "'name':'push','secret':'x'")),
           "");

    const char *login = "'name':'home','username':'u','password':'p'";
    const char *move =
        "'probe':{'name':'home','url':'https://b.example.org'},'deleteCredentials':true";
    must("Probe/CreateProbe",
         "'probe':{'name':'home','service':'shop','url':'https://a.example.org'}");
    must("Probe/SetProbeCredentials", login);
    expect(preview_call("Probe/UpdateProbe", move), "SECRET_LOST home!, SOURCE_STOPS home!*");
    expect(preview_both(call("Probe/UpdateProbe", move), call("Probe/SetProbeCredentials", login)),
           "RULES_CHANGED home");

    must("Probe/UpdateProbe", "'probe':{'name':'home','headers':['X-Token: abc']}");
    expect(preview_call("Probe/UpdateProbe", "'probe':{'name':'home','headers':['User-Agent: a']}"),
           "SECRET_LOST home!, RULES_CHANGED home");
}

static void hotlines_mailboxes_and_service_accounts(void **state)
{
    (void)state;
    must("Provider/CreateProvider", "'provider':{'name':'calls','channel':'CHANNEL_VOICE','account'"
                                    ":'AC1','sender':'+15550100'}");
    must("Provider/SetProviderSecret", "'name':'calls','secret':'s'");
    must("Hotline/CreateHotline", "'hotline':{'name':'line','service':'shop','provider':'calls'}");
    expect(preview_call("Provider/UpdateProvider", "'provider':{'name':'calls','disabled':true}"),
           "CHANNEL_LOST VOICE!, SOURCE_STOPS line!*");

    must("Mailbox/CreateMailbox",
         "'mailbox':{'name':'box','service':'shop','url':'imaps://a.example.org','account':'a'}");
    must("Mailbox/SetMailboxSecret", "'name':'box','secret':'s'");
    expect(preview_call("Mailbox/UpdateMailbox",
                        "'mailbox':{'name':'box','url':'imaps://b.example.org'}"),
           "SECRET_LOST box!, SOURCE_STOPS box!*");

    must("Access/GrantRole", "'name':'bot','kind':'ACTOR_KIND_SERVICE','role':'ROLE_RESPONDER'");
    expect(preview_call("Access/RevokeRole", "'name':'bot'"), "SOURCE_STOPS bot!");
}

static void integration_keys(void **state)
{
    const char *create = "'service':'shop','name':'monitor','secret':'" KEY_SECRET "'";
    const char *id =
        ((Wf__CreateRoutingKeyResponse *)must("Service/CreateRoutingKey", create))->key->id;
    const char *delete = call("Service/DeleteRoutingKey", TEXT("'id':'%s'", id));

    (void)state;
    expect(preview(TEXT("'calls':[%s]", delete)), TEXT("KEY_STOPS %s", id));
    assert_true(use_key(KEY_SECRET));
    expect(preview_call("Service/DeleteService", "'name':'shop'"),
           TEXT("KEY_STOPS %s!*, RULES_CHANGED shop", id));
    expect(preview_call("Service/RenameService", "'name':'shop','newName':'store'"), "");
    expect(preview_both(delete, call("Service/CreateRoutingKey", create)), "");
    expect(preview_both(delete, call("Service/CreateRoutingKey", "'service':'shop','name':'new'")),
           TEXT("KEY_STOPS %s!*", id));
    expect(
        preview_both(delete, call("Service/CreateRoutingKey", "'service':'shop','secret':'short'")),
        "OUT_OF_RANGE calls[1]");
}

static void removed_users(void **state)
{
    (void)state;
    must("Access/GrantRole", "'name':'eve','role':'ROLE_ADMIN'");
    rig.token = add_token("eve", "ADMIN", "");
    must("Webhook/CreateWebhook", "'webhook':{'name':'out','url':'https://a.example.org'}");
    rig.token = NULL;
    expect(preview_call("Access/RevokeRole", "'name':'eve'"), "SUSPENDED out!");
    expect(preview_call("Access/RevokeRole", "'name':'eve','successor':'ricardo'"), "");
    must("Access/RevokeRole", "'name':'eve'");
    expect(preview(""), "");
    expect(preview(TEXT("'changes':[%s]",
                        change("CREATED", "'user':{'name':'eve','role':'ROLE_ADMIN'}"))),
           "USER_RECREATED eve!");
    expect(preview_call("Account/InviteUser", "'name':'eve','role':'ROLE_VIEWER'"),
           "USER_RECREATED eve!");
}

static void offboarding_runs_to_its_end(void **state)
{
    (void)state;
    for (int i = 0; i < WF_TRANSFERS_MAX + 1; i++)
        must("Team/CreateTeam", TEXT("'team':{'name':'t%d','members':['di']}", i));
    expect(preview_call("Access/RevokeRole", "'name':'di','successor':'bo'"), "USER_UNPAGEABLE di");
}

static void refusals(void **state)
{
    const char *calls = TEXT("'calls':[%s,%s,%s]", call("Policy/DeletePolicy", "'name':'ops'"),
                             call("Team/CreateTeam", "'team':{'name':'Bad Name'}"),
                             call("Service/UpdateService", NO_POLICY));

    (void)state;
    Wf__PreviewChangesResponse *r = preview(calls);
    expect(r, "STILL_USED calls[0]");
    assert_int_equal(r->consequences[0]->status_code, WF_FAILED_PRECONDITION);
    expect(preview(TEXT("'keepGoing':true,%s", calls)),
           "BAD_NAME calls[1].team.name, SERVICE_UNPAGEABLE shop!*");
    expect(preview(TEXT("'changes':[%s,%s]", change("CREATED", "'team':{'name':'a'}"),
                        change("CREATED", "'team':{'name':'Bad Name'}"))),
           "BAD_NAME changes[1].team.name");
    expect(preview_call("User/UpdateUser", "'user':{'name':'bo','timeZone':'Europe/Atlantis'}"),
           "UNKNOWN_TIME_ZONE calls[0]");
    expect(preview("'calls':[{'method':'TeamService/CreateTeam','request':'/w=='}]"),
           "MALFORMED calls[0]");
    assert_null(
        request("Preview/PreviewChanges", "'calls':[{'method':'ContactService/VerifyContact'}]"));
    assert_has(rig.answer, "has no dry run");
}

static void later_calls_see_earlier_changes(void **state)
{
    (void)state;
    expect(preview(TEXT("'changes':[%s],'calls':[%s]", change("UPDATED", rotation("'cy'", 4)),
                        call("Schedule/UpdateSchedule", rotation("'di'", -2)))),
           "IMMEDIATE_HANDOFF ops!");
}

static void empty_requests_end_as_the_real_ones(void **state)
{
    const struct wf_rule *rule;

    (void)state;
    for (size_t i = 0; (rule = wf_rule_at(i)); i++) {
        const char *name = strrchr(rule->path, '.') + 1;
        if (!wf_previewable_method(name))
            continue;
        const Wf__PreviewChangesResponse *r = preview(TEXT("'calls':[{'method':'%s'}]", name));
        int status;
        const char *real = world_text(rig.w, name, NULL, "{}", &status);
        if (r->total > 0 ? !strstr(real, r->consequences[0]->refusal->reason) : status != 200)
            fail_msg("%s: %s, but really %s", name, rig.answer, real);
    }
}

// --- forecasts ---

static const char *layer(const char *user, const char *starts, const char *ends)
{
    return TEXT("'layers':[{'users':['%s'],'unit':'TURN_UNIT_WEEK','firstHandover':'%s','hours':[{'"
                "starts':'%s','ends':'%s'}]}]",
                user, local_time(-2 * DAY_MS), starts, ends);
}

static const char *part_time(const char *name, const char *zone, const char *starts,
                             const char *ends)
{
    return TEXT("'schedule':{'name':'%s','timeZone':'%s',%s}", name, zone,
                layer("bo", starts, ends));
}

static void schedules_of_a_step_count_together(void **state)
{
    const char *shorter =
        call("Schedule/UpdateSchedule", part_time("day", "UTC", "06:00", "17:00"));

    (void)state;
    must("Schedule/CreateSchedule", part_time("day", "UTC", "06:00", "18:00"));
    must("Schedule/CreateSchedule", part_time("night", "UTC", "18:00", "06:00"));
    must("Policy/UpdatePolicy", "'policy':{'name':'ops','steps':[{'schedules':['day','night']}]}");
    must("Schedule/ListRisks", "");
    assert_null(strstr(rig.answer, "GAP"));
    assert_null(
        strchr(summary(preview_both(shorter, call("Schedule/UpdateSchedule",
                                                  part_time("night", "UTC", "17:00", "06:00")))),
               '!'));

    Wf__PreviewChangesResponse *r = preview(TEXT("'calls':[%s]", shorter));
    expect(r, "SERVICE_UNPAGEABLE shop!*, GAP day!*");
    assert_true(r->consequences[1]->recurrence->count > 300);
    assert_has(r->consequences[1]->description, "(every day, ");

    // In summer, this ends an hour before the night begins.
    const char *london = part_time("day", "Europe/London", "06:00", "18:00");
    r = preview_call("Schedule/UpdateSchedule", london);
    assert_has(summary(r), "SERVICE_UNPAGEABLE shop!*, GAP day!*");
    assert_true(r->consequences[1]->recurrence->daily);
    assert_in_range(r->consequences[1]->recurrence->count, 190, 260);
    must("Schedule/UpdateSchedule", london);
    must("Schedule/ListRisks", "");
    assert_has(rig.answer, "nobody is on call (every day, ");
}

static void only_urgent_hours_need_somebody(void **state)
{
    (void)state;
#define WIKI(ends)                                                                                 \
    "'service':{'name':'wiki','policy':'office','timeZone':'UTC','supportHours':[{'starts':'09:"   \
    "00','ends':'" ends "'}]}"
    must("Schedule/CreateSchedule", part_time("office", "UTC", "09:00", "17:00"));
    must("Policy/CreatePolicy", "'policy':{'name':'office','steps':[{'schedules':['office']}]}");
    expect(preview_call("Service/CreateService", WIKI("17:00")), "");
    must("Service/CreateService", WIKI("17:00"));
    must("Schedule/ListRisks", "");
    assert_null(strstr(rig.answer, "GAP"));
    expect(preview_call("Service/UpdateService", WIKI("18:00")),
           "SERVICE_UNPAGEABLE wiki!*, RULES_CHANGED wiki");
    expect(preview_call("Route/CreateRoute",
                        "'route':{'name':'r','service':'shop','policy':'office','timeZone':'UTC','"
                        "hours':[{'starts':'09:00','ends':'17:00'}]}"),
           "RULES_CHANGED r");
}

static void routes_are_followed(void **state)
{
    const char *router = "'service':{'name':'router'}",
               *route = "'route':{'name':'r','service':'router','toLabel':'to'}";

    (void)state;
    assert_false(
        preview_both(call("Service/CreateService", router), call("Route/CreateRoute", route))
            ->unpageable);
    must("Service/CreateService", router);
    must("Route/CreateRoute", route);
    expect(preview_call("Route/DeleteRoute", "'name':'r'"), "SERVICE_UNPAGEABLE r!*");
    expect(preview_call("Route/UpdateRoute", "'route':{'name':'r','toLabel':'typo'}"),
           "SERVICE_UNPAGEABLE r!*");
    expect(preview_call("Route/UpdateRoute", "'route':{'name':'r','position':3}"),
           "RULES_CHANGED r");
    must("Route/CreateRoute",
         "'route':{'name':'rest','service':'router','toService':'shop','position':9}");
    expect(preview_call("Route/DeleteRoute", "'name':'r'"), "RULES_CHANGED r");
}

static void add_email(const char *user)
{
    must("Provider/CreateProvider", "'provider':{'name':'mail','channel':'CHANNEL_EMAIL',"
                                    "'url':'smtp://mail.test','sender':'pager@mail.test'}");
    must("Access/GrantRole", TEXT("'name':'%s','role':'ROLE_RESPONDER'", user));
    add_contact(user, "EMAIL", TEXT("%s@mail.test", user));
}

static void every_turn_of_a_round_robin_counts(void **state)
{
    (void)state;
#define TURNS(users) "'policy':{'name':'ops','steps':[{'roundRobin':true,'users':[" users "]}]}"
    add_email("mo");
    assert_has(summary(preview_call("Policy/UpdatePolicy", TURNS("'mo','bo'"))),
               "SERVICE_UNPAGEABLE shop!");
    assert_has(summary(preview_call("Policy/UpdatePolicy", TURNS("'bo','mo'"))),
               "SERVICE_UNPAGEABLE shop!");
    must("Policy/UpdatePolicy", TURNS("'bo','mo'"));
    assert_null(strchr(summary(preview_call("Policy/UpdatePolicy", TURNS("'mo','bo'"))), '!'));
}

static void a_new_account_has_lost_no_way_to_be_woken(void **state)
{
    const char *works = object("'caller':{'name':'fra-1','kind':'ACTOR_KIND_NODE'},"
                               "'problems':{'working':['waking di']}");

    (void)state;
    assert_int_equal(
        world_commit(rig.w, wf_arena_pack(&rig.arena, parse(&wf__command__descriptor, works))),
        WF_OK);
    must("Access/RevokeRole", "'name':'di'");
    add_email("di");
    must("Policy/UpdatePolicy", "'policy':{'name':'ops','steps':[{'users':['di']}]}");
    assert_has(rig.answer, "RISK_KIND_ONLY_EMAIL");
}

static void risks_can_be_listed_without_advice(void **state)
{
    (void)state;
    add_email("mo");
    must("Policy/UpdatePolicy", "'policy':{'name':'ops','steps':[{'users':['mo']}]}");
    must("Schedule/DeleteSchedule", "'name':'ops'");
    must("Schedule/ListRisks", "'skipAdvice':true");
    assert_has(rig.answer, "RISK_KIND_ONE_PROVIDER");
    must("Provider/CreateProvider", "'provider':{'name':'spare','channel':'CHANNEL_EMAIL',"
                                    "'url':'smtp://spare.test','sender':'pager@mail.test'}");
    must("Schedule/ListRisks", "'skipAdvice':false");
    assert_has(rig.answer, "RISK_KIND_ONLY_EMAIL");
    must("Schedule/ListRisks", "'skipAdvice':true");
    assert_null(strstr(rig.answer, "RISK_KIND"));
}

// Only the last of three services has an escalation policy.
static void chained_routes_are_followed(void **state)
{
    const char *conditions[] = {"", "'env=prod'"};
    const char *targets[] = {"'toService':'team'", "'toLabel':'to'"};

    (void)state;
    must("Service/CreateService", "'service':{'name':'inbox'}");
    must("Service/CreateService", "'service':{'name':'team'}");
    for (int i = 0; i < 4; i++) {
        must("Route/CreateRoute",
             TEXT("'route':{'name':'next','service':'team','toService':'shop','matchers':[%s]}",
                  conditions[i % 2]));
        must("Route/CreateRoute", TEXT("'route':{'name':'r','service':'inbox','matchers':['a=b'],'"
                                       "useTargetRoutes':true,%s}",
                                       targets[i / 2]));
        assert_true(preview_call("Route/DeleteRoute", "'name':'r'")->unpageable);
        assert_true(preview_call("Route/DeleteRoute", "'name':'next'")->unpageable);
        assert_false(
            preview_call("Route/UpdateRoute", "'route':{'name':'r','position':3}")->unpageable);
        if (i < 2)
            assert_true(preview_call("Route/UpdateRoute",
                                     "'route':{'name':'r'},'updateMask':'useTargetRoutes'")
                            ->unpageable);
        must("Route/DeleteRoute", "'name':'r'");
        must("Route/DeleteRoute", "'name':'next'");
    }
}

static void long_suppression(void **state)
{
    (void)state;
#define MAINTENANCE(days)                                                                          \
    TEXT("'service':{'name':'shop','maintenanceEndsAt':'%s'}", timestamp((days)*DAY_MS))
#define SILENCE(matcher, days)                                                                     \
    TEXT("'silence':{'name':'q','matchers':['" matcher "'],%s}", period(1, days))
    expect(preview_call("Service/UpdateService", MAINTENANCE(3)), "RULES_CHANGED shop");
    expect(preview_call("Service/UpdateService", MAINTENANCE(365)), "LONG_SUPPRESSION shop!*");
    expect(preview_call("Silence/CreateSilence", SILENCE("service=shop", 3)), "RULES_CHANGED q");
    expect(preview_call("Silence/CreateSilence", SILENCE("service=shop','env!=prod", 300)),
           "RULES_CHANGED q");
    expect(preview_call("Silence/CreateSilence", SILENCE("service=shop", 300)),
           "LONG_SUPPRESSION q!*");
    must("Service/UpdateService", MAINTENANCE(365));
    expect(preview_call("Service/UpdateService", MAINTENANCE(30)), "RULES_CHANGED shop");

    must("Policy/CreatePolicy", "'policy':{'name':'own','steps':[{'users':['ricardo']}]}");
    must("Service/CreateService", "'service':{'name':'wiki','policy':'own'}");
    expect(preview_call("Route/CreateRoute",
                        "'route':{'name':'r','service':'wiki','toService':'shop'}"),
           "LONG_SUPPRESSION r!*");
}

static void a_route_within_a_service_matches_an_alert_once(void **state)
{
    (void)state;
    must("Route/CreateRoute", "'route':{'name':'r','service':'shop','waitBeforePaging':'60s'}");
    must("Alert/TriggerAlert", "'service':'shop','signal':{'key':'k','summary':'Flaky'}");
    must("Alert/MatchAlerts", "'service':'shop','route':true");
    assert_non_null(strstr(rig.answer, "\"matched\":1"));
}

static void removed_settings(void **state)
{
    const char *old_file =
        TEXT("'changes':[%s]", change("UPDATED", "'settings':{'logLevel':'warn'}"));

    (void)state;
    must("Settings/UpdateSettings",
         "'settings':{'domain':'page.example.org','s3Url':'s3://backups/a'}");
    Wf__PreviewChangesResponse *r = preview(old_file); // the hostname has no certificate yet
    expect(r, "SETTING_REMOVED settings!, SETTING_REMOVED settings!");
    assert_has(r->consequences[0]->description, "public hostname");
    assert_has(r->consequences[1]->description, "backup bucket");
    const char *works = object("'caller':{'name':'fra-1','kind':'ACTOR_KIND_NODE'},'problems':{'"
                               "working':['hostname page.example.org']}");
    assert_int_equal(
        world_commit(rig.w, wf_arena_pack(&rig.arena, parse(&wf__command__descriptor, works))),
        WF_OK);
    expect(preview(old_file), "SETTING_REMOVED settings!*, SETTING_REMOVED settings!");
}

static void only_new_risks_are_affected(void **state)
{
    (void)state;
    const Wf__AffectedRisks *a =
        preview_call("Schedule/UpdateSchedule", rotation("'bo','cy','di'", -2))->affected;
    assert_int_equal(a->n_users, 1);
    assert_string_equal(a->users[0], "di");
    a = preview_call("Provider/UpdateProvider", "'provider':{'name':'push','rank':2}")->affected;
    assert_int_equal(a->n_users + a->n_resources, 0);
}

// --- reviewers ---

static void a_viewer_cannot_confirm_a_key(void **state)
{
    const char *create = "'service':'shop','secret':'" KEY_SECRET "'";

    (void)state;
    must("Service/CreateRoutingKey", create);
    assert_non_null(preview_call("Service/CreateRoutingKey", create)->consequences[0]->refusal);
    rig.token = add_token("vic", "VIEWER", "");
    expect(preview_call("Service/CreateRoutingKey", create), "");
}

static void a_viewer_sees_what_an_admin_sees(void **state)
{
    const char *changes = TEXT("'changes':[%s,%s,%s]", change("UPDATED", rotation("'bo'", 290)),
                               change("CREATED", "'service':{'name':'new','policy':'ops'}"),
                               change("CREATED", "'user':{'name':'yan','role':'ROLE_ADMIN'}"));
    const char *seen = summary(preview(changes));

    (void)state;
    assert_has(seen, "GAP ops!*");
    rig.token = add_token("vic", "VIEWER", "");
    expect(preview(changes), "ROLE_TOO_LOW ");
    expect(preview(TEXT("'asAdmin':true,%s", changes)), seen);
    rig.token = add_token("ricardo", "INGEST", "");
    assert_null(request("Preview/PreviewChanges", "'asAdmin':true"));
}

// An admin can tell the right value from the wrong one.
static void a_viewer_cannot_confirm_a_guess(void **state)
{
    (void)state;
    must("Account/SetLoginEmail", "'user':'bo','email':'bo@example.org'");
    const Wf__UpdateSettingsResponse *stored =
        must("Settings/UpdateSettings", "'settings':{'heartbeatUrl':'https://example.org/bo'}");
    const char *tokens[] = {NULL, add_token("vic", "VIEWER", "")}, *values[] = {"bo", "xy"};
    const char *unchanged =
        call("Settings/UpdateSettings",
             TEXT("'settings':{'logLevel':'warn','revision':%d}", (int)stored->settings->revision));

    for (int viewer = 0; viewer < 2; viewer++) {
        const char *seen[2][3];
        rig.token = tokens[viewer];
        for (int i = 0; i < 2; i++) {
            seen[i][0] = summary(preview_call(
                "Account/SetLoginEmail", TEXT("'user':'cy','email':'%s@example.org'", values[i])));
            seen[i][1] = summary(preview_call(
                "Contact/CreateContact",
                TEXT("'contact':{'user':'bo','channel':'CHANNEL_NTFY','address':'topic-of-%s'}",
                     values[i])));
            seen[i][2] = summary(preview(
                TEXT("'asAdmin':true,'changes':[%s],'calls':[%s]",
                     change("UPDATED", TEXT("'settings':{'heartbeatUrl':'https://example.org/%s'}",
                                            values[i])),
                     unchanged)));
        }
        for (int k = 0; k < 3; k++)
            if ((strcmp(seen[0][k], seen[1][k]) == 0) != viewer)
                fail_msg("guess %d, viewer %d: \"%s\" and \"%s\"", k, viewer, seen[0][k],
                         seen[1][k]);
    }
}

static void tokens_keep_their_scopes(void **state)
{
    (void)state;
    rig.token = add_token("vic", "VIEWER", "'ProviderService','ConfigService'");
    Wf__PreviewChangesResponse *r = preview_call("Provider/DeleteProvider", "'name':'push'");
    expect(r, "CHANNEL_LOST NTFY!");
    assert_true(r->unpageable && r->total > 1);
    expect(preview_call("Service/UpdateService", NO_POLICY), "OUT_OF_SCOPE calls[0]");
    expect(preview(
               TEXT("'asAdmin':true,'changes':[%s]", change("UPDATED", rotation("'bo','cy'", -2)))),
           "OUT_OF_SCOPE changes[0]");
    rig.token = add_token("vic", "VIEWER", "'AccessService'");
    assert_null(preview_call("Access/RevokeRole", "'name':'bo'")->shift_report);
    rig.token = add_token("ricardo", "ADMIN", "'AlertService'");
    assert_null(request("Preview/PreviewChanges", ""));
    assert_has(rig.answer, "OUT_OF_SCOPE");
}

static const char *compressed(void *data, size_t len)
{
    uint8_t *out = wf_arena_alloc(&rig.arena, WF_MESSAGE_MAX);
    z_stream z = {
        .next_in = data, .avail_in = (uInt)len, .next_out = out, .avail_out = WF_MESSAGE_MAX};

    assert_int_equal(deflateInit2(&z, 1, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY), Z_OK);
    assert_int_equal(deflate(&z, Z_FINISH), Z_STREAM_END);
    deflateEnd(&z);
    return TEXT("'asAdmin':true,'compressedChanges':'%s'", base64(out, z.total_out));
}

static void a_viewer_reviews_more_than_a_request_holds(void **state)
{
    enum { SERVICES = WF_CONSEQUENCES_SHOWN + 100 };
    Wf__Change one = WF__CHANGE__INIT;
    Wf__ConfigChanged config = WF__CONFIG_CHANGED__INIT;
    Wf__Service service = WF__SERVICE__INIT;
    WF_SCOPED_BUF(packed, WF_PREVIEW_BYTES);

    (void)state;
    one.config = &config;
    config.action = WF__CONFIG_ACTION__CREATED;
    config.thing_case = WF__CONFIG_CHANGED__THING_SERVICE;
    config.service = &service;
    service.runbook_url = TEXT("https://example.org/%01000d", 0);
    for (int i = 0; i < SERVICES; i++) {
        service.name = TEXT("s%d", i);
        wf_wire_put_message(&packed, 1, &one.base);
    }
    assert_true(packed.len > WF_MESSAGE_MAX);
    rig.token = add_token("vic", "VIEWER", "");
    assert_true(succeeds("Preview/PreviewChanges", compressed(packed.data, packed.len)));
    assert_has(rig.answer, TEXT("\"total\":%d", SERVICES));
    g_auto(GStrv) entries = g_strsplit(rig.answer, "SERVICE_UNPAGEABLE", 0);
    assert_int_equal(g_strv_length(entries) - 1, WF_CONSEQUENCES_SHOWN);

    assert_null(request("Preview/PreviewChanges", compressed(packed.data, 100)));
    assert_has(rig.answer, "MALFORMED");
    assert_null(request(
        "Preview/PreviewChanges",
        compressed(wf_arena_calloc(&rig.arena, WF_PREVIEW_BYTES + 1, 1), WF_PREVIEW_BYTES + 1)));
    assert_has(rig.answer, "TOO_LONG");
}

static void only_a_stale_read_works_without_a_quorum(void **state)
{
    const char *calls = TEXT("'calls':[%s]", call("Service/UpdateService", NO_POLICY));

    (void)state;
    rig.w->failing = "NO_LEADER";
    rig.w->failing_code = WF_UNAVAILABLE;
    assert_null(request("Preview/PreviewChanges", calls));
    assert_has(rig.answer, "NO_LEADER");
    expect(preview(TEXT("'read':{'stale':true},%s", calls)), "SERVICE_UNPAGEABLE shop!*");
    rig.w->failing = NULL;
}

static void before_the_migration(void **state)
{
    for (int schema = WF_SCHEMA_3; schema < WF_SCHEMA_5; schema++) {
        rig_open_at(schema);
        rig.token = add_token("vic", "VIEWER", "");
        gaps_and_handoffs(state);
        expect(preview_call("User/UpdateUser", "'user':{'name':'bo','noLowUrgencyFallback':true}"),
               "UPGRADE_PENDING calls[0]");
        rig_close(state);
    }
    rig_open_at(WF_SCHEMA_2);
    assert_null(request("Preview/PreviewChanges", ""));
    assert_has(rig.answer, "finish the upgrade first");
    rig_close(state);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, rig_close)

static void holidays_affect_paging_only_where_they_are_used(void **state)
{
    const char *method = "HolidayCalendar/CreateHolidayCalendar";
    const char *calendar =
        "'holidayCalendar':{'name':'days','teams':['web'],'holidays':[{'date':'12-25'}]}";

    (void)state;
    must("Team/CreateTeam", "'team':{'name':'web'}");
    must("Service/UpdateService", "'service':{'name':'shop','team':'web'}");
    expect(preview_call(method, calendar), "");
    must("Service/UpdateService", "'service':{'name':'shop','timeZone':'UTC','teamHolidays':true,"
                                  "'supportHours':[{'starts':'09:00','ends':'17:00'}]}");
    expect(preview_call(method, calendar), "RULES_CHANGED days");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(gaps_and_handoffs),
        TEST(a_short_gap_does_not_hide_a_long_one),
        TEST(existing_problems_are_not_listed),
        TEST(lost_overrides),
        TEST(people_and_services),
        TEST(providers_and_secrets),
        TEST(hotlines_mailboxes_and_service_accounts),
        TEST(integration_keys),
        TEST(removed_users),
        TEST(offboarding_runs_to_its_end),
        TEST(refusals),
        TEST(later_calls_see_earlier_changes),
        TEST(empty_requests_end_as_the_real_ones),
        TEST(schedules_of_a_step_count_together),
        TEST(only_urgent_hours_need_somebody),
        TEST(routes_are_followed),
        TEST(every_turn_of_a_round_robin_counts),
        TEST(a_new_account_has_lost_no_way_to_be_woken),
        TEST(risks_can_be_listed_without_advice),
        TEST(chained_routes_are_followed),
        TEST(long_suppression),
        TEST(a_route_within_a_service_matches_an_alert_once),
        TEST(removed_settings),
        TEST(only_new_risks_are_affected),
        TEST(a_viewer_cannot_confirm_a_key),
        TEST(a_viewer_sees_what_an_admin_sees),
        TEST(a_viewer_cannot_confirm_a_guess),
        TEST(tokens_keep_their_scopes),
        TEST(a_viewer_reviews_more_than_a_request_holds),
        TEST(only_a_stale_read_works_without_a_quorum),
        cmocka_unit_test(before_the_migration),
        TEST(holidays_affect_paging_only_where_they_are_used),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
