// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/alert_text.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/integrations/late.h"

Wf__Signal *wf_alert_fit(struct wf_op *op, const Wf__Signal *s)
{
    return (wf_has_schema(op, WF_SCHEMA_3) ? wf_signal_fit : wf_signal_fit_v2)(op->arena, s);
}

void wf_alert_log_cuts(struct wf_op *op, const struct wf_alert *a)
{
    const char *cuts = wf_signal_cuts(op->arena, a->m->signal);

    if (*cuts)
        wf_alert_note(op, a, WF__PAGER_ACTION__TRUNCATED,
                      wf_arena_printf(
                          op->arena,
                          "was cut to fit: %s. Rules that depend on the missing parts do not match",
                          cuts));
}

bool wf_alert_text_differs(const Wf__Alert *m, const Wf__Signal *s)
{
    Wf__Signal shown = wf_signal_current(m);

    if (m->redacted)
        return false;
    return (*s->summary && strcmp(s->summary, shown.summary) != 0) ||
           (*s->details && strcmp(s->details, shown.details) != 0);
}

void wf_alert_keep_redacted(Wf__Alert *m, Wf__Signal *repeat, bool different)
{
    if (different || m->doubted)
        m->redacted = false;
    if (!m->redacted)
        return;
    Wf__Signal kept = *m->signal;
    kept.severity = repeat->severity;
    kept.ticket = repeat->ticket;
    *repeat = kept;
}

static void log_update(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                       const char *summary)
{
    uint32_t n = ++a->m->text_updates;

    if (n <= WF_TEXT_UPDATES_LOGGED || (n & (n - 1)) == 0)
        wf_alert_say(
            op, a, by, WF__PAGER_ACTION__UPDATED,
            wf_arena_printf(op->arena, "%s has new text (update %u): %s", a->m->id, n, summary));
}

// Returns the text that the alert shows, with the changes in s.
static Wf__Signal changed_text(struct wf_op *op, const Wf__Alert *m, const Wf__Signal *s)
{
    Wf__Signal text = wf_signal_current(m);
    const char *summary = wf_signal_line(op->arena, s->summary, WF_SUMMARY_MAX);

    if (*summary)
        text.summary = summary;
    if (*s->details)
        text.details = wf_arena_cut(op->arena, s->details, WF_BODY_MAX);
    return text;
}

// A delayed or spooled request must not replace newer text.
static bool may_change(struct wf_op *op, const Wf__Alert *m)
{
    return wf_has_schema(op, WF_SCHEMA_3) && !wf_is_since(op, m->repeated_at, wf_taken(op));
}

bool wf_alert_text_update(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                          const Wf__Signal *s)
{
    Wf__Alert *m = a->m;

    if (!wf_alert_text_differs(m, s) || !may_change(op, m))
        return false;
    Wf__Signal text = changed_text(op, m, s);
    if (!wf_alert_text_differs(m, &text))
        return false;
    m->latest = NULL;
    if (wf_alert_text_differs(m, &text)) {
        m->latest = WF_NEW(op->arena, Wf__AlertText, wf__alert_text__init);
        m->latest->summary = text.summary;
        m->latest->details = text.details;
    }
    log_update(op, a, by, text.summary);
    return true;
}

void wf_alert_text_edit(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                        const Wf__Signal *s)
{
    Wf__Alert *m = a->m;
    Wf__Signal text = changed_text(op, m, s);

    if (m->redacted || !may_change(op, m) || (!m->latest && !wf_alert_text_differs(m, &text)))
        return;
    if (wf_alert_text_differs(m, &text))
        log_update(op, a, by, text.summary);
    if (strcmp(text.summary, m->signal->summary) != 0) { // silences match the summary
        m->other_summary = m->signal->summary;
        wf_decoy_shaped(op, a, by);
    }
    for (size_t i = 0; i < s->n_cut_fields; i++) {
        text.cut_fields = wf_arena_grow(op->arena, text.cut_fields, text.n_cut_fields,
                                        wf_arena_text(op->arena, s->cut_fields[i]));
        text.n_cut_fields++;
    }
    m->signal = wf_alert_fit(op, &text);
    m->latest = NULL;
    wf_alert_go_on(op, a);
}
