// SPDX-License-Identifier: Apache-2.0
// Reads JSON. jansson parses the text (strict UTF-8, no NUL, no duplicate keys); this file converts
// the tree to a message.
#include <errno.h>
#include <float.h>
#include <jansson.h>
#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "base/text/base64.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/validate.h"
#include "net/rpc/json.h"
#include "net/rpc/json_time.h"
#include "net/rpc/json_tree.h"

struct reader {
    struct wf_arena *a;
    struct wf_err *err;
};

static int read_message(struct reader *r, const struct wf_type *t, const json_t *j,
                        const struct wf_field_path *at, ProtobufCMessage **out);

// --- errors -------------------------------------------------------------------------------------

static int no_memory(struct reader *r)
{
    return wf_fail_reason(r->err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                          "the message takes more than %zu bytes when decoded", r->a->max);
}

static int expected(struct reader *r, const struct wf_field_path *at, const char *what)
{
    char text[120];
    snprintf(text, sizeof text, "expected %s", what);
    return wf_proto_refuse(r->err, at, WF_WHY_MALFORMED, text);
}

// --- numbers ------------------------------------------------------------------------------------

// True if the text looks like one decimal number in JSON, with at most 30 characters.
static bool numeric(const char *s)
{
    size_t n = strlen(s);
    return n > 0 && n <= 30 && strspn(s, "+-.0123456789eE") == n &&
           (s[0] == '-' || (s[0] >= '0' && s[0] <= '9'));
}

static bool text_number(const char *s, double *out)
{
    char *end;

    if (!numeric(s))
        return false;
    *out = strtod(s, &end);
    return *end == '\0';
}

// An integer of either sign, with 64 bits besides.
struct integer {
    bool negative;
    uint64_t size;
};

// Converts a number without a fraction, such as 1.0 or 1e3, to an integer. Larger integers than
// 2^53 may already have lost digits as a double.
static bool whole(double v, struct integer *out)
{
    if (v != floor(v) || v < -9223372036854775808.0 || v >= 18446744073709551616.0)
        return false;
    *out = (struct integer){v < 0, (uint64_t)fabs(v)};
    return true;
}

static bool text_integer(const char *s, struct integer *out)
{
    const char *digits = s + (*s == '-');
    double v;

    if (digits[strspn(digits, "0123456789")] != '\0')
        return text_number(s, &v) && whole(v, out);
    errno = 0;
    *out = (struct integer){*s == '-', strtoull(digits, NULL, 10)};
    return *digits != '\0' && errno == 0 && (!out->negative || out->size <= (uint64_t)INT64_MIN);
}

// Reads a 64-bit integer from a number or a string. The value is in *i if *negative, else in *u.
static bool integer(const json_t *j, struct integer *out)
{
    if (json_is_integer(j)) {
        json_int_t v = json_integer_value(j);
        *out = (struct integer){v < 0, v < 0 ? -(uint64_t)v : (uint64_t)v};
        return true;
    }
    if (json_is_real(j))
        return whole(json_real_value(j), out);
    return json_is_string(j) && text_integer(json_string_value(j), out);
}

// Reads an integer of the width and sign of field f.
static int read_number(struct reader *r, const ProtobufCFieldDescriptor *f, const json_t *j,
                       const struct wf_field_path *at, void *out)
{
    bool is_unsigned = f->type == PROTOBUF_C_TYPE_UINT32 || f->type == PROTOBUF_C_TYPE_FIXED32 ||
                       f->type == PROTOBUF_C_TYPE_UINT64 || f->type == PROTOBUF_C_TYPE_FIXED64;
    bool wide = wf_field_width(f) == 8;
    uint64_t all = wide ? UINT64_MAX : UINT32_MAX;
    uint64_t above = is_unsigned ? all : all / 2, below = all - above; // how far from zero
    struct integer n = {};

    if (!integer(j, &n))
        return expected(r, at, "an integer of at most 64 bits");
    if (n.size > (n.negative ? below : above))
        return wf_proto_refuse(r->err, at, WF_WHY_OUT_OF_RANGE, "the number does not fit");
    uint64_t bits = n.negative ? -n.size : n.size;
    if (wide)
        *(uint64_t *)out = bits;
    else
        *(uint32_t *)out = (uint32_t)bits;
    return WF_OK;
}

