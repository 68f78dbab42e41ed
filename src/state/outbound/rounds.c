// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/rounds.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "base/limits/outbound.h"
#include "base/limits/primary.h"
#include "domain/pager/delivery/channel.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/outbound/fan_out.h"
#include "state/outbound/queue.h"
#include "state/outbox/outbox.h"
#include "state/outbox/bulk.h"
#include "state/degraded/lost_time.h"
#include "state/degraded/updates.h"

enum {
    ROWS = 3 * WF_OUTBOUND_REQUESTS, // that one tick considers, including those being sent
    SOON_MS = 20,
    AFTER_FAILURE_MS = 250, // a long queue must not hammer a provider that fails quickly
    POSTPONE_MS = 1000,
    MIGRATION_MS = 2000, // for the result of a request that the leader has already sent
    PAGE_WORK = 2,
    RESUMED_MAX = 1000, // of a lane at once; other deliveries finish their pause
};

struct lane {
    const char *name;
    const Wf__Provider *chat; // or NULL
    struct {
        int64_t id;
        uint64_t recipient;
    } sending[WF_OUTBOUND_REQUESTS];
    size_t n_sending, n_retries;
};

// The subject of a lane's pages is this and its name. No service's name has a space.
#define SUBJECT "outbound "

static const char *subject_of(struct wf_op *op, const char *lane)
{
    return wf_arena_printf(op->arena, SUBJECT "%s", lane);
}

// Pages store no address, so that removing a recipient leaves nothing behind.
static uint64_t recipient_of(const struct wf_outbound_row *row)
{
    uint8_t hash[WF_HASH_SIZE];
    uint64_t n = 0;

    wf_hash_pair(row->lane, strlen(row->lane) + 1, row->address, strlen(row->address), hash);
    for (size_t i = 0; i < sizeof n; i++)
        n = n << 8 | hash[i];
    return n;
}

static void count_page(struct lane *l, const Wf__Page *p)
{
    l->sending[l->n_sending].id = p->outbound->id;
    l->sending[l->n_sending++].recipient = p->outbound->recipient;
    l->n_retries += p->round > 0;
}

static struct lane load_lane(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    const char *subject = subject_of(op, name);
    struct lane l = {.name = name};

    // The newest page stays, so that no number is used twice.
    wf_db_run(db,
              "DELETE FROM pages WHERE subject = ? AND id < (SELECT max(id) FROM pages)"
              " AND NOT EXISTS(SELECT 1 FROM outbox WHERE page = pages.id)",
              "s", subject);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM pages CROSS JOIN outbox ON page = id WHERE subject = ?", "s", subject);
    while (l.n_sending < WF_OUTBOUND_REQUESTS && wf_db_next(db, q)) {
        const Wf__Page *p = wf_row_doc(db, op->arena, &wf__page__descriptor, q);
        if (p && p->outbound)
            count_page(&l, p);
    }
    wf_db_done(q);
    if (strncmp(name, WF_LANE_CHAT, strlen(WF_LANE_CHAT)) == 0)
        l.chat =
            (void *)wf_thing_find(db, op->arena, &wf_kind_provider, name + strlen(WF_LANE_CHAT));
    if (l.chat && !wf_channel_of(l.chat->channel)->chat_prefix)
        l.chat = NULL;
    return l;
}

// After a restore, a stakeholder gets only the newest queued update of each incident.
static bool is_outdated(struct wf_op *op, const struct wf_outbound_row *row)
{
    return row->of.kind == WF_STAKEHOLDER && wf_is_from_backup(op, row->at) &&
           wf_db_int(
               &op->s->db, 0,
               "SELECT 1 FROM outbound o INDEXED BY outbound_order CROSS JOIN events e USING(seq)"
               " WHERE lane = ?1 AND address = ?2 AND o.seq > ?3"
               " AND +e.incident = (SELECT nullif(incident, 0) FROM events WHERE seq = ?3)",
               "ssi", row->lane, row->address, (int64_t)row->seq);
}

static void skip_delivered(struct wf_op *op, const struct wf_outbound_row *row, const char *why)
{
    Wf__OutboundResultCommand result = WF__OUTBOUND_RESULT_COMMAND__INIT;

    result.id = row->id;
    result.attempts = row->attempts;
    result.ok = true;
    result.detail = why;
    wf_outbound_end_round(op, &result, (struct wf_round_end){0});
}

