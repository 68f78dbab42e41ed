// SPDX-License-Identifier: Apache-2.0
#include "state/outages/symptom_news.h"

#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/integrations/sources.h"
#include "state/outages/cause_facts.h"
#include "state/outages/outage_counts.h"
#include "state/outages/place_holds.h"
#include "state/outages/symptom_posts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/stood_down.h"
#include "state/outbox/waiting.h"
#include "state/policies/policy.h"
#include "state/services/memo.h"
#include "state/services/service.h"

enum {
    GATHER_MS = 5000, // symptoms that come together are reported together
    OWNER_PAUSE_MS = 3 * 60 * 1000,
    OWNERS_MAX = 20,
    SERVICES_PER_TICK = 20,
    READERS_PER_TICK = 20,
    SERVICES_PER_NOTICE = 100,
    PROBLEMS_SHOWN = 3,
};

struct news {
    struct wf_op *op;
    struct wf_db *db;
    int64_t number;
    const char *id; // of its timer and its marks
    struct wf_cause_facts cause;
    const char *owners[OWNERS_MAX];
    size_t n_owners;
    wf_unix_ms since; // of a place hold: alerts that have waited since then are new
};

void wf_symptom_news_look(struct wf_op *op, int64_t cause)
{
    if (!op->s->alone)
        wf_due_by(op, WF_DUE_SYMPTOM_NEWS, wf_due_id(op, cause), op->time + GATHER_MS);
}

static bool is_being_paged(const Wf__PagedPerson *p)
{
    return p->paged_at && !p->unreachable && p->answer != WF__ANSWER__ESCALATE;
}

void wf_symptom_news_stopped(struct wf_op *op, const struct wf_alert *a, int64_t cause)
{
    for (size_t i = 0; i < a->m->n_people; i++)
        if (is_being_paged(a->m->people[i]))
            wf_db_run(&op->s->db, "REPLACE INTO symptom_readers VALUES(?, ?, ?, 1)", "iss", cause,
                      a->m->people[i]->user, a->m->service);
}

void wf_symptom_news_extended(struct wf_op *op, int64_t cause)
{
    wf_db_run(&op->s->db,
              "UPDATE symptom_counts SET unreported = (SELECT max(alert) FROM symptoms s"
              " WHERE s.cause = ?1 AND ended_at = 0 AND s.service = symptom_counts.service)"
              " WHERE cause = ?1 AND waiting > 0",
              "i", cause);
    wf_symptom_news_look(op, cause);
}

// --- new problems of a place --------------------------------------------------------------------

// Returns the first alerts that have begun to wait since the last batch, each of another service as far as there are
// any: "Queue is behind (ALT-57, push); ...; and 4 more". user NULL: of all services; else of that reader's.
static const char *new_problems(const struct news *n, const char *user)
{
    struct wf_arena *a = n->op->arena;
    struct wf_cause_facts problem;
    const char *text = "";
    int all = 0, shown = 0;
    sqlite3_stmt *q = wf_db_query(
        n->db,
        "SELECT alert, count(*) OVER () FROM symptoms WHERE cause = ?1 AND ended_at = 0"
        " AND held_at >= ?2 AND (?3 = '' OR service IN (SELECT service FROM symptom_readers"
        " WHERE cause = ?1 AND user = ?3))"
        " ORDER BY row_number() OVER (PARTITION BY service ORDER BY alert), alert LIMIT ?4",
        "iisi", n->number, n->since, user ? user : "", (int64_t)PROBLEMS_SHOWN);

    while (wf_db_next(n->db, q)) {
        all = sqlite3_column_int(q, 1);
        if (wf_cause_facts(n->db, a, sqlite3_column_int64(q, 0), &problem))
            text = wf_arena_printf(a, "%s%s%s", text, shown++ > 0 ? "; " : "", problem.title);
    }
    return all > shown && shown > 0 ? wf_arena_printf(a, "%s; and %d more", text, all - shown)
                                    : text;
}

// --- whoever has the cause ----------------------------------------------------------------------

static bool is_owner(const struct news *n, const char *user)
{
    for (size_t i = 0; i < n->n_owners; i++)
        if (strcmp(n->owners[i], user) == 0)
            return true;
    return false;
}

static void add_owner(struct news *n, const char *user)
{
    if (*user && n->n_owners < OWNERS_MAX && !is_owner(n, user))
        n->owners[n->n_owners++] = user;
}

static void find_owners(struct news *n)
{
    const Wf__Alert *m = *n->cause.maintenance ? n->cause.request : n->cause.alert;

    add_owner(n, n->cause.worker);
    if (n->cause.incident)
        add_owner(n, n->cause.incident->commander);
    for (size_t i = 0; m && i < m->n_people && !*n->cause.worker; i++)
        if (is_being_paged(m->people[i]))
            add_owner(n, m->people[i]->user);
}

