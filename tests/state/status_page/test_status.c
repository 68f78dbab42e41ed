// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdbool.h>
#include <string.h>

static void setup(struct world *w)
{
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    const char *groups[] = {"Production", "Development"};

    world_open(w);
    r.title = "x";
    r.component_groups = groups;
    r.n_component_groups = 2;
    assert_int_equal(world_do(w, "ricardo", &r.base), WF_OK);
}

static void posts_are_numbered_and_carry_groups(void **state)
{
    struct world w;
    Wf__ListStatusPostsRequest l = WF__LIST_STATUS_POSTS_REQUEST__INIT;
    Wf__PostStatusRequest r = WF__POST_STATUS_REQUEST__INIT;
    Wf__PostStatusCommand c = WF__POST_STATUS_COMMAND__INIT;
    const char *one[] = {"Production"};

    (void)state;
    setup(&w);
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__INVESTIGATING, "We are investigating."),
                     WF_OK);
    r.incident_id = INC;
    r.kind = WF__STATUS_KIND__UPDATE;
    r.body = "We are still investigating.";
    r.component_groups = one;
    r.n_component_groups = 1;
    c.request = &r;
    assert_int_equal(world_do(&w, "ada", &c.base), WF_OK);
    l.incident_id = INC;
    Wf__ListStatusPostsResponse *a = query(&w, &l.base);
    assert_int_equal(a->n_posts, 2);
    assert_int_equal(a->posts[0]->number, 2);
    assert_int_equal(a->posts[0]->n_component_groups, 2); // it keeps the other component
    assert_int_equal(a->posts[1]->n_component_groups, 2);
    assert_string_equal(a->posts[1]->body, "We are investigating.");
    world_close(&w);
}

static void who_may_post(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(status(&w, "sam", WF__STATUS_KIND__ISSUE, "x"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "ask ricardo");
    claim(&w, "sam", WF__INCIDENT_ROLE__COMMUNICATIONS, "", "");
    assert_int_equal(status(&w, "sam", WF__STATUS_KIND__ISSUE, "x"), WF_OK);
    assert_int_equal(status(&w, "tia", WF__STATUS_KIND__ISSUE, "x"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "ask sam");
    w.epoch = 4;
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__ISSUE, "x"), WF_ABORTED);
    world_close(&w);
}

static void kinds_fit_the_state(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(status(&w, "ricardo", 0, "x"), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "kind");
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__ISSUE, ""), WF_INVALID_ARGUMENT);
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__RESOLVED, "x"), WF_FAILED_PRECONDITION);
    refused(&w, "NOT_RESOLVED", "INC-1 is INVESTIGATING");
    change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__ISSUE, "x"), WF_FAILED_PRECONDITION);
    refused(&w, "INCIDENT_RESOLVED", "post an UPDATE");
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__RESOLVED, "x"), WF_OK);
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__UPDATE, "x"), WF_OK);
    world_close(&w);
}

static void findings_have_to_be_overridden(void **state)
{
    struct world w;
    Wf__PostStatusRequest r = WF__POST_STATUS_REQUEST__INIT;
    Wf__PostStatusCommand c = WF__POST_STATUS_COMMAND__INIT;
    Wf__DraftFinding f = WF__DRAFT_FINDING__INIT, *found = &f;

    (void)state;
    setup(&w);
    r.incident_id = INC;
    r.kind = WF__STATUS_KIND__ISSUE;
    r.body = "Back in 30 minutes.";
    f.text = "in 30 minutes";
    c.request = &r;
    c.findings = &found;
    c.n_findings = 1;
    assert_int_equal(world_do(&w, "ricardo", &c.base), WF_FAILED_PRECONDITION);
    refused(&w, "DRAFT_FINDINGS",
            "1 passage the practice advises against, first: \"in 30 minutes\"");
    assert_int_equal(w.result->detail->n_findings, 1);
    r.override_findings = true;
    assert_int_equal(world_do(&w, "ricardo", &c.base), WF_OK);
    assert_string_equal(newest_event(&w)->status->overridden[0]->text, "in 30 minutes");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(posts_are_numbered_and_carry_groups),
        cmocka_unit_test(who_may_post),
        cmocka_unit_test(kinds_fit_the_state),
        cmocka_unit_test(findings_have_to_be_overridden),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
