// SPDX-License-Identifier: Apache-2.0
// Draws a company's configuration, and edits of it.
#include <string.h>

#include "base/clock.h"
#include "generator.h"

#define ZONE "'timeZone':'UTC'"

static const char *verb = "calls"; // after the setup, each write has a dry run

#define WRITE(method, format, ...) TELL("ricardo %s " method " {" format "}", verb, __VA_ARGS__)

// Joins the texts that are not empty with a comma.
static const char *join(const char *a, const char *b)
{
    return drawn_text("%s%s%s", a, *a && *b ? "," : "", b);
}

// Returns the fields one time in n, if the company has the feature.
static const char *maybe(enum company_feature f, int n, const char *choices)
{
    return has_feature(f) && below(n) == 0 ? one_of(choices) : "";
}

const char *some_user(void)
{
    return company_users[below(COMPANY_USERS)];
}

const char *some_service(void)
{
    if (generator.focus)
        return generator.focus;
    return below(3) ? one_of(generator.services) : "web";
}

static const char *some_policy_name(void)
{
    return one_of("p0|p1|p2");
}

// Returns a local time, such as "2027-03-01T10:05", some minutes from now.
static const char *minute_in(int minutes)
{
    char text[WF_RFC3339_SIZE];

    return drawn_text("%.16s", wf_rfc3339(generator.now_ms + minutes * INT64_C(60000), text));
}

// Most hours begin or end soon, while alerts are open.
static const char *some_hours(void)
{
    enum { DATE = sizeof "2027-03-01" };
    int from = below(40) - 10, length = below(4) ? 5 + below(60) : 23 * 60;

    if (below(3) == 0)
        return one_of(MORNING "|" EVENING "|{'starts':'09:00','ends':'17:00','weekdays':["
                              "'WEEKDAY_MONDAY','WEEKDAY_WEDNESDAY','WEEKDAY_FRIDAY']}");
    return drawn_text("{'starts':'%s','ends':'%s'}", minute_in(from) + DATE,
                      minute_in(from + length) + DATE);
}

static const char *some_holidays(void)
{
    return maybe(ALWAYS, 6, "'holidays':['03-02','2027-03-05']|'teamHolidays':true");
}

// --- providers ---

static void add_provider(const char *name)
{
    const char *fields =
        g_str_has_prefix(name, "sms")     ? "SMS','account':'AC1','sender':'+15551230199'"
        : g_str_has_prefix(name, "voice") ? "VOICE','account':'AC1','sender':'+15551230199'"
        : g_str_has_prefix(name, "chat")  ? "SLACK'"
        : g_str_has_prefix(name, "email")
            ? "EMAIL','url':'smtps://mail.test','sender':'w@mail.test'"
            : "NTFY'";

    WRITE("ProviderService/CreateProvider", "'provider':{'name':'%s','channel':'CHANNEL_%s}", name,
          fields);
    WRITE("ProviderService/SetProviderSecret", "'name':'%s','secret':'token'", name);
}

// Updates the named fields of a resource. A field that the JSON lacks is cleared.
static void update(const char *kind, const char *name, const char *mask, const char *fields)
{
    TELL("ricardo %s %sService/Update%s {'%c%s':{%s},'updateMask':'%s'}", verb, kind, kind,
         g_ascii_tolower(*kind), kind + 1, join(drawn_text("'name':'%s'", name), fields), mask);
}

// Sets a field to one of the values. An empty choice clears it.
static void set_field(const char *kind, const char *name, const char *field, const char *values)
{
    const char *value = one_of(values);

    update(kind, name, field, *value ? drawn_text("'%s':%s", field, value) : "");
}

static void edit_provider(void)
{
    const char *name = one_of(generator.providers);

    switch (below(has_feature(WITH_DELETIONS) ? 7 : 5)) {
    case 0:
        set_field("Provider", name, "rank", "1|2|3");
        break;
    case 1:
        set_field("Provider", name, "regions", "['iad']|['fra','syd']|");
        break;
    case 5:
        WRITE("ProviderService/DeleteProvider", "'name':'%s'", name);
        break;
    case 6:
        add_provider(name);
        break;
    default:
        set_field("Provider", name, "disabled", "true|false");
    }
}

