// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/answers.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/reply.h"
#include "domain/pager/delivery/way.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/alerts/former_holder.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/outbox/answered.h"
#include "state/responders/command_handover.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/escalation/person_state.h"
#include "state/alerts/quiet.h"
#include "state/alerts/request_replies.h"
#include "state/chat/messages/chat_matches.h"
#include "state/contact_methods/contacts.h"
#include "state/notices/notices.h"
#include "state/outbox/outbox.h"
#include "state/outbox/slices.h"
#include "state/integrations/late.h"
#include "state/services/restriction.h"
#include "state/services/service.h"
#include "state/degraded/alone.h"
#include "state/degraded/spooled.h"

static const char *const done_words[] = {[WF__ANSWER__ACKNOWLEDGE] = "acknowledged",
                                         [WF__ANSWER__RESOLVE] = "resolved",
                                         [WF__ANSWER__ESCALATE] = "passed on",
                                         [WF__ANSWER__SNOOZE] = "snoozed"};

const Wf__Actor *wf_answering_actor(struct wf_op *op, const char *user)
{
    Wf__Actor *by = WF_NEW(op->arena, Wf__Actor, wf__actor__init);
    struct wf_user_row u;

    if (!wf_user_find(&op->s->db, user, &u) || !wf_role_suffices(u.role, WF__ROLE__RESPONDER))
        return NULL;
    by->name = user;
    by->kind = (Wf__ActorKind)u.kind;
    by->role = (Wf__Role)u.role;
    return by;
}

static wf_unix_ms made_at(struct wf_op *op, const Wf__Page *p)
{
    return wf_outbox_answerable(&op->s->db, p) - WF_ANSWER_MS;
}

// Returns a provider of the page that may have shown it to somebody who is revoked, or NULL.
static const char *leak_of(struct wf_op *op, const Wf__Page *p, wf_unix_ms at)
{
    for (size_t i = 0; i < p->n_attempts; i++)
        if (!wf_provider_trusted(op, p->attempts[i]->provider, at) ||
            wf_attempt_astray(op, p->attempts[i]))
            return p->attempts[i]->provider;
    return NULL;
}

static bool need_no_leak(struct wf_op *op, const Wf__Page *p, wf_unix_ms at)
{
    const char *provider = leak_of(op, p, at);

    return !provider || wf_refuse_provider(op, provider);
}

bool wf_need_no_leak(struct wf_op *op, const Wf__Page *p)
{
    return need_no_leak(op, p, made_at(op, p));
}

bool wf_page_may_escalate(const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = wf_alert_person(m, user);

    return strcmp(m->acknowledged_by, user) == 0 || (p && p->rules_done_at);
}

// Returns the alert as the request has left it, or NULL after refusing.
static const Wf__Alert *ask(struct wf_op *op, const char *id, const struct wf_answerer *by,
                            Wf__Answer answer, const Wf__Page *page)
{
    Wf__AcknowledgeAlertRequest ack = WF__ACKNOWLEDGE_ALERT_REQUEST__INIT;
    Wf__ResolveAlertRequest resolve = WF__RESOLVE_ALERT_REQUEST__INIT;
    Wf__EscalateAlertRequest escalate = WF__ESCALATE_ALERT_REQUEST__INIT;
    Wf__SnoozeAlertRequest snooze = WF__SNOOZE_ALERT_REQUEST__INIT;
    Google__Protobuf__Duration duration;
    const struct {
        Wf__Command__RequestCase which;
        const void *request;
    } requests[] = {[WF__ANSWER__ACKNOWLEDGE] = {WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT, &ack},
                    [WF__ANSWER__RESOLVE] = {WF__COMMAND__REQUEST_RESOLVE_ALERT, &resolve},
                    [WF__ANSWER__ESCALATE] = {WF__COMMAND__REQUEST_ESCALATE_ALERT, &escalate},
                    [WF__ANSWER__SNOOZE] = {WF__COMMAND__REQUEST_SNOOZE_ALERT, &snooze}};

    ack.alert_id = resolve.alert_id = escalate.alert_id = snooze.alert_id = id;
    resolve.no_action = page && page->no_action;
    if (page && page->snooze_seconds > 0) {
        wf_duration_init(&duration, page->snooze_seconds * INT64_C(1000));
        snooze.duration = &duration;
    }
    const ProtobufCMessage *done =
        wf_ask_for_contact(op, by, requests[answer].which, requests[answer].request);
    return done ? (const Wf__Alert *)wf_field_message(done, "alert") : NULL;
}

