// SPDX-License-Identifier: Apache-2.0
// Settings that worked, and were removed. The dry run warns of that, and the doctor reports it.
#ifndef WF_STATE_REMOVED_SETTINGS_H
#define WF_STATE_REMOVED_SETTINGS_H

#include "state/core/machine.h"

// Each is followed by the setting's value, as a subject that the doctor has seen working.
#define WF_SUBJECT_HOSTNAME "hostname "
#define WF_SUBJECT_BUCKET   "bucket "

// True if the change takes away a hostname that has a certificate, or a proxy through which alerts may
// have come. A hostname that another one replaces is still served.
bool wf_settings_lose_hostname(struct wf_op *op, const Wf__ClusterSettings *before,
                               const Wf__ClusterSettings *after);

// Records what the change removes or restores, from schema 6.
void wf_settings_note_removals(struct wf_op *op, const Wf__ClusterSettings *before,
                               const Wf__ClusterSettings *after);

// True if "domain", "behind_proxy" or "s3_url" worked, and was removed in the last 30 days.
bool wf_state_setting_was_removed(struct wf_state_reader *r, const char *field, wf_unix_ms now);

#endif
