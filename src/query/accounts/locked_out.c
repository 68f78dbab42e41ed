// SPDX-License-Identifier: Apache-2.0
#include "query/accounts/locked_out.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc.h"
#include "state/auth/rotation_sessions.h"
#include "state/core/db/rows.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"
#include "state/login.h"

struct search {
    struct wf_db *db;
    struct wf_arena *arena;
    wf_unix_ms now;
    bool by_email; // provisional links can be emailed
    GHashTable *on_call;
};

static bool has_way_in(const struct search *s, const char *user)
{
    const struct wf_login_email email = wf_login_email_of(s->db, s->arena, user);

    return (s->by_email && *email.address && !wf_orphaned(s->db, email.grant)) ||
           wf_db_int(s->db, 0,
                     "SELECT 1 FROM tokens WHERE owner = ? AND revoked = 0 AND opened_ends = 0"
                     " AND expires_at > ? AND role <> ? LIMIT 1",
                     "sii", user, s->now, (int64_t)WF__ROLE__INGEST) ||
           wf_db_int(s->db, 0,
                     "SELECT 1 FROM grants INDEXED BY grants_by WHERE maker = ? AND serial <> ''"
                     " AND orphan = 0 LIMIT 1",
                     "s", user);
}

// Findings about paging name those who have left.
static bool is_locked_out(const struct search *s, const char *name)
{
    struct wf_user_row user;

    return wf_user_find(s->db, name, &user) && !user.deactivated &&
           wf_role_suffices(user.role, WF__ROLE__RESPONDER) && !has_way_in(s, name);
}

static void find_on_call(const struct search *s)
{
    sqlite3_stmt *q = wf_db_query(s->db, "SELECT doc FROM things WHERE kind = ?", "i",
                                  (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE);

    while (wf_db_next(s->db, q)) {
        struct wf_arena_mark mark = wf_arena_here(s->arena);
        const Wf__Schedule *schedule = wf_row_doc(s->db, s->arena, &wf__schedule__descriptor, q);
        const char **names = NULL;
        size_t n = schedule ? wf_rotation_people(s->arena, schedule, &names) : 0;
        for (size_t i = 0; i < n; i++)
            g_hash_table_add(s->on_call, g_strdup(names[i]));
        wf_arena_back(s->arena, mark);
    }
    wf_db_done(q);
    q = wf_db_query(s->db,
                    "SELECT o.user FROM things t CROSS JOIN overrides o ON o.schedule = t.name"
                    " WHERE t.kind = ? AND o.ends_at > ?",
                    "ii", (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, s->now);
    while (wf_db_next(s->db, q))
        g_hash_table_add(s->on_call, g_strdup(wf_db_text(q, 0)));
    wf_db_done(q);
}

static bool has_single_sign_on(struct wf_db *db, struct wf_arena *a)
{
    const Wf__Oidc *oidc = wf_oidc_read(db, a, NULL);

    return oidc && !wf_orphaned(db, wf_grant_id(a, WF_GRANT_OIDC, wf_oidc_name(a, oidc)));
}

static bool has_several_voters(struct wf_db *db)
{
    return wf_db_int(db, 0, "SELECT count(*) FROM members WHERE role = ?", "i",
                     (int64_t)WF__MEMBER_ROLE__VOTER) > 1;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

int wf_state_locked_out(struct wf_state_reader *r, struct wf_arena *a, wf_unix_ms now,
                        struct wf_locked_out *out, struct wf_err *err)
{
    g_autoptr(GHashTable) on_call = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    bool provisional = wf_state_has_provisional_logins(r, a);
    const struct search s = {.db = r->db,
                             .arena = a,
                             .now = now,
                             .by_email = provisional && wf_state_has_email_login(r, a),
                             .on_call = on_call};
    GHashTableIter each;
    void *name;

    *out = (struct wf_locked_out){.provisional_logins = provisional};
    if (has_several_voters(r->db) && !(provisional && has_single_sign_on(r->db, a)))
        find_on_call(&s);
    for (g_hash_table_iter_init(&each, on_call); g_hash_table_iter_next(&each, &name, NULL);)
        if (is_locked_out(&s, name))
            out->users = (const char **)wf_arena_grow(a, (void *)out->users, out->n++,
                                                      wf_arena_text(a, name));
    if (out->n > 1)
        qsort((void *)out->users, out->n, sizeof *out->users, compare_names);
    return wf_reader_finish(r, WF_OK, err);
}
