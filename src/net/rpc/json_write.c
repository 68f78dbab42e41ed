// SPDX-License-Identifier: Apache-2.0
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "base/text/base64.h"
#include "base/text/utf8.h"
#include "proto/fields.h"
#include "net/rpc/json.h"
#include "net/rpc/json_time.h"

struct writer {
    const struct wf_schema *schema;
    struct wf_buf *out;
    unsigned flags;
    int depth;
};

static void write_message(struct writer *w, const struct wf_type *t, const ProtobufCMessage *msg);

// --- text ---------------------------------------------------------------------------------------

// Returns the escape of a character, or NULL if it needs none.
static const char *escape(uint32_t c, char buf[8])
{
    switch (c) {
    case '"':
        return "\\\"";
    case '\\':
        return "\\\\";
    case '\n':
        return "\\n";
    case '\r':
        return "\\r";
    case '\t':
        return "\\t";
    case '<': // makes the text safe inside an HTML page
        return "\\u003c";
    case 0xFFFD: // also what wf_utf8_next() makes of a byte that is not UTF-8
        return "\xef\xbf\xbd";
    default:
        if (!wf_utf8_is_control(c))
            return NULL;
        snprintf(buf, 8, "\\u%04x", (unsigned)c);
        return buf;
    }
}

int wf_json_put_string(struct wf_buf *out, const char *text, size_t len)
{
    char buf[8];
    size_t start = 0;
    uint32_t code;

    wf_buf_putc(out, '"');
    for (size_t i = 0, n; i < len; i += n) {
        n = wf_utf8_next(text + i, len - i, &code);
        const char *e = escape(code, buf);
        if (!e)
            continue;
        wf_buf_append(out, text + start, i - start);
        wf_buf_puts(out, e);
        start = i + n;
    }
    if (start < len)
        wf_buf_append(out, text + start, len - start);
    return wf_buf_putc(out, '"');
}

static void newline(struct writer *w)
{
    if ((w->flags & WF_JSON_PRETTY) == 0)
        return;
    wf_buf_putc(w->out, '\n');
    for (int i = 0; i < w->depth; i++)
        wf_buf_puts(w->out, "  ");
}

static void open(struct writer *w, char bracket)
{
    wf_buf_putc(w->out, bracket);
    w->depth++;
}

static void close(struct writer *w, char bracket, bool empty)
{
    w->depth--;
    if (!empty)
        newline(w);
    wf_buf_putc(w->out, bracket);
}

// Call before each element. Writes a comma before all but the first.
static void next(struct writer *w, bool *first)
{
    if (!*first)
        wf_buf_putc(w->out, ',');
    *first = false;
    newline(w);
}

static void colon(struct writer *w)
{
    wf_buf_puts(w->out, (w->flags & WF_JSON_PRETTY) != 0 ? ": " : ":");
}

// --- values -------------------------------------------------------------------------------------

// Writes the shortest text that reads back as the same number.
static void write_double(struct wf_buf *out, double v, bool single)
{
    char text[40];

    if (isnan(v)) {
        wf_buf_puts(out, "\"NaN\"");
    } else if (isinf(v)) {
        wf_buf_puts(out, v > 0 ? "\"Infinity\"" : "\"-Infinity\"");
    } else if (v == 0) { // a reader takes "-0" for an integer
        wf_buf_puts(out, signbit(v) ? "-0.0" : "0");
    } else {
        for (int digits = single ? 6 : 15; digits <= 17; digits++) {
            snprintf(text, sizeof text, "%.*g", digits, v);
            if (single ? strtof(text, NULL) == (float)v : strtod(text, NULL) == v)
                break;
        }
        wf_buf_puts(out, text);
    }
}

static void write_enum(struct wf_buf *out, const ProtobufCEnumDescriptor *e, int value)
{
    const ProtobufCEnumValue *v = protobuf_c_enum_descriptor_get_value(e, value);

    if (v)
        wf_buf_printf(out, "\"%s\"", v->name);
    else
        wf_buf_printf(out, "%d", value);
}

