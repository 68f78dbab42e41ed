// SPDX-License-Identifier: Apache-2.0
#include "state/chat/forms/chat_fields.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_verbs.h"

enum { DIGITS_MAX = 5, PARTS_MAX = 3, SECONDS_DIGITS = 11, WORD_SHOWN = 40 };

// Returns 0 for any other word. The parsers of base/text/value.h may change, so the state machine has its own.
static int64_t unit_ms(const char *word, size_t len)
{
    static const struct {
        const char *words;
        int64_t ms;
    } units[] = {{"s sec secs second seconds", 1000},
                 {"m min mins minute minutes", 60000},
                 {"h hr hrs hour hours", 3600000},
                 {"d day days", 86400000},
                 {"w week weeks", 604800000}};
    g_autofree char *unit = g_strndup(word, len);

    for (size_t i = 0; len > 0 && i < G_N_ELEMENTS(units); i++)
        if (wf_word_among(unit, units[i].words))
            return units[i].ms;
    return 0;
}

int64_t wf_typed_duration(const char *text, const char **rest)
{
    int64_t sum = 0;

    for (int i = 0; i < PARTS_MAX; i++) {
        size_t digits = strspn(text, G_CSET_DIGITS);
        const char *unit = text + digits + strspn(text + digits, WF_BLANKS);
        size_t letters = strspn(unit, G_CSET_a_2_z G_CSET_A_2_Z);
        int64_t ms = digits > 0 && digits <= DIGITS_MAX ? unit_ms(unit, letters) : 0;
        if (ms == 0)
            break;
        sum += strtoll(text, NULL, 10) * ms;
        text = unit + letters + strspn(unit + letters, WF_BLANKS);
    }
    if (rest)
        *rest = text;
    return sum;
}

bool wf_typed_take_period(struct wf_typed *t, struct wf_chat_period *out)
{
    const Wf__ChatCommand *c = t->command;
    size_t length = c->from_form || !wf_has_schema(t->op, WF_SCHEMA_10)
                        ? 0
                        : wf_chat_period_at(c->values, c->n_values, t->rest, out);

    t->rest += length;
    return length > 0;
}

wf_unix_ms wf_typed_seconds(const char *seconds)
{
    size_t n = strspn(seconds, G_CSET_DIGITS);

    return n <= SECONDS_DIGITS && !seconds[n] ? strtoll(seconds, NULL, 10) * 1000 : 0;
}

void wf_typed_prefill_time(struct wf_typed *t, const char *name, wf_unix_ms at)
{
    wf_typed_prefill(t, name, wf_arena_printf(t->op->arena, "%lld", (long long)(at / 1000)));
}

void wf_typed_skip_fillers(struct wf_typed *t)
{
    while (*t->rest && wf_word_among(wf_typed_peek(t), "to into for me"))
        wf_typed_word(t);
}

// Returns "" if the text does not begin with the field.
static const char *take_field(struct wf_typed *t, const struct wf_chat_field *f)
{
    struct wf_arena *a = t->op->arena;
    const char *value = "", *end;

    if (f->widget != WF_CHAT_TEXT)
        wf_typed_skip_fillers(t);
    if (f->keyword && strcasecmp(wf_typed_peek(t), f->keyword) != 0)
        return "";
    if (f->keyword)
        wf_typed_word(t);
    if (f->syntax == WF_TYPED_REST) {
        value = wf_arena_text(a, t->rest);
    } else if (f->syntax == WF_TYPED_DURATION && wf_typed_duration(t->rest, &end) > 0) {
        value = wf_arena_copy(a, t->rest, (size_t)(end - t->rest));
    } else if (f->syntax == WF_TYPED_MENTION && wf_typed_names_person(t)) {
        return wf_typed_take_person(t);
    } else if (f->syntax == WF_TYPED_SERVICE) {
        return wf_typed_take_name(t, WF_FIND_SERVICES);
    } else if (f->syntax == WF_TYPED_SCHEDULE) {
        return wf_typed_take_name(t, WF_FIND_SCHEDULES);
    } else if (f->syntax == WF_TYPED_WORD) {
        return wf_typed_word(t);
    }
    t->rest += strlen(value);
    return value;
}

bool wf_typed_fill(struct wf_typed *t)
{
    struct wf_arena *a = t->op->arena;
    Wf__ChatCommand *c = wf_arena_alloc(a, sizeof *c);
    bool complete = true;

    *c = *t->command;
    c->values = NULL;
    c->n_values = 0;
    for (size_t i = 0; i < WF_CHAT_FIELDS && t->verb->form->fields[i].name; i++) {
        const struct wf_chat_field *f = &t->verb->form->fields[i];
        const char *value = c->from_form ? wf_typed_value(t, f->name)
                            : f->syntax  ? take_field(t, f)
                                         : "";
        value = !*value && f->initial ? f->initial : value;
        wf_chat_value_add(a, &c->values, &c->n_values, f->name, value);
        complete &= *value || f->optional;
    }
    t->command = c;
    return complete && !*t->rest &&
           !(c->pressed && wf_typed_has_forms(t) && !wf_typed_answers_which(t));
}

// Returns "type: snooze ALT-7 [30m]". The first word of a row's usage stands for the subject.
static const char *usage_of(const struct wf_typed *t, const char *subject)
{
    const char *usage = t->verb->usage;

    return wf_arena_printf(t->op->arena, "type: %s %s%s", t->verb->name, subject,
                           *subject ? usage + strcspn(usage, " ") : usage);
}

void wf_typed_refuse_usage(struct wf_typed *t, const char *subject)
{
    struct wf_arena *a = t->op->arena;

    wf_typed_refuse(t, *t->rest ? wf_arena_printf(a, "\"%s\" is not understood. Instead, %s",
                                                  wf_arena_cut(a, wf_typed_peek(t), WORD_SHOWN),
                                                  usage_of(t, subject))
                                : wf_arena_printf(a, "to do that, %s", usage_of(t, subject)));
}

Wf__ChatForm *wf_typed_open_form(struct wf_typed *t, const char *subject, const char *title)
{
    if (*t->rest || !wf_typed_has_forms(t)) {
        wf_typed_refuse_usage(t, subject);
        return NULL;
    }
    Wf__ChatForm *form = wf_typed_form(t, t->verb->name, NULL, usage_of(t, subject));
    if (!form)
        return NULL;
    form->subject = subject;
    form->subject_title = title;
    for (size_t i = 0; i < t->command->n_values; i++)
        wf_typed_prefill(t, t->command->values[i]->name, t->command->values[i]->value);
    return form;
}

Wf__ChatForm *wf_typed_offer_form(struct wf_typed *t, const char *subject, const char *text)
{
    struct wf_arena *a = t->op->arena;
    const char *unread = "";

    if (*t->rest && wf_typed_has_forms(t) && wf_has_schema(t->op, WF_SCHEMA_10)) {
        unread = wf_arena_printf(a, "\"%s\" is not understood, so nothing was done yet.",
                                 wf_arena_cut(a, wf_typed_peek(t), WORD_SHOWN));
        wf_typed_say(t, "%s", unread);
        t->rest += strlen(t->rest);
    }
    Wf__ChatForm *form = wf_typed_open_form(t, subject, "");
    if (form)
        form->text = wf_arena_printf(a, "%s%s%s", unread, *unread ? " " : "", text);
    return form;
}
