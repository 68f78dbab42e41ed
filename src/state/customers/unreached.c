// SPDX-License-Identifier: Apache-2.0
#include "state/customers/unreached.h"

#include <string.h>

#include "base/limits/outbound.h"
#include "domain/pager/delivery/channel.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/queries/audience.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/streaks.h"
#include "state/core/resources/things.h"
#include "state/outbound/queue.h"
#include "state/chat/messages/incident_channel.h"
#include "state/outbox/outbox.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

enum { DELIVERIES_READ = 10 * WF_UNREACHED_MAX, BULLETINS_READ = 20 };

struct search {
    struct wf_db *db;
    struct wf_arena *a;
    const Wf__Incident *inc;
    int64_t number;
    struct wf_unreached found;
};

// Returns NULL if the recipient is already listed, or the list is full. The texts are copied.
static Wf__UnreachedRecipient *add(struct search *s, Wf__RecipientKind kind, const char *name,
                                   const char *address, Wf__UnreachedState state)
{
    struct wf_unreached *list = &s->found;

    for (size_t i = 0; i < list->n && kind != WF__RECIPIENT_KIND__SUBSCRIBERS; i++)
        if (list->all[i]->kind == kind && strcmp(list->all[i]->name, name) == 0 &&
            strcmp(list->all[i]->address, address) == 0)
            return NULL;
    list->cut |= list->n == WF_UNREACHED_MAX;
    if (list->cut)
        return NULL;
    Wf__UnreachedRecipient *r = WF_NEW(s->a, Wf__UnreachedRecipient, wf__unreached_recipient__init);
    r->kind = kind;
    r->name = wf_arena_text(s->a, name);
    r->address = wf_arena_text(s->a, address);
    r->state = state;
    r->count = 1;
    size_t place = list->n++;
    for (; place > 0 && list->all[place - 1]->state < state; place--)
        list->all[place] = list->all[place - 1];
    list->all[place] = r;
    return r;
}

// --- stakeholders and webhooks -------------------------------------------------------------------

static Wf__UnreachedRecipient *add_delivery(struct search *s, struct wf_subscription of,
                                            const char *address, Wf__UnreachedState state)
{
    bool webhook = of.kind == WF_WEBHOOK;
    Wf__UnreachedRecipient *r =
        add(s, webhook ? WF__RECIPIENT_KIND__WEBHOOK : WF__RECIPIENT_KIND__STAKEHOLDER, of.name,
            address, state);

    if (!r)
        return NULL;
    const char *shown =
        wf_display_name_of(s->db, s->a, webhook ? "webhook" : "stakeholder", r->name);
    r->description = webhook ? wf_arena_printf(s->a, "Webhook %s", shown)
                             : wf_arena_printf(s->a, "%s (%s)", address, shown);
    return r;
}

// The failure may be that of another incident's update, behind which this incident's updates wait.
static void add_failure(struct search *s, struct wf_subscription of, const Wf__OutboundResult *f)
{
    wf_unix_ms queued_at = wf_db_int(
        s->db, 0,
        "SELECT o.at FROM (SELECT seq, at FROM outbound WHERE kind = ? AND name = ? AND address = ?"
        " ORDER BY seq LIMIT ?) o CROSS JOIN events e ON e.seq = o.seq WHERE incident = ?",
        "issii", of.kind, of.name, f->recipient, (int64_t)DELIVERIES_READ, s->number);
    bool blocked =
        queued_at != 0 && wf_db_int(s->db, 0,
                                    "SELECT attempts FROM outbound WHERE kind = ? AND name = ?"
                                    " AND address = ? AND seq > 0 ORDER BY seq",
                                    "iss", of.kind, of.name, f->recipient) > 0;

    if (!blocked && strcmp(f->incident_id, s->inc->id) != 0)
        return;
    Wf__UnreachedRecipient *r = add_delivery(
        s, of, f->recipient, blocked ? WF__UNREACHED_STATE__RETRYING : WF__UNREACHED_STATE__FAILED);
    if (r) {
        r->failure = f->detail;
        r->since = blocked ? wf_arena_time(s->a, queued_at) : f->at;
    }
}

static void add_failures(struct search *s)
{
    sqlite3_stmt *q =
        wf_db_query(s->db, "SELECT doc, kind, name FROM outbound_status WHERE kind IN (?, ?)", "ii",
                    (int64_t)WF_STAKEHOLDER, (int64_t)WF_WEBHOOK);

    while (!s->found.cut && wf_db_next(s->db, q)) {
        struct wf_arena_mark mark = wf_arena_here(s->a);
        const Wf__OutboundStatus *status =
            wf_row_doc(s->db, s->a, &wf__outbound_status__descriptor, q);
        struct wf_subscription of = {sqlite3_column_int64(q, 1), wf_db_text(q, 2)};
        size_t before = s->found.n;
        if (status && status->failure && status->pending > 0)
            add_failure(s, of, status->failure);
        for (size_t i = status ? status->n_incident_failures : 0; i-- > 0;)
            if (status->pending > 0 ||
                strcmp(status->incident_failures[i]->incident_id, s->inc->id) == 0)
                add_failure(s, of, status->incident_failures[i]);
        if (s->found.n == before)
            wf_arena_back(s->a, mark);
    }
    wf_db_done(q);
}

