// SPDX-License-Identifier: Apache-2.0
#include "config/code/setup.h"

#include <string.h>

#include "base/assert.h"
#include "domain/pager/cluster_settings.h"
#include "proto/fields.h"
#include "proto/time.h"

static struct wf_setup *new_setup(void)
{
    struct wf_setup *s = g_new0(struct wf_setup, 1);
    wf_arena_init_sure(&s->arena);
    s->sections = g_new0(struct wf_section, wf__config_changed__descriptor.n_fields + 2);
    s->remarks = g_ptr_array_new_with_free_func(g_free);
    return s;
}

static void add_section(struct wf_setup *s, struct wf_section section)
{
    section.given = false;
    section.items = g_ptr_array_new();
    section.named = g_hash_table_new(g_str_hash, g_str_equal);
    s->sections[s->n++] = section;
}

// Adds the section of a field of ConfigChanged, if it has one.
static void add_kind(struct wf_setup *s, const struct wf_schema *schema,
                     const ProtobufCFieldDescriptor *f)
{
    const ProtobufCMessageDescriptor *type = f->descriptor;
    const char *service = wf_arena_printf(&s->arena, "%sService", type->name);
    const char *update = wf_arena_printf(&s->arena, "%s.Update%s", service, type->short_name);
    long file = wf_schema_file_of(schema, update);
    if (file < 0 || !protobuf_c_message_descriptor_get_field_by_name(type, "name"))
        return;
    const Google__Protobuf__FileDescriptorProto *proto = wf_schema_file(schema, (size_t)file);
    for (size_t i = 0; i < proto->n_service; i++)
        for (size_t k = 0; k < proto->service[i]->n_method; k++) {
            const Google__Protobuf__MethodDescriptorProto *m = proto->service[i]->method[k];
            const ProtobufCMessageDescriptor *out = wf_schema_find(schema, m->output_type + 1)->c;
            if (!g_str_has_prefix(m->name, "List") || out->fields->descriptor != type)
                continue;
            add_section(s,
                        (struct wf_section){
                            .name = out->fields->name,
                            .word = f->name,
                            .type = type,
                            .number = f->id,
                            .list_method = wf_arena_printf(&s->arena, "/%s/%s", service, m->name),
                            .list_request = wf_schema_find(schema, m->input_type + 1)->c});
            return;
        }
}

struct wf_setup *wf_setup_new(const struct wf_schema *schema)
{
    const ProtobufCMessageDescriptor *d = &wf__config_changed__descriptor;
    struct wf_setup *s = new_setup();
    add_kind(s, schema, protobuf_c_message_descriptor_get_field_by_name(d, "user"));
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF && f->descriptor != &wf__user__descriptor)
            add_kind(s, schema, f);
    add_section(s, (struct wf_section){.name = "settings",
                                       .word = "settings",
                                       .type = &wf__cluster_settings__descriptor,
                                       .number = WF__CONFIG_CHANGED__THING_SETTINGS,
                                       .list_method = "/watchfire.v1.SettingsService/GetSettings",
                                       .list_request = &wf__get_settings_request__descriptor,
                                       .single = true});
    add_section(s, (struct wf_section){.name = "overrides",
                                       .word = "override",
                                       .type = &wf__override__descriptor,
                                       .number = WF__CONFIG_CHANGED__THING_OVERRIDE});
    add_section(
        s, (struct wf_section){.name = "keys", .word = "key", .type = &wf__hashed_key__descriptor});
    add_section(s, (struct wf_section){
                       .name = "contacts", .word = "user", .type = &wf__user_contacts__descriptor});
    return s;
}

struct wf_setup *wf_setup_like(const struct wf_setup *model)
{
    struct wf_setup *s = new_setup();
    for (size_t i = 0; i < model->n; i++)
        add_section(s, model->sections[i]);
    return s;
}

