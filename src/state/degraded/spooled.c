// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/spooled.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/limits/delivery.h"
#include "base/limits/state.h"
#include "domain/pager/delivery/reply.h"
#include "domain/pager/match/signal.h"
#include "proto/placeholder.h"
#include "proto/time.h"
#include "proto/validate.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/skips.h"
#include "state/core/resources/things.h"
#include "state/incident/private_writes.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/self_monitoring/owners.h"
#include "state/notices/notices.h"
#include "state/hotlines/calls.h"
#include "state/integrations/episodes.h"
#include "state/integrations/heartbeat.h"
#include "state/integrations/late.h"
#include "state/integrations/routing_keys.h"
#include "state/alert_rules/route.h"
#include "state/services/service_names.h"
#include "state/degraded/acting_pages.h"
#include "state/degraded/alone.h"
#include "state/degraded/awaited.h"
#include "state/degraded/covers.h"
#include "state/degraded/early_answers.h"
#include "state/degraded/logins.h"
#include "state/degraded/lost_time.h"
#include "state/degraded/positions.h"
#include "state/degraded/posts.h"
#include "state/degraded/updates.h"

bool wf_spooled_takes(int request_case)
{
    return wf_command_is(request_case, WF_TRAIT_SPOOLED);
}

bool wf_spooled_takes_at(int request_case, int schema)
{
    return wf_spooled_takes(request_case) &&
           (request_case != WF__COMMAND__REQUEST_CALL_COMMANDER || schema >= WF_SCHEMA_6) &&
           (request_case != WF__COMMAND__REQUEST_RELEASE_ALERTS || schema >= WF_SCHEMA_10);
}

static bool is_provisional(uint64_t number)
{
    return number >= WF_PROVISIONAL && number < 10 * WF_PROVISIONAL;
}

static bool page_fits(const Wf__Page *p)
{
    return p && is_provisional(p->alias) && p->n_attempts > 0 && p->n_attempts <= WF_ATTEMPTS_MAX &&
           (p->kind == WF__PAGE_KIND__ALERT || p->kind == WF__PAGE_KIND__CLUSTER ||
            p->kind == WF__PAGE_KIND__REPLY);
}

size_t wf_spooled_cost(const Wf__SpoolItem *item)
{
    enum { RECEIPTS_PER_ALERT = 10 };
    const Wf__Page *p = item->page ? item->page->page : NULL;
    bool fits = is_provisional(item->id) && item->at_ms > 0 && *item->region &&
                (!item->page || (page_fits(p) && item->page->made_ms > 0));

    if (!fits)
        return WF_INTAKE_MAX + 1;
    if (item->n_positions > 0 && !p)
        return item->n_positions * WF_POSITION_COST;
    return p ? p->n_attempts + item->page->n_alerts : 1 + item->n_sent / RECEIPTS_PER_ALERT;
}

// --- for other rules ----------------------------------------------------------------------------

int64_t wf_spooled_alert(struct wf_db *db, int64_t number)
{
    if (number < WF_PROVISIONAL)
        return number;
    return wf_db_int(db, number, "SELECT alert FROM spooled WHERE id = ? AND alert", "i", number);
}

int64_t wf_spooled_page(struct wf_db *db, int64_t number)
{
    if (number < WF_PROVISIONAL)
        return number;
    return wf_db_int(db, 0, "SELECT page FROM spooled WHERE id = ?", "i", number);
}

void wf_spooled_names(struct wf_op *op, int64_t alert)
{
    if (!op->spooled)
        return;
    wf_db_run(&op->s->db, "UPDATE spooled SET alert = ? WHERE id = ? AND alert = 0", "ii", alert,
              (int64_t)op->spooled->id);
    wf_awaited_follow_item(op, alert);
}

void wf_spooled_heed(struct wf_op *op, const char *person, int64_t alert)
{
    struct wf_heeded *h = &op->s->heeded;

    if (!op->spooled || *h->person)
        return;
    snprintf(h->person, sizeof h->person, "%s", person);
    h->alert = alert;
}

