// SPDX-License-Identifier: Apache-2.0
// The record of members: what leaders report becomes events in the admins' names.
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "state/core/machine.h"
#include "world.h"

static struct world w;
static const char *place = "fra:1"; // of all members reported

static int set_up(void **state)
{
    (void)state;
    world_open(&w);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    world_close(&w);
    return 0;
}

static const char *proof = ""; // of a recovery, as members are reported

// "name:role name:role ...", the role being S, B (standby) or V.
static int report_by(const char *by, uint64_t incarnation, uint64_t configuration, const char *text)
{
    Wf__MembersCommand c = WF__MEMBERS_COMMAND__INIT;
    Wf__Member members[8], *pointers[8];
    char names[8][32], role;

    for (int used; sscanf(text, " %31[^:]:%c%n", names[c.n_members], &role, &used) == 2;
         text += used) {
        Wf__Member *m = &members[c.n_members];
        wf__member__init(m);
        m->name = names[c.n_members];
        m->region = "fra";
        m->address = place;
        m->role = role == 'S'   ? WF__MEMBER_ROLE__SPARE
                  : role == 'B' ? WF__MEMBER_ROLE__STANDBY
                                : WF__MEMBER_ROLE__VOTER;
        pointers[c.n_members++] = m;
    }
    c.incarnation = incarnation;
    c.configuration = configuration;
    c.restored = configuration == 1;
    c.members = pointers;
    c.asked_by = by;
    c.signed_hello = (ProtobufCBinaryData){strlen(proof), (uint8_t *)proof};
    return world_node(&w, &c.base);
}

static int report(uint64_t incarnation, uint64_t configuration, const char *text)
{
    return report_by("", incarnation, configuration, text);
}

static void told(int action, const char *node, const char *by)
{
    const Wf__Event *e = newest_event(&w);

    assert_int_equal(e->cluster->action, action);
    assert_string_equal(e->cluster->node, node);
    assert_string_equal(e->actor->name, by);
}

static int add(const char *name)
{
    Wf__AddMemberRequest r = WF__ADD_MEMBER_REQUEST__INIT;

    r.name = name;
    r.region = "gru";
    r.address = "gru-1:7000";
    return world_do(&w, "ada", &r.base);
}

static int take_away(const char *name)
{
    Wf__RemoveMemberRequest r = WF__REMOVE_MEMBER_REQUEST__INIT;

    r.name = name;
    return world_do(&w, "ada", &r.base);
}

static void the_audit_names_the_token_that_asked(void **state)
{
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {1};

    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V"), WF_OK);
    r.name = "laptop";
    c.request = &r;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    assert_int_equal(world_do(&w, "ada", &c.base), WF_OK);
    w.token = 1;
    assert_int_equal(add("gru-1"), WF_OK);
    assert_int_equal(report(1, 9, "fra-1:V gru-1:S"), WF_OK);
    assert_true(wf_db_int(
        &w.s->db, 0, "SELECT 1 FROM audit WHERE message LIKE 'Node gru-1 was added%[tok-1]'", ""));
}

static void a_change_is_told_in_the_name_of_who_asked(void **state)
{
    uint64_t before = count_events(&w);

    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V syd-1:V"), WF_OK);
    assert_int_equal(count_events(&w), before); // the cluster began with them
    assert_int_equal(add("gru-1"), WF_OK);
    assert_int_equal(count_events(&w), before); // asked for is not done
    assert_int_equal(report(1, 9, "fra-1:V iad-1:V syd-1:V gru-1:S"), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_ADDED, "gru-1", "ada");
    assert_int_equal(report(1, 10, "fra-1:V iad-1:V syd-1:V gru-1:V"), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_PROMOTED, "gru-1", "ada");
    assert_int_equal(report(1, 11, "fra-1:V iad-1:V gru-1:V"), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_REMOVED, "syd-1", "fra-1"); // nobody asked: the leader tells
    // Another leader, which does not know that it was told.
    before = count_events(&w);
    assert_int_equal(report(1, 11, "fra-1:V iad-1:V gru-1:V"), WF_ALREADY_EXISTS);
    assert_int_equal(report(1, 9, "fra-1:V iad-1:V syd-1:V gru-1:S"), WF_ALREADY_EXISTS);
    refused(&w, "MEMBERS_KNOWN", "on record");
    assert_int_equal(count_events(&w), before);
}

// Both requests are written down; the leader carries out ada's and refuses bob's.
static void who_was_refused_is_not_named(void **state)
{
    Wf__GrantRoleRequest more = WF__GRANT_ROLE_REQUEST__INIT;
    Wf__AssignMemberRequest r = WF__ASSIGN_MEMBER_REQUEST__INIT;

    (void)state;
    more.name = "bob";
    more.role = WF__ROLE__ADMIN;
    assert_int_equal(world_do(&w, "ada", &more.base), WF_OK);
    r.name = "syd-1";
    r.role = WF__MEMBER_ROLE__STANDBY;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V syd-1:V gru-1:V"), WF_OK);
    assert_int_equal(take_away("syd-1"), WF_OK);
    assert_int_equal(world_do(&w, "bob", &r.base), WF_OK);
    assert_int_equal(report_by("ada", 1, 9, "fra-1:V iad-1:V gru-1:V"), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_REMOVED, "syd-1", "ada");
    // By a leader that knows nothing of who asked.
    r.name = "gru-1";
    assert_int_equal(take_away("gru-1"), WF_OK);
    assert_int_equal(world_do(&w, "bob", &r.base), WF_OK);
    assert_int_equal(report(1, 10, "fra-1:V iad-1:V"), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_REMOVED, "gru-1", "bob");
}

