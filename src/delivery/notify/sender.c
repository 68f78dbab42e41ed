// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/sender.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/parser.h"
#include "documents/markdown/wait.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/lane.h"
#include "delivery/notify/outbound/exchange.h"
#include "delivery/notify/page_letter.h"
#include "delivery/notify/page_work.h"
#include "delivery/notify/login_email.h"
#include "delivery/notify/phone.h"
#include "delivery/notify/quota_pauses.h"
#include "delivery/notify/reports.h"
#include "delivery/notify/traffic.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/way.h"
#include "cluster/port/settings.h"
#include "cluster/port/time_zones.h"
#include "query/wording/delivery_wording.h"
#include "query/wording/filtered.h"
#include "state/paging.h"

enum {
    LEAST_MS = 1000,      // a request with less time would only end as "may have been sent"
    FIRST_POLL_MS = 1000, // most SMS have arrived by then
    CATCH_UP_MS = 1000,   // a node that was away has applied what it missed by then
    STOP_TRIES = 3,
    STARTS_PER_TURN = 8, // of messages other than pages, so that a new page waits for few
    DELAYED_MS = 3000,   // an outage of this length lets a node in degraded mode send the same page
    RENEW_MS = WF_ATTEMPT_MS / 3, // one renewal may be lost
};

static const char too_late[] = "the node has learned of it too late";

enum phase {
    FRESH,    // listed, and not read yet
    UNSENT,   // waits for room in its lane, or is on its way
    AWAITED,  // has a receipt to ask for
    STOPPING, // is not wanted any more, and may ring
    OVER,     // stays until it has left the list, so that it is not taken again
};

// One attempt.
struct job {
    struct wf_sender *sender;
    uint64_t page;
    uint32_t attempt;
    enum phase phase;
    uint64_t listed; // the last list that had it
    const struct wf_carrier *carrier;
    struct wf_send_lane *lane;
    struct wf_trip *trip; // NULL: none is under way
    bool queued;
    bool whole;   // the last read got more than the envelope
    bool delayed; // it, or an earlier attempt, was DELAYED_MS old when the node learned of it
    bool late;    // it was all but over when the node learned of it
    bool bulk;    // see state/outbox/bulk.h
    bool yields;  // its request was called off to make room for a page, or by the gate
    bool deputy;  // another node has sent it, and may die before the receipt comes
    bool pages;   // see wf_way_is_page()
    bool renewable, takes_keys, no_receipts, callback_refused;
    struct wf_quota_key quota;
    enum wf_dispatch_kind kind; // of its latest request
    wf_unix_ms ends;
    unsigned timeout_ms;  // as in Attempt
    uint64_t started;     // the loop's time of its request
    int64_t subscription; // the kind, for an OUTBOUND page
    uint64_t next; // the loop's time for the next poll, stop or renewal, or to send what is late
    unsigned stops;
    struct wf_work reading; // known once the envelope has been read
    struct wf_page_names names;
    struct wf_markdown_wait markdown;
    char receipt[WF_ACCOUNT_MAX + 1];
    TAILQ_ENTRY(job) others;
};

struct wf_sender {
    struct wf_sender_options o;
    struct wf_courier *courier;
    struct wf_page_gate *gate; // may be NULL
    struct wf_reports reports;
    struct wf_push_tokens push_tokens;
    struct wf_quota_pauses pauses;
    struct wf_arena arena;  // of one dispatch
    TAILQ_HEAD(, job) jobs; // by page
    struct wf_send_lanes lanes;
    struct job *cursor; // while the list is read
    uint64_t lists;     // how often it was
    uint64_t pages;     // the board's count at that time
    // An attempt that turns up with an index up to here may have been sent: by an earlier life of
    // this process, or before the state was made anew. 0: not known yet.
    uint64_t floor;
    unsigned starts; // in this turn
    bool asking, unread, stirred, draining;
    struct wf_outbox_metrics metric;
};

// A provider's own limit covers all of its lanes, and its last slot is reserved for pages.
static bool has_room(const struct job *j)
{
    const struct wf_send_lane *l = j->lane;
    if (l->limit >= WF_PROVIDER_FLIGHTS)
        return l->flying < WF_PROVIDER_FLIGHTS;
    unsigned taken = l->traffic != WF_TRAFFIC_PAGES && l->limit > 1;
    for (const struct wf_send_lane *k = LIST_FIRST(&j->sender->lanes); k; k = LIST_NEXT(k, others))
        taken += wf_same_provider(k, l) ? k->flying : 0;
    return taken < l->limit;
}

