// SPDX-License-Identifier: Apache-2.0
// GetAllowedActions says of an alert what the real commands then do.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "query/caller_reads.h"
#include "state/core/machine.h"
#include "state/core/queries/read_time.h"
#include "watchfire/v1/action.pb-c.h"

enum { SEEDS = 6, STEPS = 70, ALERTS_MAX = 200 };

static const char *const callers[] = {"ada", "ricardo", "chris", "sam", "tia", "vic", "bot"};
static const char *const services[] = {"web", "db", "vault", "shadow", "idle"};
static const char *const assignees[] = {
    "user:ada", "user:ricardo", "user:chris",     "user:sam",    "user:tia",   "user:vic",
    "user:bot", "team:sec",     "team:unreached", "schedule:ic", "service:db", "service:idle"};

enum targets { NONE, ASSIGNEES, SERVICES, ALERTS, INCIDENTS };

// `field` takes the target. `more` is the rest of the request.
static const struct action {
    const char *name, *command, *field, *more;
    enum targets targets;
} actions[] = {
    {"acknowledge", "acknowledge_alert", .more = ""},
    {"snooze", "snooze_alert", .more = ""},
    {"escalate", "escalate_alert", .more = ""},
    {"resolve", "resolve_alert", .more = ""},
    {"unacknowledge", "unacknowledge_alert", .more = ""},
    {"release", "release_alerts", .more = ""},
    {"reassign", "reassign_alert", "targets", "", ASSIGNEES},
    {"move", "move_alert", "service", "", SERVICES},
    {"merge", "merge_alert", "into", "", ALERTS},
    {"attach", "attach_alert", "incident_id", "", INCIDENTS},
    {"page_commander", "call_commander", .more = ""},
    {"silence", "create_silence", .more = ""},
    {"declare", "declare_incident", .more = ",'title':'Down'"},
    {"add_note", "add_alert_note", .more = ",'text':'Restarted'"},
    {"redact", "redact_text", .more = ""},
};

static struct {
    unsigned possible, refused, listed, unlisted;
} seen[G_N_ELEMENTS(actions)];
static GRand *dice;

static int roll(size_t sides)
{
    return g_rand_int_range(dice, 0, (int)sides);
}
#define ANY(array) (array)[roll(G_N_ELEMENTS(array))]

static int64_t number_of(const char *sql)
{
    return wf_db_int(&rig.w.s->db, 0, sql, "");
}

static int newest_alert(void)
{
    return (int)number_of("SELECT max(id) FROM alerts");
}

// --- the read ---

static Wf__GetAllowedActionsResponse *read_as(const struct wf_principal *who,
                                              const Wf__GetAllowedActionsRequest *q)
{
    int64_t changed = wf_db_changed(&rig.w.s->db);
    ProtobufCMessage *answer;
    struct wf_err err;

    wf_reader_set_time(rig.w.r, rig.w.now);
    if (wf_state_query_for(rig.w.r, who, &q->base, &answer, &err) != WF_OK)
        fail_msg("%s", err.msg);
    assert_int_equal(wf_db_changed(&rig.w.s->db), changed);
    return (Wf__GetAllowedActionsResponse *)answer;
}

static struct wf_principal principal(const char *name)
{
    int kind = strcmp(name, "bot") == 0 ? WF__ACTOR_KIND__SERVICE : WF__ACTOR_KIND__USER;
    struct wf_principal who;

    assert_int_equal(wf_state_certificate(rig.w.r, name, kind, &who, NULL), WF_OK);
    return who;
}

// The answer lasts until the next query or command.
static Wf__ObjectActions *actions_for(struct wf_principal who, int number)
{
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    g_autofree char *object = g_strdup_printf("alert/ALT-%d", number);

    q.objects = (const char *[]){object};
    q.n_objects = 1;
    q.with_targets = true;
    const Wf__GetAllowedActionsResponse *answer = read_as(&who, &q);
    assert_int_equal(answer->n_objects, 1);
    answer->objects[0]->object = "";
    return answer->objects[0];
}

static Wf__ObjectActions *copy_of(const Wf__ObjectActions *m)
{
    g_autofree uint8_t *packed = g_malloc(wf__object_actions__get_packed_size(m));

    return wf__object_actions__unpack(NULL, wf__object_actions__pack(m, packed), packed);
}

static const Wf__ObjectAction *find(const Wf__ObjectActions *all, const char *name)
{
    for (size_t i = 0; i < all->n_actions; i++)
        if (strcmp(all->actions[i]->name, name) == 0)
            return all->actions[i];
    return NULL;
}

static bool lists(const Wf__ObjectAction *a, const char *target)
{
    for (size_t i = 0; i < a->n_targets; i++)
        if (strcmp(a->targets[i], target) == 0)
            return true;
    return false;
}

