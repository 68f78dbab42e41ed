// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/covers.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/spool.h"
#include "base/node_condition.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/delivery/throttle.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/escalation/escalation.h"
#include "state/self_monitoring/owners.h"
#include "state/escalation/steps.h"
#include "state/self_monitoring/all_clear.h"
#include "state/contact_methods/contacts.h"
#include "state/self_monitoring/distress.h"
#include "state/outbox/lanes.h"
#include "state/outbox/notified.h"
#include "state/outbox/outbox.h"
#include "state/outbox/slices.h"
#include "state/outbox/waiting.h"
#include "state/degraded/awaited.h"
#include "state/degraded/needless_pages.h"
#include "state/degraded/spooled.h"

enum {
    SOONEST_MS = WF_GASP_MS / 10, // no node pages by itself what is less late
    STEPS_MAX = 8,                // that an alert takes at once to come to where a page was
    // After a member is found unreachable: when it can first page, and when sources have failed over.
    PARTITION_FROM_MS = 2000,
    PARTITION_UNTIL_MS = 60000,
};

// --- waiting for spools -------------------------------------------------------------------------

static wf_unix_ms mark(struct wf_state *s, const char *name)
{
    wf_unix_ms at = wf_mark(&s->db, WF_MARK_STALL, name, "");

    return at <= s->meta.time + WF_MERGE_WAIT_MS ? at : 0; // time may have been set back
}

void wf_covers_expect(struct wf_state *s)
{
    wf_unix_ms now = s->meta.time, began = mark(s, "began");

    if (s->alone)
        return;
    if (now - mark(s, "ends") >= WF_MERGE_WAIT_MS) // what has waited before has left
        wf_mark_set(&s->db, WF_MARK_STALL, "began", "", began = now);
    if (now + WF_MERGE_WAIT_MS <= began + WF_MERGE_MS)
        wf_mark_set(&s->db, WF_MARK_STALL, "ends", "", now + WF_MERGE_WAIT_MS);
}

void wf_covers_after_pause(struct wf_state *s, wf_unix_ms before)
{
    // Since schema 3, nodes page early, so a pause of 3 s labels pages. It does not delay them: after
    // a short stall of another cause, nobody has paged.
    bool early = s->schema >= WF_SCHEMA_3;
    int64_t pause = s->meta.time - before;

    if (pause < (early ? s->gasp_ms / 10 : s->gasp_ms) || s->due > s->meta.time - SOONEST_MS)
        return;
    wf_mark_set(&s->db, WF_MARK_STALL, "doubt", "", s->meta.time);
    if (pause < s->gasp_ms)
        return;
    // A quorum that has not outlived its last wait may not outlive this one.
    if (mark(s, "ends") <= before || s->due > mark(s, "ends"))
        wf_covers_expect(s);
}

void wf_covers_after_item(struct wf_op *op)
{
    if (wf_when(op) <= op->time - SOONEST_MS)
        wf_mark_set(&op->s->db, WF_MARK_STALL, "doubt", "", op->time);
}

void wf_covers_before_finding(struct wf_op *op)
{
    wf_mark_set(&op->s->db, WF_MARK_STALL, "finding", "", op->time + 1);
}

void wf_covers_check_delay(struct wf_op *op)
{
    wf_unix_ms received = op->cmd ? op->cmd->said_ms : 0;

    if (received > 0 && received <= op->time - SOONEST_MS && wf_has_schema(op, WF_SCHEMA_3))
        wf_covers_before_finding(op);
}

wf_unix_ms wf_covers_wait(struct wf_op *op, int64_t contact)
{
    enum { LOOK_AGAIN_MS = 1000 };
    wf_unix_ms ends = mark(op->s, "ends");

    if (ends > op->time)
        return wf_awaited_leaves_page(op, contact, mark(op->s, "began")) ? 0 : ends;
    return wf_awaited_any(op) && !wf_awaited_leaves_page(op, contact, 0) ? op->time + LOOK_AGAIN_MS
                                                                         : 0;
}

static bool wanted_before(struct wf_op *op, const Wf__Page *p, wf_unix_ms at)
{
    return at > op->time - WF_ANSWER_MS && wf_page_wanted_before(&op->s->db, p, at);
}

wf_unix_ms wf_covers_wait_again(struct wf_op *op, const Wf__Page *p)
{
    wf_unix_ms ends = p->n_attempts > 0 ? mark(op->s, "ends") : 0;

    return ends > op->time && wanted_before(op, p, mark(op->s, "began")) ? ends : 0;
}

