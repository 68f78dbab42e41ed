// SPDX-License-Identifier: Apache-2.0
// Fetches button presses and /start commands from Telegram, so a bot needs no public hostname. It runs
// on an API worker, which can reach both the cluster and the spool.
//
// Telegram allows one poller per bot, normally the leader. Nodes without a quorum poll briefly, too.
// They leave a press unconfirmed for some seconds, so that each side of a partition sees it; the state
// machine counts it once. While polls keep failing, the node's health check of the provider says why.
#ifndef WF_API_SERVICES_TELEGRAM_POLLER_H
#define WF_API_SERVICES_TELEGRAM_POLLER_H

struct wf_api;

// Call once a second.
void wf_telegram_poller_tick(struct wf_api *api);

#endif