void wf_spooled_promise(struct wf_state *copy, struct wf_arena *a, const Wf__Command *c,
                        Wf__SpoolItem *item)
{
    item->person = copy->heeded.person;
    item->alert = (uint64_t)copy->heeded.alert;
    item->answered_page = copy->schema >= WF_SCHEMA_10 ? copy->heeded.page : 0;
    if (copy->schema < WF_SCHEMA_7 ||
        !(item->private_page = wf_private_page_split(&copy->db, a, c)))
        return;
    struct wf_bytes packed = wf_row_pack(a, &c->base);
    item->command = (ProtobufCBinaryData){packed.len, (uint8_t *)(uintptr_t)packed.data};
    item->private_page->known_seq = copy->alone->known_seq;
}

const char *wf_spooled_mark(struct wf_op *op, Wf__PagerRecord *r, const char *sentence)
{
    char when[WF_RFC3339_SIZE];

    r->no_quorum = op->spooled->region;
    r->spooled_at = wf_arena_time(op->arena, wf_when(op));
    return wf_arena_printf(op->arena, "%s [no quorum, region %s, %.8s UTC]", sentence, r->no_quorum,
                           wf_rfc3339(wf_when(op), when) + strlen("2026-12-25T"));
}

void wf_spooled_signal(struct wf_op *op, const Wf__SignalCommand *c)
{
    const char *name = wf_service_current_name(&op->s->db, op->arena, c->service);
    const void *service = wf_need_thing(op, &wf_kind_service, "service", name);
    Wf__Actor source = wf_the_pager;
    struct wf_alert a;

    if (!service || !wf_need_message(op, "signal", c->signal) ||
        !wf_need_text(op, "key", c->signal->key, 1, WF_ALERT_KEY_MAX))
        return;
    source.role = WF__ROLE__INGEST;
    bool open = wf_alert_load(op, wf_route_alert(op, name, c->signal->key), &a);
    if (c->resolve && open)
        wf_alert_answer(op, &a, &source, WF__ANSWER__RESOLVE, 0);
    else if (c->resolve)
        wf_episode_resolved(op, c->signal->key);
    else if (wf_need_alert_room(op, name, !open))
        wf_route_signal(op, &source, service, c->signal);
}

// --- commands -----------------------------------------------------------------------------------

// Returns the service of the command's routing key; "": the key is not known.
static const char *service_of(struct wf_op *op, const Wf__IntakeCommand *c)
{
    struct wf_bytes hash = {c->key_hash.data, c->key_hash.len};
    struct wf_routing_key key;

    (void)wf_routing_key_find(&op->s->db, op->arena, hash, op->time, &key, NULL);
    return key.service;
}

// Returns the signal with which a source's command opens an alert of *service, or NULL.
static const Wf__Signal *trigger_of(struct wf_op *op, const Wf__Command *c, const char **service)
{
    if (c->request_case == WF__COMMAND__REQUEST_SIGNAL && !c->signal->resolve) {
        *service = c->signal->service;
        return c->signal->signal;
    }
    if (c->request_case != WF__COMMAND__REQUEST_INTAKE ||
        c->intake->items[0]->action != WF__INTAKE_ACTION__TRIGGER)
        return NULL;
    *service = service_of(op, c->intake);
    return c->intake->items[0]->signal;
}

// True if the alert was resolved after the command's signal, and that settles the signal.
static bool settles(struct wf_op *op, const Wf__Command *c, const Wf__Signal *s, const Wf__Alert *m)
{
    if (!m || wf_timestamp_ms(m->resolved_at) <= wf_when(op) + WF_UNSURE_MS)
        return false;
    if (wf_timestamp_ms(m->resolved_at) > op->time ||
        wf_timestamp_ms(m->resolved_at) <= wf_mark(&op->s->db, WF_MARK_LATEST, "", ""))
        return false; // that may be a time from before the cluster's was set back
    return c->request_case == WF__COMMAND__REQUEST_INTAKE ? wf_alert_settles(op, m, s)
                                                          : !wf_may_be_decoy(op, m);
}

