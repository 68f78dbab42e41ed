// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/escalation.h"

#include <string.h>

#include "domain/pager/delivery/contact.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/paging/alerts/ack_hold.h"
#include "state/paging/alerts/alert_text.h"
#include "state/paging/alerts/commanders.h"
#include "state/paging/alerts/decoys.h"
#include "state/paging/alerts/deserted.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/alerts/muster.h"
#include "state/paging/alerts/primary_step.h"
#include "state/paging/alerts/steps.h"
#include "state/paging/alerts/worsening.h"
#include "state/paging/delivery/chat.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/waiting.h"
#include "state/paging/ingest/episodes.h"
#include "state/paging/ingest/late.h"
#include "state/paging/delivery/low_urgency.h"
#include "state/paging/rules/flapping.h"
#include "state/paging/rules/leaders.h"
#include "state/paging/rules/memo.h"
#include "state/paging/rules/merging.h"
#include "state/paging/rules/service.h"
#include "state/paging/rules/silence.h"
#include "state/paging/spool/spooled.h"

enum { CALL_MS = 24 * 3600 * 1000, REASSIGNED_MS = 5 * 60 * 1000, NAMES_SHOWN = 5 };
enum { TEST_MS = 15 * 60 * 1000 };

static wf_unix_ms sooner(wf_unix_ms a, wf_unix_ms b)
{
    return a < b ? a : b;
}

static wf_unix_ms time_or_never(const Google__Protobuf__Timestamp *t)
{
    return t ? wf_timestamp_ms(t) : INT64_MAX;
}

// --- the record ---------------------------------------------------------------------------------

static Wf__PagerRecord *record(struct wf_op *op, const struct wf_alert *a, int action,
                               wf_unix_ms meant)
{
    Wf__PagerRecord *r = wf_ledger_record(op, action, meant);

    r->alert_id = a->m->id;
    r->service = a->m->service;
    r->step = a->m->step;
    wf_figures_of_alert(op, a->m, r);
    return r;
}

// Records what the pager does by itself: "ALT-4 " and the words.
static void note(struct wf_op *op, const struct wf_alert *a, int action, wf_unix_ms meant,
                 const char *words)
{
    wf_ledger_put(op, &wf_the_pager, a->number, record(op, a, action, meant),
                  wf_arena_printf(op->arena, "%s %s", a->m->id, words));
}

void wf_alert_note(struct wf_op *op, const struct wf_alert *a, int action, const char *words)
{
    note(op, a, action, 0, words);
}

// Records what somebody did, and returns the sentence: "Ada acknowledged ALT-4".
static const char *note_by(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                           int action, const char *did)
{
    const char *who = by->role == WF__ROLE__INGEST       ? "Its source"
                      : by->kind == WF__ACTOR_KIND__NODE ? "The time-out"
                                                         : wf_display_name(op, by->name);
    const char *sentence = wf_arena_printf(op->arena, "%s %s %s", who, did, a->m->id);

    wf_ledger_put(op, by, a->number, record(op, a, action, 0), sentence);
    return sentence;
}

static void note_trigger(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by)
{
    const Wf__Alert *m = a->m;
    const char *what =
        a->service
            ? wf_arena_printf(op->arena, "of %s%s is %s%s", m->service,
                              m->shadow ? " (shadow)" : "", m->count > 1 ? "now " : "",
                              wf_enum_name(&wf__alert_severity__descriptor, m->signal->severity))
            : wf_arena_printf(op->arena, "is a call by %s", m->signal->source);

    wf_ledger_put(op, by, a->number, record(op, a, WF__PAGER_ACTION__TRIGGERED, 0),
                  wf_arena_printf(op->arena, "%s %s: %s", m->id, what, m->signal->summary));
}

// --- people -------------------------------------------------------------------------------------

