// SPDX-License-Identifier: Apache-2.0
// Limits of PreviewChanges, which any viewer can call.
#ifndef WF_BASE_LIMITS_PREVIEWS_H
#define WF_BASE_LIMITS_PREVIEWS_H

#include <stddef.h>

#define WF_CONSEQUENCES_SHOWN 1000
#define WF_PREVIEW_DAYS       28 // in which a service must reach somebody
// The examples of alerts that are routed for one service, and the routes that are tested for them in all. A route by
// label needs an example for each service.
#define WF_PREVIEW_SAMPLES_MAX     50000
#define WF_PREVIEW_ROUTE_TESTS_MAX 2000000

// Larger requests wait with the reports, so that they delay nobody's confirmation dialog.
#define WF_PREVIEW_SMALL_BYTES ((size_t)64 * 1024)
// Running time. Admins always get the longer one, which must stay below WF_HANG_SLOW.
#define WF_PREVIEW_SMALL_MS 20000
#define WF_PREVIEW_LARGE_MS 60000

#define WF_PREVIEW_BYTES        ((size_t)16 * 1024 * 1024)  // compressed changes, once unpacked
#define WF_PREVIEW_GROWTH_BYTES ((size_t)64 * 1024 * 1024)  // of the copy, before each command
#define WF_PREVIEW_SURVEY_BYTES ((size_t)192 * 1024 * 1024) // memory for one side of the comparison

#endif
