// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/gasp.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "base/telemetry/log.h"
#include "delivery/degraded/gasp_internal.h"
#include "delivery/degraded/posts.h"
#include "delivery/degraded/progress.h"
#include "state/core/db/rows.h"
#include "state/degraded/posts.h"
#include "state/degraded/spooled.h"

// In seconds if late_ms is WF_GASP_MS.
enum {
    ASKING = 1,   // between two offers to a node that had nothing new
    ELECTION = 3, // what is shorter is no trouble
    SEARCH = 10,  // for another node with a quorum; and so long its answer counts
    FIRST = 3,    // stagger of the first member: a cluster that works goes before it
    LAST = 15,    // and of the last
    LATE = 30,
    CUT_OFF = 40,  // a link cut of 30 s has healed by then, and wakes no operator
    DISPUTE = 300, // between two pages about alerts that are left out
    KEPT = 60,     // an item that was handed over: the others may fail before they have paged
};
enum { TICKS = 4 }; // of a beat

static int64_t ms(const struct wf_gasp *g, int seconds)
{
    return g->o.late_ms * seconds / LATE;
}

static bool ago(const struct wf_gasp *g, wf_unix_ms at, int seconds)
{
    return at <= g->now - ms(g, seconds);
}

// --- items ---------------------------------------------------------------------------------------

static Wf__SpoolItem new_item(struct wf_gasp *g, const Wf__Command *c)
{
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT;
    struct wf_bytes packed = c ? wf_row_pack(&g->arena, &c->base) : (struct wf_bytes){NULL, 0};
    item.id = g->alone.next++;
    item.at_ms = g->now;
    item.region = g->o.region;
    item.good_at = UINT64_MAX;
    item.givers = WF_NO_GIVERS;
    item.giver = WF_NO_GIVERS;
    item.issued_ms = INT64_MAX;
    item.own_clock = !g->had_time;
    item.command = (ProtobufCBinaryData){packed.len, (uint8_t *)(uintptr_t)packed.data};
    wf_backlog_date(&g->backlog, &g->arena, &item);
    return item;
}

// For an item that comes from what the copy says.
static void note_hearsay(const struct wf_gasp *g, Wf__SpoolItem *item)
{
    if (!g->copy || !g->copy->has_hearsay)
        return;
    item->judged_at = g->copied;
    item->told = g->copy_told;
}

static void store(struct wf_gasp *g, const struct wf_backlog_item *i)
{
    g->o.store(g->o.ctx, (struct wf_bytes){i->packed, i->len});
    g->on_disk = true;
    g->appended += i->len;
}

// A record without an id says that all before it were handed over by then.
static void store_handed(struct wf_gasp *g)
{
    Wf__SpoolItem handed = WF__SPOOL_ITEM__INIT;
    handed.at_ms = g->now;
    g->o.store(g->o.ctx, wf_row_pack(&g->arena, &handed.base));
}

// This record has no id either.
static void store_told(struct wf_gasp *g, Wf__Ousting *o)
{
    Wf__SpoolItem told = WF__SPOOL_ITEM__INIT;
    told.ousting = o;
    g->o.store(g->o.ctx, wf_row_pack(&g->arena, &told.base));
    g->on_disk = true;
}

// Leaves only the lent items and the told oustings on the disk, if all are merged. It does not write
// them again each time.
static void renew_disk(struct wf_gasp *g)
{
    const struct wf_backlog *b = &g->backlog;
    const struct wf_backlog_items *lists[] = {&b->aside, &b->items};
    size_t worth = b->lent > 0 ? WF_SPOOL_LENT_BYTES : g->alone.told.n > 0;
    if (b->unmerged || !g->on_disk || g->appended < worth)
        return;
    g->o.clear(g->o.ctx);
    g->on_disk = false;
    for (size_t k = 0; k < sizeof lists / sizeof *lists; k++)
        for (const struct wf_backlog_item *i = TAILQ_FIRST(lists[k]); i; i = TAILQ_NEXT(i, others))
            if (i->lent)
                store(g, i);
    if (g->on_disk)
        store_handed(g);
    for (size_t i = 0; i < g->alone.told.n; i++)
        store_told(g, &g->alone.told.all[i]);
    g->appended = 0;
}

