// SPDX-License-Identifier: Apache-2.0
#include "proto/downgrade.h"

#include <stdlib.h>
#include <string.h>

#include "base/version.h"
#include "proto/wire.h"

// The numbers of a type's fields or values are one or more ranges. Sorted by type and number.
static const struct released_range {
    const char *type;
    uint64_t first, last;
    int schema; // of the first release that has these numbers
} released[] = {
#include "proto/released_numbers.inc"
};

static int compare(const void *key, const void *row)
{
    const struct released_range *wanted = key, *range = row;
    int by_type = strcmp(wanted->type, range->type);

    if (by_type != 0)
        return by_type;
    return wanted->first < range->first ? -1 : wanted->first > range->last;
}

int wf_proto_since(const char *type, uint64_t number)
{
    const struct released_range wanted = {type, number, number, 0};
    const struct released_range *found = bsearch(
        &wanted, released, sizeof released / sizeof released[0], sizeof released[0], compare);

    if (!found)
        return WF_SCHEMA_VERSION;
    // A state has version 1 until its first command, and no release ran a cluster at that version.
    return found->schema == WF_SCHEMA_2 ? 1 : found->schema;
}

// Returns the schema version of the field's newest enum value, or 0 if it has none. Like the decoder,
// this ignores the upper 32 bits of a value.
static int enum_value_since(const ProtobufCFieldDescriptor *f, const struct wf_wire_field *field)
{
    if (f->type != PROTOBUF_C_TYPE_ENUM)
        return 0;
    const ProtobufCEnumDescriptor *type = f->descriptor;
    if (!field->data)
        return wf_proto_since(type->name, (uint32_t)field->value);
    struct wf_wire list = wf_wire_of(field->data, field->len);
    int newest = 0;
    for (uint64_t value; wf_wire_varint(&list, &value);) {
        int since = wf_proto_since(type->name, (uint32_t)value);
        newest = since > newest ? since : newest;
    }
    return newest;
}

static uint8_t *put_varint(uint8_t *out, uint64_t value)
{
    for (; value >= 0x80; value >>= 7)
        *out++ = (uint8_t)(value | 0x80);
    *out++ = (uint8_t)value;
    return out;
}

// Returns the new length. The message only shrinks, so writing never overtakes reading.
static size_t strip(const ProtobufCMessageDescriptor *d, uint8_t *packed, size_t len, int schema,
                    struct wf_downgrade *result)
{
    struct wf_wire in = wf_wire_of(packed, len);
    uint8_t *out = packed;

    for (struct wf_wire_field field; wf_wire_next(&in, &field);) {
        const ProtobufCFieldDescriptor *f = wf_wire_field_of(d, field.number);
        int field_since = f ? wf_proto_since(d->name, field.number) : 0;
        int value_since = f ? enum_value_since(f, &field) : 0;
        bool is_new = field_since > schema;

        if (f && (is_new || value_since > schema)) {
            if (!result->newer) {
                result->newer = f->name;
                result->needs = field_since > value_since ? field_since : value_since;
            }
            if (!is_new || (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF))
                result->meaning_lost = true;
            continue;
        }
        const uint8_t *kept = field.start;
        size_t n = (size_t)(in.p - field.start);
        if (f && f->type == PROTOBUF_C_TYPE_MESSAGE && field.len > 0) {
            kept = field.data;
            n = strip(f->descriptor, packed + (field.data - packed), field.len, schema, result);
            out = put_varint(put_varint(out, (uint64_t)field.number << 3 | WF_WIRE_BYTES), n);
        }
        memmove(out, kept, n);
        out += n;
    }
    return (size_t)(out - packed);
}

struct wf_downgrade wf_proto_downgrade(const ProtobufCMessageDescriptor *d, uint8_t *packed,
                                       size_t len, int schema)
{
    struct wf_downgrade result = {0};

    if (len > 0)
        result.len = strip(d, packed, len, schema, &result);
    return result;
}
