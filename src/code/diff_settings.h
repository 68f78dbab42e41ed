// SPDX-License-Identifier: Apache-2.0
// How the section "settings" differs from the others in apply and export. One thread.
//
// - The heartbeat URL is a secret, and the self-monitoring policy belongs to the service "watchfire".
//   Export omits both, and both stay if the files omit them.
// - If the files give that policy, it wins over the service's entry, and pruning spares the service.
#ifndef WF_CODE_DIFF_SETTINGS_H
#define WF_CODE_DIFF_SETTINGS_H

#include "code/setup.h"

// Call before comparing the two setups. Returns true if the service "watchfire" must not be pruned.
bool wf_diff_settings_prepare(struct wf_setup *files, const struct wf_setup *cluster);

// Like wf_setup_text(), without the heartbeat URL's value.
char *wf_diff_settings_text(const struct wf_setup *s, const Wf__ClusterSettings *settings);

// Removes what export omits. Returns false if the settings were never changed, and need no section.
bool wf_settings_for_export(const struct wf_section *section);

#endif