static bool is_ousted(void *gasp, const Wf__SpoolItem *item)
{
    const struct wf_gasp *g = gasp;
    return !wf_spooled_is_own(item) &&
           (wf_told_names(&g->alone.told, item->givers, item->issued_ms) ||
            wf_state_ousts_giver(g->o.sender.reader, item));
}

// Only a member's word says that the alert is a thief's, and that member may be the thief.
static void note_dispute(struct wf_gasp *g, const struct wf_backlog_item *i)
{
    g->disputed |= i->ousted && i->sender && g->alone.told.n > 0;
}

static int keep(struct wf_gasp *g, const Wf__SpoolItem *item)
{
    bool ousted = is_ousted(g, item);
    int rc = wf_backlog_check(&g->backlog, &g->arena, item, ousted);
    g->disputed |= rc == WF_RESOURCE_EXHAUSTED && ousted && g->alone.told.n > 0;
    if (rc != WF_OK)
        return rc;
    const struct wf_backlog_item *i = wf_backlog_add(&g->backlog, &g->arena, item, ousted);
    g->holds = g->backlog.unmerged;
    if (!i)
        return WF_RESOURCE_EXHAUSTED;
    store(g, i);
    note_dispute(g, i);
    return WF_OK;
}

void wf_gasp_keep_progress(struct wf_gasp *g, const Wf__SpoolItem *content)
{
    Wf__SpoolItem item = new_item(g, NULL);
    item.page = content->page;
    item.positions = content->positions;
    item.n_positions = content->n_positions;
    note_hearsay(g, &item);
    (void)keep(g, &item);
}

// An update whose receipt finds no room may be repeated.
void wf_gasp_keep_receipts(struct wf_gasp *g)
{
    Wf__SpoolItem item = new_item(g, NULL);
    wf_gasp_take_receipts(g, &item);
    (void)keep(g, &item);
}

static void take_back(struct wf_gasp *g, const Wf__SpoolItem *item)
{
    if (!item || !wf_backlog_fits(item) || !wf_backlog_add(&g->backlog, &g->arena, item, false))
        wf_log(WF_LOG_ERROR, "a record of the spool cannot be read, and is lost", NULL);
    g->holds = g->backlog.unmerged;
}

void wf_gasp_load(struct wf_gasp *g, struct wf_bytes record)
{
    g->on_disk = true;
    g->appended += record.len;
    wf_arena_reset(&g->arena);
    const Wf__SpoolItem *item =
        wf_backlog_unpack(&g->arena, &wf__spool_item__descriptor, record.data, record.len);
    if (!item || item->id != 0)
        take_back(g, item);
    else if (item->ousting)
        g->told_anew |= wf_told_add(&g->alone.told, item->ousting);
    else
        wf_backlog_merged(&g->backlog, UINT64_MAX, item->at_ms, &(struct wf_holder){0});
    g->holds = g->backlog.unmerged;
}

static bool is_committed(struct wf_gasp *g, const struct wf_backlog_item *i)
{
    return wf_state_has_item(g->o.sender.reader, i->id, i->at);
}

// Spools lent items again, if the state lacks them. wanted NULL: all that were set aside.
static void reclaim(struct wf_gasp *g, bool (*wanted)(void *ctx, const struct wf_backlog_item *i),
                    void *ctx)
{
    struct wf_backlog_items all = TAILQ_HEAD_INITIALIZER(all);
    struct wf_arena_mark mark = wf_arena_here(&g->arena);
    wf_backlog_reclaim(&g->backlog, wanted, ctx, &all);
    for (struct wf_backlog_item *i, *next = TAILQ_FIRST(&all); (i = next); free(i)) {
        next = TAILQ_NEXT(i, others);
        if (is_committed(g, i))
            continue;
        store(g, i); // behind the word that it was handed over
        take_back(g, wf_arena_unpack(&g->arena, &wf__spool_item__descriptor, i->len, i->packed));
        wf_arena_back(&g->arena, mark);
    }
}

// --- oustings ------------------------------------------------------------------------------------

static void review(struct wf_gasp *g)
{
    wf_backlog_review(&g->backlog, &g->arena, is_ousted, g);
    g->holds = g->backlog.unmerged;
    g->misjudged = true;
    g->disputed &= g->alone.told.n > 0;
    g->told_anew = false;
    for (const struct wf_backlog_item *i = TAILQ_FIRST(&g->backlog.items); i;
         i = TAILQ_NEXT(i, others))
        note_dispute(g, i);
}

