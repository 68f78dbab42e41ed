// SPDX-License-Identifier: Apache-2.0
// On random clusters, a server's actions agree with the real commands. Two refusals are the leader's, and come after the
// command: this test checks when they are promised, and web.cluster that a real leader gives them.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "query/caller_reads.h"
#include "state/auth/principal.h"
#include "watchfire/v1/action.pb-c.h"

enum { STEPS = 60 };
static const char *const names[] = {"invite", "set_second_address", "remove", "promote"};
static unsigned possible[G_N_ELEMENTS(names)], impossible[G_N_ELEMENTS(names)];

struct server {
    char name[16];
    int role;
    bool down, only_voter;
};

// Records new members, and returns one of them. fra always votes.
static struct server draw_cluster(GRand *dice, int step)
{
    int n = g_rand_int_range(dice, 0, 8) == 0 ? WF_MEMBERS_MAX : g_rand_int_range(dice, 1, 5);
    int chosen = g_rand_int_range(dice, 0, n), voters = 0;
    g_autoptr(GString) list = g_string_new("");
    struct server result = {0};

    for (int i = 0; i < n; i++) {
        struct server s = {.name = "fra", .role = WF__MEMBER_ROLE__VOTER};
        if (i > 0) {
            (void)snprintf(s.name, sizeof s.name, "s%d-%d", step, i);
            s.role = g_rand_int_range(dice, WF__MEMBER_ROLE__SPARE, WF__MEMBER_ROLE__VOTER + 1);
        }
        voters += s.role == WF__MEMBER_ROLE__VOTER;
        g_string_append_printf(list, ",{'name':'%s','region':'eu','address':'%s:1','role':%d}",
                               s.name, s.name, s.role);
        if (i == chosen)
            result = s;
    }
    ok(NULL, "members", "'incarnation':1,'configuration':%d,'members':[%s]", 2 + step,
       list->str + 1);
    result.only_voter = chosen == 0 && voters == 1;
    result.down = chosen > 0 && result.role != WF__MEMBER_ROLE__SPARE && g_rand_boolean(dice);
    if (result.down)
        ok(NULL, "liveness", "'members':[{'name':'%s','health':'MEMBER_HEALTH_DOWN'}]",
           result.name);
    return result;
}

// Returns the reason for which the action is refused, or "".
static const char *take(const char *who, size_t action, const struct server *s)
{
    int code =
        action == 0
            ? ask(who, "invite_member",
                  "'request':{'name':'new','region':'us','address':'new:1'},'token_hash':" KEY)
        : action == 1 ? ask(who, "set_second_address", "'name':'%s','second_address':'%s.test:1'",
                            s->name, s->name)
        : action == 2 ? ask(who, "remove_member", "'name':'%s'", s->name)
                      : ask(who, "assign_member", "'name':'%s','role':3", s->name);

    if (code != WF_OK)
        return rig.w.result->detail->reason;
    return action == 2 && s->only_voter ? "IS_LEADER"
           : action == 3 && s->down     ? "NOT_ANSWERING"
                                        : "";
}

static void check_server(const char *user, const struct server *s)
{
    static const char *const roles[] = {"", "spare", "standby", "voter"};
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    struct wf_principal who;
    ProtobufCMessage *response;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    q.objects = (const char *[]){wf_arena_printf(&a, "server/%s", s->name), "server/unknown"};
    q.n_objects = 2;
    wf_principal_certificate(&rig.w.s->db, user, WF__ACTOR_KIND__USER, &who);
    int64_t writes = sqlite3_total_changes64(rig.w.s->db.conn);
    assert_int_equal(wf_state_query_for(rig.w.r, &who, &q.base, &response, &rig.w.err), WF_OK);
    assert_int_equal(sqlite3_total_changes64(rig.w.s->db.conn), writes);
    const Wf__GetAllowedActionsResponse *r = wf_arena_clone(&a, response);
    assert_int_equal(r->n_objects, 1);
    assert_string_equal(r->objects[0]->status, s->down ? "down" : roles[s->role]);
    assert_int_equal(r->objects[0]->n_actions, s->role == WF__MEMBER_ROLE__VOTER ? 3 : 4);
    for (size_t i = 0; i < r->objects[0]->n_actions; i++) {
        const Wf__ObjectAction *action = r->objects[0]->actions[i];
        assert_string_equal(action->name, names[i]);
        assert_true(action->needs_quorum);
        assert_string_equal(action->refusal_reason, take(user, i, s));
        (*action->refusal_reason ? impossible : possible)[i]++;
    }
    wf_arena_free(&a);
}

static void play(unsigned seed)
{
    g_autoptr(GRand) dice = g_rand_new_with_seed(seed);

    for (int step = 0; step < STEPS; step++) {
        const struct server s = draw_cluster(dice, step);
        check_server((const char *[]){"ada", "ada", "ricardo", "vic"}[g_rand_int_range(dice, 0, 4)],
                     &s);
    }
    rig_discard();
}

static void the_actions_agree_with_the_commands(void **state)
{
    rig_open_in_memory();
    play(1);
    assert_int_equal(rig_open(state), 0);
    play(2);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        assert_true(possible[i] > 0 && impossible[i] > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_actions_agree_with_the_commands)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
