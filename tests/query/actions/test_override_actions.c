// SPDX-License-Identifier: Apache-2.0
// On random states, the actions of overrides and of their schedule agree with the real commands.
// In "ops", which ricardo owns, sam, tia and chris take turns of eight hours. It pages for "web".
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "query/caller_reads.h"
#include "state/auth/principal.h"
#include "state/core/queries/read_time.h"
#include "state/oncall/user_shifts.h"
#include "watchfire/v1/action.pb-c.h"

enum { TURNS = 30, HOURS = 8 * TURNS, STEPS = 150, RECENT = 6 };
static const char *const people[] = {"sam", "tia", "chris", "ricardo", "ada", "out", "vic", "bot"};
static const char *const names[] = {"accept",   "accept_part",     "decline",       "cancel",
                                    "override", "override_others", "request_cover", "swap"};

static GRand *dice;
static unsigned possible[G_N_ELEMENTS(names)], impossible[G_N_ELEMENTS(names)];
static unsigned listed[G_N_ELEMENTS(names)], unlisted[G_N_ELEMENTS(names)];

static int roll(int n)
{
    return g_rand_int_range(dice, 0, n);
}

// Mostly somebody with shifts.
static const char *somebody(void)
{
    return people[roll(2) ? roll(3) : roll(G_N_ELEMENTS(people))];
}

// Minutes count from the beginning of the plan.
static const char *at(int minute)
{
    static char texts[4][WF_RFC3339_SIZE];
    static unsigned next;

    return wf_rfc3339((rig.began / 60000 + minute) * 60000, texts[next++ % 4]);
}

static int minute_of(wf_unix_ms ms)
{
    return (int)(ms / 60000 - rig.began / 60000);
}

// When the user is next on call, in minutes. Now, if never.
static int next_shift(const char *user)
{
    const struct wf_shifts_asked q = {rig.w.now, INT64_MAX, 1, WF_SHIFTS_WITH, user};
    struct wf_arena a;
    Wf__Shift **list;

    wf_arena_init_sure(&a);
    wf_unix_ms starts = wf_shifts_find(&rig.w.s->db, &a, "ops", &q, &list) > 0
                            ? wf_timestamp_ms(list[0]->starts_at)
                            : 0;
    wf_arena_free(&a);
    return minute_of(MAX(starts, rig.w.now));
}

