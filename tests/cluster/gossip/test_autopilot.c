// SPDX-License-Identifier: Apache-2.0
// The autopilot's moves, carried out until it rests.
#include "check.h"
#include "cluster/gossip/autopilot.h"

static struct wf_seat seats[9];
static unsigned n;

// A letter is a member's region: a capital for a voter.
static void found(const char *members)
{
    for (n = 0; members[n] != '\0'; n++)
        seats[n] = (struct wf_seat){.region = &"abcdefghi"[(members[n] | 0x20) - 'a'],
                                    .voter = members[n] < 'a',
                                    .fitness = WF_FIT,
                                    .for_ms = WF_AUTOPILOT_BACK_MS};
}

static unsigned voters(bool living)
{
    unsigned count = 0;

    for (unsigned i = 0; i < n; i++)
        count += seats[i].voter && !(living && seats[i].fitness == WF_GONE);
    return count;
}

static enum wf_move_kind move(void)
{
    struct wf_move m = wf_autopilot_move(seats, n);

    if (m.kind == WF_MOVE_NONE)
        return m.kind;
    struct wf_seat *s = &seats[m.seat - seats];
    assert_true(2 * voters(true) > voters(false));
    if (m.kind == WF_MOVE_PLAN) {
        s->stands_for = m.other;
    } else if (m.kind == WF_MOVE_PROMOTE) {
        assert_true(!s->voter && s->fitness == WF_FIT);
        s->voter = true;
    } else if (m.kind == WF_MOVE_DEMOTE) {
        assert_true(s->voter && !s->leads);
        s->voter = false;
        s->stands_for = NULL;
    } else {
        s->leads = false;
    }
    assert_true(2 * voters(true) > voters(false));
    return m.kind;
}

static const char *settle(void)
{
    static char members[10];

    for (unsigned moves = 0, before = voters(false); move() != WF_MOVE_NONE; moves++)
        assert_true(moves < 20 && voters(false) <= before + 1);
    for (unsigned i = 0; i < n; i++)
        members[i] = (char)(seats[i].region[0] - (seats[i].voter ? 0x20 : 0));
    members[n] = '\0';
    return members;
}

static void every_fitness_of_2_to_9_members(void **state)
{
    (void)state;
    for (unsigned size = 2, cases = 9; size <= 9; size++, cases *= 3)
        for (unsigned k = 0; k < cases * size; k++) {
            unsigned wanted = 1 + k / cases, spare = 0;
            char members[10] = "";
            for (unsigned i = 0; i < size; i++)
                members[i] = (char)((i < wanted ? 'A' : 'a') + i);
            found(members);
            for (unsigned i = 0, digits = k; i < size; i++, digits /= 3) {
                seats[i].fitness = (enum wf_fitness)(digits % 3);
                spare += i >= wanted && seats[i].fitness == WF_FIT;
            }
            unsigned alive = voters(true);
            if (wanted >= 3 && 2 * alive > wanted)
                alive = alive + spare < wanted ? alive + spare : wanted;
            settle();
            assert_int_equal(voters(false), wanted);
            assert_int_equal(voters(true), alive);
            for (unsigned i = 0; i < size; i++)
                seats[i].fitness = WF_FIT;
            assert_string_equal(settle(), members);
        }
}

static void no_region_gets_a_majority(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"ABCb", "ABCb"},       {"ABCbd", "aBCbD"},     {"ABCa", "aBCA"},    {"AAAa", "aAAA"},
        {"ABCDEbf", "aBCDEbF"}, {"ABBCDbc", "aBBCDbC"}, {"ABBCCb", "ABBCCb"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        found(cases[i][0]);
        seats[0].fitness = WF_GONE;
        assert_string_equal(settle(), cases[i][1]);
    }
}

static void it_waits_until_things_have_lasted(void **state)
{
    (void)state;
    found("ABCd");
    seats[0].fitness = WF_GONE;
    seats[0].for_ms = WF_AUTOPILOT_WAIT_MS - 1;
    assert_string_equal(settle(), "ABCd");
    seats[3].for_ms = seats[0].for_ms++;
    assert_string_equal(settle(), "ABCd");
    seats[3].for_ms++;
    assert_string_equal(settle(), "aBCD");
    seats[0].fitness = WF_FIT;
    assert_string_equal(settle(), "aBCD");
    seats[0].for_ms = WF_AUTOPILOT_BACK_MS;
    seats[3].leads = true;
    assert_string_equal(settle(), "ABCd");
}

static void a_swap_is_undone_if_the_voter_returns_in_its_middle(void **state)
{
    (void)state;
    found("ABCd");
    seats[0].fitness = WF_GONE;
    assert_int_equal(move(), WF_MOVE_PLAN);
    assert_int_equal(move(), WF_MOVE_PROMOTE);
    seats[0].fitness = WF_FIT;
    seats[0].for_ms = 0;
    assert_string_equal(settle(), "ABCd");
}

static unsigned grow(void)
{
    for (const struct wf_seat *s; (s = wf_autopilot_grow(seats, n));)
        seats[s - seats].voter = true;
    return voters(false);
}

static void invite(const char *members)
{
    found(members);
    for (unsigned i = 0; i < n; i++)
        seats[i].invited = true;
}

static void invited_standbys_become_three_or_five_voters(void **state)
{
    static const struct {
        const char *members;
        unsigned voters;
    } cases[] = {{"A", 1},    {"Ab", 1},    {"Abc", 3},   {"Aaa", 3},   {"ABc", 3},
                 {"ABCd", 3}, {"ABCab", 5}, {"ABCaa", 3}, {"ABCDe", 5}, {"Abcdefg", 5}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        invite(cases[i].members);
        assert_int_equal(grow(), cases[i].voters);
    }
    invite("Aabc");
    assert_int_equal(grow(), 3);
    assert_false(seats[1].voter);
    found("Abc"); // added by an admin
    assert_int_equal(grow(), 1);
    for (unsigned sick = 0; sick < 5; sick++) {
        invite("ABCde");
        seats[sick].fitness = WF_GONE;
        assert_int_equal(grow(), 3);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_fitness_of_2_to_9_members),
        cmocka_unit_test(invited_standbys_become_three_or_five_voters),
        cmocka_unit_test(no_region_gets_a_majority),
        cmocka_unit_test(it_waits_until_things_have_lasted),
        cmocka_unit_test(a_swap_is_undone_if_the_voter_returns_in_its_middle),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