static void send_to_owners(const struct news *n, const struct wf_notice *notice)
{
    for (size_t i = 0; i < n->n_owners; i++) {
        const Wf__Contact *c = wf_quiet_contact(n->op, n->owners[i]);
        if (c)
            wf_outbox_notice(n->op, c, WF__PAGE_KIND__REMINDER, "", notice);
    }
}

static int32_t count_services(const struct news *n)
{
    return (int32_t)wf_db_int(n->db, 0,
                              "SELECT count(*) FROM symptom_counts WHERE cause = ? AND waiting > 0",
                              "i", n->number);
}

// False if the last message is too recent. The timer then runs again.
static bool pause_is_over(const struct news *n, wf_unix_ms last)
{
    struct wf_op *op = n->op;

    if (last != 0 && last <= op->time && op->time < last + OWNER_PAUSE_MS) {
        wf_due_by(op, WF_DUE_SYMPTOM_NEWS, n->id, last + OWNER_PAUSE_MS);
        return false;
    }
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "", op->time);
    return true;
}

static void tell_owners(const struct news *n, const struct wf_symptom_sum *sum)
{
    struct wf_op *op = n->op;
    int64_t ever = sum->waiting + sum->recovered + sum->released + sum->elsewhere;
    wf_unix_ms last = wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "");

    if (sum->waiting == 0 || ever <= wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "alerts") ||
        !pause_is_over(n, last))
        return;
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "alerts", ever);
    send_to_owners(n,
                   WF_NOTICE(SYMPTOMS_WAITING,
                             wf_arena_printf(op->arena, "Alerts wait for %s", n->cause.id),
                             .id = n->cause.id, .text = n->cause.title,
                             .detail = wf_symptom_services(n->db, op->arena, n->number, NULL),
                             .number = (int32_t)sum->waiting, .other_number = count_services(n)));
}

// Begins the next batch of a place hold's news with its commander's message. False if none is due.
static bool begin_batch(struct news *n, const struct wf_symptom_sum *sum)
{
    wf_unix_ms last = wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "");

    n->since = wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "batch");
    if (n->since != 0) // an earlier tick had no time for all people
        return true;
    if (!wf_db_int(
            n->db, 0,
            "SELECT 1 FROM symptom_counts WHERE cause = ? AND unreported > 0 AND waiting > 0", "i",
            n->number) ||
        !pause_is_over(n, last))
        return false;
    n->since = MAX(last, 1);
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "batch", n->since);
    send_to_owners(n,
                   WF_NOTICE(PLACE_NEWS, "Alerts wait for a place", .id = n->cause.id,
                             .other_id = n->cause.place_hold->incident_id, .text = n->cause.service,
                             .detail = new_problems(n, NULL), .number = (int32_t)sum->waiting,
                             .other_number = count_services(n)));
    return true;
}

static void tell_of_recovery(const struct news *n)
{
    struct wf_op *op = n->op;
    const struct wf_place_recovery r = wf_place_recovery_at(n->db, op->arena, n->number, op->time);
    wf_unix_ms next = wf_db_int(
        n->db, 0,
        "SELECT min(recovered_at) FROM symptom_counts WHERE cause = ? AND recovered_at > ?", "ii",
        n->number, op->time - WF_PLACE_RECOVERED_MS);

    if (next != 0)
        wf_due_by(op, WF_DUE_SYMPTOM_NEWS, n->id, next + WF_PLACE_RECOVERED_MS);
    if (r.most && !wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "recovering"))
        send_to_owners(n, WF_NOTICE(PLACE_RECOVERING, "A place has mostly recovered",
                                    .id = n->cause.id, .other_id = n->cause.place_hold->incident_id,
                                    .text = n->cause.service, .number = (int32_t)r.recovered,
                                    .other_number = (int32_t)r.services));
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "recovering", r.most);
}

// Ten minutes before the symptoms of an ended cause page, its commander can still keep them waiting.
static void tell_what_is_left(struct news *n, const struct wf_symptom_sum *sum)
{
    struct wf_op *op = n->op;
    wf_unix_ms until = n->cause.row.until;

    add_owner(n, n->cause.incident->commander);
    if (op->time < until - WF_CAUSE_GRACE_MS) {
        wf_due_by(op, WF_DUE_SYMPTOM_NEWS, n->id, until - WF_CAUSE_GRACE_MS);
        return;
    }
    if (wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "left") == until)
        return;
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, "left", until);
    send_to_owners(
        n, WF_NOTICE(SYMPTOMS_LEFT, "Alerts have outlasted their cause", .id = n->cause.id,
                     .other_id = n->cause.incident->id, .text = n->cause.title,
                     .detail = wf_symptom_services(n->db, op->arena, n->number, NULL),
                     .number = (int32_t)sum->waiting, .ends_at = wf_arena_time(op->arena, until),
                     .other_number = !wf_alert_has_recovered(n->db, op->arena, n->cause.alert)));
}

