// SPDX-License-Identifier: Apache-2.0
// Regular expressions that give the same answer in the same number of steps on every node (decision
// 0062). They match a whole text. The syntax is a part of RE2's: docs/rules.md. Pure functions, any
// thread.
#ifndef WF_PAGER_PATTERN_H
#define WF_PAGER_PATTERN_H

#include <stdbool.h>
#include <stdint.h>

// Returns what is wrong with a pattern, or NULL.
const char *wf_pattern_fault(const char *pattern);

// Takes its work off *steps. False for a wrong pattern, and if *steps is negative afterwards.
bool wf_pattern_matches(const char *pattern, const char *text, int64_t *steps);

#endif
