// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/catalog.h"

#include <string.h>

#include "base/assert.h"
#include "config/code/defaults.h"
#include "proto/traits.h"
#include "net/rpc/descriptions.h"
#include "net/rpc/openapi.h"
#include "config/terraform/drivers.h"
#include "config/terraform/in_use.h"
#include "watchfire/v1/account.pb-c.h"

const struct wf_tf_type *wf_tf_find_type(const struct wf_tf_type *list, const char *name)
{
    while (list && strcmp(list->name, name) != 0)
        list = list->next;
    return list;
}

struct wf_tf_attribute *wf_tf_find_attribute(struct wf_tf_attribute *list, const char *name)
{
    while (list && strcmp(list->name, name) != 0)
        list = list->next;
    return list;
}

json_t *wf_tf_zero(const struct wf_tf_attribute *a)
{
    if (a->list)
        return json_array();
    if (a->shape == WF_TF_BOOL)
        return json_false();
    return a->shape == WF_TF_NUMBER ? json_integer(0) : json_string("");
}

const char *wf_tf_shape_name(enum wf_tf_shape shape)
{
    static const char *const names[] = {"string", "number", "bool", "object"};
    return names[shape];
}

// --- attributes ---

// member may be NULL.
static const char *comment_of(struct wf_tf_catalog *c, const char *parent, const char *member)
{
    g_autofree char *name = g_strjoin(".", parent, member, NULL);
    return wf_json_text_at(c->comments, name);
}

static unsigned flags_of(unsigned traits)
{
    static const struct {
        enum wf_trait trait;
        unsigned flag;
    } flag_of_trait[] = {
        {WF_IMMUTABLE, WF_TF_REPLACES},
        {WF_TERRAFORM_READ_ONLY, WF_TF_READ_ONLY},
        {WF_TERRAFORM_REQUIRED, WF_TF_REQUIRED},
        {WF_TERRAFORM_KEPT, WF_TF_KEPT},
        {WF_TERRAFORM_PERSONAL, WF_TF_PERSONAL},
        {WF_TERRAFORM_SENSITIVE, WF_TF_SENSITIVE},
        {WF_TERRAFORM_NOT_EXPORTED, WF_TF_NOT_EXPORTED},
        {WF_TERRAFORM_PARENT, WF_TF_PARENT},
    };
    unsigned flags = 0;

    for (size_t i = 0; i < G_N_ELEMENTS(flag_of_trait); i++)
        if (traits & flag_of_trait[i].trait)
            flags |= flag_of_trait[i].flag;
    return flags;
}

static enum wf_tf_shape shape_of(const ProtobufCFieldDescriptor *f)
{
    if (wf_tf_is_nested(f))
        return WF_TF_OBJECT;
    if (f->type == PROTOBUF_C_TYPE_BOOL)
        return WF_TF_BOOL;
    return f->type < PROTOBUF_C_TYPE_BOOL ? WF_TF_NUMBER : WF_TF_STRING;
}

static struct wf_tf_attribute *add_attribute(struct wf_tf_catalog *c, struct wf_tf_attribute **list,
                                             const char *name, unsigned flags,
                                             const char *description)
{
    while (*list)
        list = &(*list)->next;
    *list = wf_arena_alloc(&c->setup->arena, sizeof **list);
    **list = (struct wf_tf_attribute){.name = name, .description = description, .flags = flags};
    return *list;
}

