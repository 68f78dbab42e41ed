// SPDX-License-Identifier: Apache-2.0
// Overrides that replace whoever is on call, and cover that is passed on. The rig's "ops" has bo on call for five more
// days, then cy.
#include <string.h>

#include "shift_rig.h"

static const char *replacing(const char *user, int64_t from, int64_t until)
{
    return TEXT("%s,'replace':true", override_of(user, "", from, until));
}

static const Wf__Override *replace(const char *user, int64_t from, int64_t until)
{
    const Wf__CreateOverrideResponse *r =
        must("Schedule/CreateOverride", replacing(user, from, until));

    return r->override;
}

static const Wf__Override *find(const char *id)
{
    const Wf__GetShiftsResponse *r = must("Schedule/GetShifts", "'schedule':'ops'");

    for (size_t i = 0; i < r->n_overrides; i++)
        if (strcmp(r->overrides[i]->id, id) == 0)
            return r->overrides[i];
    return NULL;
}

static void an_override_replaces_whoever_is_on_call(void **state)
{
    (void)state;
    const Wf__Override *one = replace("di", DAY_MS, 2 * DAY_MS);
    assert_string_equal(one->instead_of, "bo");
    assert_false(one->taken);
    assert_string_equal(on_call("ops", DAY_MS), "di");

    replace("di", 4 * DAY_MS, 6 * DAY_MS); // across the handoff
    assert_string_equal(on_call("ops", 4 * DAY_MS), "di");
    assert_string_equal(on_call("ops", 5 * DAY_MS), "di");
    assert_string_equal(on_call("ops", 6 * DAY_MS), "cy");

    cover("", "cy", 8 * DAY_MS, 9 * DAY_MS);
    replace("di", 7 * DAY_MS, 9 * DAY_MS); // into a gap
    assert_string_equal(on_call("ops", 7 * DAY_MS), "di");
    assert_string_equal(on_call("ops", 8 * DAY_MS), "di");
}

static void of_two_people_on_call_one_must_be_named(void **state)
{
    (void)state;
    cover("di", "", DAY_MS, 2 * DAY_MS);
    assert_string_equal(on_call("ops", DAY_MS), "bo+di");
    refuses("Schedule/CreateOverride", replacing("cy", 0, 3 * DAY_MS),
            "bo and di are on call at the same time");
}

static void no_needed_link_is_without_effect(void **state)
{
    (void)state;
    const char *first = cover("di", "bo", DAY_MS, 3 * DAY_MS);
    const Wf__CreateOverrideResponse *second =
        must("Schedule/CreateOverride", override_of("cy", "di", DAY_MS, 3 * DAY_MS));
    const char *third = cover("ricardo", "cy", DAY_MS, 3 * DAY_MS);

    assert_int_equal(second->shift_report->schedules[0]->n_overrides, 0);
    assert_int_equal(find(first)->no_effect + find(second->override->id)->no_effect, 0);
    assert_int_equal(find(first)->n_passed_on_to, 1);
    assert_string_equal(find(first)->passed_on_to[0], "cy");

    const Wf__DeleteOverrideResponse *r = must("Schedule/DeleteOverride", TEXT("'id':'%s'", third));
    assert_int_equal(r->n_passed_on + find(second->override->id)->n_passed_on_to, 0);
    assert_string_equal(on_call("ops", 2 * DAY_MS), "cy");

    must("Schedule/TakePager", TEXT("'schedule':'ops','endsAt':'%s'", timestamp(4 * DAY_MS)));
    assert_int_equal(find(first)->no_effect, WF__NO_EFFECT__REPLACED);
    assert_int_equal(find(first)->n_passed_on_to, 0);
}

static void cancelling_a_link_cancels_those_that_depend_on_it(void **state)
{
    (void)state;
    const char *first = cover("cy", "bo", DAY_MS, 5 * DAY_MS);
    const char *second = cover("di", "cy", DAY_MS, 3 * DAY_MS);
    const char *third = cover("ricardo", "di", DAY_MS, 2 * DAY_MS);
    const char *partly_own = cover("di", "cy", 4 * DAY_MS, 6 * DAY_MS);

    const Wf__DeleteOverrideResponse *r = must("Schedule/DeleteOverride", TEXT("'id':'%s'", first));
    assert_int_equal(r->n_passed_on, 2);
    assert_null(find(second));
    assert_null(find(third));
    assert_non_null(find(partly_own));
    assert_string_equal(on_call("ops", DAY_MS), "bo");
    assert_string_equal(on_call("ops", 5 * DAY_MS), "di");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_override_replaces_whoever_is_on_call),
        TEST(of_two_people_on_call_one_must_be_named),
        TEST(no_needed_link_is_without_effect),
        TEST(cancelling_a_link_cancels_those_that_depend_on_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
