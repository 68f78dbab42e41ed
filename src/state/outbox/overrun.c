// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/overrun.h"

#include <sys/param.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "domain/pager/delivery/way.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/escalation/deserted.h"
#include "state/alerts/ledger.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/held_before_schema_8.h"
#include "state/outbox/held_review.h"
#include "state/outbox/lanes.h"
#include "state/outbox/outbox.h"
#include "state/outbox/slices.h"
#include "state/outbox/waiting.h"
#include "state/outbox/waking.h"
#include "state/services/memo.h"

enum { EXCEED = -1, NO_DEADLINE = 1, NO_STEP_MS = 5 * 60 * 1000, ROWS_COMPARED = 100 };

// The rows of the contact ?1 that are in the index.
#define ASKING " WHERE contact = ?1 AND kind = 1 AND ends_at <> 0" WF_UNCLAIMED

// One contact method for which the alert waits.
struct wait {
    int64_t contact;
    wf_unix_ms until, ends_at;
    bool quiet, may_pass;
};

struct waits {
    struct wait all[WF_CONTACTS_MAX];
    size_t n;
    struct wf_ways ways; // of their person
    bool wakes;          // one of them is not quiet
};

wf_unix_ms wf_overrun_deadline(const struct wf_op *op, const struct wf_alert *a, const char *user)
{
    if (a->m->urgency == WF__URGENCY__LOW || a->m->drill || wf_is_lane(op, wf_lane_or_owner(op, a)))
        return 0;
    if (a->m->escalates_at)
        return wf_timestamp_ms(a->m->escalates_at);
    const Wf__PagedPerson *p = wf_alert_person(a->m, user);
    return p ? wf_timestamp_ms(p->paged_at) + NO_STEP_MS : 0;
}

// Returns from when a page to the user may exceed a limit.
static wf_unix_ms may_exceed_at(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t last = wf_mark(db, WF_MARK_EXCEEDED, user, "");
    wf_unix_ms at =
        wf_db_int(db, 0, "SELECT made_at FROM pages WHERE id = ?", "i", last) + WF_EXCEED_MS;

    if (at <= op->time)
        return 0;
    const Wf__Page *p = wf_outbox_read(db, op->arena, last);
    bool retried = wf_db_int(db, 0, "SELECT 1 FROM outbox WHERE page = ?", "i", last);
    return p && !retried && wf_way_lost(p) ? 0 : at;
}

// --- the contact method -------------------------------------------------------------------------

bool wf_overrun_limited(struct wf_op *op, const Wf__Contact *c, wf_unix_ms until)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = wf_contact_number(c->id);

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return false;
    bool moved = wf_mark(db, WF_MARK_LIMITED, wf_due_id(op, contact), "") != until;
    wf_mark_set(db, WF_MARK_LIMITED, wf_due_id(op, contact), "", until);
    wf_unix_ms first = wf_db_int(db, INT64_MAX,
                                 "SELECT ends_at FROM waiting INDEXED BY waiting_ends" ASKING
                                 " AND ends_at < ?2 ORDER BY ends_at",
                                 "ii", contact, until);
    if (moved || first <= NO_DEADLINE)
        wf_held_review_asked(op);
    if (first >= until)
        return false;
    if (first == EXCEED && may_exceed_at(op, c->user) <= op->time)
        return true;
    wf_db_run(db,
              WF_DUE_INSERT "SELECT ?3, alert, ?4 FROM waiting INDEXED BY waiting_ends" ASKING
                            " AND ends_at < ?2" WF_DUE_SOONER,
              "iiii", contact, until, (int64_t)WF_DUE_OVERRUN, op->time);
    wf_due_count_rows(op);
    wf_db_run(db,
              "UPDATE waiting INDEXED BY waiting_ends SET ends_at = iif(?3, ends_at + ?3, 0)" ASKING
              " AND ends_at < ?2",
              "iii", contact, until, wf_has_schema(op, WF_SCHEMA_9) ? WF_OVERRUN_ASKED : 0);
    return false;
}

static bool ends_between(struct wf_op *op, int64_t contact, int64_t first, int64_t last)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM waiting INDEXED BY waiting_ends" ASKING
                     " AND ends_at BETWEEN ?2 AND ?3",
                     "iii", contact, first, last);
}

bool wf_overrun_last_chance(struct wf_op *op, int64_t contact)
{
    if (!wf_has_schema(op, WF_SCHEMA_5))
        return false;
    return ends_between(op, contact, NO_DEADLINE, op->time) ||
           (wf_mark(&op->s->db, WF_MARK_LIMITED, wf_due_id(op, contact), "") > op->time &&
            ends_between(op, contact, WF_OVERRUN_LEAST_ASKED, WF_OVERRUN_ASKED + op->time));
}