static void begin(void)
{
    g_autoptr(GString) minutes = g_string_new("480");
    g_autoptr(GString) users = g_string_new("1");
    int first = (int)(rig.began / 60000);

    for (int i = 1; i < TURNS; i++) {
        g_string_append(minutes, ",480");
        g_string_append_printf(users, ",%d", i % 3 + 1);
    }
    assert_int_equal(set_user(&rig.w, "ada", "out", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                     WF_OK);
    ok("ricardo", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['sam','tia','chris'],"
       "'unit':1,'first_handover':'2012-01-01T00:18'}]}},'plan':{'time_zones':'2026a','starts':%d,"
       "'ends':%d,'layers':[{'minutes':[%s],'users':[%s]}]",
       first, first + 60 * HOURS, minutes->str, users->str);
    steps("{'schedules':['ops']}");
    ok("ada", "create_team", "'team':{'name':'t','members':['tia']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
}

static const char *recent_override(void)
{
    static char id[32];

    (void)snprintf(id, sizeof id, "ovr-%d",
                   (int)wf_db_int(&rig.w.s->db, 0,
                                  "SELECT id FROM overrides ORDER BY id DESC LIMIT 1 OFFSET ?", "i",
                                  (int64_t)roll(RECENT)));
    return id;
}

// Many of these are refused, which does no harm.
static void change_something(void)
{
    const char *who = somebody(), *other = somebody();
    int from = next_shift(who) + 60 * 24 * roll(2), back = next_shift(other) + 60 * 24 * roll(2);
    int kind = roll(12);

    if (kind < 3)
        (void)ask(who, "offer_shift", "'schedule':'ops','to':'%s','starts_at':'%s','ends_at':'%s'",
                  roll(2) ? other : "", at(from), at(from + 60 * (1 + roll(9))));
    else if (kind < 5)
        (void)ask(who, "offer_shift",
                  "'schedule':'ops','to':'%s','starts_at':'%s','ends_at':'%s','in_return':{'starts_"
                  "at':'%s','ends_at':'%s'}",
                  roll(4) ? other : "", at(from), at(from + 120), at(back), at(back + 120));
    else if (kind < 7)
        (void)ask("ricardo", "create_override",
                  "'override':{'schedule':'ops','user':'%s','instead_of':'%s','starts_at':'%s','"
                  "ends_at':'%s'}",
                  other, who, at(from), at(from + 60 * (1 + roll(4))));
    else if (kind < 10)
        (void)ask(who,
                  (const char *[]){"accept_shift", "decline_shift", "delete_override"}[kind - 7],
                  "'id':'%s'", recent_override());
    else if (kind == 10)
        (void)ask("ada", "update_team",
                  "'team':{'name':'t','restricted':%s},'update_mask':'restricted'",
                  roll(2) ? "true" : "false");
    else // without a tick, so that requests that have become impossible stay
        world_pass(&rig.w, INT64_C(3600) * (1 + roll(3)));
}

// A dry run of the action's command. target is "" for the action itself.
static int try_command(const char *who, const char *action, const char *id, const char *target)
{
    int now = minute_of(rig.w.now), last = 60 * (HOURS - 1);

    if (strcmp(action, "accept_part") == 0)
        return ask(who, "accept_shift", "'dry_run':true,'id':'%s','starts_at':'%s'", id, at(now));
    if (strcmp(action, "accept") == 0 || strcmp(action, "cancel") == 0)
        return ask(who, *action == 'a' ? "accept_shift" : "delete_override",
                   "'dry_run':true,'id':'%s'", id);
    if (strcmp(action, "decline") == 0) // it has no dry run, and so comes last
        return ask(who, "decline_shift", "'id':'%s'", id);
    if (strcmp(action, "request_cover") == 0)
        return ask(who, "offer_shift", "'dry_run':true,'schedule':'ops','to':'%s','ends_at':'%s'",
                   target, at(60 * HOURS));
    if (strcmp(action, "swap") == 0) {
        int mine = next_shift(who), theirs = next_shift(target);
        return ask(who, "offer_shift",
                   "'dry_run':true,'schedule':'ops','to':'%s','starts_at':'%s','ends_at':'%s','in_"
                   "return':{'starts_at':'%s','ends_at':'%s'}",
                   target, at(mine + 10), at(mine + 20), at(theirs + 30), at(theirs + 40));
    }
    if (!*target)
        target = strcmp(action, "override") == 0 ? who : strcmp(who, "sam") == 0 ? "tia" : "sam";
    return ask(
        who, "create_override",
        "'dry_run':true,'override':{'schedule':'ops','user':'%s','starts_at':'%s','ends_at':'%s'}",
        target, at(last), at(last + 30));
}

static void compare(const char *who, const char *id, const Wf__ObjectAction *a)
{
    size_t n = 0;

    while (strcmp(names[n], a->name) != 0)
        assert_true(++n < G_N_ELEMENTS(names));
    const char *reason =
        try_command(who, a->name, id, "") == WF_OK ? "" : rig.w.result->detail->reason;
    if (strcmp(reason, a->refusal_reason) != 0)
        fail_msg("%s, %s %s: \"%s\" was promised, not \"%s\"", who, a->name, id, a->refusal_reason,
                 reason);
    possible[n] += !*reason;
    impossible[n] += *reason && strcmp(who, "vic") != 0; // not only for the access level
    if (*reason || *id || strcmp(a->name, "override_others") == 0)
        return;
    const char *target = people[roll(G_N_ELEMENTS(people))];
    bool is_listed = false;
    for (size_t i = 0; i < a->n_targets; i++)
        is_listed |= strcmp(a->targets[i], target) == 0;
    if ((try_command(who, a->name, id, target) == WF_OK) != is_listed)
        fail_msg("%s, %s: %s is wrongly %s", who, a->name, target,
                 is_listed ? "listed" : "left out");
    (is_listed ? listed : unlisted)[n]++;
}

// Returns a copy of the answer, or NULL if the object is unknown.
static Wf__ObjectActions *read_actions(struct wf_arena *a, const char *user, const char *object)
{
    Wf__GetAllowedActionsRequest q = WF__GET_ALLOWED_ACTIONS_REQUEST__INIT;
    uint8_t before[WF_HASH_SIZE], after[WF_HASH_SIZE];
    struct wf_principal who;
    ProtobufCMessage *response;

    q.objects = &object;
    q.n_objects = 1;
    q.with_targets = true;
    wf_principal_certificate(
        &rig.w.s->db, user,
        strcmp(user, "bot") == 0 ? WF__ACTOR_KIND__SERVICE : WF__ACTOR_KIND__USER, &who);
    wf_reader_set_time(rig.w.r, rig.w.now);
    wf_state_digest(rig.w.s, before);
    int64_t writes = sqlite3_total_changes64(rig.w.s->db.conn);
    assert_int_equal(wf_state_query_for(rig.w.r, &who, &q.base, &response, &rig.w.err), WF_OK);
    wf_state_digest(rig.w.s, after);
    assert_memory_equal(before, after, sizeof before);
    assert_int_equal(sqlite3_total_changes64(rig.w.s->db.conn), writes);
    const Wf__GetAllowedActionsResponse *r = (const void *)response;
    return r->n_objects > 0 ? wf_arena_clone(a, &r->objects[0]->base) : NULL;
}

static void check_object(const char *id)
{
    const char *who = somebody();
    const Wf__ObjectAction *decline = NULL;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    const Wf__ObjectActions *o =
        read_actions(&a, who, *id ? wf_arena_printf(&a, "override/%s", id) : "schedule/ops");
    for (size_t i = 0; o && i < o->n_actions; i++)
        if (strcmp(o->actions[i]->name, "decline") == 0)
            decline = o->actions[i];
        else
            compare(who, id, o->actions[i]);
    if (decline)
        compare(who, id, decline);
    wf_arena_free(&a);
}

static void play(unsigned seed)
{
    dice = g_rand_new_with_seed(seed);
    begin();
    for (int i = 0; i < STEPS; i++) {
        change_something();
        check_object(recent_override());
        if (i % 2 == 0)
            check_object("");
    }
    g_rand_free(dice);
    rig_discard();
}

static void the_actions_agree_with_the_commands(void **state)
{
    for (unsigned seed = 1; seed <= 3; seed++) {
        rig_open_in_memory();
        play(seed);
    }
    assert_int_equal(rig_open(state), 0);
    play(4);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        print_message("%s: %u possible, %u refused; targets: %u listed, %u not\n", names[i],
                      possible[i], impossible[i], listed[i], unlisted[i]);
        assert_true(possible[i] > 0 && impossible[i] > 0);
        assert_int_equal(listed[i] > 0, unlisted[i] > 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_actions_agree_with_the_commands)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
