// SPDX-License-Identifier: Apache-2.0
// Connects the folders of src/state: timer handlers, kinds of resources, and upward calls.
#ifndef WF_STATE_REGISTRY_H
#define WF_STATE_REGISTRY_H

#include "state/core/hooks.h"

extern const struct wf_hooks wf_state_hooks;

#endif
