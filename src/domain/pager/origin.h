// SPDX-License-Identifier: Apache-2.0
// The origin of a URL: its scheme, host and port. Pure, any thread. It uses no URL parser, because the
// state machine's results must not depend on a library's version.
#ifndef WF_PAGER_ORIGIN_H
#define WF_PAGER_ORIGIN_H

#include <stdbool.h>

// Compares two HTTP URLs. Only letter case and a default port are normalised, so that any other
// spelling of the same host counts as another origin.
bool wf_same_origin(const char *a, const char *b);

#endif
