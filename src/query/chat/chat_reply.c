// SPDX-License-Identifier: Apache-2.0
#include "query/chat/chat_reply.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/silenced_text.h"
#include "domain/wording/times.h"
#include "proto/time.h"
#include "query/chat/outage_cards.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"
#include "query/wording/handoff_wording.h"

enum { SHOWN = 5 }; // of each kind

static const char *word_time(void *audience, wf_unix_ms at)
{
    return wf_describe_time(audience, at, WF_TIME_FULL);
}

static void warn_of_period(struct wf_audience *to, GString *out, const char *what,
                           const Google__Protobuf__Timestamp *from,
                           const Google__Protobuf__Timestamp *until)
{
    g_string_append_printf(out, "\nWarning: %s, from %s to %s.", what,
                           word_time(to, wf_timestamp_ms(from)),
                           word_time(to, wf_timestamp_ms(until)));
}

static void warn_of_shifts(struct wf_audience *to, GString *out, const Wf__ChatWarnings *w)
{
    size_t conflicts = 0;

    for (size_t i = 0; i < w->n_risks && i < SHOWN; i++) {
        wf_describe_risk(to, w->risks[i]);
        g_string_append_printf(out, "\nWarning: %s",
                               wf_text_or(w->risks[i]->description, w->risks[i]->text));
    }
    for (size_t i = 0; i < w->n_conflicts; i++) {
        Wf__Conflict *c = w->conflicts[i];
        if ((c->kind == WF__CONFLICT_KIND__UNREACHABLE && w->n_risks > 0) || conflicts++ >= SHOWN)
            continue; // a risk names whoever cannot be paged
        wf_describe_conflict(to, c);
        warn_of_period(to, out,
                       wf_arena_printf(to->arena, "%s%s", *c->request ? "if it is accepted, " : "",
                                       c->description),
                       c->starts_at, c->ends_at);
    }
    for (size_t i = 0; i < w->n_gaps && i < SHOWN; i++)
        warn_of_period(to, out, "nobody is on call", w->gaps[i]->starts_at, w->gaps[i]->ends_at);
    if (w->n_risks > SHOWN || conflicts > SHOWN || w->n_gaps > SHOWN)
        g_string_append(out, "\nThere are more warnings: see On-call in the console.");
}

static void warn_of_silence(struct wf_audience *to, GString *out, const Wf__ChatWarnings *w)
{
    if (w->silenced && w->silenced->n_monitors > 0)
        g_string_append_printf(out, "\nWarning: this also silences the alerts of %s.",
                               wf_silenced_list(to->arena, w->silenced->monitors,
                                                w->silenced->n_monitors, w->silenced->total));
    for (size_t i = 0; w->skipped && i < w->skipped->n_services && i < SHOWN; i++)
        g_string_append_printf(out,
                               "\nWarning: the silence skips %s, because its team restricts it. "
                               "Its alerts still page.",
                               w->skipped->services[i]);
}

void wf_state_complete_chat_reply(struct wf_state_reader *r, struct wf_arena *a,
                                  struct wf_time_zone zone, wf_unix_ms now, Wf__AnswerResult *reply)
{
    struct wf_state_audience audience;
    struct wf_audience *to = wf_state_audience_init(&audience, r->db, a);
    const Wf__ChatWarnings *w = reply->warnings;

    to->zone = zone;
    wf_outage_cards_complete_reply(r->db, a, reply);
    g_autoptr(GString) text = g_string_new(wf_chat_times_replace(a, reply->text, word_time, to));
    if (w) {
        warn_of_shifts(to, text, w);
        warn_of_silence(to, text, w);
        if (*w->near_limit)
            g_string_append_printf(text, "\nWarning: %s", w->near_limit);
    }
    for (size_t i = 0; reply->form && i < reply->form->n_choices; i++) {
        Wf__ChatChoice *choice = reply->form->choices[i];
        choice->label = wf_chat_times_replace(a, choice->label, word_time, to);
    }
    if (*reply->handoff) {
        const char *loose_ends = wf_word_loose_ends(r->db, to, now, reply->handoff);
        if (reply->form)
            reply->form->text = loose_ends;
        else
            g_string_prepend(text,
                             wf_arena_printf(a, "%s%s", loose_ends, text->len > 0 ? "\n\n" : ""));
    }
    reply->text = wf_arena_text(a, text->str);
    (void)wf_reader_finish(r, WF_OK, NULL);
}
