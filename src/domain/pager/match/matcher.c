// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/matcher.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/pattern.h"
#include "domain/pager/redactor.h"
#include "domain/pager/match/signal.h"

static const char *read_value(const char *s, char *out)
{
    const char *end = s + strlen(s);
    bool quoted = *s == '"';

    while (end > s && end[-1] == ' ')
        end--;
    for (s += quoted; s < end && *s != '"'; s++) {
        bool escaped = *s == '\\' && s[1] && strchr("\\\"n", s[1]);
        s += escaped;
        *out++ = escaped && *s == 'n' ? '\n' : *s;
    }
    *out = '\0';
    return end - s == quoted ? NULL : "its quotes do not enclose the value";
}

const char *wf_matcher_read(const char *text, struct wf_matcher *out)
{
    const char *name = text + strspn(text, " ");
    size_t n = strcspn(name, "=!~\"{, ");
    const char *sign = name + n + strspn(name + n, " ");

    if (n > WF_NAME_MAX || strlen(text) > WF_MATCHERS_BYTES)
        return "it is too long";
    out->negated = sign[0] == '!' && (sign[1] == '=' || sign[1] == '~');
    if (n == 0 || (sign[0] != '=' && !out->negated))
        return "write a label's name, then =, !=, =~ or !~, then a value";
    out->pattern = sign[1] == '~';
    memcpy(out->name, name, n);
    out->name[n] = '\0';
    sign += out->negated || out->pattern ? 2 : 1;
    return read_value(sign + strspn(sign, " "), out->value);
}

const char *wf_matcher_fault(const char *text)
{
    struct wf_matcher m;
    const char *fault = wf_matcher_read(text, &m);

    return fault || !m.pattern ? fault : wf_pattern_fault(m.value);
}

// Returns the alert's field that stands in for a missing label, or NULL.
static const char *own_field(const char *service, const Wf__Signal *s, const char *name)
{
    static const char *const severities[] = {"", "critical", "error", "warning", "info"};

    if (strcmp(name, "severity") == 0 && (unsigned)s->severity <= WF__ALERT_SEVERITY__INFO)
        return severities[s->severity];
    return strcmp(name, "service") == 0   ? service
           : strcmp(name, "source") == 0  ? s->source
           : strcmp(name, "summary") == 0 ? s->summary
                                          : NULL;
}

const char *wf_label_of(const char *service, const Wf__Signal *s, const char *name)
{
    const Wf__Label *l = wf_label_find(s, name);
    const char *value = l ? l->value : own_field(service, s, name);

    return value ? value : "";
}

bool wf_label_is_cut(const Wf__Signal *s, const char *name)
{
    const Wf__Label *l = wf_label_find(s, name);

    return l ? l->cut
             : s->dropped_labels > 0 || (own_field("", s, name) && wf_signal_is_cut(s, name));
}

// Ignores negation. cut: the value may have been longer.
static enum wf_match test_value(const struct wf_matcher *m, const char *value, bool cut,
                                int64_t *steps)
{
    bool hit =
        m->pattern ? wf_pattern_matches(m->value, value, steps) : strcmp(m->value, value) == 0;

    if (!cut)
        return hit ? WF_MATCH_YES : WF_MATCH_NO;
    if (wf_is_redacted(value))
        return WF_MATCH_UNKNOWN;
    if (!m->pattern)
        return strncmp(m->value, value, strlen(value)) == 0 ? WF_MATCH_UNKNOWN : WF_MATCH_NO;
    size_t n = strlen(m->value);
    bool open_end = n >= 2 && m->value[n - 2] == '.' && strchr("*+", m->value[n - 1]);
    return hit && open_end ? WF_MATCH_YES : WF_MATCH_UNKNOWN;
}

// Likewise for a label with several values, of which one must match, or all.
static enum wf_match test_list(const struct wf_matcher *m, const Wf__Label *l, bool all,
                               int64_t *steps)
{
    enum wf_match decisive = all ? WF_MATCH_NO : WF_MATCH_YES;

    *steps -= (int64_t)l->n_more_values;
    if (all && wf_recipients_start(l) > 0 && test_value(m, l->value, l->cut, steps) == WF_MATCH_YES)
        return WF_MATCH_YES; // a matcher for the list's JSON text keeps its meaning
    for (size_t i = all ? wf_recipients_start(l) : 0; i <= l->n_more_values && *steps >= 0; i++)
        if (test_value(m, wf_label_value(l, i), false, steps) == decisive)
            return decisive;
    return l->cut ? WF_MATCH_UNKNOWN : all ? WF_MATCH_YES : WF_MATCH_NO;
}

static enum wf_match test_label(const struct wf_matcher *m, const char *service,
                                const Wf__Signal *s, enum wf_match_mode mode, int64_t *steps)
{
    const Wf__Label *l = wf_label_find(s, m->name);

    if (l && l->n_more_values > 0)
        return test_list(
            m, l, mode == WF_EVERY_RECIPIENT && !m->negated && wf_label_lists_recipients(l), steps);
    if (l)
        return test_value(m, l->value, l->cut, steps);
    const char *own = own_field(service, s, m->name);
    if (s->dropped_labels > 0 && (!own || m->negated))
        return WF_MATCH_UNKNOWN;
    return test_value(m, own ? own : "", own && wf_signal_is_cut(s, m->name), steps);
}

enum wf_match wf_matchers_test(const char *const *matchers, size_t n, const char *service,
                               const Wf__Signal *s, enum wf_match_mode mode, int64_t *steps)
{
    enum wf_match all = WF_MATCH_YES;
    struct wf_matcher m;

    for (size_t i = 0; i < n && *steps >= 0; i++) {
        *steps -= (int64_t)(strlen(matchers[i]) + s->n_labels);
        if (wf_matcher_read(matchers[i], &m))
            return WF_MATCH_NO;
        enum wf_match one = test_label(&m, service, s, mode, steps);
        if (one == WF_MATCH_UNKNOWN)
            all = one;
        else if (m.negated == (one == WF_MATCH_YES))
            return WF_MATCH_NO;
    }
    return *steps >= 0 ? all : WF_MATCH_NO;
}

bool wf_matchers_match(const char *const *matchers, size_t n, const char *service,
                       const Wf__Signal *s, int64_t *steps)
{
    return wf_matchers_test(matchers, n, service, s, WF_ANY_RECIPIENT, steps) == WF_MATCH_YES;
}
