// SPDX-License-Identifier: Apache-2.0
#include "state/preview/survey.h"

#include <string.h>

#include "base/limits/previews.h"
#include "pager/delivery/channel.h"
#include "pager/delivery/provider_forms.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "state/core/rows.h"
#include "state/paging/alerts/commanders.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/low_urgency.h"
#include "state/paging/hotlines/hotline.h"
#include "state/paging/rules/policy.h"

#define CAUSE(name) WF__CONSEQUENCE_CAUSE__##name

struct surveyor {
    struct wf_survey *s;
    struct wf_op *op;
    const Wf__ListProviderKindsResponse *forms;
    int64_t channels; // a bit for each that has a usable provider
    size_t shifts;
};

static int by_kind_and_name(const void *a, const void *b)
{
    const struct wf_surveyed *x = a, *y = b;
    int order = strcmp(x->kind, y->kind);

    return order != 0 ? order : strcmp(x->name, y->name);
}

struct wf_surveyed *wf_survey_find(const struct wf_survey *s, const char *kind, const char *name)
{
    return g_tree_lookup(s->items, &(struct wf_surveyed){.kind = kind, .name = name});
}

static struct wf_surveyed *add(struct wf_survey *s, const char *kind, const char *name)
{
    struct wf_surveyed *item = wf_arena_calloc(&s->arena, 1, sizeof *item);

    item->kind = kind;
    item->name = wf_arena_text(&s->arena, name);
    g_tree_insert(s->items, item, item);
    return item;
}

static bool needs_secret(const struct surveyor *v, const Wf__Provider *p)
{
    Wf__Vendor vendor = p->vendor == WF__VENDOR__TWILIO ? WF__VENDOR__UNSPECIFIED : p->vendor;

    for (size_t i = 0; i < v->forms->n_kinds; i++) { // a channel's default vendor comes first
        const Wf__ProviderKind *k = v->forms->kinds[i];
        if (k->channel == p->channel && (!vendor || k->vendor == vendor))
            return k->n_secrets > 0 && k->secrets[0]->required;
    }
    return false;
}

static void survey_provider(struct surveyor *v, struct wf_surveyed *item)
{
    const Wf__Provider *p = (Wf__Provider *)item->thing;

    if (!item->fault && item->secrets == 0 && needs_secret(v, p))
        item->fault = CAUSE(NO_SECRET);
    if (item->fault)
        return;
    v->channels |= INT64_C(1) << p->channel;
    add(v->s, "channel", wf_enum_name(&wf__channel__descriptor, (int)p->channel));
}

static void survey_mailbox(struct surveyor *v, struct wf_surveyed *item)
{
    (void)v;
    if (!item->fault && item->secrets == 0)
        item->fault = CAUSE(NO_SECRET);
}

static void survey_hotline(struct surveyor *v, struct wf_surveyed *item)
{
    const struct wf_surveyed *provider =
        wf_survey_find(v->s, "provider", ((Wf__Hotline *)item->thing)->provider);

    if (!provider || provider->fault || !wf_hotline_takes_calls((Wf__Provider *)provider->thing))
        item->fault = CAUSE(NO_PROVIDER);
}

static void survey_schedule(struct surveyor *v, struct wf_surveyed *item)
{
    const struct wf_coverage *c = wf_shifts_evaluate(v->op, &v->s->arena, item->name);

    item->coverage = c;
    v->shifts += c->shifts.n;
    for (unsigned i = 0; i < c->n_names; i++) {
        const struct wf_surveyed *user = wf_survey_find(v->s, "user", c->names[i]);
        if (user && !user->fault)
            item->pageable |= WF_PERSON(i);
    }
}

static void use_people(struct wf_survey *s, const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct wf_surveyed *user = wf_survey_find(s, "user", names[i]);
        if (user)
            user->in_use = true;
    }
}

