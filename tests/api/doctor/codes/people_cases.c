// SPDX-License-Identifier: Apache-2.0
// Problems of people, schedules and rules.
#include <inttypes.h>
#include <string.h>

#include "api/jobs/jobs.h"
#include "base/limits/schedules.h"
#include "cases.h"

static const char *schedule_from(const char *start)
{
    return TEXT(
        "{'schedule':{'name':'ops','timeZone':'UTC','layers':[{'name':'all','users':['ada'],"
        "'unit':'TURN_UNIT_WEEK','length':1,'firstHandover':'%.16s'}]}}",
        start);
}

static void add_schedule(void)
{
    call("ScheduleService/CreateSchedule", "%s", schedule_from(time_in(-DAY_MS)));
}

static void set_steps(const char *steps)
{
    call("PolicyService/UpdatePolicy", "{'policy':{'name':'p','steps':[%s]},'updateMask':'steps'}",
         steps);
}

// The first responder stays reachable, so that a fault of the second one has low urgency.
static void make_ada_second(void)
{
    set_steps("{'users':['ricardo']},{'users':['ada']}");
}

static void shifts_end(bool broken)
{
    if (broken) {
        world_pass(cluster.world, WF_SHIFTS_DAYS * DAY_MS);
        return;
    }
    wf_plans_job.tick(cluster.world->api, wf_arena_calloc(&cluster.arena, 1, wf_plans_job.size));
    while (cluster.world->api->jobs > 0)
        uv_run(cluster.world->loop, UV_RUN_ONCE);
    world_turn(cluster.world);
}

static void add_team(void)
{
    call("TeamService/CreateTeam", "{'team':{'name':'web'}}");
}

static void holidays_end(bool broken)
{
    call(TEXT("HolidayCalendarService/%sHolidayCalendar", broken ? "Create" : "Update"),
         "{'holidayCalendar':{'name':'de','teams':['web'],'holidays':[{'date':'%.10s','name':'A'}]}"
         "}",
         time_in((broken ? -366 : 366) * DAY_MS));
}

static void time_off(bool broken)
{
    if (broken)
        call("ScheduleService/RequestTimeOff", "{'user':'ada','startsAt':'%s','endsAt':'%s'}",
             time_in(2 * DAY_MS), time_in(3 * DAY_MS));
    else
        call("ScheduleService/CreateOverride",
             "{'override':{'schedule':'ops','user':'ricardo','insteadOf':'ada',"
             "'startsAt':'%s','endsAt':'%s'}}",
             time_in(DAY_MS), time_in(4 * DAY_MS));
}

static void own_backup(bool broken)
{
    set_steps(TEXT("{'schedules':['ops']},{'users':['%s']}", broken ? "ada" : "ricardo"));
}

static void no_steps(bool broken)
{
    set_steps(broken ? "" : "{'users':['ada']}");
}

static void empty_step(bool broken)
{
    if (broken)
        set_steps("{'users':['ada']},{'teams':['web']}");
    else
        call("TeamService/UpdateTeam", "{'team':{'name':'web','members':['ricardo']}}");
}

static void gap(bool broken)
{
    call("ScheduleService/UpdateSchedule", "{'immediately':true,%s",
         schedule_from(time_in(broken ? DAY_MS : -DAY_MS)) + 1);
}

static void no_contact_method(bool broken)
{
    disable_contact(cluster.ada_sms, broken);
    disable_contact(cluster.ada_voice, broken);
}

static void not_a_responder(bool broken)
{
    call("AccessService/GrantRole", "{'name':'ada','kind':'ACTOR_KIND_USER','role':'ROLE_%s'}",
         broken ? "VIEWER" : "RESPONDER");
}

static void no_voice_provider(bool broken)
{
    disable_provider("voice", broken);
}

static void no_provider_for_user(bool broken)
{
    disable_contact(cluster.ada_sms, broken);
    no_voice_provider(broken);
}

static void providers_fail_for_user(bool broken)
{
    disable_contact(cluster.ada_sms, broken);
    report_health_checks("voice", broken ? "REFUSED" : "GOOD", broken ? "HTTP 401" : "");
}

static void give_ada_email(void)
{
    make_ada_second();
    add_contact("ada", "EMAIL", "ada@mail.test");
}

static void only_email(bool broken)
{
    if (!broken) {
        add_contact("bo", "SMS", "+15551230102");
        return;
    }
    call("AccessService/GrantRole", "{'name':'bo','role':'ROLE_RESPONDER'}");
    add_contact("bo", "EMAIL", "bo@mail.test");
    set_steps("{'users':['bo']}");
}

