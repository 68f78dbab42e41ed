// SPDX-License-Identifier: Apache-2.0
// jansson's constructors and setters accept NULL and then fail, so errors propagate to put().
#include "net/rpc/openapi.h"

#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/limits/api.h"
#include "base/version.h"
#include "proto/traits.h"
#include "net/rpc/descriptions.h"
#include "net/rpc/method.h"
#include "net/rpc/openapi_example.h"
#include "net/rpc/schema.h"

#define PACKAGE "watchfire.v1."

enum { NAME_SIZE = 512 };

struct builder {
    const struct wf_schema *schema;
    json_t *root, *comments, *schemas, *paths, *tags;
    bool failed;
};

static void put(struct builder *b, json_t *object, const char *key, json_t *value)
{
    b->failed |= json_object_set_new(object, key, value) != 0;
}

static bool is_public(const char *name)
{
    return strncmp(name, PACKAGE, strlen(PACKAGE)) == 0;
}

static const char *short_name(const char *name)
{
    return is_public(name) ? name + strlen(PACKAGE) : name;
}

// Returns the comment on a type, or on its member if that is not "".
static const char *comment_on(const struct builder *b, const char *type, const char *member)
{
    char name[NAME_SIZE];
    snprintf(name, sizeof name, "%s%s%s", type, *member ? "." : "", member);
    return is_public(name) ? wf_json_text_at(b->comments, name) : "";
}

static json_t *reference(const char *name)
{
    return json_pack("{s:s+}", "$ref", "#/components/schemas/", short_name(name));
}

static json_t *scalar(const char *type, const char *format)
{
    return json_pack("{s:s, s:s*}", "type", type, "format", format);
}

static json_t *enum_schema(struct builder *b, const ProtobufCEnumDescriptor *e)
{
    if (json_object_get(b->schemas, short_name(e->name)))
        return reference(e->name);
    WF_SCOPED_BUF(text, WF_JSON_MAX);
    json_t *values = json_array();
    wf_buf_printf(&text, "%s\n", comment_on(b, e->name, ""));
    for (unsigned i = 0; i < e->n_values; i++) {
        const char *value = e->values[i].name;
        b->failed |= json_array_append_new(values, json_string(value)) != 0;
        wf_buf_printf(&text, "\n- `%s`: %s", value, comment_on(b, e->package_name, value));
    }
    put(b, b->schemas, short_name(e->name),
        json_pack("{s:s, s:o, s:s}", "type", "string", "enum", values, "description",
                  wf_buf_text(&text)));
    return reference(e->name);
}

static json_t *message_schema(struct builder *b, const struct wf_type *type);

static json_t *value_schema(struct builder *b, const struct wf_field *f)
{
    switch (f->c->type) {
    case PROTOBUF_C_TYPE_MESSAGE:
        return message_schema(b, f->type);
    case PROTOBUF_C_TYPE_ENUM:
        return enum_schema(b, f->c->descriptor);
    case PROTOBUF_C_TYPE_STRING:
        return scalar("string", NULL);
    case PROTOBUF_C_TYPE_BYTES:
        return scalar("string", "byte");
    case PROTOBUF_C_TYPE_BOOL:
        return scalar("boolean", NULL);
    case PROTOBUF_C_TYPE_FLOAT:
    case PROTOBUF_C_TYPE_DOUBLE:
        return scalar("number", "double");
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_SINT32:
    case PROTOBUF_C_TYPE_SFIXED32:
        return scalar("integer", "int32");
    case PROTOBUF_C_TYPE_UINT32:
    case PROTOBUF_C_TYPE_FIXED32:
        return scalar("integer", "int64");
    default: // 64-bit integers are strings in JSON
        return json_pack("{s:s, s:s}", "type", "string", "pattern", "^-?[0-9]+$");
    }
}

static json_t *field_schema(struct builder *b, const struct wf_field *f)
{
    if (f->map)
        return json_pack("{s:s, s:o}", "type", "object", "additionalProperties",
                         value_schema(b, &f->type->fields[1]));
    json_t *value = value_schema(b, f);
    if (f->c->label == PROTOBUF_C_LABEL_REPEATED)
        return json_pack("{s:s, s:o}", "type", "array", "items", value);
    // OpenAPI 3.0 ignores a description beside $ref.
    return json_object_get(value, "$ref") ? json_pack("{s:[o]}", "allOf", value) : value;
}

