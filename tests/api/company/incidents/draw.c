// SPDX-License-Identifier: Apache-2.0
// Draws stories of incidents. It never looks at the product, so a seed always gives the same story. It keeps a rough
// picture of the incidents only so that most commands are accepted.
#include <string.h>

#include "company/generator.h"
#include "history.h"
#include "incidents.h"

enum { EVENTS = 20, DRAWN_INCIDENTS_MAX = 8, SERVERS = 2 };
enum { AT_CLUSTER = -1 };

// Each seed turns on a random subset of these.
enum topic {
    COMMON,
    PRIVATE,
    QUIET,
    MERGES,
    HANDOFFS,
    EDITS,
    ALERTS,
    RESTARTS,
    REMOVALS,
    RESTORES,
    DEMOTIONS,
    SECOND_SERVER,
    CORRECTIONS,
    TOPICS
};

struct drawn_incident {
    int label, posts;
    const char *member; // who was last paged or added
    bool is_private, is_quiet;
    bool known[SERVERS + 1], resolved[SERVERS + 1]; // by side + 1
    bool duplicate;
};

static struct {
    unsigned topics;
    struct drawn_incident incidents[DRAWN_INCIDENTS_MAX];
    int n_incidents, markers, alert, requests, attached;
    bool cut[SERVERS], removed[SERVERS];
    struct drawn_incident saved[DRAWN_INCIDENTS_MAX]; // in the last backup
    // The event that is being drawn.
    int side;
    struct drawn_incident *incident;
} drawn;

static const char *const servers[SERVERS] = {"fra-1", "syd-1"};

static bool has_topic(enum topic t)
{
    return drawn.topics & (1u << t);
}

static const char *marker(bool secret)
{
    return drawn_text("%s%03d", secret ? "secret" : "text", ++drawn.markers);
}

static const char *some_commander(void)
{
    return one_of("bo|cy|di");
}

static const char *at_side(const char *actor)
{
    return drawn.side == AT_CLUSTER ? actor : drawn_text("%s@%s", actor, servers[drawn.side]);
}

// Calls a method about the drawn incident, on the drawn side. The fields begin with a comma.
static void call(const char *actor, const char *method, const char *fields)
{
    TELL("%s calls %s {'incidentId':'$i%d'%s}", at_side(actor), method, drawn.incident->label,
         fields);
}

static void pass(int seconds)
{
    TELL("time passes %d", seconds);
}

// --- incidents ---

static const char *some_component(void)
{
    return one_of("'API'|'API'|'API'|'Web'|'Web'|'Database'");
}

static void set_resolved(bool resolved)
{
    drawn.incident->resolved[0] = resolved;
    for (int s = 0; s < SERVERS; s++)
        drawn.incident->resolved[s + 1] = drawn.cut[s] ? drawn.incident->resolved[s + 1] : resolved;
}

static void declare_as(bool is_private, bool is_quiet, const char *severities)
{
    struct drawn_incident *inc = drawn.incident = &drawn.incidents[drawn.n_incidents++];
    const char *more = is_private ? ",'visibility':'INCIDENT_VISIBILITY_PRIVATE'"
                       : is_quiet ? ",'visibility':'INCIDENT_VISIBILITY_QUIET'"
                                  : "";

    *inc =
        (struct drawn_incident){drawn.n_incidents, .is_private = is_private, .is_quiet = is_quiet};
    for (int side = AT_CLUSTER; side < SERVERS; side++)
        inc->known[side + 1] =
            side == drawn.side || (drawn.side == AT_CLUSTER && !drawn.cut[MAX(side, 0)]);
    if (!is_private && below(3) == 0)
        more = drawn_text("%s,'componentGroups':[%s]", more, some_component());
    if (drawn.alert && below(3))
        more = drawn_text("%s,'alertId':'$a%d'", more, drawn.alert);
    const char *actor = at_side(some_commander()), *title = marker(is_private);
    TELL("i%d=%s calls IncidentService/Declare%sIncident "
         "{'title':'%s','severity':'SEVERITY_SEV%s'%s}",
         inc->label, actor, is_private || is_quiet ? "Restricted" : "", title, one_of(severities),
         more);
}

