// SPDX-License-Identifier: Apache-2.0
#include "state/self_monitoring/all_clear.h"

#include <inttypes.h>
#include <string.h>

#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/facts.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"

enum {
    SETTLE_MS =
        20000, // for the other spools, and for the leader to find out which servers are down
    RECHECK_MS = 60000,
    PAGES_READ = 64, // the newest
};

void wf_all_clear_expect(struct wf_op *op, const Wf__Page *p, wf_unix_ms made, const char *crashed)
{
    if (op->s->alone || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_mark_set(
        &op->s->db, WF_MARK_DISTRESSED, p->user,
        wf_arena_printf(op->arena, "%" PRIu64 "%s%s", p->number, *crashed ? " " : "", crashed),
        made);
    wf_due_set(op, WF_DUE_ALL_CLEAR, p->user, op->time + SETTLE_MS);
}

// What the pages of one person add up to.
struct trouble {
    wf_unix_ms paged_at; // of the first page that may have arrived; 0: none has
    const char *crashed; // a server that a log entry has crashed, or ""
    bool goes_on;
};

static bool is_absent(struct wf_db *db, const char *node)
{
    int64_t health = wf_mark(db, WF_MARK_MEMBER, node, "health");

    return (health == WF__MEMBER_HEALTH__SUSPECT || health == WF__MEMBER_HEALTH__DOWN) &&
           wf_db_int(db, 0, "SELECT 1 FROM members WHERE name = ? AND role", "s", node);
}

static struct trouble trouble_of(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    struct trouble t = {.crashed = ""};
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT CAST(part AS INTEGER), iif(instr(part, ' '), substr(part, instr(part, "
                    "' ') + 1), ''),"
                    " n FROM marks WHERE kind = ? AND name = ? ORDER BY n DESC, part LIMIT ?",
                    "isi", (int64_t)WF_MARK_DISTRESSED, user, (int64_t)PAGES_READ);

    while (wf_db_next(db, q)) {
        const Wf__Page *p = wf_outbox_read(db, op->arena, sqlite3_column_int64(q, 0));
        const char *crashed = wf_arena_text(op->arena, wf_db_text(q, 1));
        // Retention may have deleted the page while a server stayed down.
        if (!p || wf_way_may_have_arrived(p))
            t.paged_at = sqlite3_column_int64(q, 2);
        t.goes_on |= (p && wf_outbox_pending(op, p)) || (*crashed && is_absent(db, crashed));
        t.crashed = *crashed ? crashed : t.crashed;
        op->work++;
    }
    return t;
}

static const char *servers_down(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    const char *list = "";
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM members WHERE role ORDER BY name", "");

    while (wf_db_next(db, q)) {
        const char *name = wf_arena_text(op->arena, wf_db_text(q, 0));
        if (is_absent(db, name))
            list = wf_arena_printf(op->arena, "%s%s%s", list, *list ? ", " : "", name);
    }
    return list;
}

void wf_all_clear_fall_due(struct wf_op *op, const char *user)
{
    // A late timer means that the cluster has stopped again. The pages about that are merged first.
    if (wf_due_is_late(op, SETTLE_MS)) {
        wf_due_set(op, WF_DUE_ALL_CLEAR, user, op->time + SETTLE_MS);
        return;
    }
    struct trouble t = trouble_of(op, user);
    if (t.goes_on) {
        wf_due_set(op, WF_DUE_ALL_CLEAR, user, op->time + RECHECK_MS);
        return;
    }
    wf_marks_drop(&op->s->db, WF_MARK_DISTRESSED, user);
    const Wf__Contact *to = t.paged_at != 0 ? wf_quiet_contact(op, user) : NULL;
    if (to)
        wf_outbox_notice(op, to, WF__PAGE_KIND__REMINDER, "",
                         WF_NOTICE(ALL_CLEAR, "All clear: Watchfire works again", .id = t.crashed,
                                   .detail = servers_down(op),
                                   .starts_at = wf_arena_time(op->arena, t.paged_at)));
}
