// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/waking.h"

#include <sys/param.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/escalation/person_state.h"
#include "state/contact_methods/contacts.h"

// The parts of a user's mark: they have had more than email; they have had more than chat.
#define HAD_MORE  ""
#define HAD_PHONE "phone"

static enum wf_loudness chat_loudness(struct wf_db *db)
{
    return wf_schema_version(db) >= WF_SCHEMA_8 ? WF_BY_CHAT : WF_BY_PHONE;
}

static enum wf_loudness loudness_of(struct wf_db *db, const Wf__Contact *c)
{
    const struct wf_channel_info *channel = wf_channel_of(c->channel);

    if (channel->quiet || !wf_contacts_have_rule(&c, 1, WF__URGENCY__HIGH))
        return WF_BY_EMAIL;
    return channel->workplace ? chat_loudness(db) : WF_BY_PHONE;
}

static const char *subject_of(struct wf_arena *a, const char *user)
{
    return wf_arena_printf(a, WF_SUBJECT_WAKING " %s", user);
}

static enum wf_loudness loudest_so_far(struct wf_db *db, const char *subject)
{
    if (wf_mark(db, WF_MARK_WORKED, subject, HAD_MORE) == 0)
        return WF_BY_EMAIL;
    return wf_mark(db, WF_MARK_WORKED, subject, HAD_PHONE) != 0 ? WF_BY_PHONE : chat_loudness(db);
}

struct wf_ways wf_ways_among(struct wf_db *db, struct wf_arena *a, const char *user,
                             const Wf__Contact *const *all, size_t n)
{
    enum wf_loudness present = WF_BY_EMAIL;
    bool has_chat = false;

    for (size_t i = 0; i < n; i++) {
        enum wf_loudness own = loudness_of(db, all[i]);
        present = MAX(present, own);
        has_chat |= wf_channel_of(all[i]->channel)->workplace;
    }
    enum wf_loudness past =
        present < WF_BY_PHONE ? loudest_so_far(db, subject_of(a, user)) : present;
    struct wf_ways ways = {.loudest = MAX(present, past), .too_quiet = wf_channels_quiet()};
    if (ways.loudest > WF_BY_EMAIL)
        ways.waking = present == ways.loudest ? WF_WAKING_PRESENT : WF_WAKING_LOST;
    if (has_chat && chat_loudness(db) < ways.loudest)
        ways.too_quiet |= wf_channels_workplace();
    return ways;
}

struct wf_ways wf_ways_of(struct wf_db *db, struct wf_arena *a, const char *user)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(db, a, user, all);
    struct wf_ways ways = wf_ways_among(db, a, user, (const Wf__Contact *const *)all, n);

    wf_arena_back(a, mark);
    return ways;
}

static void note(struct wf_op *op, const Wf__Contact *c)
{
    struct wf_db *db = &op->s->db;
    enum wf_loudness loudness = c && c->verified && !c->disabled ? loudness_of(db, c) : WF_BY_EMAIL;

    if (loudness > WF_BY_EMAIL)
        wf_mark_set(db, WF_MARK_WORKED, subject_of(op->arena, c->user), HAD_MORE, 1);
    if (loudness == WF_BY_PHONE && wf_has_schema(op, WF_SCHEMA_8))
        wf_mark_set(db, WF_MARK_WORKED, subject_of(op->arena, c->user), HAD_PHONE, 1);
}

void wf_waking_note(struct wf_op *op, const Wf__Contact *c)
{
    if (wf_has_schema(op, WF_SCHEMA_8)) // the stored version may be older than HAD_PHONE
        note(op, wf_contact_read(&op->s->db, op->arena, wf_contact_number(c->id)));
    if (wf_has_schema(op, WF_SCHEMA_7))
        note(op, c);
}

static bool is_of_same_step(const Wf__PagedPerson *p, const Wf__PagedPerson *other)
{
    return p->reason->step == other->reason->step &&
           wf_timestamp_ms(p->paged_at) == wf_timestamp_ms(other->paged_at);
}

enum wf_loudness wf_waking_needed(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                  const Wf__PagedPerson *with)
{
    enum wf_loudness needed = WF_BY_EMAIL;

    if (m->urgency != WF__URGENCY__HIGH)
        return needed;
    for (size_t i = 0; i < m->n_people && needed < WF_BY_PHONE; i++) {
        const Wf__PagedPerson *p = m->people[i];
        // Only people who were assigned from schema 7 on have a typed reason.
        if (!p->reason || !wf_person_is(p, WF_PERSON_MISSED) || (with && !is_of_same_step(p, with)))
            continue;
        enum wf_loudness own = wf_ways_of(db, a, p->user).loudest;
        needed = MAX(needed, own);
    }
    return needed;
}

bool wf_alert_reaches_somebody(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    enum wf_loudness needed = WF_BY_EMAIL;
    bool known = false;

    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (!wf_person_is(p, WF_PERSON_REACHED))
            continue;
        if (!known)
            needed = wf_waking_needed(db, a, m, NULL);
        known = true;
        if (needed == WF_BY_EMAIL || wf_ways_of(db, a, p->user).loudest >= needed)
            return true;
    }
    return false;
}

#define BY_PHONE(table)                                                                            \
    " FROM " table " CROSS JOIN contacts c ON c.id = contact"                                      \
    " WHERE alert = ?1 AND NOT ?2 >> channel & 1"

bool wf_alert_is_waking(struct wf_db *db, int64_t alert)
{
    return wf_db_int(
        db, 0,
        "SELECT 1" BY_PHONE("waiting") " AND kind = ?3 UNION ALL SELECT 1" BY_PHONE(
            "told") " AND live AND EXISTS(SELECT 1 FROM outbox WHERE page = told.page)",
        "iii", alert, wf_channels_quiet() | wf_channels_workplace(), (int64_t)WF__PAGE_KIND__ALERT);
}

wf_unix_ms wf_alert_woke_at(struct wf_db *db, struct wf_arena *a, int64_t alert, wf_unix_ms since,
                            wf_unix_ms until)
{
    enum { PAGES_MAX = 100 };
    struct wf_arena_mark mark = wf_arena_here(a);
    // A large page has only claimed most of its alerts at first (state/outbox/slices.h).
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT (SELECT doc FROM pages WHERE id = page), at FROM (SELECT page, at" BY_PHONE(
            "told") " UNION ALL SELECT meant_at, (SELECT made_at FROM pages WHERE id = "
                    "meant_at)" BY_PHONE("waiting") " AND rank < 0) WHERE at BETWEEN ?3 AND ?4 "
                                                    "ORDER BY page LIMIT ?5",
        "iiiii", alert, wf_channels_quiet() | wf_channels_workplace(), since, until,
        (int64_t)PAGES_MAX);
    wf_unix_ms at = 0;

    while (at == 0 && wf_db_next(db, q)) {
        const Wf__Page *p = wf_row_doc(db, a, &wf__page__descriptor, q);
        if (p && p->kind == WF__PAGE_KIND__ALERT && wf_way_arrived(p))
            at = sqlite3_column_int64(q, 1);
        wf_arena_back(a, mark);
    }
    wf_db_done(q);
    return at;
}
