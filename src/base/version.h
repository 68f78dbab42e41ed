// SPDX-License-Identifier: Apache-2.0
// The versions of this build.
#ifndef WF_BASE_VERSION_H
#define WF_BASE_VERSION_H

#include <stdio.h>

// The schema version covers the tables and the behaviour of the state machine. A cluster moves to a
// new version by a command in the log, once every member's binary knows that version.
enum {
    WF_SCHEMA_2 = 2, // release 0.1.0
    WF_SCHEMA_3 = 3, // release 0.2.0
    WF_SCHEMA_4 = 4, // release 0.3.0
    WF_SCHEMA_5 = 5, // release 0.4.0
    WF_SCHEMA_6 = 6, // release 0.5.0
    WF_SCHEMA_7 = 7, // release 0.6.0
    WF_SCHEMA_8 = 8, // release 0.7.0
    WF_SCHEMA_9 = 9, // release 0.8.0
    WF_SCHEMA_10 = 10,
    WF_SCHEMA_VERSION = WF_SCHEMA_10, // the newest that this build knows
    // The latest release's. Outside the state machine, no code tells earlier versions apart: their
    // clients must upgrade, and their clusters postpone some work until they have migrated.
    WF_SCHEMA_SUPPORTED = WF_SCHEMA_VERSION - 1,
};

// Prints the output of --version: "watchfired X.Y.Z (commit 0123abcd, schema N)".
void wf_version_print(FILE *out, const char *program);

#endif
