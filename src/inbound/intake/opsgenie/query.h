// SPDX-License-Identifier: Apache-2.0
// Opsgenie's search language: status: open AND (tag: db OR message: "disk full"). Pure functions.
#ifndef WF_INTAKE_OPSGENIE_QUERY_H
#define WF_INTAKE_OPSGENIE_QUERY_H

#include "inbound/intake/intake.h"

struct wf_og_query;

// Parses valid UTF-8 into an arena that does not fail. An empty text gives NULL, which matches every
// alert. Errors are INVALID_ARGUMENT, and name what is not supported.
int wf_og_query_parse(struct wf_arena *a, const char *text, const struct wf_og_query **out,
                      struct wf_err *err);
bool wf_og_query_matches(const struct wf_og_query *q, const Wf__Alert *alert);
// True if no resolved alert can match, so that a search may skip them.
bool wf_og_query_is_open(const struct wf_og_query *q);

#endif