// Frees the slots of the provider's other messages for waiting pages, unless those have already left.
static void make_room(struct wf_sender *o, const struct wf_send_lane *pages)
{
    for (struct job *j = TAILQ_FIRST(&o->jobs); j; j = TAILQ_NEXT(j, others))
        if (j->trip && j->phase == UNSENT && j->lane != pages && wf_same_provider(j->lane, pages)) {
            j->yields = true;
            wf_trip_call_off(j->trip);
        }
}

static void free_job(struct job *j)
{
    if (j->lane && --j->lane->jobs == 0) {
        LIST_REMOVE(j->lane, others);
        free(j->lane);
    }
    TAILQ_REMOVE(&j->sender->jobs, j, others);
    free(j);
}

static struct wf_page_gate *gate_of(const struct job *j)
{
    return j->pages && j->phase == UNSENT ? j->sender->gate : NULL;
}

// Returns the job's attempt as the state has it now, or NULL.
static const Wf__Attempt *read_attempt(struct job *j, const Wf__Delivery **d)
{
    struct wf_err err;
    bool whole = j->whole = j->reading.kind != WF_WORK_UNKNOWN && !wf_is_set_aside(&j->reading);
    const struct wf_work work = whole ? j->reading : wf_envelope_work(j->page);
    WF_WORKING_ON(&work);
    bool found = (whole ? wf_state_delivery : wf_state_envelope)(j->sender->o.reader, j->page, d,
                                                                 &err) == WF_OK &&
                 j->attempt <= (*d)->page->n_attempts;
    return found ? (*d)->page->attempts[j->attempt - 1] : NULL;
}

static void await(struct job *j, const char *receipt)
{
    j->phase = *receipt && j->carrier->poll ? AWAITED : OVER;
    j->next = uv_now(j->sender->o.loop) + (j->deputy ? WF_RECEIPT_DEPUTY_MS : FIRST_POLL_MS);
    snprintf(j->receipt, sizeof j->receipt, "%s", receipt);
}

static void settle(struct job *j, const struct wf_fate *f)
{
    struct wf_fate told = *f;
    told.bulk = j->bulk;
    await(j, f->receipt);
    wf_reports_add(&j->sender->reports, j->page, j->attempt, &j->names, &told);
}

static void give_back(struct job *j, Wf__Outcome outcome, const char *why)
{
    struct wf_fate f = {.node_specific = outcome == WF__OUTCOME__BUSY}; // this node's queue is full
    wf_fate_set(&f, outcome, "%s", why);
    settle(j, &f);
}

// Gives an attempt back for a passing reason of this node's, which says nothing about the provider.
static void blame_node(struct job *j, Wf__Outcome outcome, const char *why)
{
    struct wf_fate f = {.node_specific = outcome == WF__OUTCOME__BUSY, .node_fault = true};
    wf_fate_set(&f, outcome, "%s", why);
    settle(j, &f);
}

static void refuse_set_aside(struct job *j)
{
    struct wf_fate f = {.recipient_specific = true}; // the provider is not at fault
    wf_fate_set(&f, WF__OUTCOME__REFUSED, WF_SET_ASIDE_TEXT);
    settle(j, &f);
}

// --- dispatches ----------------------------------------------------------------------------------

static void read_poll(struct job *j, const struct wf_dispatch_end *end, struct wf_fate *f)
{
    uint64_t allowed = uv_now(j->sender->o.loop) + end->retry_after_seconds * UINT64_C(1000);
    j->next = allowed > j->next ? allowed : j->next;
    j->carrier->polled(end, f);
    if (f->at_carrier && j->no_receipts)
        wf_fate_set(f, WF__OUTCOME__DELIVERED, "to the carrier, which sends no receipts");
    f->key_expected |= j->takes_keys && f->outcome == WF__OUTCOME__DELIVERED;
}

// The bulk messages that wait for a provider which hangs would time out one after another.
static void release_waiting(const struct job *hung, const struct wf_fate *why)
{
    struct wf_fate f = {.timed_out = true, .node_specific = why->node_specific};
    wf_fate_set(&f, WF__OUTCOME__UNREACHABLE, "%s", why->detail);
    for (struct job *j = TAILQ_FIRST(&hung->sender->jobs); j; j = TAILQ_NEXT(j, others))
        if (j != hung && j->bulk && j->phase == UNSENT && !j->trip &&
            wf_same_provider(j->lane, hung->lane))
            settle(j, &f);
}

