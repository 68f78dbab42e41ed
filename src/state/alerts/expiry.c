// SPDX-License-Identifier: Apache-2.0
// When an alert is resolved without anybody's doing.
#include <string.h>

#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation_parts.h"
#include "state/alert_rules/route.h"

enum { CALL_MS = 24 * 3600 * 1000, TEST_MS = 15 * 60 * 1000 };

static bool is_alert_of(struct wf_op *op, const struct wf_alert *a, const ProtobufCMessage *monitor)
{
    struct wf_keyed_alerts open;

    if (!monitor || wf_field_flag(monitor, "paused"))
        return false;
    wf_route_open_all(&op->s->db, wf_field_text(monitor, "service"), a->m->signal->key, &open);
    for (size_t i = 0; i < open.n; i++)
        if (open.number[i] == a->number)
            return true;
    return false;
}

// Watchfire's own monitors do not repeat an alert while nothing changes, and resolve it when they recover.
static bool is_monitored(struct wf_op *op, const struct wf_alert *a)
{
    static const struct {
        const char *prefix;
        const struct wf_kind *kind;
    } monitors[] = {
        {"probe/", &wf_kind_probe}, {"heartbeat/", &wf_kind_heartbeat}, {"vital/", &wf_kind_vital}};
    const char *key = a->m->signal->key;

    for (size_t i = 0; i < sizeof monitors / sizeof *monitors; i++) {
        size_t n = strlen(monitors[i].prefix);
        if (strncmp(key, monitors[i].prefix, n) == 0)
            return is_alert_of(op, a,
                               wf_thing_find(&op->s->db, op->arena, monitors[i].kind, key + n));
    }
    return false;
}

static bool can_be_idle(struct wf_op *op, const struct wf_alert *a)
{
    if (a->m->leased || (a->m->state == WF__ALERT_STATE__SILENCED && wf_alert_is_unheard(a->m)))
        return false;
    return !a->service ||
           (a->service->idle_timeout && !(wf_has_schema(op, WF_SCHEMA_9) && is_monitored(op, a)));
}

wf_unix_ms wf_alert_expires_at(struct wf_op *op, const struct wf_alert *a)
{
    if (a->m->signal->test)
        return a->m->acknowledged_at ? wf_timestamp_ms(a->m->acknowledged_at)
                                     : wf_timestamp_ms(a->m->triggered_at) + TEST_MS;
    if (!can_be_idle(op, a))
        return INT64_MAX;
    wf_unix_ms heard = wf_timestamp_ms(a->m->repeated_at), held = wf_timestamp_ms(a->m->held_at);
    return (heard > held ? heard : held) +
           (a->service ? wf_duration_ms(a->service->idle_timeout) : CALL_MS);
}
