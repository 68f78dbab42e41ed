// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "proto/traits.h"
#include "watchfire/v1/log.pb-c.h"
#include "watchfire/v1/team.pb-c.h"

extern const ProtobufCMessageDescriptor *const wf_message_types[];

// True if one of these messages has the field.
static bool exists(const char *messages, const char *field)
{
    const struct wf_trait_row row = {.messages = messages, .fields = field};
    for (const ProtobufCMessageDescriptor *const *m = wf_message_types; *m; m++)
        for (unsigned i = 0; i < (*m)->n_fields; i++)
            if (strcmp((*m)->package_name, "watchfire.v1") == 0 &&
                wf_trait_row_matches(&row, *m, &(*m)->fields[i]))
                return true;
    return false;
}

static void every_row_names_real_fields(void **state)
{
    char message[64], field[64];
    int n, k;
    (void)state;
    for (const struct wf_trait_row *row = wf_trait_rows; row->fields; row++) {
        assert_true(row->traits || row->example);
        for (const char *m = row->messages; sscanf(m, "%63s%n", message, &n) == 1; m += n)
            for (const char *f = row->fields; sscanf(f, "%63s%n", field, &k) == 1; f += k)
                if (!exists(message + (*message == '-'), field))
                    fail_msg("proto/traits.c names %s.%s, which does not exist", message, field);
    }
}

static bool matches(const char *messages, const char *fields, const ProtobufCMessageDescriptor *m)
{
    const struct wf_trait_row row = {.messages = messages, .fields = fields};
    return wf_trait_row_matches(&row, m,
                                protobuf_c_message_descriptor_get_field_by_name(m, "name"));
}

static void rows_match_whole_words_classes_and_exclusions(void **state)
{
    const ProtobufCMessageDescriptor *team = &wf__team__descriptor;
    const ProtobufCMessageDescriptor *request = &wf__delete_team_request__descriptor;
    (void)state;
    assert_true(matches("Teams Team", "display_name name", team));
    assert_false(matches("Teams MyTeam", "name", team));
    assert_false(matches("Team", "display_name names", team));
    assert_true(matches("resources", "name", team));
    assert_true(matches("non-requests", "name", team));
    assert_false(matches("requests", "name", team));
    assert_false(matches("resources -Team", "name", team));
    assert_false(matches("resources", "name", &wf__actor__descriptor));
    assert_true(matches("requests", "name", request));
    assert_false(matches("resources non-requests", "name", request));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_row_names_real_fields),
        cmocka_unit_test(rows_match_whole_words_classes_and_exclusions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
