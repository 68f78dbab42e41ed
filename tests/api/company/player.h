// SPDX-License-Identifier: Apache-2.0
// Plays a story on the real API and state machine, in simulated time, and shows the checker what happens.
// The program must be linked with the wrappers that tests/CMakeLists.txt lists for api.company.
#ifndef WF_TESTS_API_COMPANY_PLAYER_H
#define WF_TESTS_API_COMPANY_PLAYER_H

#include "checker.h"

// Returns the violations (struct violation), which the caller unrefs. verbose: prints all that happens.
// The story ends early after a violation whose kind begins with `until`, unless that is NULL.
GPtrArray *play_story(const GPtrArray *story, const char *until, bool verbose);
// Returns the first violation whose kind has that prefix, or NULL.
const struct violation *first_like(const GPtrArray *violations, const char *prefix);

// The methods that the stories so far have called, each with whether a call was accepted.
GHashTable *played_methods(void);
void note_played_method(const char *name, bool accepted);

#endif
