// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/msgpack.h"

#include <inttypes.h>
#include <mpack.h>
#include <string.h>

enum { DEPTH_MAX = 32 };

static json_t *read_value(struct wf_reader *r, unsigned depth);

static json_t *read_list(struct wf_reader *r, size_t n, unsigned depth)
{
    json_auto_t *list = json_array();
    for (size_t i = 0; i < n; i++)
        if (json_array_append_new(list, read_value(r, depth)) != 0)
            return NULL;
    return json_incref(list);
}

static json_t *read_object(struct wf_reader *r, size_t n, unsigned depth)
{
    json_auto_t *object = json_object();
    for (size_t i = 0; i < n; i++) {
        json_auto_t *key = read_value(r, depth);
        json_auto_t *value = json_is_string(key) ? read_value(r, depth) : NULL;
        if (!value ||
            (!json_is_null(value) && json_object_set(object, json_string_value(key), value) != 0))
            return NULL;
    }
    return json_incref(object);
}

// A number that is no int64 becomes a string, which validation then refuses for its attribute.
static json_t *read_value(struct wf_reader *r, unsigned depth)
{
    mpack_tokbuf_t state;
    mpack_token_t t;
    mpack_tokbuf_init(&state);
    if (depth > DEPTH_MAX || r->left == 0 ||
        mpack_read(&state, (const char **)&r->p, &r->left, &t) != MPACK_OK)
        return NULL;
    switch (t.type) {
    case MPACK_TOKEN_NIL:
        return json_null();
    case MPACK_TOKEN_BOOLEAN:
        return json_boolean(mpack_unpack_boolean(t));
    case MPACK_TOKEN_UINT:
        if (mpack_unpack_uint(t) > INT64_MAX)
            return json_sprintf("%" PRIu64, (uint64_t)mpack_unpack_uint(t));
        return json_integer((json_int_t)mpack_unpack_uint(t));
    case MPACK_TOKEN_SINT:
        return json_integer(mpack_unpack_sint(t));
    case MPACK_TOKEN_FLOAT:
        return json_sprintf("%.17g", mpack_unpack_float_fast(t));
    case MPACK_TOKEN_STR:
        return json_stringn((const char *)wf_get_bytes(r, t.length), t.length);
    case MPACK_TOKEN_EXT:
        return wf_get_bytes(r, t.length) ? wf_tf_unknown() : NULL;
    case MPACK_TOKEN_ARRAY:
        return read_list(r, t.length, depth + 1);
    case MPACK_TOKEN_MAP:
        return read_object(r, t.length, depth + 1);
    default:
        return NULL;
    }
}

json_t *wf_tf_decode(const uint8_t *data, size_t len)
{
    struct wf_reader r = wf_reader_of(data, len);
    json_auto_t *value = read_value(&r, 0);
    return r.left == 0 ? json_incref(value) : NULL;
}

static void put_token(GString *out, mpack_token_t token)
{
    char bytes[2 * MPACK_MAX_TOKEN_LEN], *end = bytes;
    size_t room = sizeof bytes;
    mpack_tokbuf_t state;
    mpack_tokbuf_init(&state);
    mpack_write(&state, &end, &room, &token);
    g_string_append_len(out, bytes, end - bytes);
}

static void put_string(GString *out, const char *text, size_t len)
{
    put_token(out, mpack_pack_str(len));
    g_string_append_len(out, text, len);
}

static void put_object(GString *out, const struct wf_tf_attribute *attributes, const json_t *object)
{
    unsigned n = 0;
    for (const struct wf_tf_attribute *a = attributes; a; a = a->next)
        n++;
    put_token(out, mpack_pack_map(n));
    for (const struct wf_tf_attribute *a = attributes; a; a = a->next) {
        put_string(out, a->name, strlen(a->name));
        wf_tf_encode(out, a->nested, json_object_get(object, a->name));
    }
}

void wf_tf_encode(GString *out, const struct wf_tf_attribute *attributes, const json_t *object)
{
    if (wf_tf_is_unknown(object)) {
        put_token(out, mpack_pack_ext(0, 1));
        g_string_append_c(out, 0);
    } else if (json_is_object(object)) {
        put_object(out, attributes, object);
    } else if (json_is_array(object)) {
        put_token(out, mpack_pack_array(json_array_size(object)));
        for (size_t i = 0; i < json_array_size(object); i++)
            wf_tf_encode(out, attributes, json_array_get(object, i));
    } else if (json_is_string(object)) {
        put_string(out, json_string_value(object), json_string_length(object));
    } else if (json_is_integer(object)) {
        put_token(out, mpack_pack_sint(json_integer_value(object)));
    } else {
        put_token(out, json_is_boolean(object) ? mpack_pack_boolean(json_is_true(object))
                                               : mpack_pack_nil());
    }
}
