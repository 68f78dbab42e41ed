// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/alertmanager.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/api.h"
#include "net/http/url.h"
#include "inbound/intake/reading.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/matcher_syntax.h"
#include "domain/pager/match/pattern.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"
#include "proto/time.h"

#define SERVICE "watchfire_service"
static const wf_unix_ms NEVER = 253370764800000; // 9999-01-01

// --- reading ---

static int read_matcher(struct wf_intake *in, const json_t *j, Wf__Silence *s, struct wf_err *err)
{
    static const char *const signs[2][2] = {{"=", "=~"}, {"!=", "!~"}};
    const char *name = wf_intake_member(in, j, "name"), *value = wf_intake_member(in, j, "value");
    const char *sign = signs[json_is_false(json_object_get(j, "isEqual"))]
                            [json_is_true(json_object_get(j, "isRegex"))];
    char *quoted = wf_arena_calloc(in->arena, strlen(value) + 1, 2);
    if (strpbrk(name, "=!~"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "a matcher's 'name' has =, ! or ~");
    if (strcmp(name, SERVICE) == 0) {
        if (sign[1] || *s->service || !*value)
            return wf_fail(err, WF_INVALID_ARGUMENT, SERVICE " must equal one service");
        s->service = wf_arena_text(in->arena, value);
        return WF_OK;
    }
    for (char *p = quoted; *value; value++) {
        if (strchr("\\\"\n", *value))
            *p++ = '\\';
        *p++ = *value == '\n' ? 'n' : *value;
    }
    s->matchers[s->n_matchers++] = wf_arena_printf(in->arena, "%s%s\"%s\"", name, sign, quoted);
    return WF_OK;
}

static int silence_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    const json_t *matchers = json_object_get(root, "matchers");
    Wf__Silence *s = in->ctx;
    wf_unix_ms starts, ends;
    int rc = WF_OK;
    if (wf_rfc3339_parse(wf_intake_member(in, root, "startsAt"), &starts) != WF_OK ||
        wf_rfc3339_parse(wf_intake_member(in, root, "endsAt"), &ends) != WF_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'startsAt' and 'endsAt' must be times");
    s->name = wf_arena_text(in->arena, wf_intake_member(in, root, "id"));
    s->comment = wf_arena_cut(in->arena, wf_intake_member(in, root, "comment"), WF_SUMMARY_MAX);
    s->starts_at = starts > 0 ? wf_arena_time(in->arena, starts) : NULL;
    s->ends_at = ends < NEVER ? wf_arena_time(in->arena, ends) : NULL;
    s->matchers = wf_arena_calloc(in->arena, json_array_size(matchers), sizeof *s->matchers);
    for (size_t i = 0; i < json_array_size(matchers) && rc == WF_OK; i++)
        rc = read_matcher(in, json_array_get(matchers, i), s, err);
    return rc;
}

int wf_am_read_silence(struct wf_arena *a, struct wf_bytes body, Wf__Silence *out,
                       struct wf_err *err)
{
    struct wf_intake in = {.arena = a, .body = body, .ctx = out};
    wf__silence__init(out);
    return wf_intake_json(&in, WF_JSON_MEMORY_MAX, silence_of, err);
}

// --- filters ---

// One filter may list several matchers. Returns the problem, or NULL.
static const char *add_filter(struct wf_arena *a, struct wf_am_filter *f, const char *text)
{
    const char **list = &text;
    size_t n = 1;
    const char *fault = wf_matchers_normalize(a, &list, &n);
    if (!fault && f->n + n > WF_MATCHERS_MAX)
        return wf_arena_printf(a, "there are more than %d matchers", WF_MATCHERS_MAX);
    for (size_t i = 0; !fault && i < n; i++)
        fault = wf_matcher_fault(f->matchers[f->n++] = list[i]);
    return fault;
}

int wf_am_read_filter(struct wf_arena *a, const char *query, struct wf_am_filter *f,
                      struct wf_err *err)
{
    char *rest = wf_arena_text(a, query), *part, *matcher, *receiver;
    const char *fault = NULL;
    size_t len;
    *f = (struct wf_am_filter){
        .active = true, .silenced = true, .inhibited = true, .steps = 8 * WF_SILENCE_STEPS};
    while (!fault && (part = strsep(&rest, "&"))) {
        if (wf_url_param(part, "filter", a, &matcher, &len, err) != WF_OK ||
            wf_url_param(part, "receiver", a, &receiver, &len, err) != WF_OK)
            return WF_INVALID_ARGUMENT;
        f->active = f->active && strcmp(part, "active=false") != 0;
        f->silenced = f->silenced && strcmp(part, "silenced=false") != 0;
        f->inhibited = f->inhibited && strcmp(part, "inhibited=false") != 0;
        if (matcher)
            fault = add_filter(a, f, wf_text_of_bytes(a, matcher, len));
        else if (receiver && *receiver)
            fault = wf_pattern_fault(f->receiver = receiver);
    }
    return fault ? wf_fail(err, WF_INVALID_ARGUMENT, "a filter cannot be read: %s", fault) : WF_OK;
}

// An alert of a group is active: somebody is paged for it.
static bool is_silenced(const Wf__Hold *h)
{
    return h && !*h->alert_id;
}

static bool is_inhibited(const Wf__Hold *h)
{
    return h && h->kind == WF__HOLD_KIND__DEPENDENCY;
}

bool wf_am_wants_alert(struct wf_am_filter *f, const Wf__Alert *a)
{
    return *a->service && f->steps >= 0 &&
           (is_silenced(a->hold)    ? f->silenced
            : is_inhibited(a->hold) ? f->inhibited
                                    : f->active) &&
           (!f->receiver || wf_pattern_matches(f->receiver, a->service, &f->steps)) &&
           wf_matchers_match(f->matchers, f->n, a->service, a->signal, &f->steps);
}

// As in Alertmanager, a silence must have each of the filter's matchers.
bool wf_am_wants_silence(struct wf_am_filter *f, const Wf__Silence *s)
{
    struct wf_matcher w, m;
    bool has = f->steps >= 0;
    for (size_t i = 0; has && i < f->n && !wf_matcher_read(f->matchers[i], &w); i++) {
        has = !w.negated && strcmp(w.name, SERVICE) == 0 && strcmp(w.value, s->service) == 0;
        for (size_t k = 0; !has && k < s->n_matchers; k++) {
            f->steps -= (int64_t)strlen(s->matchers[k]);
            has = !wf_matcher_read(s->matchers[k], &m) && m.negated == w.negated &&
                  m.pattern == w.pattern && strcmp(m.name, w.name) == 0 &&
                  strcmp(m.value, w.value) == 0;
        }
    }
    return has;
}

// --- writing ---

static void put_times(struct wf_buf *out, wf_unix_ms starts, wf_unix_ms ends, wf_unix_ms updated)
{
    char t[3][WF_RFC3339_SIZE];
    wf_buf_printf(out, "{\"startsAt\":\"%s\",\"endsAt\":\"%s\",\"updatedAt\":\"%s\"",
                  wf_rfc3339(starts, t[0]), wf_rfc3339(ends, t[1]), wf_rfc3339(updated, t[2]));
}

static void put_alert(struct wf_buf *out, const Wf__Alert *a, bool v1)
{
    const Wf__Signal current = wf_signal_current(a), *s = &current;
    const char *runbook = wf_text_or(s->runbook_url, s->runbook_text);
    put_times(out, wf_timestamp_ms(a->triggered_at), NEVER, wf_timestamp_ms(a->repeated_at));
    wf_intake_quote(out, ",\"fingerprint\":", a->id, "");
    wf_intake_quote(out, ",\"generatorURL\":", s->url, "");
    wf_intake_quote(out, v1 ? ",\"receivers\":[" : ",\"receivers\":[{\"name\":", a->service,
                    v1 ? "]" : "}]");
    wf_intake_quote(out, ",\"annotations\":{\"summary\":", s->summary, "");
    if (*s->details)
        wf_intake_quote(out, ",\"description\":", s->details, "");
    if (*runbook)
        wf_intake_quote(out, ",\"runbook_url\":", runbook, "");
    wf_buf_puts(out, "},\"labels\":{");
    for (size_t i = 0; i < s->n_labels; i++) {
        wf_intake_quote(out, i > 0 ? "," : "", s->labels[i]->name, ":");
        wf_intake_quote(out, "", s->labels[i]->value, "");
    }
    wf_buf_printf(out, "},\"status\":{\"state\":\"%s\",\"mutedBy\":[],\"silencedBy\":[",
                  is_silenced(a->hold) || is_inhibited(a->hold) ? "suppressed" : "active");
    if (a->hold && a->hold->kind == WF__HOLD_KIND__SILENCE)
        wf_intake_quote(out, "", a->hold->name, "");
    wf_buf_puts(out, "],\"inhibitedBy\":[");
    if (is_inhibited(a->hold))
        wf_intake_quote(out, "", a->hold->alert_id, "");
    wf_buf_puts(out, "]}}");
}

void wf_am_put_alert(struct wf_buf *out, const Wf__Alert *a)
{
    put_alert(out, a, false);
}

void wf_am_put_alert_v1(struct wf_buf *out, const Wf__Alert *a)
{
    put_alert(out, a, true);
}

static const char *alertname_of(const Wf__Alert *a)
{
    return wf_label_of(a->service, a->signal, "alertname");
}

static int compare_groups(const void *a, const void *b)
{
    const Wf__Alert *x = *(const Wf__Alert *const *)a, *y = *(const Wf__Alert *const *)b;
    int order = strcmp(x->service, y->service);
    return order != 0 ? order : strcmp(alertname_of(x), alertname_of(y));
}

void wf_am_put_groups(struct wf_buf *out, const Wf__Alert **alerts, size_t n)
{
    qsort(alerts, n, sizeof(void *), compare_groups);
    for (size_t i = 0; i < n; i++) {
        if (i > 0 && compare_groups(&alerts[i - 1], &alerts[i]) == 0) {
            wf_buf_putc(out, ',');
        } else {
            wf_buf_puts(out, i > 0 ? "]}," : "");
            wf_intake_quote(out, "{\"receiver\":{\"name\":", alerts[i]->service, "},\"labels\":{");
            if (*alertname_of(alerts[i]))
                wf_intake_quote(out, "\"alertname\":", alertname_of(alerts[i]), "");
            wf_buf_puts(out, "},\"alerts\":[");
        }
        wf_am_put_alert(out, alerts[i]);
    }
    wf_buf_puts(out, n > 0 ? "]}" : "");
}

static void put_matcher(struct wf_buf *out, const char *name, const char *value, bool pattern,
                        bool negated)
{
    wf_intake_quote(out, "{\"name\":", name, "");
    wf_intake_quote(out, ",\"value\":", value, "");
    wf_buf_printf(out, ",\"isRegex\":%s,\"isEqual\":%s}", pattern ? "true" : "false",
                  negated ? "false" : "true");
}

void wf_am_put_skipped(struct wf_buf *out, const Wf__SkippedServices *skipped)
{
    if (!skipped)
        return;
    wf_buf_printf(out, ",\"skippedServicesTotal\":%u,\"skippedServices\":[", skipped->total);
    for (size_t i = 0; i < skipped->n_services; i++)
        wf_intake_quote(out, i > 0 ? "," : "", skipped->services[i], "");
    wf_buf_putc(out, ']');
}

void wf_am_put_silence(struct wf_buf *out, const Wf__Silence *s, bool counts, wf_unix_ms now)
{
    wf_unix_ms ends = s->ends_at ? wf_timestamp_ms(s->ends_at) : NEVER;
    struct wf_matcher m;
    put_times(out, wf_timestamp_ms(s->starts_at ? s->starts_at : s->updated_at), ends,
              wf_timestamp_ms(s->updated_at));
    wf_intake_quote(out, ",\"id\":", s->name, "");
    wf_intake_quote(out, ",\"status\":{\"state\":",
                    counts       ? "active"
                    : now < ends ? "pending"
                                 : "expired",
                    "}");
    wf_intake_quote(out, ",\"createdBy\":", s->manager, "");
    wf_am_put_skipped(out, s->condition ? s->condition->skipped : NULL);
    wf_intake_quote(out, ",\"comment\":", s->comment, ",\"matchers\":[");
    if (*s->service)
        put_matcher(out, SERVICE, s->service, false, false);
    for (size_t i = 0; i < s->n_matchers && !wf_matcher_read(s->matchers[i], &m); i++) {
        wf_buf_puts(out, i > 0 || *s->service ? "," : "");
        put_matcher(out, m.name, m.value, m.pattern, m.negated);
    }
    wf_buf_puts(out, "]}");
}

// Clients choose their requests by the version, so it is that of the Alertmanager whose API this is.
void wf_am_put_status(struct wf_buf *out, const char *node, bool ready, wf_unix_ms started)
{
    char text[WF_RFC3339_SIZE];
    wf_intake_quote(out, "{\"cluster\":{\"peers\":[],\"name\":", node, "");
    wf_intake_quote(out, ",\"status\":", ready ? "ready" : "settling", "}");
    wf_intake_quote(out, ",\"uptime\":", wf_rfc3339(started, text), "");
    wf_intake_quote(out, ",\"config\":{\"original\":",
                    "route: {receiver: watchfire}\nreceivers: [{name: watchfire}]\n", "}");
    wf_buf_puts(out, ",\"versionInfo\":{\"version\":\"0.25.0\",\"branch\":\"watchfire\","
                     "\"revision\":\"" WF_VERSION "\",\"buildUser\":\"\",\"buildDate\":\"\","
                     "\"goVersion\":\"\"}}");
}