// --- people ---

const char *some_rules(void)
{
    const char *rules = "";

    for (int n = has_feature(WITH_SEVERAL_RULES) ? 1 + below(3) : 1; n > 0; n--) {
        const char *low = maybe(WITH_LOW_RULES, *rules ? 2 : 5, "{'urgency':'URGENCY_LOW'}");
        const char *delay = maybe(WITH_RULE_DELAYS, has_feature(WITH_VARIED_STEPS) ? 2 : 3,
                                  "'after':'120s'|'after':'120s'|'after':'45s'");
        if (*delay && has_feature(WITH_VARIED_STEPS) && below(3) == 0)
            delay = "'after':'420s'";
        const char *rule = *low ? low : drawn_text("{%s}", join("'urgency':'URGENCY_HIGH'", delay));
        rules = strstr(rules, rule) ? rules : join(rules, rule);
    }
    return rules;
}

static void add_contact_on(const char *user, const char *channel)
{
    int number = generator.contacts;
    const char *address = *channel == 'E'   ? drawn_text("%s%d@mail.test", user, number)
                          : *channel == 'N' ? drawn_text("topic-of-%s-%d", user, number)
                                            : drawn_text("+155512302%02d", number);

    if (number == COMPANY_CONTACTS_MAX)
        return;
    generator.is_phone[number] = *channel != 'E';
    generator.contact_owners[generator.contacts++] = user;
    TELL("c%d=%s calls ContactService/CreateContact {'contact':{'channel':'CHANNEL_%s','address':"
         "'%s'%s}}",
         number, user, channel, address, below(3) ? drawn_text(",'rules':[%s]", some_rules()) : "");
    if (below(25))
        TELL("%s calls ContactService/VerifyContact {'contactId':'$c%d','code':'$code'}", user,
             number);
}

static void add_verified(const char *user, const char *channel, const char *address,
                         const char *rules)
{
    int number = generator.contacts++;

    generator.is_phone[number] = g_str_equal(channel, "SMS");
    generator.contact_owners[number] = user;
    TELL("c%d=%s calls ContactService/CreateContact {'contact':{'channel':'CHANNEL_%s','address':"
         "'%s%02d','rules':[%s]}}",
         number, user, channel, address, number, rules);
    TELL("%s calls ContactService/VerifyContact {'contactId':'$c%d','code':'$code'}", user, number);
}

// The checker knows chat only beside a phone. state.chat_waking has people with only chat.
static void add_phone_and_chat(const char *user)
{
    add_verified(user, "SMS", "+155512302", "{'urgency':'URGENCY_HIGH'}");
    add_verified(user, "SLACK", "U0123456", some_rules());
}

static void add_contacts(const char *user)
{
    if (has_feature(WITH_CHAT) && below(2)) {
        add_phone_and_chat(user);
        return;
    }
    const char *channels =
        has_feature(WITH_EMAIL) ? "S|N|V|E|SE|SE|ES|NE|SV|SEV|NSE|VEN|" : "S|S|N|V|SV|NS|NSV|SS|VN";

    if (has_feature(WITH_EMAIL_ONLY) && below(3) == 0)
        channels = "E";
    for (const char *c = one_of(channels); *c; c++)
        add_contact_on(user, *c == 'S'   ? "SMS"
                             : *c == 'N' ? "NTFY"
                             : *c == 'V' ? "VOICE"
                                         : "EMAIL");
}

