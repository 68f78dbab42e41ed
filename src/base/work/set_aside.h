// SPDX-License-Identifier: Apache-2.0
// The process's crash table (base/work/crash_table.h). It is empty until the daemon loads it. Any thread.
#ifndef WF_BASE_SET_ASIDE_H
#define WF_BASE_SET_ASIDE_H

#include "base/result.h"
#include "base/work/crash_table.h"

// For results and errors about work that did not run.
#define WF_SET_ASIDE_TEXT "the server has set this aside after crashes: run `watchfire doctor`"

// True if the work must not run. A new version of it is tried again. Takes no lock on a healthy node.
bool wf_is_set_aside(const struct wf_work *work);
// True if any work of that kind has crashed lately.
bool wf_has_crashed(const struct wf_work *work);
// See wf_crash_table_suspects().
bool wf_is_suspect(const struct wf_work *work);
// Sets the error of a request that is set aside, and returns its code.
int wf_fail_set_aside(struct wf_err *err);

// reports is the text of the last crashes for support bundles. It must never change or be freed.
void wf_set_aside_load(const struct wf_crash_table *loaded, const char *reports);
const char *wf_crash_reports(void);

// Copies the table, unless out is NULL. Returns a number that grows with each change.
uint64_t wf_set_aside_read(struct wf_crash_table *out);
// See wf_crash_table_age().
void wf_set_aside_age(int64_t delay_ms);
void wf_set_aside_retry_all(void);

#endif
