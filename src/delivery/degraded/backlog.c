// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/backlog.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "base/limits/spool.h"
#include "delivery/degraded/tally.h"
#include "proto/validate.h"
#include "state/integrations/episodes.h"
#include "state/degraded/spooled.h"

// A dozen senders could take all, each half of the rest. So one eighth is for those with few alerts.
enum { EIGHTH = WF_SPOOL_BYTES / 8, MODEST = 8 * 1024 };
// One responder may have thousands of keys. Together they get so much of that eighth.
enum { OF_ONE_MAKER = EIGHTH / 8 };

// Other nodes may be thieves. Their items of each kind leave room for the node's own.
static const size_t OF_OTHERS[WF_ITEM_RECEIPTS + 1] = {
    [WF_ITEM_ALERT] = 3 * EIGHTH, [WF_ITEM_ANSWER] = EIGHTH / 2, [WF_ITEM_PAGE] = EIGHTH};

// Returns what the item takes of WF_SPOOL_BYTES.
static size_t paging_bytes(const struct wf_backlog_item *i)
{
    return wf_item_kind_of(i) < WF_ITEM_POST ? wf_item_bytes(i) : 0;
}

void *wf_backlog_unpack(struct wf_arena *a, const ProtobufCMessageDescriptor *d, const void *data,
                        size_t len)
{
    struct wf_err why;
    if (len == 0)
        return wf_arena_message(a, d);
    return wf_proto_check(d, data, len, WF_COMMAND_MAX, &why) == WF_OK
               ? wf_arena_unpack(a, d, len, data)
               : NULL;
}

void wf_backlog_init(struct wf_backlog *b)
{
    *b = (struct wf_backlog){.items = TAILQ_HEAD_INITIALIZER(b->items),
                             .aside = TAILQ_HEAD_INITIALIZER(b->aside),
                             .tallies = wf_tallies_new()};
}

static struct wf_backlog_item *take_aside(struct wf_backlog *b, struct wf_backlog_item *i)
{
    TAILQ_REMOVE(&b->aside, i, others);
    b->aside_bytes -= wf_item_bytes(i);
    b->lent--;
    return i;
}

static struct wf_backlog_item *take_listed(struct wf_backlog *b, struct wf_backlog_item *i)
{
    if (b->unmerged == i)
        b->unmerged = TAILQ_NEXT(i, others);
    TAILQ_REMOVE(&b->items, i, others);
    wf_tallies_remove(b->tallies, i);
    b->bytes -= paging_bytes(i);
    b->doubtful -= i->doubtful;
    b->lent -= i->lent;
    return i;
}

void wf_backlog_free(struct wf_backlog *b)
{
    while (!TAILQ_EMPTY(&b->items))
        free(take_listed(b, TAILQ_FIRST(&b->items)));
    while (!TAILQ_EMPTY(&b->aside))
        free(take_aside(b, TAILQ_FIRST(&b->aside)));
    wf_tallies_free(b->tallies);
}

void wf_backlog_reclaim(struct wf_backlog *b,
                        bool (*wanted)(void *ctx, const struct wf_backlog_item *i), void *ctx,
                        struct wf_backlog_items *out)
{
    struct wf_backlog_item *i, *next;
    for (i = TAILQ_FIRST(&b->aside); i; i = next) {
        next = TAILQ_NEXT(i, others);
        if (wanted && !wanted(ctx, i))
            continue;
        take_aside(b, i);
        TAILQ_INSERT_TAIL(out, i, others);
    }
    for (i = TAILQ_FIRST(&b->items); wanted && i != b->unmerged; i = next) {
        next = TAILQ_NEXT(i, others);
        if (!i->lent || !wanted(ctx, i))
            continue;
        take_listed(b, i);
        TAILQ_INSERT_TAIL(out, i, others);
    }
}

// Returns the oldest item of the giver that has most bytes set aside; NULL: all are the node's own.
static struct wf_backlog_item *of_greediest(const struct wf_backlog *b)
{
    struct {
        struct wf_backlog_item *oldest;
        size_t bytes;
    } all[WF_MEMBERS_MAX] = {{NULL, 0}};
    size_t most = 0;
    for (struct wf_backlog_item *i = TAILQ_FIRST(&b->aside); i; i = TAILQ_NEXT(i, others)) {
        size_t k = 0;
        if (i->own)
            continue;
        while (k < WF_MEMBERS_MAX - 1 && all[k].oldest && all[k].oldest->giver != i->giver)
            k++;
        all[k].oldest = all[k].oldest ? all[k].oldest : i;
        all[k].bytes += wf_item_bytes(i);
        most = all[k].bytes > all[most].bytes ? k : most;
    }
    return all[most].oldest;
}

