// SPDX-License-Identifier: Apache-2.0
// The checks of a Delete request, for the read that predicts its result.
#ifndef WF_STATE_RESOURCE_DELETION_H
#define WF_STATE_RESOURCE_DELETION_H

#include "state/core/resources/things.h"

// Returns the resource if the caller may delete it now, or NULL after refusing. A revision of 0 is not checked.
ProtobufCMessage *wf_need_deletable(struct wf_op *op, const struct wf_kind *k, const char *name,
                                    uint64_t revision);

#endif
