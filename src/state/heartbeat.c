// SPDX-License-Identifier: Apache-2.0
#include "state/heartbeat.h"

#include <string.h>

#include "proto/time.h"
#include "state/due.h"
#include "state/escalation.h"
#include "state/ledger.h"
#include "state/refuse.h"
#include "state/things.h"

enum { GRACE_S = 60, LONGEST_S = 366 * 86400, AGAIN_MS = 60000 };

static int64_t patience_ms(const Wf__Heartbeat *h)
{
    return wf_duration_ms(h->every) + (h->grace ? wf_duration_ms(h->grace) : GRACE_S * 1000);
}

static const char *key_of(struct wf_op *op, const Wf__Heartbeat *h)
{
    return wf_arena_printf(op->arena, "heartbeat/%s", h->name);
}

static void resolve(struct wf_op *op, const Wf__Actor *by, const Wf__Heartbeat *h)
{
    struct wf_alert a;

    if (wf_alert_load(op, wf_alert_open(&op->s->db, h->service, key_of(op, h)), &a))
        wf_alert_answer(op, &a, by, WF__ANSWER__RESOLVE, 0);
}

static void trigger(struct wf_op *op, const Wf__Actor *by, const Wf__Heartbeat *h, const char *what,
                    const char *details)
{
    const void *service = wf_thing_find(&op->s->db, op->arena, &wf_kind_service, h->service);
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = key_of(op, h);
    s.summary = wf_arena_printf(op->arena, "Heartbeat %s %s",
                                h->display_name[0] != '\0' ? h->display_name : h->name, what);
    s.severity = WF__ALERT_SEVERITY__CRITICAL;
    s.details = details;
    if (service)
        wf_alert_signal(op, by, service, &s);
}

void wf_heartbeat_ping(struct wf_op *op, const Wf__Actor *by, const Wf__Heartbeat *h, bool failed,
                       const Wf__Signal *s)
{
    if (h->paused)
        return;
    wf_due_set(op, WF_DUE_HEARTBEAT, h->name, op->time + patience_ms(h));
    if (failed)
        trigger(op, by, h, "reports a failure", s->details);
    else
        resolve(op, by, h);
}

void wf_heartbeat_fall_due(struct wf_op *op, const char *name)
{
    const Wf__Heartbeat *h =
        (Wf__Heartbeat *)wf_thing_find(&op->s->db, op->arena, &wf_kind_heartbeat, name);

    if (!h)
        return;
    trigger(op, &wf_the_pager, h, "is missing", "");
    int64_t every = wf_duration_ms(h->every);
    wf_due_set(op, WF_DUE_HEARTBEAT, name, op->time + (every > AGAIN_MS ? every : AGAIN_MS));
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Heartbeat *h = (Wf__Heartbeat *)thing;
    int64_t ms;

    wf_need_line(op, "service", h->service, 1, WF_USER_NAME_MAX);
    if (wf_need_message(op, "every", h->every))
        wf_need_duration(op, "every", h->every, 0, 1, LONGEST_S, &ms);
    wf_need_duration(op, "grace", h->grace, GRACE_S, 0, LONGEST_S, &ms);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Heartbeat *old = before, *h = after;
    bool runs = h && !h->paused;

    if (old && (!runs || strcmp(old->service, h->service) != 0))
        resolve(op, op->actor, old);
    if (!runs)
        wf_due_set(op, WF_DUE_HEARTBEAT, (h ? h : old)->name, 0);
    else if (!old || old->paused || patience_ms(old) != patience_ms(h))
        wf_due_set(op, WF_DUE_HEARTBEAT, h->name, op->time + patience_ms(h));
}

const struct wf_kind wf_kind_heartbeat = {
    .service = &wf__heartbeat_service__descriptor,
    .type = &wf__heartbeat__descriptor,
    .names = {{.field = "manager"}, {.field = "service", .kind = &wf_kind_service}},
    .check = check,
    .changed = changed,
};
