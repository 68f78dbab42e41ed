// SPDX-License-Identifier: Apache-2.0
// The versions of this build.
#ifndef WF_BASE_VERSION_H
#define WF_BASE_VERSION_H

// The schema version covers the tables and the behaviour of the state machine. A cluster moves to a
// new version by a command in the log, once every member's binary knows that version.
enum {
    WF_SCHEMA_2 = 2, // release 8e970c2b
    WF_SCHEMA_3 = 3,
    WF_SCHEMA_VERSION = WF_SCHEMA_3, // the newest that this build knows
};

#endif