static void judge(struct job *j, const struct wf_dispatch_end *end, struct wf_fate *f)
{
    if (j->subscription)
        wf_outbound_response(j->subscription, j->carrier, end, f);
    else
        wf_carrier_judge(j->carrier, end, f);
    // Only connecting has a shorter time limit, and another node may get a connection.
    f->node_specific |=
        f->timed_out && uv_now(j->sender->o.loop) + LEAST_MS < j->started + j->timeout_ms;
    if (f->timed_out && j->lane->limit < WF_PROVIDER_FLIGHTS)
        release_waiting(j, f);
    wf_quota_note(&j->sender->pauses, &j->quota, uv_now(j->sender->o.loop), f);
    if (f->callback_refused && !j->callback_refused) { // the same attempt goes on without callbacks
        j->callback_refused = j->queued = true;
        f->outcome = WF__OUTCOME__UNSPECIFIED;
    }
}

static void on_back(void *job, const struct wf_dispatch_end *end)
{
    struct job *j = job;
    struct wf_fate f = {0};
    j->trip = NULL;
    j->lane->flying--;
    j->sender->stirred = true;
    wf_gate_note(gate_of(j), j->kind, end);
    if (end->stopped) // the attempt starts again when the gate opens
        j->ends = wf_board_time(j->sender->o.port->board) + WF_ATTEMPT_MS;
    else if (j->phase == AWAITED)
        read_poll(j, end, &f);
    else if (j->phase == STOPPING)
        j->phase = end->failure || end->status == 429 || end->status >= 500 ? STOPPING : OVER;
    else if (j->yields && end->failure && !end->left)
        j->queued = true;
    else if (end->left || j->listed == j->sender->lists)
        judge(j, end, &f);
    else
        j->phase = OVER; // called off in time
    if (f.outcome)
        settle(j, &f);
}

static bool fly(struct job *j, const struct wf_dispatch *e, int64_t ms)
{
    enum { MOST_MS = WF_ATTEMPT_MS - WF_OUTCOME_MS };
    struct wf_dispatch request = *e;
    if (!wf_gate_admit(gate_of(j), &request))
        return true;
    j->kind = e->kind;
    ms = ms < MOST_MS ? ms : MOST_MS;
    if (j->renewable) {
        request.transmit_within_ms = j->pages ? j->timeout_ms : 0;
        ms = j->timeout_ms != 0 && !j->pages ? j->timeout_ms : WF_SMTP_TOTAL_MS;
        // An attempt that has waited has less time left before it needs its first renewal.
        int64_t spare = j->ends - wf_board_time(j->sender->o.port->board) - 2 * RENEW_MS;
        j->next = uv_now(j->sender->o.loop) + (uint64_t)(spare < 0          ? 0
                                                         : spare < RENEW_MS ? spare
                                                                            : RENEW_MS);
    }
    j->yields = false;
    j->started = uv_now(j->sender->o.loop);
    request.ordered = j->lane->traffic >= WF_TRAFFIC_CHAT;
    j->trip = wf_courier_send(j->sender->courier, &request, (unsigned)ms, on_back, j);
    j->lane->flying += j->trip != NULL;
    return j->trip != NULL;
}

static int64_t time_left(const struct job *j)
{
    return j->ends - WF_OUTCOME_MS - wf_board_time(j->sender->o.port->board);
}

// Ends wf_markdown_begin(), and sends what was composed unless it has failed or lacks its formatting.
static void dispatch(struct job *j, const struct wf_dispatch *e, const struct wf_fate *f,
                     int64_t ms)
{
    // A person's page never waits for its formatting.
    bool postponed = j->lane->traffic >= WF_TRAFFIC_CHAT &&
                     time_left(j) > WF_MARKDOWN_WAIT_MS + 2 * LEAST_MS && wf_markdown_postpone();
    wf_markdown_end();
    j->queued |= postponed;
    if (f->outcome)
        settle(j, f);
    else if (!postponed && !fly(j, e, ms))
        blame_node(j, WF__OUTCOME__UNREACHABLE, "the node is out of memory, or of threads");
    wf_arena_reset(&j->sender->arena);
}

