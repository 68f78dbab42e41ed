// SPDX-License-Identifier: Apache-2.0
// Relates a node's own values (cluster/port/settings.h) to the cluster's settings. Any thread.
#ifndef WF_API_SERVICES_SETTINGS_H
#define WF_API_SERVICES_SETTINGS_H

#include "delivery/notify/key.h"
#include "cluster/port/settings.h"
#include "proto/arena.h"
#include "state/state.h"
#include "watchfire/internal/v1/settings.pb-c.h"

// Returns the texts that the cluster's settings give a node. They point into c. The S3 secret is left out.
struct wf_settings wf_settings_of_cluster(const Wf__ClusterSettings *c);

// Returns the values in this node's file and flags, in the arena. key may be NULL; the S3 secret is then left out.
Wf__ImportSettingsCommand *wf_settings_to_import(struct wf_arena *a, const char *advertise,
                                                 const struct wf_pager_key *key);

// Returns those entries of JoinResponse.settings for which the cluster has no value, and updates *n.
// The others would override the cluster's settings on the new node.
const char **wf_settings_to_inherit(struct wf_state_reader *r, struct wf_arena *a, const char **all,
                                    size_t *n);

// True if the URL is only a scheme and that address. Both may be NULL.
bool wf_is_url_of(const char *url, const char *address);

#endif
