// SPDX-License-Identifier: Apache-2.0
#include "state/notices/shift_notices.h"

#include <glib.h>
#include <string.h>

#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/oncall/overrides.h"
#include "state/oncall/schedule.h"
#include "state/oncall/user_shifts.h"
#include "state/chat/messages/chat.h"
#include "state/notices/cover_reminders.h"
#include "state/notices/notices.h"
#include "state/chat/messages/shift_chat.h"
#include "state/alert_rules/clocks.h"
#include "state/policies/policy.h"

// Stored texts use the schedule's time zone, or UTC if the state has no offsets for that zone.
struct context {
    struct wf_op *op;
    const Wf__Schedule *schedule;
    const char *title, *zone_name;
    struct wf_zone zone;
    const char *linked;   // the schedule to which messages link; "" if they concern several
    GHashTable *notified; // the people and chat channels that have the message; NULL: not tracked
};

static const char *title_of(const Wf__Schedule *s)
{
    return *s->display_name ? s->display_name : s->name;
}

// False if nothing is to be sent.
static bool open_context(struct wf_op *op, const char *schedule, struct context *c)
{
    if (op->dry || op->bulk || !wf_has_schema(op, WF_SCHEMA_3))
        return false;
    const Wf__Schedule *s =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, schedule);
    if (!s)
        return false;
    *c = (struct context){.op = op,
                          .schedule = s,
                          .title = title_of(s),
                          .zone_name = s->time_zone,
                          .linked = s->name};
    if (!wf_clock_find(&op->s->db, op->arena, s->time_zone, &c->zone)) {
        c->zone = (struct wf_zone){.n = 1};
        c->zone_name = "UTC";
    }
    return true;
}

// "2027-01-04 09:00".
static const char *local_time(const struct context *c, const Google__Protobuf__Timestamp *t)
{
    char text[WF_RFC3339_SIZE];

    wf_rfc3339(wf_zone_shows(&c->zone, wf_timestamp_ms(t)), text);
    return wf_arena_printf(c->op->arena, "%.10s %.5s", text, text + strlen("2027-01-04T"));
}

static bool is_first(const struct context *c, const char *recipient)
{
    return !c->notified || g_hash_table_add(c->notified, wf_arena_text(c->op->arena, recipient));
}

static void notify(const struct context *c, const char *user, const struct wf_notice *notice)
{
    if (*user && !wf_is(c->op, user) && is_first(c, user))
        wf_notices_tell_of_shifts(c->op, user, c->linked, notice);
}

// Notifies the people in a schedule's layers, its manager and its chat channel.
static void notify_everyone(const struct context *c, const Wf__Schedule *s,
                            const struct wf_notice *notice)
{
    struct wf_op *op = c->op;
    struct wf_chosen people = {0};
    const char *owner = wf_owner_person(&op->s->db, op->arena, &s->base);

    wf_choose(op->arena, &people, &owner, 1, NULL);
    wf_schedule_members(
        op->arena, s, wf_has_schema(op, WF_SCHEMA_7) ? wf_timestamp_ms(notice->facts.starts_at) : 0,
        &people);
    for (size_t i = 0; i < people.n; i++)
        notify(c, people.user[i], notice);
    if (is_first(c, wf_arena_printf(op->arena, "chat %s", s->chat_channel)))
        wf_chat_say(op, s->chat_channel, notice->text);
}

// Returns the schedule of list[i] if the one before it is in another schedule; otherwise NULL.
static const Wf__Schedule *next_schedule(struct wf_op *op, Wf__Override *const *list, size_t i)
{
    if (i > 0 && strcmp(list[i]->schedule, list[i - 1]->schedule) == 0)
        return NULL;
    return (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, list[i]->schedule);
}

