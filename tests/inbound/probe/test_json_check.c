// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/json_check.h"

#include <string.h>

#include "check.h"

static const char health[] =
    "{\"status\":\"ok\",\"db\":{\"up\":true,\"lag\":0.1,\"error\":null},\"a.b\":\"all good\","
    "\"items\":[{\"id\":9007199254740993},{\"id\":\"12\"}]}";

static void expect(enum wf_check_class error, const char *body, const char *const *conditions)
{
    for (; *conditions; conditions++) {
        struct wf_check_spec spec = {.json_conditions = conditions, .n_json_conditions = 1};
        struct wf_check_result r = {0};
        wf_check_judge_json(&spec, (struct wf_bytes){(const uint8_t *)body, strlen(body)}, &r);
        if (r.error != error)
            fail_msg("%s: %s", *conditions, wf_check_class_name(r.error));
    }
}
#define EXPECT(error, body, ...)                                                                   \
    expect(WF_CHECK_##error, body, (const char *const[]){__VA_ARGS__, NULL})

static void conditions_compare_values(void **state)
{
    (void)state;
    EXPECT(OK, health, "status == ok", "$.status=\"ok\"", " .status != 'down' ", "db.up == true",
           "db.lag <= 0.1", "db.lag > -1e3", "db.error == null", "db != null",
           "['a.b'] == 'all good'", "items[0].id == 9007199254740993", "items[-1].id > 9",
           "items.1.id == '12'", "len(items) == 2", "len($) >= 4");
    EXPECT(JSON_CONDITION, health, "status == OK", "status < 1", "db.up == 'true'", "db.lag < 0.1",
           "items[0].id == 9007199254740992", "len(db.up) == 0");
}

static void a_missing_value_meets_no_condition(void **state)
{
    (void)state;
    EXPECT(JSON_CONDITION, health, "state != down", "state == null", "items[2] != 1",
           "items[-3] != 1", "status.x.y != 1", "len(errors) == 0");
}

static void unusual_bodies(void **state)
{
    (void)state;
    EXPECT(OK, "\xef\xbb\xbf true\r\n", "$ == true");
    EXPECT(OK, "[18446744073709551615, 1]", "[1] == 1");
    EXPECT(NOT_JSON, "", "a != 1");
    EXPECT(NOT_JSON, "<html>", "a != 1");
}

static void invalid_conditions(void **state)
{
    (void)state;
    EXPECT(INVALID, health, "", "status", "status ==", "== ok", "a..b == 1", "items[*].id == 1",
           "a[0 == 1", "a == 'b", "a == b c", "a < b", "a === 1", "a =~b", "len(a == 1",
           "len(a) == x");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(conditions_compare_values),
        cmocka_unit_test(a_missing_value_meets_no_condition),
        cmocka_unit_test(unusual_bodies),
        cmocka_unit_test(invalid_conditions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