// Records those of the last n people who can be paged, or those who cannot. Returns their number.
static size_t note_people(struct wf_op *op, const struct wf_alert *a, size_t n, bool reached,
                          wf_unix_ms meant)
{
    Wf__PagerRecord *r =
        record(op, a, reached ? WF__PAGER_ACTION__ESCALATED : WF__PAGER_ACTION__NOBODY, meant);
    const char *names = "";

    r->users = wf_arena_calloc(op->arena, n, sizeof *r->users);
    for (size_t i = a->m->n_people - n; i < a->m->n_people; i++) {
        const Wf__PagedPerson *p = a->m->people[i];
        if (p->unreachable == reached)
            continue;
        r->users[r->n_users++] = p->user;
        if (r->n_users <= NAMES_SHOWN)
            names = wf_arena_printf(op->arena, "%s%s%s (%s)", names, r->n_users > 1 ? ", " : "",
                                    p->user, p->why);
    }
    if (r->n_users > NAMES_SHOWN)
        names = wf_arena_printf(op->arena, "%s and %zu more", names, r->n_users - NAMES_SHOWN);
    if (r->n_users > 0)
        wf_ledger_put(
            op, &wf_the_pager, a->number, r,
            reached ? wf_arena_printf(op->arena, "%s %s to %s", a->m->id,
                                      a->m->shadow ? "would come" : "comes", names)
                    : wf_arena_printf(op->arena, "%s cannot reach %s: no contact for %s urgency",
                                      a->m->id, names,
                                      a->m->urgency == WF__URGENCY__LOW ? "low" : "high"));
    return r->n_users;
}

size_t wf_alert_come_to(struct wf_op *op, struct wf_alert *a, const struct wf_chosen *c,
                        bool needed, wf_unix_ms meant)
{
    for (size_t i = 0; i < c->n; i++) {
        const struct wf_memo_contacts *own = wf_contacts_for_alert(op, a->m, c->user[i]);
        Wf__PagedPerson *p = wf_alert_add_person(op, a->m, c->user[i]);
        p->why = c->why[i];
        p->paged_at = wf_arena_time(op->arena, meant);
        p->rules_done_at = a->m->shadow ? NULL : wf_arena_time(op->arena, meant - 1);
        p->unreachable = !wf_contacts_have_rule(own->all, own->n, a->m->urgency);
        p->needed = needed && !p->unreachable;
        p->pending = !a->m->shadow && !p->unreachable;
        wf_alert_follows(op, a, p->user);
    }
    if (c->lacks)
        note(op, a, WF__PAGER_ACTION__NOBODY, meant,
             a->service ? wf_arena_printf(op->arena, "at step %u: %s", a->m->step, c->lacks)
                        : wf_arena_printf(op->arena, "lacks somebody: %s", c->lacks));
    if (!a->m->shadow)
        wf_chat_paged(op, a, c);
    note_people(op, a, c->n, false, meant);
    return note_people(op, a, c->n, true, meant);
}

// True if a change of rules or contacts has taken away all that were to page the person first.
static bool lost_first_page(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p,
                            const struct wf_memo_contacts *own)
{
    for (size_t i = 0; p->pending && i < own->n; i++)
        if (wf_contact_next(own->all[i], a->m->urgency, wf_timestamp_ms(p->paged_at),
                            wf_timestamp_ms(p->rules_done_at), op->time) != INT64_MAX)
            return false;
    return p->pending && !p->unreachable && !p->earlier;
}

// Fires the person's rules that are due. Returns when the next one is.
static wf_unix_ms follow_rules(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p)
{
    wf_unix_ms paged = wf_timestamp_ms(p->paged_at), done = wf_timestamp_ms(p->rules_done_at);
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const struct wf_memo_contacts *own = wf_contacts_for_alert(op, a->m, p->user);
    wf_unix_ms next = INT64_MAX;

    if (!p->unreachable && !wf_contacts_have_rule(own->all, own->n, a->m->urgency))
        wf_deserted_lose(op, a, p);
    if (lost_first_page(op, a, p, own))
        done = paged - 1;
    for (size_t i = 0; i < own->n; i++) {
        const Wf__Contact *c = own->all[i];
        // At the first look every rule counts, however late the step is taken.
        wf_unix_ms at = wf_contact_next(c, a->m->urgency, paged, done, done < paged ? 0 : op->time);
        if (at <= op->time) {
            wf_waiting_add(op, c, a, p->why, at);
            p->unreachable = p->earlier = p->pending = false;
        }
        next = sooner(next, wf_contact_next(c, a->m->urgency, paged, op->time, op->time));
    }
    wf_arena_back(op->arena, mark);
    p->rules_done_at = wf_arena_time(op->arena, op->time);
    return next;
}

