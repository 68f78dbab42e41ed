// SPDX-License-Identifier: Apache-2.0
// Recognises loopback addresses without a DNS lookup. Pure; any thread.
#ifndef WF_BASE_LOOPBACK_H
#define WF_BASE_LOOPBACK_H

#include <stdbool.h>

// True for "localhost", "127.x.x.x" and "[::1]", each with or without ":PORT".
bool wf_is_loopback(const char *authority);

#endif