static struct wf_backlog_item *oldest_aside(const struct wf_backlog *b, enum wf_item_kind kind)
{
    struct wf_backlog_item *i = TAILQ_FIRST(&b->aside);
    while (i && wf_item_kind_of(i) != kind)
        i = TAILQ_NEXT(i, others);
    return i;
}

// Pages go first: a lost one is only repeated, and others can have this node make them.
static void trim_aside(struct wf_backlog *b)
{
    while (b->aside_bytes > WF_SPOOL_LENT_BYTES) {
        struct wf_backlog_item *i = oldest_aside(b, WF_ITEM_PAGE);
        i = i ? i : oldest_aside(b, WF_ITEM_POST);
        i = i ? i : of_greediest(b);
        free(take_aside(b, i ? i : TAILQ_FIRST(&b->aside)));
    }
}

void wf_backlog_drop(struct wf_backlog *b, bool committed)
{
    struct wf_backlog_item *i = take_listed(b, TAILQ_FIRST(&b->items));
    if (committed || !i->lent) {
        free(i);
        return;
    }
    TAILQ_INSERT_TAIL(&b->aside, i, others);
    b->aside_bytes += wf_item_bytes(i);
    b->lent++;
    trim_aside(b);
}

static uint64_t number_of(const void *data, size_t len, const char *text)
{
    uint8_t hash[WF_HASH_SIZE];
    uint64_t n;
    wf_hash_pair(data, len, text, strlen(text), hash);
    memcpy(&n, hash, sizeof n);
    return n | 1;
}

static uint64_t answerer_of(const Wf__Command *c)
{
    switch (c->request_case) {
    case WF__COMMAND__REQUEST_ANSWER:
        return number_of(&c->answer->page, sizeof c->answer->page, "a link");
    case WF__COMMAND__REQUEST_OUTCOME:
        return number_of(&c->outcome->page, sizeof c->outcome->page, "a receipt");
    case WF__COMMAND__REQUEST_BUTTON:
        return number_of("", 0, c->button->member);
    case WF__COMMAND__REQUEST_CHAT:
        return number_of("", 0, c->chat->member);
    case WF__COMMAND__REQUEST_REPLY:
        return number_of("", 0, c->reply->from);
    default:
        return number_of(&c->caller->token, sizeof c->caller->token, c->caller->name);
    }
}

static void describe_answer(const Wf__SpoolItem *item, const Wf__Command *c,
                            struct wf_backlog_item *out)
{
    out->answerer = answerer_of(c);
    if (!wf_spooled_stops_paging(c))
        return;
    out->answered_alert = item->alert;
    out->answered_page = item->answered_page;
}