// Each attribute also gets the flags in common. Nested ones inherit only WF_TF_READ_ONLY.
static struct wf_tf_attribute *attributes_of(struct wf_tf_catalog *c,
                                             const ProtobufCMessageDescriptor *d, unsigned common)
{
    struct wf_arena *arena = &c->setup->arena;
    struct wf_tf_attribute *list = NULL;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        struct wf_field_row row = wf_field_properties(d, f->name);
        unsigned traits = row.traits, flags = flags_of(traits);
        if (traits & WF_TERRAFORM_HIDDEN ||
            (traits & WF_SET_BY_CLUSTER && !(traits & WF_TERRAFORM_READ_ONLY)))
            continue;
        const char *comment = comment_of(c, d->name, f->name);
        if (common & WF_TF_READ_ONLY)
            flags &= WF_TF_SENSITIVE;
        if (row.initial && !(common & WF_TF_READ_ONLY)) {
            flags |= WF_TF_DEFAULT | WF_TF_KEPT;
            comment = wf_default_describe(arena, comment, row.initial);
        }
        if (f->type == PROTOBUF_C_TYPE_ENUM)
            comment = wf_arena_printf(arena, "%s The value is %s.", comment,
                                      wf_tf_enum_choices(arena, f->descriptor));
        struct wf_tf_attribute *a =
            add_attribute(c, &list, wf_tf_attribute_name(f->name), flags | common, comment);
        a->field = f;
        a->shape = shape_of(f);
        a->list = f->label == PROTOBUF_C_LABEL_REPEATED;
        if (a->shape == WF_TF_OBJECT)
            a->nested = attributes_of(c, f->descriptor, common & WF_TF_READ_ONLY);
    }
    return list;
}

static void set_flags(struct wf_tf_type *t, const char *name, unsigned flags)
{
    struct wf_tf_attribute *a = wf_tf_find_attribute(t->attributes, name);
    WF_ASSERT(a);
    a->flags = flags;
}

// Responders set these in the console. Both stay if the configuration omits the first.
static void keep_together(struct wf_tf_type *t, const char *first, const char *second)
{
    set_flags(t, first, WF_TF_KEPT);
    set_flags(t, second, WF_TF_KEPT);
    wf_tf_find_attribute(t->attributes, second)->kept_with = first;
}

// --- types ---

static struct wf_tf_type *add_type(struct wf_tf_catalog *c, const char *word,
                                   const ProtobufCMessageDescriptor *message,
                                   const struct wf_tf_driver *driver, unsigned common)
{
    bool data_source = common & WF_TF_READ_ONLY;
    struct wf_tf_type **end = data_source ? &c->data_sources : &c->resources;
    while (*end)
        end = &(*end)->next;
    struct wf_tf_type *t = *end = wf_arena_alloc(&c->setup->arena, sizeof *t);
    *t = (struct wf_tf_type){.name = wf_arena_printf(&c->setup->arena, "watchfire_%s", word),
                             .description = comment_of(c, message->name, NULL),
                             .message = message,
                             .driver = driver,
                             .attributes = attributes_of(c, message, common)};
    if (!data_source)
        add_attribute(c, &t->attributes, "id", WF_TF_READ_ONLY, "Identifies the resource.");
    return t;
}

static void set_owner(struct wf_tf_catalog *c, struct wf_tf_type *t, const char *word,
                      const char *attribute)
{
    g_autofree char *name = g_strconcat("watchfire_", word, NULL);
    t->owner = wf_tf_find_type(c->resources, name);
    t->owner_attribute = attribute;
}

static void add_list(struct wf_tf_catalog *c, const struct wf_section *s)
{
    struct wf_tf_type *t = add_type(c, s->name, s->type, &wf_tf_list_driver, WF_TF_READ_ONLY);
    struct wf_tf_attribute *item = t->attributes;
    t->section = s;
    t->description = wf_arena_printf(&c->setup->arena, "Lists all %s.", s->name);
    t->attributes = NULL;
    struct wf_tf_attribute *all =
        add_attribute(c, &t->attributes, s->name, WF_TF_READ_ONLY, "Sorted by name.");
    all->shape = WF_TF_OBJECT;
    all->list = true;
    all->nested = item;
}

static void add_named(struct wf_tf_catalog *c, const struct wf_section *s)
{
    struct wf_tf_type *t = add_type(c, s->word, s->type, &wf_tf_named_driver, 0);
    t->section = s;
    wf_tf_find_attribute(t->attributes, "name")->flags |= WF_TF_REQUIRED;
    if (s->type == &wf__service__descriptor) {
        t->driver = &wf_tf_service_driver;
        keep_together(t, "maintenance_ends_at", "maintenance_starts_at");
        add_list(c, s);
    } else if (s->type == &wf__schedule__descriptor) {
        t->driver = &wf_tf_schedule_driver;
    } else if (s->type == &wf__probe__descriptor) {
        t->driver = &wf_tf_probe_driver;
    } else if (s->type == &wf__maintenance__descriptor) {
        t->driver = &wf_tf_maintenance_driver;
        keep_together(t, "services", "include_open_alerts");
    } else if (s->type == &wf__user__descriptor) {
        t->driver = &wf_tf_user_driver;
        add_attribute(c, &t->attributes, "successor", WF_TF_LOCAL,
                      "The user who takes over when this user is destroyed or demoted.");
        add_list(c, s);
    }
    t = add_type(c, s->word, s->type, &wf_tf_named_driver, WF_TF_READ_ONLY);
    t->section = s;
    set_flags(t, "name", WF_TF_REQUIRED);
}

