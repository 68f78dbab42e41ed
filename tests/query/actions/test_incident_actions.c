// SPDX-License-Identifier: Apache-2.0
// On random incidents, GetAllowedActions and the real commands agree. The accepted commands make the next state.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "query/actions/actions.h"
#include "query/caller_reads.h"
#include "state/core/machine.h"
#include "state/core/queries/read_time.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const char *const users[] = {"ada", "ricardo", "chris", "sam", "tia", "vic", "bot", nullptr};
static const char *const incidents[] = {"INC-1", "INC-2", "INC-3", "INC-4", "INC-5", nullptr};
static const char *const alerts[] = {"ALT-1", "ALT-2", "ALT-3", nullptr};
enum { RESPONDERS = 5, INCIDENTS = 5, PRIVATE = 3 }; // PRIVATE is an index

// In the JSON, $I is the incident, $T the target, $R the role and its group, $P what follows the action's slash, $U the
// caller and $N a new number.
#define ID "'incident_id':'$I'"
#define CHANGE(from, to)                                                                           \
    "change_incident_state", ID ",'from':'INCIDENT_STATE_" from "','to':'INCIDENT_STATE_" to "'"
#define POST(kind) "post_status", "'request':{" ID ",'kind':'STATUS_KIND_" kind "','body':'x'}"

#define A(...)                                                                                     \
    {                                                                                              \
        .name = __VA_ARGS__                                                                        \
    }

static struct action {
    const char *name; // with a final slash: a prefix
    const char *command, *json;
    const char *const *candidates;
    const char *
        missing; // the reason with which it is refused if its sitrep, post or ticket does not exist
    unsigned possible, refused;
} actions[] = {
    A("confirm", CHANGE("INVESTIGATING", "CONFIRMED")),
    A("make_major", CHANGE("UNSPECIFIED", "MAJOR")),
    A("resolve", CHANGE("UNSPECIFIED", "RESOLVED")),
    A("unconfirm", CHANGE("CONFIRMED", "INVESTIGATING")),
    A("downgrade", CHANGE("MAJOR", "CONFIRMED")),
    A("reopen", CHANGE("RESOLVED", "INVESTIGATING")),
    A("set_severity/", "update_incident", "'incident':{'id':'$I','severity':$P}"),
    A("edit", "update_incident", "'incident':{'id':'$I','title':'Secret $N'}"),
    A("offer/", "offer_role", ID ",$R,'to':'$T'", users),
    A("offer_new_group", "offer_role", ID ",'role':2,'group':'Secret $N','to':'$T'", users),
    A("accept/", "accept_role", ID ",$R"),
    A("decline/", "decline_role", ID ",$R"),
    A("withdraw_offer/", "withdraw_offer", ID ",$R"),
    A("claim/", "claim_role", ID ",$R,'reason':'x'"),
    A("refuse_claim/", "refuse_claim", ID ",$R"),
    A("release/", "release_role", ID ",$R"),
    A("post_sitrep", "post_sitrep",
      ID ",'what_is_broken':'x','impact':'x','being_done':'x','who':'x'"),
    A("amend_sitrep", "amend_sitrep", ID ",'sitrep':{'number':1,'impact':'$N'}"),
    A("post_status", POST("UPDATE")),
    A("post_status/investigating", POST("INVESTIGATING")),
    A("post_status/issue", POST("ISSUE")),
    A("post_status/resolved", POST("RESOLVED")),
    A("edit_post", "edit_status_post", "'request':{" ID ",'number':1,'body':'$N'}"),
    A("withdraw_post", "withdraw_status_post", ID ",'number':2", nullptr, "UNKNOWN_POST"),
    A("add_responders", "call_people", ID ",'why':'x','targets':['user:$T']", users),
    A("add_task", "add_task", ID ",'title':'x','owner':'$T'", users),
    A("update_task", "update_task", ID ",'task':{'number':2,'closed':true}", nullptr,
      "UNKNOWN_TASK TASK_CLOSED NOTHING_TO_CHANGE"),
    A("add_note", "add_note", ID ",'text':'x'"),
    A("add_link", "add_link", ID ",'url':'https://example.org/'"),
    A("add_vendor_ticket", "add_vendor_ticket",
      ID ",'ticket':{'vendor':'v','ticket':'$N','state':'x'}"),
    A("update_vendor_ticket", "update_vendor_ticket",
      ID ",'ticket':{'vendor':'v','ticket':'t','state':'$N'}"),
    A("set_impact", "update_impact", ID ",'impact':{'customers_affected':$N}"),
    A("record_outreach", "record_outreach", ID ",'customer':'elm'"),
    A("add_support_ticket", "report_support_ticket", ID ",'ticket':{'id':'$N'}"),
    A("mark_support_tickets", "mark_support_tickets",
      ID ",'mark':'TICKET_MARK_ANSWERED','all':true"),
    A("hold_place", "hold_place", ID ",'matchers':['region=eu']"),
    A("attach_alert", "attach_alert", ID ",'alert_id':'$T'", alerts),
    A("resolve_with_alerts", "resolve_incident", "'request':{" ID ",'resolve_alerts':true}"),
    A("merge", "merge_incident", ID ",'into':'$T'", incidents),
    A("announce", "announce_incident", ID),
    A("disclose", "disclose_incident", ID),
    A("join", "add_incident_members", ID ",'users':['$U']"),
    A("add_members", "add_incident_members", ID ",'users':['$T'],'teams':['db']", users),
    A("remove_member", "remove_incident_member", ID ",'user':'$T'", users),
    A("stop_drill", "stop_drill", ID),
};

