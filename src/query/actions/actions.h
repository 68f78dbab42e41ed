// SPDX-License-Identifier: Apache-2.0
// GetAllowedActions: an object's status, and what the caller can do with it (docs/spec/actions.md).
#ifndef WF_QUERY_ACTIONS_H
#define WF_QUERY_ACTIONS_H

#include "state/state.h"
#include "watchfire/v1/action.pb-c.h"

int wf_query_allowed_actions(struct wf_state_reader *r, const Wf__GetAllowedActionsRequest *q,
                             ProtobufCMessage **out, struct wf_err *err);

// The same for one object, such as "alert/ALT-7", within the reader's snapshot and in its arena. NULL if
// the object does not exist for that caller.
const Wf__ObjectActions *wf_allowed_actions(struct wf_state_reader *r,
                                            const struct wf_principal *who, const char *object,
                                            bool with_targets);

// Returns one action of the object with its targets, or NULL if that action is not possible.
const Wf__ObjectAction *wf_allowed_targets(struct wf_state_reader *r,
                                           const struct wf_principal *who, const char *object,
                                           const char *action);

// Returns the action with that name if it is possible, or NULL. actions may be NULL.
const Wf__ObjectAction *wf_action_possible(const Wf__ObjectActions *actions, const char *name);

#endif
