// SPDX-License-Identifier: Apache-2.0
// Limits of the replay of another pager's history. web/screens/import/history.ts has the same values.
#ifndef WF_BASE_LIMITS_REPLAY_H
#define WF_BASE_LIMITS_REPLAY_H

// Alerts in one request, so that it takes a fraction of a second.
#define WF_REPLAY_ALERTS_MAX 200
// Their bytes, which leaves most of a request to the timelines.
#define WF_REPLAY_BYTES (256U << 10)
// A history file: about 100,000 alerts.
#define WF_HISTORY_FILE_MAX (256U << 20)
// A service's replay is evidence if so many of its alerts were compared, and so many percent of them.
#define WF_REPLAY_EVIDENCE_ALERTS  10
#define WF_REPLAY_EVIDENCE_PERCENT 75

#endif
