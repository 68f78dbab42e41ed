// SPDX-License-Identifier: Apache-2.0
// What reaches a deactivated user without a credential: emails and the links in pages. The rules of deactivation are
// in state/accounts/deactivation.h.
#ifndef WF_STATE_AUTH_DEACTIVATED_H
#define WF_STATE_AUTH_DEACTIVATED_H

#include "state/core/machine.h"

// True if the address is a deactivated user's login email address, single sign-on address or verified contact method,
// and no active user has it too.
bool wf_address_is_deactivated(struct wf_db *db, struct wf_arena *a, const char *address);

// Sets *out if the user may answer pages, which a deactivated user may while they keep their duties.
// *held: they are deactivated, and can do nothing else.
int wf_state_may_answer(struct wf_state_reader *r, const char *user, bool *out, bool *held,
                        struct wf_err *err);

// True if the user is deactivated and not held. They stay in their shifts, but pages skip them.
bool wf_user_is_skipped(struct wf_db *db, const char *user);
// Adds those of the users to a list, each once.
void wf_add_skipped_users(struct wf_db *db, struct wf_arena *a, const char *const *users, size_t n,
                          const char ***list, size_t *length);

#endif