static void send_outbound(struct job *j, int64_t id, const Wf__Attempt *a,
                          char secret[WF_SECRET_MAX + 1])
{
    struct wf_sender *o = j->sender;
    g_autofree char *region = g_strdup(a->no_quorum); // the next read frees the attempt
    bool repeat = a->repeat;
    struct wf_outbound_job delivery;
    struct wf_dispatch e = {0};
    struct wf_fate f = {.deferred = wf_is_set_aside(&wf_outbound_reading)};
    WF_WORKING_ON(&wf_outbound_reading);
    if (f.deferred || !wf_outbound_job(o->o.reader, id, j->lane->provider, &delivery)) {
        wf_fate_set(&f, WF__OUTCOME__BUSY, "%s",
                    f.deferred ? WF_SET_ASIDE_TEXT : "the delivery could not be read");
        settle(j, &f);
    } else {
        const struct wf_work work = wf_outbound_work(&delivery);
        WF_WORKING_ON(&work);
        if (delivery.provider && wf_carrier_for(delivery.provider) != j->carrier)
            delivery.provider = NULL; // it has moved to another channel
        delivery.about.repeat = repeat;
        if (*region)
            delivery.about.no_quorum = region;
        j->subscription = delivery.row.of.kind;
        wf_state_filter_update(o->o.reader, &o->arena, &delivery);
        wf_markdown_begin(&j->markdown, g_str_hash(delivery.row.lane));
        wf_outbound_request(&o->o, &o->arena, &delivery, secret, &e, &f);
        dispatch(j, &e, &f, 0); // the attempt has its own time limit
    }
}

static void compose(struct job *j, const Wf__Delivery *d, const char *secret, int64_t ms)
{
    struct wf_sender *o = j->sender;
    struct wf_letter l = wf_page_letter(&o->o, &o->arena, d, secret);
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    l.push_tokens = &o->push_tokens;
    l.callback_refused = j->callback_refused;
    j->carrier = wf_carrier_for(d->provider); // its vendor may have changed while the page waited
    wf_markdown_begin(&j->markdown, g_str_hash(j->lane->provider));
    if (d->page->kind != WF__PAGE_KIND__LOGIN || wf_login_email_compose(&l, &f))
        j->carrier->send(&l, &e, &f);
    wf_dispatch_quote_errors(&l, d->address, &e);
    const struct wf_work sending = wf_sending_work(d, wf_work_current());
    WF_WORKING_ON(&sending);
    dispatch(j, &e, &f, ms);
}

static const Wf__Delivery *worded(const struct wf_sender *o, const Wf__Delivery *d)
{
    return wf_state_word_delivery(o->o.reader, d, (struct wf_time_zone){.lookup = wf_zone_lookup},
                                  wf_board_time(o->o.port->board));
}

static void send_unless_set_aside(struct job *j, const Wf__Delivery *d, const char *secret,
                                  int64_t ms)
{
    const struct wf_work provider = wf_provider_work(d->provider), text = wf_composing_work(d);
    const struct wf_work sending = wf_sending_work(d, text);
    bool suspect = text.kind == WF_WORK_PAGE_TEXT && wf_is_suspect(&sending);
    if (wf_is_set_aside(&provider)) {
        give_back(j, WF__OUTCOME__UNREACHABLE, WF_SET_ASIDE_TEXT);
    } else if (!suspect && j->whole && !wf_is_set_aside(&text)) {
        WF_WORKING_ON(&text);
        compose(j, worded(j->sender, d), secret, ms);
    } else if (text.kind == WF_WORK_PAGE_TEXT) {
        WF_WORKING_ON(&provider);
        compose(j, wf_delivery_without_text(&j->sender->arena, d), secret, ms);
    } else {
        refuse_set_aside(j);
    }
}

// True if the attempt has failed, or has to wait, because the provider's quota is used up.
static bool is_paused(struct job *j, const Wf__Delivery *d)
{
    struct wf_fate f;
    j->quota = wf_quota_key_of(d, j->bulk);
    enum wf_quota_verdict verdict =
        wf_quota_admit(&j->sender->pauses, &j->quota, uv_now(j->sender->o.loop), &f);
    j->queued |= verdict == WF_QUOTA_WAIT;
    if (verdict == WF_QUOTA_FAIL)
        settle(j, &f);
    return verdict != WF_QUOTA_SEND;
}

