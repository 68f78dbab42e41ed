// SPDX-License-Identifier: Apache-2.0
// The process's log: one line per event on stderr, in logfmt or JSON. Any thread.
//
// A line has a time, a level, a message and fields. Values are escaped here, so that nothing a
// client sends can forge a line. Secrets are never passed in.
#ifndef WF_BASE_LOG_H
#define WF_BASE_LOG_H

#include <stdbool.h>

// INFO is 0, so it is the default of a configuration that names no level. WF_LOG_NOTHING as the
// lowest level turns the log off; no line has this level.
enum wf_log_level { WF_LOG_DEBUG = -1, WF_LOG_INFO, WF_LOG_WARN, WF_LOG_ERROR, WF_LOG_NOTHING };
enum wf_log_format { WF_LOG_LOGFMT, WF_LOG_JSON };

// Sets up the log. Call once at start, before other threads exist. Every line names the node,
// unless node is empty.
void wf_log_setup(enum wf_log_level least, enum wf_log_format format, const char *node);

// Changes the lowest level while other threads log.
void wf_log_set_level(enum wf_log_level least);
// Returns "debug", "info", "warn" or "error". Requires one of these levels.
const char *wf_log_level_name(enum wf_log_level level);

bool wf_log_enabled(enum wf_log_level level);

// Writes a line: msg, then pairs of field name and value, all const char *, then NULL.
//     wf_log(WF_LOG_INFO, "listening", "addr", addr, "port", wf_log_i(port), NULL);
void wf_log(enum wf_log_level level, const char *msg, ...) __attribute__((sentinel));

// Return a number as text for a field value. Each thread has 16 such texts and reuses them, so use
// the result only in the same call of wf_log().
const char *wf_log_i(long long v);
const char *wf_log_u(unsigned long long v);

// Formats one line into out, for wf_log() and tests. Returns its length, at most size - 1.
int wf_log_line(char *out, int size, enum wf_log_format format, enum wf_log_level level,
                const char *time, const char *node, const char *msg, const char *const fields[]);

#endif
