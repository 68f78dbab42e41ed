// SPDX-License-Identifier: Apache-2.0
// Guarantee A: an urgent alert that nothing suppresses wakes somebody.
// Guarantee B: what wakes nobody never delays what does.
#include "facts.h"

// During an outage, a page of an earlier step or of another server may count for the step.
static int64_t pages_count_from(const Wf__PagedPerson *p)
{
    int64_t paged = rules_begin(p);

    return near_outage(paged) ? outage_around(paged) : paged;
}

// --- one person ---

// True if only the limits of urgent pages hold a message that is due.
static void require_limit(struct track *t, const Wf__Contact *c, int64_t due, const char *kind)
{
    int64_t ends = limit_ends(c, false);

    t->limited |= ends > due;
    if (is_overdue(MAX(due, ends)))
        violate(
            limit_ends(c, true) > seen.now - tolerance() ? "B/urgent-page-waits" : kind,
            "%s has not been sent to %s of %s. It was due at %s, and urgent pages hold it until %s",
            t->name, c->id, c->user, clock_of(due), clock_of(ends));
}

// Each urgent rule sends a message.
static void check_rules(struct track *t, const Wf__PagedPerson *p)
{
    const GPtrArray *attempts = attempts_for(t);

    EACH_WAY (c, p->user)
        EACH (rule, c, rules) {
            int64_t due = rules_begin(p) + length_of(rule->after, 0);
            bool sent = false;
            if (rule->urgency != WF__URGENCY__HIGH || due > seen.now || due < way_changed_at(c) ||
                !has_provider(c->channel, false))
                continue;
            EACH_ATTEMPT (a, attempts)
                sent |= g_str_equal(a->contact, c->id) &&
                        a->sent_at >= (near_outage(due) ? pages_count_from(p) : due);
            if (!sent)
                require_limit(t, c, due, "A/rule-sends-nothing");
        }
}

struct failures {
    int64_t first_round_ends; // retries through the same provider and server do not count
    int64_t gives_up_at;      // NEVER: nothing was sent
};

// c NULL: of all the person's contact methods.
static struct failures failures_of(const struct track *t, const Wf__PagedPerson *p,
                                   const Wf__Contact *c)
{
    const GPtrArray *attempts = attempts_for(t);
    g_autoptr(GHashTable) tried = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct failures f = {0};
    int64_t paged = time_of(p->paged_at);
    int64_t first_due = near_outage(paged)
                            ? pages_count_from(p)
                            : MAX(paged, pages_count_from(p) + first_delay_of(p->user));

    EACH_ATTEMPT (a, attempts) {
        if (a->created_at < first_due || a->health == WORKING ||
            !(c ? g_str_equal(a->contact, c->id) : g_str_equal(a->user, p->user)))
            continue;
        // After a timeout another server tries, and a lone server does that itself.
        int64_t second_try = a->health == HANGING ? a->ends_at - a->sent_at : 0;
        if (g_hash_table_add(tried, g_strconcat(a->message, a->provider, a->node, NULL)))
            f.first_round_ends = MAX(f.first_round_ends, a->ends_at + second_try);
        f.gives_up_at = MAX(
            f.gives_up_at, a->health >= UNREACHABLE ? f.first_round_ends + 2 * MINUTE : a->ends_at);
    }
    f.gives_up_at = f.gives_up_at != 0 ? f.gives_up_at : NEVER;
    return f;
}

// A failed message goes to the next provider, and then to the next contact method.
static void check_failover(struct track *t, const Wf__PagedPerson *p)
{
    int64_t failed = failures_of(t, p, NULL).first_round_ends;
    const Wf__Contact *working = NULL;
    bool waking_failed = false;

    if (has_reached(t, user_bit(p->user), pages_count_from(p), false))
        return;
    EACH_WAY (c, p->user) {
        int64_t due = rules_begin(p) + first_delay(c);
        bool impossible = !has_provider(c->channel, false) && due <= seen.now;
        waking_failed |=
            wakes(c->channel) && (impossible || failures_of(t, p, c).gives_up_at != NEVER);
        failed = MAX(failed, impossible ? MAX(due, limit_ends(c, false)) : 0);
        // A failure is not passed on again to a contact method that has only worked since.
        if (wakes(c->channel) && has_provider(c->channel, true) &&
            way_changed_at(c) <= rules_begin(p) &&
            (!working || limit_ends(c, false) > limit_ends(working, false)))
            working = c;
    }
    if (is_held_without_provider(p))
        failed = MAX(failed, time_of(p->not_notified->until));
    if (waking_failed && working)
        require_limit(t, working, MAX(failed, rules_begin(p)), "A/no-failover");
}

