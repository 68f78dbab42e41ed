// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/outbox.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/delivery/way.h"
#include "proto/names.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/key_marks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/alerts/answers.h"
#include "state/alerts/ledger.h"
#include "state/outbox/call_link.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_pages.h"
#include "state/chat/messages/chat_refusals.h"
#include "state/providers/condition.h"
#include "state/contact_methods/contacts.h"
#include "state/chat/messages/cover_messages.h"
#include "state/outbox/failed_page.h"
#include "state/outbox/held_before_schema_8.h"
#include "state/outbox/held_review.h"
#include "state/notices/notices.h"
#include "state/notices/shift_delivery.h"
#include "state/outbox/page_about.h"
#include "state/outbox/page_log.h"
#include "state/providers/provider.h"
#include "state/providers/provider_nodes.h"
#include "state/providers/retry_slots.h"
#include "state/outbox/slices.h"
#include "state/providers/soundings.h"
#include "state/outbox/waiting.h"
#include "state/outbox/bulk.h"
#include "state/providers/candidates.h"
#include "state/degraded/alone.h"
#include "state/degraded/covers.h"
#include "state/degraded/lost_time.h"
#include "state/degraded/page_origin.h"
#include "state/degraded/spooled.h"

const Wf__Provider wf_news_webhook = {.base = PROTOBUF_C_MESSAGE_INIT(&wf__provider__descriptor),
                                      .name = "@subscribers",
                                      .channel = WF__CHANNEL__WEBHOOK};

enum { RECEIPT_MAX_S = 3600, KEY_BYTES = 12 };

// --- the tables ---------------------------------------------------------------------------------

Wf__Page *wf_outbox_read(struct wf_db *db, struct wf_arena *a, int64_t page)
{
    page = wf_spooled_page(db, page);
    return wf_rows_doc(db, a, &wf__page__descriptor,
                       wf_db_query(db, "SELECT doc FROM pages WHERE id = ?", "i", page));
}

void wf_outbox_store(struct wf_op *op, const Wf__Page *p)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &p->base);

    wf_db_run(&op->s->db, "UPDATE pages SET doc = ? WHERE id = ?", "bi", doc.data, doc.len,
              (int64_t)p->number);
    wf_before_schema_8_page_stored(op, p);
    if (p->kind == WF__PAGE_KIND__ALERT)
        wf_held_review_asked(op);
    wf_call_link_watch(op, p);
    if (p->customers_incident != 0)
        wf_due_by(op, WF_DUE_CUSTOMERS,
                  wf_arena_printf(op->arena, "INC-%" PRIu64, p->customers_incident), op->time);
}

wf_unix_ms wf_outbox_answerable(struct wf_db *db, const Wf__Page *p)
{
    return wf_db_int(db, 0, "SELECT made_at FROM pages WHERE id = ?", "i", (int64_t)p->number) +
           WF_ANSWER_MS;
}

static Wf__Attempt *last_attempt(const Wf__Page *p)
{
    return p->attempts[p->n_attempts - 1];
}

static enum wf_awaits awaits(struct wf_op *op, int64_t page)
{
    return (enum wf_awaits)wf_db_int(&op->s->db, WF_AWAITS_NOTHING,
                                     "SELECT awaits FROM outbox WHERE page = ?", "i", page);
}

bool wf_outbox_pending(struct wf_op *op, const Wf__Page *p)
{
    return awaits(op, (int64_t)p->number) != WF_AWAITS_NOTHING;
}

// Stores the page, which waits for that until then.
static void wait_for(struct wf_op *op, const Wf__Page *p, enum wf_awaits what, wf_unix_ms until)
{
    int64_t page = (int64_t)p->number;

    if (what == WF_AWAITS_NOTHING)
        wf_db_run(&op->s->db, "DELETE FROM outbox WHERE page = ?", "i", page);
    else
        wf_db_run(&op->s->db, "REPLACE INTO outbox VALUES(?, ?, ?, ?, ?)", "iisii", page,
                  (int64_t)p->contact, last_attempt(p)->node, (int64_t)p->n_attempts,
                  (int64_t)what);
    wf_due_set(op, WF_DUE_PAGE, wf_due_id(op, page), until);
    wf_outbox_store(op, p);
    op->s->pages++;
}

// --- attempts -----------------------------------------------------------------------------------

