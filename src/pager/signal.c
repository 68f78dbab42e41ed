// SPDX-License-Identifier: Apache-2.0
#include "pager/signal.h"

#include <string.h>

#include "base/limits.h"

char *wf_signal_line(struct wf_arena *a, const char *s, size_t max)
{
    char *line = wf_arena_cut(a, s + strspn(s, " \t\r\n"), max);

    for (unsigned char *p = (unsigned char *)line; *p; p++)
        if (*p < ' ' || *p == 0x7f)
            *p = ' ';
        else if (p[0] == 0xc2 && p[1] >= 0x80 && p[1] <= 0x9f) // C1
            p[0] = p[1] = ' ';
    return line;
}

bool wf_is_web_url(const char *s)
{
    size_t scheme = strncasecmp(s, "https://", 8) == 0  ? 8
                    : strncasecmp(s, "http://", 7) == 0 ? 7
                                                        : 0;
    size_t n = 0;

    while ((unsigned char)s[n] > ' ' && s[n] != 0x7f)
        n++;
    return scheme > 0 && n > scheme && n <= WF_URL_MAX && s[n] == '\0';
}

Wf__Signal *wf_signal_fit(struct wf_arena *a, const Wf__Signal *s)
{
    Wf__Signal *out = wf_arena_alloc(a, sizeof *out);

    wf__signal__init(out);
    out->key = wf_arena_text(a, s->key);
    out->summary = wf_signal_line(a, s->summary, WF_SUMMARY_MAX);
    if (out->summary[0] == '\0')
        out->summary = "(no summary was given)";
    out->severity = s->severity ? s->severity : WF__ALERT_SEVERITY__ERROR;
    out->ticket = s->ticket;
    out->source = wf_signal_line(a, s->source, WF_LABEL_VALUE_MAX);
    out->details = wf_arena_cut(a, s->details, WF_BODY_MAX);
    out->url = wf_is_web_url(s->url) ? wf_arena_text(a, s->url) : "";
    out->runbook_url = wf_is_web_url(s->runbook_url) ? wf_arena_text(a, s->runbook_url) : "";
    out->n_labels = s->n_labels < WF_LABELS_MAX ? s->n_labels : WF_LABELS_MAX;
    out->labels = wf_arena_calloc(a, out->n_labels, sizeof *out->labels);
    for (size_t i = 0; i < out->n_labels; i++) {
        Wf__Label *l = out->labels[i] = wf_arena_alloc(a, sizeof *l);
        wf__label__init(l);
        l->name = wf_signal_line(a, s->labels[i]->name, WF_NAME_MAX);
        l->value = wf_signal_line(a, s->labels[i]->value, WF_LABEL_VALUE_MAX);
    }
    return out;
}