bool wf_covers_missed_receipt(struct wf_op *op, const Wf__Page *p)
{
    return (op->s->alone || wf_has_schema(op, WF_SCHEMA_9)) &&
           op->due_at <= op->time - SOONEST_MS &&
           wf_channel_of(p->channel)->receipt == WF_RECEIPT_DELIVERY;
}

// Returns when the page's only alert was opened, if that is a self-monitoring alert. Otherwise 0.
static wf_unix_ms self_alert_opened(struct wf_op *op, const Wf__Page *p)
{
    if (p->alerts != 1 || !wf_has_schema(op, WF_SCHEMA_8))
        return 0;
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, (int64_t)p->alert);

    return wf_is_self_alert(m) ? wf_timestamp_ms(m->triggered_at) : 0;
}

// True if a member that became unreachable at that time or later may be paging by itself. A member that was shut down
// sends no pages.
static bool may_be_partitioned(struct wf_op *op, wf_unix_ms since)
{
    return wf_db_int(
        &op->s->db, 0,
        "SELECT 1 FROM marks m WHERE kind = ?1 AND part = 'down_at' AND n BETWEEN ?2 AND ?3"
        " AND NOT EXISTS(SELECT 1 FROM marks WHERE kind = ?1 AND name = m.name"
        " AND part = 'conditions' AND n & ?4)",
        "iiii", (int64_t)WF_MARK_MEMBER, since, op->time - PARTITION_FROM_MS,
        (int64_t)(wf_has_schema(op, WF_SCHEMA_7) ? WF_NODE_SHUT_DOWN : 0));
}

// No sender has given a self-monitoring alert to a member that was already unreachable when it opened.
static bool partition_may_repeat(struct wf_op *op, const Wf__Page *p)
{
    wf_unix_ms since = op->time - PARTITION_UNTIL_MS;

    if (!may_be_partitioned(op, since))
        return false;
    wf_unix_ms opened = self_alert_opened(op, p);
    return opened < since || may_be_partitioned(op, opened + 1);
}

wf_unix_ms wf_covers_last_stall(struct wf_op *op)
{
    return mark(op->s, "doubt");
}

wf_unix_ms wf_covers_first_wait(struct wf_op *op)
{
    return mark(op->s, "began") + WF_MERGE_WAIT_MS;
}

bool wf_covers_doubt(struct wf_op *op, const Wf__Page *p)
{
    if (p->sent_update) // state/degraded/updates.h has decided
        return false;
    if (p->kind == WF__PAGE_KIND__ALERT && partition_may_repeat(op, p))
        return true;
    if (!op->s->alone && wanted_before(op, p, mark(op->s, "finding")))
        return true;
    return op->s->alone ? p->kind != WF__PAGE_KIND__REPLY
                        : wanted_before(op, p, mark(op->s, "doubt") + WF_MERGE_MS);
}

// --- covers -------------------------------------------------------------------------------------

bool wf_covered(struct wf_op *op, int64_t alert, int64_t contact, wf_unix_ms meant)
{
    return meant < op->time &&
           wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM covers WHERE alert = ? AND contact = ? AND at BETWEEN ? AND ?",
                     "iiii", alert, contact, meant, op->time);
}

static void cover(struct wf_op *op, const Wf__Page *p, int64_t alert, wf_unix_ms made)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = (int64_t)p->contact, page;

    wf_db_run(db,
              "DELETE FROM covers WHERE (alert, contact) IN (SELECT alert, contact FROM covers"
              " WHERE at < ? ORDER BY at, alert, contact LIMIT 2)",
              "i", (int64_t)(op->time - WF_SPOOL_KEPT_MS));
    wf_db_run(db,
              "INSERT INTO covers VALUES(?1, ?2, ?3) ON CONFLICT DO UPDATE SET at = max(at, ?3)",
              "iii", alert, contact, made);
    wf_db_run(db,
              "DELETE FROM waiting INDEXED BY waiting_alert WHERE alert = ? AND contact = ?"
              " AND kind = 1 AND since <= ?",
              "iii", alert, contact, made);
    while ((page = wf_db_int(db, 0,
                             "SELECT page FROM told t CROSS JOIN outbox USING(page) WHERE alert = ?"
                             " AND t.contact = ? AND since <= ? AND live AND awaits <> ?"
                             " AND page <> ? ORDER BY page",
                             "iiiii", alert, contact, made, (int64_t)WF_AWAITS_RECEIPT,
                             (int64_t)p->number)) != 0) {
        wf_db_run(db, "UPDATE told SET live = 0 WHERE alert = ? AND page = ?", "ii", alert, page);
        wf_outbox_look(op, page);
    }
}

