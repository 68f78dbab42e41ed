// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/value.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "base/hash.h"
#include "base/result.h"
#include "base/text/span.h"
#include "base/text/value.h"
#include "domain/pager/normalize.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "net/rpc/json_time.h"
#include "watchfire/v1/hours.pb-c.h"

json_t *wf_tf_unknown(void)
{
    return json_real(0);
}

bool wf_tf_is_unknown(const json_t *value)
{
    return json_is_real(value);
}

bool wf_tf_has_unknown(json_t *value)
{
    for (size_t i = 0; i < json_array_size(value); i++)
        if (wf_tf_has_unknown(json_array_get(value, i)))
            return true;
    for (void *it = json_object_iter(value); it; it = json_object_iter_next(value, it))
        if (wf_tf_has_unknown(json_object_iter_value(it)))
            return true;
    return wf_tf_is_unknown(value);
}

const char *wf_tf_text(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text ? text : "";
}

bool wf_tf_flag(const json_t *object, const char *name)
{
    return json_object_get(object, name) == json_true();
}

static bool parse_time(const char *text, wf_unix_ms *out)
{
    struct wf_datetime t;
    if (!wf_parse_datetime(text, &t) || !t.has_offset)
        return false;
    *out = t.local_ms - t.offset_ms;
    return true;
}

wf_unix_ms wf_tf_time(const json_t *object, const char *name)
{
    wf_unix_ms time;
    return parse_time(wf_tf_text(object, name), &time) ? time : 0;
}

void wf_tf_set(json_t *object, const char *name, json_t *value)
{
    if (value)
        json_object_set(object, name, value);
    else
        json_object_del(object, name);
}

bool wf_tf_contains(const json_t *list, const char *text)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (g_strcmp0(json_string_value(json_array_get(list, i)), text) == 0)
            return true;
    return false;
}

const char *wf_tf_attribute_name(const char *field)
{
    if (strcmp(field, "depends_on") == 0)
        return "depends_on_services";
    return strcmp(field, "provider") == 0 ? "provider_name" : field;
}

// In a request or response, the field "provider" is a whole resource and keeps its name.
static const char *key_of(const ProtobufCFieldDescriptor *f)
{
    return wf_tf_is_nested(f) ? f->name : wf_tf_attribute_name(f->name);
}

bool wf_tf_is_nested(const ProtobufCFieldDescriptor *f)
{
    return f->type == PROTOBUF_C_TYPE_MESSAGE &&
           f->descriptor != &google__protobuf__duration__descriptor &&
           f->descriptor != &google__protobuf__timestamp__descriptor;
}

const char *wf_tf_enum_choices(struct wf_arena *a, const ProtobufCEnumDescriptor *e)
{
    const char *all = "one of";
    for (unsigned i = 1; i < e->n_values; i++) {
        g_autofree char *name = g_ascii_strdown(wf_enum_name(e, e->values[i].value), -1);
        all = wf_arena_printf(a, "%s%s %s", all, i > 1 ? "," : "", name);
    }
    return all;
}

static bool is_signed(const ProtobufCFieldDescriptor *f)
{
    return f->type <= PROTOBUF_C_TYPE_SFIXED64;
}

// --- from messages ---

static json_t *from_duration(const Google__Protobuf__Duration *d)
{
    char text[WF_JSON_TIME_SIZE];
    if (d->nanos == 0 && d->seconds > 0)
        return json_string(WF_SPAN_AS(wf_duration_ms(d), WF_SPAN_ONE_UNIT));
    return json_string(wf_json_duration((struct wf_json_time){d->seconds, d->nanos}, text));
}

static json_t *from_item(const ProtobufCFieldDescriptor *f, const void *at)
{
    const ProtobufCBinaryData *bytes = at;
    g_autofree char *text = NULL;
    char time[WF_RFC3339_SIZE];
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        return json_string(*(const char *const *)at);
    case PROTOBUF_C_TYPE_BOOL:
        return json_boolean(*(const protobuf_c_boolean *)at);
    case PROTOBUF_C_TYPE_ENUM:
        text = g_ascii_strdown(wf_enum_name(f->descriptor, *(const int *)at), -1);
        return json_string(text);
    case PROTOBUF_C_TYPE_BYTES:
        text = g_malloc(2 * bytes->len + 1);
        return json_string(wf_hex(bytes->data, bytes->len, text));
    case PROTOBUF_C_TYPE_MESSAGE:
        if (wf_tf_is_nested(f))
            return wf_tf_from_message(*(void *const *)at);
        if (f->descriptor == &google__protobuf__duration__descriptor)
            return from_duration(*(void *const *)at);
        return json_string(wf_rfc3339(wf_timestamp_ms(*(void *const *)at), time));
    default:
        if (wf_field_width(f) == sizeof(int64_t))
            return json_integer(*(const int64_t *)at);
        return is_signed(f) ? json_integer(*(const int32_t *)at)
                            : json_integer(*(const uint32_t *)at);
    }
}

static json_t *from_list(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    const char *items = G_STRUCT_MEMBER(const char *, m, f->offset);
    json_t *list = json_array();
    for (size_t i = 0; i < G_STRUCT_MEMBER(size_t, m, f->quantifier_offset); i++)
        json_array_append_new(list, from_item(f, items + i * wf_field_width(f)));
    return list;
}

json_t *wf_tf_from_message(const ProtobufCMessage *m)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;
    json_t *object = json_object();
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (wf_field_is_set(f, m))
            json_object_set_new(object, key_of(f),
                                f->label == PROTOBUF_C_LABEL_REPEATED
                                    ? from_list(f, m)
                                    : from_item(f, G_STRUCT_MEMBER_P(m, f->offset)));
    return object;
}

