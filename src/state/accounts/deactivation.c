// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/deactivation.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "state/accounts/held_alerts.h"
#include "state/accounts/offboarding.h"
#include "state/auth/access.h"
#include "state/auth/demotions.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"
#include "state/incident/roles.h"
#include "state/self_monitoring/owners.h"
#include "state/chat/messages/chat_groups.h"
#include "state/notices/notices.h"
#include "state/notices/shift_news.h"

#define GUARD_KEY "access/deactivations"
#define MARKS     "marks WHERE kind = " WF_MARK_SQL(DEACTIVATED)

enum {
    HOUR_MS = 3600 * 1000, // of grace, and the guard's window
    CHECK_MS = 60 * 1000,  // between two checks for a stall during the grace
    GUARD_LEAST = 3,       // responders
    GUARD_SHARE = 5,       // one in so many responders
    AT_ONCE = 20,          // users whom one command offboards; timers do the rest
    USERS_MAX = 1000,      // in a request
};

static Wf__DepartureState state_of(struct wf_db *db, const char *user)
{
    return (Wf__DepartureState)wf_mark(db, WF_MARK_DEACTIVATED, user, "");
}

// Ends the query, whose first column is a user name.
static struct wf_chosen users_in(struct wf_op *op, sqlite3_stmt *q)
{
    struct wf_chosen users = {0};

    while (wf_db_next(&op->s->db, q))
        users.user = wf_arena_grow(op->arena, users.user, users.n++,
                                   wf_arena_text(op->arena, wf_db_text(q, 0)));
    return users;
}

// state UNSPECIFIED: the user is active.
static void set_state(struct wf_op *op, const char *user, Wf__DepartureState state,
                      wf_unix_ms offboard_at)
{
    if (state == WF__DEPARTURE_STATE__UNSPECIFIED)
        wf_marks_drop(&op->s->db, WF_MARK_DEACTIVATED, user);
    else
        wf_mark_set(&op->s->db, WF_MARK_DEACTIVATED, user, "", state);
    wf_due_set(op, WF_DUE_OFFBOARDING, user, offboard_at);
    op->s->db.edits++; // see wf_user_find()
    op->s->access++;
    wf_alerts_look_for(op, user);
    wf_roles_access_changed(op);
    wf_chat_groups_look(op);
}

// --- the guard ----------------------------------------------------------------------------------

static bool too_many_have_left(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM marks WHERE kind = ? AND name = '' AND n <= ?", "ii",
              (int64_t)WF_MARK_DEPARTED, op->time - HOUR_MS);
    int64_t left = wf_db_int(db, 0, "SELECT count(*) FROM marks WHERE kind = ? AND name = ''", "i",
                             (int64_t)WF_MARK_DEPARTED);
    if (left < GUARD_LEAST)
        return false;
    // Those who have left, and are no responders any more.
    int64_t former = wf_db_int(
        db, 0,
        "SELECT count(*) FROM marks WHERE kind = ? AND name = ''"
        " AND NOT EXISTS (SELECT 1 FROM users u WHERE u.name = part AND role <> ?)",
        "ii", (int64_t)WF_MARK_DEPARTED,
        (int64_t)(wf_has_schema(op, WF_SCHEMA_10) ? WF__ROLE__VIEWER : WF__ROLE__UNSPECIFIED));
    int64_t responders = wf_db_int(
        db, 0, "SELECT count(*) FROM users WHERE name > '' AND kind = ? AND role IN (?, ?, ?)",
        "iiii", (int64_t)WF__ACTOR_KIND__USER, (int64_t)WF__ROLE__RESPONDER,
        (int64_t)WF__ROLE__COMMANDER, (int64_t)WF__ROLE__ADMIN);
    return left * GUARD_SHARE > responders + former;
}

// The operators need not be admins, and only an admin can confirm. Call it when the alert with that key has opened.
static void tell_admins(struct wf_op *op, const char *key, const struct wf_notice *notice)
{
    struct wf_db *db = &op->s->db;
    struct wf_chosen admins = {0};
    const Wf__Alert *m = wf_alert_read(db, op->arena, wf_owners_find(db, key));

    wf_owners_admins(db, op->arena, &admins);
    for (size_t i = 0; i < admins.n; i++)
        if (!wf_user_is_deactivated(db, admins.user[i]) &&
            !(m && wf_alert_person(m, admins.user[i])))
            wf_notices_warn(op, admins.user[i], notice);
}

static bool is_anybody_held(struct wf_db *db)
{
    return wf_db_int(db, 0, "SELECT 1 FROM " MARKS " AND part = '' AND n = ?", "i",
                     (int64_t)WF__DEPARTURE_STATE__HELD);
}

