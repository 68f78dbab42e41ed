// SPDX-License-Identifier: Apache-2.0
// The audit: every change of access, of the cluster or of what people configure, and every refusal
// for lack of a right.
//
// Changes are kept for ever (they are also events). At most WF_AUDIT_REFUSALS_MAX refusals are
// kept; the oldest are deleted. Each caller gets WF_AUDIT_REFUSALS_HOURLY entries in an hour. A
// further refusal is counted in the newest entry with the same method and code, if there is one: so
// nobody can push out the entries of others, nor hide one kind of refusal behind many. Refused
// commands are recorded by apply, if the refusal was about rights: PERMISSION_DENIED,
// UNAUTHENTICATED, NOT_COMMANDER, STALE_EPOCH. Nodes report the calls that they refused earlier in
// RefusalsCommand, at most WF_REFUSALS_BATCH_MAX at a time.
#ifndef WF_STATE_AUDIT_H
#define WF_STATE_AUDIT_H

#include "state/core/machine.h"

// Records a change made by the caller in event seq.
void wf_audit_change(struct wf_op *op, const char *target, const char *message, uint64_t seq);

// Records the refusal with which op ended, if it belongs in the audit.
void wf_audit_refused(struct wf_op *op, const char *target);

// Records refusals that a node reports.
void wf_audit_refusals(struct wf_op *op, const Wf__RefusalsCommand *r);

// Returns the entry with that ID in the arena, or NULL. query/audit lists and explains the entries.
Wf__AuditEntry *wf_audit_read(struct wf_db *db, struct wf_arena *a, int64_t id);

// Appends an event about the cluster and its audit entry.
void wf_cluster_event(struct wf_op *op, int action, const char *node, const char *detail,
                      const char *sentence);

#endif
