// SPDX-License-Identifier: Apache-2.0
// The cluster deletes a resource's secrets when an update could send them to another server, or make
// a probe's target echo them. Pure, any thread.
#ifndef WF_PAGER_SECRET_LOSS_H
#define WF_PAGER_SECRET_LOSS_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

// True if the update deletes the secrets that the resource may have. Both messages have one type.
bool wf_loses_secrets(const ProtobufCMessage *before, const ProtobufCMessage *after);

#endif
