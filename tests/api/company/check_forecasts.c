// SPDX-License-Identifier: Apache-2.0
// Guarantee C, for statements about the future. Each is compared with what then happens, unless something
// that it could not know changes first.
#include <string.h>

#include "facts.h"

struct forecasts {
    Wf__SimulateAlertResponse *simulation;
    int64_t simulated_at, round_ended;
    user_set unlisted;      // whom it does not name, and about whose providers it may be wrong
    bool was_undeliverable; // simulate shows one round, and no retries
    char *link_names;       // "bo and 2 more"
    int64_t link_read_at, link_escalates_at;
    char *button_names;
    user_set escalates_to, escalator;
    user_set unpredictable; // when the last of these was said
    int64_t escalated_at;
};

static GHashTable *by_alert;
static struct {
    const char *alert;
    int64_t at;
} turns[2]; // the last two alerts that may have taken a round-robin turn

static void drop_simulation(struct forecasts *f)
{
    if (f->simulation)
        protobuf_c_message_free_unpacked(g_steal_pointer((ProtobufCMessage **)&f->simulation),
                                         NULL);
}

static void free_forecasts(void *forecasts)
{
    struct forecasts *f = forecasts;

    drop_simulation(f);
    g_free(f->link_names);
    g_free(f->button_names);
    g_free(f);
}

void forecasts_open(void)
{
    by_alert = g_hash_table_new_full(NULL, NULL, NULL, free_forecasts);
    memset(turns, 0, sizeof turns);
}

void forecasts_close(void)
{
    g_hash_table_unref(by_alert);
}

static struct forecasts *forecasts_of(const char *alert)
{
    if (!g_hash_table_contains(by_alert, alert))
        g_hash_table_insert(by_alert, (void *)alert, g_new0(struct forecasts, 1));
    return g_hash_table_lookup(by_alert, alert);
}

static bool has_round_robin(const Wf__Policy *policy)
{
    for (size_t i = 0; policy && i < policy->n_steps; i++)
        if (policy->steps[i]->round_robin)
            return true;
    return false;
}

static bool nothing_changed(const struct track *t, int64_t since)
{
    bool turn_taken = false;

    if (has_round_robin(policy_of(t->alert)))
        EACH (other, seen.alerts, alerts)
            EACH (p, other, people)
                turn_taken |= other != t->alert && time_of(p->paged_at) > since &&
                              policy_of(other) == policy_of(t->alert);
    for (size_t i = 0; i < G_N_ELEMENTS(turns); i++)
        turn_taken |= turns[i].alert != t->name && turns[i].at > since &&
                      has_round_robin(policy_of(t->alert));
    return seen.changed_at < since && commands_on(t->key)->last_at <= since && !turn_taken &&
           !had_outage_since(since);
}

// --- simulate ---

void checker_note_simulation(const Wf__Alert *opened, const Wf__SimulateAlertResponse *before)
{
    struct forecasts *f = forecasts_of(alert_name(opened));
    g_autofree uint8_t *packed = g_malloc(protobuf_c_message_get_packed_size(&before->base) + 1);

    REQUIRE(opened->shadow == before->shadow, "C/simulate-shadow", "simulate is wrong about %s",
            alert_name(opened));
    user_set unpredictable = unpredictable_users();
    EACH (p, before, people)
        if (unpredictable & user_bit(p->user))
            return;
    // By the end of its wait, another alert may have begun or ceased to stand in for this one.
    const Wf__Service *s = service_named(opened->service);
    if (opened->shadow ||
        (opened->hold && seen.alerts->n_alerts > 0 && s->n_group_by + s->n_depends_on > 0))
        return;
    drop_simulation(f);
    f->simulation = wf__simulate_alert_response__unpack(
        NULL, protobuf_c_message_pack(&before->base, packed), packed);
    f->simulated_at = seen.now;
    f->unlisted = unpredictable;
    f->round_ended = NEVER;
}

