// SPDX-License-Identifier: Apache-2.0
// Draws the stories of requests.h.
#include "../generator.h"
#include "requests.h"

enum { EVENTS = 22, DAY_S = 86400 };

// A request that somebody may answer.
struct asked {
    const char *label, *by, *to;
};

static struct {
    struct asked calls[4 * EVENTS], covers[4 * EVENTS];
    int n_calls, n_covers;
    const char *commander; // of the newest incident, as it was declared
} drawn;

static void pass(int seconds)
{
    TELL("time passes %d", seconds);
}

static const char *other_than(const char *user)
{
    const char *other = some_user();

    return g_str_equal(other, user) ? company_users[g_str_equal(user, company_users[0])] : other;
}

// --- the company ---

static void add_providers(void)
{
    static const char *const providers[][2] = {
        {"ntfy", "NTFY'"},
        {"sms", "SMS','account':'AC1','sender':'+15551230199'"},
        {"voice", "VOICE','account':'AC1','sender':'+15551230199'"},
        {"email", "EMAIL','url':'smtps://mail.test','sender':'w@mail.test'"}};

    for (size_t i = 0; i < G_N_ELEMENTS(providers); i++) {
        TELL("ricardo calls ProviderService/CreateProvider "
             "{'provider':{'name':'%s','channel':'CHANNEL_%s}}",
             providers[i][0], providers[i][1]);
        TELL("ricardo calls ProviderService/SetProviderSecret {'name':'%s','secret':'token'}",
             providers[i][0]);
    }
}

static void add_contacts(const char *user)
{
    for (const char *c = one_of("N|S|E|VN|VS|NS|SE|EN|VEN|NSE"); *c; c++) {
        int n = generator.contacts++;
        const char *fields = *c == 'E'   ? drawn_text("EMAIL','address':'%s@mail.test", user)
                             : *c == 'N' ? drawn_text("NTFY','address':'topic-of-%s", user)
                                         : drawn_text("%s','address':'+155512302%02d",
                                                      *c == 'S' ? "SMS" : "VOICE", n);
        TELL("c%d=%s calls ContactService/CreateContact {'contact':{'channel':'CHANNEL_%s'}}", n,
             user, fields);
        TELL("%s calls ContactService/VerifyContact {'contactId':'$c%d','code':'$code'}", user, n);
    }
}

static void add_teams(void)
{
    for (const struct drawn_team *t = drawn_teams; t < drawn_teams + DRAWN_TEAMS; t++) {
        g_autofree char *members = g_strjoinv("','", (char **)t->members);
        TELL("ricardo calls TeamService/CreateTeam {'team':{'name':'%s','members':['%s']}}",
             t->name, members);
    }
}

static void add_company(void)
{
    add_providers();
    for (int i = 0; i < COMPANY_USERS; i++) {
        if (i > 0)
            TELL("ricardo calls AccessService/GrantRole {'name':'%s','role':'ROLE_COMMANDER'}",
                 company_users[i]);
        add_contacts(company_users[i]);
    }
    TELL("ricardo calls ScheduleService/CreateSchedule {'schedule':{'name':'ic','timeZone':'UTC',"
         "'commanders':true,'layers':[{'users':[%s],'unit':'TURN_UNIT_WEEK',"
         "'firstHandover':'2027-02-22T09:00'}]}}",
         one_of("'di'|'di','cy'|'cy','di','ricardo'"));
    add_teams();
    TELL("ricardo calls ScheduleService/CreateSchedule {'schedule':{'name':'ops','timeZone':'%s',"
         "'ownerTeam':'core',"
         "'layers':[{'users':['bo','cy','di'],'unit':'TURN_UNIT_DAY',"
         "'firstHandover':'2027-02-22T09:00'%s}]}}",
         one_of("UTC|Asia/Kolkata|America/New_York"),
         one_of("|,'hours':[{'starts':'09:00','ends':'18:00'}]"));
    TELL("ricardo calls PolicyService/CreatePolicy "
         "{'policy':{'name':'p','steps':[{'users':['bo']}]}}");
    TELL("ricardo calls ServiceService/CreateService {'service':{'name':'web','policy':'p'}}");
}

// --- commanders and responders ---

static const char *new_call(const char *by, const char *to)
{
    const char *label = drawn_text("r%d", drawn.n_calls);

    drawn.calls[drawn.n_calls++] = (struct asked){label, by, to};
    return label;
}

static void answer_call(void)
{
    if (drawn.n_calls == 0)
        return;
    int back = below(4) / 3; // MAX() would draw twice
    const struct asked *call = &drawn.calls[MAX(0, drawn.n_calls - 1 - back)];
    TELL("%s calls AlertService/%sAlert {'alertId':'$%s'}", below(3) ? call->to : some_user(),
         one_of("Acknowledge|Acknowledge|Acknowledge|Escalate|Escalate|Snooze|Resolve"),
         call->label);
}

