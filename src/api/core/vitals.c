// SPDX-License-Identifier: Apache-2.0
#include "api/core/vitals.h"

#include "api/core/context.h"
#include "inbound/probe/glance.h"
#include "proto/wire.h"

static int add_last_hour(struct wf_api *api, struct wf_arena *a, const Wf__Vital *v,
                         Wf__VitalReading *reading, struct wf_err *err)
{
    struct wf_gauge_history history = {0};
    int rc = WF_OK;
    if (v->n_probes == 0)
        rc = wf_state_vital_history(api->reader, v->name, &history, err);
    else if (api->o.glance)
        wf_glance_history(api->o.glance, v, &history);
    wf_gauge_history_show(a, &history, wf_api_time(api), reading);
    return rc;
}

static int read_all(struct wf_api *api, struct wf_arena *a, bool last_hour,
                    Wf__VitalReading *out[WF_VITALS_MAX], size_t *n, struct wf_err *err)
{
    struct wf_gauge all[WF_VITALS_MAX];
    int rc = wf_state_vitals(api->reader, a, all, n, err);
    for (size_t i = 0; rc == WF_OK && i < *n; i++) {
        if (all[i].vital->n_probes > 0 && api->o.glance)
            wf_glance_measure(api->o.glance, &all[i], (int64_t)(uv_hrtime() / 1000000));
        out[i] = wf_gauge_read(a, &all[i], wf_api_time(api));
        if (last_hour)
            rc = add_last_hour(api, a, all[i].vital, out[i], err);
    }
    return rc;
}

int wf_vitals_read(struct wf_api *api, struct wf_arena *a, Wf__VitalReading *out[WF_VITALS_MAX],
                   size_t *n, struct wf_err *err)
{
    return read_all(api, a, false, out, n, err);
}

int wf_vitals_append(struct wf_api *api, const ProtobufCMessage *request, struct wf_err *err)
{
    enum { HEALTH = 120 };
    const ProtobufCMessageDescriptor *d = request->descriptor;
    Wf__VitalReading *all[WF_VITALS_MAX];
    struct wf_arena arena;
    size_t n;
    if (d != &wf__get_overview_request__descriptor && d != &wf__get_brief_request__descriptor &&
        d != &wf__list_vitals_request__descriptor)
        return WF_OK;
    wf_arena_init(&arena, SIZE_MAX); // does not fail, and allocates nothing unless it has to
    int rc = read_all(api, &arena, true, all, &n, err);
    for (size_t i = 0; rc == WF_OK && i < n; i++)
        wf_wire_put_message(&api->scratch, HEALTH,
                            &all[i]->base); // the last append reports a failure
    wf_arena_free(&arena);
    return rc;
}
