// SPDX-License-Identifier: Apache-2.0
// How a role changes hands: offer and accept, claim and wait, release. The rules:
//
// - The commander may offer any role, a holder their own, an admin any. The recipient must be a
//   person who may hold the role and does not hold it yet. Each role has at most one offer: a
//   second is refused (OFFER_OPEN) until the first is withdrawn, declined or has lapsed.
// - An offer of a role that does not exist creates it. So the commander or an admin forms new
//   operations groups, at most WF_OPS_GROUPS_MAX. If there is no room, a new group replaces a
//   vacant one.
// - Only the recipient can accept, not even an admin, so that nobody gets a role by accident.
//   Accepting a lapsed offer is refused with the time at which it lapsed, even before a tick has
//   recorded that, until the role changes hands.
// - The maker of an offer, the commander or an admin can withdraw it.
// - A claim on a vacant role takes it at once, unless the role is offered to somebody else. So does
//   a claim on a role whose holder has lost the access for it, or is awaited. A claim on any other
//   role waits; each role has at most one claim (CLAIM_OPEN). The claim takes effect when a tick at
//   or after its time is applied. Until then the holder can refuse it, or end it by doing anything
//   else in the incident. A claim does not create groups (UNKNOWN_GROUP).
// - The holder or an admin can refuse a claim; for roles other than command, the commander can,
//   too. The maker of a claim can take it back.
// - Command is never released, only handed over. Other roles are released by their holder, the
//   commander or an admin. A waiting claim then takes effect at once, and an open offer ends.
// - None of this is possible in a resolved incident.
// - state/incident/acting.h has the differences without a quorum.
//
// The role_epoch and epoch of a request are checked before the caller's rights: STALE_EPOCH names
// the holder.
#ifndef WF_STATE_HANDOFF_H
#define WF_STATE_HANDOFF_H

#include "state/core/machine.h"

void wf_role_offer(struct wf_op *op, const Wf__OfferRoleRequest *r);
void wf_role_accept(struct wf_op *op, const Wf__AcceptRoleRequest *r);
void wf_role_decline(struct wf_op *op, const Wf__DeclineRoleRequest *r);
void wf_role_withdraw(struct wf_op *op, const Wf__WithdrawOfferRequest *r);
void wf_role_claim(struct wf_op *op, const Wf__ClaimRoleRequest *r);
void wf_role_refuse(struct wf_op *op, const Wf__RefuseClaimRequest *r);
void wf_role_release(struct wf_op *op, const Wf__ReleaseRoleRequest *r);

// Returns the number of the request for a commander for which Watchfire has made that offer by itself, or 0.
int64_t wf_offer_request(struct wf_db *db, const Wf__Incident *inc, const Wf__RoleOffer *offer);

// Returns the role, which it adds if the incident has not had it. NULL if there is no room for another group.
Wf__RoleAssignment *wf_role_find_or_add(struct wf_op *op, Wf__Incident *inc, int role,
                                        const char *group);

// What the requests above have in common.
struct wf_role_request {
    int role;
    const char *group;
    uint64_t epoch;     // of the command for an offer or a release, otherwise of the role; 0: any
    const char *reason; // only for a claim
};

// The preconditions of those rules. They write nothing, and the first comes before each of the others.
bool wf_check_roles_can_change(struct wf_op *op, const Wf__Incident *inc);
// What an offer needs whoever gets it, and then what it needs of its recipient.
bool wf_check_role_offer(struct wf_op *op, const Wf__Incident *inc,
                         const struct wf_role_request *r);
bool wf_check_role_offer_to(struct wf_op *op, const Wf__Incident *inc,
                            const struct wf_role_request *r, const char *to);
bool wf_check_role_accept(struct wf_op *op, const Wf__Incident *inc,
                          const struct wf_role_request *r);
bool wf_check_role_decline(struct wf_op *op, const Wf__Incident *inc,
                           const struct wf_role_request *r);
bool wf_check_withdraw_offer(struct wf_op *op, const Wf__Incident *inc,
                             const struct wf_role_request *r);
bool wf_check_role_claim(struct wf_op *op, const Wf__Incident *inc,
                         const struct wf_role_request *r);
bool wf_check_refuse_claim(struct wf_op *op, const Wf__Incident *inc,
                           const struct wf_role_request *r);
bool wf_check_role_release(struct wf_op *op, const Wf__Incident *inc,
                           const struct wf_role_request *r);

#endif
