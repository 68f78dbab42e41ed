// SPDX-License-Identifier: Apache-2.0
#include "query/preview/scope.h"

#include <string.h>

#include "state/auth/grants.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/outbox/waking.h"

const char *const wf_scope_unread_tables[] = {"audit",  "due",    "events", "named",
                                              "shifts", "staged", NULL};

struct scope_search {
    struct wf_scope *scope;
    struct wf_db *db;
    GQueue unvisited; // subjects whose dependents are not yet in the scope
};

static void add(struct scope_search *s, const char *kind, const char *name)
{
    char *subject = g_strconcat(kind, "/", name, NULL);

    if (g_hash_table_contains(s->scope->subjects, subject)) {
        g_free(subject);
        return;
    }
    g_hash_table_add(s->scope->subjects, subject);
    g_queue_push_tail(&s->unvisited, subject);
}

// The tables have a kind as the number of its field in ConfigChanged.
static const char *kind_numbered(int number)
{
    return protobuf_c_message_descriptor_get_field(&wf__config_changed__descriptor,
                                                   (unsigned)number)
        ->name;
}

// --- what a changed row affects ---

static const char *text_of(sqlite3_value *value)
{
    const char *text = (const char *)sqlite3_value_text(value);

    return text ? text : "";
}

static void add_thing(struct scope_search *s, sqlite3_value **row)
{
    int kind = sqlite3_value_int(row[0]);

    // It matters to people who do not name it. No other item's survey reads the settings or a holiday calendar.
    s->scope->everything |= kind == WF__CONFIG_CHANGED__THING_PROVIDER;
    add(s, kind_numbered(kind), text_of(row[1]));
}

static void add_mark(struct scope_search *s, sqlite3_value **row)
{
    static const char waking[] = WF_SUBJECT_WAKING " ";
    const char *name = text_of(row[1]);

    switch (sqlite3_value_int(row[0])) {
    case WF_MARK_DEACTIVATED:
        add(s, "user", name);
        break;
    case WF_MARK_WORKED:
        if (g_str_has_prefix(name, waking))
            add(s, "user", name + strlen(waking));
        break;
    case WF_MARK_TURN:
        add(s, "policy", name);
        break;
    // Quotas, counters, and what belongs to a resource or user that has changed too.
    case WF_MARK_ANSWERED:
    case WF_MARK_BEAT:
    case WF_MARK_CHANGES:
    case WF_MARK_COMPONENT:
    case WF_MARK_COVER:
    case WF_MARK_ERA:
    case WF_MARK_FORMER:
    case WF_MARK_FORMER_SCHEDULE:
    case WF_MARK_HANDOFF_TOLD:
    case WF_MARK_HELD_NOTICE:
    case WF_MARK_HOLIDAYS:
    case WF_MARK_IMPORTED:
    case WF_MARK_LEFT_LISTED:
    case WF_MARK_LEFT_TEAM:
    case WF_MARK_LISTED:
    case WF_MARK_NAME_RESERVED:
    case WF_MARK_OPEN:
    case WF_MARK_POLICY_GIVEN:
    case WF_MARK_RESTRICTED:
    case WF_MARK_REVIEWED:
    case WF_MARK_SERVICE_ALIAS:
    case WF_MARK_SHIFTS:
    case WF_MARK_STALE:
    case WF_MARK_SUCCESSOR:
    case WF_MARK_VITAL:
    case WF_MARK_WRITTEN:
        break;
    default:
        s->scope->everything = true;
    }
}

// Surveys read only whether a resource is suspended, and whether a provider has ever had a secret.
static void add_grant(struct scope_search *s, sqlite3_value **row)
{
    enum { GRANT_KIND = 2, GRANT_ORPHAN = 10 };

    s->scope->everything |= sqlite3_value_int64(row[GRANT_ORPHAN]) != 0 ||
                            sqlite3_value_int(row[GRANT_KIND]) == WF_GRANT_SECRET;
}

// A row affects the subject of that kind which the column names, or else what add() adds. Without both, it affects
// nothing by itself.
static const struct row_rule {
    const char *table, *kind;
    int column;
    void (*add)(struct scope_search *s, sqlite3_value **row);
} rules[] = {
    {"things", .add = add_thing},
    {"marks", .add = add_mark},
    {"grants", .add = add_grant},
    {"users", .kind = "user"},
    {"removed_users", .kind = "user"},
    {"login_emails", .kind = "user", .column = 1},
    {"user_groups", .kind = "user"},
    {"contacts", .kind = "user", .column = 1},
    {"devices", .kind = "contact"},
    {"pages", .kind = "contact", .column = 1},
    {"plans", .kind = "schedule"},
    {"overrides", .kind = "schedule", .column = 1},
    {"calendars", .kind = "schedule", .column = 3},
    {"routing_keys", .kind = "integration"},
    {"mailboxes", .kind = "mailbox"},
    {"primary_secrets", .kind = "primary_pager"},
    {"probe_credentials", .kind = "probe"},
    {"tracker_secrets", .kind = "tracker"},
    {"webhook_secrets", .kind = "webhook"},
    {.table = "settings_secrets"}, // the settings are always surveyed
    // Indexes of the resources.
    {.table = "maintenance_services"},
    {.table = "routes"},
    {.table = "silences"},
    // Timers, history and work in progress.
    {.table = "alerts"},
    {.table = "clocks"},
    {.table = "deleted_keys"},
    {.table = "former_steps"},
    {.table = "identifiers"},
    {.table = "ledger"},
    {.table = "noticed"},
    {.table = "offboarded_accounts"},
    {.table = "offboarded_duties"},
    {.table = "open_alerts"},
    {.table = "outbox"},
    {.table = "past_settings"},
    {.table = "past_shifts"},
    {.table = "past_teams"},
    {.table = "probes"},
    {.table = "service_changes"},
};