// Returns the resolved alert that settles the signal, or NULL. wf_alert_last() is slow, and misses most of a flood.
static const Wf__Alert *settled_by(struct wf_op *op, const Wf__Command *c, const char *service,
                                   const Wf__Signal *s)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m;

    if (wf_has_schema(op, WF_SCHEMA_10)) {
        if (settles(op, c, s,
                    m = wf_alert_read(db, op->arena, wf_early_resolved(op, service, s->key))))
            return m;
        if (c->request_case == WF__COMMAND__REQUEST_INTAKE &&
            wf_episode_last_resolve(op, s->key) <= wf_when(op))
            return NULL;
    }
    if (!(m = wf_alert_last(db, op->arena, service, s->key)))
        m = wf_alert_read(db, op->arena, wf_early_alert(op, service, s->key));
    return settles(op, c, s, m) ? m : NULL;
}

// True if the command would open an alert that somebody has resolved since.
static bool is_over(struct wf_op *op, const Wf__Command *c)
{
    const char *service = "";
    bool fresh = wf_when(op) + WF_UNSURE_MS >= op->time;
    const Wf__Signal *s = fresh || op->spooled->own_clock ? NULL : trigger_of(op, c, &service);

    if (!s || !*s->key || wf_route_alert(op, service, s->key) != 0)
        return false;
    const Wf__Alert *m = settled_by(op, c, service, s);
    if (!m)
        return false;
    int64_t number = wf_alert_number(m->id);
    wf_spooled_names(op, number);
    wf_ledger_put(
        op, &wf_the_pager, number, wf_ledger_record(op, WF__PAGER_ACTION__SUPPRESSED, 0),
        wf_arena_printf(op->arena,
                        "A spooled alert pages nobody: %s was resolved after it. It said: %s",
                        m->id, wf_signal_fit(op->arena, s)->summary));
    return true;
}

// Returns the item's command; NULL: it is none that may be spooled.
static Wf__Command *command_of(struct wf_op *op)
{
    const ProtobufCBinaryData *b = &op->spooled->command;
    struct wf_err why;

    if (wf_proto_check(&wf__command__descriptor, b->data, b->len, WF_COMMAND_MAX, &why) != WF_OK)
        return NULL;
    Wf__Command *c = wf_arena_unpack(op->arena, &wf__command__descriptor, b->len, b->data);
    bool taken = op->spooled->login ? wf_is_login((int)c->request_case) && !op->spooled->post
                 : wf_is_post_at((int)c->request_case, op->s->schema)
                     ? op->spooled->post != NULL
                     : wf_spooled_takes_at((int)c->request_case, op->s->schema);
    if (!taken || !c->caller ||
        (c->request_case == WF__COMMAND__REQUEST_INTAKE && c->intake->n_items != 1))
        return NULL;
    if (c->request_case == WF__COMMAND__REQUEST_CHAT && !op->s->alone &&
        !wf_has_schema(op, WF_SCHEMA_5))
        return NULL;
    c->sender = op->cmd->sender;
    return c;
}

// No verb of a spooled chat command is the beginning of another.
static bool has_verb(const Wf__ChatCommand *c, const char *verb)
{
    return strncasecmp(c->text + strspn(c->text, " \t\r\n"), verb, strlen(verb)) == 0;
}

