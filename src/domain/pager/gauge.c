// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/gauge.h"

#include <stdlib.h>
#include <string.h>

#include "proto/arena.h"
#include "proto/time.h"

bool wf_gauge_parse(const char *text, int64_t *out)
{
    enum { DIGITS = 12 };
    const char *p = text + (*text == '-');
    size_t whole = strspn(p, "0123456789");

    if (whole == 0 || whole > DIGITS)
        return false;
    int64_t n = strtoll(p, NULL, 10) * WF_GAUGE_ONE;
    p += whole + (p[whole] == '.');
    for (int64_t place = WF_GAUGE_ONE / 10; *p >= '0' && *p <= '9'; place /= 10)
        n += (*p++ - '0') * place;
    *out = *text == '-' ? -n : n;
    return !*p;
}

static const char *text_of(struct wf_arena *a, int64_t n)
{
    char *s = wf_arena_printf(a, "%s%lld.%06lld", n < 0 ? "-" : "", llabs(n / WF_GAUGE_ONE),
                              llabs(n % WF_GAUGE_ONE));
    size_t end = strlen(s);

    while (s[end - 1] == '0')
        end--;
    s[end - (s[end - 1] == '.')] = '\0';
    return s;
}

// Returns "below 99", or NULL if the value is within both.
static const char *beyond(struct wf_arena *a, int64_t value, const char *low, const char *high)
{
    int64_t n;

    if (wf_gauge_parse(low, &n) && value < n)
        return wf_arena_printf(a, "below %s", low);
    return wf_gauge_parse(high, &n) && value > n ? wf_arena_printf(a, "above %s", high) : NULL;
}

int64_t wf_gauge_fresh_ms(const Wf__Vital *v)
{
    return v->fresh_for ? wf_duration_ms(v->fresh_for) : WF_GAUGE_FRESH_S * 1000;
}

// A probe without results hides no trouble that the others show.
static Wf__VitalLevel judge(struct wf_arena *a, const struct wf_gauge *g, wf_unix_ms now,
                            const char **why)
{
    const Wf__Vital *v = g->vital;
    int64_t fresh_ms = wf_gauge_fresh_ms(v);
    bool fresh = g->known && (!g->pushed_at ||
                              (g->pushed_at >= now - fresh_ms && g->pushed_at <= now + fresh_ms));

    if (fresh && (*why = beyond(a, g->value, v->bad_below, v->bad_above)))
        return WF__VITAL_LEVEL__BAD;
    if (fresh && (*why = beyond(a, g->value, v->warn_below, v->warn_above)))
        return WF__VITAL_LEVEL__WARNING;
    *why = g->lacking ? wf_arena_printf(a, "too few results of probe %s", g->lacking)
           : fresh    ? ""
           : g->known ? "stale"
                      : "nothing was pushed";
    return **why ? WF__VITAL_LEVEL__UNKNOWN : WF__VITAL_LEVEL__GOOD;
}

Wf__VitalReading *wf_gauge_read(struct wf_arena *a, const struct wf_gauge *g, wf_unix_ms now)
{
    Wf__VitalReading *r = (void *)wf_arena_message(a, &wf__vital_reading__descriptor);
    const Wf__Vital *v = g->vital;

    r->name = v->name;
    r->display_name = *v->display_name ? v->display_name : v->name;
    r->level = judge(a, g, now, &r->why);
    if (!g->known)
        return r;
    r->value = text_of(a, g->value);
    r->unit = v->source == WF__VITAL_SOURCE__AVAILABILITY ? "%"
              : v->source == WF__VITAL_SOURCE__LATENCY    ? "ms"
                                                          : v->unit;
    r->pushed_at = g->pushed_at ? wf_arena_time(a, g->pushed_at) : NULL;
    return r;
}

void wf_gauge_history_put(struct wf_gauge_history *h, wf_unix_ms at, int64_t value)
{
    int64_t minute = at / WF_GAUGE_MINUTE_MS;

    if (minute <= 0)
        return;
    h->minute[minute % WF_GAUGE_MINUTES] = minute;
    h->value[minute % WF_GAUGE_MINUTES] = value;
}

void wf_gauge_history_show(struct wf_arena *a, const struct wf_gauge_history *h, wf_unix_ms now,
                           Wf__VitalReading *r)
{
    int64_t minute = now / WF_GAUGE_MINUTE_MS - WF_GAUGE_MINUTES + 1;

    r->last_hour = wf_arena_calloc(a, WF_GAUGE_MINUTES, sizeof *r->last_hour);
    r->n_last_hour = 0;
    for (size_t i = 0; i < WF_GAUGE_MINUTES; i++, minute++) {
        bool known = minute > 0 && h->minute[minute % WF_GAUGE_MINUTES] == minute;
        r->last_hour[i] = known ? text_of(a, h->value[minute % WF_GAUGE_MINUTES]) : "";
        if (known)
            r->n_last_hour = WF_GAUGE_MINUTES;
    }
}
