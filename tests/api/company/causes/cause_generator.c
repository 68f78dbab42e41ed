// SPDX-License-Identifier: Apache-2.0
// Draws a company whose services depend on each other, and outages in which several of them fail.
#include "../generator.h"
#include "causes.h"

#define SERVICES "db|api|web|edge"

enum { OUTAGES = 3 };

static int first_alert, cause; // of the present outage
static const char *cause_service, *responder;
static bool has_places; // the story's alerts have regions and environments

static void pass(int seconds)
{
    TELL("time passes %d", seconds);
    generator.now_ms += seconds * INT64_C(1000);
}

static void pass_seconds(void)
{
    pass(1 + below(70));
}

static void pass_minutes(void)
{
    pass(120 + below(below(3) ? 600 : 1500));
}

// --- configuration ---

// An empty choice clears the field.
static void set_field(const char *service, const char *field, const char *values)
{
    const char *value = one_of(values);

    TELL("ricardo calls ServiceService/UpdateService {'service':{'name':'%s'%s},'updateMask':'%s'}",
         service, *value ? drawn_text(",'%s':%s", field, value) : "", field);
}

static void edit_dependencies(const char *service)
{
    set_field(service, "dependsOn",
              g_str_equal(service, "db")    ? "|||['edge']"
              : g_str_equal(service, "api") ? "['db']|['db']|['db']|"
              : g_str_equal(service, "web") ? "['db']|['api']|['api','db']|"
                                            : "['web']|['db']|");
}

static void edit_service(void)
{
    const char *service = one_of(SERVICES);

    switch (below(7)) {
    case 0:
        set_field(one_of("db|db|api"), "inhibitEqual", "['host']|['host','env']|");
        break;
    case 1:
        set_field(service, "inhibitFor", "'240s'|'3000s'|");
        break;
    case 2:
        set_field(service, "ackTimeout", "'300s'|'3600s'|");
        break;
    case 3:
        set_field(service, "groupBy", "['service']|['host']|");
        break;
    case 4:
        set_field(service, "team", "'t'|");
        break;
    default:
        edit_dependencies(service);
    }
}

static void tell_services(void)
{
    g_auto(GStrv) names = g_strsplit(SERVICES, "|", 0);

    for (char **name = names; *name; name++) // tell_setup() has created some of them
        TELL("ricardo calls ServiceService/CreateService {'service':{'name':'%s','policy':'p%d'}}",
             *name, below(3));
    for (char **name = names; *name; name++)
        edit_dependencies(*name);
    for (int n = below(4); n > 0; n--)
        edit_service();
}

// --- alerts ---

#define LABEL(name, value) "{'name':'" name "','value':'" value "'}"
#define PROD               LABEL("env", "prod")
#define EU                 "," LABEL("region", "eu")

// An alert keeps its place when it is repeated.
static const char *place_of(int number)
{
    static const char *const places[] = {
        PROD EU,
        PROD EU,
        LABEL("environment", "production") "," LABEL("Region", "eu"),
        PROD "," LABEL("region", "us"),
        PROD EU,
        PROD EU "," LABEL("zone", "b"),
        LABEL("env", "staging") EU,
        PROD EU "," LABEL("cluster", "a"),
        PROD,
        PROD EU "," LABEL("cluster", "b"),
        LABEL("region", "eu")};

    return has_places ? places[(size_t)number * 7 % G_N_ELEMENTS(places)] : PROD;
}

static void trigger(const char *service, int number, const char *severity)
{
    TELL("a%d=ricardo calls AlertService/TriggerAlert "
         "{'service':'%s','signal':{'key':'a%d','summary':"
         "'a%d','severity':'ALERT_SEVERITY_%s','labels':[%s%s]}}",
         number, service, number, number, severity, place_of(number),
         below(8) ? drawn_text(",{'name':'host','value':'h%d'}", below(5) == 0) : "");
}

static void open_symptom(void)
{
    const char *service = one_of("api|web|edge");

    trigger(service, ++generator.alerts, one_of("CRITICAL|ERROR|ERROR|WARNING"));
}

static void open_cause(void)
{
    cause = ++generator.alerts;
    trigger(cause_service, cause, one_of("CRITICAL|CRITICAL|CRITICAL|ERROR"));
}

static int some_alert(void)
{
    return first_alert + below(generator.alerts + 1 - first_alert);
}

static void worsen(void)
{
    bool is_cause = below(2);

    trigger(is_cause ? cause_service : one_of("api|web|edge"), is_cause ? cause : some_alert(),
            "CRITICAL");
}

