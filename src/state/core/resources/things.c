// SPDX-License-Identifier: Apache-2.0
#include "state/core/resources/things.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/runbooks.h"
#include "domain/pager/capacity.h"
#include "proto/fields.h"
#include "proto/traits.h"
#include "state/core/actors.h"
#include "state/core/events/audit.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/queries/list_search.h"
#include "state/core/near.h"
#include "state/core/resources/change_refusal.h"
#include "state/core/resources/dependents.h"
#include "state/core/resources/deletion.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/team_events.h"
#include "state/core/resources/update.h"

enum { CREATE, UPDATE, DELETE, GET, LIST, METHODS }; // in each service's order
enum { FIELDS_MAX = 64, NAMING_SHOWN = 3 };
enum { ROWS_COUNTED = 32 }; // in the time that changing one row takes

// --- by descriptor ------------------------------------------------------------------------------

// Where ConfigChanged holds things of that type. The field's number is the kind's in tables, and its
// name is what people call it.
static const ProtobufCFieldDescriptor *kind_field(const ProtobufCMessageDescriptor *type)
{
    const ProtobufCMessageDescriptor *d = &wf__config_changed__descriptor;
    unsigned i = 0;

    while (i < d->n_fields && d->fields[i].descriptor != type)
        i++;
    WF_ASSERT(i < d->n_fields);
    return &d->fields[i];
}

static int64_t number_of(const struct wf_kind *k)
{
    return kind_field(k->type)->id;
}

const char *wf_kind_word(const struct wf_kind *k)
{
    return kind_field(k->type)->name;
}

const struct wf_kind *wf_kind_of_type(const struct wf_state *s,
                                      const ProtobufCMessageDescriptor *type)
{
    for (int i = 0; i < s->hooks->n_kinds; i++)
        if (s->hooks->kinds[i]->type == type)
            return s->hooks->kinds[i];
    return NULL;
}

// Whose method takes that request, and which; NULL: no kind's.
static const struct wf_kind *kind_of(const struct wf_state *s, const ProtobufCMessage *request,
                                     int *method)
{
    for (int i = 0; i < s->hooks->n_kinds; i++)
        for (*method = 0; *method < METHODS; ++*method)
            if (s->hooks->kinds[i]->service->methods[*method].input == request->descriptor)
                return s->hooks->kinds[i];
    return NULL;
}

// The answer of the kind's method, with the thing in it if it has one.
static ProtobufCMessage *answer_of(struct wf_arena *a, const struct wf_kind *k, int method,
                                   ProtobufCMessage *thing)
{
    ProtobufCMessage *answer = wf_arena_message(a, k->service->methods[method].output);

    if (thing)
        *(ProtobufCMessage **)wf_field_at(answer, wf_kind_word(k)) = thing;
    return answer;
}

// --- the table ----------------------------------------------------------------------------------

ProtobufCMessage *wf_thing_of_subject(struct wf_op *op, const char *subject)
{
    for (int i = 0; i < op->s->hooks->n_kinds; i++) {
        const struct wf_kind *k = op->s->hooks->kinds[i];
        size_t n = strlen(wf_kind_word(k));
        if (strncmp(subject, wf_kind_word(k), n) == 0 && subject[n] == ' ')
            return wf_thing_find(&op->s->db, op->arena, k, subject + n + 1);
    }
    return NULL;
}

ProtobufCMessage *wf_thing_of_type(struct wf_db *db, struct wf_arena *a,
                                   const ProtobufCMessageDescriptor *type, const char *name)
{
    return wf_rows_doc(db, a, type,
                       wf_db_query(db, "SELECT doc FROM things WHERE kind = ? AND name = ?", "is",
                                   (int64_t)kind_field(type)->id, name));
}

ProtobufCMessage *wf_thing_find(struct wf_db *db, struct wf_arena *a, const struct wf_kind *k,
                                const char *name)
{
    return wf_thing_of_type(db, a, k->type, name);
}

