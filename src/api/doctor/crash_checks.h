// SPDX-License-Identifier: Apache-2.0
// Words what this node has set aside after crashes, for the doctor and for alerts.
#ifndef WF_API_CRASH_CHECKS_H
#define WF_API_CRASH_CHECKS_H

#include "api/doctor/diagnosis.h"
#include "base/work/crash_table.h"

// Returns a key such as "probe/shop". Callers and request bodies have no keys of their own.
const char *wf_crash_key(struct wf_arena *a, const struct wf_work *work);
// Returns what has happened, as a sentence without its subject, which is the server.
const char *wf_crash_problem(struct wf_arena *a, const struct wf_crash_row *row);
// The same for crashes that have set nothing aside. NULL if there are none to report.
const char *wf_restarts_problem(struct wf_arena *a, const struct wf_api *api,
                                struct wf_crash_table *table);

void wf_doctor_check_crashes(struct wf_diagnosis *d, const char *subject);

#endif
