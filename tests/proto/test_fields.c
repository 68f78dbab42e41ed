// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "proto/fields.h"
#include "watchfire/v1/incident.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

typedef Wf__Incident incident;

static const ProtobufCFieldDescriptor *field(const char *name)
{
    return protobuf_c_message_descriptor_get_field_by_name(&wf__incident__descriptor, name);
}

static void values_are_told_apart(void **state)
{
    incident a = WF__INCIDENT__INIT, b = WF__INCIDENT__INIT;
    Wf__Impact i = WF__IMPACT__INIT, j = WF__IMPACT__INIT;
    const char *one[] = {"api", "web"}, *other[] = {"api", "www"};

    (void)state;
    for (unsigned n = 0; n < a.base.descriptor->n_fields; n++) {
        assert_false(wf_field_is_set(&a.base.descriptor->fields[n], &a.base));
        assert_true(wf_field_equal(&a.base.descriptor->fields[n], &a.base, &b.base));
    }
    a.title = "x";
    a.command_epoch = 1;
    a.services = one;
    b.services = other;
    a.n_services = b.n_services = 2;
    a.impact = &i;
    b.impact = &j;
    j.support_tickets = 1;
    static const char *const differ[] = {"title", "command_epoch", "services", "impact"};
    for (size_t n = 0; n < 4; n++) {
        const ProtobufCFieldDescriptor *f = field(differ[n]);
        assert_true(wf_field_is_set(f, &a.base));
        assert_false(wf_field_equal(f, &a.base, &b.base));
        wf_field_share(f, &b.base, &a.base);
        assert_true(wf_field_equal(f, &a.base, &b.base));
    }
    assert_string_equal(b.services[1], "web");
}

static void fields_are_found_by_name(void **state)
{
    incident a = WF__INCIDENT__INIT;
    Wf__UpdateIncidentRequest r = WF__UPDATE_INCIDENT_REQUEST__INIT;

    (void)state;
    a.id = "INC-1";
    r.incident = &a;
    assert_string_equal(wf_field_text(&a.base, "id"), "INC-1");
    assert_string_equal(wf_field_text(&a.base, "services"), ""); // a list is no text
    assert_string_equal(wf_field_text(&a.base, "nothing"), "");
    assert_ptr_equal(wf_field_message(&r.base, "incident"), &a);
    assert_null(wf_field_message(&r.base, "request_id"));
    assert_false(wf_field_flag(&r.base, "dry_run"));
}

static void iteration_visits_texts_and_messages_that_are_set(void **state)
{
    incident m = WF__INCIDENT__INIT;
    Wf__Impact impact = WF__IMPACT__INIT;
    const char *services[] = {"api", "", "web"};
    struct wf_field_iter it = wf_fields_of(&m.base);
    size_t texts = 0, messages = 0;

    (void)state;
    assert_false(wf_field_next(&it));
    m.title = "Outage";
    m.command_epoch = 1;
    m.services = services;
    m.n_services = 3;
    m.impact = &impact;
    for (it = wf_fields_of(&m.base); wf_field_next(&it);) {
        texts += it.text != NULL;
        messages += it.nested == &impact.base;
    }
    assert_int_equal(texts, 3);
    assert_int_equal(messages, 1);

    it = wf_field_values(field("services"), &m.base);
    assert_true(wf_field_next(&it) && it.text == &services[0]);
    assert_true(wf_field_next(&it) && it.text == &services[2] && it.index == 2);
    assert_false(wf_field_next(&it));
    assert_false(wf_field_next(&it));
}

static void iteration_visits_only_the_chosen_member_of_a_oneof(void **state)
{
    Wf__Event e = WF__EVENT__INIT;
    Wf__NoteAdded note = WF__NOTE_ADDED__INIT;
    struct wf_field_iter it = wf_fields_of(&e.base);

    (void)state;
    e.what_case = WF__EVENT__WHAT_NOTE;
    e.note = &note;
    assert_true(wf_field_next(&it));
    assert_string_equal(it.field->name, "note");
    assert_false(wf_field_next(&it));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values_are_told_apart),
        cmocka_unit_test(fields_are_found_by_name),
        cmocka_unit_test(iteration_visits_texts_and_messages_that_are_set),
        cmocka_unit_test(iteration_visits_only_the_chosen_member_of_a_oneof),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
