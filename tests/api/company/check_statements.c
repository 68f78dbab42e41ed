// SPDX-License-Identifier: Apache-2.0
// Guarantee C, for what an alert says about itself: why it waits, and until when. A false reason for waiting
// would also excuse the alert from guarantee A.
#include <string.h>

#include "facts.h"

static const Wf__Alert *open_alert(const char *id)
{
    EACH (a, seen.alerts, alerts)
        if (g_str_equal(a->id, id))
            return a;
    return NULL;
}

// The generator's matchers have the forms name="value" and name!="value".
static bool matches(const Wf__Alert *a, const char *matcher)
{
    g_autofree char *name = g_strndup(matcher, strcspn(matcher, "!="));
    g_autofree char *wanted = g_strdelimit(g_strdup(strchr(matcher, '=') + 1), "\"", ' ');
    const char *value = "";

    if (g_str_equal(name, "severity") && a->signal->severity == WF__ALERT_SEVERITY__CRITICAL)
        value = "critical";
    EACH (label, a->signal, labels)
        value = g_str_equal(label->name, name) ? label->value : value;
    return g_str_equal(value, g_strstrip(wanted)) != (matcher[strlen(name)] == '!');
}

static bool is_silenced_by(const Wf__Alert *a, const Wf__Silence *s)
{
    bool applies =
        (!*s->service || g_str_equal(s->service, a->service)) &&
        time_of(s->starts_at) <= seen.now && (!s->ends_at || !is_overdue(time_of(s->ends_at))) &&
        (s->n_hours == 0 || in_hours(s->hours, s->n_hours, seen.now) || near_outage(seen.now));

    EACH (matcher, s, matchers)
        applies &= matches(a, matcher);
    return applies;
}

static bool is_in_maintenance(const Wf__Hold *h, const Wf__Service *s, const Wf__Maintenance *m)
{
    bool listed = false;

    EACH (service, m, services)
        listed |= g_str_equal(service, s->name);
    if (m->n_hours == 0 && !*m->monthly)
        return listed && time_of(m->starts_at) <= seen.now &&
               time_of(m->ends_at) == time_of(h->ends_at);
    return listed && (m->n_hours == 0 || m->n_exceptions > 0 ||
                      in_hours(m->hours, m->n_hours, seen.now) || near_outage(seen.now));
}

// The sentence must name the service or the route whose wait it is.
static bool is_waiting_for(const Wf__Alert *a, const Wf__Service *s)
{
    int64_t length =
        time_of(a->hold->ends_at) - time_of(a->triggered_at) + length_of(a->waited_before, 0);
    const char *named = strrchr(a->hold->cause, ' ') + 1;
    bool found = g_str_equal(named, s->name) &&
                 ABS(length_of(s->wait_before_paging, 0) - length) <= tolerance();

    EACH (r, seen.config.routes, routes)
        found |= strstr(a->hold->cause, r->name) &&
                 ABS(length_of(r->wait_before_paging, 0) - length) <= tolerance();
    return found;
}

// An alert stands in for others only while people are paged for it, or have taken it.
static bool can_lead(const Wf__Alert *leader)
{
    return leader && !*leader->merged_into &&
           (leader->state == WF__ALERT_STATE__ACKNOWLEDGED ||
            (leader->state == WF__ALERT_STATE__TRIGGERED &&
             (leader->escalates_at || leader->urgency != WF__URGENCY__HIGH)));
}

static bool may_be_after_hours(const Wf__Alert *a, const Wf__Service *s)
{
    return s->n_support_hours > 0 && a->signal->severity > s->always_urgent_from &&
           (!in_hours(s->support_hours, s->n_support_hours, seen.now) || s->n_holidays > 0);
}

static bool is_true(const Wf__Hold *h, const Wf__Alert *a, const Wf__Service *s)
{
    const Wf__Alert *leader = open_alert(h->alert_id);

    switch (h->kind) {
    case WF__HOLD_KIND__SILENCE:
        EACH (silence, seen.config.silences, silences)
            if (g_str_equal(silence->name, h->name))
                return is_silenced_by(a, silence);
        return false;
    case WF__HOLD_KIND__MAINTENANCE:
        EACH (m, seen.config.maintenances, maintenances)
            if (g_str_equal(m->name, h->maintenance))
                return is_in_maintenance(h, s, m);
        return !*h->maintenance && time_of(s->maintenance_starts_at) <= seen.now &&
               time_of(s->maintenance_ends_at) == time_of(h->ends_at);
    case WF__HOLD_KIND__SUPPORT_HOURS:
        return may_be_after_hours(a, s) || near_outage(seen.now);
    case WF__HOLD_KIND__WAIT:
        return is_waiting_for(a, s);
    case WF__HOLD_KIND__GROUP:
        return can_lead(leader) && s->n_group_by > 0 && g_str_equal(leader->service, s->name) &&
               leader->signal->severity <= a->signal->severity;
    case WF__HOLD_KIND__DEPENDENCY:
        return true; // causes/check_causes.c judges it
    default:
        return false;
    }
}