const char *wf_spooled_alarm(struct wf_arena *a, const Wf__Command *c)
{
    const Wf__IntakeItem *item =
        c->request_case == WF__COMMAND__REQUEST_INTAKE && c->intake->n_items > 0
            ? c->intake->items[0]
            : NULL;
    const Wf__Signal *s = item && item->action == WF__INTAKE_ACTION__TRIGGER ? item->signal : NULL;

    if (c->request_case == WF__COMMAND__REQUEST_TRIGGER_ALERT)
        s = c->trigger_alert->signal;
    if (c->request_case == WF__COMMAND__REQUEST_SIGNAL && !c->signal->resolve)
        s = c->signal->signal;
    if (c->request_case == WF__COMMAND__REQUEST_MAILBOX && !c->mailbox->resolve)
        s = c->mailbox->signal;
    if (c->request_case == WF__COMMAND__REQUEST_CALL_PEOPLE)
        return wf_signal_line(a, c->call_people->why, WF_SUMMARY_MAX);
    if (c->request_case == WF__COMMAND__REQUEST_CHAT &&
        (has_verb(c->chat, "page") || has_verb(c->chat, "report")))
        return wf_signal_line(a, c->chat->text, WF_SUMMARY_MAX);
    if (c->request_case == WF__COMMAND__REQUEST_CALL_COMMANDER ||
        (c->request_case == WF__COMMAND__REQUEST_ANSWER && c->answer->call_commander &&
         !c->answer->stop))
        return "A call of the incident commander";
    if (c->request_case == WF__COMMAND__REQUEST_HOTLINE_REPORT &&
        c->hotline_report->state != WF__HOTLINE_CALL_STATE__ANSWERED)
        return wf_arena_printf(a, "A call to hotline %s",
                               wf_signal_line(a, c->hotline_report->hotline, WF_USER_NAME_MAX));
    if (item && item->signal && item->action == WF__INTAKE_ACTION__PING_FAILED)
        return wf_arena_printf(a, "Heartbeat %s reports a failure",
                               wf_signal_line(a, item->signal->key, WF_USER_NAME_MAX));
    return s ? wf_signal_fit(a, s)->summary : NULL;
}

// True if the item's maker had taken others' items, and did not know of an ousting. The thief may have made
// up the alert that a page or an answer is about, or the page's success.
static bool rests_on_hearsay(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;

    bool told = op->s->alone && wf_spooled_is_own(item) && item->told < op->s->alone->told.distinct;

    if (item->judged_at == 0 || item->post || item->login ||
        !(told || wf_ousted_since(&op->s->db, item->judged_at)))
        return false;
    const Wf__Command *c = item->page ? NULL : command_of(op);

    return !c || !wf_spooled_alarm(op->arena, c);
}

// False if the item was passed on to a node that did not know of an ousting, and either a giver may be the
// one who was ousted, or the item can keep somebody from being woken. Whoever was ousted may have misled the
// giver.
static bool is_trusted(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;
    const struct wf_told_oustings *told = op->s->alone ? &op->s->alone->told : NULL;
    struct wf_db *db = &op->s->db;

    if (wf_spooled_is_own(item))
        return true;
    if (wf_has_ousted_giver(db, item) ||
        (told && wf_told_names(told, item->givers, item->issued_ms)))
        return false;
    bool missed = wf_ousted_since(db, item->good_at) || (told && !wf_told_by_maker(told, item));

    if (!missed || item->givers == 0)
        return true;
    const Wf__Command *c = item->page ? NULL : command_of(op);

    // The node that made the item has seen the routing key's secret. A giver before it needed only the hash.
    if (c && c->request_case == WF__COMMAND__REQUEST_INTAKE && wf_givers_are_one(item))
        return true;
    return c &&
           (c->request_case == WF__COMMAND__REQUEST_DISTRESS || wf_spooled_alarm(op->arena, c));
}

static bool is_lost(struct wf_op *op, const char *what, uint64_t number)
{
    return !is_provisional(number) && wf_lost_time_gave(op, what, number, wf_when(op));
}

// True if a person believes that the item counts, and that still matters.
static bool is_owed(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;
    struct wf_db *db = &op->s->db;

    if (!*item->person || item->alert == 0 || is_lost(op, "alert", item->alert))
        return *item->person;
    const Wf__Alert *m = wf_alert_read(db, op->arena, wf_spooled_alert(db, (int64_t)item->alert));
    return !m || m->state != WF__ALERT_STATE__RESOLVED;
}

// Returns "answer to ALT-4", or the like.
static const char *word_of(struct wf_op *op, bool alarm)
{
    int64_t alert = wf_spooled_alert(&op->s->db, (int64_t)op->spooled->alert);

    if (alarm || alert == 0)
        return alarm ? "alert or call" : "answer";
    return wf_arena_printf(op->arena, "answer to %s", wf_alert_id(op->arena, alert));
}