static void survey_step(struct surveyor *v, Wf__PolicyStep step, struct wf_surveyed_step *out)
{
    struct wf_arena *a = &v->s->arena;
    struct wf_db *db = &v->op->s->db;

    out->schedules =
        wf_arena_calloc(a, step.n_schedules + WF_COMMANDER_SCHEDULES_MAX, sizeof *out->schedules);
    out->n_schedules = step.commanders ? wf_commander_schedules(db, a, out->schedules) : 0;
    for (size_t i = 0; i < step.n_schedules; i++)
        out->schedules[out->n_schedules++] = step.schedules[i];
    step.n_schedules = 0;
    step.commanders = false;
    wf_step_people(db, a, &step, v->op->time, &out->people);
    use_people(v->s, out->people.user, out->people.n);
    v->shifts += out->people.n;
    for (size_t i = 0; i < out->n_schedules; i++) {
        struct wf_surveyed *schedule = wf_survey_find(v->s, "schedule", out->schedules[i]);
        if (schedule && !schedule->in_use) {
            schedule->in_use = true;
            use_people(v->s, schedule->coverage->names, schedule->coverage->n_names);
        }
    }
}

static void survey_policy(struct surveyor *v, struct wf_surveyed *item)
{
    const Wf__Policy *p = (Wf__Policy *)item->thing;

    item->steps = wf_arena_calloc(&v->s->arena, p->n_steps + 1, sizeof *item->steps);
    for (size_t i = 0; i < p->n_steps; i++)
        survey_step(v, *p->steps[i], &item->steps[i]);
}

// In this order, because each kind may look up the users and the kinds before it.
static const struct surveyed_kind {
    const char *name;
    const struct wf_kind *kind;
    void (*survey)(struct surveyor *v, struct wf_surveyed *item);
    const char *count_secrets;
} providers = {"provider", &wf_kind_provider, survey_provider,
               "SELECT length(sealed) > 0 FROM providers WHERE name = ?"},
  kinds[] = {
      {"schedule", &wf_kind_schedule, survey_schedule, NULL},
      {"policy", &wf_kind_policy, survey_policy, NULL},
      {"service", &wf_kind_service, NULL, NULL},
      {"route", &wf_kind_route, NULL, NULL},
      {"silence", &wf_kind_silence, NULL, NULL},
      {"holiday_calendar", &wf_kind_holiday_calendar, NULL, NULL},
      {"heartbeat", &wf_kind_heartbeat, NULL, NULL},
      {"vital", &wf_kind_vital, NULL, NULL},
      {"hotline", &wf_kind_hotline, survey_hotline, NULL},
      {"mailbox", &wf_kind_mailbox, survey_mailbox,
       "SELECT length(sealed) > 0 FROM mailboxes WHERE name = ?"},
      {"probe", &wf_kind_probe, NULL, "SELECT count(*) FROM probe_credentials WHERE name = ?"},
      {"webhook", &wf_kind_webhook, NULL, "SELECT count(*) FROM webhook_secrets WHERE webhook = ?"},
      {"primary_pager", &wf_kind_primary_pager, NULL,
       "SELECT count(*) FROM primary_secrets WHERE pager = ?"},
};

static void survey_kind(struct surveyor *v, const struct surveyed_kind *k)
{
    struct wf_arena *a = &v->s->arena;
    struct wf_db *db = &v->op->s->db;
    ProtobufCMessage *thing;

    for (const char *name = ""; v->shifts <= WF_PREVIEW_SHIFTS &&
                                (name = wf_thing_after(db, a, k->kind, name)) &&
                                (thing = wf_thing_find(db, a, k->kind, name));) {
        struct wf_surveyed *item = add(v->s, k->name, name);
        item->thing = thing;
        item->secrets = k->count_secrets ? wf_db_int(db, 0, k->count_secrets, "s", name) : 0;
        if (wf_field_flag(thing, "disabled") || wf_field_flag(thing, "paused"))
            item->fault = CAUSE(DISABLED);
        if (k->survey)
            k->survey(v, item);
    }
}

// Any contact method stands in for one whose providers are gone.
static Wf__ConsequenceCause fault_of_user(struct surveyor *v, const char *user)
{
    struct wf_db *db = &v->op->s->db;
    struct wf_arena *a = v->op->arena;
    Wf__Contact *contacts[WF_CONTACTS_MAX];
    int64_t channels = 0;

    if (!wf_user_responds(db, user))
        return CAUSE(NO_ROLE);
    if (!wf_contacts_reach(db, a, user, WF__URGENCY__HIGH))
        return CAUSE(NO_CONTACT_METHOD);
    for (size_t i = 0, n = wf_contacts_of(db, a, user, contacts); i < n; i++)
        channels |= INT64_C(1) << contacts[i]->channel;
    if (channels & wf_channels_quiet())
        channels &= ~wf_low_only_channels(db, a, user);
    return channels & v->channels ? CAUSE(UNSPECIFIED) : CAUSE(NO_PROVIDER);
}

