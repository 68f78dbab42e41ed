// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/time/hours.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/alerts/ledger.h"
#include "state/alert_rules/clocks.h"
#include "state/maintenance/maintenance_adjust.h"
#include "state/maintenance/maintenance_dependents.h"
#include "state/maintenance/maintenance_holds.h"
#include "state/maintenance/maintenance_reads.h"
#include "state/maintenance/service_maintenance.h"
#include "state/status_page/announcement.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

static const int64_t DAY = 24 * 3600000;
enum { SERVICES_MAX = 1000 };

// --- checks ---

// A group that it has already may stay, even if the site has dropped it.
static void check_groups(struct wf_op *op, const Wf__Maintenance *old, const Wf__Maintenance *m)
{
    const Wf__Site *site = wf_site_read(&op->s->db, op->arena);

    if (!wf_need_names(op, "groups", m->groups, m->n_groups))
        return;
    for (size_t i = 0; i < m->n_groups; i++)
        if (!old || wf_group_place(old->groups, old->n_groups, m->groups[i]) == old->n_groups)
            wf_need_groups(op, site, "groups", &m->groups[i], 1);
}

static void check_announcement(struct wf_op *op, const Wf__Maintenance *old,
                               const Wf__Maintenance *m)
{
    if (m->display_name[0] == '\0')
        wf_refuse_field(op, WF_WHY_REQUIRED, "display_name", 0, "the title is missing");
    wf_need_text(op, "body", m->body, 1, WF_BODY_MAX);
    check_groups(op, old, m);
}

static void check_series(struct wf_op *op, const Wf__Maintenance *m)
{
    wf_unix_ms starts = wf_timestamp_ms(m->starts_at), ends = wf_timestamp_ms(m->ends_at);

    if (*m->monthly)
        wf_need_monthly(op, m->monthly, m->hours, m->n_hours, m->time_zone);
    if (m->n_hours > 1)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "hours", 1, "%s",
                        *m->monthly ? "maintenance has one window each month"
                                    : "maintenance has one time of day: list all its weekdays "
                                      "together, like sat,sun 02:00-04:00");
    else if (!*m->monthly && wf_fits(op) && wf_hours_endless(m->hours, m->n_hours))
        wf_refuse_field(op, WF_WHY_BAD_RULE, "hours", 0, "the hours must leave a gap in the week");
    if (starts > op->time + 366 * DAY)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "starts_at", 0,
                        "maintenance must begin within a year from now");
    if (m->ends_at && (ends <= starts || (m->revision == 0 && ends <= op->time)))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "maintenance must end after its beginning, and in the future");
    if (!wf_fits(op) || m->revision != 0)
        return;
    wf_clock_keep(op, m->time_zone);
    if (!wf_window_next(&op->s->db, op->arena, m, op->time, &(struct wf_window){0}))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "the maintenance would end before its first window: remove the end, or "
                        "choose a later one");
}

// A service's fields can have set an end that is more than a year ahead, and that may stay.
static void check_single(struct wf_op *op, const Wf__Maintenance *m, wf_unix_ms allowed_end)
{
    struct wf_window w = wf_window_only(m);

    if (wf_need_message(op, "ends_at", m->ends_at) &&
        (w.ends <= w.starts || w.starts <= 0 || w.ends > MAX(op->time + 366 * DAY, allowed_end) ||
         (m->revision == 0 && w.ends <= op->time)))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "maintenance must end after its beginning, and within a year from now");
}

static void check_before_schema_9(struct wf_op *op, const Wf__Maintenance *old,
                                  const Wf__Maintenance *m)
{
    check_announcement(op, old, m);
    wf_need_hours(op, "hours", m->hours, m->n_hours, m->time_zone);
    if (*m->monthly) {
        check_series(op, m);
        return;
    }
    if (m->n_hours > 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "hours", 0,
                        "only monthly maintenance has hours: choose a day of the month, or remove "
                        "them");
    if (wf_need_message(op, "starts_at", m->starts_at))
        check_single(op, m, 0);
}