// --- the commands ---

static int send_action(const char *who, const struct action *a, int number, const char *target)
{
    char end[WF_RFC3339_SIZE];

    if (strcmp(a->name, "release") == 0) {
        const Wf__Alert *m = alert(number);
        return ask(who, a->command, "'behind':'%s','services':['%s']", m->symptom->cause_id,
                   m->service);
    }
    if (strcmp(a->name, "silence") == 0)
        return ask(who, a->command, "'silence':{'name':'s%d','service':'%s','ends_at':'%s'}",
                   (int)wf_state_last_seq(rig.w.s), alert(number)->service,
                   wf_rfc3339(rig.w.now + 90000, end));
    if (strcmp(a->name, "declare") == 0 && strcmp(who, "bot") == 0)
        return ask(who, a->command, "'alert_id':'ALT-%d','first_responder':'chris'", number);
    if (a->targets == ASSIGNEES)
        return ask(who, a->command, "'alert_id':'ALT-%d','targets':['%s']", number, target);
    if (a->field)
        return ask(who, a->command, "'alert_id':'ALT-%d','%s':'%s'", number, a->field, target);
    return ask(who, a->command, "'alert_id':'ALT-%d'%s", number, a->more);
}

static GPtrArray *candidates_of(enum targets kind)
{
    GPtrArray *all = g_ptr_array_new_with_free_func(g_free);
    size_t n[] = {[ASSIGNEES] = G_N_ELEMENTS(assignees),
                  [SERVICES] = G_N_ELEMENTS(services),
                  [ALERTS] = (size_t)newest_alert(),
                  [INCIDENTS] = (size_t)number_of("SELECT max(id) FROM incidents")};

    for (size_t i = 0; i < n[kind]; i++)
        g_ptr_array_add(all,
                        kind == ASSIGNEES ? g_strdup(assignees[i])
                        : kind == SERVICES
                            ? g_strdup(services[i])
                            : g_strdup_printf("%s-%zu", kind == ALERTS ? "ALT" : "INC", i + 1));
    return all;
}

// Returns a target that is not itself a reason to refuse, because a command checks some targets first.
static const char *harmless_target(const struct action *a, const GPtrArray *candidates)
{
    for (size_t i = 0; a->targets >= ALERTS && i < candidates->len; i++)
        if (wf_db_int(&rig.w.s->db, 0,
                      a->targets == ALERTS
                          ? "SELECT 1 FROM open_alerts WHERE id = ? AND owner NOT LIKE '@%'"
                          : "SELECT 1 FROM incidents WHERE id = ?1 AND state <> 4"
                            " AND id NOT IN (SELECT incident FROM restricted_incidents)",
                      "i", (int64_t)i + 1))
            return candidates->pdata[i];
    return a->targets == ASSIGNEES ? "user:tia" : a->targets == SERVICES ? "db" : "";
}

static void check_refusals(const char *who, int number, const Wf__ObjectAction *said, size_t i)
{
    const struct action *a = &actions[i];
    g_autoptr(GPtrArray) candidates = candidates_of(a->targets);
    const char *harmless = harmless_target(a, candidates);

    if (*said->refusal_reason) {
        seen[i].refused++;
        assert_int_equal(said->n_targets, 0);
        if (send_action(who, a, number, harmless) == WF_OK)
            fail_msg("%s could %s ALT-%d, despite: %s", who, a->name, number, said->refusal);
        if (a->field && !*harmless)
            return;
        assert_string_equal(rig.w.result->messages[0], said->refusal);
        assert_string_equal(rig.w.result->detail->reason, said->refusal_reason);
        return;
    }
    for (size_t k = 0; k < candidates->len; k++) {
        uint64_t seq = wf_state_last_seq(rig.w.s);
        if (lists(said, candidates->pdata[k]) || roll(2) == 0)
            continue;
        seen[i].unlisted++;
        if (send_action(who, a, number, candidates->pdata[k]) == WF_OK &&
            wf_state_last_seq(rig.w.s) != seq)
            fail_msg("%s: %s is not listed", a->name, (char *)candidates->pdata[k]);
    }
}

