// SPDX-License-Identifier: Apache-2.0
#include "state/incident/acting.h"

#include <inttypes.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/db/savepoint.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/incident_ids.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/incident/handoff.h"
#include "state/incident/incident.h"
#include "state/incident/notes.h"
#include "state/incident/roles.h"
#include "state/incident/spooled_post.h"

#define KIND(name) WF__COMMAND_CHANGE_KIND__##name
#define ROW(kind, command, response, action)                                                       \
    [KIND(kind)] = {WF__COMMAND__REQUEST_##command, WF__ROLE_ACTION__##action,                     \
                    &wf__##response##_response__descriptor}

static const struct {
    int request_case;
    Wf__RoleAction action; // UNSPECIFIED: no role changes
    const ProtobufCMessageDescriptor *response;
} kinds[] = {
    ROW(OFFER, OFFER_ROLE, offer_role, OFFERED),
    ROW(ACCEPT, ACCEPT_ROLE, accept_role, ACCEPTED),
    ROW(DECLINE, DECLINE_ROLE, decline_role, DECLINED),
    ROW(WITHDRAW, WITHDRAW_OFFER, withdraw_offer, WITHDRAWN),
    ROW(TAKE, CLAIM_ROLE, claim_role, TAKEN),
    ROW(STATE, CHANGE_INCIDENT_STATE, change_incident_state, UNSPECIFIED),
    ROW(SEVERITY, UPDATE_INCIDENT, update_incident, UNSPECIFIED),
};
enum { N_KINDS = sizeof kinds / sizeof *kinds };

static Wf__CommandChangeKind kind_of(int request_case)
{
    for (int i = KIND(OFFER); i < N_KINDS; i++)
        if (kinds[i].request_case == request_case)
            return (Wf__CommandChangeKind)i;
    return KIND(UNSPECIFIED);
}

bool wf_is_command_change(int request_case)
{
    return kind_of(request_case) != KIND(UNSPECIFIED);
}

static bool is_about_role(const Wf__CommandChange *change)
{
    return kinds[change->kind].action != WF__ROLE_ACTION__UNSPECIFIED;
}

static bool is_raised_state(Wf__IncidentState state)
{
    return state == WF__INCIDENT_STATE__CONFIRMED || state == WF__INCIDENT_STATE__MAJOR;
}

bool wf_acting_takes_state(const Wf__Incident *inc, Wf__IncidentState to)
{
    return is_raised_state(to) && to >= inc->state;
}

bool wf_acting_takes_severity(const Wf__Incident *inc, Wf__Severity to)
{
    return to < inc->severity && !inc->resolved_at;
}

bool wf_acting_is_valid(const Wf__CommandChange *change)
{
    if (change->kind == KIND(STATE))
        return is_raised_state(change->state);
    if (change->kind == KIND(SEVERITY))
        return change->severity >= WF__SEVERITY__SEV1 && change->severity <= WF__SEVERITY__SEV4;
    return change->kind >= KIND(OFFER) && change->kind <= KIND(TAKE) && *change->to &&
           change->role >= WF__INCIDENT_ROLE__COMMANDER &&
           change->role <= WF__INCIDENT_ROLE__LIAISON &&
           (change->role == WF__INCIDENT_ROLE__OPS_LEAD || !*change->group);
}

static const char *severity_name(Wf__Severity severity)
{
    return wf_enum_name(&wf__severity__descriptor, (int)severity);
}

const char *wf_acting_describe(struct wf_arena *a, const Wf__CommandChange *change)
{
    if (change->kind == KIND(STATE))
        return change->state == WF__INCIDENT_STATE__MAJOR ? "made the incident major"
                                                          : "confirmed the incident";
    if (change->kind == KIND(SEVERITY))
        return wf_arena_printf(a, "raised the severity to %s", severity_name(change->severity));
    const char *role = wf_role_label(a, (int)change->role, change->group);
    if (change->kind == KIND(OFFER))
        return wf_arena_printf(a, "offered %s to %s", role, change->to);
    if (change->kind == KIND(WITHDRAW))
        return wf_arena_printf(a, "withdrew the offer of %s to %s", role, change->to);
    if (change->kind == KIND(DECLINE))
        return wf_arena_printf(a, "declined %s", role);
    return wf_arena_printf(a, "%s %s%s%s", change->kind == KIND(TAKE) ? "took" : "accepted", role,
                           *change->holder ? " from " : "", change->holder);
}

static Wf__RoleAssignment *role_of(const Wf__Incident *inc, const Wf__CommandChange *change)
{
    return wf_role_find(inc, (int)change->role, change->group);
}

static bool ends_offer(const Wf__CommandChange *change)
{
    return change->kind == KIND(DECLINE) || change->kind == KIND(WITHDRAW);
}

bool wf_acting_is_fulfilled(const Wf__Incident *inc, const Wf__CommandChange *change)
{
    if (change->kind == KIND(STATE))
        return !inc->resolved_at && inc->state >= change->state;
    if (change->kind == KIND(SEVERITY))
        return inc->severity <= change->severity;
    const Wf__RoleAssignment *role = role_of(inc, change);
    bool offered = role && role->offer && strcmp(role->offer->to, change->to) == 0;
    if (ends_offer(change))
        return !offered;
    return role && strcmp(role->holder, change->to) == 0;
}

// --- applying -----------------------------------------------------------------------------------

// Returns NULL if the role's group no longer fits into the incident.
static Wf__RoleAssignment *change_role(struct wf_op *op, Wf__Incident *inc,
                                       const Wf__CommandChange *change)
{
    Wf__RoleAssignment *role = wf_role_find_or_add(op, inc, (int)change->role, change->group);

    if (!role)
        return NULL;
    const char *from = ends_offer(change) ? "" : role->holder;
    role->offer = NULL;
    if (change->kind == KIND(OFFER)) {
        role->offer = WF_NEW(op->arena, Wf__RoleOffer, wf__role_offer__init);
        role->offer->to = change->to;
        role->offer->by = op->actor->name;
        role->offer->expires_at = wf_arena_time(op->arena, change->expires_ms);
    } else if (!ends_offer(change)) {
        wf_role_give(op, inc, role, change->to);
        role->taken_at = wf_arena_time(op->arena, wf_when(op));
        role->acting = op->s->alone != NULL;
    }
    wf_role_event(op, inc, role, (int)kinds[change->kind].action, from, change->to, change->reason);
    wf_role_tidy(inc);
    wf_incident_store(op, inc);
    return role;
}

// True if the cluster has changed the incident's facts, and the post's node did not know.
static bool was_updated_meanwhile(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM events WHERE incident = ?1 AND seq > ?2 AND kind = ?3"
                     " AND seq NOT IN (SELECT seq FROM spooled_posts WHERE incident = ?1)",
                     "iii", (int64_t)wf_incident_number(inc->id),
                     (int64_t)op->spooled->post->known_seq, (int64_t)WF__EVENT__WHAT_UPDATED);
}

