// SPDX-License-Identifier: Apache-2.0
// The doctor's question after a restore: do the silences and maintenance from the backup still apply?
#include <inttypes.h>

#include "api/doctor/diagnosis.h"
#include "query/alerts/restored_suppressions.h"

enum { ASKED_FOR_MS = 7 * 24 * 3600 * 1000, LISTED_MAX = 100 };

int wf_doctor_check_restored(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    wf_unix_ms restored_at = wf_state_restored_at(d->reader);
    struct wf_suppression *first;
    unsigned listed = 0;
    *token = "";
    if (restored_at == 0 || d->now >= restored_at + ASKED_FOR_MS)
        return WF_OK;
    int rc = wf_state_restored_suppressions(d->reader, &d->arena, restored_at, d->now, &first, err);
    if (rc != WF_OK || !first)
        return rc;
    // Each restore has its own cause, because the backup may hold the acceptance of an earlier one.
    const char *cause =
        WF_DOCTOR_TEXT(d, WF_RESTORED_SUPPRESSIONS_CAUSE "%" PRId64, restored_at / 1000);
    Wf__DoctorFinding *question =
        wf_doctor_add_worded(d, WF_PROBLEM_SUPPRESSIONS_RESTORED, "",
                             "the cluster was restored with silences or maintenance that may have "
                             "been ended since. Do they still apply?",
                             nullptr);
    question->cause = cause;
    for (const struct wf_suppression *s = first; s; s = s->next) {
        if (s->unbroken)
            question->alerting = WF__DOCTOR_ALERTING__URGENT;
        if (listed++ < LISTED_MAX)
            wf_doctor_add_worded(d, WF_PROBLEM_SUPPRESSIONS_RESTORED, "", s->text, nullptr)->cause =
                cause;
    }
    return WF_OK;
}
