// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/primary_url.h"

#include "domain/pager/origin.h"

static const char *region_url(const Wf__PrimaryPager *p, bool eu)
{
    if (p->type == WF__PRIMARY_PAGER_TYPE__OPSGENIE)
        return eu ? "https://api.eu.opsgenie.com" : "https://api.opsgenie.com";
    return eu ? "https://events.eu.pagerduty.com" : "https://events.pagerduty.com";
}

const char *wf_primary_url(const Wf__PrimaryPager *p)
{
    return *p->url ? p->url : region_url(p, false);
}

static bool is_at_vendor(const Wf__PrimaryPager *p)
{
    return wf_same_origin(wf_primary_url(p), region_url(p, false)) ||
           wf_same_origin(wf_primary_url(p), region_url(p, true));
}

static bool is_at_jsm(const Wf__PrimaryPager *p)
{
    return p->type == WF__PRIMARY_PAGER_TYPE__OPSGENIE &&
           wf_same_origin(wf_primary_url(p), "https://api.atlassian.com");
}

bool wf_primary_changes_product(const Wf__PrimaryPager *before, const Wf__PrimaryPager *after)
{
    return (is_at_vendor(before) && is_at_jsm(after)) || (is_at_jsm(before) && is_at_vendor(after));
}

bool wf_primary_keeps_keys(const Wf__PrimaryPager *before, const Wf__PrimaryPager *after)
{
    return wf_same_origin(wf_primary_url(before), wf_primary_url(after)) ||
           (is_at_vendor(before) && is_at_vendor(after)) ||
           wf_primary_changes_product(before, after);
}
