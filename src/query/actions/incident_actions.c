// SPDX-License-Identifier: Apache-2.0
#include <inttypes.h>

#include "query/actions/trial.h"
#include "state/alerts/alerts.h"
#include "state/commander/resolution.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/incident_ids.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/drills/drill.h"
#include "state/incident/acting.h"
#include "state/incident/details.h"
#include "state/incident/handoff.h"
#include "state/incident/incident.h"
#include "state/incident/membership.h"
#include "state/incident/private_writes.h"
#include "state/incident/sitrep.h"
#include "state/incident/tasks.h"
#include "state/incident/visibility.h"
#include "state/outages/place_requests.h"
#include "state/responders/commanders.h"
#include "state/responders/muster.h"
#include "state/services/memo.h"
#include "state/services/restriction.h"
#include "state/status_page/status.h"

// How many candidates a picker gets. The incidents are those of GetOverview.
enum { OPEN_INCIDENTS_MAX = 100, RESOLVED_INCIDENTS_MAX = 10, ALERTS_MAX = 500 };

struct subject {
    struct wf_trial *t;
    struct wf_op *op;
    const Wf__Incident *inc;
    const char **people; // empty unless targets were asked for
    size_t n_people;
};

// Begins an action. False if the caller may not send its command, or not about this incident.
static bool begin(const struct subject *s, const char *name, int command_case)
{
    bool allowed = wf_trial_begin(s->t, name, command_case) &&
                   wf_check_privacy(s->op, wf_incident_number(s->inc->id));

    if (allowed && wf_hides_request(s->op))
        s->t->action->needs_quorum = true;
    return allowed;
}

#define TRY(s, name, COMMAND, check)                                                               \
    (begin(s, name, WF__COMMAND__REQUEST_##COMMAND) ? (void)(check) : (void)0, wf_trial_end((s)->t))

// Adds the people who pass the check, which calls each of them `user`, to the last action.
#define TRY_PEOPLE(s, user, check)                                                                 \
    for (size_t i_ = 0; i_ < (s)->n_people; i_++) {                                                \
        const char *(user) = (s)->people[i_];                                                      \
        WF_TRY_TARGET((s)->t, user, check);                                                        \
    }

static void read_people(struct subject *s)
{
    struct wf_db *db = &s->op->s->db;
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM users WHERE kind = ? ORDER BY name", "i",
                                  (int64_t)WF__ACTOR_KIND__USER);

    while (wf_db_next(db, q))
        s->people = (const char **)wf_arena_grow(s->op->arena, (void *)s->people, s->n_people++,
                                                 wf_arena_text(s->op->arena, wf_db_text(q, 0)));
}

// --- state and severity -------------------------------------------------------------------------

#define STATE(name) WF__INCIDENT_STATE__##name

static const char *status_of(const Wf__Incident *inc)
{
    static const char *const words[] = {[STATE(UNSPECIFIED)] = "",
                                        [STATE(INVESTIGATING)] = "investigating",
                                        [STATE(CONFIRMED)] = "confirmed",
                                        [STATE(MAJOR)] = "major",
                                        [STATE(RESOLVED)] = "resolved"};

    return *inc->duplicate_of ? "merged" : words[inc->state];
}

static void try_states(const struct subject *s)
{
    static const struct {
        const char *name;
        Wf__IncidentState from, to;
    } changes[] = {
        {"confirm", STATE(INVESTIGATING), STATE(CONFIRMED)},
        {"make_major", STATE(UNSPECIFIED), STATE(MAJOR)},
        {"resolve", STATE(UNSPECIFIED), STATE(RESOLVED)},
        {"unconfirm", STATE(CONFIRMED), STATE(INVESTIGATING)},
        {"downgrade", STATE(MAJOR), STATE(CONFIRMED)},
        {"reopen", STATE(RESOLVED), STATE(INVESTIGATING)},
    };

    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        Wf__ChangeIncidentStateRequest r = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;
        r.from = changes[i].from;
        r.to = changes[i].to;
        TRY(s, changes[i].name, CHANGE_INCIDENT_STATE, wf_check_state_change(s->op, s->inc, &r));
        s->t->action->needs_quorum |= !wf_acting_takes_state(s->inc, r.to);
    }
}

static void try_details(const struct subject *s)
{
    for (Wf__Severity to = WF__SEVERITY__SEV1; to <= WF__SEVERITY__SEV4; to++) {
        TRY(s, wf_arena_printf(s->op->arena, "set_severity/%d", (int)to), UPDATE_INCIDENT,
            wf_check_incident_update(s->op, s->inc, 0, to != s->inc->severity));
        s->t->action->needs_quorum |= !wf_acting_takes_severity(s->inc, to);
    }
    TRY(s, "edit", UPDATE_INCIDENT, wf_check_incident_update(s->op, s->inc, 0, true));
    s->t->action->needs_quorum = true;
}