static bool may_have_low_urgency(const Wf__Alert *a, const Wf__Service *s)
{
    Wf__AlertSeverity severity = a->signal->severity; // the worst is the least

    return a->signal->ticket || s->never_urgent || (s->urgent_from && severity > s->urgent_from) ||
           may_be_after_hours(a, s);
}

static void check_quiet(struct track *t, const Wf__Service *s)
{
    const Wf__Alert *a = t->alert;
    struct commands *commands = commands_on(t->key);
    bool settled = !near_outage(seen.now);

    if (a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__INCIDENT) // and a minute after its end
        commands->quiet_until = MAX(commands->quiet_until, seen.now + MINUTE);
    if (a->state == WF__ALERT_STATE__SILENCED && settled)
        REQUIRE(a->hold && is_true(a->hold, a, s),
                a->hold && a->hold->kind == WF__HOLD_KIND__WAIT ? "C/false-wait" : "C/false-hold",
                "%s says that it is held back by %s, until %s", t->name,
                a->hold ? a->hold->cause : "nothing",
                clock_of(a->hold ? time_of(a->hold->ends_at) : 0));
    if (a->state == WF__ALERT_STATE__TRIGGERED && a->urgency != WF__URGENCY__HIGH && settled)
        REQUIRE(may_have_low_urgency(a, s), "A/not-urgent", "%s has low urgency", t->name);
    if (a->state == WF__ALERT_STATE__ACKNOWLEDGED && a->urgency == WF__URGENCY__HIGH && !a->shadow)
        REQUIRE(!is_overdue(commands->quiet_until) || open_alert(a->merged_into) ||
                    (a->ack_hold && is_true(a->ack_hold, a, s)),
                "A/stays-acknowledged", "%s was acknowledged or snoozed only until %s", t->name,
                clock_of(commands->quiet_until));
    REQUIRE(a->state != WF__ALERT_STATE__TRIGGERED || t->was.state == a->state ||
                t->was.quiet_until <= seen.since + tolerance() || t->was.escalates_at != 0 ||
                MAX(commands->last_at, seen.changed_at) > t->was.until,
            "C/pages-early", "%s was to stay quiet until %s", t->name,
            clock_of(t->was.quiet_until));
    REQUIRE(!a->shadow || s->shadow || !settled, "A/stays-in-shadow", "the service of %s is live",
            t->name);
}

static void check_deadline(const struct track *t, const Google__Protobuf__Timestamp *at,
                           const char *what)
{
    REQUIRE(!at || !is_overdue(time_of(at)), "C/time-has-passed", "%s says that %s at %s", t->name,
            what, clock_of(time_of(at)));
}

static bool was_sent_to(const struct track *t, const Wf__Contact *c, int64_t since)
{
    const GPtrArray *attempts = attempts_for(t);

    EACH_ATTEMPT (a, attempts)
        if (g_str_equal(a->contact, c->id) && a->health == WORKING && a->created_at >= since)
            return true;
    return false;
}

// A page that would wait for over a minute takes another way, and a critical page exceeds the limit.
static void check_long_limit(const struct track *t, const Wf__PagedPerson *p)
{
    const Wf__Alert *a = t->alert;
    int64_t until = time_of(p->not_notified->until);
    int64_t latest = a->escalates_at ? time_of(a->escalates_at) : time_of(p->paged_at) + 5 * MINUTE;
    // Before the person's first rule is due, the message that waits is one of an earlier round.
    bool is_due = rules_begin(p) + first_delay_of(p->user) <= seen.now;

    EACH_WAY (c, p->user)
        REQUIRE(!is_due || until <= seen.now + MINUTE + SECOND || !wakes(c->channel) ||
                    !has_provider(c->channel, true) || limit_ends(c, false) > seen.since ||
                    was_sent_to(t, c, rules_begin(p)),
                "A/held-page-stays", "%s waits until %s, although %s is free", t->name,
                clock_of(until), c->id);
    latest = MAX(latest, rules_begin(p) + first_delay_of(p->user));
    EACH_ATTEMPT (earlier, seen.attempts)
        if (earlier->urgent && g_str_equal(earlier->user, p->user))
            latest = MAX(latest, earlier->created_at + 5 * MINUTE);
    REQUIRE(a->signal->severity != WF__ALERT_SEVERITY__CRITICAL || until <= latest + SECOND,
            "A/critical-page-waits", "%s waits for %s until %s", t->name, p->user, clock_of(until));
}

