// SPDX-License-Identifier: Apache-2.0
// Each deserted alert has a mark. It holds a print of who could be woken when the alert last looked.
// The service compares these prints with the present, and deletes the marks that are obsolete. So an
// alert that reaches somebody costs no statement here.
#include "state/escalation/deserted.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/self_monitoring/owners.h"
#include "state/escalation/person_state.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/overrun.h"
#include "state/outbox/waking.h"
#include "state/services/memo.h"
#include "state/degraded/alone.h"
#include "state/degraded/positions.h"

enum {
    LOOK_MS = 30 * 1000,
    LOOKED_MS = 5 * 1000, // the alerts have had their turn by then
    FIRST_RETRY_MS = 5 * 60 * 1000,
    RETRY_MS = 30 * 60 * 1000, // as long as an acknowledgement keeps quiet
    RETRIES_MS = 24 * 3600 * 1000,
    NEWS = 1, // in a mark: the owners have not heard of it
};

void wf_deserted_lose(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p)
{
    wf_person_apply(p, WF_PERSON_ON_UNREACHABLE);
    wf_due_by(op, WF_DUE_UNREACHED, wf_due_id(op, a->number), op->time);
    if (!p->earlier)
        wf_alert_note(
            op, a, WF__PAGER_ACTION__NOBODY,
            wf_arena_printf(op->arena,
                            "cannot reach %s any more: their contacts or their role are gone",
                            p->user));
}

bool wf_deserted_recover(struct wf_op *op, struct wf_alert *a)
{
    bool any = false;

    for (size_t i = 0; i < a->m->n_people; i++) {
        Wf__PagedPerson *p = a->m->people[i];
        if (!p->failing)
            continue;
        op->work++;
        if (wf_alert_fate(&op->s->db, op->arena, a->m, p, op->time) == WF_FATE_ARRIVED) {
            wf_person_apply(p, WF_PERSON_ON_PAGE_ARRIVED);
            any = true;
        }
    }
    return any;
}

static bool reaches_nobody(struct wf_op *op, const Wf__Alert *m)
{
    return m->state == WF__ALERT_STATE__TRIGGERED && m->urgency == WF__URGENCY__HIGH &&
           !m->shadow && !wf_alert_reaches_somebody(&op->s->db, op->arena, m);
}

bool wf_deserted(struct wf_op *op, const struct wf_alert *a)
{
    if (!reaches_nobody(op, a->m) || a->m->signal->test)
        return false;
    if (!a->service)
        return wf_owners_call(a);
    size_t steps = wf_memo_policy(op, a->service)->m->n_steps;
    return steps > 0 && a->m->step >= steps;
}

bool wf_deserted_unroutable(struct wf_op *op, const struct wf_alert *a, struct wf_chosen *admins)
{
    const Wf__Signal *s = a->m->signal;
    bool lost = s->dropped_labels > 0;

    for (size_t i = 0; i < s->n_labels; i++)
        lost = lost || s->labels[i]->cut;
    lost =
        lost && wf_has_schema(op, WF_SCHEMA_3) &&
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM routes WHERE service = ?", "s", a->service->name);
    bool policy_deleted = *a->m->policy && strcmp(a->m->policy, a->service->policy) != 0;
    if (!lost && !policy_deleted)
        return false;
    wf_owners_admins(&op->s->db, op->arena, admins);
    for (size_t i = 0; i < admins->n; i++)
        admins->why[i] = policy_deleted ? WF_PAGE_REASON(op->arena, POLICY_DELETED)
                                        : WF_PAGE_REASON(op->arena, NOT_ROUTED);
    return admins->n > 0;
}

// --- who can be woken ---------------------------------------------------------------------------

static bool has_urgent_rule(void *op, const char *user)
{
    const struct wf_memo_contacts *own = wf_memo_contacts(op, user);

    return wf_contacts_have_rule(own->all, own->n, WF__URGENCY__HIGH);
}

