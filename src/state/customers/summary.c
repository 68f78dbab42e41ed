// SPDX-License-Identifier: Apache-2.0
#include "state/customers/summary.h"

#include "state/core/db/schema.h"
#include "state/customers/affected.h"
#include "state/customers/open_entry.h"
#include "state/customers/promise.h"
#include "state/customers/tickets.h"
#include "state/status_page/returned.h"
#include "state/status_page/spooled_status.h"

void wf_customers_look(struct wf_op *op, const Wf__Incident *inc)
{
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_story_resolve_superseded(op, inc);
    if (inc->resolved_at)
        wf_returned_settle(op, inc);
    wf_promise_look(op, inc);
    wf_open_entry_look(op, inc);
    wf_affected_look(op, inc);
    wf_support_look(op, inc);
}

Wf__CustomerSummary *wf_customer_summary(struct wf_db *db, struct wf_arena *a,
                                         const Wf__Incident *inc)
{
    if (wf_schema_version(db) < WF_SCHEMA_4)
        return NULL;
    Wf__CustomerSummary *s = WF_NEW(a, Wf__CustomerSummary, wf__customer_summary__init);
    wf_promise_summarize(db, a, inc, s);
    wf_affected_summarize(db, a, inc, s);
    wf_support_summarize(db, a, inc, s);
    return s->update_due_at || s->key_customers > 0 || s->tickets > 0 ? s : NULL;
}
