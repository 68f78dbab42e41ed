// SPDX-License-Identifier: Apache-2.0
// Our packing and unpacking against protobuf-c's, with random contents in every type of message.
#include "proto/pack.h"

#include <stdlib.h>
#include <string.h>

#include "base/result.h"
#include "check.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "proto/wire.h"

// All that the product speaks, and the tests' messages, which have every type of field.
extern const ProtobufCMessageDescriptor *const wf_message_types[], *const wf_test_types[];

enum { ROUNDS = 40, DEPTH = 3, GUARD = 0xa5 };

static struct wf_arena arena;
static uint64_t seed = 1;

static uint64_t draw(void)
{
    seed ^= seed << 13;
    seed ^= seed >> 7;
    seed ^= seed << 17;
    return seed;
}

// Returns a number of any length. Zero and the sign bits alone (-0.0) are frequent.
static uint64_t number(void)
{
    static const uint64_t edges[] = {0, 0, 1, 127, 128, 1u << 31, UINT64_C(1) << 63, UINT64_MAX};
    uint64_t bits = draw() % 64;

    return draw() % 2 ? edges[draw() % 8] : draw() >> bits;
}

// Returns letters, so many that the lengths around them have one, two or three bytes.
static char *letters(size_t *len)
{
    unsigned kind = (unsigned)(draw() % 200);
    size_t n = kind == 0 ? 16370 + draw() % 20 : kind < 20 ? 115 + draw() % 20 : draw() % 6;
    char *s = wf_arena_calloc(&arena, n + 1, 1);

    for (size_t i = 0; i < n; i++)
        s[i] = (char)('a' + i % 23);
    *len = n;
    return s;
}

static ProtobufCMessage *message(const ProtobufCMessageDescriptor *d, int depth, bool plain);

static void fill_value(const ProtobufCFieldDescriptor *f, void *at, int depth, bool plain)
{
    ProtobufCBinaryData *bytes = at;
    uint64_t v = number();
    size_t len;

    if (f->type == PROTOBUF_C_TYPE_MESSAGE)
        *(void **)at = message(f->descriptor, depth - 1, plain);
    else if (f->type == PROTOBUF_C_TYPE_STRING)
        *(char **)at = letters(&len);
    else if (f->type == PROTOBUF_C_TYPE_BYTES)
        bytes->data = (uint8_t *)letters(&bytes->len);
    else if (wf_field_width(f) == sizeof(uint32_t))
        *(uint32_t *)at = (uint32_t)v;
    else
        *(uint64_t *)at = v;
}

static void fill_field(const ProtobufCFieldDescriptor *f, ProtobufCMessage *m, int depth,
                       bool plain)
{
    void *at = (char *)m + f->offset, *quantifier = (char *)m + f->quantifier_offset;
    bool pointer = f->type == PROTOBUF_C_TYPE_MESSAGE || f->type == PROTOBUF_C_TYPE_STRING;

    if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        size_t n = plain ? 0 : draw() % 4, width = wf_field_width(f);
        char *values = wf_arena_calloc(&arena, n, width);
        for (size_t i = 0; i < n; i++)
            fill_value(f, values + i * width, depth, plain);
        *(size_t *)quantifier = n;
        *(void **)at = values;
        return;
    }
    if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
        *(uint32_t *)quantifier = f->id;
    else if (f->label == PROTOBUF_C_LABEL_OPTIONAL && !pointer)
        *(protobuf_c_boolean *)quantifier = draw() % 4 > 0;
    if (pointer && f->label != PROTOBUF_C_LABEL_REQUIRED && draw() % 8 == 0)
        *(const void **)at = draw() % 2 ? f->default_value : NULL;
    else
        fill_value(f, at, depth, plain);
}

static void add_unknown_fields(ProtobufCMessage *m)
{
    static const struct {
        ProtobufCWireType type;
        const char *data;
    } kinds[] = {{PROTOBUF_C_WIRE_TYPE_VARINT, "\x96\x01"},
                 {PROTOBUF_C_WIRE_TYPE_64BIT, "12345678"},
                 {PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED, "\x03xyz"},
                 {PROTOBUF_C_WIRE_TYPE_32BIT, "1234"}};

    m->n_unknown_fields = (unsigned)(1 + draw() % 3);
    m->unknown_fields = wf_arena_calloc(&arena, m->n_unknown_fields, sizeof *m->unknown_fields);
    for (unsigned i = 0; i < m->n_unknown_fields; i++) {
        uint64_t k = draw() % 4;
        m->unknown_fields[i] =
            (ProtobufCMessageUnknownField){draw() % 2 ? 2047 + i : (1u << 29) - 1, kinds[k].type,
                                           strlen(kinds[k].data), (uint8_t *)kinds[k].data};
    }
}

// Returns a random message. plain: without lists and unknown fields.
static ProtobufCMessage *message(const ProtobufCMessageDescriptor *d, int depth, bool plain)
{
    ProtobufCMessage *m = wf_arena_message(&arena, d);

    for (unsigned i = 0; i < d->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &d->fields[i];
        unsigned one_in = f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF ? d->n_fields : 2;
        if (f->label == PROTOBUF_C_LABEL_REQUIRED || (depth > 0 && draw() % one_in == 0))
            fill_field(f, m, depth, plain);
    }
    if (!plain && draw() % 4 == 0)
        add_unknown_fields(m);
    return m;
}

