// SPDX-License-Identifier: Apache-2.0
#include "config/code/diff.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/resources.h"
#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "config/code/defaults.h"
#include "config/code/diff_settings.h"
#include "config/code/former_names.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/match/matcher_syntax.h"
#include "domain/pager/normalize.h"
#include "domain/pager/secret_header.h"
#include "proto/fields.h"
#include "proto/traits.h"
#include "proto/time.h"
#include "watchfire/v1/site.pb-c.h"

enum { CELLS_MAX = 1 << 22 }; // longer texts are shown as replaced
// Members of large teams, and layers of large schedules, that take a fraction of a second to apply.
enum { ATOMIC_MEMBERS = 20000, ATOMIC_LAYERS = 1000 };

void wf_diff_lines(GString *out, const char *before, const char *after)
{
    g_auto(GStrv) a = g_strsplit(before, "\n", -1);
    g_auto(GStrv) b = g_strsplit(after, "\n", -1);
    size_t n = *a ? g_strv_length(a) - 1 : 0, m = *b ? g_strv_length(b) - 1 : 0, row = m + 1;
    g_autofree unsigned *common = n * m <= CELLS_MAX ? g_new0(unsigned, (n + 1) * row) : NULL;
    for (size_t i = n; common && i-- > 0;)
        for (size_t k = m; k-- > 0;) {
            unsigned *c = &common[i * row + k];
            *c = strcmp(a[i], b[k]) == 0 ? c[row + 1] + 1 : MAX(c[row], c[1]);
        }
    for (size_t i = 0, k = 0; i < n || k < m;) {
        bool same = i < n && k < m && strcmp(a[i], b[k]) == 0;
        bool goes = !same && i < n &&
                    (k == m || !common || common[(i + 1) * row + k] >= common[i * row + k + 1]);
        const char *line = goes ? a[i] : b[k];
        if (!g_str_has_prefix(line, "name:")) // the heading has it
            g_string_append_printf(out, "%c     %s\n", same ? ' ' : goes ? '-' : '+', line);
        i += same || goes;
        k += !goes;
    }
}

static void add_former_name(struct wf_arena *a, struct wf_names_of *list, const char *name)
{
    for (size_t i = 0; i < list->n; i++)
        if (strcmp(list->names[i], name) == 0)
            return;
    list->names = wf_arena_grow(a, list->names, list->n++, (void *)name);
}

// Puts the cluster's former names first, in the order in which a rename leaves them.
static void keep_former_names(struct wf_arena *a, struct wf_item *wanted, const struct wf_item *now)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(wanted->m->descriptor, "former_names");
    struct wf_names_of given = wf_item_former_names(wanted), stored = wf_item_former_names(now);
    struct wf_names_of all = {0};
    if (!f)
        return;
    for (size_t i = 0; i <= stored.n; i++) {
        const char *name = i < stored.n ? stored.names[i] : now->name;
        if (strcmp(name, wanted->name) != 0)
            add_former_name(a, &all, name);
    }
    for (size_t i = 0; i < given.n; i++)
        add_former_name(a, &all, given.names[i]);
    G_STRUCT_MEMBER(const char **, wanted->m, f->offset) = all.names;
    G_STRUCT_MEMBER(size_t, wanted->m, f->quantifier_offset) = all.n;
}

static bool has_rename(const Wf__Site *s, const char *from)
{
    for (size_t i = 0; i < s->n_renamed_groups; i++)
        if (g_ascii_strcasecmp(s->renamed_groups[i]->from, from) == 0)
            return true;
    return false;
}

