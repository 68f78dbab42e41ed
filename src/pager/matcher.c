// SPDX-License-Identifier: Apache-2.0
#include "pager/matcher.h"

#include <string.h>

#include "pager/pattern.h"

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

const char *wf_label_of(const char *service, const Wf__Signal *s, const char *name)
{
    static const char *const severities[] = {"", "critical", "error", "warning", "info"};

    for (size_t i = 0; i < s->n_labels; i++)
        if (strcmp(s->labels[i]->name, name) == 0)
            return s->labels[i]->value;
    if (strcmp(name, "severity") == 0 && (unsigned)s->severity <= WF__ALERT_SEVERITY__INFO)
        return severities[s->severity];
    return strcmp(name, "service") == 0   ? service
           : strcmp(name, "source") == 0  ? s->source
           : strcmp(name, "summary") == 0 ? s->summary
                                          : "";
}

bool wf_matchers_match(const char *const *matchers, size_t n, const char *service,
                       const Wf__Signal *s, int64_t *steps)
{
    struct wf_matcher m;

    for (size_t i = 0; i < n && *steps >= 0; i++) {
        *steps -= (int64_t)(strlen(matchers[i]) + s->n_labels);
        if (wf_matcher_read(matchers[i], &m))
            return false;
        const char *value = wf_label_of(service, s, m.name);
        if (m.negated ==
            (m.pattern ? wf_pattern_matches(m.value, value, steps) : strcmp(m.value, value) == 0))
            return false;
    }
    return *steps >= 0;
}
