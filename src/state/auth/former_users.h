// SPDX-License-Identifier: Apache-2.0
// The names of former users. The history, reports and leftover references know a person by user name, so from
// schema 9 only the same person gets that name again.
#ifndef WF_STATE_AUTH_FORMER_USERS_H
#define WF_STATE_AUTH_FORMER_USERS_H

#include "state/core/machine.h"

// True if a user with that name was removed, and there is none now.
bool wf_is_former_user(struct wf_db *db, const char *name);

// Returns the name, or the name with a number, such that it is neither a user's nor a former user's.
const char *wf_unused_user_name(struct wf_op *op, const char *name);

// Checks that a new user's name is no former user's, or that the display name and the email address, which may
// both be empty, are that person's. Refuses with FORMER_USER.
bool wf_need_own_history(struct wf_op *op, const char *name, const char *display_name,
                         const char *email);

// What a successor has taken over, as the bits of WF_MARK_SUCCESSOR.
enum wf_inheritance {
    WF_INHERITS_PLACE = 1,     // the user's place in some resource
    WF_INHERITS_SHIFTS = 2,    // the on-call duties that no team owns
    WF_INHERITS_RESOURCES = 4, // the resources that no team owns
};
// Notes that for files that still name the user. successor may be "". It does nothing before schema 10.
void wf_former_user_note_successor(struct wf_op *op, const char *user, const char *successor,
                                   enum wf_inheritance what);
// Returns User.removal of a former user, in the arena.
Wf__Removal *wf_former_user_removal(struct wf_db *db, struct wf_arena *a, const char *user);
// Call when a user is created. Deletes what was noted about their name.
void wf_former_user_returned(struct wf_db *db, const char *user);

// Deletes the record from which an offboarding is undone (state/accounts/offboarding_record.h). It is also the handler of
// WF_DUE_RESTORABLE.
void wf_former_user_drop_record(struct wf_op *op, const char *user);

#endif
