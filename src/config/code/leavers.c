// SPDX-License-Identifier: Apache-2.0
#include "config/code/leavers.h"

#include "config/code/check.h"
#include "config/code/former_names.h"
#include "proto/fields.h"
#include "watchfire/v1/team.pb-c.h"

enum { SUCCESSIONS_MAX = 8 }; // successors who have left in turn

static bool names_users(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f)
{
    return f->type == PROTOBUF_C_TYPE_STRING &&
           g_strcmp0(wf_reference_kind_in(m->descriptor, f->name), "user") == 0;
}

// NOLINTNEXTLINE(misc-no-recursion): the API's messages do not contain themselves
const char *wf_find_named_user(const ProtobufCMessage *resource, GHashTable *users)
{
    const char *user = NULL;
    for (struct wf_field_iter it = wf_fields_of(resource); !user && wf_field_next(&it);)
        if (it.nested)
            user = wf_find_named_user(it.nested, users);
        else if (names_users(resource, it.field) && g_hash_table_contains(users, *it.text))
            user = *it.text;
    return user;
}

// --- successors ------------------------------------------------------------------------------------

static const Wf__Removal *removal_of(GHashTable *leavers, const char *name)
{
    static const Wf__Removal unknown = WF__REMOVAL__INIT; // of an older server
    const Wf__User *user = g_hash_table_lookup(leavers, name);
    return !user ? NULL : user->removal ? user->removal : &unknown;
}

// Returns who has the leaver's on-call duties, or else their resources, where no team decides; or "".
static const char *usual_successor(GHashTable *leavers, const char *name, bool on_call)
{
    const Wf__Removal *r;
    for (int i = 0; i < SUCCESSIONS_MAX && (r = removal_of(leavers, name)); i++)
        name = !on_call ? r->successor : r->n_shifts_successors > 0 ? r->shifts_successors[0] : "";
    return removal_of(leavers, name) ? "" : name;
}

// NOLINTNEXTLINE(misc-no-recursion): depth limits it
static bool succeeds(GHashTable *leavers, const char *user, const char *leaver, int depth)
{
    const Wf__Removal *r = depth > 0 ? removal_of(leavers, leaver) : NULL;
    for (size_t i = 0; r && i < r->n_shifts_successors; i++)
        if (g_str_equal(r->shifts_successors[i], user) ||
            succeeds(leavers, user, r->shifts_successors[i], depth - 1))
            return true;
    return false;
}

// --- one item --------------------------------------------------------------------------------------

struct edit {
    GHashTable *leavers;
    GHashTable *outcomes; // by leaver: who takes their place in the item, or ""
};

struct names {
    const char **all;
    size_t n;
};

static struct names list_of(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m)
{
    return m ? (struct names){G_STRUCT_MEMBER(const char **, m, f->offset),
                              G_STRUCT_MEMBER(size_t, m, f->quantifier_offset)}
             : (struct names){0};
}

static size_t count(struct names list, const char *name)
{
    size_t found = 0;
    for (size_t i = 0; i < list.n; i++)
        found += g_str_equal(list.all[i], name);
    return found;
}

// Who is paged in the leaver's place matters more than who owns the resource.
static void note(const struct edit *e, const char *leaver, const char *successor, bool paged)
{
    if (g_str_equal(successor, leaver))
        successor = "";
    if (!g_hash_table_contains(e->outcomes, leaver) || (paged && *successor))
        g_hash_table_insert(e->outcomes, (void *)leaver, (void *)successor);
}

// True if the cluster's list is the files' list with a successor, or still the leaver, in each leaver's place. The
// successors of a user who left before schema 10 are unknown, so anybody counts.
static bool is_unedited(const struct edit *e, struct names wanted, struct names stored)
{
    if (!stored.all || wanted.n != stored.n)
        return false;
    for (size_t i = 0; i < wanted.n; i++) {
        const Wf__Removal *r = removal_of(e->leavers, wanted.all[i]);
        if (!g_str_equal(wanted.all[i], stored.all[i]) &&
            !(r && (r->n_shifts_successors == 0 ||
                    succeeds(e->leavers, stored.all[i], wanted.all[i], SUCCESSIONS_MAX))))
            return false;
    }
    return true;
}

// Returns a successor of the leaver who has more places in the cluster's list than in the files', or NULL.
static const char *successor_in(const struct edit *e, const char *leaver, struct names wanted,
                                struct names stored)
{
    for (size_t i = 0; i < stored.n; i++)
        if (!removal_of(e->leavers, stored.all[i]) &&
            succeeds(e->leavers, stored.all[i], leaver, SUCCESSIONS_MAX) &&
            count(stored, stored.all[i]) > count(wanted, stored.all[i]))
            return stored.all[i];
    return NULL;
}

