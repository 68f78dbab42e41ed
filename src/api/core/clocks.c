// SPDX-License-Identifier: Apache-2.0
#include "api/core/clocks.h"

#include "domain/pager/time/plan.h"
#include "proto/fields.h"

static const wf_unix_ms DAY = 24 * 3600000;
// The past is for the replay of another pager's history.
enum { DAYS_BEFORE = 60, DAYS_AHEAD = 5 * 366 };

Wf__ZoneClock *wf_clock_read(const char *name, wf_unix_ms now, struct wf_zone_clock *c)
{
    struct wf_zone zone;
    struct wf_err err;
    if (!*name || wf_zones_version(c->version, &err) != WF_OK ||
        wf_zone_read(name, now - DAYS_BEFORE * DAY, now + DAYS_AHEAD * DAY, &zone, &err) != WF_OK)
        return NULL;
    for (unsigned i = 0; i < zone.n; i++) {
        c->starts[i] = (uint32_t)(zone.parts[i].from / WF_MINUTE_MS);
        c->offsets[i] = (int32_t)(zone.parts[i].offset / 1000);
    }
    wf__zone_clock__init(&c->m);
    c->m.name = name;
    c->m.time_zones = c->version;
    c->m.starts = c->starts;
    c->m.offsets = c->offsets;
    c->m.n_starts = c->m.n_offsets = zone.n;
    return &c->m;
}

Wf__ZoneClock *wf_clock_for(wf_unix_ms now, const ProtobufCMessage *request,
                            struct wf_zone_clock *c)
{
    const ProtobufCMessage *thing = wf_field_message(request, "silence");
    thing = thing ? thing : wf_field_message(request, "heartbeat");
    thing = thing ? thing : wf_field_message(request, "service");
    thing = thing ? thing : wf_field_message(request, "route");
    thing = thing ? thing : wf_field_message(request, "maintenance");
    thing = thing ? thing : wf_field_message(request, "schedule");
    thing = thing ? thing : wf_field_message(request, "stakeholder");
    if (request && request->descriptor == &wf__update_user_request__descriptor)
        thing = wf_field_message(request, "user");
    return thing ? wf_clock_read(wf_field_text(thing, "time_zone"), now, c) : NULL;
}