// Gives the page's alerts, or its notice, to the person's next contact method, once. The caller stores the page.
static void pass_on(struct wf_op *op, Wf__Page *p)
{
    bool shifts = wf_shift_message_falls_back(op, p);
    bool notice = (shifts || wf_notice_is_answer(op, p->notice_kind)) && !op->s->alone;

    if ((p->kind != WF__PAGE_KIND__ALERT && !notice) || p->passed_on)
        return;
    p->passed_on = true;
    (shifts ? wf_shift_message_pass_on : notice ? wf_notices_pass_on : wf_waiting_pass_on)(op, p);
}

// Cancels the page unless it is still needed. True if it is.
static bool keep(struct wf_op *op, const Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    const Wf__Contact *c = wf_contact_read(db, op->arena, (int64_t)p->contact);
    bool there = p->kind == WF__PAGE_KIND__CODE
                     ? c != NULL
                     : wf_contact_usable(db, c) || wf_shift_news_may_use(db, p, c);
    bool needed = there && !(p->kind == WF__PAGE_KIND__CODE && c->verified);

    if (needed && p->kind == WF__PAGE_KIND__ALERT)
        needed = wf_db_int(db, 0, "SELECT 1 FROM told INDEXED BY told_live WHERE page = ? AND live",
                           "i", (int64_t)p->number) ||
                 wf_slices_has_claims(db, p);
    if (needed || p->kind == WF__PAGE_KIND__LOGIN || *p->login_email)
        return true;
    if (!there && p->kind == WF__PAGE_KIND__ALERT) {
        wf_waiting_pass_on(op, p);
        wf_failed_page_tell(op, p, op->time);
    } else if (!there) {
        Wf__Page dropped = *p;
        pass_on(op, &dropped);
    }
    wf_page_log(op, p, 0, WF__PAGER_ACTION__CANCELLED, 0,
                there ? "not needed any more" : "dropped, the contact is disabled or gone");
    wait_for(op, p, WF_AWAITS_NOTHING, 0);
    return false;
}

// Ends the detail of an attempt whose node could not report, and leads now. That node is not to
// blame, and is the only one that is known to be alive.
static const char stalled[] = " while the cluster stood still";

static const char *choose_node(struct wf_op *op, const Wf__Page *p, const Wf__Provider *provider)
{
    struct wf_way_node nodes[WF_MEMBERS_MAX];
    struct wf_db *db = &op->s->db;
    Wf__Page blamed = *p;
    size_t n = 0;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT name, region FROM members WHERE role > ? ORDER BY name", "i",
                    (int64_t)WF__MEMBER_ROLE__SPARE);

    for (; n < WF_MEMBERS_MAX && wf_db_next(db, q); n++) {
        const char *name = nodes[n].name = wf_arena_text(op->arena, wf_db_text(q, 0));
        nodes[n].region = wf_arena_text(op->arena, wf_db_text(q, 1));
        nodes[n].silent = wf_failed_lately(op, wf_mark(db, WF_MARK_SILENT, name, ""));
        nodes[n].down = wf_liveness_is_down(db, name) || wf_key_is_missing_on(db, name);
        nodes[n].failed = wf_failed_lately(op, wf_mark(db, WF_MARK_FAILED, provider->name, name));
    }
    wf_db_done(q);
    wf_soundings_rank(op, provider->name, nodes, n);
    blamed.n_attempts -= p->n_attempts > 0 && strstr(last_attempt(p)->detail, stalled);
    const char *preferred = wf_signal_line(op->arena, op->cmd->sender, WF_NODE_NAME_MAX);
    if (wf_is_bulk(p))
        preferred = wf_bulk_rank_nodes(op, p, provider->name, nodes, n, preferred);
    return wf_way_node(&blamed, provider, nodes, n, preferred);
}

// Returns how long the page's newest attempt runs before something else is tried as well. Mail servers
// are often slow on purpose, so the cluster waits for them.
static int64_t patience(struct wf_op *op, const Wf__Page *p)
{
    if (p->kind != WF__PAGE_KIND__ALERT)
        return WF_ATTEMPT_MS;
    if (op->s->alone)
        return WF_HEDGE_MS;
    bool hedged = wf_has_schema(op, WF_SCHEMA_4) && !wf_channel_of(p->channel)->slow &&
                  wf_has_untried_provider(op, p);
    return hedged ? WF_NEXT_PROVIDER_MS : WF_ATTEMPT_MS;
}

