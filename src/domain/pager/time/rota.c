// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/rota.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/result.h"
#include "domain/pager/time/hours.h"
#include "proto/time.h"

static const int64_t MINUTE = 60000, HOUR = 3600000, DAY = 24 * 3600000;

enum { WEEK_DAYS = 7, ALL_DAYS = (1 << WEEK_DAYS) - 1 };

// Bit 0 is Monday. An invalid day sets all bits.
static unsigned skipped_days(const Wf__Layer *layer)
{
    unsigned days = 0;

    for (size_t i = 0; i < layer->n_skip_days; i++) {
        Wf__Weekday day = layer->skip_days[i];
        days |=
            day >= WF__WEEKDAY__MONDAY && day <= WF__WEEKDAY__SUNDAY ? 1u << (day - 1) : ALL_DAYS;
    }
    return days;
}

const char *wf_rota_fault(const Wf__Layer *layer, const char **field)
{
    int64_t ms;

    *field = "first_handover";
    if (wf_local_parse(layer->first_handover, &ms) != WF_OK)
        return "is no local time: write it like \"2026-12-07T09:00\"";
    *field = "unit";
    if (layer->unit < WF__TURN_UNIT__HOUR || layer->unit > WF__TURN_UNIT__MONTH)
        return "must be HOUR, DAY, WEEK or MONTH";
    *field = "skip_days";
    if (layer->n_skip_days > 0 && layer->unit != WF__TURN_UNIT__DAY)
        return "is only for shifts that are counted in days: limit other layers with hours";
    if (layer->n_skip_days >= WEEK_DAYS || skipped_days(layer) == ALL_DAYS)
        return "must be at most six days from MONDAY to SUNDAY";
    *field = "ends_at";
    if (layer->ends_at && wf_timestamp_ms(layer->ends_at) <= wf_timestamp_ms(layer->starts_at))
        return "must be later than the layer's start";
    *field = "hours";
    return wf_hours_fault(layer->hours, layer->n_hours);
}

bool wf_rota_has_people(const Wf__Layer *layer)
{
    for (size_t i = 0; i < layer->n_users; i++)
        if (*layer->users[i])
            return true;
    return false;
}

// --- hand-overs ---------------------------------------------------------------------------------

// Years and months as one number.
static int64_t month_of(wf_local_ms t, int *day)
{
    char text[WF_RFC3339_SIZE];
    int year, month;

    int n = sscanf(wf_rfc3339(t, text), "%4d-%2d-%2d", &year, &month, day);
    WF_ASSERT(n == 3);
    return 12 * (int64_t)year + month - 1;
}

static wf_local_ms months_later(wf_local_ms t, int64_t months)
{
    char text[64];
    wf_local_ms out;
    int day;

    months += month_of(t, &day);
    do // the 31st of a shorter month is its last day
        snprintf(text, sizeof text, "%04d-%02d-%02dT00:00", (int)(months / 12),
                 (int)(months % 12 + 1), day);
    while (wf_local_parse(text, &out) != WF_OK && --day > 0);
    return out + ((t % DAY) + DAY) % DAY;
}

struct turns {
    const struct wf_zone *zone;
    wf_local_ms first;
    int64_t months, ms; // one of them is the length of a turn, the other one 0
    unsigned skipped;   // skipped_days(); these days do not count for the length
};

static struct turns turns_of(const Wf__Layer *layer, const struct wf_zone *zone)
{
    static const int64_t unit[] = {0, HOUR, DAY, 7 * DAY, 0};
    int64_t length = layer->length > 0 ? layer->length : 1;
    struct turns t = {
        .zone = zone, .ms = length * unit[layer->unit], .skipped = skipped_days(layer)};

    int rc = wf_local_parse(layer->first_handover, &t.first);
    WF_ASSERT(rc == WF_OK);
    t.months = t.ms == 0 ? length : 0;
    return t;
}

static bool is_skipped(const struct turns *t, wf_local_ms at)
{
    enum { THURSDAY = 3 }; // 1 January 1970
    int64_t day = at / DAY - (at % DAY < 0);

    return t->skipped >> (day % WEEK_DAYS + WEEK_DAYS + THURSDAY) % WEEK_DAYS & 1;
}

static int64_t counted_days(const struct turns *t)
{
    return WEEK_DAYS - __builtin_popcount(t->skipped);
}

// The handoff time on the day that counts and has n such days before it, since the first handoff.
static wf_local_ms counted_day(const struct turns *t, int64_t n)
{
    wf_local_ms at = t->first + n / counted_days(t) * WEEK_DAYS * DAY;

    for (n %= counted_days(t); is_skipped(t, at) || n-- > 0;)
        at += DAY;
    return at;
}

// When turn k begins.
static wf_unix_ms handover(const struct turns *t, int64_t k)
{
    return wf_zone_when(t->zone, t->months > 0 ? months_later(t->first, k * t->months)
                                 : t->skipped  ? counted_day(t, k * t->ms / DAY)
                                               : t->first + k * t->ms);
}

