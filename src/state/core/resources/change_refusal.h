// SPDX-License-Identifier: Apache-2.0
#ifndef WF_STATE_CHANGE_REFUSAL_H
#define WF_STATE_CHANGE_REFUSAL_H

#include "state/core/machine.h"

// Refuses a change of a resource that has no owner team, and says who may change it. word names its kind.
void wf_refuse_change(struct wf_op *op, const ProtobufCMessage *thing, const char *word,
                      const char *name);

#endif
