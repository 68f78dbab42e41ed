// SPDX-License-Identifier: Apache-2.0
#include "state/incident/handoff.h"

#include <inttypes.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"

// Checks that the role named by a request can exist.
static void check_role_name(struct wf_op *op, int role, const char *group)
{
    if (role == 0)
        wf_refuse_field(op, WF_WHY_REQUIRED, "role", 0, "role is missing");
    if (role != WF__INCIDENT_ROLE__OPS_LEAD && group[0] != '\0')
        wf_refuse_field(op, WF_WHY_NOT_A_GROUP_ROLE, "group", 0,
                        "only operations has groups: leave group empty or name OPS_LEAD");
    wf_need_line(op, "group", group, 0, WF_NAME_MAX);
}

bool wf_check_roles_can_change(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_need_open(op, inc, "change its roles");
}

static const char *label_of(struct wf_op *op, const struct wf_role_request *r)
{
    return wf_role_label(op->arena, r->role, r->group);
}

// Returns the open incident named by a request about a role. NULL after refusing, also if other
// fields were refused before.
static Wf__Incident *load(struct wf_op *op, const char *id, int role, const char *group)
{
    check_role_name(op, role, group);
    if (!wf_fits(op))
        return NULL;
    Wf__Incident *inc = wf_incident_load(op, id);
    return inc && wf_check_roles_can_change(op, inc) ? inc : NULL;
}

static bool need_role_epoch(struct wf_op *op, const Wf__Incident *inc,
                            const Wf__RoleAssignment *role, const char *label, uint64_t epoch)
{
    const char *holder = role ? role->holder : "";
    uint64_t now = role ? role->epoch : 0;

    if (epoch == 0 || epoch == now)
        return true;
    return wf_refuse_holder(op, WF_ABORTED, WF_WHY_STALE_EPOCH, holder, now,
                            "%s of %s is not in epoch %" PRIu64 ": %s holds it, epoch %" PRIu64
                            "; check the incident and try again",
                            label, inc->id, epoch,
                            holder[0] != '\0' ? wf_display_name(op, holder) : "nobody", now);
}

static const char *when(struct wf_op *op, const Google__Protobuf__Timestamp *t)
{
    return wf_rfc3339(wf_timestamp_ms(t), wf_arena_alloc(op->arena, WF_RFC3339_SIZE));
}

static bool lapsed(const struct wf_op *op, const Wf__RoleOffer *offer)
{
    return wf_timestamp_ms(offer->expires_at) <= op->time;
}

static bool refuse_open_offer(struct wf_op *op, const char *label, const Wf__RoleOffer *offer)
{
    return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_OFFER_OPEN,
                     "%s is offered to %s until %s: wait for the answer or withdraw that offer",
                     label, wf_display_name(op, offer->to), when(op, offer->expires_at));
}

// --- offer --------------------------------------------------------------------------------------

static bool may_offer(struct wf_op *op, const Wf__Incident *inc, const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);

    if (!wf_need_epoch(op, inc, r->epoch))
        return false;
    if (wf_commands(op, inc) || wf_holds(op, role) || wf_as_admin(op))
        return true;
    return wf_need_command_access(op, inc) &&
           wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_COMMANDER, inc->commander,
                            inc->command_epoch,
                            "%s commands %s: only they, or the holder of %s, can offer it",
                            wf_display_name(op, inc->commander), inc->id, label);
}

static bool is_group(const Wf__RoleAssignment *r)
{
    return r->role == WF__INCIDENT_ROLE__OPS_LEAD && r->group[0] != '\0';
}

static bool vacant(const Wf__RoleAssignment *r)
{
    return r->holder[0] == '\0' && !r->offer && !r->claim;
}

int64_t wf_offer_request(struct wf_db *db, const Wf__Incident *inc, const Wf__RoleOffer *offer)
{
    return wf_db_int(db, 0,
                     "SELECT c.n FROM marks c CROSS JOIN marks r WHERE c.kind = ? AND c.name = ?"
                     " AND r.kind = ? AND r.name = c.part AND r.part = 'offered ' || ? AND r.n = ?",
                     "isisi", (int64_t)WF_MARK_CALLS, inc->id, (int64_t)WF_MARK_REQUEST, offer->to,
                     wf_timestamp_ms(offer->expires_at));
}

