// SPDX-License-Identifier: Apache-2.0
// Lets a command borrow the data directory of a running server. The command locks the file "pause" there.
// The server then restarts inside its own process, and waits for that lock to go before it opens its data.
// So no service manager or container runtime is involved, and the server continues however the command
// ends. Main thread.
#ifndef WF_DAEMON_PAUSE_H
#define WF_DAEMON_PAUSE_H

#include <stdbool.h>

#include "base/result.h"

// For the command. The pause lasts until it closes *fd. Returns IN_USE if another command has asked first.
int wf_pause_request(const char *data_dir, int *fd, struct wf_err *err);

// For the server.
bool wf_pause_is_requested(const char *data_dir);
void wf_pause_await_end(const char *data_dir);

#endif
