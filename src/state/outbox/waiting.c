// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/waiting.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/throttle.h"
#include "domain/pager/delivery/way.h"
#include "state/core/db/batch.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/self_monitoring/owners.h"
#include "state/outbox/answered.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/failed_page.h"
#include "state/outbox/held_before_schema_8.h"
#include "state/outbox/lanes.h"
#include "state/outbox/low_urgency.h"
#include "state/outbox/notified.h"
#include "state/outbox/outbox.h"
#include "state/outbox/overrun.h"
#include "state/outbox/reply_codes.h"
#include "state/outbox/reroute.h"
#include "state/outbox/slices.h"
#include "state/outbox/stood_down.h"
#include "state/outbox/waking.h"
#include "state/services/memo.h"
#include "state/degraded/alone.h"
#include "state/degraded/covers.h"
#include "state/degraded/lost_time.h"

// A row's rank is its alert's severity, and LOW more for low urgency: the least is the worst. In the
// statements, kind 1 is an alert and 2 an update.
enum { LOW = WF_RANK_LOW, SUMMARY_SHOWN = 80, TOLD_MAX = WF_ALERT_PEOPLE_MAX * WF_CONTACTS_MAX };
_Static_assert(WF__PAGE_KIND__ALERT == 1 && WF__PAGE_KIND__UPDATE == 2, "the statements say so");

// The column may_pass. It is part of the key, so each of these is found without reading the others.
enum passing { STAYS, MAY_PASS, GOES_LAST };
_Static_assert(MAY_PASS == 1 && GOES_LAST == 2, "the statements say so");

// Before schema 7, a low-urgency alert gave way to urgent alerts only as a fallback.
static bool low_goes_last(struct wf_op *op, const Wf__Contact *c)
{
    return wf_has_schema(op, WF_SCHEMA_7) || wf_low_is_fallback(op, c);
}

static enum passing passing_if_low(struct wf_op *op, int64_t contact)
{
    return low_goes_last(op, wf_memo_contact(op, wf_due_id(op, contact))) ? GOES_LAST : STAYS;
}

int64_t wf_waiting_rank(struct wf_op *op, const Wf__Alert *m)
{
    // People learn to ignore this reminder, so it must not be the heading of a page with more in it.
    bool is_routine = m->kind == WF__ALERT_KIND__SITREP_DUE && wf_has_schema(op, WF_SCHEMA_10);

    return (int64_t)m->signal->severity + is_routine + (m->urgency == WF__URGENCY__LOW ? LOW : 0);
}

bool wf_waiting_needs(struct wf_db *db, const char *user)
{
    enum { PAGES_READ = 50 };

    return wf_db_int(
        db, 0,
        "SELECT 1 FROM contacts c WHERE user = ?1 AND (EXISTS(SELECT 1 FROM waiting"
        " WHERE contact = c.id AND kind = 1 AND rank < ?2) OR EXISTS(SELECT 1 FROM told"
        " INDEXED BY told_live WHERE live AND rank < ?2 AND page IN (SELECT id FROM pages"
        " WHERE contact = c.id AND kind = 1 ORDER BY id DESC LIMIT ?3)))",
        "sii", user, (int64_t)LOW, (int64_t)PAGES_READ);
}

static void look(struct wf_op *op, int64_t contact)
{
    wf_due_by(op, WF_DUE_CONTACT, wf_due_id(op, contact), op->time);
    op->pages = true;
}

// True if one more alert of that owner changes nothing for the contact: it is looked at when the
// minute after its last page is over, and others of the owner wait for that already. That must be no
// later than the deadline, unless it is 0.
static bool joins_others(struct wf_op *op, int64_t contact, const char *owner,
                         enum passing may_pass, wf_unix_ms deadline)
{
    // A batch remembers only the contact's last question, because any other can move the row that answered it.
    const struct wf_shared_key key = {WF_SHARED_JOINS, WF_TABLE_MARKS | WF_TABLE_WAITING, "",
                                      contact};
    struct wf_shared_read *last = wf_db_shared(&op->s->db, &key);
    int64_t asked = deadline * (GOES_LAST + 1) + may_pass;

    if (last && last->known && last->number == asked && strcmp(last->data, owner) == 0)
        return true;
    bool joins =
        !op->s->alone &&
        wf_db_int(&op->s->db, 0,
                  "SELECT 1 FROM marks m CROSS JOIN waiting w WHERE m.kind = ? AND name = ?"
                  " AND part = '' AND n > ? AND contact = ? AND w.kind = 1 AND may_pass = ?"
                  " AND owner = ? AND n <= ?" WF_UNCLAIMED " ORDER BY alert DESC",
                  "isiiisi", (int64_t)WF_MARK_RESTS, wf_due_id(op, contact), op->time, contact,
                  (int64_t)may_pass, owner, deadline != 0 ? deadline : INT64_MAX);
    if (last) {
        last->known = joins;
        last->number = asked;
        last->data = wf_arena_text(last->arena, owner);
    }
    return joins;
}

