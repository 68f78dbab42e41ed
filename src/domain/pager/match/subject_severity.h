// SPDX-License-Identifier: Apache-2.0
// Compares the severity words in the subjects of two emails. Pure functions, any thread.
// The state machine uses them, so a change of the words needs a new schema version.
#ifndef WF_PAGER_SUBJECT_SEVERITY_H
#define WF_PAGER_SUBJECT_SEVERITY_H

#include <stdint.h>

#include "watchfire/v1/alert.pb-c.h"

// The value of the label "class" in the alerts of `watchfire event --mail`.
#define WF_EMAIL_CLASS "email"

// True if the signal's summary is an email's subject.
bool wf_signal_is_email(const Wf__Signal *s);

// Returns 0 for a subject without a word such as "warning" or "CRITICAL", and more for worse words. Every word counts,
// so "CRITICAL: critical-db" ranks above "WARNING: critical-db".
uint64_t wf_subject_rank(const char *subject);

#endif