// The preview of a policy knows nothing of routes, suppression or low urgency, which simulate puts in notes.
void check_policy_preview(const Wf__PreviewPolicyResponse *preview,
                          const Wf__SimulateAlertResponse *simulation)
{
    if (simulation->n_notes > 0 || simulation->shadow)
        return;
    EACH (p, simulation, people) {
        bool agrees = false, is_spare = false; // paged once the person whose turn it is has failed
        EACH (turn, simulation, people)
            is_spare |=
                turn != p && turn->reason->round_robin && turn->reason->step == p->reason->step;
        EACH (step, preview, steps) {
            bool listed = false, unreachable = false;
            EACH (user, step, users)
                listed |= g_str_equal(user, p->user);
            EACH (user, step, unreachable)
                unreachable |= g_str_equal(user, p->user);
            int64_t late = time_of(p->paged_at) - seen.now - length_of(step->after, 0);
            agrees |= listed && unreachable == (p->unreachable || *p->expected->problem) &&
                      (late == 0 || (is_spare && late > 0));
        }
        REQUIRE(agrees, "C/policy-preview",
                "the policy's preview and simulate differ about %s (%s)", p->user, p->why);
    }
}

static bool is_expected(const struct attempt *a, const Wf__PagedPerson *p)
{
    return g_str_equal(a->user, p->user) && a->health == WORKING &&
           a->channel == p->expected->channel &&
           ABS(a->sent_at - time_of(p->expected->sent_at)) <= SECOND;
}

static bool is_limited(const struct track *t)
{
    bool limited = t->limited;

    EACH (p, t->alert, people)
        limited |= p->rate_limited || (p->not_notified && p->not_notified->reason ==
                                                              WF__NOT_NOTIFIED_REASON__RATE_LIMIT);
    // Somebody who was held in one step may be assigned again by the next, in the same moment.
    EACH (p, t->alert, people)
        EACH_WAY (c, p->user)
            limited |= t->alert->step > t->was.step + 1 && limit_ends(c, false) > seen.now + MINUTE;
    return limited;
}

// True if the message went to a contact method without an urgent rule, while a rate limit held another one.
static bool avoids_limit(const struct attempt *a)
{
    bool has_rule = false, other_is_held = false;

    EACH_WAY (c, a->user) {
        if (g_str_equal(c->id, a->contact))
            has_rule = first_delay(c) != NEVER;
        else
            other_is_held |= first_delay(c) != NEVER && limit_ends(c, false) > a->sent_at;
    }
    return !has_rule && other_is_held;
}

