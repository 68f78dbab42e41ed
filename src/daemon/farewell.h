// SPDX-License-Identifier: Apache-2.0
// The end of a node that is no member any more, and has alerts or posts that no cluster will take from it. It
// lists them in its log, and pages for them. It has no port, and talks only to providers.
#ifndef WF_DAEMON_FAREWELL_H
#define WF_DAEMON_FAREWELL_H

#include "daemon/threads/lifeboat.h"

// Call in place of starting the threads. Returns when nothing is due soon, and at once if the spool has
// neither. The process has to end then.
void wf_farewell(const struct wf_lifeboat_options *o);

#endif