// Reads the page again, so that one that has waited says how things stand now.
static void send_page(struct job *j, int64_t ms)
{
    const Wf__Delivery *d;
    const Wf__Attempt *a = read_attempt(j, &d);
    char secret[WF_SECRET_MAX + 1];
    struct wf_err err;
    if (!a)
        return;
    j->sender->starts++;
    struct wf_bytes sealed = {d->sealed_secret.data, d->sealed_secret.len};
    d->page->attempts[j->attempt - 1]->repeat |= j->late || j->delayed; // another may have left
    if (a->outcome || j->attempt != d->page->n_attempts)
        j->phase = OVER;
    else if (d->provider && is_paused(j, d))
        return;
    else if (d->page->outbound)
        send_outbound(j, d->page->outbound->id, a, secret);
    else if (!*d->address)
        give_back(j, WF__OUTCOME__REFUSED, "the contact was deleted");
    else if (!d->provider || d->provider->disabled || d->provider->channel != d->page->channel)
        give_back(j, j->bulk ? WF__OUTCOME__BUSY : WF__OUTCOME__REFUSED,
                  "the provider was deleted or disabled");
    else if (d->newsletter && !j->sender->o.key)
        give_back(j, WF__OUTCOME__UNREACHABLE, "the node does not have the encryption key");
    else if (wf_pager_key_unseal(j->sender->o.key, a->provider, sealed, secret, &err) != WF_OK)
        give_back(j, WF__OUTCOME__UNREACHABLE, err.msg);
    else
        send_unless_set_aside(j, d, secret, ms);
    OPENSSL_cleanse(secret, sizeof secret);
}

// A slow commit takes nothing off the provider's time. The next attempt may then repeat the page, and says so.
// Where all commits are slow each attempt is late, so only a page's first one is given back for that.
static void send_or_wait(struct job *j)
{
    enum { REQUEST_MS = WF_ATTEMPT_MS - WF_OUTCOME_MS };
    int64_t ms = time_left(j);
    bool in_time = j->late || ms >= LEAST_MS;
    if (j->sender->draining)
        blame_node(j, WF__OUTCOME__UNREACHABLE, "the node is stopping");
    else if (wf_gate_mode(gate_of(j)) == WF_GATE_WITHDRAW)
        blame_node(j, WF__OUTCOME__UNREACHABLE, "not sent, because the cluster has taken over");
    else if (wf_gate_mode(gate_of(j)) == WF_GATE_WAIT)
        j->ends = wf_board_time(j->sender->o.port->board) + WF_ATTEMPT_MS;
    else if (j->late && (j->attempt == 1 || ms < -WF_LATE_ATTEMPT_MS))
        blame_node(j, WF__OUTCOME__UNREACHABLE, too_late);
    else if ((j->late && uv_now(j->sender->o.loop) < j->next) || !wf_markdown_ready(&j->markdown))
        return;
    else if (in_time && has_room(j))
        send_page(j, j->queued && !j->late && ms < REQUEST_MS ? ms : REQUEST_MS);
    else if (!in_time || ++j->lane->waiting > WF_PROVIDER_QUEUE)
        give_back(j, WF__OUTCOME__BUSY, "too many pages wait for the provider");
    else
        j->queued = true;
}

// Keeps the cluster from repeating an email while its server is merely slow.
static void renew(struct job *j)
{
    uint64_t now = uv_now(j->sender->o.loop);
    if (now < j->next)
        return;
    j->next = now + RENEW_MS;
    wf_reports_renew(&j->sender->reports, j->page, j->attempt);
}

// A bulk message keeps its attempt while it waits for room.
static void keep_waiting(struct job *j)
{
    const Wf__Delivery *d;
    const Wf__Attempt *a = time_left(j) < 2 * LEAST_MS ? read_attempt(j, &d) : NULL;
    if (a)
        j->ends = a->ends_ms;
    renew(j);
}

// Half of the lane stays free for pages. Overdue polls go first, so that a narrow lane starves none.
static bool may_follow_up(const struct job *j)
{
    const struct wf_send_lane *l = j->lane;
    return j->next <= uv_now(j->sender->o.loop) && j->next < l->first_poll + WF_RECEIPT_POLL_MS &&
           l->flying < (l->limit + 1) / 2 && (j->phase == STOPPING || has_room(j));
}