static void declare(void)
{
    bool may_restrict = drawn.side == AT_CLUSTER;
    bool is_private = may_restrict && has_topic(PRIVATE) && below(2);

    if (drawn.n_incidents < DRAWN_INCIDENTS_MAX)
        declare_as(is_private, may_restrict && !is_private && has_topic(QUIET) && below(3) == 0,
                   "1|2|3|3|4");
}

static void post(const char *kind, const char *components)
{
    drawn.incident->posts++;
    call("commander", "StatusService/PostStatus",
         drawn_text(",'kind':'STATUS_KIND_%s','body':'%s','overrideFindings':true%s", kind,
                    marker(false), components));
}

static const char *some_states(void)
{
    const char *state = one_of("majorOutage|majorOutage|partialOutage|degraded|operational");

    return drawn_text(",'states':{'%s':[%s]}", state, some_component());
}

static const char *some_components(void)
{
    return below(5) == 0 ? ""
           : below(4)    ? some_states()
                         : drawn_text(",'componentGroups':[%s]",
                                      one_of("'API'|'Web'|'API','Web'|'Web','Database'"));
}

static void post_update(void)
{
    if (drawn.incident->resolved[drawn.side + 1]) {
        post(one_of("RESOLVED|RESOLVED|UPDATE"), "");
        return;
    }
    const char *kind = one_of("INVESTIGATING|ISSUE|ISSUE|UPDATE");
    post(kind, some_components());
}

static void post_sitrep(void)
{
    bool secret = drawn.incident->is_private;

    if (below(3) == 0)
        call("commander", "IncidentService/AddNote", drawn_text(",'text':'%s'", marker(secret)));
    else
        call("commander", "IncidentService/PostSitrep",
             drawn_text(",'whatIsBroken':'%s','impact':'-','beingDone':'-','who':'-'",
                        marker(secret)));
}

static void change_state(const char *actor, const char *state)
{
    call(actor, "IncidentService/ChangeIncidentState",
         drawn_text(",'to':'INCIDENT_STATE_%s'", state));
}

static void raise_state(void)
{
    change_state("commander", one_of("CONFIRMED|MAJOR"));
}

static void change_severity(void)
{
    TELL("%s calls IncidentService/UpdateIncident {'incident':{'id':'$i%d','severity':"
         "'SEVERITY_SEV%s'}}",
         at_side("commander"), drawn.incident->label, one_of("1|1|2|3"));
}

static void resolve_or_reopen(void)
{
    if (drawn.incident->resolved[0]) {
        change_state(below(2) ? "commander" : some_commander(), "INVESTIGATING");
        drawn.incident->duplicate = false;
        set_resolved(false);
        return;
    }
    change_state("commander", "RESOLVED");
    set_resolved(true);
    if (drawn.incident->posts > 0 && below(4))
        post("RESOLVED", "");
}

static void merge(void)
{
    if (drawn.n_incidents < 2)
        return;
    struct drawn_incident *other =
        &drawn
             .incidents[(drawn.incident->label + below(drawn.n_incidents - 1)) % drawn.n_incidents];
    call("commander", "IncidentService/MergeIncident", drawn_text(",'into':'$i%d'", other->label));
    if (!other->known[0] || other->duplicate || other->is_private || drawn.incident->is_private)
        return;
    drawn.incident->duplicate = true;
    other->posts += drawn.incident->posts;
    set_resolved(true);
}