static int64_t plans(void)
{
    return wf_db_int(&w.s->db, -1, "SELECT count(*) FROM member_plans", "");
}

static void plans_that_come_to_nothing_are_forgotten(void **state)
{
    char name[32];

    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_OK);
    for (int i = 0; i < WF_MEMBER_PLANS_MAX + 10; i++) {
        snprintf(name, sizeof name, "nobody-%d", i);
        assert_int_equal(take_away(name), WF_OK);
    }
    assert_int_equal(plans(), WF_MEMBER_PLANS_MAX);
}

static void two_changes_at_once_are_both_told(void **state)
{
    uint64_t before;

    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_OK);
    before = count_events(&w);
    assert_int_equal(report(1, 9, "fra-1:V gru-1:V"), WF_OK);
    assert_int_equal(count_events(&w), before + 3); // added, promoted; and removed
    told(WF__CLUSTER_ACTION__MEMBER_REMOVED, "iad-1", "fra-1");
}

static void the_name_of_a_removed_member_stays_used(void **state)
{
    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V syd-1:V"), WF_OK);
    assert_int_equal(take_away("syd-1"), WF_OK);
    assert_int_equal(add("syd-1"), WF_OK); // it was not removed: the leader will say so
    assert_int_equal(report(1, 9, "fra-1:V iad-1:V"), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_REMOVED, "syd-1", "ada");
    assert_int_equal(add("syd-1"), WF_ALREADY_EXISTS);
    refused(&w, "NAME_USED", "syd-1");
    assert_int_equal(add("syd"), WF_OK);
    assert_int_equal(add("a\"b"), WF_INVALID_ARGUMENT);
}

static void note_name(void *ctx, const char *name, const char *address, const uint8_t *shown,
                      size_t len)
{
    strncat(strcat(strcat(strcat(ctx, name), "@"), address), (const char *)shown, len);
}

static void who_was_left_behind_is_known_with_the_proof(void **state)
{
    static char long_proof[WF_SIGNED_MAX + 2];
    char found[100] = "";

    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_OK);
    memset(long_proof, 'x', sizeof long_proof - 1);
    proof = long_proof;
    assert_int_equal(report(2, 9, "fra-1:V"), WF_INVALID_ARGUMENT);
    place = "fra:2";
    proof = "!";
    assert_int_equal(report(2, 9, "fra-1:V"), WF_OK);
    place = "fra:1";
    proof = "";
    assert_int_equal(wf_state_each_left_behind(w.s, note_name, found, NULL), WF_OK);
    assert_string_equal(found, "iad-1@fra:1!");
    found[0] = 0;
    assert_int_equal(report(2, 10, "new-1:V"), WF_OK); // in the place of iad-1
    assert_int_equal(wf_state_each_left_behind(w.s, note_name, found, NULL), WF_OK);
    assert_string_equal(found, "fra-1@fra:2!");
    found[0] = 0;
    proof = "?";
    assert_int_equal(report(3, 20, "new-1:V"), WF_OK); // each may believe another recovery
    proof = "";
    assert_int_equal(wf_state_each_left_behind(w.s, note_name, found, NULL), WF_OK);
    assert_string_equal(found, "fra-1@fra:2!fra-1@fra:2?");
}

static void each_recovery_is_shown_in_turn(void **state)
{
    struct wf_buf b;

    (void)state;
    wf_buf_init(&b, WF_SIGNED_MAX);
    assert_false(wf_state_recovery(w.s, 0, &b));
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_OK);
    proof = "!";
    assert_int_equal(report(2, 9, "fra-1:V"), WF_OK);
    proof = "?";
    assert_int_equal(report(3, 10, "fra-1:V"), WF_OK);
    proof = "";
    for (unsigned i = 0; i < 4; i++)
        assert_true(wf_state_recovery(w.s, i, &b));
    assert_string_equal(wf_buf_cstr(&b), "!?!?");
    wf_buf_free(&b);
}

static void who_was_removed_was_not_left_behind(void **state)
{
    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V syd-1:V"), WF_OK);
    assert_int_equal(report(1, 5, "fra-1:V iad-1:V"), WF_OK);
    assert_int_equal(report(2, 9, "fra-1:V"), WF_OK);
    assert_true(wf_state_was_left_behind(w.s, "iad-1"));
    assert_false(wf_state_was_left_behind(w.s, "syd-1"));
    assert_false(wf_state_was_left_behind(w.s, "fra-1"));
    assert_int_equal(report(3, 1, "iad-1:V"), WF_OK); // restored from a backup
    assert_false(wf_state_was_left_behind(w.s, "iad-1"));
    assert_false(wf_state_was_left_behind(w.s, "fra-1"));
}

