// SPDX-License-Identifier: Apache-2.0
#include "state/auth/leaving.h"

#include <string.h>

#include "base/limits/state.h"
#include "state/auth/grants.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"

enum { SHOWN = 5, LINES = 8 };

struct line {
    const char *text;
    int n;
};

static void add(struct wf_op *op, struct line *l, const char *name)
{
    if (l->n++ < SHOWN)
        l->text = wf_arena_printf(op->arena, "%s%s%s", l->text, l->n > 1 ? ", " : ": ", name);
}

static void say(struct wf_op *op, const struct line *l, Wf__RevokeRoleResponse *answer)
{
    if (l->n > 0)
        answer->left[answer->n_left++] =
            l->n <= SHOWN ? l->text
                          : wf_arena_printf(op->arena, "%s and %d more", l->text, l->n - SHOWN);
}

static void say_rows(struct wf_op *op, const char *what, sqlite3_stmt *q,
                     Wf__RevokeRoleResponse *answer)
{
    struct line l = {what, 0};

    while (wf_db_next(&op->s->db, q))
        add(op, &l, wf_db_text(q, 0));
    say(op, &l, answer);
}

// Each is the first key that is looked at, or NULL if all are. ?2 is WF_SCAN_DOCS, and ?3 WF_SCAN_ROWS.
#define INCIDENTS "(SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC LIMIT 1 OFFSET ?2)"
#define OWED      "(SELECT incident FROM postmortems WHERE state = 1 ORDER BY 1 DESC LIMIT 1 OFFSET ?2)"
#define TASKS                                                                                      \
    "(SELECT incident FROM tasks INDEXED BY tasks_open WHERE closed = 0"                           \
    " ORDER BY 1 DESC LIMIT 1 OFFSET ?3)"
#define ACTIONS "(SELECT id FROM actions ORDER BY id DESC LIMIT 1 OFFSET ?3)"

// The queries of documents look for the name first, which saves unpacking most.
static void say_roles(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer)
{
    struct wf_db *db = &op->s->db;
    struct line held = {"holds a role in", 0}, offered = {"has made or got an offer in", 0};
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT doc, 'INC-' || id FROM incidents WHERE state <> 4 AND instr(doc, ?1)"
                    " AND id >= coalesce(" INCIDENTS ", 0) ORDER BY id",
                    "bi", user, strlen(user), (int64_t)WF_SCAN_DOCS);

    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Incident *inc = wf_row_doc(db, op->arena, &wf__incident__descriptor, q);
        bool holds = false, offers = false;
        for (size_t i = 0; inc && i < inc->n_roles; i++) {
            const Wf__RoleOffer *o = inc->roles[i]->offer;
            holds |= strcmp(inc->roles[i]->holder, user) == 0;
            offers |= o && (strcmp(o->by, user) == 0 || strcmp(o->to, user) == 0);
        }
        wf_arena_back(op->arena, mark);
        if (holds)
            add(op, &held, wf_db_text(q, 1));
        if (offers)
            add(op, &offered, wf_db_text(q, 1));
    }
    say(op, &held, answer);
    say(op, &offered, answer);
}

static void say_postmortems(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer)
{
    struct wf_db *db = &op->s->db;
    struct line l = {"owes the post-mortem of", 0};
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc, 'INC-' || incident FROM postmortems WHERE state = 1 AND instr(doc, ?1)"
        " AND incident >= coalesce(" OWED ", 0) ORDER BY incident",
        "bi", user, strlen(user), (int64_t)WF_SCAN_DOCS);

    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Postmortem *p = wf_row_doc(db, op->arena, &wf__postmortem__descriptor, q);
        bool owes = p && strcmp(p->owner, user) == 0;
        wf_arena_back(op->arena, mark);
        if (owes)
            add(op, &l, wf_db_text(q, 1));
    }
    say(op, &l, answer);
}

