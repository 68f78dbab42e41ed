// SPDX-License-Identifier: Apache-2.0
// The messages of Slack's Socket Mode (docs/reference/slack.md). Pure functions, any thread. Results are
// in the arena, which must be one that does not fail.
#ifndef WF_NOTIFY_SOCKET_SLACK_H
#define WF_NOTIFY_SOCKET_SLACK_H

#include "notify/provider.h"

// Finds the app-level token among the words of a provider's secret. Returns its start and sets *len,
// unless len is NULL. NULL: the provider does not use Socket Mode.
const char *wf_slack_app_token(const char *secret, size_t *len);

#endif