static void declare(const char *user, const char *fields)
{
    drawn.commander = user;
    TELL("i%d=%s calls IncidentService/%s,'severity':'SEVERITY_SEV3'}", ++generator.incidents, user,
         below(5)
             ? drawn_text("DeclareIncident {%s", fields)
             : drawn_text("DeclareRestrictedIncident {'visibility':'INCIDENT_VISIBILITY_%s',%s",
                          one_of("QUIET|PRIVATE"), fields));
}

static void call_commander(void)
{
    const char *by = below(3) ? "bo" : some_user(), *to = one_of("di|cy");
    int n = ++generator.alerts;

    TELL("a%d=ricardo calls AlertService/TriggerAlert "
         "{'service':'web','signal':{'key':'a%d','summary':'a%d'}}",
         n, n, n);
    TELL("%s calls AlertService/AcknowledgeAlert {'alertId':'$a%d'}", by, n);
    TELL("%s=%s calls AlertService/CallCommander {'alertId':'$a%d'}", new_call(by, to), by, n);
    for (int steps = below(5); steps > 0; steps--) {
        pass(below(3) ? 1 + below(60) : 200 + below(300));
        if (below(3))
            answer_call();
        else
            declare(below(2) ? by : to, drawn_text("'alertId':'$a%d'", n));
    }
}

static void add_responders(void)
{
    const char *by = some_user(), *to = other_than(by), *second = other_than(to);
    const char *label = new_call(by, to);

    TELL("%s=%s calls AlertService/CallPeople {'why':'%s','targets':['%s'%s]%s}", label, by, label,
         to, below(2) ? drawn_text(",'%s'", second) : "",
         generator.incidents > 0 && below(2)
             ? drawn_text(",'incidentId':'$i%d'", generator.incidents)
             : "");
    for (int steps = below(4); steps > 0; steps--) {
        pass(below(4) ? 1 + below(30) : 280 + below(40));
        answer_call();
    }
}

static void page_teams(void)
{
    const char *by = some_user(), *label = new_call(by, other_than(by));

    TELL(
        "%s=%s calls AlertService/CallPeople {'why':'%s','targets':[%s]%s}", label, by, label,
        one_of("'team:core'|'team:core'|'team:core'|'all:core'|'team:crew'|'team:core','team:crew'|"
               "'team:core','cy'"),
        generator.incidents > 0 && below(2)
            ? drawn_text(",'incidentId':'$i%d'", generator.incidents)
            : "");
    for (int steps = below(5); steps > 0; steps--) {
        pass(below(3) ? 1 + below(90) : 280 + below(120));
        answer_call();
    }
}

// --- roles ---

static void write_note(const char *user)
{
    TELL("%s calls IncidentService/AddNote {'incidentId':'$i%d','text':'Looking'}", user,
         generator.incidents);
}

// The commander works past the time of the first sitrep, and then stops.
static void work_without_sitrep(void)
{
    declare(some_user(), "'title':'Outage'");
    for (int notes = below(5); notes > 0; notes--) {
        pass(900 + below(1200));
        write_note(drawn.commander);
    }
    pass(1500 + below(2500));
}

static void offer_role(void)
{
    if (generator.closed == generator.incidents || below(3) == 0)
        declare(some_user(), "'title':'Outage'");
    const char *by = drawn.commander, *to = other_than(by);
    const char *role = drawn_text("'incidentId':'$i%d','role':'INCIDENT_ROLE_%s'",
                                  generator.incidents, one_of("COMMANDER|SCRIBE|COMMUNICATIONS"));
    if (below(2))
        write_note(to);
    TELL("%s calls IncidentService/OfferRole {%s,'to':'%s'}", by, role, to);
    pass(below(4) ? 1 + below(200) : 590 + below(20));
    int what = below(6);
    if (what < 4)
        TELL("%s calls IncidentService/%sRole {%s}", to, what < 2 ? "Accept" : "Decline", role);
    else if (what == 4)
        TELL("%s calls IncidentService/WithdrawOffer {%s}", below(2) ? by : "ricardo", role);
}

// Somebody who was asked to join starts to work without answering, and somebody else only gets a task.
static void work_without_joining(void)
{
    if (generator.closed == generator.incidents)
        declare(some_user(), "'title':'Outage'");
    const char *by = drawn.commander, *to = other_than(by), *label = new_call(by, to);
    TELL("%s=%s calls AlertService/CallPeople {'why':'%s','targets':['%s'],'incidentId':'$i%d'}",
         label, by, label, to, generator.incidents);
    pass(1 + below(400));
    if (below(3) == 0)
        TELL("%s calls AlertService/SnoozeAlert {'alertId':'$%s'}", to, label);
    write_note(to);
    if (below(2))
        TELL("%s calls IncidentService/AddTask {'incidentId':'$i%d','title':'Look','owner':'%s'}",
             by, generator.incidents, other_than(by));
}

// --- endings ---

static void end_incident(void)
{
    if (generator.closed == generator.incidents)
        declare(some_user(), "'title':'Outage'");
    add_responders();
    const char *by = below(3) ? drawn.commander : "ricardo";
    int newest = generator.incidents;
    if (newest > 1 && below(2))
        TELL("%s calls IncidentService/MergeIncident {'incidentId':'$i%d','into':'$i%d'}", by,
             newest, newest - 1);
    else
        TELL("%s calls IncidentService/ChangeIncidentState "
             "{'incidentId':'$i%d','to':'INCIDENT_STATE_RESOLVED'}",
             by, newest);
}