static bool is_same_value(sqlite3_value *a, sqlite3_value *b)
{
    const void *x = sqlite3_value_blob(a), *y = sqlite3_value_blob(b); // this keeps their types
    int n = sqlite3_value_bytes(a);

    return n == sqlite3_value_bytes(b) && (n == 0 || memcmp(x, y, (size_t)n) == 0);
}

// Each write counts against its caller's quota, and the caller may own every resource.
static bool only_counts_quota(const struct wf_row_change *change)
{
    enum { USER_WRITTEN = 6, USER_WRITTEN_AT = 7 };
    bool only = strcmp(change->table, "users") == 0 && change->before && change->after;

    for (int i = 0; only && i < change->n_columns; i++)
        only = i == USER_WRITTEN || i == USER_WRITTEN_AT ||
               is_same_value(change->before[i], change->after[i]);
    return only;
}

static void add_row(struct scope_search *s, const struct row_rule *rule, sqlite3_value **row)
{
    if (row && rule->add)
        rule->add(s, row);
    else if (row && rule->kind)
        add(s, rule->kind, text_of(row[rule->column]));
}

static void add_change(struct scope_search *s, const struct wf_row_change *change)
{
    if (only_counts_quota(change))
        return;
    for (const struct row_rule *rule = rules; rule < rules + G_N_ELEMENTS(rules); rule++)
        if (strcmp(rule->table, change->table) == 0) {
            add_row(s, rule, change->before);
            add_row(s, rule, change->after);
            return;
        }
    s->scope->everything = true;
}

// --- what depends on a subject ---

static void add_each(struct scope_search *s, const char *kind, sqlite3_stmt *names)
{
    while (wf_db_next(s->db, names))
        add(s, kind, wf_db_text(names, 0));
}

// A step pages the commander rotations without naming them.
static void add_commander_policies(struct scope_search *s)
{
    sqlite3_stmt *q = wf_db_query(s->db, "SELECT doc FROM things WHERE kind = ?", "i",
                                  (int64_t)WF__CONFIG_CHANGED__THING_POLICY);
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    while (wf_db_next(s->db, q)) {
        const Wf__Policy *p = wf_row_doc(s->db, &arena, &wf__policy__descriptor, q);
        for (size_t i = 0; p && i < p->n_steps; i++)
            if (p->steps[i]->commanders)
                add(s, "policy", p->name);
        wf_arena_reset(&arena);
    }
    wf_arena_free(&arena);
}

// A resource that no longer names the subject has changed itself, so the state after the changes is enough.
static void add_dependents(struct scope_search *s, const char *subject)
{
    const char *user = wf_scope_name(subject, "user"), *contact = wf_scope_name(subject, "contact");
    const char *schedule = wf_scope_name(subject, "schedule");
    sqlite3_stmt *q = wf_db_query(s->db, "SELECT kind, thing FROM named WHERE user = ?", "s",
                                  user ? user : subject);

    while (wf_db_next(s->db, q)) {
        int kind = sqlite3_column_int(q, 0);
        // No survey follows depends_on, by which most services can name one service.
        if (kind != WF__CONFIG_CHANGED__THING_SERVICE || !wf_scope_name(subject, "service"))
            add(s, kind_numbered(kind), wf_db_text(q, 1));
    }
    if (user)
        add_each(s, "schedule",
                 wf_db_query(s->db, "SELECT schedule FROM overrides WHERE user = ?", "s", user));
    if (contact)
        add_each(s, "user",
                 wf_db_query(s->db, "SELECT user FROM contacts WHERE id = ?", "s", contact));
    if (schedule && wf_mark(s->db, WF_MARK_COMMANDERS, schedule, "") != 0)
        add_commander_policies(s);
}

// --- scopes ---

static struct scope_search begin(struct wf_scope *scope, struct wf_db *db)
{
    *scope =
        (struct wf_scope){.subjects = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    return (struct scope_search){scope, db, G_QUEUE_INIT};
}

static void finish(struct scope_search *s)
{
    while (!s->scope->everything && !g_queue_is_empty(&s->unvisited))
        add_dependents(s, g_queue_pop_head(&s->unvisited));
    g_queue_clear(&s->unvisited);
}

void wf_scope_of_changes(struct wf_scope *s, struct wf_db *db, const struct wf_row_journal *j)
{
    struct scope_search search = begin(s, db);

    for (unsigned i = 0; i < j->changes->len && !s->everything; i++)
        add_change(&search, &g_array_index(j->changes, struct wf_row_change, i));
    finish(&search);
}

void wf_scope_of_user(struct wf_scope *s, struct wf_db *db, const char *user)
{
    struct scope_search search = begin(s, db);

    add(&search, "user", user);
    finish(&search);
}

void wf_scope_free(struct wf_scope *s)
{
    g_clear_pointer(&s->subjects, g_hash_table_unref);
}

bool wf_scope_has(const struct wf_scope *s, const char *kind, const char *name)
{
    if (s->everything)
        return true;
    g_autofree char *subject = g_strconcat(kind, "/", name, NULL);
    return g_hash_table_contains(s->subjects, subject);
}

const char *wf_scope_name(const char *subject, const char *kind)
{
    size_t n = strlen(kind);

    return strncmp(subject, kind, n) == 0 && subject[n] == '/' ? subject + n + 1 : NULL;
}