// Before schema 10, an answer was no request.
static bool answer_directly_v9(struct wf_op *op, struct wf_alert *a, const struct wf_answerer *by,
                               Wf__Answer answer, const Wf__Page *page)
{
    a->m->no_action = page && page->no_action;
    a->m->test_arrived = a->m->signal->test;
    if (!wf_alert_answer(op, a, by->actor, answer, page ? page->snooze_seconds * INT64_C(1000) : 0))
        return false;
    wf_quiet_put(op, a, by->actor, by->contact->id);
    return true;
}

// True if that has changed the alert. It may refuse.
static bool answer_alert(struct wf_op *op, struct wf_alert *a, const struct wf_answerer *by,
                         Wf__Answer answer, const Wf__Page *page)
{
    const Wf__Alert *after = NULL;

    if (answer == WF__ANSWER__ESCALATE && a->service &&
        !wf_page_may_escalate(a->m, by->actor->name))
        return false;
    if (!wf_has_schema(op, WF_SCHEMA_10)) {
        after = answer_directly_v9(op, a, by, answer, page) ? a->m : NULL;
    } else if (a->m->state == WF__ALERT_STATE__RESOLVED) {
        wf_answered_note(op, by->actor->name);
    } else {
        after = ask(op, a->m->id, by, answer, page);
        after = op->answer_counted ? after : NULL;
    }
    if (after)
        wf_commander_offer(op, after); // now, so that the link's next page has it
    return after != NULL;
}

// With left, an alert that was reassigned to others is only counted there. page has the answer's details, and may be
// NULL. A refusal leaves only this alert as it is.
static bool answer_one(struct wf_op *op, int64_t alert, const struct wf_answerer *by,
                       Wf__Answer answer, const Wf__Page *page, uint32_t *left)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Result result = op->result;
    const Wf__ErrorDetail detail = op->detail;
    struct wf_alert a;
    bool there = wf_alert_load(op, alert, &a);
    const Wf__PagedPerson *p = there && left ? wf_alert_person(a.m, by->actor->name) : NULL;

    wf_spooled_heed(op, by->actor->name, alert);
    if (p && p->relieved) {
        ++*left;
        there = false;
    }
    bool changed = there && answer_alert(op, &a, by, answer, page);
    if (op->result.code != result.code) {
        op->result = result;
        op->detail = detail;
    }
    wf_arena_back(op->arena, mark);
    return changed;
}

// Returns the alert if it has gone from the person to others, or NULL.
static const Wf__Alert *given_away(struct wf_op *op, int64_t alert, const struct wf_answerer *by)
{
    const Wf__Alert *m =
        wf_has_schema(op, WF_SCHEMA_10) ? wf_alert_read(&op->s->db, op->arena, alert) : NULL;

    if (!wf_is_former_holder(op, m, by->actor->name))
        return NULL;
    wf_spooled_heed(op, by->actor->name, alert);
    return m;
}

const Wf__Alert *wf_page_given_away(struct wf_op *op, const Wf__Page *p,
                                    const struct wf_answerer *by)
{
    return p->alerts <= 1 ? given_away(op, (int64_t)p->alert, by) : NULL;
}

