// SPDX-License-Identifier: Apache-2.0
#include "base/text/yaml_error.h"

#include <stdio.h>
#include <string.h>

static const char *reword(const char *text)
{
    static const char *const rewordings[][2] = {
        {"STRING length < 1", "a value is empty: set it, or remove its key"},
        {"Expecting SEQUENCE", "expected a list, such as [a, b]"},
        {"Expecting MAPPING", "expected lines of the form \"key: value\""},
        {"Expecting STRING", "expected a single value; put it in quotes if it has brackets"},
        {"UTF-8", "the file is not UTF-8: save it with that encoding"}};
    for (size_t i = 0; i < sizeof rewordings / sizeof *rewordings; i++)
        if (strstr(text, rewordings[i][0]))
            return rewordings[i][1];
    return text;
}

void wf_yaml_error_add(struct wf_yaml_error *e, const char *fmt, va_list args)
{
    char line[sizeof e->what];
    vsnprintf(line, sizeof line, fmt, args);
    line[strcspn(line, "\n")] = '\0';
    const char *text = strncmp(line, "Load: ", 6) == 0 ? line + 6 : line;
    if (strstr(text, "(line: ") && strstr(text, "in ")) {
        if (!*e->where)
            snprintf(e->where, sizeof e->where, ", %.190s", text + strspn(text, " "));
    } else if (!*e->what && strncmp(text, "Backtrace", 9) != 0) {
        snprintf(e->what, sizeof e->what, "%s", reword(text));
    }
}

// start is the beginning of a line, after its indentation.
static const char *paste_mistake(const char *start)
{
    const char *nbsp = strstr(start, "\u00A0");
    if (*start == '\t')
        return "is indented with a tab: use spaces";
    if (strncmp(start, "```", 3) == 0)
        return "is a Markdown code fence: remove it";
    if (*start != '#' && nbsp && (nbsp == start || nbsp[-1] == ':' || nbsp[-1] == '-'))
        return "has a no-break space (U+00A0): use a plain space";
    return NULL;
}

const char *wf_yaml_hint(const void *text, size_t len, char out[WF_YAML_HINT_SIZE])
{
    *out = '\0';
    for (size_t at = 0, number = 1; at < len && !*out; number++) {
        const char *start = (const char *)text + at, *end = memchr(start, '\n', len - at);
        size_t n = end ? (size_t)(end - start) : len - at;
        char line[200] = "";
        memcpy(line, start, n < sizeof line ? n : sizeof line - 1);
        const char *mistake = paste_mistake(line + strspn(line, " "));
        if (mistake)
            snprintf(out, WF_YAML_HINT_SIZE, "; line %zu %s", number, mistake);
        at += n + 1;
    }
    return out;
}
