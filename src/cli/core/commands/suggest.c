// SPDX-License-Identifier: Apache-2.0
#include "cli/core/commands/suggest.h"

#include <glib.h>

#include "base/text/words.h"
#include "cli/core/commands/aliases.h"
#include "cli/core/cli.h"
#include "cli/core/commands/help.h"
#include "cli/core/commands/topics.h"
#include "config/code/check.h"

// Appended to the line, so that the real parser shows which parameter the last word belongs to.
#define CURSOR "\x01"
// A shell inserts a suggestion as it is, so names from a cluster may have only these characters.
#define SAFE_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_./"

struct suggester {
    FILE *out;
    struct wf_cli_args args;
    const char *word;  // the last word
    const char *typed; // its end that is being completed: "b" of "--member=ada,b"
};

static void offer(const struct suggester *s, const char *text, const char *description)
{
    if (*text && g_str_has_prefix(text, s->typed))
        fprintf(s->out, "%.*s%s%s%s\n", (int)(s->typed - s->word), s->word, text,
                description ? "\t" : "", description ? description : "");
}

static void offer_words(const struct suggester *s, const char *text)
{
    g_auto(GStrv) words = g_strsplit_set(text, ", \n", -1);
    for (char **word = words; *word; word++) {
        const char *slash = strchr(*word, '/'); // a method also works without its service
        if ((*word)[strspn(*word, SAFE_CHARACTERS)] != '\0')
            continue;
        offer(s, *word, NULL);
        if (slash && *s->typed)
            offer(s, slash + 1, NULL);
    }
}

static void offer_commands(const struct suggester *s, const char *noun)
{
    const struct wf_cli_command *c;
    for (size_t i = 0; noun && (c = wf_cli_command_at(i)); i++)
        if (c->verb && g_str_equal(c->noun, noun))
            offer(s, c->verb, c->summary);
    for (const struct wf_cli_group *g = wf_cli_groups; !noun && g->title; g++)
        for (const struct wf_cli_topic *t = g->topics; t->noun; t++) {
            c = wf_cli_command_find(t->noun, NULL, NULL);
            offer(s, t->noun, c ? c->summary : wf_cli_noun_summary(t->noun));
        }
}

static void offer_flags(const struct suggester *s, const struct wf_cli_param *p)
{
    for (; p->name; p++) {
        const char *shown = wf_cli_flag_name(p);
        bool older = !g_str_has_prefix(shown, s->typed + strspn(s->typed, "-"));
        g_autofree char *flag = g_strconcat("--", older ? p->name : shown, NULL);
        if (p->flag)
            offer(s, flag, p->help);
    }
}

// --- names -----------------------------------------------------------------------------------------

// The shell has not expanded "~" yet.
static void add_connection_flags(const struct suggester *s, GPtrArray *argv)
{
    for (const struct wf_cli_value *v = s->args.values; v < s->args.values + s->args.n; v++) {
        bool home = g_str_has_prefix(v->text, "~/");
        if (v->param->flag && !v->param->field && !strstr(v->text, CURSOR) &&
            wf_word_among(v->param->name, "context config endpoint ca cert key token"))
            g_ptr_array_add(argv, g_strdup_printf("--%s=%s%s", v->param->name,
                                                  home ? g_get_home_dir() : "", v->text + home));
    }
}

// Offers what a read-only command prints with -q. A stale read also works without a quorum.
static void offer_output(const struct suggester *s, const struct wf_cli_command *c)
{
    g_autoptr(GPtrArray) argv = g_ptr_array_new_with_free_func(g_free);
    const char *const start[] = {"watchfire", "-q", "--timeout=2s", c->noun, c->verb};
    bool closed_too =
        s->args.command && (g_strcmp0(s->args.command->verb, "reopen") == 0 ||
                            wf_word_among(s->args.command->noun, "postmortem action"));
    for (size_t i = 0; i < G_N_ELEMENTS(start) && start[i]; i++)
        g_ptr_array_add(argv, g_strdup(start[i]));
    for (const struct wf_cli_param *p = c->params; p->name; p++)
        if (g_str_equal(p->name, "stale") || (g_str_equal(p->name, "open") && !closed_too))
            g_ptr_array_add(argv, g_strconcat("--", p->name, NULL));
        else if (g_str_equal(p->name, "limit"))
            g_ptr_array_add(argv, g_strdup("--limit=20000"));
    add_connection_flags(s, argv);
    g_autofree char *text = NULL;
    size_t len = 0;
    FILE *null = fopen("/dev/null", "r+e"), *out = null ? open_memstream(&text, &len) : NULL;
    int code = out ? wf_cli_main((int)argv->len, (char *const *)argv->pdata, null, out, null)
                   : WF_CLI_EXIT_LOCAL;
    if (out && fclose(out) == 0 && code == WF_CLI_EXIT_OK)
        offer_words(s, text);
    if (null)
        fclose(null);
}

