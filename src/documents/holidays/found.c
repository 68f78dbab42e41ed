// SPDX-License-Identifier: Apache-2.0
#include "documents/holidays/found.h"

#include <stdarg.h>
#include <string.h>

#include "base/limits.h"
#include "base/text/utf8.h"
#include "base/text/value.h"
#include "domain/pager/time/dates.h"

const char *wf_found_name(struct wf_found *f, const char *text)
{
    char name[4 * WF_NAME_MAX];
    uint32_t code;

    wf_utf8_copy(name, sizeof name, text ? text : "");
    wf_utf8_mend(name);
    for (size_t i = 0, n = strlen(name), len; i < n; i += len) {
        len = wf_utf8_next(name + i, n - i, &code);
        if (wf_utf8_is_control(code))
            memset(name + i, ' ', len);
    }
    wf_value_tidy(name);
    return g_strchomp(wf_arena_cut(f->arena, name, WF_NAME_MAX));
}

const char *wf_found_add(struct wf_found *f, const char *date, const char *last, const char *name)
{
    Wf__Holiday *h = wf_arena_message(f->arena, &wf__holiday__descriptor);
    struct wf_holiday_days days;

    h->date = wf_arena_text(f->arena, date);
    h->last_date = strcmp(date, last) == 0 ? "" : wf_arena_text(f->arena, last);
    h->name = name;
    const char *fault = wf_holiday_days(h, &days);
    if (!fault)
        g_ptr_array_add(f->holidays, h);
    return fault;
}

// No list of words covers every publisher, so clients also show what an import takes.
bool wf_found_says_work(const char *text)
{
    static const char pattern[] =
        "\\bnot an? (public holiday|holiday|day off)|"
        // Not "non-working day", "next working day" or "day off in place of a working day".
        "^(?!.*(\\b(non?|not|kein|off|next|following|previous|nearest)\\b|\\(休\\)|（休）|放假|"
        "不上班|"
        "停止上班|выходной|pihenőnap)).*"
        "(\\bwork(ing)?[ -]?(day|saturday|sunday)\\b|\\bworking (public "
        ")?holiday|[(（]班[)）]|[补補上]班|出勤日|"
        "\\barbeitstag|\\b(áthelyezett|szombati) munkanap|\\bjour travaillé|\\bdía "
        "laborable|\\bрабоч(ий день|ая суббота))";
    static GRegex *regex; // the parser process has one thread

    if (!regex)
        regex = g_regex_new(pattern, G_REGEX_CASELESS, 0, NULL);
    return text && g_utf8_validate(text, -1, NULL) && g_regex_match(regex, text, 0, NULL);
}

void wf_found_left_out(struct wf_found *f, const char *reason, const char *example, unsigned n)
{
    if (n > 0)
        wf_found_warn(f, "%s \"%s\"%s.", reason, example,
                      n == 1 ? "" : wf_arena_printf(f->arena, " and %u more", n - 1));
}

void wf_found_warn(struct wf_found *f, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    g_autofree char *text = g_strdup_vprintf(fmt, ap);
    va_end(ap);
    f->out->warnings = wf_arena_grow(f->arena, f->out->warnings, f->out->n_warnings++,
                                     wf_arena_text(f->arena, text));
}