// Gives the page's answer to its next alerts. True if that changed one, or more are to come.
static bool answer_some(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by, uint32_t *left)
{
    struct wf_db *db = &op->s->db;
    Wf__Answer answer = p->answering;
    int64_t alerts[WF_DUE_STEP], page = (int64_t)p->number;

    wf_slices_before_next(op, p, WF_DUE_STEP);
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT alert FROM told WHERE page = ? AND alert > ? ORDER BY alert", "ii",
                    page, (int64_t)p->answered_up_to),
        alerts, WF_DUE_STEP);
    bool changed = false;
    size_t done = 0;

    while (done < n && (done == 0 || op->s->people < WF_ENTRY_PEOPLE))
        changed =
            answer_one(op, alerts[done++], by, answer, p, p->alerts > 1 ? left : NULL) || changed;
    bool more = done < n || n == WF_DUE_STEP;
    p->answering = more ? answer : WF__ANSWER__UNSPECIFIED;
    p->answered_up_to = more ? (uint64_t)alerts[done - 1] : 0;
    wf_outbox_store(op, p); // a page that the answers have cancelled has the same document
    wf_due_set(op, WF_DUE_ANSWER, wf_due_id(op, page), more ? op->time : 0);
    op->work += (unsigned)done;
    return changed || more;
}

void wf_answer_fall_due(struct wf_op *op, const char *page)
{
    Wf__Page *p = wf_outbox_read(&op->s->db, op->arena, wf_due_number(page));
    const Wf__Contact *c = p ? wf_contact_read(&op->s->db, op->arena, (int64_t)p->contact) : NULL;
    const Wf__Actor *by = c ? wf_answering_actor(op, p->user) : NULL;

    // The credential has been checked with the first alerts, and a link can give every answer.
    if (by && p->answering && !wf_orphaned(&op->s->db, c->id) && !leak_of(op, p, made_at(op, p)))
        answer_some(op, p, &(struct wf_answerer){c, WF_TRAIT_LINK, by}, &(uint32_t){0});
}

bool wf_answer_all(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by, Wf__Answer answer,
                   uint32_t *left)
{
    wf_spooled_heed(op, by->actor->name, p->alerts > 1 ? 0 : (int64_t)p->alert);
    if (op->spooled && p->alerts > 1)
        op->s->heeded.page = p->alias != 0 ? p->alias : p->number;
    if (p->answers & (1u << answer | 1u << WF__ANSWER__RESOLVE))
        return false;
    p->answers |= 1u << answer;
    p->answering = answer;
    p->answered_up_to = 0;
    bool changed = answer_some(op, p, by, left);
    if (!changed && wf_said(op) < op->time) { // it may have been overtaken, and can be given again
        p->answers &= ~(1u << answer);
        wf_outbox_store(op, p);
    }
    return changed;
}

// True if the alert has just come to somebody who can be paged, or needs no next step.
static bool goes_on(const struct wf_op *op, const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_people; i++)
        if (wf_person_is(m->people[i], WF_PERSON_REACHED) &&
            wf_timestamp_ms(m->people[i]->paged_at) == op->time)
            return true;
    return m->state != WF__ALERT_STATE__TRIGGERED || m->service[0] == '\0';
}

// True if the alert requests a commander, who has accepted and is now offered command.
static bool offers_command(struct wf_op *op, const Wf__Alert *m)
{
    const Wf__Incident *inc =
        m->for_commander && wf_has_schema(op, WF_SCHEMA_9)
            ? wf_incident_read(&op->s->db, op->arena, wf_incident_number(m->incident_id), false)
            : NULL;

    return inc && inc->roles[0]->offer && strcmp(inc->roles[0]->offer->to, m->acknowledged_by) == 0;
}

