// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance_adjust.h"

#include <sys/param.h>

#include "base/limits.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/update.h"
#include "state/maintenance/maintenance_dependents.h"
#include "state/maintenance/maintenance_reads.h"
#include "state/services/restriction.h"

static const int64_t DAY_MS = 86400000;
enum { AHEAD_DAYS = 366, EXCEPTIONS_MAX = 100 };

// --- rights ---

static const Wf__Service *find_service(struct wf_op *op, const char *name)
{
    return (const Wf__Service *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, name);
}

bool wf_may_maintain(struct wf_op *op, const Wf__Service *service)
{
    return wf_caller_owns(op, &service->base) || wf_caller_in_team(op, service->team);
}

bool wf_may_add_to_maintenance(struct wf_op *op, const char *name)
{
    if (op->actor->role == WF__ROLE__ADMIN)
        return true;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Service *service = find_service(op, name);
    bool allowed = !service || wf_may_maintain(op, service);

    wf_arena_back(op->arena, mark);
    return allowed;
}

bool wf_need_addable_service(struct wf_op *op, const char *name)
{
    return wf_may_add_to_maintenance(op, name) ||
           wf_refuse_at(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, "services", 0,
                        "only the owners and the team of the service %s, or an admin, can put it "
                        "in maintenance: ask them, or leave it out",
                        wf_named(op, "service", name));
}

bool wf_maintenance_is_shared(struct wf_op *op, const ProtobufCMessage *thing)
{
    const Wf__Maintenance *m = (const Wf__Maintenance *)thing;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    bool shared = m->n_services > 0;

    for (size_t i = 0; i < m->n_services && shared; i++, wf_arena_back(op->arena, mark)) {
        const Wf__Service *service = find_service(op, m->services[i]);
        shared = service && wf_may_maintain(op, service);
    }
    return shared;
}

static bool may_announce(const struct wf_op *op)
{
    return wf_role_suffices((int)op->actor->role, WF__ROLE__COMMANDER);
}

bool wf_need_announcer(struct wf_op *op, const Wf__Maintenance *m)
{
    if (!m || !*m->body || may_announce(op))
        return true;
    return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                     "maintenance that customers are told of needs the role commander: ask a "
                     "commander or an admin. You can resume your own services, or schedule "
                     "maintenance for them without an announcement");
}

bool wf_need_maintainable(struct wf_op *op, const Wf__Maintenance *m)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    for (size_t i = 0; i < m->n_services; i++, wf_arena_back(op->arena, mark)) {
        const Wf__Service *service = find_service(op, m->services[i]);
        if (service && wf_is_outsider(&op->s->db, service, op->actor) &&
            !wf_may_maintain(op, service))
            return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_TEAM_RESTRICTED,
                             "you cannot silence the service %s for longer, because its team "
                             "restricts it: ask a member of the team, or an admin",
                             wf_named(op, "service", service->name));
    }
    return true;
}

bool wf_may_change_maintenance(struct wf_op *op, const Wf__Maintenance *m)
{
    return (!*m->body || may_announce(op)) &&
           (op->actor->role == WF__ROLE__ADMIN || wf_caller_owns(op, &m->base) ||
            wf_maintenance_is_shared(op, &m->base));
}

// --- which window ---

static bool is_kept(struct wf_op *op, const Wf__Maintenance *m, struct wf_window w)
{
    struct wf_window previous;
    wf_unix_ms began = MIN(wf_timestamp_ms(m->began_at), op->time);

    return w.ends > MAX(began, op->time - WF_MAINTENANCE_KEPT_MS) ||
           (wf_window_previous(&op->s->db, op->arena, m, op->time, &previous) &&
            previous.ends == w.ends);
}

static bool find_named_window(struct wf_op *op, const Wf__Maintenance *m, wf_unix_ms at,
                              struct wf_window *w)
{
    wf_unix_ms earliest = op->time - wf_maintenance_kept_ms(&op->s->db, m) - DAY_MS;

    if (at > earliest && at < op->time + AHEAD_DAYS * DAY_MS &&
        wf_window_next(&op->s->db, op->arena, m, at, w) && w->starts < at + DAY_MS &&
        is_kept(op, m, *w))
        return true;
    return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "window", 0,
                           "%s has no window at that time that can be changed: give a time "
                           "within a window of the last day or the next year",
                           wf_named(op, "maintenance", m->name));
}

// True if a request that names no window is about the window that has ended, and not about the next.
static bool means_previous(const struct wf_op *op, Wf__MaintenanceAction action,
                           struct wf_window previous, struct wf_window next)
{
    int64_t since = op->time - previous.ends;