// A message that may still succeed is retried, with pauses of three minutes at most.
static void check_retry(const struct track *t, const Wf__PagedPerson *p)
{
    const GPtrArray *attempts = attempts_for(t);
    const struct attempt *last = NULL;
    int n = 0;

    EACH_ATTEMPT (a, attempts)
        if (g_str_equal(a->user, p->user) && a->created_at >= time_of(p->paged_at) && ++n)
            last = a;
    REQUIRE(!last || last->health < UNREACHABLE || n > 20 || !can_be_woken(p->user, false) ||
                has_reached(t, user_bit(p->user), time_of(p->paged_at), false) ||
                !has_provider(last->channel, true) ||
                !is_overdue(MAX(last->ends_at, seen.changed_at) + 200 * SECOND),
            "A/no-retry", "the message to %s for %s was last tried at %s", p->user, t->name,
            clock_of(last->sent_at));
}

static bool may_be_retried(const struct attempt *a)
{
    return a->health == UNREACHABLE || a->health == BUSY;
}

// The pauses of an urgent message double from two seconds. Only other urgent messages may lengthen them.
static void check_pause(const struct track *t, const struct attempt *retry)
{
    const struct attempt *before = NULL;
    int64_t longest = SECOND;

    EACH_ATTEMPT (a, seen.attempts) {
        if (a->message != retry->message) {
            if (a->urgent && a->health >= UNREACHABLE && a->ends_at > retry->sent_at - 4 * MINUTE)
                return;
            continue;
        }
        if (before && !may_be_retried(before))
            return;
        if (before && a->sent_at > before->ends_at)
            longest = MIN(2 * longest, 3 * MINUTE);
        if (a == retry)
            break;
        before = a;
    }
    REQUIRE(!before || retry->sent_at - before->ends_at <= longest + SECOND / 2, "B/retry-waits",
            "the message to %s for %s failed at %s, and was retried only at %s", retry->user,
            t->name, clock_of(before->ends_at), clock_of(retry->sent_at));
}

static void check_pauses(const struct track *t)
{
    const GPtrArray *attempts = attempts_for(t);

    EACH_ATTEMPT (a, attempts)
        if (a->urgent && a->sent_at > MAX(t->was.until, a->created_at) &&
            a->created_at > seen.ways_changed_at && !had_outage_since(a->created_at))
            check_pause(t, a);
}

// Returns when every way of waking the person has failed; NEVER: one has not.
static int64_t person_fails_at(const struct track *t, const Wf__PagedPerson *p, bool email_counts)
{
    int64_t paged = rules_begin(p), first = first_delay_of(p->user);
    int64_t fails = first == NEVER ? paged : paged + first;
    bool fails_over = failures_of(t, p, NULL).gives_up_at != NEVER;

    if (has_reached(t, user_bit(p->user), pages_count_from(p), email_counts))
        return NEVER;
    if (is_held_without_provider(p))
        fails = MAX(fails, time_of(p->not_notified->until));
    EACH_WAY (c, p->user)
        fails_over |= first_delay(c) != NEVER && !has_provider(c->channel, false);
    EACH_WAY (c, p->user) {
        int64_t gives_up = failures_of(t, p, c).gives_up_at;
        if (!wakes(c->channel) && !email_counts)
            continue;
        // What failed may have been a message of the step before, or of a server without a quorum.
        // The step's own message can then still be held.
        if (gives_up == paged || near_outage(paged))
            gives_up = MAX(gives_up, limit_ends(c, false));
        if (near_outage(paged) && first_delay(c) != NEVER) // or its rule is not due yet
            gives_up = MAX(gives_up, paged + first_delay(c));
        if (!has_provider(c->channel, false) && gives_up == NEVER)
            fails = MAX(fails, first_delay(c) == NEVER
                                   ? 0
                                   : MAX(paged + first_delay(c), limit_ends(c, false)));
        else if (first_delay(c) != NEVER || fails_over)
            fails = MAX(fails, gives_up);
        else // a limit may have passed a page of the step before on to it
            fails = MAX(fails, limit_ends(c, false));
    }
    return fails;
}