// --- roles --------------------------------------------------------------------------------------

static const char *const role_names[] = {[WF__INCIDENT_ROLE__COMMANDER] = "commander",
                                         [WF__INCIDENT_ROLE__OPS_LEAD] = "operations",
                                         [WF__INCIDENT_ROLE__COMMUNICATIONS] = "communications",
                                         [WF__INCIDENT_ROLE__SCRIBE] = "scribe",
                                         [WF__INCIDENT_ROLE__LIAISON] = "liaison"};

static const char *role_action(const struct subject *s, const char *verb,
                               const struct wf_role_request *r)
{
    return wf_arena_printf(s->op->arena, "%s/%s%s%s", verb, role_names[r->role],
                           *r->group ? "/" : "", r->group);
}

#define TRY_ROLE(s, name, COMMAND, check, r)                                                       \
    TRY(s, name, COMMAND,                                                                          \
        wf_check_roles_can_change((s)->op, (s)->inc) && check((s)->op, (s)->inc, r))

static void try_offer(const struct subject *s, const char *name, const struct wf_role_request *r)
{
    TRY_ROLE(s, name, OFFER_ROLE, wf_check_role_offer, r);
    TRY_PEOPLE(s, user, wf_check_role_offer_to(s->op, s->inc, r, user))
}

static void try_role(const struct subject *s, int role, const char *group)
{
    const struct wf_role_request r = {.role = role, .group = group, .reason = "any"};

    try_offer(s, role_action(s, "offer", &r), &r);
    TRY_ROLE(s, role_action(s, "accept", &r), ACCEPT_ROLE, wf_check_role_accept, &r);
    TRY_ROLE(s, role_action(s, "decline", &r), DECLINE_ROLE, wf_check_role_decline, &r);
    TRY_ROLE(s, role_action(s, "withdraw_offer", &r), WITHDRAW_OFFER, wf_check_withdraw_offer, &r);
    TRY_ROLE(s, role_action(s, "claim", &r), CLAIM_ROLE, wf_check_role_claim, &r);
    TRY_ROLE(s, role_action(s, "refuse_claim", &r), REFUSE_CLAIM, wf_check_refuse_claim, &r);
    TRY_ROLE(s, role_action(s, "release", &r), RELEASE_ROLE, wf_check_role_release, &r);
}

// The names of a private incident's groups are only for its members.
static void try_roles(const struct subject *s, bool with_groups)
{
    static const struct wf_role_request new_group = {.role = WF__INCIDENT_ROLE__OPS_LEAD,
                                                     .group = "a new group"};

    for (int role = WF__INCIDENT_ROLE__COMMANDER; role <= WF__INCIDENT_ROLE__LIAISON; role++)
        try_role(s, role, "");
    for (size_t i = 0; with_groups && i < s->inc->n_roles; i++)
        if (*s->inc->roles[i]->group)
            try_role(s, (int)s->inc->roles[i]->role, s->inc->roles[i]->group);
    try_offer(s, "offer_new_group", &new_group);
}

// --- updates, responders and tasks --------------------------------------------------------------

static void try_updates(const struct subject *s)
{
    static const struct {
        const char *name;
        Wf__StatusKind kind;
    } posts[] = {{"post_status", WF__STATUS_KIND__UPDATE},
                 {"post_status/investigating", WF__STATUS_KIND__INVESTIGATING},
                 {"post_status/issue", WF__STATUS_KIND__ISSUE},
                 {"post_status/resolved", WF__STATUS_KIND__RESOLVED}};

    TRY(s, "post_sitrep", POST_SITREP, wf_check_sitrep(s->op, s->inc, 0));
    TRY(s, "amend_sitrep", AMEND_SITREP, wf_check_reporter(s->op, s->inc, 0));
    for (size_t i = 0; i < sizeof posts / sizeof *posts; i++)
        TRY(s, posts[i].name, POST_STATUS,
            wf_check_status_post(s->op, s->inc, 0, (int)posts[i].kind));
    TRY(s, "edit_post", EDIT_STATUS_POST, wf_check_poster(s->op, s->inc, 0));
    TRY(s, "withdraw_post", WITHDRAW_STATUS_POST, wf_check_poster(s->op, s->inc, 0));
}

