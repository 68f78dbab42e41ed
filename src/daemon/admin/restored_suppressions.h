// SPDX-License-Identifier: Apache-2.0
// The part of a restore's report that lists the silences and maintenance in the backup. Main thread.
#ifndef WF_DAEMON_RESTORED_SUPPRESSIONS_H
#define WF_DAEMON_RESTORED_SUPPRESSIONS_H

#include <glib.h>

#include "state/state.h"

// Returns a warning that ends with an empty line, or "" if there are none. The caller frees it with g_free().
char *wf_restored_suppressions_warning(struct wf_state *state);

#endif