static void check_services(struct wf_op *op, const Wf__Maintenance *old, const Wf__Maintenance *m)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) had = g_hash_table_new(g_str_hash, g_str_equal);

    if (m->n_services > SERVICES_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "services", SERVICES_MAX,
                        "a maintenance has at most %d services", SERVICES_MAX);
    for (size_t i = 0; old && i < old->n_services; i++)
        g_hash_table_add(had, (void *)old->services[i]);
    for (size_t i = 0; i < m->n_services && wf_fits(op); i++) {
        if (!wf_need_line(op, "services", m->services[i], 1, WF_USER_NAME_MAX))
            return;
        if (!g_hash_table_add(seen, (void *)m->services[i]))
            wf_refuse_field(op, WF_WHY_BAD_RULE, "services", 0, "the service %s is listed twice",
                            m->services[i]);
        else if (!g_hash_table_contains(had, m->services[i]))
            wf_need_addable_service(op, m->services[i]);
    }
}

static bool differs(const Wf__Maintenance *old, const Wf__Maintenance *m, const char *field)
{
    return !wf_field_equal(
        protobuf_c_message_descriptor_get_field_by_name(m->base.descriptor, field), &old->base,
        &m->base);
}

static bool may_suppress_more(const Wf__Maintenance *old, const Wf__Maintenance *m)
{
    bool ends_later = old->ends_at &&
                      (!m->ends_at || wf_timestamp_ms(m->ends_at) > wf_timestamp_ms(old->ends_at));

    return ends_later || m->include_open_alerts > old->include_open_alerts ||
           differs(old, m, "starts_at") || differs(old, m, "monthly") || differs(old, m, "hours") ||
           differs(old, m, "time_zone");
}

// A new end of the series also ends the windows that were extended beyond it.
static void limit_exceptions(struct wf_op *op, Wf__Maintenance *m)
{
    for (size_t i = 0; i < m->n_exceptions; i++) {
        struct wf_window w = wf_window_of_span(m->exceptions[i]->actual);
        w.ends = MIN(w.ends, wf_timestamp_ms(m->ends_at));
        m->exceptions[i]->actual = w.ends > w.starts ? wf_window_span(op->arena, w) : NULL;
    }
}

// Returns the start of a single window that has no starts_at. Finished work that is booked again begins anew.
static wf_unix_ms implied_start(struct wf_op *op, const Wf__Maintenance *old,
                                const Wf__Maintenance *m)
{
    if (!old || wf_maintenance_repeats(old))
        return op->time;
    struct wf_window was = wf_window_only(old);
    bool again = was.ends <= op->time && wf_timestamp_ms(m->ends_at) > op->time;
    return again && wf_has_schema(op, WF_SCHEMA_10) ? op->time : MIN(was.starts, op->time);
}

static Google__Protobuf__Timestamp *series_start(struct wf_op *op, const Wf__Maintenance *old)
{
    if (old && wf_maintenance_repeats(old))
        return old->began_at;
    return wf_has_schema(op, WF_SCHEMA_10) ? wf_arena_time(op->arena, op->time) : nullptr;
}

// Sets the stored fields that belong to the cluster.
static void derive_fields(struct wf_op *op, const Wf__Maintenance *old, Wf__Maintenance *m)
{
    bool repeats = wf_maintenance_repeats(m);

    m->began_at = repeats        ? series_start(op, old)
                  : m->starts_at ? nullptr
                                 : wf_arena_time(op->arena, implied_start(op, old, m));
    m->from_service =
        old && old->from_service && wf_maintenance_is_simple(m) && !differs(old, m, "services");
    if (!old)
        return;
    if (repeats != wf_maintenance_repeats(old) ||
        (!repeats && (differs(old, m, "starts_at") || differs(old, m, "ends_at"))))
        m->n_exceptions = 0;
    else if (!repeats && m->n_exceptions > 0 && differs(old, m, "body"))
        m->exceptions[0]->closing_text = ""; // after the end, the new text takes its place
    else if (repeats && m->ends_at && differs(old, m, "ends_at"))
        limit_exceptions(op, m);
}

static void drop_finished(struct wf_op *op, Wf__Maintenance *m)
{
    const Wf__Actor *caller = op->actor;

    op->actor = &wf_the_pager;
    wf_thing_drop(
        op, &wf_kind_maintenance, &m->base,
        wf_arena_printf(op->arena, "The maintenance %s is over, and is deleted", m->name));
    op->actor = caller;
}

// Work that has ended early stays until its planned end, or else a file would create it again.
static wf_unix_ms kept_until(struct wf_op *op, const Wf__Maintenance *m, int64_t kept_ms)
{
    struct wf_window w;

    if (!wf_window_previous(&op->s->db, op->arena, m, op->time, &w))
        return 0;
    return MAX(w.ends + kept_ms, w.exception ? wf_window_of_span(w.exception->planned).ends : 0);
}