// --- to messages: functions that return a string return NULL, or what the value must be ---

static const char *to_number(struct wf_arena *a, const ProtobufCFieldDescriptor *f,
                             const json_t *value, void *at)
{
    bool wide = wf_field_width(f) == sizeof(int64_t);
    int64_t max = wide ? INT64_MAX : UINT32_MAX >> is_signed(f), min = is_signed(f) ? -max - 1 : 0;
    int64_t n = json_integer_value(value);
    if (!json_is_integer(value) || n < min || n > max)
        return wf_arena_printf(a, "a whole number from %" PRId64 " to %" PRId64, min, max);
    if (wide)
        *(int64_t *)at = n;
    else
        *(uint32_t *)at = (uint32_t)n;
    return NULL;
}

static const char *to_enum(struct wf_arena *a, const ProtobufCEnumDescriptor *e, const char *text,
                           int *at)
{
    int value = wf_parse_enum(e, text);
    if (value < 0 && !(e == &wf__weekday__descriptor && wf_parse_weekday(text, &value)))
        return wf_tf_enum_choices(a, e);
    *at = value;
    return NULL;
}

static const char *to_duration(struct wf_arena *a, const char *text, void **at)
{
    struct wf_json_time t;
    if (wf_json_duration_parse(text, &t) != WF_OK)
        return "a duration such as 90s, 10m, 8h or 30d";
    Google__Protobuf__Duration *d = *at =
        wf_arena_message(a, &google__protobuf__duration__descriptor);
    d->seconds = t.seconds;
    d->nanos = t.nanos;
    return NULL;
}

static const char *to_time(struct wf_arena *a, const char *text, void **at)
{
    wf_unix_ms time;
    if (!parse_time(text, &time))
        return "a time with Z or a UTC offset, such as 2026-12-24T18:00:00Z";
    *at = wf_arena_time(a, time);
    return NULL;
}

static const char *to_bytes(struct wf_arena *a, const char *text, ProtobufCBinaryData *at)
{
    at->len = strlen(text) / 2;
    at->data = wf_arena_calloc(a, at->len + 1, 1);
    return wf_unhex(text, at->data, at->len) == WF_OK ? NULL : "hexadecimal digits";
}

static const char *to_scalar(struct wf_arena *a, const ProtobufCFieldDescriptor *f,
                             const json_t *value, void *at)
{
    const char *text = json_is_string(value) ? json_string_value(value) : "";
    if (strlen(text) != json_string_length(value))
        return "text without NUL characters";
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        *(const char **)at = text;
        return NULL;
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)at = json_is_true(value);
        return NULL;
    case PROTOBUF_C_TYPE_ENUM:
        return to_enum(a, f->descriptor, text, at);
    case PROTOBUF_C_TYPE_BYTES:
        return to_bytes(a, text, at);
    case PROTOBUF_C_TYPE_MESSAGE:
        return f->descriptor == &google__protobuf__duration__descriptor ? to_duration(a, text, at)
                                                                        : to_time(a, text, at);
    default:
        return to_number(a, f, value, at);
    }
}

struct conversion {
    struct wf_arena *arena;
    json_t *problems;
};

static void *to_message(const struct conversion *c, const ProtobufCMessageDescriptor *d,
                        json_t *object, const char *prefix);

// False if the value is skipped.
static bool to_item(const struct conversion *c, const ProtobufCFieldDescriptor *f, json_t *value,
                    const char *path, void *at)
{
    const char *expected = NULL;
    if (wf_tf_is_unknown(value))
        return false;
    if (json_is_null(value))
        expected = "a value other than null";
    else if (wf_tf_is_nested(f))
        *(void **)at = to_message(c, f->descriptor, value, wf_arena_printf(c->arena, "%s.", path));
    else
        expected = to_scalar(c->arena, f, value, at);
    if (expected)
        json_object_set_new(c->problems, path, json_string(expected));
    return !expected;
}

static void to_list(const struct conversion *c, const ProtobufCFieldDescriptor *f, json_t *list,
                    const char *path, void *m)
{
    size_t *n = G_STRUCT_MEMBER_P(m, f->quantifier_offset), width = wf_field_width(f);
    char *items = wf_arena_calloc(c->arena, json_array_size(list) + 1, width);
    G_STRUCT_MEMBER(char *, m, f->offset) = items;
    for (size_t i = 0; i < json_array_size(list); i++)
        *n += to_item(c, f, json_array_get(list, i), wf_arena_printf(c->arena, "%s[%zu]", path, i),
                      items + *n * width);
}

static void *to_message(const struct conversion *c, const ProtobufCMessageDescriptor *d,
                        json_t *object, const char *prefix)
{
    void *m = wf_arena_message(c->arena, d);
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        json_t *value = json_object_get(object, key_of(f));
        if (!value || (json_is_string(value) && json_string_length(value) == 0))
            continue;
        const char *path = wf_arena_printf(c->arena, "%s%s", prefix, key_of(f));
        if (f->label == PROTOBUF_C_LABEL_REPEATED)
            to_list(c, f, value, path, m);
        else if (to_item(c, f, value, path, G_STRUCT_MEMBER_P(m, f->offset)) &&
                 f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
            G_STRUCT_MEMBER(uint32_t, m, f->quantifier_offset) = f->id;
    }
    return m;
}

void *wf_tf_to_message(struct wf_arena *a, const ProtobufCMessageDescriptor *type, json_t *object,
                       json_t *problems)
{
    return to_message(&(struct conversion){a, problems}, type, object, "");
}
