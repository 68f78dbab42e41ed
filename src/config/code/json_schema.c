// SPDX-License-Identifier: Apache-2.0
#include "config/code/json_schema.h"

#include "base/assert.h"
#include "config/code/defaults.h"
#include "config/code/runbook_files.h"
#include "config/code/setup.h"
#include "proto/names.h"
#include "proto/traits.h"
#include "net/rpc/descriptions.h"

struct generator {
    json_t *comments, *definitions;
    struct wf_arena *arena;
};

static json_t *described(const struct generator *g, json_t *schema, const char *name)
{
    json_t *comment = json_object_get(g->comments, name);
    if (comment)
        json_object_set(schema, "description", comment);
    return schema;
}

static json_t *enum_schema(const ProtobufCEnumDescriptor *e)
{
    json_t *values = json_array();
    for (unsigned i = 1; i < e->n_values; i++) {
        g_autofree char *name = g_ascii_strdown(wf_enum_name(e, e->values[i].value), -1);
        json_array_append_new(values, json_string(name));
        if (strchr(name, '_'))
            json_array_append_new(values, json_string(g_strdelimit(name, "_", '-')));
    }
    return json_pack("{so}", "enum", values);
}

static json_t *message_schema(struct generator *g, const ProtobufCMessageDescriptor *d);

static json_t *value_schema(struct generator *g, const ProtobufCFieldDescriptor *f)
{
    if (f->descriptor == &google__protobuf__duration__descriptor)
        return json_pack("{ss s[sss]}", "type", "string", "examples", "90s", "10m", "8h");
    if (f->descriptor == &google__protobuf__timestamp__descriptor)
        return json_pack("{ss s[s]}", "type", "string", "examples", "2027-01-04T09:00:00Z");
    switch (f->type) {
    case PROTOBUF_C_TYPE_MESSAGE:
        return message_schema(g, f->descriptor);
    case PROTOBUF_C_TYPE_ENUM:
        return enum_schema(f->descriptor);
    case PROTOBUF_C_TYPE_BOOL:
        return json_pack("{ss}", "type", "boolean");
    case PROTOBUF_C_TYPE_STRING: // an editor takes an unquoted +15551230100 for a number
    case PROTOBUF_C_TYPE_BYTES:
        return json_pack("{s[ss]}", "type", "string", "number");
    default:
        return f->type <= PROTOBUF_C_TYPE_SFIXED64
                   ? json_pack("{ss}", "type", "integer")
                   : json_pack("{ss si}", "type", "integer", "minimum", 0);
    }
}

static json_t *list_of(json_t *items)
{
    return json_pack("{ss so}", "type", "array", "items", items);
}

static json_t *or_string(json_t *schema)
{
    return json_pack("{s[o{ss}]}", "anyOf", schema, "type", "string");
}

static json_t *field_schema(struct generator *g, const ProtobufCFieldDescriptor *f)
{
    json_t *value = value_schema(g, f);
    if (f->label != PROTOBUF_C_LABEL_REPEATED)
        return value;
    // These can also be written as "mon-fri 09:00-17:00".
    if (f->descriptor == &wf__hours__descriptor || f->descriptor == &wf__weekday__descriptor)
        return or_string(list_of(or_string(value)));
    return list_of(value);
}

static void define(struct generator *g, const ProtobufCMessageDescriptor *d)
{
    json_t *fields = json_object();
    json_t *object = json_pack("{ss sb so}", "type", "object", "additionalProperties", false,
                               "properties", fields);
    json_object_set_new(g->definitions, d->name, described(g, object, d->name));
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        g_autofree char *name = g_strconcat(d->name, ".", f->name, NULL);
        const char *comment = json_string_value(json_object_get(g->comments, name));
        const char *initial = wf_field_properties(d, f->name).initial;
        if (comment && initial)
            json_object_set_new(g->comments, name,
                                json_string(wf_default_describe(g->arena, comment, initial)));
        if (!wf_field_has(d, f, WF_SET_BY_CLUSTER) || wf_field_has(d, f, WF_IN_FILES))
            json_object_set_new(fields, f->name, described(g, field_schema(g, f), name));
    }
    if (d == &wf__runbook__descriptor)
        json_object_set_new(fields, WF_BODY_FILE,
                            json_pack("{ss ss}", "type", "string", "description",
                                      "A Markdown file with the body, relative to this file."));
}

static json_t *message_schema(struct generator *g, const ProtobufCMessageDescriptor *d)
{
    if (!json_object_get(g->definitions, d->name))
        define(g, d);
    return json_pack("{ss+}", "$ref", "#/definitions/", d->name);
}

json_t *wf_setup_json_schema(const struct wf_schema *schema)
{
    struct wf_setup *s = wf_setup_new(schema);
    json_auto_t *comments = wf_schema_descriptions(schema);
    json_t *sections = json_object();
    struct generator g = {comments, json_object(), &s->arena};
    WF_ASSERT(comments);
    for (const struct wf_section *c = s->sections; c < s->sections + s->n; c++) {
        json_t *item = message_schema(&g, c->type);
        if (!c->single && protobuf_c_message_descriptor_get_field_by_name(c->type, "name"))
            json_object_set_new(json_object_get(g.definitions, c->type->name), "required",
                                json_pack("[s]", "name"));
        json_object_set_new(sections, c->name, c->single ? item : list_of(item));
    }
    wf_setup_free(s);
    return json_pack("{ss ss s[ss] sb so so}", "$schema", "http://json-schema.org/draft-07/schema#",
                     "title", "Watchfire configuration", "type", "object", "null",
                     "additionalProperties", false, "properties", sections, "definitions",
                     g.definitions);
}
