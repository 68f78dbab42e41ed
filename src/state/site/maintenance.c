// SPDX-License-Identifier: Apache-2.0
#include "state/site/maintenance.h"

#include <sys/param.h>

#include "domain/pager/time/monthly.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/rules/clocks.h"
#include "state/site/announcement.h"
#include "state/site/site.h"
#include "state/site/stories.h"

static const int64_t DAY = 24 * 3600000;

// Finds the current or next window. False if the last one is over.
static bool find_window(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                        wf_unix_ms now, wf_unix_ms *starts, wf_unix_ms *ends)
{
    wf_unix_ms earliest = wf_timestamp_ms(m->starts_at);
    wf_unix_ms latest = m->ends_at ? wf_timestamp_ms(m->ends_at) : INT64_MAX;
    struct wf_monthly rule;
    struct wf_zone zone;

    *starts = earliest;
    *ends = latest;
    if (!wf_monthly_parse(m->monthly, &rule))
        return *ends > now;
    if (!wf_clock_find(db, a, m->time_zone, &zone) ||
        !wf_monthly_window(rule, m->n_hours > 0 ? m->hours[0] : NULL, &zone, MAX(now, earliest),
                           starts, ends))
        return false;
    *starts = MAX(*starts, earliest);
    *ends = MIN(*ends, latest);
    return *ends > now && *ends > *starts;
}

// A group that it has already may stay, even if the site has dropped it.
static void check_groups(struct wf_op *op, const Wf__Maintenance *m)
{
    const Wf__Site *site = wf_site_read(&op->s->db, op->arena);
    const Wf__Maintenance *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_maintenance, m->name);

    if (!wf_need_names(op, "groups", m->groups, m->n_groups))
        return;
    for (size_t i = 0; i < m->n_groups; i++)
        if (!old || wf_group_place(old->groups, old->n_groups, m->groups[i]) == old->n_groups)
            wf_need_groups(op, site, "groups", &m->groups[i], 1);
}

static void check_monthly(struct wf_op *op, const Wf__Maintenance *m)
{
    wf_unix_ms starts = wf_timestamp_ms(m->starts_at), ends = wf_timestamp_ms(m->ends_at);

    wf_need_monthly(op, m->monthly, m->hours, m->n_hours, m->time_zone);
    if (m->n_hours > 1)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "hours", 1, "maintenance has one window each month");
    if (starts > op->time + 366 * DAY)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "starts_at", 0,
                        "maintenance must begin within a year from now");
    if (m->ends_at && (ends <= starts || (m->revision == 0 && ends <= op->time)))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "maintenance must end after its beginning, and in the future");
    if (!wf_fits(op) || m->revision != 0)
        return;
    wf_clock_keep(op, m->time_zone);
    if (!find_window(&op->s->db, op->arena, m, op->time, &starts, &ends))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "the maintenance would end before its first window: remove the end, or "
                        "choose a later one");
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Maintenance *m = (Wf__Maintenance *)thing;
    wf_unix_ms starts = wf_timestamp_ms(m->starts_at), ends = wf_timestamp_ms(m->ends_at);

    if (m->display_name[0] == '\0')
        wf_refuse_field(op, WF_WHY_REQUIRED, "display_name", 0, "the title is missing");
    wf_need_text(op, "body", m->body, 1, WF_BODY_MAX);
    check_groups(op, m);
    wf_need_hours(op, "hours", m->hours, m->n_hours, m->time_zone);
    if (*m->monthly) {
        check_monthly(op, m);
        return;
    }
    if (m->n_hours > 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "hours", 0,
                        "only monthly maintenance has hours: choose a day of the month, or remove "
                        "them");
    if (!wf_need_message(op, "starts_at", m->starts_at) ||
        !wf_need_message(op, "ends_at", m->ends_at))
        return;
    if (ends <= starts || starts <= 0 || ends > op->time + 366 * DAY ||
        (m->revision == 0 && ends <= op->time))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "maintenance must end after its beginning, and within a year from now");
}

// Tells customers how it stands now, and sets when that changes.
static void announce(struct wf_op *op, const Wf__Maintenance *m)
{
    struct wf_work_window window = {.repeats = *m->monthly != '\0'};

    if (!find_window(&op->s->db, op->arena, m, op->time, &window.starts, &window.ends) &&
        window.repeats)
        window.starts = window.ends = 0;
    wf_unix_ms next = wf_announcement_follow(op, m, window);
    wf_due_set(op, WF_DUE_WORKS, m->name, next != 0 ? next : op->time + DAY);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Maintenance *old = before;

    if (!before)
        wf_announcement_begin(op, ((const Wf__Maintenance *)after)->name);
    if (after) {
        wf_clock_keep(op, ((const Wf__Maintenance *)after)->time_zone);
        announce(op, after);
        return;
    }
    wf_announcement_end(op, old);
    wf_due_set(op, WF_DUE_WORKS, old->name, 0);
}

// Each window's end is a timer, so the state's time is recent enough.
static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Maintenance *m = (Wf__Maintenance *)thing;
    wf_unix_ms starts, ends;

    if (!*m->monthly ||
        !find_window(r->db, &r->arena, m, wf_db_int(r->db, 0, "SELECT time FROM meta", ""), &starts,
                     &ends))
        return;
    m->condition = WF_NEW(&r->arena, Wf__TimeSpan, wf__time_span__init);
    m->condition->starts_at = wf_arena_time(&r->arena, starts);
    m->condition->ends_at = wf_arena_time(&r->arena, ends);
}

const struct wf_kind wf_kind_maintenance = {
    .service = &wf__maintenance_service__descriptor,
    .type = &wf__maintenance__descriptor,
    .names = {{.field = "manager"}},
    .check = check,
    .changed = changed,
    .complete = complete,
};

void wf_maintenance_fall_due(struct wf_op *op, const char *name)
{
    Wf__Maintenance *m = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_maintenance, name);
    const Wf__Actor *caller = op->actor;
    wf_unix_ms starts, ends;

    if (!m)
        return;
    if (wf_announcement_is_open(op, name) ||
        (*m->monthly && find_window(&op->s->db, op->arena, m, op->time, &starts, &ends))) {
        announce(op, m);
        return;
    }
    op->actor = &wf_the_pager;
    wf_thing_drop(op, &wf_kind_maintenance, &m->base,
                  wf_arena_printf(op->arena, "The maintenance %s is over, and is deleted", name));
    op->actor = caller;
}

int wf_maintenance_role(const struct wf_op *op, int role)
{
    Wf__Command__RequestCase request = op->cmd->request_case;

    return request == WF__COMMAND__REQUEST_CREATE_MAINTENANCE ||
                   request == WF__COMMAND__REQUEST_UPDATE_MAINTENANCE ||
                   request == WF__COMMAND__REQUEST_DELETE_MAINTENANCE
               ? WF__ROLE__COMMANDER
               : role;
}

void wf_maintenance_adjust(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r)
{
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_BAD_RULE,
              "this version cannot adjust the maintenance %s: update it instead", r->name);
}