// Fills in what the item itself says, without its bytes.
static void describe(struct wf_arena *a, const Wf__SpoolItem *item, struct wf_backlog_item *out)
{
    const Wf__Command *c =
        wf_backlog_unpack(a, &wf__command__descriptor, item->command.data, item->command.len);
    int what = c && c->caller ? (int)c->request_case : 0;
    *out = (struct wf_backlog_item){.id = item->id,
                                    .at = item->at_ms,
                                    .giver = item->giver,
                                    .direct = item->givers == item->giver,
                                    .words = number_of(item->command.data, item->command.len, ""),
                                    .own = wf_spooled_is_own(item),
                                    .len = wf__spool_item__get_packed_size(item)};
    out->receipts = item->n_sent > 0;
    out->page = item->page && item->page->page ? item->page->page->alias : 0;
    out->author = item->post && what ? answerer_of(c) : 0;
    if (out->author)
        return;
    if (what == WF__COMMAND__REQUEST_TRIGGER_ALERT || what == WF__COMMAND__REQUEST_CALL_PEOPLE ||
        what == WF__COMMAND__REQUEST_CALL_COMMANDER || what == WF__COMMAND__REQUEST_SIGNAL)
        out->sender = number_of(&c->caller->token, sizeof c->caller->token, c->caller->name);
    else if (what == WF__COMMAND__REQUEST_HOTLINE_REPORT)
        out->sender = number_of("", 0, c->hotline_report->hotline);
    else if (what == WF__COMMAND__REQUEST_MAILBOX)
        out->sender = number_of("mailbox", strlen("mailbox"), c->mailbox->name);
    else if (what && what != WF__COMMAND__REQUEST_INTAKE && what != WF__COMMAND__REQUEST_DISTRESS)
        describe_answer(item, c, out);
    if ((out->doubtful = what == WF__COMMAND__REQUEST_SIGNAL && c->signal->signal)) {
        out->subject = number_of("", 0, c->signal->signal->key);
        out->action = c->signal->resolve;
        out->repeats = true;
    }
    if (what != WF__COMMAND__REQUEST_INTAKE || c->intake->n_items != 1 ||
        !c->intake->items[0]->signal)
        return;
    const Wf__IntakeItem *said = c->intake->items[0];
    out->sender = number_of(c->intake->key_hash.data, c->intake->key_hash.len, "");
    out->subject = number_of(&out->sender, sizeof out->sender, said->signal->key);
    out->action = said->may_be_over ? -1 : (int)said->action;
    out->source_answers =
        out->action == WF__INTAKE_ACTION__RESOLVE || out->action == WF__INTAKE_ACTION__ACKNOWLEDGE;
    out->maker = *c->intake->key_maker ? number_of("", 0, c->intake->key_maker) : 0;
    out->began = wf_episode_start(said, item->at_ms);
    out->repeats = said->lease_seconds > 0 || said->action == WF__INTAKE_ACTION__PING;
}

bool wf_backlog_fits(const Wf__SpoolItem *item)
{
    return wf__spool_item__get_packed_size(item) <= WF_PART_BYTES &&
           wf_spooled_cost(item) <= WF_INTAKE_MAX;
}

// A thief can guess an id and a time, and can pass a true item on.
static bool has(const struct wf_backlog *b, const struct wf_backlog_item *new)
{
    struct wf_backlog_item trusted = *new;
    trusted.ousted = false;
    return wf_tally(b->tallies, WF_TALLY_COPIES, new) > 0 ||
           wf_tally(b->tallies, WF_TALLY_COPIES, &trusted) > 0;
}

static bool is_repeat(const struct wf_backlog *b, const struct wf_backlog_item *new)
{
    const struct wf_backlog_item *said = NULL;
    wf_unix_ms began = 0;
    if (!new->repeats)
        return false;
    for (const struct wf_backlog_item *i = wf_tallies_newest(b->tallies, new->subject);
         i && (!said || began < new->began); i = i->earlier) {
        if (!said && (i->own || i->action != new->action))
            said = i; // another node's word can end the repeats, but not begin them
        if (i->own && i->began > began)
            began = i->began;
    }
    // The alert may have been resolved by that answer, or at a node that we do not hear. But repeats must
    // leave room for new alerts.
    bool small = b->bytes < EIGHTH / 2;
    int64_t said_ms = (small && new->began == 0 ? 50 : 600) * 1000;
    return said && said->merged_at == 0 && said->action == new->action &&
           said->at > new->at - said_ms && !(small && b->last_answer > said->place) &&
           new->began <= began;
}

// A lie can name an honest giver. So a thief's junk must not take the room of what that one has made.
static bool has_room_for_ousted(const struct wf_backlog *b, const struct wf_backlog_item *new)
{
    size_t all = wf_item_bytes(new) + wf_tally(b->tallies, WF_TALLY_OUSTED, new);
    size_t of_giver = wf_item_bytes(new) + wf_tally(b->tallies, WF_TALLY_OUSTED_GIVER, new);
    return of_giver <= WF_SPOOL_OUSTED_BYTES && all <= WF_SPOOL_BYTES / 2;
}

// An author gets no more than is left for the others, and other nodes' items get half of the room.
static bool has_room_for_post(const struct wf_backlog *b, const struct wf_backlog_item *new)
{
    size_t all = wf_item_bytes(new) + wf_tally(b->tallies, WF_TALLY_KIND, new);
    size_t of_author = wf_tally(b->tallies, WF_TALLY_AUTHOR, new);
    return all + of_author <= WF_SPOOL_POST_BYTES / (new->own ? 1 : 2);
}

