// SPDX-License-Identifier: Apache-2.0
#include "proto/wire.h"

#include "base/result.h"
#include "proto/pack.h"

static bool read_field(struct wf_wire *w, struct wf_wire_field *f)
{
    uint64_t tag, n;

    if (!wf_wire_varint(w, &tag))
        return false;
    f->number = (unsigned)(tag >> 3);
    switch (tag & 7) {
    case WF_WIRE_VARINT:
        return wf_wire_varint(w, &f->value);
    case WF_WIRE_64:
        n = 8;
        break;
    case WF_WIRE_BYTES:
        if (!wf_wire_varint(w, &n))
            return false;
        break;
    case WF_WIRE_32:
        n = 4;
        break;
    default:
        return false;
    }
    if (n > (uint64_t)(w->end - w->p))
        return false;
    f->data = w->p;
    f->len = (size_t)n;
    w->p += n;
    return true;
}

bool wf_wire_next(struct wf_wire *w, struct wf_wire_field *f)
{
    *f = (struct wf_wire_field){.start = w->p};
    if (w->p < w->end && read_field(w, f))
        return true;
    w->p = f->start;
    return false;
}

void wf_wire_put_varint(struct wf_buf *out, uint64_t v)
{
    for (; v >= 0x80; v >>= 7)
        wf_buf_put_u8(out, (uint8_t)(v | 0x80));
    wf_buf_put_u8(out, (uint8_t)v);
}

int wf_wire_put_bytes(struct wf_buf *out, unsigned field, const void *data, size_t len)
{
    wf_wire_put_varint(out, field << 3 | WF_WIRE_BYTES);
    wf_wire_put_varint(out, len);
    return wf_buf_append(out, data, len);
}

size_t wf_wire_varint_size(uint64_t v)
{
    size_t n = 1;

    for (; v >= 0x80; v >>= 7)
        n++;
    return n;
}

int wf_wire_pack(struct wf_buf *out, const ProtobufCMessage *m)
{
    uint8_t *at = wf_buf_reserve(out, out->data ? 0 : 1); // so out->data is never NULL
    if (!at)
        return WF_RESOURCE_EXHAUSTED;
    size_t room = out->cap - out->len, n = wf_pack(m, at, room);
    if (n > room) {
        at = wf_buf_reserve(out, n);
        if (!at)
            return WF_RESOURCE_EXHAUSTED;
        wf_pack(m, at, n);
    }
    wf_buf_commit(out, n);
    return WF_OK;
}

int wf_wire_put_message(struct wf_buf *out, unsigned field, const ProtobufCMessage *m)
{
    wf_wire_put_varint(out, field << 3 | WF_WIRE_BYTES);
    wf_wire_put_varint(out, wf_pack(m, NULL, 0));
    return wf_wire_pack(out, m);
}
