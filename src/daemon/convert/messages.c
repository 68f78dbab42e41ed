// SPDX-License-Identifier: Apache-2.0
#include "daemon/convert/messages.h"

#include <string.h>

#include "base/limits/api.h"
#include "base/result.h"
#include "proto/validate.h"
#include "proto/wire.h"

// Appends the current encoding of an old message. Returns false if the message is malformed.
typedef bool translate_fn(struct wf_buf *out, struct wf_wire old);

// Copies the field that was just read from w.
static bool keep(struct wf_buf *out, const struct wf_wire_field *f, const struct wf_wire *w)
{
    return wf_buf_append(out, f->start, (size_t)(w->p - f->start)) == WF_OK;
}

static bool put_number(struct wf_buf *out, unsigned field, uint64_t value)
{
    wf_wire_put_varint(out, (uint64_t)field << 3 | WF_WIRE_VARINT);
    wf_wire_put_varint(out, value);
    return !out->failed;
}

// A string that has become an enum value. A list ends with a NULL word.
struct enum_word {
    const char *word;
    unsigned value;
};

static bool put_enum(struct wf_buf *out, const struct wf_wire_field *f,
                     const struct enum_word *list)
{
    for (; f->data && list->word; list++)
        if (strlen(list->word) == f->len && memcmp(list->word, f->data, f->len) == 0)
            return put_number(out, f->number, list->value);
    return false;
}

static bool translate_access(struct wf_buf *out, struct wf_wire old)
{
    enum { OBJECT = 1, ACTION = 3 };
    static const struct enum_word objects[] = {
        {"user", WF__ACCESS_OBJECT__USER}, {"token", WF__ACCESS_OBJECT__TOKEN}, {NULL, 0}};
    static const struct enum_word actions[] = {{"created", WF__ACCESS_ACTION__CREATED},
                                               {"role", WF__ACCESS_ACTION__ROLE_CHANGED},
                                               {"revoked", WF__ACCESS_ACTION__REVOKED},
                                               {"removed", WF__ACCESS_ACTION__REVOKED},
                                               {NULL, 0}};
    struct wf_wire_field f;
    bool ok = true;

    while (ok && wf_wire_next(&old, &f))
        if (f.number == OBJECT || f.number == ACTION)
            ok = put_enum(out, &f, f.number == OBJECT ? objects : actions);
        else
            ok = keep(out, &f, &old);
    return ok && old.p == old.end;
}

static bool translate_cluster(struct wf_buf *out, struct wf_wire old)
{
    enum { ACTION = 1 };
    static const struct enum_word actions[] = {
        {"created", WF__CLUSTER_ACTION__CREATED},
        {"added", WF__CLUSTER_ACTION__MEMBER_ADDED},
        {"promoted", WF__CLUSTER_ACTION__MEMBER_PROMOTED},
        {"assigned", WF__CLUSTER_ACTION__MEMBER_DEMOTED}, // made a standby
        {"removed", WF__CLUSTER_ACTION__MEMBER_REMOVED},
        {"migrated", WF__CLUSTER_ACTION__MIGRATED},
        {NULL, 0}};
    struct wf_wire_field f;
    bool ok = true;

    while (ok && wf_wire_next(&old, &f))
        ok = f.number == ACTION ? put_enum(out, &f, actions) : keep(out, &f, &old);
    return ok && old.p == old.end;
}

// Two counters have moved into the message Impact, and the two fields after them have moved up.
static bool translate_incident(struct wf_buf *out, struct wf_wire old)
{
    enum { TICKETS = 16, CUSTOMERS = 17, OPEN_TASKS = 18, LAST_SEQ = 19, NEW_IMPACT = 16 };
    Wf__Impact impact = WF__IMPACT__INIT;
    struct wf_wire_field f;
    bool ok = true;

    while (ok && wf_wire_next(&old, &f))
        if (f.number == TICKETS)
            impact.support_tickets = (uint32_t)f.value;
        else if (f.number == CUSTOMERS)
            impact.customers_affected = (uint32_t)f.value;
        else if (f.number == OPEN_TASKS || f.number == LAST_SEQ)
            ok = put_number(out, f.number - 1, f.value);
        else
            ok = keep(out, &f, &old);
    if (ok && (impact.support_tickets > 0 || impact.customers_affected > 0))
        ok = wf_wire_put_message(out, NEW_IMPACT, &impact.base) == WF_OK;
    return ok && old.p == old.end;
}

static bool put_nested(struct wf_buf *out, const struct wf_wire_field *f, translate_fn *translate)
{
    WF_SCOPED_BUF(inner, WF_MESSAGE_MAX);

    return f->data && translate(&inner, wf_wire_of(f->data, f->len)) &&
           wf_wire_put_bytes(out, f->number, inner.data, inner.len) == WF_OK;
}

static bool translate_event(struct wf_buf *out, struct wf_wire old)
{
    struct wf_wire_field f;
    bool ok = true;

    while (ok && wf_wire_next(&old, &f))
        if (f.number == WF__EVENT__WHAT_DECLARED || f.number == WF__EVENT__WHAT_UPDATED)
            ok = put_nested(out, &f, translate_incident);
        else if (f.number == WF__EVENT__WHAT_ACCESS)
            ok = put_nested(out, &f, translate_access);
        else if (f.number == WF__EVENT__WHAT_CLUSTER)
            ok = put_nested(out, &f, translate_cluster);
        else
            ok = keep(out, &f, &old);
    return ok && old.p == old.end;
}

static void *decode(struct wf_arena *a, const ProtobufCMessageDescriptor *type, struct wf_bytes old,
                    translate_fn *translate)
{
    WF_SCOPED_BUF(out, WF_MESSAGE_MAX);

    if (!translate(&out, wf_wire_of(old.data, old.len)) || out.len == 0 ||
        wf_proto_check(type, out.data, out.len, WF_MESSAGE_MAX, NULL) != WF_OK)
        return NULL;
    return wf_arena_unpack(a, type, out.len, out.data);
}

Wf__Incident *wf_convert_incident(struct wf_arena *a, struct wf_bytes old)
{
    return decode(a, &wf__incident__descriptor, old, translate_incident);
}

Wf__Event *wf_convert_event(struct wf_arena *a, struct wf_bytes old)
{
    return decode(a, &wf__event__descriptor, old, translate_event);
}

static bool is_housekeeping(struct wf_wire command)
{
    enum { TICK = 60, TOKEN_USE = 63 }; // fields of Command
    struct wf_wire_field f;

    while (wf_wire_next(&command, &f))
        if (f.number == TICK || f.number == TOKEN_USE)
            return true;
    return false;
}

// An entry is: u8 version, u64 index, i64 time, u32 count, then each command as u32 length and bytes.
bool wf_convert_entry_has_writes(struct wf_bytes entry)
{
    struct wf_reader r = wf_reader_of(entry.data, entry.len);

    (void)wf_get_bytes(&r, 1 + 8 + 8);
    for (uint32_t n = wf_get_u32(&r); n > 0; n--) {
        size_t len = wf_get_u32(&r);
        const uint8_t *command = wf_get_bytes(&r, len);
        if (r.failed || !is_housekeeping(wf_wire_of(command, len)))
            return true;
    }
    return r.failed;
}