// "in Primary and Secondary, 2027-01-04 09:00 to 2027-01-18 09:00 (Europe/Prague)."
// Also sets the schedules and the period in the facts.
static const char *describe_period(struct context *c, Wf__Override *const *list, size_t n,
                                   Wf__MessageFacts *facts)
{
    struct wf_op *op = c->op;
    Google__Protobuf__Timestamp *starts = list[0]->starts_at, *ends = list[0]->ends_at;
    const char *second = "";
    size_t others = 0;

    for (size_t i = 1; i < n; i++) {
        const Wf__Schedule *s = next_schedule(op, list, i);
        if (wf_timestamp_ms(list[i]->starts_at) < wf_timestamp_ms(starts))
            starts = list[i]->starts_at;
        if (wf_timestamp_ms(list[i]->ends_at) > wf_timestamp_ms(ends))
            ends = list[i]->ends_at;
        if (!s)
            continue;
        c->linked = "";
        second = ++others == 1 ? wf_arena_printf(op->arena, " and %s", title_of(s))
                               : wf_arena_printf(op->arena, " and %zu other schedules", others);
        facts->other_id = others == 1 ? s->name : "";
    }
    facts->other_number = others > 1 ? (int32_t)others : 0;
    facts->starts_at = starts;
    facts->ends_at = ends;
    return wf_arena_printf(op->arena, "in %s%s, %s to %s (%s).", c->title, second,
                           local_time(c, starts), local_time(c, ends), c->zone_name);
}

static const char *describe_override(struct wf_op *op, const Wf__Override *o)
{
    if (!*o->user)
        return wf_arena_printf(op->arena, "%s off call", wf_display_name(op, o->instead_of));
    if (!*o->instead_of)
        return wf_arena_printf(op->arena, "%s on call", wf_display_name(op, o->user));
    return wf_arena_printf(op->arena, "%s instead of %s", wf_display_name(op, o->user),
                           wf_display_name(op, o->instead_of));
}

static const char *describe(struct wf_op *op, enum wf_cover_event event, const Wf__Override *o,
                            size_t n)
{
    const char *kind = o->in_return ? "swap" : "cover";

    switch (event) {
    case WF_COVER_REQUESTED:
        return wf_arena_printf(op->arena, "asks %s to %s %s", *o->user ? "you" : "someone", kind,
                               n > 1 ? wf_arena_printf(op->arena, "%zu shifts", n) : "a shift");
    case WF_COVER_ACCEPTED:
        return wf_arena_printf(op->arena, "accepted your %s request", kind);
    case WF_COVER_DECLINED:
        return wf_arena_printf(op->arena, "declined your %s request", kind);
    case WF_COVER_CANCELLED:
        return o->offered ? wf_arena_printf(op->arena, "cancelled a %s request", kind)
                          : wf_arena_printf(op->arena, "deleted an override (%s)",
                                            describe_override(op, o));
    case WF_COVER_SWAP_CANCELLED:
        return "cancelled a swap";
    default:
        return wf_arena_printf(op->arena, "created an override (%s)", describe_override(op, o));
    }
}

static struct wf_notice cover_notice(enum wf_cover_event event, Wf__Override *o, size_t n)
{
    static const Wf__NoticeKind kinds[] = {
        [WF_COVER_REQUESTED] = WF__NOTICE_KIND__COVER_REQUESTED,
        [WF_COVER_ACCEPTED] = WF__NOTICE_KIND__COVER_ACCEPTED,
        [WF_COVER_DECLINED] = WF__NOTICE_KIND__COVER_DECLINED,
        [WF_COVER_CANCELLED] = WF__NOTICE_KIND__COVER_CANCELLED,
        [WF_COVER_ASSIGNED] = WF__NOTICE_KIND__OVERRIDE_CREATED,
        [WF_COVER_SWAP_CANCELLED] = WF__NOTICE_KIND__SWAP_CANCELLED,
        [WF_COVER_NOT_NEEDED] = WF__NOTICE_KIND__COVER_NOT_NEEDED,
        [WF_COVER_NO_RETURN] = WF__NOTICE_KIND__SWAP_IMPOSSIBLE,
        [WF_COVER_UNAVAILABLE] = WF__NOTICE_KIND__COVER_UNAVAILABLE,
        [WF_COVER_ASKED_OTHERS] = WF__NOTICE_KIND__COVER_UNAVAILABLE};
    bool deleted = event == WF_COVER_CANCELLED && !o->offered;