// Returns the noun whose list has the parameter's values, or NULL.
static const char *noun_of_values(const struct wf_cli_command *c, const struct wf_cli_param *p)
{
    const char *field = wf_cli_field_name(p);
    if (p->kind == WF_PARAM_INCIDENT || p->kind == WF_PARAM_ALERT)
        return p->kind == WF_PARAM_ALERT ? "alert" : "incident";
    if (p->kind != WF_PARAM_STRING && p->kind != WF_PARAM_LIST && p->kind != WF_PARAM_FORM)
        return NULL;
    if (wf_word_among(p->name, "context"))
        return "context";
    if (*field && wf_reference_kind(field))
        return wf_reference_kind(field);
    if (*field &&
        wf_word_among(field, "user owner member to of actor successor shifts_successor "
                             "first_responder participants ahead_for targets pushers steps"))
        return "user";
    bool identifies = c && p == c->params && !p->flag;
    if (identifies && c->method &&
        (g_str_has_prefix(c->method, "Create") || g_str_has_prefix(c->method, "Add")))
        return NULL; // a new name
    if (wf_reference_kind(p->name) || wf_word_among(p->name, "user"))
        return wf_reference_kind(p->name) ? wf_reference_kind(p->name) : "user";
    return identifies &&
                   (wf_word_among(p->name, c->noun) || (*field && wf_word_among(field, "name id")))
               ? c->noun
               : NULL;
}

static bool offer_names(struct suggester *s, const struct wf_cli_param *p)
{
    const char *noun = noun_of_values(s->args.command, p), *colon = strchr(s->typed, ':');
    if (noun && colon) { // "team:web", "schedule:primary"
        g_autofree char *kind = g_strndup(s->typed, (size_t)(colon - s->typed));
        noun = wf_reference_kind(kind);
        s->typed = colon + 1;
    }
    const struct wf_cli_command *list = noun ? wf_cli_command_find(noun, "list", NULL) : NULL;
    if (list)
        offer_output(s, list);
    return list != NULL;
}

static bool offer_values(struct suggester *s, const struct wf_cli_param *p)
{
    WF_SCOPED_BUF(values, 4096);
    const char *comma = strrchr(s->typed, ',');
    s->typed = comma ? comma + 1 : s->typed;
    if (p->values || (p->kind == WF_PARAM_ENUM && p->field))
        wf_cli_put_values(&values, s->args.command, p, " ");
    else if (p->kind == WF_PARAM_ROLE)
        wf_buf_puts(&values, "ic ops comms scribe liaison");
    else if (g_str_equal(p->name, "SHELL"))
        wf_buf_puts(&values, "bash zsh fish");
    else if (g_str_equal(p->name, "METHOD"))
        offer_output(s, wf_cli_command_find("api", NULL, NULL));
    else if (!offer_names(s, p)) // the help of a flag that reads a file into a field says so
        return p->field && !strcasestr(p->help, "file");
    offer_words(s, wf_buf_text(&values));
    return true;
}

// --- the line --------------------------------------------------------------------------------------

static bool suggest(struct suggester *s, const char *previous)
{
    const struct wf_cli_command *c = s->args.command;
    const char *noun = s->args.noun;
    // In `page ad`, the word can be a verb or the first argument.
    if (c && c->verb && (c->traits & WF_CLI_IMPLIED) && g_str_equal(previous, noun))
        offer_commands(s, noun);
    for (const struct wf_cli_value *v = s->args.values; v < s->args.values + s->args.n; v++) {
        if (!g_str_has_suffix(v->text, CURSOR))
            continue;
        size_t len = strlen(v->text) - 1, whole = strlen(s->word);
        s->typed = s->word + (len < whole ? whole - len : 0);
        return offer_values(s, v->param);
    }
    if (*s->word == '-') {
        if (c) {
            offer_flags(s, c->params);
            offer_flags(s, wf_cli_implied_flags(c));
        }
        offer_flags(s, wf_cli_global_flags);
    } else if (!c) {
        offer_commands(s, noun);
    }
    return true;
}

bool wf_cli_suggest(const char *line, FILE *out)
{
    static const char *const closers[] = {"", "\"", "'"};
    g_auto(GStrv) argv = NULL;
    int argc = 0;
    struct wf_err ignored; // the line is incomplete
    for (size_t i = 0; !argv && i < G_N_ELEMENTS(closers); i++) {
        g_autofree char *marked = g_strconcat(line, CURSOR, closers[i], NULL);
        (void)g_shell_parse_argv(marked, &argc, &argv, NULL);
    }
    if (!argv || argc < 2 || !g_str_has_suffix(argv[argc - 1], CURSOR))
        return true;
    g_autofree char *word = g_strndup(argv[argc - 1], strlen(argv[argc - 1]) - 1);
    struct suggester s = {.out = out, .word = word, .typed = word};
    int skipped = g_str_equal(argv[1], "help") ? 1 : 0;
    (void)wf_cli_args_parse(&s.args, argc - skipped, argv + skipped, &ignored);
    bool earlier_typo = s.args.unknown > 0 && s.args.unknown < argc - skipped - 1;
    bool handled = earlier_typo || suggest(&s, argv[argc - 2]);
    wf_cli_args_free(&s.args);
    return handled;
}
