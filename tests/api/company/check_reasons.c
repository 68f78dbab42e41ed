// SPDX-License-Identifier: Apache-2.0
// Guarantee D: nobody is woken without a reason. A person's answer holds, and then the alert goes back to whoever has
// it. Each message follows from a notification rule or a failure, and keeps to the rate limits.
#include <string.h>

#include "facts.h"

static guint attempts_checked;

void reasons_open(void)
{
    attempts_checked = 0;
}

// --- answers ---

static const Wf__PagedPerson *person_named(const Wf__Alert *a, const char *user)
{
    EACH (p, a, people)
        if (g_str_equal(p->user, user))
            return p;
    return NULL;
}

// True if somebody has asked for pages in this period, or the alert has got worse.
static bool has_reason_to_page(const struct track *t)
{
    return MAX(commands_on(t->key)->asked_to_page_at, t->answer.worse_at) > t->was.until;
}

static bool is_on_duty(const Wf__Alert *a, const Wf__PagedPerson *p)
{
    const Wf__Policy *policy = policy_of(a);
    size_t step = (size_t)p->reason->step;
    bool on_call = p->reason->kind != WF__PAGE_REASON_KIND__ON_CALL;

    EACH (shift, seen.on_call, on_call)
        EACH (user, shift, users)
            on_call |= g_str_equal(shift->schedule, p->reason->name) && g_str_equal(user, p->user);
    if (step == 0)
        return on_call && p->reason->kind != WF__PAGE_REASON_KIND__SERVICE_RESPONDER;
    return on_call && policy && step <= policy->n_steps &&
           (members_of(policy->steps[step - 1]) & user_bit(p->user));
}

static void check_return(const struct track *t)
{
    const Wf__Alert *a = t->alert;

    EACH (p, a, people) {
        // If their step fails at once, the policy follows at once.
        bool holds = (!p->reason || is_on_duty(a, p)) && can_be_woken(p->user, false) &&
                     !(unpredictable_users() & user_bit(p->user));
        EACH_WAY (c, p->user)
            holds &= limit_ends(c, false) <= seen.since + MINUTE;
        if (holds && (t->answer.holders & user_bit(p->user)))
            REQUIRE(newly_paged(t) == t->answer.holders, "D/leaves-its-holder",
                    "%s is with %s, and has not gone back to them alone", t->name, p->user);
    }
}

static bool waits_for_hours(const Wf__Alert *a, const Wf__Service *s)
{
    return s->n_support_hours > 0 && a->signal->severity > s->always_urgent_from &&
           !a->signal->ticket && !s->never_urgent &&
           !(s->urgent_from && a->signal->severity > s->urgent_from) &&
           !in_hours(s->support_hours, s->n_support_hours, seen.since);
}

// The alert was answered, and pages again although nobody has asked for that.
static void check_expiry(const struct track *t, const Wf__Service *s)
{
    // An answer goes with the contact method that it came through.
    REQUIRE(seen.since + tolerance() >= t->answer.until || seen.ways_changed_at > t->was.until,
            "D/answer-ends-early", "%s was answered until %s", t->name, clock_of(t->answer.until));
    if (t->alert->urgency != WF__URGENCY__HIGH || had_outage_since(seen.since - 22 * SECOND))
        return;
    REQUIRE(!waits_for_hours(t->alert, s), "D/wakes-after-hours",
            "%s was answered, and pages outside its support hours", t->name);
    check_return(t);
}

// The alert was suppressed by its group, and is so no longer.
static void check_group(struct track *t)
{
    const Wf__Alert *a = t->alert;
    const struct track *leader = t->answer.leader;
    struct commands *own = commands_on(t->key);
    bool has_recovered = true;

    EACH (other, seen.alerts, alerts)
        has_recovered &= alert_name(other) != leader->name;
    if (!has_recovered || t->answer.group_until == 0 || own->answered_at > t->was.until)
        return;
    own->quiet_until = MAX(own->quiet_until, commands_on(leader->key)->quiet_until);
    t->answer.until = t->answer.group_until;
    t->answer.holders = leader->answer.holders;
    REQUIRE(a->state != WF__ALERT_STATE__TRIGGERED || t->answer.until <= seen.since + tolerance() ||
                has_reason_to_page(t) || seen.changed_at > t->was.until,
            "D/group-loses-answer", "%s pages, although its group was answered until %s", t->name,
            clock_of(t->answer.until));
}

