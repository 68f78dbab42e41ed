// SPDX-License-Identifier: Apache-2.0
#include "cli/core/commands/args.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "cli/core/commands/aliases.h"
#include "cli/core/commands/empty_values.h"
#include "cli/core/commands/help.h"

enum { TEXT_MAX = 1024 * 1024, VALUES_MAX = 4096 };

struct parser {
    const char *last_id; // the last word of a parameter with several ids, as it was typed
    char time[128];      // last_id points here once it has several words
    struct wf_cli_args *out;
    int argc, at;
    char *const *argv;
    const struct wf_cli_param *positional; // the next one
    struct wf_buf text;                    // words of a TEXT parameter so far
    const struct wf_cli_param *text_param;
    const char *behind_text; // the first flag behind words of the text
    bool spells_quiet;       // --quiet was given, and not only -q
    struct wf_err *err;
};

int wf_cli_args_add(struct wf_cli_args *args, const struct wf_cli_param *param, const char *text,
                    struct wf_err *err)
{
    struct wf_cli_value *grown = realloc(args->values, (args->n + 1) * sizeof *grown);
    if (!grown)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    args->values = grown;
    char *copy = strdup(text);
    if (!copy)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    args->values[args->n++] = (struct wf_cli_value){param, copy};
    return WF_OK;
}

void wf_cli_args_free(struct wf_cli_args *args)
{
    for (size_t i = 0; i < args->n; i++)
        free(args->values[i].text);
    free(args->values);
    *args = (struct wf_cli_args){0};
}

const char *wf_cli_args_at(const struct wf_cli_args *args, const char *name, size_t i)
{
    for (size_t v = 0; v < args->n; v++)
        if (strcmp(args->values[v].param->name, name) == 0 && i-- == 0)
            return args->values[v].text;
    return NULL;
}

const char *wf_cli_args_get(const struct wf_cli_args *args, const char *name)
{
    for (size_t v = args->n; v-- > 0;)
        if (strcmp(args->values[v].param->name, name) == 0)
            return args->values[v].text;
    return NULL;
}

// --- flags ---------------------------------------------------------------------------------------

static bool names_flag(const char *word, const char *name)
{
    size_t len = strcspn(word, "=");
    return strlen(name) == len && memcmp(name, word, len) == 0;
}

// Finds a flag by its letter, or, if that is 0, by the name that word begins with.
static const struct wf_cli_param *flag_in(const struct wf_cli_param *p, char letter,
                                          const char *word)
{
    for (; p && p->name; p++)
        if (p->flag &&
            (letter ? p->letter == letter
                    : names_flag(word, p->name) || names_flag(word, wf_cli_flag_name(p))))
            return p;
    return NULL;
}

// Add a value. An incident or alert gets its full form, so that all output shows it in the same way: "42"
// and "inc-42" become "INC-42".
static int add_value(struct parser *ps, const struct wf_cli_param *p, const char *text)
{
    char id[32];
    const char *prefix = p->kind == WF_PARAM_ALERT ? "ALT-" : "INC-";
    const char *number = text + (strncasecmp(text, prefix, 4) == 0 ? 4 : 0);
    size_t digits = strspn(number, "0123456789");
    if ((p->kind == WF_PARAM_INCIDENT || p->kind == WF_PARAM_ALERT) && digits > 0 && digits < 20 &&
        !number[digits]) {
        snprintf(id, sizeof id, "%s%s", prefix, number);
        text = id;
    }
    return wf_cli_args_add(ps->out, p, text, ps->err);
}

static const struct wf_cli_param *skip_flags(const struct wf_cli_param *p)
{
    while (p && p->name && p->flag)
        p++;
    return p && p->name ? p : NULL;
}

static void choose(struct parser *ps, const struct wf_cli_command *c)
{
    ps->out->command = c;
    ps->positional = skip_flags(c->params);
}

// "watchfire oncall" is "watchfire oncall now", "watchfire page ada" "watchfire page call ada".
static const struct wf_cli_command *with_trait(const char *noun, unsigned trait)
{
    const struct wf_cli_command *c;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        if ((c->traits & trait) && strcmp(c->noun, noun) == 0)
            return c;
    return NULL;
}

// Finds a flag of the command, or a global one. Any other flag behind a noun without a verb chooses
// the command that the noun means alone.
static const struct wf_cli_param *find_flag(struct parser *ps, char letter, const char *word)
{
    const struct wf_cli_command *c = ps->out->command;
    const struct wf_cli_param *p = c ? flag_in(c->params, letter, word) : NULL;
    if (!p && c)
        p = flag_in(wf_cli_implied_flags(c), letter, word);
    if (!p)
        p = flag_in(wf_cli_global_flags, letter, word);
    if (p || c || !ps->out->noun || !(c = with_trait(ps->out->noun, WF_CLI_ALONE)))
        return p;
    choose(ps, c);
    return flag_in(c->params, letter, word);
}