static void raise_severity(struct wf_op *op, Wf__Incident *inc, Wf__Severity severity)
{
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_UPDATED, "%s corrected %s: severity: %s",
                                op->display, inc->id, severity_name(severity));

    if (wf_accepted_post(op) && was_updated_meanwhile(op, inc)) // that may have arrived later
        wf_resend_later(op, WF_DUE_RESEND, inc->id, WF_RESEND_ALWAYS);
    inc->severity = severity;
    e->updated = inc;
    wf_event_append(op, wf_incident_number(inc->id), e);
    wf_incident_store(op, inc);
}

// False if nothing was changed.
static bool apply(struct wf_op *op, Wf__Incident *inc, const Wf__CommandChange *change)
{
    Wf__ChangeIncidentStateRequest request = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;

    if (is_about_role(change))
        return change_role(op, inc, change) != NULL;
    if (change->kind == KIND(SEVERITY)) {
        raise_severity(op, inc, change->severity);
        return true;
    }
    request.incident_id = inc->id;
    request.to = change->state;
    request.reason = wf_arena_cut(op->arena, change->reason, WF_BODY_MAX);
    wf_incident_change_state(op, &request);
    return true;
}

// Records the post's event, and answers as the usual rule would.
static void finish(struct wf_op *op, uint64_t incident, const Wf__CommandChange *change)
{
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, incident, true);
    ProtobufCMessage *response = wf_arena_message(op->arena, kinds[change->kind].response);

    if (!inc || !wf_fits(op))
        return;
    wf_post_record(op, incident, inc->last_seq);
    if (is_about_role(change))
        *(Wf__RoleAssignment **)wf_field_at(response, "role") = role_of(inc, change);
    else
        *(Wf__Incident **)wf_field_at(response, "incident") = inc;
    op->response = response;
}

// --- the merge ----------------------------------------------------------------------------------

static bool may_change_role(struct wf_op *op, const Wf__Incident *inc,
                            const Wf__CommandChange *change)
{
    const Wf__RoleAssignment *role = role_of(inc, change);

    if ((role && role->epoch != change->role_epoch && change->role_epoch != 0) ||
        strcmp(role ? role->holder : "", change->holder) != 0 ||
        !wf_may_hold(op, change->to, (int)change->role))
        return false;
    if (change->kind != KIND(OFFER))
        return wf_is(op, change->to);
    bool offered_to_other = role && role->offer && strcmp(role->offer->to, change->to) != 0 &&
                            wf_timestamp_ms(role->offer->expires_at) > wf_when(op);
    return !offered_to_other &&
           (wf_commands(op, inc) || wf_holds(op, role) || op->actor->role == WF__ROLE__ADMIN);
}

