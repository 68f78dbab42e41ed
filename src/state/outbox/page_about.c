// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/page_about.h"

#include "state/alerts/alerts.h"

const char *wf_page_about(struct wf_arena *a, const Wf__Page *p)
{
    const char *id = wf_alert_id(a, (int64_t)p->alert);

    switch (p->kind) {
    case WF__PAGE_KIND__ALERT:
        return p->alerts > 1 ? wf_arena_printf(a, "%s and %u more", id, p->alerts - 1) : id;
    case WF__PAGE_KIND__UPDATE:
        return wf_arena_printf(a, "News of %s", id);
    case WF__PAGE_KIND__REPORT:
        return "A report";
    case WF__PAGE_KIND__CLUSTER:
        return "News that the cluster does not work";
    case WF__PAGE_KIND__CODE:
        return "A code";
    case WF__PAGE_KIND__LOGIN:
        return "A login link";
    case WF__PAGE_KIND__TEST:
        return "A test";
    case WF__PAGE_KIND__CHAT:
        return p->alert != 0 ? wf_arena_printf(a, "News of %s", id) : "News";
    case WF__PAGE_KIND__ON_CALL:
        return "Who is on call";
    case WF__PAGE_KIND__REMINDER:
        return "A reminder";
    case WF__PAGE_KIND__SYNTHETIC:
        return "A synthetic page";
    default:
        return "A reply";
    }
}
