// SPDX-License-Identifier: Apache-2.0
#include "state/core/resources/update.h"

#include <inttypes.h>
#include <string.h>

#include "proto/downgrade.h"
#include "proto/fields.h"
#include "proto/older_client.h"
#include "state/core/refuse.h"

static bool has(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

// Returns NULL also for a field that is new, until the migration.
static const ProtobufCFieldDescriptor *
known_field(const struct wf_op *op, const ProtobufCMessageDescriptor *d, const char *name)
{
    const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field_by_name(d, name);

    return f && wf_has_schema(op, wf_proto_since(d->name, f->id)) ? f : NULL;
}

// Lists the fields that the request changes, such as "title, severity".
static const char *list(struct wf_op *op, const ProtobufCMessageDescriptor *d,
                        const char *const *fields)
{
    const char *text = fields[0];

    for (size_t i = 1; fields[i]; i++)
        if (known_field(op, d, fields[i]))
            text = wf_arena_printf(op->arena, "%s, %s", text, fields[i]);
    return text;
}

static bool need_path(struct wf_op *op, const ProtobufCMessageDescriptor *d, const char *path,
                      const char *const *fields, size_t n)
{
    const ProtobufCFieldDescriptor *f = known_field(op, d, path);

    if (f && has(fields, n, path))
        return true;
    const char *shown = wf_arena_cut(op->arena, path, 60);
    if (!f)
        return wf_refuse_field(op, WF_WHY_UNKNOWN_FIELD, "update_mask", 0,
                               "update_mask: there is no field \"%s\"; this changes %s", shown,
                               list(op, d, fields));
    return wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "update_mask", 0,
                           "update_mask: %s is not changed by this request, which changes %s",
                           shown, list(op, d, fields));
}

int wf_client_schema(const struct wf_op *op)
{
    uint32_t schema = op->cmd && op->cmd->caller ? op->cmd->caller->client_schema : 0;

    return schema < (uint32_t)op->s->schema ? (int)schema : 0;
}

uint64_t wf_update(struct wf_op *op, ProtobufCMessage *thing, const ProtobufCMessage *given,
                   const Google__Protobuf__FieldMask *mask, const char *const *fields)
{
    size_t n = 0, named = mask ? mask->n_paths : 0;
    uint64_t changed = 0;
    int client = wf_client_schema(op);
    ProtobufCMessage *completed = client != 0 ? wf_arena_clone(op->arena, given) : NULL;

    if (completed)
        given = completed;
    while (fields[n])
        n++;
    // The first wrong path is the answer. A mask has room for 30,000, and this is the consensus thread.
    for (size_t i = 0; i < named && need_path(op, thing->descriptor, mask->paths[i], fields, n);)
        i++;
    for (size_t i = 0; i < n; i++) {
        const ProtobufCFieldDescriptor *f =
            protobuf_c_message_descriptor_get_field_by_name(thing->descriptor, fields[i]);
        bool wanted = named > 0 ? has(mask->paths, named, fields[i]) : wf_field_is_set(f, given);
        if (wanted && completed)
            wf_keep_newer_fields_in(op->arena, f, completed, thing, client);
        if (!wanted || wf_field_equal(f, thing, given))
            continue;
        wf_field_share(f, thing, given);
        changed |= UINT64_C(1) << i;
    }
    return changed;
}

bool wf_need_revision(struct wf_op *op, uint64_t seen, uint64_t now)
{
    return seen == 0 || seen == now ||
           wf_refuse_at(op, WF_ABORTED, WF_WHY_STALE_REVISION, "revision", 0,
                        "someone else has changed it (from revision %" PRIu64 " to %" PRIu64
                        "): reload it and try again",
                        seen, now);
}

bool wf_need_change(struct wf_op *op, bool changes, const char *what)
{
    return changes || wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_NOTHING_TO_CHANGE,
                                "%s is unchanged: it already has these values", what);
}
