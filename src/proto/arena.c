// SPDX-License-Identifier: Apache-2.0
#include "proto/arena.h"

#include <string.h>

#include "proto/pack.h"
#include "proto/time.h"
#include "proto/wire.h"

static void *take(void *a, size_t n)
{
    return wf_arena_alloc(a, n);
}

static void give(void *a, void *p)
{
    (void)a;
    (void)p;
}

// --- plain messages ---
//
// protobuf-c walks through all fields that a type has, which are hundreds in a command. So messages
// of single values, each given once, of short lists of messages or strings, and of packed unsigned numbers
// are read here, and all others by the library (decision 0124).

enum outcome { DONE, FAILED, NOT_PLAIN };

// Reads a tag or a length in its shortest form.
static bool read_head(struct wf_wire *w, uint64_t *out)
{
    const uint8_t *start = w->p;

    return wf_wire_varint(w, out) && *out <= INT32_MAX && (w->p == start + 1 || w->p[-1] != 0);
}

static enum outcome read_number(struct wf_wire *w, ProtobufCType type, void *at)
{
    uint64_t v;

    if (!wf_wire_varint(w, &v))
        return NOT_PLAIN;
    switch (type) {
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)at = v != 0;
        return DONE;
    case PROTOBUF_C_TYPE_ENUM:
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_UINT32:
        *(uint32_t *)at = (uint32_t)v;
        return DONE;
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_UINT64:
        *(uint64_t *)at = v;
        return DONE;
    default:
        return NOT_PLAIN;
    }
}

static enum outcome read_counted(struct wf_arena *a, struct wf_wire *w,
                                 const ProtobufCFieldDescriptor *f, void *at)
{
    uint64_t n;

    if (!read_head(w, &n) || n > (uint64_t)(w->end - w->p))
        return NOT_PLAIN;
    const uint8_t *data = w->p;
    w->p += n;
    if (f->type == PROTOBUF_C_TYPE_BYTES) {
        uint8_t *copy = n > 0 ? wf_arena_alloc(a, n) : NULL;
        *(ProtobufCBinaryData *)at = (ProtobufCBinaryData){n, copy ? memcpy(copy, data, n) : NULL};
        return copy || n == 0 ? DONE : FAILED;
    }
    void **value = at;
    if (f->type == PROTOBUF_C_TYPE_STRING)
        *value = wf_arena_copy(a, data, n);
    else if (*value) // protobuf merges the two
        return NOT_PLAIN;
    else
        *value = wf_arena_unpack(a, f->descriptor, n, data);
    return *value ? DONE : FAILED;
}

// Appends a message or a string to a list. The list's room doubles when it is full, so long lists go to
// the library, which wastes no memory.
static enum outcome read_item(struct wf_arena *a, struct wf_wire *w,
                              const ProtobufCFieldDescriptor *f, ProtobufCMessage *m)
{
    enum { ITEMS_MAX = 128 };
    size_t *count = (size_t *)((char *)m + f->quantifier_offset), n = *count;
    void ***list = (void ***)((char *)m + f->offset);

    if (n == ITEMS_MAX)
        return NOT_PLAIN;
    if ((n & (n - 1)) == 0) {
        void **larger = wf_arena_alloc(a, (n > 0 ? 2 * n : 1) * sizeof *larger);
        if (!larger)
            return NOT_PLAIN;
        *list = n > 0 ? memcpy(larger, *list, n * sizeof *larger) : larger;
    }
    (*list)[(*count)++] = NULL;
    return read_counted(a, w, f, &(*list)[n]) == DONE ? DONE : NOT_PLAIN;
}