    return (struct wf_notice){
        .kind = deleted ? WF__NOTICE_KIND__OVERRIDE_DELETED : kinds[event],
        .facts = {.id = o->schedule,
                  .to_users = &o->user,
                  .n_to_users = *o->user != '\0',
                  .from_users = &o->instead_of,
                  .n_from_users = *o->instead_of != '\0',
                  .number = n > 1 ? (int32_t)n : 0,
                  .text = event == WF_COVER_REQUESTED ? o->reason : "",
                  .other_starts_at = o->in_return ? o->in_return->starts_at : NULL,
                  .other_ends_at = o->in_return ? o->in_return->ends_at : NULL}};
}

// One request can span many shifts, such as a week of day shifts. Returns their number.
static size_t count_shifts(struct wf_op *op, Wf__Override *const *list, size_t n,
                           Wf__MessageFacts *facts)
{
    const Wf__Override *o = list[0];
    Wf__ShiftSeries *all = NULL, *back = NULL;

    for (size_t i = 0; i < n; i++)
        all = wf_shift_series(&op->s->db, op->arena, all, list[i]->schedule, o->instead_of,
                              WF_PERIOD_OF(list[i]));
    if (o->in_return)
        back = wf_shift_series(&op->s->db, op->arena, NULL, o->schedule, o->user,
                               WF_PERIOD_OF(o->in_return));
    facts->other_shifts = back && back->count > 1 ? back : NULL;
    if (all && all->count > 1)
        wf_facts_set_shifts(facts, all);
    return all && all->count > 1 ? (size_t)all->count : n;
}

// What follows a new request or a refusal, in each of its schedules.
static void follow_up(struct wf_op *op, int event, Wf__Override *const *list, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const Wf__Schedule *s = next_schedule(op, list, i);
        if (s && event == WF_COVER_REQUESTED)
            wf_due_by(op, WF_DUE_COVER_REMINDER, s->name, op->time);
        else if (s && event == WF_COVER_DECLINED)
            wf_cover_declined(op, s, list, n);
    }
}

// The asker is told also of a change set, of a deleted schedule, and of a change of their own.
static void notify_closed(struct wf_op *op, enum wf_cover_event event, Wf__Override *const *list,
                          size_t n)
{
    struct context c = {
        .op = op, .title = list[0]->schedule, .zone_name = "UTC", .zone.n = 1, .linked = ""};
    struct wf_notice notice = cover_notice(event, list[0], n);

    (void)open_context(op, list[0]->schedule, &c);
    notice.facts.number = event == WF_COVER_ASKED_OTHERS;
    notice.text = wf_arena_printf(op->arena, "Watchfire closed your request %s",
                                  describe_period(&c, list, n, &notice.facts));
    if (!op->dry)
        wf_notices_tell_of_shifts(op, list[0]->instead_of, c.linked, &notice);
}

// A request to everyone, and from schema 10 its cancellation, go to everyone in its schedules.
static void notify_asked(const struct context *c, int event, Wf__Override *const *list, size_t n,
                         const struct wf_notice *notice)
{
    bool to_everyone =
        !*list[0]->user && (event == WF_COVER_REQUESTED ||
                            (event == WF_COVER_CANCELLED && wf_has_schema(c->op, WF_SCHEMA_10)));

    for (size_t i = 0; i < n; i++) {
        const Wf__Schedule *s = to_everyone ? next_schedule(c->op, list, i) : NULL;
        if (s)
            notify_everyone(c, s, notice);
        notify(c, list[i]->user, notice);
    }
}