static void hand_over(void)
{
    const char *role = drawn_text(",'role':'INCIDENT_ROLE_%s'",
                                  one_of("COMMANDER|COMMANDER|COMMANDER|COMMUNICATIONS"));
    const char *user = some_commander();

    if (below(drawn.side == AT_CLUSTER ? 4 : 2) == 0) {
        call(user, "IncidentService/ClaimRole", drawn_text("%s,'reason':'-','wait':'60s'", role));
        return;
    }
    call("commander", "IncidentService/OfferRole", drawn_text("%s,'to':'%s'", role, user));
    if (below(8))
        call(user, below(4) ? "IncidentService/AcceptRole" : "IncidentService/DeclineRole", role);
}

static void edit_post(void)
{
    const char *number = drawn_text(",'number':%d", 1 + below(MAX(1, drawn.incident->posts)));

    if (below(2))
        call("commander", "StatusService/WithdrawStatusPost", number);
    else
        call("commander", "StatusService/EditStatusPost",
             drawn_text("%s,'body':'edited','overrideFindings':true%s", number, some_components()));
}

// Many of these times are impossible, and must be refused.
static const char *some_outage_times(void)
{
    const char *start = drawn_text("'startedAt':'@%d'", below(8) ? -1 - below(600) : 60);
    const char *end = drawn_text("'endedAt':'@%d'", -below(3));

    if (!drawn.incident->resolved[drawn.side + 1] && below(4))
        return drawn_text(",'outage':{%s}", start);
    return below(3) ? drawn_text(",'outage':{%s,%s}", start, end)
                    : drawn_text(",'outage':{%s}", below(2) ? start : end);
}

static void correct_times(void)
{
    if (drawn.incident->posts > 0 && drawn.side == AT_CLUSTER && below(2)) {
        int number = below(3) ? drawn.incident->posts : 1 + below(drawn.incident->posts);
        call("commander", "StatusService/EditStatusPost",
             drawn_text(",'number':%d%s", number, some_outage_times()));
        return;
    }
    const char *kind = drawn.incident->resolved[drawn.side + 1] ? "RESOLVED" : "UPDATE";
    post(kind, some_outage_times());
}

// --- quiet and private incidents ---

static void page_somebody(void)
{
    const char *user = drawn.incident->member = some_commander();

    call("commander", "AlertService/CallPeople",
         drawn_text(",'targets':['%s'],'why':'%s'", user, marker(drawn.incident->is_private)));
}

static void change_members(void)
{
    const char *user =
        drawn.incident->member && below(4) ? drawn.incident->member : some_commander();

    if (below(3))
        call("commander", "IncidentService/AddIncidentMembers",
             drawn_text(",'users':['%s']", user));
    call("commander", "IncidentService/RemoveIncidentMember", drawn_text(",'user':'%s'", user));
}

static void lift_restriction(void)
{
    call("commander",
         drawn.incident->is_private ? "IncidentService/DiscloseIncident"
                                    : "IncidentService/AnnounceIncident",
         "");
    drawn.incident->is_private = drawn.incident->is_quiet = false;
}

static void type_private_command(void)
{
    const char *verb = one_of("declare|declare sev1|note|page cy|update identified:");
    const char *option = one_of("--private|—private|--no-announce");

    TELL(below(2) ? "bo types %s %s %s" : "bo types %1$s %3$s %2$s", verb, option, marker(true));
}

// --- servers ---

static int some_server(void)
{
    return drawn.removed[0]                                ? 1
           : has_topic(SECOND_SERVER) && !drawn.removed[1] ? below(SERVERS)
                                                           : 0;
}

static void cut(int s)
{
    TELL("%s is cut", servers[s]);
    pass(below(3) ? 4 + below(3) : 12);
    drawn.cut[s] = true;
}

static void reconnect(int s)
{
    TELL("%s is back", servers[s]);
    drawn.cut[s] = false;
    for (struct drawn_incident *inc = drawn.incidents; inc < drawn.incidents + drawn.n_incidents;
         inc++) {
        inc->known[0] |= inc->known[s + 1];
        for (int k = 0; k < SERVERS; k++) {
            inc->known[k + 1] |= inc->known[0] && !drawn.cut[k];
            inc->resolved[k + 1] = drawn.cut[k] ? inc->resolved[k + 1] : inc->resolved[0];
        }
    }
    if (below(4))
        pass(below(2) ? 20 : 80);
    if (below(2))
        TELL("commander ends it");
}

