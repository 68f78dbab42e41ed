// SPDX-License-Identifier: Apache-2.0
// Computes a node's settings: its file and flags first, then the cluster's values, then defaults. Pure.
#ifndef WF_DAEMON_RUNTIME_OVERLAY_H
#define WF_DAEMON_RUNTIME_OVERLAY_H

#include "daemon/runtime/config.h"
#include "cluster/port/settings.h"
#include "proto/arena.h"
#include "watchfire/v1/settings.pb-c.h"

#define WF_LETS_ENCRYPT "https://acme-v02.api.letsencrypt.org/directory"
enum { WF_HTTP_PORT_OFFSET = 1000 }; // of the plain listener, from the cluster port

struct wf_overlay {
    struct wf_settings settings; // points into the arena and the inputs
    const char *unusable;        // the keys whose cluster value this node cannot use, or NULL
};

// s3_secret is the cluster's, decrypted, or "".
struct wf_overlay wf_overlay(struct wf_arena *a, const struct wf_config *config,
                             const Wf__ClusterSettings *cluster, const char *s3_secret);

#endif
