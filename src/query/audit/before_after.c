// SPDX-License-Identifier: Apache-2.0
#include "query/audit/before_after.h"

#include <string.h>

#include "domain/wording/value_changes.h"
#include "domain/wording/value_text.h"
#include "proto/fields.h"
#include "state/core/resources/things.h"

static ProtobufCMessage *resource_in(const Wf__ConfigChanged *c)
{
    return (ProtobufCMessage *)c->team; // any member of the oneof
}

// --- renamed resources ---

// path: "service", or "steps.schedules".
// NOLINTNEXTLINE(misc-no-recursion): as deep as the path
static void replace_name(struct wf_arena *a, ProtobufCMessage *m, const char *path,
                         const Wf__ConfigChanged *rename)
{
    size_t n = strcspn(path, ".");
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->descriptor, wf_arena_copy(a, path, n));

    if (!f)
        return;
    for (struct wf_field_iter it = wf_field_values(f, m); wf_field_next(&it);)
        if (it.nested && path[n])
            replace_name(a, it.nested, path + n + 1, rename);
        else if (it.text && strcmp(*it.text, rename->renamed_from) == 0)
            *it.text = wf_field_text(resource_in(rename), "name");
}

static void apply_rename(struct wf_audit_history *h, ProtobufCMessage *m,
                         const Wf__ConfigChanged *rename)
{
    const struct wf_kind *k = wf_kind_of_type(h->reader->state, m->descriptor);

    if (!k && rename->thing_case == WF__CONFIG_CHANGED__THING_SCHEDULE) // an override
        replace_name(&h->scratch, m, "schedule", rename);
    for (size_t i = 0; k && k->names[i].field; i++)
        if (k->names[i].kind && k->names[i].kind->type == resource_in(rename)->descriptor)
            replace_name(&h->scratch, m, k->names[i].field, rename);
}

// Renaming a resource changes the references to it without an event. Whoever next edits a route must not seem to have
// given it another service.
static void apply_renames(struct wf_audit_history *h, ProtobufCMessage *m, int64_t after,
                          int64_t before)
{
#define RENAMES(kind)                                                                              \
    "SELECT id FROM audit INDEXED BY audit_methods WHERE method = '" WF_METHOD_PATH(               \
        kind, Rename##kind) "' AND code = 0 AND id > ?1 AND id < ?2"

    for (int64_t id = after;
         (id = wf_db_int(h->db, 0,
                         RENAMES(Service) " UNION ALL " RENAMES(Schedule) " ORDER BY 1 LIMIT 1",
                         "ii", id, before));) {
        const Wf__Event *e = wf_audit_history_entry(h, id).event;
        if (e && e->what_case == WF__EVENT__WHAT_CONFIG && *e->config->renamed_from)
            apply_rename(h, m, e->config);
    }
}

// --- resources ---

struct naming {
    struct wf_audit_history *history;
    const struct wf_kind *kind; // of the changed resource, or NULL
    uint64_t seq;
};

static const char *find_name(void *ctx, const char *field, const char *id)
{
    const struct naming *n = ctx;
    const struct wf_audience *to = &n->history->audience.to;

    for (size_t i = 0; n->kind && n->kind->names[i].field; i++) {
        const struct wf_naming *reference = &n->kind->names[i];
        const char *dot = strrchr(reference->field, '.');
        if (strcmp(dot ? dot + 1 : reference->field, field) == 0)
            return reference->kind ? to->resource_name(to->ctx, wf_kind_word(reference->kind), id)
                                   : wf_audit_history_display_name(n->history, id, n->seq);
    }
    return NULL;
}

// Returns the resource as it was before an update, or NULL if no event has it.
static ProtobufCMessage *previous_version(struct wf_audit_history *h,
                                          const struct wf_past_change *c)
{
    const Wf__ConfigChanged *config = c->event->config;
    const char *target = *config->renamed_from ? config->renamed_from : c->entry->target;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);

    for (struct wf_past_change p = *c; wf_audit_history_previous(h, target, &p);) {
        const Wf__ConfigChanged *earlier = wf_config_in(p.event, config->thing_case);
        const Wf__AccessChanged *user = wf_access_in(p.event, WF__ACCESS_OBJECT__USER);
        if (earlier) {
            apply_renames(h, resource_in(earlier), p.id, c->id);
            return resource_in(earlier);
        }
        if (config->thing_case == WF__CONFIG_CHANGED__THING_USER && user &&
            user->action == WF__ACCESS_ACTION__CREATED)
            break;
        wf_audit_history_discard(h, mark);
    }
    return NULL;
}