// The table had no column for the deadline.
static void add_before_schema_4(struct wf_op *op, int64_t contact, Wf__PageKind kind,
                                enum passing may_pass, const char *owner, const struct wf_alert *a,
                                const char *text, wf_unix_ms meant)
{
    wf_db_run(&op->s->db,
              "INSERT INTO waiting VALUES(?1, ?2, ?8, ?3, ?4, ?5, ?6, ?6, ?7)"
              " ON CONFLICT DO UPDATE SET rank = ?5, since = ?6, text = ?7, may_pass = ?8",
              "iisiiisi", contact, (int64_t)kind, owner, a->number, wf_waiting_rank(op, a->m),
              meant, text, (int64_t)may_pass);
}

// ends_at is the new deadline of a row that is waiting already.
#define ADD_ROW(ends_at)                                                                           \
    WF_INSERT(WF_TABLE_WAITING, "iiisiiiisi", "INSERT OR FAIL INTO waiting VALUES",                \
              "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",                                                    \
              " ON CONFLICT DO UPDATE SET rank = excluded.rank, since = excluded.since,"           \
              " text = excluded.text, may_pass = excluded.may_pass, ends_at = " ends_at)

static void add(struct wf_op *op, int64_t contact, Wf__PageKind kind, const struct wf_alert *a,
                const char *text, wf_unix_ms meant, wf_unix_ms deadline)
{
    // If the person's previous step ends just now, its page keeps its last chance: see wf_overrun_last_chance().
    // The review of held pages then gives the row the new deadline.
    static const struct wf_insert row =
        ADD_ROW("iif(ends_at = excluded.since, ends_at, excluded.ends_at)");
    static const struct wf_insert row_before_schema_9 = ADD_ROW("excluded.ends_at");
    enum passing may_pass = kind != WF__PAGE_KIND__ALERT        ? STAYS
                            : a->m->urgency != WF__URGENCY__LOW ? MAY_PASS
                                                                : passing_if_low(op, contact);
    const char *owner = wf_lane_or_owner(op, a);
    bool joins =
        kind == WF__PAGE_KIND__ALERT && joins_others(op, contact, owner, may_pass, deadline);

    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_insert(&op->s->db, wf_has_schema(op, WF_SCHEMA_9) ? &row : &row_before_schema_9,
                     contact, (int64_t)kind, (int64_t)may_pass, owner, a->number,
                     wf_waiting_rank(op, a->m), meant, meant, text, deadline);
    else
        add_before_schema_4(op, contact, kind, may_pass, owner, a, text, meant);
    if (!joins)
        look(op, contact);
}

void wf_waiting_add(struct wf_op *op, const Wf__Contact *c, const struct wf_alert *a,
                    const char *why, wf_unix_ms meant)
{
    wf_covers_check_delay(op);
    if (wf_covered(op, a->number, wf_contact_number(c->id), meant))
        wf_notified_covered(op, a->number, c->user);
    else
        add(op, wf_contact_number(c->id), WF__PAGE_KIND__ALERT, a, why, meant,
            wf_has_schema(op, WF_SCHEMA_4) ? wf_overrun_deadline(op, a, c->user) : 0);
}

void wf_waiting_again(struct wf_op *op, const Wf__Provider *p)
{
    struct wf_db *db = &op->s->db;

    wf_slices_before_all(db, NULL);
    // A page that only has the name among its words is one too many.
    wf_db_run(db,
              "INSERT OR IGNORE INTO " WF_WAITING_ROW
              " SELECT t.contact, 1, iif(rank < ?1, 1, ?5), owner, alert, rank, ?2, ?2,"
              " 'its provider has changed' FROM told t INDEXED BY told_live"
              " CROSS JOIN contacts c ON c.id = t.contact CROSS JOIN pages p ON p.id = page"
              " WHERE live AND channel = ?3 AND instr(p.doc, ?4) ORDER BY page DESC",
              "iiibi", (int64_t)LOW, op->time, (int64_t)p->channel, p->name, strlen(p->name),
              (int64_t)(wf_has_schema(op, WF_SCHEMA_7) ? GOES_LAST : STAYS));
    if (wf_due_count_rows(op) > 0)
        wf_db_run(db,
                  WF_DUE_INSERT
                  "SELECT DISTINCT ?, contact, ?2 FROM waiting WHERE since = ?2" WF_DUE_SOONER,
                  "ii", (int64_t)WF_DUE_CONTACT, op->time);
}