// Reads a packed list of unsigned numbers that is given in one piece, such as a schedule's shifts.
static enum outcome read_numbers(struct wf_arena *a, struct wf_wire *w,
                                 const ProtobufCFieldDescriptor *f, ProtobufCMessage *m)
{
    size_t *count = (size_t *)((char *)m + f->quantifier_offset), n = 0;
    size_t size = f->type == PROTOBUF_C_TYPE_UINT32 ? sizeof(uint32_t) : sizeof(uint64_t);
    uint64_t len;

    if (*count > 0 || !read_head(w, &len) || len > (uint64_t)(w->end - w->p))
        return NOT_PLAIN;
    struct wf_wire list = wf_wire_of(w->p, len);
    w->p += len;
    for (const uint8_t *p = list.p; p < list.end; p++)
        n += *p < 0x80;
    void *numbers = n > 0 ? wf_arena_alloc(a, n * size) : NULL;
    for (size_t i = 0; i < n; i++) {
        uint64_t v;
        if (!numbers || !wf_wire_varint(&list, &v))
            return NOT_PLAIN;
        if (size == sizeof v)
            ((uint64_t *)numbers)[i] = v;
        else
            ((uint32_t *)numbers)[i] = (uint32_t)v;
    }
    *(void **)((char *)m + f->offset) = numbers;
    *count = n;
    return list.p == list.end ? DONE : NOT_PLAIN;
}

static enum outcome read_field(struct wf_arena *a, struct wf_wire *w, ProtobufCMessage *m)
{
    uint64_t tag;

    if (!read_head(w, &tag))
        return NOT_PLAIN;
    const ProtobufCFieldDescriptor *f = wf_wire_field_of(m->descriptor, (unsigned)(tag >> 3));
    if (f && f->label == PROTOBUF_C_LABEL_REPEATED && (tag & 7) == WF_WIRE_BYTES &&
        (f->type == PROTOBUF_C_TYPE_UINT32 || f->type == PROTOBUF_C_TYPE_UINT64))
        return read_numbers(a, w, f, m);
    if (!f || (tag & 7) != wf_wire_type(f->type))
        return NOT_PLAIN;
    if (f->label == PROTOBUF_C_LABEL_REPEATED &&
        (f->type == PROTOBUF_C_TYPE_MESSAGE || f->type == PROTOBUF_C_TYPE_STRING))
        return read_item(a, w, f, m);
    if (f->label != PROTOBUF_C_LABEL_NONE)
        return NOT_PLAIN;
    if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) {
        uint32_t *member = (uint32_t *)((char *)m + f->quantifier_offset);
        if (*member != 0)
            return NOT_PLAIN;
        *member = f->id;
    }
    void *at = (char *)m + f->offset;
    return (tag & 7) == WF_WIRE_BYTES ? read_counted(a, w, f, at) : read_number(w, f->type, at);
}

void *wf_arena_unpack(struct wf_arena *a, const ProtobufCMessageDescriptor *d, size_t len,
                      const uint8_t *data)
{
    struct wf_arena_mark before = wf_arena_here(a);
    struct wf_wire w = wf_wire_of(data, len);
    ProtobufCMessage *m = wf_arena_message(a, d);
    // An empty message may lack a field that proto2 requires.
    enum outcome outcome = !m ? FAILED : len == 0 ? NOT_PLAIN : DONE;

    while (outcome == DONE && w.p < w.end)
        outcome = read_field(a, &w, m);
    if (outcome != NOT_PLAIN)
        return outcome == DONE ? m : NULL;
    wf_arena_back(a, before);
    return protobuf_c_message_unpack(d, &(ProtobufCAllocator){take, give, a}, len, data);
}

// --- the rest ---

struct wf_bytes wf_arena_pack(struct wf_arena *a, const ProtobufCMessage *m)
{
    uint8_t usual[WF_PACK_USUAL];
    size_t n = wf_pack(m, usual, sizeof usual);
    uint8_t *packed = wf_arena_alloc(a, n);

    if (packed && n <= sizeof usual)
        memcpy(packed, usual, n);
    else if (packed)
        wf_pack(m, packed, n);
    return (struct wf_bytes){packed, n};
}

void *wf_arena_message(struct wf_arena *a, const ProtobufCMessageDescriptor *d)
{
    void *m = wf_arena_alloc(a, d->sizeof_message);

    if (m)
        protobuf_c_message_init(d, m);
    return m;
}

void *wf_arena_clone(struct wf_arena *a, const ProtobufCMessage *m)
{
    struct wf_bytes packed = wf_arena_pack(a, m);

    return packed.data ? wf_arena_unpack(a, m->descriptor, packed.len, packed.data) : NULL;
}

Google__Protobuf__Timestamp *wf_arena_time(struct wf_arena *a, wf_unix_ms t)
{
    Google__Protobuf__Timestamp *p = wf_arena_alloc(a, sizeof *p);
    if (p)
        wf_timestamp_init(p, t);
    return p;
}