// --- steps ---

// True if the step has just woken somebody, or is going to.
static bool must_wait(const struct track *t, user_set people, user_set later)
{
    bool email_counts = are_email_only(people);

    EACH (p, t->alert, people)
        if ((people & ~later & user_bit(p->user)) && !p->rate_limited &&
            can_be_woken(p->user, email_counts) &&
            (first_delay_of(p->user) > 0 ||
             has_reached(t, user_bit(p->user), t->was.until, email_counts)))
            return true;
    return false;
}

// True if the alert may return to earlier steps, because it has woken nobody although it should have.
static bool may_be_undeliverable(const struct track *t)
{
    const GPtrArray *attempts = attempts_for(t);
    user_set everybody = 0, woken = 0;
    // People who have been relieved, or have lost their contact methods, no longer count as woken.
    int64_t since = MAX(MAX(t->urgent_since, seen.ways_changed_at), commands_on(t->key)->last_at);

    EACH (p, t->alert, people)
        everybody |= user_bit(p->user);
    EACH_ATTEMPT (a, attempts)
        if (a->health == WORKING && wakes(a->channel) && a->sent_at >= since &&
            a->sent_at <= t->was.until)
            woken |= user_bit(a->user);
    return !are_email_only(everybody) && !(woken & everybody);
}

bool may_return_to_earlier_step(const struct track *t)
{
    return t->was.step >= policy_of(t->alert)->n_steps && may_be_undeliverable(t);
}

// True in the first period after a merge, which can bring steps that another server took during the outage.
static bool is_merged(const struct track *t)
{
    return seen.outage_ended <= seen.now && seen.outage_ended > t->was.until &&
           seen.since <= seen.outage_ended + SECOND;
}

// True if step i + 1 had woken somebody when the next step began, and its wait was not over.
static bool was_cut_short(const struct track *t, const Wf__Policy *policy, uint32_t i)
{
    const GPtrArray *attempts = attempts_for(t);
    int64_t next_began = NEVER;

    EACH (p, t->alert, people)
        if (p->reason && (uint32_t)p->reason->step == i + 2)
            next_began = time_of(p->paged_at);
    EACH (p, t->alert, people) {
        int64_t began = time_of(p->paged_at);
        if (!p->reason || (uint32_t)p->reason->step != i + 1 ||
            next_began + tolerance() >= began + length_of(policy->steps[i]->wait, 5 * MINUTE))
            continue;
        EACH_ATTEMPT (a, attempts)
            if (a->health == WORKING && wakes(a->channel) && g_str_equal(a->user, p->user) &&
                a->created_at >= began && a->ends_at < next_began)
                return true;
    }
    return false;
}