static void recover(int number)
{
    TELL("source sends {'routing_key':'0123456789abcdef0123456789abcdef','event_action':'resolve',"
         "'dedup_key':'a%d'}",
         number);
    TELL("ricardo calls AlertService/ResolveAlert {'alertId':'$a%d'}", number);
}

static void recover_some(void)
{
    recover(below(3) ? some_alert() : cause);
}

// --- people ---

static void act(const char *user, const char *verb, int alert, const char *more)
{
    TELL("%s calls AlertService/%sAlert {'alertId':'$a%d'%s}", user, verb, alert, more);
}

static void answer_cause(void)
{
    if (below(3))
        act(responder, "Acknowledge", cause, "");
    else
        act(responder, "Snooze", cause, one_of(",'duration':'600s'|,'duration':'7200s'"));
}

static void answer_some(void)
{
    const char *user = some_user();

    act(user, "Acknowledge", some_alert(), "");
}

static void triage(void)
{
    const char *user = some_user();
    int alert = some_alert(), other = some_alert();

    switch (below(5)) {
    case 0:
        act(user, "Escalate", alert, "");
        break;
    case 1:
        act(user, "Unacknowledge", alert, "");
        break;
    case 2:
        act(user, "Reassign", alert, drawn_text(",'targets':['%s']", some_user()));
        break;
    case 3:
        act(user, "Move", alert, drawn_text(",'service':'%s'", one_of(SERVICES)));
        break;
    default:
        act(user, "Merge", alert, drawn_text(",'into':'$a%d'", other));
    }
}

static void name_cause(void)
{
    int behind = below(4) ? cause : some_alert(), listed = some_alert();

    if (below(2))
        act(responder, "Acknowledge", below(2) ? behind : listed, "");
    TELL("%s calls AlertService/HoldAlerts {'behind':'$a%d'%s}", responder, behind,
         below(2) ? drawn_text(",'alertIds':['$a%d']", listed) : "");
}

static void release(void)
{
    const char *user = some_user();

    TELL("%s calls AlertService/ReleaseAlerts {'behind':'$a%d'%s}", user, cause,
         one_of("|,'team':'t'|,'services':['web']|,'services':['api','edge']|,'undo':true"));
}

static void declare(void)
{
    if (generator.closed == generator.incidents)
        TELL("i%d=%s calls IncidentService/DeclareIncident {'title':'Down','alertId':'$a%d'}",
             ++generator.incidents, responder, cause);
}

static void hold_place(void)
{
    if (!has_places)
        return;
    declare();
    TELL("%s calls IncidentService/HoldPlace {'incidentId':'$i%d','matchers':['region=%s']}",
         below(8) ? responder : some_user(), generator.incidents, one_of("eu|eu|eu|us"));
}

static void release_place(void)
{
    const char *user = some_user();

    if (generator.incidents == 0)
        return;
    if (below(2))
        TELL("%s calls IncidentService/ReleasePlace {'incidentId':'$i%d'%s}", user,
             generator.incidents, generator.incidents % 2 ? "" : ",'matchers':['region=eu']");
    else
        TELL("%s calls AlertService/ReleaseAlerts {'behind':'$i%d','services':['%s']}", user,
             generator.incidents, one_of(SERVICES));
}

static void keep_waiting(void)
{
    TELL("%s calls AlertService/HoldAlerts {'behind':'$a%d'}", responder, cause);
    pass(60 + below(2000));
}

// The newest alert is often a request to the planner or the commander.
static void answer_newest(void)
{
    TELL("%s calls AlertService/%sAlert {'alertId':'$newest'}", responder,
         one_of("Acknowledge|Acknowledge|Acknowledge|Escalate"));
}

static void plan_work(void)
{
    TELL("ricardo calls MaintenanceService/CreateMaintenance {'maintenance':{'name':'w%d',"
         "'manager':'%s','services':['%s'],'endsAt':'@%d'}}",
         first_alert, responder, cause_service, 900 + below(9000));
}

static void tap(void)
{
    const char *user = some_user();

    TELL("%s taps %s", user, one_of("hold|hold|release"));
}

static void handle_incident(void)
{
    int last = generator.incidents;

    if (generator.closed == last)
        declare();
    else if (below(4) == 0)
        act(responder, "Attach", some_alert(), drawn_text(",'incidentId':'$i%d'", last));
    else
        TELL("%s calls IncidentService/AddNote {'incidentId':'$i%d','text':'Restoring'}",
             below(4) ? responder : some_user(), last);
}