static size_t groups_in_use(const Wf__Incident *inc)
{
    size_t groups = 0;

    for (size_t i = 0; i < inc->n_roles; i++)
        groups += is_group(inc->roles[i]) && !vacant(inc->roles[i]);
    return groups;
}

static bool has_room_for_offer(struct wf_op *op, const Wf__Incident *inc,
                               const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);
    size_t groups = groups_in_use(inc);

    // An offer that Watchfire has made to a paged commander gives way to a person's own offer.
    if (role && role->offer && !lapsed(op, role->offer) &&
        wf_offer_request(&op->s->db, inc, role->offer) == 0)
        return refuse_open_offer(op, label, role->offer);
    if (!role && r->group[0] != '\0' && groups >= WF_OPS_GROUPS_MAX)
        return wf_refuse_field(op, WF_WHY_TOO_MANY, "group", WF_OPS_GROUPS_MAX,
                               "%s has %zu groups of operations, at most %d", inc->id, groups,
                               WF_OPS_GROUPS_MAX);
    return true;
}

bool wf_check_role_offer(struct wf_op *op, const Wf__Incident *inc, const struct wf_role_request *r)
{
    return may_offer(op, inc, r) && has_room_for_offer(op, inc, r);
}

bool wf_check_role_offer_to(struct wf_op *op, const Wf__Incident *inc,
                            const struct wf_role_request *r, const char *to)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);

    if (role && strcmp(role->holder, to) == 0)
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_ALREADY_HOLDER, role->holder,
                                role->epoch, "%s holds %s already", wf_display_name(op, to), label);
    if (wf_has_schema(op, WF_SCHEMA_9) && !op->s->hooks->drill_may_call(op, inc, to))
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_DRILL, "to", 0,
                            "%s takes no part in the drill %s, and would not be paged: they can "
                            "take the role themselves",
                            wf_display_name(op, to), inc->id);
    return has_room_for_offer(op, inc, r) && wf_need_recipient(op, "to", to, r->role);
}

// Adds a role that the incident has not had. If there are too many groups, the one that has been
// vacant for longest is removed. The new group continues from the highest epoch of any group, so
// that a group that returns never gets an old epoch again.
static Wf__RoleAssignment *new_role(struct wf_op *op, Wf__Incident *inc, int role,
                                    const char *group)
{
    size_t groups = 0, leaves = inc->n_roles;
    uint64_t epoch = 0;

    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if (!is_group(r))
            continue;
        groups++;
        epoch = r->epoch > epoch ? r->epoch : epoch;
        if (vacant(r) &&
            (leaves == inc->n_roles ||
             wf_timestamp_ms(r->taken_at) < wf_timestamp_ms(inc->roles[leaves]->taken_at)))
            leaves = i;
    }
    if (group[0] == '\0' || groups < WF_OPS_GROUPS_MAX)
        return wf_role_add(op, inc, role, group);
    WF_ASSERT(leaves < inc->n_roles); // has_room_for_offer() has checked that a group is vacant
    inc->n_roles--;
    memmove(&inc->roles[leaves], &inc->roles[leaves + 1],
            (inc->n_roles - leaves) * sizeof *inc->roles);
    Wf__RoleAssignment *r = wf_role_add(op, inc, role, group);
    r->epoch = epoch;
    return r;
}

Wf__RoleAssignment *wf_role_find_or_add(struct wf_op *op, Wf__Incident *inc, int role,
                                        const char *group)
{
    Wf__RoleAssignment *found = wf_role_find(inc, role, group);

    if (found || (group[0] != '\0' && groups_in_use(inc) >= WF_OPS_GROUPS_MAX))
        return found;
    return new_role(op, inc, role, group);
}

void wf_role_offer(struct wf_op *op, const Wf__OfferRoleRequest *r)
{
    int64_t stands;

    wf_need_line(op, "to", r->to, 1, WF_USER_NAME_MAX);
    wf_need_duration(op, "expires_in", r->expires_in, WF_OFFER_S_DEFAULT, WF_OFFER_S_MIN,
                     WF_OFFER_S_MAX, &stands);
    const struct wf_role_request q = {
        .role = (int)r->role, .group = r->group, .epoch = r->command_epoch};
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);

    if (!inc || !may_offer(op, inc, &q) || !wf_check_role_offer_to(op, inc, &q, r->to))
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    if (!role)
        role = new_role(op, inc, (int)r->role, r->group);
    if (role->offer && lapsed(op, role->offer))
        wf_role_lapse(op, inc, role);
    Wf__RoleOffer *offer = WF_NEW(op->arena, Wf__RoleOffer, wf__role_offer__init);
    offer->to = r->to;
    offer->by = op->actor->name;
    offer->expires_at = wf_arena_time(op->arena, op->time + stands);
    role->offer = offer;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__OFFERED, role->holder, r->to, "");
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__OfferRoleResponse, wf__offer_role_response__init)->role = role;
}