// Each step that the alert has just taken has paged its people, and only the last of them waits.
static void check_steps_taken(struct track *t, const Wf__Policy *policy)
{
    const Wf__Alert *a = t->alert;
    bool goes_on = t->was.state == WF__ALERT_STATE__TRIGGERED && t->was.escalates_at != 0;
    uint32_t from = goes_on && t->was.step < policy->n_steps ? t->was.step : 0;
    user_set paged = newly_paged(t), pageable = 0, later = 0;

    EACH (u, seen.config.users, users)
        pageable |= first_delay_of(u->name) != NEVER ? user_bit(u->name) : 0;
    for (uint32_t i = a->step; i-- > from;) {
        const Wf__PolicyStep *step = policy->steps[i];
        user_set members = step->commanders ? ~0U : members_of(step),
                 due = members_of(step) & pageable;
        REQUIRE(step->round_robin ? !due || (due & paged) : !(due & ~paged), "A/step-misses-people",
                "%s has passed step %u without paging its people", t->name, i + 1);
        REQUIRE(i + 1 == a->step || step->round_robin || step->commanders ||
                    !(is_merged(t) ? was_cut_short(t, policy, i) : must_wait(t, members, later)),
                "A/step-does-not-wait", "%s has passed step %u, which had not failed", t->name,
                i + 1);
        later |= members;
    }
    REQUIRE(!(paged & ~later) || !t->step_holds || seen.changed_at > t->was.until ||
                may_be_undeliverable(t),
            "A/step-pages-others", "step %u of %s has paged somebody who is not in it", a->step,
            t->name);
    int64_t wait = length_of(policy->steps[a->step - 1]->wait, 5 * MINUTE);
    int64_t taken = time_of(a->escalates_at) - wait;
    int64_t earliest = is_merged(t) ? seen.outage_began : seen.since;
    REQUIRE(earliest - tolerance() <= taken && taken <= seen.since + tolerance(), "A/wrong-wait",
            "%s took step %u at %s, and escalates at %s", t->name, a->step, clock_of(seen.since),
            clock_of(time_of(a->escalates_at)));
}

// True if the alert has only tried people again whose pages had failed, in the same ways as before.
static bool only_retries(const struct track *t)
{
    EACH (p, t->alert, people) // paging the owner is the escalation that was due
        if ((newly_paged(t) & user_bit(p->user)) && p->reason &&
            p->reason->kind == WF__PAGE_REASON_KIND__SERVICE_OWNER)
            return false;
    return newly_paged(t) && !(newly_paged(t) & ~t->was.failing) &&
           seen.ways_changed_at < time_of(t->alert->triggered_at);
}

static void check_end_of_step(const struct track *t, const Wf__Policy *policy)
{
    const Wf__Alert *a = t->alert;
    const char *owner = service_named(a->service)->manager;
    bool on_time = seen.since >= t->was.escalates_at;

    REQUIRE(on_time || !t->step_holds ||
                (t->was.step >= policy->n_steps && may_be_undeliverable(t)),
            "C/escalates-early", "%s was to escalate at %s, and its step has not failed", t->name,
            clock_of(t->was.escalates_at));
    REQUIRE(on_time || t->was.step < policy->n_steps || !only_retries(t) ||
                a->round != t->was.round || time_of(a->escalates_at) <= t->was.escalates_at,
            "C/retry-postpones", "%s was to escalate at %s, and a retry has moved that to %s",
            t->name, clock_of(t->was.escalates_at), clock_of(time_of(a->escalates_at)));
    REQUIRE(!on_time || !t->step_is_silent || t->was.step >= policy->n_steps ||
                has_reached(t, t->step_people, t->was.until, true),
            "A/step-passes-in-silence", "a rate limit held %s for all of step %u", t->name,
            t->was.step);
    REQUIRE(!t->step_holds || !a->escalates_at ||
                a->round == t->was.round + (a->step <= t->was.step) ||
                a->round == t->was.round + 1 || may_be_undeliverable(t),
            "A/wrong-order", "%s went from step %u to step %u", t->name, t->was.step, a->step);
    REQUIRE(a->escalates_at || first_delay_of(owner) == NEVER || (newly_paged(t) & user_bit(owner)),
            "A/owner-not-paged", "%s has run out of steps without paging %s", t->name, owner);
}

