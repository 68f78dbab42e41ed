// SPDX-License-Identifier: Apache-2.0
// Guarantee C, for statements about the future. Each is compared with what then happens, unless something
// that it could not know changes first.
#include <string.h>

#include "facts.h"

struct forecasts {
    Wf__SimulateAlertResponse *simulation;
    int64_t simulated_at;
    char *link_names; // "bo and 2 more"
    int64_t link_read_at, link_escalates_at;
    char *button_names;
    user_set escalates_to, escalator;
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
            turn_taken |= other != t->alert && has_round_robin(policy_of(other));
    for (size_t i = 0; i < G_N_ELEMENTS(turns); i++)
        turn_taken |= turns[i].alert != t->name && turns[i].at > since &&
                      has_round_robin(policy_of(t->alert));
    return seen.changed_at < since && commands_on(t->key)->last_at <= since && !turn_taken &&
           !near_outage(since);
}

// --- simulate ---

void checker_note_simulation(const Wf__Alert *opened, const Wf__SimulateAlertResponse *before)
{
    struct forecasts *f = forecasts_of(alert_name(opened));
    g_autofree uint8_t *packed = g_malloc(protobuf_c_message_get_packed_size(&before->base) + 1);

    REQUIRE(opened->shadow == before->shadow, "C/simulate-shadow", "simulate is wrong about %s",
            alert_name(opened));
    if (opened->shadow || !providers_are_as_observed())
        return;
    drop_simulation(f);
    f->simulation = wf__simulate_alert_response__unpack(
        NULL, protobuf_c_message_pack(&before->base, packed), packed);
    f->simulated_at = seen.now;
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
    return limited;
}

static void check_simulation(const struct track *t, struct forecasts *f)
{
    const Wf__Alert *a = t->alert;
    const GPtrArray *attempts = attempts_for(t);
    bool was_low = false;

    EACH (p, f->simulation, people)
        was_low |= p->expected->sent_at && wakes(p->expected->channel) && !p->expected->wakes;
    // The end of another alert, or the beginning of the support hours, is a change.
    if (!nothing_changed(t, f->simulated_at) || is_limited(t) || (a->hold && *a->hold->alert_id) ||
        (t->was.step > 0 && t->urgent_since > t->was.until - SECOND) ||
        (a->state == WF__ALERT_STATE__SILENCED && t->was.step > 0)) {
        drop_simulation(f);
        return;
    }
    EACH (p, f->simulation, people) {
        bool sent = !p->expected->sent_at || !is_overdue(time_of(p->expected->sent_at));
        EACH_ATTEMPT (attempt, attempts)
            sent |= is_expected(attempt, p);
        REQUIRE(sent, "C/simulate-promises-page",
                "simulate said that %s reaches %s at %s on channel %d", t->name, p->user,
                clock_of(time_of(p->expected->sent_at)), p->expected->channel);
        REQUIRE(!p->expected->wakes || !newly_paged(t) || a->urgency == WF__URGENCY__HIGH,
                "C/simulate-urgency", "simulate said that %s wakes %s", t->name, p->user);
    }
    EACH_ATTEMPT (attempt, attempts) {
        bool said = !attempt->urgent || attempt->health != WORKING || !wakes(attempt->channel) ||
                    a->round > 0 || !a->escalates_at || t->failed_at != 0;
        EACH (p, f->simulation, people)
            said |= g_str_equal(p->user, attempt->user) && p->expected->wakes &&
                    time_of(p->expected->sent_at) <= attempt->sent_at + SECOND;
        REQUIRE(said, "C/simulate-omits-page", "%s woke %s at %s, which simulate did not say",
                t->name, attempt->user, clock_of(attempt->sent_at));
    }
    (void)was_low;
}

// --- the page behind a link, and the Escalate to buttons ---