// A provider that took the page may have failed to deliver it.
static void uncover(struct wf_op *op, const Wf__Page *p, const Wf__Contact *c, int64_t alert,
                    wf_unix_ms made)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;

    // If this page never arrived, the cover is that of another node's page from the same millisecond.
    if (wf_has_schema(op, WF_SCHEMA_3) &&
        !wf_db_int(db, 0, "SELECT kind FROM pages WHERE id = ?", "i", (int64_t)p->number))
        return;
    wf_db_run(db, "DELETE FROM covers WHERE alert = ? AND contact = ? AND at = ?", "iii", alert,
              (int64_t)p->contact, made);
    if (sqlite3_changes(db->conn) > 0 && wf_alert_load(op, alert, &a) &&
        wf_db_int(db, 0, "SELECT live FROM told WHERE alert = ? AND page = ?", "ii", alert,
                  (int64_t)p->number))
        wf_waiting_add(op, c, &a, p->text, made);
}

// --- pages --------------------------------------------------------------------------------------

// A page has the kind 0 in its row until it has arrived, so that it holds no other one back.
static Wf__Page *add_page(struct wf_op *op, const Wf__SpooledPage *s, const Wf__Contact *c,
                          wf_unix_ms made)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *told = s->page;
    Wf__Page *p = wf_outbox_new(op, c, told->kind);

    p->alias = told->alias;
    p->key = wf_signal_line(op->arena, told->key, WF_NAME_MAX);
    p->text = wf_signal_line(op->arena, told->text, WF_SUMMARY_MAX);
    p->alert = (uint64_t)wf_spooled_alert(db, (int64_t)told->alert);
    p->alerts = told->alerts;
    p->services = told->services;
    p->low_priority = told->low_priority && wf_has_schema(op, WF_SCHEMA_7);
    wf_db_run(db, "INSERT INTO pages VALUES(?, ?, 0, ?, ?, x'')", "iisi", (int64_t)p->number,
              (int64_t)p->contact, wf_signal_line(op->arena, s->subject, WF_NAME_MAX), made);
    wf_db_run(db, "REPLACE INTO spooled VALUES(?, ?, 0, ?)", "iii", (int64_t)p->alias, made,
              (int64_t)p->number);
    wf_outbox_store(op, p);
    return p;
}

// True if the node had got the alert a little earlier than the cluster, and has already paged the next
// step. The cluster then follows the node's timing, so that the page counts for that step.
static bool is_step_ahead(const struct wf_op *op, const Wf__Page *p, const Wf__Alert *m,
                          wf_unix_ms made)
{
    int64_t ahead = m->escalates_at ? wf_timestamp_ms(m->escalates_at) - made : 0;

    return wf_has_schema(op, WF_SCHEMA_4) && p->kind == WF__PAGE_KIND__ALERT && *m->service &&
           m->state == WF__ALERT_STATE__TRIGGERED && m->step > 0 && ahead > 0 &&
           ahead <= WF_LATE_MS && !wf_alert_person((Wf__Alert *)m, p->user);
}

// Takes the steps that the alert had taken there, so that answers find it as they did. A spool from before schema 8
// has no positions (state/degraded/positions.h), so the page's time stands in for them.
static void add_alert(struct wf_op *op, const Wf__Page *p, int64_t alert, wf_unix_ms made)
{
    struct wf_arena_mark here = wf_arena_here(op->arena);
    bool guesses = !op->spooled->page->has_positions;
    struct wf_alert a;

    if (!wf_alert_load(op, alert, &a))
        return;
    if (p->kind == WF__PAGE_KIND__ALERT)
        op->s->hooks->primary_paged_alone(op, &a, made);
    for (int i = 0; i < STEPS_MAX && op->s->people < WF_ENTRY_PEOPLE; i++) {
        if (guesses && p->kind == WF__PAGE_KIND__ALERT)
            wf_steps_follow_spooled_page(op, &a, p->user, made);
        const Google__Protobuf__Timestamp *next = a.m->escalates_at;
        if (!next && p->kind == WF__PAGE_KIND__ALERT && wf_has_schema(op, WF_SCHEMA_6))
            next = a.m->ack_ends_at;
        if (!next || wf_timestamp_ms(next) > made)
            break;
        wf_alert_go_on(op, &a);
    }
    if (guesses && is_step_ahead(op, p, a.m, made)) {
        a.m->escalates_at = wf_arena_time(op->arena, made);
        wf_alert_go_on(op, &a);
        wf_steps_follow_spooled_page(op, &a, p->user, made);
    }
    const Wf__PagedPerson *person = wf_alert_person(a.m, p->user);
    wf_db_run(&op->s->db,
              "INSERT OR IGNORE INTO " WF_TOLD_ROW " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?4)",
              "iiiiisi", a.number, (int64_t)p->number, (int64_t)p->contact, made,
              (int64_t)(person && person->rules_done_at),
              wf_has_schema(op, WF_SCHEMA_5) ? wf_lane_or_owner(op, &a) : a.owner,
              wf_waiting_rank(op, a.m));
    if (sqlite3_changes(op->s->db.conn) > 0)
        wf_needless_page_note(op, p, &a, made);
    wf_arena_back(op->arena, here);
}

