// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/slices.h"

#include <sys/param.h>

#include "base/limits/delivery.h"
#include "base/limits/state.h"
#include "domain/pager/cluster_settings.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/outbox/failed_page.h"
#include "state/outbox/lanes.h"
#include "state/outbox/notified.h"
#include "state/outbox/waiting.h"

// The rows of the contact ?1 that the page ?2 has claimed; and the same in the order of their alerts.
#define IS_CLAIMED       " WHERE contact = ?1 AND kind = 1" WF_CLAIMED_BY("?2")
#define CLAIMED          " FROM waiting" IS_CLAIMED
#define CLAIMED_BY_ALERT " FROM waiting INDEXED BY waiting_alert" IS_CLAIMED
// The rows of the contact ?1 that wait for a page about the service ?2, or about all.
#define WAITS " WHERE contact = ?1 AND kind = 1 AND ?2 IN ('', owner)" WF_UNCLAIMED

// The column `accepted` has the enum wf_job, plus 8 times the contact method to which alerts are passed.
#define JOBS      "SELECT page, contact, user, at, next, accepted % 8, id FROM slices"
#define OF_FAILED " WHERE accepted > 1"
#define FINISHED                                                                                   \
    INT64_MAX // in the column next, which has the first alert that may still need the job

_Static_assert(WF_JOB_ACCEPT == 1 && WF_JOB_TELL < 8, "the statements say so");

enum { MOVED_AT_ONCE = 10 }; // of a new page's alerts. Replaying old logs depends on this number

static int64_t slice_size(const struct wf_op *op)
{
    return op->s->slicing.alerts > 0 ? op->s->slicing.alerts : WF_SLICE_ALERTS;
}

// Tests compare runs with tiny slices and without any. There, a failed page's jobs must take no time.
static bool is_compared(const struct wf_op *op)
{
    return op->s->slicing.alerts > 0;
}

// The pause leaves the rest of this tick to other timers.
static void continue_later(struct wf_op *op)
{
    int64_t pause = MAX(1, op->s->slicing.pause_ms);

    if (is_compared(op) && wf_db_int(&op->s->db, 0, "SELECT 1 FROM slices" OF_FAILED, ""))
        pause = 0;
    wf_due_by(op, WF_DUE_SLICE, "", op->time + pause);
}

// --- jobs ---

static bool queue(struct wf_op *op, const Wf__Page *p, bool accepted)
{
    continue_later(op);
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO slices VALUES(NULL, ?, ?, ?, ?, ?, 0)", "iiisi",
              (int64_t)p->number, (int64_t)accepted, (int64_t)p->contact, p->user, op->time);
    return sqlite3_changes(op->s->db.conn) > 0;
}

// The slice has all of the job's remaining alerts. Its user lasts until the query moves on.
static struct wf_slice rest_of(sqlite3_stmt *job)
{
    return (struct wf_slice){.page = sqlite3_column_int64(job, 0),
                             .contact = sqlite3_column_int64(job, 1),
                             .user = wf_db_text(job, 2),
                             .at = sqlite3_column_int64(job, 3),
                             .first = sqlite3_column_int64(job, 4),
                             .last = FINISHED - 1};
}

static enum wf_job kind_of(sqlite3_stmt *job)
{
    return (enum wf_job)sqlite3_column_int(job, 5);
}

static bool move_claimed(struct wf_db *db, const struct wf_slice *s)
{
    wf_db_run(db,
              "INSERT INTO told(alert, page, contact, at, live, owner, rank, since, step)"
              " SELECT alert, ?2, ?1, ?5, 1, owner, ~rank, since,"
              " (SELECT step FROM paged WHERE alert = waiting.alert AND user = ?6)" CLAIMED_BY_ALERT
              " AND alert BETWEEN ?3 AND ?4",
              "iiiiis", s->contact, s->page, s->first, s->last, s->at, s->user);
    if (sqlite3_changes(db->conn) == 0)
        return false;
    wf_db_run(db, "DELETE" CLAIMED_BY_ALERT " AND alert BETWEEN ?3 AND ?4", "iiii", s->contact,
              s->page, s->first, s->last);
    return true;
}

// True if anything was left to do.
static bool run(struct wf_db *db, const struct wf_slice *s, enum wf_job job)
{
    return job == WF_JOB_MOVE     ? move_claimed(db, s)
           : job == WF_JOB_ACCEPT ? wf_notified_slice(db, s)
                                  : wf_failed_page_slice(db, s, job);
}