static bool has_room(const struct wf_backlog *b, const struct wf_backlog_item *new)
{
    size_t own = new->len + wf_tally(b->tallies, WF_TALLY_SOURCE, new);
    size_t of_maker = new->len + wf_tally(b->tallies, WF_TALLY_MAKER, new);
    size_t of_others = new->len + wf_tally(b->tallies, WF_TALLY_RELAYED, new);
    size_t answers = wf_tally(b->tallies, WF_TALLY_ANSWERS, new);
    size_t all = wf_tally(b->tallies, WF_TALLY_PAGING, new);
    if (all + new->len > WF_SPOOL_BYTES)
        return false;
    bool modest = own <= MODEST && of_maker <= OF_ONE_MAKER;
    size_t kept = new->sender && !modest ? EIGHTH / 2 : 0; // for senders with few alerts
    if (!new->own && of_others + kept > OF_OTHERS[wf_item_kind_of(new)])
        return false;
    return new->sender ? all - answers + own <= (modest ? 6 * EIGHTH : 5 * EIGHTH)
                       : !new->answerer || answers + own <= EIGHTH;
}

int wf_backlog_check(const struct wf_backlog *b, struct wf_arena *a, const Wf__SpoolItem *item,
                     bool ousted)
{
    struct wf_backlog_item new;
    if (!wf_backlog_fits(item))
        return WF_INVALID_ARGUMENT;
    describe(a, item, &new);
    new.ousted = ousted;
    if (new.own ? is_repeat(b, &new) : has(b, &new))
        return WF_ALREADY_EXISTS;
    if (wf_item_kind_of(&new) >= WF_ITEM_POST && !ousted)
        return has_room_for_post(b, &new) ? WF_OK : WF_RESOURCE_EXHAUSTED;
    return (ousted ? has_room_for_ousted : has_room)(b, &new) ? WF_OK : WF_RESOURCE_EXHAUSTED;
}

void wf_backlog_date(const struct wf_backlog *b, struct wf_arena *a, Wf__SpoolItem *item)
{
    struct wf_backlog_item new;
    wf_unix_ms doubted = 0;
    if (item->at_ms >= b->latest)
        return;
    describe(a, item, &new);
    for (const struct wf_backlog_item *i = wf_tallies_newest(b->tallies, new.subject); i;
         i = i->earlier) {
        if (i->at <= new.at || i->ousted)
            continue;
        if (i->own || i->at - new.at <= WF_SPOOL_SKEW_MS)
            item->at_ms = MAX(item->at_ms, i->at);
        else
            doubted = MAX(doubted, i->at);
    }
    item->own_clock |= doubted > item->at_ms;
}

static void believe(struct wf_backlog *b, struct wf_backlog_item *from)
{
    for (struct wf_backlog_item *i = from; i; i = i->later) {
        b->doubtful -= i->doubtful;
        i->doubtful = false;
    }
}

// A request that the next provider's has overtaken may never have had a connection. If it had, its outcome follows.
static bool has_left(const Wf__Page *page)
{
    for (size_t i = 0; i < page->n_attempts; i++) {
        const Wf__Attempt *t = page->attempts[i];
        if (t->outcome == WF__OUTCOME__SENT ||
            (t->outcome == WF__OUTCOME__UNKNOWN && !t->overtaken))
            return true;
    }
    return false;
}

static void end_doubts(struct wf_backlog *b, struct wf_backlog_item *new, const Wf__SpooledPage *p)
{
    for (const struct wf_backlog_item *i = wf_tallies_newest(b->tallies, new->subject);
         i && new->doubtful && b->unmerged && i->place >= b->unmerged->place; i = i->earlier)
        new->doubtful = i->doubtful;
    if (!p || !has_left(p->page))
        return;
    for (struct wf_backlog_item *i = b->unmerged; i && b->doubtful > 0; i = TAILQ_NEXT(i, others))
        for (size_t k = 0; i->doubtful && k < p->n_alerts; k++)
            if (p->alerts[k] == i->id)
                believe(b, i);
}