#define OF_USER " AND (?2 IS NULL OR contact IN (SELECT id FROM contacts WHERE user = ?2))"

static void drop(struct wf_op *op, const struct wf_alert *a, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t page = 0;

    wf_held_leave(op, a->number);
    wf_db_run(db, "DELETE FROM waiting WHERE alert = ?1 AND kind = 1" OF_USER, "is", a->number,
              user);
    while ((page = wf_db_int(db, 0,
                             "SELECT page FROM told INDEXED BY told_alive"
                             " WHERE alert = ?1 AND page > ?3 AND live" OF_USER " ORDER BY page",
                             "isi", a->number, user, page)) != 0) {
        wf_db_run(db, "UPDATE told SET live = 0 WHERE alert = ? AND page = ?", "ii", a->number,
                  page);
        wf_outbox_look(op, page);
    }
}

// An SMS rings like a page, which the end of one of Watchfire's own problems is not worth.
static int64_t channels_without_update(struct wf_op *op, const Wf__Alert *m)
{
    bool no_sms = wf_has_schema(op, WF_SCHEMA_7) && m->resolved_at && wf_is_self_alert(m);

    return wf_channels_spoken() | (int64_t)no_sms << WF__CHANNEL__SMS;
}

// Returns the number of contacts that are to hear the text.
static size_t update(struct wf_op *op, const struct wf_alert *a, const char *but, const char *text)
{
    struct wf_db *db = &op->s->db;
    int64_t told[TOLD_MAX];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(
            db,
            "WITH RECURSIVE k(n) AS (SELECT 0 UNION ALL SELECT (SELECT min(contact)"
            " FROM told WHERE alert = ?1 AND contact > n) FROM k WHERE n NOT NULL)"
            " SELECT n FROM k CROSS JOIN contacts ON id = n WHERE user <> ?3"
            " AND NOT ?4 >> channel & 1 AND EXISTS(SELECT 1 FROM told WHERE alert = ?1"
            " AND contact = k.n AND at > max(?2, coalesce((SELECT m.n FROM marks m"
            " WHERE m.kind = ?5 AND m.name = ?6 AND m.part = contacts.user), 0))) ORDER BY n",
            "iisiis", a->number, (int64_t)(op->time - WF_UPDATES_MS), but,
            channels_without_update(op, a->m), (int64_t)WF_MARK_STOOD_DOWN,
            wf_due_id(op, a->number)),
        told, wf_alert_people_max(op->s->schema) * WF_CONTACTS_MAX);

    wf_waiting_drop_updates(op, a);
    for (size_t i = 0; i < n; i++)
        add(op, told[i], WF__PAGE_KIND__UPDATE, a, text, op->time, 0);
    if (a->m->resolved_at && a->m->n_people > 0)
        wf_stood_down_forget(op, a->number);
    return n;
}

// True if the alert's contacts are left to a tick.
static bool put_off(struct wf_op *op, const struct wf_alert *a)
{
    if (a->m->n_people <= WF_WIDE_PEOPLE || op->s->people < WF_ENTRY_PEOPLE)
        return false;
    wf_due_by(op, WF_DUE_WIDE, wf_due_id(op, a->number), op->time);
    return true;
}

void wf_waiting_drop(struct wf_op *op, const struct wf_alert *a, const char *user)
{
    wf_notified_stop(op, a, user);
    if (!put_off(op, a))
        drop(op, a, user);
}

void wf_waiting_update(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                       const char *sentence)
{
    if (op->s->alone) // it sends none
        return;
    const char *but = by->kind == WF__ACTOR_KIND__USER ? by->name : "";
    const char *text =
        wf_arena_printf(op->arena, "%s: %s%s", sentence,
                        wf_arena_cut(op->arena, a->m->signal->summary, SUMMARY_SHOWN),
                        strlen(a->m->signal->summary) > SUMMARY_SHOWN ? "..." : "");
    if (put_off(op, a)) // one row for contact 0 stands for all; its owner is who need not hear
        wf_db_run(&op->s->db, "REPLACE INTO " WF_WAITING_ROW " VALUES(0, 2, 0, ?, ?, 0, 0, 0, ?)",
                  "sis", but, a->number, text);
    else
        update(op, a, but, text);
}

