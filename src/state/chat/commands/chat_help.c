// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_help.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/delivery/channel.h"
#include "state/chat/commands/chat_verbs.h"

enum { WORD_SHOWN = 40 };

static const char *const topics[] = {
    [WF_VERB_ALERTS] = "alerts", [WF_VERB_SHIFTS] = "shifts", [WF_VERB_INCIDENTS] = "incidents"};

// For logs of schema 8 and earlier.
static void list_everything_v8(struct wf_typed *t, const char *word)
{
    // clang-format off
    static const struct {
        int since;
        const char *text;
    } parts[] = {
        {0, "status [INC-42]: what is open\n"
            "who [SCHEDULE or INC-42]: who is on call, and who has which role\n"
            "page [INC-42] WHO,WHO WHY: page people, teams, schedules or services\n"
            "ack [ALT-42]: you are on it\n"
            "sitrep [INC-42] [broken: ... impact: ... doing: ... who: ...]: the newest, or post one\n"
            "loop [INC-42]: what the commander is asked\n"
            "answer [INC-42] TEXT: answer that\n"
            "later [INC-42]: put it off"},
        {WF_SCHEMA_4,
            "declare [ALT-42] [sev2] [TITLE]: declare an incident, and command it\n"
            "brief [INC-42]: everything that a newcomer needs\n"
            "note [INC-42] [TEXT]: add to the timeline\n"
            "severity [INC-42] sev1: change the severity\n"
            "confirm | major | unconfirm | reopen [INC-42] [REASON]: change the state\n"
            "offer [INC-42] [ROLE @NAME]: offer ic, ops, ops/GROUP, comms, scribe or liaison\n"
            "accept | decline [INC-42] [ROLE]: respond to an offer\n"
            "take [INC-42] ROLE [REASON]: take a vacant role, or take over\n"
            "task [INC-42] [[@NAME] TITLE, or done 3]: list, add or close tasks\n"
            "update [INC-42] [investigating|identified|progress|resolved [next 30m]: TEXT]: tell customers\n"
            "resolve [INC-42 or ALT-42] [REASON]: resolve the incident, or an alert"},
        {WF_SCHEMA_7, "commander ALT-42: page an incident commander"},
        {WF_SCHEMA_8, "move ALT-42 SERVICE: give the alert to another service, which is paged"}};
    // clang-format on

    if (*word && strcasecmp(word, "help") != 0)
        wf_typed_say(t, "Nothing was done: there is no \"%s\".",
                     wf_arena_cut(t->op->arena, word, WORD_SHOWN));
    for (size_t i = 0; i < G_N_ELEMENTS(parts) && parts[i].since <= t->op->s->schema; i++)
        wf_typed_say(t, "%s", parts[i].text);
}

// Counts the letters that are missing, added, changed or swapped. Both words have at most WORD_SHOWN bytes.
static size_t typos_between(const char *a, const char *b)
{
    size_t n = strlen(a), m = strlen(b), d[WORD_SHOWN + 1][WORD_SHOWN + 1];

    for (size_t i = 0; i <= n; i++)
        for (size_t k = 0; k <= m; k++) {
            if (i == 0 || k == 0) {
                d[i][k] = i + k;
                continue;
            }
            d[i][k] =
                MIN(MIN(d[i - 1][k], d[i][k - 1]) + 1, d[i - 1][k - 1] + (a[i - 1] != b[k - 1]));
            if (i > 1 && k > 1 && a[i - 1] == b[k - 2] && a[i - 2] == b[k - 1])
                d[i][k] = MIN(d[i][k], d[i - 2][k - 2] + 1);
        }
    return d[n][m];
}

// Returns the name of the command that the word resembles most, or NULL.
static const char *nearest(const char *word, int schema)
{
    enum { PREFIX_MIN = 3, SHORT_WORD = 4 };
    g_autofree char *lower = g_ascii_strdown(word, -1);
    size_t len = strlen(lower), best = len <= SHORT_WORD ? 2 : 3;
    const char *found = NULL;
    const struct wf_verb *v;

    for (size_t i = 0; (v = wf_verb_at(i)); i++) {
        if (v->since > schema)
            continue;
        if (v->synonyms && wf_word_among(lower, v->synonyms))
            return v->name;
        size_t typos = len >= PREFIX_MIN && g_str_has_prefix(v->name, lower)
                           ? 1
                           : typos_between(lower, v->name);
        if (v->topic && typos < best) {
            best = typos;
            found = v->name;
        }
    }
    return found;
}

// Explains the commands of that topic, and those with that name. False if there is none.
static bool explain(struct wf_typed *t, const char *word)
{
    const struct wf_verb *v;
    bool any = false;

    for (size_t i = 0; (v = wf_verb_at(i)); i++)
        if (v->topic && v->since <= t->op->s->schema &&
            (strcasecmp(word, v->name) == 0 || strcasecmp(word, topics[v->topic]) == 0)) {
            wf_typed_say(t, "%s%s%s: %s", v->name, *v->usage ? " " : "", v->usage, v->summary);
            if (strcmp(v->name, "status") == 0 && wf_has_schema(t->op, WF_SCHEMA_10))
                wf_typed_say(t, "status region=eu-west-1: show only the alerts with that label");
            if (v->example && strcasecmp(word, v->name) == 0 && wf_has_schema(t->op, WF_SCHEMA_10))
                wf_typed_say(t, "For example: %s", v->example);
            any = true;
        }
    return any;
}

void wf_chat_say_how_to_type(struct wf_typed *t)
{
    const char *command = wf_channel_of(t->chat)->command;

    if (*command == '@')
        wf_typed_say(t,
                     "In a channel, mention %s before the command. In your own chat with it, type "
                     "only the command.",
                     command);
}

static void list_names(struct wf_typed *t)
{
    const struct wf_verb *v;

    for (size_t topic = WF_VERB_ALERTS; topic < G_N_ELEMENTS(topics); topic++) {
        const char *names = "";
        for (size_t i = 0; (v = wf_verb_at(i)); i++)
            if (v->topic == topic && v->since <= t->op->s->schema)
                names = wf_arena_printf(t->op->arena, "%s%s%s", names, *names ? ", " : "", v->name);
        wf_typed_say(t, "For %s: %s", topics[topic], names);
    }
    wf_typed_say(t, "For details, type help and a command or topic, as in: help page, help shifts");
    wf_chat_say_how_to_type(t);
}

static void suggest(struct wf_typed *t, const char *word)
{
    const char *shown = wf_arena_cut(t->op->arena, word, WORD_SHOWN),
               *name = nearest(shown, t->op->s->schema);

    if (!name) {
        wf_typed_say(t, "Nothing was done: there is no \"%s\". Type help to list the commands.",
                     shown);
        return;
    }
    wf_typed_say(t, "Nothing was done: there is no \"%s\". Did you mean %s?", shown, name);
    explain(t, name);
}

void wf_chat_help(struct wf_typed *t)
{
    const char *word = wf_typed_word(t);

    if (!wf_has_schema(t->op, WF_SCHEMA_9))
        list_everything_v8(t, word);
    else if (*word &&
             !wf_word_among(word, wf_has_schema(t->op, WF_SCHEMA_10) ? "help hi hello ?" : "help"))
        suggest(t, word);
    else if (!explain(t, wf_typed_word(t)))
        list_names(t);
}