static GRand *dice;

static size_t roll(size_t n)
{
    return (size_t)g_rand_int_range(dice, 0, (int)n);
}

static struct action *row_of(const char *name)
{
    for (size_t i = 0; i < COUNT(actions); i++)
        if (g_str_has_suffix(actions[i].name, "/") ? g_str_has_prefix(name, actions[i].name)
                                                   : strcmp(name, actions[i].name) == 0)
            return &actions[i];
    fail_msg("the action %s has no row in this test", name);
    abort();
}

// Takes "operations/database".
static char *role_json(const char *part)
{
    static const char *const roles[] = {"commander", "operations", "communications", "scribe",
                                        "liaison"};
    const char *slash = strchr(part, '/');
    size_t i = 0;

    while (i < COUNT(roles) && !g_str_has_prefix(part, roles[i]))
        i++;
    return g_strdup_printf("'role':%zu,'group':'%s'", i + 1, slash ? slash + 1 : "");
}

// Sends the action's command, and returns the reason of its refusal, or "".
static const char *send_action(const char *user, const char *id, const char *name,
                               const char *target)
{
    static unsigned serial;
    const struct action *row = row_of(name);
    const char *part = strchr(name, '/') ? strchr(name, '/') + 1 : "";
    g_autoptr(GString) json = g_string_new(row->json);
    g_autofree char *role = role_json(part), *number = g_strdup_printf("%u", ++serial);
    const char *values[][2] = {{"$I", id},   {"$T", target}, {"$R", role},
                               {"$P", part}, {"$U", user},   {"$N", number}};

    for (size_t i = 0; i < COUNT(values); i++)
        g_string_replace(json, values[i][0], values[i][1], 0);
    return ask(user, row->command, "%s", json->str) == WF_OK ? "" : rig.w.result->detail->reason;
}

// The caller frees the answer, which outlives later reads.
static Wf__ObjectActions *read_actions(const char *user, const char *id)
{
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    g_autofree char *name = g_strconcat("incident/", id, nullptr);
    const char *object = name;
    int kind = strcmp(user, "bot") == 0 ? WF__ACTOR_KIND__SERVICE : WF__ACTOR_KIND__USER;
    sqlite3_int64 changes = sqlite3_total_changes64(rig.w.s->db.conn);
    struct wf_principal who;
    ProtobufCMessage *out;

    q.objects = &object;
    q.n_objects = 1;
    q.with_targets = true;
    assert_int_equal(wf_state_certificate(rig.w.r, user, kind, &who, nullptr), WF_OK);
    wf_reader_set_time(rig.w.r, rig.w.now);
    if (wf_state_query_for(rig.w.r, &who, &q.base, &out, &rig.w.err) != WF_OK)
        fail_msg("%s", rig.w.err.msg);
    assert_int_equal(sqlite3_total_changes64(rig.w.s->db.conn), changes);
    const Wf__GetAllowedActionsResponse *r = (const void *)out;
    assert_int_equal(r->n_objects, 1);
    g_autofree uint8_t *bytes = g_malloc(wf__object_actions__get_packed_size(r->objects[0]));
    return wf__object_actions__unpack(nullptr, wf__object_actions__pack(r->objects[0], bytes),
                                      bytes);
}

