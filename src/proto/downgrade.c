// SPDX-License-Identifier: Apache-2.0
#include "proto/downgrade.h"

#include <stdlib.h>
#include <string.h>

#include "proto/wire.h"

// The numbers of a type's fields or values are one or more ranges. Sorted by type and number.
static const struct released_range {
    const char *type;
    uint64_t first, last;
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

bool wf_proto_is_released(const char *type, uint64_t number)
{
    const struct released_range wanted = {type, number, number};

    return bsearch(&wanted, released, sizeof released / sizeof released[0], sizeof released[0],
                   compare) != NULL;
}

static bool has_new_enum_value(const ProtobufCFieldDescriptor *f, const struct wf_wire_field *field)
{
    if (f->type != PROTOBUF_C_TYPE_ENUM)
        return false;
    const ProtobufCEnumDescriptor *type = f->descriptor;
    if (!field->data)
        return !wf_proto_is_released(type->name, field->value);
    struct wf_wire list = wf_wire_of(field->data, field->len);
    for (uint64_t value; wf_wire_varint(&list, &value);)
        if (!wf_proto_is_released(type->name, value))
            return true;
    return false;
}

static uint8_t *put_varint(uint8_t *out, uint64_t value)
{
    for (; value >= 0x80; value >>= 7)
        *out++ = (uint8_t)(value | 0x80);
    *out++ = (uint8_t)value;
    return out;
}

// Returns the new length. The message only shrinks, so writing never overtakes reading.
static size_t strip(const ProtobufCMessageDescriptor *d, uint8_t *packed, size_t len,
                    struct wf_downgrade *result)
{
    struct wf_wire in = wf_wire_of(packed, len);
    uint8_t *out = packed;

    for (struct wf_wire_field field; wf_wire_next(&in, &field);) {
        const ProtobufCFieldDescriptor *f = wf_wire_field_of(d, field.number);
        bool is_new = f && !wf_proto_is_released(d->name, field.number);

        if (is_new || (f && has_new_enum_value(f, &field))) {
            if (!result->newer)
                result->newer = f->name;
            if (!is_new || (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF))
                result->meaning_lost = true;
            continue;
        }
        const uint8_t *kept = field.start;
        size_t n = (size_t)(in.p - field.start);
        if (f && f->type == PROTOBUF_C_TYPE_MESSAGE && field.len > 0) {
            kept = field.data;
            n = strip(f->descriptor, packed + (field.data - packed), field.len, result);
            out = put_varint(put_varint(out, (uint64_t)field.number << 3 | WF_WIRE_BYTES), n);
        }
        memmove(out, kept, n);
        out += n;
    }
    return (size_t)(out - packed);
}

struct wf_downgrade wf_proto_downgrade(const ProtobufCMessageDescriptor *d, uint8_t *packed,
                                       size_t len)
{
    struct wf_downgrade result = {0};

    if (len > 0)
        result.len = strip(d, packed, len, &result);
    return result;
}