// Lists who can be woken on step i now. The manager stands behind the last step.
static void wakes(struct wf_op *op, const Wf__Service *s, size_t i, struct wf_chosen *c)
{
    const Wf__Policy *policy = wf_memo_policy(op, s)->m;

    *c = (struct wf_chosen){0};
    if (i == policy->n_steps) {
        const char *owner = wf_owner_person(&op->s->db, op->arena, &s->base);
        wf_choose(op->arena, c, &owner, 1, NULL);
    }
    if (i < policy->n_steps) {
        wf_step_people(&op->s->db, op->arena, policy->steps[i], op->time, c);
        wf_step_count(op, policy->steps[i], c->n);
    }
    wf_chosen_filter(c, has_urgent_rule, op);
}

// True if a contact of the person was added or changed since the alert came to them.
static bool has_new_contact(struct wf_db *db, struct wf_arena *a, const Wf__PagedPerson *p,
                            wf_unix_ms now)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Contact *all[WF_CONTACTS_MAX];
    bool found = false;

    for (size_t i = 0, n = wf_contacts_of(db, a, p->user, all); i < n; i++) {
        wf_unix_ms changed = wf_timestamp_ms(all[i]->updated_at);
        found |= changed > wf_timestamp_ms(p->paged_at) && changed <= now;
    }
    wf_arena_back(a, mark);
    return found;
}

static bool has_several_contacts(struct wf_db *db, struct wf_arena *a, const char *user)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(db, a, user, all);

    wf_arena_back(a, mark);
    return n > 1;
}

wf_unix_ms wf_deserted_turn(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                            const char *user, wf_unix_ms now)
{
    const Wf__PagedPerson *p = wf_alert_person(m, user);

    if (p && wf_person_is(p, WF_PERSON_REACHED)) // by an email
        return INT64_MAX;
    if (p && (p->earlier || (p->answer != WF__ANSWER__ESCALATE &&
                             (!p->failing || has_new_contact(db, a, p, now)))))
        return 0;
    // While one page is still tried, starting the rules again helps only with another contact method.
    bool still_tried = p && wf_person_is(p, WF_PERSON_RETRYING);
    if (still_tried && (wf_schema_version(db) < WF_SCHEMA_7 || !has_several_contacts(db, a, user)))
        return INT64_MAX;
    if (!p && m->n_people < wf_alert_people_max(wf_schema_version(db)))
        return 0;
    if (!p) // a full list may have lost them, before its first one came
        p = m->people[0];
    wf_unix_ms last = wf_timestamp_ms(p->paged_at), answered = wf_timestamp_ms(p->answered_at);
    if (answered > last && answered <= now) // it stays ahead if the time is set back
        last = answered;
    int64_t age = last - wf_timestamp_ms(m->triggered_at), pause = RETRY_MS;
    if (p->answer != WF__ANSWER__ESCALATE && !still_tried && age >= 0 && age < RETRY_MS)
        pause = age > FIRST_RETRY_MS ? age : FIRST_RETRY_MS;
    return last < wf_timestamp_ms(m->repeated_at) + RETRIES_MS ? last + pause : INT64_MAX;
}

// Keeps those whose turn has come. Returns the next turn of the others, if that is before next.
static wf_unix_ms keep_due(struct wf_op *op, const struct wf_alert *a, struct wf_chosen *c,
                           wf_unix_ms next)
{
    size_t n = 0;

    for (size_t k = 0; k < c->n; k++) {
        wf_unix_ms turn = wf_deserted_turn(&op->s->db, op->arena, a->m, c->user[k], op->time);
        if (turn <= op->time) {
            c->user[n] = c->user[k];
            c->why[n++] = c->why[k];
        } else if (turn < next) {
            next = turn;
        }
    }
    c->n = n;
    return next;
}

bool wf_deserted_only_retries(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                              const struct wf_chosen *c, wf_unix_ms now)
{
    for (size_t k = 0; k < c->n; k++) {
        const Wf__PagedPerson *p = wf_alert_person(m, c->user[k]);
        if (!p || !p->failing || has_new_contact(db, a, p, now))
            return false;
    }
    return wf_schema_version(db) >= WF_SCHEMA_7;
}