// An alert lists its people in the order of their assignment, and may take several steps in one moment.
static void find_step_people(struct track *t, const Wf__Policy *policy)
{
    const Wf__PagedPerson *last = NULL;

    EACH (p, t->alert, people) {
        if (!p->reason)
            continue;
        // A merge dates the alert's step back, but not the steps that it has passed on the way.
        bool is_dated_back = last && near_outage(time_of(last->paged_at)) &&
                             last->reason->step < p->reason->step &&
                             (uint32_t)p->reason->step == t->alert->step;
        if (!last || is_dated_back || time_of(p->paged_at) >= time_of(last->paged_at))
            last = p;
    }
    t->step_people = last ? user_bit(last->user) : 0;
    size_t step = last ? (size_t)last->reason->step : 0;
    if (!last || (step > 0 && step <= policy->n_steps && policy->steps[step - 1]->round_robin))
        return;
    EACH (p, t->alert, people)
        if (p->reason && p->reason->step == last->reason->step &&
            time_of(p->paged_at) == time_of(last->paged_at))
            t->step_people |= user_bit(p->user);
}

static void check_move(struct track *t, const Wf__Policy *policy)
{
    const Wf__Alert *a = t->alert;
    bool commanded = commands_on(t->key)->last_at > t->was.until && t->was.state;
    bool was_paging = t->was.state == WF__ALERT_STATE__TRIGGERED && t->urgent_since < t->was.until;
    bool retried = was_paging && t->was.step >= policy->n_steps && a->round == t->was.round;
    bool was_partly_acknowledged =
        t->was.state == WF__ALERT_STATE__ACKNOWLEDGED && t->was.escalates_at != 0;
    int64_t longest = 5 * MINUTE; // after a reassignment

    // The running wait keeps its end, and whoever is new in the alert's step joins its people.
    if (keeps_place_after_edit(t) && !has_moved(t)) {
        EACH (p, a, people)
            if ((newly_paged(t) & user_bit(p->user)) && (uint32_t)p->reason->step == a->step)
                t->step_people |= user_bit(p->user);
        return;
    }
    EACH (step, policy, steps)
        longest = MAX(longest, length_of(step->wait, 0));
    REQUIRE(time_of(a->escalates_at) <= seen.since + longest + tolerance(), "A/wrong-wait",
            "%s escalates only at %s", t->name, clock_of(time_of(a->escalates_at)));
    if (was_paging && !commanded && seen.changed_at <= t->was.until && a->escalates_at &&
        a->round == t->was.round && a->step <= t->was.step)
        t->returned_at = seen.since;
    if (!commanded) {
        if (was_paging && t->was.escalates_at != 0 && seen.changed_at <= t->was.until)
            check_end_of_step(t, policy);
        if (a->escalates_at && a->step > 0 && a->step <= policy->n_steps && !retried &&
            !was_partly_acknowledged && !keeps_place_after_edit(t))
            check_steps_taken(t, policy);
    }
    find_step_people(t, policy);
}

// Returns when the present step has failed; NEVER: it has not.
static int64_t judge_step(struct track *t)
{
    bool email_counts = are_email_only(t->step_people), attempted = false, held = false;
    const GPtrArray *attempts = attempts_for(t);
    int64_t fails = t->urgent_since;

    t->step_holds = false;
    EACH (p, t->alert, people) {
        if (!(t->step_people & user_bit(p->user)) || p->answer)
            continue;
        bool due = rules_begin(p) + first_delay_of(p->user) < seen.now - tolerance();
        bool can = can_be_woken(p->user, email_counts);
        fails = MAX(fails, person_fails_at(t, p, email_counts));
        EACH_ATTEMPT (a, attempts) // a late message of an earlier round need not hold the step
            t->step_holds |=
                can && p->rules_done_at && g_str_equal(a->user, p->user) && a->health == WORKING &&
                a->created_at >= time_of(p->paged_at) && (email_counts || wakes(a->channel)) &&
                // one that has failed for two minutes counts again only with its receipt
                (a->ends_at <= seen.now || a->sent_at < a->created_at + 2 * MINUTE);
        held |= can && first_delay_of(p->user) == 0 && rules_begin(p) > ways_changed_for(p->user);
        attempted |= first_delay_of(p->user) != NEVER && !due; // it fails only when it is tried
        EACH_ATTEMPT (a, attempts)
            attempted |= g_str_equal(a->user, p->user) && a->sent_at >= pages_count_from(p);
    }
    t->step_is_silent = held && !attempted;
    return fails;
}