// A viewer has no contact method for urgent pages.
static bool can_respond(const struct subject *s, const char *user)
{
    return wf_need_responder_role(s->op, "targets", user) && wf_drill_may_call(s->op, s->inc, user);
}

static bool has_commander_rotation(struct wf_op *op)
{
    const char *schedules[WF_COMMANDER_SCHEDULES_MAX];

    return wf_commander_schedules(&op->s->db, op->arena, schedules) > 0;
}

// Every responder can do these in any state.
static void try_work(const struct subject *s)
{
    TRY(s, "add_responders", CALL_PEOPLE, true);
    TRY_PEOPLE(s, user, can_respond(s, user))
    WF_TRY_TARGET(s->t, "oncall:ic", has_commander_rotation(s->op));
    TRY(s, "add_task", ADD_TASK, true);
    TRY_PEOPLE(s, user, wf_check_task_assignee(s->op, user))
    TRY(s, "update_task", UPDATE_TASK, true);
    TRY(s, "add_note", ADD_NOTE, true);
    TRY(s, "add_link", ADD_LINK, true);
    TRY(s, "add_vendor_ticket", ADD_VENDOR_TICKET, true);
    TRY(s, "update_vendor_ticket", UPDATE_VENDOR_TICKET, true);
    TRY(s, "set_impact", UPDATE_IMPACT, true);
    TRY(s, "record_outreach", RECORD_OUTREACH, true);
    TRY(s, "add_support_ticket", REPORT_SUPPORT_TICKET, true);
    TRY(s, "mark_support_tickets", MARK_SUPPORT_TICKETS, true);
}

// --- alerts -------------------------------------------------------------------------------------

static bool can_attach(struct wf_op *op, Wf__Alert *m)
{
    const struct wf_alert a = {.m = m, .service = wf_memo_service(op, m->service)};

    return a.service && wf_need_unrestricted(op, &a, op->actor, "attach");
}

static void try_alerts(const struct subject *s)
{
    struct wf_db *db = &s->op->s->db;
    int64_t open[ALERTS_MAX];
    size_t n = 0;

    TRY(s, "hold_place", HOLD_PLACE, wf_check_hold_place(s->op, s->inc, 0));
    TRY(s, "attach_alert", ATTACH_ALERT, wf_check_takes_alerts(s->op, s->inc));
    if (wf_trial_wants_targets(s->t))
        n = wf_rows_numbers(db, wf_db_query(db, "SELECT id FROM open_alerts ORDER BY id DESC", ""),
                            open, ALERTS_MAX);
    for (size_t i = 0; i < n; i++) {
        Wf__Alert *m = wf_alert_read(db, s->op->arena, open[i]);
        if (m)
            WF_TRY_TARGET(s->t, m->id, can_attach(s->op, m));
    }

    TRY(s, "resolve_with_alerts", RESOLVE_INCIDENT, wf_check_incident_resolution(s->op, s->inc, 0));
    for (int64_t number = 0;
         wf_trial_wants_targets(s->t) && (number = wf_resolution_next_alert(db, number));) {
        struct wf_arena_mark mark = wf_arena_here(s->op->arena);
        const Wf__Alert *m = wf_alert_read(db, s->op->arena, number);
        bool taken = m && wf_resolution_takes(s->op, s->inc, m);
        wf_arena_back(s->op->arena, mark);
        if (taken)
            WF_TRY_TARGET(s->t, wf_alert_id(s->op->arena, number), true);
    }
}

// --- merging ------------------------------------------------------------------------------------

struct incidents {
    int64_t numbers[OPEN_INCIDENTS_MAX + RESOLVED_INCIDENTS_MAX + 1];
    size_t n;
};

static struct incidents merge_candidates(const struct subject *s)
{
    struct wf_db *db = &s->op->s->db;
    const Wf__Incident *twin = wf_incident_twin(db, s->op->arena, s->inc);
    struct incidents all = {};
    size_t i = 0;

    all.n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""),
        all.numbers, OPEN_INCIDENTS_MAX);
    all.n += wf_rows_numbers(db,
                             wf_db_query(db,
                                         "SELECT id FROM incidents WHERE resolved_at IS NOT NULL"
                                         " ORDER BY resolved_at DESC, id DESC LIMIT ?",
                                         "i", (int64_t)RESOLVED_INCIDENTS_MAX),
                             all.numbers + all.n, RESOLVED_INCIDENTS_MAX);
    while (twin && i < all.n && (uint64_t)all.numbers[i] != wf_incident_number(twin->id))
        i++;
    if (twin && i == all.n)
        all.numbers[all.n++] = (int64_t)wf_incident_number(twin->id);
    return all;
}