// True if the item's holder may be the thief of that key, or misled by him.
static bool is_swallowed(void *ousting, const struct wf_backlog_item *i)
{
    const Wf__Ousting *o = ousting;
    return i->merged_at + WF_SPOOL_SKEW_MS >= o->at_ms ||
           (i->holder.bits && wf_ousting_names(o, i->holder.bits, i->holder.issued));
}

void wf_gasp_hear(struct wf_gasp *g, const Wf__SpoolCommand *c)
{
    struct wf_told_oustings *told = &g->alone.told;
    size_t before = told->n;
    for (size_t i = 0; i < c->n_oustings; i++) {
        uint32_t distinct = told->distinct;
        if (c->oustings[i]->index > g->pulse.applied && wf_told_add(told, c->oustings[i]) &&
            told->distinct > distinct)
            reclaim(g, is_swallowed, c->oustings[i]);
    }
    if (told->n == before)
        return;
    if (before == 0)
        wf_log(WF_LOG_WARN,
               "a member says that this node has missed a removal or a revocation. Until it has "
               "caught up it may repeat pages: see \"A server that is behind\" in "
               "docs/operate/degraded-mode.md",
               NULL);
    for (size_t i = before; i < told->n; i++)
        store_told(g, &told->all[i]);
    review(g);
    g->told_anew = true;
}

const char *wf_gasp_doubt(const struct wf_gasp *g, struct wf_giver member)
{
    uint64_t bits = wf_giver_bits(member);
    if (wf_told_names(&g->alone.told, bits, member.issued))
        return "another member says that it was removed or revoked";
    return wf_told_all_by(&g->alone.told, bits) ? NULL : "it has missed a removal or a revocation";
}

bool wf_gasp_is_behind(const struct wf_gasp *g)
{
    return g->alone.told.n > 0;
}

bool wf_gasp_shuns(const struct wf_gasp *g, struct wf_giver member)
{
    return wf_told_names_undisputed(&g->alone.told, wf_giver_bits(member), member.issued);
}

// Real oustings take the place of told ones, and end a thief's lies. A leader alone ends nothing: it may be he.
static void follow_oustings(struct wf_gasp *g, uint64_t ousted_before)
{
    bool changed = g->told_anew || g->pulse.ousted != ousted_before;
    if (wf_told_forget(&g->alone.told, g->pulse.applied, g->pulse.incarnation,
                       changed ? g->o.sender.reader : NULL) ||
        changed)
        review(g);
}

// --- the copy ------------------------------------------------------------------------------------

static const Wf__Result *merge(struct wf_gasp *g, const Wf__SpoolItem *item, bool fresh)
{
    if (!g->copy)
        return NULL;
    pthread_mutex_lock(&g->lock);
    g->alone.replies = fresh;
    const Wf__Result *r = wf_copy_merge(g->copy, &g->arena, item);
    g->alone.replies = false;
    pthread_mutex_unlock(&g->lock);
    return r;
}

// --- commands ------------------------------------------------------------------------------------

// A node that is back gives its old alerts to all at once, and every turn for them has passed. So
// turns begin anew, but only when what has waited for the last one has left.
static void take_turns(struct wf_gasp *g, const Wf__SpoolItem *item)
{
    struct wf_alone *a = &g->alone;
    if (g->pages && item->command.len > 0 && !item->post && ago(g, item->at_ms, FIRST) &&
        ago(g, (a->news > a->from ? a->news : a->from) + a->stagger_ms, ASKING))
        a->news = g->now;
}

// For what needs no answer of the state. It costs no copy, so an election is bridged cheaply.
static int take_unseen(struct wf_gasp *g, Wf__SpoolItem item, bool fresh)
{
    int rc = keep(g, &item);
    if (rc == WF_OK) {
        take_turns(g, &item);
        merge(g, &item, fresh);
    }
    return rc == WF_ALREADY_EXISTS ? WF_OK : rc;
}

static int take_intake(struct wf_gasp *g, Wf__Command *c)
{
    size_t n = c->intake->n_items, n_kept = 0;
    Wf__SpoolItem *kept = wf_arena_calloc(&g->arena, n + 1, sizeof *kept);
    int rc = WF_OK;
    c->intake->n_items = 1;
    for (; rc == WF_OK && n > 0; n--, c->intake->items++) {
        kept[n_kept] = new_item(g, c);
        rc = keep(g, &kept[n_kept]);
        n_kept += rc == WF_OK;
        rc = rc == WF_ALREADY_EXISTS ? WF_OK : rc;
    }
    if (g->copy) {
        pthread_mutex_lock(&g->lock);
        wf_copy_merge_alerts(g->copy, &g->arena, kept, n_kept);
        pthread_mutex_unlock(&g->lock);
    }
    return rc;
}

