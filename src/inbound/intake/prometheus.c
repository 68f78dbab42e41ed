// SPDX-License-Identifier: Apache-2.0
// POST /api/v2/alerts, as Prometheus sends it to an Alertmanager.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/intake.h"
#include "inbound/intake/reading.h"

// Alertmanager's resolve_timeout; and how far the clock of a sender that says "now" may be ahead.
enum { LEASE_MS = 300000, AHEAD_MS = 1000 };

static int by_name(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static uint64_t fnv(uint64_t sum, const char *s)
{
    do
        sum = (sum ^ (*s ? (uint8_t)*s : 0xff)) * UINT64_C(1099511628211);
    while (*s++);
    return sum;
}

// Alertmanager's own, so that its webhook means the same alert.
static const char *fingerprint(struct wf_intake *in, json_t *labels)
{
    const char **names = wf_arena_calloc(in->arena, json_object_size(labels), sizeof *names);
    uint64_t sum = UINT64_C(14695981039346656037);
    size_t n = 0;
    for (void *i = json_object_iter(labels); i; i = json_object_iter_next(labels, i))
        names[n++] = json_object_iter_key(i);
    qsort(names, n, sizeof *names, by_name);
    for (size_t i = 0; i < n; i++) {
        const char *value = wf_intake_member(in, labels, names[i]);
        sum = *value ? fnv(fnv(sum, names[i]), value) : sum;
    }
    return wf_arena_printf(in->arena, "%016" PRIx64, sum);
}

// Returns the alert's place, or the one that it may take.
static struct wf_past_end *place_of(struct wf_past_ends *p, uint64_t sum)
{
    enum { WAYS = 8, SETS = sizeof p->all / sizeof *p->all / WAYS };
    struct wf_past_end *set = &p->all[sum % SETS * WAYS], *oldest = set;
    for (struct wf_past_end *e = set; e < set + WAYS; e++) {
        if (e->alert == (uint32_t)(sum >> 32))
            return e;
        oldest = e->latest < oldest->latest ? e : oldest;
    }
    return oldest;
}

// The end of a resolved alert stands still, and that of a firing one rises with each repeat. So one that has
// passed and goes on rising says that a clock is wrong. One rise may be the second Prometheus of a pair.
static bool still_fires(struct wf_intake *in, const json_t *alert, const char *key, wf_unix_ms ends)
{
    const char *starts = wf_intake_member(in, alert, "startsAt");
    uint64_t sum = fnv(fnv(UINT64_C(14695981039346656037), key), starts);
    if (!in->past_ends || !*starts)
        return false;
    struct wf_past_end *e = place_of(in->past_ends, sum);
    if (e->alert != (uint32_t)(sum >> 32))
        *e = (struct wf_past_end){(uint32_t)(sum >> 32), 0, ends};
    if (ends > e->latest && ends < in->now - AHEAD_MS) { // a script may say "now" each time
        e->rises += e->rises < 2;
        e->latest = ends;
    }
    return e->rises == 2 && ends == e->latest;
}

static int alerts_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    bool single = json_object_get(root, "labels") != NULL;
    if (!json_is_array(root) && !single)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body must be a list of alerts");
    if (json_array_size(root) > WF_ALERTS_OPEN_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "the list has more than %d alerts", WF_ALERTS_OPEN_MAX);
    for (size_t i = 0; i < json_array_size(root) + single; i++) {
        json_t *alert = single ? root : json_array_get(root, i);
        json_t *labels = json_object_get(alert, "labels");
        wf_unix_ms ends;
        bool unusual = json_string_length(labels) > 0 || json_array_size(labels) > 0;
        if (!unusual && json_object_size(labels) == 0) // something must tell such alerts apart
            labels = json_object_get(alert, "annotations");
        if (!unusual && json_object_size(labels) == 0 &&
            json_array_size(root) <= 1) // else the others count
            return wf_fail(err, WF_INVALID_ARGUMENT, "alert %zu needs 'labels'", i);
        wf_unix_ms latest = in->now + in->doubt_ms;
        bool given =
            wf_rfc3339_parse(wf_intake_member(in, alert, "endsAt"), &ends) == WF_OK && ends > 0;
        if (!given)
            ends = latest + LEASE_MS;
        bool passed = ends <= latest + AHEAD_MS, doubt = passed && ends > in->now + AHEAD_MS;
        int64_t seconds = doubt ? LEASE_MS / 1000 : passed ? 0 : (ends - latest + 999) / 1000;
        const char *key =
            json_object_size(labels) > 0
                ? fingerprint(in, labels)
                : wf_intake_key(in, wf_intake_dump(in->arena, unusual ? labels : alert));
        if (seconds == 0 && still_fires(in, alert, key, ends)) {
            seconds = LEASE_MS / 1000;
            in->skewed = true;
        }
        wf_intake_alert(in, alert, key, seconds == 0);
        in->items[i]->from_prometheus = seconds > 0;
        in->items[i]->may_be_over = doubt;
        in->items[i]->ends_ms = in->doubt_ms > 0 && given ? ends : 0;
        in->items[i]->lease_seconds =
            (uint32_t)(seconds < WF_LEASE_MAX_S ? seconds : WF_LEASE_MAX_S);
    }
    in->repeats = true;
    return WF_OK;
}

static int read_alerts(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, NULL, err);
    in->alerting = rc == WF_OK;
    return rc == WF_OK ? wf_intake_alert_body(in, WF_HOOK_MEMORY_MAX, alerts_of, err) : rc;
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    (void)key;
    if (!err)
        return 200;
    wf_intake_quote(out, "", err->msg, "\n");
    return wf_intake_status(err, (struct wf_intake_statuses){400, 400, 503});
}

const struct wf_protocol wf_prometheus_alerts = {read_alerts, answer, "application/json", NULL};