// --- answers to an offer ------------------------------------------------------------------------

static wf_unix_ms lapsed_at(struct wf_op *op, const Wf__Incident *inc, int role, const char *group)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT at FROM lapsed WHERE incident = ? AND role = ? AND ops_group = ?"
                     " AND recipient = ?",
                     "iiss", (int64_t)wf_incident_number(inc->id), (int64_t)role, group,
                     op->actor->name);
}

// Returns another group of that role that is offered to the caller, or NULL. Used when a request
// says "ops" instead of "ops/network".
static const char *other_group(struct wf_op *op, const Wf__Incident *inc, int which)
{
    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if ((int)r->role == which && r->offer && wf_is(op, r->offer->to) && !lapsed(op, r->offer))
            return r->group;
    }
    return NULL;
}

// Checks that the caller has an offer that has not lapsed.
static bool need_offer(struct wf_op *op, const Wf__Incident *inc, const Wf__RoleAssignment *role,
                       int which, const char *group)
{
    const Wf__RoleOffer *offer = role ? role->offer : NULL;
    const char *label = wf_role_label(op->arena, which, group);
    const char *holder = role ? role->holder : "";
    const char *gives = *holder ? holder : inc->commander;
    bool mine = offer && wf_is(op, offer->to);
    wf_unix_ms at = mine && lapsed(op, offer) ? wf_timestamp_ms(offer->expires_at) : 0;
    const char *other = other_group(op, inc, which);
    char text[WF_RFC3339_SIZE];

    if (mine && at == 0)
        return true;
    if (other)
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, holder,
                                role ? role->epoch : 0,
                                "%s of %s is not offered to you, but ops%s%s is", label, inc->id,
                                *other ? "/" : "", other);
    if (!mine)
        at = lapsed_at(op, inc, which, group);
    if (at != 0)
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_OFFER_LAPSED, holder,
                                role ? role->epoch : 0,
                                "the offer of %s of %s to you expired at %s: ask for a new one",
                                label, inc->id, wf_rfc3339(at, text));
    if (offer && !lapsed(op, offer))
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, holder, role->epoch,
                                "%s of %s is offered to %s, not to you: ask %s", label, inc->id,
                                wf_display_name(op, offer->to), wf_display_name(op, gives));
    if (role && wf_is(op, holder))
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, holder, role->epoch,
                                "%s of %s is not offered to you: you hold it", label, inc->id);
    return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, holder,
                            role ? role->epoch : 0,
                            "%s of %s is not offered to you: ask %s to offer it", label, inc->id,
                            wf_display_name(op, gives));
}

bool wf_check_role_accept(struct wf_op *op, const Wf__Incident *inc,
                          const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);

    return need_role_epoch(op, inc, role, label, r->epoch) &&
           need_offer(op, inc, role, r->role, r->group) && wf_need_taker(op, r->role);
}

void wf_role_accept(struct wf_op *op, const Wf__AcceptRoleRequest *r)
{
    const struct wf_role_request q = {
        .role = (int)r->role, .group = r->group, .epoch = r->role_epoch};
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);

    if (!inc || !wf_check_role_accept(op, inc, &q))
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    const char *from = role->holder;
    wf_role_give(op, inc, role, op->actor->name);
    wf_role_event(op, inc, role, WF__ROLE_ACTION__ACCEPTED, from, op->actor->name, "");
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__AcceptRoleResponse, wf__accept_role_response__init)->role = role;
}

bool wf_check_role_decline(struct wf_op *op, const Wf__Incident *inc,
                           const struct wf_role_request *r)
{
    return need_offer(op, inc, wf_role_find(inc, r->role, r->group), r->role, r->group);
}

