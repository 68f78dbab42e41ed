// SPDX-License-Identifier: Apache-2.0
// The command tables of all folders of src/cli.
#include "cli/core/commands/command.h"

// All parts, wf_cli_NAME in commands_NAME.c, in the order of the help.
// clang-format off
#define WF_CLI_PARTS(X) \
    X(incident) X(vital) X(role) X(writing) X(stakeholder) X(webhook) X(site) X(postmortem) X(drill) \
    X(customer) X(primary_pager) \
    X(record) X(skip) X(autopilot) X(ca) X(doctor) X(debug) X(team) X(holidays) X(schedule) \
    X(alert) X(contact) X(me) X(service) X(key) X(checklist) X(policy) X(silence) X(route) \
    X(runbook) X(hotline) X(mailbox) \
    X(probe) X(heartbeat) X(provider) X(report) X(code) X(dependents) X(session) X(admin) \
    X(details) X(context) X(api) \
    X(redaction) X(settings) X(retry)
// clang-format on
#define WF_CLI_PART_(name) extern const struct wf_cli_part wf_cli_##name;
WF_CLI_PARTS(WF_CLI_PART_)

#define PART(part) &wf_cli_##part,
const struct wf_cli_part *const wf_cli_parts[] = {WF_CLI_PARTS(PART) NULL};