static struct wf_bytes by_library(const ProtobufCMessage *m)
{
    uint8_t *bytes = wf_arena_alloc(&arena, protobuf_c_message_get_packed_size(m));

    return (struct wf_bytes){bytes, protobuf_c_message_pack(m, bytes)};
}

static void assert_same(const ProtobufCMessageDescriptor *d, struct wf_bytes a, struct wf_bytes b)
{
    if (a.len != b.len || memcmp(a.data, b.data, a.len) != 0)
        fail_msg("a %s differs from the library's", d->name);
}

// Calls fn with random messages of every type, and with each field of it set in some.
static void with_all(void (*fn)(const ProtobufCMessage *m))
{
    const ProtobufCMessageDescriptor *const *lists[] = {wf_message_types, wf_test_types};

    wf_arena_init_sure(&arena);
    for (size_t l = 0; l < 2; l++)
        for (const ProtobufCMessageDescriptor *const *d = lists[l]; *d; d++)
            for (unsigned i = 0; i < ROUNDS + 4 * (*d)->n_fields; i++) {
                bool plain = draw() % 2;
                ProtobufCMessage *m = message(*d, i % (DEPTH + 1), plain);
                if (i >= ROUNDS)
                    fill_field(&(*d)->fields[(i - ROUNDS) / 4], m, DEPTH, plain);
                fn(m);
                wf_arena_reset(&arena);
            }
    wf_arena_free(&arena);
}

// With any room, the size is told and nothing is written behind the room.
static void pack_with_room(const ProtobufCMessage *m, struct wf_bytes want, size_t room)
{
    uint8_t *out = memset(wf_arena_alloc(&arena, room + 8), GUARD, room + 8);

    assert_int_equal(wf_pack(m, out, room), want.len);
    for (size_t i = room; i < room + 8; i++)
        assert_int_equal(out[i], GUARD);
    if (want.len <= room)
        assert_same(m->descriptor, (struct wf_bytes){out, want.len}, want);
}

static void pack_both_ways(const ProtobufCMessage *m)
{
    struct wf_bytes want = by_library(m);

    assert_int_equal(wf_pack(m, NULL, 0), want.len);
    pack_with_room(m, want, want.len);
    pack_with_room(m, want, want.len - (want.len > 0));
    pack_with_room(m, want, draw() % (2 * want.len + 1));
    assert_same(m->descriptor, wf_arena_pack(&arena, m), want);

    WF_SCOPED_BUF(b, want.len + 1);
    wf_buf_putc(&b, '>');
    assert_int_equal(wf_wire_pack(&b, m), WF_OK);
    assert_same(m->descriptor, (struct wf_bytes){b.data + 1, b.len - 1}, want);
    assert_int_equal(wf_wire_pack(&b, m), want.len > 0 ? WF_RESOURCE_EXHAUSTED : WF_OK);
    assert_int_equal(b.len, want.len + 1);
}

static void every_message_is_packed_as_by_the_library(void **state)
{
    (void)state;
    with_all(pack_both_ways);
}

static void unpack_both_ways(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len)
{
    ProtobufCMessage *theirs = protobuf_c_message_unpack(d, NULL, len, bytes);
    ProtobufCMessage *ours = wf_arena_unpack(&arena, d, len, bytes);

    assert_int_equal(ours != NULL, theirs != NULL);
    if (!theirs)
        return;
    assert_same(d, by_library(ours), by_library(theirs));
    protobuf_c_message_free_unpacked(theirs, NULL);
}

// Unpacks a message as it is, followed by another of its type, cut off, and with a wrong bit.
static void unpack_variants(const ProtobufCMessage *m)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;
    struct wf_bytes one = by_library(m), two = by_library(message(d, 1, true));
    uint8_t *both = wf_arena_alloc(&arena, one.len + two.len);

    memcpy(mempcpy(both, one.data, one.len), two.data, two.len);
    unpack_both_ways(d, both, one.len);
    unpack_both_ways(d, both, one.len + two.len);
    if (one.len == 0)
        return;
    unpack_both_ways(d, both, draw() % one.len);
    size_t at = draw() % one.len;
    both[at] ^= (uint8_t)(1 << draw() % 8);
    unpack_both_ways(d, both, one.len);
}

static void every_message_is_unpacked_as_by_the_library(void **state)
{
    (void)state;
    with_all(unpack_variants);
}

static void unpack_into_small_arena(const ProtobufCMessage *m)
{
    struct wf_bytes packed = by_library(m);
    struct wf_arena small;

    wf_arena_init(&small, 0);
    wf_arena_alloc(&small, draw() % WF_ARENA_FIRST);
    ProtobufCMessage *ours = wf_arena_unpack(&small, m->descriptor, packed.len, packed.data);
    if (ours)
        assert_same(m->descriptor, by_library(ours), packed);
}

static void a_full_arena_gives_all_or_nothing(void **state)
{
    (void)state;
    with_all(unpack_into_small_arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_message_is_packed_as_by_the_library),
        cmocka_unit_test(every_message_is_unpacked_as_by_the_library),
        cmocka_unit_test(a_full_arena_gives_all_or_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
