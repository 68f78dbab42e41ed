// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/traffic.h"

#include <stdbool.h>

enum wf_traffic wf_traffic_of(const Wf__Delivery *d)
{
    const Wf__Page *p = d->page;

    if (p->news)
        return WF_TRAFFIC_SUBSCRIBERS;
    if (p->outbound)
        return p->outbound->to_primary ? WF_TRAFFIC_PAGES : WF_TRAFFIC_UPDATES;
    if (p->post)
        return WF_TRAFFIC_CHAT;
    // A page from before schema 7 does not say so itself.
    bool low_priority = p->low_priority || (d->alert && d->alert->drill && p->services <= 1);
    return p->kind == WF__PAGE_KIND__CLUSTER || (p->kind == WF__PAGE_KIND__ALERT && !low_priority)
               ? WF_TRAFFIC_PAGES
               : WF_TRAFFIC_NOTICES;
}
