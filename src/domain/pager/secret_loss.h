// SPDX-License-Identifier: Apache-2.0
// The cluster deletes a resource's secrets when an update could send them to another server, or make
// a probe's target echo them. Pure, any thread.
#ifndef WF_PAGER_SECRET_LOSS_H
#define WF_PAGER_SECRET_LOSS_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

#include "watchfire/v1/probe.pb-c.h"

// True if the update deletes the secrets that the resource may have. Both messages have one type.
bool wf_loses_secrets(const ProtobufCMessage *before, const ProtobufCMessage *after);

// The rule for probes from schema 10 on. True if the updated probe could send a secret to another
// server, have it echoed, or use it for another request. Even another path on the same host can.
bool wf_probe_may_disclose(const Wf__Probe *before, const Wf__Probe *after);

#endif