static wf_unix_ms follow_people(struct wf_op *op, const struct wf_alert *a)
{
    wf_unix_ms next = INT64_MAX;

    for (size_t i = 0; i < a->m->n_people; i++)
        if (a->m->people[i]->rules_done_at)
            next = sooner(next, follow_rules(op, a, a->m->people[i]));
    return next;
}

// Stops paging everybody who is not needed. True if that is everybody.
static bool quieten(struct wf_op *op, const struct wf_alert *a)
{
    bool all = true;

    for (size_t i = 0; i < a->m->n_people; i++)
        all = all && !a->m->people[i]->needed;
    for (size_t i = 0; i < a->m->n_people; i++) {
        Wf__PagedPerson *p = a->m->people[i];
        if (p->needed || !p->rules_done_at)
            continue;
        p->rules_done_at = NULL;
        if (!all)
            wf_waiting_drop(op, a, p->user);
    }
    if (all)
        wf_waiting_drop(op, a, NULL);
    return all;
}

static void need_nobody(Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_people; i++)
        m->people[i]->needed = false;
}

// --- steps --------------------------------------------------------------------------------------

// Takes the step that is due, and those behind it until one reaches somebody.
static void take_step(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy)
{
    Wf__Alert *m = a->m;
    wf_unix_ms meant = wf_timestamp_ms(m->escalates_at);

    if (m->acknowledged_by[0] != '\0')
        wf_waiting_drop_updates(op, a);
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->acknowledged_by = m->merged_into = "";
    m->escalates_at = m->ack_ends_at = NULL;
    need_nobody(m);
    struct wf_chosen admins = {0};
    if (policy->n_steps == 0 && wf_deserted_unroutable(op, a, &admins)) {
        wf_alert_come_to(op, a, &admins, false, meant);
        return;
    }
    if (policy->n_steps == 0) {
        note(op, a, WF__PAGER_ACTION__NOBODY, meant,
             policy->name[0] != '\0' ? "pages nobody: its policy has no steps"
                                     : "pages nobody: its service has no policy");
        return;
    }
    wf_steps_advance(op, a, policy, meant);
    if (m->signal->test)
        m->escalates_at = NULL;
}

// Makes the first step due at that time.
static void begin(struct wf_op *op, struct wf_alert *a, wf_unix_ms at)
{
    Wf__Alert *m = a->m;

    m->state = WF__ALERT_STATE__TRIGGERED;
    m->escalates_at = wf_arena_time(op->arena, at);
    m->ack_ends_at = NULL;
    m->merged_into = "";
    m->step = m->round = 0;
    for (size_t i = 0; i < m->n_people; i++)
        m->people[i]->earlier = true;
}

static void begin_again(struct wf_op *op, struct wf_alert *a, wf_unix_ms at, const char *why)
{
    begin(op, a, at);
    wf_deserted_forget(op, a);
    note(op, a, WF__PAGER_ACTION__REOPENED, at,
         wf_arena_printf(op->arena, "is at its first step: %s", why));
}

// The alert has a hold. was: the hold that it had before, or NULL.
static void suppress(struct wf_op *op, struct wf_alert *a, const Wf__Hold *was)
{
    Wf__Alert *m = a->m;

    m->state = WF__ALERT_STATE__SILENCED;
    m->acknowledged_by = "";
    m->escalates_at = m->ack_ends_at = NULL;
    m->step = m->round = 0;
    need_nobody(m);
    if (!was && m->n_people > 0)
        quieten(op, a);
    if (!was)
        wf_merging_end(op, m);
}

void wf_alert_restart(struct wf_op *op, struct wf_alert *a, wf_unix_ms at, const char *why)
{
    begin_again(op, a, at, why);
    if (!a->m->hold && (a->m->hold = wf_holds_restart(op, a)))
        suppress(op, a, NULL);
}