static const char *what_was_done(struct wf_op *op, const Wf__Alert *m, Wf__Answer answer)
{
    const char *done = wf_reply_hides_number(op, m)
                           ? wf_reply_to_request(op, m, answer, true)
                           : wf_arena_printf(op->arena, "%s is %s", m->id, done_words[answer]);

    if (answer != WF__ANSWER__ACKNOWLEDGE)
        return done;
    if (m->for_commander && *m->requested_by && m->worded_from && !*m->incident_id)
        return wf_arena_printf(op->arena, "%s. Next, declare an incident from %s", done,
                               m->worded_from->id);
    return offers_command(op, m)
               ? wf_arena_printf(op->arena, "%s. Next, take command of %s", done, m->incident_id)
               : done;
}

// Tells the person what came of their answer to so many alerts, of which that is the worst.
static const char *tell(struct wf_op *op, int64_t alert, uint32_t n, Wf__Answer answer,
                        bool changed)
{
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, alert);

    if (!m)
        return "There is nothing to answer";
    if (changed && answer == WF__ANSWER__ESCALATE && n < WF_DUE_STEP && !goes_on(op, m))
        return wf_arena_printf(op->arena, "NOBODY else was paged for %s: find somebody yourself",
                               m->id);
    if (changed && n > 1)
        return wf_arena_printf(op->arena, "%u alerts are %s", n, done_words[answer]);
    if (changed)
        return what_was_done(op, m, answer);
    if (wf_reply_hides_number(op, m) &&
        (op->spooled || wf_said(op) >= op->time || m->state != WF__ALERT_STATE__TRIGGERED))
        return wf_reply_to_request(op, m, answer, false);
    if (m->state == WF__ALERT_STATE__RESOLVED)
        return wf_arena_printf(op->arena, "%s is already resolved by %s", m->id,
                               wf_display_name(op, m->resolved_by));
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        return wf_arena_printf(op->arena, "%s is already acknowledged by %s", m->id,
                               wf_display_name(op, m->acknowledged_by));
    if (!op->spooled && wf_said(op) < op->time)
        return wf_arena_printf(op->arena,
                               "Nothing was done: %s has changed since you answered. Answer again",
                               wf_reply_name(op, m));
    return wf_arena_printf(
        op->arena, "%s is NOT acknowledged. This page has had its answer: use a newer one", m->id);
}

const char *wf_answer_and_tell(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                               Wf__Answer answer, bool *changed)
{
    uint32_t left = 0;

    *changed = wf_answer_all(op, p, by, answer, &left);
    if (left > 0 && !*changed)
        return "Nothing was done: these alerts are reassigned, or have had their answer";
    if (left > 0)
        return wf_arena_printf(op->arena, "The alerts are %s, except what was reassigned",
                               done_words[answer]);
    return tell(op, (int64_t)p->alert, p->alerts, answer, *changed);
}

const char *wf_answer_take_back(struct wf_op *op, const Wf__Page *p, const struct wf_answerer *by,
                                uint64_t number)
{
    int64_t alert = wf_spooled_alert(&op->s->db, (int64_t)number);

    if (!wf_db_int(&op->s->db, 0, "SELECT 1 FROM told WHERE page = ? AND alert = ?", "ii",
                   (int64_t)p->number, alert) ||
        !given_away(op, alert, by))
        return "Nothing was done: this alert was not given to somebody else";
    return tell(op, alert, 1, WF__ANSWER__ACKNOWLEDGE,
                answer_one(op, alert, by, WF__ANSWER__ACKNOWLEDGE, p, NULL));
}

// Records an answer that gets no reply of ours and does not count, and tells its person. A private
// copy leaves that to the merge.
static void tell_of_orphan(struct wf_op *op, const char *user, const char *answer)
{
    const Wf__SpoolItem *spooled = op->spooled;
    const char *text = wf_arena_printf(op->arena,
                                       "%s's %s does NOT count: it rests on a revoked access. Use "
                                       "the console, and see watchfire grant list",
                                       user, answer);

    if (op->s->alone)
        return;
    wf_ledger_put(op, &wf_the_pager, 0, wf_ledger_record(op, WF__PAGER_ACTION__NOBODY, 0), text);
    op->spooled = NULL; // the notice is the cluster's own doing
    wf_notices_warn(op, user,
                    WF_NOTICE(SUSPENDED_RESPONSE_REJECTED, text, .user = user, .detail = answer));
    op->spooled = spooled;
}