// --- the symptoms' people -----------------------------------------------------------------------

// Lists the people of the first step that has any.
static void add_first_responders(const struct news *n, const char *service, int64_t alert)
{
    struct wf_op *op = n->op;
    const Wf__Alert *m = wf_alert_read(n->db, op->arena, alert);
    struct wf_chosen people = {0};

    if (!m)
        return;
    const Wf__Policy *policy = wf_policy_of(
        n->db, op->arena,
        wf_service_with_policy(n->db, op->arena, wf_memo_service(op, m->service), m->policy));
    for (size_t i = 0; i < policy->n_steps && people.n == 0; i++) {
        wf_policy_people(n->db, op->arena, policy, i, op->time, m->urgency, &people);
        wf_step_count(op, policy->steps[i], people.n);
    }
    for (size_t i = 0; i < people.n; i++)
        wf_db_run(n->db, "INSERT OR IGNORE INTO symptom_readers VALUES(?, ?, ?, 0)", "iss",
                  n->number, people.user[i], service);
}

// False if services are left for the next tick.
static bool list_readers(const struct news *n)
{
    for (int i = 0; i < SERVICES_PER_TICK; i++, n->op->work++) {
        sqlite3_stmt *q =
            wf_db_query(n->db,
                        "SELECT service, unreported FROM symptom_counts WHERE"
                        " cause = ? AND unreported > 0 AND waiting > 0 ORDER BY service",
                        "i", n->number);
        if (!wf_db_next(n->db, q))
            return true;
        const char *service = wf_arena_text(n->op->arena, wf_db_text(q, 0));
        int64_t alert = sqlite3_column_int64(q, 1);
        wf_db_done(q);
        wf_db_run(n->db, "UPDATE symptom_counts SET unreported = 0 WHERE cause = ? AND service = ?",
                  "is", n->number, service);
        add_first_responders(n, service, alert);
    }
    return false;
}

// One person's alerts that wait.
struct held {
    const char **services;
    size_t n_services;
    int32_t alerts;
    bool stopped;
};

static struct held take_held(const struct news *n, const char *user)
{
    struct wf_arena *a = n->op->arena;
    struct held h = {0};
    sqlite3_stmt *q = wf_db_query(n->db,
                                  "SELECT service, waiting, stopped FROM symptom_readers CROSS JOIN"
                                  " symptom_counts USING(cause, service) WHERE cause = ?"
                                  " AND user = ? AND waiting > 0 ORDER BY service LIMIT ?",
                                  "isi", n->number, user, (int64_t)SERVICES_PER_NOTICE);

    while (wf_db_next(n->db, q)) {
        h.services =
            wf_arena_grow(a, h.services, h.n_services++, wf_arena_text(a, wf_db_text(q, 0)));
        h.alerts += sqlite3_column_int(q, 1);
        h.stopped |= sqlite3_column_int(q, 2) != 0;
    }
    wf_db_run(n->db, "DELETE FROM symptom_readers WHERE cause = ? AND user = ?", "is", n->number,
              user);
    return h;
}

// A cause's readers are told once that their alerts wait, and once that they have stopped.
static bool is_news(const struct news *n, const char *user, bool stopped)
{
    const char *told = wf_arena_printf(n->op->arena, "user %s", user);
    const char *part = stopped ? wf_arena_printf(n->op->arena, "stopped %s", user) : told;

    if (wf_mark(n->db, WF_MARK_SYMPTOM_NEWS, n->id, part))
        return false;
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, part, 1);
    wf_mark_set(n->db, WF_MARK_SYMPTOM_NEWS, n->id, told, 1);
    return true;
}