// A second value would take the place of the first one, unnoticed. Flags of every command may do
// that: an alias gives one, and its user another.
static bool is_taken(const struct parser *ps, const struct wf_cli_param *p)
{
    return p->kind != WF_PARAM_LIST && p->kind != WF_PARAM_FORM &&
           !flag_in(wf_cli_global_flags, 0, p->name) && wf_cli_args_get(ps->out, p->name);
}

static int unknown_flag(struct parser *ps, const char *dashes, const char *name, int len)
{
    if (!ps->text_param)
        return wf_fail(ps->err, WF_INVALID_ARGUMENT, "unknown flag %s%.*s", dashes, len, name);
    return wf_fail(ps->err, WF_INVALID_ARGUMENT,
                   "unknown flag %s%.*s; if it is part of %s, put that in quotes", dashes, len,
                   name, ps->text_param->name);
}

// Take the value of a flag: the rest of the same word, or the next word.
static int take_value(struct parser *ps, const struct wf_cli_param *p, const char *attached)
{
    if (ps->text_param && !ps->behind_text)
        ps->behind_text = ps->argv[ps->at];
    if (p->kind == WF_PARAM_BOOL) {
        if (attached && p->none &&
            (strcmp(attached, p->none) == 0 || strcmp(attached, "true") == 0))
            return wf_cli_args_add(ps->out, p, attached, ps->err);
        if (attached && p->none)
            return wf_fail(ps->err, WF_INVALID_ARGUMENT, "write --%s or --%s=%s", p->name, p->name,
                           p->none);
        if (attached)
            return wf_fail(ps->err, WF_INVALID_ARGUMENT, "--%s takes no value", p->name);
        return wf_cli_args_add(ps->out, p, "true", ps->err);
    }
    if (is_taken(ps, p))
        return wf_fail(ps->err, WF_INVALID_ARGUMENT, "--%s is given twice, and takes one value",
                       p->name);
    if (!attached && ps->at + 1 >= ps->argc)
        return wf_fail(ps->err, WF_INVALID_ARGUMENT, "--%s needs a value: %s", p->name, p->help);
    return add_value(ps, p, attached ? attached : ps->argv[++ps->at]);
}

static int take_long(struct parser *ps, const char *word)
{
    size_t len = strcspn(word, "=");
    const struct wf_cli_param *p = find_flag(ps, 0, word);
    if (!p && ps->out->command)
        p = wf_cli_flag_alias(ps->out->command, word, len);
    if (p && !p->flag && (p == ps->text_param || wf_cli_args_get(ps->out, p->name)))
        return wf_fail(ps->err, WF_INVALID_ARGUMENT,
                       "%s is given twice: as an argument and as --%.*s", p->name, (int)len, word);
    if (!p)
        return unknown_flag(ps, "--", word, (int)len);
    ps->spells_quiet |= strcmp(p->name, "quiet") == 0;
    return take_value(ps, p, word[len] ? word + len + 1 : NULL);
}

// Take short flags: "-q", "-qy", "-s sev1", "-ssev1".
static int take_short(struct parser *ps, const char *letters)
{
    for (; *letters; letters++) {
        const struct wf_cli_param *p = find_flag(ps, *letters, "");
        if (!p)
            return unknown_flag(ps, "-", letters, 1);
        bool last = p->kind != WF_PARAM_BOOL;
        int rc = take_value(ps, p, last && letters[1] ? letters + 1 : NULL);
        if (rc != WF_OK || last)
            return rc;
    }
    return WF_OK;
}

// --- words ---------------------------------------------------------------------------------------

static void add_name(char *list, size_t size, const char *dashes, const char *name)
{
    size_t used = strlen(list);
    snprintf(list + used, size - used, "%s%s%s", used ? ", " : "", dashes, name);
}

static int unknown_verb(struct parser *ps, const char *noun, const char *verb)
{
    char verbs[300] = "";
    const struct wf_cli_command *c;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        if (strcmp(c->noun, noun) == 0)
            add_name(verbs, sizeof verbs, "", c->verb);
    return wf_fail(ps->err, WF_INVALID_ARGUMENT, "%s has no command \"%s\"; choose from: %s", noun,
                   verb, verbs);
}

