// SPDX-License-Identifier: Apache-2.0
#include "state/outages/dependencies.h"

#include <string.h>

#include "state/core/refuse.h"
#include "state/core/resources/things.h"

void wf_dependencies_of(struct wf_db *db, struct wf_arena *a, const Wf__Service *first,
                        struct wf_dependencies *out)
{
    *out = (struct wf_dependencies){.n = 1, .name = {first->name}};
    for (size_t i = 0; i < out->n && !out->more; i++) {
        const Wf__Service *s = out->service[i] =
            i == 0 ? first : (Wf__Service *)wf_thing_find(db, a, &wf_kind_service, out->name[i]);
        for (size_t d = 0; s && d < s->n_depends_on; d++) {
            size_t k = 0;
            while (k < out->n && strcmp(out->name[k], s->depends_on[d]) != 0)
                k++;
            if (k == 0) {
                for (out->cycle = first->name; i > 0; i = out->by[i])
                    out->cycle = wf_arena_printf(a, "%s > %s", out->name[i], out->cycle);
                out->cycle = wf_arena_printf(a, "%s > %s", first->name, out->cycle);
                return;
            }
            if (k > WF_DEPENDS_ALL_MAX) {
                out->more = true;
            } else if (k == out->n) {
                out->name[k] = s->depends_on[d];
                out->by[out->n++] = i;
            }
        }
    }
}

size_t wf_dependency_index(const struct wf_dependencies *d, const char *service)
{
    for (size_t i = 1; i < d->n; i++)
        if (strcmp(d->name[i], service) == 0)
            return i;
    return 0;
}

sqlite3_stmt *wf_dependents_query(struct wf_db *db, const char *service)
{
    return wf_db_query(db,
                       "WITH RECURSIVE dependents(name) AS (SELECT ?1 UNION SELECT thing"
                       " FROM dependents CROSS JOIN named ON user = 'service/' || name"
                       " AND kind = ?2) SELECT name FROM dependents WHERE name <> ?1 ORDER BY name",
                       "si", service, (int64_t)WF__CONFIG_CHANGED__THING_SERVICE);
}

bool wf_need_name_list(struct wf_op *op, const char *field, const char **names, size_t n, int max)
{
    return n <= (size_t)max ? wf_need_names(op, field, names, n)
                            : wf_refuse_field(op, WF_WHY_TOO_MANY, field, max,
                                              "%s has %zu names, at most %d", field, n, max);
}

bool wf_depends_on_more(const Wf__Service *s, const Wf__Service *old)
{
    size_t kept = 0;

    for (size_t i = 0; old && i < old->n_depends_on; i++)
        for (size_t k = 0; k < s->n_depends_on; k++)
            kept += strcmp(old->depends_on[i], s->depends_on[k]) == 0;
    return kept < s->n_depends_on;
}

void wf_dependencies_check(struct wf_op *op, const Wf__Service *s)
{
    struct wf_db *db = &op->s->db;
    struct wf_dependencies d;

    if (!wf_need_name_list(op, "depends_on", s->depends_on, s->n_depends_on, WF_DEPENDS_MAX) ||
        !wf_depends_on_more(s,
                            (Wf__Service *)wf_thing_find(db, op->arena, &wf_kind_service, s->name)))
        return;
    wf_dependencies_of(db, op->arena, s, &d);
    op->work += (unsigned)d.n / 2; // a change set has many of these
    if (d.cycle)
        wf_refuse_field(op, WF_WHY_DEPENDENCY_CYCLE, "depends_on", 0,
                        "%s would depend on itself (%s): remove one of these dependencies", s->name,
                        wf_arena_cut(op->arena, d.cycle, WF_LABEL_VALUE_MAX));
    else if (d.more)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "depends_on", WF_DEPENDS_ALL_MAX,
                        "it would depend on more than %d services, including indirect dependencies",
                        WF_DEPENDS_ALL_MAX);
}
