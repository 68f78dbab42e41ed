// SPDX-License-Identifier: Apache-2.0
// The newest log lines, kept in memory for support bundles. Any thread.
//
// A bundle leaves the operator's hands, so only the values of known fields are kept. A new field
// appears as "(omitted)" until recent_log.c lists it. Messages must be constant text.
#ifndef WF_BASE_RECENT_LOG_H
#define WF_BASE_RECENT_LOG_H

#include "base/buf.h"
#include "base/telemetry/log.h"

enum { WF_RECENT_LOG_BYTES = 256 * 1024 };

// fields is as for wf_log_line(). Debug lines are not kept.
void wf_recent_log_add(enum wf_log_level level, const char *time, const char *msg,
                       const char *const fields[]);

// Appends whole lines in logfmt, oldest first, at most WF_RECENT_LOG_BYTES.
void wf_recent_log_read(struct wf_buf *out);

#endif