// quote: what the first alarm says, or NULL.
static void tell_owners(struct wf_op *op, bool alarm, const char *reason, const char *quote)
{
    // The owners may have acknowledged an earlier one.
    const char *key = wf_arena_printf(op->arena, "spool/%s/%lld", alarm ? "refused" : "unanswered",
                                      (long long)op->time / 60000);

    wf_owners_raise(
        op, key, true,
        wf_arena_printf(
            op->arena, "Spooled %s are refused (%s), and %s: see watchfire log show%s%s",
            alarm ? "alerts" : "answers", reason, alarm ? "page nobody" : "stop nothing",
            quote ? ". The first: " : "", quote ? quote : ""),
        WF_FACTS(.other_id = reason, .text = quote));
}

Wf__Answer wf_spooled_answer(const Wf__Command *c)
{
    switch (c->request_case) {
    case WF__COMMAND__REQUEST_ANSWER:
        return c->answer->answer;
    case WF__COMMAND__REQUEST_BUTTON:
        return c->button->answer;
    case WF__COMMAND__REQUEST_REPLY:
        return wf_reply_parse(c->reply->text).answer;
    case WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT:
        return WF__ANSWER__ACKNOWLEDGE;
    case WF__COMMAND__REQUEST_ESCALATE_ALERT:
        return WF__ANSWER__ESCALATE;
    case WF__COMMAND__REQUEST_RESOLVE_ALERT:
        return WF__ANSWER__RESOLVE;
    case WF__COMMAND__REQUEST_CHAT:
        return has_verb(c->chat, "ack")        ? WF__ANSWER__ACKNOWLEDGE
               : has_verb(c->chat, "escalate") ? WF__ANSWER__ESCALATE
               : has_verb(c->chat, "resolve")  ? WF__ANSWER__RESOLVE
                                               : WF__ANSWER__UNSPECIFIED;
    default:
        return WF__ANSWER__UNSPECIFIED;
    }
}

bool wf_spooled_stops_paging(const Wf__Command *c)
{
    Wf__Answer answer = wf_spooled_answer(c);

    return c->request_case == WF__COMMAND__REQUEST_SNOOZE_ALERT ||
           c->request_case == WF__COMMAND__REQUEST_OUTCOME || // an acknowledgement at the provider
           answer == WF__ANSWER__ACKNOWLEDGE || answer == WF__ANSWER__SNOOZE ||
           answer == WF__ANSWER__RESOLVE;
}

// Returns the number of the one alert that the command would resolve, or 0.
static int64_t resolved_by(struct wf_op *op, const Wf__Command *c)
{
    const Wf__IntakeItem *item =
        c->request_case == WF__COMMAND__REQUEST_INTAKE ? c->intake->items[0] : NULL;

    if (item && item->action == WF__INTAKE_ACTION__RESOLVE && item->signal)
        return wf_route_alert(op, service_of(op, c->intake), item->signal->key);
    if (item && item->action == WF__INTAKE_ACTION__PING && item->signal)
        return wf_heartbeat_alert(op, item->signal->key);
    if (c->request_case == WF__COMMAND__REQUEST_SIGNAL && c->signal->resolve && c->signal->signal)
        return wf_route_alert(op, c->signal->service, c->signal->signal->key);
    if (wf_spooled_answer(c) != WF__ANSWER__RESOLVE || is_lost(op, "alert", op->spooled->alert))
        return 0;
    return wf_spooled_alert(&op->s->db, (int64_t)op->spooled->alert);
}

// A refused resolve may be true. Then the next firing is a new one, which the old acknowledgement must not
// hide. A forged one can only wake somebody by this.
static void watch_for_firing(struct wf_op *op, const Wf__Command *c)
{
    struct wf_alert a;

    if (wf_alert_load(op, resolved_by(op, c), &a) && a.m->state != WF__ALERT_STATE__RESOLVED)
        wf_episode_may_be_over(op, &a);
}