const char *wf_thing_after(struct wf_db *db, struct wf_arena *a, const struct wf_kind *k,
                           const char *after)
{
    return wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT name FROM things WHERE kind = ? AND name > ? ORDER BY name", "is",
                    number_of(k), after));
}

uint64_t wf_thing_revision(struct wf_db *db, const struct wf_kind *k, const char *name)
{
    return (uint64_t)wf_db_int(db, 0, "SELECT revision FROM things WHERE kind = ? AND name = ?",
                               "is", number_of(k), name);
}

// A thing stands in the table named as "team/runtime", which no user is called. k NULL: a user.
static const char *as_named(struct wf_op *op, const struct wf_kind *k, const char *name)
{
    return k ? wf_arena_printf(op->arena, "%s/%s", wf_kind_word(k), name) : name;
}

const char *wf_thing_named_by(struct wf_op *op, const struct wf_kind *k, const char *name,
                              const struct wf_kind *by, const char *after)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(
        db, op->arena,
        wf_db_query(db,
                    "SELECT thing FROM named WHERE user = ? AND kind = ? AND thing > ?"
                    " ORDER BY thing",
                    "sis", as_named(op, k, name), number_of(by), after));
}

// What is done with each name that a thing has in a field.
struct naming {
    struct wf_op *op;
    const struct wf_kind *k;
    const struct wf_naming *in;
    const char *thing, *sql;
};
typedef void name_fn(const struct naming *n, const char *name);

static void each_name(const ProtobufCMessage *m, const char *path, const struct naming *n,
                      name_fn *each)
{
    char field[64];
    const char *dot = strchr(path, '.');

    snprintf(field, sizeof field, "%.*s", dot ? (int)(dot - path) : (int)strlen(path), path);
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->descriptor, field);
    const void *at = (const char *)m + f->offset;
    bool many = f->label == PROTOBUF_C_LABEL_REPEATED;
    const void *const *items = many ? *(const void *const *const *)at : at;
    size_t count = many ? *(const size_t *)((const char *)m + f->quantifier_offset) : 1;
    for (size_t i = 0; i < count; i++)
        if (dot && items[i])
            each_name(items[i], dot + 1, n, each);
        else if (!dot && *(const char *)items[i] != '\0')
            each(n, items[i]);
}

static void note_one(const struct naming *n, const char *name)
{
    wf_db_run(&n->op->s->db, n->sql, "sis", as_named(n->op, n->in->kind, name), number_of(n->k),
              n->thing);
}

// Whom the thing names is on the table, or is not any more.
static void note_names(struct wf_op *op, const struct wf_kind *k, const ProtobufCMessage *thing,
                       const char *sql)
{
    for (int i = 0; thing && k->names[i].field; i++)
        each_name(thing, k->names[i].field,
                  &(struct naming){.op = op,
                                   .k = k,
                                   .in = &k->names[i],
                                   .thing = wf_field_text(thing, "name"),
                                   .sql = sql},
                  note_one);
}

static void forget_names(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing)
{
    note_names(op, k, thing, "DELETE FROM named WHERE user = ? AND kind = ? AND thing = ?");
}

static void store(struct wf_op *op, const struct wf_kind *k, const ProtobufCMessage *old,
                  ProtobufCMessage *thing)
{
    struct wf_bytes doc = wf_row_pack(op->arena, thing);

    wf_db_run(&op->s->db,
              "INSERT INTO things VALUES(?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET"
              " revision = excluded.revision, updated_at = excluded.updated_at, doc = excluded.doc",
              "isiisb", number_of(k), wf_field_text(thing, "name"),
              (int64_t) * (uint64_t *)wf_field_at(thing, "revision"), op->time, op->actor->name,
              doc.data, doc.len);
    note_names(op, k, thing, "INSERT OR IGNORE INTO named VALUES(?, ?, ?)");
    if (k->changed)
        k->changed(op, old, thing);
}

