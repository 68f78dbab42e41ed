// SPDX-License-Identifier: Apache-2.0
// Runs seeded random sequences against the state machine and the reference model (model.h).
//
//     test_state_model [--seed FIRST] [--count N]
//
// Sequence i uses the seed FIRST + i. Opening a state takes longer than a sequence, so BATCH sequences share one,
// half a day apart. Every tenth is long, which rate limits need.
// A failure prints its sequence, and the command that replays its batch.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "outside.h"
#include "state/alerts/alerts.h"
#include "state/outbox/waiting.h"

enum {
    BATCH = 40,
    ACTIONS = 10,
    LONG_ACTIONS = 40,
    LONG_EVERY = 10,
    MESSAGES = 256,
    PING_EVERY = 10 * MINUTE
};

static const char *const services[SERVICES] = {"web", "db"};
static const char *const key_hashes[SERVICES] = {KEY,
                                                 "'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI='"};
static const char *const severities[] = {"WARNING", "ERROR", "CRITICAL"};

static const char *program;
static uint32_t first_seed = 1, count = 2 * BATCH;
struct model model;
static GRand *dice;
static GString *story;

// A sequence has more actions of its theme. From schema 5 on, each has those of OUTSIDE.
enum theme { FLAPPING, SUPPRESSION, MERGING, INCIDENTS, DELIVERY, THEMES, ANY_THEME, OUTSIDE };

// What the sequence has set up, and the messages that the model has yet to see.
static struct scene {
    enum theme theme;
    int64_t began, started, next_ping;
    int incident, lost_pings;
    bool has_silence, loses_ping;
    bool restricts;          // an outsider creates the silences, and a restriction ends them
    bool restricted;         // the services are restricted now, and skip the outsider's silence
    const char *commander;   // NULL: no incident is open
    const char *sms_failure; // an outcome, or NULL
    struct model_message message[MESSAGES];
    int n_messages;
} scene;

int below(int n)
{
    return g_rand_int_range(dice, 0, n);
}

void tell(const char *format, ...)
{
    va_list ap;

    g_string_append_printf(story, "%10.3f  ", (double)(model.now - scene.began) / SECOND);
    va_start(ap, format);
    g_string_append_vprintf(story, format, ap);
    va_end(ap);
    g_string_append_c(story, '\n');
}

static const char *timestamp(int64_t at)
{
    static char text[WF_RFC3339_SIZE];

    return wf_rfc3339(rig.began + at, text);
}

// --- the state machine --------------------------------------------------------------------------

static struct observation observe(int number)
{
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    const Wf__Alert *a = wf_alert_read(&rig.w.s->db, &arena, number);
    assert_non_null(a);
    struct observation o = {(int)a->step, a->hold ? (int)wf_alert_number(a->hold->alert_id) : 0,
                            a->state == WF__ALERT_STATE__SILENCED &&
                                a->hold->kind != WF__HOLD_KIND__PRIMARY_PAGER};
    wf_arena_free(&arena);
    return o;
}

static int newest_alert(void)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM alerts", "");
}

// Plays the providers, and keeps each attempt that is about alerts.
static const char *deliver(const char *node, const char *provider)
{
    const char *failure = strcmp(provider, "sms") == 0 ? scene.sms_failure : NULL;
    const struct message *sent = next_message();
    struct model_message m = {.first_attempt = sent->attempt == 1, .arrived = !failure};
    const char *user = strchr(sent->line, ' ') + 1;
    sqlite3_stmt *q =
        wf_db_query(&rig.w.s->db, "SELECT alert, owner, rank FROM told WHERE page = ? AND live",
                    "i", (int64_t)sent->page);

    (void)node;
    while (wf_db_next(&rig.w.s->db, q)) {
        if (strcmp(wf_db_text(q, 1), "the drills") == 0) {
            m.drill = true;
            continue;
        }
        if (sqlite3_column_int(q, 2) > WF_RANK_LOW) { // also ada's, when the shifts run out
            m.low |= strcmp(wf_db_text(q, 1), "chores") == 0;
            continue;
        }
        assert_true(m.n_alerts < MODEL_ALERTS);
        m.alerts[m.n_alerts++] = sqlite3_column_int(q, 0);
        if (strcmp(wf_db_text(q, 1), "jobs") == 0)
            model_violate(&model, "the heartbeat of a healthy job paged");
    }
    while (m.to < PEOPLE && !g_str_has_prefix(user, model_people[m.to]))
        m.to++;
    if (m.n_alerts > 0 || m.low || m.drill) {
        assert_true(m.to < PEOPLE && scene.n_messages < MESSAGES);
        scene.message[scene.n_messages++] = m;
        tell("    -> %s, attempt %u: %s", user, sent->attempt, failure ? failure : "sent");
    }
    return failure ? failure : "SENT";
}

