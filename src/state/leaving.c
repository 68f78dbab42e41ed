// SPDX-License-Identifier: Apache-2.0
#include "state/leaving.h"

#include <string.h>

#include "state/rows.h"
#include "state/things.h"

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

// The queries of documents look for the name first, which saves unpacking most.
static void say_roles(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer)
{
    struct wf_db *db = &op->s->db;
    struct line held = {"holds a role in", 0}, offered = {"has made or got an offer in", 0};
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc FROM incidents WHERE state <> 4 AND instr(doc, ?) ORDER BY id",
                    "b", user, strlen(user));

    while (wf_db_next(db, q)) {
        const Wf__Incident *inc = wf_row_doc(db, op->arena, &wf__incident__descriptor, q);
        bool holds = false, offers = false;
        for (size_t i = 0; inc && i < inc->n_roles; i++) {
            const Wf__RoleOffer *o = inc->roles[i]->offer;
            holds |= strcmp(inc->roles[i]->holder, user) == 0;
            offers |= o && (strcmp(o->by, user) == 0 || strcmp(o->to, user) == 0);
        }
        if (holds)
            add(op, &held, inc->id);
        if (offers)
            add(op, &offered, inc->id);
    }
    say(op, &held, answer);
    say(op, &offered, answer);
}

static void say_postmortems(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer)
{
    struct wf_db *db = &op->s->db;
    struct line l = {"owes the post-mortem of", 0};
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM postmortems WHERE state = 1 AND instr(doc, ?) ORDER BY incident", "b",
        user, strlen(user));

    while (wf_db_next(db, q)) {
        const Wf__Postmortem *p = wf_row_doc(db, op->arena, &wf__postmortem__descriptor, q);
        if (p && strcmp(p->owner, user) == 0)
            add(op, &l, p->incident_id);
    }
    say(op, &l, answer);
}

void wf_leaving_tell(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer)
{
    struct wf_db *db = &op->s->db;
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
                         "= 0 AND owner = ?"
                         " GROUP BY incident ORDER BY incident",
                         "s", user),
             answer);
    say_postmortems(op, user, answer);
    say_rows(op, "has open actions of",
             wf_db_query(db,
                         "SELECT 'INC-' || (id / 1000) FROM actions WHERE state <= 1 AND owner = ?"
                         " GROUP BY id / 1000 ORDER BY id / 1000",
                         "s", user),
             answer);
}