static bool is_target(const Wf__ObjectAction *a, const char *id)
{
    for (size_t i = 0; i < a->n_targets; i++)
        if (strcmp(a->targets[i], id) == 0)
            return true;
    return false;
}

// With some target, the refusal must have the same reason. Another target can have a fault that is found first.
static void check_refused(const char *user, const char *id, const Wf__ObjectAction *a)
{
    static const char *const none[] = {"", nullptr};
    struct action *row = row_of(a->name);
    const char *reason = "";
    bool same = false;

    row->refused++;
    assert_int_equal(a->n_targets, 0);
    for (const char *const *t = row->candidates ? row->candidates : none; *t; t++) {
        if (!*(reason = send_action(user, id, a->name, *t)))
            fail_msg("%s can %s %s %s, despite: %s", user, a->name, id, *t, a->refusal);
        same |= strcmp(reason, a->refusal_reason) == 0;
    }
    if (!same)
        fail_msg("%s, %s of %s: %s, not %s", user, a->name, id, reason, a->refusal_reason);
}

static void check_possible(const char *user, const char *id, const Wf__ObjectAction *a)
{
    struct action *row = row_of(a->name);
    const char *target = row->candidates && a->n_targets > 0 ? a->targets[roll(a->n_targets)] : "";

    for (const char *const *t = row->candidates; t && *t; t++)
        if (!is_target(a, *t) && !*send_action(user, id, a->name, *t))
            fail_msg("%s can %s %s with %s, which is not listed", user, a->name, id, *t);
    if (row->candidates && !*target)
        return;
    const char *reason = send_action(user, id, a->name, target);
    if (*reason && !(row->missing && strstr(row->missing, reason)))
        fail_msg("%s cannot %s %s %s: %s", user, a->name, id, target, rig.w.result->messages[0]);
    row->possible += !*reason;
}

// Tries some refused actions, which change nothing, and then a possible one. The rarest comes first.
static void play_once(void)
{
    const char *id = incidents[roll(INCIDENTS)];
    const Wf__Incident *inc = incident(&rig.w, id);
    const Wf__RoleAssignment *role = inc->roles[roll(inc->n_roles)];
    const char *involved[] = {inc->commander, role->offer ? role->offer->to : role->holder, "", ""};
    const char *chosen = involved[roll(COUNT(involved))];
    g_autofree char *user = g_strdup(*chosen ? chosen : users[roll(COUNT(users) - 1)]);
    Wf__ObjectActions *all = read_actions(user, id);
    const Wf__ObjectAction *next = nullptr;
    size_t least = SIZE_MAX;

    for (size_t i = 0; i < all->n_actions; i++) {
        const Wf__ObjectAction *a = all->actions[i];
        const struct action *row = row_of(a->name);
        size_t rank = roll(100 * ((size_t)row->possible + 1));
        if (*a->refusal_reason && (row->refused == 0 || roll(20) == 0)) {
            check_refused(user, id, a);
        } else if (!*a->refusal_reason && rank < least) {
            next = a;
            least = rank;
        }
    }
    if (next)
        check_possible(user, id, next);
    wf__object_actions__free_unpacked(all, nullptr);
}

// INC-1 and INC-2 are ordinary, INC-3 is quiet, INC-4 private, and INC-5 a drill. Only Ricardo can attach ALT-3.
static void populate(void)
{
    for (size_t i = 0; i < RESPONDERS; i++)
        contact(users[i], "SMS", "");
    ok("ada", "create_customer", "'customer':{'name':'elm'}");
    ok("ada", "create_team", "'team':{'name':'db','members':['ricardo'],'restricted':true}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'p','team':'db'}");
    for (size_t i = 0; alerts[i]; i++)
        ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'%zu'}",
           i < 2 ? "web" : "db", i);
    ok("ricardo", "declare_incident", "'title':'One'");
    ok("ricardo", "declare_incident", "'title':'Two'");
    for (int visibility = 1; visibility <= 2; visibility++)
        ok("ricardo", "declare_restricted",
           "'request':{'title':'Secret'},'visibility':%d,'salt':" KEY, visibility);
    ok("ricardo", "start_drill",
       "'scenario':{'name':'fire','title':'Down','cues':[{'at':'6000s','fact':'x'}]},"
       "'participants':['ricardo','sam','chris']");
    for (size_t i = 0; i < INCIDENTS; i++) {
        assert_string_equal(send_action("ricardo", incidents[i], "post_sitrep", ""), "");
        ok("ricardo", "add_vendor_ticket",
           "'incident_id':'%s','ticket':{'vendor':'v','ticket':'t','state':'x'}", incidents[i]);
        for (int k = 0; k < 2; k++) {
            assert_string_equal(send_action("ricardo", incidents[i], "post_status", ""), "");
            assert_string_equal(send_action("ricardo", incidents[i], "add_task", ""), "");
        }
    }
}

