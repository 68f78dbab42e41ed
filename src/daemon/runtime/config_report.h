// SPDX-License-Identifier: Apache-2.0
// Describes the settings in effect for a support bundle. Any thread.
#ifndef WF_DAEMON_CONFIG_REPORT_H
#define WF_DAEMON_CONFIG_REPORT_H

#include "base/buf.h"
#include "daemon/runtime/config.h"

// Appends a "section.key: value" line for each key that has a value. A text is shown as "(omitted)"
// unless it is a path, or config_report.c lists its key as harmless.
void wf_config_report(const struct wf_config *config, struct wf_buf *out);

#endif