void checker_note_link_page(const Wf__Alert *a, const char *whom, const char *clock)
{
    struct forecasts *f = forecasts_of(alert_name(a));

    REQUIRE(strncmp(clock, clock_of(time_of(a->escalates_at)), strlen("06:56")) == 0, "C/link-time",
            "the page of %s says that it escalates at %s", alert_name(a), clock);
    g_free(f->link_names);
    f->link_names = providers_are_as_observed() ? g_strdup(whom) : NULL;
    f->link_read_at = seen.now;
    f->link_escalates_at = time_of(a->escalates_at);
}

void checker_note_escalation(const Wf__GetAlertResponse *before, const char *user,
                             const char *button)
{
    struct forecasts *f = forecasts_of(alert_name(before->alert));

    if (!providers_are_as_observed() || !*before->alert->service)
        return;
    g_free(f->button_names);
    f->button_names = g_strdup(button);
    f->escalator = user_bit(user);
    f->escalates_to = 0;
    EACH (name, before, escalates_to)
        f->escalates_to |= user_bit(name);
    f->escalated_at = seen.now;
}

// True if the person was just paged, and a message will arrive.
static bool is_paged(const struct track *t, const char *user)
{
    bool arrives = t->alert->urgency != WF__URGENCY__HIGH;

    EACH_WAY (c, user)
        arrives |= first_delay_of(user) != NEVER && has_provider(c->channel, true);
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
    if (f->escalated_at > t->was.until && nothing_changed(t, f->escalated_at) && !t->alert->shadow)
        check_escalation(t, f);
    if (f->link_names && has_moved(t) && ABS(seen.since - f->link_escalates_at) <= SECOND &&
        t->alert->state == WF__ALERT_STATE__TRIGGERED && t->was.state == t->alert->state &&
        nothing_changed(t, f->link_read_at))
        check_names(t, f->link_names, "C/link-names");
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

void check_dry_run(const char *method, const Wf__PreviewChangesResponse *said,
                   const struct sample *samples, size_t n)
{
    bool warns = false;

    EACH (c, said, consequences) {
        REQUIRE(!c->refusal, "C/dry-run-refuses", "%s was accepted after: %s", method,
                c->description);
        // These kinds speak of people, shifts or secrets, and not of a service's alerts.
        warns |=
            c->severity == WF__CONSEQUENCE_SEVERITY__WARNING &&
            (g_str_equal(c->resource_kind, "service") || g_str_equal(c->resource_kind, "route") ||
             g_str_equal(c->resource_kind, "silence"));
    }
    for (const struct sample *s = samples; s < samples + n; s++) {
        const Wf__Service *service = service_named(s->service);
        int lost = 0, woken = 0, soon_before = 0, soon_after = 0;
        if (!service || !is_live(service))
            continue;
        for (int i = 0; i < SAMPLE_TIMES; i++) {
            int64_t before = time_to_wake(s->before[i], s->at[i]);
            int64_t after = time_to_wake(s->after[i], s->at[i]);
            lost += before != NEVER && after == NEVER;
            woken += after != NEVER;
            soon_before += before <= 2 * HOUR;
            soon_after += after <= 2 * HOUR;
        }
        bool has_hours = false;
        EACH (any, seen.config.services, services)
            has_hours |= any->n_support_hours > 0;
        const char *kind = g_str_has_prefix(method, "Silence")         ? "C/dry-run-misses-silence"
                           : g_str_has_suffix(method, "DeleteService") ? "C/dry-run-misses-deletion"
                           : g_str_has_prefix(method, "Route")         ? "C/dry-run-misses-route"
                           : g_str_has_prefix(method, "Service")       ? "C/dry-run-misses-service"
                                                                       : "C/dry-run-misses-loss";
        REQUIRE(
            warns || lost == 0 || (has_hours && woken > 0), kind,
            "after %s, a critical alert of %s with the labels [%s] wakes nobody, without a warning",
            method, s->service, s->labels);
        REQUIRE(warns || *s->labels || soon_before < SAMPLE_TIMES || soon_after > 1 || lost > 0,
                "C/dry-run-misses-delay",
                "after %s, critical alerts of %s wait for most of the day, without a warning",
                method, s->service);
    }
}
