// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/places.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "base/limits/resources.h"
#include "proto/fields.h"
#include "watchfire/v1/team.pb-c.h"

// A field with one user name, or with a list of them.
struct field {
    const ProtobufCMessageDescriptor *in;
    const char **names;
    size_t n;
    const char ***list; // where the message stores the list; NULL for a single name
    size_t *length;     // likewise
};

struct fields {
    struct field **all;
    size_t n;
};

// Adds the fields at a path such as "steps.users". A path that this version does not know has none.
// NOLINTNEXTLINE(misc-no-recursion): each call consumes a part of the path
static void collect(struct wf_arena *a, const ProtobufCMessage *m, const char *path,
                    struct fields *out)
{
    size_t len = strcspn(path, ".");
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->descriptor, wf_arena_copy(a, path, len));

    if (!f)
        return;
    if (path[len]) {
        for (struct wf_field_iter it = wf_field_values(f, m); wf_field_next(&it);)
            collect(a, it.nested, path + len + 1, out);
        return;
    }
    struct field *found = wf_arena_calloc(a, 1, sizeof *found);
    void *at = (char *)m + f->offset;
    *found = (struct field){.in = m->descriptor, .names = at, .n = 1};
    if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        found->list = at;
        found->length = (size_t *)((char *)m + f->quantifier_offset);
        found->names = *found->list;
        found->n = *found->length;
    }
    out->all = wf_arena_grow(a, out->all, out->n++, found);
}

static struct fields fields_at(struct wf_arena *a, const ProtobufCMessage *m, const char *path)
{
    struct fields found = {0};

    collect(a, m, path, &found);
    return found;
}

static bool is_rotation(const struct field *f)
{
    return f->in == &wf__layer__descriptor;
}

// Counts the name among the field's first n names.
static uint32_t count(const struct field *f, const char *name, size_t n)
{
    uint32_t found = 0;

    for (size_t i = 0; i < n; i++)
        found += strcmp(f->names[i], name) == 0;
    return found;
}

// --- finding ------------------------------------------------------------------------------------

// Returns NULL if the offboarding has left the field alone.
static Wf__OffboardedPlace *compare(struct wf_arena *a, const struct field *before,
                                    const struct field *after, const char *leaver)
{
    uint32_t had = count(before, leaver, before->n);

    if (had == 0 || count(after, leaver, after->n) > 0)
        return NULL;
    Wf__OffboardedPlace *p = WF_NEW(a, Wf__OffboardedPlace, wf__offboarded_place__init);
    p->length = (uint32_t)after->n;
    p->positions = wf_arena_calloc(a, had, sizeof *p->positions);
    for (uint32_t i = 0; i < before->n; i++)
        if (strcmp(before->names[i], leaver) == 0)
            p->positions[p->n_positions++] = i;
    if (after->n != before->n)
        return p;
    p->successor = after->names[p->positions[0]];
    if (!is_rotation(after))
        return p;
    p->successor_turns = count(after, p->successor, after->n);
    p->turns = wf_arena_calloc(a, had, sizeof *p->turns);
    for (; p->n_turns < had; p->n_turns++)
        p->turns[p->n_turns] = count(after, p->successor, p->positions[p->n_turns]);
    return p;
}

void wf_places_find(struct wf_arena *a, const struct wf_kind *k, const ProtobufCMessage *before,
                    const ProtobufCMessage *after, const char *leaver, Wf__OffboardedDuty *duty)
{
    for (const struct wf_naming *in = k->names; in->field; in++) {
        if (in->kind || strncmp(in->field, "followed.", strlen("followed.")) == 0)
            continue;
        struct fields was = fields_at(a, before, in->field), is = fields_at(a, after, in->field);
        for (uint32_t i = 0; i < was.n && was.n == is.n; i++) {
            Wf__OffboardedPlace *p = compare(a, was.all[i], is.all[i], leaver);
            if (!p)
                continue;
            p->path = in->field;
            p->index = i;
            p->siblings = (uint32_t)is.n;
            duty->places = wf_arena_grow(a, duty->places, duty->n_places++, p);
        }
    }
}

// --- giving back --------------------------------------------------------------------------------

static bool successor_has_positions(const struct field *f, const Wf__OffboardedPlace *p)
{
    for (size_t i = 0; i < p->n_positions; i++)
        if (p->positions[i] >= f->n || strcmp(f->names[p->positions[i]], p->successor) != 0)
            return false;
    return f->n == p->length;
}

// After somebody has joined or left the rotation, the turns are counted among the successor's.
static bool take_turns(const struct field *f, const Wf__OffboardedPlace *p, const char *leaver)
{
    if (successor_has_positions(f, p)) {
        for (size_t i = 0; i < p->n_positions; i++)
            f->names[p->positions[i]] = leaver;
        return true;
    }
    if (count(f, p->successor, f->n) != p->successor_turns)
        return false;
    for (size_t i = 0, turn = 0, next = 0; i < f->n && next < p->n_turns; i++)
        if (strcmp(f->names[i], p->successor) == 0 && turn++ == p->turns[next]) {
            f->names[i] = leaver;
            next++;
        }
    return true;
}

static bool replace_successor(const struct field *f, const Wf__OffboardedPlace *p,
                              const char *leaver)
{
    for (size_t i = 0; i < f->n; i++)
        if (strcmp(f->names[i], p->successor) == 0) {
            f->names[i] = leaver;
            return true;
        }
    return false;
}

static bool insert(struct wf_arena *a, const struct field *f, const Wf__OffboardedPlace *p,
                   const char *leaver)
{
    size_t max = f->in == &wf__team__descriptor ? WF_TEAM_MEMBERS_MAX : WF_TARGETS_MAX;
    size_t at = MIN(f->n, p->n_positions > 0 ? p->positions[0] : f->n);

    if (f->n >= max && f->n > p->length)
        return false;
    const char **names = wf_arena_calloc(a, f->n + 1, sizeof *names);
    for (size_t i = 0; i <= f->n; i++)
        names[i] = i == at ? leaver : f->names[i - (i > at)];
    *f->list = names;
    *f->length = f->n + 1;
    return true;
}

static bool give_back(struct wf_arena *a, const struct field *f, const Wf__OffboardedPlace *p,
                      const char *leaver)
{
    if (strcmp(p->path, "synced_members") == 0) // only the identity provider adds those
        return false;
    if (is_rotation(f))
        return take_turns(f, p, leaver);
    return f->list && !*p->successor ? insert(a, f, p, leaver) : replace_successor(f, p, leaver);
}

struct wf_places_outcome wf_places_give_back(struct wf_arena *a, ProtobufCMessage *resource,
                                             const Wf__OffboardedDuty *duty, const char *leaver)
{
    struct wf_places_outcome outcome = {0};

    for (size_t i = 0; i < duty->n_places; i++) {
        const Wf__OffboardedPlace *p = duty->places[i];
        struct fields now = fields_at(a, resource, p->path);
        const struct field *f = now.n == p->siblings && p->index < now.n ? now.all[p->index] : NULL;
        if (f && count(f, leaver, f->n) > 0) // somebody has done it by hand
            continue;
        if (f && give_back(a, f, p, leaver)) {
            outcome.changed = true;
            outcome.paged |= f->list != NULL;
        } else if (strncmp(p->path, "kept_shifts.", strlen("kept_shifts.")) != 0) { // those end
            outcome.missed = true;
        }
    }
    return outcome;
}
