// SPDX-License-Identifier: Apache-2.0
// Replacing every comment of the .proto files changes only descriptions. The linker sends calls of
// wf_schema_embedded() to this file.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "api/mcp/tools.h"
#include "config/code/json_schema.h"
#include "net/rpc/openapi.h"
#include "config/terraform/drivers.h"
#include "config/terraform/export.h"

static struct wf_schema_source source;

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names
struct wf_schema_source __real_wf_schema_embedded(void);
struct wf_schema_source __wrap_wf_schema_embedded(void);
struct wf_schema_source __wrap_wf_schema_embedded(void)
{
    return source.set ? source : __real_wf_schema_embedded();
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

static void replace_comments(struct wf_arena *a, const char *comment)
{
    char *text = wf_arena_text(a, comment);
    source = __real_wf_schema_embedded();
    Google__Protobuf__FileDescriptorSet *set = wf_arena_unpack(
        a, &google__protobuf__file_descriptor_set__descriptor, source.len, source.set);
    for (size_t i = 0; i < set->n_file; i++) {
        const Google__Protobuf__SourceCodeInfo *info = set->file[i]->source_code_info;
        for (size_t k = 0; k < info->n_location; k++) {
            Google__Protobuf__SourceCodeInfo__Location *l = info->location[k];
            l->leading_comments = l->leading_comments ? text : NULL;
            l->trailing_comments = l->trailing_comments ? text : NULL;
        }
    }
    uint8_t *packed = wf_arena_alloc(a, protobuf_c_message_get_packed_size(&set->base));
    source.len = protobuf_c_message_pack(&set->base, packed);
    source.set = packed;
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the messages
static json_t *attributes_of(const struct wf_tf_attribute *list)
{
    json_t *all = json_object();
    for (const struct wf_tf_attribute *a = list; a; a = a->next)
        json_object_set_new(all, a->name,
                            json_pack("{ss si si sb so}", "description", a->description, "flags",
                                      (int)a->flags, "shape", (int)a->shape, "list", a->list,
                                      "nested", attributes_of(a->nested)));
    return all;
}

// Returns each type's attributes, and those whose change deletes secrets.
static json_t *types_of(const struct wf_tf_catalog *c, const struct wf_tf_type *list)
{
    struct wf_tf_provider provider = {.catalog = c};
    struct wf_tf_op op;
    json_t *all = json_object();
    wf_tf_op_begin(&op, &provider);
    for (op.type = list; op.type; op.type = op.type->next) {
        json_t *losing = json_array();
        for (const struct wf_tf_attribute *a = op.type->attributes; a; a = a->next)
            if (wf_tf_loses_secrets(
                    &op, wf_tf_keep(&op, json_object()),
                    wf_tf_keep(&op, json_pack("{ss}", a->name, "https://a.example"))))
                json_array_append_new(losing, json_string(a->name));
        json_object_set_new(all, op.type->name,
                            json_pack("[oo]", attributes_of(op.type->attributes), losing));
    }
    wf_tf_op_end(&op);
    return all;
}

// Returns what apply says of a file, and the file's export as YAML and HCL.
static json_t *exports_of(const struct wf_tf_catalog *c)
{
    static const char file[] = "teams:\n- name: a\n  members: [ada]\n  revision: 3\n"
                               "schedules:\n- name: b\n  layers:\n  - name: c\n    moved: 2\n";
    const Wf__ListRoutingKeysResponse keys = WF__LIST_ROUTING_KEYS_RESPONSE__INIT;
    struct wf_setup *s = wf_setup_like(c->setup);
    g_autoptr(GString) text = g_string_new("");
    wf_setup_read(s, "f", (const uint8_t *)file, strlen(file));
    for (unsigned i = 0; i < s->remarks->len; i++)
        g_string_append(text, s->remarks->pdata[i]);
    Wf__Team *team = wf_arena_message(&s->arena, &wf__team__descriptor);
    team->name = "stored";
    team->revision = 7;
    wf_setup_add(s, &team->base);
    for (size_t i = 0; i < s->n; i++)
        wf_setup_write(s, &s->sections[i], text);
    wf_tf_export(c, s, &keys, text, text);
    wf_setup_free(s);
    return json_string(text->str);
}

static json_t *interfaces(void)
{
    const struct wf_schema_source embedded = __wrap_wf_schema_embedded();
    struct wf_schema *schema;
    json_t *tools = json_array();
    if (wf_schema_new(&embedded, &schema, NULL) != WF_OK)
        return tools;
    for (size_t i = 0; wf_mcp_tool_at(i); i++)
        json_array_append_new(tools, json_deep_copy(wf_mcp_tool_definition(wf_mcp_tool_at(i))));
    struct wf_tf_catalog *c = wf_tf_catalog_new(schema);
    return json_pack("{so so so so so so}", "OpenAPI", wf_openapi_document(true), "MCP", tools,
                     "JSON Schema", wf_setup_json_schema(schema), "Terraform resources",
                     types_of(c, c->resources), "Terraform data sources",
                     types_of(c, c->data_sources), "export", exports_of(c));
}

// Uses a child process, because the MCP tools are built only once. comment NULL keeps the comments.
static json_t *interfaces_with(const char *comment)
{
    FILE *f = tmpfile();
    int status = 0;
    assert_non_null(f);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        struct wf_arena a;
        wf_arena_init_sure(&a);
        if (comment)
            replace_comments(&a, comment);
        _exit(json_dumpf(interfaces(), f, JSON_COMPACT) != 0 || fflush(f) != 0);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
    assert_int_equal(fseek(f, 0, SEEK_SET), 0);
    json_t *all = json_loadf(f, 0, NULL);
    assert_int_equal(fclose(f), 0);
    assert_int_equal(json_object_size(all), 6);
    return all;
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the documents
static void remove_descriptions(json_t *value)
{
    if (json_is_string(json_object_get(value, "description")))
        json_object_del(value, "description");
    for (size_t i = 0; i < json_array_size(value); i++)
        remove_descriptions(json_array_get(value, i));
    for (void *it = json_object_iter(value); it; it = json_object_iter_next(value, it))
        remove_descriptions(json_object_iter_value(it));
}

static void comments_change_only_descriptions(void **state)
{
    static const char *const comments[] = {
        " Nonsense.\n", " Set by the cluster.\n",
        " \"nonsense\". Required. 1 to 9 bytes. Never changes. Changing it deletes the secret.\n"};
    json_auto_t *real = interfaces_with(NULL), *bare = json_deep_copy(real);
    unsigned faults = 0;
    (void)state;
    remove_descriptions(bare);
    for (size_t i = 0; i < G_N_ELEMENTS(comments); i++) {
        json_auto_t *changed = interfaces_with(comments[i]);
        for (void *it = json_object_iter(changed); it; it = json_object_iter_next(changed, it)) {
            const char *name = json_object_iter_key(it);
            json_t *part = json_object_iter_value(it);
            // The replacement has reached each part that has descriptions.
            assert_true(json_is_string(part) || !json_equal(part, json_object_get(real, name)));
            remove_descriptions(part);
            if (!json_equal(part, json_object_get(bare, name))) {
                print_error("%s changes if all comments are:%s", name, comments[i]);
                faults++;
            }
        }
    }
    assert_int_equal(faults, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(comments_change_only_descriptions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
