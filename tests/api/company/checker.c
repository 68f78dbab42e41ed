// SPDX-License-Identifier: Apache-2.0
// Follows the alerts from period to period. check_*.c have the guarantees.
#include "causes/causes.h"
#include "facts.h"

void checker_open(GPtrArray *violations)
{
    facts_open(violations);
    forecasts_open();
    reasons_open();
    merges_open();
    causes_open();
}

void checker_close(void)
{
    causes_close();
    merges_close();
    forecasts_close();
    facts_close();
}

void checker_note_command(const char *key, Wf__Answer answer, int64_t snooze_ms)
{
    struct commands *c = commands_on(key);
    int64_t quiet_ms = answer == WF__ANSWER__SNOOZE ? snooze_ms : 0;

    EACH (a, seen.alerts, alerts) {
        const Wf__Service *s = service_named(a->service);
        if (s && answer == WF__ANSWER__ACKNOWLEDGE && g_str_equal(a->signal->key, key))
            quiet_ms = MAX(quiet_ms, length_of(s->ack_timeout, 30 * MINUTE));
    }
    c->last_at = seen.now;
    c->answered_at = answer ? seen.now : c->answered_at;
    c->resolved_at = answer == WF__ANSWER__RESOLVE ? seen.now : c->resolved_at;
    c->quiet_until = MAX(c->quiet_until, seen.now + quiet_ms);
}

void checker_note_request_to_page(const char *key)
{
    commands_on(key)->asked_to_page_at = seen.now;
}

static struct assignment assignment_of(const Wf__PagedPerson *p)
{
    return (struct assignment){time_of(p->paged_at), p->reason ? p->reason->step : 0};
}

user_set newly_paged(const struct track *t)
{
    user_set people = 0;

    // A late or merged step is dated back, so its time may precede this period.
    EACH (p, t->alert, people) {
        struct assignment now = assignment_of(p), was = t->was.paged[user_index(p->user)];
        if (now.at > was.at || (now.at != 0 && now.step != was.step))
            people |= user_bit(p->user);
    }
    return people;
}

bool has_moved(const struct track *t)
{
    const Wf__Alert *a = t->alert;

    return a->step != t->was.step || a->round != t->was.round ||
           time_of(a->escalates_at) != t->was.escalates_at;
}

// An alert that disappears wakes nobody either.
static void check_vanished(struct track *t)
{
    bool replaced = commands_on(t->key)->last_at > t->was.until; // by a worse repeat, or resolved

    EACH (s, seen.config.services,
          services) // a new timeout also ends the alerts that are idle already
        t->may_vanish |= s->idle_timeout && seen.changed_at > t->was.until;
    REQUIRE(t->may_vanish || replaced, "A/alert-vanishes", "%s is gone, and nobody resolved it",
            t->name);
    t->was.state = WF__ALERT_STATE__UNSPECIFIED;
}

static void remember(struct track *t)
{
    const Wf__Alert *a = t->alert;
    const Wf__Service *s = service_named(a->service);

    remember_configuration(t);
    t->was.state = a->state;
    t->was.step = a->step;
    t->was.round = a->round;
    t->was.escalates_at = time_of(a->escalates_at);
    // Behind another alert or a held place, it stays quiet only as long as that lasts.
    const Wf__Hold *h = a->hold;
    bool follows_other = *a->merged_into || (h && (*h->alert_id || *h->place_hold_id));
    t->was.quiet_until = follows_other ? 0 : time_of(a->hold ? a->hold->ends_at : a->ack_ends_at);
    t->was.until = seen.now;
    t->was.failing = 0;
    EACH (p, a, people) {
        t->was.failing |= p->failing ? user_bit(p->user) : 0;
        t->was.paged[user_index(p->user)] = assignment_of(p);
    }
    t->may_vanish = !s || a->kind || a->signal->test || *a->merged_into || s->idle_timeout ||
                    g_str_has_prefix(t->key, "provider/") || // a provider's test has passed again
                    (a->hold && a->hold->kind == WF__HOLD_KIND__GROUP) ||
                    seen.outage_ended > seen.now;
}

void check_period(void)
{
    EACH (a, seen.alerts, alerts) {
        struct track *t = track_of(a);
        t->alert = a;
        check_answer(t);
        check_merge(t);
        check_changes(t);
        check_waking(t);
        check_messages(t);
        check_statements(t);
        check_forecasts(t);
        remember(t);
    }
    EACH (a, seen.alerts, alerts)
        remember_group(track_of(a));
    check_causes();
    check_rate_limits();
    g_autoptr(GList) tracks = all_tracks();
    for (GList *i = tracks; i; i = i->next) {
        struct track *t = i->data;
        if (t->was.state && t->was.until != seen.now)
            check_vanished(t);
    }
}
