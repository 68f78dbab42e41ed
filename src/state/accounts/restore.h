// SPDX-License-Identifier: Apache-2.0
// Undoes an offboarding from its record (offboarding_record.h). From schema 10.
//
// - The account is created anew, so no session, token, certificate, feed or link of the old account works again.
// - A contact method or login email address stays away if the credential that set it up has been revoked.
// - A user who has an account again keeps it, and gets what it lacks.
// - Whatever somebody has changed since the offboarding stays as it is, and is reported as skipped.
#ifndef WF_STATE_ACCOUNTS_RESTORE_H
#define WF_STATE_ACCOUNTS_RESTORE_H

#include "state/core/machine.h"

void wf_user_restore(struct wf_op *op, const Wf__RestoreUserRequest *r);

#endif