static void attempt(struct wf_op *op, Wf__Page *p, const Wf__Provider *provider, wf_unix_ms meant)
{
    Wf__Attempt *t = WF_NEW(op->arena, Wf__Attempt, wf__attempt__init);

    t->provider = provider->name;
    t->node = op->s->alone ? op->s->alone->node : choose_node(op, p, provider);
    t->no_quorum = op->s->alone ? op->s->alone->region : "";
    t->index = op->s->meta.applied;
    t->ends_ms = op->time + WF_ATTEMPT_MS;
    t->renewable = wf_channel_of(p->channel)->slow && wf_has_schema(op, WF_SCHEMA_3);
    t->repeat = wf_way_may_repeat(p) || wf_lost_time_had(op, p, meant) || wf_covers_doubt(op, p);
    t->renewable |= provider->vendor == WF__VENDOR__GAMMU; // a modem sends one SMS at a time
    p->attempts = wf_arena_grow(op->arena, p->attempts, p->n_attempts++, t);
    t->repeat |= p->may_repeat;
    t->timeout_ms = wf_request_timeout(op, p);
    t->renewable |= t->timeout_ms != 0;
    wf_page_log(op, p, p->n_attempts, WF__PAGER_ACTION__ATTEMPT, meant,
                wf_arena_printf(op->arena, "%s sends through %s%s", t->node, t->provider,
                                t->repeat ? ", may be a repeat" : ""));
    wait_for(op, p, WF_AWAITS_OUTCOME, op->time + patience(op, p));
}

// The page has arrived by that attempt; NULL: it is given up. message is its id in a chat.
static void finish(struct wf_op *op, const Wf__Page *p, const Wf__Attempt *t, const char *message)
{
    wait_for(op, p, WF_AWAITS_NOTHING, 0);
    if (p->news)
        op->s->hooks->news_over(op, p, t != NULL);
    else if (p->outbound)
        op->s->hooks->outbound_over(op, p, t);
    else if (t && !(p->post && p->post->routine))
        wf_condition_note(op, t->provider, NULL);
    if (p->post)
        wf_chat_over(op, p, t ? t->provider : "", message);
    else if (p->kind == WF__PAGE_KIND__SYNTHETIC && p->n_attempts > 0)
        wf_synthetic_over(op, p->provider,
                          t ? NULL : wf_attempt_result(op->arena, last_attempt(p)));
    else if (t)
        wf_chat_page_arrived(op, p, t->provider, message);
    if (t)
        wf_cover_message_arrived(op, p, t->provider, message);
}

// Returns until when a receipt may still come for an attempt that was reported too late to be awaited.
static wf_unix_ms late_receipt(const struct wf_op *op, const Wf__Page *p)
{
    wf_unix_ms until = 0;

    for (size_t i = 0; i < p->n_attempts; i++) {
        const Wf__Attempt *t = p->attempts[i];
        if (t->outcome == WF__OUTCOME__SENT && *t->receipt && !*t->no_quorum &&
            t->ends_ms > until && t->ends_ms <= op->time + RECEIPT_MAX_S * 1000)
            until = t->ends_ms;
    }
    return until;
}

// Makes the next attempt of a bulk message, or ends its round.
static void continue_round(struct wf_op *op, Wf__Page *p, wf_unix_ms meant)
{
    struct wf_way_provider all[WF_PROVIDERS_MAX];
    int64_t pause;

    if (p->news && !op->s->hooks->news_wanted(op, p)) {
        finish(op, p, NULL, "");
        return;
    }
    const Wf__Provider *provider = wf_way_provider(p, all, wf_candidates(op, p, all), &pause);
    if (wf_bulk_continues(op, p, provider, pause)) {
        attempt(op, p, provider, meant);
        return;
    }
    if (p->news && (wf_has_schema(op, WF_SCHEMA_5) ? !wf_bulk_is_refused(op, p)
                                                   : pause > 0 || p->n_attempts == 0))
        op->s->hooks->news_put_off(op, p);
    finish(op, p, NULL, "");
}

// True for reports, lasting notices, and login links that have not expired.
static bool is_lasting_email(struct wf_op *op, const Wf__Page *p)
{
    enum { MINUTE_MS = 60000 };

    if (p->notice_kind == WF__NOTICE_KIND__LOGIN_LINK && p->facts)
        return op->time < wf_outbox_answerable(&op->s->db, p) - WF_ANSWER_MS +
                              (int64_t)p->facts->number * MINUTE_MS;
    return wf_has_schema(op, WF_SCHEMA_5) &&
           (p->kind == WF__PAGE_KIND__REPORT || wf_notice_is_lasting(p->notice_kind));
}

