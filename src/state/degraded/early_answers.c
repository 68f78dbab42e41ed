// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/early_answers.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/spool.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/alerts/quiet.h"
#include "state/integrations/heartbeat.h"
#include "state/integrations/late.h"
#include "state/integrations/routing_keys.h"
#include "state/alert_rules/route.h"
#include "state/degraded/spooled.h"

enum {
    ROWS = 32768,              // the newest writes are kept; a forgotten answer costs a page
    RESENT_MS = 16 * 60000,    // Prometheus repeats a resolve for 15 minutes
    ROUTINE_MS = 25 * 3600000, // a daily job may send a resolve after each good run
};

// Each service and key has at most one row of each kind.
enum early_kind { RESOLVE = 1, ACKNOWLEDGE, OPENED, ENDED, CLOSED };
// What an answer has in place of an alert if it found none, or only one from a spool.
enum { UNMATCHED = 0, UNMATCHED_AGAIN = -1 };

struct early_row {
    uint8_t subject[WF_HASH_SIZE];
    wf_unix_ms at; // 0: there is no such row
    char source[WF_USER_NAME_MAX + 1];
    int64_t alert;
};

static struct early_row read_row(struct wf_db *db, enum early_kind kind, const char *service,
                                 const char *key)
{
    struct early_row r = {.at = 0};

    wf_hash_pair(service, strlen(service) + 1, key, strlen(key), r.subject);
    r.subject[WF_HASH_SIZE - 1] = (uint8_t)kind;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT at, source, alert FROM early_answers WHERE subject = ?", "b",
                    r.subject, sizeof r.subject);
    while (wf_db_next(db, q)) {
        r.at = sqlite3_column_int64(q, 0);
        sqlite3_snprintf(sizeof r.source, r.source, "%s", wf_db_text(q, 1));
        r.alert = sqlite3_column_int64(q, 2);
    }
    return r;
}

static void replace_row(struct wf_db *db, const struct early_row *r, wf_unix_ms at,
                        const char *source, int64_t alert)
{
    int64_t id = wf_db_int(db, 0, "SELECT max(id) FROM early_answers", "") + 1;

    wf_db_run(db, "REPLACE INTO early_answers VALUES(?, ?, ?, ?, ?)", "ibisi", id, r->subject,
              sizeof r->subject, at, source, alert);
    if (id > ROWS)
        wf_db_run(db, "DELETE FROM early_answers WHERE id <= ?", "i", id - ROWS);
}

int64_t wf_early_alert(struct wf_op *op, const char *service, const char *key)
{
    return wf_has_schema(op, WF_SCHEMA_3) ? read_row(&op->s->db, OPENED, service, key).alert : 0;
}

void wf_early_note_closed(struct wf_op *op, const struct wf_alert *a)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || !a->service || !*a->m->signal->key)
        return;
    struct early_row r = read_row(&op->s->db, CLOSED, a->m->service, a->m->signal->key);

    replace_row(&op->s->db, &r, op->time, "", a->number);
}

int64_t wf_early_resolved(struct wf_op *op, const char *service, const char *key)
{
    int64_t by_source = read_row(&op->s->db, RESOLVE, service, key).alert;
    int64_t by_person = read_row(&op->s->db, CLOSED, service, key).alert;

    return MAX(by_source, by_person);
}

// Such a row has the firing's start in place of a source.
struct wf_ended_firing wf_ended_firing_of(struct wf_db *db, const char *service, const char *key)
{
    struct early_row r = read_row(db, ENDED, service, key);

    return (struct wf_ended_firing){r.alert, strtoll(r.source, NULL, 10), r.at};
}

void wf_ended_firing_note(struct wf_op *op, const char *service, const char *key,
                          struct wf_ended_firing firing)
{
    struct early_row r = read_row(&op->s->db, ENDED, service, key);

    replace_row(&op->s->db, &r, firing.resolved_at,
                wf_arena_printf(op->arena, "%lld", (long long)firing.began), firing.alert);
}

void wf_early_answer_note(struct wf_op *op, const Wf__Actor *by, const char *service,
                          const Wf__IntakeItem *item)
{
    bool resolves = item->action == WF__INTAKE_ACTION__RESOLVE;
    const char *key = item->signal->key;

    if (!wf_has_schema(op, WF_SCHEMA_3) || !*key ||
        (!resolves && item->action != WF__INTAKE_ACTION__ACKNOWLEDGE))
        return;
    struct early_row r = read_row(&op->s->db, resolves ? RESOLVE : ACKNOWLEDGE, service, key);
    int64_t alert = wf_route_alert(op, service, key);
    wf_unix_ms at = wf_said_earliest(op);

    if (at <= r.at || (alert != 0 && !resolves))
        return;
    if (alert == 0 || alert == wf_early_alert(op, service, key))
        alert = r.at != 0 && r.at > at - ROUTINE_MS ? UNMATCHED_AGAIN : UNMATCHED;
    replace_row(&op->s->db, &r, at, by->name, alert);
}

