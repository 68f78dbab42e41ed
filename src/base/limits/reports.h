// SPDX-License-Identifier: Apache-2.0
// Limits of reports and post-mortems.
#ifndef WF_BASE_LIMITS_REPORTS_H
#define WF_BASE_LIMITS_REPORTS_H

#include "base/limits/state.h"

// Rows in a ranking of the noisiest alerts: more than a review can discuss.
#define WF_NOISIEST_MAX 100
// Distinct alerts that one ranking tracks, in about 13 MB.
#define WF_NOISE_GROUPS_MAX 200000
// Alerts in a post-mortem's timeline. More would bury the events that the author picked.
#define WF_TIMELINE_ALERTS_MAX 10
// Events of each such alert that are searched for its acknowledgement, on an API worker.
#define WF_TIMELINE_SEARCH_MAX 1000
// The acknowledgements of each such alert, which may expire and be repeated for days.
#define WF_TIMELINE_ACKS_MAX 5
// The newest notes of an incident's alerts, and the bytes shown of each: 400 kB in all.
#define WF_TIMELINE_NOTES_MAX  100
#define WF_TIMELINE_NOTE_BYTES 4000
// Lines for an incident's newest responder requests and their responses.
#define WF_TIMELINE_REQUEST_LINES_MAX 300

// Teams, services and people on one page of a report. As JSON they still fit in a response.
#define WF_REPORT_PAGE_ROWS 2000

// Searching a list: the text's length, and what one call reads in about 10 ms.
#define WF_LIST_SEARCH_MAX   512
#define WF_LIST_SEARCH_ROWS  5000
#define WF_LIST_SEARCH_BYTES (2 * (size_t)WF_PAGE_BYTES)
// The largest page of risks: its schedules and policies, or the users that a request names. A page
// with so many risks ends after the current schedule or step, which has at most WF_ALERT_PEOPLE_MAX people.
#define WF_RISKS_PAGE_MAX 200

#endif