// Makes the next attempt, or pauses, or gives up. rested: a pause has just ended.
static void go_on(struct wf_op *op, Wf__Page *p, wf_unix_ms meant, bool rested)
{
    struct wf_way_provider all[WF_PROVIDERS_MAX];
    int64_t pause;

    if (wf_is_bulk(p)) {
        continue_round(op, p, meant);
        return;
    }
    if (!p->post && !keep(op, p))
        return;
    wf_unix_ms until = wf_covers_wait_again(op, p);
    if (until <= op->time && !rested)
        until = late_receipt(op, p);
    if (until > op->time) {
        wait_for(op, p, WF_AWAITS_PAUSE, until);
        return;
    }
    const Wf__Provider *provider = wf_way_provider(p, all, wf_candidates(op, p, all), &pause);
    bool alert = p->kind == WF__PAGE_KIND__ALERT, spent = !provider || pause > 0;
    if (spent || wf_provider_nodes_down(op, provider))
        pass_on(op, p);
    // Only these are worth coming late, or again and again.
    bool major = alert || p->post || p->kind == WF__PAGE_KIND__CLUSTER || is_lasting_email(op, p) ||
                 wf_notice_is_answer(op, p->notice_kind) || wf_page_has_shift_news(p);
    if (!provider || wf_chat_gives_up(p, pause) ||
        (spent && !major && p->n_attempts > WF_ATTEMPTS_MINOR)) {
        wf_page_log(op, p, 0, WF__PAGER_ACTION__GIVEN_UP, 0, "no provider is left to try");
        finish(op, p, NULL, "");
        wf_failed_page_tell(op, p, op->time);
    } else if (op->s->alone && alert && p->alias == 0) { // the spool has only this node's own pages
        wait_for(op, p, WF_AWAITS_NOTHING, 0);
        wf_alone_wait_again(&op->s->db, p);
        wf_due_by(op, WF_DUE_CONTACT, wf_due_id(op, (int64_t)p->contact), op->time);
    } else if (pause > 0 && (!rested || wf_way_wait(p, provider->name, op->time) > 0)) {
        if (alert)
            wf_failed_page_tell(op, p, op->time + WF_FAILING_MS);
        wait_for(op, p, WF_AWAITS_PAUSE, wf_retry_slot(op, p, provider->name, pause));
    } else {
        attempt(op, p, provider, meant);
    }
}

// The last attempt has failed. Other pages learn from it, unless it was a bulk message.
// by_node: its node is at fault or has not reported, so nothing is known about the provider.
static void failed(struct wf_op *op, Wf__Page *p, wf_unix_ms meant, bool by_node)
{
    const Wf__Attempt *t = last_attempt(p);

    if (wf_is_bulk(p)) {
        go_on(op, p, meant, false);
        return;
    }
    bool cut_short = t->timeout_ms != 0 && t->ends_turn && !t->node_specific &&
                     t->outcome < WF__OUTCOME__BUSY && // the provider may only be slow
                     !wf_way_is_page(p);
    if (!cut_short && !(by_node && wf_has_schema(op, WF_SCHEMA_5)))
        wf_condition_note(op, t->provider, t->detail);
    if (wf_way_spent(p, t->provider))
        wf_mark_set(&op->s->db, WF_MARK_FAILED, t->provider, "", op->time);
    if (t->outcome == WF__OUTCOME__UNREACHABLE || t->outcome == WF__OUTCOME__UNKNOWN ||
        t->node_specific)
        wf_mark_set(&op->s->db, WF_MARK_FAILED, t->provider, t->node, op->time);
    go_on(op, p, meant, false);
}

// Tries the next provider while a slow request goes on; in degraded mode, or else the next contact
// method. If that request succeeds after all, its outcome still counts.
static void hedge(struct wf_op *op, Wf__Page *p, Wf__Attempt *t)
{
    enum { STALL_MS = 1000 };

    // After a stall of the cluster, the outcome may be just behind this tick.
    if (!op->s->alone && op->time - op->due_at > STALL_MS) {
        wait_for(op, p, WF_AWAITS_OUTCOME, MIN(op->time + STALL_MS, t->ends_ms));
        return;
    }
    if (!wf_has_untried_provider(op, p)) {
        if (op->s->alone)
            pass_on(op, p);
        wait_for(op, p, WF_AWAITS_OUTCOME, t->ends_ms);
        return;
    }
    t->outcome = WF__OUTCOME__UNKNOWN;
    t->detail = "slow to respond";
    t->ends_turn = true;
    t->overtaken = wf_has_schema(op, WF_SCHEMA_5);
    t->ends_ms = 0;
    wf_page_log(op, p, p->n_attempts, WF__PAGER_ACTION__FAILED, 0, wf_attempt_result(op->arena, t));
    failed(op, p, op->due_at, true);
}