    return action != WF__MAINTENANCE_ACTION__CANCEL && since < next.starts - op->time &&
           (since < WF_MAINTENANCE_KEPT_MS || action == WF__MAINTENANCE_ACTION__CORRECT);
}

static bool find_window(struct wf_op *op, const Wf__Maintenance *m,
                        const Wf__AdjustMaintenanceRequest *r, struct wf_window *w)
{
    struct wf_db *db = &op->s->db;
    struct wf_window previous;

    *w = wf_window_only(m);
    if (!wf_maintenance_repeats(m))
        return true;
    if (r->window)
        return find_named_window(op, m, wf_timestamp_ms(r->window), w);
    bool ahead = wf_window_next(db, op->arena, m, op->time, w);
    if (wf_window_previous(db, op->arena, m, op->time, &previous) &&
        (!ahead || means_previous(op, r->action, previous, *w))) {
        *w = previous;
        return true;
    }
    return ahead || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_OUT_OF_RANGE,
                              "%s has no window left: schedule new maintenance",
                              wf_named(op, "maintenance", m->name));
}

bool wf_need_no_reopening(struct wf_op *op, const Wf__Maintenance *m, struct wf_window was,
                          struct wf_window is)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || was.ends > op->time || is.ends <= op->time ||
        (is.starts >= was.ends && is.starts != was.starts))
        return true;
    return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "%s%s is over, and cannot be extended: schedule new maintenance, or "
                        "correct its end to a time that has passed",
                        wf_maintenance_repeats(m) ? "this window of " : "",
                        wf_named(op, "maintenance", m->name));
}

// --- the actions. Each changes *w, or refuses. ---

static void extend(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r, struct wf_window *w)
{
    wf_unix_ms from = MAX(w->ends, op->time);
    int64_t by = 0;

    if (!r->extend_by == !r->ends_at) {
        wf_refuse_field(op, WF_WHY_REQUIRED, "ends_at", 0,
                        "give either a new end, or the time to add");
        return;
    }
    if (r->extend_by &&
        !wf_need_duration(op, "extend_by", r->extend_by, 1, 1, AHEAD_DAYS * DAY_MS / 1000, &by))
        return;
    w->ends = r->extend_by ? from + by : wf_timestamp_ms(r->ends_at);
    if (w->ends <= from)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "the new end must be in the future, and later than the present end: to "
                        "shorten the window, correct it or end it");
}

static void end(struct wf_op *op, const Wf__Maintenance *m, struct wf_window *w)
{
    if (w->ends <= op->time)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_OUT_OF_RANGE,
                  "%s is already over: correct its times if they are wrong",
                  wf_named(op, "maintenance", m->name));
    else if (w->starts > op->time)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_OUT_OF_RANGE,
                  "%s is not in progress: cancel its next window instead",
                  wf_named(op, "maintenance", m->name));
    w->ends = op->time;
}

static void correct(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r, struct wf_window *w)
{
    if (!r->starts_at && !r->ends_at)
        wf_refuse_field(op, WF_WHY_REQUIRED, "ends_at", 0, "give a new start, a new end, or both");
    w->starts = r->starts_at ? wf_timestamp_ms(r->starts_at) : w->starts;
    w->ends = r->ends_at ? wf_timestamp_ms(r->ends_at) : w->ends;
    if (w->ends <= w->starts || w->starts <= 0)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "maintenance must end after its beginning");
}

// Returns the window's new times. They are 0 if it is called off before its start.
static struct wf_window adjusted(struct wf_op *op, const Wf__Maintenance *m,
                                 const Wf__AdjustMaintenanceRequest *r, struct wf_window w)
{
    wf_unix_ms old_end = w.ends;

    if (r->action == WF__MAINTENANCE_ACTION__CANCEL && w.starts > op->time)
        return (struct wf_window){0};
    if (r->action == WF__MAINTENANCE_ACTION__EXTEND)
        extend(op, r, &w);
    else if (r->action == WF__MAINTENANCE_ACTION__CORRECT)
        correct(op, r, &w);
    else
        end(op, m, &w);
    if (w.ends > old_end && w.ends > op->time + AHEAD_DAYS * DAY_MS)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", AHEAD_DAYS,
                        "maintenance must end within a year from now");
    return w;
}

// --- the request ---