// A call that has ended with its node is repeated without waiting for its receipt.
static void watch_calling_node(struct job *j)
{
    const Wf__Delivery *d;
    const Wf__Attempt *a = j->phase == AWAITED ? read_attempt(j, &d) : NULL;
    j->next = uv_now(j->sender->o.loop) + WF_RECEIPT_POLL_MS;
    if (a && wf_state_node_is_down(j->sender->o.reader, a->node))
        blame_node(j, WF__OUTCOME__BUSY, "the node went down during the call");
}

// Polls or stops, when it is time.
static void follow_up(struct job *j)
{
    struct wf_sender *o = j->sender;
    char secret[WF_SECRET_MAX + 1];
    struct wf_letter l = {.arena = &o->arena, .secret = secret, .receipt = j->receipt};
    struct wf_dispatch e = {0};
    struct wf_bytes sealed;
    struct wf_err err;
    if (!may_follow_up(j))
        return;
    j->next = uv_now(o->o.loop) + (j->deputy ? WF_RECEIPT_DEPUTY_MS : WF_RECEIPT_POLL_MS);
    j->stops += j->phase == STOPPING;
    if (j->deputy && j->carrier->ends_with_node) {
        watch_calling_node(j);
        return;
    }
    if (wf_state_provider(o->o.reader, j->lane->provider, &l.provider, &sealed, &err) != WF_OK ||
        wf_carrier_for(l.provider) != j->carrier)
        return;
    const struct wf_work provider = wf_provider_work(l.provider);
    WF_WORKING_ON(&provider);
    if (wf_is_set_aside(&provider) ||
        wf_pager_key_unseal(o->o.key, j->lane->provider, sealed, secret, &err) != WF_OK)
        return;
    j->no_receipts = l.provider->no_receipts;
    l.public_url = wf_settings_now()->public_url;
    j->takes_keys = wf_channel_of(l.provider->channel)->receipt == WF_RECEIPT_PICKUP &&
                    !j->callback_refused && wf_phone_callback_fault(&l) == WF_CALLBACKS_WORK;
    (j->phase == STOPPING ? j->carrier->stop : j->carrier->poll)(&l, &e);
    fly(j, &e, WF_RECEIPT_POLL_MS);
    OPENSSL_cleanse(secret, sizeof secret);
    wf_arena_reset(&o->arena);
}

// --- the list ------------------------------------------------------------------------------------

static void on_listed(void *sender, uint64_t page, uint32_t attempt, bool awaited)
{
    struct wf_sender *o = sender;
    struct job *j = o->cursor;
    (void)awaited; // take() reads the attempt itself
    while (j && (j->page < page || (j->page == page && j->attempt < attempt)))
        j = TAILQ_NEXT(j, others);
    o->cursor = j;
    if (!j || j->page != page || j->attempt != attempt) {
        if (!(j = malloc(sizeof *j)))
            return; // it runs out, and another attempt follows
        *j = (struct job){.sender = o, .page = page, .attempt = attempt};
        if (o->cursor)
            TAILQ_INSERT_BEFORE(o->cursor, j, others);
        else
            TAILQ_INSERT_TAIL(&o->jobs, j, others);
    }
    j->listed = o->lists;
}

static bool read_envelope(struct job *j)
{
    const struct wf_work work = wf_envelope_work(j->page);
    const Wf__Delivery *d;
    if (wf_is_set_aside(&work)) {
        refuse_set_aside(j);
        return false;
    }
    const Wf__Attempt *a = read_attempt(j, &d);
    if (!a)
        return false;
    j->reading = wf_reading_work(d);
    g_strlcpy(j->names.alert, d->alert ? d->alert->id : "", sizeof j->names.alert);
    g_strlcpy(j->names.user, d->page->user, sizeof j->names.user);
    g_strlcpy(j->names.provider, a->provider, sizeof j->names.provider);
    return true;
}

// True if a node in degraded mode may send the same message: see state/degraded/updates.h.
static bool is_sent_without_quorum(const Wf__Page *p)
{
    return p->kind == WF__PAGE_KIND__ALERT || p->outbound || (p->news && p->news->bulletin != 0) ||
           (p->post && p->post->event != 0);
}

static bool came_too_late(const Wf__Page *p)
{
    for (size_t i = 0; i < p->n_attempts; i++)
        if (strcmp(p->attempts[i]->detail, too_late) == 0)
            return true;
    return false;
}

