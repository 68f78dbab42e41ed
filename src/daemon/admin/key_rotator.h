// SPDX-License-Identifier: Apache-2.0
// The thread that owns the keyring, and keeps it in step with the state (state/members/key_rotation.h).
//
// Every node fetches the keys that it lacks from other members, stores and confirms them, and switches
// when the state does. The leader also generates the new key and re-encrypts the stored values. Other
// nodes do that if a rotation stalls. Each step follows from the state, so a restart loses nothing.
#ifndef WF_DAEMON_KEY_ROTATOR_H
#define WF_DAEMON_KEY_ROTATOR_H

#include "daemon/runtime/config.h"
#include "daemon/runtime/thread.h"
#include "delivery/notify/key.h"
#include "cluster/port/port.h"
#include "state/state.h"

struct wf_key_rotator;

// Loads the keyring and returns it. For a node without a key, logs why and returns NULL, and *out is NULL.
// Such a node runs: its vote counts, and other nodes send what it cannot.
const struct wf_pager_key *wf_key_rotator_new(struct wf_key_rotator **out,
                                              const struct wf_config *config,
                                              const struct wf_state *state);
// Prepares the thread. After a failure the process has to exit.
int wf_key_rotator_open(struct wf_key_rotator *r, struct wf_hub *hub, struct wf_tls *tls,
                        struct wf_err *err);
struct wf_thread *wf_key_rotator_thread(struct wf_key_rotator *r);
// Call after all threads have ended. r may be NULL.
void wf_key_rotator_free(struct wf_key_rotator *r);

#endif