// Two restores from one backup come to the same incarnation at different times.
static void a_restored_cluster_has_a_life_of_its_own(void **state)
{
    (void)state;
    assert_int_equal(report(1, 9, "fra-1:V"), WF_OK);
    assert_int_equal(wf_state_life(w.s, 1), 1);
    assert_int_equal(wf_state_life(w.s, 2), 0); // not on record yet
    assert_int_equal(report(2, 1, "fra-1:V"), WF_OK);
    uint64_t restored = wf_state_life(w.s, 2);
    assert_int_equal(restored, (uint64_t)w.s->meta.time << WF_INCARNATION_BITS);
    assert_int_equal(report(2, 7, "fra-1:V iad-1:V"), WF_OK);
    assert_int_equal(wf_state_life(w.s, 2), restored);
    world_pass(&w, 1);
    assert_int_equal(report(2, 8, "fra-1:V iad-1:V restored-1:S"), WF_OK);
    wf_state_load(w.s); // who starts again is of the same life as who does not
    assert_int_equal(wf_state_life(w.s, 2), restored);
    assert_int_equal(report(restored + 5, 9, "fra-1:V"), WF_OK); // recovered: that has a time, too
    assert_int_equal(wf_state_life(w.s, restored + 5), restored + 5);
}

static void restoring_and_recovering_are_told(void **state)
{
    (void)state;
    assert_int_equal(report(2, 1, "new-1:V"), WF_OK); // from a backup of before the first report
    told(WF__CLUSTER_ACTION__MEMBER_PROMOTED, "new-1", "fra-1");
    assert_int_equal(report(2, 50, "new-1:V iad-1:V"), WF_OK);
    assert_int_equal(take_away("iad-1"), WF_OK);
    uint64_t before = count_events(&w);
    assert_int_equal(report(3, 40, "new-1:V"), WF_OK);
    assert_int_equal(count_events(&w), before + 2);
    told(WF__CLUSTER_ACTION__MEMBER_REMOVED, "iad-1",
         "fra-1"); // by force, and not because ada asked
    before = count_events(&w);
    assert_int_equal(report(4, 1, "new-1:V"), WF_OK);
    assert_int_equal(count_events(&w), before + 1);
    told(WF__CLUSTER_ACTION__RESTORED, "", "fra-1");
    assert_int_equal(report(5, 60, "new-1:V"), WF_OK);
    told(WF__CLUSTER_ACTION__RECOVERED, "", "fra-1");
}

static void a_move_is_told_once(void **state)
{
    Wf__MoveMemberRequest r = WF__MOVE_MEMBER_REQUEST__INIT;

    (void)state;
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_OK);
    r.name = "iad-1";
    r.address = "iad";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_INVALID_ARGUMENT);
    r.address = "iad:7411";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    told(WF__CLUSTER_ACTION__MEMBER_MOVED, "iad-1", "ada");
    uint64_t moves = wf_state_moves(w.s), before = count_events(&w);
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_OK); // where it was before
    told(WF__CLUSTER_ACTION__MEMBER_MOVED, "iad-1", "fra-1");
    assert_int_equal(count_events(&w), before + 1);
    assert_true(wf_state_moves(w.s) > moves);
    assert_int_equal(report(1, 1, "fra-1:V iad-1:V"), WF_ALREADY_EXISTS);
    r.name = "syd-1";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_MEMBER", "syd-1");
}

static void a_backup_leaves_a_trace(void **state)
{
    Wf__TakeBackupCommand c = WF__TAKE_BACKUP_COMMAND__INIT;

    (void)state;
    c.node = "iad-1";
    assert_int_equal(world_do(&w, "ada", &c.base), WF_OK);
    told(WF__CLUSTER_ACTION__BACKED_UP, "iad-1", "ada");
}

static void a_membership_is_one(void **state)
{
    (void)state;
    assert_int_equal(report(1, 1, ""), WF_INVALID_ARGUMENT);
    assert_int_equal(report(1, 1, "a b:V"), WF_INVALID_ARGUMENT);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_change_is_told_in_the_name_of_who_asked),
        TEST(the_audit_names_the_token_that_asked),
        TEST(who_was_refused_is_not_named),
        TEST(plans_that_come_to_nothing_are_forgotten),
        TEST(two_changes_at_once_are_both_told),
        TEST(the_name_of_a_removed_member_stays_used),
        TEST(who_was_left_behind_is_known_with_the_proof),
        TEST(each_recovery_is_shown_in_turn),
        TEST(who_was_removed_was_not_left_behind),
        TEST(a_restored_cluster_has_a_life_of_its_own),
        TEST(restoring_and_recovering_are_told),
        TEST(a_move_is_told_once),
        TEST(a_backup_leaves_a_trace),
        TEST(a_membership_is_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
