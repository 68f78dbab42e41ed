// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "config/code/diff.h"
#include "proto/kinds.h"
#include "proto/traits.h"
#include "state/core/methods.h"

static struct wf_setup *model;

static struct wf_setup *setup_of(const char *text)
{
    struct wf_setup *s = wf_setup_like(model);
    wf_setup_read(s, "f", (const uint8_t *)text, strlen(text));
    return s;
}

static void each_kind_has_a_section(void **state)
{
    (void)state;
#define KIND(Kind, Kinds, kind, ...)                                                               \
    assert_string_equal(wf_setup_section(model, &wf__##kind##__descriptor)->list_method,           \
                        WF_METHOD_PATH(Kind, List##Kinds));                                        \
    assert_true(wf_field_has(                                                                      \
        &wf__##kind##__descriptor,                                                                 \
        protobuf_c_message_descriptor_get_field_by_name(&wf__##kind##__descriptor, "revision"),    \
        WF_SET_BY_CLUSTER));
    WF_KINDS(KIND, )
}

static void a_fault_names_file_and_line(void **state)
{
    static const char *const cases[][2] = {
        {"\ntems: []", "f:2: there is no section"},
        {"teams:\n", "f:1: teams takes a list"},
        {"teams:\n- name: a\n  chat_channel: #a\n", "f:3: chat_channel has no value"},
        {"teams:\n- name: a\n  name: b", "f:3: name is given twice"},
        {"teams:\n- name: a\n---\nteams:\n- name: a", "f:5: team a is in f:2 already"},
        {"teams:\n- members: a", "f:2: members takes a list"},
        {"teams:\n- revision: 1", "f:2: revision is set by the cluster"},
        {"teams:\n- {}", "f:2: this team has no name"},
        {"teams:\n- name: \"a\\0\"", "f:2: name has a NUL"},
        {"teams:\n\n- name: \xff", "f:3: invalid YAML"},
        {"teams: &a [*a]", "f:1: fields belong here"},
        {"policies:\n- steps:\n  - wait: 5", "f:3: steps[0].wait is \"5\", and must be a time"},
        {"silences:\n- ends_at: 2027-02-30 09:00Z", "f:2: ends_at is \"2027-02-30"},
        {"silences:\n- ends_at: 2027-02-03 09:00", "f:2: ends_at is \"2027-02-03"},
        {"silences:\n- hours: [sat,sun 9:00-17:00]", "f:2: hours is ambiguous"},
        {"silences:\n- hours: 9-5", "f:2: hours[0] is \"9-5\""},
        {"policies:\n- repeats: -1", "f:2: repeats is \"-1\""},
        {"users:\n- role: boss", "f:2: role is \"boss\", and must be one of viewer, "},
    };
    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        struct wf_setup *s = setup_of(cases[i][0]);
        const char *said = s->remarks->len == 1 ? s->remarks->pdata[0] : "not one fault";
        if (!g_str_has_prefix(said, cases[i][1]))
            fail_msg("%s: %s", cases[i][1], said);
        wf_setup_free(s);
    }
}

static void a_dense_file_is_refused_before_it_is_loaded(void **state)
{
    GString *text = g_string_new("teams: [");
    (void)state;
    for (int i = 0; i < 3000000; i++)
        g_string_append(text, "a,");
    struct wf_setup *s = setup_of(g_string_append(text, "]")->str);
    assert_int_equal(s->remarks->len, 1);
    assert_non_null(strstr(s->remarks->pdata[0], "more than 3,000,000 keys and values"));
    wf_setup_free(s);
    g_string_free(text, TRUE);
}

static void what_is_written_is_what_was_read(void **state)
{
    static const char text[] = "policies:\n"
                               "  - name: \"no\"\n"
                               "    display_name: \"Zoë: \\\"\\\\ \\u000A\\u2028 \"\n"
                               "    steps:\n"
                               "      - {}\n"
                               "      - users: [a, \"1\", \"null\"]\n"
                               "        wait: 90m\n"
                               "      - wait: 1.500s\n"
                               "    repeats: 0\n";
    struct wf_setup *s = setup_of(text);
    g_autoptr(GString) out = g_string_new("");
    (void)state;
    wf_setup_write(s, wf_setup_section(s, &wf__policy__descriptor), out);
    assert_string_equal(out->str, text);
    wf_setup_free(s);
}

static void a_diff_keeps_managers_and_roles_and_prunes_given_sections(void **state)
{
    struct wf_setup *cluster = setup_of("teams: [{name: a, manager: m, members: [x]}, {name: b}]\n"
                                        "users: [{name: m, role: admin}, {name: x}]\n"
                                        "services: [{name: s}]");
    struct wf_setup *files = setup_of("teams: [{name: a, members: [z]}]\nusers: [{name: m}]\n"
                                      "overrides: [{user: m, ends_at: '1970-01-01T00:00:01Z'}]");
    struct wf_diff d;
    (void)state;
    wf_diff_make(&d, files, cluster, true, 1000);
    assert_string_equal(d.text->str, "~ team a\n      manager: m\n-     members: [x]\n"
                                     "+     members: [z]\n\n- team b\n\n");
    wf_diff_free(&d);
    wf_setup_free(files);
    wf_setup_free(cluster);
}

static void a_diff_knows_that_a_renamed_site_is_deleted(void **state)
{
    struct wf_setup *cluster = setup_of("sites: [{name: a}]");
    struct wf_setup *files = setup_of("sites: [{name: b}]");
    struct wf_diff d;
    (void)state;
    for (int prune = 0; prune < 2; prune++) {
        wf_diff_make(&d, files, cluster, prune, 1000);
        assert_int_equal(d.site_deleted, prune);
        wf_diff_free(&d);
    }
    wf_setup_free(files);
    wf_setup_free(cluster);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_kind_has_a_section),
        cmocka_unit_test(a_fault_names_file_and_line),
        cmocka_unit_test(what_is_written_is_what_was_read),
        cmocka_unit_test(a_diff_keeps_managers_and_roles_and_prunes_given_sections),
        cmocka_unit_test(a_dense_file_is_refused_before_it_is_loaded),
        cmocka_unit_test(a_diff_knows_that_a_renamed_site_is_deleted),
    };
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;
    if (wf_schema_new(&source, &schema, NULL) != WF_OK)
        return 1;
    model = wf_setup_new(schema);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_setup_free(model);
    wf_schema_free(schema);
    return failed;
}
