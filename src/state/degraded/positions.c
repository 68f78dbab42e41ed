// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/positions.h"

#include <inttypes.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/escalation/escalation.h"
#include "state/escalation/person_state.h"
#include "state/outbox/waiting.h"
#include "state/integrations/episodes.h"
#include "state/degraded/alone.h"
#include "state/degraded/lost_time.h"
#include "state/degraded/spooled.h"

#define PREVIOUS "previous" // a part of WF_MARK_RESTARTED
#define CHANGED  "changed"  // the names of WF_MARK_POSITION
#define SPOOLED  "spooled"

enum { STEPS_AT_ONCE_MAX = 16 }; // bounds the work for one position

// --- an alert's position ------------------------------------------------------------------------

static const char *number_text(struct wf_arena *a, int64_t number)
{
    return wf_arena_printf(a, "%" PRId64, number);
}

static bool escalates(const Wf__Alert *m)
{
    return *m->service && m->state == WF__ALERT_STATE__TRIGGERED &&
           m->urgency == WF__URGENCY__HIGH && !m->shadow;
}

static bool has_position(const Wf__Alert *m)
{
    return m->step > 0 || m->n_people > 0;
}

// Returns when the alert's latest step was due, or 0. People are listed in the order of their assignment.
static wf_unix_ms step_began(const Wf__Alert *m)
{
    for (size_t i = m->n_people; i-- > 0;)
        if (m->people[i]->paged_at)
            return wf_timestamp_ms(m->people[i]->paged_at);
    return 0;
}

// True if a page has arrived for somebody to whom the alert came at that time or later.
static bool has_reached(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m, wf_unix_ms since)
{
    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (p->rules_done_at && wf_timestamp_ms(p->paged_at) >= since &&
            wf_alert_fate(db, a, m, p, 0) == WF_FATE_ARRIVED)
            return true;
    }
    return false;
}

void wf_position_restart(struct wf_op *op, const struct wf_alert *a, wf_unix_ms at)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_8) || !has_position(a->m))
        return;
    const char *number = number_text(op->arena, a->number);
    wf_unix_ms previous = wf_mark(db, WF_MARK_RESTARTED, number, "");
    wf_mark_set(db, WF_MARK_RESTARTED, number, PREVIOUS, previous);
    wf_mark_set(db, WF_MARK_RESTARTED, number, "", MAX(at, previous + 1));
}

void wf_position_stored(struct wf_op *op, const struct wf_alert *a)
{
    if (!a->service || !wf_has_schema(op, WF_SCHEMA_8))
        return;
    if (a->m->state == WF__ALERT_STATE__RESOLVED)
        wf_marks_drop(&op->s->db, WF_MARK_RESTARTED, number_text(op->arena, a->number));
    else if (op->s->alone && (!op->spooled || wf_spooled_is_own(op->spooled)))
        wf_position_recheck(op->s, a->number);
}

// --- in a private copy --------------------------------------------------------------------------

void wf_position_recheck(struct wf_state *copy, int64_t alert)
{
    // Any other number exists only in this copy.
    bool is_merged = alert <= copy->alone->last_alert || alert >= WF_PROVISIONAL;

    if (is_merged && copy->schema >= WF_SCHEMA_8)
        wf_db_run(&copy->db, "REPLACE INTO marks VALUES(?, ?, ?, 1)", "isi",
                  (int64_t)WF_MARK_POSITION, CHANGED, alert);
}

