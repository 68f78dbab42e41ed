// SPDX-License-Identifier: Apache-2.0
// Limits of the responders that a service adds to its alerts.
#ifndef WF_BASE_LIMITS_RESPONDERS_H
#define WF_BASE_LIMITS_RESPONDERS_H

// As many as an alert can have in Opsgenie.
#define WF_FIXED_RESPONDERS_MAX 50

#endif