const struct wf_backlog_item *wf_backlog_add(struct wf_backlog *b, struct wf_arena *a,
                                             const Wf__SpoolItem *item, bool ousted)
{
    struct wf_backlog_item *i = malloc(sizeof *i + wf__spool_item__get_packed_size(item));
    if (!i)
        return NULL;
    describe(a, item, i);
    i->ousted = ousted;
    i->reserved = b->bytes + MODEST > 5 * EIGHTH;
    end_doubts(b, i, item->page);
    wf__spool_item__pack(item, i->packed);
    i->place = ++b->last;
    b->latest = i->at > b->latest ? i->at : b->latest;
    if (wf_item_kind_of(i) == WF_ITEM_ANSWER || wf_item_kind_of(i) == WF_ITEM_PAGE)
        b->last_deed = i->place;
    if (i->answerer)
        b->last_answer = i->place;
    if (!b->unmerged)
        b->unmerged = i;
    b->doubtful += i->doubtful;
    wf_tallies_add(b->tallies, i);
    b->bytes += paging_bytes(i);
    TAILQ_INSERT_TAIL(&b->items, i, others);
    return i;
}

void wf_backlog_review(struct wf_backlog *b, struct wf_arena *a,
                       bool (*is_ousted)(void *ctx, const Wf__SpoolItem *item), void *ctx)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    wf_tallies_free(b->tallies);
    b->tallies = wf_tallies_new();
    for (struct wf_backlog_item *i = TAILQ_FIRST(&b->items), *next; i; i = next) {
        next = TAILQ_NEXT(i, others);
        i->ousted = !i->own && is_ousted(ctx, wf_arena_unpack(a, &wf__spool_item__descriptor,
                                                              i->len, i->packed));
        wf_arena_back(a, mark);
        bool fits = !i->ousted || has_room_for_ousted(b, i);
        wf_tallies_add(b->tallies, i);
        if (!fits)
            free(take_listed(b, i));
    }
}

const struct wf_backlog_item *wf_backlog_after(const struct wf_backlog *b, uint64_t place)
{
    const struct wf_backlog_item *i = TAILQ_FIRST(&b->items), *found = NULL;
    if (b->unmerged && b->unmerged->place <= place + 1)
        i = b->unmerged;
    if (i && place < i->place + (b->last - i->place) / 2) {
        while (i && i->place <= place)
            i = TAILQ_NEXT(i, others);
        return i;
    }
    for (i = TAILQ_LAST(&b->items, wf_backlog_items); i && i->place > place;
         i = TAILQ_PREV(i, wf_backlog_items, others))
        found = i;
    return found;
}

Wf__SpoolCommand *wf_backlog_part(const struct wf_backlog *b, struct wf_arena *a, bool share,
                                  struct wf_part_limits limits, uint64_t *place)
{
    Wf__SpoolCommand *c = wf_arena_message(a, &wf__spool_command__descriptor);
    const struct wf_backlog_item *i = b->unmerged;
    size_t bytes = 0, cost = 0;
    c->items = wf_arena_calloc(a, WF_INTAKE_MAX, sizeof *c->items);
    if (i && i->place <= *place)
        i = *place < b->last ? wf_backlog_after(b, *place) : NULL;
    for (; i && (i->place <= limits.dated_up_to || !(i->sender || i->answerer));
         i = TAILQ_NEXT(i, others)) {
        Wf__SpoolItem *item = wf_arena_unpack(a, &wf__spool_item__descriptor, i->len, i->packed);
        size_t room = WF_PART_BYTES - (bytes > 0 ? limits.spare_bytes : 0);
        if ((bytes += i->len) > room || (cost += wf_spooled_cost(item)) > WF_INTAKE_MAX)
            break;
        item->own_clock |= i->undated;
        if (share || !i->doubtful)
            c->items[c->n_items++] = item;
        *place = i->place;
    }
    c->share = share;
    c->more = b->last_deed > *place;
    return c;
}

void wf_backlog_merged(struct wf_backlog *b, uint64_t place, wf_unix_ms now,
                       const struct wf_holder *holder)
{
    for (struct wf_backlog_item *i; (i = b->unmerged) && i->place <= place;) {
        i->merged_at = now;
        if (i->own && i->author)
            b->posts_merged_to = i->at;
        i->lent = holder && !i->doubtful && !i->receipts &&
                  (i->own || wf_item_kind_of(i) != WF_ITEM_PAGE);
        i->holder = holder ? *holder : i->holder;
        b->lent += i->lent;
        b->unmerged = TAILQ_NEXT(i, others);
    }
}
