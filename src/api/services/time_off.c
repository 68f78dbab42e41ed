// SPDX-License-Identifier: Apache-2.0
// Turns the days of a request for time off into times, in the time zone of the person who is away.
#include <stdio.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "proto/time.h"
#include "query/oncall/zone_use.h"

static const wf_unix_ms DAY = 86400000;

// Replaces *time by the start of that day, or of a later day, in the zone. storage holds the new time.
static int convert(const char *field, const char *day, int days_later, const char *zone_name,
                   Google__Protobuf__Timestamp **time, Google__Protobuf__Timestamp *storage,
                   struct wf_err *err)
{
    char midnight[32];
    wf_local_ms local;
    struct wf_zone zone;

    if (!*day)
        return WF_OK;
    if (*time)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TWICE,
                              "%s replaces %s: give only one of them", field,
                              days_later ? "ends_at" : "starts_at");
    snprintf(midnight, sizeof midnight, "%.20sT00:00", day);
    if (wf_local_parse(midnight, &local) != WF_OK)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "%s is not a date: write it like 2027-08-02", field);
    if (!zone_name)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_TIME_ZONE,
                              "%s needs a user with a time zone: set one in their profile, or give "
                              "starts_at and ends_at",
                              field);
    local += days_later * DAY;
    int rc = wf_zone_read(zone_name, local - 2 * DAY, local + 2 * DAY, &zone, err);
    if (rc == WF_OK)
        wf_timestamp_init(*time = storage, wf_zone_when(&zone, local));
    return rc;
}

static void propose(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                    const Wf__ReadInfo *info)
{
    Wf__RequestTimeOffRequest q = *(const Wf__RequestTimeOffRequest *)wf_call_request(call);
    const char *zone = *q.first_day || *q.last_day
                           ? wf_state_absentee_zone(api->reader, *q.user ? q.user : who->name, q.id)
                           : NULL;
    Google__Protobuf__Timestamp starts, ends;
    struct wf_err err;

    (void)info;
    if (convert("first_day", q.first_day, 0, zone, &q.starts_at, &starts, &err) != WF_OK ||
        convert("last_day", q.last_day, 1, zone, &q.ends_at, &ends, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    q.first_day = q.last_day = "";
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){.body = &q.base});
}

void wf_request_time_off(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    static const struct wf_rule behind_the_fence = {.kind = WF_RULE_LOOK, .look = propose};
    const Wf__RequestTimeOffRequest *q = (const void *)wf_call_request(call);

    if (*q->first_day || *q->last_day)
        wf_read(api, call, &behind_the_fence);
    else
        propose(api, call, who, NULL);
}