// An offboarding that is due has been confirmed, or is under way.
void wf_deactivations_hold_recent(struct wf_op *op)
{
    static const char deactivated[] =
        "Over a fifth of the responders were deactivated within an hour. They "
        "keep their duties until an admin confirms";
    static const char demoted[] = "Over a fifth of the responders have lost groups within an hour. "
                                  "They are still paged until an admin confirms";

    if (!too_many_have_left(op))
        return;
    struct wf_chosen users = users_in(
        op, wf_db_query(&op->s->db,
                        "SELECT name FROM " MARKS " AND part = '' AND n = ? AND name IN"
                        " (SELECT name FROM " MARKS " AND part = 'at' AND n > ?) ORDER BY name",
                        "ii", (int64_t)WF__DEPARTURE_STATE__DEACTIVATED, op->time - HOUR_MS));

    for (size_t i = 0; i < users.n; i++)
        if (wf_due_at(&op->s->db, WF_DUE_OFFBOARDING, users.user[i]) > op->time)
            set_state(op, users.user[i], WF__DEPARTURE_STATE__HELD, 0);
    if ((!wf_has_schema(op, WF_SCHEMA_10) || is_anybody_held(&op->s->db)) &&
        wf_owners_find(&op->s->db, GUARD_KEY) == 0) {
        wf_owners_alert(op, GUARD_KEY, true, deactivated);
        tell_admins(op, GUARD_KEY, WF_NOTICE(DEACTIVATIONS_HELD, deactivated, .id = ""));
    }
    if (wf_demotions_hold_since(op, op->time - HOUR_MS) &&
        wf_owners_find(&op->s->db, WF_MANY_DEMOTIONS_KEY) == 0) {
        wf_owners_alert(op, WF_MANY_DEMOTIONS_KEY, true, demoted);
        tell_admins(op, WF_MANY_DEMOTIONS_KEY, WF_NOTICE(DEMOTIONS_HELD, demoted, .id = ""));
    }
}

// The user no longer counts for the guard.
static void leave_guard(struct wf_op *op, const char *user, const char *why)
{
    struct wf_db *db = &op->s->db;

    wf_mark_set(db, WF_MARK_DEPARTED, "", user, 0);
    if (!is_anybody_held(db))
        wf_owners_resolve(op, GUARD_KEY, why);
}

// --- the grace ----------------------------------------------------------------------------------

// The timers of the users who were deactivated by the time ?2, and whose offboarding nobody has brought forward.
#define IN_GRACE                                                                                   \
    "kind = ?1 AND id IN (SELECT name FROM " MARKS " AND part = 'at' AND n <= ?2)"                 \
    " AND +at >= ?3 + (SELECT n FROM " MARKS " AND name = id AND part = 'at')"

// An idle cluster writes no entries, so only a late timer shows a stall. The stall began after the previous check.
void wf_deactivation_check_grace(struct wf_op *op, const char *unused)
{
    struct wf_db *db = &op->s->db;

    (void)unused;
    if (wf_due_is_late(op, CHECK_MS)) {
        wf_db_run(db, "UPDATE due SET at = min(at + ?4, ?5), turn = 0 WHERE " IN_GRACE, "iiiii",
                  (int64_t)WF_DUE_OFFBOARDING, op->due_at, (int64_t)HOUR_MS,
                  op->time - op->due_at + CHECK_MS, op->time + HOUR_MS);
        wf_due_count_rows(op);
    }
    wf_unix_ms first = wf_db_int(db, 0, "SELECT min(+at) FROM due WHERE " IN_GRACE " AND +at > ?2",
                                 "iii", (int64_t)WF_DUE_OFFBOARDING, op->time, (int64_t)HOUR_MS);
    if (first != 0)
        wf_due_set(op, WF_DUE_GRACE, "", MIN(first, op->time + CHECK_MS));
}

// The last check is due together with an offboarding, and must come first. True if it has extended the user's grace.
static bool is_grace_extended(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms own = op->due_at, check = wf_due_at(db, WF_DUE_GRACE, "");

    if (check == 0 || check > own)
        return false;
    wf_due_set(op, WF_DUE_OFFBOARDING, user, own);
    wf_due_set(op, WF_DUE_GRACE, "", 0);
    op->due_at = check;
    wf_deactivation_check_grace(op, "");
    op->due_at = own;
    return wf_due_at(db, WF_DUE_OFFBOARDING, user) > op->time;
}

// --- deactivating -------------------------------------------------------------------------------

static const char *last_admin_key(struct wf_op *op, const char *user)
{
    return wf_arena_printf(op->arena, "last-admin/%s", user);
}