static bool chat_only_read(struct wf_gasp *g, const Wf__Result *r)
{
    const Wf__AnswerResult *reply = wf_backlog_unpack(&g->arena, &wf__answer_result__descriptor,
                                                      r->response.data, r->response.len);
    return reply && reply->stale;
}

// Another node's spool may have an incident or an alert, but no component or user.
static bool may_be_spooled_elsewhere(const Wf__Result *r)
{
    return !r->detail || wf_reason_is(r->detail->reason, WF_WHY_UNKNOWN_INCIDENT) ||
           wf_reason_is(r->detail->reason, WF_WHY_UNKNOWN_ALERT);
}

// What this node does not know, another one may. A chat tries no other node, so its user gets the refusal.
static int take_judged(struct wf_gasp *g, const Wf__Command *c, struct wf_bytes *result)
{
    bool chat = c->request_case == WF__COMMAND__REQUEST_CHAT,
         post = wf_is_post((int)c->request_case);
    Wf__SpoolItem item = new_item(g, c);
    Wf__SpoolItem largest = item; // it grows when the copy has judged it
    largest.person = wf_arena_printf(&g->arena, "%*s", WF_USER_NAME_MAX, "");
    largest.told = UINT32_MAX;
    largest.alert = largest.answered_page = largest.judged_at = UINT64_MAX;
    int rc = post ? WF_OK : wf_backlog_check(&g->backlog, &g->arena, &largest, false);
    if (rc != WF_OK)
        return rc;
    wf_gasp_need_copy(g);
    item.post = g->copy ? wf_gasp_draft(g, c, largest) : NULL;
    item.login = wf_gasp_login(g, c);
    if (post && !item.post)
        return WF_RESOURCE_EXHAUSTED;
    const Wf__Result *r = merge(g, &item, true);
    if (!r || (r->code == WF_NOT_FOUND && !chat && (!post || may_be_spooled_elsewhere(r))))
        return WF_NOT_FOUND;
    *result = wf_row_pack(&g->arena, &r->base);
    if ((chat && chat_only_read(g, r)) || (post && r->repeated))
        return WF_OK;
    item.post = r->post;
    g->copy->posts += r->post ? item.id : 0;
    wf_spooled_promise(g->copy->state, &g->arena, c, &item);
    note_hearsay(g, &item);
    // The first try may be a thief's. The merge drops a true twin.
    return r->code == WF_OK && (!r->repeated || item.judged_at != 0) ? keep(g, &item) : WF_OK;
}

static int take(struct wf_gasp *g, Wf__Command *c, struct wf_bytes *result)
{
    switch (c->request_case) {
    case WF__COMMAND__REQUEST_INTAKE:
        return take_intake(g, c);
    case WF__COMMAND__REQUEST_SIGNAL:
        return take_unseen(g, new_item(g, c), true);
    case WF__COMMAND__REQUEST_SPOOL:
        g->more_at = c->spool->more && c->spool->n_items > 0 ? g->now : g->more_at;
        if (c->spool->n_items > WF_INTAKE_MAX)
            return WF_INVALID_ARGUMENT;
        wf_gasp_hear(g, c->spool);
        // The giver keeps what finds no room here. Answers behind one sender's noise must come.
        for (size_t i = 0; i < c->spool->n_items; i++)
            (void)take_unseen(g, *c->spool->items[i], false);
        return WF_OK;
    default:
        return wf_gasp_judges(c) ? take_judged(g, c, result) : WF_INVALID_ARGUMENT;
    }
}