static void go_to_step(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy, size_t i,
                       struct wf_chosen *c)
{
    Wf__Alert *m = a->m;

    if (policy->steps[i]->round_robin)
        c->n = 1;
    wf_step_mark_reasons(op->arena, c, i, false);
    if (m->escalates_at && wf_deserted_only_retries(&op->s->db, op->arena, m, c, op->time))
        return;
    wf_position_restart(op, a, op->time);
    m->step = (uint32_t)i + 1;
    m->escalates_at = wf_arena_time(op->arena, op->time + wf_step_wait_ms(policy->steps[i]));
}

// A call ends after a day, so it can look by itself for admins that are new.
static wf_unix_ms look_for_admins(struct wf_op *op, const struct wf_alert *a,
                                  struct wf_chosen *next)
{
    wf_owners_admins(&op->s->db, op->arena, next);
    op->work++;
    wf_chosen_filter(next, has_urgent_rule, op);
    return keep_due(op, a, next, op->time + RETRY_MS);
}

static uint32_t print_of(struct wf_op *op, const Wf__Service *s)
{
    struct wf_chosen c;
    uint32_t print = 0;

    for (size_t i = 0; i <= wf_memo_policy(op, s)->m->n_steps; i++) {
        wakes(op, s, i, &c);
        for (size_t k = 0; k < c.n; k++)
            for (size_t at = 0, len = strlen(c.user[k]); at <= len; at++)
                print = print * 16777619 + (uint8_t)c.user[k][at] + 1;
    }
    return print;
}

static void mark(struct wf_op *op, const struct wf_alert *a)
{
    const char *id = wf_due_id(op, a->number);
    int64_t was = wf_mark(&op->s->db, WF_MARK_DESERTED, a->owner, id);

    wf_mark_set(&op->s->db, WF_MARK_DESERTED, a->owner, id,
                ((int64_t)print_of(op, a->service) + 1) << 1 | (was != 0 ? was & NEWS : NEWS));
    wf_due_by(op, WF_DUE_DESERTED, a->owner, op->time + LOOK_MS);
}

wf_unix_ms wf_deserted_look(struct wf_op *op, struct wf_alert *a, struct wf_chosen *next,
                            bool *everybody)
{
    *everybody = true;
    if (!a->service)
        return look_for_admins(op, a, next);
    const Wf__Policy *policy = wf_memo_policy(op, a->service)->m;
    Wf__Alert *m = a->m;
    // look_again() watches only the people of the service's own policy.
    wf_unix_ms again = *m->policy ? op->time + LOOK_MS : INT64_MAX;

    mark(op, a);
    for (size_t i = 0; i < policy->n_steps; i++) {
        wakes(op, a->service, i, next);
        again = keep_due(op, a, next, again);
        if (next->n > 0) {
            go_to_step(op, a, policy, i, next);
            *everybody = policy->steps[i]->everybody;
            return again;
        }
    }
    if (!m->escalates_at) {
        wakes(op, a->service, policy->n_steps, next);
        again = keep_due(op, a, next, again);
        if (next->n > 0) // the end of the policy pages the manager
            m->escalates_at = wf_arena_time(op->arena, op->time);
    }
    next->n = 0;
    return again;
}

void wf_deserted_forget(struct wf_op *op, const struct wf_alert *a)
{
    wf_mark_set(&op->s->db, WF_MARK_DESERTED, a->owner, wf_due_id(op, a->number), 0);
}

// --- a step that fails --------------------------------------------------------------------------

// A step that fails at once has the same time as the next one.
static bool is_of_earlier_step(const Wf__PagedPerson *p, const Wf__PagedPerson *than)
{
    return wf_timestamp_ms(p->paged_at) < wf_timestamp_ms(than->paged_at) ||
           (p->reason && than->reason && p->reason->step != than->reason->step);
}

// True if the person's messages cannot wake them in time.
static bool is_lost(struct wf_op *op, const Wf__Alert *m, const Wf__PagedPerson *p,
                    enum wf_loudness needed)
{
    struct wf_db *db = &op->s->db;