// Runs the user's jobs, or everybody's, for the alerts from first to last. Returns how many had work.
// It sets no timers, because a timer that loads its alert would be set again.
static unsigned catch_up(struct wf_db *db, const char *user, int64_t first, int64_t last)
{
    unsigned worked = 0;
    sqlite3_stmt *job = wf_db_query(
        db, JOBS " WHERE next <= ?2 AND (?1 IS NULL OR user = ?1) ORDER BY id", "si", user, last);

    while (wf_db_next(db, job)) {
        struct wf_slice s = rest_of(job);
        s.first = MAX(s.first, first);
        s.last = last;
        worked += kind_of(job) != WF_JOB_TELL && run(db, &s, kind_of(job));
    }
    return worked;
}

// These return the first alert after the next slice of the page's claimed or moved rows, or FINISHED.
static int64_t claimed_end(struct wf_op *op, const struct wf_slice *rest)
{
    return wf_db_int(&op->s->db, FINISHED,
                     "SELECT alert" CLAIMED_BY_ALERT
                     " AND alert >= ?3 ORDER BY alert LIMIT 1 OFFSET ?4",
                     "iiii", rest->contact, rest->page, rest->first, slice_size(op));
}

static int64_t moved_end(struct wf_op *op, const struct wf_slice *rest)
{
    return wf_db_int(&op->s->db, FINISHED,
                     "SELECT alert FROM told INDEXED BY told_page WHERE page = ?"
                     " AND alert >= ? ORDER BY alert LIMIT 1 OFFSET ?",
                     "iii", rest->page, rest->first, slice_size(op));
}

// A failed page's job overtakes the page's first job, so its slice has both kinds of rows.
static int64_t slice_end(struct wf_op *op, const struct wf_slice *rest, enum wf_job job)
{
    struct wf_slice own = *rest;

    if (job <= WF_JOB_ACCEPT)
        return job == WF_JOB_MOVE ? claimed_end(op, rest) : moved_end(op, rest);
    own.contact =
        wf_db_int(&op->s->db, 0, "SELECT contact FROM slices WHERE page = ? AND accepted = 0", "i",
                  rest->page);
    int64_t moved = moved_end(op, rest),
            claimed = own.contact != 0 ? claimed_end(op, &own) : FINISHED;
    return MIN(moved, claimed);
}

static void finish(struct wf_op *op, const struct wf_slice *last, enum wf_job job)
{
    if (job == WF_JOB_ACCEPT)
        wf_notified_after_slices(op, last);
    else if (job != WF_JOB_MOVE && job != WF_JOB_TELL)
        wf_due_by(op, WF_DUE_CONTACT, wf_due_id(op, last->contact), op->time);
}

// Returns a query whose current row is the next job, or NULL. Passing alerts on comes first.
static sqlite3_stmt *next_job(struct wf_db *db)
{
    sqlite3_stmt *job = wf_db_query(db, JOBS OF_FAILED " ORDER BY contact = 0, id", "");

    if (wf_db_next(db, job))
        return job;
    job = wf_db_query(db, JOBS " ORDER BY id", "");
    return wf_db_next(db, job) ? job : NULL;
}

void wf_slices_fall_due(struct wf_op *op, const char *unused)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *row = next_job(db);

    (void)unused;
    if (!row)
        return;
    struct wf_slice s = rest_of(row);
    enum wf_job job = kind_of(row);
    int64_t id = sqlite3_column_int64(row, 6);
    s.user = wf_arena_text(op->arena, s.user);
    wf_db_done(row);
    int64_t next = slice_end(op, &s, job);
    s.last = next - 1;
    if (job > WF_JOB_ACCEPT)
        catch_up(db, s.user, s.first, s.last);
    if (job <= WF_JOB_ACCEPT || job == WF_JOB_TELL)
        run(db, &s, job);
    if (next != FINISHED)
        wf_db_run(db, "UPDATE slices SET next = ? WHERE id = ?", "ii", next, id);
    else
        wf_db_run(db, "DELETE FROM slices WHERE id = ?", "i", id);
    continue_later(op);
    if (next == FINISHED)
        finish(op, &s, job);
}

void wf_slices_drain(struct wf_op *op)
{
    while (wf_has_schema(op, WF_SCHEMA_7) && wf_db_int(&op->s->db, 0, "SELECT 1 FROM slices", ""))
        wf_slices_fall_due(op, "");
}

// --- running jobs early ---

void wf_slices_before_all(struct wf_db *db, const char *user)
{
    if (wf_schema_version(db) < WF_SCHEMA_7)
        return;
    catch_up(db, user, 0, FINISHED - 1);
    sqlite3_stmt *job =
        wf_db_query(db, JOBS " WHERE accepted = ?2 AND (?1 IS NULL OR user = ?1) ORDER BY id", "si",
                    user, (int64_t)WF_JOB_TELL);
    while (wf_db_next(db, job)) {
        struct wf_slice rest = rest_of(job);
        run(db, &rest, WF_JOB_TELL);
    }
    wf_db_run(db, "UPDATE slices SET next = ?2 WHERE ?1 IS NULL OR user = ?1", "si", user,
              FINISHED);
}

