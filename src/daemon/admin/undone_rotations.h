// SPDX-License-Identifier: Apache-2.0
// Finds out whether a restore returns to a time before a rotation of the CA or the encryption key. The
// evidence is what is newer than the state: recovery bundles, and the node's own keys. Main thread.
#ifndef WF_DAEMON_UNDONE_ROTATIONS_H
#define WF_DAEMON_UNDONE_ROTATIONS_H

#include <glib.h>

#include "daemon/runtime/config.h"
#include "state/state.h"

// Prints a warning on stdout for each undone rotation, and marks the state for the doctor. The node's
// certificate and keyring must be in place. bundles has struct wf_recovery_bundle, and may be NULL. until is the
// time that the state reaches.
int wf_note_undone_rotations(struct wf_state *state, const struct wf_config *config,
                             const GArray *bundles, wf_unix_ms until, struct wf_err *err);

#endif