void wf_waiting_catch_up(struct wf_op *op, const char *alert)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;
    bool pages = false;

    if (!wf_alert_load(op, wf_due_number(alert), &a))
        return;
    size_t n = a.m->n_people;
    for (size_t i = 0; i < n; i++) // it may have come to somebody again
        pages |= a.m->people[i]->rules_done_at != NULL;
    for (size_t i = 0; pages && i < n; i++)
        if (!a.m->people[i]->rules_done_at)
            drop(op, &a, a.m->people[i]->user);
    if (!pages)
        drop(op, &a, NULL);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT owner, text FROM waiting INDEXED BY waiting_alert WHERE alert = ? AND contact = 0",
        "i", a.number);
    if (wf_db_next(db, q)) {
        const char *but = wf_arena_text(op->arena, wf_db_text(q, 0));
        const char *text = wf_arena_text(op->arena, wf_db_text(q, 1));
        wf_db_done(q);
        n = (n + update(op, &a, but, text)) / 2;
    }
    op->work += (unsigned)(n * WF_DUE_STEP / WF_ENTRY_PEOPLE);
}

void wf_waiting_drop_updates(struct wf_op *op, const struct wf_alert *a)
{
    wf_db_run(&op->s->db, "DELETE FROM waiting WHERE alert = ? AND kind = 2", "i", a->number);
}

// --- the next contact ---------------------------------------------------------------------------

static size_t next_contacts(struct wf_op *op, const char *user, int64_t contact,
                            int64_t out[WF_CONTACTS_MAX])
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all), next[WF_CONTACTS_MAX];
    struct wf_ways ways =
        wf_ways_among(&op->s->db, op->arena, user, (const Wf__Contact *const *)all, n);
    size_t found = wf_reroute_urgent(all, n, contact, ways, next);

    for (size_t i = 0; i < found; i++)
        out[i] = wf_contact_number(all[next[i]]->id);
    return found;
}

static void pass_on_urgent(struct wf_op *op, const Wf__Page *page)
{
    int64_t next[WF_CONTACTS_MAX];
    size_t n = next_contacts(op, page->user, (int64_t)page->contact, next);

    for (size_t i = 0; i < n; i++) {
        if (wf_failed_page_pass(op, page, WF_JOB_PASS_URGENT, next[i], MAY_PASS))
            look(op, next[i]);
        wf_before_schema_8_passed_to(op, page, next[i]);
    }
}

// Gives the page's low-urgency alerts to that contact, unless it is 0.
static void pass_on_low(struct wf_op *op, const Wf__Page *page, int64_t contact, enum wf_job job)
{
    if (contact != 0 && wf_failed_page_pass(op, page, job, contact, passing_if_low(op, contact)))
        look(op, contact);
}

void wf_waiting_pass_on(struct wf_op *op, const Wf__Page *page)
{
    if (wf_slices_apply_to_failed(op, page)) // its first alert decides where low-urgency alerts go
        wf_slices_before_alert(op, (int64_t)page->alert);
    else
        wf_slices_before_page(op, page);
    pass_on_urgent(op, page);
    wf_schema_7_page_failed(op, page);
    if (!wf_has_schema(op, WF_SCHEMA_5) || !wf_page_has_low_urgency(&op->s->db, page))
        return;
    pass_on_low(op, page, wf_reroute_low_urgency(op, page, page->passed_on), WF_JOB_PASS_OWN);
    if (wf_low_is_fallback(op, wf_memo_contact(op, wf_due_id(op, (int64_t)page->contact))))
        pass_on_low(op, page, wf_reroute_low_urgency(op, page, false), WF_JOB_PASS_LOW);
}

void wf_waiting_pass_on_held(struct wf_op *op, const Wf__Contact *c)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = wf_contact_number(c->id), next[WF_CONTACTS_MAX];
    size_t n = next_contacts(op, c->user, contact, next);

    if (n == 0 || op->dry) // a dry run could repeat this work without end
        return;
    wf_slices_before_passing(op, c->user, contact);
    for (size_t i = 0; i < n; i++) {
        wf_db_run(db,
                  "INSERT OR IGNORE INTO " WF_WAITING_ROW
                  " SELECT ?1, 1, 1, owner, alert, rank, since, ?2, text"
                  " FROM waiting x WHERE contact = ?3 AND kind = 1 AND may_pass = 1" WF_UNCLAIMED
                      WF_IS_NEWS WF_RENEW_PASSED("?4"),
                  "iiii", next[i], op->time, contact, (int64_t)wf_has_schema(op, WF_SCHEMA_7));
        if (wf_due_count_rows(op) > 0)
            look(op, next[i]);
    }
    wf_db_run(db,
              "UPDATE waiting SET may_pass = 0 WHERE contact = ? AND kind = 1 AND may_pass = "
              "1" WF_UNCLAIMED,
              "i", contact);
}