// Which turn it is at that time; less than 0: there was none yet.
static int64_t turn_at(const struct turns *t, wf_unix_ms at)
{
    wf_local_ms local = wf_zone_shows(t->zone, at) + DAY; // clocks were never set back by more
    int day;

    if (local < t->first)
        return -1;
    int64_t k = t->months > 0 ? (month_of(local, &day) - month_of(t->first, &day)) / t->months
                              : (local - t->first) / t->ms;
    if (t->skipped) // at most a week too late
        k = ((local - t->first) / (WEEK_DAYS * DAY) + 1) * counted_days(t) * DAY / t->ms;
    while (k >= 0 && handover(t, k) > at)
        k--;
    return k;
}

static size_t user_of(const Wf__Layer *layer, int64_t turn)
{
    return (size_t)((turn + layer->moved) % (int64_t)layer->n_users);
}

static wf_people who_has(const Wf__Layer *layer, int64_t turn)
{
    return turn < 0 || !*layer->users[user_of(layer, turn)] ? 0 : WF_PERSON(user_of(layer, turn));
}

// --- hours --------------------------------------------------------------------------------------

static void write_hours(const Wf__Hours *h, const struct wf_zone *zone, wf_unix_ms from,
                        wf_unix_ms until, struct wf_timeline *out)
{
    int64_t starts, ends;
    int64_t day = wf_zone_shows(zone, from) / DAY - 2, last = wf_zone_shows(zone, until) / DAY + 1;

    wf_hour_parse(h->starts, &starts);
    wf_hour_parse(h->ends, &ends);
    if (ends <= starts)
        ends += DAY;
    wf_timeline_set(out, from, 0);
    for (; day <= last; day++) {
        wf_unix_ms a = wf_zone_when(zone, day * DAY + starts),
                   b = wf_zone_when(zone, day * DAY + ends);
        if (!wf_hours_on_day(h, day) || b <= from || a >= until || a == b)
            continue;
        wf_timeline_set(out, a > from ? a : from, WF_PERSON(0));
        if (b < until)
            wf_timeline_set(out, b, 0);
    }
}

// Leave of *t what is within the layer's hours.
static void limit(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms from,
                  wf_unix_ms until, struct wf_timeline *t)
{
    struct wf_timeline all = {0}, within = {0};

    for (size_t i = 0; i < layer->n_hours; i++) {
        struct wf_timeline hours = {0}, joined = {0};
        write_hours(layer->hours[i], zone, from, until, &hours);
        wf_timeline_stack(&joined, &all, &hours, WF_JOINS);
        wf_timeline_free(&hours);
        wf_timeline_free(&all);
        all = joined;
    }
    wf_timeline_stack(&within, t, &all, WF_WITHIN);
    wf_timeline_free(&all);
    wf_timeline_free(t);
    *t = within;
}

// Takes the skipped days out of *t. Each begins at the handoff time.
static void limit_to_counted_days(const struct turns *turns, wf_unix_ms from, wf_unix_ms until,
                                  struct wf_timeline *t)
{
    wf_local_ms day =
        turns->first + ((wf_zone_shows(turns->zone, from) - turns->first) / DAY - 2) * DAY;
    struct wf_timeline days = {0}, within = {0};

    for (wf_unix_ms at; (at = wf_zone_when(turns->zone, day)) < until; day += DAY)
        wf_timeline_set(&days, at > from ? at : from, is_skipped(turns, day) ? 0 : WF_PERSON(0));
    wf_timeline_stack(&within, t, &days, WF_WITHIN);
    wf_timeline_free(&days);
    wf_timeline_free(t);
    *t = within;
}

// Leaves of *t what is between the layer's start and end.
static void limit_to_period(const Wf__Layer *layer, wf_unix_ms from, wf_unix_ms until,
                            struct wf_timeline *t)
{
    wf_unix_ms starts = wf_timestamp_ms(layer->starts_at) / MINUTE * MINUTE;
    wf_unix_ms ends = layer->ends_at ? wf_timestamp_ms(layer->ends_at) / MINUTE * MINUTE : until;
    struct wf_timeline period = {0}, within = {0};

    starts = starts > from ? starts : from;
    wf_timeline_set(&period, from, 0);
    if (starts < ends && starts < until) {
        wf_timeline_set(&period, starts, WF_PERSON(0));
        if (ends < until)
            wf_timeline_set(&period, ends, 0);
    }
    wf_timeline_stack(&within, t, &period, WF_WITHIN);
    wf_timeline_free(&period);
    wf_timeline_free(t);
    *t = within;
}

// --- turns --------------------------------------------------------------------------------------

void wf_rota_turns(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms from,
                   wf_unix_ms until, struct wf_timeline *out)
{
    struct turns t = turns_of(layer, zone);
    int64_t k = turn_at(&t, from);
    wf_unix_ms at;

    WF_ASSERT(out->n == 0 && layer->n_users > 0 && layer->n_users <= WF_PEOPLE_MAX);
    wf_timeline_set(out, from, who_has(layer, k));
    while ((at = handover(&t, ++k)) < until)
        wf_timeline_set(out, at, who_has(layer, k));
    if (t.skipped)
        limit_to_counted_days(&t, from, until, out);
    if (layer->n_hours > 0)
        limit(layer, zone, from, until, out);
    if (layer->starts_at || layer->ends_at)
        limit_to_period(layer, from, until, out);
}