static void edit_contact(void)
{
    if (generator.contacts == 0 || below(6) == 0) {
        const char *user = some_user();
        add_contact_on(user, one_of("SMS|VOICE|NTFY|EMAIL"));
        return;
    }
    int number = below(generator.contacts);
    const char *change = one_of("'disabled':true},'updateMask':'disabled'|"
                                "'disabled':false},'updateMask':'disabled'|"
                                "'noUpdates':true},'updateMask':'noUpdates'|"
                                "'rules':[]},'updateMask':'rules'|"
                                "'ownRules':false},'updateMask':'ownRules'|"
                                "'ownRules':true},'updateMask':'ownRules'");
    if (below(2))
        change = drawn_text("'rules':[%s]}", some_rules());
    if (has_feature(WITH_DELETIONS) && below(4) == 0)
        WRITE("ContactService/DeleteContact", "'contactId':'$c%d'", number);
    else if (below(10) == 0)
        TELL("%s texts %s", generator.contact_owners[number], one_of("STOP|START"));
    else
        WRITE("ContactService/UpdateContact", "'contact':{'id':'$c%d',%s", number, change);
}

void tell_lost_phones(const char *user, bool lost)
{
    for (int i = 0; i < generator.contacts; i++) {
        if (!generator.is_phone[i] || !g_str_equal(generator.contact_owners[i], user))
            continue;
        if (lost && below(8) == 0)
            WRITE("ContactService/DeleteContact", "'contactId':'$c%d'", i);
        else
            WRITE("ContactService/UpdateContact",
                  "'contact':{'id':'$c%d','disabled':%s},'updateMask':'disabled'", i,
                  lost ? "true" : "false");
    }
}

static void edit_default_rules(void)
{
    const char *user = some_user();

    if (below(4) == 0)
        set_field("User", user, "noLowUrgencyFallback", "true|false");
    else
        set_field("User", user, "defaultRules",
                  "[{'channel':'CHANNEL_SMS','urgency':'URGENCY_HIGH'},{'channel':'CHANNEL_VOICE',"
                  "'urgency':'URGENCY_HIGH','after':'120s'}]|[{'channel':'CHANNEL_NTFY','urgency':"
                  "'URGENCY_HIGH'},{'channel':'CHANNEL_NTFY','urgency':'URGENCY_LOW'}]|[{'channel':"
                  "'CHANNEL_EMAIL','urgency':'URGENCY_LOW'}]|");
}

static void edit_role(void)
{
    const char *user = one_of("bo|cy|di");

    if (below(3))
        WRITE("AccessService/GrantRole", "'name':'%s','role':'ROLE_%s", user,
              one_of("RESPONDER'|RESPONDER'|ADMIN'|VIEWER'|VIEWER','successor':'ricardo'"));
    else
        WRITE("AccessService/RevokeRole", "'name':'%s'%s", user,
              one_of("|,'successor':'bo'|,'successor':'ricardo','shiftsSuccessor':'cy'"));
}

static void edit_team(void)
{
    if (below(2))
        set_field("Team", "t", "members", "['bo','cy']|['di']|['ricardo','bo','di']|");
    else if (below(2))
        set_field("Team", "t", "manager", "'bo'|'cy'|'ricardo'");
    else
        set_field("Team", "t", "restricted", "true|true|false");
}

// --- schedules ---

static const char *some_layer(void)
{
    const char *user = some_user();

    if (!has_feature(WITH_ROTATIONS))
        return drawn_text("{'users':['%s'],'unit':'TURN_UNIT_WEEK','firstHandover':'%.10sT00:00',"
                          "'hours':[%s]}",
                          user, minute_in(-2 * 1440), one_of("|" MORNING "|" EVENING));
    const char *next = below(6) ? some_user() : "", *handover = minute_in(below(60) - 2 * 1440);
    const char *unit = one_of("DAY','length':2|DAY','length':2|WEEK'");
    const char *more = maybe(ALWAYS, 3, "'joins':true|'startsAt':'@900'|'endsAt':'@1800'|" ZONE);
    const char *hours = below(4) ? "" : drawn_text("'hours':[%s]", some_hours());
    return drawn_text("{'users':['%s','%s'],'firstHandover':'%s','unit':'TURN_UNIT_%s}", user, next,
                      handover, join(join(unit, more), hours));
}

const char *some_schedule(int number)
{
    const char *layers = some_layer();

    if (has_feature(WITH_ROTATIONS) && below(3) == 0)
        layers = join(layers, some_layer());
    return drawn_text("'schedule':{'name':'s%d'," ZONE ",'layers':[%s]}", number, layers);
}