static void start_round(struct wf_op *op, struct lane *l, const struct wf_outbound_row *row)
{
    struct wf_db *db = &op->s->db;
    Wf__Contact nobody = WF__CONTACT__INIT;
    bool email = strcmp(l->name, WF_LANE_EMAIL) == 0;

    nobody.channel = l->chat                          ? l->chat->channel
                     : row->of.kind == WF_STAKEHOLDER ? WF__CHANNEL__EMAIL
                                                      : WF__CHANNEL__WEBHOOK;
    Wf__Page *p = wf_outbox_new(op, &nobody, WF__PAGE_KIND__OUTBOUND);
    p->outbound = WF_NEW(op->arena, Wf__OutboundRef, wf__outbound_ref__init);
    p->outbound->id = row->id;
    p->outbound->recipient = recipient_of(row);
    p->outbound->test = row->seq == 0;
    p->outbound->to_primary = row->of.kind == WF_PRIMARY_PAGER;
    p->round = row->attempts;
    p->may_repeat = wf_db_int(db, 0, "SELECT may_repeat FROM outbound WHERE id = ?", "i", row->id);
    if (l->chat && (wf_channel_of(p->channel)->per_webhook || p->outbound->test))
        p->provider = l->chat->name; // another provider would post to another channel
    else if (l->chat)
        p->first_provider = l->chat->name;
    op->work += PAGE_WORK;
    if (!wf_update_prepare_event(op, p, row->seq,
                                 wf_arena_printf(op->arena, "%s %s", row->lane, row->address))) {
        skip_delivered(op, row, "sent without a quorum");
        return;
    }
    count_page(l, p);
    if (row->of.kind == WF_STAKEHOLDER && !email && !l->chat) {
        wf_outbound_over(op, p, NULL);
        return;
    }
    // After a restore, the event's time shows whether the old cluster may have sent it.
    wf_outbox_send(
        op, p, subject_of(op, l->name),
        wf_db_int(db, row->at, "SELECT at FROM events WHERE seq = ?", "i", (int64_t)row->seq));
}

// An address can belong to several stakeholders. It gets each event once, because nothing is sent
// until the event has been offered to them all.
static bool is_being_offered(struct wf_db *db, const struct wf_outbound_row *row)
{
    return wf_db_int(db, 0, "SELECT 1 FROM outbound_events WHERE seq = ? AND kind = ?", "ii",
                     (int64_t)row->seq, (int64_t)WF_STAKEHOLDER);
}

// True if another stakeholder has queued an earlier event for the address. An update that is sent again is older
// than the deliveries before it, so only the first delivery of each queue counts: otherwise both would wait forever.
static bool waits_for_other_stakeholder(struct wf_op *op, const struct wf_outbound_row *row)
{
    return row->of.kind == WF_STAKEHOLDER &&
           wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM outbound INDEXED BY outbound_order"
                     " WHERE lane = ? AND address = ? AND seq > 0 AND seq < ?"
                     " AND (next_at > 0 OR ?)",
                     "ssii", row->lane, row->address, (int64_t)row->seq,
                     (int64_t)!wf_has_schema(op, WF_SCHEMA_7));
}

// Takes the chat provider's next slot. False if it has not come yet; the lane's timer is then set.
static bool take_chat_slot(struct wf_op *op, const struct lane *l)
{
    int own_ms = wf_channel_of(l->chat->channel)->chat_pause_ms;
    wf_unix_ms last = wf_mark(&op->s->db, WF_MARK_OUTBOUND, l->name, "");
    wf_unix_ms next = last + (own_ms > 0 ? own_ms : WF_CHAT_PAUSE_MS);

    if (last <= op->time && next > op->time) {
        wf_outbound_wake(op, l->name, next);
        return false;
    }
    wf_mark_set(&op->s->db, WF_MARK_OUTBOUND, l->name, "", op->time);
    return true;
}

// Starts a delivery that is due, or lets it make way for others. False if the lane can start no more.
static bool consider(struct wf_op *op, struct lane *l, const struct wf_outbound_row *row)
{
    size_t limit = WF_OUTBOUND_REQUESTS / (row->of.kind == WF_PRIMARY_PAGER ? WF_PRIMARY_LANES : 1);
    uint64_t recipient = recipient_of(row);
    bool busy = false;

    if (l->n_sending >= limit)
        return false;
    for (size_t i = 0; i < l->n_sending; i++) {
        if (l->sending[i].id == row->id)
            return true;
        busy |= l->sending[i].recipient == recipient;
    }
    if (busy && row->of.kind != WF_STAKEHOLDER) // the end of that page wakes the lane
        return true;
    if (busy || (row->attempts > 0 && l->n_retries >= limit / 2) ||
        waits_for_other_stakeholder(op, row))
        wf_db_run(&op->s->db, "UPDATE outbound SET next_at = ? WHERE id = ?", "ii",
                  op->time + POSTPONE_MS, row->id);
    else if (is_outdated(op, row))
        skip_delivered(op, row, "replaced by a newer update after a restore");
    else if (is_being_offered(&op->s->db, row))
        wf_outbound_wake(op, l->name, op->time + SOON_MS);
    else if (l->chat && !take_chat_slot(op, l))
        return false;
    else
        start_round(op, l, row);
    return true;
}