void wf_answer_tap(struct wf_op *op, Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    const Wf__Actor *by = wf_answering_actor(op, p->user);
    const Wf__Contact *c = wf_contact_read(db, op->arena, (int64_t)p->contact);

    if (!by || p->kind != WF__PAGE_KIND__ALERT || wf_outbox_answerable(db, p) <= op->time || !c)
        return;
    const struct wf_answerer person = {c, WF_TRAIT_REPLY, by};
    const Wf__Alert *gone = NULL;
    if (wf_orphaned(db, c->id) || leak_of(op, p, made_at(op, p)))
        tell_of_orphan(
            op, p->user,
            wf_arena_printf(op->arena, "tap on %s", wf_alert_id(op->arena, (int64_t)p->alert)));
    else if (!(gone = wf_page_given_away(op, p, &person)))
        wf_answer_all(op, p, &person, WF__ANSWER__ACKNOWLEDGE, &(uint32_t){0});
    if (gone && !op->spooled)
        wf_former_holder_tell(op, gone, p->user);
}

bool wf_answer_came_before(struct wf_op *op, int64_t contact, const char *id)
{
    struct wf_db *db = &op->s->db;

    if (id[0] == '\0')
        return false;
    wf_db_run(db, "DELETE FROM replies WHERE contact = ? AND at < ?", "ii", contact,
              (int64_t)(op->time - WF_UPDATES_MS));
    wf_db_run(db, "INSERT OR IGNORE INTO replies VALUES(?, ?, ?)", "isi", contact, id, op->time);
    bool before = sqlite3_changes(db->conn) == 0;
    const Wf__Contact *c = before ? wf_contact_read(db, op->arena, contact) : NULL;
    if (c) // it has counted by another way
        wf_spooled_heed(op, c->user, 0);
    return before;
}

// Before schema 10, a button checked a team's restriction itself.
static bool may_press_v9(struct wf_op *op, int64_t alert, const Wf__Actor *by, Wf__Answer answer)
{
    Wf__Actor member = *by;
    struct wf_alert a;

    member.role = WF__ROLE__RESPONDER;
    return wf_has_schema(op, WF_SCHEMA_10) || answer != WF__ANSWER__RESOLVE ||
           !wf_alert_load(op, alert, &a) || wf_need_unrestricted(op, &a, &member, "resolve");
}

// Returns what to say, unless it refuses.
static const char *press(struct wf_op *op, int64_t alert, const struct wf_answerer *by,
                         Wf__Answer answer)
{
    const Wf__Alert *gone = given_away(op, alert, by);
    struct wf_alert a;

    if (gone)
        return wf_former_holder_reply(op, gone);
    wf_spooled_heed(op, by->actor->name, alert);
    return tell(op, alert, 1, answer,
                wf_alert_load(op, alert, &a) && answer_alert(op, &a, by, answer, NULL));
}