static void remember_answer(struct track *t)
{
    const Wf__Alert *a = t->alert;
    const Wf__PagedPerson *by = person_named(a, a->acknowledged_by);

    if (a->state != WF__ALERT_STATE__ACKNOWLEDGED || a->escalates_at || *a->merged_into || !by ||
        a->shadow) {
        t->answer.until = t->answer.holders = 0;
        return;
    }
    if (time_of(by->answered_at) <= t->was.until - tolerance())
        return;
    // Low urgency has no expiry, and a step that wants everybody has several holders.
    t->answer.until = a->ack_ends_at ? time_of(a->ack_ends_at) : seen.since;
    const Wf__Policy *policy = policy_of(a);
    bool wants_everybody = !policy, is_others = false;
    for (size_t i = 0; policy && i < policy->n_steps; i++)
        wants_everybody |= policy->steps[i]->everybody;
    EACH (p, a, people) // a snooze leaves the alert with them
        is_others |= p != by && (p->answer || (p->reason && *p->reason->reassigned_by));
    bool is_theirs = (by->reason || can_be_woken(by->user, false)) &&
                     (by->answer == WF__ANSWER__ACKNOWLEDGE || !is_others);
    t->answer.holders = is_theirs && !wants_everybody ? user_bit(by->user) : 0;
}

void check_answer(struct track *t)
{
    const Wf__Alert *a = t->alert;
    const Wf__Service *s = service_named(a->service);

    // A repeat with the same severity can make a ticket urgent.
    if (a->signal->severity < t->answer.severity || (t->answer.was_ticket && !a->signal->ticket))
        t->answer.worse_at = seen.since;
    t->answer.severity = a->signal->severity;
    t->answer.was_ticket = a->signal->ticket;
    if (!s)
        return;
    if (t->answer.until != 0 && a->state == WF__ALERT_STATE__TRIGGERED && !has_reason_to_page(t))
        check_expiry(t, s);
    if (t->answer.leader && !a->hold)
        check_group(t);
    remember_answer(t);
}

void remember_group(struct track *t)
{
    const Wf__Hold *h = t->alert->hold;

    t->answer.leader = NULL;
    EACH (a, seen.alerts, alerts)
        if (h && h->kind == WF__HOLD_KIND__GROUP && g_str_equal(a->id, h->alert_id))
            t->answer.leader = track_of(a);
    t->answer.group_until = t->answer.leader ? t->answer.leader->answer.until : 0;
}

// --- messages ---

static void remember_assignments(struct track *t)
{
    EACH (p, t->alert, people) {
        int64_t *begins = t->assigned[user_index(p->user)].begins;
        if (!p->paged_at || begins[0] == rules_begin(p))
            continue;
        memmove(begins + 1, begins, (ASSIGNMENTS_KEPT - 1) * sizeof *begins);
        begins[0] = rules_begin(p);
    }
}

// True if one of the contact method's rules fell due for the alert between these times.
static bool has_rule_between(const struct track *t, const Wf__Contact *c, int64_t from,
                             int64_t until)
{
    const int64_t *begins = t->assigned[user_index(c->user)].begins;

    for (size_t i = 0; i < ASSIGNMENTS_KEPT && begins[i] != 0; i++)
        EACH (rule, c, rules) {
            int64_t due = begins[i] + length_of(rule->after, 0);
            if (rule->urgency == WF__URGENCY__HIGH && from <= due && due <= until)
                return true;
        }
    return false;
}