// old is NULL unless the stored thing is being replaced.
static void append_event(struct wf_op *op, int action, const void *old, ProtobufCMessage *thing,
                         const char *renamed_from, const char *sentence)
{
    Wf__ConfigChanged *c = WF_NEW(op->arena, Wf__ConfigChanged, wf__config_changed__init);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_CONFIG, "%s", sentence);

    if (action != WF__CONFIG_ACTION__DELETED) {
        *(uint64_t *)wf_field_at(thing, "revision") = op->s->meta.last_seq + 1;
        *(Google__Protobuf__Timestamp **)wf_field_at(thing, "updated_at") =
            wf_arena_time(op->arena, op->time);
    }
    c->action = (Wf__ConfigAction)action;
    c->renamed_from = renamed_from;
    c->thing_case = (Wf__ConfigChanged__ThingCase)kind_field(thing->descriptor)->id;
    *(ProtobufCMessage **)wf_field_at(&c->base, kind_field(thing->descriptor)->name) = thing;
    if (old && c->thing_case == WF__CONFIG_CHANGED__THING_TEAM && wf_has_schema(op, WF_SCHEMA_10))
        wf_team_event_abridge(op->arena, c, old);
    e->config = c;
    wf_audit_change(op, wf_target_of(thing), sentence, wf_event_append(op, 0, e));
}

void wf_thing_event(struct wf_op *op, int action, ProtobufCMessage *thing, const char *sentence)
{
    append_event(op, action, NULL, thing, "", sentence);
}

bool wf_is_optional_name(const struct wf_state *s, int64_t kind, const char *named)
{
    for (int i = 0; i < s->hooks->n_kinds; i++)
        for (const struct wf_naming *in = s->hooks->kinds[i]->names; in->field; in++) {
            if (!in->optional || number_of(s->hooks->kinds[i]) != kind)
                continue;
            size_t n = strlen(wf_kind_word(in->kind));
            if (strncmp(named, wf_kind_word(in->kind), n) == 0 && named[n] == '/')
                return true;
        }
    return false;
}

const char *wf_things_naming(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    const char *text = "";
    int n = 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT kind, thing FROM named WHERE user = ? ORDER BY kind, thing", "s", user);

    while (wf_db_next(db, q)) {
        const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field(
            &wf__config_changed__descriptor, (unsigned)sqlite3_column_int(q, 0));
        if (wf_is_optional_name(op->s, sqlite3_column_int(q, 0), user))
            continue;
        if (n++ < NAMING_SHOWN && f)
            text = wf_arena_printf(op->arena, "%s%s%s %s", text, n > 1 ? ", " : "", f->name,
                                   wf_db_text(q, 1));
    }
    return n <= NAMING_SHOWN ? text
                             : wf_arena_printf(op->arena, "%s and %d more", text, n - NAMING_SHOWN);
}

// --- checks -------------------------------------------------------------------------------------

bool wf_thing_field_changes(const ProtobufCMessageDescriptor *d, const ProtobufCFieldDescriptor *f)
{
    return strcmp(f->name, "name") != 0 && !wf_field_has(d, f, WF_SET_BY_CLUSTER);
}

// The fields that a request changes, with NULL behind the last.
static void changeable(const struct wf_kind *k, const char *fields[FIELDS_MAX + 1])
{
    size_t n = 0;

    for (unsigned i = 0; i < k->type->n_fields; i++) {
        const char *name = k->type->fields[i].name;
        if (!wf_thing_field_changes(k->type, &k->type->fields[i]))
            continue;
        WF_ASSERT(n < FIELDS_MAX);
        fields[n++] = name;
    }
    fields[n] = NULL;
}

// path: of a field, or of one within it.
static bool is_changed(const char *const *fields, uint64_t changed, const char *path)
{
    size_t n = strcspn(path, ".");

    for (int i = 0; fields[i]; i++)
        if (strlen(fields[i]) == n && memcmp(fields[i], path, n) == 0)
            return changed >> i & 1;
    return false;
}

