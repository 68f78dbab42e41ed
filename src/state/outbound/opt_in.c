// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/opt_in.h"

#include "proto/fields.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/outbound/filter.h"

static const struct {
    const char *field; // turns it off
    const char *words;
} settings[WF_SHARED_COUNT] = {
    [WF_SHARED_LINKS] = {"no_links", "links without a login"},
    [WF_SHARED_POSTMORTEMS] = {"no_internal_postmortems", "internal post-mortems"},
};

static bool has_own_setting(struct wf_db *db, enum wf_shared what)
{
    return what == WF_SHARED_POSTMORTEMS && wf_schema_version(db) >= WF_SCHEMA_10;
}

bool wf_needs_opt_in(struct wf_db *db, const Wf__Stakeholder *s, enum wf_shared what)
{
    if (has_own_setting(db, what))
        return !s->internal_postmortems && !s->no_internal_postmortems;
    return wf_mark(db, WF_MARK_NEEDS_OPT_IN, s->name, settings[what].field) != 0;
}

bool wf_stakeholder_gets(struct wf_db *db, const Wf__Stakeholder *s, enum wf_shared what)
{
    return !wf_field_flag(&s->base, settings[what].field) && !wf_needs_opt_in(db, s, what);
}

void wf_opt_in_check(struct wf_op *op, Wf__Stakeholder *s)
{
    if (!s->internal_postmortems || !s->no_internal_postmortems)
        return;
    const Wf__Stakeholder *old =
        op->bulk ? NULL
                 : (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_stakeholder, s->name);
    if (old && old->no_internal_postmortems)
        s->no_internal_postmortems = false;
    else if (old && old->internal_postmortems)
        s->internal_postmortems = false;
    else
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "internal_postmortems", 0,
                        "internal post-mortems are turned both on and off: remove "
                        "internal_postmortems or no_internal_postmortems");
}

void wf_opt_in_require(struct wf_op *op, const Wf__Stakeholder *s)
{
    for (enum wf_shared what = 0; what < WF_SHARED_COUNT; what++)
        if (!wf_field_flag(&s->base, settings[what].field))
            wf_mark_set(&op->s->db, WF_MARK_NEEDS_OPT_IN, s->name, settings[what].field, 1);
}

static void require_of(struct wf_op *op, ProtobufCMessage *thing, int64_t unused)
{
    (void)unused;
    wf_opt_in_require(op, (const Wf__Stakeholder *)thing);
}

void wf_opt_in_require_of_all(struct wf_op *op)
{
    wf_things_each(op, &wf_kind_stakeholder, require_of, 0);
}

const char *wf_opt_in_updating(struct wf_op *op, const ProtobufCMessage *thing,
                               const Google__Protobuf__FieldMask *mask)
{
    const Wf__Stakeholder *s = (const Wf__Stakeholder *)thing;
    const char *allowed = "";

    for (enum wf_shared what = 0; what < WF_SHARED_COUNT; what++) {
        const char *field = settings[what].field;
        bool named = mask && !op->bulk && wf_list_contains(mask->paths, mask->n_paths, field);
        if (!named || has_own_setting(&op->s->db, what) || wf_field_flag(thing, field) ||
            !wf_needs_opt_in(&op->s->db, s, what))
            continue;
        wf_mark_set(&op->s->db, WF_MARK_NEEDS_OPT_IN, s->name, field, 0);
        allowed = wf_arena_printf(op->arena, "%s%s%s", allowed, *allowed ? " and " : "",
                                  settings[what].words);
    }
    if (!*allowed)
        return NULL;
    return wf_arena_printf(op->arena, "%s opted the stakeholder %s in to %s", op->display, s->name,
                           allowed);
}