// A service account cannot read an alert and confirm, so it does not replace a person.
static bool is_last_admin(struct wf_op *op, const struct wf_user_row *u)
{
    if (u->granted_role != WF__ROLE__ADMIN)
        return false;
    return !wf_other_admins(op, u->name) ||
           (u->kind == WF__ACTOR_KIND__USER &&
            !wf_db_int(
                &op->s->db, 0,
                "SELECT 1 FROM users u WHERE role = 4 AND kind = ? AND name <> ? AND NOT EXISTS"
                " (SELECT 1 FROM " MARKS " AND name = u.name)",
                "is", (int64_t)WF__ACTOR_KIND__USER, u->name));
}

Wf__DepartureState wf_user_deactivate(struct wf_op *op, const char *user,
                                      Wf__DeactivationSource source)
{
    struct wf_db *db = &op->s->db;
    struct wf_user_row u;

    if (!wf_user_find(db, user, &u))
        return WF__DEPARTURE_STATE__OFFBOARDED;
    if (u.deactivated) {
        if (source == WF__DEACTIVATION_SOURCE__PROVIDER) // so that the files cannot undo it
            wf_mark_set(db, WF_MARK_DEACTIVATED, user, "source", source);
        return state_of(db, user);
    }
    if (is_last_admin(op, &u)) {
        wf_owners_alert(op, last_admin_key(op, user), false, "The last admin stays active");
        return WF__DEPARTURE_STATE__LAST_ADMIN;
    }
    wf_access_event(op, WF__ACCESS_OBJECT__USER, user, WF__ACCESS_ACTION__DEACTIVATED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s deactivated %s", op->display, user));
    wf_mark_set(db, WF_MARK_DEACTIVATED, user, "at", op->time);
    wf_mark_set(db, WF_MARK_DEACTIVATED, user, "source", source);
    set_state(op, user, WF__DEPARTURE_STATE__DEACTIVATED, op->time + HOUR_MS);
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_due_by(op, WF_DUE_GRACE, "", op->time + CHECK_MS);
    wf_held_alerts_release_soon(op, user);
    if (u.kind == WF__ACTOR_KIND__USER && wf_role_suffices(u.granted_role, WF__ROLE__RESPONDER))
        wf_mark_set(db, WF_MARK_DEPARTED, "", user, op->time);
    wf_deactivations_hold_recent(op);
    wf_demotions_review(op);
    return state_of(db, user);
}

void wf_user_reactivate(struct wf_op *op, const char *user)
{
    struct wf_user_row u;

    if (!wf_user_find(&op->s->db, user, &u))
        return;
    if (!u.deactivated) {
        if (u.granted_role == WF__ROLE__ADMIN)
            wf_owners_resolve(op, last_admin_key(op, user), "the user is to stay active");
        return;
    }
    set_state(op, user, WF__DEPARTURE_STATE__UNSPECIFIED, 0);
    wf_access_event(op, WF__ACCESS_OBJECT__USER, user, WF__ACCESS_ACTION__REACTIVATED,
                    u.granted_role,
                    wf_arena_printf(op->arena, "%s reactivated %s", op->display, user));
    leave_guard(op, user, "nobody waits for a confirmation any more");
    wf_demotions_review(op);
    wf_shift_news_catch_up(op, user);
}

void wf_deactivation_forget(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    bool held = state_of(db, user) == WF__DEPARTURE_STATE__HELD;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    int64_t source = wf_mark(db, WF_MARK_DEACTIVATED, user, "source");
    if (source == WF__DEACTIVATION_SOURCE__PROVIDER)
        wf_mark_set(db, WF_MARK_NAME_RESERVED, user, "", 1);
    // Files that were never applied, such as an export, may list the user too.
    if (source != WF__DEACTIVATION_SOURCE__FILES && wf_has_schema(op, WF_SCHEMA_10))
        wf_mark_set(db, WF_MARK_LEFT_LISTED, user, "", 1);
    wf_marks_drop(db, WF_MARK_DEACTIVATED, user);
    wf_marks_drop(db, WF_MARK_LISTED, user);
    wf_marks_drop(db, WF_MARK_LEFT_TEAM, user);
    wf_due_set(op, WF_DUE_OFFBOARDING, user, 0);
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_due_set(op, WF_DUE_SHIFT_NEWS, user, 0);
    wf_owners_resolve(op, last_admin_key(op, user), "the user was removed");
    if (held)
        leave_guard(op, user, "nobody waits for a confirmation any more");
}

// --- offboarding --------------------------------------------------------------------------------

// Without `now`, a timer does it.
static Wf__Departure *offboard(struct wf_op *op, const char *user, bool now)
{
    Wf__Departure *d = WF_NEW(op->arena, Wf__Departure, wf__departure__init);

    d->user = user;
    d->offboarding = now ? wf_offboard_to_team_owners(op, user) : NULL;
    bool done = d->offboarding && !d->offboarding->more;
    d->state = done ? WF__DEPARTURE_STATE__OFFBOARDED : WF__DEPARTURE_STATE__DEACTIVATED;
    if (!done)
        wf_due_set(op, WF_DUE_OFFBOARDING, user, op->time);
    return d;
}

// Call after the last offboarding, because an alert may page the successor of any of these users.
static void report_held_alerts(struct wf_op *op, Wf__Departure *const *departures, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (departures[i]->offboarding)
            wf_held_alerts_report(op, departures[i]->user, departures[i]->offboarding);
}

void wf_deactivation_fall_due(struct wf_op *op, const char *id)
{
    if (wf_held_alerts_fall_due(op, id) ||
        state_of(&op->s->db, id) != WF__DEPARTURE_STATE__DEACTIVATED || is_grace_extended(op, id))
        return;
    offboard(op, id, true);
    op->work += WF_DUE_STEP; // pages go before the next offboarding
}

size_t wf_deactivations_settle_files(struct wf_op *op, Wf__Departure ***out)
{
    struct wf_chosen users = users_in(
        op, wf_db_query(&op->s->db,
                        "SELECT name FROM " MARKS " AND part = 'source' AND n = ? ORDER BY name",
                        "i", (int64_t)WF__DEACTIVATION_SOURCE__FILES));
    size_t begun = 0;

    *out = NULL;
    for (size_t i = 0; i < users.n; i++) {
        Wf__Departure *d = WF_NEW(op->arena, Wf__Departure, wf__departure__init);
        d->user = users.user[i];
        d->state = state_of(&op->s->db, d->user);
        if (d->state != WF__DEPARTURE_STATE__HELD)
            d = offboard(op, d->user, begun++ < AT_ONCE);
        *out = wf_arena_grow(op->arena, *out, i, d);
    }
    report_held_alerts(op, *out, users.n);
    return users.n;
}

// --- requests -----------------------------------------------------------------------------------

static bool need_deactivated(struct wf_op *op, const char *const *users, size_t n)
{
    struct wf_user_row u;

    if (!wf_need_range(op, "users", n, 1, USERS_MAX))
        return false;
    for (size_t i = 0; i < n && wf_need_user_name(op, "users", users[i]); i++) {
        if (!wf_user_find(&op->s->db, users[i], &u))
            return wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "users", 0,
                                "there is no user \"%s\": they may have been offboarded already",
                                users[i]);
        if (!u.deactivated)
            return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_USER_ACTIVE, "users", 0,
                                "%s is active: name only deactivated users",
                                wf_named(op, "user", users[i]));
    }
    return wf_fits(op);
}