int wf_gasp_take(struct wf_gasp *g, struct wf_bytes command, struct wf_bytes *result,
                 struct wf_err *err)
{
    wf_arena_reset(&g->arena);
    Wf__Command *c =
        wf_backlog_unpack(&g->arena, &wf__command__descriptor, command.data, command.len);
    *result = (struct wf_bytes){command.data, 0};
    if (c && c->said_ms && wf_gasp_is_behind(g)) { // a thief may have had a say in its date
        c->waited_ms =
            (uint32_t)MIN(MAX(g->now + g->skew_ms - c->said_ms, c->waited_ms), UINT32_MAX);
        c->said_ms = g->now - c->waited_ms;
    }
    int rc = g->pulse.rank == 0 ? WF_NOT_FOUND : c ? take(g, c, result) : WF_INVALID_ARGUMENT;
    g->diverts = g->diverts || (g->backlog.unmerged && !g->well);
    if (rc == WF_OK)
        return WF_OK;
    wf_metric_add(g->metric.refused, rc == WF_RESOURCE_EXHAUSTED);
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NO_LEADER,
                          "this server has no working cluster, and %s: try another server",
                          rc == WF_NOT_FOUND ? "does not know what the request names"
                                             : "no room for the request in its spool");
}

// --- ways into the log ---------------------------------------------------------------------------

bool wf_gasp_has_copy(const struct wf_gasp *g)
{
    return g->copy || g->copying.copy;
}

bool wf_gasp_troubled(const struct wf_gasp *g)
{
    return g->backlog.unmerged || g->loss.suspected || ago(g, g->calm_at, ELECTION);
}

static bool is_time(const struct wf_gasp *g, const struct wf_gasp_way *way)
{
    bool rested = ago(g, way->asked_at, ASKING) || way->asked_at > g->now;
    if (way->own)
        return g->backlog.unmerged && g->quorum && (way->well || rested);
    if (!wf_gasp_troubled(g) || (g->well && !ago(g, g->calm_at, ELECTION)))
        return false;
    if (way->well)
        return !g->handing && (g->backlog.unmerged || rested);
    return rested ||
           (g->backlog.unmerged && way->shared == way->offered && way->shared < g->backlog.last);
}

// Items must be committed in their order. So a node that is known to be well gets the first ones,
// and any other gets those that it has not had, only to keep them.
Wf__SpoolCommand *wf_gasp_offer(struct wf_gasp *g, struct wf_gasp_way *way)
{
    if (way->busy || !is_time(g, way))
        return NULL;
    wf_arena_reset(&g->arena);
    way->busy = true;
    way->asked_at = g->now;
    way->shares = !way->own && !(way->well && g->backlog.unmerged);
    way->offered = way->shares ? way->shared : 0;
    g->handing |= !way->own && !way->shares;
    struct wf_part_limits limits = {wf_clock_check_limit(&way->clock),
                                    way->shares ? 0 : wf_gasp_list_answered(g)};
    Wf__SpoolCommand *c =
        wf_backlog_part(&g->backlog, &g->arena, way->shares, limits, &way->offered);
    c->now_ms = g->now;
    wf_clock_check_stamp(&way->clock, g->backlog.last, c);
    if (!way->shares)
        wf_gasp_name_answered(g, way, c);
    c->after_outage = way->own && !ago(g, g->outage_at, ELECTION);
    c->more |= g->copy && !wf_sender_idle(g->copy->sender);
    c->more |= !ago(g, g->more_at, SEARCH); // it may have only the beginning of another's spool
    return c;
}

void wf_gasp_answered(struct wf_gasp *g, struct wf_gasp_way *way, enum wf_gasp_answer answer)
{
    way->busy = false;
    way->well = answer == WF_GASP_WELL;
    if (!way->own)
        wf_quorum_loss_polled(&g->loss, g->now, way, way->well);
    if (!way->own && !way->shares)
        g->handing = false;
    wf_recheck_answered(g, answer);
    if (answer == WF_GASP_KEPT)
        wf_quorum_loss_shared(&g->loss, g->now, way->place);
    if (answer == WF_GASP_KEPT && way->shares)
        way->shared = way->offered;
    if (way->well && !way->shares && g->backlog.unmerged) {
        wf_backlog_merged(&g->backlog, way->offered, g->now,
                          way->own ? NULL : &(struct wf_holder){way->bits, way->issued});
        g->alone.handed_at = g->backlog.posts_merged_to;
        wf_gasp_answered_named(g, way);
        g->holds = g->backlog.unmerged;
        if (!g->holds && g->backlog.lent > 0)
            store_handed(g);
        renew_disk(g);
    }
    if (way->well && (way->own ? g->well : !way->shares || !g->backlog.unmerged))
        g->helped_at = g->now;
    if (!way->well && !way->shares)
        way->offered = UINT64_MAX; // it rests
}

// --- the beat ------------------------------------------------------------------------------------

