// SPDX-License-Identifier: Apache-2.0
// Whole runs of watchfire(1) inside a test, against nodes on loopback.
#ifndef WF_TESTS_RUN_CLI_H
#define WF_TESTS_RUN_CLI_H

#include "net/rpc/call.h"
#include "testcert.h"

// What the last run printed.
extern char *out, *errors;

// All further runs know these nodes ("host:port", commas between) and show the user's certificate.
void run_cli_ask(const struct testcert_dir *certs, const char *endpoints);
// Starts one node whose calls go to fn, and lets all further runs ask it.
void run_cli_begin(void (*fn)(void *ctx, struct wf_call *call));
// Stops that node, and frees all.
void run_cli_end(void);
// Returns the exit code. in may be NULL: nothing can be read.
int run_cli(const char *in, const char *const *words);
void run_cli_free(void);

// The same for somebody at a terminal of 80 columns, who types each text when the one before it is
// shown: (shown, typed), ... until (NULL, NULL).
#define HANG_UP ""             // typed: the terminal is closed
extern char screen[64 * 1024]; // all that was shown
int run_at_terminal(const char *const *words, const char *const (*script)[2]);

#define RUN(in, ...) run_cli(in, (const char *const[]){__VA_ARGS__, NULL})

#endif