void wf_slices_before_alert(struct wf_op *op, int64_t alert)
{
    // No real command: query/actions/trial.h runs checks on a reader, which cannot write.
    bool only_checks = op->dry && !op->undo && !op->cmd->caller;

    if (!wf_has_schema(op, WF_SCHEMA_7) || only_checks)
        return;
    unsigned jobs = catch_up(&op->s->db, NULL, alert, alert);
    // Tests compare runs with tiny slices and without any, so their ticks must end after the same timers.
    if (slice_size(op) == WF_SLICE_ALERTS)
        op->work += jobs;
}

// Runs the user's jobs for the alerts that the query lists, or for all if those are many.
static void catch_up_listed(struct wf_db *db, const char *user, sqlite3_stmt *q)
{
    int64_t alerts[WF_SLICE_ALERTS + 1];
    size_t n = wf_rows_numbers(db, q, alerts, WF_SLICE_ALERTS + 1);

    if (n > WF_SLICE_ALERTS)
        wf_slices_before_all(db, user);
    else
        for (size_t i = 0; i < n; i++)
            catch_up(db, user, alerts[i], alerts[i]);
}

static bool has_jobs(struct wf_op *op, const char *user)
{
    return wf_has_schema(op, WF_SCHEMA_7) &&
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM slices WHERE user = ? AND next < ?", "si", user,
                     FINISHED);
}

void wf_slices_before_page(struct wf_op *op, const Wf__Page *p)
{
    struct wf_db *db = &op->s->db;

    if (!has_jobs(op, p->user))
        return;
    if (p->kind == WF__PAGE_KIND__ALERT && p->alerts > slice_size(op))
        wf_slices_before_all(db, p->user);
    else
        catch_up_listed(
            db, p->user,
            wf_db_query(db, "SELECT alert FROM told WHERE page = ?", "i", (int64_t)p->number));
}

void wf_slices_before_next(struct wf_op *op, const Wf__Page *p, int64_t n)
{
    struct wf_db *db = &op->s->db;

    if (p->alerts > slice_size(op) && has_jobs(op, p->user))
        catch_up_listed(db, p->user,
                        wf_db_query(db, "SELECT alert" CLAIMED_BY_ALERT " ORDER BY alert LIMIT ?3",
                                    "iii", (int64_t)p->contact, (int64_t)p->number, n));
}

// Returns when the oldest unfinished job began that passes alerts to the contact method, or 0.
static wf_unix_ms passing_since(struct wf_op *op, int64_t contact)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return 0;
    return wf_db_int(&op->s->db, 0,
                     "SELECT min(at) FROM slices" OF_FAILED " AND contact = ? AND next < ?", "ii",
                     contact, FINISHED);
}

void wf_slices_before_passing(struct wf_op *op, const char *user, int64_t contact)
{
    struct wf_db *db = &op->s->db;

    if (passing_since(op, contact) != 0)
        wf_slices_before_all(db, user);
    if (has_jobs(op, user))
        catch_up_listed(db, user,
                        wf_db_query(db,
                                    "SELECT alert FROM waiting WHERE contact = ? AND kind = 1"
                                    " AND may_pass = 1" WF_UNCLAIMED,
                                    "i", contact));
}

// --- large pages ---

#define CLAIM "UPDATE OR FAIL waiting SET rank = ~rank, meant_at = ?3" WAITS

// Claims the page's rows: the worst, if more wait than one page holds.
static void claim(struct wf_op *op, Wf__Page *p, const char *service, wf_unix_ms *meant)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = (int64_t)p->contact, page = (int64_t)p->number, worst = 0, n = 0;
    // ORDER BY rank, alert would cost half as much again.
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT min(rank << 48 | alert) % (1 << 48), count(*) FROM waiting" WAITS,
                    "is", contact, service);

    while (wf_db_next(db, q)) {
        worst = sqlite3_column_int64(q, 0);
        n = sqlite3_column_int64(q, 1);
    }
    q = wf_db_query(db,
                    "SELECT alert, text, meant_at FROM waiting INDEXED BY waiting_alert"
                    " WHERE alert = ? AND contact = ? AND kind = 1",
                    "ii", worst, contact);
    wf_waiting_lead(op, p, q, meant);
    if (n <= WF_BUNDLE_MAX)
        wf_db_run(db, CLAIM, "isi", contact, service, page);
    else
        wf_db_run(db,
                  CLAIM " AND alert IN (SELECT alert FROM waiting" WAITS
                        " ORDER BY rank, alert LIMIT ?4)",
                  "isii", contact, service, page, (int64_t)WF_BUNDLE_MAX);
    p->alerts = (uint32_t)wf_due_count_rows(op);
}

