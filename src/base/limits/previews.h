// SPDX-License-Identifier: Apache-2.0
// Limits of PreviewChanges, which any viewer can call.
#ifndef WF_BASE_LIMITS_PREVIEWS_H
#define WF_BASE_LIMITS_PREVIEWS_H

#define WF_CONSEQUENCES_SHOWN 1000
#define WF_PREVIEW_DAYS       28    // in which a service must reach somebody
#define WF_PREVIEW_MS         60000 // for callers other than admins
// These bound its memory: the changes with their planned shifts, and the shifts of all schedules.
#define WF_PREVIEW_BYTES  (16 * 1024 * 1024)
#define WF_PREVIEW_SHIFTS 2000000

#endif
