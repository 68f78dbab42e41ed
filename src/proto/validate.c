// SPDX-License-Identifier: Apache-2.0
#include "proto/validate.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/text/utf8.h"
#include "proto/wire.h"

// Of one message. The test proto.validate tries every field of every message type.
enum { FIELDS_MAX = 1024 };

struct seen {
    uint64_t fields[FIELDS_MAX / 64];
};

// Writes the path from the outermost field on, and returns its length.
static size_t put_path(const struct wf_field_path *at, char *out, size_t size)
{
    if (!at->name)
        return 0;
    size_t len = put_path(at->up, out, size);
    snprintf(out + len, size - len, at->index < 0 ? "%s%.60s" : "%s%.60s[%ld]", len ? "." : "",
             at->name, at->index);
    return strlen(out);
}

int wf_proto_refuse(struct wf_err *err, const struct wf_field_path *at, enum wf_reason reason,
                    const char *what)
{
    char path[200];

    return wf_fail_reason(err, WF_INVALID_ARGUMENT, reason, "%s: %s",
                          put_path(at, path, sizeof path) ? path : "message", what);
}

static int check_text(const struct wf_field_path *at, const char *s, size_t n, struct wf_err *err)
{
    char what[80];
    size_t ok = wf_utf8_valid_prefix(s, n);

    if (ok == n)
        return WF_OK;
    snprintf(what, sizeof what, s[ok] == '\0' ? "NUL at byte %zu" : "not UTF-8 at byte %zu", ok);
    return wf_proto_refuse(err, at, WF_WHY_INVALID_UTF8, what);
}

static int check_enum(const struct wf_field_path *at, const ProtobufCFieldDescriptor *f, int value,
                      struct wf_err *err)
{
    char what[160];
    const ProtobufCEnumDescriptor *e = f->descriptor;

    if (protobuf_c_enum_descriptor_get_value(e, value))
        return WF_OK;
    snprintf(what, sizeof what, "%d is no %s known here", value, e->short_name);
    return wf_proto_refuse(err, at, WF_WHY_UNKNOWN_ENUM, what);
}

// --- the wire -----------------------------------------------------------------------------------

static bool skip(struct wf_wire *w, uint64_t n)
{
    if ((uint64_t)(w->end - w->p) < n)
        return false;
    w->p += n;
    return true;
}

// Reads a tag or a length. protobuf-c refuses one of more than five bytes.
static bool read_head(struct wf_wire *w, uint64_t *out)
{
    const uint8_t *start = w->p;

    return wf_wire_varint(w, out) && w->p - start <= 5;
}

static int walk(const ProtobufCMessageDescriptor *d, struct wf_wire w,
                const struct wf_field_path *at, struct wf_err *err);

// Checks one scalar of a field or of a packed list.
static int check_scalar(const ProtobufCFieldDescriptor *f, struct wf_wire *w,
                        const struct wf_field_path *at, struct wf_err *err)
{
    uint64_t v = 0;
    bool ok;

    switch (wf_wire_type(f->type)) {
    case WF_WIRE_64:
        ok = skip(w, 8);
        break;
    case WF_WIRE_32:
        ok = skip(w, 4);
        break;
    default:
        ok = wf_wire_varint(w, &v);
    }
    if (!ok)
        return wf_proto_refuse(err, at, WF_WHY_MALFORMED, "cut short");
    if (f->type == PROTOBUF_C_TYPE_ENUM)
        return check_enum(at, f, (int)(uint32_t)v, err);
    return WF_OK;
}

static int check_run(const ProtobufCFieldDescriptor *f, struct wf_wire run,
                     const struct wf_field_path *at, struct wf_err *err)
{
    int rc = WF_OK;

    if (f->type == PROTOBUF_C_TYPE_STRING)
        return check_text(at, (const char *)run.p, (size_t)(run.end - run.p), err);
    if (f->type == PROTOBUF_C_TYPE_MESSAGE)
        return walk(f->descriptor, run, at, err);
    while (f->type != PROTOBUF_C_TYPE_BYTES && rc == WF_OK && run.p < run.end)
        rc = check_scalar(f, &run, at, err);
    return rc;
}

static int check_known(const ProtobufCFieldDescriptor *f, unsigned type, struct wf_wire *w,
                       const struct wf_field_path *at, struct wf_err *err)
{
    struct wf_wire run;
    uint64_t n;
    unsigned want = wf_wire_type(f->type);
    bool packed =
        type == WF_WIRE_BYTES && want != WF_WIRE_BYTES && f->label == PROTOBUF_C_LABEL_REPEATED;

    if (type != want && !packed)
        return wf_proto_refuse(err, at, WF_WHY_MALFORMED, "of another type on the wire");
    if (type != WF_WIRE_BYTES)
        return check_scalar(f, w, at, err);
    if (!read_head(w, &n))
        return wf_proto_refuse(err, at, WF_WHY_MALFORMED, "cut short");
    run.p = w->p;
    if (!skip(w, n))
        return wf_proto_refuse(err, at, WF_WHY_MALFORMED, "longer than the message around it");
    run.end = w->p;
    return check_run(f, run, at, err);
}