// A new user's profile is empty, except for a display name that no event has.
static void explain_first_profile(struct wf_audit_history *h, const Wf__User *after,
                                  Wf__AuditEntry *entry)
{
    Wf__User before = WF__USER__INIT;

    before.display_name = after->display_name;
    wf_describe_differences(&h->scratch, (struct wf_value_names){0}, &before.base, &after->base,
                            entry);
    if (entry->n_changes == 0)
        wf_describe_difference(&h->scratch, "display name", "", after->display_name, entry);
}

// The event has only the members who have joined or left, so the values show only those. before may be NULL.
static void explain_team(struct wf_arena *a, struct wf_value_names names, const Wf__Team *before,
                         const Wf__ConfigChanged *config, Wf__AuditEntry *entry)
{
    const Wf__TeamMembersChanged *m = config->members_changed;
    Wf__Team others = before ? *before : *config->team, left = WF__TEAM__INIT,
             joined = WF__TEAM__INIT;

    others.n_members = others.n_synced_members = 0;
    wf_describe_differences(a, names, &others.base, &config->team->base, entry);
    left.members = m->removed;
    left.n_members = m->n_removed;
    left.synced_members = m->synced_removed;
    left.n_synced_members = m->n_synced_removed;
    joined.members = m->added;
    joined.n_members = m->n_added;
    joined.synced_members = m->synced_added;
    joined.n_synced_members = m->n_synced_added;
    size_t first = entry->n_changes;
    wf_describe_differences(a, names, &left.base, &joined.base, entry);
    for (size_t i = first; i < entry->n_changes; i++)
        entry->changes[i]->field =
            wf_arena_printf(a, "%s (changed entries)", entry->changes[i]->field);
}

static void explain_resource(struct wf_audit_history *h, const struct wf_past_change *c)
{
    const Wf__ConfigChanged *config = c->event->config;
    const ProtobufCMessage *resource = resource_in(config);
    struct wf_arena *a = &h->scratch;
    struct naming naming = {h, wf_kind_of_type(h->reader->state, resource->descriptor),
                            c->event->seq};
    const struct wf_value_names names = {find_name, &naming};

    if (config->action != WF__CONFIG_ACTION__UPDATED) {
        bool deleted = config->action == WF__CONFIG_ACTION__DELETED;
        // The descriptions of these have all their values.
        if (config->thing_case != WF__CONFIG_CHANGED__THING_OVERRIDE &&
            config->thing_case != WF__CONFIG_CHANGED__THING_TIME_OFF)
            wf_describe_differences(a, names, deleted ? resource : NULL, deleted ? NULL : resource,
                                    c->entry);
        return;
    }
    if (*config->renamed_from)
        wf_describe_difference(a, "name", config->renamed_from, wf_field_text(resource, "name"),
                               c->entry);
    const ProtobufCMessage *before = previous_version(h, c);
    if (!before && config->thing_case == WF__CONFIG_CHANGED__THING_SETTINGS) // they begin empty
        before = wf_arena_message(a, resource->descriptor);
    if (!before && config->thing_case == WF__CONFIG_CHANGED__THING_USER)
        explain_first_profile(h, config->user, c->entry);
    else if (config->members_changed)
        explain_team(a, names, (const Wf__Team *)before, config, c->entry);
    else
        wf_describe_differences(a, names, before, resource, c->entry);
}