// --- pages --------------------------------------------------------------------------------------

// Which earlier pages count towards a limit: see state/outbox/lanes.h.
enum counted { ALL_PAGES, REAL_PAGES, OFFER_PAGES };

static bool is_counted(const struct wf_op *op, enum counted counted, const char *subject)
{
    if (op->s->alone && strcmp(subject, WF_SUBJECT_REPEATED) == 0)
        return false;
    return counted == OFFER_PAGES ? strcmp(subject, WF_LANE_OFFERS) == 0
                                  : counted == ALL_PAGES || !wf_is_lane(op, subject);
}

// Lists the contact's last updates, or its last pages for alerts before schema 4. A page that is over and
// was lost counts only if it is the last one, which keeps pages a minute apart.
static struct wf_sent sent_or_last(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind,
                                   enum counted counted, const char *about[WF_THROTTLE_KEPT])
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms *at = wf_arena_alloc(op->arena, WF_THROTTLE_KEPT * sizeof *at);
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc, made_at, id IN (SELECT page FROM outbox), subject"
                                  " FROM pages WHERE contact = ? AND kind = ? ORDER BY id DESC",
                                  "ii", wf_contact_number(c->id), (int64_t)kind);

    while (n < WF_THROTTLE_KEPT && wf_db_next(db, q) &&
           (at[n] = sqlite3_column_int64(q, 1)) >= op->time - WF_THROTTLE_LONGEST_MS) {
        if (!is_counted(op, counted, wf_db_text(q, 3)))
            continue;
        bool counts = n == 0 || sqlite3_column_int(q, 2);
        const Wf__Page *p = counts ? NULL : wf_row_doc(db, op->arena, &wf__page__descriptor, q);
        if (about)
            about[n] = wf_arena_text(op->arena, wf_db_text(q, 3));
        n += !p || !wf_way_lost(p);
    }
    wf_db_done(q);
    return (struct wf_sent){at, n};
}

static bool has_low_urgency(struct wf_db *db, const Wf__Page *p)
{
    return wf_db_int(db, 0, "SELECT rank FROM told WHERE alert = ? AND page = ?", "ii",
                     (int64_t)p->alert, (int64_t)p->number) > LOW;
}

// Moves the last of n pages to its place. Pages from a spool are numbered at the merge, after newer pages.
static void sort_in(wf_unix_ms *at, const char **about, size_t n)
{
    wf_unix_ms made = at[n - 1];
    const char *subject = about[n - 1];

    for (; n > 1 && at[n - 2] < made; n--) {
        at[n - 1] = at[n - 2];
        about[n - 1] = about[n - 2];
    }
    at[n - 1] = made;
    about[n - 1] = subject;
}

// Lists the contact's last pages for alerts that may have arrived. *backoff is when its failed pages
// allow the next one.
static struct wf_sent sent_to(struct wf_op *op, const Wf__Contact *c, enum counted counted,
                              bool skip_low, const char *about[WF_THROTTLE_KEPT],
                              wf_unix_ms *backoff)
{
    const Wf__PageKind kind = WF__PAGE_KIND__ALERT;
    enum { FAILED_READ = 200 };
    struct wf_db *db = &op->s->db;
    size_t n = 0, failed = 0, retried = 0, skipped = 0;

    *backoff = 0;
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return sent_or_last(op, c, kind, counted, about);
    wf_unix_ms *at = wf_arena_alloc(op->arena, WF_THROTTLE_KEPT * sizeof *at);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc, made_at, id IN (SELECT page FROM outbox), subject"
                                  " FROM pages WHERE contact = ? AND kind = ? ORDER BY id DESC",
                                  "ii", wf_contact_number(c->id), (int64_t)kind);
    while (n < WF_THROTTLE_KEPT && failed + skipped < FAILED_READ && wf_db_next(db, q) &&
           (at[n] = sqlite3_column_int64(q, 1)) >= op->time - WF_THROTTLE_LONGEST_MS) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Page *p = wf_row_doc(db, op->arena, &wf__page__descriptor, q);
        bool lost = p && wf_way_lost(p),
             skip = p && skip_low && (p->low_priority || has_low_urgency(db, p));
        wf_arena_back(op->arena, mark);
        if (skip || !is_counted(op, counted, wf_db_text(q, 3)))
            skipped++;
        else if (!lost || (sqlite3_column_int(q, 2) && ++retried > WF_RETRIED_PAGES_EXEMPT))
            about[n++] = wf_arena_text(op->arena, wf_db_text(q, 3));
        else if (++failed == WF_FAILED_PAGES_MINUTE)
            *backoff = at[n] + WF_THROTTLE_MS;
        if (n > 0 && wf_has_schema(op, WF_SCHEMA_7))
            sort_in(at, about, n);
    }
    wf_db_done(q);
    return wf_answered_since(op, c->user, (struct wf_sent){at, n});
}

