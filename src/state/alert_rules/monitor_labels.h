// SPDX-License-Identifier: Apache-2.0
// The labels that heartbeats, probes and health metrics put on their alerts. Each is stored as "name=value".
#ifndef WF_STATE_MONITOR_LABELS_H
#define WF_STATE_MONITOR_LABELS_H

#include "state/core/machine.h"

// Checks the field "labels". kind is the label that holds the monitor's name, such as "probe".
void wf_need_monitor_labels(struct wf_op *op, const char *kind, const char **labels, size_t n);

// Sets the signal's labels to kind=name, followed by the checked labels. Any thread.
void wf_monitor_labels_set(struct wf_arena *a, Wf__Signal *s, const char *kind, const char *name,
                           const char *const *labels, size_t n);

// Gives the monitor's alert these labels if it is silenced. The monitor's next result may be a day away.
void wf_monitor_relabel(struct wf_op *op, int64_t alert, const char *kind, const char *name,
                        const char *const *labels, size_t n);

#endif