static void actions_agree_with_the_commands(void **)
{
    enum { SEEDS = 6, STEPS = 150 };

    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        dice = g_rand_new_with_seed(seed);
        if (seed == 1) // a reader of a folder lends its connection
            rig_open(nullptr);
        else
            rig_open_in_memory();
        populate();
        if (seed % 2 == 0)
            assert_int_equal(command_role(&rig.w, "ada", WF__ROLE__COMMANDER), WF_OK);
        for (int i = 0; i < (seed == 1 ? STEPS / 5 : STEPS); i++) {
            play_once();
            world_pass(&rig.w, roll(40) == 0 ? 700 : 1); // offers lapse before a tick records that
        }
        rig_discard();
        g_rand_free(dice);
    }
    for (size_t i = 0; i < COUNT(actions); i++)
        if (actions[i].possible == 0 || actions[i].refused == 0)
            fail_msg("%s was possible %u times, and refused %u times", actions[i].name,
                     actions[i].possible, actions[i].refused);
}

static void a_private_incident_shows_an_outsider_nothing(void **)
{
    static const char *const outsiders[] = {"sam", "ada"};
    const char *id = incidents[PRIVATE];

    rig_open_in_memory();
    populate();
    ok("ricardo", "offer_role", "'incident_id':'%s','role':2,'group':'Secret','to':'tia'", id);
    for (size_t k = 0; k < COUNT(outsiders); k++) {
        Wf__ObjectActions *all = read_actions(outsiders[k], id);
        for (size_t i = 0; i < all->n_actions; i++) {
            const Wf__ObjectAction *a = all->actions[i];
            bool joins = k == 1 && strcmp(a->name, "join") == 0;
            assert_true(joins ? !*a->refusal : g_str_has_prefix(a->refusal, "INC-4 is private"));
            assert_null(strstr(a->name, "operations/"));
            assert_int_equal(a->n_targets, 0);
        }
        wf__object_actions__free_unpacked(all, nullptr);
    }
    Wf__ObjectActions *own = read_actions("tia", id), *other = read_actions("ricardo", "INC-1");
    assert_non_null(wf_action_possible(own, "accept/operations/Secret"));
    assert_int_equal(wf_action_possible(other, "merge")->n_targets, 1);
    assert_string_equal(wf_action_possible(other, "merge")->targets[0], "INC-2");
    wf__object_actions__free_unpacked(own, nullptr);
    wf__object_actions__free_unpacked(other, nullptr);
    rig_discard();
}

// Asserts which of the caller's possible actions one server accepts by itself.
static void assert_without_quorum(const char *id, const char *expected)
{
    Wf__ObjectActions *all = read_actions("ricardo", id);
    g_autoptr(GString) names = g_string_new("");

    for (size_t i = 0; i < all->n_actions; i++)
        if (!*all->actions[i]->refusal && !all->actions[i]->needs_quorum)
            g_string_append_printf(names, "%s ", all->actions[i]->name);
    wf__object_actions__free_unpacked(all, nullptr);
    assert_string_equal(names->str, expected);
}

#define POSTS "post_status post_status/investigating post_status/issue add_responders "

static void only_raising_and_posting_need_no_quorum(void **)
{
    rig_open_in_memory();
    populate();
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    assert_without_quorum("INC-1", "make_major set_severity/1 set_severity/2 offer/commander "
                                   "offer/operations claim/operations offer/communications "
                                   "claim/communications offer/scribe claim/scribe offer/liaison "
                                   "claim/liaison offer_new_group post_sitrep " POSTS "add_note ");
    assert_without_quorum(incidents[PRIVATE], POSTS);
    rig_discard();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(actions_agree_with_the_commands),
        cmocka_unit_test(a_private_incident_shows_an_outsider_nothing),
        cmocka_unit_test(only_raising_and_posting_need_no_quorum),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