static int skip_unknown(unsigned number, unsigned type, struct wf_wire *w,
                        const struct wf_field_path *at, struct wf_err *err)
{
    uint64_t n = 0;
    bool ok = false;
    char name[16];

    snprintf(name, sizeof name, "%u", number);
    if (at->strict)
        return wf_proto_refuse(
            err, &(struct wf_field_path){at, name, -1, at->depth, true}, WF_WHY_UNKNOWN_FIELD,
            "there is no field of that number: is this node older than the client?");

    if (type == WF_WIRE_VARINT)
        ok = wf_wire_varint(w, &n);
    else if (type == WF_WIRE_64)
        ok = skip(w, 8);
    else if (type == WF_WIRE_32)
        ok = skip(w, 4);
    else if (type == WF_WIRE_BYTES)
        ok = read_head(w, &n) && skip(w, n);
    return ok ? WF_OK : wf_proto_refuse(err, at, WF_WHY_MALFORMED, "an unknown field is malformed");
}

// Notes a message that is no list. Returns true if the field was there already. Protobuf would merge the
// two, and protobuf-c copies all lists in them each time: 60 KB of such pieces take 1 GB.
static bool is_second(const ProtobufCMessageDescriptor *d, const ProtobufCFieldDescriptor *f,
                      struct seen *seen)
{
    size_t i = (size_t)(f - d->fields);

    if (f->type != PROTOBUF_C_TYPE_MESSAGE || f->label == PROTOBUF_C_LABEL_REPEATED)
        return false;
    WF_ASSERT(i < FIELDS_MAX);
    bool before = seen->fields[i / 64] >> i % 64 & 1;
    seen->fields[i / 64] |= UINT64_C(1) << i % 64;
    return before;
}

static int walk(const ProtobufCMessageDescriptor *d, struct wf_wire w,
                const struct wf_field_path *at, struct wf_err *err)
{
    struct seen seen = {{0}};
    unsigned last = 0; // number of the previous field; index counts the values of one list
    long index = -1;

    if (at->depth > WF_PROTO_DEPTH_MAX)
        return wf_proto_refuse(err, at, WF_WHY_MALFORMED, "nested too deep");
    while (w.p < w.end) {
        uint64_t tag;
        if (!read_head(&w, &tag) || tag > UINT32_MAX || tag >> 3 == 0)
            return wf_proto_refuse(err, at, WF_WHY_MALFORMED, "not a protobuf message");
        unsigned number = (unsigned)(tag >> 3), type = (unsigned)(tag & 7);
        const ProtobufCFieldDescriptor *f = wf_wire_field_of(d, number);
        struct wf_field_path here = {at, f ? f->name : NULL, -1, at->depth + 1, at->strict};
        if (f && f->label == PROTOBUF_C_LABEL_REPEATED)
            here.index = index = number == last ? index + 1 : 0;
        last = number;
        if (f && is_second(d, f, &seen))
            return wf_proto_refuse(err, &here, WF_WHY_MALFORMED, "given twice");
        int rc = f ? check_known(f, type, &w, &here, err) : skip_unknown(number, type, &w, at, err);
        if (rc != WF_OK)
            return rc;
    }
    return WF_OK;
}

static int check(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len, size_t max,
                 bool strict, struct wf_err *err)
{
    struct wf_field_path root = {NULL, NULL, -1, 0, strict};

    WF_ASSERT(d && (bytes || len == 0));
    if (len > max)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "message: %zu bytes, at most %zu", len, max);
    return walk(d, wf_wire_of(bytes, len), &root, err);
}

int wf_proto_check(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len,
                   size_t max, struct wf_err *err)
{
    return check(d, bytes, len, max, false, err);
}

int wf_proto_check_request(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len,
                           size_t max, struct wf_err *err)
{
    return check(d, bytes, len, max, true, err);
}

int wf_proto_unpack(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len,
                    size_t max, ProtobufCMessage **out, struct wf_err *err)
{
    int rc = wf_proto_check(d, bytes, len, max, err);

    if (rc != WF_OK)
        return rc;
    // The bytes are valid, so only a lack of memory can make this fail.
    *out = protobuf_c_message_unpack(d, NULL, len, bytes);
    if (!*out)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory reading a %s", d->short_name);
    return WF_OK;
}

char *wf_proto_err_field(const struct wf_err *err, char *out, size_t size)
{
    size_t n = strcspn(err->msg, ":");

    WF_ASSERT(size > 0);
    if (err->code != WF_INVALID_ARGUMENT || err->msg[n] != ':' || n >= size ||
        memchr(err->msg, ' ', n) || strncmp(err->msg, "message:", 8) == 0)
        n = 0;
    memcpy(out, err->msg, n);
    out[n] = '\0';
    return out;
}
