// SPDX-License-Identifier: Apache-2.0
// ListProbeFailures. Failures are not stored: they are read from the probe's events, newest first.
#ifndef WF_STATE_PROBE_FAILURES_H
#define WF_STATE_PROBE_FAILURES_H

#include "state/core/machine.h"

int wf_query_probe_failures(struct wf_state_reader *r, const Wf__ListProbeFailuresRequest *q,
                            ProtobufCMessage **out, struct wf_err *err);

#endif
