// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "daemon/runtime/config.h"

// Print the text as comments of at most 100 columns.
static void explain(FILE *out, const char *text, const char *indent)
{
    size_t column = 0;
    while (*text) {
        size_t n = strcspn(text, " ");
        if (column > 0 && column + 1 + n > 100)
            fputc('\n', out), column = 0;
        column += (size_t)fprintf(out, "%s%.*s", column ? " " : indent, (int)n, text);
        text += n + (text[n] == ' ');
    }
    fputc('\n', out);
}

void wf_config_sample(FILE *out)
{
    const char *section = "top";
    for (const struct wf_config_key *k = wf_config_keys; k->key; k++) {
        bool top = strcmp(k->section, "top") == 0;
        if (strcmp(k->section, section) != 0)
            fprintf(out, "\n%s%s:\n", k->section_needed ? "" : "#", k->section);
        section = k->section;
        explain(out, k->meaning, top ? "# " : "  # ");
        fprintf(out, "%s%s%s: ", k->needed && k->section_needed ? "" : "#", top ? "" : "  ",
                k->key);
        if (k->value)
            fprintf(out, "%s\n", k->value);
        else
            fprintf(out, "%u\n", k->standard);
    }
}
