// SPDX-License-Identifier: Apache-2.0
// Where people open this node's console. That is not always pager.public_url, because the public
// listener serves the console only with public.console. It follows cluster/port/settings.h.
#ifndef WF_DAEMON_RUNTIME_CONSOLE_URL_H
#define WF_DAEMON_RUNTIME_CONSOLE_URL_H

#include "daemon/runtime/config.h"

// The caller frees the result with g_free().
char *wf_console_url(const struct wf_config *c);

#endif