// The sender has heard that the command was taken, and does not try again. A thief's words reach no
// phone, so only what is quotable does.
static void tell_of_refusal(struct wf_op *op, const Wf__Command *c, const char *reason,
                            bool quotable)
{
    const char *alarm = c ? wf_spooled_alarm(op->arena, c) : NULL,
               *word = word_of(op, alarm != NULL);
    const char *person = op->spooled->person, *what = alarm;
    bool owed = is_owed(op);
    wf_unix_ms at = wf_when(op);
    char when[WF_RFC3339_SIZE];

    if (alarm && wf_private_incident_of(&op->s->db, c) != 0)
        what = alarm = WF_PRIVATE_TEXT;
    wf_rfc3339(at, when);
    if (!alarm && *person)
        what = wf_arena_printf(op->arena, "%s's %s", person, word);
    wf_ledger_put(op, &wf_the_pager, 0, wf_ledger_record(op, WF__PAGER_ACTION__NOBODY, 0),
                  wf_arena_printf(op->arena, "A spooled command is refused: %s (%s)%s%s",
                                  c ? op->s->hooks->method_of(c) : "it is not known", reason,
                                  what ? ": " : "", what ? what : ""));
    if (c)
        watch_for_firing(op, c);
    wf_awaited_release(op, wf_spooled_alert(&op->s->db, (int64_t)op->spooled->alert));
    op->spooled = NULL; // what follows is the cluster's own doing
    if (op->s->alone)
        return;
    const char *text = wf_arena_printf(
        op->arena,
        "Your %s at %.5s UTC does NOT count: the cluster was away, and refuses it now. Do it again",
        word, when + strlen("2026-12-25T"));
    if (owed)
        wf_notices_warn(op, person,
                        WF_NOTICE(SPOOLED_RESPONSE_REJECTED, text, .detail = word,
                                  .starts_at = wf_arena_time(op->arena, at)));
    if (alarm || owed)
        tell_owners(op, alarm != NULL, reason, quotable ? alarm : NULL);
}

// A spool outlives a restore, which gives the numbers of what it has lost to other alerts and pages.
static bool answers_the_lost(struct wf_op *op, const Wf__Command *c)
{
    switch (c->request_case) {
    case WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT:
        return is_lost(op, "alert", (uint64_t)wf_alert_number(c->acknowledge_alert->alert_id));
    case WF__COMMAND__REQUEST_SNOOZE_ALERT:
        return is_lost(op, "alert", (uint64_t)wf_alert_number(c->snooze_alert->alert_id));
    case WF__COMMAND__REQUEST_ESCALATE_ALERT:
        return is_lost(op, "alert", (uint64_t)wf_alert_number(c->escalate_alert->alert_id));
    case WF__COMMAND__REQUEST_RESOLVE_ALERT:
        return is_lost(op, "alert", (uint64_t)wf_alert_number(c->resolve_alert->alert_id));
    case WF__COMMAND__REQUEST_CALL_COMMANDER:
        return is_lost(op, "alert", (uint64_t)wf_alert_number(c->call_commander->alert_id));
    case WF__COMMAND__REQUEST_ANSWER:
        return is_lost(op, "page", c->answer->page);
    case WF__COMMAND__REQUEST_BUTTON:
        return is_lost(op, "page", c->button->page);
    case WF__COMMAND__REQUEST_OUTCOME:
        return is_lost(op, "page", c->outcome->page);
    case WF__COMMAND__REQUEST_CHAT:
        return op->spooled->alert != 0 && is_lost(op, "alert", op->spooled->alert);
    default:
        return false;
    }
}

static void merge_page(struct wf_op *op, Wf__SpooledPage *s)
{
    size_t kept = 0;

    if (op->s->alone && !wf_spooled_is_own(op->spooled) && wf_alone_owns(op, s->page))
        return; // nobody knows this node's pages better
    for (size_t i = 0; i < s->n_alerts; i++)
        if (!is_lost(op, "alert", s->alerts[i]))
            s->alerts[kept++] = s->alerts[i];
    s->n_alerts = kept;
    if (is_lost(op, "alert", s->page->alert))
        s->page->alert = kept > 0 ? s->alerts[0] : 0;
    wf_covers_merge(op, s);
}

