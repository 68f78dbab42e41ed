// SPDX-License-Identifier: Apache-2.0
// Undoes an offboarding. From schema 10.
#ifndef WF_STATE_ACCOUNTS_RESTORE_H
#define WF_STATE_ACCOUNTS_RESTORE_H

#include "state/core/machine.h"

void wf_user_restore(struct wf_op *op, const Wf__RestoreUserRequest *r);

#endif