static void check_one(const struct naming *n, const char *name)
{
    if (n->in->kind && wf_thing_revision(&n->op->s->db, n->in->kind, name) != 0)
        return; // saves unpacking it
    if (n->in->kind)
        wf_need_thing(n->op, n->in->kind, n->in->field, name);
    else if (n->in->on_call)
        wf_need_responder_role(n->op, n->in->field, name);
    else
        wf_need_person(n->op, n->in->field, name);
}

// Checks that the people and things that it names from now on are there.
static void check_names(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                        const char *const *fields, uint64_t changed)
{
    for (int i = 0; k->names[i].field; i++)
        if (is_changed(fields, changed, k->names[i].field))
            each_name(thing, k->names[i].field,
                      &(struct naming){.op = op, .k = k, .in = &k->names[i]}, check_one);
}

static void check(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing, bool created,
                  const char *const *fields, uint64_t changed)
{
    op->within = wf_arena_printf(op->arena, "%s.", wf_kind_word(k));
    if (created)
        wf_need_user_name(op, "name", wf_field_text(thing, "name"));
    wf_need_line(op, "display_name", wf_field_text(thing, "display_name"), 0, WF_NAME_MAX);
    if (created && op->actor->kind == WF__ACTOR_KIND__USER &&
        wf_field_text(thing, "manager")[0] == '\0' && !*wf_field_text(thing, "owner_team") &&
        protobuf_c_message_descriptor_get_field_by_name(k->type, "manager"))
        *(const char **)wf_field_at(thing, "manager") = op->actor->name;
    k->check(op, thing);
    if (wf_fits(op)) // and the lists are short
        check_names(op, k, thing, fields, changed);
}

static const char *no_such_thing(struct wf_db *db, struct wf_arena *a, const struct wf_kind *k,
                                 const char *name)
{
    const char *text = wf_arena_printf(a, "there is no %s \"%s\"", wf_kind_word(k),
                                       wf_arena_cut(a, name, WF_USER_NAME_MAX));
    const char *current = k->current_name ? k->current_name(db, a, name) : name;

    return strcmp(current, name) == 0
               ? text
               : wf_arena_printf(a, "%s: it was renamed to %s", text, current);
}

ProtobufCMessage *wf_need_thing(struct wf_op *op, const struct wf_kind *k, const char *field,
                                const char *name)
{
    ProtobufCMessage *thing = wf_thing_find(&op->s->db, op->arena, k, name);

    if (!thing)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, field, 0, "%s",
                     no_such_thing(&op->s->db, op->arena, k, name));
    return thing;
}

ProtobufCMessage *wf_need_own_thing(struct wf_op *op, const struct wf_kind *k, const char *field,
                                    const char *name)
{
    ProtobufCMessage *thing = wf_need_thing(op, k, field, name);

    if (!thing)
        return NULL;
    if (k->owned_by_service) {
        const char *service = wf_field_text(thing, "service");
        const struct wf_kind *services = wf_kind_of_type(op->s, &wf__service__descriptor);
        return wf_need_own_thing(op, services, field, service) ? thing : NULL;
    }
    if (wf_caller_owns(op, thing) || (k->is_shared && k->is_shared(op, thing)) || wf_as_admin(op))
        return thing;
    if (*wf_field_text(thing, "owner_team"))
        wf_refuse_outsider(op, thing, wf_kind_word(k), "change it");
    else
        wf_refuse_change(op, thing, wf_kind_word(k), name);
    return NULL;
}

// Counts the kind's resources, only once in a change set.
static void count(struct wf_op *op, const struct wf_kind *k, struct wf_bulk *b)
{
    struct wf_db *db = &op->s->db;

    if (b->kind == number_of(k))
        return;
    b->kind = number_of(k);
    b->things = wf_db_int(db, 0, "SELECT count(*) FROM things WHERE kind = ?", "i", b->kind);
    b->own = op->actor->role == WF__ROLE__ADMIN
                 ? 0
                 : wf_db_int(db, 0, "SELECT count(*) FROM things WHERE kind = ? AND made_by = ?",
                             "is", b->kind, op->actor->name);
    if (b->things > WF_THINGS_MAX) // a change set that alternates between kinds pays for it
        op->work += (unsigned)b->things / ROWS_COUNTED;
}