// One action changes the state. It is often the one that was tried least.
static void take_one(const char *who, int number, const Wf__ObjectActions *all)
{
    const Wf__ObjectAction *chosen = NULL;
    unsigned least = UINT32_MAX;
    size_t index = 0;

    for (size_t i = 0; i < G_N_ELEMENTS(actions); i++) {
        const Wf__ObjectAction *said = find(all, actions[i].name);
        unsigned rank = seen[i].possible + (unsigned)roll(12);
        if (said && !*said->refusal_reason && (!actions[i].field || said->n_targets > 0) &&
            rank < least) {
            chosen = said;
            least = rank;
            index = i;
        }
    }
    if (!chosen)
        return;
    const char *target = chosen->n_targets > 0 ? chosen->targets[roll(chosen->n_targets)] : "";
    int code = send_action(who, &actions[index], number, target);
    // The admin chooses the text. This request leaves that to the server, which may have redacted it all before.
    if (code != WF_OK && strstr(rig.w.result->messages[0], "select the text to redact"))
        return;
    seen[index].possible++;
    seen[index].listed += chosen->n_targets > 0;
    if (code != WF_OK)
        fail_msg("%s was offered to %s ALT-%d %s: %s", who, chosen->name, number, target,
                 rig.w.result->messages[0]);
}

// --- the world ---