// Puts the cluster's renames first. Returns the components that the files remove, or NULL.
static const char *keep_renames(struct wf_arena *a, Wf__Site *wanted, const Wf__Site *now)
{
    const Wf__Site given = *wanted;
    const char **lost = wf_arena_calloc(a, now->n_groups + 1, sizeof *lost);
    size_t n_lost = 0;
    wanted->n_renamed_groups = 0;
    for (size_t i = 0; i < now->n_renamed_groups + given.n_renamed_groups; i++) {
        bool stored = i < now->n_renamed_groups;
        Wf__ComponentRename *r =
            stored ? now->renamed_groups[i] : given.renamed_groups[i - now->n_renamed_groups];
        if (!stored || (!has_rename(&given, r->from) &&
                        wf_group_place(given.groups, given.n_groups, r->from) == given.n_groups))
            wanted->renamed_groups =
                wf_arena_grow(a, wanted->renamed_groups, wanted->n_renamed_groups++, r);
    }
    for (size_t i = 0; i < now->n_groups; i++)
        if (!wf_site_component(wanted, now->groups[i]))
            lost[n_lost++] = now->groups[i];
    return n_lost > 0 ? wf_bulletin_list(a, lost, n_lost) : NULL;
}

static void complete(ProtobufCMessage *m, const ProtobufCMessage *now)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;
    bool user = d == &wf__user__descriptor, service = d == &wf__service__descriptor;
    bool team_owns = *wf_field_text(m, "owner_team"); // then the file states the whole ownership
    for (const ProtobufCFieldDescriptor *f = d->fields; now && f < d->fields + d->n_fields; f++) {
        bool stays = (!team_owns && strcmp(f->name, "manager") == 0) ||
                     strcmp(f->name, "owner_team") == 0 || strcmp(f->name, "revision") == 0 ||
                     wf_field_has(d, f, WF_KEPT_BY_APPLY);
        if (stays && !wf_field_is_set(f, m))
            wf_field_share(f, m, now);
    }
    if (service && !*((Wf__Service *)m)->team)
        ((Wf__Service *)m)->team = ((Wf__Service *)m)->owner_team;
    if (user && !((Wf__User *)m)->role)
        ((Wf__User *)m)->role = WF__ROLE__RESPONDER;
}

// An omitted field that has a default gets it in a new resource, and otherwise keeps its value. So does a probe's
// `authenticated`, because clearing it deletes the credentials. An import's resources have no file, and are complete.
static void fill_omitted(struct wf_arena *a, struct wf_item *item, const ProtobufCMessage *now)
{
    const ProtobufCMessageDescriptor *d = item->m->descriptor;
    for (const ProtobufCFieldDescriptor *f = d->fields; item->file && f < d->fields + d->n_fields;
         f++) {
        if (!(wf_default_of(item->m, f) || strcmp(f->name, "authenticated") == 0) ||
            wf_item_mentions(item, f->name))
            continue;
        if (now)
            wf_field_share(f, item->m, now);
        else
            wf_default_set(a, item->m, f);
    }
}

static void add(struct wf_diff *d, struct wf_arena *a, struct wf_item *item,
                Wf__ConfigAction action)
{
    Wf__Change *c = wf_arena_message(a, &wf__change__descriptor);
    ProtobufCMessage *m = item->m;
    g_ptr_array_add(d->changes, c);
    g_ptr_array_add(d->items, item);
    if (m->descriptor == &wf__hashed_key__descriptor) {
        c->key = (Wf__HashedKey *)m;
        return;
    }
    if (action == WF__CONFIG_ACTION__UNSPECIFIED || action == WF__CONFIG_ACTION__DELETED) {
        m = wf_arena_message(a, m->descriptor);
        *(const char **)wf_field_at(m, "name") = item->name;
        *(uint64_t *)wf_field_at(m, "revision") = *(uint64_t *)wf_field_at(item->m, "revision");
    }
    c->config = wf_arena_message(a, &wf__config_changed__descriptor);
    c->config->action = action;
    c->config->thing_case = (Wf__ConfigChanged__ThingCase)item->section->number;
    *(ProtobufCMessage **)wf_field_at(&c->config->base, item->section->word) = m;
}

