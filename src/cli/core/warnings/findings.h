// SPDX-License-Identifier: Apache-2.0
// Prints the findings about a status draft, below the passages that they refer to. One thread.
#ifndef WF_CLI_FINDINGS_H
#define WF_CLI_FINDINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "watchfire/v1/common.pb-c.h"

// Print each line of the draft that has a finding, with '^' under the passage, and the advice. A
// finding outside the draft is shown with its own text. The advice is wrapped to width (0: no
// wrapping).
void wf_findings_print(FILE *out, const char *draft, Wf__DraftFinding *const *findings, size_t n,
                       unsigned width, bool color);

#endif
