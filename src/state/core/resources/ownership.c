// SPDX-License-Identifier: Apache-2.0
#include "state/core/resources/ownership.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "proto/fields.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"

// A removed user's name stays in the team, and a service account may take that name.
bool wf_team_has(struct wf_db *db, const char *team, const char *user)
{
    return *team && wf_db_int(db, 0,
                              "SELECT 1 FROM named n CROSS JOIN users u ON u.name = n.user"
                              " WHERE n.user = ? AND n.kind = ? AND n.thing = ? AND u.kind = ?",
                              "sisi", user, (int64_t)WF__CONFIG_CHANGED__THING_TEAM, team,
                              (int64_t)WF__ACTOR_KIND__USER);
}

bool wf_caller_in_team(struct wf_op *op, const char *team)
{
    return op->actor->kind == WF__ACTOR_KIND__USER &&
           wf_team_has(&op->s->db, team, op->actor->name);
}

bool wf_caller_owns(struct wf_op *op, const ProtobufCMessage *resource)
{
    return wf_is(op, wf_field_text(resource, "manager")) ||
           wf_caller_in_team(op, wf_field_text(resource, "owner_team"));
}

// --- what is attached to a service or team ---

#define IS(k, kind) ((k)->type == &wf__##kind##__descriptor)

static const struct wf_kind *services(const struct wf_op *op)
{
    return wf_kind_of_type(op->s, &wf__service__descriptor);
}

static bool attaches(const struct wf_kind *k, const char *field)
{
#define BELONGS_TO(K, Ks, kind, KIND, role, generic, noun, path, max, belongs_to, ...)             \
    if (IS(k, kind))                                                                               \
        return wf_word_among(field, belongs_to);
    WF_KINDS(BELONGS_TO, )
    return false;
}

static struct wf_field_iter values_of(const ProtobufCMessage *resource, const char *field)
{
    return wf_field_values(
        protobuf_c_message_descriptor_get_field_by_name(resource->descriptor, field), resource);
}

static bool is_restricted(struct wf_op *op, const char *team)
{
    return wf_mark(&op->s->db, WF_MARK_RESTRICTED, team, "") != 0;
}

static bool service_is_restricted(struct wf_op *op, const char *name)
{
    const Wf__Service *s = (void *)wf_thing_find(&op->s->db, op->arena, services(op), name);

    return s && (is_restricted(op, s->owner_team) || is_restricted(op, s->team));
}

// True if the caller is in the team, or owns the service or is in a team that restricts it.
// Any other resource counts as its service.
static bool controls(struct wf_op *op, const struct wf_kind *k, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (IS(k, team))
        return wf_caller_in_team(op, name);
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const ProtobufCMessage *m = wf_thing_find(db, op->arena, k, name);
    if (m && !IS(k, service))
        m = wf_thing_find(db, op->arena, services(op), wf_field_text(m, "service"));
    const Wf__Service *s = (const Wf__Service *)m;
    bool owner = s && (wf_caller_in_team(op, s->owner_team) ||
                       (is_restricted(op, s->team) && wf_caller_in_team(op, s->team)) ||
                       (wf_has_schema(op, WF_SCHEMA_5) && wf_is(op, s->manager)));
    wf_arena_back(op->arena, mark);
    return owner;
}

bool wf_caller_may_remove(struct wf_op *op, const struct wf_kind *k,
                          const ProtobufCMessage *resource)
{
    if (!wf_has_schema(op, WF_SCHEMA_5))
        return (IS(k, silence) || IS(k, probe) || IS(k, heartbeat) || IS(k, hotline)) &&
               controls(op, services(op), wf_field_text(resource, "service"));
    for (const struct wf_naming *in = k->names; in->field; in++) {
        // A restricted service's health metric stays, even if it reads only the caller's probes.
        if (!attaches(k, in->field) ||
            (IS(in->kind, probe) && service_is_restricted(op, wf_field_text(resource, "service"))))
            continue;
        bool all = false;
        for (struct wf_field_iter it = values_of(resource, in->field); wf_field_next(&it);)
            if (!(all = controls(op, in->kind, *it.text)))
                break;
        if (all)
            return true;
    }
    return false;
}

bool wf_caller_may_detach(struct wf_op *op, const struct wf_kind *k, const char *field,
                          const ProtobufCMessage *before, const ProtobufCMessage *after)
{
    const struct wf_naming *in = k->names;
    struct wf_field_iter it = values_of(before, field);

    if (!attaches(k, field) || it.field->label != PROTOBUF_C_LABEL_REPEATED)
        return false;
    while (strcmp(in->field, field) != 0)
        in++;
    const char *const *left = *(const char *const *const *)((const char *)after + it.field->offset);
    size_t n = *(const size_t *)((const char *)after + it.field->quantifier_offset), kept = 0;
    while (wf_field_next(&it))
        if (kept < n && strcmp(*it.text, left[kept]) == 0)
            kept++;
        else if (!controls(op, in->kind, *it.text))
            return false;
    return kept == n && (n > 0 || IS(in->kind, team)); // no service can mean all services
}

bool wf_need_right_to_move(struct wf_op *op, const struct wf_kind *k, const char *from,
                           const ProtobufCMessage *after)
{
    // A silence that leaves the service keeps nothing from its team.
    if (!wf_has_schema(op, WF_SCHEMA_5) || IS(k, silence) || !attaches(k, "service") ||
        strcmp(from, wf_field_text(after, "service")) == 0)
        return true;
    if (!service_is_restricted(op, from) || controls(op, services(op), from) || op->by_admin ||
        wf_as_admin(op))
        return true;
    return wf_refuse_at(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, "service", 0,
                        "service %s is restricted: only its team, its owners or an admin can move "
                        "%s to another service",
                        from, wf_field_text(after, "name"));
}

// --- owners ---

bool wf_refuse_outsider(struct wf_op *op, const ProtobufCMessage *resource, const char *kind,
                        const char *action)
{
    const char *manager = wf_field_text(resource, "manager");

    return wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER,
                            wf_owner_person(&op->s->db, op->arena, resource), 0,
                            "team %s owns %s %s: only its members%s%s or an admin can %s",
                            wf_named(op, "team", wf_field_text(resource, "owner_team")), kind,
                            wf_named(op, kind, wf_field_text(resource, "name")),
                            *manager ? ", " : "", wf_display_name(op, manager), action);
}

const char *wf_owner_person(struct wf_db *db, struct wf_arena *a, const ProtobufCMessage *resource)
{
    const char *manager = wf_field_text(resource, "manager");
    const char *name = wf_field_text(resource, "owner_team");

    if (*manager || !*name)
        return manager;
    const Wf__Team *team = (void *)wf_thing_of_type(db, a, &wf__team__descriptor, name);
    return team ? team->manager : "";
}

size_t wf_team_members(struct wf_arena *a, const Wf__Team *team, const char *const **out)
{
    size_t n = 0;

    *out = team->members;
    if (team->n_synced_members == 0)
        return team->n_members;
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    const char **all = wf_arena_calloc(a, team->n_members + team->n_synced_members, sizeof *all);
    for (size_t i = 0; i < team->n_members + team->n_synced_members; i++) {
        const char *user =
            i < team->n_members ? team->members[i] : team->synced_members[i - team->n_members];
        if (g_hash_table_add(seen, (void *)user))
            all[n++] = user;
    }
    *out = all;
    return n;
}
