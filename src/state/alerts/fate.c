// SPDX-License-Identifier: Apache-2.0
// wf_alert_fate(): what has become of the pages to one person.
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/reroute.h"
#include "state/outbox/waking.h"

struct tally {
    enum wf_pages_fate fate;
    // From schema 7, a contact method that has failed stays so until a page arrives. Otherwise each further
    // notification rule would hold the step for another two minutes.
    bool remembers;
    int64_t failed[WF_CONTACTS_MAX];
    size_t n_failed;
};

static bool has_failed(const struct tally *t, int64_t contact)
{
    for (size_t i = 0; i < t->n_failed; i++)
        if (t->failed[i] == contact)
            return true;
    return false;
}

static void note_failure(struct tally *t, int64_t contact)
{
    if (t->remembers && !has_failed(t, contact) && t->n_failed < WF_CONTACTS_MAX)
        t->failed[t->n_failed++] = contact;
}

// Counts a page that is still being tried, or has yet to leave.
static void note_pending(struct tally *t, bool failing)
{
    t->fate = failing && t->fate != WF_FATE_OPEN ? WF_FATE_FAILING : WF_FATE_OPEN;
}

// Counts a page that has not arrived.
static void note_page(struct wf_db *db, struct tally *t, const Wf__Page *p, wf_unix_ms now)
{
    int64_t page = (int64_t)p->number, contact = (int64_t)p->contact;
    bool over = !wf_db_int(db, 0, "SELECT 1 FROM outbox WHERE page = ?", "i", page);
    bool failing =
        over || (p->passed_on && wf_db_int(db, 0, "SELECT made_at FROM pages WHERE id = ?", "i",
                                           page) <= now - WF_FAILING_MS);

    if (failing)
        note_failure(t, contact);
    if (!over)
        note_pending(t, failing || has_failed(t, contact));
}

enum wf_pages_fate wf_alert_fate(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                 const Wf__PagedPerson *who, wf_unix_ms now)
{
    struct tally t = {.fate = WF_FATE_FAILED, .remembers = wf_schema_version(db) >= WF_SCHEMA_7};
    struct wf_ways ways = {.waking = WF_WAKING_NEVER};
    int64_t alert = wf_alert_number(m->id), page = 0, next, ignored = 0;

    if (!t.remembers)
        ignored = wf_reroute_ignored_channels(db, a, alert, who->user);
    else if (m->urgency == WF__URGENCY__HIGH)
        ways = wf_ways_of(db, a, who->user);
    if (ways.waking != WF_WAKING_NEVER)
        ignored = ways.too_quiet;
    while ((next = wf_db_int(db, 0,
                             "SELECT page FROM told INDEXED BY told_alive"
                             " CROSS JOIN contacts c ON c.id = contact"
                             " WHERE alert = ? AND page > ? AND live AND user = ? AND at >= ?"
                             " AND NOT ? >> channel & 1 ORDER BY page",
                             "iisii", alert, page, who->user, wf_timestamp_ms(who->paged_at),
                             ignored)) != 0) {
        page = next;
        const Wf__Page *p = wf_outbox_read(db, a, page);
        if (p && wf_way_arrived(p))
            return WF_FATE_ARRIVED;
        if (p)
            note_page(db, &t, p, now);
        else
            note_pending(&t, false);
    }
    // Without a page, one is still to come, unless nothing is left to send it to.
    if (page == 0 && !(ways.waking == WF_WAKING_LOST && who->rules_done_at))
        return WF_FATE_OPEN;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT contact FROM waiting CROSS JOIN contacts c ON c.id = contact"
                    " WHERE alert = ? AND user = ? AND NOT ? >> channel & 1",
                    "isi", alert, who->user, ignored);
    while (wf_db_next(db, q))
        note_pending(&t, has_failed(&t, sqlite3_column_int64(q, 0)));
    return t.fate;
}