    return p->unreachable ||
           (p->failing && wf_alert_fate(db, op->arena, m, p, op->time) == WF_FATE_FAILING) ||
           (needed > WF_BY_EMAIL && wf_ways_of(db, op->arena, p->user).loudest < needed);
}

// True if a round-robin step has paged the person. Each turn counts as a step of its own.
static bool takes_turns(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    const Wf__Policy *policy = a->service ? wf_memo_policy(op, a->service)->m : NULL;
    size_t step = (size_t)p->reason->step;

    return policy && step > 0 && step <= policy->n_steps && policy->steps[step - 1]->round_robin;
}

// True if no page arrives in time for those to whom the alert came last. Lists those whom a rate limit holds.
static bool step_failed(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson **held,
                        size_t *n_held)
{
    const Wf__Alert *m = a->m;
    const Wf__PagedPerson *last = NULL;
    enum wf_loudness needed = WF_BY_EMAIL;

    for (size_t i = m->n_people; i-- > 0;) {
        const Wf__PagedPerson *p = m->people[i];
        if (!p->rules_done_at || p->rate_limited || (last && is_of_earlier_step(p, last)))
            continue;
        if (!last && p->reason && !takes_turns(op, a, p))
            needed = wf_waking_needed(&op->s->db, op->arena, m, p);
        last = p;
        if (wf_overrun_holds(op, a, p))
            held[(*n_held)++] = m->people[i];
        else if (!is_lost(op, m, p, needed))
            return false;
    }
    return last != NULL;
}

// Returns the alert's latest page on one of these channels (as bits), or 0.
static int64_t last_page(struct wf_op *op, int64_t alert, int64_t channels)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT page FROM told INDEXED BY told_alive CROSS JOIN contacts c"
                     " ON c.id = contact WHERE alert = ? AND live AND ? >> channel & 1"
                     " ORDER BY page DESC",
                     "ii", alert, channels);
}

static int64_t last_page_to_phone(struct wf_op *op, int64_t alert)
{
    return last_page(op, alert, ~(wf_channels_quiet() | wf_channels_workplace()));
}

static bool has_only_chat_left(struct wf_op *op, const struct wf_alert *a)
{
    return wf_has_schema(op, WF_SCHEMA_8) && last_page(op, a->number, wf_channels_workplace()) &&
           !last_page_to_phone(op, a->number) &&
           wf_waking_needed(&op->s->db, op->arena, a->m, NULL) == WF_BY_PHONE;
}

// True if ending the step early pages somebody, and uses up no repeat.
static bool has_next_step(struct wf_op *op, const struct wf_alert *a, bool limited)
{
    const Wf__Policy *policy = a->service ? wf_memo_policy(op, a->service)->m : NULL;

    return !policy || a->m->step < policy->n_steps ||
           (limited && a->m->round >= policy->repeats &&
            *wf_owner_person(&op->s->db, op->arena, &a->service->base));
}

// Makes the next step due if this one notifies nobody. True if it did.
static bool end_failed_step(struct wf_op *op, struct wf_alert *a, bool providers_failed)
{
    Wf__PagedPerson **held = wf_arena_calloc(op->arena, a->m->n_people + 1, sizeof(void *));
    size_t n_held = 0;

    if (wf_timestamp_ms(a->m->escalates_at) <= op->time || !step_failed(op, a, held, &n_held) ||
        !has_next_step(op, a, n_held > 0))
        return false;
    for (size_t i = 0; i < n_held; i++)
        wf_person_apply(held[i], WF_PERSON_ON_RATE_LIMITED);
    const char *why = "the people of its step cannot be paged any more";
    if (n_held > 0)
        why = "a rate limit would hold its page past the end of the step";
    else if (wf_has_schema(op, WF_SCHEMA_7) && last_page(op, a->number, wf_channels_quiet()) &&
             !last_page(op, a->number, ~wf_channels_quiet()))
        why = "the people of its step have only email left";
    else if (has_only_chat_left(op, a))
        why = "the people of its step have only chat and email left";
    else if (providers_failed)
        why = "no provider is left for the people of its step";
    wf_alert_note(op, a, WF__PAGER_ACTION__NOBODY,
                  wf_arena_printf(op->arena, "does not wait: %s", why));
    a->m->escalates_at = wf_arena_time(op->arena, op->time);
    return true;
}

