// SPDX-License-Identifier: Apache-2.0
// Compares GetAllowedActions with the real commands, on random services, teams and maintenance.
#ifndef WF_TESTS_SERVICE_RIG_H
#define WF_TESTS_SERVICE_RIG_H

#include <glib.h>
#include <string.h>

#include "base/clock.h"
#include "paging_rig.h"
#include "proto/arena.h"
#include "query/caller_reads.h"
#include "state/core/machine.h"
#include "state/core/queries/read_time.h"
#include "watchfire/v1/action.pb-c.h"

#define TEXT(...) wf_arena_printf(&texts, __VA_ARGS__)
#define ONE_OF(...)                                                                                \
    ((const char *[]){__VA_ARGS__})[below(G_N_ELEMENTS(((const char *[]){__VA_ARGS__})))]
#define ANYBODY()     ONE_OF("ada", "ricardo", "chris", "sam", "tia", "vic", "bot")
#define ANY_SERVICE() ONE_OF("web", "db", "mail")

enum { POSSIBLE = 1, REFUSED = 2 };

static GRand *dice;
static struct wf_arena texts;
static GHashTable *seen; // POSSIBLE and REFUSED by action

static inline int below(size_t n)
{
    return g_rand_int_range(dice, 0, (int)n);
}

static inline const char *in_seconds(int64_t s)
{
    char text[WF_RFC3339_SIZE];

    return TEXT("%s", wf_rfc3339(rig.w.now + s * 1000, text));
}

// The nodes' messages are of no interest here.
static inline void wait_for(int64_t s)
{
    until((rig.w.now - rig.began) / 1000 + s);
}

// Returns a copy of the answer, or NULL if there is no such object.
static inline const Wf__ObjectActions *read_actions(const char *user, const char *object)
{
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    int kind = strcmp(user, "bot") == 0 ? WF__ACTOR_KIND__SERVICE : WF__ACTOR_KIND__USER;
    int64_t changes = sqlite3_total_changes64(rig.w.s->db.conn);
    uint8_t before[WF_HASH_SIZE], after[WF_HASH_SIZE];
    ProtobufCMessage *response = nullptr;
    struct wf_principal who;
    struct wf_err err;

    q.objects = &object;
    q.n_objects = 1;
    q.with_targets = true;
    wf_state_digest(rig.w.s, before);
    assert_int_equal(wf_state_certificate(rig.w.r, user, kind, &who, &err), WF_OK);
    wf_reader_set_time(rig.w.r, rig.w.now);
    if (wf_state_query_for(rig.w.r, &who, &q.base, &response, &err) != WF_OK)
        fail_msg("%s", err.msg);
    wf_state_digest(rig.w.s, after);
    assert_memory_equal(before, after, WF_HASH_SIZE);
    assert_int_equal(sqlite3_total_changes64(rig.w.s->db.conn), changes);
    const Wf__GetAllowedActionsResponse *answer = wf_arena_clone(&texts, response);
    return answer->n_objects > 0 ? answer->objects[0] : nullptr;
}

static inline bool is_target(const Wf__ObjectAction *a, const char *id)
{
    for (size_t i = 0; i < a->n_targets; i++)
        if (strcmp(a->targets[i], id) == 0)
            return true;
    return false;
}

static inline void note_seen(const char *name, bool possible)
{
    unsigned known = GPOINTER_TO_UINT(g_hash_table_lookup(seen, name));

    g_hash_table_insert(seen, g_strdup(name),
                        GUINT_TO_POINTER(known | (possible ? POSSIBLE : REFUSED)));
}

// code is the result of the real command. target is NULL for an action without targets.
static inline void compare(const char *user, const Wf__ObjectAction *a, const char *target,
                           int code)
{
    bool possible = !*a->refusal_reason, listed = !target || is_target(a, target);

    if ((possible && listed) != (code == WF_OK))
        fail_msg("%s, %s %s: the read says \"%s\"%s, and the command \"%s\"", user, a->name,
                 target ? target : "", a->refusal, listed ? "" : " (no target)",
                 code == WF_OK ? "" : rig.w.result->messages[0]);
    if (!possible)
        refused(&rig.w, a->refusal_reason, "");
    note_seen(a->name, possible);
    if (possible && target)
        note_seen(TEXT("%s target", a->name), listed);
}

static inline void saw_both(const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (GPOINTER_TO_UINT(g_hash_table_lookup(seen, names[i])) != (POSSIBLE | REFUSED))
            fail_msg("\"%s\" was not seen both possible and refused", names[i]);
    assert_int_equal(g_hash_table_size(seen), n);
}

static inline void change_owners(void)
{
    if (below(2))
        ask("ada", "update_service",
            "'service':{'name':'%s','manager':'%s','owner_team':'%s','team':'%s'},"
            "'update_mask':'manager,ownerTeam,team'",
            ANY_SERVICE(), ONE_OF("ada", "sam", "ricardo"), ONE_OF("", "shop", "ops"),
            ONE_OF("", "shop", "ops"));
    else
        ask("ada", "update_team",
            "'team':{'name':'%s','members':[%s],'restricted':%s},'update_mask':'members,"
            "restricted'",
            ONE_OF("shop", "ops"), ONE_OF("'tia'", "'sam','chris'", "'tia','vic','ricardo'"),
            ONE_OF("false", "false", "true"));
}

// Plays the steps on states in a folder and in memory, whose readers get their connections in different ways.
static inline void play(unsigned seeds, int steps_each, void (*step)(void))
{
    for (unsigned seed = 1; seed <= seeds; seed++) {
        dice = g_rand_new_with_seed(seed);
        wf_arena_init_sure(&texts);
        if (seed == 1)
            rig_open(nullptr);
        else
            rig_open_in_memory();
        ok("ada", "create_team", "'team':{'name':'shop','members':['tia']}");
        ok("ada", "create_team", "'team':{'name':'ops','members':['sam','chris']}");
        ok("ada", "create_service", "'service':{'name':'db','policy':'p','team':'ops'}");
        ok("ada", "create_service", "'service':{'name':'mail','owner_team':'shop'}");
        for (int i = 0; i < steps_each; i++)
            step();
        rig_discard();
        wf_arena_free(&texts);
        g_rand_free(dice);
    }
}

#endif