static void write_bytes(struct wf_buf *out, const ProtobufCBinaryData *b)
{
    wf_buf_putc(out, '"');
    wf_base64_put(out, b->data, b->len, true);
    wf_buf_putc(out, '"');
}

static void write_value(struct writer *w, const struct wf_field *f, const void *at)
{
    switch (f->c->type) {
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_SINT32:
    case PROTOBUF_C_TYPE_SFIXED32:
        wf_buf_printf(w->out, "%" PRId32, *(const int32_t *)at);
        break;
    case PROTOBUF_C_TYPE_UINT32:
    case PROTOBUF_C_TYPE_FIXED32:
        wf_buf_printf(w->out, "%" PRIu32, *(const uint32_t *)at);
        break;
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_SINT64:
    case PROTOBUF_C_TYPE_SFIXED64:
        wf_buf_printf(w->out, "\"%" PRId64 "\"", *(const int64_t *)at);
        break;
    case PROTOBUF_C_TYPE_UINT64:
    case PROTOBUF_C_TYPE_FIXED64:
        wf_buf_printf(w->out, "\"%" PRIu64 "\"", *(const uint64_t *)at);
        break;
    case PROTOBUF_C_TYPE_FLOAT:
        write_double(w->out, (double)*(const float *)at, true);
        break;
    case PROTOBUF_C_TYPE_DOUBLE:
        write_double(w->out, *(const double *)at, false);
        break;
    case PROTOBUF_C_TYPE_BOOL:
        wf_buf_puts(w->out, *(const protobuf_c_boolean *)at ? "true" : "false");
        break;
    case PROTOBUF_C_TYPE_ENUM:
        write_enum(w->out, f->c->descriptor, *(const int *)at);
        break;
    case PROTOBUF_C_TYPE_STRING: {
        const char *s = *(const char *const *)at;
        wf_json_put_string(w->out, s ? s : "", s ? strlen(s) : 0);
        break;
    }
    case PROTOBUF_C_TYPE_BYTES:
        write_bytes(w->out, at);
        break;
    case PROTOBUF_C_TYPE_MESSAGE: {
        const ProtobufCMessage *m = *(const ProtobufCMessage *const *)at;
        if (m)
            write_message(w, f->type, m);
        else
            wf_buf_puts(w->out, "{}"); // a map entry without a value: an empty message
        break;
    }
    }
}

static void write_map(struct writer *w, const struct wf_field *f, const char *items, size_t n)
{
    const struct wf_field *key = &f->type->fields[0], *value = &f->type->fields[1];
    bool first = true;

    open(w, '{');
    for (size_t i = 0; i < n; i++) {
        const char *entry = *(const char *const *)(items + i * sizeof(void *));
        next(w, &first);
        // JSON keys are always strings. Keys of 64 bits already have quotes.
        size_t at = w->out->len;
        write_value(w, key, entry + key->c->offset);
        if (!w->out->failed && w->out->data[at] != '"') {
            char text[32];
            snprintf(text, sizeof text, "\"%.*s\"", (int)(w->out->len - at),
                     (const char *)w->out->data + at);
            w->out->len = at;
            wf_buf_puts(w->out, text);
        }
        colon(w);
        write_value(w, value, entry + value->c->offset);
    }
    close(w, '}', first);
}

static void write_list(struct writer *w, const struct wf_field *f, const char *items, size_t n)
{
    size_t size = wf_field_width(f->c);
    bool first = true;

    open(w, '[');
    for (size_t i = 0; i < n; i++) {
        next(w, &first);
        write_value(w, f, items + i * size);
    }
    close(w, ']', first);
}

// --- messages -----------------------------------------------------------------------------------