static void send(int service, const char *action, const char *key, enum severity severity)
{
    ok(NULL, "intake",
       "'key_hash':%s,'items':[{'action':'INTAKE_ACTION_%s','signal':{'key':'%s','summary':'down',"
       "'severity':'ALERT_SEVERITY_%s'}}]",
       key_hashes[service], action, key, severities[severity]);
}

static void ping(void)
{
    scene.next_ping += PING_EVERY;
    scene.lost_pings = scene.loses_ping ? scene.lost_pings + 1 : 0;
    if (scene.loses_ping) {
        tell("the node restarts, and a heartbeat's ping is lost");
        scene.started = rig.w.now;
    } else {
        ok(NULL, "intake",
           "'key_hash':'AwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwM=',"
           "'items':[{'action':'INTAKE_ACTION_PING','signal':{'key':'job'}}]");
    }
    scene.loses_ping = false;
}

// Lets both sides finish the present moment, and compares them.
static void settle(void)
{
    while (outside_respond() || wf_state_next_due(rig.w.s) <= rig.w.now)
        ok(NULL, "tick", "'started_ms':'%lld'", (long long)scene.started);
    model_settle(&model);
    for (int i = 0; i < scene.n_messages; i++)
        model_message(&model, &scene.message[i]);
    scene.n_messages = 0;
    outside_compare();
}

static void run_until(int64_t end)
{
    while (model.now < end && !*model.violation) {
        int64_t due = wf_state_next_due(rig.w.s) - rig.began, next = model_next(&model);
        model_advance(&model, MIN(MIN(due, next), MIN(scene.next_ping, end)));
        if (*model.violation)
            return;
        rig.w.now = rig.began + model.now;
        if (model.now == scene.next_ping)
            ping();
        settle();
    }
}

static void schedule(const char *name, const char *users, bool commanders)
{
    enum { SHIFTS = 80 };
    int now = (int)(rig.w.now / MINUTE);
    g_autoptr(GString) minutes = g_string_new(NULL);
    g_autoptr(GString) turns = g_string_new(NULL);

    for (int i = 0; i < SHIFTS; i++) {
        g_string_append_printf(minutes, "%s%d", i ? "," : "", SHIFT / MINUTE);
        g_string_append_printf(turns, "%s%d", i ? "," : "", commanders ? 1 : 1 + i % 2);
    }
    ok("ada", "create_schedule",
       "'schedule':{'name':'%s','time_zone':'UTC','commanders':%s,'layers':[{'users':[%s],'unit':3,"
       "'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[%s],'users':[%s]}]",
       name, commanders ? "true" : "false", users, now, now + SHIFTS * (SHIFT / MINUTE),
       minutes->str, turns->str);
}

// dana declares incidents and calls for commanders. She has no contact method.
#define LATER_STEPS STEP("sam", 300) "," STEP("chris", 600)

static bool omits_wait; // of step 1