// Nobody has heard of the alert yet, unless they have acknowledged it.
static void leave_shadow(struct wf_op *op, struct wf_alert *a)
{
    a->m->shadow = false;
    a->m->n_people = 0;
    a->m->step = 0;
    if (a->m->merged_into[0] != '\0')
        wf_due_set(op, WF_DUE_MERGED, a->m->id, op->time);
    if (a->m->state == WF__ALERT_STATE__TRIGGERED || a->m->escalates_at)
        begin_again(op, a, op->time, "its service has gone live");
}

// Gives an alert the urgency of this hour, and returns when that rises. Only one that is held back
// becomes less urgent.
static wf_unix_ms follow_hours(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    wf_unix_ms rises;

    if ((m->state == WF__ALERT_STATE__ACKNOWLEDGED && time_or_never(m->escalates_at) > op->time) ||
        (m->urgency == WF__URGENCY__HIGH && !wf_suppression(op, m)))
        return INT64_MAX;
    Wf__Urgency was = m->urgency;
    m->urgency = wf_holds_urgency(op, a->service, m->signal, op->time, &rises);
    if (m->urgency > was)
        note(op, a, WF__PAGER_ACTION__SUPPRESSED, 0, wf_service_why_low(op->arena, rises));
    else if (m->urgency < was && !m->hold)
        wf_alert_restart(op, a, op->time,
                         a->service->n_support_hours > 0 ? "it is urgent in the support hours"
                                                         : "it is urgent now");
    return rises;
}

// True if nobody is paged for the alert yet. For one in a group, the first one pages.
static bool is_unheard(const Wf__Alert *m)
{
    return m->hold && m->hold->kind != WF__HOLD_KIND__GROUP && !wf_stays_in_primary(m->hold);
}

// Holds an alert back or lets it go, and returns when the hold ends.
static wf_unix_ms follow_holds(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    const Wf__Hold *was = m->hold, *suppression = wf_suppression(op, m);

    if (is_unheard(m))
        m->held_at = wf_arena_time(op->arena, op->time);
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED && time_or_never(m->escalates_at) > op->time)
        return INT64_MAX;
    if (!(m->hold = wf_holds_find(op, a))) {
        if (was) {
            m->held_at = wf_arena_time(op->arena, op->time);
            begin_again(op, a, op->time,
                        wf_arena_printf(op->arena, "%s holds it back no longer", was->cause));
        }
        return INT64_MAX;
    }
    suppress(op, a, wf_at_primary_step(op, m) ? m->hold : suppression);
    return time_or_never(m->hold->ends_at);
}

// Somebody wants the alert to page, whatever holds it back.
static void overrule_holds(struct wf_op *op, Wf__Alert *m)
{
    m->escalated_seq = op->s->meta.last_seq;
    wf_episode_wants(op, m, wf_taken(op));
    if (m->hold)
        m->held_at = wf_arena_time(op->arena, op->time);
    m->hold = NULL;
}

// Returns when its urgency or its hold changes.
static wf_unix_ms follow_policy(struct wf_op *op, struct wf_alert *a)
{
    const struct wf_memo_policy *kept = wf_memo_policy(op, a->service);
    const Wf__Policy *policy = kept->m;
    Wf__Alert *m = a->m;

    if (m->shadow && !a->service->shadow)
        leave_shadow(op, a);
    wf_unix_ms extended = wf_ack_hold_follow(op, a);
    if (time_or_never(m->ack_ends_at) <= op->time)
        begin_again(op, a, wf_timestamp_ms(m->ack_ends_at), "its acknowledgement has ended");
    else if (a->print != 0 && a->print != kept->print &&
             (m->state == WF__ALERT_STATE__TRIGGERED || m->escalates_at))
        begin_again(op, a, op->time, "its policy has changed");
    wf_unix_ms rises = follow_hours(op, a);
    wf_unix_ms held = follow_holds(op, a);
    if (time_or_never(m->escalates_at) <= op->time) {
        a->print = kept->print;
        take_step(op, a, m->shadow ? wf_policy_in_shadow(op->arena, policy) : policy);
    }
    return sooner(extended, sooner(rises, held));
}

