// SPDX-License-Identifier: Apache-2.0
// What the result of a path test means. The alerts and the doctor's findings share these causes and
// words. Pure functions; the arenas must not fail.
#ifndef WF_API_PATH_RESULTS_H
#define WF_API_PATH_RESULTS_H

#include "base/arena.h"
#include "base/clock.h"
#include "watchfire/internal/v1/member_report.pb-c.h"

bool wf_path_failed(const Wf__PathTest *t);
bool wf_path_certificate_failed(const Wf__PathTest *t);
// True if two nodes' tests have the same destination.
bool wf_path_same(const Wf__PathTest *a, const Wf__PathTest *b);

// Returns the cause of a failed test: "address/NODE", "public/NODE", "public-certificate", "dns" or
// "url". It is "from/NODE" if another node has passed that test since then. Reports may be NULL.
const char *wf_path_cause(struct wf_arena *a, const Wf__PathTest *t,
                          Wf__MemberReport *const *reports, size_t n, wf_unix_ms since);

// Returns a sentence about a failed test. from names the nodes for which it failed.
const char *wf_path_problem(struct wf_arena *a, const Wf__PathTest *t, const char *from);

#endif