// True if the contact may have had another page for what this one was wanted for. Nodes that
// got the alert at different times wanted the same step at different times. One node keeps its pages
// WF_THROTTLE_MS apart, so a closer one is another node's.
static bool is_repeat(struct wf_op *op, const Wf__Page *p, wf_unix_ms since, wf_unix_ms made)
{
    struct wf_db *db = &op->s->db;
    bool owed = wf_db_int(db, 0,
                          "SELECT 1 FROM waiting INDEXED BY waiting_alert WHERE alert = ?"
                          " AND contact = ? AND kind = 1",
                          "ii", (int64_t)p->alert, (int64_t)p->contact);
    const Wf__Page *other = wf_outbox_read(
        db, op->arena,
        wf_db_int(
            db, 0,
            "SELECT max(page) FROM told WHERE alert = ? AND contact = ? AND (at >= ? OR at > ?)"
            " AND page <> ?",
            "iiiii", (int64_t)p->alert, (int64_t)p->contact, owed ? since : since - WF_GASP_MS,
            made - WF_THROTTLE_MS, (int64_t)p->number));

    return other && !wf_way_lost(other);
}

// A receipt that is overdue has not come. What a thief's server has taken has reached nobody.
static bool has_arrived(struct wf_op *op, const Wf__Page *p)
{
    for (size_t i = 0; i < p->n_attempts; i++) {
        const Wf__Attempt *t = p->attempts[i];
        if (wf_attempt_astray(op, t))
            continue;
        if (t->outcome == WF__OUTCOME__DELIVERED ||
            (t->outcome == WF__OUTCOME__SENT && (!*t->receipt || t->ends_ms > wf_when(op))))
            return true;
    }
    return false;
}

static void expect_all_clear(struct wf_op *op, const Wf__SpooledPage *s, const Wf__Page *p,
                             wf_unix_ms made)
{
    const char *node = wf_signal_line(op->arena, s->page->attempts[0]->node, WF_NODE_NAME_MAX);

    wf_all_clear_expect(op, p, made, strcmp(s->subject, WF_SUBJECT_POISON) == 0 ? node : "");
}

void wf_covers_merge(struct wf_op *op, const Wf__SpooledPage *s)
{
    struct wf_db *db = &op->s->db;
    const Wf__Contact *c = wf_contact_read(db, op->arena, (int64_t)s->page->contact);
    Wf__Page *p = wf_outbox_read(db, op->arena, (int64_t)s->page->alias);
    wf_unix_ms made = s->made_ms < wf_when(op) ? s->made_ms : wf_when(op);

    if (!c || (p && p->contact != s->page->contact))
        return;
    bool known = p != NULL;
    if (!known)
        p = add_page(op, s, c, made);
    for (size_t i = 0; i < s->n_alerts; i++)
        add_alert(op, p, (int64_t)s->alerts[i], made);
    if (!known)
        wf_notified_expect(op, p);
    if (!known && p->kind == WF__PAGE_KIND__CLUSTER)
        expect_all_clear(op, s, p, made);
    wf_outbox_learn(op, p, s->page, is_repeat(op, p, s->since_ms, made));
    bool arrived = has_arrived(op, p);
    if (arrived) {
        wf_db_run(db, "UPDATE pages SET kind = ? WHERE id = ?", "ii", (int64_t)p->kind,
                  (int64_t)p->number);
        wf_marks_drop(db, WF_MARK_RESTS, wf_due_id(op, (int64_t)p->contact));
    }
    for (size_t i = 0; i < s->n_alerts; i++) {
        int64_t alert = wf_spooled_alert(db, (int64_t)s->alerts[i]);
        if (arrived)
            cover(op, p, alert, made);
        else
            uncover(op, p, c, alert, made);
        // Its node may have died before the receipt. One that has come is merged by then.
        if (arrived && !wf_way_arrived(p))
            wf_due_by(op, WF_DUE_UNREACHED, wf_due_id(op, alert),
                      op->time + WF_FAILING_MS + WF_LATE_MS);
    }
}