static void add_queued(struct search *s)
{
    sqlite3_stmt *q = wf_db_query(
        s->db,
        "SELECT o.kind, name, address, o.at, attempts FROM events e CROSS JOIN outbound o"
        " ON o.seq = e.seq WHERE incident = ? AND e.seq >= (SELECT min(seq) FROM outbound"
        " WHERE seq > 0) ORDER BY e.seq LIMIT ?",
        "ii", s->number, (int64_t)DELIVERIES_READ);

    while (!s->found.cut && wf_db_next(s->db, q)) {
        Wf__UnreachedRecipient *r =
            add_delivery(s, (struct wf_subscription){sqlite3_column_int64(q, 0), wf_db_text(q, 1)},
                         wf_db_text(q, 2),
                         sqlite3_column_int(q, 4) > 0 ? WF__UNREACHED_STATE__RETRYING
                                                      : WF__UNREACHED_STATE__SENDING);
        if (r)
            r->since = wf_arena_time(s->a, sqlite3_column_int64(q, 3));
    }
    wf_db_done(q);
}

// --- subscribers ---------------------------------------------------------------------------------

// Returns the incident's newest post that subscribers are sent, or NULL.
static const Wf__Bulletin *newest_sent(struct search *s)
{
    const Wf__Bulletin *b = wf_story_newest(s->db, s->a, s->inc->id);

    for (int i = 0; b && b->same && i < BULLETINS_READ; i++)
        b = wf_bulletin_read(s->db, s->a,
                             wf_db_int(s->db, 0,
                                       "SELECT max(id) FROM bulletins WHERE story = ? AND id < ?",
                                       "ii", (int64_t)b->story, (int64_t)b->number));
    return b;
}

static void add_subscribers(struct search *s)
{
    const Wf__Site *site = wf_site_read(s->db, s->a);
    const Wf__Bulletin *b = site ? newest_sent(s) : NULL;

    if (!b)
        return;
    // The columns are in the order of UnreachedState. Unconfirmed subscribers are outside the range of `sent`.
    sqlite3_stmt *q =
        wf_db_query(s->db,
                    "SELECT sum(sent - (page > 0) < ?1 AND NOT failing), sum(sent - (page > 0) < "
                    "?1 AND failing),"
                    " sum(sent = ?1 AND page = 0 AND failing) FROM subscribers"
                    " WHERE channel IN (?2, ?3) AND sent BETWEEN 0 AND ?1",
                    "iii", (int64_t)b->number, (int64_t)WF__CHANNEL__WEBHOOK,
                    (int64_t)(*site->mail_provider ? WF__CHANNEL__EMAIL : WF__CHANNEL__WEBHOOK));
    if (!wf_db_next(s->db, q))
        return;
    for (Wf__UnreachedState state = WF__UNREACHED_STATE__SENDING;
         state <= WF__UNREACHED_STATE__FAILED; state++) {
        int count = sqlite3_column_int(q, (int)state - WF__UNREACHED_STATE__SENDING);
        Wf__UnreachedRecipient *r =
            count > 0 ? add(s, WF__RECIPIENT_KIND__SUBSCRIBERS, "", "", state) : NULL;
        if (!r)
            continue;
        r->count = (uint32_t)count;
        r->description =
            wf_arena_printf(s->a, "%d status page subscriber%s", count, count > 1 ? "s" : "");
        r->since = wf_arena_time(s->a, b->at_ms);
    }
    wf_db_done(q);
}

// --- account owners and chat channels ------------------------------------------------------------

// Returns the page's latest failure, or NULL.
static const char *failure_of(const Wf__Page *p)
{
    for (size_t i = p ? p->n_attempts : 0; i-- > 0;)
        if (p->attempts[i]->outcome > WF__OUTCOME__DELIVERED)
            return p->attempts[i]->detail;
    return NULL;
}