// --- after the last step ---

// True if the operators have an urgent alert about this very alert.
static bool names_alert(const struct track *t)
{
    g_autofree char *key = g_strconcat("deserted/", t->alert->service, NULL);

    EACH (a, seen.alerts, alerts)
        if (g_str_equal(a->signal->key, key) && a->urgency == WF__URGENCY__HIGH && a->worded_from &&
            g_str_equal(a->worded_from->other_id, t->alert->id))
            return true;
    return false;
}

// True if the last step has failed, the alert has returned to an earlier step in that moment, and the operators have been
// paged since. Their alert may name another one of the service.
static bool was_reported_on_return(const struct track *t, const Wf__Policy *policy)
{
    g_autofree char *key = g_strconcat("deserted/", t->alert->service, NULL);
    // The people of the last step do not show that if the alert has come to them again in an earlier step.
    int64_t failed = t->returned_at, returned = 0;
    bool reported = false;

    EACH (p, t->alert, people) {
        // The steps after the person's may have nobody.
        if (p->reason && p->unreachable && (uint32_t)p->reason->step > t->alert->step)
            failed = MAX(failed, time_of(p->paged_at));
        if (t->step_people & user_bit(p->user))
            returned = MAX(returned, time_of(p->paged_at));
    }
    EACH (a, seen.alerts, alerts)
        reported |= g_str_equal(a->signal->key, key) && a->urgency == WF__URGENCY__HIGH &&
                    time_of(a->triggered_at) > failed - MINUTE; // as in check_operators()
    return t->alert->step < policy->n_steps && failed != 0 && failed == returned && reported;
}

static void check_operators(struct track *t)
{
    g_autofree char *key = g_strconcat("deserted/", t->alert->service, NULL);

    EACH (a, seen.alerts, alerts) {
        bool is_news = a->escalates_at || time_of(a->triggered_at) > t->last_step_since - MINUTE;
        EACH (p, a, people)
            is_news |= time_of(p->paged_at) > t->last_step_since - MINUTE;
        t->operators_told |=
            g_str_equal(a->signal->key, key) && ((a->urgency == WF__URGENCY__HIGH && is_news) ||
                                                 !is_live(service_named(t->alert->service)));
    }
    t->operators_told |= commands_on(key)->answered_at > t->last_step_since;
    REQUIRE(t->operators_told || near_outage(seen.now) ||
                !is_overdue(MAX(t->failed_at, seen.changed_at) + 35 * SECOND),
            "A/operators-not-paged", "%s has woken nobody, and its last step failed at %s", t->name,
            clock_of(t->failed_at));
}

// Whoever can be woken later is paged within 30 seconds, or half an hour after their last turn.
static void check_retries(struct track *t, const Wf__Policy *policy)
{
    int64_t changed = MAX(t->failed_at, MAX(seen.changed_at, seen.shifts_changed_at));
    user_set members = 0;

    EACH (step, policy, steps)
        members |= members_of(step);
    EACH (u, seen.config.users, users) {
        int64_t due = changed + 35 * SECOND;
        EACH (p, t->alert, people)
            if (g_str_equal(p->user, u->name) && (p->answer || p->failing || !p->unreachable))
                due = MAX(due, MAX(time_of(p->paged_at), time_of(p->answered_at)) + 31 * MINUTE);
        REQUIRE(!(members & user_bit(u->name)) || !can_be_woken(u->name, false) ||
                    !is_overdue(due) || seen.now > time_of(t->alert->repeated_at) + 24 * HOUR,
                "A/not-retried", "%s has woken nobody, and %s could be woken", t->name, u->name);
    }
}

