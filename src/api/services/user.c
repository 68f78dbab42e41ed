// SPDX-License-Identifier: Apache-2.0
// A profile's time zone is checked here, since the state knows none.
#include "api/core/context.h"
#include "api/core/write.h"
#include "api/core/zones.h"
#include "api/services/rules.h"

void wf_update_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__UpdateUserRequest *r = (const void *)wf_call_request(call);
    struct wf_zone zone;
    struct wf_err err;
    if (r->user && *r->user->time_zone &&
        wf_zone_read(r->user->time_zone, 0, 0, &zone, &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &r->base});
}