static bool has_rule_at(const Wf__PagedPerson *p, int64_t at)
{
    EACH_WAY (c, p->user)
        EACH (rule, c, rules)
            if (rule->urgency == WF__URGENCY__HIGH &&
                rules_begin(p) + length_of(rule->after, 0) == at)
                return true;
    return false;
}

// True if a provider has yet to answer about a message for the alert, which may be from the step before.
static bool is_under_way(const struct track *t, const char *user)
{
    const GPtrArray *attempts = attempts_for(t);

    EACH_ATTEMPT (a, attempts)
        if (g_str_equal(a->user, user) && a->ends_at > seen.since)
            return true;
    return false;
}

static void check_not_notified(struct track *t, const Wf__PagedPerson *p)
{
    const Wf__NotNotified *n = p->not_notified;
    const GPtrArray *attempts = attempts_for(t);
    bool reached = false, attempted = false, is_right = true;

    EACH_ATTEMPT (a, attempts)
        if (g_str_equal(a->user, p->user) && a->sent_at >= time_of(p->paged_at)) {
            attempted = true;
            reached |= a->health == WORKING && a->created_at >= time_of(p->paged_at);
        }
    if (!n) {
        REQUIRE(attempted || t->alert->state != WF__ALERT_STATE__TRIGGERED, "C/no-reason",
                "nothing was sent to %s for %s, and it gives no reason", p->user, t->name);
        return;
    }
    check_deadline(t, n->until, "a message leaves");
    if (n->reason == WF__NOT_NOTIFIED_REASON__RULE_DELAY)
        is_right = has_rule_at(p, time_of(n->until));
    else if (n->reason == WF__NOT_NOTIFIED_REASON__NO_CONTACT_METHOD)
        is_right = first_delay_of(p->user) == NEVER;
    else if (n->reason == WF__NOT_NOTIFIED_REASON__SENDING)
        is_right = attempted || is_under_way(t, p->user);
    else if (n->reason == WF__NOT_NOTIFIED_REASON__RATE_LIMIT) {
        if (t->urgent_since != 0 && !attempted) // nobody is held while a message is under way
            check_long_limit(t, p);
        is_right = is_held_without_provider(p);
        EACH_WAY (c, p->user)
            is_right |= c->channel == n->channel && limit_ends(c, true) >= time_of(n->until);
    }
    REQUIRE(!reached && (is_right || (n->reason != WF__NOT_NOTIFIED_REASON__RATE_LIMIT &&
                                      rules_begin(p) < ways_changed_for(p->user))),
            "C/false-reason", "%s says that %s is not notified for the reason %d, until %s",
            t->name, p->user, n->reason, clock_of(time_of(n->until)));
}

void check_statements(struct track *t)
{
    const Wf__Alert *a = t->alert;
    const Wf__Service *s = service_named(a->service);
    const GPtrArray *attempts = attempts_for(t);
    bool quiet = a->state == t->was.state && a->state != WF__ALERT_STATE__TRIGGERED && s;

    EACH (p, a, people)
        quiet &= !p->needed;

    check_deadline(t, a->escalates_at, "it escalates");
    check_deadline(t, a->ack_ends_at, "its acknowledgement ends");
    check_deadline(t, a->hold ? a->hold->ends_at : NULL, "its suppression ends");
    if (s)
        check_quiet(t, s);
    if (near_outage(seen.since))
        return;
    EACH (p, a, people)
        if (p->rules_done_at && !p->answer && a->urgency == WF__URGENCY__HIGH &&
            !near_outage(time_of(p->paged_at))) // a merge dates steps anew
            check_not_notified(t, p);
    EACH_ATTEMPT (attempt, attempts) {
        bool listed = false;
        if (attempt->created_at <= t->was.until)
            continue;
        EACH (p, a, people)
            listed |= g_str_equal(p->user, attempt->user);
        REQUIRE(listed && !quiet && !a->shadow, "C/unannounced-page",
                "%s was sent to %s, whom it does not page", t->name, attempt->user);
    }
}