// A cluster that works through a backlog is late, but moves.
static bool stands_still(const struct wf_gasp *g, int seconds)
{
    return ago(g, g->pulse.due, seconds) && ago(g, g->moved_at, SEARCH);
}

// Returns why this node has to page unless another one has a quorum, or NULL.
static const char *cause(const struct wf_gasp *g, const struct wf_gasp_moment *m)
{
    const struct wf_backlog_item *first = g->backlog.unmerged;
    bool stuck = first && (ago(g, first->at, LATE) || (first->at > g->now && g->stranded));
    if (m->parked)
        return m->parked;
    if (!stuck && !stands_still(g, LATE) && !ago(g, g->quorum_at, LATE))
        return NULL;
    return !g->quorum ? (m->stalled ? m->stalled : "it has no quorum")
           : stuck    ? "its cluster takes no more alerts, see its disks"
                      : "its leader does not do what is due";
}

void wf_gasp_set_time(struct wf_gasp *g, wf_unix_ms now)
{
    wf_unix_ms *all[] = {&g->quorum_at,        &g->moved_at,          &g->well_at,
                         &g->unwell_at,        &g->calm_at,           &g->helped_at,
                         &g->copied_at,        &g->distress_at,       &g->alone.from,
                         &g->alone.news,       &g->more_at,           &g->disputed_at,
                         &g->on_time_at,       &g->loss.suspected_at, &g->loss.confirmed_at,
                         &g->loss.reported_at, &g->outage_at,         &g->cut_off_at};
    for (size_t i = 0; now < g->now && i < sizeof all / sizeof *all; i++)
        *all[i] -= g->now - now;
    g->now = now;
}

static void look(struct wf_gasp *g, const struct wf_gasp_moment *m)
{
    uint64_t row = g->pulse.row, ousted = g->pulse.ousted;
    struct wf_err err; // what was seen last stands
    // The machine may have been suspended, and has dated what it took since by the old time.
    for (struct wf_backlog_item *i = g->backlog.unmerged; i && m->now - g->now > WF_SPOOL_SKEW_MS;
         i = TAILQ_NEXT(i, others))
        i->undated |= i->own;
    wf_gasp_set_time(g, m->now);
    g->misjudged |= m->time_in_doubt != g->alone.time_in_doubt;
    g->skew_ms = m->skew_ms;
    g->alone.time_in_doubt = m->time_in_doubt;
    (void)wf_state_pulse(g->o.sender.reader, g->o.sender.node, &g->pulse, &err);
    if (m->parked && g->backlog.unmerged && g->pulse.rank == 0)
        g->pulse.rank = 1; // it was a member when it took that
    if (g->pulse.row != row)
        g->moved_at = g->now;
    if ((g->quorum = m->quorum))
        g->quorum_at = g->now;
    else if (ago(g, g->quorum_at, ELECTION))
        g->outage_at = g->now;
    g->had_time |= g->quorum && !m->time_unknown;
    g->well = g->quorum && !stands_still(g, SEARCH);
    *(g->well ? &g->well_at : &g->unwell_at) = g->now;
    follow_oustings(g, ousted);
    if ((g->well && !g->backlog.unmerged) || g->pulse.rank == 0)
        g->calm_at = g->now;
    if (wf_quorum_loss_update(&g->loss, g->now, g->quorum || g->pulse.rank == 0,
                              (struct wf_survivor_count){m->survivors, m->rank}, g->pulse.rank))
        g->misjudged |= g->copied != g->pulse.applied; // a copy from an earlier outage
    wf_unix_ms served_at = MAX(g->calm_at, g->helped_at);
    g->stranded = ago(g, served_at, SEARCH) || g->loss.confirmed_at > served_at;
    g->cut_off = g->loss.confirmed || g->now - g->quorum_at >= WF_LOSS_UNCONFIRMED_MS;
    g->cut_off_at = g->cut_off ? g->now : g->cut_off_at;
    g->was_cut_off = !ago(g, g->cut_off_at, SEARCH);
    // Just after a heal nothing may overtake the spool.
    g->diverts = g->stranded || m->parked || ago(g, g->well_at, ELECTION) ||
                 (g->backlog.unmerged && !ago(g, g->unwell_at, ELECTION));
}

