// SPDX-License-Identifier: Apache-2.0
// What the answer of a target means. Pure functions, any thread. They require that no text of the
// spec is NULL.
#ifndef WF_PROBE_ANSWER_H
#define WF_PROBE_ANSWER_H

#include "base/buf.h"
#include "inbound/probe/check.h"

// Gives the result a class and a detail, unless it has failed before.
void wf_check_fail(struct wf_check_result *r, enum wf_check_class error, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

// Judges the HTTP status in r->status. inbound/probe/body.h judges the body.
void wf_check_judge_status(const struct wf_check_spec *s, struct wf_check_result *r);
// Judges a call of Health/Check, whose HTTP status is r->status. grpc_status -1: there was none.
void wf_check_judge_grpc(int grpc_status, struct wf_bytes body, struct wf_check_result *r);

// Returns the number of a record's type, or 0 for one that is not probed.
int wf_check_record_type(const char *name);
void wf_check_judge_dns(const struct wf_check_spec *s, struct wf_bytes message,
                        struct wf_check_result *r);

#endif