// Rewrites new matchers as the cluster stores them. The cluster refuses those that cannot be read.
static void normalize_matchers(struct wf_arena *a, ProtobufCMessage *m, const ProtobufCMessage *now)
{
    if (m->descriptor == &wf__route__descriptor)
        (void)wf_matchers_normalize(a, &((Wf__Route *)m)->detail_matchers,
                                    &((Wf__Route *)m)->n_detail_matchers);
    const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field_by_name(
        m->descriptor, m->descriptor == &wf__site__descriptor ? "auto_post" : "matchers");
    if (f)
        (void)wf_matchers_normalize_new(
            a, G_STRUCT_MEMBER_P(m, f->offset), G_STRUCT_MEMBER_P(m, f->quantifier_offset),
            now ? *(const char *const *const *)((const char *)now + f->offset) : NULL,
            now ? *(const size_t *)((const char *)now + f->quantifier_offset) : 0);
}

static char *text_of(const struct wf_setup *s, const struct wf_item *item)
{
    return item && item->section->single ? wf_diff_settings_text(s, (void *)item->m)
                                         : wf_setup_text(s, item ? item->m : NULL);
}

// Plans end up in CI logs, so they have no values of secret headers, unless the cluster still shows those.
static char *wanted_text(struct wf_setup *s, const struct wf_item *wanted,
                         const struct wf_item *now)
{
    if (!wanted || wanted->m->descriptor != &wf__probe__descriptor ||
        (now && wf_probe_has_header((const void *)now->m, WF_HEADER_IS_PLAIN)))
        return text_of(s, wanted);
    Wf__Probe *shown = wf_arena_clone(&s->arena, wanted->m);
    for (size_t i = 0; i < shown->n_headers; i++)
        if (wf_header_form(shown->headers[i]) == WF_HEADER_IS_PLAIN)
            shown->headers[i] =
                wf_header_with_value(&s->arena, shown->headers[i], "(from the file)");
    return wf_setup_text(s, &shown->base);
}

static bool is_deactivated_by_files(const struct wf_item *item)
{
    const Wf__User *u =
        item && item->m->descriptor == &wf__user__descriptor ? (const void *)item->m : NULL;
    return u && u->deactivation && u->deactivation->source == WF__DEACTIVATION_SOURCE__FILES;
}

// One of the two may be NULL.
static void compare(struct wf_diff *d, struct wf_setup *s, struct wf_item *now,
                    struct wf_item *wanted)
{
    struct wf_item *item = wanted ? wanted : now;
    if (wanted) {
        fill_omitted(&s->arena, wanted, now ? now->m : NULL);
        wf_normalize(wanted->m, &s->arena); // as the cluster will, or "utc" would always differ
        normalize_matchers(&s->arena, wanted->m, now ? now->m : NULL);
        complete(wanted->m, now ? now->m : NULL);
    }
    if (now && wanted)
        keep_former_names(&s->arena, wanted, now);
    if (now && wanted && item->section->type == &wf__site__descriptor)
        d->lost_components = keep_renames(&s->arena, (Wf__Site *)wanted->m, (Wf__Site *)now->m);
    g_autofree char *before = text_of(s, now);
    g_autofree char *after = wanted_text(s, wanted, now);
    bool reactivates = wanted && is_deactivated_by_files(now);
    if (strcmp(before, after) == 0 && !reactivates) {
        if (item->section->items->len <= WF_THINGS_MAX)
            add(d, &s->arena, item, WF__CONFIG_ACTION__UNSPECIFIED);
        return;
    }
    add(d, &s->arena, item,
        !now     ? WF__CONFIG_ACTION__CREATED
        : wanted ? WF__CONFIG_ACTION__UPDATED
                 : WF__CONFIG_ACTION__DELETED);
    bool renamed = now && wanted && strcmp(now->name, wanted->name) != 0;
    if (renamed)
        ((Wf__Change *)d->changes->pdata[d->changes->len - 1])->config->renamed_from = now->name;
    ((Wf__Change *)d->changes->pdata[d->changes->len - 1])->listed = reactivates;
    d->made += !now;
    d->changed += now && wanted;
    d->deleted += !wanted;
    d->site_deleted |= !wanted && item->section->type == &wf__site__descriptor;
    g_string_append_printf(d->text, "%c %s %s%s%s\n",
                           !now     ? '+'
                           : wanted ? '~'
                                    : '-',
                           item->section->word, item->name,
                           renamed       ? ", renamed from "
                           : reactivates ? ", reactivated"
                                         : "",
                           renamed ? now->name : "");
    wf_diff_lines(d->text, before, after);
    g_string_append_c(d->text, '\n');
}