// A retry may be spooled although its first try has reached the log. Both name one alert.
static void name_twin(struct wf_op *op, const Wf__Command *c, ProtobufCBinaryData first)
{
    const Wf__Alert *m = NULL;

    if (c->request_case == WF__COMMAND__REQUEST_TRIGGER_ALERT) {
        const Wf__TriggerAlertResponse *r = wf_arena_unpack(
            op->arena, &wf__trigger_alert_response__descriptor, first.len, first.data);
        m = r ? r->alert : NULL;
    } else if (c->request_case == WF__COMMAND__REQUEST_CALL_PEOPLE) {
        const Wf__CallPeopleResponse *r = wf_arena_unpack(
            op->arena, &wf__call_people_response__descriptor, first.len, first.data);
        m = r ? r->alert : NULL;
    } else if (c->request_case == WF__COMMAND__REQUEST_CALL_COMMANDER) {
        const Wf__CallCommanderResponse *r = wf_arena_unpack(
            op->arena, &wf__call_commander_response__descriptor, first.len, first.data);
        m = r ? r->alert : NULL;
    }
    if (m)
        wf_spooled_names(op, wf_spooled_alert(&op->s->db, wf_alert_number(m->id)));
}

// True if the command's key, token, certificate or role is gone. It may have been taken from a thief.
static bool lacks_access(const Wf__Result *r)
{
    return r->code == WF_UNAUTHENTICATED || r->code == WF_PERMISSION_DENIED ||
           (r->detail && (wf_reason_is(r->detail->reason, WF_WHY_UNKNOWN_KEY) ||
                          wf_reason_is(r->detail->reason, WF_WHY_ACCESS_CHANGED)));
}

static const Wf__Result *merge_command(struct wf_op *op)
{
    const Wf__Command *c = command_of(op);

    if (op->spooled->login)
        return wf_login_merge(op, c);
    if (wf_accepted_post(op))
        return wf_post_merge(op, c);
    if (c && is_over(op, c))
        return NULL;
    if (c && c->request_case == WF__COMMAND__REQUEST_CALL_COMMANDER && *op->spooled->person &&
        !is_owed(op))
        return NULL; // the alert is resolved, and needs no commander
    if (c && answers_the_lost(op, c)) {
        tell_of_refusal(op, c, "a restore or a recovery has lost what it answers", false);
        return NULL;
    }
    const Wf__Result *r = c ? op->s->hooks->apply_spooled(op, c) : NULL;
    if (!r || r->code != WF_OK)
        tell_of_refusal(op, c, r && r->detail ? r->detail->reason : "malformed",
                        r && !lacks_access(r));
    else if (!*op->s->heeded.person && is_owed(op))
        tell_of_refusal(op, c, "its person, contact or page cannot answer any more", false);
    else if (r->repeated || c->request_case == WF__COMMAND__REQUEST_CALL_COMMANDER)
        name_twin(op, c, r->response);
    else if (r->post && r->post->change)
        wf_acting_page(op, r->post->change);
    return r;
}

// Tells once that a command is refused. Its row is below 0, by what it says: its maker can still bring it,
// and no other item with that id silences this.
static void distrust(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;
    const char *words = wf_arena_printf(op->arena, "%" PRIu64 " %" PRId64 " %" PRIu64 " %s",
                                        item->id, item->at_ms, item->alert, item->person);
    uint8_t hash[WF_HASH_SIZE];

    if (item->page || item->n_sent > 0 || item->n_positions > 0)
        return;
    wf_hash_pair(words, strlen(words) + 1, item->command.data, item->command.len, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);

    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO spooled VALUES(?, ?, 0, 0)", "ii",
              -1 - (int64_t)(wf_get_u64(&r) >> 1), op->time);
    if (sqlite3_changes(op->s->db.conn) == 0)
        return;
    const char *reason = "it may come from a node that was removed or revoked";
    if (item->login)
        wf_login_reject(op, reason);
    else if (item->post)
        wf_post_reject(op, command_of(op), reason);
    else
        tell_of_refusal(op, command_of(op), reason, false);
}

