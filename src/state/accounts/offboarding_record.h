// SPDX-License-Identifier: Apache-2.0
// What an offboarding has taken from a user, so that restore.h can give it back. Nothing here has an effect before schema 10.
//
// - The account has the profile, the login email address and the verified contact methods, and no credential.
// - Each resource, override, period of time off, task, action item and post-mortem is one duty.
// - wf_former_user_drop_record() deletes it WF_RESTORE_DAYS after the offboarding, when the offboarding is undone, when
//   the user is erased, and when they are revoked as compromised. It stays if the user only gets a new account.
#ifndef WF_STATE_ACCOUNTS_OFFBOARDING_RECORD_H
#define WF_STATE_ACCOUNTS_OFFBOARDING_RECORD_H

#include "state/core/resources/things.h"
#include "watchfire/internal/v1/offboarding.pb-c.h"

// The kinds of duties that are no resources, as in Transfer.kind.
#define WF_DUTY_OVERRIDE   "override"
#define WF_DUTY_TIME_OFF   "time off"
#define WF_DUTY_TASK       "incident task"
#define WF_DUTY_ACTION     "action item"
#define WF_DUTY_POSTMORTEM "post-mortem"
// These two say that groups gave the user their role. Such a duty is the last to be taken.
#define WF_DUTY_SCIM_ROLE  "role from SCIM"
#define WF_DUTY_LOGIN_ROLE "role from login"

// Call first in each command of an offboarding.
void wf_offboarding_record_begin(struct wf_op *op, const char *user);
// Call before the changed resource is stored.
void wf_offboarding_record_resource(struct wf_op *op, const char *user, const struct wf_kind *k,
                                    const ProtobufCMessage *changed);
// Records which of a schedule's upcoming overrides differ now from the list that was read before.
void wf_offboarding_record_overrides(struct wf_op *op, const char *user, const char *schedule,
                                     Wf__Override *const *before, size_t n);
// For a task, an action item or a post-mortem.
void wf_offboarding_record_work(struct wf_op *op, const char *user, const char *kind,
                                const char *incident, uint32_t number, const char *successor);
// Call just before the user is removed.
void wf_offboarding_record_account(struct wf_op *op, const char *user);

// Returns the user's account in the arena, or NULL if no offboarding of theirs can be undone. Needs schema 10.
Wf__OffboardedAccount *wf_offboarded_account(struct wf_db *db, struct wf_arena *a,
                                             const char *user);
// Takes the next duties out of the record, and returns their number; 0: none is left. It is one duty, or all duties in
// a schedule and its followers. Those come first.
size_t wf_offboarding_record_take(struct wf_op *op, const char *user, Wf__OffboardedDuty ***out);
bool wf_offboarding_record_has_group_role(struct wf_op *op, const char *user);
bool wf_offboarding_record_has_duties(struct wf_db *db, const char *user);

#endif
