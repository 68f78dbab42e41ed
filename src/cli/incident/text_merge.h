// SPDX-License-Identifier: Apache-2.0
// Merges two people's changes of one text, line by line, with diff3(1).
// The console's src/web/screens/review/merge.ts gives the same results.
#ifndef WF_CLI_TEXT_MERGE_H
#define WF_CLI_TEXT_MERGE_H

#include <stdbool.h>

// Returns the merged text, which the caller frees with g_free(). Where both have changed the same
// lines, or everywhere if diff3 cannot be run, it has both texts between conflict markers.
char *wf_text_merge(const char *base, const char *mine, const char *theirs);

bool wf_text_has_conflict(const char *text);

#endif