void wf_role_decline(struct wf_op *op, const Wf__DeclineRoleRequest *r)
{
    wf_need_text(op, "reason", r->reason, 0, WF_BODY_MAX);
    const struct wf_role_request q = {.role = (int)r->role, .group = r->group};
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);

    if (!inc || !wf_check_role_decline(op, inc, &q))
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    role->offer = NULL;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__DECLINED, "", op->actor->name, r->reason);
    wf_role_tidy(inc);
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__DeclineRoleResponse, wf__decline_role_response__init)->role = role;
}

bool wf_check_withdraw_offer(struct wf_op *op, const Wf__Incident *inc,
                             const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);
    const Wf__RoleOffer *offer = role ? role->offer : NULL;

    if (!offer || lapsed(op, offer))
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER,
                         "%s of %s is offered to nobody: there is no offer to withdraw", label,
                         inc->id);
    if (wf_is(op, offer->by) || wf_commands(op, inc) || wf_as_admin(op))
        return true;
    return wf_need_command_access(op, inc) &&
           wf_refuse_holder(
               op, WF_PERMISSION_DENIED, WF_WHY_NOT_COMMANDER, inc->commander, inc->command_epoch,
               "%s offered %s and %s commands %s: only they can withdraw the offer",
               wf_display_name(op, offer->by), label, wf_display_name(op, inc->commander), inc->id);
}

void wf_role_withdraw(struct wf_op *op, const Wf__WithdrawOfferRequest *r)
{
    const struct wf_role_request q = {.role = (int)r->role, .group = r->group};
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);

    if (!inc || !wf_check_withdraw_offer(op, inc, &q))
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    const Wf__RoleOffer *offer = role->offer;
    role->offer = NULL;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__WITHDRAWN, "", offer->to, "");
    wf_role_tidy(inc);
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__WithdrawOfferResponse, wf__withdraw_offer_response__init)->role = role;
}

// --- claims -------------------------------------------------------------------------------------

// True if the role can change hands at once, because there is no holder who needs time to answer.
static bool is_free(struct wf_op *op, const Wf__RoleAssignment *role)
{
    return !role || role->awaited || !wf_may_hold(op, role->holder, (int)role->role);
}

static bool may_claim(struct wf_op *op, const Wf__Incident *inc, const Wf__RoleAssignment *role,
                      const struct wf_role_request *r, const char *label)
{
    bool vacant = !role || role->holder[0] == '\0';

    if (!role && r->group[0] != '\0')
        return wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_GROUP,
                         "%s has no group \"%s\": its commander creates one by offering it",
                         inc->id, r->group);
    if (!role)
        return true;
    if (wf_is(op, role->holder))
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_ALREADY_HOLDER, role->holder,
                                role->epoch, "you hold %s of %s already", label, inc->id);
    // Without a quorum, a waiting claim never takes effect.
    if (role->claim && !op->spooled && !op->s->alone)
        return wf_refuse(
            op, WF_ALREADY_EXISTS, WF_WHY_CLAIM_OPEN, "%s claims %s of %s already, valid at %s",
            wf_display_name(op, role->claim->by), label, inc->id, when(op, role->claim->valid_at));
    if (vacant && role->offer && !lapsed(op, role->offer) && !wf_is(op, role->offer->to))
        return refuse_open_offer(op, label, role->offer);
    return vacant || wf_need_text(op, "reason", r->reason, 1, WF_REASON_MAX);
}

bool wf_check_role_claim(struct wf_op *op, const Wf__Incident *inc, const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);

    return need_role_epoch(op, inc, role, label, r->epoch) && may_claim(op, inc, role, r, label) &&
           wf_need_taker(op, r->role);
}

static void wait_for(struct wf_op *op, Wf__Incident *inc, Wf__RoleAssignment *role,
                     const Wf__ClaimRoleRequest *r, int64_t wait)
{
    Wf__RoleClaim *claim = WF_NEW(op->arena, Wf__RoleClaim, wf__role_claim__init);

    claim->by = op->actor->name;
    claim->reason = r->reason;
    claim->valid_at = wf_arena_time(op->arena, op->time + wait);
    role->claim = claim;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__CLAIMED, role->holder, op->actor->name,
                  r->reason);
}