static json_t *message_schema(struct builder *b, const struct wf_type *type)
{
    const char *name = type->c->name;
    if (type->well_known == WF_WK_TIMESTAMP)
        return scalar("string", "date-time");
    if (type->well_known != WF_WK_NONE)
        return json_pack("{s:s, s:s}", "type", "string", "example",
                         type->well_known == WF_WK_DURATION ? "90s" : "displayName,manager");
    if (json_object_get(b->schemas, short_name(name)))
        return reference(name);
    json_t *properties = json_object();
    json_auto_t *required = json_array();
    put(b, b->schemas, short_name(name),
        json_pack("{s:s, s:s, s:O}", "type", "object", "description", comment_on(b, name, ""),
                  "properties", properties));
    for (unsigned i = 0; !b->failed && i < type->c->n_fields; i++) {
        const struct wf_field *f = &type->fields[i];
        const char *comment = comment_on(b, name, f->c->name);
        json_t *field = field_schema(b, f);
        put(b, field, "description", json_string(comment));
        if (wf_field_has(type->c, f->c, WF_SET_BY_CLUSTER) &&
            !wf_field_has(type->c, f->c, WF_SENT_BACK))
            put(b, field, "readOnly", json_true());
        if (wf_field_has(type->c, f->c, WF_REQUIRED))
            b->failed |= json_array_append_new(required, json_string(f->json)) != 0;
        put(b, properties, f->json, field);
    }
    if (json_array_size(required) > 0)
        put(b, json_object_get(b->schemas, short_name(name)), "required", json_incref(required));
    json_decref(properties);
    return reference(name);
}

static json_t *content(json_t *schema)
{
    return json_pack("{s:{s:o}}", "application/json", "schema", schema);
}

static json_t *response(const char *description, json_t *schema)
{
    return json_pack("{s:s, s:o}", "description", description, "content", content(schema));
}

// Keeps the tags sorted by name.
static void add_tag(struct builder *b, const char *service)
{
    size_t i = 0;
    for (; i < json_array_size(b->tags); i++) {
        int order =
            strcmp(wf_json_text_at(json_array_get(b->tags, i), "name"), short_name(service));
        if (order == 0)
            return;
        if (order > 0)
            break;
    }
    json_t *tag = json_pack("{s:s, s:s}", "name", short_name(service), "description",
                            comment_on(b, service, ""));
    b->failed |= json_array_insert_new(b->tags, i, tag) != 0;
}

// Most requests and responses have only a token comment.
static void name_after_method(struct builder *b, json_t *message, const char *role,
                              const struct wf_method *m)
{
    enum { TOKEN_MAX = 16 };
    json_t *schema = wf_openapi_resolve(b->root, message);

    if (strlen(wf_json_text_at(schema, "description")) <= TOKEN_MAX)
        put(b, schema, "description", json_sprintf("The %s of %s.", role, m->name));
}

static void add_method(struct builder *b, const struct wf_method *m)
{
    const struct wf_type *type = wf_schema_type(b->schema, m->request);
    json_t *request = message_schema(b, type);
    json_t *result = message_schema(b, wf_schema_type(b->schema, m->response));
    name_after_method(b, request, "request", m);
    name_after_method(b, result, "response", m);
    json_t *success = response("Success", result);
    json_t *failure = response("Error", reference("ApiError"));
    json_t *post = json_object();
    json_t *example = wf_openapi_example(b->root, request, type);
    json_t *body = content(request);

    add_tag(b, m->service);
    put(b, json_object_get(body, "application/json"), "example", example);
    if (m->server_streaming)
        put(b, post, "x-stream", json_true());
    put(b, post, "operationId", json_sprintf("%s_%s", short_name(m->service), m->name));
    put(b, post, "tags", json_pack("[s]", short_name(m->service)));
    put(b, post, "summary", json_string(m->name));
    put(b, post, "description", json_string(comment_on(b, m->service, m->name)));
    put(b, post, "requestBody", json_pack("{s:b, s:o}", "required", 1, "content", body));
    put(b, post, "responses", json_pack("{s:o, s:o}", "200", success, "default", failure));
    put(b, b->paths, m->path, json_pack("{s:o}", "post", post));
}

