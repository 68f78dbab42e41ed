// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "base/version.h"
#include "check.h"
#include "proto/command.h"
#include "proto/downgrade.h"

enum { ROOM = 2048 };

static struct wf_downgrade downgrade(const ProtobufCMessage *m, int schema, uint8_t out[ROOM])
{
    return wf_proto_downgrade(m->descriptor, out, protobuf_c_message_pack(m, out), schema);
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
    assert_null(downgrade(&c.m.base, WF_SCHEMA_2, stripped).newer);
    assert_memory_equal(stripped, released, len);

    label.cut = true;
    signal.runbook_text = text;
    for (size_t n = 0; n < sizeof text; n++) {
        memset(text, 'x', n);
        struct wf_downgrade d = downgrade(&c.m.base, WF_SCHEMA_2, stripped);
        assert_int_equal(d.needs, WF_SCHEMA_3);
        assert_string_equal(d.newer, "cut");
        assert_false(d.meaning_lost);
        assert_int_equal(d.len, len);
        assert_memory_equal(stripped, released, len);
    }

    len = protobuf_c_message_pack(&c.m.base, released);
    struct wf_downgrade whole = downgrade(&c.m.base, WF_SCHEMA_3, stripped);
    assert_null(whole.newer);
    assert_int_equal(whole.len, len);
    assert_memory_equal(stripped, released, len);
}

static void a_new_enum_value_cannot_be_left_out(void **state)
{
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT;
    uint8_t packed[ROOM];

    (void)state;
    item.action = WF__INTAKE_ACTION__PING_FAILED;
    assert_false(downgrade(&item.base, WF_SCHEMA_2, packed).meaning_lost);
    item.action = WF__INTAKE_ACTION__PING_STARTED;
    assert_true(downgrade(&item.base, WF_SCHEMA_2, packed).meaning_lost);
    assert_int_equal(downgrade(&item.base, WF_SCHEMA_2, packed).needs, WF_SCHEMA_3);
    assert_false(downgrade(&item.base, WF_SCHEMA_3, packed).meaning_lost);
    item.action = (Wf__IntakeAction)999; // in no release
    assert_true(downgrade(&item.base, WF_SCHEMA_3, packed).meaning_lost);
    assert_int_equal(downgrade(&item.base, WF_SCHEMA_3, packed).needs, WF_SCHEMA_VERSION);
}

// Release 0.2.0 reads 2^32 + 1 as 1, and applies the command.
static void an_enum_value_has_32_bits(void **state)
{
    const ProtobufCMessageDescriptor *d = &wf__intake_item__descriptor;
    uint8_t tag = (uint8_t)(protobuf_c_message_descriptor_get_field_by_name(d, "action")->id << 3);
    uint8_t packed[] = {tag, 0x81, 0x80, 0x80, 0x80, 0x10};

    (void)state;
    assert_int_equal(wf_proto_downgrade(d, packed, sizeof packed, WF_SCHEMA_3).len, sizeof packed);
}

static void each_number_has_the_schema_that_introduced_it(void **state)
{
    (void)state;
    assert_int_equal(wf_proto_since("watchfire.v1.Signal", 8), 1);
    assert_int_equal(wf_proto_since("watchfire.v1.Signal", 9), WF_SCHEMA_3);
    assert_int_equal(wf_proto_since("watchfire.v1.Signal", 129), WF_SCHEMA_VERSION);
    assert_int_equal(wf_proto_since("watchfire.v1.Signal", 130), 1);
    assert_int_equal(wf_proto_since("watchfire.v1.AlertText", 1), WF_SCHEMA_3);
    assert_int_equal(wf_proto_since("watchfire.v1.NoSuchType", 1), WF_SCHEMA_VERSION);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(new_fields_are_removed_at_any_depth),
        cmocka_unit_test(a_new_enum_value_cannot_be_left_out),
        cmocka_unit_test(an_enum_value_has_32_bits),
        cmocka_unit_test(each_number_has_the_schema_that_introduced_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
