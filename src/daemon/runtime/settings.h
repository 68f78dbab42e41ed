// SPDX-License-Identifier: Apache-2.0
// Keeps cluster/port/settings.h and the log level current, from the node's configuration and its local state.
// That needs no quorum. While the stored settings are set aside after crashes, it uses those in the file
// "last-settings". Main thread.
#ifndef WF_DAEMON_SETTINGS_H
#define WF_DAEMON_SETTINGS_H

#include "daemon/runtime/config.h"
#include "delivery/notify/key.h"
#include "state/state.h"

// The owner embeds it, zeroed.
struct wf_settings_keeper {
    const struct wf_config *config;
    struct wf_config *reloaded; // owned; NULL before the first SIGHUP
    struct wf_state_reader *reader;
    const struct wf_pager_key *key;
    uint64_t applied;   // the index at the last look
    bool stale;         // the next look must read the state
    char *complaint;    // that was logged last
    struct wf_buf seed; // the command that seeds a new cluster's settings; may be empty

    char *path;          // of "last-settings"
    struct wf_buf saved; // the file's contents
    struct wf_buf
        current;      // the stored settings, in the same format; empty unless they are in effect
    uint64_t version; // of current
    wf_mono_ns proven_at; // from then on, current counts as working
};

// Publishes the values of the configuration alone. config must outlive the keeper.
void wf_settings_keeper_init(struct wf_settings_keeper *k, const struct wf_config *config);
// Adds the cluster's settings, and fills k->seed. key may be NULL.
int wf_settings_keeper_open(struct wf_settings_keeper *k, const struct wf_state *state,
                            const struct wf_pager_key *key, struct wf_err *err);
// Follows the state, which has applied that index. After a failed read, the settings stay.
void wf_settings_keeper_look(struct wf_settings_keeper *k, uint64_t applied);
// Takes ownership of a configuration that was loaded again.
void wf_settings_keeper_reload(struct wf_settings_keeper *k, struct wf_config *config);
void wf_settings_keeper_close(struct wf_settings_keeper *k);

#endif