static int capacity_of(const struct wf_op *op, const struct wf_kind *k)
{
    int max = k->type == &wf__runbook__descriptor && !wf_has_schema(op, WF_SCHEMA_9)
                  ? WF_RUNBOOKS_V8_MAX
                  : wf_capacity_of((Wf__ConfigChanged__ThingCase)number_of(k));

    return wf_raised_limit(op, WF_THINGS_MAX, max);
}

static bool need_room(struct wf_op *op, const struct wf_kind *k)
{
    struct wf_bulk once = {0}, *b = op->bulk ? op->bulk : &once;
    int max = capacity_of(op, k);
    int own_max = max / WF_THINGS_SHARES;

    count(op, k, b);
    int64_t all = b->things, own = b->own;
    const char *what = wf_arena_printf(op->arena, "of the kind %s", wf_kind_word(k));

    wf_near(op, "the cluster", all, all + 1, max, what);
    if (op->actor->role != WF__ROLE__ADMIN)
        wf_near(op, op->actor->name, own, own + 1, own_max, what);
    if (all >= max)
        return wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "name", max,
                            "the limit of %d resources of kind %s is reached: delete one first",
                            max, wf_kind_word(k));
    return own < own_max ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "name", own_max,
                        "%s has reached the per-user limit of %d resources of kind %s: delete one, "
                        "or ask an admin",
                        op->actor->name, own_max, wf_kind_word(k));
}

// --- changes ------------------------------------------------------------------------------------

static const char *say(struct wf_op *op, const struct wf_kind *k, const char *did, const char *name)
{
    return wf_arena_printf(op->arena, "%s %s the %s %s", op->display, did, wf_kind_word(k), name);
}

void wf_thing_create(struct wf_op *op, const void *request)
{
    const char *fields[FIELDS_MAX + 1];
    int method;
    const struct wf_kind *k = kind_of(op->s, request, &method);
    const ProtobufCMessage *given = wf_field_message(request, wf_kind_word(k));

    if (!wf_need_message(op, wf_kind_word(k), given))
        return;
    ProtobufCMessage *thing = wf_arena_message(op->arena, k->type);
    const char *name = wf_field_text(given, "name");
    *(const char **)wf_field_at(thing, "name") = name;
    changeable(k, fields);
    check(op, k, thing, true, fields, wf_update(op, thing, given, NULL, fields));
    if (!wf_fits(op))
        return;
    if (wf_thing_find(&op->s->db, op->arena, k, name)) {
        wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_NAME_EXISTS, "name", 0,
                     "%s %s already exists: update it, or choose another name", wf_kind_word(k),
                     wf_named(op, wf_kind_word(k), name));
        return;
    }
    if (!need_room(op, k))
        return;
    if (op->bulk) {
        op->bulk->things++;
        op->bulk->own += op->actor->role != WF__ROLE__ADMIN;
    }
    wf_thing_add(op, k, thing, say(op, k, "made", name));
    op->response = answer_of(op->arena, k, CREATE, thing);
    if (k->finish)
        k->finish(op, request, NULL, thing);
}

void wf_thing_add(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                  const char *sentence)
{
    wf_thing_event(op, WF__CONFIG_ACTION__CREATED, thing, sentence);
    store(op, k, NULL, thing);
}

void wf_thing_replace(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                      const char *sentence)
{
    ProtobufCMessage *old = wf_thing_find(&op->s->db, op->arena, k, wf_field_text(thing, "name"));

    forget_names(op, k, old);
    append_event(op, WF__CONFIG_ACTION__UPDATED, old, thing, "", sentence);
    store(op, k, old, thing);
}

void wf_thing_amend(struct wf_op *op, const struct wf_kind *k, const ProtobufCMessage *thing)
{
    struct wf_bytes doc = wf_row_pack(op->arena, thing);

    wf_db_run(&op->s->db, "UPDATE things SET doc = ? WHERE kind = ? AND name = ?", "bis", doc.data,
              doc.len, number_of(k), wf_field_text(thing, "name"));
}

