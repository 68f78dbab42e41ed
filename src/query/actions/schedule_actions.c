// SPDX-License-Identifier: Apache-2.0
#include "query/actions/trial.h"

bool wf_try_schedule(struct wf_trial *, const char *)
{
    return false;
}
