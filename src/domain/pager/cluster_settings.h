// SPDX-License-Identifier: Apache-2.0
// Which values the cluster's settings accept. The state machine applies these rules, so changing one
// changes replicated behaviour. Pure, any thread.
#ifndef WF_PAGER_CLUSTER_SETTINGS_H
#define WF_PAGER_CLUSTER_SETTINGS_H

#include <stdbool.h>

#define WF_SETTINGS_NAME     "cluster"
#define WF_OWNERS_SERVICE    "watchfire"   // gets the alerts about the cluster itself
#define WF_S3_SECRET_SEAL    "settings/s3" // the name for wf_pager_key_seal()
#define WF_RECOVERY_KEY_SEAL "settings/recovery"

// Returns what a text field of ClusterSettings must be, if value is not that; otherwise NULL.
// An empty value is valid.
const char *wf_setting_problem(const char *field, const char *value);

// Returns NULL for a valid S3 endpoint, or the end of a sentence that begins with the URL. A node's
// configuration may add a path, for a server behind a proxy. The cluster's setting may not.
const char *wf_s3_endpoint_problem(const char *url);

// True for an HTTPS URL without a path, which a proxy's URL must be.
bool wf_is_https_origin(const char *url);

// True if "host:port" has that host.
bool wf_address_has_host(const char *address, const char *host);

#endif
