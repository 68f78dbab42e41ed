// SPDX-License-Identifier: Apache-2.0
// In half of the stories, every message about several alerts counts as large, and its slices are slow. So
// answers, failures and outages come while its bookkeeping is unfinished (state/outbox/slices.h).
#ifndef WF_TESTS_API_COMPANY_SLICES_H
#define WF_TESTS_API_COMPANY_SLICES_H

#include "state/outbox/slices.h"

// Selects the alerts of the page ?1.
#define ALERTS_OF_PAGE                                                                             \
    "SELECT alert FROM told WHERE page = ?1"                                                       \
    " UNION SELECT alert FROM waiting WHERE kind = 1" WF_CLAIMED_BY("?1")

#endif
