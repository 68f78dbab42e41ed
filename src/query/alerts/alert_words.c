// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/alert_words.h"

#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"

#define BLANKS " \t\r\n"

static char *fold_case(struct wf_arena *a, const char *given)
{
    char *text = wf_arena_text(a, given);
    bool ascii = true;

    for (char *p = text; *p; p++) {
        ascii &= (unsigned char)*p < 0x80;
        if (*p >= 'A' && *p <= 'Z')
            *p += 'a' - 'A';
    }
    if (ascii)
        return text;
    g_autofree char *folded = g_utf8_casefold(text, -1);
    return wf_arena_text(a, folded);
}

// --- the query ----------------------------------------------------------------------------------

// Takes the text up to the next blank. Quotes that begin the word or a label's value keep blanks in it, and are
// removed. Any other quote is an ordinary character.
static char *take_word(struct wf_arena *a, const char **rest)
{
    const char *word = *rest + strspn(*rest, BLANKS);
    size_t length = strcspn(word, BLANKS), before = strcspn(word, "\"");
    bool opens = before < length && (before == 0 || word[before - 1] == '=');
    const char *close = opens ? strchr(word + before + 1, '"') : NULL;

    if (!close || close == word + 1 || (close[1] && !strchr(BLANKS, close[1]))) {
        *rest = word + length;
        return wf_arena_printf(a, "%.*s", (int)length, word);
    }
    *rest = close + 1;
    return wf_arena_printf(a, "%.*s%.*s", (int)before, word, (int)(close - word - before - 1),
                           word + before + 1);
}

// "-" and "--force" are ordinary words.
static bool excludes(const char *rest)
{
    return rest[0] == '-' && rest[1] && !strchr(BLANKS "-", rest[1]);
}

static void set_label(struct wf_arena *a, struct wf_search_term *t, size_t name_length, char *value)
{
    size_t length = strlen(value);

    t->separator = t->text[name_length];
    t->prefix = length == 0 || value[length - 1] == '*';
    if (length > 0 && strchr("*,", value[length - 1])) // the console lists values with commas
        value[length - 1] = '\0';
    t->name = wf_arena_printf(a, "%.*s", (int)name_length, t->text);
    t->value = value;
    t->label = wf_arena_printf(a, "%s=%s", t->name, value);
}

static struct wf_search_term take_term(struct wf_arena *a, const char **rest)
{
    struct wf_search_term t = {.excluded = excludes(*rest)};

    *rest += t.excluded;
    bool quoted = **rest == '"';
    t.text = take_word(a, rest);
    size_t name = strcspn(t.text, strchr(t.text, '=') ? "=" : ":");
    if (quoted || name == 0 || !t.text[name])
        return t;
    if (t.text[name] == '=' && name > 1 && t.text[name - 1] == '!') { // as in a silence
        t.excluded = !t.excluded;
        t.text = wf_arena_printf(a, "%.*s%s", (int)name - 1, t.text, t.text + name);
        name--;
    }
    const char *next = *rest + strspn(*rest, BLANKS);
    if (t.text[name] == '=' || t.text[name + 1]) {
        set_label(a, &t, name, wf_arena_text(a, t.text + name + 1));
    } else if (*next && !excludes(next)) {
        char *value = take_word(a, rest);
        t.text = wf_arena_printf(a, "%s %s", t.text, value);
        set_label(a, &t, name, value);
    }
    return t;
}

int wf_alert_words_parse(struct wf_alert_words *w, struct wf_arena *a, const char *query,
                         struct wf_err *err)
{
    if (strlen(query) > WF_SUMMARY_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "query: a search has at most %d bytes", WF_SUMMARY_MAX);
    *w = (struct wf_alert_words){.ascii = g_str_is_ascii(query)};
    for (const char *rest = fold_case(a, query); *(rest += strspn(rest, BLANKS));) {
        if (w->n == WF_SEARCH_TERMS_MAX)
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                                  "query: a search has at most %d words", WF_SEARCH_TERMS_MAX);
        w->terms[w->n++] = take_term(a, &rest);
    }
    return WF_OK;
}

// --- an alert -----------------------------------------------------------------------------------

bool wf_alert_words_may_match(const struct wf_alert_words *w, struct wf_arena *a,
                              const uint8_t *doc, size_t length)
{
    if (w->n == 0 || !w->ascii)
        return true;
    uint8_t *lower = wf_arena_alloc(a, length);
    for (size_t i = 0; i < length; i++)
        lower[i] = (uint8_t)(doc[i] + ((uint8_t)(doc[i] - 'A') < 26) * ('a' - 'A'));
    for (const struct wf_search_term *t = w->terms; t < w->terms + w->n; t++) {
        const char *needed = !t->name ? t->text : *t->value ? t->value : t->name;
        if (!t->excluded && !memmem(lower, length, needed, strcspn(needed, "=")))
            return false;
    }
    return true;
}

// True at the end of "web-7" in "web-7, db" and "web-7.", but not in "web-70" or "web-7.prod".
static bool ends_value(const char *after)
{
    after += strspn(after, ".:!?");
    return !*after || strchr(BLANKS ",;&)]}>\"'", *after);
}

// True if the text has the label, and not merely a longer name or value. Details often quote labels too.
static bool has_label(const char *text, const char *label, bool prefix)
{
    for (const char *at = text; (at = strstr(at, label)); at++)
        if ((at == text || (!g_ascii_isalnum(at[-1]) && at[-1] != '_')) &&
            (prefix || ends_value(at + strlen(label))))
            return true;
    return false;
}

static bool has_term(struct wf_arena *a, const char *text, const struct wf_search_term *t)
{
    if (!t->name)
        return strstr(text, t->text);
    if (has_label(text, t->label, t->prefix))
        return true;
    if (t->separator == '=')
        return false;
    if (has_label(text, wf_arena_printf(a, "%s=", t->name), true))
        return has_label(text, t->text, false);
    // The alert has no such label, so this is ordinary text: "error: timeout", "10:30".
    if (t->text[strlen(t->name) + 1] != ' ')
        return strstr(text, t->text);
    return strstr(text, wf_arena_printf(a, "%s:", t->name)) && strstr(text, t->value);
}

static void append(struct wf_buf *text, const char *part, char end)
{
    wf_buf_puts(text, part);
    wf_buf_putc(text, end);
}

bool wf_alert_words_match(const struct wf_alert_words *w, struct wf_arena *a,
                          struct wf_buf *scratch, const Wf__Alert *m)
{
    if (w->n == 0)
        return true;
    const Wf__Signal now = wf_signal_current(m);
    const char *fields[] = {m->id, now.summary, now.details, now.source, now.key, m->service};

    wf_buf_reset(scratch);
    for (size_t i = 0; i < G_N_ELEMENTS(fields); i++)
        append(scratch, fields[i], '\n');
    for (size_t i = 0; i < now.n_labels; i++) {
        for (size_t k = 0; k <= now.labels[i]->n_more_values; k++) {
            append(scratch, now.labels[i]->name, '=');
            append(scratch, wf_label_value(now.labels[i], k), '\n');
        }
    }
    const char *text = fold_case(a, wf_buf_text(scratch));
    for (size_t i = 0; i < w->n; i++)
        if (has_term(a, text, &w->terms[i]) == w->terms[i].excluded)
            return false;
    return true;
}