void wf_outbox_fall_due(struct wf_op *op, const char *page)
{
    Wf__Page *p = wf_outbox_read(&op->s->db, op->arena, wf_due_number(page));
    enum wf_awaits what = awaits(op, wf_due_number(page));

    if (!p || what == WF_AWAITS_NOTHING)
        return;
    if (what == WF_AWAITS_PAUSE) {
        go_on(op, p, op->due_at, true);
        return;
    }
    Wf__Attempt *t = last_attempt(p);
    if (what == WF_AWAITS_OUTCOME && wf_alone_restarts(op, t)) {
        wait_for(op, p, what, op->s->alone->held_until + patience(op, p));
        return;
    }
    if (what == WF_AWAITS_RECEIPT && wf_covers_missed_receipt(op, p)) {
        t->ends_ms = op->time + WF_RECEIPT_DEPUTY_MS + WF_RECEIPT_POLL_MS;
        wait_for(op, p, what, t->ends_ms);
        return;
    }
    // Setting the cluster's time back moves the timer, but not ends_ms. That attempt is over.
    bool early =
        op->s->alone || (t->ends_ms - op->due_at < WF_ATTEMPT_MS &&
                         wf_has_schema(op, WF_SCHEMA_4) && p->kind == WF__PAGE_KIND__ALERT);
    if (early && what == WF_AWAITS_OUTCOME && op->time < t->ends_ms) {
        hedge(op, p, t);
        return;
    }
    t->detail = "no receipt came";
    t->ends_ms = 0;
    if (what == WF_AWAITS_OUTCOME) {
        t->outcome = WF__OUTCOME__UNKNOWN;
        bool excused = op->time - op->due_at >= WF_ATTEMPT_MS && !strcmp(t->node, op->cmd->sender);
        t->detail =
            wf_arena_printf(op->arena, "no word from %s%s", t->node, excused ? stalled : "");
        if (!excused)
            wf_mark_set(&op->s->db, WF_MARK_SILENT, t->node, "", op->time);
    }
    wf_page_log(op, p, p->n_attempts, WF__PAGER_ACTION__FAILED, 0, wf_attempt_result(op->arena, t));
    bool untapped = what == WF_AWAITS_RECEIPT &&
                    wf_channel_of(p->channel)->receipt == WF_RECEIPT_ACK &&
                    wf_has_schema(op, WF_SCHEMA_3);
    if (untapped || strstr(t->detail, stalled))
        go_on(op, p, op->due_at, false);
    else
        failed(op, p, op->due_at, what == WF_AWAITS_OUTCOME);
}

// --- outcomes -----------------------------------------------------------------------------------

static bool is_nodes_fault(const Wf__OutcomeCommand *c)
{
    return c->node_fault || c->deferred;
}

// True if an outcome adds to what is known. Reports come twice, and a receipt may overtake "sent".
static bool is_news(Wf__Outcome known, Wf__Outcome told)
{
    bool receipt = told == WF__OUTCOME__DELIVERED || told == WF__OUTCOME__REFUSED;

    switch (known) {
    case WF__OUTCOME__UNSPECIFIED:
        return true;
    case WF__OUTCOME__UNKNOWN:
        return receipt || told == WF__OUTCOME__SENT;
    case WF__OUTCOME__SENT:
        return receipt || told == WF__OUTCOME__BUSY;
    default:
        return false;
    }
}

static bool is_renewal(const struct wf_op *op, const Wf__OutcomeCommand *c)
{
    return c->renew && wf_has_schema(op, WF_SCHEMA_3);
}

static Wf__Page *need_attempt(struct wf_op *op, const Wf__OutcomeCommand *c)
{
    Wf__Page *p = wf_outbox_read(&op->s->db, op->arena, (int64_t)c->page);

    if (!p) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "there is no such page");
        return NULL;
    }
    wf_need_range(op, "attempt", c->attempt, 1, p->n_attempts);
    if (!is_renewal(op, c))
        wf_need_range(op, "outcome", c->outcome, WF__OUTCOME__SENT, WF__OUTCOME__REFUSED);
    wf_need_line(op, "receipt", c->receipt, 0, WF_ACCOUNT_MAX);
    wf_need_line(op, "message", c->message, 0, WF_ACCOUNT_MAX);
    wf_need_range(op, "receipt_seconds", c->receipt_seconds, 0, RECEIPT_MAX_S);
    return wf_fits(op) ? p : NULL;
}

