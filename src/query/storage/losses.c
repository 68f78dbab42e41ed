// SPDX-License-Identifier: Apache-2.0
#include "query/storage/losses.h"

#include <string.h>

#include "proto/placeholder.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/queries/reader.h"
#include "state/alerts/alerts.h"
#include "state/self_monitoring/owners.h"

// Merged posts keep their earlier times, so the newest bulletins are not sorted by time.
enum { BULLETINS_READ = 1000 };

static void add(struct wf_arena *a, struct wf_loss_list *list, struct wf_loss loss)
{
    struct wf_loss *copy = wf_arena_alloc(a, sizeof *copy);

    *copy = loss;
    list->all = (struct wf_loss **)wf_arena_grow(a, (void *)list->all, list->n++, copy);
}

static bool is_lost_alert(const Wf__Alert *m, wf_unix_ms after)
{
    return m && m->signal && wf_timestamp_ms(m->triggered_at) > after &&
           m->urgency == WF__URGENCY__HIGH && !m->drill && !m->shadow && !m->signal->test &&
           strcmp(m->service, WF_OWNERS_SERVICE) != 0;
}

static void find_alerts(struct wf_db *db, struct wf_arena *a, wf_unix_ms after,
                        struct wf_loss_list *list)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM open_alerts CROSS JOIN alerts USING(id) ORDER BY open_alerts.id DESC",
        "");

    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(a);
        const Wf__Alert *m = wf_row_doc(db, a, &wf__alert__descriptor, q);
        if (!is_lost_alert(m, after)) {
            wf_arena_back(a, mark);
            continue;
        }
        bool is_private = strstr(m->signal->summary, WF_PLACEHOLDER_PREFIX) != NULL;
        add(a, list,
            (struct wf_loss){wf_timestamp_ms(m->triggered_at),
                             *m->service ? m->service : "a page to a person",
                             is_private ? WF_PRIVATE_TEXT : m->signal->summary});
    }
    wf_db_done(q);
}

// The recovered cluster begins and completes a planned maintenance by itself.
static bool is_automatic(const Wf__Bulletin *b)
{
    return b->kind == WF__BULLETIN_KIND__BEGUN || b->kind == WF__BULLETIN_KIND__COMPLETED;
}

static void find_posts(struct wf_db *db, struct wf_arena *a, wf_unix_ms after,
                       struct wf_loss_list *list)
{
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT doc FROM bulletins WHERE id > (SELECT max(id) FROM bulletins) - ?"
                    " ORDER BY id DESC",
                    "i", (int64_t)BULLETINS_READ);

    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(a);
        const Wf__Bulletin *b = wf_row_doc(db, a, &wf__bulletin__descriptor, q);
        if (b && b->at_ms > after && !b->resends && !b->components_only && !is_automatic(b))
            add(a, list, (struct wf_loss){b->at_ms, b->title, b->body});
        else
            wf_arena_back(a, mark);
    }
    wf_db_done(q);
}

struct wf_losses wf_state_losses(struct wf_state_reader *r, struct wf_arena *a, wf_unix_ms after)
{
    struct wf_losses losses = {0};

    if (after == 0)
        return losses;
    find_alerts(r->db, a, after, &losses.alerts);
    find_posts(r->db, a, after, &losses.posts);
    (void)wf_reader_finish(r, WF_OK, NULL); // what could be read still counts
    return losses;
}