static void open_organisation(void)
{
    omits_wait = false;
    rig_open_in_memory();
    assert_int_equal(set_user(&rig.w, "ada", "dana", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                     WF_OK);
    assert_int_equal(set_user(&rig.w, "ada", "blake", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                     WF_OK);
    for (int p = 0; p < PEOPLE; p++)
        contact(model_people[p], p == SAM || p == TIA ? "SMS" : "NTFY", "");
    schedule("ops", "'sam','tia'", false);
    schedule("ic", "'ricardo','blake'", true);
    steps("{'schedules':['ops'],'wait':'300s'}," LATER_STEPS);
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "create_routing_key", "'service':'db','secret_hash':%s", key_hashes[1]);
    ok("ada", "create_service", "'service':{'name':'jobs','policy':'p'}");
    ok("ada", "create_routing_key",
       "'service':'jobs','secret_hash':'AwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwM='");
    ok("ada", "create_service",
       "'service':{'name':'chores','policy':'p','urgent_from':'ALERT_SEVERITY_ERROR'}");
    rig.outcome = deliver;
    model = (struct model){.observe = observe};
    scene = (struct scene){.next_ping = NEVER};
}

// --- actions ------------------------------------------------------------------------------------
// Each gets a random open alert, or NULL, and returns false if it is not possible now.

static struct model_alert *any_alert(void)
{
    struct model_alert *a = NULL;
    int keys = world_schema >= WF_SCHEMA_5 ? ALL_KEYS : KEYS;

    for (int i = 0, first = below(keys); i < keys && !a; i++)
        a = model_open(&model, (first + i) % keys);
    return a;
}

static bool fires(struct model_alert *unused)
{
    int key = below(scene.theme == FLAPPING ? 2 : KEYS), service = key % SERVICES;
    enum severity severity = (enum severity)below(ANY_SEVERITY);

    (void)unused;
    tell("%s: key %c fires as %s", services[service], 'a' + key, severities[severity]);
    outside_may_elect();
    send(service, "TRIGGER", (char[]){(char)('a' + key), 0}, severity);
    int number =
        (int)wf_alert_open(&rig.w.s->db, services[service], (char[]){(char)('a' + key), 0});
    tell("    (ALT-%d)", number);
    model_fire(&model, service, key, severity, number);
    outside_fired(model_open(&model, key));
    return true;
}

static bool recovers(struct model_alert *a)
{
    if (!a)
        return false;
    if (a->key >= KEYS) {
        outside_send_recovery(a);
        return true;
    }
    tell("the source resolves ALT-%d", a->number);
    send(a->service, "RESOLVE", (char[]){(char)('a' + a->key), 0}, WARNING);
    model_resolve(&model, a, false);
    return true;
}

static bool resolves(struct model_alert *a)
{
    if (!a)
        return false;
    tell("tia resolves ALT-%d", a->number);
    act("tia", "resolve", a->number);
    model_resolve(&model, a, true);
    return true;
}

static bool acknowledges(struct model_alert *a)
{
    if (!a || (a->mode == ACKNOWLEDGED && !a->primary.acknowledged))
        return false;
    enum person by = (enum person)below(ADA + 1);
    tell("%s acknowledges ALT-%d", model_people[by], a->number);
    act(model_people[by], "acknowledge", a->number);
    model_acknowledge(&model, a, by);
    return true;
}

static bool snoozes(struct model_alert *a)
{
    int seconds = 30 + below(1800);

    if (!a)
        return false;
    tell("sam snoozes ALT-%d for %d s", a->number, seconds);
    ok("sam", "snooze_alert", "'alert_id':'ALT-%d','duration':'%ds'", a->number, seconds);
    model_snooze(&model, a, SAM, seconds * SECOND);
    return true;
}

static bool unacknowledges(struct model_alert *a)
{
    if (!a || a->mode != ACKNOWLEDGED)
        return false;
    tell("sam unacknowledges ALT-%d", a->number);
    act("sam", "unacknowledge", a->number);
    model_unacknowledge(&model, a);
    return true;
}

static bool escalates(struct model_alert *a)
{
    enum person by = a && below(2) ? a->assignee : (enum person)below(ADA + 1);

    if (!a || model_escalation(&model, a, by) == 0)
        return false;
    tell("%s escalates ALT-%d", model_people[by], a->number);
    act(model_people[by], "escalate", a->number);
    model_escalate(&model, a, by);
    return true;
}

static bool merges(struct model_alert *a)
{
    struct model_alert *into = any_alert();

    if (a == into || a->merged_into == into || into->merged_into || into->mode == SUPPRESSED ||
        into->of_outsider)
        return false;
    tell("sam merges ALT-%d into ALT-%d", a->number, into->number);
    ok("sam", "merge_alert", "'alert_id':'ALT-%d','into':'ALT-%d'", a->number, into->number);
    model_merge(&model, a, into);
    return true;
}

static void set_restricted(bool restricted)
{
    if (restricted == scene.restricted)
        return;
    tell(restricted ? "ada restricts the services" : "ada deletes the silence and the restriction");
    if (!restricted)
        ok("ada", "delete_silence", "'name':'s'");
    ok("ada", "update_team", "'team':{'name':'all','restricted':%s},'update_mask':'restricted'",
       restricted ? "true" : "false");
    scene.restricted = restricted;
}

static bool outsider_triggers(struct model_alert *unused)
{
    int key = below(KEYS), service = key % SERVICES;

    (void)unused;
    if (!scene.restricted || world_schema < WF_SCHEMA_5 || model_open(&model, key))
        return false;
    ok("bot", "trigger_alert",
       "'service':'%s','signal':{'key':'%c','summary':'down','severity':'ALERT_SEVERITY_CRITICAL'}",
       services[service], 'a' + key);
    tell("%s: bot triggers key %c (ALT-%d)", services[service], 'a' + key, newest_alert());
    model_fire(&model, service, key, CRITICAL, newest_alert());
    model_open(&model, key)->of_outsider = true;
    return true;
}

// Gives the services a team of everybody but bot.
static void create_team(void)
{
    ok("ada", "create_team",
       "'team':{'name':'all','members':['sam','tia','chris','ricardo','blake','dana']}");
    for (int s = 0; s < SERVICES; s++)
        ok("ada", "update_service", "'service':{'name':'%s','team':'all'}", services[s]);
}

static bool toggles_silence(struct model_alert *unused)
{
    const char *author = scene.restricts ? "bot" : "sam";

    (void)unused;
    scene.has_silence = !scene.has_silence;
    set_restricted(scene.restricts && !scene.has_silence);
    if (scene.restricted) {
        model.silence.until = 0;
        return true;
    }
    if (!scene.has_silence) {
        tell("sam deletes the silence");
        ok("sam", "delete_silence", "'name':'s'");
        model.silence.until = 0;
        return true;
    }
    bool all = below(2);
    model.silence.service = below(SERVICES);
    model.silence.severity = all ? ANY_SEVERITY : ERROR;
    model.silence.from = model.now;
    model.silence.until = model.now + (60 + below(1800)) * SECOND;
    tell("%s silences %s of %s for %d s", author, all ? "all alerts" : "errors",
         services[model.silence.service], (int)((model.silence.until - model.now) / SECOND));
    ok(author, "create_silence",
       "'silence':{'name':'s','service':'%s','matchers':[%s],'ends_at':'%s'}",
       services[model.silence.service], all ? "" : "'severity=error'",
       timestamp(model.silence.until));
    return true;
}

static bool toggles_maintenance(struct model_alert *unused)
{
    int s = below(SERVICES);
    int seconds = model.service[s].maintenance_until > model.now ? 0 : 60 + below(2400);

    (void)unused;
    tell("the maintenance of %s lasts %d s from now", services[s], seconds);
    model.service[s].maintenance_until = model.now + seconds * SECOND;
    ok("ada", "update_service",
       "'service':{'name':'%s','maintenance_ends_at':'%s'},'update_mask':'maintenanceEndsAt'",
       services[s], timestamp(model.service[s].maintenance_until));
    return true;
}

static bool declares_or_attaches(struct model_alert *a)
{
    if (!a || a->in_incident)
        return false;
    if (scene.commander) {
        tell("dana attaches ALT-%d to the incident", a->number);
        ok("dana", "attach_alert", "'alert_id':'ALT-%d','incident_id':'INC-%d'", a->number,
           scene.incident);
    } else {
        tell("dana declares an incident from ALT-%d", a->number);
        // The model has no responder requests. test_alert_timeline.c has the one that this would send.
        if (a->mode != ACKNOWLEDGED && alert(a->number)->escalated_seq != 0)
            act("dana", "acknowledge", a->number);
        ok("dana", "declare_incident", "'alert_id':'ALT-%d'", a->number);
        scene.incident = (int)rig.w.s->meta.incidents;
        scene.commander = "dana";
        if (a->mode != ACKNOWLEDGED || a->primary.acknowledged)
            model_acknowledge(&model, a, PEOPLE);
    }
    model_attach(&model, a);
    return true;
}

static bool calls_commander(struct model_alert *a)
{
    if (!a || (a->call && a->call->mode != RESOLVED))
        return false;
    tell("dana calls a commander for ALT-%d", a->number);
    ok("dana", "call_commander", "'alert_id':'ALT-%d'", a->number);
    model_call_commander(&model, a, newest_alert());
    return true;
}

static bool hands_off_command(struct model_alert *unused)
{
    (void)unused;
    if (!scene.commander)
        return false;
    const char *to = strcmp(scene.commander, "dana") == 0 ? "ricardo" : "dana";
    tell("%s accepts command", to);
    ok(scene.commander, "offer_role",
       "'incident_id':'INC-%d','role':'INCIDENT_ROLE_COMMANDER','to':'%s'", scene.incident, to);
    ok(to, "accept_role", "'incident_id':'INC-%d','role':'INCIDENT_ROLE_COMMANDER'",
       scene.incident);
    scene.commander = to;
    model_accept_command(&model);
    return true;
}

static bool resolves_incident(struct model_alert *unused)
{
    (void)unused;
    if (!scene.commander)
        return false;
    tell("%s resolves the incident", scene.commander);
    ok(scene.commander, "change_incident_state",
       "'incident_id':'INC-%d','to':'INCIDENT_STATE_RESOLVED'", scene.incident);
    scene.commander = NULL;
    model_resolve_incident(&model);
    return true;
}

static bool toggles_provider(struct model_alert *unused)
{
    (void)unused;
    scene.sms_failure = scene.sms_failure ? NULL : below(2) ? "BUSY" : "UNREACHABLE";
    tell("the SMS provider is %s", scene.sms_failure ? scene.sms_failure : "back");
    return true;
}

// The job pings every ten minutes, and a restart loses its next ping.
static bool restarts(struct model_alert *unused)
{
    (void)unused;
    if (scene.loses_ping || scene.lost_pings > 1)
        return false;
    if (scene.next_ping == NEVER) {
        tell("sam creates a heartbeat");
        ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'jobs','every':'600s'}");
        scene.next_ping = model.now + PING_EVERY;
    }
    return scene.loses_ping = true;
}