static int read_double(struct reader *r, const json_t *j, const struct wf_field_path *at,
                       double *out)
{
    if (json_is_number(j)) {
        *out = json_number_value(j);
        return WF_OK;
    }
    if (!json_is_string(j))
        return expected(r, at, "a number");
    const char *s = json_string_value(j);
    if (strcmp(s, "NaN") == 0)
        *out = (double)NAN;
    else if (strcmp(s, "Infinity") == 0)
        *out = (double)INFINITY;
    else if (strcmp(s, "-Infinity") == 0)
        *out = -(double)INFINITY;
    else if (!text_number(s, out))
        return expected(r, at, "a number");
    else if (isinf(*out))
        return wf_proto_refuse(r->err, at, WF_WHY_OUT_OF_RANGE, "the number does not fit");
    return WF_OK;
}

static int read_float(struct reader *r, const json_t *j, const struct wf_field_path *at, float *out)
{
    double v = 0;
    int rc = read_double(r, j, at, &v);

    if (rc == WF_OK && isfinite(v) && fabs(v) > (double)FLT_MAX)
        return wf_proto_refuse(r->err, at, WF_WHY_OUT_OF_RANGE, "the number does not fit");
    *out = (float)v;
    return rc;
}

// --- other scalars ------------------------------------------------------------------------------

static int refuse_enum(struct reader *r, const ProtobufCEnumDescriptor *e, const json_t *j,
                       const struct wf_field_path *at)
{
    WF_SCOPED_BUF(what, WF_JSON_MAX);
    const char *separator = "; use one of ";

    if (json_is_string(j))
        wf_buf_printf(&what, "\"%.60s\"", json_string_value(j));
    else
        wf_buf_printf(&what, "%.0f", json_number_value(j));
    wf_buf_printf(&what, " is not a valid %s", e->short_name);
    for (unsigned i = 0; i < e->n_values; i++) {
        const char *name = wf_enum_name(e, e->values[i].value);
        if (strcmp(name, "UNSPECIFIED") == 0)
            continue;
        wf_buf_printf(&what, "%s%s", separator, name);
        separator = ", ";
    }
    return wf_proto_refuse(r->err, at, WF_WHY_UNKNOWN_ENUM, wf_buf_text(&what));
}

static int read_enum(struct reader *r, const ProtobufCFieldDescriptor *f, const json_t *j,
                     const struct wf_field_path *at, int *out)
{
    const ProtobufCEnumDescriptor *e = f->descriptor;
    const ProtobufCEnumValue *v = NULL;

    if (json_is_string(j)) {
        v = protobuf_c_enum_descriptor_get_value_by_name(e, json_string_value(j));
        int by_short_name = v ? -1 : wf_enum_value(e, json_string_value(j));
        if (by_short_name != -1)
            v = protobuf_c_enum_descriptor_get_value(e, by_short_name);
    } else {
        int rc = read_number(r, f, j, at, out);
        if (rc != WF_OK)
            return rc;
        v = protobuf_c_enum_descriptor_get_value(e, *out);
    }
    if (!v)
        return refuse_enum(r, e, j, at);
    *out = v->value;
    return WF_OK;
}

static int read_string(struct reader *r, const json_t *j, const struct wf_field_path *at,
                       char **out)
{
    if (!json_is_string(j))
        return expected(r, at, "a string");
    *out = wf_arena_copy(r->a, json_string_value(j), json_string_length(j));
    return *out ? WF_OK : no_memory(r);
}

static int read_bytes(struct reader *r, const json_t *j, const struct wf_field_path *at,
                      ProtobufCBinaryData *out)
{
    if (!json_is_string(j))
        return expected(r, at, "base64 in a string");
    size_t n = json_string_length(j);
    uint8_t *data = wf_arena_alloc(r->a, WF_BASE64_DECODED_MAX(n) + 1);
    if (!data)
        return no_memory(r);
    long len = wf_base64_decode(json_string_value(j), n, data);
    if (len < 0)
        return expected(r, at, "base64");
    *out = (ProtobufCBinaryData){(size_t)len, data};
    return WF_OK;
}

