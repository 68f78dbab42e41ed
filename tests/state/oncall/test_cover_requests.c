// SPDX-License-Identifier: Apache-2.0
// Cover requests for hours that are already requested or covered. ricardo is on call.
#include "schedule_fixture.h"

#include "base/version.h"

enum { ID_SIZE = 32 };

// The hours count from now. Writes the new request's ID to id.
static int request(struct world *w, int from, int until, const char *to, char id[ID_SIZE])
{
    Wf__OfferShiftRequest r = WF__OFFER_SHIFT_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;
    wf_timestamp_init(&starts, w->now + HOURS(from));
    wf_timestamp_init(&ends, w->now + HOURS(until));
    r.schedule = "ops";
    r.starts_at = &starts;
    r.ends_at = &ends;
    r.to = to;
    int rc = world_do(w, "ricardo", &r.base);
    if (rc == WF_OK)
        snprintf(id, ID_SIZE, "%s", newest_event(w)->config->override->id);
    return rc;
}

static int cover(struct world *w, const char *who, const char *id)
{
    Wf__AcceptShiftRequest r = WF__ACCEPT_SHIFT_REQUEST__INIT;
    r.id = id;
    return world_do(w, who, &r.base);
}

static size_t pending(struct world *w)
{
    Wf__ListCoverRequestsRequest q = WF__LIST_COVER_REQUESTS_REQUEST__INIT;
    Google__Protobuf__Timestamp now;
    wf_timestamp_init(&now, w->now);
    q.at = &now;
    q.user = "ricardo";
    q.schedule = "ops";
    const Wf__ListCoverRequestsResponse *r = query(w, &q.base);
    assert_non_null(r);
    return r->n_requests;
}

static void the_same_people_are_asked_once(void **state)
{
    struct world w;
    char first[ID_SIZE], other[ID_SIZE];
    (void)state;
    begin(&w);
    assert_int_equal(request(&w, 10, 18, "", first), WF_OK);
    assert_int_equal(request(&w, 10, 18, "", other), WF_ALREADY_EXISTS);
    refused(&w, "OVERLAPS", first);
    assert_int_equal(request(&w, 12, 14, "", other), WF_ALREADY_EXISTS);
    assert_int_equal(request(&w, 10, 18, "tia", other), WF_OK);
    assert_int_equal(cover(&w, "chris", first), WF_OK);
    assert_int_equal(pending(&w), 0);
    assert_non_null(strstr(newest_event(&w)->text, "was closed"));
    world_close(&w);
}

static void a_request_closes_with_its_last_hour(void **state)
{
    struct world w;
    Wf__TakePagerRequest take = WF__TAKE_PAGER_REQUEST__INIT;
    char id[ID_SIZE];
    (void)state;
    begin(&w);
    assert_int_equal(request(&w, 10, 18, "", id), WF_OK);
    assert_int_equal(override(&w, "sam", 8, 14, "chris", "ricardo"), WF_OK);
    assert_int_equal(pending(&w), 1);
    assert_int_equal(override(&w, "sam", 14, 18, "tia", "ricardo"), WF_OK);
    assert_int_equal(pending(&w), 0);
    assert_int_equal(request(&w, 2, 4, "", id), WF_OK);
    assert_int_equal(world_do(&w, "tia", &take.base), WF_OK);
    assert_int_equal(pending(&w), 0);
    world_close(&w);
}

static void the_rest_of_a_partly_covered_request_can_be_accepted(void **state)
{
    struct world w;
    char first[ID_SIZE], second[ID_SIZE];
    (void)state;
    begin(&w);
    assert_int_equal(request(&w, 10, 18, "", first), WF_OK);
    assert_int_equal(request(&w, 14, 22, "", second), WF_OK);
    assert_int_equal(cover(&w, "chris", first), WF_OK);
    assert_int_equal(cover(&w, "tia", second), WF_OK);
    assert_string_equal(at(&w, 15), "chris");
    assert_string_equal(at(&w, 19), "tia");
    world_close(&w);
}

static void schema_3_keeps_a_second_request(void **state)
{
    struct world w;
    char first[ID_SIZE], second[ID_SIZE];
    (void)state;
    world_schema = WF_SCHEMA_3;
    begin(&w);
    world_schema = WF_SCHEMA_VERSION;
    assert_int_equal(request(&w, 10, 18, "", first), WF_OK);
    assert_int_equal(request(&w, 10, 18, "", second), WF_OK);
    assert_int_equal(cover(&w, "chris", first), WF_OK);
    assert_int_equal(pending(&w), 1);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_people_are_asked_once),
        cmocka_unit_test(a_request_closes_with_its_last_hour),
        cmocka_unit_test(the_rest_of_a_partly_covered_request_can_be_accepted),
        cmocka_unit_test(schema_3_keeps_a_second_request),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
