// SPDX-License-Identifier: Apache-2.0
// Writes an alert's events to the event log.
#include "proto/names.h"
#include "state/escalation/escalation_parts.h"
#include "state/alerts/ledger.h"

enum { NAMES_SHOWN = 5 };

Wf__PagerRecord *wf_alert_record(struct wf_op *op, const struct wf_alert *a, int action,
                                 wf_unix_ms meant)
{
    Wf__PagerRecord *r = wf_ledger_record(op, action, meant);

    r->alert_id = a->m->id;
    r->service = a->m->service;
    r->step = a->m->step;
    r->expired = a->m->expired && action == WF__PAGER_ACTION__RESOLVED;
    wf_figures_of_alert(op, a->m, r);
    return r;
}

void wf_alert_note_at(struct wf_op *op, const struct wf_alert *a, int action, wf_unix_ms meant,
                      const char *words)
{
    wf_ledger_put(op, &wf_the_pager, a->number, wf_alert_record(op, a, action, meant),
                  wf_arena_printf(op->arena, "%s %s", a->m->id, words));
}

void wf_alert_note(struct wf_op *op, const struct wf_alert *a, int action, const char *words)
{
    wf_alert_note_at(op, a, action, 0, words);
}

void wf_alert_say(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, int action,
                  const char *sentence)
{
    wf_ledger_put(op, by, a->number, wf_alert_record(op, a, action, 0), sentence);
}

const char *wf_alert_note_by(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                             int action, const char *did)
{
    const char *who = by->role == WF__ROLE__INGEST       ? "Its source"
                      : by->kind == WF__ACTOR_KIND__NODE ? "The time-out"
                                                         : wf_display_name(op, by->name);
    const char *sentence = wf_arena_printf(op->arena, "%s %s %s", who, did, a->m->id);

    wf_ledger_put(op, by, a->number, wf_alert_record(op, a, action, 0), sentence);
    return sentence;
}

void wf_alert_note_trigger(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by)
{
    const Wf__Alert *m = a->m;
    const char *what =
        a->service
            ? wf_arena_printf(op->arena, "of %s%s is %s%s", m->service,
                              m->shadow ? " (shadow)" : "", m->count > 1 ? "now " : "",
                              wf_enum_name(&wf__alert_severity__descriptor, m->signal->severity))
            : wf_arena_printf(op->arena, "is a call by %s", m->signal->source);

    wf_ledger_put(op, by, a->number, wf_alert_record(op, a, WF__PAGER_ACTION__TRIGGERED, 0),
                  wf_arena_printf(op->arena, "%s %s: %s", m->id, what, m->signal->summary));
}

size_t wf_alert_note_people(struct wf_op *op, const struct wf_alert *a, size_t n, bool reached,
                            wf_unix_ms meant)
{
    Wf__PagerRecord *r = wf_alert_record(
        op, a, reached ? WF__PAGER_ACTION__ESCALATED : WF__PAGER_ACTION__NOBODY, meant);
    const char *names = "";

    r->users = wf_arena_calloc(op->arena, n, sizeof *r->users);
    for (size_t i = a->m->n_people - n; i < a->m->n_people; i++) {
        const Wf__PagedPerson *p = a->m->people[i];
        if (p->unreachable == reached)
            continue;
        r->users[r->n_users++] = p->user;
        if (r->n_users > NAMES_SHOWN)
            continue;
        names = wf_arena_printf(op->arena, "%s%s%s (%s)", names, r->n_users > 1 ? ", " : "",
                                p->user, p->why);
        if (p->reason)
            r->reasons = wf_arena_grow(op->arena, r->reasons, r->n_reasons++, p->reason);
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