static void edit_schedule(void)
{
    int number = below(COMPANY_SCHEDULES);
    const char *name = drawn_text("s%d", number);

    if (has_feature(WITH_ROTATIONS) && below(4) == 0)
        update("Schedule", name, "temporary",
               drawn_text("'temporary':{'startsAt':'@300','endsAt':'@7200','layers':[%s]}",
                          some_layer()));
    else if (has_feature(WITH_INCIDENTS) && below(3) == 0)
        set_field("Schedule", name, "commanders", "true|true|false");
    else
        WRITE("ScheduleService/UpdateSchedule", "%s%s", some_schedule(number),
              maybe(WITH_NOTICES, 2, ",'notify':true"));
}

// Returns the number of the override.
static int put_on_call(const char *user, const char *schedule)
{
    TELL("o%d=ricardo calls ScheduleService/CreateOverride {'override':{'schedule':'%s','startsAt':"
         "'@0','endsAt':'@3600','user':'%s'}}",
         ++generator.overrides, schedule, user);
    return generator.overrides;
}

static void edit_shifts(void)
{
    const char *user = some_user(), *other = some_user(), *schedule = one_of("s0|s1");
    int last = generator.overrides;

    switch (below(6)) {
    case 0:
        TELL("%s calls ScheduleService/TakePager {'schedule':'%s','endsAt':'@1800'}", user,
             schedule);
        break;
    case 1:
        if (below(4)) // people can offer only their own shifts
            put_on_call(user, schedule);
        TELL("o%d=%s calls ScheduleService/OfferShift {'schedule':'%s','startsAt':'@120','endsAt':"
             "'@3600','to':'%s'}",
             ++generator.overrides, user, schedule, other);
        TELL("%s calls ScheduleService/AcceptShift {'id':'$o%d'}", other, generator.overrides);
        break;
    case 2:
        if (below(4)) // the latest override has often ended
            last = put_on_call(user, schedule);
        WRITE("ScheduleService/DeleteOverride", "'id':'$o%d'", last);
        break;
    default:
        TELL(
            "o%d=ricardo %s ScheduleService/CreateOverride {'override':{'schedule':'%s','startsAt':"
            "'@%d','endsAt':'@3600','%s':'%s'}}",
            ++generator.overrides, verb, schedule, last % 2 * 240, one_of("user|user|insteadOf"),
            user);
    }
}

static void edit_notices(void)
{
    if (below(3) == 0)
        update("Provider", one_of(generator.providers), "testSchedule,testService",
               "'testSchedule':'s0','testService':'db'");
    else if (below(2))
        set_field("User", some_user(), "shiftReminders", "['300s','900s']");
    else
        set_field("Schedule", one_of("s0|s1"), "notices", "true");
}

// --- escalation policies ---

static const char *some_step(void)
{
    const char *who = one_of("'users':['bo']|'users':['cy','di']");
    const char *wait = "'wait':'600s'";

    if (has_feature(WITH_VARIED_STEPS)) {
        who = below(3) ? drawn_text("'users':['%s']", some_user()) : who;
        wait = one_of("'wait':'30s'|'wait':'90s'|'wait':'180s'|'wait':'600s'|");
    }
    if (has_feature(WITH_PAIRS) && below(2))
        who = one_of(
            "'users':['bo','cy']|'users':['cy','bo']|'users':['di','bo']|'users':['bo','di']|"
            "'users':['di','cy','ricardo']");
    if (has_feature(WITH_SCHEDULES) && below(2))
        who = one_of("'schedules':['s0']|'schedules':['s1']|'schedules':['s0','s1']");
    if (has_feature(WITH_TEAMS) && below(4) == 0)
        who = one_of("'teams':['t']|'managersOf':['t']|'teams':['t'],'users':['di']");
    if (has_feature(WITH_INCIDENTS) && below(12) == 0)
        who = "'commanders':true";
    if (has_feature(WITH_ROUND_ROBIN) && below(5) == 0)
        who = "'users':['bo','di'],'roundRobin':true";
    else
        who = join(who, maybe(WITH_VARIED_STEPS, 8, "'everybody':true"));
    return drawn_text("{%s}", join(who, wait));
}

