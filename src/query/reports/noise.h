// SPDX-License-Identifier: Apache-2.0
// Ranks the alerts that paged most in a report's period.
#ifndef WF_STATE_NOISE_H
#define WF_STATE_NOISE_H

#include "base/limits/reports.h"
#include "query/reports/tally.h"

// Runs wf_tally_count() and, in the same pass, fills report->noisiest with up to `limit` rows.
// They live in the reader's arena.
int wf_tally_count_noise(struct wf_tally *t, size_t limit, Wf__GetPagerReportResponse *report,
                         struct wf_err *err);

// Computes the key by which alerts count together. It ignores numbers, so "Disk 91% full on db-4" and
// "Disk 94.5% full on db-7" have the same key.
uint64_t wf_noise_key(const Wf__Alert *alert);
uint64_t wf_noise_key_of(const char *service, const char *summary, size_t len);

#endif
