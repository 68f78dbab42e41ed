// SPDX-License-Identifier: Apache-2.0
// What restore.c and restore_duties.c share.
#ifndef WF_STATE_ACCOUNTS_RESTORE_PARTS_H
#define WF_STATE_ACCOUNTS_RESTORE_PARTS_H

#include "state/core/machine.h"

struct wf_restoration {
    struct wf_op *op;
    const char *user;
    Wf__RestoreUserResponse *report;
};

// Lists something in the report, as restored or as skipped.
void wf_restoration_report(const struct wf_restoration *r, bool restored, const char *kind,
                           const char *name);

// Ends the refusal of a rule that has changed nothing, so that the restoration goes on. True if there was none.
bool wf_restoration_succeeded(struct wf_op *op);

// Gives back as many duties as one command may. True if none is left.
bool wf_restore_duties(const struct wf_restoration *r);

#endif