const char *some_policy(const char *name)
{
    const char *steps = "";

    for (int n = 1 + below(has_feature(WITH_VARIED_STEPS) ? 4 : 2); n > 0; n--)
        steps = join(steps, some_step());
    return drawn_text("'policy':{'name':'%s','steps':[%s]%s}", name, steps,
                      maybe(WITH_REPEATS, 2, ",'repeats':1|,'repeats':2"));
}

static void edit_policy(void)
{
    const char *name = some_policy_name();

    if (below(12) == 0)
        update("Policy", name, "steps", "");
    else
        WRITE("PolicyService/UpdatePolicy", "%s", some_policy(name));
}

static void edit_operators(void)
{
    WRITE("SettingsService/UpdateSettings",
          "'settings':{'selfMonitoringPolicy':'%s'},'updateMask':'selfMonitoringPolicy'",
          some_policy_name());
}

// --- services ---

static void add_service(const char *name)
{
    const char *policy = below(12) ? some_policy_name() : "";
    const char *team = maybe(WITH_TEAMS, 2, ",'team':'t'|,'ownerTeam':'t'");
    const char *stage =
        maybe(WITH_STAGES, 3, ",'stage':'STAGE_PRODUCTION'|,'stage':'STAGE_PROTOTYPE'");

    WRITE("ServiceService/CreateService",
          "'service':{'name':'%s','policy':'%s','manager':'%s'%s%s}", name, policy, some_user(),
          team, stage);
}

static void edit_service(void)
{
    set_field("Service", some_service(), "policy", "'p0'|'p1'|'p2'|'p0'|'p1'|'p2'|");
}

static void edit_urgency(void)
{
    const char *name = some_service();

    if (below(2))
        set_field("Service", name, "neverUrgent", "true|true|false");
    else
        set_field("Service", name, "urgentFrom",
                  "'ALERT_SEVERITY_CRITICAL'|'ALERT_SEVERITY_ERROR'|");
}

static void edit_support_hours(void)
{
    const char *name = some_service(), *fields = "";

    if (below(4)) {
        fields = drawn_text(ZONE ",'supportHours':[%s]", some_hours());
        fields = join(fields, some_holidays());
        fields = join(fields, maybe(ALWAYS, 3, "'alwaysUrgentFrom':'ALERT_SEVERITY_CRITICAL'"));
    }
    update("Service", name, "timeZone,supportHours,holidays,teamHolidays,alwaysUrgentFrom", fields);
}

static void edit_wait(void)
{
    set_field("Service", some_service(), "waitBeforePaging", "'20s'|'120s'|'900s'|");
}

static void edit_groups(void)
{
    const char *name = some_service();

    update("Service", name, "groupBy,groupWindow",
           one_of("'groupBy':['env']|'groupBy':['service'],'groupWindow':'120s'|"));
}

static void edit_dependencies(void)
{
    const char *name = some_service();

    update("Service", name, "dependsOn,inhibitFor",
           one_of("'dependsOn':['db']|'dependsOn':['db'],'inhibitFor':'240s'|"));
}

static void edit_service_window(void)
{
    const char *name = some_service();
    const char *times = one_of("'maintenanceEndsAt':'@600'|'maintenanceStartsAt':'@200',"
                               "'maintenanceEndsAt':'@2400'|'maintenanceEndsAt':'@900000'|");

    WRITE("ServiceService/UpdateService",
          "'service':{%s},'updateMask':'maintenanceStartsAt,maintenanceEndsAt'%s",
          join(drawn_text("'name':'%s'", name), times), one_of(",'keepBookedMaintenance':true|"));
}

static void edit_timeouts(void)
{
    const char *name = some_service();

    if (below(3))
        set_field("Service", name, "ackTimeout", "'60s'|'300s'|");
    else
        set_field("Service", name, "idleTimeout", "'600s'|'3600s'|");
}

