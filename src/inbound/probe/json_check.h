// SPDX-License-Identifier: Apache-2.0
// Evaluates a probe's conditions (domain/pager/json_condition.h) on a response body. Any thread.
#ifndef WF_PROBE_JSON_CHECK_H
#define WF_PROBE_JSON_CHECK_H

#include "base/buf.h"
#include "inbound/probe/check.h"

// Fails the result unless the body is JSON and meets all conditions. A missing value meets no
// condition. After WF_CHECK_JSON_CONDITION, r->status is the failed condition's number, from 1.
void wf_check_judge_json(const struct wf_check_spec *spec, struct wf_bytes body,
                         struct wf_check_result *r);

#endif