static bool has_ended(const ProtobufCMessage *m, wf_unix_ms now)
{
    const void *end = wf_field_message(m, "ends_at");
    return end && wf_timestamp_ms(end) <= now;
}

// Appends an item behind the services that it depends on, so that the cluster needs one try for each.
static void put_in_order(GPtrArray *out, GHashTable *seen, struct wf_item *item, unsigned depth)
{
    if (!item || depth > WF_THINGS_MAX || !g_hash_table_add(seen, item))
        return;
    const Wf__Service *s = item->m->descriptor == &wf__service__descriptor ? (void *)item->m : NULL;
    for (size_t i = 0; s && i < s->n_depends_on; i++)
        put_in_order(out, seen, g_hash_table_lookup(item->section->named, s->depends_on[i]),
                     depth + 1);
    g_ptr_array_add(out, item);
}

static GPtrArray *in_order(const struct wf_section *section)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    GPtrArray *out = g_ptr_array_new();
    for (unsigned i = 0; i < section->items->len; i++)
        put_in_order(out, seen, section->items->pdata[i], 0);
    return out;
}

// The most resources of a section at schema 2. Changes up to that size have always been atomic.
static unsigned atomic_max(const struct wf_section *section)
{
    if (section->type == &wf__override__descriptor)
        return WF_THINGS_MAX * WF_OVERRIDES_V2_MAX;
    return section->type == &wf__hashed_key__descriptor ? WF_THINGS_MAX * WF_KEYS_V2_MAX
                                                        : WF_THINGS_MAX;
}

static bool is_oversized(const struct wf_diff *d, const struct wf_section *section)
{
    size_t written = 0, deleted = 0, members = 0, layers = 0;
    for (unsigned i = 0; i < d->changes->len; i++) {
        const Wf__ConfigChanged *c = ((Wf__Change *)d->changes->pdata[i])->config;
        const struct wf_item *item = d->items->pdata[i];
        if (item->section->type != section->type || (c && !c->action))
            continue;
        if (c && c->action == WF__CONFIG_ACTION__DELETED)
            deleted++;
        else
            written++;
        if (section->type == &wf__team__descriptor)
            members += ((Wf__Team *)item->m)->n_members > WF_LIST_MAX
                           ? ((Wf__Team *)item->m)->n_members
                           : 0;
        if (section->type == &wf__schedule__descriptor)
            layers += ((Wf__Schedule *)item->m)->n_layers > WF_LAYERS_V2_MAX
                          ? ((Wf__Schedule *)item->m)->n_layers
                          : 0;
    }
    return MAX(written, deleted) > atomic_max(section) || members > ATOMIC_MEMBERS ||
           layers > ATOMIC_LAYERS;
}

// The services and schedules that the files rename.
struct renames {
    GHashTable *stored; // the cluster's struct wf_item, by that of the files
    GHashTable *kept;   // those items of the cluster
};

static void add_rename(struct renames *r, const struct wf_section *files,
                       const struct wf_section *cluster, const char *from, const char *to)
{
    struct wf_item *is = g_hash_table_lookup(cluster->named, from);
    struct wf_item *wanted = g_hash_table_lookup(files->named, to);
    if (is && wanted && !g_hash_table_contains(files->named, from) &&
        !g_hash_table_contains(cluster->named, to) && !g_hash_table_contains(r->stored, wanted) &&
        g_hash_table_add(r->kept, is))
        g_hash_table_insert(r->stored, wanted, is);
}

static void find_renames(struct renames *r, const struct wf_section *files,
                         const struct wf_section *cluster, bool prune)
{
    for (unsigned i = 0; i < files->items->len; i++) {
        const struct wf_item *item = files->items->pdata[i];
        struct wf_names_of former = wf_item_former_names(item);
        for (size_t k = former.n; k-- > 0;)
            add_rename(r, files, cluster, former.names[k], item->name);
    }
    // Files from before a rename would otherwise delete the resource with its keys or overrides.
    for (unsigned i = 0; prune && i < cluster->items->len; i++) {
        const struct wf_item *item = cluster->items->pdata[i];
        struct wf_names_of former = wf_item_former_names(item);
        for (size_t k = former.n; k-- > 0;)
            add_rename(r, files, cluster, item->name, former.names[k]);
    }
}