static void company(void)
{
    static const char *const reached[] = {"sam", "tia", "chris", "vic"};
    int minute = (int)(rig.w.now / 60000);

    assert_int_equal(set_user(&rig.w, "ada", "vic", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                     WF_OK);
    for (size_t i = 0; i < G_N_ELEMENTS(reached); i++)
        contact(reached[i], "NTFY", "");
    assert_int_equal(set_user(&rig.w, "ada", "vic", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    steps(STEP("sam", 300) "," STEP("tia", 300));
    ok("ada", "create_team", "'team':{'name':'sec','members':['tia'],'restricted':true}");
    ok("ada", "create_team", "'team':{'name':'unreached','members':['ricardo']}");
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 600) "]}");
    ok("ada", "create_policy", "'policy':{'name':'empty'}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    ok("ada", "create_service", "'service':{'name':'vault','policy':'q','team':'sec'}");
    ok("ada", "create_service", "'service':{'name':'shadow','policy':'p','shadow':true}");
    ok("ada", "create_service", "'service':{'name':'idle','policy':'empty'}");
    ok("ada", "update_service", "'service':{'name':'web','policy':'p','depends_on':['db']}");
    ok("ada", "create_schedule",
       "'schedule':{'name':'ic','time_zone':'UTC','commanders':%s,'layers':[{'users':['chris'],"
       "'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{"
       "'time_zones':'a','starts':%d,'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       roll(3) == 0 ? "false" : "true", minute, minute + 57600);
}

static void trigger(const char *service, int severity)
{
    ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'down','severity':%d}", service,
       severity);
}

static void something_happens(void)
{
    int incident = 1 + roll((size_t)number_of("SELECT count(*) FROM incidents") + 1);

    switch (roll(14)) {
    case 0:
    case 1:
    case 2:
        trigger(ANY(services), 1 + roll(4));
        break;
    case 3: // the second waits for the first
        trigger("db", 1);
        act("tia", "acknowledge", newest_alert());
        trigger("web", 1);
        break;
    case 4:
        ok("sam", "call_people", "'targets':['tia','chris'],'why':'Help'");
        break;
    case 5:
        (void)ask("ricardo", "declare_restricted",
                  "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY, 1 + roll(2));
        break;
    case 6:
        (void)ask("ada", "change_incident_state", "'incident_id':'INC-%d','to':4", incident);
        break;
    case 7:
        until((rig.w.now - rig.began) / 1000 + 1 + roll(400));
        break;
    default:
        break;
    }
}

static void play(guint32 seed)
{
    g_rand_set_seed(dice, seed);
    company();
    trigger("web", 1);
    for (int step = 0; step < STEPS; step++) {
        something_happens();
        const char *who = ANY(callers);
        int newest = newest_alert(), number = newest - roll((size_t)MIN(newest, 4));
        Wf__ObjectActions *all = copy_of(actions_for(principal(who), number));
        size_t known = 0;
        for (size_t i = 0; i < G_N_ELEMENTS(actions); i++)
            if (find(all, actions[i].name)) {
                known++;
                check_refusals(who, number, find(all, actions[i].name), i);
            }
        assert_int_equal(known, all->n_actions);
        take_one(who, number, all);
        wf__object_actions__free_unpacked(all, NULL);
    }
}

// --- tests ---

static void the_commands_do_what_the_read_says(void **)
{
    for (guint32 seed = 1; seed <= SEEDS; seed++) {
        if (seed % 2 == 0)
            rig_open(NULL); // in a folder, where the checks borrow the reader's connection
        else
            rig_open_in_memory();
        play(seed);
        rig_discard();
    }
    for (size_t i = 0; i < G_N_ELEMENTS(actions); i++)
        if (seen[i].possible == 0 || seen[i].refused == 0 ||
            (actions[i].field && (seen[i].listed == 0 || seen[i].unlisted == 0)))
            fail_msg("%s: %u possible, %u refused, %u listed, %u unlisted", actions[i].name,
                     seen[i].possible, seen[i].refused, seen[i].listed, seen[i].unlisted);
}

static int open_company(void **state)
{
    rig_open(state);
    company();
    return 0;
}

static int discard(void **)
{
    rig_discard();
    return 0;
}

#define STATUS(number, word)                                                                       \
    assert_string_equal(actions_for(principal("sam"), number)->status, word)

static void an_alert_has_one_status(void **)
{
    trigger("db", 1);
    STATUS(1, "triggered");
    act("tia", "acknowledge", 1);
    STATUS(1, "acknowledged");
    assert_null(find(actions_for(principal("sam"), 1), "acknowledge"));
    trigger("web", 1);
    STATUS(2, "waiting");
    act("tia", "snooze", 1);
    STATUS(1, "snoozed");
    trigger("vault", 1);
    ok("tia", "merge_alert", "'alert_id':'ALT-3','into':'ALT-1'");
    STATUS(3, "merged");
    act("tia", "resolve", 3);
    STATUS(3, "resolved");
    trigger("vault", 1);
    assert_int_equal(send_action("tia", &actions[11], 4, ""), WF_OK);
    until(1);
    STATUS(4, "silenced");
    ok("sam", "call_people", "'targets':['tia'],'why':'Help'");
    STATUS(5, "pending");
    assert_null(find(actions_for(principal("sam"), 5), "acknowledge"));
    act("tia", "acknowledge", 5);
    STATUS(5, "accepted");
    act("sam", "resolve", 5);
    STATUS(5, "closed");
}

static void credentials_and_limits_count(void **)
{
    struct wf_principal who = principal("sam");

    trigger("web", 1);
    assert_false(lists(find(actions_for(who, 1), "reassign"), "user:vic"));
    who.held_until = rig.w.now + INT64_C(30) * 86400000;
    assert_string_equal(find(actions_for(who, 1), "move")->refusal_reason, "DAY_WRITTEN");
    who = principal("sam");
    g_strlcpy(who.scopes[who.n_scopes++], "ActionService", sizeof *who.scopes);
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    ProtobufCMessage *refused;
    struct wf_err err;
    q.objects = (const char *[]){"alert/ALT-1"};
    q.n_objects = 1;
    assert_int_equal(wf_state_query_for(rig.w.r, &who, &q.base, &refused, &err),
                     WF_PERMISSION_DENIED);
    g_strlcpy(who.scopes[who.n_scopes++], "AlertService", sizeof *who.scopes);
    const Wf__ObjectActions *allowed = read_as(&who, &q)->objects[0];
    assert_string_equal(find(allowed, "acknowledge")->refusal_reason, "");
    assert_string_equal(find(allowed, "declare")->refusal_reason, "OUT_OF_SCOPE");
    assert_false(find(allowed, "acknowledge")->needs_quorum);
    assert_true(find(allowed, "reassign")->needs_quorum);
    q.with_targets = true;
    assert_int_equal(wf_state_query_for(rig.w.r, &who, &q.base, &refused, &err),
                     WF_PERMISSION_DENIED);
}

// Loading an alert in a command runs the jobs of its large page, which write.
static void a_storm_is_read_without_a_write(void **)
{
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    const struct wf_principal who = principal("sam");
    char ids[ALERTS_MAX][24];
    const char *objects[ALERTS_MAX];

    rig.w.s->slicing = (struct wf_slicing){.alerts = 1, .pause_ms = 3600000};
    for (int i = 0; i < ALERTS_MAX; i++) {
        trigger("web", 1);
        (void)snprintf(ids[i], sizeof ids[i], "alert/ALT-%d", i + 1);
        objects[i] = ids[i];
    }
    until(120);
    assert_true(number_of("SELECT count(*) FROM slices") > 0);
    q.objects = objects;
    q.actions = (const char *[]){"acknowledge"};
    for (int round = 0; round < 6; round++) { // the first two prepare the statements
        q.n_objects = round % 2 ? ALERTS_MAX : 1;
        q.n_actions = round >= 4;
        gint64 began = g_get_monotonic_time();
        const Wf__GetAllowedActionsResponse *answer = read_as(&who, &q);
        print_message("%zu alerts, %zu actions each: %d us\n", q.n_objects,
                      answer->objects[0]->n_actions, (int)(g_get_monotonic_time() - began));
        assert_int_equal(answer->n_objects, q.n_objects);
        assert_true(q.n_actions == 0 || answer->objects[0]->n_actions == 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_commands_do_what_the_read_says),
        cmocka_unit_test_setup_teardown(an_alert_has_one_status, open_company, discard),
        cmocka_unit_test_setup_teardown(credentials_and_limits_count, open_company, discard),
        cmocka_unit_test_setup_teardown(a_storm_is_read_without_a_write, open_company, discard),
    };

    dice = g_rand_new_with_seed(1);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    g_rand_free(dice);
    return failed;
}