static void take(struct job *j, uint64_t floor)
{
    struct wf_sender *o = j->sender;
    const Wf__Delivery *d;
    const Wf__Attempt *a = read_envelope(j) ? read_attempt(j, &d) : NULL;
    if (!a || !(j->lane = wf_send_lane_join(&o->lanes, a->provider, d)))
        return;
    o->floor = a->index > o->floor ? a->index : o->floor;
    bool same = d->provider && d->provider->channel == d->page->channel;
    j->carrier = same ? wf_carrier_for(d->provider) : wf_carrier_of(d->page->channel);
    j->ends = a->ends_ms;
    j->renewable = a->renewable;
    j->late = time_left(j) < LEAST_MS;
    j->delayed =
        is_sent_without_quorum(d->page) &&
        (time_left(j) <= WF_ATTEMPT_MS - WF_OUTCOME_MS - DELAYED_MS || came_too_late(d->page));
    j->next = uv_now(o->o.loop) + CATCH_UP_MS;
    j->bulk = d->page->news || d->page->outbound;
    j->pages = wf_way_is_page(d->page);
    j->timeout_ms = a->timeout_ms;
    j->deputy = a->outcome && strcmp(a->node, o->o.node) != 0;
    if (!j->carrier)
        give_back(j, WF__OUTCOME__UNREACHABLE, "the node does not know the channel: upgrade it");
    else if (a->outcome)
        await(j, a->receipt);
    else if (a->index <= floor)
        blame_node(j, WF__OUTCOME__UNKNOWN,
                   "the node has started again, and may have sent it before");
    else
        j->phase = UNSENT;
}

enum ringing { SILENT, WANTED, UNWANTED };

// An attempt also leaves the list if "sent" is committed only after its end. That call must ring on.
static enum ringing ringing(struct job *j)
{
    const Wf__Delivery *d;
    if (j->phase != AWAITED)
        return SILENT;
    const Wf__Attempt *a = read_attempt(j, &d);
    if (a && d->under_way && !j->deputy &&
        (a->outcome == WF__OUTCOME__UNKNOWN ||
         (a->outcome == WF__OUTCOME__SENT && a->ends_ms > wf_board_time(j->sender->o.port->board))))
        return WANTED;
    if (a && d->page->answers && j->carrier->stop_hangs_up)
        return SILENT; // the person is listening to the confirmation
    return j->carrier->stop && (!a || a->outcome != WF__OUTCOME__DELIVERED) ? UNWANTED : SILENT;
}

// A request that has left goes on: only its answer names the call that has to be stopped.
static void drop(struct job *j)
{
    if (j->trip) {
        if (j->phase == UNSENT)
            wf_trip_call_off(j->trip);
        return;
    }
    enum ringing r = ringing(j);
    if (r == UNWANTED) {
        j->phase = STOPPING;
        j->next = 0;
    }
    if (r == WANTED || (j->phase == STOPPING && j->stops < STOP_TRIES))
        follow_up(j);
    else
        free_job(j);
}

static void advance(struct job *j)
{
    struct wf_sender *o = j->sender;
    if (j->trip) {
        if (wf_gate_mode(gate_of(j)) == WF_GATE_WITHDRAW) {
            j->yields = true;
            wf_trip_call_off(j->trip);
        }
        if (j->renewable)
            renew(j);
    } else if (j->phase == UNSENT) {
        if (j->bulk && j->queued && j->renewable && !j->late)
            keep_waiting(j);
        if (j->lane->traffic == WF_TRAFFIC_PAGES || o->starts < STARTS_PER_TURN)
            send_or_wait(j);
        else
            o->stirred = true;
    } else if (j->phase == AWAITED && !o->draining) {
        follow_up(j);
    }
}