static const struct {
    bool (*run)(struct model_alert *a);
    int weight;
    enum theme theme;
} actions[] = {
    {fires, 10, ANY_THEME},
    {recovers, 3, FLAPPING},
    {resolves, 1, MERGING},
    {acknowledges, 3, SUPPRESSION},
    {snoozes, 2, SUPPRESSION},
    {unacknowledges, 1, DELIVERY},
    {escalates, 2, DELIVERY},
    {merges, 2, MERGING},
    {toggles_silence, 2, SUPPRESSION},
    {outsider_triggers, 4, SUPPRESSION},
    {toggles_maintenance, 2, SUPPRESSION},
    {declares_or_attaches, 2, INCIDENTS},
    {calls_commander, 2, INCIDENTS},
    {hands_off_command, 2, INCIDENTS},
    {resolves_incident, 1, INCIDENTS},
    {toggles_provider, 1, DELIVERY},
    {restarts, 1, ANY_THEME},
    {responds_in_primary, 8, OUTSIDE},
    {toggles_primary, 1, OUTSIDE},
    {polls_mailbox, 2, OUTSIDE},
    {starts_drill, 1, OUTSIDE},
};

// --- sequences ----------------------------------------------------------------------------------

static void configure_services(void)
{
    for (int s = 0; s < SERVICES; s++) {
        int ack = below(2) ? 200 : 900;
        bool waits = scene.theme == FLAPPING || below(5) == 0;
        bool groups = below(scene.theme == MERGING ? 2 : 4) == 0;
        tell("%s: ack_timeout %d s%s%s", services[s], ack, waits ? ", waits 120 s" : "",
             groups ? ", groups" : "");
        ok("ada", "update_service",
           "'service':{'name':'%s','ack_timeout':'%ds','group_window':'86400s',%s'group_by':[%s],"
           "'maintenance_ends_at':'%s'},'update_mask':'ackTimeout,groupWindow,waitBeforePaging,"
           "groupBy,maintenanceEndsAt'",
           services[s], ack, waits ? "'wait_before_paging':'120s'," : "", groups ? "'service'" : "",
           timestamp(model.now));
        model.service[s].ack_timeout = ack * SECOND;
        model.service[s].wait = waits ? 120 * SECOND : 0;
        model.service[s].groups = groups;
    }
}