static void check_simulation(const struct track *t, struct forecasts *f)
{
    const Wf__Alert *a = t->alert;
    const GPtrArray *attempts = attempts_for(t);

    // A round-robin step's other people are named only if they seem to be reachable.
    if (newly_paged(t) & f->unlisted) {
        drop_simulation(f);
        return;
    }
    // The end of another alert, or the beginning of the support hours, is a change.
    if (!nothing_changed(t, f->simulated_at) || is_limited(t) ||
        (a->hold && (*a->hold->alert_id || *a->hold->place_hold_id)) ||
        (t->was.step > 0 && t->urgent_since > t->was.until - SECOND) ||
        (a->state == WF__ALERT_STATE__SILENCED && t->was.step > 0)) {
        drop_simulation(f);
        return;
    }
    f->was_undeliverable |= t->failed_at != 0;
    bool goes_back = t->was.step > 0 && a->step <= t->was.step && newly_paged(t);
    if (t->urgent_since != 0 && (a->round > 0 || !a->escalates_at || goes_back))
        f->round_ended = MIN(f->round_ended, seen.since);
    EACH (p, f->simulation, people) {
        int64_t due = time_of(p->expected->sent_at);
        bool sent = !due || due > seen.now ||
                    (p->expected->wakes ? time_of(p->paged_at) : due) > f->round_ended + SECOND;
        EACH_ATTEMPT (attempt, attempts)
            sent |= is_expected(attempt, p);
        EACH_WAY (c, p->user) // all earlier messages may hold one with low urgency
            if (!sent && c->channel == p->expected->channel &&
                limit_ends(c, a->urgency != WF__URGENCY__HIGH) > due) {
                drop_simulation(f); // a prediction ignores rate limits
                return;
            }
        sent |= !is_overdue(due);
        REQUIRE(sent, "C/simulate-promises-page",
                "simulate said that %s reaches %s at %s on channel %d", t->name, p->user,
                clock_of(time_of(p->expected->sent_at)), p->expected->channel);
        REQUIRE(!p->expected->wakes || !newly_paged(t) || a->urgency == WF__URGENCY__HIGH,
                "C/simulate-urgency", "simulate said that %s wakes %s", t->name, p->user);
    }
    EACH_ATTEMPT (attempt, attempts) {
        bool said = !attempt->urgent || attempt->health != WORKING || !wakes(attempt->channel) ||
                    a->round > 0 || !a->escalates_at || f->was_undeliverable ||
                    attempt->sent_at >= f->round_ended || avoids_limit(attempt);
        EACH (p, f->simulation, people)
            said |= g_str_equal(p->user, attempt->user) && p->expected->wakes &&
                    time_of(p->expected->sent_at) <= attempt->sent_at + SECOND;
        REQUIRE(said, "C/simulate-omits-page", "%s woke %s at %s, which simulate did not say",
                t->name, attempt->user, clock_of(attempt->sent_at));
    }
}

// --- the page behind a link, and the Escalate to buttons ---

void checker_note_link_page(const Wf__Alert *a, const char *whom, const char *clock,
                            const char *unreachable)
{
    struct forecasts *f = forecasts_of(alert_name(a));
    g_autofree char *first = unreachable ? g_strndup(unreachable, strcspn(unreachable, " ")) : NULL;

    REQUIRE(strncmp(clock, clock_of(time_of(a->escalates_at)), strlen("06:56")) == 0, "C/link-time",
            "the page of %s says that it escalates at %s", alert_name(a), clock);
    g_free(f->link_names);
    f->link_names = g_strdup(whom);
    f->unpredictable = unpredictable_users();
    REQUIRE(!first || !can_be_woken(first, false) || (f->unpredictable & user_bit(first)),
            "C/link-unreachable", "the page of %s says that %s cannot be paged", alert_name(a),
            first);
    f->link_read_at = seen.now;
    f->link_escalates_at = time_of(a->escalates_at);
}

void checker_note_escalation(const Wf__GetAlertResponse *before, const char *user,
                             const char *button)
{
    struct forecasts *f = forecasts_of(alert_name(before->alert));

    if (!*before->alert->service)
        return;
    f->unpredictable = unpredictable_users();
    g_free(f->button_names);
    f->button_names = g_strdup(button);
    f->escalator = user_bit(user);
    f->escalates_to = 0;
    EACH (name, before, escalates_to)
        f->escalates_to |= user_bit(name);
    f->escalated_at = seen.now;
}

// True if the person was just paged, and will be woken or has only ever had email.
static bool is_paged(const struct track *t, const char *user)
{
    bool arrives = t->alert->urgency != WF__URGENCY__HIGH;

    EACH_WAY (c, user)
        arrives |= first_delay_of(user) != NEVER && has_provider(c->channel, true) &&
                   (wakes(c->channel) || are_email_only(user_bit(user)));
    return (newly_paged(t) & user_bit(user)) && arrives;
}

static void check_names(const struct track *t, const char *names, const char *kind)
{
    g_auto(GStrv) words = g_strsplit(names, " ", 0);
    int said = words[1] ? 1 + (int)g_ascii_strtoll(words[2], NULL, 10) : 1, paged = 0;

    EACH (p, t->alert, people)
        paged += is_paged(t, p->user);
    REQUIRE(is_paged(t, words[0]) && paged >= said, kind,
            "the page of %s said that it escalates to %s, who are not all paged", t->name, names);
}