static const Wf__Result *merge(struct wf_op *op, Wf__SpoolItem item)
{
    const Wf__Result *r = NULL;
    struct wf_db *db = &op->s->db;

    op->s->heeded = (struct wf_heeded){.alert = 0};
    if (wf_db_int(db, 0, "SELECT at FROM spooled WHERE id = ?", "i", (int64_t)item.id) ==
        item.at_ms)
        return NULL;
    item.region = wf_signal_line(op->arena, item.region, WF_NODE_NAME_MAX);
    item.person = wf_signal_line(op->arena, item.person, WF_USER_NAME_MAX);
    item.alert = item.alert < 10 * WF_PROVISIONAL ? item.alert : 0;
    op->spooled = &item;
    wf_covers_after_item(op);
    bool trusted = is_trusted(op) && !rests_on_hearsay(op);
    if (trusted) {
        wf_db_run(db, "REPLACE INTO spooled VALUES(?, ?, 0, 0)", "ii", (int64_t)item.id,
                  item.at_ms);
        wf_hotline_calls_before_merge(op);
    }
    if (wf_skips_enter_spooled(op, &item)) {
        if (!trusted)
            distrust(op);
        else if (item.page)
            merge_page(op, item.page);
        else if (item.n_positions > 0)
            wf_positions_merge(op);
        else if (item.n_sent > 0)
            wf_updates_merge(op);
        else
            r = merge_command(op);
        wf_skips_leave(op);
    }
    op->spooled = NULL;
    return r;
}

// This follows all items of a command, so that the pages and answers among them find the alert open.
static void apply_early_answers(struct wf_op *op, Wf__SpoolItem item)
{
    const char *service = "";

    item.region = wf_signal_line(op->arena, item.region, WF_NODE_NAME_MAX);
    op->spooled = &item;
    const Wf__Command *c = command_of(op);
    const Wf__Signal *s = c ? trigger_of(op, c, &service) : NULL;

    if (s)
        wf_early_answers_apply(op, service, s->key);
    else if (c && c->request_case == WF__COMMAND__REQUEST_TRIGGER_ALERT && c->trigger_alert->signal)
        wf_early_answers_apply(op, c->trigger_alert->service, c->trigger_alert->signal->key);
    else if (c && c->request_case == WF__COMMAND__REQUEST_INTAKE &&
             c->intake->items[0]->action == WF__INTAKE_ACTION__PING_FAILED &&
             c->intake->items[0]->signal)
        wf_early_ping_apply(op, c->intake->items[0]->signal->key);
    op->spooled = NULL;
}

void wf_spooled_merge(struct wf_op *op, const Wf__SpoolCommand *c)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Result *last = NULL;
    bool applied[WF_INTAKE_MAX] = {false};
    size_t cost = 0;

    for (size_t i = 0; i < c->n_items; i++)
        cost += wf_spooled_cost(c->items[i]);
    if (!wf_need_range(op, "items", cost, 0, WF_INTAKE_MAX))
        return;
    wf_db_run(&op->s->db,
              "DELETE FROM spooled WHERE id IN (SELECT id FROM spooled WHERE at < ?"
              " ORDER BY at, id LIMIT ?)",
              "ii", (int64_t)(op->time - WF_SPOOL_KEPT_MS), (int64_t)(2 * cost));
    if (c->more)
        wf_covers_expect(op->s);
    wf_awaited_before_part(op, c);
    if (c->after_outage && wf_has_schema(op, WF_SCHEMA_3))
        wf_covers_before_finding(op);
    for (size_t i = 0; i < c->n_items; i++) {
        wf_arena_back(op->arena, mark);
        last = merge(op, *c->items[i]);
        applied[i] = last && last->code == WF_OK;
    }
    mark = wf_arena_here(op->arena);
    for (size_t i = 0; i < c->n_items; i++) {
        if (applied[i] && wf_skips_enter_spooled(op, c->items[i])) {
            apply_early_answers(op, *c->items[i]);
            wf_skips_leave(op);
        }
        wf_arena_back(op->arena, mark);
    }
    if (op->s->alone) {
        op->response = last ? &last->base : NULL;
        op->pages = false; // a later item may say that they were sent
    }
}