static void add_owner(struct search *s, const Wf__AffectedCustomer *e)
{
    bool needs_message = s->inc->resolved_at
                             ? !e->owner_knows_resolution
                             : !e->owner_notified_at && e->outreach == WF__OUTREACH__WAITING;

    if (!needs_message || !*e->owner || (!e->owner_unreachable && e->owner_page == 0))
        return;
    const char *failure = failure_of(wf_outbox_read(s->db, s->a, (int64_t)e->owner_page));
    // An owner who never heard of the incident is not sent its resolution.
    bool given_up = e->owner_unreachable || (s->inc->resolved_at && !e->owner_notified_at &&
                                             e->outreach == WF__OUTREACH__WAITING);
    Wf__UnreachedRecipient *r =
        add(s, WF__RECIPIENT_KIND__ACCOUNT_OWNER, e->owner, "",
            given_up                              ? WF__UNREACHED_STATE__FAILED
            : failure || e->owner_delivery_failed ? WF__UNREACHED_STATE__RETRYING
                                                  : WF__UNREACHED_STATE__SENDING);
    if (!r)
        return;
    r->description =
        wf_arena_printf(s->a, "%s (account owner of %s)",
                        wf_display_name_of(s->db, s->a, "user", e->owner), e->display_name);
    r->failure = e->owner_unreachable ? "no contact method" : failure ? failure : "";
}

static void add_owners(struct search *s)
{
    sqlite3_stmt *q = wf_db_query(
        s->db,
        "SELECT doc FROM affected_customers WHERE incident = ? AND outreach <> ? ORDER BY customer",
        "ii", s->number, (int64_t)WF__OUTREACH__UNAFFECTED);

    while (wf_db_next(s->db, q)) {
        struct wf_arena_mark mark = wf_arena_here(s->a);
        const Wf__AffectedCustomer *e =
            wf_row_doc(s->db, s->a, &wf__affected_customer__descriptor, q);
        size_t before = s->found.n;
        if (e)
            add_owner(s, e);
        if (s->found.n == before)
            wf_arena_back(s->a, mark);
    }
}

// A channel has one queue for all incidents, so any failure there holds up this incident's messages.
static void add_channel(struct search *s, const char *prefix, const char *channel,
                        const char *description)
{
    const char *room = wf_arena_printf(s->a, "%s%s", prefix, channel);
    const char *failure =
        failure_of(wf_outbox_read(s->db, s->a, wf_mark(s->db, WF_MARK_POSTING, room, "")));

    if (!failure && wf_streak_count(s->db, WF_STREAK_CHAT, room) == 0)
        return;
    Wf__UnreachedRecipient *r =
        add(s, WF__RECIPIENT_KIND__CHAT_CHANNEL, "", channel,
            failure ? WF__UNREACHED_STATE__RETRYING : WF__UNREACHED_STATE__FAILED);
    if (r) {
        r->description =
            description ? description : wf_arena_printf(s->a, "Chat channel %s", channel);
        r->failure = failure ? failure : "the chat service refused the last message";
    }
}

static void add_channels(struct search *s)
{
    struct wf_incident_channel own;
    sqlite3_stmt *q = wf_db_query(s->db, "SELECT name, part FROM marks WHERE kind = ? AND n = ?",
                                  "ii", (int64_t)WF_MARK_INCIDENT, s->number);

    while (wf_db_next(s->db, q))
        add_channel(s, wf_db_text(q, 0), wf_db_text(q, 1), NULL);
    WF_EACH_CHAT (c) {
        const struct wf_channel_info *chat = wf_channel_of(c);
        if (wf_incident_channel_read(s->db, s->a, c, (uint64_t)s->number, &own))
            add_channel(
                s, chat->chat_prefix, *own.id ? own.id : s->inc->id,
                wf_arena_printf(s->a, "The incident's %s %s", chat->service,
                                chat->incident_room == WF_ROOM_THREAD ? "thread" : "channel"));
    }
    if (s->inc->drill)
        return;
    q = wf_db_query(s->db, "SELECT name, channel FROM providers WHERE channel > 0 ORDER BY name",
                    "");
    while (wf_db_next(s->db, q)) {
        const struct wf_channel_info *chat = wf_channel_of((Wf__Channel)sqlite3_column_int(q, 1));
        const Wf__Provider *p =
            chat->chat_prefix
                ? (void *)wf_thing_find(s->db, s->a, &wf_kind_provider, wf_db_text(q, 0))
                : NULL;
        if (!p || !*p->chat_channel)
            continue;
        const char *name = chat->per_webhook ? p->name : p->chat_channel;
        add_channel(s, chat->chat_prefix, wf_chat_channel_id(s->db, s->a, p->channel, name),
                    wf_arena_printf(s->a, "Chat channel %s", name));
    }
}

struct wf_unreached wf_unreached_of(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    struct search s = {.db = db, .a = a, .inc = inc};

    if (!inc || wf_schema_version(db) < WF_SCHEMA_4)
        return s.found;
    s.number = (int64_t)wf_incident_number(inc->id);
    s.found.all = wf_arena_calloc(a, WF_UNREACHED_MAX, sizeof(void *));
    add_subscribers(&s);
    if (!inc->resolved_at)
        add_channels(&s);
    add_failures(&s);
    add_owners(&s);
    add_queued(&s);
    return s.found;
}