// Gives a call of the commander to the next one, if it is time.
static void follow_commanders(struct wf_op *op, struct wf_alert *a)
{
    wf_unix_ms meant = time_or_never(a->m->escalates_at);

    if (meant > op->time)
        return;
    struct wf_chosen c = {0};
    if (wf_commander_next(op, a, &c))
        wf_alert_come_to(op, a, &c, false, meant);
}

// Pages those whom a deserted alert can reach by now. Returns when to look again.
static wf_unix_ms follow_deserted(struct wf_op *op, struct wf_alert *a)
{
    struct wf_chosen c = {0};
    wf_unix_ms again = wf_deserted_look(op, a, &c);

    if (c.n == 0)
        return again;
    wf_alert_come_to(op, a, &c,
                     !a->service ||
                         wf_memo_policy(op, a->service)->m->steps[a->m->step - 1]->everybody,
                     op->time);
    return sooner(again, follow_people(op, a));
}

// Returns when the alert is resolved because nothing has been heard of it, or because it is a test.
static wf_unix_ms end_of(const struct wf_alert *a)
{
    if (a->m->signal->test)
        return a->m->acknowledged_at ? wf_timestamp_ms(a->m->acknowledged_at)
                                     : wf_timestamp_ms(a->m->triggered_at) + TEST_MS;
    if (a->m->leased || (a->service && !a->service->idle_timeout) ||
        (a->m->state == WF__ALERT_STATE__SILENCED && is_unheard(a->m)))
        return INT64_MAX;
    wf_unix_ms heard = wf_timestamp_ms(a->m->repeated_at), held = wf_timestamp_ms(a->m->held_at);
    return (heard > held ? heard : held) +
           (a->service ? wf_duration_ms(a->service->idle_timeout) : CALL_MS);
}

// Does what is due for an open alert, and stores it.
static void go_on(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;

    wf_deserted_recover(op, a);
    wf_unix_ms due = a->service ? follow_policy(op, a) : INT64_MAX;
    if (!a->service)
        follow_commanders(op, a);
    else
        wf_commander_call_follow(op, a);
    due = sooner(due, follow_people(op, a));
    if (wf_deserted(op, a))
        due = sooner(due, follow_deserted(op, a));
    due = sooner(due, sooner(time_or_never(m->escalates_at), time_or_never(m->ack_ends_at)));
    wf_alert_store(op, a, sooner(due, end_of(a)));
}

// True if it pages.
static bool fire_anew(struct wf_op *op, struct wf_alert *a, wf_unix_ms at)
{
    Wf__Alert *m = a->m;
    bool acknowledged = m->state == WF__ALERT_STATE__ACKNOWLEDGED;

    wf_episode_wants(op, m, sooner(at, wf_timestamp_ms(m->repeated_at)));
    if (!a->service || m->escalates_at || (m->hold && !acknowledged) ||
        wf_is_since(op, m->acknowledged_at, at))
        return false;
    for (size_t i = 0; i < m->n_people; i++)
        if (wf_is_since(op, acknowledged ? m->people[i]->answered_at : m->people[i]->paged_at, at))
            return false;
    m->no_action = false;
    m->held_at = wf_arena_time(op->arena, op->time);
    wf_unix_ms last = wf_timestamp_ms(m->repeated_at);
    wf_alert_restart(op, a, at > last ? at : last, "it was over, and has fired anew");
    return true;
}

Wf__Alert *wf_alert_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                           const Wf__Signal *s)
{
    return wf_alert_signal_to(op, by, service, s, wf_alert_open(&op->s->db, service->name, s->key));
}