void wf_answer_button(struct wf_op *op, const Wf__ButtonCommand *c)
{
    const Wf__Page *p = wf_outbox_read(&op->s->db, op->arena, (int64_t)c->page);
    const char *text = "Nothing was done: no responder has your account in this chat as a contact. "
                       "See watchfire contact add";

    if (!p || !p->post) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "there is no such message");
        return;
    }
    if (!wf_need_range(op, "answer", c->answer, WF__ANSWER__ACKNOWLEDGE, WF__ANSWER__RESOLVE) ||
        !wf_need_line(op, "id", c->id, 0, WF_ACCOUNT_MAX))
        return;
    if (p->n_attempts > 0)
        wf_chat_match_sender(op, p->attempts[p->n_attempts - 1]->provider, c->sender);
    const Wf__Contact *contact = wf_contact_at(op, p->channel, c->member);
    const Wf__Actor *by =
        contact && !contact->disabled ? wf_answering_actor(op, contact->user) : NULL;
    // Unless the service signs each press, the proof is the token in the message.
    if (!need_no_leak(op, p,
                      wf_channel_of(p->channel)->signs_requests ? op->time : made_at(op, p)) ||
        (by && (!wf_need_trusted_contact(op, contact) ||
                !may_press_v9(op, (int64_t)p->alert, by, c->answer))))
        return;
    if (by && wf_answer_came_before(op, wf_contact_number(contact->id), c->id)) {
        text = "Nothing was done: this press has had its answer";
    } else if (by) {
        text = press(op, (int64_t)p->alert, &(struct wf_answerer){contact, WF_TRAIT_BUTTON, by},
                     c->answer);
    } else if (wf_has_schema(op, WF_SCHEMA_9)) {
        text = wf_arena_printf(op->arena, "Nothing was done: %s",
                               wf_chat_why_unknown(op, p->channel, c->member, c->sender));
    }
    if (wf_fits(op))
        WF_ANSWER(op, Wf__AnswerResult, wf__answer_result__init)->text = text;
}

// --- SMS ----------------------------------------------------------------------------------------

// Returns the newest page of the last day that the phone may have had then; 0: there is none.
static int64_t last_page(struct wf_op *op, int64_t contact, wf_unix_ms at)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *p;
    int64_t page = 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc, made_at FROM pages WHERE contact = ? AND kind = ? ORDER BY id DESC", "ii",
        contact, (int64_t)WF__PAGE_KIND__ALERT);

    while (page == 0 && wf_db_next(db, q) && sqlite3_column_int64(q, 1) > op->time - WF_ANSWER_MS)
        if ((p = wf_row_doc(db, op->arena, &wf__page__descriptor, q)) && !wf_way_lost(p) &&
            sqlite3_column_int64(q, 1) <= at)
            page = (int64_t)p->number;
    wf_db_done(q);
    return page;
}

// Returns the page that a reply means: by its code, or the last one. NULL: there is none.
static Wf__Page *page_meant(struct wf_op *op, int64_t contact, int64_t code)
{
    struct wf_db *db = &op->s->db;
    int64_t page =
        code != 0 ? wf_db_int(db, 0, "SELECT page FROM reply_codes WHERE contact = ? AND code = ?",
                              "ii", contact, code)
                  : last_page(op, contact, wf_when(op));
    Wf__Page *p = wf_outbox_read(db, op->arena, page);
    wf_unix_ms left = p ? wf_outbox_answerable(db, p) - wf_when(op) : 0;

    return left > 0 && left <= WF_ANSWER_MS ? p : NULL;
}

// Carries out a reply, and returns what to say. "close 4" means ALT-4 if that was sent to
// this phone, else the code 4.
static const char *obey(struct wf_op *op, const struct wf_answerer *by, struct wf_sms_reply r,
                        bool *changed)
{
    int64_t contact = wf_contact_number(by->contact->id);
    const Wf__Alert *gone;
    Wf__Page *p = r.named ? NULL : page_meant(op, contact, r.number);

    if (r.number == 0 && wf_said(op) != wf_when(op) &&
        last_page(op, contact, wf_said(op)) != last_page(op, contact, wf_when(op)))
        return "Nothing was done: a new page has crossed your reply. Send it again, with the "
               "alert's number";
    r.number = wf_spooled_alert(&op->s->db, r.number);
    wf_slices_before_alert(op, r.number);
    if (!r.code &&
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM told WHERE alert = ?1 AND contact = ?2 AND at > ?3",
                  "iii", r.number, contact, (int64_t)(op->time - WF_ANSWER_MS))) {
        if ((gone = given_away(op, r.number, by)))
            return wf_former_holder_reply(op, gone);
        *changed = answer_one(op, r.number, by, r.answer, NULL, NULL);
        return tell(op, r.number, 1, r.answer, *changed);
    }
    if (!p)
        return "Nothing was done: no such alert was sent to this phone in the last day";
    gone = wf_page_given_away(op, p, by);
    return gone ? wf_former_holder_reply(op, gone)
                : wf_answer_and_tell(op, p, by, r.answer, changed);
}

