// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/not_notified.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/delivery/contact.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/escalation/person_state.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/outbox/slices.h"

#define REASON(name) WF__NOT_NOTIFIED_REASON__##name

enum { OLD_PAGES = 100 }; // that are read beyond the present assignments

// What is known of one person's messages.
struct progress {
    bool settled; // they need no explanation
    bool notified_before;
    Wf__NotNotifiedReason reason;
    Wf__Channel channel;
    wf_unix_ms until, due;
};

static struct progress *progress_of(const Wf__Alert *m, struct progress *all, const char *user)
{
    for (size_t i = 0; i < m->n_people; i++)
        if (!all[i].settled && strcmp(m->people[i]->user, user) == 0)
            return &all[i];
    return NULL;
}

// True if the reason says when the message leaves. Of two such messages, the earlier one counts.
static bool is_timed(Wf__NotNotifiedReason reason)
{
    return reason == REASON(RATE_LIMIT) || reason == REASON(RULE_DELAY);
}

// Of several messages, the one with the best prospects gives the reason. The enum has that order.
static void offer(struct progress *p, Wf__NotNotifiedReason reason, Wf__Channel channel,
                  wf_unix_ms due, wf_unix_ms until)
{
    if (due != 0 && (p->due == 0 || due < p->due))
        p->due = due;
    bool by_time = reason == p->reason || (is_timed(reason) && is_timed(p->reason));
    if (p->reason && (by_time ? until >= p->until : reason > p->reason))
        return;
    p->reason = reason;
    p->channel = channel;
    p->until = until;
}

// Applies a row of read_pages(). True if the person needs no older page.
static bool apply_page(struct progress *p, const Wf__PagedPerson *who, const Wf__Page *page,
                       sqlite3_stmt *row)
{
    bool present = sqlite3_column_int64(row, 1) >= wf_timestamp_ms(who->paged_at);
    bool sending = page->n_attempts == 1 && !page->attempts[0]->outcome;

    if (wf_way_left(page)) {
        bool first = !p->notified_before;
        p->settled = present;
        p->notified_before = true;
        return first;
    }
    if (!sqlite3_column_int(row, 3))
        return false;
    if (sqlite3_column_int(row, 4))
        offer(p, sending ? REASON(SENDING) : REASON(PROVIDER_FAILING), page->channel,
              sqlite3_column_int64(row, 2), 0);
    else if (present)
        offer(p, REASON(UNDELIVERABLE), page->channel, 0, 0);
    return false;
}

// Reads the alert's pages, newest first, until each of `open` people has one that left. False if it gave up.
static bool read_pages(struct wf_db *db, struct wf_arena *arena, const Wf__Alert *m,
                       struct progress *all, size_t open, int *budget)
{
    wf_unix_ms oldest = INT64_MAX;
    int old = 0;

    for (size_t i = 0; i < m->n_people; i++)
        if (!all[i].settled && m->people[i]->rules_done_at && !m->people[i]->unreachable)
            oldest = MIN(oldest, wf_timestamp_ms(m->people[i]->paged_at));
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT doc, at, since, live, page IN (SELECT page FROM outbox), page"
                    " FROM told CROSS JOIN pages ON id = page WHERE alert = ?1 UNION ALL"
                    " SELECT doc, made_at, since, 1, page IN (SELECT page FROM outbox), page"
                    " FROM " WF_CLAIMS " CROSS JOIN pages ON id = page"
                    " ORDER BY page DESC",
                    "i", wf_alert_number(m->id));
    while (open > 0 && old <= OLD_PAGES && --*budget > 0 && wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(arena);
        const Wf__Page *page = wf_row_doc(db, arena, &wf__page__descriptor, q);
        struct progress *p = page ? progress_of(m, all, page->user) : NULL;
        if (p && apply_page(p, m->people[p - all], page, q))
            open--;
        old += sqlite3_column_int64(q, 1) < oldest;
        wf_arena_back(arena, mark);
    }
    wf_db_done(q);
    return old <= OLD_PAGES && *budget > 0;
}

static void read_waiting(struct wf_db *db, const Wf__Alert *m, struct progress *all)
{
    // When a critical alert may exceed the limit.
    wf_unix_ms exceeds =
        wf_db_int(db, INT64_MAX, "SELECT at FROM due WHERE kind = ? AND id = CAST(? AS TEXT)", "ii",
                  (int64_t)WF_DUE_OVERRUN, wf_alert_number(m->id));
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT user, channel, since,"
        " EXISTS(SELECT 1 FROM marks WHERE kind = ?2 AND name = printf('%d', contact)),"
        " (SELECT n FROM marks WHERE kind = ?3 AND name = printf('%d', contact))"
        " FROM waiting w INDEXED BY waiting_alert CROSS JOIN contacts c ON c.id = contact"
        " WHERE alert = ?1 AND w.kind = 1" WF_UNCLAIMED,
        "iii", wf_alert_number(m->id), (int64_t)WF_MARK_HELD, (int64_t)WF_MARK_LIMITED);

    while (wf_db_next(db, q)) {
        struct progress *p = progress_of(m, all, wf_db_text(q, 0));
        // Nothing is sent to somebody who has lost their contact methods meanwhile.
        if (p && (!m->people[p - all]->unreachable || m->people[p - all]->failing))
            offer(p, sqlite3_column_int(q, 3) ? REASON(RATE_LIMIT) : REASON(SENDING),
                  (Wf__Channel)sqlite3_column_int(q, 1), sqlite3_column_int64(q, 2),
                  MIN(sqlite3_column_int64(q, 4), exceeds));
    }
}