static void survey_users(struct surveyor *v)
{
    struct wf_db *db = &v->op->s->db;
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM removed_users WHERE name > ''", "");

    while (wf_db_next(db, q))
        add(v->s, "user", wf_db_text(q, 0))->fault = CAUSE(DELETED);
    q = wf_db_query(db, "SELECT name FROM users WHERE name > ''", "");
    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(v->op->arena);
        struct wf_surveyed *user = add(v->s, "user", wf_db_text(q, 0));
        user->fault = fault_of_user(v, user->name);
        wf_arena_back(v->op->arena, mark);
    }
}

static void survey_keys(struct wf_survey *s, struct wf_db *db)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc, hex(secret_hash), used_at FROM routing_keys WHERE id > 0", "");

    while (wf_db_next(db, q)) {
        Wf__RoutingKey *key = wf_row_doc(db, &s->arena, &wf__routing_key__descriptor, q);
        wf_unix_ms used = sqlite3_column_int64(q, 2);
        if (!key)
            continue;
        key->last_used_at = used != 0 ? wf_arena_time(&s->arena, used) : NULL;
        key->last_rejection = NULL;
        add(s, "integration", wf_db_text(q, 1))->thing = &key->base;
    }
}

int wf_survey_take(struct wf_survey *s, struct wf_op *op, struct wf_err *err)
{
    struct surveyor v = {.s = s, .op = op};
    struct wf_db *db = &op->s->db;

    wf_arena_init_sure(&s->arena);
    s->items = g_tree_new(by_kind_and_name);
    v.forms = wf_provider_forms(&s->arena);
    survey_kind(&v, &providers);
    survey_users(&v);
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        survey_kind(&v, &kinds[i]);
    survey_keys(s, db);
    if (wf_has_schema(op, WF_SCHEMA_4))
        add(s, "settings", "")->secrets =
            wf_db_int(db, 0, "SELECT length(sealed) > 0 FROM settings_secrets WHERE id > 0", "");
    if (v.shifts > WF_PREVIEW_SHIFTS)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                              "cannot work out the consequences: all schedules and policies have "
                              "more than %d shifts and responders. Use longer shifts",
                              WF_PREVIEW_SHIFTS);
    return wf_db_fault(db, err);
}

void wf_survey_free(struct wf_survey *s)
{
    if (!s->items)
        return;
    g_tree_destroy(s->items);
    wf_arena_free(&s->arena);
}

// --- renamed services ---

static void rename_references(ProtobufCMessage *thing, GHashTable *new_names)
{
    static const char *const fields[] = {"service", "services", "to_service", "depends_on", NULL};

    for (struct wf_field_iter it = wf_fields_of(thing); wf_field_next(&it);)
        if (it.text && g_strv_contains(fields, it.field->name) &&
            g_hash_table_contains(new_names, *it.text))
            *it.text = g_hash_table_lookup(new_names, *it.text);
}

void wf_survey_follow_renames(struct wf_survey *before, const struct wf_survey *after)
{
    g_autoptr(GHashTable) new_names = g_hash_table_new(g_str_hash, g_str_equal);

    for (GTreeNode *n = g_tree_node_first(after->items); n; n = g_tree_node_next(n)) {
        const struct wf_surveyed *is = g_tree_node_value(n);
        const Wf__Service *s = strcmp(is->kind, "service") == 0 ? (void *)is->thing : NULL;
        for (size_t i = 0; s && i < s->n_former_names; i++) {
            struct wf_surveyed *was = wf_survey_find(before, "service", s->former_names[i]);
            if (!was || wf_survey_find(after, "service", was->name))
                continue;
            char *name = wf_arena_text(&before->arena, is->name);
            g_hash_table_insert(new_names, wf_arena_text(&before->arena, was->name), name);
            g_tree_remove(before->items, was);
            was->name = name;
            g_tree_replace(before->items, was, was);
        }
    }
    if (g_hash_table_size(new_names) == 0)
        return;
    for (GTreeNode *n = g_tree_node_first(before->items); n; n = g_tree_node_next(n)) {
        struct wf_surveyed *item = g_tree_node_value(n);
        if (item->thing)
            rename_references(item->thing, new_names);
    }
}
