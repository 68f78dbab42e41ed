// SPDX-License-Identifier: Apache-2.0
// Reads what a restored state contains. Main thread.
#ifndef WF_DAEMON_SERVE_INVENTORY_H
#define WF_DAEMON_SERVE_INVENTORY_H

#include <glib.h>

#include "delivery/notify/key.h"
#include "state/state.h"

// Appends lines such as "  Users          12".
int wf_inventory_describe(struct wf_state_reader *reader, GString *out, struct wf_err *err);

// Decrypts each provider's secret. Counts the secrets, and lists the providers whose secret fails in failed.
int wf_inventory_try_key(struct wf_state_reader *reader, const struct wf_pager_key *key,
                         unsigned *secrets, GPtrArray *failed, struct wf_err *err);

// Finds the admin named wanted. If that is NULL: the admin "admin", or else the first admin by name.
int wf_inventory_admin(struct wf_state_reader *reader, const char *wanted,
                       char out[WF_USER_NAME_MAX + 1], struct wf_err *err);

#endif
