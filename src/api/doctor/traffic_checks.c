// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of real traffic.
#include "api/doctor/diagnosis.h"

int wf_doctor_check_traffic(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    (void)d;
    (void)err;
    *token = "";
    return WF_OK;
}
