// SPDX-License-Identifier: Apache-2.0
// The automatic first post. The rules:
//
// - An alert counts while it is urgent, open, not held back, not in shadow, and fits the site's
//   matchers. Nothing of the alert is shown.
// - The post is made when some alert has counted for auto_after, unless an open incident on the site
//   has one of its groups. It is resolved when none has counted for as long.
// - From schema 5, only a recovery resolves the post. An alert that has counted keeps it open until the
//   alert is resolved, and so does a matching alert that fires suppressed during the outage.
// - From schema 5, an alert from a restored backup counts only once it has fired again.
// - A new post leaves out components under announced maintenance. Those are posted if the alert still
//   counts auto_after later than the maintenance's end. A post that is already open stays.
// - An alert makes no second post, and keeps no other alert from making one.
// - From an incident's first post on, the story is people's (state/status_page/stories.h).
#ifndef WF_STATE_AUTO_POST_H
#define WF_STATE_AUTO_POST_H

#include "state/alerts/alerts.h"

// The alert was stored, and may have changed.
void wf_auto_post_follow(struct wf_op *op, const struct wf_alert *a);
// The site has changed. Either may be NULL.
void wf_auto_post_changed(struct wf_op *op, const Wf__Site *before, const Wf__Site *after);
// Maintenance has ended, or has other times or components.
void wf_auto_post_maintenance_changed(struct wf_op *op);
void wf_auto_post_fall_due(struct wf_op *op, const char *id);

#endif