bool wf_need_successor(struct wf_op *op, const char *field, const char *user, const char *successor)
{
    if (strcmp(user, successor) == 0)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                               "%s cannot be their own successor: choose another user",
                               wf_named(op, "user", user));
    return wf_need_user_name(op, field, successor) && wf_need_active_user(op, field, successor) &&
           wf_need_recipient(op, field, successor, WF__INCIDENT_ROLE__UNSPECIFIED);
}

bool wf_need_new_owner(struct wf_op *op, const char *user, const char *successor)
{
    struct wf_user_row row;

    if (!wf_need_all_scopes(op, "a successor") ||
        !wf_need_successor(op, "successor", user, successor))
        return false;
    return (wf_user_find(&op->s->db, successor, &row) && row.role == WF__ROLE__ADMIN) ||
           !wf_db_int(&op->s->db, 0,
                      "SELECT 1 FROM grants WHERE maker = ? AND role = ? AND NOT orphan", "si",
                      user, (int64_t)WF__ROLE__ADMIN) ||
           wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_RECIPIENT_ROLE, "successor", 0,
                        "the successor must be an admin, because %s set up providers or other "
                        "people's access; the shifts can go to somebody else",
                        user);
}

void wf_leaving_add_transfer(struct wf_op *op, Wf__Transfer ***list, size_t *n, const char *kind,
                             const char *name, const char *to)
{
    size_t i = 0;

    while (i < *n && (strcmp((*list)[i]->kind, kind) != 0 || strcmp((*list)[i]->to, to) != 0))
        i++;
    if (i == *n)
        *list = wf_arena_grow(op->arena, *list, (*n)++,
                              WF_NEW(op->arena, Wf__Transfer, wf__transfer__init));
    Wf__Transfer *t = (*list)[i];
    t->kind = kind;
    t->to = wf_arena_text(op->arena, to);
    if (t->count++ < SHOWN)
        t->names = wf_arena_grow(op->arena, t->names, t->n_names++, wf_arena_text(op->arena, name));
}

void wf_leaving_report_transfer(struct wf_op *op, Wf__RevokeRoleResponse *answer, const char *kind,
                                const char *name, const char *to)
{
    wf_leaving_add_transfer(op, &answer->transfers, &answer->n_transfers, kind, name,
                            wf_has_schema(op, WF_SCHEMA_9) ? to : "");
}

void wf_leaving_tell(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer)
{
    struct wf_db *db = &op->s->db;
    const int64_t docs = WF_SCAN_DOCS, rows = WF_SCAN_ROWS;
    const char *naming = wf_things_naming(op, user);

    answer->left = wf_arena_calloc(op->arena, LINES, sizeof *answer->left);
    if (*naming)
        answer->left[answer->n_left++] =
            wf_arena_printf(op->arena, "manages, or is named by: %s", naming);
    say_rows(op, "has overrides in",
             wf_db_query(db,
                         "SELECT DISTINCT schedule FROM overrides WHERE user = ? AND ends_at > ?"
                         " ORDER BY 1",
                         "si", user, op->time),
             answer);
    say_roles(op, user, answer);
    say_rows(op, "has open tasks in",
             wf_db_query(db,
                         "SELECT 'INC-' || incident FROM tasks INDEXED BY tasks_open WHERE closed "
                         "= 0 AND owner = ?1 AND incident >= coalesce(" TASKS ", 0)"
                         " GROUP BY incident ORDER BY incident",
                         "sii", user, docs, rows),
             answer);
    say_postmortems(op, user, answer);
    say_rows(op, "has open actions of",
             wf_db_query(db,
                         "SELECT 'INC-' || (id / 1000) FROM actions WHERE state <= 1 AND owner = ?1"
                         " AND id >= coalesce(" ACTIONS ", 0)"
                         " GROUP BY id / 1000 ORDER BY id / 1000",
                         "sii", user, docs, rows),
             answer);
    if (wf_db_int(db, 0, "SELECT coalesce(" INCIDENTS ", " OWED ", " TASKS ", " ACTIONS ")", "sii",
                  user, docs, rows))
        answer->left[answer->n_left++] =
            "may have more in older incidents: there are too many to look through";
}