static void check_escalation(const struct track *t, struct forecasts *f)
{
    const Wf__Policy *policy = policy_of(t->alert);

    REQUIRE(has_moved(t) || newly_paged(t) || !policy || t->was.step >= policy->n_steps,
            "A/escalate-does-nothing", "%s stays at step %u", t->name, t->was.step);
    if (f->button_names)
        check_names(t, f->button_names, "C/button-names");
    EACH (u, seen.config.users, users) {
        bool said = f->escalates_to & user_bit(u->name);
        bool woken = (newly_paged(t) & user_bit(u->name) & t->step_people & ~f->escalator) &&
                     t->alert->urgency == WF__URGENCY__HIGH && can_be_woken(u->name, false) &&
                     !is_limited(t);
        REQUIRE(said ? is_paged(t, u->name) : !woken,
                said ? "C/escalates-to-names" : "C/escalates-to-omits", "escalates_to of %s %s %s",
                t->name, said ? "wrongly names" : "lacks", u->name);
    }
}

void check_forecasts(struct track *t)
{
    struct forecasts *f = forecasts_of(t->name);

    if (f->simulation)
        check_simulation(t, f);
    bool predictable = !(f->unpredictable & newly_paged(t));
    EACH (p, t->alert,
          people) // a rate limit also delays the failure after which the next step is paged
        predictable &= !p->not_notified ||
                       p->not_notified->reason != WF__NOT_NOTIFIED_REASON__RATE_LIMIT ||
                       can_be_woken(p->user, are_email_only(user_bit(p->user)));
    if (predictable && f->escalated_at > t->was.until && nothing_changed(t, f->escalated_at) &&
        !t->alert->shadow)
        check_escalation(t, f);
    if (predictable && f->link_names && has_moved(t) &&
        ABS(seen.since - f->link_escalates_at) <= SECOND &&
        t->alert->state == WF__ALERT_STATE__TRIGGERED && t->was.state == t->alert->state &&
        nothing_changed(t, f->link_read_at))
        check_names(t, f->link_names, "C/link-names");
    if (has_moved(t)) // check_end_of_step() judges whether that was too early
        g_clear_pointer(&f->link_names, g_free);
    if (newly_paged(t) && has_round_robin(policy_of(t->alert))) {
        turns[1] = turns[0].alert == t->name ? turns[1] : turns[0];
        turns[0].alert = t->name;
        turns[0].at = seen.since;
    }
}

// --- dry runs ---

// Returns how long it takes until somebody is woken.
static int64_t time_to_wake(const Wf__SimulateAlertResponse *r, int64_t at)
{
    int64_t first = NEVER;

    if (r && !r->shadow)
        EACH (p, r, people)
            first = MIN(first, p->expected->wakes ? time_of(p->expected->sent_at) - at : NEVER);
    return first;
}

static bool notifies_anybody(const Wf__SimulateAlertResponse *r)
{
    for (size_t i = 0; r && !r->shadow && i < r->n_people; i++)
        if (r->people[i]->expected->sent_at)
            return true;
    return false;
}

// A routed alert belongs to its target.
static void note_routes(struct sample *s)
{
    EACH (r, seen.config.routes, routes) {
        if (!g_str_equal(r->service, s->service))
            continue;
        s->may_be_routed = true;
        EACH (target, seen.config.services, services)
            if (g_str_equal(r->to_service, target->name) ||
                (*r->to_label && strstr(s->labels, target->name)))
                s->was_live &= is_live(target);
    }
}