void wf_rota_days(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms from,
                  wf_unix_ms until, struct wf_timeline *out)
{
    struct turns t = turns_of(layer, zone);
    struct wf_timeline begun = {0}, counted = {0};
    wf_unix_ms first = wf_zone_when(zone, t.first);

    wf_timeline_set(&begun, first > from ? first : from, WF_ROTA_SKIPS);
    wf_timeline_set(&counted, first > from ? first : from, WF_ROTA_WORKS);
    limit_to_counted_days(&t, from, until, &counted);
    wf_timeline_stack(out, &begun, &counted, WF_REPLACES);
    wf_timeline_free(&begun);
    wf_timeline_free(&counted);
    limit_to_period(layer, from, until, out);
}

const char *wf_rota_turn(const Wf__Layer *layer, const struct wf_zone *zone, wf_unix_ms at,
                         wf_unix_ms *ends)
{
    struct turns t = turns_of(layer, zone);
    int64_t turn = turn_at(&t, at);

    *ends = handover(&t, turn + 1);
    return turn < 0 ? "" : layer->users[user_of(layer, turn)];
}

// Returns the place in after's list that stands for that one in before's; -1: none.
static int64_t same_place(const Wf__Layer *before, size_t place, const Wf__Layer *after)
{
    size_t n = after->n_users, most = 0;
    int64_t best = -1;

    for (size_t at = place; at < place + n; at++) {
        size_t same = 0;
        while (same < n && strcmp(after->users[(at + same) % n],
                                  before->users[(place + same) % before->n_users]) == 0)
            same++;
        if (same > most) {
            most = same;
            best = (int64_t)(at % n);
        }
    }
    return best;
}

static bool same_users(const Wf__Layer *a, const Wf__Layer *b)
{
    bool same = a->n_users == b->n_users;

    for (size_t i = 0; same && i < a->n_users; i++)
        same = strcmp(a->users[i], b->users[i]) == 0;
    return same;
}

// For a rotation whose turns are not months. The time may be before the first handoff.
static bool is_handoff(const struct turns *t, wf_local_ms at)
{
    if (!t->skipped)
        return (at - t->first) % t->ms == 0;
    wf_local_ms from = at < t->first ? at : t->first, until = at < t->first ? t->first : at;
    int64_t weeks = (until - from) / (WEEK_DAYS * DAY), days = weeks * counted_days(t);
    for (from += weeks * WEEK_DAYS * DAY; from < until; from += DAY)
        days += !is_skipped(t, from);
    return from == until && days % (t->ms / DAY) == 0;
}

// True if a new first handoff restarts the rotation, false if it only moves the handoffs.
static bool restarts(const struct turns *was, wf_local_ms first, bool users_change)
{
    int day;

    if (first == was->first)
        return false;
    if (was->months == 0)
        return is_handoff(was, first) || (users_change && llabs(first - was->first) >= was->ms);
    int64_t months = month_of(first, &day);
    months -= month_of(was->first, &day);
    return (months % was->months == 0 && months_later(was->first, months) == first) ||
           (users_change && llabs(first - was->first) >= was->months * 28 * DAY);
}

bool wf_rota_restarts(const Wf__Layer *before, const Wf__Layer *after)
{
    struct turns was = turns_of(before, NULL);

    return restarts(&was, turns_of(after, NULL).first, !same_users(before, after));
}

void wf_rota_rebase(struct wf_arena *a, Wf__Layer *layer, wf_local_ms at)
{
    struct turns t = turns_of(layer, NULL);
    char text[WF_RFC3339_SIZE];

    if (t.ms == 0 || t.skipped)
        return;
    int64_t n = (int64_t)layer->n_users, k = (at - t.first) / t.ms - ((at - t.first) % t.ms < 0);
    const char **users = wf_arena_calloc(a, layer->n_users, sizeof *users);
    for (int64_t i = 0; i < n; i++)
        users[i] = layer->users[user_of(layer, k % n + n + i)];
    layer->users = users;
    layer->moved = 0;
    layer->first_handover =
        wf_arena_copy(a, wf_rfc3339(t.first + k * t.ms, text), strlen("2026-12-07T09:00"));
}

uint32_t wf_rota_moved(const Wf__Layer *before, const struct wf_zone *zone_before,
                       const Wf__Layer *after, const struct wf_zone *zone, wf_unix_ms now)
{
    struct turns was = turns_of(before, zone_before), is = turns_of(after, zone);
    int64_t old = turn_at(&was, now), turn = turn_at(&is, now), n = (int64_t)after->n_users;

    if (old < 0 || turn < 0 || wf_rota_restarts(before, after))
        return 0;
    for (size_t i = 0; i < before->n_users; i++) {
        int64_t at = same_place(before, user_of(before, old + (int64_t)i), after);
        if (at >= 0)
            return (uint32_t)((at - turn % n + n) % n);
    }
    return 0;
}