// Begins a query for the first owner behind ?2 of whom an alert waits for the contact ?1.
#define NEXT_OWNER                                                                                 \
    "(SELECT min(owner) AS next FROM waiting WHERE contact = ?1 AND kind = 1 AND owner > "         \
    "?2" WF_UNCLAIMED

// Counts the services whose alerts wait, up to a storm, without reading each row. Lanes do
// not count, but set *in_lane.
static int count_services(struct wf_op *op, int64_t contact, bool fallback, bool *in_lane,
                          const char *names[WF_STORM_SERVICES + 1])
{
    static const char either[] =
        "SELECT coalesce(min(a.next, b.next), a.next, b.next) FROM " NEXT_OWNER
        " AND may_pass = 0) a, " NEXT_OWNER " AND may_pass = 1) b";
    static const char fallbacks[] = "SELECT next FROM " NEXT_OWNER " AND may_pass = 2)";
    struct wf_db *db = &op->s->db;
    const char *owner = "";
    int n = 0;

    while (n <= WF_STORM_SERVICES &&
           (owner = wf_rows_text(
                db, op->arena,
                wf_db_query(db, fallback ? fallbacks : either, "is", contact, owner))) &&
           owner[0] != '\0') {
        if (wf_is_lane(op, owner))
            *in_lane = true;
        else
            names[n++] = owner;
    }
    return n;
}

static const char *first_service(struct wf_op *op, int64_t contact)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(
        db, op->arena,
        wf_db_query(db,
                    "SELECT owner FROM waiting w WHERE contact = ?1 AND kind = 1" WF_UNCLAIMED
                    " GROUP BY owner"
                    " ORDER BY ?3 AND owner IN " WF_LANES ", min(rank) > ?2,"
                    " owner = '" WF_LANE_DRILLS "', (SELECT max(id) FROM pages"
                    " WHERE subject = w.owner AND contact = ?1), min(meant_at), owner",
                    "iii", contact, (int64_t)LOW, (int64_t)wf_has_schema(op, WF_SCHEMA_5)));
}

// The rows of contact ?1 and kind ?2 that a page is about, the worst first. ?3: one service's, or "".
#define BUNDLE                                                                                     \
    " FROM waiting WHERE contact = ?1 AND kind = ?2 AND ?3 IN ('', owner)" WF_UNCLAIMED            \
    " ORDER BY rank, alert"

void wf_waiting_lead(struct wf_op *op, Wf__Page *p, sqlite3_stmt *q, wf_unix_ms *meant)
{
    if (wf_db_next(&op->s->db, q)) {
        p->alert = (uint64_t)sqlite3_column_int64(q, 0);
        p->text = wf_arena_text(op->arena, wf_db_text(q, 1));
        if (sqlite3_column_int64(q, 2) > *meant)
            *meant = sqlite3_column_int64(q, 2);
    }
    wf_db_done(q);
}

// The page is about the worst of these rows. *meant is when it could have left.
static void lead_with_worst(struct wf_op *op, Wf__Page *p, const char *service, wf_unix_ms *meant)
{
    sqlite3_stmt *q = wf_db_query(&op->s->db, "SELECT alert, text, meant_at" BUNDLE " LIMIT 1",
                                  "iis", (int64_t)p->contact, (int64_t)p->kind, service);

    wf_waiting_lead(op, p, q, meant);
}

// Moves the alerts of a new page from `waiting` to `told`.
static void take_alerts(struct wf_op *op, Wf__Page *p, const char *service)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = (int64_t)p->contact, page = (int64_t)p->number;

    wf_db_run(db,
              "INSERT INTO " WF_TOLD_ROW " SELECT alert, ?4, ?1, ?5, 1, owner, rank, since" BUNDLE
              " LIMIT ?6",
              "iisiii", contact, (int64_t)p->kind, service, page, op->time, (int64_t)WF_BUNDLE_MAX);
    p->alerts = (uint32_t)wf_due_count_rows(op);
    p->services = (uint32_t)wf_db_int(
        db, 0, "SELECT count(DISTINCT owner) FROM told WHERE page = ?", "i", page);
    p->low_priority =
        wf_has_schema(op, WF_SCHEMA_7) &&
        !wf_db_int(db, 0, "SELECT 1 FROM told WHERE page = ? AND rank < ? AND " WF_NO_PRACTICE,
                   "ii", page, (int64_t)LOW);
    wf_db_run(db,
              "DELETE FROM waiting INDEXED BY waiting_alert WHERE contact = ? AND kind = 1"
              " AND alert IN (SELECT alert FROM told WHERE page = ?)",
              "ii", contact, page);
    wf_notified_expect(op, p);
}

