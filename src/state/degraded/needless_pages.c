// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/needless_pages.h"

#include <string.h>

#include "base/limits/spool.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/facts.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"

// Bounds the work of one tick. A notice counts no more alerts than these.
enum { MARKS_MAX = 200 };

// Returns when the alert stopped needing the user, or 0 if it still needs them.
static wf_unix_ms handled_at(Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *person = wf_alert_person(m, user);

    if (m->state == WF__ALERT_STATE__RESOLVED)
        return wf_timestamp_ms(m->resolved_at);
    if (m->state != WF__ALERT_STATE__ACKNOWLEDGED || !*m->service || (person && person->needed))
        return 0;
    return wf_timestamp_ms(m->acknowledged_at);
}

static const char *handled_by(const Wf__Alert *m)
{
    return m->state == WF__ALERT_STATE__RESOLVED ? m->resolved_by : m->acknowledged_by;
}

// Merged pages have higher numbers than those that the cluster sent before the merge.
static bool was_paged_by_cluster(struct wf_op *op, int64_t alert, const char *user)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *first =
        wf_outbox_read(db, op->arena,
                       wf_db_int(db, 0,
                                 "SELECT min(page) FROM told INDEXED BY told_to WHERE alert = ?"
                                 " AND contact IN (SELECT id FROM contacts WHERE user = ?)",
                                 "is", alert, user));

    return first && first->alias == 0;
}

void wf_needless_page_note(struct wf_op *op, const Wf__Page *p, const struct wf_alert *a,
                           wf_unix_ms made)
{
    if (op->s->alone || !wf_has_schema(op, WF_SCHEMA_8) || p->kind != WF__PAGE_KIND__ALERT)
        return;
    wf_unix_ms handled = handled_at(a->m, p->user);
    if (handled == 0 || (made < handled && (strcmp(handled_by(a->m), p->user) == 0 ||
                                            was_paged_by_cluster(op, a->number, p->user))))
        return;
    wf_mark_set(&op->s->db, WF_MARK_NEEDLESS_PAGE, p->user,
                wf_arena_printf(op->arena, "%lld %llu", (long long)a->number,
                                (unsigned long long)p->number),
                1);
    // The page's outcome, and the user's other pages, follow later in the spool.
    wf_due_set(op, WF_DUE_NEEDLESS_PAGE, p->user, op->time + WF_MERGE_WAIT_MS);
}

// The alerts of one notice.
struct handled_alerts {
    int64_t first, last; // their numbers
    int count;
};

static void count_alert(struct wf_op *op, const char *user, int64_t alert, int64_t page,
                        struct handled_alerts *resolved, struct handled_alerts *acknowledged)
{
    const Wf__Page *p = wf_outbox_read(&op->s->db, op->arena, page);
    Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, alert);

    if (!p || !m || !wf_way_may_have_arrived(p) || handled_at(m, user) == 0)
        return;
    struct handled_alerts *list = m->state == WF__ALERT_STATE__RESOLVED ? resolved : acknowledged;
    list->first = list->count == 0 ? alert : list->first;
    list->count += list->last != alert;
    list->last = alert;
}

static void tell(struct wf_op *op, const Wf__Contact *to, const struct handled_alerts *list)
{
    if (list->count == 0)
        return;
    Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, list->first);
    bool resolved = m->state == WF__ALERT_STATE__RESOLVED;
    bool by_person =
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM users WHERE name = ?", "s", handled_by(m)) != 0;
    const struct wf_notice notice = {
        .kind = resolved ? WF__NOTICE_KIND__ALERT_ALREADY_RESOLVED
                         : WF__NOTICE_KIND__ALERT_ALREADY_ACKNOWLEDGED,
        .text =
            wf_arena_printf(op->arena, "%s is %s", m->id, resolved ? "resolved" : "acknowledged"),
        .facts = {.id = m->id,
                  .text = *m->service ? m->signal->summary : "", // a request may be private
                  .user = by_person ? handled_by(m) : "",
                  .starts_at = wf_arena_time(op->arena, handled_at(m, to->user)),
                  .number = list->count - 1,
                  .drill = m->drill},
    };

    wf_outbox_notice(op, to, WF__PAGE_KIND__REMINDER, "", &notice);
}

void wf_needless_pages_fall_due(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    struct handled_alerts resolved = {0}, acknowledged = {0};
    int64_t alerts[MARKS_MAX], pages[MARKS_MAX];
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT CAST(part AS INTEGER), CAST(substr(part, instr(part, ' ') + 1) AS INTEGER)"
        " FROM marks WHERE kind = ? AND name = ? ORDER BY part LIMIT ?",
        "isi", (int64_t)WF_MARK_NEEDLESS_PAGE, user, (int64_t)MARKS_MAX);

    for (; wf_db_next(db, q); n++) {
        alerts[n] = sqlite3_column_int64(q, 0);
        pages[n] = sqlite3_column_int64(q, 1);
    }
    wf_marks_drop(db, WF_MARK_NEEDLESS_PAGE, user);
    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        count_alert(op, user, alerts[i], pages[i], &resolved, &acknowledged);
        wf_arena_back(op->arena, mark);
    }
    op->work += (unsigned)n;
    const Wf__Contact *to = wf_quiet_contact(op, user);
    if (!to)
        return;
    tell(op, to, &resolved);
    tell(op, to, &acknowledged);
}