static void matcher(bool broken)
{
    call(broken ? "SilenceService/CreateSilence" : "SilenceService/UpdateSilence",
         "{'silence':{'name':'db','matchers':['host=~%s'],'endsAt':'%s'}}",
         broken ? "/db/" : "db.*", time_in(DAY_MS));
}

static void no_admin_email(bool broken)
{
    disable_contact(cluster.admin_email, broken);
}

static void owners_unreachable(bool broken)
{
    disable_contact(cluster.admin_sms, broken);
    no_admin_email(broken);
}

static void contacts_suspended(bool broken)
{
    if (broken) {
        call_with_token("ProviderService/SetProviderSecret", "{'name':'sms','secret':'new'}");
        revoke_token();
    } else {
        call("AccessService/AdoptGrants", "{'ids':['secret/sms']}");
    }
}

static void no_login_without_quorum(bool broken)
{
    call("AccountService/SetLoginEmail", "{'user':'bo','email':'%s'}",
         broken ? "" : "bo@example.org");
}

// ada has used her certificate, and needs no login address.
static void put_bo_on_call(void)
{
    call("AccessService/GrantRole",
         "{'name':'bo','kind':'ACTOR_KIND_USER','role':'ROLE_RESPONDER'}");
    call("ScheduleService/CreateSchedule",
         "{'schedule':{'name':'ops','timeZone':'UTC','layers':[{'name':'all','users':['ada','bo'],"
         "'unit':'TURN_UNIT_WEEK','length':1,'firstHandover':'%.16s'}]}}",
         time_in(-DAY_MS));
    no_login_without_quorum(false);
}

static uint64_t oidc_revision;

// The secret's hash and the subject's hash have 32 bytes.
static void sign_on_as_bo(const char *groups)
{
    static int logins;

    command("fra-1", "oidcSession",
            "{'user':'bo','revision':%" PRIu64 ",'browser':'Edge','secretHash':'%043d=',"
            "'subjectHash':'%043d=',%s}",
            oidc_revision, 10 * ++logins, 0, groups);
}

static void role_without_groups(bool broken)
{
    sign_on_as_bo(broken ? "'sent':{'groupsClaim':'GROUPS_CLAIM_MISSING'}"
                         : "'sent':{'groupsClaim':'GROUPS_CLAIM_SENT'},'groups':['sre'],"
                           "'groupRole':'ROLE_RESPONDER'");
}

static void map_groups(void)
{
    command("ricardo", "setOidc",
            "{'oidc':{'issuer':'https://id.example','clientId':'c','suffix':'@example.org',"
            "'createUsers':true,'defaultRole':'ROLE_VIEWER',"
            "'groupRoles':[{'group':'sre','role':'ROLE_RESPONDER'}]}}");
    oidc_revision = wf_state_last_seq(cluster.world->state);
    role_without_groups(false);
}

// The hash has 32 bytes. The user's SCIM ID is the first letter of their name.
static void provision(const char *user, bool create, bool active)
{
    command("fra-1", "scim",
            "{'tokenHash':'%043d=','id':%d,'create':%s,'user':{'userName':'%s@example.org',"
            "'emails':['%s@example.org'],'json':'{}','active':%s}}",
            0, *user, json_bool(create), user, user, json_bool(active));
}

static void join(const char *user)
{
    call("AccessService/GrantRole", "{'name':'%s','role':'ROLE_%s'}", user,
         strcmp(user, "ricardo") == 0 ? "ADMIN" : "RESPONDER");
    call("AccountService/SetLoginEmail", "{'user':'%s','email':'%s@example.org'}", user, user);
    provision(user, true, true);
}

static const char *const leavers[] = {"bo", "cy", "di"};

static void use_scim(void)
{
    command("ricardo", "createScimToken", "{'secretHash':'%043d='}", 0);
    join("ricardo");
    for (size_t i = 0; i < G_N_ELEMENTS(leavers); i++)
        join(leavers[i]);
}

static void many_leave(bool broken)
{
    for (size_t i = 0; i < G_N_ELEMENTS(leavers); i++)
        provision(leavers[i], false, !broken);
}

// members: SCIM IDs.
static void send_group(bool create, const char *members)
{
    command("fra-1", "scim",
            "{'tokenHash':'%043d=','id':1,'create':%s,"
            "'group':{'displayName':'sre','replaceMembers':true,'added':[%s]}}",
            0, json_bool(create), members);
}

