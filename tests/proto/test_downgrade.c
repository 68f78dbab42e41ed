// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "proto/command.h"
#include "proto/downgrade.h"

enum { ROOM = 2048 };

static struct wf_downgrade downgrade(const ProtobufCMessage *m, uint8_t out[ROOM])
{
    return wf_proto_downgrade(m->descriptor, out, protobuf_c_message_pack(m, out));
}

// The text's length crosses the sizes at which the lengths around it need another byte.
static void new_fields_are_removed_at_any_depth(void **state)
{
    Wf__Label label = WF__LABEL__INIT, *labels[] = {&label, &label};
    Wf__Signal signal = WF__SIGNAL__INIT;
    Wf__TriggerAlertRequest request = WF__TRIGGER_ALERT_REQUEST__INIT;
    struct wf_command c;
    uint8_t released[ROOM], stripped[ROOM];
    char text[300] = "";

    (void)state;
    label.name = "env";
    signal.labels = labels;
    signal.n_labels = 2;
    signal.ticket = true; // follows the new fields
    request.signal = &signal;
    wf_command_by_node(&c, "fra-1", "id", WF__COMMAND__REQUEST_TRIGGER_ALERT, &request);
    size_t len = protobuf_c_message_pack(&c.m.base, released);
    assert_null(downgrade(&c.m.base, stripped).newer);
    assert_memory_equal(stripped, released, len);

    label.cut = true;
    signal.runbook_text = text;
    for (size_t n = 0; n < sizeof text; n++) {
        memset(text, 'x', n);
        struct wf_downgrade d = downgrade(&c.m.base, stripped);
        assert_string_equal(d.newer, "cut");
        assert_false(d.meaning_lost);
        assert_int_equal(d.len, len);
        assert_memory_equal(stripped, released, len);
    }
}

static void a_new_enum_value_cannot_be_left_out(void **state)
{
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT;
    uint8_t packed[ROOM];

    (void)state;
    item.action = WF__INTAKE_ACTION__PING_FAILED;
    assert_false(downgrade(&item.base, packed).meaning_lost);
    item.action = WF__INTAKE_ACTION__PING_STARTED;
    assert_true(downgrade(&item.base, packed).meaning_lost);
}

static void gaps_in_the_numbers_and_new_types_are_not_released(void **state)
{
    (void)state;
    assert_true(wf_proto_is_released("watchfire.v1.Signal", 8));
    assert_false(wf_proto_is_released("watchfire.v1.Signal", 9));
    assert_true(wf_proto_is_released("watchfire.v1.Signal", 130));
    assert_false(wf_proto_is_released("watchfire.v1.AlertText", 1));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(new_fields_are_removed_at_any_depth),
        cmocka_unit_test(a_new_enum_value_cannot_be_left_out),
        cmocka_unit_test(gaps_in_the_numbers_and_new_types_are_not_released),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
