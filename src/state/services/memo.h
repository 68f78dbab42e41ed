// SPDX-License-Identifier: Apache-2.0
// What each alert needs of the configuration, kept unpacked from one command to the next.
//
// A memo only saves reading. It holds what follows from the tables things, users and contacts alone,
// and is forgotten as soon as a statement writes one of them or takes anything back
// (wf_db_watch()). So nodes whose memos differ still come to the same state (decision 0117).
//
// Results are shared, so nobody changes them. They live as long as if they were in op->arena.
#ifndef WF_STATE_MEMO_H
#define WF_STATE_MEMO_H

#include "base/limits/delivery.h"
#include "proto/arena.h"
#include "state/core/machine.h"
#include "watchfire/v1/log.pb-c.h"

// Call wf_memo_watch() once db is open, and before its first statement.
void wf_memo_init(struct wf_memo *m);
void wf_memo_watch(struct wf_db *db);
void wf_memo_free(struct wf_memo *m);

// Frees what is forgotten, and everything if the memo is full. Call between commands.
void wf_memo_tidy(struct wf_memo *m, const struct wf_db *db);

// Returns what read() returns for an empty name. It may read only the tables named above.
const void *wf_memo_value(struct wf_op *op,
                          const void *read(struct wf_db *db, struct wf_arena *a, const char *name));

// Returns the service of that name, or NULL.
const Wf__Service *wf_memo_service(struct wf_op *op, const char *name);

// wf_policy_of() a service, and its wf_policy_print().
struct wf_memo_policy {
    const Wf__Policy *m;
    int64_t print;
};
const struct wf_memo_policy *wf_memo_policy(struct wf_op *op, const Wf__Service *service);

// wf_contacts_with_fallback() of a user. A migration clears the memo too.
struct wf_memo_contacts {
    size_t n;
    const Wf__Contact *all[WF_CONTACTS_MAX];
};
const struct wf_memo_contacts *wf_memo_contacts(struct wf_op *op, const char *user);

// Returns the contact of that number if wf_contact_usable(), or NULL.
const Wf__Contact *wf_memo_contact(struct wf_op *op, const char *number);

#endif