void wf_thing_derive(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing)
{
    ProtobufCMessage *old = wf_thing_find(&op->s->db, op->arena, k, wf_field_text(thing, "name"));

    forget_names(op, k, old);
    store(op, k, old, thing);
}

// Replaces the name in one thing of the kind by.
// path is a field, or leads to one: "steps.schedules".
static void rename_at(ProtobufCMessage *m, const char *path, const char *old_name, const char *name)
{
    char field[64];
    const char *dot = strchr(path, '.');

    snprintf(field, sizeof field, "%.*s", (int)strcspn(path, "."), path);
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->descriptor, field);
    for (struct wf_field_iter it = wf_field_values(f, m); wf_field_next(&it);)
        if (dot && it.nested)
            rename_at(it.nested, dot + 1, old_name, name);
        else if (!dot && strcmp(*it.text, old_name) == 0)
            *it.text = name;
}

static void rename_in(struct wf_op *op, const struct wf_kind *by, const char *referrer,
                      const struct wf_kind *k, const char *old_name, const char *name)
{
    ProtobufCMessage *thing = wf_thing_find(&op->s->db, op->arena, by, referrer);

    if (!thing)
        return;
    forget_names(op, by, thing);
    for (const struct wf_naming *in = by->names; in->field; in++)
        if (in->kind == k)
            rename_at(thing, in->field, old_name, name);
    wf_thing_amend(op, by, thing);
    note_names(op, by, thing, "INSERT OR IGNORE INTO named VALUES(?, ?, ?)");
}

void wf_thing_rename(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                     const char *old_name)
{
    const char *name = wf_field_text(thing, "name");

    forget_names(op, k, wf_thing_find(&op->s->db, op->arena, k, old_name));
    append_event(op, WF__CONFIG_ACTION__UPDATED, NULL, thing, old_name,
                 wf_arena_printf(op->arena, "%s to %s", say(op, k, "renamed", old_name), name));
    wf_db_run(
        &op->s->db,
        "UPDATE things SET name = ?, revision = ?, updated_at = ? WHERE kind = ? AND name = ?",
        "siiis", name, (int64_t) * (uint64_t *)wf_field_at(thing, "revision"), op->time,
        number_of(k), old_name);
    wf_thing_amend(op, k, thing);
    note_names(op, k, thing, "INSERT OR IGNORE INTO named VALUES(?, ?, ?)");
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    for (int i = 0; i < op->s->hooks->n_kinds; i++) {
        const struct wf_kind *by = op->s->hooks->kinds[i];
        char after[WF_USER_NAME_MAX + 1] = "";
        for (const char *next; (next = wf_thing_named_by(op, k, old_name, by, after));) {
            snprintf(after, sizeof after, "%s", next);
            rename_in(op, by, after, k, old_name, name);
            wf_arena_back(op->arena, mark);
        }
    }
}

void wf_things_each(struct wf_op *op, const struct wf_kind *k,
                    void (*each)(struct wf_op *op, ProtobufCMessage *thing, int64_t n), int64_t n)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;
    char name[WF_USER_NAME_MAX + 1] = "";
    ProtobufCMessage *thing;

    while ((thing = wf_rows_doc(
                db, op->arena, k->type,
                wf_db_query(
                    db, "SELECT doc FROM things WHERE kind = ? AND name > ? ORDER BY name LIMIT 1",
                    "is", number_of(k), name)))) {
        snprintf(name, sizeof name, "%s", wf_field_text(thing, "name"));
        each(op, thing, n);
        wf_arena_back(op->arena, mark);
    }
}

