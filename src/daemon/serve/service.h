// SPDX-License-Identifier: Apache-2.0
// What `watchfired serve` does for service managers: --prefer-config and --revision. Main thread.
#ifndef WF_DAEMON_SERVE_SERVICE_H
#define WF_DAEMON_SERVE_SERVICE_H

#include "daemon/serve/options.h"

// True if the node must run from o->prefer_config, and not from o->dir. That includes a file that
// cannot be read, and one that is missing beside a node's certificate: both must fail, because a
// new cluster would take the place of a member.
bool wf_serve_prefers_config(const struct wf_serve_options *o);

// For a command without --config: finds the server that o->dir, the packaged unit or a plain `watchfired serve`
// would run. chosen is true if the user has named o->dir. Returns the path of its configuration, to be freed.
char *wf_serve_find_config(const struct wf_serve_options *o, bool chosen);

// True if o->revision is set, and the node has not been ready with it.
bool wf_serve_is_new_revision(const struct wf_serve_options *o);
// Call when the node is ready. A failure is logged.
void wf_serve_record_revision(const struct wf_serve_options *o);

#endif