bool wf_early_resolve_is_news(struct wf_db *db, const char *service, const char *key,
                              wf_unix_ms now)
{
    if (wf_schema_version(db) < WF_SCHEMA_3 ||
        read_row(db, RESOLVE, service, key).at > now - RESENT_MS)
        return false;
    // After a huge storm the duplicates would push each other out, and be written each minute.
    return wf_db_int(db, 0,
                     "SELECT at FROM early_answers WHERE id <= (SELECT max(id) FROM early_answers)"
                     " - ? ORDER BY id DESC LIMIT 1",
                     "i", (int64_t)ROWS / 2) <= now - RESENT_MS;
}

void wf_early_answers_set_back(struct wf_op *op)
{
    if (wf_has_schema(op, WF_SCHEMA_3))
        wf_db_run(&op->s->db, "DELETE FROM early_answers WHERE at > ?", "i", op->time);
}

// --- the merge ----------------------------------------------------------------------------------

// The answer is dated after the firing. True if two nodes' clocks are reason enough to act on that.
static bool is_order_certain(struct wf_op *op, const struct wf_alert *a, const struct early_row *r,
                             wf_unix_ms fired)
{
    if (r->alert > 0) // it was meant for another alert, which may have fired again right after it
        return !op->spooled->own_clock && r->at > fired + WF_UNSURE_MS;
    if (!op->spooled->own_clock)
        return true;
    // Nothing else explains the answer, or a mistake loses no first page.
    return (r->alert == UNMATCHED && r->at > op->time - WF_MERGE_MS) ||
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM covers WHERE alert = ?", "i", a->number);
}

// Gives the answer as if it stood in this spool with its own time. True if that changed the alert.
static bool replay(struct wf_op *op, struct wf_alert *a, const struct early_row *r,
                   Wf__Answer answer)
{
    bool resolves = answer == WF__ANSWER__RESOLVE;
    wf_unix_ms fired = wf_timestamp_ms(resolves ? a->m->repeated_at : a->m->triggered_at);
    const Wf__SpoolItem *trigger = op->spooled;
    Wf__SpoolItem dated = *trigger;
    Wf__Actor by = wf_the_pager;

    if (r->at <= fired ||
        (*r->source && (!wf_routing_key_service(&op->s->db, op->arena, r->source) ||
                        wf_orphaned(&op->s->db, r->source))))
        return false;
    if (!is_order_certain(op, a, r, fired)) {
        if (wf_when(op) == fired)
            wf_alert_note(op, a, WF__PAGER_ACTION__UNMATCHED,
                          wf_arena_printf(op->arena,
                                          "stays open: the clocks cannot tell whether its source "
                                          "%s it before or after it fired",
                                          resolves ? "resolved" : "acknowledged"));
        return false;
    }
    by.role = WF__ROLE__INGEST;
    if (*r->source) {
        by.name = wf_arena_text(op->arena, r->source);
        by.kind = WF__ACTOR_KIND__SERVICE;
    }
    dated.at_ms = r->at;
    dated.own_clock = true; // ignores the date of the command that carries the spool
    op->spooled = &dated;
    bool changed = wf_alert_answer(op, a, &by, answer, 0);
    if (changed)
        wf_quiet_put(op, a, &by, by.name);
    op->spooled = trigger;
    return changed;
}

void wf_early_answers_apply(struct wf_op *op, const char *service, const char *key)
{
    struct wf_db *db = &op->s->db;
    struct wf_keyed_alerts open;
    bool acknowledged = false;
    struct wf_alert a;

    if (!wf_has_schema(op, WF_SCHEMA_3))
        return;
    struct early_row opened = read_row(db, OPENED, service, key);
    struct early_row resolve = read_row(db, RESOLVE, service, key);
    struct early_row ack = read_row(db, ACKNOWLEDGE, service, key);

    wf_route_alerts(op, service, key, &open);
    for (size_t i = 0; i < open.n && wf_alert_load(op, open.number[i], &a); i++) {
        if (i == 0 && opened.alert != a.number && wf_timestamp_ms(a.m->triggered_at) == wf_when(op))
            replace_row(db, &opened, wf_when(op), "", a.number);
        // An acknowledgement does not outlast a resolve.
        if (!replay(op, &a, &resolve, WF__ANSWER__RESOLVE) && ack.at > resolve.at)
            acknowledged |= replay(op, &a, &ack, WF__ANSWER__ACKNOWLEDGE);
    }
    if (acknowledged) // it counts once
        wf_db_run(db, "DELETE FROM early_answers WHERE subject = ?", "b", ack.subject,
                  sizeof ack.subject);
}

void wf_early_ping_apply(struct wf_op *op, const char *heartbeat)
{
    struct wf_db *db = &op->s->db;
    struct early_row ping = {.at = wf_mark(db, WF_MARK_BEAT, heartbeat, "well")};
    struct wf_alert a;

    if (!wf_has_schema(op, WF_SCHEMA_3) ||
        !wf_alert_load(op, wf_heartbeat_alert(op, heartbeat), &a))
        return;
    ping.alert = a.number; // a good ping is routine, and is no sign that a failure came first
    if (replay(op, &a, &ping, WF__ANSWER__RESOLVE))
        wf_mark_set(db, WF_MARK_BEAT, heartbeat, "state", WF__HEARTBEAT_STATE__WELL);
}
