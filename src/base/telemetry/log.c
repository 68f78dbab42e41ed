// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/log.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/clock.h"
#include "base/limits.h"
#include "base/telemetry/recent_log.h"
#include "base/telemetry/stderr.h"
#include "base/text/utf8.h"

static struct {
    _Atomic enum wf_log_level least;
    enum wf_log_format format;
    char node[WF_NODE_NAME_MAX + 1];
} setup = {.least = WF_LOG_INFO};

static const char *const level_names[] = {"debug", "info", "warn", "error"}; // from WF_LOG_DEBUG on

void wf_log_setup(enum wf_log_level least, enum wf_log_format format, const char *node)
{
    setup.least = least;
    setup.format = format;
    snprintf(setup.node, sizeof setup.node, "%s", node);
}

void wf_log_set_level(enum wf_log_level least)
{
    setup.least = least;
}

const char *wf_log_level_name(enum wf_log_level level)
{
    return level_names[level - WF_LOG_DEBUG];
}

bool wf_log_enabled(enum wf_log_level level)
{
    return level >= setup.least;
}

// A line under construction. Text that does not fit is cut.
struct line {
    char *p;
    int left; // keeps one byte for the NUL
};

static void put(struct line *l, char c)
{
    if (l->left > 1) {
        *l->p++ = c;
        l->left--;
    }
}

static void puts_raw(struct line *l, const char *s)
{
    while (*s)
        put(l, *s++);
}

// Writes a value in double quotes with JSON's escapes, which logfmt readers accept, too.
static void put_quoted(struct line *l, const char *s)
{
    uint32_t code;
    put(l, '"');
    for (size_t left = strlen(s), n; left > 0; s += n, left -= n) {
        n = wf_utf8_next(s, left, &code);
        if (code == '"' || code == '\\') {
            put(l, '\\');
            put(l, (char)code);
        } else if (code == '\n') {
            puts_raw(l, "\\n");
        } else if (wf_utf8_is_control(code) || code == 0xFFFD) {
            char esc[8];
            snprintf(esc, sizeof esc, "\\u%04x", (unsigned)code);
            puts_raw(l, esc);
        } else {
            for (size_t i = 0; i < n && l->left > (int)(n - i); i++) // a whole character or none
                put(l, s[i]);
        }
    }
    put(l, '"');
}

// True if the value needs no quotes: only ASCII, no spaces, no special characters of logfmt.
static bool bare(const char *s)
{
    if (!*s)
        return false;
    for (; *s; s++)
        if ((unsigned char)*s <= ' ' || (unsigned char)*s >= 0x7F || strchr("\"=\\", *s))
            return false;
    return true;
}

static void field(struct line *l, enum wf_log_format format, const char *key, const char *value,
                  bool first)
{
    if (format == WF_LOG_JSON) {
        put(l, first ? '{' : ',');
        put_quoted(l, key);
        put(l, ':');
        put_quoted(l, value);
        return;
    }
    if (!first)
        put(l, ' ');
    puts_raw(l, key);
    put(l, '=');
    if (bare(value))
        puts_raw(l, value);
    else
        put_quoted(l, value);
}

int wf_log_line(char *out, int size, enum wf_log_format format, enum wf_log_level level,
                const char *time, const char *node, const char *msg, const char *const fields[])
{
    WF_ASSERT(size > 2 && level < WF_LOG_NOTHING);
    struct line l = {out, size - 1}; // one more for JSON's closing brace
    field(&l, format, "time", time, true);
    field(&l, format, "level", level_names[level - WF_LOG_DEBUG], false);
    if (*node)
        field(&l, format, "node", node, false);
    field(&l, format, "msg", msg, false);
    for (int i = 0; fields[i]; i += 2)
        field(&l, format, fields[i], fields[i + 1] ? fields[i + 1] : "", false);
    l.left++;
    if (format == WF_LOG_JSON)
        put(&l, '}');
    *l.p = 0;
    wf_utf8_mend(out);
    return (int)strlen(out);
}

void wf_log(enum wf_log_level level, const char *msg, ...)
{
    if (!wf_log_enabled(level))
        return;
    const char *fields[2 * WF_LOG_FIELDS_MAX + 1];
    int n = 0;
    va_list ap;
    va_start(ap, msg);
    for (const char *s; n < 2 * WF_LOG_FIELDS_MAX && (s = va_arg(ap, const char *));) {
        fields[n++] = s;
        fields[n++] = va_arg(ap, const char *);
    }
    va_end(ap);
    fields[n] = NULL;
    char time[WF_RFC3339_SIZE], line[WF_LOG_LINE_MAX];
    int len = wf_log_line(line, sizeof line - 1, setup.format, level,
                          wf_rfc3339(wf_clock_unix_ms(), time), setup.node, msg, fields);
    line[len++] = '\n';
    wf_recent_log_add(level, time, msg, fields);
    unsigned long dropped = wf_stderr_put(line, (size_t)len);
    if (dropped > 0)
        wf_log(WF_LOG_ERROR, "log lines were dropped because stderr was blocked", "lines",
               wf_log_u(dropped), NULL);
}

static char *ring(void)
{
    static _Thread_local char text[16][24];
    static _Thread_local unsigned next;
    return text[next++ % 16];
}

const char *wf_log_i(long long v)
{
    char *s = ring();
    snprintf(s, 24, "%lld", v);
    return s;
}

const char *wf_log_u(unsigned long long v)
{
    char *s = ring();
    snprintf(s, 24, "%llu", v);
    return s;
}