static void fire_low_urgency(void)
{
    tell("chores: a low-urgency alert fires");
    ok("ada", "trigger_alert",
       "'service':'chores','signal':{'summary':'slow','severity':'ALERT_SEVERITY_WARNING'}");
    model_fire_low(&model);
    settle();
}

// Writes the default wait of step 1 in another way, which the model need not know: no alert may notice.
static void edit_policy(void)
{
    tell("ada edits the policy");
    omits_wait = !omits_wait;
    steps(omits_wait ? "{'schedules':['ops']}," LATER_STEPS
                     : "{'schedules':['ops'],'wait':'300s'}," LATER_STEPS);
    settle();
}

// Each sequence omits some kinds of actions, so that the others meet more often.
static void act_randomly(int length)
{
    static const int longest_pause[] = {20, 60, 60, 60, 120, 120, 300, 900};
    int choices[128], n = 0, done = 0;

    for (int i = 0; i < (int)G_N_ELEMENTS(actions); i++) {
        int factor = actions[i].theme == OUTSIDE       ? world_schema >= WF_SCHEMA_5
                     : actions[i].theme == scene.theme ? 3
                                                       : actions[i].run == fires || below(2);
        for (int k = 0; k < factor * actions[i].weight; k++)
            choices[n++] = i;
    }
    while (done++ < length && !*model.violation) {
        if (world_schema >= WF_SCHEMA_5 && done % 4 == 0)
            fire_low_urgency();
        if (world_schema >= WF_SCHEMA_9 && done % 3 == 0)
            edit_policy();
        while (!actions[choices[below(n)]].run(any_alert()))
            continue;
        settle();
        run_until(model.now + 1 +
                  below(longest_pause[below(G_N_ELEMENTS(longest_pause))] * SECOND));
    }
}

