// SPDX-License-Identifier: Apache-2.0
// Publishes the settings that can change while the node runs (port/settings.h). Main thread.
#ifndef WF_DAEMON_SETTINGS_H
#define WF_DAEMON_SETTINGS_H

#include "daemon/runtime/config.h"

void wf_settings_from_config(const struct wf_config *config);

#endif
