// SPDX-License-Identifier: Apache-2.0
// Applies one command: unpacks and checks it, identifies the caller and their permissions,
// recognises a retry, runs the rule and packs the result. The rules:
//
// - Permissions come from the state at this index. The command names only a certificate or a token;
//   the opinion of the node that accepted it does not count.
// - Only nodes make the commands of nodes (tick, genesis, member, refusals, token use), and nodes
//   make no others. INGEST may do nothing here.
// - A refused command changes nothing (state/core/db/undo.h), except for the audit log, the caller's
//   quotas, and what its row in state/core/method_table.h names.
// - A request with dry_run is carried out and answered like any other, and then undone completely:
//   no event, no remembered request id. A refusal for lack of permission is still recorded in the
//   audit.
// - A malformed request is refused like any other. An unknown request comes from a newer program:
//   the node then stops (FAILED_PRECONDITION), so that its state does not diverge.
#ifndef WF_STATE_APPLY_H
#define WF_STATE_APPLY_H

#include "state/core/machine.h"

// Appends the packed Result of the command to s->results. via is the member through which the
// command came. Returns WF_OK whatever the command's result is; fails only as wf_state_apply()
// does.
int wf_apply_command(struct wf_state *s, struct wf_bytes command, uint64_t via, struct wf_err *err);

// Runs the rule of op->cmd as a part of another command, if that one's caller may. From schema 10, a
// refused part changes nothing.
void wf_apply_part(struct wf_op *op);

// Checks that the caller's role, scopes and credential allow op->cmd, which must be a user's command.
bool wf_need_method(struct wf_op *op);

// Call when the time of this batch is before that of the previous one: see wf_cluster_set_back().
void wf_apply_set_back(struct wf_state *s, wf_unix_ms before);

// Returns the method of the command's request, such as
// "/watchfire.v1.IncidentService/ChangeIncidentState".
const char *wf_method_of(const Wf__Command *cmd);

// Applies the command of op->spooled in its own caller's name, and returns its result.
const Wf__Result *wf_apply_spooled(struct wf_op *op, const Wf__Command *cmd);

#endif