// Work that is kept only for corrections gives way to new work with its name, which scripts reuse.
static void free_name(struct wf_op *op, const char *name)
{
    Wf__Maintenance *m = wf_maintenance_find(&op->s->db, op->arena, name);

    if (m && *m->body &&
        !wf_window_next(&op->s->db, op->arena, m, op->time, &(struct wf_window){0}) &&
        kept_until(op, m, WF_MAINTENANCE_KEPT_MS) <= op->time)
        drop_finished(op, m);
}

static void check_times(struct wf_op *op, const Wf__Maintenance *old, const Wf__Maintenance *m)
{
    bool was_single = old && !wf_maintenance_repeats(old);

    wf_need_hours(op, "hours", m->hours, m->n_hours, m->time_zone);
    if (wf_maintenance_repeats(m)) {
        check_series(op, m);
        return;
    }
    check_single(op, m, was_single ? wf_window_only(old).ends : 0);
    if (was_single && wf_fits(op))
        wf_need_no_reopening(op, m, wf_window_only(old), wf_window_only(m));
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Maintenance *m = (Wf__Maintenance *)thing;
    const Wf__Maintenance *old = wf_maintenance_find(&op->s->db, op->arena, m->name);

    if (!wf_has_schema(op, WF_SCHEMA_9)) {
        check_before_schema_9(op, old, m);
        return;
    }
    old = m->revision != 0 ? old : NULL;
    if (!wf_fits(op) || !wf_need_announcer(op, old) || !wf_need_announcer(op, m))
        return;
    check_services(op, old, m);
    if (!wf_fits(op) || (old && may_suppress_more(old, m) && !wf_need_maintainable(op, m)))
        return;
    if (*m->body)
        check_announcement(op, old, m);
    else if (m->n_services == 0)
        wf_refuse_field(op, WF_WHY_REQUIRED, "body", 0,
                        "maintenance needs services to silence, a text for customers, or both");
    else if (m->n_groups > 0)
        wf_refuse_field(op, WF_WHY_REQUIRED, "body", 0,
                        "components are only for announced maintenance: add the text for "
                        "customers, or remove the components");
    derive_fields(op, old, m);
    check_times(op, old, m);
    if (m->revision == 0 && wf_fits(op) && wf_has_schema(op, WF_SCHEMA_10))
        free_name(op, m->name);
}

static bool may_go(struct wf_op *op, const char *name)
{
    return !wf_has_schema(op, WF_SCHEMA_9) ||
           wf_need_announcer(op, wf_maintenance_find(&op->s->db, op->arena, name));
}

// --- the status page ---

// The page takes a text that has changed as the closing text.
static wf_unix_ms announce(struct wf_op *op, const Wf__Maintenance *m,
                           const Wf__MaintenanceException *e, struct wf_work_window window)
{
    Wf__Maintenance shown = *m;

    if (e && *e->closing_text && window.ends <= op->time)
        shown.body = e->closing_text;
    return wf_announcement_follow(op, &shown, window);
}

// Tells customers how it stands now, and sets when that changes or the maintenance may be deleted.
static void follow(struct wf_op *op, const Wf__Maintenance *m)
{
    struct wf_window w;
    bool repeats = wf_maintenance_repeats(m);
    bool ahead = wf_window_next(&op->s->db, op->arena, m, op->time, &w);
    struct wf_work_window window = {.repeats = repeats};

    if (ahead || !repeats)
        window = (struct wf_work_window){w.starts, w.ends, repeats};
    wf_unix_ms next = ahead ? w.ends : 0;
    if (*m->body)
        next = announce(op, m, repeats ? NULL : w.exception, window);
    wf_due_set(op, WF_DUE_WORKS, m->name, next != 0 ? next : op->time + WF_MAINTENANCE_KEPT_MS);
}

static bool has_exception(const Wf__Maintenance *m, const Wf__MaintenanceException *e)
{
    for (size_t i = 0; i < m->n_exceptions; i++)
        if (wf_messages_equal(&m->exceptions[i]->base, &e->base))
            return true;
    return false;
}