// True if all that the update does is to take the caller's services or teams out of a list.
static bool only_detaches(struct wf_op *op, const struct wf_kind *k, const ProtobufCMessage *given,
                          const void *mask, const char *const *fields)
{
    if (!wf_has_schema(op, WF_SCHEMA_5) || op->actor->role == WF__ROLE__ADMIN)
        return false;
    const ProtobufCMessage *old =
        wf_thing_find(&op->s->db, op->arena, k, wf_field_text(given, "name"));
    if (!old)
        return false;
    ProtobufCMessage *thing = wf_arena_clone(op->arena, old);
    uint64_t changed = wf_update(op, thing, given, mask, fields);

    for (int i = 0; fields[i]; i++)
        if (changed == UINT64_C(1) << i)
            return wf_caller_may_detach(op, k, fields[i], old, thing);
    return false;
}

void wf_thing_update(struct wf_op *op, const void *request)
{
    const char *fields[FIELDS_MAX + 1];
    int method;
    const struct wf_kind *k = kind_of(op->s, request, &method);
    const ProtobufCMessage *given = wf_field_message(request, wf_kind_word(k));
    const void *mask = wf_field_message(request, "update_mask");

    if (!wf_need_message(op, wf_kind_word(k), given))
        return;
    const char *name = wf_field_text(given, "name");
    const char *path = wf_arena_printf(op->arena, "%s.name", wf_kind_word(k));
    changeable(k, fields);
    bool detaches = only_detaches(op, k, given, mask, fields);
    ProtobufCMessage *thing = detaches ? wf_thing_find(&op->s->db, op->arena, k, name)
                                       : wf_need_own_thing(op, k, path, name);
    if (!thing)
        return;
    const char *service = wf_field_text(thing, "service");
    uint64_t changed = wf_update(op, thing, given, mask, fields);
    if (!detaches) // the checks would ask for rights to the rest
        check(op, k, thing, false, fields, changed);
    if (!wf_fits(op) || !wf_need_right_to_move(op, k, service, thing) ||
        !wf_need_revision(op, *(uint64_t *)wf_field_at((ProtobufCMessage *)given, "revision"),
                          *(uint64_t *)wf_field_at(thing, "revision")))
        return;
    bool owner = !detaches || wf_caller_owns(op, thing);
    const char *sentence = k->updating && owner ? k->updating(op, thing, mask) : NULL;
    if (!wf_need_change(op, changed != 0 || sentence, name))
        return;
    const ProtobufCMessage *old = k->finish ? wf_thing_find(&op->s->db, op->arena, k, name) : NULL;
    wf_thing_replace(op, k, thing, sentence ? sentence : say(op, k, "changed", name));
    op->response = answer_of(op->arena, k, UPDATE, thing);
    if (k->finish)
        k->finish(op, request, old, thing);
}

static bool need_unused(struct wf_op *op, const struct wf_kind *k, const char *name)
{
    const char *naming = wf_things_naming(op, as_named(op, k, name));

    if (naming[0] != '\0')
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_STILL_USED,
                         "%s %s is used by %s: change that first", wf_kind_word(k),
                         wf_named(op, wf_kind_word(k), name), naming);
    return !k->may_go || k->may_go(op, name);
}

void wf_thing_drop(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                   const char *sentence)
{
    if (op->bulk)
        op->bulk->kind = 0;
    forget_names(op, k, thing);
    wf_db_run(&op->s->db, "DELETE FROM things WHERE kind = ? AND name = ?", "is", number_of(k),
              wf_field_text(thing, "name"));
    wf_marks_drop(
        &op->s->db, WF_MARK_WORKED,
        wf_arena_printf(op->arena, "%s %s", wf_kind_word(k), wf_field_text(thing, "name")));
    wf_thing_event(op, WF__CONFIG_ACTION__DELETED, thing, sentence);
    if (k->changed)
        k->changed(op, thing, NULL);
}

ProtobufCMessage *wf_need_deletable(struct wf_op *op, const struct wf_kind *k, const char *name,
                                    uint64_t revision)
{
    ProtobufCMessage *thing = wf_thing_find(&op->s->db, op->arena, k, name);

    if (!thing || !wf_caller_may_remove(op, k, thing))
        thing = wf_need_own_thing(op, k, "name", name);
    if (!thing || !wf_need_revision(op, revision, *(uint64_t *)wf_field_at(thing, "revision")) ||
        !need_unused(op, k, name))
        return NULL;
    return thing;
}