static void close_incident(void)
{
    if (generator.closed < generator.incidents)
        TELL("ricardo calls IncidentService/ChangeIncidentState "
             "{'incidentId':'$i%d','to':'INCIDENT_STATE_RESOLVED'}",
             ++generator.closed);
}

// --- faults ---

static void lose_quorum(void)
{
    TELL("quorum is lost");
    pass(5 + below(20));
    for (int n = below(3); n > 0; n--) {
        (below(2)        ? answer_cause
         : below(6) == 0 ? release_place
         : below(2)      ? open_symptom
                         : recover_some)();
        pass_seconds();
    }
    pass(1 + below(300));
    TELL("quorum is back");
    pass(20);
}

static void silence_cause(void)
{
    TELL("ricardo calls SilenceService/CreateSilence "
         "{'silence':{'name':'s%d','service':'%s','endsAt':'@%d'}}",
         cause, cause_service, 60 + below(300));
}

// --- the story ---

static void tell_outage(void)
{
    static const struct option options[] = {{ALWAYS, 8, open_symptom},
                                            {ALWAYS, 6, pass_seconds},
                                            {ALWAYS, 9, pass_minutes},
                                            {ALWAYS, 6, answer_cause},
                                            {ALWAYS, 2, answer_some},
                                            {ALWAYS, 3, recover_some},
                                            {ALWAYS, 1, open_cause},
                                            {ALWAYS, 1, worsen},
                                            {ALWAYS, 3, name_cause},
                                            {ALWAYS, 1, release},
                                            {ALWAYS, 3, tap},
                                            {WITH_TRIAGE, 3, triage},
                                            {WITH_EDITS, 2, edit_service},
                                            {WITH_INCIDENTS, 6, handle_incident},
                                            {WITH_INCIDENTS, 1, close_incident},
                                            {WITH_INCIDENTS, 5, hold_place},
                                            {WITH_INCIDENTS, 1, release_place},
                                            {WITH_MAINTENANCE, 4, answer_newest},
                                            {WITH_OUTAGES, 2, lose_quorum},
                                            {WITH_SILENCES, 1, silence_cause}};
    const char *broken = has_feature(WITH_REFUSALS) && below(3) == 0 ? one_of("sms|push") : NULL;

    first_alert = generator.alerts + 1;
    cause_service = one_of("db|db|db|api");
    responder = some_user();
    if (broken)
        TELL("%s becomes %s", broken, one_of("refusing|losing|unreachable"));
    bool planned = has_feature(WITH_MAINTENANCE) && below(2);
    if (planned)
        plan_work();
    for (int n = below(4); n > 0; n--) { // symptoms often come first
        open_symptom();
        pass(1 + below(below(6) ? 200 : 900));
    }
    open_cause();
    for (int n = 6 + below(12); n > 0; n--)
        tell_one_of(options, G_N_ELEMENTS(options));
    recover(cause);
    for (int n = generator.closed < generator.incidents ? below(3) : 0; n > 0; n--)
        keep_waiting();
    if (planned)
        TELL("ricardo calls MaintenanceService/DeleteMaintenance {'name':'w%d'}", first_alert);
    close_incident();
    pass(500 + below(300));
    if (broken)
        TELL("%s becomes working", broken);
    resolve_all_but(0);
    pass(901);
}

GPtrArray *generate_causes_story(unsigned seed)
{
    static const enum company_feature features[] = {
        WITH_EMAIL,   WITH_RULE_DELAYS, WITH_DEFAULT_RULES, WITH_CHAT,       WITH_VARIED_STEPS,
        WITH_REPEATS, WITH_REFUSALS,    WITH_OUTAGES,       WITH_SILENCES,   WITH_TRIAGE,
        WITH_EDITS,   WITH_INCIDENTS,   WITH_WAITS,         WITH_MAINTENANCE};

    generator_open(seed, FEATURE(WITH_TEAMS));
    for (size_t i = 0; i < G_N_ELEMENTS(features); i++)
        generator.features |= below(2) ? FEATURE(features[i]) : 0;
    has_places = below(3) > 0;
    pass(36000 + below(7200));
    if (seed % 4 == 0)
        TELL("cluster slices 900");
    tell_setup();
    tell_services();
    TELL("ricardo calls ServiceService/CreateRoutingKey "
         "{'service':'db','secret':'0123456789abcdef0123456789abcdef'}");
    for (int i = 0; i < OUTAGES; i++)
        tell_outage();
    GPtrArray *story = g_ptr_array_ref(generator.story);
    generator_close();
    return story;
}