// An alert has one timer for all of its failing pages, and an older page may have set it.
static void await_newer_pages(struct wf_op *op, int64_t alert)
{
    wf_unix_ms made =
        wf_db_int(&op->s->db, 0,
                  "SELECT min(at) FROM told INDEXED BY told_alive CROSS JOIN outbox USING(page)"
                  " WHERE alert = ? AND live AND at > ?",
                  "ii", alert, op->time - WF_FAILING_MS);

    if (made != 0 && wf_has_schema(op, WF_SCHEMA_4))
        wf_due_by(op, WF_DUE_UNREACHED, wf_due_id(op, alert), made + WF_FAILING_MS);
}

void wf_deserted_unreached(struct wf_op *op, const char *number)
{
    struct wf_alert a;
    bool changed = false;

    if (!wf_alert_load(op, wf_due_number(number), &a) || a.m->state != WF__ALERT_STATE__TRIGGERED ||
        (!a.service && !a.m->escalates_at && !wf_owners_call(&a)))
        return;
    for (size_t i = 0; i < a.m->n_people; i++, op->work++) {
        Wf__PagedPerson *p = a.m->people[i];
        enum wf_pages_fate fate =
            p->unreachable ? WF_FATE_OPEN : wf_alert_fate(&op->s->db, op->arena, a.m, p, op->time);
        if (fate == WF_FATE_FAILED || (fate == WF_FATE_FAILING && !p->failing)) {
            wf_person_apply(p, fate == WF_FATE_FAILED ? WF_PERSON_ON_PAGES_GIVEN_UP
                                                      : WF_PERSON_ON_PAGES_FAILING);
            changed = true;
        }
    }
    await_newer_pages(op, a.number);
    if (end_failed_step(op, &a, changed) || changed)
        wf_alert_go_on(op, &a);
}

// --- the service --------------------------------------------------------------------------------

#define OF_SERVICE " WHERE kind = ?1 AND name = ?2"
#define MARKS      " FROM marks" OF_SERVICE

// Has those alerts look again that have seen other people. True if there are any.
static bool look_again(struct wf_op *op, const Wf__Service *s)
{
    struct wf_db *db = &op->s->db;
    uint32_t print = print_of(op, s);

    wf_db_run(db, WF_DUE_INSERT "SELECT ?4, part, ?5" MARKS " AND n >> 1 <> ?3" WF_DUE_SOONER,
              "isiii", (int64_t)WF_MARK_DESERTED, s->name, (int64_t)print + 1,
              (int64_t)WF_DUE_ALERT, op->time);
    wf_db_run(db, "UPDATE marks SET n = ?3 << 1 | (n & 1)" OF_SERVICE " AND n >> 1 <> ?3", "isi",
              (int64_t)WF_MARK_DESERTED, s->name, (int64_t)print + 1);
    return wf_due_count_rows(op) > 0;
}

// Returns an alert that still reaches nobody, and whose mark has these bits. 0: there is none.
// -1: the tick has no time left.
static int64_t first(struct wf_op *op, const char *service, int64_t bits)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;
    int64_t number;

    while ((number = wf_db_int(db, 0, "SELECT part" MARKS " AND n & ?3 = ?3 ORDER BY part", "isi",
                               (int64_t)WF_MARK_DESERTED, service, bits)) != 0) {
        bool known = wf_alert_load(op, number, &a);
        if (known && a.m->state == WF__ALERT_STATE__TRIGGERED && wf_deserted_recover(op, &a))
            wf_due_by(op, WF_DUE_ALERT, wf_due_id(op, number), op->time); // that stores it
        if (known && reaches_nobody(op, a.m))
            return number;
        wf_mark_set(db, WF_MARK_DESERTED, service, wf_due_id(op, number), 0);
        if (op->work++ >= WF_DUE_STEP)
            return -1;
    }
    return 0;
}