static int take_command_word(struct parser *ps, const char *word)
{
    const struct wf_cli_command *c;
    ps->out->unknown = ps->at; // reset when the command is found
    if (!ps->out->noun) {
        ps->out->noun = wf_cli_noun_of(word);
        if (!ps->out->noun)
            return wf_fail(ps->err, WF_INVALID_ARGUMENT, "there is no command \"%s\"", word);
        ps->out->unknown = 0;
        c = wf_cli_command_find(word, NULL, NULL);
        if (c)
            choose(ps, c);
        return WF_OK;
    }
    c = wf_cli_command_find(ps->out->noun, word, NULL);
    ps->out->verb = c ? word : NULL;
    if (!c && (c = with_trait(ps->out->noun, WF_CLI_IMPLIED)))
        ps->at--; // the word is read again, as the first parameter
    if (!c)
        return unknown_verb(ps, ps->out->noun, word);
    ps->out->unknown = 0;
    choose(ps, c);
    return WF_OK;
}

// Take all words up to the next flag as WORDS.
static int take_misplaced(struct parser *ps)
{
    static const struct wf_cli_param param = {.name = "WORDS"};
    for (; ps->at < ps->argc && ps->argv[ps->at][0] != '-'; ps->at++) {
        if (ps->text.len > 0)
            wf_buf_putc(&ps->text, ' ');
        wf_buf_puts(&ps->text, ps->argv[ps->at]);
    }
    const char *words = wf_buf_cstr(&ps->text);
    ps->out->misplaced = words && wf_cli_args_add(ps->out, &param, words, ps->err) == WF_OK;
    return wf_fail(ps->err, WF_INVALID_ARGUMENT, "\"%s\" needs a flag", words ? words : "");
}

// Report an extra word. Usually there is a flag for it.
static int one_too_many(struct parser *ps, const char *word)
{
    const struct wf_cli_command *c = ps->out->command;
    char words[200] = "", flags[300] = "";
    if (c->instead)
        return take_misplaced(ps);
    for (const struct wf_cli_param *p = c->params; p->name; p++)
        if (p->flag)
            add_name(flags, sizeof flags, "--", p->name);
        else
            add_name(words, sizeof words, "", p->name);
    return wf_fail(ps->err, WF_INVALID_ARGUMENT, "unexpected argument \"%s\": %s%s%s takes %s%s%s",
                   word, c->noun, c->verb ? " " : "", c->verb ? c->verb : "",
                   words[0] ? words : "nothing", flags[0] ? "; its flags are " : "", flags);
}

// In "alert snooze 4 tomorrow 9am", the time begins with the first word that is no id.
static bool begins_time(const struct wf_cli_param *ids, const char *word)
{
    const struct wf_cli_param *next = skip_flags(ids + 1);
    return next && next->kind == WF_PARAM_UNTIL && word[strspn(word, "0123456789")] != '\0' &&
           strncasecmp(word, "ALT-", 4) != 0;
}

static int append_to_time(struct parser *ps, const char *word)
{
    char joined[sizeof ps->time];
    if (snprintf(joined, sizeof joined, "%s %s", ps->last_id, word) >= (int)sizeof joined)
        return wf_fail(ps->err, WF_INVALID_ARGUMENT, "TIME is too long");
    ps->last_id = memcpy(ps->time, joined, sizeof joined);
    return WF_OK;
}

static int take_word(struct parser *ps, const char *word)
{
    if (!ps->out->command)
        return take_command_word(ps, word);
    const struct wf_cli_param *p = ps->positional;
    while (p && !p->many && p->kind != WF_PARAM_REST && wf_cli_args_get(ps->out, p->name))
        p = ps->positional = skip_flags(p + 1); // it was given as a flag
    if (!p)
        return one_too_many(ps, word);
    if (ps->behind_text) // "ran apt install -y nginx" would go on the record without its "-y"
        return wf_fail(ps->err, WF_INVALID_ARGUMENT,
                       "%.*s is in the middle of %s: put the text in quotes, or the flag after it",
                       (int)strcspn(ps->behind_text, "="), ps->behind_text, p->name);
    if (p->kind == WF_PARAM_TEXT) {
        ps->text_param = p;
        bool fits = (ps->text.len == 0 || wf_buf_putc(&ps->text, ' ') == WF_OK) &&
                    wf_buf_puts(&ps->text, word) == WF_OK;
        return fits ? WF_OK : wf_fail(ps->err, WF_INVALID_ARGUMENT, "%s is too long", p->name);
    }
    if (p->many) { // held back, because the last word may belong to the next parameter
        const char *previous = ps->last_id;
        if (previous && begins_time(p, previous))
            return append_to_time(ps, word);
        ps->last_id = word;
        return previous ? add_value(ps, p, previous) : WF_OK;
    }
    if (p->kind != WF_PARAM_REST)
        ps->positional = skip_flags(p + 1);
    return add_value(ps, p, word);
}

static bool has_filter(const struct wf_cli_args *a)
{
    for (size_t i = 0; i < a->n; i++)
        if (a->values[i].param->filter)
            return true;
    return false;
}

