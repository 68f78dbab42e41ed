// SPDX-License-Identifier: Apache-2.0
// Whether an urgent alert about the cluster would arrive, judged by the providers' health checks and
// by the last page to each contact method. Any thread that has a reader.
#ifndef WF_STATE_MEMBERS_OPERATOR_PAGING_H
#define WF_STATE_MEMBERS_OPERATOR_PAGING_H

#include "base/clock.h"
#include "base/result.h"

struct wf_state_reader;

// From worst to best.
enum wf_operator_paging {
    WF_OPERATORS_NO_CONTACT, // no operator has a contact method for urgent pages
    WF_OPERATORS_FAILING,    // no working provider sends to those contact methods
    WF_OPERATORS_PAGEABLE,
};

// Covers the people in the self-monitoring policy and the admins, who are told when that policy
// reaches nobody. Silences and maintenance are ignored, because somebody has chosen them.
int wf_state_operator_paging(struct wf_state_reader *r, wf_unix_ms now,
                             enum wf_operator_paging *out, struct wf_err *err);

#endif
