// SPDX-License-Identifier: Apache-2.0
#include "proto/older_client.h"

#include <string.h>

#include "proto/downgrade.h"
#include "proto/fields.h"

enum likeness { EQUAL, SAME_NAME, MOSTLY_EQUAL, UNLIKE };

static bool is_newer(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f, int schema)
{
    return wf_proto_since(m->descriptor->name, f->id) > schema;
}

// The messages in a field, whether it is repeated or not.
struct messages {
    ProtobufCMessage *const *at;
    size_t n;
};

static struct messages messages_in(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    const char *base = (const char *)m;

    if (f->type != PROTOBUF_C_TYPE_MESSAGE || !wf_field_is_set(f, m))
        return (struct messages){0};
    if (f->label != PROTOBUF_C_LABEL_REPEATED)
        return (struct messages){(ProtobufCMessage *const *)(base + f->offset), 1};
    return (struct messages){*(ProtobufCMessage *const *const *)(base + f->offset),
                             *(const size_t *)(base + f->quantifier_offset)};
}

static bool has_newer_values(struct messages list, int schema)
{
    for (size_t i = 0; i < list.n; i++) {
        const ProtobufCMessage *m = list.at[i];
        for (unsigned k = 0; k < m->descriptor->n_fields; k++) {
            const ProtobufCFieldDescriptor *f = &m->descriptor->fields[k];
            if (wf_field_is_set(f, m) &&
                (is_newer(m, f, schema) || has_newer_values(messages_in(f, m), schema)))
                return true;
        }
    }
    return false;
}

static enum likeness compare(const ProtobufCMessage *a, const ProtobufCMessage *b, int schema);

static bool looks_equal(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *a,
                        const ProtobufCMessage *b, int schema)
{
    if (f->type != PROTOBUF_C_TYPE_MESSAGE)
        return wf_field_equal(f, a, b);
    struct messages in_a = messages_in(f, a), in_b = messages_in(f, b);
    bool equal = in_a.n == in_b.n;
    for (size_t i = 0; equal && i < in_a.n; i++)
        equal = compare(in_a.at[i], in_b.at[i], schema) == EQUAL;
    return equal;
}

// Compares the fields that the client knows, and that have a value in either message.
static enum likeness compare(const ProtobufCMessage *a, const ProtobufCMessage *b, int schema)
{
    unsigned compared = 0, equal = 0;
    bool same_name = false;

    for (unsigned i = 0; i < a->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &a->descriptor->fields[i];
        if ((!wf_field_is_set(f, a) && !wf_field_is_set(f, b)) || is_newer(a, f, schema))
            continue;
        compared++;
        if (looks_equal(f, a, b, schema)) {
            equal++;
            same_name |= strcmp(f->name, "name") == 0;
        }
    }
    if (equal == compared)
        return EQUAL;
    if (same_name)
        return SAME_NAME;
    return 2 * equal > compared ? MOSTLY_EQUAL : UNLIKE;
}

struct pairing {
    struct wf_arena *arena;
    int schema;
    struct messages given, stored;
    bool *given_paired, *stored_paired;
};

static void try_pair(struct pairing *p, size_t given, size_t stored, enum likeness needed)
{
    if (p->given_paired[given] || p->stored_paired[stored] ||
        compare(p->given.at[given], p->stored.at[stored], p->schema) > needed)
        return;
    p->given_paired[given] = p->stored_paired[stored] = true;
    wf_keep_newer_fields(p->arena, p->given.at[given], p->stored.at[stored], p->schema);
}

void wf_keep_newer_fields_in(struct wf_arena *a, const ProtobufCFieldDescriptor *f,
                             ProtobufCMessage *given, const ProtobufCMessage *stored,
                             int client_schema)
{
    // Lists are not validated yet, so this bounds the work on the consensus thread.
    enum { FARTHEST_MOVE = 64 };
    struct pairing p = {.arena = a,
                        .schema = client_schema,
                        .given = messages_in(f, given),
                        .stored = messages_in(f, stored)};

    if (client_schema == 0 || p.given.n == 0 || !has_newer_values(p.stored, client_schema))
        return;
    p.given_paired = wf_arena_calloc(a, p.given.n, sizeof *p.given_paired);
    p.stored_paired = wf_arena_calloc(a, p.stored.n, sizeof *p.stored_paired);
    for (enum likeness needed = EQUAL; needed <= UNLIKE; needed++) {
        for (size_t i = 0; p.given.n == p.stored.n && i < p.stored.n; i++)
            try_pair(&p, i, i, needed);
        for (size_t i = 0; needed != UNLIKE && i < p.stored.n; i++)
            for (size_t k = i > FARTHEST_MOVE ? i - FARTHEST_MOVE : 0;
                 k < p.given.n && k <= i + FARTHEST_MOVE; k++)
                try_pair(&p, k, i, needed);
    }
}

static void keep_field(const ProtobufCFieldDescriptor *f, ProtobufCMessage *given,
                       const ProtobufCMessage *stored)
{
    if (!(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)) {
        wf_field_share(f, given, stored);
        return;
    }
    uint32_t *chosen = (uint32_t *)((char *)given + f->quantifier_offset);
    if (*chosen != 0) // the client has chosen another member
        return;
    *chosen = f->id;
    memcpy((char *)given + f->offset, (const char *)stored + f->offset, wf_field_width(f));
}

void wf_keep_newer_fields(struct wf_arena *a, ProtobufCMessage *given,
                          const ProtobufCMessage *stored, int client_schema)
{
    if (client_schema == 0 || !given || !stored)
        return;
    for (unsigned i = 0; i < given->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &given->descriptor->fields[i];
        if (wf_field_is_set(f, given))
            wf_keep_newer_fields_in(a, f, given, stored, client_schema);
        else if (wf_field_is_set(f, stored) && is_newer(stored, f, client_schema))
            keep_field(f, given, stored);
    }
}