// --- cover ---

static void answer_cover(void)
{
    if (drawn.n_covers == 0)
        return;
    const struct asked *cover = &drawn.covers[below(drawn.n_covers)];
    TELL("%s calls ScheduleService/%sShift {'id':'$%s'}",
         *cover->to ? cover->to : other_than(cover->by), one_of("Accept|Decline|Decline|Decline"),
         cover->label);
}

static void ask_for_cover(void)
{
    const char *by = one_of("bo|cy|di"), *to = below(2) ? other_than(by) : "";
    const char *label = drawn_text("s%d", drawn.n_covers);
    int from = below(3) ? below(5 * DAY_S) : below(3) * 1800,
        until = from + 3600 + below(4 * DAY_S);
    const char *fields = drawn_text("'to':'%s','startsAt':'@%d','endsAt':'@%d'", to, from, until);

    drawn.covers[drawn.n_covers++] = (struct asked){label, by, to};
    if (below(2))
        TELL("%s=%s calls ScheduleService/RequestTimeOff {%s}", label, by, fields);
    else
        TELL("%s=%s calls ScheduleService/OfferShift {'schedule':'ops',%s%s}", label, by, fields,
             *to && below(2) ? drawn_text(",'inReturn':{'startsAt':'@%d','endsAt':'@%d'}", until,
                                          until + 3 * DAY_S)
                             : "");
    for (int steps = below(3); steps > 0; steps--) {
        pass(1 + below(600));
        answer_cover();
    }
}

// --- time and failures ---

static void pass_minutes(void)
{
    pass(30 + below(900));
}

// Open alerts and incidents would page all the time.
static void pass_days(void)
{
    while (generator.resolved < generator.alerts)
        TELL("ricardo calls AlertService/ResolveAlert {'alertId':'$a%d'}", ++generator.resolved);
    while (generator.closed < generator.incidents)
        TELL("ricardo calls IncidentService/ChangeIncidentState "
             "{'incidentId':'$i%d','to':'INCIDENT_STATE_RESOLVED'}",
             ++generator.closed);
    pass(3600 + below(3 * DAY_S));
}

static void ask(void)
{
    static const struct option options[] = {
        {ALWAYS, 3, call_commander}, {ALWAYS, 3, add_responders},      {ALWAYS, 3, page_teams},
        {ALWAYS, 3, offer_role},     {ALWAYS, 1, work_without_sitrep}, {ALWAYS, 2, end_incident},
        {ALWAYS, 4, ask_for_cover},  {ALWAYS, 2, work_without_joining}};

    tell_one_of(options, G_N_ELEMENTS(options));
}

static void ask_while_a_provider_fails(void)
{
    const char *provider = one_of("ntfy|sms|email");

    TELL("%s becomes %s", provider, one_of("refusing|filtering|losing|unreachable|busy|hanging"));
    ask();
    pass(1 + below(below(2) ? 300 : 1500));
    TELL("%s becomes working", provider);
}

// Each second without a quorum takes real time, so most outages are short.
static void lose_the_quorum(void)
{
    if (below(2)) { // the five minutes end during the outage
        (below(2) ? add_responders : page_teams)();
        pass(240 + below(55));
    }
    TELL("quorum is lost");
    pass(8 + below(10));
    if (below(2)) {
        const char *by = some_user(), *to = other_than(by), *label = new_call(by, to);
        TELL("%s=%s calls AlertService/CallPeople {'why':'%s','targets':['%s']}", label, by, label,
             below(3) ? to : "team:core");
    }
    for (int steps = below(3); steps > 0; steps--) {
        answer_call();
        pass(1 + below(40));
    }
    TELL("quorum is back");
}

GPtrArray *generate_requests_story(unsigned seed)
{
    static const struct option options[] = {{ALWAYS, 8, ask},
                                            {ALWAYS, 2, answer_call},
                                            {ALWAYS, 2, answer_cover},
                                            {ALWAYS, 3, pass_minutes},
                                            {ALWAYS, 3, pass_days},
                                            {WITH_FLAKY_PROVIDERS, 4, ask_while_a_provider_fails},
                                            {WITH_OUTAGES, 2, lose_the_quorum}};

    generator_open(seed, 0);
    generator.features =
        (below(4) ? FEATURE(WITH_FLAKY_PROVIDERS) : 0) | (below(2) ? FEATURE(WITH_OUTAGES) : 0);
    drawn.n_calls = drawn.n_covers = 0;
    pass(1 + below(7 * DAY_S));
    add_company();
    for (int i = 0; i < EVENTS; i++)
        tell_one_of(options, G_N_ELEMENTS(options));
    pass(1500);
    pass_days();
    GPtrArray *story = g_ptr_array_ref(generator.story);
    generator_close();
    return story;
}
