// SPDX-License-Identifier: Apache-2.0
// The background jobs of an API worker, for wf_api_options.jobs.
#ifndef WF_API_JOBS_TABLE_H
#define WF_API_JOBS_TABLE_H

#include "api/core/api.h"

extern const struct wf_api_job wf_api_jobs[];

#endif