// --- roles and single settings ---

static const char *role_name(struct wf_audit_history *h, Wf__Role role)
{
    return role != WF__ROLE__UNSPECIFIED
               ? wf_enum_words(&h->scratch, &wf__role__descriptor, (int)role)
               : "";
}

static void explain_role(struct wf_audit_history *h, const struct wf_past_change *c)
{
    const Wf__AccessChanged *now = c->event->access;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);
    Wf__Role before = WF__ROLE__UNSPECIFIED;

    if (now->action != WF__ACCESS_ACTION__CREATED &&
        now->action != WF__ACCESS_ACTION__ROLE_CHANGED && now->action != WF__ACCESS_ACTION__REVOKED)
        return;
    for (struct wf_past_change p = *c; now->action != WF__ACCESS_ACTION__CREATED && !before &&
                                       wf_audit_history_previous(h, now->name, &p);) {
        const Wf__AccessChanged *earlier = wf_access_in(p.event, WF__ACCESS_OBJECT__USER);
        before = earlier ? earlier->role : before;
        wf_audit_history_discard(h, mark);
    }
    wf_describe_difference(&h->scratch, "access level", role_name(h, before),
                           role_name(h, now->role), c->entry);
}

// Returns the previous change by the same method. Its entry is NULL if there is none.
static struct wf_past_change previous_call(struct wf_audit_history *h,
                                           const struct wf_past_change *c)
{
    return wf_audit_history_entry(h, wf_db_int(h->db, 0,
                                               "SELECT id FROM audit INDEXED BY audit_methods"
                                               " WHERE method = ? AND code = 0 AND id < ?"
                                               " ORDER BY id DESC LIMIT 1",
                                               "si", c->entry->method, c->id));
}

static void explain_command_role(struct wf_audit_history *h, const struct wf_past_change *c)
{
    const Wf__AccessChanged *earlier =
        wf_access_in(previous_call(h, c).event, WF__ACCESS_OBJECT__COMMAND);

    wf_describe_difference(&h->scratch, "lowest access level that commands incidents",
                           role_name(h, earlier ? earlier->role : WF__ROLE__RESPONDER),
                           role_name(h, c->event->access->role), c->entry);
}

// Returns the "90 days" with which the sentence ends, or else "never".
static const char *days_in(const Wf__Event *e)
{
    const char *days = e ? strrchr(e->text, ' ') : NULL;

    if (!days || strcmp(days, " days") != 0)
        return "never";
    while (days > e->text && days[-1] != ' ')
        days--;
    return days;
}

static void explain_retention(struct wf_audit_history *h, const struct wf_past_change *c,
                              const char *label)
{
    wf_describe_difference(&h->scratch, label, days_in(previous_call(h, c).event),
                           days_in(c->event), c->entry);
}

void wf_audit_history_explain(struct wf_audit_history *h, const struct wf_past_change *c)
{
    Wf__Event *e = c->event;

    if (e)
        wf_describe_event(&h->audience.to, e);
    wf_describe_audit_entry(&h->audience.to, c->entry, e);
    c->entry->description = wf_audit_history_without_secrets(h, c, c->entry->description);
    if (!e || !h->indexed)
        return;
    c->entry->reason = wf_audit_history_reason(h, c);
    if (e->what_case == WF__EVENT__WHAT_CONFIG && e->config->thing_case != 0)
        explain_resource(h, c);
    else if (wf_access_in(e, WF__ACCESS_OBJECT__USER))
        explain_role(h, c);
    else if (wf_access_in(e, WF__ACCESS_OBJECT__COMMAND))
        explain_command_role(h, c);
    else if (strcmp(c->entry->method, WF_METHOD_PATH(Report, SetRetention)) == 0)
        explain_retention(h, c, "age for deleting resolved alerts");
    else if (strcmp(c->entry->method, WF_METHOD_PATH(Report, SetEventArchive)) == 0)
        explain_retention(h, c, "age for archiving alert events");
}