// Extends an attempt whose node is still talking to a slow server. The next contact method waits no
// longer than it would for two attempts that time out.
static void renew(struct wf_op *op, Wf__Page *p, Wf__Attempt *t)
{
    if (!t->renewable || t != last_attempt(p) ||
        awaits(op, (int64_t)p->number) != WF_AWAITS_OUTCOME)
        return;
    t->ends_ms = op->time + WF_ATTEMPT_MS;
    wf_unix_ms made = wf_outbox_answerable(&op->s->db, p) - WF_ANSWER_MS;
    if (op->time - made >= 2 * (WF_ATTEMPT_MS - WF_OUTCOME_MS))
        pass_on(op, p);
    wait_for(op, p, WF_AWAITS_OUTCOME, t->ends_ms);
}

// Counts the nodes that could make an attempt.
static size_t count_senders(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    size_t n = 0;

    if (op->s->alone)
        return 1;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT name, region FROM members WHERE role > ? ORDER BY name", "i",
                    (int64_t)WF__MEMBER_ROLE__SPARE);
    while (wf_db_next(db, q))
        n += !wf_liveness_is_down(db, wf_db_text(q, 0));
    return n;
}

// Records in a failed attempt when, and from where, its provider is worth another try.
static void plan_retry(struct wf_op *op, const Wf__Page *p, Wf__Attempt *t,
                       const Wf__OutcomeCommand *c)
{
    enum { PAGE_WAIT_MAX_S = 60 }; // a provider often recovers long before the time that it names
    size_t senders = count_senders(op), refusals = 0;
    int64_t most = wf_way_is_page(p) ? PAGE_WAIT_MAX_S : WF_RETRY_AFTER_MAX_S;
    int64_t seconds = c->retry_after_seconds < most ? c->retry_after_seconds : most;

    for (size_t i = 0; i < p->n_attempts; i++)
        refusals += p->attempts[i]->outcome == WF__OUTCOME__REFUSED &&
                    strcmp(p->attempts[i]->provider, t->provider) == 0;
    t->node_specific = c->node_specific;
    t->retry_at_ms = seconds > 0 ? op->time + seconds * 1000 : 0;
    if (c->outcome == WF__OUTCOME__REFUSED)
        t->ends_turn = refusals >= senders || refusals >= WF_REFUSED_NODES_MAX;
    else
        t->ends_turn = seconds > 0 || (senders <= 1 && (c->timed_out || c->node_specific));
    if (t->timeout_ms != 0 && c->timed_out && !c->node_specific && wf_has_untried_provider(op, p))
        t->ends_turn = true;
}

// True if the failure concerns only this recipient, for now or for good.
static bool is_recipients_fault(const Wf__OutcomeCommand *c)
{
    return c->recipient_specific &&
           (c->outcome == WF__OUTCOME__REFUSED || c->outcome == WF__OUTCOME__BUSY);
}

// A temporary failure counted only at schema 7, and only for email.
static bool is_recipients_fault_before_schema_8(const struct wf_op *op, const Wf__Page *p,
                                                const Wf__OutcomeCommand *c)
{
    return is_recipients_fault(c) &&
           (c->outcome == WF__OUTCOME__REFUSED ||
            (p->channel == WF__CHANNEL__EMAIL && wf_has_schema(op, WF_SCHEMA_7)));
}

// Applies the details that outcomes have since schema 3. True if the provider is not to blame.
static bool apply_details(struct wf_op *op, Wf__Page *p, Wf__Attempt *t,
                          const Wf__OutcomeCommand *c)
{
    bool recipient = wf_has_schema(op, WF_SCHEMA_8) ? is_recipients_fault(c)
                                                    : is_recipients_fault_before_schema_8(op, p, c);

    if (!wf_has_schema(op, p->news ? WF_SCHEMA_5 : WF_SCHEMA_3))
        return false;
    t->rang = c->rang;
    t->recipient_specific = recipient && wf_has_schema(op, WF_SCHEMA_5);
    if (c->outcome > WF__OUTCOME__DELIVERED)
        plan_retry(op, p, t, c);
    if (wf_is_bulk(p)) {
        t->deferred = c->deferred;
        wf_bulk_note(op, p, t, c->timed_out);
    }
    if (c->key_expected && p->kind == WF__PAGE_KIND__ALERT && p->answers == 0) {
        t->detail = wf_arena_printf(op->arena, "%s; not acknowledged in the call", t->detail);
        pass_on(op, p);
    }
    // A call through the next provider would take another minute.
    if (recipient && wf_channel_of(p->channel)->receipt == WF_RECEIPT_PICKUP)
        pass_on(op, p);
    return recipient;
}

