// SPDX-License-Identifier: Apache-2.0
// What a replay proves about each service, as web/screens/import/checks.ts works it out for the console.
// services is a JSON object by service name, which --json prints.
#ifndef WF_CLI_ADMIN_REPLAY_EVIDENCE_H
#define WF_CLI_ADMIN_REPLAY_EVIDENCE_H

#include <jansson.h>

#include "cli/core/cli.h"
#include "config/code/merge/merge.h"
#include "watchfire/v1/migration.pb-c.h"

// Counts an alert for each service that it passes through.
void wf_cli_add_evidence(json_t *services, const struct wf_import_merge *m,
                         const Wf__PastAlert *alert, const Wf__ReplayedAlert *result);
// Adds the dump's services that have no alerts, and decides which services pass.
void wf_cli_finish_evidence(json_t *services, const struct wf_setup *dump);
void wf_cli_put_evidence(struct wf_cli *cli, json_t *services);

#endif
