// SPDX-License-Identifier: Apache-2.0
// Regular expressions that give the same answer in the same number of steps on every node (decision
// 0062). They match a whole text. The syntax is a part of RE2's: docs/guides/alert-rules.md. Pure functions, any
// thread.
#ifndef WF_PAGER_PATTERN_H
#define WF_PAGER_PATTERN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Returns what is wrong with a pattern, or NULL.
const char *wf_pattern_fault(const char *pattern);

// Takes its work off *steps. False for a wrong pattern, and if *steps is negative afterwards.
bool wf_pattern_matches(const char *pattern, const char *text, int64_t *steps);

// Searches for a match anywhere in a text that arrives in parts, and gives up after that many steps.
// The pattern must outlive the search. Returns NULL if out of memory; release it with free().
struct wf_pattern_search *wf_pattern_search_new(const char *pattern, int64_t steps);
// Each part must be valid UTF-8.
void wf_pattern_search_feed(struct wf_pattern_search *s, const char *text, size_t len);
// Marks the end of the text. Returns false if the search has given up, or the pattern is wrong.
bool wf_pattern_search_end(struct wf_pattern_search *s);
bool wf_pattern_search_found(const struct wf_pattern_search *s);

#endif
