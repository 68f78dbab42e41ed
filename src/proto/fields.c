// SPDX-License-Identifier: Apache-2.0
#include "proto/fields.h"

#include <stdint.h>
#include <string.h>

#include "base/assert.h"

size_t wf_field_width(const ProtobufCFieldDescriptor *f)
{
    switch (f->type) {
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_SINT64:
    case PROTOBUF_C_TYPE_SFIXED64:
    case PROTOBUF_C_TYPE_UINT64:
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_DOUBLE:
        return 8;
    case PROTOBUF_C_TYPE_STRING:
    case PROTOBUF_C_TYPE_MESSAGE:
        return sizeof(void *);
    case PROTOBUF_C_TYPE_BYTES:
        return sizeof(ProtobufCBinaryData);
    default:
        return 4;
    }
}

static const char *value(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    return (const char *)m + f->offset;
}

static size_t count(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    return *(const size_t *)((const char *)m + f->quantifier_offset);
}

bool wf_field_is_set(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    static const uint8_t zeros[16];
    const char *at = value(f, m), *quantifier = (const char *)m + f->quantifier_offset;

    if ((f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0)
        return *(const uint32_t *)quantifier == f->id;
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return count(f, m) > 0;
    if (f->type == PROTOBUF_C_TYPE_STRING) {
        const char *s = *(const char *const *)at;
        return s && *s != '\0';
    }
    if (f->type == PROTOBUF_C_TYPE_BYTES)
        return ((const ProtobufCBinaryData *)at)->len > 0;
    if (f->label == PROTOBUF_C_LABEL_OPTIONAL && f->type != PROTOBUF_C_TYPE_MESSAGE)
        return *(const protobuf_c_boolean *)quantifier != 0;
    return memcmp(at, zeros, wf_field_width(f)) != 0;
}

bool wf_messages_equal(const ProtobufCMessage *a, const ProtobufCMessage *b)
{
    if (!a || !b || a == b)
        return a == b;
    for (unsigned i = 0; i < a->descriptor->n_fields; i++)
        if (!wf_field_equal(&a->descriptor->fields[i], a, b))
            return false;
    return true;
}

static bool same_value(const ProtobufCFieldDescriptor *f, const char *a, const char *b)
{
    const ProtobufCBinaryData *x = (const ProtobufCBinaryData *)a,
                              *y = (const ProtobufCBinaryData *)b;

    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        return strcmp(*(char *const *)a, *(char *const *)b) == 0;
    case PROTOBUF_C_TYPE_MESSAGE:
        return wf_messages_equal(*(ProtobufCMessage *const *)a, *(ProtobufCMessage *const *)b);
    case PROTOBUF_C_TYPE_BYTES:
        return x->len == y->len && (x->len == 0 || memcmp(x->data, y->data, x->len) == 0);
    default:
        return memcmp(a, b, wf_field_width(f)) == 0;
    }
}

bool wf_field_equal(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *a,
                    const ProtobufCMessage *b)
{
    size_t width = wf_field_width(f);

    if ((f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0 &&
        (!wf_field_is_set(f, a) || !wf_field_is_set(f, b)))
        return wf_field_is_set(f, a) == wf_field_is_set(f, b);
    if (f->label != PROTOBUF_C_LABEL_REPEATED)
        return same_value(f, value(f, a), value(f, b));
    size_t n = count(f, a);
    bool same = n == count(f, b);
    for (size_t i = 0; same && i < n; i++)
        same = same_value(f, *(const char *const *)value(f, a) + i * width,
                          *(const char *const *)value(f, b) + i * width);
    return same;
}

void wf_field_share(const ProtobufCFieldDescriptor *f, ProtobufCMessage *to,
                    const ProtobufCMessage *from)
{
    bool list = f->label == PROTOBUF_C_LABEL_REPEATED;

    WF_ASSERT(to->descriptor == from->descriptor && (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0);
    memcpy((char *)to + f->offset, value(f, from), list ? sizeof(void *) : wf_field_width(f));
    if (list)
        *(size_t *)((char *)to + f->quantifier_offset) = count(f, from);
}

struct wf_field_iter wf_fields_of(const ProtobufCMessage *m)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;

    return (struct wf_field_iter){.message = m,
                                  .field = d->fields,
                                  .end = d->n_fields > 0 ? d->fields + d->n_fields : d->fields};
}

struct wf_field_iter wf_field_values(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    return (struct wf_field_iter){.message = m, .field = f, .end = f + 1};
}

bool wf_field_next(struct wf_field_iter *it)
{
    for (; it->field != it->end; it->field++, it->next = 0) {
        const ProtobufCFieldDescriptor *f = it->field;
        bool is_text = f->type == PROTOBUF_C_TYPE_STRING;
        if ((!is_text && f->type != PROTOBUF_C_TYPE_MESSAGE) || !wf_field_is_set(f, it->message))
            continue;
        bool list = f->label == PROTOBUF_C_LABEL_REPEATED;
        void *values = (void *)(uintptr_t)value(f, it->message); // drops const, like strchr()
        if (list)
            values = *(void **)values;
        while (it->next < (list ? count(f, it->message) : 1)) {
            it->index = it->next++;
            it->text = is_text ? (const char **)values + it->index : NULL;
            it->nested = is_text ? NULL : ((ProtobufCMessage **)values)[it->index];
            if (is_text ? *it->text && **it->text : it->nested != NULL)
                return true;
        }
    }
    return false;
}

void *wf_field_at(ProtobufCMessage *m, const char *name)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name);

    WF_ASSERT(f);
    return (char *)m + f->offset;
}

static const char *find(const ProtobufCMessage *m, const char *name, ProtobufCType type)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name);

    if (f && f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF && !wf_field_is_set(f, m))
        return NULL;
    return f && f->type == type && f->label != PROTOBUF_C_LABEL_REPEATED ? value(f, m) : NULL;
}

const ProtobufCMessage *wf_field_message(const ProtobufCMessage *m, const char *name)
{
    const char *at = find(m, name, PROTOBUF_C_TYPE_MESSAGE);
    return at ? *(const ProtobufCMessage *const *)at : NULL;
}

const char *wf_field_text(const ProtobufCMessage *m, const char *name)
{
    const char *at = find(m, name, PROTOBUF_C_TYPE_STRING);
    return at ? *(const char *const *)at : "";
}

bool wf_field_flag(const ProtobufCMessage *m, const char *name)
{
    const char *at = find(m, name, PROTOBUF_C_TYPE_BOOL);
    return at && *(const protobuf_c_boolean *)at != 0;
}
