// SPDX-License-Identifier: Apache-2.0
// The scenarios for drills that come with the program. Constant; any thread.
#ifndef WF_CLI_SCENARIOS_H
#define WF_CLI_SCENARIOS_H

#define WF_SCENARIOS "outage-2012" // their names, for people

// Returns a scenario's file, or NULL if there is none of that name.
const char *wf_scenario_text(const char *name);

#endif
