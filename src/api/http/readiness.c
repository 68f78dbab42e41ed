// SPDX-License-Identifier: Apache-2.0
#include "api/http/readiness.h"

#include <string.h>

#include "api/core/context.h"
#include "delivery/degraded/closing.h"
#include "delivery/degraded/gasp.h"

bool wf_asks_about_alerts(const struct wf_request *r)
{
    return r->ex && strcmp(wf_exchange_query(r->ex), "for=alerts") == 0;
}

// A rolling update continues when a restarted node is ready. So a node that has not caught up since
// its start counts only in degraded mode, and only if its revision has worked before.
bool wf_accepts_alerts(const struct wf_api *api, const struct wf_view *view)
{
    if (!api->o.spool || !view->begun || view->fenced || api->o.port->board->shut_out)
        return false;
    return view->current || (!api->o.new_revision && wf_gasp_stranded(api->o.gasp) &&
                             !wf_gasp_is_closed(api->o.gasp));
}