static void check_steps(struct track *t, const Wf__Policy *policy)
{
    const Wf__Alert *a = t->alert;
    user_set everybody = 0;

    if (has_moved(t) || newly_paged(t))
        check_move(t, policy);
    else if (near_outage(seen.since)) // a merge may give the round-robin turn to somebody else
        find_step_people(t, policy);
    if (a->step >= policy->n_steps && t->last_step_since == 0)
        t->last_step_since = seen.since;
    int64_t fails = judge_step(t);
    // Repeats that are added after the last one start nothing again.
    bool had_ended = t->was.state == WF__ALERT_STATE__TRIGGERED && t->was.escalates_at == 0 &&
                     (!has_moved(t) || keeps_place_after_edit(t));
    REQUIRE(a->escalates_at ||
                (a->step >= policy->n_steps && (a->round >= policy->repeats || had_ended)) ||
                !is_overdue(t->urgent_since),
            "A/escalation-stops", "%s stays at step %u of round %u", t->name, a->step,
            a->round + 1);
    REQUIRE(a->step >= policy->n_steps || !is_overdue(fails), "A/failed-step-waits",
            "step %u of %s failed at %s, and the next step is not paged", a->step, t->name,
            clock_of(fails));
    int64_t since =
        t->urgent_since; // some may have been paged since before a partial acknowledgement
    user_set asleep = 0; // whoever has answered is awake, even if only an email reached them
    EACH (p, a, people) {
        everybody |= p->paged_at ? user_bit(p->user) : 0;
        // Somebody who got the alert only before it started again, or became urgent, was not meant to be woken since.
        asleep |= p->rules_done_at && !p->answer && !p->earlier ? user_bit(p->user) : 0;
        since = p->rules_done_at ? MIN(since, time_of(p->paged_at)) : since;
    }
    bool has_failed = a->step >= policy->n_steps && fails <= seen.now &&
                      !has_reached(t, everybody, since, are_email_only(asleep));
    EACH (p, a, people) // of an earlier step, and still to be woken
        has_failed &=
            !p->rules_done_at || person_fails_at(t, p, are_email_only(asleep)) <= seen.now;
    if (!has_failed) {
        // It may be undeliverable while an email's step waits.
        t->operators_told |= names_alert(t) || was_reported_on_return(t, policy);
        t->failed_at = 0;
        return;
    }
    bool owner_failed = newly_paged(t) && t->was.escalates_at != 0 && !a->escalates_at;
    t->failed_at = t->failed_at != 0 && !owner_failed ? t->failed_at : seen.since;
    check_operators(t);
    check_retries(t, policy);
}

// An alert that becomes urgent starts again at its first step, which need not include the person.
static bool had_only_low_urgency(const struct track *t, const Wf__PagedPerson *p)
{
    return p->earlier && time_of(p->paged_at) <= t->low_urgency_until;
}

void check_waking(struct track *t)
{
    const Wf__Alert *a = t->alert;
    const Wf__Policy *policy = policy_of(a);

    if (a->state != WF__ALERT_STATE__TRIGGERED || a->urgency != WF__URGENCY__HIGH || a->shadow ||
        a->signal->test || a->drill || a->kind == WF__ALERT_KIND__HANDOFF) {
        t->urgent_since = t->last_step_since = t->failed_at = 0;
        t->operators_told = t->operators_told && names_alert(t);
        t->step_holds = t->step_is_silent = false;
        t->low_urgency_until = a->urgency == WF__URGENCY__LOW ? seen.now : t->low_urgency_until;
        return;
    }
    t->urgent_since = t->urgent_since != 0 ? t->urgent_since : seen.since - tolerance();
    if (policy)
        check_steps(t, policy);
    check_pauses(t);
    if (!t->was.state && !*a->service && a->kind == WF__ALERT_KIND__SELF_MONITORING)
        EACH (u, seen.config.users, users)
            REQUIRE(u->role != WF__ROLE__ADMIN || (newly_paged(t) & user_bit(u->name)),
                    "A/admin-not-paged", "%s has not come to %s", t->name, u->name);
    EACH (p, a, people)
        if (rules_begin(p) >= t->urgent_since && !had_only_low_urgency(t, p) &&
            (p->rules_done_at || ((t->step_people & user_bit(p->user)) && !p->answer && policy))) {
            check_rules(t, p);
            check_failover(t, p);
            check_retry(t, p);
        }
}