Wf__Alert *wf_alert_signal_to(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                              const Wf__Signal *given, int64_t number)
{
    Wf__Signal *s = wf_alert_fit(op, given);
    wf_unix_ms rises, anew;
    Wf__Urgency urgency = wf_holds_urgency(op, service, s, wf_when(op), &rises);
    struct wf_alert a;
    bool known = wf_alert_load(op, number, &a);

    if (!known)
        wf_alert_new(op, service->name, service, s, &a);
    a.m->leased |= !known && by == op->leasing;
    a.service = wf_service_with_policy(&op->s->db, op->arena, service, a.m->policy);
    a.m->count += known;
    wf_unix_ms fired = wf_taken(op);
    if (known && end_of(&a) <= fired) // the tick of its time-out is still to come
        wf_episode_over(op, a.m, end_of(&a), end_of(&a));
    if ((!op->spooled && fired == op->time) || fired > wf_timestamp_ms(a.m->repeated_at))
        a.m->repeated_at = wf_arena_time(op->arena, fired);
    wf_spooled_names(op, a.number);
    // Whatever is no ticket is worse than any ticket, so that none can be planted to keep a page back.
    bool worse =
        s->ticket == a.m->signal->ticket ? s->severity < a.m->signal->severity : !s->ticket;
    bool begins = !known || a.m->doubted || (urgency < a.m->urgency && worse);
    bool worsens = worse && !a.m->doubted; // a doubted alert begins anew in any case
    bool replaces = begins || worse || wf_silence_misses(op, &a, s);
    wf_alert_keep_redacted(a.m, s, replaces && !worse);
    wf_decoy_fired(op, &a, by, s, replaces);
    if (begins) {
        a.m->urgency = known && a.m->urgency < urgency ? a.m->urgency : urgency;
        begin(op, &a, wf_when(op));
        if (op->spooled) // it has not been idle there
            a.m->held_at = wf_arena_time(op->arena, op->time);
    }
    if (replaces) {
        a.m->signal = s;
        a.m->latest = NULL;
        note_trigger(op, &a, by);
        wf_alert_log_cuts(op, &a);
    } else {
        wf_alert_text_update(op, &a, by, given);
    }
    if (worsens)
        wf_alert_worsened(op, &a, begins);
    if (!known && rises != INT64_MAX)
        note(op, &a, WF__PAGER_ACTION__SUPPRESSED, 0, wf_service_why_low(op->arena, rises));
    if (!known)
        wf_flapping_opened(op, &a);
    if (!known && op->spooled)
        wf_episode_opened(op, a.m);
    else if (known && (anew = wf_episode_take(op, a.m)))
        fire_anew(op, &a, anew);
    wf_alert_go_on(op, &a);
    return a.m;
}

void wf_alert_fire_anew(struct wf_op *op, struct wf_alert *a, wf_unix_ms at)
{
    if (fire_anew(op, a, at))
        wf_alert_go_on(op, a);
}

void wf_alert_call(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                   const struct wf_chosen *c)
{
    note_trigger(op, a, by);
    wf_spooled_names(op, a->number);
    wf_alert_come_to(op, a, c, !a->m->escalates_at, wf_when(op));
    go_on(op, a);
}

// --- answers ------------------------------------------------------------------------------------

// Resolves the alert. The sentence that says so is on the record.
static void finish(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const char *sentence)
{
    Wf__Alert *m = a->m;

    m->state = WF__ALERT_STATE__RESOLVED;
    m->resolved_by = by->name;
    m->resolved_at = wf_arena_time(op->arena, wf_quieted_at(op, m));
    m->escalates_at = m->ack_ends_at = NULL;
    need_nobody(m);
    quieten(op, a);
    if (a->service || by != &wf_the_pager)
        wf_waiting_update(op, a, by, sentence);
    wf_alert_store(op, a, INT64_MAX);
    wf_episode_forget(op, m);
    wf_merging_end(op, m);
    if (m->commander_call_id[0] != '\0')
        wf_muster_dismiss(op, wf_alert_number(m->commander_call_id), by, sentence);
}

static void resolve(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by)
{
    if (by->kind == WF__ACTOR_KIND__USER)
        wf_decoy_resolving(op, a);
    if (a->service && by != &wf_the_pager)
        wf_episode_resolved(op, a->m->signal->key);
    finish(op, a, by, note_by(op, a, by, WF__PAGER_ACTION__RESOLVED, "resolved"));
}

// Stops paging one person. p may be NULL.
static void let_go(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p)
{
    if (p) {
        p->rules_done_at = NULL;
        wf_waiting_drop(op, a, p->user);
    }
}

