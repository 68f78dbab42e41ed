// SPDX-License-Identifier: Apache-2.0
// Reads the top-level fields of a packed message one by one, without decoding it, and packs the few
// that are put together by hand. Pure functions, any thread.
#ifndef WF_PROTO_WIRE_H
#define WF_PROTO_WIRE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"

enum { WF_WIRE_VARINT = 0, WF_WIRE_64 = 1, WF_WIRE_BYTES = 2, WF_WIRE_32 = 5 };

// Returns the wire type of a single value.
static inline unsigned wf_wire_type(ProtobufCType t)
{
    switch (t) {
    case PROTOBUF_C_TYPE_STRING:
    case PROTOBUF_C_TYPE_BYTES:
    case PROTOBUF_C_TYPE_MESSAGE:
        return WF_WIRE_BYTES;
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_SFIXED64:
    case PROTOBUF_C_TYPE_DOUBLE:
        return WF_WIRE_64;
    case PROTOBUF_C_TYPE_FIXED32:
    case PROTOBUF_C_TYPE_SFIXED32:
    case PROTOBUF_C_TYPE_FLOAT:
        return WF_WIRE_32;
    default:
        return WF_WIRE_VARINT;
    }
}

// Returns the field with that number, or NULL. Most messages number theirs from 1 without a gap.
static inline const ProtobufCFieldDescriptor *wf_wire_field_of(const ProtobufCMessageDescriptor *d,
                                                               unsigned number)
{
    if (number - 1 < d->n_fields && d->fields[number - 1].id == number)
        return &d->fields[number - 1];
    return protobuf_c_message_descriptor_get_field(d, number);
}

struct wf_wire {
    const uint8_t *p;
    const uint8_t *end;
};

// Returns a reader of the bytes. Those of an empty field are NULL.
static inline struct wf_wire wf_wire_of(const uint8_t *data, size_t len)
{
    return (struct wf_wire){data, len ? data + len : data};
}

struct wf_wire_field {
    unsigned number;
    const uint8_t *start; // its tag
    const uint8_t *data;  // NULL for a varint
    size_t len;
    uint64_t value; // of a varint
};

// Reads a number and moves w->p behind it. False if it is cut off or has more than 64 bits.
static inline bool wf_wire_varint(struct wf_wire *w, uint64_t *out)
{
    uint64_t v = 0;

    if (w->p < w->end && *w->p < 0x80) { // as most are
        *out = *w->p++;
        return true;
    }
    for (unsigned shift = 0; shift < 70 && w->p < w->end; shift += 7) {
        uint8_t b = *w->p++;
        if (shift == 63 && b > 1)
            return false;
        v |= (uint64_t)(b & 0x7f) << shift;
        if (b < 0x80) {
            *out = v;
            return true;
        }
    }
    return false;
}

// Reads the next field and moves w->p behind it. False at the end; also if the bytes are malformed,
// and w->p is then before the end.
bool wf_wire_next(struct wf_wire *w, struct wf_wire_field *f);

void wf_wire_put_varint(struct wf_buf *out, uint64_t v);
// Appends a field. Returns what wf_buf_append() does.
int wf_wire_put_bytes(struct wf_buf *out, unsigned field, const void *data, size_t len);
size_t wf_wire_varint_size(uint64_t v);

// Append a packed message: as it is, or as a field of another. Return WF_OK or
// WF_RESOURCE_EXHAUSTED.
int wf_wire_pack(struct wf_buf *out, const ProtobufCMessage *m);
int wf_wire_put_message(struct wf_buf *out, unsigned field, const ProtobufCMessage *m);

#endif
