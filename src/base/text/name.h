// SPDX-License-Identifier: Apache-2.0
// The rule for names of clusters, nodes, regions and users. One rule holds for all, because these
// names appear in certificates, file names, metrics and command lines. Pure; any thread.
#ifndef WF_BASE_NAME_H
#define WF_BASE_NAME_H

#include <stdbool.h>

// The rule in words, for error messages.
#define WF_NAME_RULE "1 to 63 lower-case letters, digits, \"-\", \"_\" or \".\""

// True if the name keeps WF_NAME_RULE and is neither "." nor "..", which name folders.
bool wf_name_ok(const char *name);

#endif