// The sender has reported on a slow request, so the delay was the provider's and not its own.
static void judge_overtaken(struct wf_op *op, Wf__Page *p, Wf__Attempt *t,
                            const Wf__OutcomeCommand *c)
{
    t->overtaken = false;
    wf_outbox_store(op, p);
    if (c->outcome > WF__OUTCOME__DELIVERED && !c->recipient_specific && !is_nodes_fault(c))
        wf_condition_note(op, t->provider, wf_signal_line(op->arena, c->detail, WF_ACCOUNT_MAX));
}

void wf_outbox_outcome(struct wf_op *op, const Wf__OutcomeCommand *c)
{
    Wf__Page *p = need_attempt(op, c);
    Wf__Attempt *t = p ? p->attempts[c->attempt - 1] : NULL;
    bool sent = c->outcome == WF__OUTCOME__SENT, delivered = c->outcome == WF__OUTCOME__DELIVERED;
    bool done = delivered || (sent && (c->receipt[0] == '\0' || c->receipt_seconds == 0));

    if (t && is_renewal(op, c)) {
        renew(op, p, t);
        return;
    }
    if (t && t->overtaken)
        judge_overtaken(op, p, t, c);
    if (!t || !is_news(t->outcome, c->outcome))
        return;
    bool gone =
        c->gone && c->outcome == WF__OUTCOME__REFUSED && p->channel == WF__CHANNEL__WEB_PUSH;
    bool present = t == last_attempt(p) && awaits(op, (int64_t)p->number) != WF_AWAITS_NOTHING;
    bool of_receipt = sent || t->outcome == WF__OUTCOME__SENT;
    t->outcome = c->outcome;
    t->detail = wf_signal_line(op->arena, c->detail, WF_ACCOUNT_MAX);
    if (sent && !done) {
        t->receipt = c->receipt;
        t->ends_ms = op->time + c->receipt_seconds * 1000;
    }
    bool blameless =
        apply_details(op, p, t, c) || gone || wf_chat_spares_provider(op, p, c->outcome);
    wf_page_log_outcome(op, p, c->attempt);
    wf_mark_set(&op->s->db, WF_MARK_SILENT, op->actor->name, "", 0);
    if (done) {
        wf_mark_set(&op->s->db, WF_MARK_FAILED, t->provider, "", 0);
        wf_mark_set(&op->s->db, WF_MARK_FAILED, t->provider, t->node, 0);
        wf_sounding_disprove(op, t->provider, t->node);
        finish(op, p, t, c->message);
        if (delivered && wf_channel_of(p->channel)->receipt == WF_RECEIPT_ACK)
            wf_answer_tap(op, p);
    } else if (of_receipt && awaits(op, (int64_t)p->number) == WF_AWAITS_PAUSE && !present) {
        go_on(op, p, op->time, false);
    } else if (!present) {
        wf_outbox_store(op, p);
    } else if (sent) {
        if (!wf_is_bulk(p))
            wf_condition_accepted(op, p);
        wait_for(op, p, WF_AWAITS_RECEIPT, t->ends_ms);
    } else if (blameless) {
        go_on(op, p, op->time, false);
    } else {
        failed(op, p, op->time, is_nodes_fault(c));
    }
    if (gone && !op->s->alone)
        wf_contact_gone(op, (int64_t)p->contact);
}