// Returns the alert's last page to a phone, or else its last chat message, or 0.
static int64_t loudest_page(struct wf_op *op, int64_t number)
{
    int64_t page = last_page_to_phone(op, number);

    return page != 0 ? page : last_page(op, number, ~wf_channels_quiet());
}

// Chat counted as a phone at schema 7. Before that, no channel was preferred.
static int64_t loudest_page_before_schema_8(struct wf_op *op, int64_t number)
{
    return wf_has_schema(op, WF_SCHEMA_7) ? last_page(op, number, ~wf_channels_quiet()) : 0;
}

// Returns the provider and the error of the last failed attempt of the alert's loudest page, or NULL.
static const char *last_failure(struct wf_op *op, int64_t number)
{
    struct wf_db *db = &op->s->db;
    int64_t page = wf_has_schema(op, WF_SCHEMA_8) ? loudest_page(op, number)
                                                  : loudest_page_before_schema_8(op, number);

    if (page == 0)
        page = wf_db_int(
            db, 0, "SELECT max(page) FROM told INDEXED BY told_alive WHERE alert = ? AND live", "i",
            number);
    const Wf__Page *p = wf_outbox_read(db, op->arena, page);

    for (size_t i = p && !wf_way_arrived(p) ? p->n_attempts : 0; i-- > 0;)
        if (*p->attempts[i]->detail)
            return wf_arena_printf(op->arena, "%s: %s", p->attempts[i]->provider,
                                   p->attempts[i]->detail);
    return NULL;
}

// Returns the alert's first person if they have no contact method for it, or NULL.
static const char *person_without_contact(struct wf_op *op, int64_t number)
{
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, number);
    const char *user = m && m->n_people > 0 ? m->people[0]->user : NULL;

    return user && !wf_contacts_reach(&op->s->db, op->arena, user, WF__URGENCY__HIGH) ? user : NULL;
}

static void tell_owners(struct wf_op *op, const char *key, const char *service, int64_t number,
                        bool news)
{
    const char *id = wf_alert_id(op->arena, number);
    const char *summary = wf_arena_printf(op->arena,
                                          "%s of %s is urgent and reaches nobody. See watchfire "
                                          "alert show %s, and watchfire oncall check",
                                          id, service, id);
    const Wf__MessageFacts *facts =
        WF_FACTS(.other_id = id, .user = person_without_contact(op, number),
                 .detail = last_failure(op, number));

    if (news && wf_owners_are_quiet(op, key))
        wf_owners_wake(op, key, summary, facts);
    else
        wf_owners_raise(op, key, true, summary, facts);
    wf_db_run(&op->s->db, "UPDATE marks SET n = n - ?3" OF_SERVICE " AND n & ?3", "isi",
              (int64_t)WF_MARK_DESERTED, service, (int64_t)NEWS);
    wf_due_count_rows(op);
}

// "!web" follows "web" once the alerts have looked again, so that no run of changes puts the owners off.
void wf_deserted_fall_due(struct wf_op *op, const char *id)
{
    const char *service = id + (id[0] == '!');
    const Wf__Service *s = wf_memo_service(op, service);
    const char *key = wf_arena_printf(op->arena, WF_OWNERS_DESERTED "%s", service);

    if (s && id[0] != '!' && look_again(op, s)) {
        wf_due_by(op, WF_DUE_DESERTED, wf_arena_printf(op->arena, "!%s", service),
                  op->time + LOOKED_MS);
        return;
    }
    int64_t news = first(op, service, NEWS), any = news != 0 ? news : first(op, service, 0);
    if (any != 0)
        wf_due_by(op, WF_DUE_DESERTED, service, op->time + (any > 0 ? LOOK_MS : 1));
    if (op->s->alone) // the owners are paged about the quorum
        return;
    if (any == 0)
        wf_owners_resolve(op, key,
                          wf_arena_printf(op->arena,
                                          "each alert of %s has reached somebody, or is answered",
                                          service));
    if (any > 0)
        tell_owners(op, key, service, any, news > 0);
}