// True if another of the person's contact methods has failed on the alert since then, or could not take it.
static bool takes_over(const struct track *t, const struct attempt *message, int64_t since)
{
    const GPtrArray *attempts = attempts_for(t);

    EACH_ATTEMPT (a, attempts)
        if (g_str_equal(a->user, message->user) && !g_str_equal(a->contact, message->contact) &&
            a->health != WORKING && a->ends_at >= since && a->sent_at <= message->created_at)
            return true;
    EACH_WAY (c, message->user)
        if (!g_str_equal(c->id, message->contact) &&
            (!has_provider(c->channel, false) || limit_ends(c, false) > since))
            return true;
    return false;
}

// Returns since when a reason for the message may have been waiting: since the one before it.
static int64_t previous_message_at(const struct track *t, const struct attempt *message)
{
    const GPtrArray *attempts = attempts_for(t);
    int64_t at = time_of(t->alert->triggered_at);

    EACH_ATTEMPT (a, attempts)
        if (g_str_equal(a->contact, message->contact) && a->created_at < message->created_at)
            at = MAX(at, a->created_at);
    return at;
}

static void check_message(const struct track *t, const struct attempt *message)
{
    int64_t since = previous_message_at(t, message), created = message->created_at;
    bool has_reason = t->answer.worse_at >= since || ways_changed_for(message->user) >= since ||
                      t->low_urgency_until >= since || takes_over(t, message, since) ||
                      (had_outage_since(since) && created >= seen.outage_began);

    EACH_WAY (c, message->user)
        has_reason |=
            g_str_equal(c->id, message->contact) && has_rule_between(t, c, since, created);
    REQUIRE(has_reason, "D/message-without-reason",
            "%s was sent to %s of %s, although no rule was due and nothing had failed", t->name,
            message->contact, message->user);
}

void check_messages(struct track *t)
{
    const GPtrArray *attempts = attempts_for(t);

    remember_assignments(t);
    if (t->alert->urgency != WF__URGENCY__HIGH)
        return;
    EACH_ATTEMPT (a, attempts)
        if (!a->is_retry && a->urgent && wakes(a->channel) && a->created_at > t->was.until)
            check_message(t, a);
}

// --- rate limits ---

// Returns when the limits surely allow the message. Messages of other services may count for less.
static int64_t allowed_from(const struct attempt *message)
{
    const GPtrArray *list = attempts_to(message->contact);
    int64_t from = 0;
    int n = 0;
    guint earlier = 0;

    while (list->pdata[earlier] != message)
        earlier++;
    for (guint i = earlier; i-- > 0;) {
        const struct attempt *a = list->pdata[i];
        if (a->is_retry || !a->urgent || a->health != WORKING || near_outage(a->created_at))
            continue;
        from = MAX(from, a->created_at + MINUTE);
        if (a->service && a->service == message->service &&
            a->created_at > responded_at(a->user, false)) {
            n++;
            from = MAX(from, a->created_at + long_window(a->channel, n));
        }
    }
    return from;
}

// A critical alert may exceed the limits once in five minutes for each person.
static void check_limit(const struct attempt *message, int64_t *exceeded_at)
{
    int64_t from = allowed_from(message);

    if (message->created_at >= from)
        return;
    REQUIRE(message->critical && message->created_at >= *exceeded_at + 5 * MINUTE,
            "D/exceeds-rate-limit", "%s of %s got a message, although its limit lasts until %s",
            message->contact, message->user, clock_of(from));
    if (message->health == WORKING)
        *exceeded_at = message->created_at;
}

void check_rate_limits(void)
{
    static int64_t exceeded_at[USERS_MAX];

    if (attempts_checked == 0)
        memset(exceeded_at, 0, sizeof exceeded_at);
    for (; attempts_checked < seen.attempts->len; attempts_checked++) {
        const struct attempt *a = seen.attempts->pdata[attempts_checked];
        if (a->urgent && !a->is_retry && !near_outage(a->created_at))
            check_limit(a, &exceeded_at[user_index(a->user)]);
    }
}