static void acknowledge(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                        int64_t snooze_ms)
{
    static const char *const words[2][2] = {{"is coming for", "comes later for"},
                                            {"acknowledged", "snoozed"}};
    Wf__Alert *m = a->m;
    const char *sentence = note_by(op, a, by, WF__PAGER_ACTION__ACKNOWLEDGED,
                                   words[a->service != NULL][snooze_ms > 0]);

    if (!a->service && m->escalates_at && snooze_ms > 0) { // a commander is needed now
        let_go(op, a, wf_alert_person(m, by->name));
        return;
    }
    m->state = WF__ALERT_STATE__ACKNOWLEDGED;
    m->acknowledged_by = by->name;
    if (!m->acknowledged_at)
        m->acknowledged_at = wf_arena_time(op->arena, wf_quieted_at(op, m));
    if (quieten(op, a))
        m->escalates_at = NULL;
    if (m->drill)
        op->s->hooks->drill_acknowledged(op, a);
    if (!a->service)
        return;
    if (!m->shadow)
        wf_five_minutes_begin(op, a);
    m->snoozed = snooze_ms > 0 && wf_has_schema(op, WF_SCHEMA_4);
    m->ack_ends_at = wf_arena_time(
        op->arena, wf_when(op) + (snooze_ms > 0 ? snooze_ms : wf_service_ack_ms(a->service)));
    if (m->urgency == WF__URGENCY__LOW &&
        snooze_ms == 0) // it is not worth a reminder each half hour
        m->ack_ends_at = NULL;
    wf_waiting_update(op, a, by, sentence);
}

static void pass_on(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, Wf__PagedPerson *p)
{
    note_by(op, a, by, WF__PAGER_ACTION__DECLINED, a->service ? "escalated" : "cannot come for");
    overrule_holds(op, a->m);
    let_go(op, a, p);
    if (p && a->service && wf_has_schema(op, WF_SCHEMA_4)) {
        a->escalated_by = p->user;
        p->earlier = false; // otherwise an undeliverable alert would return to them at once
    }
    if (a->service || a->m->escalates_at)
        a->m->escalates_at = wf_arena_time(op->arena, wf_when(op));
}

bool wf_alert_answer(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, Wf__Answer answer,
                     int64_t snooze_ms)
{
    Wf__Alert *m = a->m;
    bool person = by->kind == WF__ACTOR_KIND__USER;
    Wf__PagedPerson *p = person ? wf_alert_person(m, by->name) : NULL;
    bool counts = (p && p->needed) || (person && wf_acknowledged_in_primary(op, m));
    bool stands = m->state == WF__ALERT_STATE__ACKNOWLEDGED && !counts;
    bool said = a->service ? answer == WF__ANSWER__ACKNOWLEDGE && stands : p && p->answer == answer;

    if (m->state == WF__ALERT_STATE__RESOLVED || said)
        return false;
    if (wf_answer_outdated(op, m, by, answer)) {
        if (answer == WF__ANSWER__RESOLVE)
            wf_alert_fire_anew(op, a, wf_timestamp_ms(m->repeated_at));
        return false;
    }
    if (a->service && answer != WF__ANSWER__ESCALATE && (person || op->spooled) &&
        wf_said_before(op, m)) {
        note_by(op, a, by, WF__PAGER_ACTION__ACKNOWLEDGED, "acknowledged an earlier firing of");
        return false;
    }
    if (answer != WF__ANSWER__ESCALATE && answer != WF__ANSWER__RESOLVE &&
        wf_answer_overtaken(op, m, by->name)) {
        note_by(op, a, by, WF__PAGER_ACTION__ACKNOWLEDGED, "came too late to acknowledge");
        return false;
    }
    if (person && !p && m->n_people < wf_alert_people_max(op->s->schema))
        p = wf_alert_add_person(op, m, by->name);
    if (p) {
        p->answer = answer;
        p->answered_at = wf_arena_time(op->arena, wf_quieted_at(op, m));
        p->needed = p->relieved = false;
    }
    if (answer == WF__ANSWER__RESOLVE) {
        resolve(op, a, by);
        return true;
    }
    if (answer == WF__ANSWER__ESCALATE)
        pass_on(op, a, by, p);
    else if (answer == WF__ANSWER__SNOOZE)
        acknowledge(op, a, by, snooze_ms > 0 ? snooze_ms : WF_SNOOZE_S * 1000);
    else
        acknowledge(op, a, by, 0);
    go_on(op, a);
    return true;
}

