// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/monitor_labels.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "state/core/refuse.h"
#include "state/escalation/escalation.h"

enum { LABELS_MAX = 16 };

// Returns what is wrong with label i, or NULL.
static const char *fault_of(const char *kind, const char *const *labels, size_t i)
{
    const char *text = labels[i];
    size_t n = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./");

    if (n == 0 || text[n] != '=' || text[n + 1] == '\0')
        return "write it like env=prod, with letters, digits and _-./ in the name";
    if (strchr("\"'=~ ", text[n + 1]) || text[strlen(text) - 1] == ' ')
        return "write the value without quotes, operators or surrounding spaces, like env=prod";
    if ((n == strlen(kind) && strncmp(text, kind, n) == 0) ||
        strncmp(text, "severity=", n + 1) == 0 || strncmp(text, "summary=", n + 1) == 0)
        return "Watchfire sets this label itself, so remove it";
    for (size_t k = 0; k < i; k++)
        if (strncmp(labels[k], text, n + 1) == 0)
            return "another label has the same name, so remove one of them";
    return NULL;
}

void wf_need_monitor_labels(struct wf_op *op, const char *kind, const char **labels, size_t n)
{
    if (!wf_need_names_up_to(op, "labels", labels, n, LABELS_MAX))
        return;
    for (size_t i = 0; i < n; i++) {
        const char *fault = fault_of(kind, labels, i);
        if (fault)
            wf_refuse_field(op, WF_WHY_MALFORMED, "labels", 0, "invalid label \"%s\": %s",
                            labels[i], fault);
    }
}

void wf_monitor_labels_set(struct wf_arena *a, Wf__Signal *s, const char *kind, const char *name,
                           const char *const *labels, size_t n)
{
    s->n_labels = n + 1;
    s->labels = (Wf__Label **)wf_arena_calloc(a, s->n_labels, sizeof(Wf__Label *));
    for (size_t i = 0; i <= n; i++)
        s->labels[i] = WF_NEW(a, Wf__Label, wf__label__init);
    s->labels[0]->name = kind;
    s->labels[0]->value = name;
    for (size_t i = 0; i < n; i++) {
        size_t length = strcspn(labels[i], "=");
        s->labels[i + 1]->name = wf_arena_copy(a, labels[i], length);
        s->labels[i + 1]->value = labels[i] + length + (labels[i][length] == '=');
    }
}

void wf_monitor_relabel(struct wf_op *op, int64_t alert, const char *kind, const char *name,
                        const char *const *labels, size_t n)
{
    struct wf_alert a;

    if (!wf_has_schema(op, WF_SCHEMA_4) || !wf_alert_load(op, alert, &a) || !a.m->hold ||
        a.m->hold->kind != WF__HOLD_KIND__SILENCE)
        return;
    Wf__Signal s = *a.m->signal;
    wf_monitor_labels_set(op->arena, &s, kind, name, labels, n);
    if (!wf_labels_equal(&s, a.m->signal))
        wf_alert_signal_to(op, &wf_the_pager, a.service, &s, a.number);
}
