// SPDX-License-Identifier: Apache-2.0
// `alert list`, and the folded list that `overview` shares with it.
#ifndef WF_CLI_PAGING_ALERT_LIST_H
#define WF_CLI_PAGING_ALERT_LIST_H

#include "cli/core/cli.h"
#include "proto/arena.h"
#include "watchfire/v1/alert.pb-c.h"

int wf_cli_send_alert_list(struct wf_cli *cli, ProtobufCMessage *request);

// Reads a folded list like wf_cli_look(). For a server of 0.7.0, which cannot fold, it clears q->fold.
int wf_cli_look_folded(struct wf_cli *cli, Wf__ListAlertsRequest *q, ProtobufCMessage **response);

// Changes a response to ListAlerts with `fold` for printing: each summary also says what its row stands for. The
// result is in the arena.
Wf__ListAlertsResponse *wf_cli_with_folded_notes(struct wf_arena *a,
                                                 const Wf__ListAlertsResponse *found);

#endif
