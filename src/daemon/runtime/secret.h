// SPDX-License-Identifier: Apache-2.0
// Reads a secret that a person types or pastes. The terminal does not show it. Main thread.
#ifndef WF_DAEMON_SECRET_H
#define WF_DAEMON_SECRET_H

#include <stddef.h>

#include "base/result.h"

// Ask on stderr, and read one line from stdin without the spaces at its ends. If stdin is not a
// terminal, nothing is asked. Returns CANCELLED with reason WRONG_KEY if there is no secret. The
// caller erases out.
int wf_secret_ask(const char *question, char *out, size_t size, struct wf_err *err);

#endif
