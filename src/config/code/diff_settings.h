// SPDX-License-Identifier: Apache-2.0
// How the section "settings" differs from the others in apply and export. One thread.
//
// - A setting that the files omit stays. An empty value or `false` removes it.
// - The heartbeat URL is a secret, and the self-monitoring policy belongs to the service "watchfire".
//   Export omits both, and an empty value does not remove them.
// - If the files give that policy, it wins over the service's entry.
#ifndef WF_CODE_DIFF_SETTINGS_H
#define WF_CODE_DIFF_SETTINGS_H

#include "config/code/setup.h"

// Returns the set of the cluster's items that pruning must spare: the service "watchfire", if the files' services
// omit it, and what it refers to, directly or through other omitted resources.
GHashTable *wf_self_monitoring_items(const struct wf_setup *files, const struct wf_setup *cluster);

// Call before comparing the two setups.
void wf_diff_settings_prepare(struct wf_setup *files, const struct wf_setup *cluster);

// Like wf_setup_text(), without the heartbeat URL's value.
char *wf_diff_settings_text(const struct wf_setup *s, const Wf__ClusterSettings *settings);

// Removes what export omits. Returns false if the settings were never changed, and need no section.
bool wf_settings_for_export(const struct wf_section *section);

#endif