// Records that the spool has the position. False if it was the alert's latest one already.
static bool note_spooled(struct wf_db *db, struct wf_arena *a, const Wf__SpooledPosition *p)
{
    struct wf_bytes packed = wf_row_pack(a, &p->base);
    const char *number = number_text(a, (int64_t)p->alert);
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(packed.data, packed.len, "", 0, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    int64_t print = (int64_t)(wf_get_u64(&r) >> 1) | 1;
    bool is_new = wf_mark(db, WF_MARK_POSITION, SPOOLED, number) != print;
    wf_mark_set(db, WF_MARK_POSITION, SPOOLED, number, print);
    return is_new;
}

// Returns NULL if the alert is not escalating.
static Wf__SpooledPosition *read_position(struct wf_db *db, struct wf_arena *a, int64_t alert)
{
    const Wf__Alert *m = wf_alert_read(db, a, alert);

    if (!m || !escalates(m) || !has_position(m))
        return NULL;
    Wf__SpooledPosition *p = WF_NEW(a, Wf__SpooledPosition, wf__spooled_position__init);
    p->alert = (uint64_t)alert;
    p->round = m->round;
    p->step = m->step;
    p->began_ms = step_began(m);
    if (p->began_ms == 0) // its steps have had nobody
        p->began_ms = wf_timestamp_ms(m->triggered_at);
    p->ends_ms = wf_timestamp_ms(m->escalates_at);
    p->restarted_ms = wf_mark(db, WF_MARK_RESTARTED, number_text(a, alert), "");
    p->reached = has_reached(db, a, m, p->began_ms);
    return p;
}

bool wf_state_changed_positions(struct wf_state *copy, struct wf_arena *a, Wf__SpoolItem *item)
{
    struct wf_db *db = &copy->db;

    while (item->n_positions < WF_POSITIONS_MAX && !db->broken) {
        int64_t alert = wf_db_int(db, 0, "SELECT part FROM marks WHERE kind = ? AND name = ?", "is",
                                  (int64_t)WF_MARK_POSITION, CHANGED);
        if (alert == 0)
            break;
        wf_mark_set(db, WF_MARK_POSITION, CHANGED, number_text(a, alert), 0);
        Wf__SpooledPosition *p = read_position(db, a, alert);
        if (p && note_spooled(db, a, p))
            item->positions = wf_arena_grow(a, item->positions, item->n_positions++, p);
    }
    return item->n_positions > 0;
}

// --- the merge ----------------------------------------------------------------------------------

// Returns a number that rises with each step. The end of the policy counts as a step.
static uint64_t place(uint32_t round, uint32_t step, bool has_ended)
{
    return (uint64_t)round << 32 | (uint64_t)step << 1 | has_ended;
}

static uint64_t place_of_alert(const Wf__Alert *m)
{
    return place(m->round, m->step, m->escalates_at == NULL);
}

static uint64_t place_of_position(const Wf__SpooledPosition *p)
{
    return place(p->round, p->step, p->ends_ms == 0);
}

// True if the node's alert was resolved here, and has been merged into a later alert with the same key.
static bool is_of_earlier_firing(struct wf_op *op, const Wf__Alert *m, const Wf__SpooledPosition *p)
{
    wf_unix_ms fired = wf_db_int(&op->s->db, INT64_MAX, "SELECT at FROM spooled WHERE id = ?", "i",
                                 (int64_t)p->alert);

    return fired < wf_timestamp_ms(m->triggered_at) &&
           fired <= wf_episode_last_resolve(op, m->signal->key);
}

// True if the alert has started over, and the node has not. Both may have done so at different times for the same
// reason, because the cluster notices the start of the support hours, for example, only when its quorum is back.
static bool has_missed_restart(struct wf_op *op, const char *number, const Wf__SpooledPosition *p)
{
    struct wf_db *db = &op->s->db;

    return wf_mark(db, WF_MARK_RESTARTED, number, "") != 0 &&
           p->restarted_ms <= wf_mark(db, WF_MARK_RESTARTED, number, PREVIOUS);
}

// True if the position would end a step early that has reached somebody, although it has not itself.
static bool is_refuted(struct wf_op *op, const Wf__Alert *m, const Wf__SpooledPosition *p)
{
    bool is_ahead = place_of_alert(m) < place_of_position(p);
    bool is_early = !is_ahead || p->began_ms < wf_timestamp_ms(m->escalates_at);

    return !p->reached && is_early && has_reached(&op->s->db, op->arena, m, step_began(m));
}

// An alert that has reached nobody returns to an earlier step when somebody there can be tried again.
static void follow_return(struct wf_op *op, struct wf_alert *a, const Wf__SpooledPosition *p)
{
    Wf__Alert *m = a->m;

    if (p->step == 0 || p->ends_ms == 0 || p->round != m->round || p->began_ms <= step_began(m) ||
        place_of_position(p) > place_of_alert(m) || has_reached(&op->s->db, op->arena, m, 0))
        return;
    m->step = p->step - 1;
    m->escalates_at = wf_arena_time(op->arena, p->began_ms);
}

static void take_missing_steps(struct wf_op *op, struct wf_alert *a, const Wf__SpooledPosition *p)
{
    Wf__Alert *m = a->m;

    for (int i = 0; i < STEPS_AT_ONCE_MAX && escalates(m) && m->escalates_at &&
                    place_of_alert(m) < place_of_position(p);
         i++) {
        m->escalates_at =
            wf_arena_time(op->arena, MIN(wf_timestamp_ms(m->escalates_at), p->began_ms));
        wf_alert_go_on(op, a);
    }
}

static bool has_page_since(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM told CROSS JOIN contacts c ON c.id = contact"
                     " WHERE alert = ? AND user = ? AND at >= ?",
                     "isi", a->number, p->user, wf_timestamp_ms(p->paged_at));
}