static const char *incident_id(const struct subject *s, int64_t number)
{
    return wf_arena_printf(s->op->arena, "INC-%" PRId64, number);
}

static bool need_merge_target(const struct subject *s, const struct incidents *all)
{
    for (size_t i = 0; i < all->n; i++) {
        struct wf_op trial = *s->op; // takes the refusal
        if (wf_check_incident_merge(&trial, s->inc, incident_id(s, all->numbers[i]), 0))
            return true;
    }
    return wf_refuse(s->op, WF_FAILED_PRECONDITION, WF_WHY_SAME_INCIDENT,
                     "there is no other incident into which %s can be merged", s->inc->id);
}

static void try_merge(const struct subject *s)
{
    const struct incidents all = merge_candidates(s);

    TRY(s, "merge", MERGE_INCIDENT,
        wf_check_incident_merge_source(s->op, s->inc) && need_merge_target(s, &all));
    for (size_t i = 0; wf_trial_wants_targets(s->t) && i < all.n; i++) {
        const char *into = incident_id(s, all.numbers[i]);
        WF_TRY_TARGET(s->t, into, wf_check_incident_merge(s->op, s->inc, into, 0));
    }
}

// --- privacy ------------------------------------------------------------------------------------

static bool can_add_member(const struct subject *s, const char *user)
{
    Wf__AddIncidentMembersRequest r = WF__ADD_INCIDENT_MEMBERS_REQUEST__INIT;

    r.incident_id = s->inc->id;
    r.users = &user;
    r.n_users = 1;
    return wf_check_add_members(s->op, &r) != NULL;
}

static void try_privacy(const struct subject *s)
{
    struct wf_op *op = s->op;

    TRY(s, "announce", ANNOUNCE_INCIDENT, wf_check_incident_announce(op, s->inc, 0));
    TRY(s, "disclose", DISCLOSE_INCIDENT, wf_check_disclose(op, s->inc, 0));
    // AddIncidentMembers checks the membership itself, because an admin can join.
    WF_TRY_ACTION(s->t, "join", ADD_INCIDENT_MEMBERS, can_add_member(s, op->actor->name));
    WF_TRY_ACTION(s->t, "add_members", ADD_INCIDENT_MEMBERS,
                  wf_need_incident_member(op, wf_incident_number(s->inc->id)) &&
                      wf_need_private(op, s->inc));
    TRY_PEOPLE(s, user, can_add_member(s, user))
    TRY(s, "remove_member", REMOVE_INCIDENT_MEMBER, wf_need_private(op, s->inc));
    const char **members = NULL;
    size_t n = wf_trial_wants_targets(s->t)
                   ? wf_incident_members(&op->s->db, op->arena, s->inc, &members)
                   : 0;
    for (size_t i = 0; i < n; i++)
        WF_TRY_TARGET(s->t, members[i], wf_check_member_removal(op, s->inc, members[i]));
}

static void drop_unwanted(struct wf_trial *t)
{
    Wf__ObjectActions *out = t->out;
    size_t kept = 0;

    for (size_t i = 0; i < out->n_actions; i++)
        if (wf_trial_wants(t, out->actions[i]->name))
            out->actions[kept++] = out->actions[i];
    out->n_actions = kept;
}

bool wf_try_incident(struct wf_trial *t, const char *id)
{
    struct wf_op *op = &t->op;
    struct wf_db *db = &op->s->db;
    uint64_t number = wf_incident_resolve(db, wf_incident_number(id));
    struct subject s = {.t = t, .op = op, .inc = wf_incident_read(db, op->arena, number, false)};
    const char *member = wf_member_name(op->who);

    if (!s.inc)
        return false;
    bool is_private = wf_is_private(s.inc);
    bool reads_all = !is_private || wf_incident_has_member(db, number, member);
    size_t n_only = t->n_only;
    if (is_private)
        t->n_only = 0; // the actions of a group get their names when they are revealed
    if (t->with_targets)
        read_people(&s);
    t->out->status = status_of(s.inc);
    try_states(&s);
    try_details(&s);
    try_roles(&s, reads_all);
    try_updates(&s);
    try_work(&s);
    try_alerts(&s);
    try_merge(&s);
    try_privacy(&s);
    TRY(&s, "stop_drill", STOP_DRILL, wf_check_drill_stop(op, s.inc));
    if (is_private)
        wf_private_reveal(db, op->arena, member, number, &t->out->base);
    t->n_only = n_only;
    drop_unwanted(t);
    return true;
}