void wf_setup_free(struct wf_setup *s)
{
    for (size_t i = 0; i < s->n; i++) {
        g_ptr_array_unref(s->sections[i].items);
        g_hash_table_unref(s->sections[i].named);
    }
    g_ptr_array_unref(s->remarks);
    wf_arena_free(&s->arena);
    g_free(s->sections);
    g_free(s);
}

struct wf_section *wf_setup_section(const struct wf_setup *s,
                                    const ProtobufCMessageDescriptor *type)
{
    size_t i = 0;
    while (i < s->n && s->sections[i].type != type)
        i++;
    WF_ASSERT(i < s->n);
    return &s->sections[i];
}

static const char *name_of(struct wf_arena *a, const ProtobufCMessage *m)
{
    const Wf__Override *o = (const void *)m;
    char end[WF_RFC3339_SIZE];
    if (m->descriptor == &wf__hashed_key__descriptor)
        return wf_arena_printf(a, "%s of %s", wf_field_text(m, "name"),
                               wf_field_text(m, "service"));
    if (m->descriptor == &wf__cluster_settings__descriptor)
        return WF_SETTINGS_NAME;
    if (m->descriptor != &wf__override__descriptor)
        return wf_field_text(m, "name");
    // Without its beginning, which the cluster moves up to the time when it is made.
    return wf_arena_printf(a, "%s%s%s in %s until %s", *o->user ? o->user : "nobody",
                           *o->instead_of ? " for " : "", o->instead_of, o->schedule,
                           wf_rfc3339(wf_timestamp_ms(o->ends_at), end));
}

struct wf_item *wf_setup_add(struct wf_setup *s, ProtobufCMessage *m)
{
    struct wf_section *section = wf_setup_section(s, m->descriptor);
    char *name = wf_arena_text(&s->arena, name_of(&s->arena, m));
    struct wf_item *item = g_hash_table_lookup(section->named, name);
    if (item)
        return item;
    item = wf_arena_alloc(&s->arena, sizeof *item);
    *item = (struct wf_item){.section = section, .m = m, .name = name};
    g_ptr_array_add(section->items, item);
    g_hash_table_insert(section->named, name, item);
    return item;
}

void *wf_setup_list(struct wf_setup *s, const GPtrArray *list, size_t *n)
{
    void **copy = wf_arena_calloc(&s->arena, list->len + 1, sizeof *copy);
    for (*n = 0; *n < list->len; ++*n)
        copy[*n] = list->pdata[*n];
    return copy;
}

void *wf_setup_find(const struct wf_setup *s, const ProtobufCMessageDescriptor *type,
                    const char *name)
{
    const struct wf_item *item = g_hash_table_lookup(wf_setup_section(s, type)->named, name);
    return item ? item->m : NULL;
}

// True if field is that path, in which it may leave out places in lists.
static bool is_path(const char *path, const char *field)
{
    while (*path)
        if (*path == '[' && *field != '[')
            path = strchr(path, ']') + 1;
        else if (*path++ != *field++)
            return false;
    return !*field;
}

unsigned wf_item_line(const struct wf_item *item, const char *field, const char *message)
{
    size_t word = strlen(item->section->word);
    const struct wf_spot *first = NULL;
    bool several = false;
    if (strncmp(field, item->section->word, word) == 0 && field[word] == '.')
        field += word + 1;
    for (const struct wf_spot *s = item->spots; s; s = s->next) {
        if (!is_path(s->path, field))
            continue;
        g_autofree char *quoted = g_strdup_printf("\"%s\"", s->text);
        if (*s->text && strstr(message, quoted) && !strstr(message, "write it like"))
            return s->line;
        first = first ? first : s;
        several = several || !g_str_has_prefix(s->path, first->path);
    }
    return first && !several ? first->line : item->line;
}

bool wf_item_mentions(const struct wf_item *item, const char *field)
{
    for (const struct wf_spot *s = item->spots; s; s = s->next)
        if (g_str_equal(s->path, field))
            return true;
    return false;
}