// The alert has taken its step later than the node. Whoever still waits for the step's page gets it as of the node's
// time, so that the node's page counts for it. True if there is such a person.
static bool backdate_step(struct wf_op *op, struct wf_alert *a, wf_unix_ms began)
{
    wf_unix_ms taken = step_began(a->m);
    bool any = false;

    for (size_t i = 0; taken > began && i < a->m->n_people; i++) {
        Wf__PagedPerson *p = a->m->people[i];
        if (!p->rules_done_at || wf_timestamp_ms(p->paged_at) != taken || has_page_since(op, a, p))
            continue;
        wf_person_backdate(op->arena, p, began);
        if (p->rules_from) // their rules have been running since an earlier step
            continue;
        wf_person_apply(p, WF_PERSON_ON_STOP);
        wf_waiting_drop(op, a, p->user);
        wf_person_advance_rules(op->arena, p, began - 1);
        any = true;
    }
    return any;
}

static void adopt_times(struct wf_op *op, struct wf_alert *a, const Wf__SpooledPosition *p)
{
    bool ends_sooner = p->ends_ms < wf_timestamp_ms(a->m->escalates_at);

    if (!ends_sooner && p->began_ms >= step_began(a->m))
        return;
    wf_unix_ms due = wf_due_at(&op->s->db, WF_DUE_ALERT, wf_due_id(op, a->number));
    due = due != 0 ? due : INT64_MAX;
    if (backdate_step(op, a, p->began_ms))
        due = MIN(due, op->time);
    if (ends_sooner) {
        a->m->escalates_at = wf_arena_time(op->arena, p->ends_ms);
        due = MIN(due, p->ends_ms);
    }
    wf_alert_store(op, a, due);
}

// True if the node may have seen a pause end that no tick has ended here yet.
static bool may_resume(const Wf__Alert *m, const Wf__SpooledPosition *p)
{
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        return m->ack_ends_at && wf_timestamp_ms(m->ack_ends_at) <= p->began_ms;
    return m->state != WF__ALERT_STATE__RESOLVED && !escalates(m);
}

static void merge_position(struct wf_op *op, const Wf__SpooledPosition *p)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;

    if (!wf_alert_load(op, (int64_t)p->alert, &a) || !a.service || is_of_earlier_firing(op, a.m, p))
        return;
    if (may_resume(a.m, p))
        wf_alert_go_on(op, &a);
    const char *number = number_text(op->arena, a.number);
    if (!escalates(a.m) || has_missed_restart(op, number, p) || is_refuted(op, a.m, p))
        return;
    if (p->restarted_ms > wf_mark(db, WF_MARK_RESTARTED, number, ""))
        follow_return(op, &a, p);
    if (place_of_alert(a.m) > place_of_position(p))
        return;
    wf_mark_set(db, WF_MARK_RESTARTED, number, "", p->restarted_ms);
    take_missing_steps(op, &a, p);
    if (escalates(a.m) && place_of_alert(a.m) == place_of_position(p))
        adopt_times(op, &a, p);
}

static bool is_valid(const Wf__SpooledPosition *p)
{
    return p->alert < 10 * WF_PROVISIONAL && p->began_ms > 1 && p->restarted_ms >= 0 &&
           p->restarted_ms < INT64_MAX / 2 && (p->ends_ms == 0 || p->ends_ms >= p->began_ms);
}

void wf_positions_merge(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    for (size_t i = 0; i < item->n_positions; i++) {
        Wf__SpooledPosition p = *item->positions[i];
        if (op->s->alone && wf_spooled_is_own(item)) // a new copy must not spool it again
            note_spooled(&op->s->db, op->arena, &p);
        p.began_ms = MIN(p.began_ms, wf_when(op));
        bool is_lost =
            p.alert < WF_PROVISIONAL && wf_lost_time_gave(op, "alert", p.alert, wf_when(op));
        if (is_valid(&p) && !is_lost)
            merge_position(op, &p);
        wf_arena_back(op->arena, mark);
    }
}