// True if a single one of the alerts can be unlucky: a wait or the support hours move it past a handoff or into a gap of
// its schedule, or an open alert stands in for it.
static bool may_wait(const struct sample *s)
{
    bool waits = s->may_have_waited;

    EACH (service, seen.config.services, services)
        if (s->may_be_routed || g_str_equal(service->name, s->service))
            waits |= service->wait_before_paging || service->n_support_hours > 0 ||
                     (service->n_group_by + service->n_depends_on > 0 && seen.alerts->n_alerts > 0);
    EACH (r, seen.config.routes, routes)
        waits |= r->wait_before_paging && s->may_be_routed;
    return waits;
}

// True if a later step is taken so long after the alert that its shift may have ended.
static bool has_later_step(const Wf__SimulateAlertResponse *r, int64_t at)
{
    return r && r->n_people > 0 && time_of(r->people[r->n_people - 1]->paged_at) > at;
}

void checker_prepare_sample(struct sample *s)
{
    const Wf__Service *service = service_named(s->service);

    s->was_live = service && is_live(service);
    note_routes(s);
    s->may_have_waited = may_wait(s);
}

static bool is_taken_in_turns(const Wf__SimulateAlertResponse *const *simulations)
{
    for (int i = 0; i < SAMPLE_TIMES; i++)
        for (size_t k = 0; simulations[i] && k < simulations[i]->n_people; k++)
            if (simulations[i]->people[k]->reason->round_robin)
                return true;
    return false;
}

// With routes, the warning may name the route or its target. If other turns of a round-robin step woke nobody
// already, it names only the person.
static bool warns_about(const Wf__PreviewChangesResponse *said, const struct sample *s)
{
    EACH (c, said, consequences)
        if (c->severity == WF__CONSEQUENCE_SEVERITY__WARNING &&
            ((g_str_equal(c->resource_kind, "user") && is_taken_in_turns(s->before)) ||
             g_str_equal(c->resource_kind, "route") || g_str_equal(c->resource_kind, "silence") ||
             g_str_equal(c->resource_kind, "maintenance") ||
             (g_str_equal(c->resource_kind, "service") &&
              (s->may_be_routed || g_str_equal(c->resource, s->service)))))
            return true;
    return false;
}

// The generator's pauses take under an hour, or over a week, or they repeat. Only the first need no warning, even
// if they move an alert into a gap of its schedule.
static bool is_short_pause(const char *change)
{
    if (g_str_has_prefix(change, "Service") && strstr(change, "'waitBeforePaging'"))
        return true;
    if (strstr(change, "/DeleteMaintenance") || strstr(change, "/AdjustMaintenance"))
        return true;
    if (strstr(change, "/DeleteSilence")) // an alert in a gap still pages whoever comes on call
        return true;
    bool ends = g_str_has_prefix(change, "Silence") || g_str_has_prefix(change, "Maintenance")
                    ? strstr(change, "'endsAt':")
                    : strstr(change, "'maintenanceEndsAt':");
    return ends && !strstr(change, "@900000");
}

// True if the change lists that day, in any time zone. One holiday is a short pause too.
static bool is_holiday(const char *change, int64_t at)
{
    for (int64_t t = at - 12 * HOUR; t <= at + 12 * HOUR; t += 12 * HOUR) {
        g_autoptr(GDateTime) date = g_date_time_new_from_unix_utc(t / SECOND);
        g_autofree char *day = g_date_time_format(date, "%m-%d'");
        if (strstr(change, day))
            return true;
    }
    return false;
}