static bool sets_secret(const struct wf_method *m)
{
    return g_str_has_prefix(m->service, "watchfire.v1.") && g_str_has_prefix(m->name, "Set") &&
           (g_str_has_suffix(m->name, "Secret") || g_str_has_suffix(m->name, "Credentials"));
}

// SetProviderSecret becomes watchfire_provider_secret, with the request's fields.
static void add_secret(struct wf_tf_catalog *c, const struct wf_method *m)
{
    g_autoptr(GString) word = g_string_new("");
    for (const char *p = m->name + strlen("Set"); *p; p++)
        g_string_append_printf(word, "%s%c", word->len && g_ascii_isupper(*p) ? "_" : "",
                               g_ascii_tolower(*p));
    struct wf_tf_type *t = add_type(c, word->str, m->request, &wf_tf_secret_driver, 0);
    t->setter = m;
    t->description = comment_of(c, m->service, m->name);
    for (const struct wf_section *s = c->setup->sections; s < c->setup->sections + c->setup->n; s++)
        if (s->list_method &&
            strcmp(wf_method_find(c->methods, s->list_method)->service, m->service) == 0)
            t->section = s;
    if (t->section)
        set_owner(c, t, t->section->word, "name");
    // Beside a field "secret", the others select one of several secrets. Otherwise all are secret.
    unsigned others =
        wf_tf_find_attribute(t->attributes, "secret") ? WF_TF_REPLACES : WF_TF_SENSITIVE;
    for (struct wf_tf_attribute *a = t->attributes; a && a->field; a = a->next)
        if (strcmp(a->name, "name") == 0)
            a->flags = WF_TF_REQUIRED | WF_TF_REPLACES;
        else
            a->flags = strcmp(a->name, "secret") == 0 ? WF_TF_REQUIRED | WF_TF_SENSITIVE : others;
}

static void add_unnamed(struct wf_tf_catalog *c)
{
    struct wf_tf_type *t =
        add_type(c, "override", &wf__override__descriptor, &wf_tf_override_driver, WF_TF_REPLACES);
    wf_tf_find_attribute(t->attributes, "schedule")->flags &= ~(unsigned)WF_TF_REPLACES;

    t = add_type(c, "integration_key", &wf__routing_key__descriptor, &wf_tf_key_driver, 0);
    set_owner(c, t, "service", "service");
    t->description = "The key with which a monitoring system sends alerts to a service.";
    add_attribute(c, &t->attributes, "secret",
                  WF_TF_SENSITIVE | WF_TF_KEPT | WF_TF_REPLACES | WF_TF_LOCAL,
                  "The key: 32 to 64 letters, digits, \"-\" and \"_\". Default: random. Null after "
                  "an import.");

    t = add_type(c, "contact_method", &wf__contact__descriptor, &wf_tf_contact_driver, 0);
    set_owner(c, t, "user", "user");
    t->description = "A contact method. It receives pages once its user has confirmed it.";

    t = add_type(c, "login_email", &wf__set_login_email_request__descriptor,
                 &wf_tf_login_email_driver, WF_TF_REQUIRED);
    t->description = "The address that receives a user's invitations and login links.";
    set_flags(t, "user", WF_TF_REQUIRED | WF_TF_REPLACES);

    t = add_type(c, "on_call", &wf__on_call__descriptor, &wf_tf_on_call_driver, WF_TF_READ_ONLY);
    set_flags(t, "schedule", WF_TF_REQUIRED);
    add_attribute(c, &t->attributes, "at", 0, "A time such as 2026-12-24T18:00:00Z. Default: now.");
}

