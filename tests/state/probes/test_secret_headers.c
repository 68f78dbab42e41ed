// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <string.h>

#include "base/version.h"
#include "domain/pager/secret_header.h"
#include "state/probes/probe.h"

#define SECRET "Authorization: Bearer quince"
#define HIDDEN "Authorization: (hidden)"
#define SHOP(headers)                                                                              \
    "create_probe", "'probe':{'name':'shop','url':'https://shop/','headers':[" headers "]}"
#define UPDATE(fields) "update_probe", "'probe':{'name':'shop'," fields "}"

static const Wf__Probe *shown(void)
{
    Wf__GetProbeRequest q = WF__GET_PROBE_REQUEST__INIT;
    q.name = "shop";
    return ((Wf__GetProbeResponse *)query(&rig.w, &q.base))->probe;
}

// The header as the checks get it.
static const char *sent(size_t i)
{
    struct wf_probe_record record;
    struct wf_err err;
    assert_int_equal(wf_state_probe(rig.w.r, "shop", &record, &err), WF_OK);
    return record.probe->headers[i];
}

static int64_t stored_values(void)
{
    return wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM probe_headers", "");
}

static void values_are_stored_outside_the_document_and_the_events(void **state)
{
    (void)state;
    ok("sam", SHOP("'Accept: text/plain','" SECRET "','cookie: a=quince','Cookie: b=2',"
                   "'X-API-Key:quince','X-Token:'"));
    assert_string_equal(shown()->headers[0], "Accept: text/plain");
    assert_string_equal(shown()->headers[1], HIDDEN);
    assert_string_equal(shown()->headers[4], "X-API-Key: (hidden)");
    assert_string_equal(shown()->headers[5], "X-Token:");
    assert_string_equal(sent(1), SECRET);
    assert_string_equal(sent(2), "cookie: a=quince");
    assert_string_equal(sent(3), "Cookie: b=2");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0,
                               "SELECT count(*) FROM events WHERE instr(canonical, ?)", "b",
                               "quince", strlen("quince")),
                     0);
}

static void the_keys_of_common_gateways_are_secret(void **state)
{
    static const char *const lines[] = {"X-Auth-Key: s", "Ocp-Apim-Subscription-Key: s",
                                        "x-functions-key: s", "X-Auth: s"};

    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        assert_int_equal(wf_header_form(lines[i]), WF_HEADER_IS_PLAIN);
    assert_int_equal(wf_header_form("Keep-Alive: timeout=5"), WF_HEADER_IS_PUBLIC);
}

static void a_hidden_value_stays_until_its_header_is_removed(void **state)
{
    (void)state;
    ok("sam", SHOP("'" SECRET "'"));
    ok("sam", UPDATE("'headers':['User-Agent: test','" HIDDEN "']"));
    assert_string_equal(sent(1), SECRET);
    ok("sam", "update_probe",
       "'probe':{'name':'shop','every':'5s','headers':['Authorization: other']},"
       "'update_mask':'every'");
    assert_string_equal(sent(1), SECRET);
    ask("sam", UPDATE("'headers':['" HIDDEN "','Cookie: (hidden)']"));
    refused(&rig.w, "REQUIRED", "no stored value for the header Cookie");
    ok("sam", UPDATE("'headers':['User-Agent: test']"));
    assert_int_equal(stored_values(), 0);
}

static void another_target_needs_the_value_again(void **state)
{
    (void)state;
    ok("sam", SHOP("'" SECRET "'"));
    ask("ada", UPDATE("'url':'https://shop/echo'") ",'delete_credentials':true");
    refused(&rig.w, "CREDENTIALS_NEEDED", "give the header's value again");
    ask("ada", UPDATE("'headers':['Host: other','Authorization: (different)']"));
    refused(&rig.w, "CREDENTIALS_NEEDED", "");
    ok("ada", UPDATE("'url':'https://other/','headers':['Authorization: Bearer pear']"));
    assert_string_equal(sent(0), "Authorization: Bearer pear");
}

static void a_new_probe_inherits_no_value(void **state)
{
    (void)state;
    ok("sam", SHOP("'" SECRET "'"));
    ok("sam", "delete_probe", "'name':'shop'");
    ok("tia", SHOP("'" HIDDEN "'"));
    assert_string_equal(sent(0), HIDDEN);
}

static void the_migration_moves_values_and_keeps_the_revision(void **state)
{
    world_schema = WF_SCHEMA_9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    ok("sam", SHOP("'" SECRET "'"));
    ok("sam", UPDATE("'url':'https://shop/health'"));
    assert_string_equal(shown()->headers[0], SECRET);
    uint64_t revision = shown()->revision;

    ok(NULL, "migrate", "'schema':10");
    assert_string_equal(shown()->headers[0], HIDDEN);
    assert_int_equal(shown()->revision, revision);
    assert_string_equal(sent(0), SECRET);

    // The leader has encrypted a value that was replaced meanwhile.
    ok(NULL, "key_rotation",
       "'probe_headers':{'values':[{'row':'shop authorization:0','after':'AQID',"
       "'before':'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA='}]}");
    assert_string_equal(sent(0), SECRET);
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(values_are_stored_outside_the_document_and_the_events),
        PAGING_TEST(the_keys_of_common_gateways_are_secret),
        PAGING_TEST(a_hidden_value_stays_until_its_header_is_removed),
        PAGING_TEST(another_target_needs_the_value_again),
        PAGING_TEST(a_new_probe_inherits_no_value),
        cmocka_unit_test(the_migration_moves_values_and_keeps_the_revision),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
