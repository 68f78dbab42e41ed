// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/chat_options.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "proto/arena.h"

#define BLANKS  " \t\r\n"
#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"

// All other verbs are checked, including those that are added later.
#define VERBS_WITHOUT_TEXT  "status who brief loop ack help"
#define RESTRICTING_OPTIONS "private quiet no-announce visibility"

enum { OPTION_SHOWN = 40, MINUS_SIGN = 0x2212 };

// Phones and word processors turn "--" into a longer dash.
static const char *skip_dashes(const char *p)
{
    while (g_unichar_type(g_utf8_get_char(p)) == G_UNICODE_DASH_PUNCTUATION ||
           g_utf8_get_char(p) == MINUS_SIGN)
        p = g_utf8_next_char(p);
    return p;
}

// Returns the closing mark if p opens a passage in backticks or double quotes, and otherwise p.
static const char *skip_quotation(const char *p)
{
    static const char *const marks[][2] = {{"```", "```"}, {"`", "`"}, {"\"", "\""}, {"“", "”"}};

    for (size_t i = 0; i < G_N_ELEMENTS(marks); i++) {
        const char *end =
            g_str_has_prefix(p, marks[i][0]) ? strstr(p + strlen(marks[i][0]), marks[i][1]) : NULL;
        if (end)
            return g_utf8_prev_char(end + strlen(marks[i][1]));
    }
    return p;
}

static const char *name_of(struct wf_arena *a, const char *option)
{
    const char *name = skip_dashes(option);

    return wf_arena_copy(a, name, strspn(name, LETTERS "-"));
}

// Returns the first word that is dashes and a letter, or NULL. Responders quote commands such as "ls -la", so
// a single hyphen counts only in the first word, before a restricting option, or if strict.
static const char *find_option(struct wf_arena *a, const char *text, bool strict)
{
    bool begins_word = true;

    for (const char *p = text; *p; p = g_utf8_next_char(skip_quotation(p))) {
        const char *name = begins_word ? skip_dashes(p) : p;
        if (name > p && g_ascii_isalpha(*name) &&
            (name > p + 1 || strict || p == text ||
             wf_word_among(name_of(a, p), RESTRICTING_OPTIONS)))
            return p;
        begins_word = *p == ':' || g_unichar_isspace(g_utf8_get_char(p));
    }
    return NULL;
}

static const char *take_word(struct wf_arena *a, const char **text)
{
    const char *word = *text + strspn(*text, BLANKS), *end = word + strcspn(word, BLANKS);

    *text = end + strspn(end, BLANKS);
    return wf_arena_copy(a, word, (size_t)(end - word));
}

static const char *advice_for(const char *verb, const char *name)
{
    if (wf_word_among(name, WF_CHAT_CONFIRM))
        return "Type " WF_CHAT_CONFIRM " before the command";
    if (wf_word_among(verb, "declare") && wf_word_among(name, RESTRICTING_OPTIONS))
        return "Declare a private or quiet incident in the console, or with the CLI's --private "
               "or --no-announce";
    return "Remove it, or use the console or the CLI. To send it as text, put it in backticks or "
           "double quotes";
}

int wf_chat_check_options(const struct wf_chat_input *in, struct wf_arena *a, struct wf_err *err)
{
    const Wf__ChatCommand *c = &in->command;
    g_autofree char *command = g_utf8_make_valid(c->text, -1);
    g_autofree char *title = g_utf8_make_valid(wf_chat_value(c->values, c->n_values, "title"), -1);
    const char *text = command, *verb = take_word(a, &text);

    if (g_ascii_strncasecmp(text, "INC-", strlen("INC-")) == 0)
        take_word(a, &text);
    // A button's command comes from Watchfire, and the other fields of a form are plainly text.
    const char *option = find_option(a, in->source == WF_CHAT_TYPED ? text : title,
                                     wf_word_among(verb, "declare update"));
    if (!option || wf_word_among(verb, VERBS_WITHOUT_TEXT))
        return WF_OK;
    const char *name = name_of(a, option);
    return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_FIELD,
                          "%s looks like an option, and chat commands have none. %s.",
                          wf_arena_cut(a, take_word(a, &option), OPTION_SHOWN),
                          advice_for(verb, name));
}
