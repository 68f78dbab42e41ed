// SPDX-License-Identifier: Apache-2.0
#include "state/notices/shift_warnings.h"

#include <string.h>
#include <sys/param.h>

#include "state/core/db/marks.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/self_monitoring/owners.h"
#include "state/contact_methods/login_address.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/forecast/unreachable_shifts.h"
#include "state/alert_rules/clocks.h"

static const int64_t HOUR = 3600000, DAY = 86400000;
enum { DAYS_AHEAD = 4, CHECK_HOUR = 10 };

void wf_shift_warnings_watch(struct wf_op *op, const Wf__Schedule *s)
{
    struct wf_zone zone;

    if (!wf_has_schema(op, WF_SCHEMA_8) || wf_due_at(&op->s->db, WF_DUE_UNREACHABLE, s->name) != 0)
        return;
    if (!wf_clock_find(&op->s->db, op->arena, s->time_zone, &zone))
        zone = (struct wf_zone){.n = 1};
    wf_local_ms last = (wf_zone_shows(&zone, op->time) - CHECK_HOUR * HOUR) / DAY * DAY;
    wf_due_set(op, WF_DUE_UNREACHABLE, s->name,
               MAX(wf_zone_when(&zone, last + DAY + CHECK_HOUR * HOUR), op->time + 1));
}

// The login email address comes first, because the contact methods are what may not work.
static const Wf__Contact *address_of(struct wf_op *op, const char *user)
{
    const Wf__Contact *c = wf_login_address(&op->s->db, op->arena, user);

    return c ? c : wf_silent_contact_with_provider(op, user);
}

// False if nothing can reach the recipient without ringing.
static bool warn(struct wf_op *op, const char *to, const char *schedule,
                 const struct wf_unreachable_shift *found, bool user_knows)
{
    const Wf__Contact *address = address_of(op, to);
    bool own = strcmp(to, found->user) == 0;
    const struct wf_notice notice = {own ? WF__NOTICE_KIND__OWN_SHIFT_UNREACHABLE
                                         : WF__NOTICE_KIND__SHIFT_UNREACHABLE,
                                     "Somebody with a shift cannot be paged",
                                     {.id = schedule,
                                      .user = own ? "" : found->user,
                                      .detail = wf_problems[found->problem].code,
                                      .number = user_knows,
                                      .starts_at = found->shift->starts_at,
                                      .ends_at = found->shift->ends_at}};

    if (!address)
        return false;
    Wf__Page *p = wf_outbox_new_for_address(op, address, WF__PAGE_KIND__REMINDER);
    wf_page_set_notice(op, p, &notice);
    wf_outbox_send(op, p, "", op->time);
    op->work++;
    return true;
}

// One warning covers all of the user's schedules.
static bool was_told(struct wf_op *op, const char *user, const char *part)
{
    const char **schedules;

    for (size_t n = wf_shifts_schedules_of(op, user, &schedules); n-- > 0;)
        if (wf_mark(&op->s->db, WF_MARK_UNREACHABLE, schedules[n], part))
            return true;
    return false;
}

// The admins stand in for a missing owner.
static bool warn_owners(struct wf_op *op, const Wf__Schedule *s,
                        const struct wf_unreachable_shift *found, bool user_knows)
{
    const char *owner = wf_owner_person(&op->s->db, op->arena, &s->base);
    struct wf_chosen owners = {0};
    bool sent = false;

    if (*owner)
        wf_choose(op->arena, &owners, &owner, 1, NULL);
    else
        wf_owners_admins(&op->s->db, op->arena, &owners);
    for (size_t i = 0; i < owners.n; i++)
        if (strcmp(owners.user[i], found->user) != 0)
            sent |= warn(op, owners.user[i], s->name, found, user_knows);
    return sent;
}

void wf_shift_warnings_fall_due(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;
    const Wf__Schedule *s = (void *)wf_thing_find(db, op->arena, &wf_kind_schedule, schedule);
    const struct wf_unreachable_shift **found = NULL;
    WF_SCOPED_OUTLOOK(outlook);

    wf_outlook_open(&outlook, db, op->time, DAYS_AHEAD);
    size_t n = s ? wf_unreachable_shifts(&outlook, op->arena, schedule, &found) : 0;
    // The parts of the marks that stay.
    const char **kept = wf_arena_calloc(op->arena, 2 * n + 1, sizeof *kept);
    size_t n_kept = 0;
    for (size_t i = 0; i < n; i++) {
        const char *user = found[i]->user, *told = wf_arena_printf(op->arena, "%s told", user);
        bool user_knows = was_told(op, user, told) || warn(op, user, schedule, found[i], false);
        if (user_knows)
            kept[n_kept++] = told;
        if (wf_mark(db, WF_MARK_UNREACHABLE, schedule, user) ||
            warn_owners(op, s, found[i], user_knows))
            kept[n_kept++] = user;
    }
    wf_marks_drop(db, WF_MARK_UNREACHABLE, schedule);
    for (size_t i = 0; i < n_kept; i++)
        wf_mark_set(db, WF_MARK_UNREACHABLE, schedule, kept[i], 1);
    op->work += (unsigned)outlook.work / 4;
    if (s)
        wf_shift_warnings_watch(op, s);
}