// In "alert snooze 4 5 20m" the last word is the time; in "alert snooze ALT-4 ALT-5" it is an id.
static int place_last_id(struct parser *ps)
{
    const struct wf_cli_param *ids = ps->positional, *next = skip_flags(ids + 1);
    bool selected = wf_cli_args_get(ps->out, ids->name) || has_filter(ps->out);
    bool is_next = next && selected && !wf_cli_args_get(ps->out, next->name) &&
                   (next->required || strncasecmp(ps->last_id, "ALT-", 4) != 0);
    return add_value(ps, is_next ? next : ids, ps->last_id);
}

static int is_missing(struct parser *ps, const struct wf_cli_param *p)
{
    WF_SCOPED_BUF(values, VALUES_MAX);
    if (p->kind == WF_PARAM_ENUM) {
        wf_buf_puts(&values, ": ");
        wf_cli_put_values(&values, ps->out->command, p, ", ");
    }
    wf_fail(ps->err, WF_INVALID_ARGUMENT, "%s%s is missing: %s%s", p->flag ? "--" : "", p->name,
            p->help, wf_buf_text(&values));
    ps->out->lacking = true;
    return WF_INVALID_ARGUMENT;
}

static int check_required(struct parser *ps)
{
    const struct wf_cli_args *a = ps->out;
    const struct wf_cli_param *misfit = NULL; // took a text that was meant for a later one
    if (ps->last_id && place_last_id(ps) != WF_OK)
        return WF_RESOURCE_EXHAUSTED;
    if (wf_cli_args_get(a, "help") || !a->command)
        return WF_OK;
    for (const struct wf_cli_param *p = a->command->params; p->name; p++) {
        const char *value = wf_cli_args_get(a, p->name);
        bool from_file = p->kind == WF_PARAM_TEXT && wf_cli_args_get(a, "file");
        bool one_word = p->kind == WF_PARAM_ENUM || p->kind == WF_PARAM_INCIDENT;
        if (!misfit && one_word && value && strchr(value, ' '))
            misfit = p;
        if (p->required && !from_file && !value && !(p->many && has_filter(a)))
            return is_missing(ps, misfit ? misfit : p);
    }
    return WF_OK;
}

// The console calls an incident that is not announced "quiet", but --quiet only shortens the output.
static int check_quiet(const struct parser *ps)
{
    const struct wf_cli_args *a = ps->out;

    if (!ps->spells_quiet || !flag_in(a->command->params, 0, "no-announce") ||
        wf_cli_args_get(a, "no-announce") || wf_cli_args_get(a, "private"))
        return WF_OK;
    return wf_fail(ps->err, WF_INVALID_ARGUMENT,
                   "--quiet is ambiguous here, so nothing was declared: use --no-announce for a "
                   "quiet incident, or -q to announce it and print only its ID");
}

static int parse_words(struct parser *ps)
{
    bool flags = true;
    int rc = WF_OK;
    for (ps->at = 1; rc == WF_OK && ps->at < ps->argc; ps->at++) {
        const char *word = ps->argv[ps->at];
        bool rest = ps->positional && ps->positional->kind == WF_PARAM_REST;
        if (flags && !rest && strcmp(word, "--") == 0)
            flags = false;
        else if (!ps->out->noun && strcmp(word, "--version") == 0)
            rc = take_word(ps, "version");
        else if (flags && !rest && strncmp(word, "--", 2) == 0)
            rc = take_long(ps, word + 2);
        else if (flags && !rest && word[0] == '-' && word[1])
            rc = take_short(ps, word + 1);
        else
            rc = take_word(ps, word);
    }
    return rc;
}

int wf_cli_args_parse(struct wf_cli_args *out, int argc, char *const argv[], struct wf_err *err)
{
    *out = (struct wf_cli_args){0};
    struct parser ps = {.out = out, .argc = argc, .argv = argv, .err = err};
    wf_buf_init(&ps.text, TEXT_MAX);
    int rc = parse_words(&ps);
    if (rc == WF_OK && out->noun && !out->command && !wf_cli_args_get(out, "help"))
        out->command = with_trait(out->noun, WF_CLI_ALONE);
    if (rc == WF_OK && ps.text_param) {
        const char *text = wf_buf_cstr(&ps.text);
        rc = text ? wf_cli_args_add(out, ps.text_param, text, err)
                  : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    if (rc == WF_OK)
        rc = check_required(&ps);
    bool runs = out->command && !wf_cli_args_get(out, "help");
    if (rc == WF_OK && runs)
        rc = wf_cli_check_empty_values(out, err);
    if (rc == WF_OK && runs)
        rc = check_quiet(&ps);
    wf_buf_free(&ps.text);
    return rc;
}
