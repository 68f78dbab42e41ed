// SPDX-License-Identifier: Apache-2.0
// Where a primary pager's API is. Pure functions, any thread.
#ifndef WF_PAGER_PRIMARY_URL_H
#define WF_PAGER_PRIMARY_URL_H

#include <stdbool.h>

#include "watchfire/v1/primary_pager.pb-c.h"

// Returns the base URL, which is never empty.
const char *wf_primary_url(const Wf__PrimaryPager *p);
// True if the integration keys stay with the same server, or move between the vendor's own regions or products.
bool wf_primary_keeps_keys(const Wf__PrimaryPager *before, const Wf__PrimaryPager *after);
// True for a move between Opsgenie and Jira Service Management.
bool wf_primary_changes_product(const Wf__PrimaryPager *before, const Wf__PrimaryPager *after);

#endif
