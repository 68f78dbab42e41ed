// SPDX-License-Identifier: Apache-2.0
// Keeps this node connected to each Slack app whose provider has an app-level token, so that commands and
// buttons need no public hostname (docs/reference/slack.md). It runs on an API worker, which can reach
// both the cluster and the spool.
//
// Slack sends each request to any one connection. Every node connects, also without a quorum, but a node
// that is only cut off from a working cluster withdraws. While connections keep failing, the node's health
// check of the provider says why.
#ifndef WF_API_JOBS_SLACK_APPS_H
#define WF_API_JOBS_SLACK_APPS_H

struct wf_api;

// Call once a second.
void wf_slack_apps_tick(struct wf_api *api);
void wf_slack_apps_stop(struct wf_api *api);

#endif