void wf_thing_delete(struct wf_op *op, const void *request)
{
    int method;
    const struct wf_kind *k = kind_of(op->s, request, &method);
    const char *name = wf_field_text(request, "name");
    ProtobufCMessage *thing = wf_need_deletable(
        op, k, name, *(uint64_t *)wf_field_at((ProtobufCMessage *)request, "revision"));

    if (!thing)
        return;
    wf_thing_drop(op, k, thing, say(op, k, "deleted", name));
    op->response = answer_of(op->arena, k, DELETE, NULL);
    if (k->finish)
        k->finish(op, request, thing, NULL);
}

// --- reading ------------------------------------------------------------------------------------

int wf_thing_get(struct wf_state_reader *r, const struct wf_kind *k, const char *name,
                 ProtobufCMessage **out, struct wf_err *err)
{
    *out = wf_thing_find(r->db, &r->arena, k, name);
    if (*out && k->complete)
        k->complete(r, *out);
    if (*out)
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "%s",
                          no_such_thing(r->db, &r->arena, k, name));
}

// By name, which is the token, too: the last one of the page before.
static int list(struct wf_state_reader *r, const struct wf_kind *k, ProtobufCMessage *request,
                ProtobufCMessage **out, struct wf_err *err)
{
    ProtobufCMessage *answer = *out = answer_of(&r->arena, k, LIST, NULL);
    const ProtobufCFieldDescriptor *f = answer->descriptor->fields; // the first one: "teams"
    struct wf_page page;
    const char *last = "";
    struct wf_list_search search;
    WF_SCOPED_TEAM_FILTER(teams);
    int rc = wf_page_begin(&page, *(uint32_t *)wf_field_at(request, "page_size"), "", err);

    if (rc != WF_OK || (rc = wf_list_search_begin(&search, &r->arena, request, err)) != WF_OK ||
        (rc = wf_team_filter_begin(&teams, r, request, err)) != WF_OK)
        return rc;
    WF_ASSERT(f->descriptor == k->type && f->label == PROTOBUF_C_LABEL_REPEATED);
    ProtobufCMessage **things = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT doc FROM things WHERE kind = ? AND name > ? ORDER BY name LIMIT ?", "isi",
        number_of(k), wf_field_text(request, "page_token"), (int64_t)WF_LIST_SEARCH_ROWS + 1);
    while (wf_db_next(r->db, q) &&
           !(page.more = wf_list_search_exhausted(&search) || wf_team_filter_exhausted(&teams))) {
        ProtobufCMessage *thing = wf_row_doc(r->db, &r->arena, k->type, q);
        if (thing &&
            !(wf_list_search_matches(&search, thing) && wf_team_filter_passes(&teams, thing))) {
            last = wf_field_text(thing, "name");
            continue;
        }
        if (!thing || !wf_page_take(&page, thing, 0))
            break;
        if (k->complete)
            k->complete(r, thing);
        things[page.n - 1] = thing;
        last = wf_field_text(thing, "name");
    }
    wf_db_done(q);
    *(ProtobufCMessage ***)((char *)answer + f->offset) = things;
    *(size_t *)((char *)answer + f->quantifier_offset) = page.n;
    if (page.more)
        *(const char **)wf_field_at(answer, "next_page_token") = last;
    return WF_OK;
}

int wf_things_query(struct wf_state_reader *r, const ProtobufCMessage *request,
                    ProtobufCMessage **out, struct wf_err *err)
{
    int method;
    const struct wf_kind *k = kind_of(r->state, request, &method);

    WF_ASSERT(k && (method == GET || method == LIST));
    if (method == LIST)
        return list(r, k, (ProtobufCMessage *)request, out, err);
    *out = answer_of(&r->arena, k, GET, NULL);
    return wf_thing_get(r, k, wf_field_text(request, "name"), wf_field_at(*out, wf_kind_word(k)),
                        err);
}
