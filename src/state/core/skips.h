// SPDX-License-Identifier: Apache-2.0
// Work that the state machine refuses because it has crashed the nodes (decision 0182).
//
// A piece of work is a command, one alert of a request, a spooled item or a timer. Its key is a hash
// of its content, so a retry and a spooled copy have the same key. The skipped keys are replicated
// state, and stay until an admin clears them. No key is computed unless some work is skipped, or
// the entry is traced. The key of a command that the nodes repeat by themselves is a hash of its
// type and subject, because its content differs each time and nobody can stop its sender.
#ifndef WF_STATE_SKIPS_H
#define WF_STATE_SKIPS_H

#include "state/core/machine.h"

enum { WF_SKIP_WORK_MAX = 64, WF_SKIP_DESCRIPTION_MAX = 160 };

// Each returns false if the work is skipped, and then reminds the operators at most once an hour.
// Otherwise the caller does the work and calls wf_skips_leave(). Work may be nested.
bool wf_skips_enter_command(struct wf_op *op); // also refuses the command
bool wf_skips_enter_alert(struct wf_op *op, const Wf__IntakeCommand *c, size_t item);
bool wf_skips_enter_spooled(struct wf_op *op, const Wf__SpoolItem *item);
bool wf_skips_enter_timer(struct wf_op *op, int kind, const char *id); // also postpones the timer
void wf_skips_leave(struct wf_op *op);

// The rules of the two commands.
void wf_skips_add(struct wf_op *op, const Wf__SkipOrder *order);
void wf_skips_clear(struct wf_op *op, const Wf__UnskipWorkRequest *request);

// True if the probe's verdicts are skipped.
bool wf_skips_has_verdicts(struct wf_db *db, const char *probe);

void wf_skips_load(struct wf_state *s);

#endif