static void send_alerts(struct wf_op *op, const Wf__Contact *c, const char *service,
                        wf_unix_ms meant, bool exceeds)
{
    Wf__Page *p = wf_outbox_new(op, c, WF__PAGE_KIND__ALERT);
    int64_t contact = (int64_t)p->contact, page = (int64_t)p->number;

    if (!wf_slices_claim(op, p, service, &meant)) {
        lead_with_worst(op, p, service, &meant);
        take_alerts(op, p, service);
    }
    if (wf_channel_of(c->channel)->reply_codes &&
        !op->s->alone) // other nodes would give the same codes
        p->reply_code = wf_reply_code_take(op, p);
    if (strcmp(service, WF_LANE_OFFERS) != 0) // an offer may overtake alerts that are still held
        wf_held_end(op, contact, page);
    if (exceeds)
        wf_overrun_exceed(op, p);
    wf_outbox_send(op, p, service, meant);
    if (!p->passed_on && wf_reroute_at_once(op, p))
        wf_waiting_pass_on(op, p);
}

// True if the contact has a small share of a storm: this is its third page in ten minutes, and even
// the service that goes first has many alerts. With few it must not be hidden behind a noisy one.
static bool shares_a_storm(struct wf_op *op, int64_t contact, struct wf_sent sent,
                           const char *first)
{
    enum { FEW = 10 };

    return sent.n >= 2 && sent.at[1] > op->time - 10 * WF_THROTTLE_MS &&
           wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM waiting WHERE contact = ? AND kind = 1 AND may_pass IN (0, 1)"
                     " AND owner = ?" WF_UNCLAIMED " LIMIT 1 OFFSET ?",
                     "isi", contact, first, (int64_t)FEW);
}

// Returns when this server may send a page that the limits allow from that time.
static wf_unix_ms turn_of(struct wf_op *op, int64_t contact, wf_unix_ms allowed)
{
    return op->s->alone ? wf_alone_turn(op, contact, allowed) : wf_covers_wait(op, contact);
}

// Sends the offers that wait, whatever else the contact has had. Returns when to look again, or INT64_MAX.
static wf_unix_ms look_at_offers(struct wf_op *op, const Wf__Contact *c, int64_t contact)
{
    const char *about[WF_THROTTLE_KEPT];
    wf_unix_ms backoff;

    if (!wf_db_int(&op->s->db, 0,
                   "SELECT 1 FROM waiting WHERE contact = ? AND kind = 1 AND may_pass IN (0, 1)"
                   " AND owner = '" WF_LANE_OFFERS "'" WF_UNCLAIMED,
                   "i", contact))
        return INT64_MAX;
    struct wf_sent sent = sent_to(op, c, OFFER_PAGES, false, about, &backoff);
    wf_unix_ms at = wf_throttle(WF__PAGE_KIND__ALERT, c->channel, false, sent);
    at = MAX(at, backoff);
    wf_unix_ms turn = at > op->time ? at : turn_of(op, contact, at);
    if (turn > op->time)
        return turn;
    send_alerts(op, c, WF_LANE_OFFERS, MAX(at, op->due_at), false);
    return INT64_MAX;
}