// --- for other rules ----------------------------------------------------------------------------

void wf_alert_say(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, int action,
                  const char *sentence)
{
    wf_ledger_put(op, by, a->number, record(op, a, action, 0), sentence);
}

void wf_alert_hush(struct wf_op *op, struct wf_alert *a)
{
    a->m->escalates_at = a->m->ack_ends_at = NULL;
    need_nobody(a->m);
    quieten(op, a);
}

void wf_alert_go_on(struct wf_op *op, struct wf_alert *a)
{
    if (op->defer_until) {
        wf_unix_ms due = wf_due_at(&op->s->db, WF_DUE_ALERT, wf_due_id(op, a->number));
        wf_alert_store(op, a, due ? sooner(due, op->defer_until) : op->defer_until);
    } else if (op->s->people < WF_ENTRY_PEOPLE) {
        go_on(op, a);
    } else {
        wf_alert_store(op, a, op->time);
    }
}

void wf_alert_rewind(struct wf_op *op, struct wf_alert *a, const char *why)
{
    begin_again(op, a, op->time, why);
}

void wf_alert_begin_again(struct wf_op *op, struct wf_alert *a, const char *why, bool at_once)
{
    if (at_once)
        wf_alert_rewind(op, a, why);
    else
        wf_alert_restart(op, a, op->time, why);
    go_on(op, a);
}

void wf_alert_insist(struct wf_op *op, struct wf_alert *a)
{
    overrule_holds(op, a->m);
    if (a->m->state == WF__ALERT_STATE__SILENCED)
        begin_again(op, a, op->time, "an incident needs its people");
    wf_alert_go_on(op, a);
}

void wf_alert_end(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const char *why)
{
    const char *sentence = wf_arena_printf(op->arena, "%s is over (%s)", a->m->id, why);

    wf_alert_say(op, a, by, WF__PAGER_ACTION__RESOLVED, sentence);
    finish(op, a, by, sentence);
}

void wf_alert_give(struct wf_op *op, struct wf_alert *a, const struct wf_chosen *c)
{
    Wf__Alert *m = a->m;

    note_by(op, a, op->actor, WF__PAGER_ACTION__REASSIGNED, "reassigned");
    for (size_t i = 0; i < m->n_people; i++)
        m->people[i]->relieved = true;
    overrule_holds(op, m);
    wf_alert_hush(op, a);
    wf_waiting_drop_updates(op, a);
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->acknowledged_by = m->merged_into = "";
    if (m->urgency == WF__URGENCY__HIGH)
        m->escalates_at = wf_arena_time(op->arena, op->time + REASSIGNED_MS);
    int64_t print = wf_memo_policy(op, a->service)->print;
    if (a->print != print) // the policy has changed meanwhile: its first step is the next
        m->step = m->round = 0;
    a->print = print;
    wf_alert_come_to(op, a, c, false, op->time);
    go_on(op, a);
}

// --- what falls due -----------------------------------------------------------------------------

void wf_alert_fall_due(struct wf_op *op, const char *number)
{
    struct wf_alert a;

    if (!wf_alert_load(op, wf_due_number(number), &a) || a.m->state == WF__ALERT_STATE__RESOLVED)
        return;
    wf_unix_ms end = end_of(&a);
    if (a.m->signal->test && end <= op->time) {
        wf_alert_end(op, &a, &wf_the_pager, "it was a test");
        return;
    }
    // A late time-out counts anew: no source was heard meanwhile, or the clocks have jumped.
    if (a.service && end <= op->time && op->time - sooner(end, op->due_at) > WF_LATE_MS) {
        a.m->held_at = wf_arena_time(op->arena, op->time);
        // If it was over after all, the next firing must page.
        wf_episode_over(op, a.m, end, op->time);
    }
    if (wf_leaders_resolve_along(op, &a))
        return;
    wf_decoy_look(op, &a);
    if (end_of(&a) <= op->time)
        resolve(op, &a, &wf_the_pager);
    else
        go_on(op, &a);
}
