// SPDX-License-Identifier: Apache-2.0
// The CLI, files and Terraform give a new resource of every kind the same defaults. system.defaults checks the console.
#include "check.h"

#include <string.h>

#include "cli/core/input/request_defaults.h"
#include "config/code/diff.h"
#include "config/terraform/lifecycle.h"
#include "proto/fields.h"
#include "proto/traits.h"

#define URL "https://shop.example/"

static struct wf_tf_catalog *catalog;

static bool is_probe(const struct wf_section *s)
{
    return s->type == &wf__probe__descriptor;
}

// These return the YAML of a resource that has only a name.

static char *from_file(const struct wf_section *s)
{
    struct wf_setup *files = wf_setup_like(catalog->setup), *empty = wf_setup_like(files);
    g_autofree char *file =
        g_strdup_printf("%s: [{name: x%s}]", s->name, is_probe(s) ? ", url: '" URL "'" : "");
    struct wf_diff d;
    wf_setup_read(files, "f", (const uint8_t *)file, strlen(file));
    wf_diff_make(&d, files, empty, false, 0);
    char *text = wf_setup_text(files, wf_setup_find(files, s->type, "x"));
    wf_diff_free(&d);
    wf_setup_free(empty);
    wf_setup_free(files);
    return text;
}

static char *from_terraform(const struct wf_section *s)
{
    g_autofree char *type = g_strconcat("watchfire_", s->word, NULL);
    struct wf_tf_provider provider = {.catalog = catalog};
    struct wf_tf_op op;
    wf_tf_op_begin(&op, &provider);
    op.type = wf_tf_find_type(catalog->resources, type);
    json_t *config = json_pack("{ssss*}", "name", "x", "url", is_probe(s) ? URL : NULL);
    json_t *planned = wf_tf_plan(&op, NULL, wf_tf_keep(&op, config), NULL);
    char *text = wf_setup_text(catalog->setup, wf_tf_message(&op, s->type, planned));
    wf_tf_op_end(&op);
    return text;
}

static char *from_command(const struct wf_cli_command *c, const struct wf_section *s)
{
    const struct wf_cli_args args = {.command = c};
    g_autofree char *name = g_strconcat(s->word, ".name", NULL);
    ProtobufCMessage *request;
    assert_int_equal(wf_cli_request_build(&args, NULL, &request, NULL), WF_OK);
    assert_int_equal(wf_cli_request_set(request, name, WF_PARAM_STRING, "x", NULL), WF_OK);
    if (is_probe(s))
        assert_int_equal(wf_cli_request_set(request, "probe.url", WF_PARAM_STRING, URL, NULL),
                         WF_OK);
    assert_int_equal(wf_cli_request_defaults(&args, request, NULL), WF_OK);
    char *text = wf_setup_text(catalog->setup, wf_field_message(request, s->word));
    protobuf_c_message_free_unpacked(request, NULL);
    return text;
}

// A flag's help ends with its default, as an export spells it.
static void check_help(const struct wf_cli_command *c, const struct wf_section *s, const char *yaml)
{
    for (const struct wf_cli_param *p = c->params; p->name; p++) {
        const char *dot = p->field && !p->off ? strchr(p->field, '.') : NULL;
        if (!dot || !wf_field_properties(s->type, dot + 1).initial)
            continue;
        g_autofree char *key = g_strconcat("\n", dot + 1, ": ", NULL);
        const char *value = strstr(yaml, key) + strlen(key);
        g_autofree char *end = g_strdup_printf("(%.*s)", (int)strcspn(value, "\n"), value);
        if (!g_str_has_suffix(p->help, strcmp(end, "(true)") == 0 ? "(on)" : end))
            fail_msg("the help of %s --%s must end with %s", c->noun, p->name, end);
    }
}

static void every_interface_has_the_same_defaults(void **state)
{
    const struct wf_setup *model = catalog->setup;
    const struct wf_cli_command *c;
    (void)state;
    for (const struct wf_section *s = model->sections; s < model->sections + model->n; s++) {
        if (!s->list_method || s->single || s->type == &wf__user__descriptor)
            continue;
        g_autofree char *method = g_strconcat("Create", s->type->short_name, NULL);
        g_autofree char *file = from_file(s);
        g_autofree char *terraform = from_terraform(s);
        assert_string_equal(terraform, file);
        for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
            if (g_strcmp0(c->method, method) != 0)
                continue;
            g_autofree char *command = from_command(c, s);
            assert_string_equal(command, file);
            check_help(c, s, file);
        }
    }
}

static void a_new_policy_repeats_twice(void **state)
{
    g_autofree char *text = from_file(wf_setup_section(catalog->setup, &wf__policy__descriptor));
    (void)state;
    assert_string_equal(text, "name: x\nrepeats: 2\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_interface_has_the_same_defaults),
        cmocka_unit_test(a_new_policy_repeats_twice),
    };
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;
    if (wf_schema_new(&source, &schema, NULL) != WF_OK)
        return 1;
    catalog = wf_tf_catalog_new(schema);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_tf_catalog_free(catalog);
    wf_schema_free(schema);
    return failed;
}
