// SPDX-License-Identifier: Apache-2.0
#include "cli/core/commands/guess.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/commands/args.h"
#include "cli/core/input/request.h"
#include "cli/core/output/text.h"

enum {
    SHOWN_MAX = 5,
    TYPOS_MAX = 2, // letters that may be wrong, missing or too many
    WORD_MAX = 30,
};

struct guess {
    FILE *out;
    int argc, at;
    char *const *argv;
    bool whole; // show only command lines that are complete
    int shown;
};

static void put_line(FILE *out, int argc, char *const argv[])
{
    WF_SCOPED_BUF(line, 64 * 1024);
    for (int i = 1; i < argc; i++) {
        wf_buf_putc(&line, ' ');
        wf_text_quote(&line, argv[i]);
    }
    fprintf(out, "  watchfire%s\n", wf_buf_text(&line));
}

// Returns true if the command line can run. If whole is false, parameters may be missing.
static bool fits(int argc, char *const argv[], bool whole)
{
    struct wf_cli_args args;
    struct wf_err err;
    ProtobufCMessage *request;
    bool good = wf_cli_args_parse(&args, argc, argv, &err) == WF_OK || (!whole && args.lacking);
    FILE *nothing = good && !args.lacking && args.command && args.command->service
                        ? fopen("/dev/null", "re")
                        : NULL;
    if (nothing) {
        good = wf_cli_request_build(&args, nothing, &request, &err) == WF_OK;
        if (good)
            protobuf_c_message_free_unpacked(request, NULL);
        fclose(nothing);
    }
    wf_cli_args_free(&args);
    return good;
}

// Try the command line with that word before argv[at], or in its place.
static void consider(struct guess *g, const char *word, bool in_place)
{
    char **argv = calloc((size_t)g->argc + 2, sizeof *argv);
    int n = 0;
    for (int i = 0; argv && i < g->argc; i++) {
        if (i == g->at)
            argv[n++] = (char *)word;
        if (i != g->at || !in_place)
            argv[n++] = g->argv[i];
    }
    if (argv && g->shown < SHOWN_MAX && fits(n, argv, g->whole)) {
        if (g->shown++ == 0)
            fputs("Did you mean:\n", g->out);
        put_line(g->out, n, argv);
    }
    free(argv);
}

// Returns the Levenshtein distance: how many letters to change, add or remove.
static unsigned distance(const char *a, const char *b)
{
    unsigned row[WORD_MAX + 1], n = (unsigned)strlen(b);
    if (n > WORD_MAX || strlen(a) > WORD_MAX)
        return WORD_MAX;
    for (unsigned j = 0; j <= n; j++)
        row[j] = j;
    for (; *a; a++) {
        unsigned before = row[0]++;
        for (unsigned j = 1; j <= n; j++) {
            unsigned changed = before + (*a != b[j - 1]);
            before = row[j];
            row[j] = row[j] < row[j - 1] ? row[j] + 1 : row[j - 1] + 1;
            if (changed < row[j])
                row[j] = changed;
        }
    }
    return row[n];
}

static bool is_typo(const char *word, const char *of)
{
    return distance(word, of) <= TYPOS_MAX && strlen(of) > TYPOS_MAX + 1;
}

static bool is_id(const char *word, const char *prefix)
{
    if (strncasecmp(word, prefix, 4) == 0)
        word += 4;
    return *word && !word[strspn(word, "0123456789")];
}

// The verb may stand before its noun: "add user dana", "list incidents".
static void guess_order(struct guess *g, const char *verb)
{
    char noun[WORD_MAX + 1];
    snprintf(noun, sizeof noun, "%s", g->at + 1 < g->argc ? g->argv[g->at + 1] : "");
    size_t n = strlen(noun);
    if (n > 1 && noun[n - 1] == 's' && !wf_cli_command_find(noun, verb, NULL))
        noun[n - 1] = '\0';
    char **argv =
        wf_cli_command_find(noun, verb, NULL) ? calloc((size_t)g->argc, sizeof *argv) : NULL;
    if (!argv)
        return;
    memcpy(argv, g->argv, (size_t)g->argc * sizeof *argv);
    argv[g->at] = noun;
    argv[g->at + 1] = (char *)verb;
    struct guess turned = *g;
    turned.argv = argv;
    turned.whole = false; // the noun is named: no other one is meant
    consider(&turned, wf_cli_noun_of(noun), true);
    g->shown = turned.shown;
    free(argv);
}

// The noun may be missing before a verb or an incident, or may have a typo.
static void guess_noun(struct guess *g, const char *word)
{
    const struct wf_cli_command *c;
    const char *last = "";
    guess_order(g, word);
    if (g->shown > 0)
        return;
    if (is_id(word, "INC-"))
        consider(g, "brief", false);
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        if (c->verb && wf_cli_command_find(c->noun, word, NULL) == c)
            consider(g, c->noun, false);
    for (size_t i = 0; (c = wf_cli_command_at(i)); last = c->noun, i++)
        if (strcmp(c->noun, last) != 0 && is_typo(word, c->noun))
            consider(g, c->noun, true);
}

static bool reads(const struct wf_cli_command *c)
{
    return c->method && (strncmp(c->method, "Get", 3) == 0 || strncmp(c->method, "List", 4) == 0);
}

// The verb may be missing, or may have a typo. Commands that only read come first.
static void guess_verb(struct guess *g, const char *noun, const char *word)
{
    const struct wf_cli_command *c;
    for (int looks = 1; looks >= 0; looks--)
        for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
            // Do not suggest a decision to a person who wanted to read.
            bool decides =
                !reads(c) && (c->presets || strcmp(noun, "incident") == 0) && g->shown > 0;
            if (strcmp(c->noun, noun) != 0 || reads(c) != (looks == 1) || decides)
                continue;
            if ((is_id(word, "INC-") && c->params->kind == WF_PARAM_INCIDENT) ||
                (is_id(word, "ALT-") && c->params->kind == WF_PARAM_ALERT && reads(c) &&
                 g->shown == 0))
                consider(g, c->verb, false);
            else if (is_typo(word, c->verb))
                consider(g, c->verb, true);
        }
    // A word that is like no verb may be meant for what the noun does alone: "oncall ops".
    for (size_t i = 0; !g->whole && g->shown == 0 && (c = wf_cli_command_at(i)); i++)
        if (strcmp(c->noun, noun) == 0 && (c->traits & WF_CLI_ALONE))
            consider(g, c->verb, false);
}

bool wf_cli_guess(FILE *out, int argc, char *const argv[], int at)
{
    struct guess g = {.out = out, .argc = argc, .argv = argv, .at = at, .whole = true};
    struct wf_cli_args args;
    struct wf_err err;
    (void)wf_cli_args_parse(&args, at, argv, &err); // parse the words before it
    for (int pass = 0; pass < 2 && g.shown == 0; pass++) {
        g.whole = pass == 0;
        if (args.noun)
            guess_verb(&g, args.noun, argv[at]);
        else
            guess_noun(&g, argv[at]);
    }
    wf_cli_args_free(&args);
    return g.shown > 0;
}