static void tell_reader(const struct news *n, const char *user)
{
    struct wf_op *op = n->op;
    const char *problems = n->cause.place_hold ? new_problems(n, user) : NULL;
    const struct held h = take_held(n, user);
    bool stopped = h.stopped && !n->cause.ended;

    if (h.alerts == 0 || is_owner(n, user))
        return;
    // Also for alerts that stop later, of which the user is not told again.
    for (size_t i = 0; stopped && i < h.n_services; i++)
        wf_stood_down_from_symptoms(op, n->number, h.services[i], user);
    if (!problems && !n->cause.ended && !is_news(n, user, stopped))
        return;
    const Wf__Contact *c =
        stopped ? wf_quiet_contact(op, user) : wf_silent_contact_with_provider(op, user);
    if (!c)
        return;
    bool stands_down =
        stopped && !(wf_has_schema(op, WF_SCHEMA_10) && wf_waiting_needs(n->db, user));
    struct wf_notice notice = {
        .kind = stands_down ? WF__NOTICE_KIND__ALERTS_STOPPED : WF__NOTICE_KIND__ALERTS_HELD,
        .text = wf_arena_printf(op->arena, "Your alerts wait for %s", n->cause.id),
        .facts = {.user = n->cause.worker,
                  .id = n->cause.id,
                  .other_id = n->cause.incident_id,
                  .text = n->cause.title,
                  .detail = wf_service_list(n->db, op->arena, h.services, h.n_services),
                  .number = h.alerts}};
    if (problems) {
        notice.kind = stands_down ? WF__NOTICE_KIND__PLACE_ALERTS_STOPPED
                                  : WF__NOTICE_KIND__PLACE_ALERTS_HELD;
        notice.facts.text = n->cause.service;
        notice.facts.detail = problems;
    } else if (n->cause.ended) {
        notice.kind = WF__NOTICE_KIND__WAIT_EXTENDED;
        notice.facts.user = n->cause.incident->commander;
        notice.facts.ends_at = wf_arena_time(op->arena, n->cause.row.until);
    }
    Wf__Page *p = wf_outbox_new(op, c, WF__PAGE_KIND__REMINDER);
    p->held_services = h.services;
    p->n_held_services = h.n_services;
    wf_page_set_notice(op, p, &notice);
    wf_outbox_send_notice(op, p);
}

// False if people are left for the next tick.
static bool tell_readers(const struct news *n)
{
    for (int i = 0; i < READERS_PER_TICK; i++, n->op->work++) {
        const char *user = wf_rows_text(
            n->db, n->op->arena,
            wf_db_query(n->db, "SELECT user FROM symptom_readers WHERE cause = ? ORDER BY user",
                        "i", n->number));
        if (!user)
            return true;
        tell_reader(n, user);
    }
    return false;
}

// --- the timer ----------------------------------------------------------------------------------

static void forget_readers(struct wf_op *op, int64_t cause)
{
    wf_db_run(&op->s->db, "DELETE FROM symptom_readers WHERE cause = ?", "i", cause);
    wf_marks_drop(&op->s->db, WF_MARK_SYMPTOM_NEWS, wf_due_id(op, cause));
}

// Tells whoever has the cause. True if the symptoms' people are to be told as well.
static bool begin_news(struct news *n)
{
    const struct wf_cause_facts *cause = &n->cause;
    const struct wf_symptom_sum sum = wf_symptom_sum(n->db, n->number, NULL);

    if (cause->ended) {
        bool can_wait_longer = wf_has_schema(n->op, WF_SCHEMA_10) && cause->alert &&
                               cause->alert->resolved_at && cause->incident && sum.waiting > 0 &&
                               cause->row.until > n->op->time;
        if (can_wait_longer)
            tell_what_is_left(n, &sum);
        else
            forget_readers(n->op, n->number);
        return can_wait_longer && cause->row.extended_at != 0;
    }
    find_owners(n);
    if (!cause->place_hold) {
        tell_owners(n, &sum);
        return true;
    }
    tell_of_recovery(n);
    return begin_batch(n, &sum);
}

void wf_symptom_news_fall_due(struct wf_op *op, const char *number)
{
    struct news n = {.op = op, .db = &op->s->db, .number = wf_due_number(number), .id = number};

    if (!wf_cause_facts(n.db, op->arena, n.number, &n.cause))
        return;
    if (begin_news(&n) && (!list_readers(&n) || !tell_readers(&n))) {
        op->work = WF_DUE_STEP;
        wf_due_set(op, WF_DUE_SYMPTOM_NEWS, number, op->time);
        return;
    }
    if (n.cause.place_hold)
        wf_mark_set(n.db, WF_MARK_SYMPTOM_NEWS, number, "batch", 0);
    wf_symptom_posts_follow(op, &n.cause);
}

void wf_symptom_news_forget(struct wf_op *op, int64_t alert)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM symptom_counts WHERE cause = ?", "i", alert);
    if (sqlite3_changes(db->conn) == 0)
        return;
    wf_db_run(db, "DELETE FROM symptom_posts WHERE cause = ?", "i", alert);
    forget_readers(op, alert);
}