// A rotation keeps its length, so that nobody else's shifts move. Other lists name a user once.
static void edit_list(const struct edit *e, const ProtobufCFieldDescriptor *f, ProtobufCMessage *m,
                      const ProtobufCMessage *stored)
{
    struct names wanted = list_of(f, m), now = list_of(f, stored);
    bool rotation = m->descriptor == &wf__layer__descriptor, unedited = is_unedited(e, wanted, now);
    size_t kept = 0;

    for (size_t i = 0; i < wanted.n; i++) {
        const char *leaver = wanted.all[i];
        if (!removal_of(e->leavers, leaver))
            continue;
        const char *successor =
            unedited && now.all ? now.all[i] : successor_in(e, leaver, wanted, now);
        if (!successor) {
            successor = usual_successor(e->leavers, leaver, true);
            if (!rotation &&
                (m->descriptor == &wf__team__descriptor || count(wanted, successor) > 0))
                successor = "";
        }
        wanted.all[i] = successor;
        note(e, leaver, successor, true);
    }
    for (size_t i = 0; i < wanted.n; i++)
        if (rotation || *wanted.all[i])
            wanted.all[kept++] = wanted.all[i];
    G_STRUCT_MEMBER(size_t, m, f->quantifier_offset) = kept;
}

static void edit_owner(const struct edit *e, const ProtobufCFieldDescriptor *f, ProtobufCMessage *m,
                       const ProtobufCMessage *stored)
{
    const char **owner = wf_field_at(m, f->name), *leaver = *owner;

    *owner = stored                            ? wf_field_text(stored, f->name)
             : *wf_field_text(m, "owner_team") ? ""
                                               : usual_successor(e->leavers, leaver, false);
    note(e, leaver, *owner, false);
}

// Returns the cluster's version of a nested message, which has the same position; or NULL.
static const ProtobufCMessage *counterpart(const struct wf_field_iter *at,
                                           const ProtobufCMessage *stored)
{
    if (stored)
        for (struct wf_field_iter it = wf_field_values(at->field, stored); wf_field_next(&it);)
            if (it.index == at->index)
                return it.nested;
    return NULL;
}

// NOLINTNEXTLINE(misc-no-recursion): the API's messages do not contain themselves
static void edit_message(const struct edit *e, ProtobufCMessage *m, const ProtobufCMessage *stored)
{
    const ProtobufCMessageDescriptor *type = m->descriptor;
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++) {
        struct wf_field_iter it = wf_field_values(f, m);
        bool names_leaver = false;
        while (wf_field_next(&it))
            if (it.nested)
                edit_message(e, it.nested, counterpart(&it, stored));
            else
                names_leaver |= names_users(m, f) && removal_of(e->leavers, *it.text);
        if (names_leaver)
            (f->label == PROTOBUF_C_LABEL_REPEATED ? edit_list : edit_owner)(e, f, m, stored);
    }
}

// --- all items -------------------------------------------------------------------------------------

// Also finds a resource that the files rename.
static const ProtobufCMessage *stored_version(const struct wf_item *item,
                                              const struct wf_section *cluster)
{
    const struct wf_item *stored = g_hash_table_lookup(cluster->named, item->name);
    struct wf_names_of former = wf_item_former_names(item);
    for (size_t i = 0; !stored && i < former.n; i++)
        stored = g_hash_table_lookup(cluster->named, former.names[i]);
    return stored ? stored->m : NULL;
}

static void edit_item(struct wf_item *item, const ProtobufCMessage *stored, GHashTable *leavers,
                      wf_leaver_report_fn *report, void *ctx)
{
    g_autoptr(GHashTable) outcomes = g_hash_table_new(g_str_hash, g_str_equal);

    edit_message(&(struct edit){leavers, outcomes}, item->m, stored);
    g_autoptr(GList) named = g_list_sort(g_hash_table_get_keys(outcomes), (GCompareFunc)g_strcmp0);
    for (const GList *leaver = named; leaver; leaver = leaver->next) {
        const char *successor = g_hash_table_lookup(outcomes, leaver->data);
        g_autofree char *outcome =
            g_strdup_printf("%s takes their place", *successor ? successor : "Nobody");
        report(ctx, item, leaver->data, outcome);
    }
}

// Returns the leaver if the item is their account, their contact methods or an override for them; or NULL.
static const char *leaver_of(const struct wf_item *item, GHashTable *leavers)
{
    const ProtobufCMessageDescriptor *type = item->section->type;
    if (type == &wf__user__descriptor || type == &wf__user_contacts__descriptor)
        return g_hash_table_contains(leavers, item->name) ? item->name : NULL;
    return type == &wf__override__descriptor ? wf_find_named_user(item->m, leavers) : NULL;
}

void wf_replace_leavers(struct wf_setup *files, const struct wf_setup *cluster, GHashTable *leavers,
                        wf_leaver_report_fn *report, void *ctx)
{
    for (size_t i = 0; i < files->n; i++) {
        const struct wf_section *section = &files->sections[i];
        for (unsigned k = 0; k < section->items->len;) {
            struct wf_item *item = section->items->pdata[k];
            const char *leaver = leaver_of(item, leavers);
            if (leaver) {
                report(ctx, item, leaver, NULL);
                g_hash_table_remove(section->named, item->name);
                g_ptr_array_remove_index(section->items, k);
                continue;
            }
            if (wf_find_named_user(item->m, leavers))
                edit_item(item, stored_version(item, &cluster->sections[i]), leavers, report, ctx);
            k++;
        }
    }
}