static void cut_or_reconnect(void)
{
    int s = some_server();

    (drawn.cut[s] ? reconnect : cut)(s);
}

static void restart(void)
{
    TELL("%s is restarted", below(5) ? servers[some_server()] : "iad-1");
    pass(below(2) ? 1 : 14);
}

static void remove_server(void)
{
    int s = some_server();

    if (drawn.cut[s] && !drawn.cut[1 - s] && !drawn.removed[1 - s]) {
        TELL("%s is removed", servers[s]);
        drawn.cut[s] = false;
        drawn.removed[s] = true;
    }
}

static void save(void)
{
    TELL("cluster is saved");
    memcpy(drawn.saved, drawn.incidents, sizeof drawn.saved);
}

static void restore(void)
{
    TELL("cluster is restored");
    for (int i = 0; i < drawn.n_incidents; i++)
        if (drawn.incidents[i].known[0]) {
            drawn.incidents[i] = drawn.saved[i];
            drawn.incidents[i].label = i + 1;
        }
    pass(6);
    drawn.side = AT_CLUSTER;
    declare(); // it may get the number of a lost incident
}

static void demote(void)
{
    const char *user = some_commander();

    TELL("ricardo calls AccessService/GrantRole {'name':'%s','role':'ROLE_%s'}", user,
         one_of("VIEWER|VIEWER|COMMANDER"));
}

static void trigger_alert(void)
{
    drawn.alert++;
    TELL("a%d=ricardo calls AlertService/TriggerAlert {'service':'web','signal':{'key':'a%d',"
         "'summary':'Errors'}}",
         drawn.alert, drawn.alert);
}

static void pass_seconds(void)
{
    pass(1 + below(30));
}

// --- conflicts ---

static void post_outage(void)
{
    const char *component = some_component();

    post("ISSUE",
         drawn_text(",'states':{'%s':[%s]}", one_of("majorOutage|partialOutage"), component));
}

// Cuts a server off, and returns it.
static int partition(void)
{
    int s = some_server();

    if (!drawn.cut[s])
        cut(s);
    return s;
}

// Does one thing on each side of a partition, in either order.
static void on_both_sides(void (*cut_off)(void), void (*at_cluster)(void))
{
    int s = partition(), first = below(2);

    for (int i = 0; i < 2; i++) {
        drawn.side = i == first ? s : AT_CLUSTER;
        (i == first ? cut_off : at_cluster)();
    }
}

static void post_during_handoff(void)
{
    on_both_sides(post_outage, hand_over);
}

static void post_on_both_sides(void)
{
    on_both_sides(post_outage, post_update);
    if (below(2)) {
        drawn.side = partition();
        post("UPDATE", "");
    }
}

static void command_on_both_sides(void)
{
    on_both_sides(below(4) ? hand_over : raise_state, hand_over);
}

static void raise_on_both_sides(void)
{
    on_both_sides(change_severity, change_severity);
}

static void page_during_removal(void)
{
    on_both_sides(page_somebody, change_members);
}

// Both sides notice one outage, and the cluster ends it first.
static void declare_on_both_sides(void)
{
    const char *outage = drawn_text(",'states':{'majorOutage':[%s]}", some_component());

    if (drawn.n_incidents + 2 > DRAWN_INCIDENTS_MAX)
        return;
    for (int i = 0, s = partition(); i < 2; i++) {
        drawn.side = i == 0 ? s : AT_CLUSTER;
        declare_as(false, false, "1|2|3");
        post("ISSUE", outage);
    }
    if (below(4))
        resolve_or_reopen();
}

// --- an incident's work ---

