// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/flapping.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/due.h"
#include "state/escalation/escalation.h"

// Returns the wait of an alert that has a balance; otherwise 0.
static int64_t wait_ms(const struct wf_op *op, const struct wf_alert *a)
{
    if (!a->service || !a->service->wait_before_paging || !*a->m->signal->key ||
        !wf_has_schema(op, WF_SCHEMA_4))
        return 0;
    return wf_duration_ms(a->service->wait_before_paging);
}

// A hash, because a key can be long, and can be redacted.
static const char *timer_of(struct wf_arena *a, const char *service, const char *key)
{
    enum { BYTES = 12 };
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(service, strlen(service) + 1, key, strlen(key), hash);
    return wf_hex(hash, BYTES, wf_arena_alloc(a, 2 * BYTES + 1));
}

int64_t wf_flapping_balance(wf_unix_ms zero_at, wf_unix_ms opened, int64_t wait)
{
    return MAX(0, MIN(zero_at - opened, wait));
}

wf_unix_ms wf_flapping_zero_at(const Wf__Alert *resolved, int64_t waited, int64_t wait)
{
    wf_unix_ms at = wf_timestamp_ms(resolved->resolved_at);
    int64_t fired = MAX(0, at - wf_timestamp_ms(resolved->triggered_at));

    return at + MIN(wait, fired + waited);
}

int64_t wf_flapping_balance_at(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                               const char *key, wf_unix_ms at)
{
    if (!service->wait_before_paging || !*key)
        return 0;
    return wf_flapping_balance(wf_due_at(db, WF_DUE_FLAPPING, timer_of(a, service->name, key)), at,
                               wf_duration_ms(service->wait_before_paging));
}

void wf_flapping_opened(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;

    if (wait_ms(op, a) == 0)
        return;
    int64_t balance = wf_flapping_balance_at(&op->s->db, op->arena, a->service, m->signal->key,
                                             wf_timestamp_ms(m->triggered_at));
    if (balance == 0)
        return;
    m->waited_before = wf_arena_alloc(op->arena, sizeof *m->waited_before);
    wf_duration_init(m->waited_before, balance);
    wf_alert_note(op, a, WF__PAGER_ACTION__FLAPPING,
                  wf_arena_printf(op->arena,
                                  "waits %lld s less before paging, because its key was firing "
                                  "shortly before",
                                  (long long)(balance + 999) / 1000));
}

void wf_flapping_resolved(struct wf_op *op, const struct wf_alert *a)
{
    int64_t wait = wait_ms(op, a);
    const Wf__Alert *m = a->m;

    if (wait == 0)
        return;
    int64_t waited = m->waited_before ? wf_duration_ms(m->waited_before) : 0;
    // The timer may be in the past: the next item of a spool can still use it.
    wf_due_set(op, WF_DUE_FLAPPING, timer_of(op->arena, m->service, m->signal->key),
               wf_flapping_zero_at(m, waited, wait));
}

void wf_flapping_fall_due(struct wf_op *op, const char *id)
{
    (void)op, (void)id; // the timer was all that was stored
}
