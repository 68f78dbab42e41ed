// SPDX-License-Identifier: Apache-2.0
#include "query/reports/email/overdue_items.h"

#include <glib.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/ownership.h"
#include "state/incident/incident.h"
#include "state/postmortems/postmortem.h"
#include "query/reports/review/review_text.h"

enum {
    POSTMORTEM_DAYS = 5, // after the resolution
    ITEMS_MAX = 10,      // of each list
};

struct overdue_list {
    struct wf_tally *t;
    const char *user;
    Wf__Notice *notice;
    struct wf_arena scratch;
    size_t found; // for the list that is being written
};

static bool owns_team(const struct wf_tally_row *team, const char *user)
{
    return team && team->manager && strcmp(team->manager, user) == 0;
}

static bool is_concerned(const struct overdue_list *l, const Wf__Incident *inc, const char *worker)
{
    struct wf_tally *t = l->t;

    for (size_t i = 0; i < inc->n_services; i++)
        if (wf_tally_manages(wf_tally_service(t, inc->services[i]), WF_TALLY_NOW, l->user))
            return true;
    for (size_t i = 0; i < t->teams.n; i++)
        if (owns_team(t->teams.by_name[i], l->user) &&
            wf_team_has(t->r->db, t->teams.by_name[i]->m.name, worker))
            return true;
    return false;
}

static const char *days_since(const struct overdue_list *l, const Google__Protobuf__Timestamp *at)
{
    int64_t days = (l->t->ask->now - wf_timestamp_ms(at)) / WF_DAY_MS;

    return days > 0 ? wf_arena_printf(&l->t->r->arena, "%s ago",
                                      wf_counted(&l->t->r->arena, (uint32_t)days, "day"))
                    : "less than a day ago";
}

// Returns NULL if the list is full.
static Wf__NoticeItem *add_item(struct overdue_list *l, const char *heading, const char *title)
{
    struct wf_arena *a = &l->t->r->arena;

    if (l->found++ >= ITEMS_MAX)
        return NULL;
    Wf__NoticeItem *item = WF_NEW(a, Wf__NoticeItem, wf__notice_item__init);
    item->heading = l->found == 1 ? heading : "";
    item->title = wf_arena_printf(a, "\"%s\"", title);
    l->notice->items = wf_arena_grow(a, l->notice->items, l->notice->n_items++, item);
    return item;
}

static void end_list(struct overdue_list *l)
{
    if (l->found > ITEMS_MAX)
        l->notice->items[l->notice->n_items - 1]->advice = wf_arena_printf(
            &l->t->r->arena, "Post-mortems in the console lists %zu more.", l->found - ITEMS_MAX);
    l->found = 0;
}

static const char *display_name(const struct overdue_list *l, const char *kind, const char *name)
{
    struct wf_arena *a = &l->t->r->arena;

    return wf_display_name_of(l->t->r->db, a, kind, wf_arena_text(a, name));
}

static void list_postmortems(struct overdue_list *l)
{
    struct wf_db *db = l->t->r->db;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id FROM postmortems CROSS JOIN incidents ON id = incident"
                                  " WHERE postmortems.state = 1 AND resolved_at <= ?"
                                  " ORDER BY incident",
                                  "i", l->t->ask->now - POSTMORTEM_DAYS * WF_DAY_MS);

    while (wf_db_next(db, q)) {
        wf_arena_reset(&l->scratch);
        const Wf__Incident *inc =
            wf_incident_read(db, &l->scratch, (uint64_t)sqlite3_column_int64(q, 0), false);
        const Wf__Postmortem *p = wf_postmortem_read(db, &l->scratch, inc);
        Wf__NoticeItem *item = p && is_concerned(l, inc, p->owner)
                                   ? add_item(l, "Overdue post-mortems", inc->title)
                                   : NULL;
        if (item)
            item->text = wf_arena_printf(
                &l->t->r->arena, "(%s) was resolved %s. Owner of its post-mortem: %s.", inc->id,
                days_since(l, inc->resolved_at), display_name(l, "user", p->owner));
    }
    end_list(l);
}

static bool concerns_action(struct overdue_list *l, const Wf__Action *x)
{
    if (*x->team)
        return owns_team(wf_tally_team(l->t, x->team), l->user);
    const Wf__Incident *inc =
        wf_incident_read(l->t->r->db, &l->scratch, wf_incident_number(x->incident_id), false);
    return inc && is_concerned(l, inc, x->owner);
}

static void list_actions(struct overdue_list *l)
{
    struct wf_db *db = l->t->r->db;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc FROM actions INDEXED BY actions_overdue WHERE state = 0 ORDER BY due_at, id",
        "");

    while (wf_db_next(db, q)) {
        wf_arena_reset(&l->scratch);
        const Wf__Action *x = wf_row_doc(db, &l->scratch, &wf__action__descriptor, q);
        Wf__NoticeItem *item =
            x && concerns_action(l, x) ? add_item(l, "Overdue action items", x->title) : NULL;
        if (item)
            item->text = wf_arena_printf(&l->t->r->arena, "(%s) was due %s. Owner: %s.",
                                         x->incident_id, days_since(l, x->due_at),
                                         *x->owner ? display_name(l, "user", x->owner)
                                                   : display_name(l, "team", x->team));
    }
    end_list(l);
}

void wf_report_overdue(struct wf_tally *t, const char *user, Wf__Notice *notice)
{
    struct overdue_list l = {.t = t, .user = user, .notice = notice};

    wf_arena_init_sure(&l.scratch);
    list_postmortems(&l);
    list_actions(&l);
    wf_arena_free(&l.scratch);
}
