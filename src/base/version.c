// SPDX-License-Identifier: Apache-2.0
#include "base/version.h"

#include "commit.h" // written by commit.cmake

void wf_version_print(FILE *out, const char *program)
{
    fprintf(out, "%s %s (commit %s, schema %d)\n", program, WF_VERSION, WF_COMMIT,
            WF_SCHEMA_VERSION);
}