static void add_provider(struct wf_tf_catalog *c)
{
    struct wf_tf_attribute **list = &c->provider.attributes;
    c->provider.name = "watchfire";
    c->provider.description =
        "Omitted arguments come from the environment, and then from the CLI's configuration file.";
    add_attribute(c, list, "endpoints", 0,
                  "All servers, as HOST:PORT. Default: WATCHFIRE_ENDPOINTS.")
        ->list = true;
    add_attribute(c, list, "ca_file", 0, "The CA certificate's path. Default: WATCHFIRE_CA.");
    add_attribute(c, list, "token", WF_TF_SENSITIVE, "An API token. Default: WATCHFIRE_TOKEN.");
    add_attribute(c, list, "cert_file", 0, "A client certificate's path. Default: WATCHFIRE_CERT.");
    add_attribute(c, list, "key_file", 0,
                  "The path of that certificate's key. Default: WATCHFIRE_KEY.");
    add_attribute(c, list, "config_file", 0,
                  "The CLI's configuration file. Default: WATCHFIRE_CONFIG.");
    add_attribute(c, list, "reason", 0,
                  "Recorded with each change in the audit log, such as the commit and its author. "
                  "Default: WATCHFIRE_REASON.");
    add_attribute(c, list, "timeout", 0,
                  "How long a request is retried, from 1s to 10m. Default: 1m.");
    add_attribute(c, list, "delete_in_use", 0,
                  "Allow deleting used keys, subscribers and probes' credentials. "
                  "Default: " WF_TF_DELETE_IN_USE_ENV ".")
        ->shape = WF_TF_BOOL;
}

// Other types keep working when the credential that configured them is revoked.
static void add_suspension(struct wf_tf_catalog *c, struct wf_tf_type *t)
{
    static const char *const prefixes[][2] = {
        {"Provider", "provider/"},       {"Webhook", "webhook/"},
        {"Stakeholder", "stakeholder/"}, {"PrimaryPager", "primary_pager/"},
        {"ClusterSettings", "setting/"}, {"RoutingKey", ""},
        {"Tracker", "tracker/"}};
    for (size_t i = 0; i < G_N_ELEMENTS(prefixes); i++)
        if (strcmp(t->message->short_name, prefixes[i][0]) == 0)
            t->grant_prefix = prefixes[i][1];
    if (t->grant_prefix)
        add_attribute(
            c, &t->attributes, "suspended", WF_TF_READ_ONLY,
            "The credential that configured it was revoked. The next apply takes ownership.")
            ->shape = WF_TF_BOOL;
}

// The API's meaning of an empty value does not apply to an attribute that must not be empty.
static void describe_required(struct wf_tf_catalog *c, const struct wf_tf_type *t)
{
    for (struct wf_tf_attribute *a = t->attributes; a; a = a->next) {
        const char *empty = a->flags & WF_TF_REQUIRED ? strstr(a->description, "Empty") : NULL;
        if (empty)
            a->description = wf_arena_printf(&c->setup->arena, "%.*sMust not be empty.",
                                             (int)(empty - a->description), a->description);
    }
}

struct wf_tf_catalog *wf_tf_catalog_new(const struct wf_schema *schema)
{
    struct wf_tf_catalog *c = g_new0(struct wf_tf_catalog, 1);
    c->setup = wf_setup_new(schema);
    c->methods = wf_method_table_new(schema);
    c->comments = wf_schema_descriptions(schema);
    WF_ASSERT(c->comments && c->methods);
    add_provider(c);
    for (const struct wf_section *s = c->setup->sections; s < c->setup->sections + c->setup->n; s++)
        if (s->single)
            add_type(c, s->word, s->type, &wf_tf_settings_driver, WF_TF_KEPT)->section = s;
        else if (s->list_method)
            add_named(c, s);
    add_unnamed(c);
    for (size_t i = 0; wf_method_at(c->methods, i); i++)
        if (sets_secret(wf_method_at(c->methods, i)))
            add_secret(c, wf_method_at(c->methods, i));
    for (struct wf_tf_type *t = c->resources; t; t = t->next) {
        add_suspension(c, t);
        describe_required(c, t);
    }
    return c;
}

void wf_tf_catalog_free(struct wf_tf_catalog *c)
{
    json_decref(c->comments);
    wf_method_table_free(c->methods);
    wf_setup_free(c->setup);
    g_free(c);
}