// Counts an SMS that has changed no alert. False if it is one too many to reply to.
static bool may_idle(struct wf_op *op, int64_t contact)
{
    wf_db_run(&op->s->db, "UPDATE contacts SET misses = misses + 1 WHERE id = ? AND misses < ?",
              "ii", contact, (int64_t)WF_IDLE_REPLIES_MAX);
    return sqlite3_changes(op->s->db.conn) > 0;
}

// Notes a START among the replies. True for a STOP that one has overtaken.
static bool is_undone(struct wf_op *op, int64_t contact, bool stop)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms started =
        wf_db_int(db, 0, "SELECT at FROM replies WHERE contact = ? AND id = ''", "i", contact);

    if (!stop && wf_taken(op) > started)
        wf_db_run(db, "REPLACE INTO replies VALUES(?, '', ?)", "ii", contact, wf_taken(op));
    return stop && started > wf_said(op) && started <= op->time;
}

void wf_answer_sms(struct wf_op *op, const Wf__ReplyCommand *cmd)
{
    const Wf__Provider *provider =
        (Wf__Provider *)wf_need_thing(op, &wf_kind_provider, "provider", cmd->provider);
    Wf__Contact *c = wf_contact_at(op, WF__CHANNEL__SMS, cmd->from);
    struct wf_sms_reply r = wf_reply_parse(cmd->text);
    const char *text = "Not understood. Reply ack, close or escalate, or the code in the page";
    bool changed = false;

    if (!provider || !wf_need_line(op, "id", cmd->id, 0, WF_ACCOUNT_MAX) || !c ||
        provider->channel != WF__CHANNEL__SMS || provider->disabled)
        return;
    int64_t contact = wf_contact_number(c->id);
    const Wf__Actor *by = wf_answering_actor(op, c->user);
    if (wf_answer_came_before(op, contact, cmd->id))
        return;
    if (c->disabled && wf_has_schema(op, WF_SCHEMA_3) && wf_reply_is_yes(cmd->text))
        r.kind = WF_REPLY_START;
    bool genuine = wf_provider_trusted(op, provider->name, op->time);
    bool trusted = genuine && !wf_orphaned(&op->s->db, c->id);
    if (r.kind == WF_REPLY_STOP || r.kind == WF_REPLY_START) { // the carrier confirms these
        bool stop = r.kind == WF_REPLY_STOP;
        if (stop ? genuine : trusted)
            wf_contact_switch(op, c, is_undone(op, contact, stop) ? c->disabled : stop);
        else if (!c->disabled == stop && may_idle(op, contact))
            tell_of_orphan(op, c->user, stop ? "STOP by SMS" : "START by SMS");
        return;
    }
    if (!by || c->disabled || provider->one_way)
        return;
    if (!trusted)
        text = "Nothing was done: replies rest on a revoked access. Use the console, and see "
               "watchfire grant list";
    else if (r.kind == WF_REPLY_ANSWER && r.number == 0 && cmd->delayed)
        text = "Nothing was done: your reply was delayed, and may refer to an older page. Send it "
               "again";
    else if (r.kind == WF_REPLY_ANSWER)
        text = obey(op, &(struct wf_answerer){c, WF_TRAIT_REPLY, by}, r, &changed);
    if (op->spooled && !(op->s->alone && op->s->alone->replies))
        return;
    if (changed || may_idle(op, contact))
        wf_outbox_say(op, c, WF__PAGE_KIND__REPLY, &(struct wf_notice){.text = text});
}