void wf_notify_cover(struct wf_op *op, int event, Wf__Override *const *list, size_t n)
{
    const Wf__Override *o = list[0];
    struct context c;

    if (event >= WF_COVER_NOT_NEEDED) {
        notify_closed(op, event, list, n);
        return;
    }
    bool is_override =
        !o->offered && event != WF_COVER_ACCEPTED && event != WF_COVER_SWAP_CANCELLED;
    if (is_override && wf_has_schema(op, WF_SCHEMA_10))
        return; // shift_news.h tells whoever gains or loses time
    if (!open_context(op, o->schedule, &c))
        return;
    if (is_override && c.schedule->notices && wf_timestamp_ms(o->starts_at) <= op->time)
        return; // the handoff notification says it
    g_autoptr(GHashTable) notified = g_hash_table_new(g_str_hash, g_str_equal);
    struct wf_notice notice = cover_notice(event, list[0], n);
    bool on_behalf = event == WF_COVER_REQUESTED && !wf_is(op, o->instead_of);
    const char *period = describe_period(&c, list, n, &notice.facts);
    bool counts = event == WF_COVER_REQUESTED && wf_has_schema(op, WF_SCHEMA_7);
    const char *text = wf_arena_printf(
        op->arena, "%s %s %s", on_behalf ? wf_display_name(op, o->instead_of) : op->display,
        describe(op, event, o, counts ? count_shifts(op, list, n, &notice.facts) : n), period);
    c.notified = notified;
    if (on_behalf) {
        is_first(&c, o->instead_of); // the request is not sent to the person who needs the cover
        notice.facts.user = o->instead_of;
    } else {
        wf_facts_set_caller(op, &notice.facts);
    }
    if (o->in_return && (event == WF_COVER_REQUESTED || event == WF_COVER_ACCEPTED))
        text = wf_arena_printf(op->arena, "%s In return, %s take %s to %s.", text,
                               event == WF_COVER_ACCEPTED ? "you" : "they",
                               local_time(&c, o->in_return->starts_at),
                               local_time(&c, o->in_return->ends_at));
    if (event == WF_COVER_DECLINED)
        text = wf_arena_printf(op->arena, "%s The shift is still yours.", text);
    if (event == WF_COVER_REQUESTED)
        text = wf_arena_printf(op->arena, "%s %s%s%s", text, wf_cover_request_sentence(op, o, n),
                               *o->reason ? " Reason: " : "", o->reason);
    notice.text = text;
    notify_asked(&c, event, list, n, &notice);
    notify(&c, o->instead_of, &notice);
    if (wf_has_schema(op, WF_SCHEMA_7))
        follow_up(op, event, list, n);
}

void wf_notify_time_off_conflict(struct wf_op *op, const Wf__Override *shifts, bool requested)
{
    struct context c;

    if (!open_context(op, shifts->schedule, &c))
        return;
    const char *text = wf_arena_printf(
        op->arena, "Watchfire found shifts during your time off in %s, %s to %s (%s). %s", c.title,
        local_time(&c, shifts->starts_at), local_time(&c, shifts->ends_at), c.zone_name,
        requested ? "It has requested cover. You stay on call until someone accepts."
                  : "The schedule has too many overrides, so request cover yourself.");
    notify(&c, shifts->instead_of,
           WF_NOTICE(TIME_OFF_CONFLICT, text, .id = shifts->schedule, .number = requested,
                     .starts_at = shifts->starts_at, .ends_at = shifts->ends_at));
}

void wf_notify_shift_changes(struct wf_op *op, const Wf__ShiftReport *report)
{
    for (size_t s = 0; s < report->n_schedules; s++) {
        const Wf__ScheduleImpact *impact = report->schedules[s];
        struct context c;
        if (!open_context(op, impact->schedule, &c))
            continue;
        for (size_t i = 0; i < impact->n_users; i++) {
            const Wf__UserImpact *u = impact->users[i];
            struct wf_notice notice = {
                .kind = !u->lost     ? WF__NOTICE_KIND__SHIFTS_GAINED
                        : !u->gained ? WF__NOTICE_KIND__SHIFTS_LOST
                                     : WF__NOTICE_KIND__SHIFTS_CHANGED,
                .facts = {.id = impact->schedule, .starts_at = u->first_change_at}};
            notice.text = wf_arena_printf(op->arena, "%s %s in %s, starting %s (%s).", op->display,
                                          !u->lost     ? "gave you new shifts"
                                          : !u->gained ? "removed shifts of yours"
                                                       : "changed your shifts",
                                          c.title, local_time(&c, u->first_change_at), c.zone_name);
            wf_facts_set_caller(op, &notice.facts);
            notify(&c, u->user, &notice);
        }
    }
}