static int read_bool(struct reader *r, const json_t *j, const struct wf_field_path *at,
                     protobuf_c_boolean *out)
{
    if (!json_is_boolean(j))
        return expected(r, at, "true or false");
    *out = json_is_true(j);
    return WF_OK;
}

static int read_value(struct reader *r, const struct wf_field *f, const json_t *j,
                      const struct wf_field_path *at, void *out)
{
    switch (f->c->type) {
    case PROTOBUF_C_TYPE_FLOAT:
        return read_float(r, j, at, out);
    case PROTOBUF_C_TYPE_DOUBLE:
        return read_double(r, j, at, out);
    case PROTOBUF_C_TYPE_BOOL:
        return read_bool(r, j, at, out);
    case PROTOBUF_C_TYPE_ENUM:
        return read_enum(r, f->c, j, at, out);
    case PROTOBUF_C_TYPE_STRING:
        return read_string(r, j, at, out);
    case PROTOBUF_C_TYPE_BYTES:
        return read_bytes(r, j, at, out);
    case PROTOBUF_C_TYPE_MESSAGE:
        return read_message(r, f->type, j, at, out);
    default:
        return read_number(r, f->c, j, at, out);
    }
}

// --- lists and maps -----------------------------------------------------------------------------

static void set_list(const struct wf_field *f, char *msg, void *items, size_t n)
{
    *(size_t *)(msg + f->c->quantifier_offset) = n;
    *(void **)(msg + f->c->offset) = items;
}

static int read_list(struct reader *r, const struct wf_field *f, const json_t *j,
                     const struct wf_field_path *at, char *msg)
{
    struct wf_field_path here = *at;
    size_t n = json_array_size(j), size = wf_field_width(f->c);
    char *items = wf_arena_calloc(r->a, n, size);

    if (!json_is_array(j))
        return expected(r, at, "a list");
    if (!items)
        return no_memory(r);
    for (size_t i = 0; i < n; i++) {
        here.index = (long)i;
        if (json_is_null(json_array_get(j, i)))
            return wf_proto_refuse(r->err, &here, WF_WHY_MALFORMED, "null cannot be in a list");
        int rc = read_value(r, f, json_array_get(j, i), &here, items + i * size);
        if (rc != WF_OK)
            return rc;
    }
    set_list(f, msg, items, n);
    return WF_OK;
}

// Reads a map's key. JSON keys are always strings; this converts to the map's key type.
static int read_key(struct reader *r, const struct wf_field *f, const char *key,
                    const struct wf_field_path *at, char *entry)
{
    void *out = entry + f->c->offset;

    if (f->c->type == PROTOBUF_C_TYPE_BOOL) {
        *(protobuf_c_boolean *)out = strcmp(key, "true") == 0;
        return *key != '\0' && (strcmp(key, "true") == 0 || strcmp(key, "false") == 0)
                   ? WF_OK
                   : expected(r, at, "true or false as the key");
    }
    if (f->c->type == PROTOBUF_C_TYPE_STRING) {
        *(char **)out = wf_arena_copy(r->a, key, strlen(key));
        return *(char **)out != NULL ? WF_OK : no_memory(r);
    }
    json_t *j = json_string(key);
    int rc = j ? read_number(r, f->c, j, at, out) : no_memory(r);
    json_decref(j);
    return rc;
}