static int64_t stagger_ms(const struct wf_gasp *g)
{
    unsigned others = g->pulse.n > 1 ? g->pulse.n - 1 : 1;
    return ms(g, FIRST) + (g->loss.confirmed ? g->loss.stagger_ms
                                             : ms(g, LAST - FIRST) * (g->pulse.rank - 1) / others);
}

static void set_paging(struct wf_gasp *g, const char *why)
{
    if (why && (!g->pages || g->loss.confirmed))
        g->alone.stagger_ms = stagger_ms(g);
    if (why && !g->pages) {
        // The time that confirmed the loss counts towards a working cluster's head start.
        g->alone.from = g->now - (g->loss.confirmed ? WF_LOSS_CONFIRM_MS : 0);
        wf_log(WF_LOG_ERROR, "degraded mode: this node pages without a quorum", "why", why,
               "stagger_ms", wf_log_u((uint64_t)g->alone.stagger_ms), NULL);
    } else if (!why && g->pages) {
        wf_log(WF_LOG_WARN, "degraded mode ended", "why",
               g->quorum ? "the quorum is back" : "another server has a quorum", NULL);
    }
    g->pages = why != NULL;
}

static Wf__DistressCommand distress(struct wf_gasp *g, const char *why, bool poison)
{
    Wf__DistressCommand d = WF__DISTRESS_COMMAND__INIT;
    d.text = wf_arena_printf(&g->arena, "Watchfire needs you, says %s: %s", g->o.sender.node, why);
    d.since_ms = g->pulse.time < g->calm_at ? g->pulse.time : g->calm_at;
    d.poison = poison;
    return d;
}

static void page(struct wf_gasp *g, const char *why, bool poison)
{
    static const Wf__TickCommand tick = WF__TICK_COMMAND__INIT;
    if (g->now >= MAX(g->alone.from, g->on_time_at) + g->alone.stagger_ms &&
        ago(g, g->distress_at, LATE)) {
        Wf__DistressCommand d = distress(g, why, poison);
        wf_copy_apply(g->copy, WF__COMMAND__REQUEST_DISTRESS, &d);
        g->distress_at = g->now;
        g->poison_told = true;
    }
    if (g->disputed && ago(g, g->disputed_at, DISPUTE)) {
        Wf__DistressCommand d = distress(
            g,
            "it pages nobody for alerts from a node that may be revoked: look at your monitoring",
            poison);
        d.since_ms = g->disputed_at = g->now;
        wf_copy_apply(g->copy, WF__COMMAND__REQUEST_DISTRESS, &d);
        g->disputed = false;
    }
    for (int i = 0; i < TICKS && wf_state_next_due(g->copy->state) <= g->now; i++)
        wf_copy_apply(g->copy, WF__COMMAND__REQUEST_TICK, &tick);
}

static void hand_over_poison(struct wf_gasp *g, const char *why)
{
    Wf__DistressCommand d = distress(g, why, true);
    struct wf_command c;
    wf_command_by_node(&c, g->o.sender.node, "", WF__COMMAND__REQUEST_DISTRESS, &d);
    Wf__SpoolItem item = new_item(g, &c.m);
    g->poison_told = keep(g, &item) == WF_OK;
}

// Lets merged items go. A node that has caught up spools again what it has lent and its state lacks.
static void let_go(struct wf_gasp *g)
{
    struct wf_backlog *b = &g->backlog;
    struct wf_backlog_item *i;
    bool had_lent = b->lent > 0;
    // A copy that is being made has an older state, and still needs these items.
    while (!g->copying.copy && (i = TAILQ_FIRST(&b->items)) && i != b->unmerged) {
        bool committed = is_committed(g, i);
        if (!committed && (g->stranded || !ago(g, i->merged_at, KEPT)) &&
            !(i->lent && g->well && ago(g, i->merged_at, ELECTION)))
            break;
        wf_backlog_drop(b, committed);
    }
    if (g->well)
        reclaim(g, NULL, NULL);
    g->appended += had_lent && b->lent == 0; // so that their text leaves the disk
    renew_disk(g);
}

// True if the copy lacks the alerts of a cluster that has stopped, has those of one that works, or may have a
// thief's items.
static bool is_unfit(const struct wf_gasp *g)
{
    if (g->copy && g->misjudged && (!g->well || g->alone.told.n > 0))
        return true;
    return g->copy && (g->bare ? !g->well : ago(g, g->unwell_at, SEARCH));
}