static void use_scim_groups(void)
{
    use_scim();
    command("ricardo", "setOidc",
            "{'oidc':{'issuer':'https://id.example','clientId':'c','suffix':'@example.org',"
            "'groupRoles':[{'group':'sre','role':'ROLE_RESPONDER'}]}}");
    send_group(true, "98,99,100");
}

static void group_emptied(bool broken)
{
    send_group(false, broken ? "" : "98,99,100");
}

static void on_call_loses_group(bool broken)
{
    set_steps(broken ? "{'users':['ada','bo']}" : "{'users':['ada']}");
    send_group(false, broken ? "99,100" : "98,99,100");
}

static void leaver_returns(bool broken)
{
    if (!broken) {
        send_group(false, "98,99,100");
        return;
    }
    provision("bo", false, false);
    call("AccountService/ConfirmDeactivations", "{'users':['bo']}");
    provision("bo", false, true);
}

static void last_admin_leaves(bool broken)
{
    provision("ricardo", false, !broken);
}

static void duties_without_successor(bool broken)
{
    if (!broken) {
        resolve_alert("offboarded/");
        return;
    }
    set_steps("{'users':['ada','bo']}");
    provision("bo", false, false);
    pass_time(61 * MINUTE_MS);
}

const struct problem_case people_cases[] = {
    CASE(SHIFTS_END, LOW, shifts_end, "schedule ops", add_schedule),
    CASE(HOLIDAYS_END, ADVICE, holidays_end, "holiday_calendar de", add_team),
    CASE(TIME_OFF, ADVICE, time_off, "ada is on call in ops", add_schedule),
    CASE(OWN_BACKUP, ADVICE, own_backup, "ada is their own backup", add_schedule),
    CASE(NO_STEPS, ADVICE, no_steps, "policy p"),
    CASE(EMPTY_STEP, ADVICE, empty_step, "step 2", add_team),
    CASE(GAP, LOW, gap, "schedule ops", add_schedule),
    CASE(NO_CONTACT_METHOD, LOW, no_contact_method, "ada", make_ada_second),
    CASE(NOT_A_RESPONDER, LOW, not_a_responder, "ada", make_ada_second),
    CASE(NO_PROVIDER_FOR_USER, LOW, no_provider_for_user, "ada", make_ada_second),
    CASE(FIRST_RESPONDER_UNREACHABLE, URGENT, no_contact_method, "service runtime"),
    CASE(PROVIDERS_FAIL_FOR_USER, ADVICE, providers_fail_for_user, "provider voice fails",
         make_ada_second),
    CASE(ONLY_EMAIL_LEFT, LOW, no_contact_method, "ada can no longer be woken", give_ada_email),
    CASE(ONLY_EMAIL, ADVICE, only_email, "bo gets urgent pages only by email"),
    CASE(ONE_PROVIDER, ADVICE, no_voice_provider, "ada depends on one provider, sms"),
    CASE(NO_LOGIN_WITHOUT_QUORUM, ADVICE, no_login_without_quorum, "bo is on call", put_bo_on_call),
    CASE(ROLE_WITHOUT_GROUPS, LOW, role_without_groups, "no groups for bo", map_groups),
    CASE(MATCHER, ADVICE, matcher, "slashes"),
    CASE(OWNERS_UNREACHABLE, LOW, owners_unreachable, "no admin can be paged"),
    CASE(OPERATORS_MISS_LOW_URGENCY, ADVICE, no_admin_email, "low-urgency"),
    CASE(CONTACTS_SUSPENDED, OWN_ALERT, contacts_suspended, "suspended"),
    CASE(DEACTIVATIONS_HELD, OWN_ALERT, many_leave, "Over a fifth", use_scim),
    CASE(MANY_DEMOTIONS_HELD, OWN_ALERT, group_emptied, "Over a fifth", use_scim_groups),
    CASE(DEMOTIONS_HELD, OWN_ALERT, on_call_loses_group, "still paged", use_scim_groups),
    CASE(GROUPS_WITHHELD, OWN_ALERT, leaver_returns, "bo is back", use_scim_groups),
    CASE(LAST_ADMIN_KEPT, OWN_ALERT, last_admin_leaves, "last admin", use_scim),
    CASE(DUTIES_WITHOUT_SUCCESSOR, OWN_ALERT, duties_without_successor, "bo", use_scim),
    {0},
};