static void go_round(struct wf_sender *o)
{
    uint64_t floor = o->floor; // attempts of one entry turn up together
    unsigned held = 0;
    for (struct wf_send_lane *l = LIST_FIRST(&o->lanes); l; l = LIST_NEXT(l, others)) {
        l->waiting = 0;
        l->first_poll = uv_now(o->o.loop);
    }
    for (struct job *j = TAILQ_FIRST(&o->jobs); j; j = TAILQ_NEXT(j, others))
        if (j->phase == AWAITED && !j->trip && j->next < j->lane->first_poll)
            j->lane->first_poll = j->next;
    for (struct job *j = TAILQ_FIRST(&o->jobs), *next; j; j = next) {
        next = TAILQ_NEXT(j, others);
        if (j->listed != o->lists) {
            drop(j);
            continue;
        }
        held++;
        if (j->phase == FRESH)
            take(j, floor);
        if (j->lane && j->lane->traffic == WF_TRAFFIC_PAGES)
            advance(j);
    }
    o->starts = 0;
    for (enum wf_traffic traffic = WF_TRAFFIC_NOTICES; traffic < WF_TRAFFIC_COUNT; traffic++)
        for (struct job *j = TAILQ_FIRST(&o->jobs); j; j = TAILQ_NEXT(j, others))
            if (j->listed == o->lists && j->lane && j->lane->traffic == traffic)
                advance(j);
    for (struct wf_send_lane *l = LIST_FIRST(&o->lanes); l; l = LIST_NEXT(l, others))
        if (l->traffic == WF_TRAFFIC_PAGES && l->waiting > 0 && l->limit < WF_PROVIDER_FLIGHTS)
            make_room(o, l);
    wf_metric_set(o->metric.held, held);
}

void wf_sender_turn(struct wf_sender *o)
{
    struct wf_view view;
    struct wf_err err;
    uint64_t pages = o->o.port->board->pages;
    if (pages != o->pages)
        o->unread = o->stirred = true;
    o->pages = pages;
    if (!o->stirred || !o->floor)
        return;
    o->stirred = false;
    wf_board_view(o->o.port->board, &view);
    if (view.fenced) {
        o->unread = true;
        for (struct job *j = TAILQ_FIRST(&o->jobs); j; j = TAILQ_NEXT(j, others))
            if (j->trip)
                wf_trip_call_off(j->trip);
    } else if (o->unread) {
        o->lists++;
        o->cursor = TAILQ_FIRST(&o->jobs);
        o->unread = wf_state_outbox(o->o.reader, o->o.node, on_listed, o, &err) != WF_OK;
    }
    if (!o->unread)
        go_round(o);
}

// --- life ----------------------------------------------------------------------------------------

static void on_floor(struct wf_ask *ask)
{
    struct wf_sender *o = ask->user;
    o->asking = false;
    o->floor = ask->err ? 0 : ask->index;
    wf_ask_free(ask);
}

void wf_sender_beat(struct wf_sender *o)
{
    if (!o->floor && !o->asking)
        o->asking = wf_port_ask(o->o.port, wf_ask_read(on_floor, o)) == WF_OK;
    wf_reports_retry(&o->reports);
    o->stirred = true;
}

bool wf_sender_needs_beats(const struct wf_sender *o)
{
    return !o->floor || o->unread || !TAILQ_EMPTY(&o->jobs) || !wf_sender_idle(o);
}

void wf_sender_use_gate(struct wf_sender *o, struct wf_page_gate *gate)
{
    o->gate = gate;
}

void wf_sender_drain(struct wf_sender *o)
{
    o->draining = o->stirred = true;
}

bool wf_sender_idle(const struct wf_sender *o)
{
    for (const struct wf_send_lane *l = LIST_FIRST(&o->lanes); l; l = LIST_NEXT(l, others))
        if (l->flying > 0)
            return false;
    return TAILQ_EMPTY(&o->reports.open);
}

static double key_number(void *key)
{
    return wf_pager_key_number(key);
}

struct wf_sender *wf_sender_new(const struct wf_sender_options *opts)
{
    struct wf_sender *o = calloc(1, sizeof *o);
    if (!o || !(o->courier = wf_courier_new(opts->loop, opts->ca))) {
        free(o);
        return NULL;
    }
    o->o = *opts;
    o->unread = true;
    TAILQ_INIT(&o->jobs);
    wf_arena_init_sure(&o->arena);
    wf_reports_init(&o->reports, opts->port, opts->node, opts->metrics);
    wf_outbox_metrics_init(&o->metric, opts->metrics, NULL);
    wf_metric_ask(o->metric.key, key_number, (void *)(uintptr_t)opts->key);
    return o;
}

void wf_sender_close(struct wf_sender *o)
{
    wf_courier_close(o->courier);
    for (struct job *j = TAILQ_FIRST(&o->jobs), *next; j; j = next) {
        next = TAILQ_NEXT(j, others);
        free_job(j);
    }
    wf_reports_free(&o->reports);
    wf_quota_pauses_free(&o->pauses);
    wf_arena_free(&o->arena);
    free(o);
}
