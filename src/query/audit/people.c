// SPDX-License-Identifier: Apache-2.0
// The tables of roles and of team memberships. A row has the whole span, also where it lies outside the period.
#include <stdlib.h>
#include <string.h>

#include "query/audit/accounts.h"
#include "query/audit/tables.h"
#include "state/core/db/rows.h"
#include "state/core/methods.h"
#include "state/core/resources/team_events.h"

// clang-format off
#define SPAN_COLUMNS \
    {"from", .before = "\n    From:    "}, \
    {"granted_by", .before = ", by "}, \
    {"granted_event", .before = ", event ", .is_number = true}, \
    {"granted_reason", .before = ": "}, \
    {"until", .before = "\n    Until:   "}, \
    {"ended", .before = ", "}, \
    {"ended_by", .before = " by "}, \
    {"ended_event", .before = ", event ", .is_number = true}, \
    {"ended_reason", .before = ": "}
#define SPAN_CELLS(s, span) \
    wf_sheet_time(s, (span)->from.at), (span)->from.by, wf_sheet_number(s, (span)->from.seq), (span)->from.reason, \
    wf_sheet_time(s, (span)->until.at), (span)->until.how, (span)->until.by, wf_sheet_number(s, (span)->until.seq), \
    (span)->until.reason
// clang-format on

// Adds the rows of each name that next_name() returns, until the sheet is full.
static void fill_by_name(struct wf_sheet *s,
                         sqlite3_stmt *(*next_name)(struct wf_db *db, const char *after),
                         void (*add_rows)(struct wf_sheet *s, const char *name))
{
    struct wf_audit_history *h = s->history;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);

    for (const char *name = s->position;
         (name = wf_rows_text(h->db, h->arena, next_name(h->db, name)));) {
        add_rows(s, name);
        wf_audit_history_discard(h, mark);
        if (wf_sheet_is_full(s)) {
            s->next = name;
            return;
        }
    }
}

// --- roles ---

// Before schema 3, only the audit log knew of removed users.
static sqlite3_stmt *next_user(struct wf_db *db, const char *after)
{
    return wf_db_query(db,
                       "SELECT name FROM users WHERE name > ?1"
                       " UNION ALL SELECT name FROM removed_users WHERE name > ?1"
                       " UNION ALL SELECT target FROM audit INDEXED BY audit_removals"
                       " WHERE method = '" WF_METHOD_PATH(
                           Access, RevokeRole) "'"
                                               " AND target > ?1 AND code = 0 ORDER BY 1 LIMIT 1",
                       "s", after);
}

static void add_roles(struct wf_sheet *s, const char *user)
{
    struct wf_audit_history *h = s->history;
    struct wf_access_spans roles = wf_account_history_of(h, user).roles;
    int64_t kind = wf_db_int(h->db, 0, "SELECT kind FROM users WHERE name = ?", "s", user);
    const char *account = kind == WF__ACTOR_KIND__SERVICE ? "service account"
                          : kind == WF__ACTOR_KIND__USER  ? "person"
                                                          : "former user";

    for (size_t i = 0; i < roles.n; i++) {
        const struct wf_access_span *span = roles.all[i];
        if (wf_sheet_covers(s, span->from.at, span->until.at))
            WF_SHEET_ADD(s, user, wf_audit_history_display_name(h, user, span->from.seq), account,
                         span->what, SPAN_CELLS(s, span));
    }
}

static void fill_roles(struct wf_sheet *s)
{
    fill_by_name(s, next_user, add_roles);
}

static const struct wf_sheet_column role_columns[] = {{"user", .before = ""},
                                                      {"name", .before = " (", .after = ")"},
                                                      {"account", .before = ", "},
                                                      {"role", .before = ": "},
                                                      SPAN_COLUMNS,
                                                      {0}};

const struct wf_evidence_source wf_evidence_roles = {
    "roles", "Access levels",
    "Every access level that a person or service account had at any time in the period. Without an "
    "end, they still have it.",
    role_columns, fill_roles};

// --- teams ---

static sqlite3_stmt *next_team(struct wf_db *db, const char *after)
{
    return wf_db_query(db,
                       "SELECT name FROM things WHERE kind = ?2 AND name > ?1"
                       " UNION ALL SELECT target FROM audit INDEXED BY audit_methods"
                       " WHERE method = '" WF_METHOD_PATH(
                           Team, DeleteTeam) "'"
                                             " AND code = 0 AND target > ?1 ORDER BY 1 LIMIT 1",
                       "si", after, (int64_t)WF__CONFIG_CHANGED__THING_TEAM);
}

// The users in one field of a team, while its changes are replayed.
struct team_field {
    const char *name;
    struct wf_access_spans spans;
    struct wf_access_span **open; // by user name
    size_t n_open, capacity;
};

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

