// SPDX-License-Identifier: Apache-2.0
// Runs an operator's program, which receives a backup on its standard input and stores it
// elsewhere.
#ifndef WF_DAEMON_BACKUP_PROGRAM_H
#define WF_DAEMON_BACKUP_PROGRAM_H

#include "base/clock.h"
#include "base/result.h"

// Run the program in a shell. Its standard input is the file at path, and the variable
// WATCHFIRE_BACKUP has the name of the file. Waits for the program. Every exit code except 0 is a
// failure. A program that takes longer than ms is killed with its children, which is also a
// failure. Any thread.
int wf_backup_program_run(const char *program, const char *path, const char *name, int64_t ms,
                          struct wf_err *err);

#endif