// True if the holder from whom the role was taken has worked on the incident since, unknown to the post's node.
static bool holder_went_on(struct wf_op *op, const Wf__SpooledPost *post)
{
    struct wf_db *db = &op->s->db;
    const char *holder = post->change->holder;
    bool found = false;

    if (post->change->kind != KIND(TAKE) || !*holder || !wf_has_schema(op, WF_SCHEMA_8))
        return false;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT seq FROM events WHERE incident = ? AND seq > ? AND at >= ? ORDER BY seq LIMIT ?",
        "iiii", (int64_t)wf_incident_resolve(db, post->incident), (int64_t)post->known_seq,
        wf_when(op), (int64_t)WF_SCAN_ROWS);
    while (!found && wf_db_next(db, q)) {
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)sqlite3_column_int64(q, 0));
        const Wf__NoQuorumPost *spooled = e ? e->no_quorum : NULL;
        found = e && e->actor && e->actor->kind == WF__ACTOR_KIND__USER &&
                strcmp(e->actor->name, holder) == 0 &&
                (!spooled || (strcmp(spooled->node, post->node) != 0 &&
                              wf_timestamp_ms(spooled->accepted_at) >= wf_when(op)));
        wf_arena_back(op->arena, mark);
    }
    wf_db_done(q);
    return found;
}

static bool still_applies(struct wf_op *op, const Wf__Incident *inc, const Wf__SpooledPost *post)
{
    const Wf__CommandChange *change = post->change;

    if (inc->resolved_at || wf_acting_is_fulfilled(inc, change))
        return false;
    if (change->kind == KIND(SEVERITY) || change->kind == KIND(DECLINE))
        return true;
    if (inc->command_epoch != post->epoch || strcmp(inc->commander, post->commander) != 0)
        return false;
    if (change->kind == KIND(STATE))
        return wf_commands(op, inc) || op->actor->role == WF__ROLE__ADMIN;
    return change->kind == KIND(WITHDRAW) ||
           (may_change_role(op, inc, change) && !holder_went_on(op, post));
}

void wf_acting_keep_audience(struct wf_op *op, const Wf__Incident *inc,
                             const Wf__CommandChange *change)
{
    if (change->kind == KIND(SEVERITY) && change->severity < inc->severity) {
        Wf__Incident raised = *inc; // its stakeholders were told, and must hear the end too
        raised.severity = change->severity;
        op->s->hooks->audience_pass_on(op, &raised,
                                       wf_incident_survivor(&op->s->db, op->arena, inc));
    }
}

// If the incident has become a duplicate, its higher severity goes to the incident that was kept.
static void pass_on_severity(struct wf_op *op, const Wf__Incident *inc, Wf__Severity severity)
{
    const Wf__Incident *survivor = wf_incident_survivor(&op->s->db, op->arena, inc);
    Wf__NoQuorumPost *mark = op->no_quorum;

    if (survivor->resolved_at || survivor->severity <= severity || wf_is_private(survivor))
        return;
    op->no_quorum = NULL; // the post's own event is the note in the duplicate
    raise_severity(op,
                   wf_incident_read(&op->s->db, op->arena, wf_incident_number(survivor->id), false),
                   severity);
    op->no_quorum = mark;
}

static void supersede(struct wf_op *op, const Wf__Incident *inc, const Wf__CommandChange *change)
{
    bool agrees = is_about_role(change)         ? wf_acting_is_fulfilled(inc, change)
                  : change->kind == KIND(STATE) ? inc->state == change->state
                                                : inc->severity == change->severity;
    const char *result = agrees ? "The cluster already had that result."
                                : "That does not apply: the incident had changed.";

    if (!agrees && !inc->resolved_at && holder_went_on(op, op->spooled->post))
        result = wf_arena_printf(op->arena, "That does not apply: %s kept working on the incident.",
                                 wf_display_name(op, change->holder));
    op->no_quorum->superseded = true;
    wf_note_append(op, wf_incident_number(inc->id),
                   wf_arena_printf(op->arena, "Without a quorum, %s %s. %s%s%s", op->display,
                                   wf_acting_describe(op->arena, change), result,
                                   *change->reason ? " Reason given: " : "",
                                   wf_arena_cut(op->arena, change->reason, WF_REASON_MAX)));
    wf_acting_keep_audience(op, inc, change);
    if (change->kind == KIND(SEVERITY))
        pass_on_severity(op, inc, change->severity);
    if (!agrees) // chat and stakeholders may have been told of the change
        wf_resend_later(op, WF_DUE_RESEND, inc->id, WF_RESEND_ALWAYS);
}