static void edit_stage(void)
{
    const char *name = some_service();

    if (below(2))
        set_field("Service", name, "shadow", "true|false|false");
    else
        WRITE("ServiceService/AdvanceService", "'name':'%s','stage':'STAGE_%s'", name,
              one_of("PROTOTYPE|PRODUCTION|PRODUCTION|DEPRECATED"));
}

// --- routes and silences ---

static const char *some_matchers(void)
{
    return one_of("'matchers':['env=prod']|'matchers':['env=test']|'matchers':['env!=test']|"
                  "'matchers':['severity=critical']||");
}

static const char *some_route(void)
{
    const char *fields = some_matchers(), *target = drawn_text("'toService':'%s'", some_service());
    const char *policy = drawn_text("'policy':'%s'", some_policy_name());

    if (below(4) == 0)
        return join(fields, one_of("'toLabel':'to'|'toLabel':'to','useTargetRoutes':true"));
    fields = join(fields, below(3) == 0 ? policy : below(4) ? target : join(target, policy));
    fields =
        join(fields, maybe(WITH_WAITS, 2, "'waitBeforePaging':'60s'|'waitBeforePaging':'1800s'"));
    fields = join(fields, maybe(ALWAYS, 4, "'position':5|'detailMatchers':['tier=gold']"));
    if (below(4))
        return fields;
    fields = join(fields, drawn_text(ZONE ",'hours':[%s]", some_hours()));
    fields = join(fields, some_holidays());
    return join(fields, maybe(ALWAYS, 2, "'outsideHours':true"));
}

// Picks one of three resources. A third of those that exist are deleted.
static enum { CREATE, UPDATE, DELETE } choose_action(unsigned *existing, int *number)
{
    unsigned bit = 1U << (*number = below(3));

    if (!(*existing & bit)) {
        *existing |= bit;
        return CREATE;
    }
    if (below(3))
        return UPDATE;
    *existing &= ~bit;
    return DELETE;
}

static void edit_route(void)
{
    int number;
    int action = choose_action(&generator.routes, &number);
    const char *service = some_service();

    if (action == DELETE)
        WRITE("RouteService/DeleteRoute", "'name':'r%d'", number);
    else if (action == UPDATE)
        update("Route", drawn_text("r%d", number),
               "matchers,detailMatchers,toService,toLabel,policy,waitBeforePaging,useTargetRoutes,"
               "hours,timeZone,outsideHours,holidays,teamHolidays,position",
               some_route());
    else
        WRITE("RouteService/CreateRoute", "'route':{'name':'r%d','service':'%s',%s}", number,
              service, some_route());
}

static void edit_silence(void)
{
    int number;
    int action = choose_action(&generator.silences, &number);
    const char *fields = below(5) ? drawn_text("'service':'%s'", some_service()) : "";

    fields = join(fields, *fields ? some_matchers() : "'matchers':['env=test']");
    fields =
        join(fields, below(3) ? one_of("'endsAt':'@240'|'endsAt':'@1500'|'startsAt':'@150',"
                                       "'endsAt':'@900'|'endsAt':'@900000'|'monthly':'day 3'," ZONE)
                              : drawn_text(ZONE ",'hours':[%s]", some_hours()));
    if (action == DELETE)
        WRITE("SilenceService/DeleteSilence", "'name':'q%d'", number);
    else if (action == UPDATE)
        update("Silence", drawn_text("q%d", number),
               "matchers,startsAt,endsAt,monthly,hours,timeZone", fields);
    else
        WRITE("SilenceService/CreateSilence", "'silence':{'name':'q%d',%s}", number, fields);
}

