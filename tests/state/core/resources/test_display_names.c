// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/version.h"
#include "proto/names.h"
#include "state/core/resources/display_names.h"
#include "query/wording/descriptions.h"

static const char *name_of(const char *resource)
{
    Wf__GetDisplayNamesRequest q = WF__GET_DISPLAY_NAMES_REQUEST__INIT;

    q.resources = &resource;
    q.n_resources = 1;
    const Wf__GetDisplayNamesResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_display_names, 1);
    return r->display_names[0];
}

// Counts the recent events whose description contains the passage.
static unsigned described(const char *passage)
{
    Wf__ListEventsRequest q = WF__LIST_EVENTS_REQUEST__INIT;
    unsigned n = 0;

    q.newest_first = true;
    Wf__ListEventsResponse *r = query(&rig.w, &q.base);
    wf_state_describe(rig.w.r, NULL, &r->base, (struct wf_time_zone){0});
    for (size_t i = 0; i < r->n_events; i++)
        n += strstr(r->events[i]->description, passage) != NULL;
    return n;
}

static void names_follow_their_resources(void **state)
{
    (void)state;
    assert_string_equal(name_of("service/web"), "web");
    ok("ada", "update_service", "'service':{'name':'web','display_name':'Web shop'}");
    assert_string_equal(name_of("service/web"), "Web shop");
    intake("TRIGGER", "a");
    assert_int_equal(described("ALT-1 triggered on Web shop"), 1);
    assert_int_equal(recorded("its policy has no steps"), 1);
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    assert_string_equal(name_of("service/web"), "Web shop");
    assert_string_equal(name_of("service/shop"), "Web shop");
    ok("ada", "create_team", "'team':{'name':'ops','display_name':'Operations'}");
    ok("ada", "delete_team", "'name':'ops'");
    assert_string_equal(name_of("team/ops"), "");
    assert_int_equal(described("deleted the team Operations"), 1);
}

static void an_integration_is_named_as_an_actor_too(void **state)
{
    Wf__ListRoutingKeysRequest q = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    char id[WF_ID_SIZE], resource[64];

    (void)state;
    const Wf__ListRoutingKeysResponse *r = query(&rig.w, &q.base);
    (void)snprintf(id, sizeof id, "%s", r->keys[0]->id);
    ok("ada", "update_routing_key", "'key':{'id':'%s','name':'Prometheus'}", id);
    (void)snprintf(resource, sizeof resource, "user/%s", id);
    assert_string_equal(name_of(resource), "Prometheus");
    assert_int_equal(described("created the integration key Prometheus for web"), 1);
    ok("ada", "delete_routing_key", "'id':'%s'", id);
    assert_int_equal(described("deleted an integration key of web"), 1);
    assert_int_equal(described("key-"), 0);
}

static void a_former_user_keeps_their_name_until_they_are_erased(void **state)
{
    (void)state;
    ok("ada", "revoke_role", "'name':'chris','successor':'ada'");
    assert_string_equal(name_of("user/chris"), "Chris Stolt");
    assert_int_equal(described("the resources of Chris Stolt"), 1);
    assert_int_equal(described("removed Chris Stolt and"), 1);
    ok("ada", "erase_user", "'name':'chris'");
    assert_string_equal(name_of("user/chris"), "chris");
    assert_int_equal(described("Chris Stolt"), 0);
}

static void a_reused_user_name_does_not_name_the_earlier_user(void **state)
{
    (void)state;
    ok("ada", "revoke_role", "'name':'chris'");
    ok("ada", "grant_role", "'name':'chris','role':2,'display_name':'Chris Lee','returning':true");
    ok("ada", "revoke_role", "'name':'chris'");
    assert_string_equal(name_of("user/chris"), "Chris Lee");
    assert_int_equal(described("removed Chris Lee and"), 1);
    assert_int_equal(described("removed chris and"), 1);
}

static void a_long_title_is_cut_between_characters(void **state)
{
    char title[160] = "x";

    (void)state;
    for (size_t at = 1; at + 2 < sizeof title; at += 2)
        memcpy(title + at, "ż", sizeof "ż");
    assert_int_equal(declare(&rig.w, "ricardo", title), WF_OK);
    title[WF_NAME_MAX - 1] = '\0';
    assert_string_equal(name_of("incident/INC-1"), title);
}

static void unknown_resources_have_no_name_and_bad_requests_are_refused(void **state)
{
    static const char *const unknown[] = {"service/",        "service/nope",  "nope/web",
                                          "action/web",      "contact/con-1", "user/nobody",
                                          "integration/web", "incident/web"};
    const char *resources[501] = {"web"};
    Wf__GetDisplayNamesRequest q = WF__GET_DISPLAY_NAMES_REQUEST__INIT;
    ProtobufCMessage *response;
    struct wf_err err;

    (void)state;
    for (size_t i = 0; i < sizeof unknown / sizeof *unknown; i++)
        assert_string_equal(name_of(unknown[i]), "");
    q.resources = resources;
    q.n_resources = 1;
    assert_int_equal(wf_state_query(rig.w.r, &q.base, &response, &err), WF_INVALID_ARGUMENT);
    for (q.n_resources = 0; q.n_resources < 501; q.n_resources++)
        resources[q.n_resources] = "service/web";
    assert_int_equal(wf_state_query(rig.w.r, &q.base, &response, &err), WF_INVALID_ARGUMENT);
    q.n_resources = 500;
    assert_int_equal(wf_state_query(rig.w.r, &q.base, &response, &err), WF_OK);
}

// The release's tables have no column for a former user's name.
static void schema_3_keeps_no_former_name(void **state)
{
    world_schema = WF_SCHEMA_3;
    rig_open(state);
    ok("ada", "revoke_role", "'name':'chris'");
    assert_string_equal(name_of("user/chris"), "");
    assert_string_equal(name_of("integration/key-999"), "");
    assert_int_equal(described("removed chris and"), 1);
    rig_close(state);
    world_schema = WF_SCHEMA_VERSION;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(names_follow_their_resources),
        PAGING_TEST(an_integration_is_named_as_an_actor_too),
        PAGING_TEST(a_former_user_keeps_their_name_until_they_are_erased),
        PAGING_TEST(a_reused_user_name_does_not_name_the_earlier_user),
        PAGING_TEST(a_long_title_is_cut_between_characters),
        PAGING_TEST(unknown_resources_have_no_name_and_bad_requests_are_refused),
        cmocka_unit_test(schema_3_keeps_no_former_name),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
