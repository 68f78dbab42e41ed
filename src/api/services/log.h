// SPDX-License-Identifier: Apache-2.0
// Exports of the event log, which take turns on the worker's loop. API worker thread.
#ifndef WF_API_LOG_H
#define WF_API_LOG_H

#include "api/core/api.h"

// Goes on with the export whose turn it is. True if none waits any more.
bool wf_exports_go_on(struct wf_api *api);

#endif
