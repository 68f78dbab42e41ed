// SPDX-License-Identifier: Apache-2.0
// Refusals and the checks shared by all rules. A refusal has a gRPC code, a machine-readable reason
// (docs/reference/errors.md) and a sentence that says what failed, on what, and what to do.
//
// Every function returns true if the command may continue and false if it was refused.
//
// A rule reports all wrong fields, not only the first. It checks the fields in separate statements
// (the order in which C evaluates operands may differ), and then calls wf_fits():
//
//         wf_need_line(op, "title", r->title, 1, WF_TITLE_MAX);
//         wf_need_names(op, "services", r->services, r->n_services);
//         if (!wf_fits(op))
//                 return;
//
// Any other refusal ends the rule at once.
#ifndef WF_STATE_REFUSE_H
#define WF_STATE_REFUSE_H

#include "state/core/machine.h"

// Refuses the command. Always returns false.
bool wf_refuse(struct wf_op *op, enum wf_code code, enum wf_reason reason, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));

// Returns id. From schema 5, also lists "KIND/ID" in the refusal's details, so that clients can show the
// display name. Use it only in the arguments of a refusal.
const char *wf_named(struct wf_op *op, const char *kind, const char *id);

// True if nothing has been refused so far.
bool wf_fits(const struct wf_op *op);

// Refuses because of a field of the message op->within. limit is the exceeded limit, or 0. If other
// fields were refused before, this one is added, and the command keeps the first one's code.
bool wf_refuse_at(struct wf_op *op, enum wf_code code, enum wf_reason reason, const char *field,
                  int64_t limit, const char *fmt, ...) __attribute__((format(printf, 6, 7)));

// Like wf_refuse_at(), with INVALID_ARGUMENT.
bool wf_refuse_field(struct wf_op *op, enum wf_reason reason, const char *field, int64_t limit,
                     const char *fmt, ...) __attribute__((format(printf, 5, 6)));

// Refuses and names the holder of the role concerned, with its epoch.
bool wf_refuse_holder(struct wf_op *op, enum wf_code code, enum wf_reason reason,
                      const char *holder, uint64_t epoch, const char *fmt, ...)
    __attribute__((format(printf, 6, 7)));

// Refuses with the error of a check.
bool wf_refuse_err(struct wf_op *op, const struct wf_err *why);

// Checks that the caller has at least this role.
bool wf_need_role(struct wf_op *op, int role);

// Checks that the message in that field is present (REQUIRED).
bool wf_need_message(struct wf_op *op, const char *field, const void *message);

// Checks that a text has min to max bytes (REQUIRED or TOO_LONG).
bool wf_need_text(struct wf_op *op, const char *field, const char *s, size_t min, size_t max);

// Like wf_need_text(), and the text must be one line without control characters (NOT_ONE_LINE).
bool wf_need_line(struct wf_op *op, const char *field, const char *s, size_t min, size_t max);

// Like wf_need_line(), for an address that a browser can open safely (BAD_URL).
bool wf_need_url(struct wf_op *op, const char *field, const char *url, size_t min);

// Checks a list of at most WF_LIST_MAX distinct lines, each of 1 to WF_NAME_MAX bytes.
bool wf_need_names(struct wf_op *op, const char *field, const char **names, size_t n);
bool wf_need_names_up_to(struct wf_op *op, const char *field, const char **names, size_t n,
                         int max);

// Checks that min <= value <= max (OUT_OF_RANGE).
bool wf_need_range(struct wf_op *op, const char *field, uint64_t value, uint64_t min, uint64_t max);

// Checks a duration of min to max seconds (OUT_OF_RANGE) and returns it in *ms. If d is missing,
// uses absent, in seconds.
bool wf_need_duration(struct wf_op *op, const char *field, const Google__Protobuf__Duration *d,
                      int64_t absent, int64_t min, int64_t max, int64_t *ms);

// Checks that a list of an incident has room for one more row (TOO_MANY). It has rows so far, own
// of them added by the caller, who may not fill it alone (WF_ADDED_BY_ONE_MAX).
bool wf_need_room(struct wf_op *op, const char *field, int64_t rows, int64_t own, int max);

#endif