static void edit_maintenance(void)
{
    int number;

    if (below(2)) {
        edit_service_window();
        return;
    }
    int action = choose_action(&generator.maintenances, &number);
    const char *fields = drawn_text("'services':['%s']", some_service());
    fields = join(fields, one_of("'includeOpenAlerts':true|"));
    fields = join(fields, below(4) ? one_of("'endsAt':'@600'|'startsAt':'@150','endsAt':'@900'|"
                                            "'endsAt':'@900000'|'monthly':'day 3'," ZONE)
                                   : drawn_text(ZONE ",'hours':[%s]", some_hours()));
    if (action == DELETE)
        WRITE("MaintenanceService/DeleteMaintenance", "'name':'m%d'", number);
    else if (action == UPDATE)
        update("Maintenance", drawn_text("m%d", number),
               "services,includeOpenAlerts,startsAt,endsAt,monthly,hours,timeZone", fields);
    else
        WRITE("MaintenanceService/CreateMaintenance", "'maintenance':{'name':'m%d',%s}", number,
              fields);
    if (action != DELETE && below(3))
        WRITE("MaintenanceService/AdjustMaintenance",
              "'name':'m%d','action':'MAINTENANCE_ACTION_%s", number,
              below(2) ? "CORRECT','window':'@0','startsAt':'@0','endsAt':'@400'"
                       : one_of("EXTEND','extendBy':'300s'|END'|CANCEL'"));
}

// A schedule or team is nearly always in use, and then cannot be deleted.
static void let_policies_name_only_people(void)
{
    for (int i = 0; i < 3; i++)
        update("Policy", drawn_text("p%d", i), "steps",
               drawn_text("'steps':[{'users':['%s']}]", some_user()));
}

static void delete_schedule(void)
{
    int number = below(COMPANY_SCHEDULES);

    if (below(4))
        let_policies_name_only_people();
    WRITE("ScheduleService/DeleteSchedule", "'name':'s%d'", number);
}

static void delete_team(void)
{
    if (below(4)) {
        g_auto(GStrv) services = g_strsplit(generator.services, "|", 0);
        let_policies_name_only_people();
        for (char **name = services; *name; name++)
            update("Service", *name, "team,ownerTeam,teamHolidays", "");
    }
    WRITE("TeamService/DeleteTeam", "'name':'%s'", "t");
}

static void delete_resource(void)
{
    switch (below(8)) {
    case 0:
        WRITE("PolicyService/DeletePolicy", "'name':'%s'", some_policy_name());
        break;
    case 1:
        delete_schedule();
        break;
    case 2:
        delete_team();
        break;
    default:
        resolve_all_but(0); // or else it is refused
        const char *name = one_of(generator.services);
        WRITE("ServiceService/DeleteService", "'name':'%s'", name);
        add_service(name);
    }
}

// --- the company ---

// The setup draws from the edits before SETTINGS too.
enum { SETTINGS = 14 };
static const struct option edits[] = {
    {WITH_DEFAULT_RULES, 2, edit_default_rules},
    {WITH_OVERRIDES, 3, edit_shifts},
    {WITH_NOTICES, 2, edit_notices},
    {WITH_OPERATORS, 1, edit_operators},
    {WITH_LOW_URGENCY, 3, edit_urgency},
    {WITH_SUPPORT_HOURS, 3, edit_support_hours},
    {WITH_WAITS, 2, edit_wait},
    {WITH_GROUPS, 2, edit_groups},
    {WITH_DEPENDENCIES, 2, edit_dependencies},
    {WITH_TIMEOUTS, 2, edit_timeouts},
    {WITH_STAGES, 2, edit_stage},
    {WITH_ROUTES, 6, edit_route},
    {WITH_SILENCES, 4, edit_silence},
    {ALWAYS, 3, edit_provider},
    [SETTINGS] = {ALWAYS, 6, edit_contact},
    {ALWAYS, 3, edit_policy},
    {ALWAYS, 2, edit_service},
    {WITH_SCHEDULES, 3, edit_schedule},
    {WITH_TEAMS, 2, edit_team},
    {WITH_MAINTENANCE, 3, edit_maintenance},
    {WITH_TURNOVER, 2, edit_role},
    {WITH_DELETIONS, 7, delete_resource},
};

void tell_edit(void)
{
    tell_one_of(edits, G_N_ELEMENTS(edits));
}

void tell_timing_edit(void)
{
    static const struct option options[] = {{ALWAYS, 1, edit_service},
                                            {WITH_LOW_URGENCY, 1, edit_urgency},
                                            {WITH_SUPPORT_HOURS, 5, edit_support_hours},
                                            {WITH_WAITS, 2, edit_wait},
                                            {WITH_TIMEOUTS, 1, edit_timeouts},
                                            {WITH_ROUTES, 2, edit_route},
                                            {WITH_SILENCES, 4, edit_silence},
                                            {WITH_MAINTENANCE, 2, edit_maintenance}};

    tell_one_of(options, G_N_ELEMENTS(options));
}