static bool need_request(struct wf_op *op, const Wf__Maintenance *m,
                         const Wf__AdjustMaintenanceRequest *r)
{
    bool extends = r->action == WF__MAINTENANCE_ACTION__EXTEND;
    bool corrects = r->action == WF__MAINTENANCE_ACTION__CORRECT;

    if (!wf_need_range(op, "action", r->action, WF__MAINTENANCE_ACTION__EXTEND,
                       WF__MAINTENANCE_ACTION__CORRECT) ||
        !wf_need_text(op, "closing_text", r->closing_text, 0, WF_BODY_MAX))
        return false;
    if ((r->extend_by && !extends) || (r->starts_at && !corrects) ||
        (r->ends_at && !extends && !corrects))
        return wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "action", 0,
                               "this action does not take these times: use CORRECT to set a "
                               "window's start and end");
    if (*r->closing_text && (r->action != WF__MAINTENANCE_ACTION__END || !*m->body))
        return wf_refuse_field(
            op, WF_WHY_NOT_CHANGEABLE, "closing_text", 0,
            "a closing text is only for ending announced maintenance: remove it");
    return wf_need_announcer(op, m) && wf_need_revision(op, r->revision, m->revision);
}

static bool suppresses_more(const struct wf_op *op, struct wf_window was, struct wf_window is)
{
    return is.ends > op->time &&
           (is.ends > was.ends || MAX(is.starts, op->time) < MAX(was.starts, op->time));
}

// Finds the window and its new times, and writes nothing. Returns NULL after refusing.
static Wf__Maintenance *plan(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r,
                             struct wf_window *was, struct wf_window *is)
{
    Wf__Maintenance *m =
        (Wf__Maintenance *)wf_need_own_thing(op, &wf_kind_maintenance, "name", r->name);

    if (!m || !need_request(op, m, r) || !find_window(op, m, r, was))
        return NULL;
    *is = adjusted(op, m, r, *was);
    if (!wf_fits(op) || !wf_need_no_reopening(op, m, *was, *is) ||
        (suppresses_more(op, *was, *is) && !wf_need_maintainable(op, m)) ||
        !wf_need_change(op, is->starts != was->starts || is->ends != was->ends, m->name))
        return NULL;
    return m;
}

bool wf_check_adjustment(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r)
{
    struct wf_window was, is;

    return plan(op, r, &was, &is) != NULL;
}

// Returns false after refusing.
static bool change_window(struct wf_op *op, Wf__Maintenance *m, struct wf_window was,
                          struct wf_window is, const char *closing_text)
{
    Wf__MaintenanceException *e = wf_window_move(op, m, was, is);

    e->closing_text = *closing_text || is.ends > op->time ? closing_text : e->closing_text;
    return m->n_exceptions <= EXCEPTIONS_MAX ||
           wf_refuse_field(op, WF_WHY_TOO_MANY, "window", EXCEPTIONS_MAX,
                           "at most %d windows can differ from the rule: change the rule instead",
                           EXCEPTIONS_MAX);
}

void wf_maintenance_adjust(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r)
{
    static const char *const verbs[] = {[WF__MAINTENANCE_ACTION__EXTEND] = "extended",
                                        [WF__MAINTENANCE_ACTION__END] = "ended",
                                        [WF__MAINTENANCE_ACTION__CANCEL] = "cancelled",
                                        [WF__MAINTENANCE_ACTION__CORRECT] = "corrected"};
    struct wf_window was, is;
    Wf__Maintenance *m = plan(op, r, &was, &is);

    if (!m)
        return;
    bool repeats = wf_maintenance_repeats(m);
    bool deletes = r->action == WF__MAINTENANCE_ACTION__CANCEL && !repeats;
    if (!deletes && !change_window(op, m, was, is, r->closing_text))
        return;
    const char *sentence =
        wf_arena_printf(op->arena, "%s %s %sthe maintenance %s", op->display, verbs[r->action],
                        repeats ? "a window of " : "", m->name);
    (deletes ? wf_thing_drop : wf_thing_replace)(op, &wf_kind_maintenance, &m->base, sentence);
    Wf__AdjustMaintenanceResponse *answer =
        WF_ANSWER(op, Wf__AdjustMaintenanceResponse, wf__adjust_maintenance_response__init);
    answer->window = wf_window_span(op->arena, is.ends != 0 ? is : was);
    answer->n_overlaps = wf_maintenance_overlaps(op, m, was, is, &answer->overlaps);
    if (deletes)
        return;
    answer->maintenance = m;
    if (is.ends > op->time)
        answer->n_dependents = wf_maintenance_dependents(op, m, &answer->dependents);
    wf_maintenance_fill_status(&op->s->db, op->arena, m, op->time);
}