// Ends and begins spans, so that the open ones are those of these users. Sorts users.
static void follow_members(struct wf_audit_history *h, struct team_field *m, const char **users,
                           size_t n, const struct wf_access_edge *edge)
{
    struct wf_access_span **open = wf_arena_calloc(&h->scratch, n + 1, sizeof(void *));
    size_t old = 0, k = 0;

    if (n > 0)
        qsort(users, n, sizeof *users, compare_names);
    while (old < m->n_open || k < n) {
        int order = old == m->n_open ? 1 : k == n ? -1 : strcmp(m->open[old]->what, users[k]);
        if (order < 0) {
            m->open[old++]->until = *edge;
            continue;
        }
        open[k] = order == 0 ? m->open[old++]
                             : wf_access_span_begin(h, &m->spans, wf_arena_text(h->arena, users[k]),
                                                    *edge);
        k++;
    }
    if (n > m->capacity) {
        m->capacity = 2 * n;
        m->open = wf_arena_calloc(h->arena, m->capacity, sizeof(void *));
    }
    for (m->n_open = 0; m->n_open < n; m->n_open++)
        m->open[m->n_open] = open[m->n_open];
}

static void follow_change(struct wf_audit_history *h, struct team_field *m, const char **added,
                          size_t n_added, const char **removed, size_t n_removed,
                          const struct wf_access_edge *edge)
{
    const char **users = wf_arena_calloc(&h->scratch, m->n_open + n_added + 1, sizeof *users);
    size_t n = 0;

    for (; n < m->n_open; n++)
        users[n] = m->open[n]->what;
    for (size_t i = 0; i < n_added; i++)
        users[n++] = added[i];
    users = wf_names_without(&h->scratch, users, n, removed, n_removed, &n);
    follow_members(h, m, users, n, edge);
}

// A team can still name a user who was deactivated or removed, and who then has no access.
static void add_member(struct wf_sheet *s, const char *team, const struct team_field *m,
                       const struct wf_access_span *listed)
{
    struct wf_audit_history *h = s->history;
    struct wf_access_spans active = wf_account_history_of(h, listed->what).active;
    struct wf_access_span span;

    for (size_t i = 0; i < active.n; i++)
        if (wf_access_span_within(listed, active.all[i], &span) &&
            wf_sheet_covers(s, span.from.at, span.until.at))
            WF_SHEET_ADD(s, team, span.what,
                         wf_audit_history_display_name(h, span.what, span.from.seq), m->name,
                         SPAN_CELLS(s, &span));
}

static void add_members(struct wf_sheet *s, const char *name)
{
    struct wf_audit_history *h = s->history;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);
    struct team_field m[] = {
        {.name = "owner"}, {.name = "member"}, {.name = "member by the identity provider"}};

    for (struct wf_past_change c = {0}; wf_audit_history_next(h, name, &c);
         wf_audit_history_discard(h, mark)) {
        const Wf__ConfigChanged *config = wf_config_in(c.event, WF__CONFIG_CHANGED__THING_TEAM);
        if (!config)
            continue;
        bool exists = config->action != WF__CONFIG_ACTION__DELETED;
        struct wf_access_edge edge = wf_access_edge_of(h, &c, exists ? "removed" : "team deleted");
        Wf__Team *team = config->team;
        follow_members(h, &m[0], &team->manager, exists && *team->manager ? 1 : 0, &edge);
        const Wf__TeamMembersChanged *d = config->members_changed;
        if (d) {
            follow_change(h, &m[1], d->added, d->n_added, d->removed, d->n_removed, &edge);
            follow_change(h, &m[2], d->synced_added, d->n_synced_added, d->synced_removed,
                          d->n_synced_removed, &edge);
            continue;
        }
        follow_members(h, &m[1], team->members, exists ? team->n_members : 0, &edge);
        follow_members(h, &m[2], team->synced_members, exists ? team->n_synced_members : 0, &edge);
    }
    for (size_t i = 0; i < sizeof m / sizeof *m; i++)
        for (size_t k = 0; k < m[i].spans.n; k++) {
            const struct wf_access_span *span = m[i].spans.all[k];
            if (wf_sheet_covers(s, span->from.at, span->until.at))
                add_member(s, name, &m[i], span);
        }
}

static void fill_teams(struct wf_sheet *s)
{
    fill_by_name(s, next_team, add_members);
}

static const struct wf_sheet_column team_columns[] = {{"team", .before = "", .after = ": "},
                                                      {"user", .before = ""},
                                                      {"name", .before = " (", .after = ")"},
                                                      {"membership", .before = ", "},
                                                      SPAN_COLUMNS,
                                                      {0}};

const struct wf_evidence_source wf_evidence_teams = {
    "teams", "Teams",
    "Every owner and member of a team at any time in the period. They can change what the team "
    "owns.",
    team_columns, fill_teams};
