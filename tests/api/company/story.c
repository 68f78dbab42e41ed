// SPDX-License-Identifier: Apache-2.0
#include "story.h"

#include <stdbool.h>
#include <string.h>

#include "base/clock.h"

static const char *take_word(GStringChunk *strings, const char **rest)
{
    size_t length = strcspn(*rest, " =");
    const char *word = g_string_chunk_insert_len(strings, *rest, (gssize)length);

    *rest += length + ((*rest)[length] != '\0');
    return word;
}

struct story_command story_parse(GStringChunk *strings, const char *line)
{
    struct story_command c = {.label = "", .method = ""};
    const char *rest = line;

    if (rest[strcspn(rest, " =")] == '=')
        c.label = take_word(strings, &rest);
    c.actor = take_word(strings, &rest);
    c.verb = take_word(strings, &rest);
    if (g_str_equal(c.verb, "calls") || g_str_equal(c.verb, "changes"))
        c.method = take_word(strings, &rest);
    c.argument = g_string_chunk_insert(strings, rest);
    if (!*c.argument)
        g_error("\"%s\" is no command: write [LABEL=]ACTOR VERB ARGUMENT, as in story.h", line);
    return c;
}

char *story_expand(const char *json, int64_t now_ms, const char *(*resolve)(const char *name))
{
    GString *out = g_string_new("");

    for (const char *p = json; *p;) {
        bool begins_value = p > json && p[-1] == '\'';
        if (!begins_value || (*p != '@' && *p != '$')) {
            g_string_append_c(out, *p == '\'' ? '"' : *p);
            p++;
            continue;
        }
        g_autofree char *name = g_strndup(p + 1, strcspn(p + 1, "'"));
        char time[WF_RFC3339_SIZE];
        int64_t seconds = now_ms / 1000 + g_ascii_strtoll(name, NULL, 10);
        g_string_append(out, *p == '@' ? wf_rfc3339(seconds * 1000, time) : resolve(name));
        p += 1 + strlen(name);
    }
    return g_string_free(out, FALSE);
}

GPtrArray *story_new(void)
{
    return g_ptr_array_new_with_free_func(g_free);
}

GPtrArray *story_from_text(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", 0);
    GPtrArray *story = story_new();

    for (char **line = lines; *line; line++)
        if (*g_strstrip(*line) && **line != '#')
            g_ptr_array_add(story, g_strdup(*line));
    return story;
}