static void run_lane(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    struct lane l = load_lane(op, name);
    struct wf_outbound_row row;
    int64_t ids[ROWS];

    // A time beyond the longest pause means that the cluster's clock was set back.
    wf_db_run(db,
              "UPDATE outbound SET next_at = ?2, not_before = 0"
              " WHERE lane = ?1 AND next_at > ?3 AND next_at > 0",
              "sii", name, op->time, op->time + WF_RETRY_AFTER_MAX_S * INT64_C(1000));
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db,
                                           "SELECT id FROM outbound WHERE lane = ? AND next_at > 0"
                                           " AND next_at <= ? ORDER BY next_at, id",
                                           "si", name, op->time),
                               ids, ROWS);
    for (size_t i = 0; i < n; i++)
        if (wf_outbound_read(db, op->arena, ids[i], &row) && !consider(op, &l, &row))
            return;
    wf_unix_ms next = n == ROWS ? op->time + SOON_MS
                                : wf_db_int(db, 0,
                                            "SELECT next_at FROM outbound WHERE lane = ?"
                                            " AND next_at > ? AND next_at > 0 ORDER BY next_at",
                                            "si", name, op->time);
    if (next != 0)
        wf_outbound_wake(op, name, next);
}

void wf_outbound_fall_due(struct wf_op *op, const char *id)
{
    if (*id)
        run_lane(op, id);
    else
        wf_outbound_fan_out(op);
}

void wf_outbound_over(struct wf_op *op, const Wf__Page *p, const Wf__Attempt *arrived)
{
    struct wf_db *db = &op->s->db;
    const Wf__Attempt *t = arrived || p->n_attempts == 0 ? arrived : p->attempts[p->n_attempts - 1];
    Wf__OutboundResultCommand result = WF__OUTBOUND_RESULT_COMMAND__INIT;
    const char *subject = wf_rows_text(
        db, op->arena,
        wf_db_query(db, "SELECT subject FROM pages WHERE id = ?", "i", (int64_t)p->number));
    const char *lane = subject ? subject + strlen(SUBJECT) : "";

    if (arrived)
        wf_update_arrived(op, p);
    result.id = p->outbound->id;
    result.attempts = p->round;
    result.ok = arrived != NULL;
    result.permanent = !arrived && wf_bulk_is_refused(op, p);
    result.retry_after_seconds = (uint32_t)((wf_bulk_wait_ms(p, op->time) + 999) / 1000);
    result.detail = t                                  ? t->detail
                    : strcmp(lane, WF_LANE_EMAIL) == 0 ? "there is no email provider"
                                                       : "the chat provider is disabled";
    wf_outbound_end_round(
        op, &result,
        (struct wf_round_end){.uncertain = wf_way_may_repeat(p), .deferred = t && t->deferred});
    if (*lane)
        wf_outbound_wake(op, lane, op->time + (arrived ? SOON_MS : AFTER_FAILURE_MS));
}

void wf_outbound_resume(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    for (const char *lane = ""; (lane = wf_outbound_lane_after(db, op->arena, lane));) {
        wf_db_run(db,
                  "UPDATE outbound SET next_at = max(?2, not_before) WHERE id IN (SELECT id FROM"
                  " outbound WHERE lane = ?1 AND next_at > ?2 AND next_at > 0"
                  " ORDER BY next_at DESC, id DESC LIMIT ?3)",
                  "sii", lane, op->time, (int64_t)RESUMED_MAX);
        wf_outbound_wake(op, lane, op->time + SOON_MS);
    }
}

// The leader's sender did not record which requests had left.
void wf_outbound_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    for (const char *lane = ""; (lane = wf_outbound_lane_after(db, op->arena, lane));) {
        wf_db_run(db,
                  "UPDATE outbound SET may_repeat = 1, not_before = ?2, next_at = max(next_at, ?2)"
                  " WHERE lane = ?1 AND next_at > 0",
                  "si", lane, op->time + MIGRATION_MS);
        wf_outbound_wake(op, lane, op->time + MIGRATION_MS);
    }
}
