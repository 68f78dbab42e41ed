// SPDX-License-Identifier: Apache-2.0
// Opens and repeats alerts.
#include "base/assert.h"
#include "proto/time.h"
#include "state/alerts/alert_text.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation_parts.h"
#include "state/alerts/ledger.h"
#include "state/alerts/worsening.h"
#include "state/integrations/episodes.h"
#include "state/integrations/late.h"
#include "state/integrations/sources.h"
#include "state/outages/causes.h"
#include "state/alert_rules/flapping.h"
#include "state/alert_rules/holds.h"
#include "state/services/service.h"
#include "state/alert_rules/silence.h"
#include "state/degraded/spooled.h"

// True if it pages.
static bool fire_anew(struct wf_op *op, struct wf_alert *a, wf_unix_ms at)
{
    Wf__Alert *m = a->m;
    bool acknowledged = m->state == WF__ALERT_STATE__ACKNOWLEDGED;

    wf_episode_wants(op, m, wf_earlier(at, wf_timestamp_ms(m->repeated_at)));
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
    if (!known && by == op->leasing)
        a.m->leased = true;
    if (op->from_prometheus && by->role == WF__ROLE__INGEST && !a.m->from_prometheus)
        wf_source_alerted(op, by, &a);
    a.service = wf_service_with_policy(&op->s->db, op->arena, service, a.m->policy);
    a.m->count += known;
    wf_unix_ms fired = wf_taken(op);
    if (known && wf_alert_expires_at(op, &a) <= fired) // the tick of its time-out is still to come
        wf_episode_over(op, a.m, wf_alert_expires_at(op, &a), wf_alert_expires_at(op, &a));
    if ((!op->spooled && fired == op->time) || fired > wf_timestamp_ms(a.m->repeated_at))
        a.m->repeated_at = wf_arena_time(op->arena, fired);
    wf_spooled_names(op, a.number);
    // Whatever is no ticket is worse than any ticket, so that none can be planted to keep a page back.
    bool worse =
        s->ticket == a.m->signal->ticket ? s->severity < a.m->signal->severity : !s->ticket;
    worse |= wf_email_is_worse(&op->s->db, a.m, s);
    bool begins = !known || a.m->doubted || (urgency < a.m->urgency && worse);
    bool worsens = worse && !a.m->doubted; // a doubted alert begins anew in any case
    bool replaces =
        begins || worse || wf_silence_misses(op, &a, s) || wf_symptom_has_moved(op, &a, s);
    wf_alert_keep_redacted(a.m, s, replaces && !worse);
    wf_decoy_fired(op, &a, by, s, replaces);
    if (begins) {
        a.m->urgency = known && a.m->urgency < urgency ? a.m->urgency : urgency;
        wf_alert_reset_steps(op, &a, wf_when(op));
        if (op->spooled) // it has not been idle there
            a.m->held_at = wf_arena_time(op->arena, op->time);
    }
    if (replaces) {
        a.m->signal = s;
        a.m->latest = NULL;
        wf_alert_note_trigger(op, &a, by);
        wf_alert_log_cuts(op, &a);
    } else {
        wf_alert_text_update(op, &a, by, given);
    }
    if (worsens)
        wf_alert_worsened(op, &a, begins);
    if (!known && rises != INT64_MAX)
        wf_alert_note_at(op, &a, WF__PAGER_ACTION__SUPPRESSED, 0,
                         wf_service_why_low(op->arena, rises));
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
    WF_ASSERT(!a->service);
    wf_alert_note_trigger(op, a, by);
    wf_spooled_names(op, a->number);
    wf_alert_come_to(op, a, c, !a->m->escalates_at, wf_when(op));
    wf_alert_catch_up(op, a);
}
