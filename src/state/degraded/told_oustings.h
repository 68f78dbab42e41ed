// SPDX-License-Identifier: Apache-2.0
// Oustings that a node has missed, as members have told them (decision 0144). A teller may be the thief. So
// all are believed: none can do more than make the node trust others less. One thread.
#ifndef WF_STATE_TOLD_OUSTINGS_H
#define WF_STATE_TOLD_OUSTINGS_H

#include "base/limits/spool.h"
#include "state/auth/givers.h"

// Begins as zeros.
struct wf_told_oustings {
    Wf__Ousting all[WF_MEMBERS_MAX * WF_OUSTINGS_TOLD];
    size_t n;
    uint32_t distinct; // grows with each that no other member has told, until all are forgotten
};

// Returns false if its teller has told it before, or has told WF_OUSTINGS_TOLD others.
bool wf_told_add(struct wf_told_oustings *t, const Wf__Ousting *o);
// Forgets those up to that index, those from another incarnation, and those whose teller the reader's state has
// ousted; r may be NULL. Returns true if there were any.
bool wf_told_forget(struct wf_told_oustings *t, uint64_t index, uint64_t incarnation,
                    struct wf_state_reader *r);

// True if one may be that of one of the givers, whose oldest certificate was issued then.
bool wf_told_names(const struct wf_told_oustings *t, uint64_t givers, wf_unix_ms issued);
// The same by one whose teller no other names.
bool wf_told_names_undisputed(const struct wf_told_oustings *t, uint64_t givers, wf_unix_ms issued);
// True if that node has told all that any has told.
bool wf_told_all_by(const struct wf_told_oustings *t, uint64_t teller);
// True if the item's maker has given it itself, and knew all of them when it made it.
bool wf_told_by_maker(const struct wf_told_oustings *t, const Wf__SpoolItem *item);

#endif