void wf_overrun_exceed(struct wf_op *op, const Wf__Page *p)
{
    Wf__PagerRecord *r = wf_ledger_record(op, WF__PAGER_ACTION__LIMIT_EXCEEDED, 0);
    const char *user = p->user;

    wf_mark_set(&op->s->db, WF_MARK_EXCEEDED, user, "", (int64_t)p->number);
    r->alert_id = wf_alert_id(op->arena, (int64_t)p->alert);
    r->users = &user;
    r->n_users = 1;
    r->contact_id = wf_contact_id(op->arena, (int64_t)p->contact);
    wf_ledger_put(
        op, &wf_the_pager, -(int64_t)p->number, r,
        wf_arena_printf(op->arena, "%s is critical, so the page to %s by %s exceeds the rate limit",
                        r->alert_id, user, wf_enum_name(&wf__channel__descriptor, p->channel)));
}

// --- the alert ----------------------------------------------------------------------------------

static void read_waits(struct wf_op *op, int64_t alert, const char *user, struct waits *out)
{
    struct wf_db *db = &op->s->db;
    const struct wf_memo_contacts *own = wf_memo_contacts(op, user);

    *out = (struct waits){.ways = wf_ways_among(db, op->arena, user, own->all, own->n)};
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT c.id, channel, ends_at, may_pass,"
        " (SELECT n FROM marks WHERE kind = ?3 AND name = printf('%d', c.id))"
        " FROM contacts c CROSS JOIN waiting w INDEXED BY waiting_alert"
        " WHERE user = ?2 AND alert = ?1 AND contact = c.id AND w.kind = 1 ORDER BY c.id",
        "isi", alert, user, (int64_t)WF_MARK_LIMITED);
    while (out->n < WF_CONTACTS_MAX && wf_db_next(db, q)) {
        struct wait *w = &out->all[out->n++];
        w->contact = sqlite3_column_int64(q, 0);
        w->quiet = !wf_ways_wake(out->ways, (Wf__Channel)sqlite3_column_int(q, 1));
        w->ends_at = sqlite3_column_int64(q, 2);
        w->may_pass = sqlite3_column_int(q, 3);
        w->until = sqlite3_column_int64(q, 4);
        out->wakes |= !w->quiet;
    }
    wf_db_done(q);
}

// True if a page to the person has left since the alert was assigned, or is under way.
static bool has_message(struct wf_op *op, int64_t alert, const Wf__PagedPerson *who,
                        const struct waits *waits)
{
    struct wf_db *db = &op->s->db;
    bool found = false;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT p.doc, page IN (SELECT page FROM outbox) FROM contacts c"
                    " CROSS JOIN told t INDEXED BY told_to CROSS JOIN pages p ON p.id = page"
                    " WHERE user = ? AND alert = ? AND t.contact = c.id AND at >= ? AND live",
                    "sii", who->user, alert, wf_timestamp_ms(who->paged_at));

    while (!found && wf_db_next(db, q)) {
        const Wf__Page *p = wf_row_doc(db, op->arena, &wf__page__descriptor, q);
        found = p && (!waits->wakes || wf_ways_wake(waits->ways, p->channel)) &&
                (wf_way_left(p) || (sqlite3_column_int(q, 1) && !p->passed_on));
    }
    wf_db_done(q);
    return found;
}

// Reads what waits for the person. True if they depend on it for their first message.
static bool needs_message(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p,
                          struct waits *out)
{
    if (!p->rules_done_at || !wf_has_schema(op, WF_SCHEMA_4) ||
        wf_overrun_deadline(op, a, p->user) == 0)
        return false;
    read_waits(op, a->number, p->user, out);
    return out->n > 0 && !has_message(op, a->number, p, out);
}

static bool is_overrun(const struct wait *w, wf_unix_ms deadline)
{
    return (w->ends_at == 0 || w->ends_at >= WF_OVERRUN_LEAST_ASKED) && w->until > deadline;
}

// Returns the contact method that the limit would release first, if it holds all beyond the deadline.
static const struct wait *all_overrun(const struct waits *waits, wf_unix_ms deadline)
{
    const struct wait *first = NULL;

    for (const struct wait *w = waits->all; w < waits->all + waits->n; w++) {
        if (w->quiet && waits->wakes)
            continue;
        if (!is_overrun(w, deadline))
            return NULL;
        first = first && first->until <= w->until ? first : w;
    }
    return first;
}

static bool is_critical(const struct wf_alert *a)
{
    return a->m->signal->severity == WF__ALERT_SEVERITY__CRITICAL;
}

bool wf_overrun_holds(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    struct waits waits;

    return needs_message(op, a, p, &waits) &&
           all_overrun(&waits, wf_overrun_deadline(op, a, p->user)) &&
           !(is_critical(a) && may_exceed_at(op, p->user) <= op->time);
}

