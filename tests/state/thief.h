// SPDX-License-Identifier: Apache-2.0
// A stolen token, for tests on paging_rig.h.
#ifndef WF_TESTS_STATE_THIEF_H
#define WF_TESTS_STATE_THIEF_H

#include "paging_rig.h"

#define OTHER "'AgEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define THIEF (rig.w.token = 1, "-")

// Puts sam on call, and makes tia's token tok-1 with the hash OTHER. THIEF calls with it.
void steal(void);
void revoke_at(int64_t s);

#endif