// The body that wf_connect_error_put() writes.
static json_t *error_schema(struct builder *b)
{
    json_t *debug = message_schema(b, wf_schema_find(b->schema, PACKAGE "ErrorDetail"));
    json_t *detail =
        json_pack("{s:s, s:{s:o, s:o, s:o}}", "type", "object", "properties", "type",
                  scalar("string", NULL), "value", scalar("string", NULL), "debug", debug);
    json_t *details = json_pack("{s:s, s:o}", "type", "array", "items", detail);
    const char *about = "A failed call. `code` is a gRPC status in lower case, `message` is for "
                        "people, and `details[0].debug.reason` is for programs.";
    return json_pack("{s:s, s:s, s:{s:o, s:o, s:o}}", "type", "object", "description", about,
                     "properties", "code", scalar("string", NULL), "message",
                     scalar("string", NULL), "details", details);
}

static json_t *build(const struct wf_schema *schema, bool streams)
{
    static const char about[] =
        "Each method is a POST with a JSON body. Responses omit fields that have their default "
        "value. Streaming methods need gRPC or Connect and are not listed.";
    json_auto_t *root = json_pack("{s:s}", "openapi", "3.0.3");
    json_auto_t *comments = wf_schema_descriptions(schema);
    struct builder b = {schema, root, comments, json_object(), json_object(), json_array(), false};
    struct wf_method_table *methods = wf_method_table_new(schema);

    json_t *bearer = json_pack("{s:{s:s, s:s}}", "token", "type", "http", "scheme", "bearer");
    put(&b, root, "info",
        json_pack("{s:s, s:s, s:s}", "title", "Watchfire", "version", WF_VERSION, "description",
                  about));
    put(&b, root, "security", json_pack("[{s:[]}]", "token"));
    put(&b, root, "tags", b.tags);
    put(&b, root, "paths", b.paths);
    put(&b, root, "components",
        json_pack("{s:o, s:o}", "securitySchemes", bearer, "schemas", b.schemas));
    b.failed |= !methods || !comments;
    for (size_t i = 0; !b.failed && wf_method_at(methods, i); i++) {
        const struct wf_method *m = wf_method_at(methods, i);
        if (is_public(m->service) && !m->client_streaming && (streams || !m->server_streaming))
            add_method(&b, m);
    }
    if (!b.failed)
        put(&b, b.schemas, "ApiError", error_schema(&b));
    wf_method_table_free(methods);
    return b.failed ? NULL : json_incref(root);
}

json_t *wf_openapi_document(bool streams)
{
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;
    struct wf_err err;

    if (wf_schema_new(&source, &schema, &err) != WF_OK)
        return NULL;
    json_t *document = build(schema, streams);
    wf_schema_free(schema);
    return document;
}

// --- reading the document ---

json_t *wf_json_at(const json_t *value, const char *const *keys)
{
    json_t *found = json_object_get(value, *keys);
    while (*++keys)
        found = json_object_get(found, *keys);
    return found;
}

const char *wf_json_text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text ? text : "";
}

const char *wf_openapi_type_name(const json_t *schema)
{
    const json_t *wrapped = json_array_get(json_object_get(schema, "allOf"), 0);
    const char *slash = strrchr(wf_json_text_at(wrapped ? wrapped : schema, "$ref"), '/');
    return slash ? slash + 1 : NULL;
}

json_t *wf_openapi_resolve(const json_t *document, json_t *schema)
{
    const char *name = wf_openapi_type_name(schema);
    return name ? WF_JSON_AT(document, "components", "schemas", name) : schema;
}

bool wf_openapi_requires(const json_t *object_schema, const char *property)
{
    const json_t *required = json_object_get(object_schema, "required");
    for (size_t i = 0; i < json_array_size(required); i++)
        if (strcmp(json_string_value(json_array_get(required, i)), property) == 0)
            return true;
    return false;
}