static void clean_up(void)
{
    for (int key = 0; key < ALL_KEYS; key++) {
        recovers(model_open(&model, key));
        settle();
    }
    outside_end();
    resolves_incident(NULL);
    if (scene.has_silence)
        toggles_silence(NULL);
    set_restricted(false);
    if (scene.next_ping != NEVER)
        ok("ada", "delete_heartbeat", "'name':'job'");
    scene.next_ping = NEVER;
    scene.lost_pings = scene.loses_ping = false;
    scene.sms_failure = NULL;
    settle();
}

// Begins in the hour before a handoff. False if the model was violated.
static bool run_sequence(uint32_t seed)
{
    g_rand_set_seed(dice, seed);
    // Rate limits look back three hours.
    run_until(((model.now + 5 * HOUR) / SHIFT + 1) * SHIFT - 1 - below(HOUR));
    if (*model.violation)
        return false;
    g_string_truncate(story, 0);
    scene.began = model.now;
    model.n_alerts = 0;
    for (int p = 0; p < PEOPLE; p++)
        model.phone[p].messages = model.phone[p].failed_messages = 0;
    tell("seed %u; %s hands off at %.3f", seed, model_people[model.now / SHIFT % 2],
         (double)(SHIFT - model.now % SHIFT) / SECOND);
    scene.theme = (enum theme)below(THEMES);
    scene.restricts = world_schema >= WF_SCHEMA_4 && seed % 2 == 1;
    configure_services();
    if (world_schema >= WF_SCHEMA_5)
        outside_begin();
    run_until(model.now + SECOND);
    act_randomly(seed % LONG_EVERY == 0 ? LONG_ACTIONS : ACTIONS);
    run_until(model.now + (seed % LONG_EVERY == 0 ? 20 : 6) * MINUTE);
    if (!*model.violation)
        clean_up();
    return !*model.violation;
}

