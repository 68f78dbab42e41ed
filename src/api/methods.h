// SPDX-License-Identifier: Apache-2.0
// The rule of each method in state/core/method_table.h, for wf_rules_install(). Immutable; any thread.
#ifndef WF_API_METHODS_H
#define WF_API_METHODS_H

#include "api/core/rule.h"

extern const struct wf_rule wf_api_methods[];

#endif