// follow() sees only the running or next window of a series. This reports a window that the change has ended,
// corrected after its end, or cancelled.
static void follow_exceptions(struct wf_op *op, const Wf__Maintenance *old,
                              const Wf__Maintenance *m)
{
    struct wf_window due;
    bool had_window = wf_window_next(&op->s->db, op->arena, old, op->time, &due);

    for (size_t i = 0; i < m->n_exceptions; i++) {
        const Wf__MaintenanceException *e = m->exceptions[i];
        struct wf_window w = wf_window_of_span(e->actual);
        if (w.ends > op->time || has_exception(old, e))
            continue;
        const struct wf_window planned =
            due.exception ? wf_window_of_span(due.exception->planned) : due;
        if (e->actual)
            announce(op, m, e, (struct wf_work_window){w.starts, w.ends, true});
        else if (had_window && wf_windows_overlap(planned, wf_window_of_span(e->planned)))
            wf_announcement_end(op, m);
    }
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Maintenance *old = before, *m = after;

    if (!old)
        wf_announcement_begin(op, m->name);
    if (m)
        wf_clock_keep(op, m->time_zone);
    if (old && *old->body && (!m || !*m->body))
        wf_announcement_end(op, old);
    else if (old && *old->body && wf_maintenance_repeats(m))
        follow_exceptions(op, old, m);
    if (m)
        follow(op, m);
    else
        wf_due_set(op, WF_DUE_WORKS, old->name, 0);
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_maintenance_holds_changed(op, old, m);
    wf_service_maintenance_follow(op, old, m);
    wf_maintenance_tell_dependents(op, old, m);
    if (old && (!m || m->n_services == 0))
        wf_grant_forget(op, WF_GRANT_MAINTENANCE, old->name);
}

void wf_maintenance_fall_due(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    Wf__Maintenance *m = wf_maintenance_find(db, op->arena, name);
    struct wf_window w;

    if (!m)
        return;
    bool ahead = wf_window_next(db, op->arena, m, op->time, &w);
    if (wf_announcement_is_open(op, name) ||
        (ahead && (*m->monthly || wf_has_schema(op, WF_SCHEMA_9)))) {
        follow(op, m);
        return;
    }
    wf_unix_ms kept = kept_until(op, m, wf_maintenance_kept_ms(db, m));
    if (wf_has_schema(op, WF_SCHEMA_9) && kept > op->time)
        wf_due_set(op, WF_DUE_WORKS, name, kept);
    else
        drop_finished(op, m);
}

// --- responses ---

// Each window's start and end is a timer, so the state's time is recent enough.
static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    wf_maintenance_fill_status(r->db, &r->arena, (Wf__Maintenance *)thing,
                               wf_db_int(r->db, 0, "SELECT time FROM meta", ""));
}

static struct wf_window window_of(struct wf_op *op, const Wf__Maintenance *m)
{
    struct wf_window w;

    return wf_window_next(&op->s->db, op->arena, m, op->time, &w) ? w : (struct wf_window){0};
}

static void finish(struct wf_op *op, const ProtobufCMessage *request, const void *before,
                   const void *after)
{
    const Wf__Maintenance *m = after;
    ProtobufCMessage *answer = (ProtobufCMessage *)op->response;

    (void)request;
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    if (m && m->n_services > 0 && !m->from_service)
        wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_MAINTENANCE,
                                                .name = m->name,
                                                .what = "maintenance that silences services",
                                                .role = WF__ROLE__RESPONDER});
    if (op->bulk) // nobody reads the response to a part of a change set
        return;
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(answer->descriptor, "overlaps");
    *(size_t *)((char *)answer + f->quantifier_offset) =
        wf_maintenance_overlaps(op, m ? m : before, window_of(op, before), window_of(op, m),
                                wf_field_at(answer, "overlaps"));
    if (!m)
        return;
    f = protobuf_c_message_descriptor_get_field_by_name(answer->descriptor, "dependents");
    *(size_t *)((char *)answer + f->quantifier_offset) =
        wf_maintenance_dependents(op, m, wf_field_at(answer, "dependents"));
    wf_maintenance_fill_status(&op->s->db, op->arena,
                               *(Wf__Maintenance **)wf_field_at(answer, "maintenance"), op->time);
}

const struct wf_kind wf_kind_maintenance = {
    .service = &wf__maintenance_service__descriptor,
    .type = &wf__maintenance__descriptor,
    .names = {{.field = "manager"},
              {.field = "services", .kind = &wf_kind_service, .optional = true}},
    .check = check,
    .is_shared = wf_maintenance_is_shared,
    .finish = finish,
    .may_go = may_go,
    .changed = changed,
    .complete = complete,
};