void wf_role_claim(struct wf_op *op, const Wf__ClaimRoleRequest *r)
{
    int64_t wait = 0;

    wf_need_text(op, "reason", r->reason, 0, WF_REASON_MAX);
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);
    if (!inc)
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    const struct wf_role_request q = {
        .role = (int)r->role, .group = r->group, .epoch = r->role_epoch, .reason = r->reason};
    bool at_once = is_free(op, role);
    if (!(at_once || wf_need_duration(op, "wait", r->wait, WF_CLAIM_S_DEFAULT, WF_CLAIM_S_MIN,
                                      WF_CLAIM_S_MAX, &wait)) ||
        !wf_check_role_claim(op, inc, &q))
        return;
    if (!role)
        role = new_role(op, inc, (int)r->role, r->group);
    if (at_once) {
        const char *from = role->holder;
        wf_role_give(op, inc, role, op->actor->name);
        wf_role_event(op, inc, role, WF__ROLE_ACTION__TAKEN, from, op->actor->name, r->reason);
    } else {
        wait_for(op, inc, role, r, wait);
    }
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__ClaimRoleResponse, wf__claim_role_response__init)->role = role;
}

bool wf_check_refuse_claim(struct wf_op *op, const Wf__Incident *inc,
                           const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);

    if (!role || !role->claim)
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_NO_CLAIM,
                                role ? role->holder : "", role ? role->epoch : 0,
                                "nobody claims %s of %s", label, inc->id);
    if (wf_is(op, role->claim->by) || wf_holds(op, role) || wf_commands(op, inc) || wf_as_admin(op))
        return true;
    return wf_need_command_access(op, inc) &&
           wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_HOLDER, role->holder, role->epoch,
                            "%s holds %s of %s: only they can refuse the claim",
                            wf_display_name(op, role->holder), label, inc->id);
}

void wf_role_refuse(struct wf_op *op, const Wf__RefuseClaimRequest *r)
{
    const struct wf_role_request q = {.role = (int)r->role, .group = r->group};
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);

    if (!inc || !wf_check_refuse_claim(op, inc, &q))
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    const Wf__RoleClaim *claim = role->claim;
    role->claim = NULL;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__REFUSED, role->holder, claim->by, "");
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__RefuseClaimResponse, wf__refuse_claim_response__init)->role = role;
}

// --- release ------------------------------------------------------------------------------------

bool wf_check_role_release(struct wf_op *op, const Wf__Incident *inc,
                           const struct wf_role_request *r)
{
    const Wf__RoleAssignment *role = wf_role_find(inc, r->role, r->group);
    const char *label = label_of(op, r);

    if (r->role == WF__INCIDENT_ROLE__COMMANDER)
        return wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_COMMAND_NEVER_VACANT,
                                inc->commander, inc->command_epoch,
                                "%s must always have a commander: offer the role to someone",
                                inc->id);
    if (!role || role->holder[0] == '\0')
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_HELD, "nobody holds %s of %s",
                         label, inc->id);
    if (!wf_need_epoch(op, inc, r->epoch))
        return false;
    if (wf_is(op, role->holder) || wf_commands(op, inc) || wf_as_admin(op))
        return true;
    return wf_need_command_access(op, inc) &&
           wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_HOLDER, role->holder, role->epoch,
                            "%s holds %s of %s: only they or its commander, %s, can release it",
                            wf_display_name(op, role->holder), label, inc->id,
                            wf_display_name(op, inc->commander));
}

void wf_role_release(struct wf_op *op, const Wf__ReleaseRoleRequest *r)
{
    const struct wf_role_request q = {
        .role = (int)r->role, .group = r->group, .epoch = r->command_epoch};
    Wf__Incident *inc = load(op, r->incident_id, (int)r->role, r->group);

    if (!inc || !wf_check_role_release(op, inc, &q))
        return;
    Wf__RoleAssignment *role = wf_role_find(inc, (int)r->role, r->group);
    const Wf__RoleClaim *claim = role->claim;
    const char *from = role->holder;
    wf_role_give(op, inc, role, "");
    wf_role_event(op, inc, role, WF__ROLE_ACTION__RELEASED, from, "", "");
    if (claim && wf_may_hold(op, claim->by, (int)r->role)) {
        wf_role_give(op, inc, role, claim->by);
        wf_role_event(op, inc, role, WF__ROLE_ACTION__TAKEN, "", claim->by, claim->reason);
    }
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__ReleaseRoleResponse, wf__release_role_response__init)->role = role;
}