void wf_deactivations_confirm(struct wf_op *op, const Wf__ConfirmDeactivationsRequest *r)
{
    Wf__ConfirmDeactivationsResponse *response = WF_NEW(op->arena, Wf__ConfirmDeactivationsResponse,
                                                        wf__confirm_deactivations_response__init);

    if (!need_deactivated(op, r->users, r->n_users))
        return;
    for (size_t i = 0; i < r->n_users; i++) {
        set_state(op, r->users[i], WF__DEPARTURE_STATE__DEACTIVATED, op->time);
        leave_guard(op, r->users[i], "an admin has confirmed the deactivations");
    }
    for (size_t i = 0; i < r->n_users; i++)
        if (wf_user_is_deactivated(&op->s->db, r->users[i])) // unless it is named twice
            response->departures =
                wf_arena_grow(op->arena, response->departures, response->n_departures++,
                              offboard(op, r->users[i], i < AT_ONCE));
    report_held_alerts(op, response->departures, response->n_departures);
    op->response = &response->base;
}

void wf_users_reactivate(struct wf_op *op, const Wf__ReactivateUsersRequest *r)
{
    if (!need_deactivated(op, r->users, r->n_users))
        return;
    for (size_t i = 0; i < r->n_users; i++)
        wf_user_reactivate(op, r->users[i]);
    op->response =
        &WF_NEW(op->arena, Wf__ReactivateUsersResponse, wf__reactivate_users_response__init)->base;
}

void wf_user_complete(struct wf_db *db, struct wf_arena *a, Wf__User *user)
{
    Wf__DepartureState state = state_of(db, user->name);

    user->listed_in_files = wf_mark(db, WF_MARK_LISTED, user->name, "") != 0;
    if (state == WF__DEPARTURE_STATE__UNSPECIFIED)
        return;
    wf_unix_ms due = wf_due_at(db, WF_DUE_OFFBOARDING, user->name);
    Wf__Deactivation *d = user->deactivation = WF_NEW(a, Wf__Deactivation, wf__deactivation__init);
    d->state = state;
    d->source = (Wf__DeactivationSource)wf_mark(db, WF_MARK_DEACTIVATED, user->name, "source");
    d->deactivated_at = wf_arena_time(a, wf_mark(db, WF_MARK_DEACTIVATED, user->name, "at"));
    d->offboard_at = due != 0 ? wf_arena_time(a, due) : NULL;
}