static size_t list_len(const struct wf_field *f, const char *msg)
{
    return *(const size_t *)(msg + f->c->quantifier_offset);
}

// True if the field must be written. With WF_JSON_DEFAULTS this includes default values, except of
// oneof members, messages and optional fields.
static bool wanted(const struct writer *w, const struct wf_field *f, const char *msg)
{
    if (wf_field_is_set(f->c, (const ProtobufCMessage *)msg))
        return true;
    return (w->flags & WF_JSON_DEFAULTS) != 0 && (f->c->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 &&
           f->c->label != PROTOBUF_C_LABEL_OPTIONAL &&
           (f->c->type != PROTOBUF_C_TYPE_MESSAGE || f->c->label == PROTOBUF_C_LABEL_REPEATED);
}

static void write_field(struct writer *w, const struct wf_field *f, const char *msg)
{
    const char *at = msg + f->c->offset;

    wf_json_put_string(w->out, f->json, strlen(f->json));
    colon(w);
    if (f->c->label != PROTOBUF_C_LABEL_REPEATED)
        write_value(w, f, at);
    else if (f->map)
        write_map(w, f, *(const char *const *)at, list_len(f, msg));
    else
        write_list(w, f, *(const char *const *)at, list_len(f, msg));
}

// Writes a timestamp or duration. seconds and nanos are fields 1 and 2 of both.
static void write_time(struct writer *w, const struct wf_type *t, const char *msg)
{
    char text[WF_JSON_TIME_SIZE];
    struct wf_json_time v = {*(const int64_t *)(msg + t->fields[0].c->offset),
                             *(const int32_t *)(msg + t->fields[1].c->offset)};
    const char *s =
        t->well_known == WF_WK_TIMESTAMP ? wf_json_timestamp(v, text) : wf_json_duration(v, text);

    if (s)
        wf_buf_printf(w->out, "\"%s\"", s);
    else
        wf_buf_puts(w->out, "null"); // out of range: has no JSON form
}

// Writes a field mask: names in lowerCamel, separated by commas.
static void write_mask(struct writer *w, const struct wf_type *t, const char *msg)
{
    char *const *paths = *(char *const *const *)(msg + t->fields[0].c->offset);

    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    for (size_t i = 0; i < list_len(&t->fields[0], msg); i++) {
        if (i > 0)
            wf_buf_putc(&text, ',');
        for (const char *p = paths[i]; *p != '\0'; p++) {
            bool up = p[0] == '_' && p[1] >= 'a' && p[1] <= 'z';
            wf_buf_putc(&text, up ? (char)(*++p - 'a' + 'A') : *p);
        }
    }
    w->out->failed |= text.failed;
    wf_json_put_string(w->out, (const char *)text.data, text.len);
}

static void write_message(struct writer *w, const struct wf_type *t, const ProtobufCMessage *msg)
{
    bool first = true;

    if (w->depth > WF_JSON_DEPTH_MAX) {
        w->out->failed = true;
        return;
    }
    if (t->well_known == WF_WK_FIELD_MASK) {
        write_mask(w, t, (const char *)msg);
        return;
    }
    if (t->well_known != WF_WK_NONE) {
        write_time(w, t, (const char *)msg);
        return;
    }
    open(w, '{');
    for (unsigned i = 0; i < t->c->n_fields; i++) {
        if (!wanted(w, &t->fields[i], (const char *)msg))
            continue;
        next(w, &first);
        write_field(w, &t->fields[i], (const char *)msg);
    }
    close(w, '}', first);
}

int wf_json_write(const struct wf_schema *s, const ProtobufCMessage *msg, unsigned flags,
                  struct wf_buf *out)
{
    struct writer w = {s, out, flags, 0};
    const struct wf_type *t = wf_schema_type(s, msg->descriptor);

    WF_ASSERT(t);
    write_message(&w, t, msg);
    return out->failed ? WF_RESOURCE_EXHAUSTED : WF_OK;
}
