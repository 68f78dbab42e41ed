// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/worsening.h"

#include "domain/pager/delivery/contact.h"
#include "domain/pager/match/subject_severity.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/hooks.h"
#include "state/escalation/escalation.h"
#include "state/escalation/person_state.h"
#include "state/outbox/waiting.h"
#include "state/integrations/episodes.h"
#include "state/integrations/late.h"
#include "state/outages/cause_tables.h"
#include "state/outages/leaders.h"
#include "state/services/memo.h"

bool wf_email_is_worse(struct wf_db *db, const Wf__Alert *m, const Wf__Signal *repeat)
{
    if (!wf_signal_is_email(repeat) || repeat->severity != m->signal->severity ||
        repeat->ticket != m->signal->ticket)
        return false;
    uint64_t rank = wf_subject_rank(m->signal->summary);
    // A redaction may have removed the word, and a plain repeat must not bring the text back.
    return (rank > 0 || !m->redacted) && wf_subject_rank(repeat->summary) > rank &&
           wf_schema_version(db) >= WF_SCHEMA_10;
}

// Uses the contact methods whose rules have already fired. The later rules keep their times.
static void notify_again(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const struct wf_memo_contacts *own = wf_memo_contacts(op, p->user);
    wf_unix_ms paged = wf_person_rules_from(p);

    for (size_t i = 0; i < own->n; i++)
        if (wf_contact_next(own->all[i], a->m->urgency, paged, paged - 1, 0) <=
            wf_timestamp_ms(p->rules_done_at))
            wf_waiting_add(op, own->all[i], a, p->why, wf_when(op));
    wf_arena_back(op->arena, mark);
}

void wf_alert_worsened(struct wf_op *op, struct wf_alert *a, bool became_urgent)
{
    Wf__Alert *m = a->m;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_episode_wants(op, m,
                     wf_taken(op));    // a delayed acknowledgement was meant for the milder alert
    wf_leaders_release(op, a->number); // a group has one severity
    op->s->hooks->primary_worsened(op, a);
    wf_symptom_release(op, a->number, false);
    if (wf_has_schema(op, WF_SCHEMA_9))
        m->worsened_at = wf_arena_time(op->arena, wf_when(op));
    if (m->hold) {
        m->n_returns_to = 0; // it will start at the first step
        return;
    }
    if (became_urgent || m->state != WF__ALERT_STATE__TRIGGERED || !m->escalates_at) {
        wf_alert_restart(op, a, wf_when(op), "its severity has increased");
        return;
    }
    for (size_t i = 0; i < m->n_people; i++)
        if (wf_person_is(m->people[i], WF_PERSON_CURRENT))
            notify_again(op, a, m->people[i]);
}
