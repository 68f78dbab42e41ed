// SPDX-License-Identifier: Apache-2.0
#include "cli/core/sitrep_text.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"

const char *const wf_sitrep_names[] = {"broken", "impact", "doing", "who"};

void wf_sitrep_text_init(struct wf_sitrep_text *t)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        wf_buf_init(&t->part[i], WF_COMMAND_MAX);
}

void wf_sitrep_text_free(struct wf_sitrep_text *t)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        wf_buf_free(&t->part[i]);
}

bool wf_sitrep_text_empty(const struct wf_sitrep_text *t)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        if (t->part[i].len > 0)
            return false;
    return true;
}

// Returns the part that a line begins ("Impact: ..."), or -1. *rest is the rest of the line.
static int part_of(const char *line, const char **rest)
{
    size_t len = strcspn(line, ":\n");
    for (int i = 0; line[len] == ':' && i < WF_SITREP_PARTS; i++)
        if (strlen(wf_sitrep_names[i]) == len && strncasecmp(line, wf_sitrep_names[i], len) == 0) {
            *rest = line + len + 1 + strspn(line + len + 1, " \t");
            return i;
        }
    return -1;
}

// Returns true for a line of text that only looks like the next part. It has a space before it.
static bool is_escaped(const char *line)
{
    const char *rest;
    return line[0] == ' ' && part_of(line + 1, &rest) >= 0;
}

static void add_line(struct wf_buf *part, const char *line, size_t len)
{
    if (part->len > 0)
        wf_buf_putc(part, '\n');
    wf_buf_append(part, line, len);
}

int wf_sitrep_text_read(struct wf_sitrep_text *t, const char *text, struct wf_err *err)
{
    int at = -1;
    for (size_t len; *text; text += len + (text[len] == '\n')) {
        const char *rest = text;
        int begins = part_of(text, &rest);
        if (begins >= 0)
            at = begins;
        len = strcspn(text, "\n");
        size_t left = len - (size_t)(rest - text);
        if (at < 0 && left > strspn(text, " \t\r"))
            return wf_fail(err, WF_INVALID_ARGUMENT,
                           "the sitrep must begin with one of the lines "
                           "\"broken:\", \"impact:\", \"doing:\" or \"who:\"");
        if (at >= 0 && (left > 0 || begins < 0))
            add_line(&t->part[at], rest + is_escaped(rest), left - is_escaped(rest));
    }
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        while (t->part[i].len > 0 && isspace(t->part[i].data[t->part[i].len - 1]))
            t->part[i].len--;
    return WF_OK;
}

int wf_sitrep_text_write(struct wf_sitrep_text *t, struct wf_buf *out)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++) {
        const char *line = wf_buf_cstr(&t->part[i]), *rest;
        wf_buf_printf(out, "%s: ", wf_sitrep_names[i]);
        for (size_t len; line && *line; line += len) {
            len = strcspn(line, "\n");
            len += line[len] == '\n';
            if (line != wf_buf_cstr(&t->part[i]) && part_of(line, &rest) >= 0)
                wf_buf_putc(out, ' ');
            wf_buf_append(out, line, len);
        }
        if (wf_buf_putc(out, '\n') != WF_OK)
            return WF_RESOURCE_EXHAUSTED;
    }
    return WF_OK;
}