// Returns how many sequences have run. The last one may have violated the model.
static uint32_t run_batch(uint32_t seed, uint32_t most)
{
    uint32_t n = 1;

    open_organisation();
    if (world_schema >= WF_SCHEMA_4)
        create_team();
    while (run_sequence(seed + n - 1) && n < MIN(most, BATCH))
        n++;
    rig_discard();
    return n;
}

static void the_state_machine_follows_the_model(void **state)
{
    (void)state;
    for (uint32_t done = 0, n; done < count; done += n) {
        n = run_batch(first_seed + done, count - done);
        if (!*model.violation)
            continue;
        tell("VIOLATION: %s", model.violation);
        fprintf(stderr, "%sReplay: %s --seed %u --count %u\n", story->str, program,
                first_seed + done, n);
        fail_msg("%s", model.violation);
    }
}

// In this sequence, two services wait for a rate limit that ends together with a step.
static void a_limit_that_ends_with_a_step_loses_no_turn(void **state)
{
    (void)state;
    run_batch(101160, 1);
    assert_string_equal(model.violation, "");
}

// Schema 3 behaves as 0.2.0 did, with all of these faults. The search for each begins at a seed that showed it.
static void the_model_finds_the_faults_of_schema_3(void **state)
{
    enum { LAST_SEED = 2000 };
    static const struct {
        const char *violation;
        uint32_t seed;
    } faults[] = {
        {"passed in silence", 109},
        {"the last message never arrived", 132},
        {"it got worse", 7},
        {"its key fails most of the time", 75},
        {"its incident has a commander", 10},
        {"it is acknowledged during maintenance", 110},
        {"a commander has taken over", 367},
        {"the person who escalates is skipped", 1},
        {"the heartbeat of a healthy job", 21},
    };

    (void)state;
    world_schema = 3;
    for (size_t i = 0; i < G_N_ELEMENTS(faults); i++) {
        uint32_t seed = faults[i].seed;
        for (run_batch(seed, 1); !strstr(model.violation, faults[i].violation); run_batch(seed, 1))
            if (++seed > LAST_SEED)
                fail_msg("no sequence showed: %s", faults[i].violation);
        print_message("seed %u: %s\n", seed, model.violation);
    }
    world_schema = WF_SCHEMA_VERSION;
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_state_machine_follows_the_model),
        cmocka_unit_test(a_limit_that_ends_with_a_step_loses_no_turn),
        cmocka_unit_test(the_model_finds_the_faults_of_schema_3),
    };

    program = argv[0];
    for (int i = 1; i < argc; i += 2) {
        uint32_t *value = strcmp(argv[i], "--seed") == 0    ? &first_seed
                          : strcmp(argv[i], "--count") == 0 ? &count
                                                            : NULL;
        guint64 n;
        if (!value || !argv[i + 1] ||
            !g_ascii_string_to_unsigned(argv[i + 1], 10, 1, INT32_MAX, &n, NULL)) {
            fprintf(stderr, "usage: %s [--seed FIRST] [--count N], both from 1 on\n", program);
            return 2;
        }
        *value = (uint32_t)n;
    }
    if (argc > 1)
        cmocka_set_test_filter("the_state_machine_*");
    sqlite3_config(SQLITE_CONFIG_SINGLETHREAD); // saves the locks
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    dice = g_rand_new_with_seed(0);
    story = g_string_new(NULL);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    g_string_free(story, true);
    g_rand_free(dice);
    return failed;
}