void tell_support_hours_in(int minutes)
{
    enum { DATE = sizeof "2027-03-01" };

    update("Service", some_service(), "timeZone,supportHours",
           drawn_text(ZONE ",'supportHours':[{'starts':'%s','ends':'%s'}]",
                      minute_in(minutes) + DATE, minute_in(minutes + 20 * 60) + DATE));
}

void tell_pause(enum company_pause pause, int seconds)
{
    const char *service = some_service();

    if (pause == PAUSE_BY_MAINTENANCE)
        update("Service", service, "maintenanceStartsAt,maintenanceEndsAt",
               seconds > 0 ? drawn_text("'maintenanceEndsAt':'@%d'", seconds) : "");
    else if (pause == PAUSE_BY_WAIT)
        update("Service", service, "waitBeforePaging",
               seconds > 0 ? drawn_text("'waitBeforePaging':'%ds'", seconds) : "");
    else if (pause == PAUSE_BY_GROUP)
        update("Service", service, "groupBy", seconds > 0 ? "'groupBy':['service']" : "");
    else if (seconds > 0)
        WRITE("SilenceService/CreateSilence", "'silence':{'name':'pause','endsAt':'@%d',%s}",
              seconds,
              below(2) ? drawn_text("'service':'%s'", service) : "'matchers':['env=prod']");
    else
        WRITE("SilenceService/DeleteSilence", "'name':'%s'", "pause");
}

static void for_each_of(const char *choices, void (*tell)(const char *name))
{
    g_auto(GStrv) names = g_strsplit(choices, "|", 0);

    for (char **name = names; *name; name++)
        tell(*name);
}

void tell_setup(void)
{
    verb = "calls";
    generator.providers = has_feature(WITH_SECOND_PROVIDERS) ? "sms|sms2|voice|push|push2|email"
                                                             : "sms|voice|push|email";
    if (has_feature(WITH_CHAT))
        generator.providers = drawn_text("%s|chat", generator.providers);
    generator.services = below(3) ? "web|db|api" : below(2) ? "web|db" : "web|db|api|edge";
    if (has_feature(WITH_REGIONS) || has_feature(WITH_OUTAGES))
        TELL("cluster has 3");
    for_each_of(generator.providers, add_provider);
    for (int i = 0; i < COMPANY_USERS; i++) {
        if (i > 0)
            WRITE("AccessService/GrantRole", "'name':'%s','role':'ROLE_RESPONDER'",
                  company_users[i]);
        add_contacts(company_users[i]);
    }
    if (has_feature(WITH_TEAMS))
        WRITE("TeamService/CreateTeam", "'team':{'name':'t','manager':'%s','members':['bo','cy']}",
              some_user());
    for (int i = 0; i < COMPANY_SCHEDULES && has_feature(WITH_SCHEDULES); i++)
        WRITE("ScheduleService/CreateSchedule", "%s", some_schedule(i));
    for (int i = 0; i < 3; i++)
        WRITE("PolicyService/CreatePolicy", "%s", some_policy(drawn_text("p%d", i)));
    for_each_of(generator.services, add_service);
    if (has_feature(WITH_INBOX)) {
        WRITE("ServiceService/CreateService", "'service':{'name':'%s'}", "inbox");
        WRITE("RouteService/CreateRoute",
              "'route':{'name':'by-label','service':'%s','toLabel':'to'}", "inbox");
    }
    generator.keyed_service = some_service();
    if (has_feature(WITH_INTEGRATIONS))
        WRITE("ServiceService/CreateRoutingKey",
              "'service':'%s','secret':'0123456789abcdef0123456789abcdef'",
              generator.keyed_service);
    for (int n = below(9); n > 0; n--)
        tell_one_of(edits, SETTINGS);
    verb = "changes";
}
