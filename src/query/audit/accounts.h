// SPDX-License-Identifier: Apache-2.0
// When a user had an account, and with which role, according to the audit log.
#ifndef WF_STATE_AUDIT_ACCOUNTS_H
#define WF_STATE_AUDIT_ACCOUNTS_H

#include "query/audit/history.h"

#define WF_USER_REMOVED "user removed" // as wf_access_edge.how

// The change with which some access began or ended.
struct wf_access_edge {
    wf_unix_ms at; // of an end: 0 while the access lasts
    uint64_t seq;
    const char *by, *reason;
    const char *how; // of an end: "removed"
};

struct wf_access_span {
    const char *what; // a role, or a user name
    struct wf_access_edge from, until;
};

struct wf_access_spans {
    struct wf_access_span **all;
    size_t n;
};

struct wf_account_history {
    struct wf_access_spans roles;  // also the auditor permission, by their start
    struct wf_access_spans active; // from joining or reactivation to deactivation or removal
};

// All results are in the response's arena.

struct wf_access_edge wf_access_edge_of(struct wf_audit_history *h, const struct wf_past_change *c,
                                        const char *how);
// Appends a span without an end. It borrows `what`.
struct wf_access_span *wf_access_span_begin(struct wf_audit_history *h,
                                            struct wf_access_spans *spans, const char *what,
                                            struct wf_access_edge from);
// Sets *out to the part of the span that lies within the other. False if there is none.
bool wf_access_span_within(const struct wf_access_span *span, const struct wf_access_span *other,
                           struct wf_access_span *out);

// Covers everybody who has had that user name.
struct wf_account_history wf_account_history_of(struct wf_audit_history *h, const char *user);

#endif