// Moves the rows that are looked up in `told` at once: self-monitoring alerts, which may be rerouted; alerts
// without a service, whose senders watch them; and the alerts that the message and its link's page name.
static void move_first(struct wf_op *op, const Wf__Page *p)
{
    static const char *const owners[][2] = {{WF_OWNERS_SERVICE, WF_OWNERS_SERVICE}, {"@", "@~"}};
    struct wf_db *db = &op->s->db;

    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++)
        catch_up_listed(
            db, p->user,
            wf_db_query(db,
                        "SELECT alert" CLAIMED " AND may_pass IN (0, 1, 2)"
                        " AND owner BETWEEN ?3 AND ?4 ORDER BY owner DESC, alert LIMIT ?5",
                        "iissi", (int64_t)p->contact, (int64_t)p->number, owners[i][0],
                        owners[i][1], (int64_t)WF_DUE_STEP));
    wf_slices_before_next(op, p, MIN(MOVED_AT_ONCE, slice_size(op)));
    catch_up(db, p->user, (int64_t)p->alert, (int64_t)p->alert);
}

bool wf_slices_claim(struct wf_op *op, Wf__Page *p, const char *service, wf_unix_ms *meant)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = (int64_t)p->contact, page = (int64_t)p->number;

    if (!wf_has_schema(op, WF_SCHEMA_7) || op->s->alone ||
        !wf_db_int(db, 0, "SELECT 1 FROM waiting" WAITS " LIMIT 1 OFFSET ?3", "isi", contact,
                   service, slice_size(op)))
        return false;
    claim(op, p, service, meant);
    p->services = *service ? 1
                           : (uint32_t)wf_db_int(db, 0, "SELECT count(DISTINCT owner)" CLAIMED,
                                                 "ii", contact, page);
    p->low_priority = !wf_db_int(db, 0, "SELECT 1" CLAIMED " AND ~rank < ?3 AND " WF_NO_PRACTICE,
                                 "iii", contact, page, (int64_t)WF_RANK_LOW);
    queue(op, p, false);
    move_first(op, p);
    return true;
}

bool wf_slices_has_claims(struct wf_db *db, const Wf__Page *p)
{
    return p->alerts > 1 &&
           wf_db_int(db, 0, "SELECT 1" CLAIMED, "ii", (int64_t)p->contact, (int64_t)p->number);
}

bool wf_page_wanted_before(struct wf_db *db, const Wf__Page *p, wf_unix_ms at)
{
    return wf_db_int(db, 0, "SELECT 1 FROM told WHERE page = ? AND since < ?", "ii",
                     (int64_t)p->number, at) ||
           (p->alerts > 1 && wf_db_int(db, 0, "SELECT 1" CLAIMED " AND since < ?3", "iii",
                                       (int64_t)p->contact, (int64_t)p->number, at));
}

bool wf_slices_apply_to(const struct wf_op *op, const Wf__Page *p)
{
    return wf_has_schema(op, WF_SCHEMA_7) && !op->s->alone && !op->spooled &&
           p->alerts > slice_size(op);
}

bool wf_slices_accept(struct wf_op *op, const Wf__Page *p)
{
    return queue(op, p, true);
}

// --- failed pages ---

bool wf_slices_apply_to_failed(const struct wf_op *op, const Wf__Page *p)
{
    return wf_has_schema(op, WF_SCHEMA_9) && wf_slices_apply_to(op, p);
}

void wf_slices_fail(struct wf_op *op, const Wf__Page *p, enum wf_job job, int64_t contact,
                    wf_unix_ms at)
{
    wf_db_run(&op->s->db,
              "INSERT INTO slices VALUES(NULL, ?1, ?2 + 8 * ?3, ?3, ?4, ?5, 0)"
              " ON CONFLICT DO UPDATE SET next = 0, at = min(at, ?5)",
              "iiisi", (int64_t)p->number, (int64_t)job, contact, p->user, at);
    continue_later(op);
}

bool wf_page_has_low_urgency(struct wf_db *db, const Wf__Page *p)
{
    return wf_db_int(db, 0, "SELECT 1 FROM told WHERE page = ? AND rank > ?", "ii",
                     (int64_t)p->number, (int64_t)WF_RANK_LOW) ||
           (p->alerts > 1 &&
            wf_db_int(db, 0, "SELECT 1" CLAIMED " AND ~rank > ?3", "iii", (int64_t)p->contact,
                      (int64_t)p->number, (int64_t)WF_RANK_LOW));
}

bool wf_slices_delay_contact(struct wf_op *op, int64_t contact)
{
    wf_unix_ms since = passing_since(op, contact);

    if (since != 0 && op->time < since + WF_PASS_ON_MS && !is_compared(op)) {
        wf_due_by(op, WF_DUE_CONTACT, wf_due_id(op, contact), since + WF_PASS_ON_MS);
        return true;
    }
    for (; since != 0; since = passing_since(op, contact))
        wf_slices_fall_due(op, "");
    return false;
}