// Returns when to look again; INT64_MAX: no alert waits.
static wf_unix_ms look_at_alerts(struct wf_op *op, const Wf__Contact *c, int64_t contact)
{
    const char *names[WF_STORM_SERVICES + 1], *about[WF_THROTTLE_KEPT], *quiet = NULL;
    enum counted counted = REAL_PAGES;
    bool in_lane = false;
    int services = count_services(op, contact, false, &in_lane, names);
    bool skip_low = services > 0 && low_goes_last(op, c);

    if (services == 0)
        services = count_services(op, contact, true, &in_lane, names);
    if (services == 0 && in_lane && (names[0] = first_service(op, contact))) {
        services = 1;
        counted = ALL_PAGES;
    }
    bool storm = services > WF_STORM_SERVICES;
    if (services == 0) {
        wf_held_end(op, contact, 0);
        return INT64_MAX;
    }
    wf_unix_ms backoff;
    struct wf_sent sent = sent_to(op, c, counted, skip_low, about, &backoff);
    wf_unix_ms at = wf_throttle(WF__PAGE_KIND__ALERT, c->channel, storm, sent);
    for (int i = 0; i < services && at > op->time; i++) {
        wf_unix_ms own = wf_throttle_quiet(c->channel, storm, sent, about, names[i]);
        if (own < at) {
            at = own;
            quiet = names[i];
        }
    }
    if (at > op->time && wf_has_schema(op, WF_SCHEMA_7) && !wf_channel_has_provider(op, c->channel))
        at = 0; // nothing will ring, and the next step waits for this page to fail
    at = backoff > at ? backoff : at;
    // Whichever alerts leave, this time stays until a page fails: see joins_others().
    bool rests = at > op->time && (at == backoff || (!quiet && at == sent.at[0] + WF_THROTTLE_MS));
    wf_mark_set(&op->s->db, WF_MARK_RESTS, wf_due_id(op, contact), "", rests ? at : 0);
    if (at > op->time)
        wf_held_until(op, c, at);
    bool exceeds = at > op->time && wf_overrun_limited(op, c, at);
    if (exceeds)
        at = op->s->alone ? 0 : op->time;
    if (at > op->time + WF_THROTTLE_MS)
        wf_waiting_pass_on_held(op, c);
    if (at > op->time) // a storm may be over before its limit is
        return storm && at > op->time + WF_THROTTLE_MS ? op->time + WF_THROTTLE_MS : at;
    wf_unix_ms turn = turn_of(op, contact, at);
    if (turn > op->time)
        return turn;
    const char *service = storm           ? ""
                          : quiet         ? quiet
                          : services == 1 ? names[0]
                                          : first_service(op, contact);
    if (services > 1 && (exceeds || wf_overrun_last_chance(op, contact) ||
                         (!quiet && shares_a_storm(op, contact, sent, service))))
        service = "";
    if (service)
        send_alerts(op, c, service, at > op->due_at ? at : op->due_at, exceeds);
    return op->time;
}

static wf_unix_ms look_at_updates(struct wf_op *op, const Wf__Contact *c, int64_t contact)
{
    struct wf_db *db = &op->s->db;

    if (!wf_db_int(db, 0, "SELECT 1 FROM waiting WHERE contact = ? AND kind = 2", "i", contact))
        return INT64_MAX;
    bool real =
        !wf_has_schema(op, WF_SCHEMA_5) ||
        wf_db_int(db, 0,
                  "SELECT 1 FROM waiting WHERE contact = ? AND kind = 2 AND owner NOT IN " WF_LANES,
                  "i", contact);
    wf_unix_ms at = wf_throttle(
        WF__PAGE_KIND__UPDATE, c->channel, false,
        sent_or_last(op, c, WF__PAGE_KIND__UPDATE, real ? REAL_PAGES : ALL_PAGES, NULL));
    if (at > op->time)
        return at;
    Wf__Page *p = wf_outbox_new(op, c, WF__PAGE_KIND__UPDATE);
    lead_with_worst(op, p, "", &at);
    wf_db_run(db, "DELETE FROM waiting WHERE contact = ? AND kind = 2", "i", contact);
    p->alerts = (uint32_t)wf_due_count_rows(op);
    if (p->alerts > 1)
        p->text = wf_arena_printf(op->arena, "%u alerts were acknowledged or resolved. %s",
                                  p->alerts, p->text);
    if (!c->no_updates && !op->s->alone)
        wf_outbox_send(op, p, real ? "" : WF_LANE_DRILLS, at);
    return INT64_MAX;
}

void wf_waiting_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = wf_due_number(id);
    const Wf__Contact *c = wf_memo_contact(op, id);

    if (wf_slices_delay_contact(op, contact))
        return;
    if (!c) {
        wf_held_end(op, contact, 0);
        wf_db_run(db,
                  WF_DUE_INSERT
                  "SELECT ?, alert, ? FROM waiting WHERE contact = ? AND kind = 1" WF_UNCLAIMED
                      WF_DUE_SOONER,
                  "iii",
                  (int64_t)(wf_has_schema(op, WF_SCHEMA_7) ? WF_DUE_OVERRUN : WF_DUE_UNREACHED),
                  op->time, contact);
        wf_db_run(db, "DELETE FROM waiting WHERE contact = ?" WF_UNCLAIMED, "i", contact);
        wf_due_count_rows(op);
        return;
    }
    wf_unix_ms offers = look_at_offers(op, c, contact);
    wf_unix_ms alerts = look_at_alerts(op, c, contact), updates = look_at_updates(op, c, contact);
    wf_unix_ms next = MIN(offers, MIN(alerts, updates));
    if (next != INT64_MAX)
        wf_due_by(op, WF_DUE_CONTACT, id, next);
}