static int read_map(struct reader *r, const struct wf_field *f, const json_t *j,
                    const struct wf_field_path *at, char *msg)
{
    size_t n = json_object_size(j), i = 0;
    char **entries = wf_arena_calloc(r->a, n, sizeof *entries);
    const struct wf_type *t = f->type;
    const char *key;
    json_t *value;

    if (!json_is_object(j))
        return expected(r, at, "an object");
    if (!entries)
        return no_memory(r);
    json_object_foreach((json_t *)j, key, value)
    {
        struct wf_field_path here = {at, key, -1, at->depth + 1, true};
        char *entry = wf_arena_alloc(r->a, t->c->sizeof_message);
        if (!entry)
            return no_memory(r);
        protobuf_c_message_init(t->c, entry);
        if (json_is_null(value))
            return wf_proto_refuse(r->err, &here, WF_WHY_MALFORMED, "null cannot be in a map");
        int rc = read_key(r, &t->fields[0], key, &here, entry);
        if (rc == WF_OK)
            rc = read_value(r, &t->fields[1], value, &here, entry + t->fields[1].c->offset);
        if (rc != WF_OK)
            return rc;
        entries[i++] = entry;
    }
    set_list(f, msg, entries, n);
    return WF_OK;
}

// --- messages -----------------------------------------------------------------------------------

// Marks a field as present, if the struct has a place for that. Refuses a field given under both of
// its names, and two fields of one oneof.
static int mark(struct reader *r, const struct wf_field *f, const struct wf_field_path *at,
                char *msg, uint64_t *seen)
{
    uint32_t *which = (uint32_t *)(msg + f->c->quantifier_offset);

    if ((*seen & 1) != 0)
        return wf_proto_refuse(r->err, at, WF_WHY_MALFORMED, "given twice");
    *seen |= 1;
    if ((f->c->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        if (*which != 0)
            return wf_proto_refuse(r->err, at, WF_WHY_MALFORMED,
                                   "only one of its group may be given");
        *which = f->c->id;
    } else if (f->c->label == PROTOBUF_C_LABEL_OPTIONAL && f->c->type != PROTOBUF_C_TYPE_MESSAGE &&
               f->c->type != PROTOBUF_C_TYPE_STRING) {
        *(protobuf_c_boolean *)which = 1;
    }
    return WF_OK;
}

static int read_field(struct reader *r, const struct wf_field *f, const json_t *j,
                      const struct wf_field_path *at, char *msg)
{
    if (f->c->label != PROTOBUF_C_LABEL_REPEATED)
        return read_value(r, f, j, at, msg + f->c->offset);
    return f->map ? read_map(r, f, j, at, msg) : read_list(r, f, j, at, msg);
}

static int read_time(struct reader *r, const struct wf_type *t, const json_t *j,
                     const struct wf_field_path *at, char *msg)
{
    const char *s = json_string_value(j);
    struct wf_json_time v;
    bool stamp = t->well_known == WF_WK_TIMESTAMP;

    if (!s || (stamp ? wf_json_timestamp_parse(s, &v) : wf_json_duration_parse(s, &v)) != WF_OK)
        return expected(r, at,
                        stamp ? "a time such as \"2012-06-30T03:18:00Z\""
                              : "a duration such as \"1.5s\" or \"1h30m\"");
    *(int64_t *)(msg + t->fields[0].c->offset) = v.seconds;
    *(int32_t *)(msg + t->fields[1].c->offset) = v.nanos;
    return WF_OK;
}

// Reads a field mask such as "displayName,members" and converts the names to snake_case.
static int read_mask(struct reader *r, const struct wf_type *t, const json_t *j,
                     const struct wf_field_path *at, char *msg)
{
    const char *s = json_string_value(j);
    size_t n = s && *s != '\0', room = 1;

    if (!s || strchr(s, '_'))
        return expected(r, at, "names of fields such as \"displayName,members\"");
    for (const char *p = s; *p != '\0'; p++) {
        n += *p == ',';
        room += *p >= 'A' && *p <= 'Z' ? 2 : 1;
    }
    char **paths = wf_arena_calloc(r->a, n + 1, sizeof *paths), *out = wf_arena_alloc(r->a, room);
    if (!paths || !out)
        return no_memory(r);
    set_list(&t->fields[0], msg, paths, n);
    for (*paths = out; *s != '\0'; s++) {
        if (*s >= 'A' && *s <= 'Z')
            *out++ = '_';
        *out++ = (char)(*s == ',' ? '\0' : *s >= 'A' && *s <= 'Z' ? *s - 'A' + 'a' : *s);
        if (*s == ',')
            *++paths = out;
    }
    *out = '\0';
    return WF_OK;
}

static int read_object(struct reader *r, const struct wf_type *t, const json_t *j,
                       const struct wf_field_path *at, char *msg)
{
    uint64_t *seen = wf_arena_calloc(r->a, t->c->n_fields, sizeof *seen);
    const char *key;
    json_t *value;

    if (!seen)
        return no_memory(r);
    json_object_foreach((json_t *)j, key, value)
    {
        const struct wf_field *f = wf_type_field(t, key);
        struct wf_field_path here = {at, f ? f->c->name : key, -1, at->depth + 1, true};
        if (!f)
            return wf_proto_refuse(r->err, &here, WF_WHY_UNKNOWN_FIELD, "there is no such field");
        if (json_is_null(value))
            continue;
        int rc = mark(r, f, &here, msg, &seen[f - t->fields]);
        if (rc == WF_OK)
            rc = read_field(r, f, value, &here, msg);
        if (rc != WF_OK)
            return rc;
    }
    return WF_OK;
}

static int read_message(struct reader *r, const struct wf_type *t, const json_t *j,
                        const struct wf_field_path *at, ProtobufCMessage **out)
{
    if (at->depth > WF_JSON_DEPTH_MAX)
        return wf_proto_refuse(r->err, at, WF_WHY_MALFORMED, "nested too deep");
    char *msg = wf_arena_alloc(r->a, t->c->sizeof_message);
    if (!msg)
        return no_memory(r);
    protobuf_c_message_init(t->c, msg);
    *out = (ProtobufCMessage *)msg;
    if (t->well_known == WF_WK_FIELD_MASK)
        return read_mask(r, t, j, at, msg);
    if (t->well_known != WF_WK_NONE)
        return read_time(r, t, j, at, msg);
    return json_is_object(j) ? read_object(r, t, j, at, msg) : expected(r, at, "an object");
}

// --- the text -----------------------------------------------------------------------------------

static int parse_failed(const json_error_t *e, bool no_mem, struct wf_err *err)
{
    if (no_mem)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                              "the JSON takes more than %d bytes to parse", WF_JSON_MEMORY_MAX);
    return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED,
                          "JSON, line %d column %d: %s%s", e->line, e->column, e->text,
                          json_error_code(e) == json_error_numeric_overflow
                              ? " (write large integers as strings)"
                              : "");
}