static void read_rules(struct wf_db *db, struct wf_arena *arena, const Wf__Alert *m,
                       const Wf__PagedPerson *who, struct progress *p)
{
    struct wf_arena_mark mark = wf_arena_here(arena);
    Wf__Contact *own[WF_CONTACTS_MAX];

    size_t n = wf_low_is_for_operators(m) ? wf_operator_contacts(db, arena, who->user, own)
                                          : wf_contacts_with_fallback(db, arena, who->user, own);
    for (size_t i = 0; i < n; i++) {
        wf_unix_ms at = wf_contact_next(own[i], m->urgency, wf_person_rules_from(who),
                                        wf_timestamp_ms(who->rules_done_at), 0);
        if (at != INT64_MAX)
            offer(p, REASON(RULE_DELAY), own[i]->channel, 0, at);
    }
    wf_arena_back(arena, mark);
}

static Wf__NotNotifiedReason why_unreachable(struct wf_db *db, struct wf_arena *arena,
                                             const Wf__Alert *m, const Wf__PagedPerson *who)
{
    if (who->failing)
        return REASON(UNDELIVERABLE);
    // The alert has started again since it came to the person, perhaps with another urgency.
    bool outdated = who->earlier && wf_schema_version(db) >= WF_SCHEMA_7 &&
                    wf_contacts_reach(db, arena, who->user, m->urgency);
    return outdated ? REASON(STOPPED) : REASON(NO_CONTACT_METHOD);
}

static Wf__NotNotified *result(struct wf_arena *arena, const struct progress *p)
{
    Wf__NotNotified *n = WF_NEW(arena, Wf__NotNotified, wf__not_notified__init);

    n->reason = p->reason;
    n->channel = p->channel;
    n->until = p->until != 0 ? wf_arena_time(arena, p->until) : NULL;
    n->due_at = p->due != 0 ? wf_arena_time(arena, p->due) : NULL;
    n->notified_before = p->notified_before;
    return n;
}

// The state notices only of those who are being paged that they have left. An alert that pages again also lists
// the people whose pages had stopped.
static void mark_leavers(struct wf_db *db, Wf__Alert *m, int *budget)
{
    for (size_t i = 0; m->state == WF__ALERT_STATE__TRIGGERED && i < m->n_people; i++)
        if (wf_person_is(m->people[i], WF_PERSON_STOPPED) && (*budget)-- > 0 &&
            !wf_user_responds(db, m->people[i]->user))
            wf_person_apply(m->people[i], WF_PERSON_ON_UNREACHABLE);
}

void wf_not_notified_fill(struct wf_db *db, struct wf_arena *arena, Wf__Alert *m, int *budget)
{
    size_t open = 0;

    if (m->shadow || m->n_people == 0 || *budget <= 0)
        return;
    // A degraded node's copy has neither the log nor the pages of resolved alerts.
    if (m->state == WF__ALERT_STATE__RESOLVED &&
        !wf_db_int(db, 0, "SELECT 1 FROM ledger WHERE subject = ?", "i", wf_alert_number(m->id)))
        return;
    mark_leavers(db, m, budget);
    struct progress *all = wf_arena_calloc(arena, m->n_people, sizeof *all);
    for (size_t i = 0; i < m->n_people; i++) {
        all[i].settled = m->people[i]->answer || !m->people[i]->paged_at;
        open += !all[i].settled;
    }
    *budget -= (int)open;
    bool complete = open > 0 && read_pages(db, arena, m, all, open, budget);
    if (open == 0 || *budget <= 0)
        return;
    read_waiting(db, m, all);
    for (size_t i = 0; i < m->n_people; i++) {
        Wf__PagedPerson *who = m->people[i];
        struct progress *p = &all[i];
        if (p->settled)
            continue;
        if (who->rules_done_at && who->pending && !who->unreachable)
            read_rules(db, arena, m, who, p);
        if (who->unreachable)
            offer(p, why_unreachable(db, arena, m, who), 0, 0, 0);
        if (!who->rules_done_at && complete)
            offer(p, REASON(STOPPED), 0, 0, 0);
        if (p->reason && (who->rules_done_at || !p->notified_before))
            who->not_notified = result(arena, p);
    }
}