static void ask_helper(void)
{
    drawn.requests++;
    TELL("r%d=commander calls AlertService/CallPeople {'incidentId':'$i%d','targets':['%s'],"
         "'why':'%s'}",
         drawn.requests, drawn.incident->label, HELPER, marker(drawn.incident->is_private));
    if (below(5) == 0)
        TELL(HELPER " calls AlertService/AcknowledgeAlert {'alertId':'$r%d'}", drawn.requests);
}

static void attach_alert(void)
{
    drawn.attached++;
    TELL("s%d=ricardo calls AlertService/TriggerAlert {'service':'shop','signal':{'key':'s%d',"
         "'summary':'%s'}}",
         drawn.attached, drawn.attached, marker(false));
    if (below(2))
        TELL(HELPER " calls AlertService/AcknowledgeAlert {'alertId':'$s%d'}", drawn.attached);
    call("commander", "AlertService/AttachAlert", drawn_text(",'alertId':'$s%d'", drawn.attached));
}

static void add_task(void)
{
    const char *owner = one_of("|bo|" HELPER);

    call("commander", "IncidentService/AddTask",
         drawn_text(",'title':'%s','owner':'%s'", marker(drawn.incident->is_private), owner));
    for (int closed = 1; below(4) == 0; closed = !closed)
        call("commander", "IncidentService/UpdateTask",
             drawn_text(",'task':{'number':1,'closed':%s},'updateMask':'closed'",
                        closed ? "true" : "false"));
}

static void add_work(void)
{
    static void (*const kinds[])(void) = {ask_helper, attach_alert, add_task};

    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (below(5))
            kinds[i]();
}

static void merge_busy_incident(void)
{
    add_work();
    if (below(2))
        pass_seconds();
    merge();
}

// The duplicate has work, and an audience that the other incident may lack.
static void declare_duplicate(void)
{
    if (drawn.n_incidents == DRAWN_INCIDENTS_MAX)
        return;
    declare_as(false, false, "1|2");
    if (below(4))
        post_outage();
    merge_busy_incident();
}

// --- the story ---

enum needs {
    NOTHING,
    INCIDENT = 1,
    OPEN = 2 | INCIDENT,
    QUORUM = 4,
    RESTRICTED = 8,
    ONLY_PRIVATE = 16
};

static const struct event {
    enum topic topic;
    unsigned needs;
    int weight;
    void (*tell)(void);
} events[] = {
    {COMMON, NOTHING, 3, declare},
    {COMMON, INCIDENT, 14, post_update},
    {COMMON, OPEN, 3, post_sitrep},
    {COMMON, OPEN, 2, raise_state},
    {COMMON, OPEN, 3, change_severity},
    {COMMON, INCIDENT | QUORUM, 6, resolve_or_reopen},
    {COMMON, NOTHING, 4, cut_or_reconnect},
    {COMMON, NOTHING, 3, pass_seconds},
    {COMMON, QUORUM, 2, declare_on_both_sides},
    {COMMON, OPEN | QUORUM, 3, post_on_both_sides},
    {COMMON, OPEN | QUORUM, 1, raise_on_both_sides},
    {HANDOFFS, OPEN | QUORUM, 3, post_during_handoff},
    {HANDOFFS, OPEN | QUORUM, 3, command_on_both_sides},
    {MERGES, QUORUM, 6, declare_duplicate},
    {PRIVATE, OPEN | ONLY_PRIVATE | QUORUM, 12, page_during_removal},
    {MERGES, OPEN | QUORUM, 4, merge},
    {MERGES, OPEN | QUORUM, 4, merge_busy_incident},
    {MERGES, OPEN | QUORUM, 2, add_work},
    {HANDOFFS, OPEN, 5, hand_over},
    {EDITS, INCIDENT | QUORUM, 4, edit_post},
    {CORRECTIONS, INCIDENT, 10, correct_times},
    {ALERTS, QUORUM, 1, trigger_alert},
    {PRIVATE, OPEN | ONLY_PRIVATE, 8, page_somebody},
    {PRIVATE, OPEN | ONLY_PRIVATE | QUORUM, 4, change_members},
    {PRIVATE, QUORUM, 1, type_private_command},
    {COMMON, INCIDENT | RESTRICTED | QUORUM, 2, lift_restriction},
    {RESTARTS, NOTHING, 2, restart},
    {REMOVALS, NOTHING, 1, remove_server},
    {RESTORES, QUORUM, 1, save},
    {RESTORES, QUORUM, 2, restore},
    {DEMOTIONS, QUORUM, 2, demote},
};