size_t wf_json_max(const ProtobufCMessageDescriptor *d)
{
    // Many JSON encoders write each non-ASCII character as six bytes.
    bool has_long_texts = strcmp(d->name, "watchfire.v1.UpdatePostmortemRequest") == 0 ||
                          strcmp(d->name, "watchfire.v1.RenderMarkdownRequest") == 0;

    return has_long_texts ? WF_MESSAGE_MAX : WF_JSON_MAX;
}

int wf_json_read(const struct wf_schema *s, const ProtobufCMessageDescriptor *d, const char *text,
                 size_t len, struct wf_arena *a, ProtobufCMessage **out, struct wf_err *err)
{
    struct reader r = {a, err};
    struct wf_field_path root = {NULL, NULL, -1, 0, true};
    const struct wf_type *t = wf_schema_type(s, d);
    struct wf_arena tree;
    json_error_t e;

    WF_ASSERT(t);
    if (len > wf_json_max(d))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                              "JSON of %zu bytes, at most %zu are taken", len, wf_json_max(d));
    wf_arena_init(&tree, WF_JSON_MEMORY_MAX);
    json_t *j;
    int rc = wf_json_tree(text, len, JSON_REJECT_DUPLICATES | JSON_DECODE_ANY, &tree, &j, &e);
    rc =
        j ? read_message(&r, t, j, &root, out) : parse_failed(&e, rc == WF_RESOURCE_EXHAUSTED, err);
    wf_arena_reset(&tree); // also frees the tree
    return rc;
}