void wf_acting_merge(struct wf_op *op)
{
    const Wf__SpooledPost *post = op->spooled->post;
    Wf__Incident *inc =
        wf_need_message(op, "change", post->change)
            ? wf_incident_load(op, wf_arena_printf(op->arena, "INC-%" PRIu64, post->incident))
            : NULL;

    if (!inc)
        return;
    wf_post_begin(op, inc);
    if (!still_applies(op, inc, post) || !apply(op, inc, post->change))
        supersede(op, inc, post->change);
    finish(op, wf_incident_number(inc->id), post->change);
}

// --- the draft ----------------------------------------------------------------------------------

static bool refuse_without_quorum(struct wf_op *op, const char *what)
{
    return wf_refuse(op, WF_UNAVAILABLE, WF_WHY_NO_QUORUM, "without a quorum, %s", what);
}

// Runs the usual rule, and undoes it. Returns its response, or NULL after it has refused.
static const ProtobufCMessage *try_rule(struct wf_op *op, void (*rule)(struct wf_op *op))
{
    const char *display = op->display;
    struct wf_meta before = wf_apply_try(op);

    rule(op);
    wf_apply_take_back(op, &before);
    op->display = display;
    op->by_admin = false;
    op->within = "";
    return wf_fits(op) ? op->response : NULL;
}

static bool read_severity(struct wf_op *op, const Wf__Incident *inc, const Wf__Incident *after,
                          Wf__CommandChange *change)
{
    static const char *const others[] = {"title", "services", "component_groups", "call_url"};
    bool raises = wf_acting_takes_severity(inc, after->severity);

    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        raises &= wf_field_equal(
            protobuf_c_message_descriptor_get_field_by_name(inc->base.descriptor, others[i]),
            &inc->base, &after->base);
    change->severity = after->severity;
    return raises || refuse_without_quorum(
                         op, "the only possible edit is raising an open incident's severity");
}

static void read_role(struct wf_op *op, const Wf__Incident *inc, const Wf__RoleAssignment *after,
                      Wf__CommandChange *change)
{
    const Wf__RoleAssignment *before = wf_role_find(inc, (int)after->role, after->group);

    change->role = after->role;
    change->group = after->group;
    change->holder = before ? before->holder : "";
    change->role_epoch = before ? before->epoch : 0;
    change->to = op->actor->name;
    if (change->kind == KIND(OFFER)) {
        change->to = after->offer->to;
        change->expires_ms = wf_timestamp_ms(after->offer->expires_at);
    } else if (change->kind == KIND(WITHDRAW) && before && before->offer) {
        change->to = before->offer->to;
    }
}

// Fills in what the command would do to the incident. False after refusing.
static bool check_draft(struct wf_op *op, const Wf__Incident *inc, void (*rule)(struct wf_op *op),
                        Wf__CommandChange *change)
{
    if (change->kind == KIND(STATE)) {
        change->state = op->cmd->change_incident_state->to;
        if (!wf_acting_takes_state(inc, change->state))
            return refuse_without_quorum(op, "an incident can only be confirmed or made major");
    }
    const ProtobufCMessage *response = try_rule(op, rule);
    if (!response)
        return false;
    if (change->kind == KIND(SEVERITY))
        return read_severity(op, inc, (const void *)wf_field_message(response, "incident"), change);
    if (is_about_role(change))
        read_role(op, inc, (const void *)wf_field_message(response, "role"), change);
    return true;
}

void wf_acting_apply(struct wf_op *op, void (*rule)(struct wf_op *op))
{
    const ProtobufCMessage *request = &op->cmd->add_note->base; // any member of the oneof
    const Wf__Incident *edited = (const void *)wf_field_message(request, "incident");

    if (wf_accepted_post(op)) {
        wf_acting_merge(op);
        return;
    }
    Wf__Incident *inc =
        wf_incident_load(op, edited ? edited->id : wf_field_text(request, "incident_id"));
    Wf__CommandChange *change = WF_NEW(op->arena, Wf__CommandChange, wf__command_change__init);
    change->kind = kind_of((int)op->cmd->request_case);
    change->reason = wf_field_text(request, "reason");
    if (!inc || !check_draft(op, inc, rule, change))
        return;
    wf_post_begin(op, inc);
    op->result.post->change = change;
    apply(op, inc, change);
    finish(op, wf_incident_number(inc->id), change);
}