static void tidy(struct wf_gasp *g)
{
    if (g->copying.copy && g->well && !g->stranded && !g->backlog.unmerged)
        wf_gasp_abandon_copy(g);
    let_go(g);
    const struct wf_backlog_item *i = TAILQ_FIRST(&g->backlog.items);
    if (g->well && !g->copy && !i) // the cluster has got through what crashed the copy
        g->o.caution = WF_CAUTION_NONE;
    // A copy takes long, so its age counts from when it falls behind. A heal ends before then.
    if (g->copy && (g->renewed || g->copied == g->pulse.applied))
        g->copied_at = g->now;
    g->renewed = false;
    if (g->copying.copy || (g->copy && !wf_sender_idle(g->copy->sender)))
        return;
    if (g->copy && !g->stranded && !i)
        wf_gasp_drop_copy(g);
    else if (g->stranded && (ago(g, g->copied_at, g->copy ? SEARCH : ASKING) || is_unfit(g)))
        wf_gasp_make_copy(g);
}

void wf_gasp_beat(struct wf_gasp *g, const struct wf_gasp_moment *m)
{
    wf_arena_reset(&g->arena);
    look(g, m);
    const char *why = g->stranded && g->copy ? cause(g, m) : NULL;
    if (g->loss.confirmed && !m->parked && !ago(g, g->quorum_at, CUT_OFF))
        g->on_time_at = g->now; // alerts page early, but a short outage does not wake the owners
    if (!why && g->copy && g->loss.confirmed)
        why = "it cannot reach a majority of the voters";
    set_paging(g, why);
    wf_recheck_beat(g);
    if (m->poisoned && !g->poison_told && !ago(g, g->helped_at, SEARCH))
        hand_over_poison(g, m->parked);
    tidy(g);
    if (g->copy) {
        pthread_mutex_lock(&g->lock);
        g->copy->now = g->now;
        wf_sender_beat(g->copy->sender);
        if (why)
            page(g, why, m->poisoned);
        pthread_mutex_unlock(&g->lock);
    }
    const struct wf_backlog_item *first = g->backlog.unmerged;
    wf_metric_set(g->metric.items, first ? (double)(g->backlog.last - first->place + 1) : 0);
    wf_metric_set(g->metric.paging, g->pages);
    wf_metric_set(g->metric.parked, m->parked != NULL);
}

static void turn_copy(struct wf_gasp *g)
{
    pthread_mutex_lock(&g->lock);
    wf_copy_turn(g->copy);
    wf_gasp_spool_progress(g);
    if (wf_gasp_receipts_due(g))
        wf_gasp_keep_receipts(g);
    wf_metric_add(g->metric.outcomes, g->copy->outcomes);
    g->copy->outcomes = 0;
    pthread_mutex_unlock(&g->lock);
}

void wf_gasp_turn(struct wf_gasp *g)
{
    g->posts = g->copy && !g->alone.pages_only ? g->copy->posts : 0;
    if (!wf_gasp_has_copy(g))
        return;
    wf_arena_reset(&g->arena);
    if (g->copy)
        turn_copy(g);
    wf_gasp_continue_copy(g);
}

// --- life ----------------------------------------------------------------------------------------

struct wf_gasp *wf_gasp_new(const struct wf_gasp_options *o, wf_unix_ms now)
{
    struct wf_gasp *g = calloc(1, sizeof *g);
    if (!g)
        return NULL;
    g->o = *o;
    g->now = g->quorum_at = g->moved_at = g->well_at = g->calm_at = g->cut_off_at = now;
    g->was_cut_off = true; // its disk may have a spool from before the start
    g->alone = (struct wf_alone){.node = o->sender.node,
                                 .region = o->region,
                                 .next = WF_PROVISIONAL + o->random % (8 * WF_PROVISIONAL)};
    pthread_mutex_init(&g->lock, NULL);
    wf_backlog_init(&g->backlog);
    wf_arena_init_sure(&g->arena);
    wf_gasp_metrics_init(&g->metric, o->sender.metrics, NULL);
    return g;
}

void wf_gasp_free(struct wf_gasp *g)
{
    wf_gasp_drop_copy(g);
    wf_gasp_forget_answered(g);
    wf_backlog_free(&g->backlog);
    wf_arena_free(&g->arena);
    pthread_mutex_destroy(&g->lock);
    free(g);
}

bool wf_gasp_is_empty(const struct wf_gasp *g)
{
    return !g->backlog.unmerged && g->backlog.lent == 0;
}