static void check_loss(const char *change, const Wf__PreviewChangesResponse *said,
                       const struct sample *s)
{
    int lost = 0, delayed = 0, unheard = 0;
    bool waits = may_wait(s);
    bool silenced_by_label = false; // perhaps: by one of its labels, or because it lacks one

    EACH (silence, seen.config.silences, silences)
        silenced_by_label |=
            silence->n_matchers > 0 && (*s->labels || strstr(silence->matchers[0], "!="));

    for (int i = 0; i < SAMPLE_TIMES; i++) {
        int64_t before = time_to_wake(s->before[i], s->at[i]);
        int64_t after = time_to_wake(s->after[i], s->at[i]);
        bool may_be_silenced = silenced_by_label && s->after[i] && s->after[i]->n_people == 0;
        if (is_holiday(change, s->at[i]) || (may_be_silenced && *s->labels))
            continue;
        lost += before < 3 * HOUR && after == NEVER;
        if (before < 3 * HOUR && after == NEVER) // an email's step waits too
            waits |= has_later_step(s->before[i], s->at[i]) || notifies_anybody(s->after[i]);
        delayed += before < HOUR && after > 4 * HOUR && !*s->labels && !silenced_by_label;
        // A silence may end in a gap of the schedule, and whoever comes on call is then paged.
        unheard += !notifies_anybody(s->after[i]) &&
                   (notifies_anybody(s->before[i]) || !g_str_has_prefix(change, "Silence"));
    }
    if (lost == 1 && delayed <= 1 && waits)
        return;
    // The guarantee's limit: a dry run does not know which labels senders use.
    bool by_labels = g_str_has_prefix(change, "Silence") && (*s->labels || strstr(change, "'env"));
    REQUIRE(lost + delayed == 0 || by_labels || warns_about(said, s),
            strstr(change, "/DeleteService") ? "C/dry-run-misses-deletion"
            : lost == 0                      ? "C/dry-run-misses-suppression"
            : s->may_be_routed               ? "C/dry-run-misses-routed-loss"
                                             : "C/dry-run-misses-loss",
            "after %s, a critical alert of %s with the labels [%s] wakes nobody, without a warning",
            change, s->service, s->labels);
    EACH (c, said, consequences) // they become urgent when the support hours begin
        EACH (service, seen.config.services, services)
            if (c->kind == WF__CONSEQUENCE_KIND__URGENCY_LOST && service->n_support_hours > 0)
                unheard = 0;
    REQUIRE(lost == 0 || by_labels || silenced_by_label || unheard < SAMPLE_TIMES ||
                said->unpageable || !warns_about(said, s) || is_taken_in_turns(s->before),
            "C/dry-run-passes", "after %s, nobody hears of a critical alert of %s", change,
            s->service);
}

// True if the change may put a broken provider into use. A dry run contacts no provider, so it cannot know that.
static bool may_add_broken_provider(const char *change)
{
    EACH (p, seen.config.providers, providers) {
        g_autofree char *name = g_strdup_printf("'name':'%s'", p->name);
        if (g_str_has_prefix(change, "Provider") && strstr(change, name) && !p->disabled &&
            health_of(p->name) != WORKING)
            return true;
    }
    return false;
}

void check_dry_run(const char *change, const Wf__PreviewChangesResponse *said,
                   struct sample *samples, size_t n)
{
    bool takes_turns = false; // a dry run judges the worst turn, and simulate the next

    EACH (policy, seen.config.policies, policies)
        takes_turns |= has_round_robin(policy);
    EACH (c, said, consequences)
        REQUIRE(!c->refusal, "C/dry-run-refuses", "%s was accepted after: %s", change,
                c->description);
    for (struct sample *s = samples; s < samples + n; s++) {
        const Wf__Service *service = service_named(s->service);
        EACH (r, seen.config.routes, routes)
            s->may_be_routed |= g_str_equal(r->service, s->service);
        if (strstr(change, "'toLabel'"))
            note_routes(s);
        if (service && s->was_live && (is_live(service) || service->shadow) &&
            !is_short_pause(change))
            check_loss(change, said, s);
        EACH (c, said, consequences)
            REQUIRE(c->kind != WF__CONSEQUENCE_KIND__SERVICE_UNPAGEABLE || c->starts_at ||
                        !g_str_equal(c->resource, s->service) || s->may_be_routed || takes_turns ||
                        may_add_broken_provider(change) || time_to_wake(s->after[0], s->at[0]) > 0,
                    "C/dry-run-false-alarm", "%s still wakes somebody at once after: %s",
                    s->service, c->description);
    }
}