// Returns the cluster's item for one of the files, or NULL.
static struct wf_item *counterpart(const struct renames *r, const struct wf_setup *files,
                                   const struct wf_section *cluster, const struct wf_item *wanted)
{
    struct wf_item *is = g_hash_table_lookup(cluster->named, wanted->name);
    if (!is)
        is = g_hash_table_lookup(r->stored, wanted);
    if (is || cluster->type != &wf__hashed_key__descriptor)
        return is;
    const Wf__HashedKey *key = (void *)wanted->m;
    const struct wf_item *service = g_hash_table_lookup(
        r->stored, g_hash_table_lookup(wf_setup_section(files, &wf__service__descriptor)->named,
                                       key->service));
    g_autofree char *name = service ? g_strdup_printf("%s of %s", key->name, service->name) : NULL;
    return name ? g_hash_table_lookup(cluster->named, name) : NULL;
}

static void note_needed(struct wf_diff *d, struct wf_arena *a, const struct wf_item *item)
{
    const char *others = d->self_monitoring;
    d->self_monitoring = wf_arena_printf(a, "%s%s%s %s", others ? others : "", others ? ", " : "",
                                         item->section->word, item->name);
}

void wf_diff_make(struct wf_diff *d, struct wf_setup *files, const struct wf_setup *cluster,
                  bool prune, wf_unix_ms now)
{
    *d = (struct wf_diff){
        .changes = g_ptr_array_new(), .items = g_ptr_array_new(), .text = g_string_new("")};
    g_autoptr(GHashTable) stored = g_hash_table_new(NULL, NULL);
    g_autoptr(GHashTable) kept = g_hash_table_new(NULL, NULL);
    struct renames renames = {stored, kept};
    g_autoptr(GHashTable) needed = wf_self_monitoring_items(files, cluster);
    wf_diff_settings_prepare(files, cluster);
    for (size_t i = 0; i < files->n; i++)
        find_renames(&renames, &files->sections[i], &cluster->sections[i], prune);
    for (size_t i = 0; i < files->n; i++) {
        if (files->sections[i].type == &wf__user_contacts__descriptor)
            continue; // proposed after the change set
        g_autoptr(GPtrArray) items = in_order(&files->sections[i]);
        for (unsigned k = 0; k < items->len; k++) {
            struct wf_item *wanted = items->pdata[k];
            struct wf_item *is = counterpart(&renames, files, &cluster->sections[i], wanted);
            if (is ? wanted->section->list_method != NULL : !has_ended(wanted->m, now))
                compare(d, files, is, wanted);
        }
    }
    for (size_t i = files->n; i-- > 0;) {
        const struct wf_section *section = &files->sections[i];
        if (!section->given || !section->list_method)
            continue;
        for (unsigned k = 0; k < cluster->sections[i].items->len; k++) {
            struct wf_item *is = cluster->sections[i].items->pdata[k];
            bool extra = !g_hash_table_contains(section->named, is->name) &&
                         (section->type != &wf__user__descriptor ||
                          ((const Wf__User *)is->m)->listed_in_files) &&
                         !g_hash_table_contains(kept, is);
            if (extra && g_hash_table_contains(needed, is)) {
                if (prune)
                    note_needed(d, &files->arena, is);
                continue;
            }
            d->spared += extra && !prune;
            if (extra && prune)
                compare(d, files, is, NULL);
        }
    }
    for (size_t i = 0; i < files->n; i++)
        d->oversized |= is_oversized(d, &files->sections[i]);
}

void wf_diff_free(struct wf_diff *d)
{
    g_ptr_array_unref(d->changes);
    g_ptr_array_unref(d->items);
    g_string_free(d->text, true);
}