// True if that is news.
static bool learn(struct wf_op *op, Wf__Page *p, size_t i, const Wf__Attempt *told, bool repeat)
{
    wf_unix_ms since = op->spooled->page->since_ms;
    bool made = i == p->n_attempts;

    if (made) {
        Wf__Attempt *t = WF_NEW(op->arena, Wf__Attempt, wf__attempt__init);
        t->provider = wf_signal_line(op->arena, told->provider, WF_NAME_MAX);
        t->node = wf_signal_line(op->arena, told->node, WF_NODE_NAME_MAX);
        t->no_quorum = op->spooled->region;
        t->index = told->index;
        t->repeat = repeat || wf_way_may_repeat(p);
        p->attempts = wf_arena_grow(op->arena, p->attempts, p->n_attempts++, t);
        wf_page_log(op, p, i + 1, WF__PAGER_ACTION__ATTEMPT,
                    i == 0 && since > 0 && since < op->time ? since : 0,
                    wf_arena_printf(op->arena, "%s sent through %s%s", t->node, t->provider,
                                    t->repeat ? ", a repeat" : ""));
    }
    Wf__Attempt *t = p->attempts[i];
    if (!*t->no_quorum || told->outcome < WF__OUTCOME__SENT ||
        told->outcome > WF__OUTCOME__REFUSED || !is_news(t->outcome, told->outcome))
        return made;
    t->outcome = told->outcome;
    t->rang = told->rang && wf_has_schema(op, WF_SCHEMA_3);
    t->detail = wf_signal_line(op->arena, told->detail, WF_ACCOUNT_MAX);
    t->receipt = wf_signal_line(op->arena, told->receipt, WF_ACCOUNT_MAX);
    t->ends_ms = told->ends_ms <= op->time + RECEIPT_MAX_S * 1000 ? told->ends_ms : 0;
    wf_page_log_outcome(op, p, i + 1);
    return true;
}

void wf_outbox_learn(struct wf_op *op, Wf__Page *p, const Wf__Page *told, bool repeat)
{
    bool news = false;

    for (size_t i = 0; i < told->n_attempts; i++)
        news |= learn(op, p, i, told->attempts[i], repeat);
    const Wf__Attempt *t = last_attempt(p);
    bool awaited = t->outcome == WF__OUTCOME__SENT && *t->receipt && t->ends_ms > op->time &&
                   (!op->s->alone || strcmp(t->node, op->s->alone->node) == 0);
    if (news && *t->no_quorum)
        wait_for(op, p, awaited ? WF_AWAITS_RECEIPT : WF_AWAITS_NOTHING, awaited ? t->ends_ms : 0);
    else
        wf_outbox_store(op, p);
    if (news && t->outcome == WF__OUTCOME__DELIVERED &&
        wf_channel_of(p->channel)->receipt == WF_RECEIPT_ACK)
        wf_answer_tap(op, p);
}

// --- pages --------------------------------------------------------------------------------------

Wf__Page *wf_outbox_new(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind)
{
    Wf__Page *p = WF_NEW(op->arena, Wf__Page, wf__page__init);
    char *key = wf_arena_alloc(op->arena, 2 * KEY_BYTES + 1);
    uint8_t hash[WF_HASH_SIZE];
    struct wf_hash h;

    p->number = (uint64_t)wf_db_int(&op->s->db, 0, "SELECT max(id) FROM pages", "") + 1;
    // A restored cluster uses numbers again, behind another record.
    wf_hash_init(&h);
    wf_hash_update(&h, op->s->meta.head, WF_HASH_SIZE);
    p->alias = op->s->alone ? wf_alone_page_alias(op, p) : 0;
    wf_hash_u64(&h, p->number + p->alias);
    wf_hash_final(&h, hash);
    p->key = op->s->alone ? wf_provisional_page_key(op->arena, op->s->alone->node, p->alias)
                          : wf_hex(hash, KEY_BYTES, key);
    p->kind = kind;
    p->contact = (uint64_t)wf_contact_number(c->id);
    p->user = c->user;
    p->channel = c->channel;
    return p;
}

void wf_outbox_send(struct wf_op *op, Wf__Page *p, const char *subject, wf_unix_ms meant)
{
    wf_db_run(&op->s->db, "INSERT INTO pages VALUES(?, ?, ?, ?, ?, x'')", "iiisi",
              (int64_t)p->number, (int64_t)p->contact, (int64_t)p->kind, subject, op->time);
    go_on(op, p, meant, false);
}

void wf_outbox_look(struct wf_op *op, int64_t page)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Page *p;

    if (awaits(op, page) != WF_AWAITS_NOTHING && (p = wf_outbox_read(&op->s->db, op->arena, page)))
        keep(op, p);
    wf_arena_back(op->arena, mark);
}

void wf_outbox_look_at_contact(struct wf_op *op, int64_t contact)
{
    int64_t page = 0;

    while ((page = wf_db_int(&op->s->db, 0,
                             "SELECT page FROM outbox WHERE page > ? AND contact = ? ORDER BY page",
                             "ii", page, contact)) != 0)
        wf_outbox_look(op, page);
    wf_schema_7_contact_changed(op, contact);
}