void wf_overrun_set_ends(struct wf_op *op, int64_t alert, int64_t contact, wf_unix_ms ends_at)
{
    wf_db_run(&op->s->db,
              "UPDATE waiting INDEXED BY waiting_alert SET ends_at = ?"
              " WHERE alert = ? AND contact = ? AND kind = 1",
              "iii", ends_at, alert, contact);
}

// The rows of the alert ?1 for the user ?2.
#define OF_PERSON                                                                                  \
    " WHERE alert = ?1 AND contact IN (SELECT id FROM contacts WHERE user = ?2) AND kind = 1"

wf_unix_ms wf_overrun_contacts_changed_at(struct wf_op *op, const char *user)
{
    const struct wf_memo_contacts *own = wf_memo_contacts(op, user);
    wf_unix_ms changed = 0;

    for (size_t i = 0; i < own->n; i++)
        changed = MAX(changed, wf_timestamp_ms(own->all[i]->updated_at));
    return changed;
}

// A row that was passed on before may now have another contact method to go to.
static void renew_passing(struct wf_op *op, int64_t alert, const char *user)
{
    wf_unix_ms changed = wf_overrun_contacts_changed_at(op, user);

    wf_db_run(&op->s->db,
              "UPDATE waiting INDEXED BY waiting_alert SET may_pass = 1" OF_PERSON
              " AND may_pass = 0 AND since < ?3",
              "isi", alert, user, changed);
}

void wf_overrun_renew(struct wf_op *op, int64_t alert)
{
    struct wf_alert a;

    if (!wf_alert_load(op, alert, &a))
        return;
    for (size_t i = 0; i < a.m->n_people; i++) {
        const char *user = a.m->people[i]->user;
        if (!a.m->people[i]->rules_done_at)
            continue;
        wf_db_run(&op->s->db,
                  "UPDATE waiting INDEXED BY waiting_alert SET ends_at = ?3" OF_PERSON
                  " AND ends_at NOT IN (?3, ?4)",
                  "isii", alert, user, wf_overrun_deadline(op, &a, user), (int64_t)EXCEED);
        if (a.m->urgency == WF__URGENCY__HIGH)
            renew_passing(op, alert, user);
    }
    op->work += 1 + (unsigned)(a.m->n_people * WF_DUE_STEP / WF_ENTRY_PEOPLE);
}

bool wf_overrun_is_outdated(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    bool outdated = false;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT user, ends_at FROM waiting INDEXED BY waiting_alert"
                                  " CROSS JOIN contacts c ON c.id = contact"
                                  " WHERE alert = ? AND kind = 1 AND ends_at <> ?",
                                  "ii", a->number, (int64_t)EXCEED);

    for (int n = 1; !outdated && wf_db_next(db, q); n++)
        outdated = n > ROWS_COMPARED ||
                   sqlite3_column_int64(q, 1) != wf_overrun_deadline(op, a, wf_db_text(q, 0));
    wf_db_done(q);
    return outdated;
}

static void decide(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    wf_unix_ms deadline = wf_overrun_deadline(op, a, p->user);
    struct waits waits;

    if (!needs_message(op, a, p, &waits))
        return;
    for (const struct wait *w = waits.all; w < waits.all + waits.n; w++) {
        const Wf__Contact *c = wf_memo_contact(op, wf_due_id(op, w->contact));
        if (c && w->may_pass && is_overrun(w, deadline))
            wf_waiting_pass_on_held(op, c);
        wf_before_schema_8_renew_row(op, a->number, w->contact, w->ends_at, w->until, deadline);
    }
    read_waits(op, a->number, p->user, &waits);
    const struct wait *held = all_overrun(&waits, deadline);
    if (!held || !is_critical(a))
        return;
    wf_unix_ms allowed = may_exceed_at(op, p->user);
    if (allowed > op->time) {
        wf_due_by(op, WF_DUE_OVERRUN, wf_due_id(op, a->number), allowed);
        return;
    }
    wf_overrun_set_ends(op, a->number, held->contact, EXCEED);
    wf_due_by(op, WF_DUE_CONTACT, wf_due_id(op, held->contact), op->time);
}

// --- timers ---

void wf_overrun_fall_due(struct wf_op *op, const char *number)
{
    struct wf_alert a;

    if (!wf_alert_load(op, wf_due_number(number), &a) || a.m->state == WF__ALERT_STATE__RESOLVED)
        return;
    for (size_t i = 0; i < a.m->n_people; i++, op->work++)
        decide(op, &a, a.m->people[i]);
    wf_deserted_unreached(op, number);
}

void wf_overrun_set_back(struct wf_op *op, int64_t by)
{
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_db_run(&op->s->db, "UPDATE waiting SET ends_at = ends_at - ? WHERE ends_at > 1", "i", by);
    wf_db_run(&op->s->db, "UPDATE marks SET n = n - ? WHERE kind IN (?, ?)", "iii", by,
              (int64_t)WF_MARK_LIMITED, (int64_t)WF_MARK_ANSWERED);
}