static bool is_possible(const struct event *e)
{
    const struct drawn_incident *inc = drawn.incident;

    if (!has_topic(e->topic) || ((e->needs & QUORUM) && drawn.side != AT_CLUSTER))
        return false;
    if (!(e->needs & INCIDENT))
        return true;
    if (!inc || ((e->needs & OPEN) == OPEN && inc->resolved[drawn.side + 1]))
        return false;
    return (!(e->needs & ONLY_PRIVATE) || inc->is_private) &&
           (!(e->needs & RESTRICTED) || inc->is_private || inc->is_quiet);
}

// Prefers the incident of the last event, so that the sides come into conflict.
static void choose_scene(void)
{
    int s = some_server();

    drawn.side =
        drawn.cut[s] && (below(5) < 2 || drawn.cut[1 - s] || drawn.removed[1 - s]) ? s : AT_CLUSTER;
    for (int tries = 0; tries < 4; tries++) {
        if (tries > 0 || below(3) == 0)
            drawn.incident = &drawn.incidents[below(drawn.n_incidents)];
        if (drawn.incident && drawn.incident->known[drawn.side + 1] &&
            (!drawn.incident->duplicate || drawn.side != AT_CLUSTER || below(4) == 0))
            return;
    }
    drawn.incident = NULL;
}

static void tell_event(void)
{
    const struct event *e = events;
    int total = 0;

    choose_scene();
    for (size_t i = 0; i < G_N_ELEMENTS(events); i++)
        total += is_possible(&events[i]) ? events[i].weight : 0;
    for (int left = below(total); !is_possible(e) || (left -= e->weight) >= 0;)
        e++;
    e->tell();
}

static void tell_receivers(void)
{
    static const char *const severities = "UNSPECIFIED|SEV1|SEV2|SEV2";

    TELL("ricardo calls StakeholderService/CreateStakeholder {'stakeholder':{'name':'staff',"
         "'emails':['staff@mail.test'],'minSeverity':'SEVERITY_%s'}}",
         one_of(severities));
    if (below(2))
        TELL("ricardo calls StakeholderService/CreateStakeholder {'stakeholder':{'name':'execs',"
             "'chatProvider':'slack','chatChannel':'#execs','minSeverity':'SEVERITY_%s'}}",
             one_of(severities));
    TELL("ricardo calls WebhookService/CreateWebhook {'webhook':{'name':'tracker','url':"
         "'https://tracker.test/','events':['incident.*'],'minSeverity':'SEVERITY_%s'}}",
         one_of(severities));
    TELL("ricardo calls SiteService/CreateSubscriber {'subscriber':{'address':"
         "'https://customer.test/','groups':[%s]}}",
         below(3) ? some_component() : "");
}

GPtrArray *draw_incident_story(unsigned seed)
{
    GPtrArray *written = written_incident_story(seed);

    if (written)
        return written;
    generator_open(seed, 0);
    memset(&drawn, 0, sizeof drawn);
    for (int t = 0; t < TOPICS; t++)
        drawn.topics |=
            t == COMMON || below(100) < (t == MERGES || t == HANDOFFS ? 70 : 35) ? 1u << t : 0;
    tell_receivers();
    if (has_topic(RESTORES))
        save();
    if (has_topic(ALERTS))
        trigger_alert();
    drawn.side = AT_CLUSTER;
    for (int n = 1 + below(2); n > 0; n--)
        declare();
    for (int i = 0; i < EVENTS; i++)
        tell_event();
    GPtrArray *story = g_ptr_array_ref(generator.story);
    generator_close();
    return story;
}
